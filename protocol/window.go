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

// MemberWindow has the rows of a window that have changed.
type MemberWindow struct {
	CommunityID CommunityID     `json:"communityId"`
	Count       int             `json:"count"` // rows in the window now
	Rows        []WindowRow     `json:"rows"`
	Groups      json.RawMessage `json:"groups,omitempty"` // only if changed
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
	Row   json.RawMessage `json:"row"`
}

// PresenceWindow lists the members of a window who came online or went offline.
type PresenceWindow struct {
	CommunityID CommunityID `json:"communityId"`
	Online      []UserID    `json:"online"`
	Offline     []UserID    `json:"offline"`
}

// OnlineCount says how many members of a community are online.
type OnlineCount struct {
	CommunityID CommunityID `json:"communityId"`
	Online      int         `json:"online"`
}

// UnreadOutOfFocus counts the messages of a channel that a client has not received, because the channel is not in focus.
type UnreadOutOfFocus struct {
	LastSeq  int64 `json:"lastSeq"`
	Unread   int   `json:"unread"`
	Mentions int   `json:"mentions"`

	AuthorID *UserID `json:"authorId,omitempty"` // of the message with LastSeq; only in a passive session
}

// LastMessageDeleted informs a passive session that a channel out of focus has lost its last message, so that it may
// have no unread messages anymore. Replies in threads don't count.
type LastMessageDeleted struct {
	LastSeq int64 `json:"lastSeq"` // of the message that is the last one now; 0: there is none, -1: unknown
}
