package protocol

// AskOverview asks a user actor for the user's communities and direct message groups. They are needed for "ready", the
// first event of a native websocket session. The answer is *Overview.
type AskOverview struct {
	Unread bool `json:"u"` // also count unread messages
}

// Overview is the answer to AskOverview.
type Overview struct {
	Communities []CommunityOverview `json:"c"` // in the order in which the user joined them
	Groups      []GroupOverview     `json:"g"` // those with unread messages or a read receipt; empty without AskOverview.Unread
}
