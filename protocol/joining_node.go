package protocol

// AnnounceJoin asks a channel to post that a user has joined its community. The answer is *Done.
type AnnounceJoin struct {
	User    UserID    `json:"u"`
	Message MessageID `json:"m"` // the id that the new message gets
}
