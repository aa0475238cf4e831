package protocol

// MessageSeen reports a new message to the community, which alone can compare the messages of several channels. A channel
// sends it for members with Access.WatchedUntil, and asks it where a rule limits repeats. The answer is *Repeats.
type MessageSeen struct {
	Author      UserID    `json:"u"`
	Channel     ChannelID `json:"c"`
	Message     MessageID `json:"m"`
	Fingerprint uint64    `json:"f"` // the same for similar messages; never 0
	Letters     int       `json:"l"` // in the text; 0: the fingerprint is that of the files
}

// Repeats says in how many channels an author has recently sent a message, the asking channel included.
type Repeats struct {
	Channels int `json:"c"`
}
