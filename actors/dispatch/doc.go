// Package dispatch routes the requests of clients. The edge, which is the HTTP server or a client's socket, passes it an
// operation, the caller and the raw input. A request takes these steps:
//
//  1. Package validate decodes the input into a typed command.
//  2. locate finds the actor that gets the command, from the field that the operation's row names. For a message, prepareMessage
//     then does what needs no actor: the text of channel mentions, literal text, and the clientNonce.
//  3. The cluster delivers the command. The actor checks the permission and replies.
//  4. The operation's Handler, if it has one, turns the actor's reply into the reply for the caller.
//
// An edge operation has no actor. Instead of steps 2 and 3, dispatch checks the caller's permission for the instance.
// Package service has all handlers.
//
// # Concurrency
//
// Handle, BeforeActor and FilterReplies must be called before the first request. All other methods may be called from any
// goroutine. Do waits for the result, and Start passes it to a callback. Both end at the deadline of the operation: 60 s
// for writes to a channel or group, 10 s for most others.
//
// # What it does not do
//
// It checks no permissions in communities, channels and groups; their actors do. It does not handle cookies or rate limits.
//
// # Decisions
//
//   - An invalid request still goes to the actor, with the error in Command.Invalid. Existing clients expect that the
//     permission is checked first: a caller without it must get "Forbidden resource" and nothing else.
//   - For the same reason a caller without permission gets "Forbidden resource" for an id that does not exist.
//   - Messages never move to another channel or group, so the caches have no expiry. The actor refuses what was deleted.
//   - Dispatch refuses ids of channels, groups and communities that are not in Postgres. A request to such an id would
//     start an actor, whose lease would never be removed.
package dispatch
