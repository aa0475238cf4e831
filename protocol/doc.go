// Package protocol defines everything that crosses a boundary: the operations that clients can call, their requests and
// replies, the events for clients, the messages that actors send each other, ids, times, permissions and errors.
//
// # Operations
//
// Each operation is one call of Define, next to the types of its feature. The same definition serves REST, Socket.IO
// and the native websocket. Operations returns all of them, which is the whole API. Example:
//
//	MessageGet = Define[GetMessage, Message](Operation{
//		Name: "message.get", Method: "GET", Path: "/api/messages/{id}",
//		Home: KindChannel, Key: "id", Locate: LocateMessage, Permission: ActionReadMessage,
//	})
//
// A request for GET /api/messages/X is decoded into a GetMessage. With Home, Key and Locate the edge finds the channel
// of message X. It sends a Command[GetMessage] to the channel's actor. The actor checks that the caller has the
// Permission for message X, and replies with a Message. If X is in a direct message group, the command goes to the
// group's actor instead. With LocatePlace, the request itself names either a channel or a direct message group.
//
// If Home is KindEdge, the edge replies itself and asks no actor. As the Key, KeyCaller means the caller's own actor,
// KeySingleton the only actor of its kind, and KeyNew a new actor. Further fields of an operation:
//
//   - Resource says where the caller needs the Permission. The default is the thing that the Key identifies.
//   - Status is the HTTP status of a success. The default is 201 for POST, and 200 for all other methods.
//   - Rate selects the rate limits. The limits of RatePerItem and RateBurst are high, for requests that
//     clients repeat for each picture or conversation. RateBurst does not limit sockets.
//   - Event is the name in Socket.IO. All events of an EventGroup share a rate limit. With AckHasReply, the
//     acknowledgement of the event contains the reply.
//
// Requests can share their fields: "type DeleteMessage GetMessage" declares a type with the fields of GetMessage.
// In an update request, a field that is absent or null leaves the stored value unchanged. The exception is a field of
// type Patch, where null removes the value. "The payload of userKicked" is the content of the event with that name.
//
// Actors also send each other messages that are not operations. "The answer is *Done" names the reply to such a
// message; Done has no content. wireTypes lists the message types, with the names that identify them between nodes.
// Those names and the json names stay when a Go name changes. During an upgrade, nodes of two releases run side by
// side, so some types and fields exist only for "nodes of the previous release".
//
// # Terms
//
//   - An instance is an installation of Rookery: one or more nodes that share a Postgres database. An operator is a
//     person who starts and configures nodes.
//   - Existing clients are those of Semaphore Chat, another chat server. They work with Rookery unchanged.
//   - An edge is where a request arrives: the HTTP server or a websocket connection.
//   - An actor handles the requests for one thing, such as a channel or a user. It is the owner of that thing's
//     data: no other actor may change it. "Instance owner" is something else: a user with the role OWNER.
//   - A grant is an owner's reply to a request that reads much data. It means that the caller may read the data. The
//     edge then reads the data from Postgres and sends it to the client. DefineGranted[ListBans, TimedGrant, []Ban]
//     defines an operation with the request ListBans, for which the owner replies with a TimedGrant, and clients get a
//     []Ban.
//   - A place is a channel or a direct message group. Each has one conversation. "Asks a conversation" or "asks a
//     community" means a message to its actor.
//   - A login begins when a user enters their password on a device. A SessionID identifies a login.
//   - The native protocol is Rookery's own websocket protocol (package rookeryws). Native clients use it.
//   - A continuation token comes with a page of a list. The client sends it back to get the next page.
//   - An alias group is a named group of community members, whom a message can mention by this name.
//   - A topic is a set of sockets that receive the same events, such as the readers of a channel.
//     A room is the same in the API of Socket.IO.
//   - A relay is the part of a node that delivers published events to the node's sockets.
//   - A recorder is the part of a node that records screen shares. A replay is such a recording.
//   - The media server is LiveKit, which carries calls. LiveKit Egress is a program that can replace the recorder.
//   - A stream is the sequence of events of one place.
//   - The seq of a message is its position in its place, starting at 1. The rev of a place counts how often
//     its messages were changed, for example by an edit.
//   - An epoch is a number that identifies an owner of some data. It grows with each new owner.
//
// # Tags
//
// The tag json names a field for clients and other nodes, and the tag cbor only for other nodes. Despite their names,
// avatarUrl and bannerUrl hold file ids, from which clients make URLs. The tags path and query name the REST parameter
// that has the value. The tags enum (possible values) and required are documentation: nothing checks them.
//
// The tag rule lists the edge's checks, separated by commas, in the order in which clients expect the errors.
// In max=50|Too long, the rule has the argument 50 and its own error message. \\, is a comma in the argument or
// message. Most names say what is checked. The others are:
//
//   - optional skips the checks if the field is missing or null, optionalBlank also if it is an empty text.
//   - trim, nfc and name clean the text before the checks; see package names. numeric accepts numbers as text.
//   - pathUUID refuses a malformed id in the path. With pathID it counts as an id that does not exist.
//   - queryInt=50 reads a number whose default is 50. queryOffset also allows 0. With queryWindow, the default is
//     also the maximum. queryLimit has no default, so the client must send the number.
//   - atMost is like max, but does not report values of a wrong type, because another rule of the field does.
//   - whole demands an integer. strings demands that the named members of an object are strings.
//   - nonempty accepts false and 0, but refuses a missing value, null and an empty text.
//   - isoDate accepts ISO 8601, and jsDate the dates that JavaScript parses. endOfDay makes a date without a time mean the
//     end of that day.
//
// # Concurrency
//
// A value must not be changed after it was sent to an actor, because a send within one node passes the value itself.
// Define fills its tables while the program initialises its packages. Afterwards they are only read.
//
// # Reasons
//
//   - A failed validation travels with the command, see Command.Invalid. Only callers with the
//     permission may see the error, and only the owner can check the permission.
//   - The edge chooses the ids of commands and of new rows. So a repeated request finds the
//     result of the first one, also when another node has taken over the actor.
//   - Instants are whole milliseconds, as clients see them. So equal instants still compare equal after a round trip.
//   - The package imports pgtype, because scanning ids and instants through database/sql would
//     allocate a string for each.
package protocol
