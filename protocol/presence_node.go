package protocol

// AskOnline asks a user actor whether its user is online. The answer is *IsOnline.
type AskOnline struct{}

// IsOnline answers AskOnline.
type IsOnline struct {
	Online bool `json:"o"`
	Active bool `json:"a"` // the user is active (not idle) in at least one client
}

// AskOnlineCount asks a community how many of its members are online. The answer is *PresenceAnswer, whose field Online
// holds the count.
type AskOnlineCount struct{}
