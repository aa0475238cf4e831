package protocol

// AskOverview asks a user actor for the user's communities and direct message groups. They are needed for "ready", the
// first event of a native websocket session. The answer is *Overview.
type AskOverview struct {
	Owner  bool `json:"o"` // the user is an instance owner; only nodes of release 1fa4d355 read it
	Unread bool `json:"u"` // also count unread messages
}

// Overview is the answer to AskOverview.
type Overview struct {
	Communities []CommunityOverview `json:"c"` // in the order in which the user joined them
	Groups      []GroupOverview     `json:"g"` // those with unread messages or a read receipt; empty without AskOverview.Unread
}

// CommunityOverview is a community in the event "ready". The counts are absent if the client did not ask for them.
type CommunityOverview struct {
	ID       CommunityID `json:"id"`
	Name     string      `json:"name"`
	Unread   *int        `json:"unread,omitempty"`   // messages in all channels that the user may read
	Mentions *int        `json:"mentions,omitempty"` // unread mentions of the user
}

// GroupOverview is a direct message group in the event "ready" of the native protocol.
type GroupOverview struct {
	ID       GroupID `json:"id"`
	Unread   *int    `json:"unread,omitempty"`
	Mentions *int    `json:"mentions,omitempty"`
}

// MaxOverviewUnread is the highest count of unread messages for one channel or group in an
// overview. Counting stops at this number to keep it cheap, because every new session needs these counts.
const MaxOverviewUnread = 100
