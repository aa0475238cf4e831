package protocol

import "slices"

// Connect registers a socket with its user's actor. The answer is *Connected.
type Connect struct {
	Conn    ConnID    `json:"c"`
	Node    string    `json:"n"` // the node with the socket
	Session SessionID `json:"s"` // the login that the socket was opened with
	Idle    bool      `json:"i"` // the user is away from the screen
	// Parked means that the client has disconnected, but may come back and resume this socket. The socket still
	// receives events, but does not make the user online.
	Parked bool `json:"p"`
}

// Connected lists the topics that a socket must join. The list can change while the socket is joining them, for example
// when somebody creates a channel. If the socket's node cannot rule out such a change, it asks again with SyncTopics.
// If that answer has another Version or Checksum, the socket joins the new topics.
type Connected struct {
	User     PublicUser `json:"u,omitzero"`
	Topics   []Topic    `json:"t"`
	Version  int64      `json:"v"` // rises when the user actor learns that the topics may have changed
	Checksum int64      `json:"r"` // a hash of Topics that does not depend on their order
}

// SyncTopics asks a user actor for the present topics of a socket. The answer is *Connected.
type SyncTopics struct {
	Conn ConnID `json:"c"`
}

// Disconnect notifies a user actor that a socket is closed.
type Disconnect struct {
	Conn           ConnID `json:"c"`
	ClosedByClient bool   `json:"l,omitempty"` // the client will not resume the socket; false: the connection broke
}

// Heartbeat repeats Connect at regular intervals, so that a user actor that was loaded again knows the user's sockets.
type Heartbeat struct {
	Connect
	IsRoutine bool `cbor:"-"` // it reports no change
}

// Logins selects logins of a user. If both fields are zero, it selects all.
type Logins struct {
	Only   []SessionID `json:"o,omitempty"` // selects only these logins; if it is set, Except is ignored
	Except SessionID   `json:"b,omitzero"`  // selects all logins except this one
}

// Has reports whether a login is selected.
func (l Logins) Has(session SessionID) bool {
	if len(l.Only) > 0 {
		return slices.Contains(l.Only, session)
	}
	return l.Except.IsZero() || session != l.Except
}

// EndSessions asks a user actor to close the sockets that were opened with certain logins. The
// answer is *Done when the relays have been notified.
type EndSessions struct {
	Logins
	Reason      string `json:"r"`           // shown to the clients
	HasNewLogin bool   `json:"n,omitempty"` // the user reconnects at once with a new login, and so stays online
}

// MemberPresence notifies a community that a member is online or offline. The answer is *PresenceAnswer.
type MemberPresence struct {
	User   UserID `json:"u"`
	Online bool   `json:"o"`

	Availability Availability `json:"v,omitempty"`
}

// PresenceAnswer is a community's answer to MemberPresence and to AskOnlineCount.
type PresenceAnswer struct {
	Online        int  `json:"n"` // number of members who are online
	TooManyOnline bool `json:"q"` // so many members are online that the community publishes no userOnline and userOffline
	Changed       bool `json:"c"` // MemberPresence has changed the member's state, so the community's members need an event

	Roster *RosterAnswer `json:"r,omitempty"` // answers AskOnlineCount.Roster; nil from a node that ignores it
}

// RepeatMemberPresence asks a user actor to send MemberPresence again, because the community has not received one for
// some time. This way the community learns that a user is offline even if the user's actor and sockets were lost when a
// node failed.
type RepeatMemberPresence struct {
	Community CommunityID `json:"c"`
}

// AuthorHasRead notifies a user actor that the user has written a message, and so has read the conversation up to it.
// The user's other devices receive readReceiptUpdated. If AuthorHasRead gets lost, these devices show old unread
// counts until they load the counts again.
type AuthorHasRead struct {
	In      Place     `json:"c"`
	Message MessageID `json:"m"` // the message that the user has written
	Seq     int64     `json:"s"`
	At      Instant   `json:"a"`
}
