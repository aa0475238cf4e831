package protocol

// AskOnline asks a user actor whether its user is online. The answer is *IsOnline.
type AskOnline struct {
	// Alert is about to be pushed to a phone unless the user is active. The actor then has it cleared when it's read.
	Alert *PushedAlert `json:"a,omitempty"`
}

// IsOnline answers AskOnline.
type IsOnline struct {
	Online bool `json:"o"` // false for an invisible user
	Active bool `json:"a"` // the user is active (not idle) in at least one client, even if invisible

	Availability Availability `json:"v,omitempty"`
}

// AskOnlineCount asks a community how many of its members are online. The answer is *PresenceAnswer, whose field Online
// holds the count.
type AskOnlineCount struct {
	// Roster also asks for parts of the member list.
	Roster *RosterQuery `json:"r,omitempty"`
}
