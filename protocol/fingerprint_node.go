package protocol

// MessageSeen reports a message or a change to the community, which alone knows what its author has sent to other channels. A channel
// asks it where a rule counts messages, and the answer is *Repeats. Otherwise it reports answers, and members with Access.WatchedUntil.
type MessageSeen struct {
	Author      UserID    `json:"u"`
	Channel     ChannelID `json:"c"`
	Message     MessageID `json:"m"`
	Fingerprint uint64    `json:"f"`           // of its texts and files; 0: it has none
	Links       []uint64  `json:"k,omitempty"` // hashes of the links that are new
	Letters     int       `json:"l"`           // in its text, but at least 1; 0: it has a link or file
	IsPlain     bool      `json:"x,omitempty"` // it has no link, file or mention
	Cost        *Cost     `json:"o,omitempty"` // nil: no rule of the kind AutoModAllowance applies
	Answers     []UserID  `json:"n,omitempty"` // those whom it answers
}

// IsShort reports whether honest members repeat such a message, like "thank you".
func (m *MessageSeen) IsShort() bool { return m.Letters > 0 && m.Letters < MinSpamLetters }

// Cost is what a request takes from its sender's allowance.
type Cost struct {
	Messages int  `json:"m,omitempty"` // a long one counts as several
	Reaches  bool `json:"r,omitempty"` // it brings a link or file, or pings someone who isn't in the conversation
	Crowds   bool `json:"c,omitempty"` // it pings someone who is, but whom many others have just pinged

	Nonce       string `json:"n,omitempty"` // the same for each try of one message; may be empty
	SkipsCopies bool   `json:"s,omitempty"` // a rule of the kind AutoModRepeats decides about them
}

// Repeats says how often an author has recently sent the same, the new message included, and whether they must wait.
type Repeats struct {
	Channels int  `json:"c"`           // that have had a copy in the last minute
	Copies   int  `json:"n,omitempty"` // in all channels
	Wait     Wait `json:"w,omitzero"`
}

// Wait is a refusal by a rule of the kind AutoModAllowance. The zero value is none.
type Wait struct {
	Reason    Reason  `json:"r"`
	Millis    Instant `json:"m"` // not a time, because the clocks of nodes differ
	IsPushing bool    `json:"p,omitempty"`
}
