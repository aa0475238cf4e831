// Package conversation holds the messages of a channel or a direct message group: their order, thread replies,
// reactions, pins, attachments and read receipts. A conversation is not an actor itself. The actors of packages channel
// and dm each contain a State, register its handlers, and implement Rules for the checks in which they differ.
//
// # Terms
//
//   - entry: a message in memory, with the message itself in its field msg. A nil *entry means that the message does not exist.
//   - recent: the newest messages, not counting thread replies. All of them are in memory, in State.recent.
//   - tally: a poll in memory, with all its votes. Votes are no part of a message, so they leave cached pages valid.
//
// A named thread is part of its first message (MessageExtra.Thread), so it needs no state or events of its own. In a forum,
// every message outside of threads has one and is called a post. Postgres derives the lists of posts from these messages.
// A deleted message whose replies stay is "emptied": it remains without content (thread_deletion.go).
// What staff remove in a channel goes to the trash (trash.go). Authors' deletions, erasure and retention are permanent.
//
// send.go shows the path of a new message from the request to the stored row and the event.
//
// # Requests that need Postgres
//
// Old messages are not in memory. withMessage and its variants load such a message on another goroutine, check the
// caller's permission again, and run the request in a later turn (load.go). Requests for the same message keep their
// order, and other requests do not wait. So a conversation accepts new messages even while Postgres is unreachable.
//
// A request with custom emoji waits in the same way for the community, which knows them (emoji.go).
//
// When Postgres refuses rows, the state is read again, because other changes may have followed: after a refused edit or
// reaction by reloadMessage, and after a refused message or deletion by the next activation.
//
// # Concurrency
//
// Only turns touch the state. Replies, rows and events point to its messages, so a handler copies a message to change it.
package conversation
