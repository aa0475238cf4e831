package protocol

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
