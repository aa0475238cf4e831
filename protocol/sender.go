package protocol

// SenderProfile is the part of a PublicUser that clients show with a message.
type SenderProfile struct {
	Author
	Role string `json:"role" enum:"OWNER,USER"`
	Bot  bool   `json:"bot,omitempty"`
}

// SenderMember is what a community adds to a SenderProfile.
type SenderMember struct {
	CommunityID CommunityID `json:"communityId"`
	Nickname    string      `json:"nickname,omitempty"`
	RoleIDs     []RoleID    `json:"roleIds"`
}

// Sender describes who writes or types in a channel, so that its readers need not ask. Events may lack it or its Member.
type Sender struct {
	User   *SenderProfile `json:"user"`
	Member *SenderMember  `json:"member,omitempty"`
}
