// Package protocol defines everything that crosses a boundary: the operations that clients can call, their requests and
// replies, the events for clients, the messages that actors send each other, ids, times, permissions and errors.
//
// # Operations
//
// Each operation is one call of Define. The same definition serves REST, Socket.IO and the native protocol:
//
//	MessageGet = Define[GetMessage, Message](Operation{
//		Name: "message.get", Method: "GET", Path: "/api/messages/{id}",
//		Home: KindChannel, Key: "id", Locate: LocateMessage, Permission: ActionReadMessage,
//	})
//
// The edge decodes GET /api/messages/X into a GetMessage. With Home, Key and Locate it finds the channel or group of
// message X, and sends a Command[GetMessage] to its actor. The actor checks the Permission and replies with a Message.
// With KindEdge, the edge asks no actor. KeyCaller is the caller's own actor, KeySingleton the only actor of its kind, and
// KeyNew a new one. Resource says where the Permission is needed, Status is the HTTP status of a success, and Rate selects
// rate limits. Event is the name in Socket.IO, where AckHasReply puts the reply into the acknowledgement.
//
// DefineGranted[ListBans, TimedGrant, []Ban] names a request, the grant with which the actor replies, and what clients get.
// DefineEvent defines an event with the type of its payload, and reason.go has the reasons of errors.
//
// In an update request, an absent or null field leaves the stored value unchanged; only in a Patch does null remove it.
// An operation that saves a form also accepts a Base, see edit.go.
//
// A feature's file, such as member.go, has what clients see. The file beside it, member_node.go, has the grants and the other
// messages that only actors and nodes send each other. "The answer is *Done" names the reply to such a message.
// Nodes of two releases run side by side during an upgrade, so json names and the names in wireTypes never change.
// What is new in a release names its Revision.
//
// # Tags
//
// The tag json names a field for clients and other nodes, and cbor only for other nodes. The API's avatarUrl and
// bannerUrl hold file ids. The tags path and query name a REST parameter. The tags enum and required are documentation.
// The tag rule lists the edge's checks, which rule.go explains. In max=50|Too long, the rule max has the argument 50 and
// its own error message. In a rule such as queryInt=50, the argument is the default value of a query parameter.
// The tags alias and baseAlias name the fields in which Semaphore Chat sends a value and its Base. Base.Merge explains the tag merge.
//
// # Concurrency
//
// A value must not be changed after it was sent to an actor, because a send within one node passes the value itself.
// Define fills its tables while the program initializes its packages. Afterwards they are only read.
//
// # Reasons
//
//   - A failed validation travels with the command, see Command.Invalid. Only callers with the permission may see the
//     error, and only the actor can check the permission.
//   - The edge chooses the ids of commands and of new rows. So a repeated request finds the result of the first one, also
//     when another node has taken over the actor.
//   - Instants are whole milliseconds, as clients see them. So equal instants still compare equal after a round trip.
//   - The package imports pgtype, because scanning ids and instants through database/sql would allocate a string for each.
package protocol
