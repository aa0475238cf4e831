package rookeryws

import "github.com/rookery-chat/rookery/protocol"

// Ready is the content of the first event of a new session.
type Ready struct {
	Session     string                       `json:"session"` // token to resume the session with
	User        protocol.PublicUser          `json:"user"`
	Communities []protocol.CommunityOverview `json:"communities,omitzero"` // only in version 1
	DMs         []protocol.GroupOverview     `json:"dms,omitzero"`         // likewise
	ResumeMs    int64                        `json:"resumeMs"`             // how long a session waits for its client
	HeartbeatMs int64                        `json:"heartbeatMs"`          // the server sends a ping at least this often
	Limits      Limits                       `json:"limits"`
	ServerTime  protocol.Instant             `json:"serverTime"`
}

// Limits says what a client may send.
type Limits struct {
	FrameBytes    int   `json:"frameBytes"`
	Frames        int   `json:"frames"` // how many frames the client may send within FrameWindowMs
	FrameWindowMs int64 `json:"frameWindowMs"`
}

// Window is what a client sends to open, move or close a window on a member list.
type Window struct {
	CommunityID protocol.CommunityID `json:"communityId"`
	Count       int                  `json:"count"`            // rows; 0 closes the window
	After       string               `json:"after,omitempty"`  // the cursor at which a plain list begins, see protocol.ListMembers
	Offset      *int                 `json:"offset,omitempty"` // number of the first row of a roster; nil for a plain list

	// Only for a roster.
	Compact   bool               `json:"compact,omitempty"`  // send moves instead of rows, no lastSeen, and no presence.count
	ChannelID protocol.ChannelID `json:"channelId,omitzero"` // list those who see this channel
}
