// Package conversation holds the messages of a channel or a direct message group: their order, thread replies,
// reactions, pins, attachments and read receipts. A conversation is not an actor itself. The actors of packages channel
// and dm each contain a State, register its handlers, and implement Rules for the checks in which they differ.
//
// # Terms
//
//   - turn: the processing of one request by the actor. Its handler changes the State and returns an Outcome, which
//     describes the reply, the rows to store and the events for clients. See package turn.
//   - activation: the actor while it is in memory. Only the latest activation may write; it is the owner of the
//     conversation. Each owner has a number, its epoch, which is greater than those of all previous owners.
//     Caller.Owner is unrelated: it means that the caller is an instance owner, who administers the server.
//   - place: the channel or direct message group.
//   - entry: a message in memory, with the message itself in its field msg. A nil *entry means that the message does not exist.
//   - seq: the number of a message or thread reply in its conversation: 1, 2, 3, ... without gaps.
//   - rev: the number of a change to existing messages. A client that reconnects gets the changes after its last rev.
//   - recent: the newest messages, not counting thread replies. All of them are in memory, in State.recent.
//   - span: a part of a message: text or a mention.
//   - receipt: the last message that a user has read. A receipt is pending until it is stored.
//   - notice: a row that makes package notice notify users of a message. A filter leaves out needless ones (notice.go).
//   - grant: a reply that contains the requested data, or that allows the caller's node to read the data from Postgres.
//   - relay: the actor on each node that delivers events to the clients there.
//
// send.go shows the path of a new message from the request to the stored row and the event.
//
// # Outcomes
//
// The reply is sent once the Rows of its Outcome are stored. ReplyWhenStored delays a reply without Rows until the rows of
// all earlier turns are stored. OnStored runs once the rows are stored. If Postgres refuses them, OnRefused runs in a later
// turn. Task runs on another goroutine and returns a function, which runs in a later turn. turn.Await and
// turn.AwaitResult build an Outcome with a Task. Stop ends the activation; the next activation loads the state again.
//
// # Requests that need Postgres
//
// Old messages are not in memory. withMessage and its variants load such a message on another goroutine, check the
// caller's permission again, and run the request in a later turn (load.go). Requests for the same message keep their
// order, and other requests do not wait. So a conversation accepts new messages even while Postgres is unreachable.
//
// When Postgres refuses rows, the state is read again, because other changes may have followed: after a refused edit or
// reaction by reloadMessage, and after a refused message or deletion by the next activation.
//
// # Concurrency
//
// Only turns touch the state. Replies, rows and events point to its messages, so a handler copies a message to change it.
package conversation
