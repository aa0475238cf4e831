// Package dm contains the actor that owns one direct message group: its members and its messages. Package
// conversation handles the messages. This package decides who may do what, and changes the group.
//
// # Rules
//
//   - A group is either a pair (a one-to-one conversation of two users), or has up to MaxGroupMembers members and
//     optionally a name and a picture. The field IsGroup is false for a pair.
//   - Members may do everything, and nobody else may do anything, not even an instance owner, who administers the
//     server (Caller.Owner). One exception: users who have left may delete their own messages.
//   - In a group of two members nobody can write when one blocks the other. In a larger group a block has no effect.
//   - The group is deleted when its last member leaves.
//
// # Handlers
//
// A handler runs in a turn: the actor handles one message at a time, and only turns touch the state. It returns a
// turn.Outcome, which package turn executes: it publishes the Events, and the caller gets Reply.
//
//   - The room of the group contains the sockets of its members, which get its events. MoveSockets and
//     RemoveSockets make the relays of all nodes move sockets into and out of it.
//   - turn.Await and turn.AwaitResult take two functions. The first runs a transaction while the actor handles other
//     messages. If it succeeds, the second changes the state in a new turn, which has no Caller. AwaitResult passes it the
//     result of the first.
//   - The voice room is the actor that knows who is in the group's call. WithPermissionCheck makes it recheck who may stay.
//
// # Reasons
//
//   - The actor of the user who opens a group stores the group, because only Postgres knows whether a pair has a
//     group already. From then on only the group's actor changes the members.
//   - A change of members is unacknowledged until all nodes have moved the sockets (see package turn). Otherwise a
//     crash could leave the sockets of a former member in the room forever, since that user cannot leave again.
package dm
