package protocol

// MessageSeen reports a message or a change to the community, which alone knows what its author has sent to other channels. A channel
// asks it where a rule counts messages, and the answer is *Repeats. Otherwise it reports answers, and members with Access.WatchedUntil.
type MessageSeen struct {
	Author      UserID    `json:"u"`
	Channel     ChannelID `json:"c"`
	Message     MessageID `json:"m"`
	Fingerprint uint64    `json:"f"`           // of its texts and files; 0: it has none
	Links       []uint64  `json:"k,omitempty"` // hashes of the links that are new
	IsShort     bool      `json:"s,omitempty"` // it has fewer than MinSpamLetters letters, and no link or file
	IsPlain     bool      `json:"x,omitempty"` // it has no link, file or mention
	Cost        *Cost     `json:"o,omitempty"` // nil: no rule of the kind AutoModAllowance applies
	Answers     []UserID  `json:"n,omitempty"` // those whom it answers
}

// Cost is what a request takes from its sender's allowance.
type Cost struct {
	Messages int  `json:"m,omitempty"` // a long one counts as several
	Reaches  bool `json:"r,omitempty"` // it brings a link or file, or pings someone who isn't in the conversation
}

// Repeats says how often an author has recently sent the same, the new message included, and whether they must wait.
type Repeats struct {
	Channels int  `json:"c"`           // that have a copy
	Copies   int  `json:"n,omitempty"` // in all channels
	Wait     Wait `json:"w,omitzero"`
}

// Wait is a refusal by a rule of the kind AutoModAllowance. The zero value is none.
type Wait struct {
	Reason    Reason  `json:"r"`
	Millis    Instant `json:"m"` // not a time, because the clocks of nodes differ
	IsPushing bool    `json:"p,omitempty"`
}
