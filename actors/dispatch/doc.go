// Package dispatch carries out the operations of the API. The edge, which is the HTTP server or a client's socket,
// passes it an operation, the caller and the raw input. Dispatch builds a typed command, sends it to the actor that
// owns the data, and completes the actor's reply.
//
// A message to a channel takes these steps:
//
//  1. The plan of message.send decodes the body into a protocol.SendMessage and checks it.
//  2. locate reads the field channelId, because the command goes to the actor of that channel.
//  3. The cluster delivers the command. The actor checks the permission and replies with the message.
//  4. finish caches the channel of the message: later requests for replies and reactions name only the message.
//
// # Terms
//
//   - A command[Req] is what the function of an operation receives: the typed request c.Req and its sender c.Caller. It
//     is also the context of the request, so c can be passed as a context.Context.
//   - protocol.NewID[protocol.AnyID] and ParseID[protocol.AnyID] return an untyped UUID, which is then converted to a type such as
//     protocol.MessageID. protocol.AnyID is for things whose ids have no type of their own.
//   - The owner of data is the one actor that may change it. An instance owner (Caller.Owner) is a user with the role OWNER.
//   - A grant is an owner's reply that allows the caller to read something. The operation's finisher, a function listed
//     in addFinishers (finish.go), then reads the data from Postgres.
//   - An edge operation needs no owner: dispatch carries it out itself. addEdgeOperations (edge.go) lists them.
//   - A rule is a check of a request's field. Rules are struct tags of the request type, such as
//     `rule:"max=100,min=1,string"`. New compiles them into plans, and panics on an unknown rule.
//   - A fault is the error for a request that breaks its rules. A value is the JSON sent for one field, as a gjson.Result.
//   - A group is a direct message group. A place is a channel or a group. Texts for users call it a conversation.
//   - A span is a part of a message: plain text or a mention. An alias group is a list of users that one name mentions.
//   - The seq of a message is its number in its place.
//   - A placeholder is an account created for the author of imported messages. The author can claim it with a link.
//   - A node publishes a message before Postgres has stored it. Until then the message is unstored.
//   - A user's read position in a place is the last message that they have read there. Sending a message also moves it.
//     UnstoredPosition is the caller's new position while Postgres has not stored it yet. The receipt operations, such
//     as receipt.mark, read and change read positions.
//   - A continuation token names the last entry of a page. With it, a client requests the next page of a list.
//   - A user who is timed out in a community may not write there until the timeout ends.
//
// # Concurrency
//
// All methods may be called from any goroutine. Do waits for the result, and Start passes it to a callback. Both end at
// the deadline of the operation: 60 s for writes to a place, 10 s for most others. Only the caches change after New.
//
// # What it does not do
//
// It checks no permissions in communities and places; their actors do. It does not handle cookies or rate limits.
//
// # Decisions
//
//   - A request with a fault still goes to the owner, with the fault in Command.Invalid. Existing clients expect that
//     the permission is checked first: a caller without it must get "Forbidden resource" and nothing else.
//   - For the same reason a caller without permission gets "Forbidden resource" for an id that does not exist.
//   - We validate requests with our own code. Existing clients expect an error for every broken rule of every field, and
//     rules that apply to JSON values. go-playground/validator stops at a field's first error and sees only Go values.
//   - A rule about strings fails for every value that is not a string. So a missing required field breaks all its
//     rules. Rules after "array" check the elements and are skipped without an array.
//   - Messages never move to another place, so the caches of places have no expiry. The owner refuses what was deleted.
//   - Dispatch refuses ids of places and communities that are not in Postgres. A request to such an id would start an
//     actor, whose lease (the row that records its ownership) would never be removed.
//   - Dispatch removes lastSeen from every reply that contains users, unless the caller may see their presence. So a new
//     operation cannot leak it by mistake.
package dispatch
