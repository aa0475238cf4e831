package protocol

// AccountDeleted notifies a user actor that its account was deleted. The actor closes the user's
// sockets, reports the user as offline, and refuses new sockets. It answers with *Done.
type AccountDeleted struct {
	Reason string `json:"r"` // shown to the clients whose sockets are closed
}

// AuthorDeleted notifies a conversation that an account was deleted. The conversation removes the user from the
// messages in its memory: as author, and from mentions, pins and reactions. If this notification gets lost, the
// conversation shows the old state until it is loaded again.
//
// The notification is sent in two ways:
//   - With SentToAll, to all conversations in memory. They change only their messages.
//   - Without SentToAll, to the user's direct message groups. They also remove the user from their members.
type AuthorDeleted struct {
	User      UserID `json:"u"`
	SentToAll bool   `json:"a"`
	// MergedInto is set if User was a placeholder for an imported author, and an existing account has claimed it. That
	// account takes over everything that User wrote.
	MergedInto *UserID `json:"m,omitempty"`
}

// AccountRestored makes the actor of a user or conversation load its state again. It answers with *Done.
type AccountRestored struct{}
