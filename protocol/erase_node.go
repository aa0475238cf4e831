package protocol

// EraseMessages asks a conversation to delete messages, because their retention period has ended, because their
// author erases them, or for a moderator. Other replies in their threads stay. The answer is *Done when they are deleted in Postgres.
type EraseMessages struct {
	Messages []MessageID `json:"m"`           // at most MaxErased
	Expired  bool        `json:"e"`           // true if retention is the reason; then pinned messages and those with replies stay
	Removal  *Removal    `json:"r,omitempty"` // moves them to the trash
}

// Removal says which moderator has removed messages, and why.
type Removal struct {
	By       UserID  `json:"b"`
	Reason   *string `json:"r"`
	OfThread bool    `json:"t,omitempty"` // they are the replies of a thread whose deletion bots have already received
	OfReport bool    `json:"p,omitempty"` // the server's staff act on a report about Target

	Act    AnyID     `json:"a"` // see TrashItemID
	Target MessageID `json:"m"`
}

// RestoreMessages asks a channel to restore the next batch of an item in the trash. The answer is *RestoredTrashItem.
type RestoreMessages struct {
	Item AnyID `json:"i"`
}

// An Addition is what a user has added to anyone's message: a reaction, or the name of its thread.
type Addition struct {
	Message MessageID `json:"m"`
	User    UserID    `json:"u"`
	Emoji   string    `json:"e,omitempty"` // empty: the name
}

// EraseAdditions is EraseMessages for additions. It spares a name that someone else has replaced.
type EraseAdditions struct {
	Additions []Addition `json:"a"` // at most MaxErased
	Removal   *Removal   `json:"r,omitempty"`
}

// MaxErased is the largest number of messages in one EraseMessages.
const MaxErased = 200

// MessagesErased notifies the actor of the instance that all messages of an account are erased, so the account itself can
// now be deleted. If this notification gets lost, the actor finds the finished erasure later on its own.
type MessagesErased struct {
	User UserID `json:"u"`
}
