package protocol

// AskScreening asks a community which AutoMod rules apply to an author in a channel. The answer is *Screening, which is
// valid for as long as the author's Access.
type AskScreening struct {
	Channel     ChannelID `json:"c"`
	User        UserID    `json:"u"`
	IsProgram   bool      `json:"p"`
	KnownDigest string    `json:"d"` // of the rules that the channel has already
}

// Screening says how AutoMod checks an author in a channel.
type Screening struct {
	Digest       string        `json:"d"` // identifies the enabled rules
	Rules        []AutoModRule `json:"r"` // the enabled rules; nil if the channel knows them
	Applying     uint32        `json:"a"` // bit n is set if rule n applies
	RegisteredAt Instant       `json:"t"` // of the account; 0 if no rule needs it
}

// ScreenName makes a community check the name of a member who has joined or has a new display name.
type ScreenName struct {
	User UserID `json:"u"`
}

// AutoModTimeout asks a community to time out a member who has broken a rule. The answer is *Done.
type AutoModTimeout struct {
	User     UserID `json:"u"`
	Seconds  int    `json:"s"`
	RuleName string `json:"r"`
	Rule     AnyID  `json:"i"`
}

// AutoModCleanup asks a community to remove the copies of a message that a rule on repeats has blocked. The answer is *Done.
type AutoModCleanup struct {
	User        UserID `json:"u"`
	Fingerprint uint64 `json:"f"`
	Rule        AnyID  `json:"r"`
}

// RemoveCopies asks a channel to move messages to the trash, and to block those of them that it has yet to accept. The answer
// is *Done.
type RemoveCopies struct {
	Messages []MessageID `json:"m"` // at most MaxErased
	Removal  Removal     `json:"r"`
}

// DryRunGrant allows the edge to apply a rule to stored messages.
type DryRunGrant struct {
	Channels    []ChannelID `json:"c"` // that the caller can read, without the exempt ones
	ExemptRoles []RoleID    `json:"r"` // by the rule or by their permissions
}
