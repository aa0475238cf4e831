package protocol

// ExpirePoll asks a conversation to end a poll whose time is up, and to announce its results. The answer is *Done.
type ExpirePoll struct {
	Message MessageID `json:"m"`
}
