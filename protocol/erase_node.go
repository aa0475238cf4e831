package protocol

// EraseMessages asks a conversation to delete messages, because their retention period has ended or because their
// author erases them. The answer is *Done when they are deleted in Postgres.
type EraseMessages struct {
	Messages []MessageID `json:"m"` // at most MaxErased
	Expired  bool        `json:"e"` // true if retention is the reason; then pinned messages and those with replies stay
}

// MaxErased is the largest number of messages in one EraseMessages.
const MaxErased = 200

// MessagesErased notifies the actor of the instance that all messages of an account are erased, so the account itself can
// now be deleted. If this notification gets lost, the actor finds the finished erasure later on its own.
type MessagesErased struct {
	User UserID `json:"u"`
}
