package protocol

// MessageSeen reports a new message to the community, which alone can compare the messages of several channels. A channel
// sends it for members with Access.WatchedUntil, and asks it where a rule limits repeats. The answer is *Repeats.
type MessageSeen struct {
	Author      UserID    `json:"u"`
	Channel     ChannelID `json:"c"`
	Message     MessageID `json:"m"`
	Fingerprint uint64    `json:"f"`           // the same for similar messages; 0: it has only pings
	Letters     int       `json:"l"`           // in the text; 0: the fingerprint is that of the files
	Links       []uint64  `json:"k,omitempty"` // hashes of its links and files
	Traits      []uint64  `json:"t,omitempty"` // hashes of what spammers rarely vary: sites, and the start of a text
	HasFiles    bool      `json:"a,omitempty"`
	Pings       []Ping    `json:"p,omitempty"`
	IsPlain     bool      `json:"x,omitempty"` // it has no link, file or mention
}

// Ping is someone whom a message mentions or replies to.
type Ping struct {
	User    UserID  `json:"u"`           // or a role or mention group; zero: @here or @channel
	WroteAt Instant `json:"w"`           // their last message in the channel; 0: none lately
	IsReply bool    `json:"r,omitempty"` // and no mention
}

// Repeats says how often an author has recently done the same, the new message included.
type Repeats struct {
	Channels int `json:"c"`           // that have a copy
	Copies   int `json:"n,omitempty"` // in all channels
	Pings    int `json:"p,omitempty"` // messages that notify people who haven't asked for it, by weight
}
