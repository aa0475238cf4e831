package protocol

// Arrive asks the instance to let a person arrive, and to link their Discord account. It may be repeated. The answer is *Done.
type Arrive struct {
	Account     UserID            `json:"a"` // zero: the placeholder becomes the account
	Profile     SSOProfile        `json:"p"`
	Memberships []GuildMembership `json:"m"`
	IsInvited   bool              `json:"i,omitempty"` // an invite has created the account, so it needs no membership
}

// GuildMembership is what Discord has just said about a member. Its IDs are Discord's.
type GuildMembership struct {
	Guild      string   `json:"g"`
	Roles      []string `json:"r"`
	Nickname   string   `json:"n"`
	IsTimedOut bool     `json:"t"`
}
