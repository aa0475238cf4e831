package protocol

import "encoding/json"

// Events about the part of a member list that a native client shows, and about the channels that it doesn't show.
var (
	EventMemberWindow   = DefineEvent[MemberWindow]("memberWindow")
	EventPresenceWindow = DefineEvent[PresenceWindow]("presence.window")
	EventPresenceCount  = DefineEvent[OnlineCount]("presence.count")
	EventUnread         = DefineEvent[UnreadOutOfFocus]("unread")

	EventLastMessageDeleted = DefineEvent[LastMessageDeleted]("lastMessageDeleted")
)

// MemberWindow reports the rows that have changed in a window of a member list. Only the socket that has opened the window with
// `member.window` gets it, at most once a second.
type MemberWindow struct {
	CommunityID CommunityID     `json:"communityId"`
	Count       int             `json:"count"` // rows in the window now
	Rows        []WindowRow     `json:"rows"`
	Groups      json.RawMessage `json:"groups,omitempty"` // as in member.roster; only if changed
	Moved       []MovedRows     `json:"moved,omitempty"`  // only in a compact window
}

// MovedRows are consecutive rows of a window that the client already has at another position.
type MovedRows struct {
	Index int `json:"index"` // of the first row now
	From  int `json:"from"`  // of the first row before this event
	Count int `json:"count"`
}

// WindowRow is a member at a position in a window.
type WindowRow struct {
	Index int             `json:"index"`
	Row   json.RawMessage `json:"row"` // as in member.list, or in member.roster for a window with an offset
}

// PresenceWindow reports which members of a window came online or went offline. Only the socket that has opened the window with
// `member.window` gets it, and only for a very large community, which has no userOnline and userOffline.
type PresenceWindow struct {
	CommunityID CommunityID `json:"communityId"`
	Online      []UserID    `json:"online"`
	Offline     []UserID    `json:"offline"`
}

// OnlineCount reports how many members of a community are online. Only a socket with a window of the member list gets it, unless
// that window is compact.
type OnlineCount struct {
	CommunityID CommunityID `json:"communityId"`
	Online      int         `json:"online"`
}

// UnreadOutOfFocus reports that a channel out of focus has new messages. Only sessions in the mode "focused" get it. A passive
// session gets it once, at the first such message, and the others get counts of what they have not received.
type UnreadOutOfFocus struct {
	LastSeq  int64 `json:"lastSeq"`  // the seq of the newest of these messages
	Unread   int   `json:"unread"`   // always 1 in a passive session
	Mentions int   `json:"mentions"` // always 0 in a passive session

	AuthorID *UserID `json:"authorId,omitempty"` // of the message with LastSeq; only in a passive session
}

// LastMessageDeleted reports that a channel out of focus has lost its last message. Only passive sessions get it. The channel may
// have no unread messages anymore. Replies in threads don't count.
type LastMessageDeleted struct {
	LastSeq int64 `json:"lastSeq"` // of the message that is the last one now; 0: there is none, -1: unknown
}
