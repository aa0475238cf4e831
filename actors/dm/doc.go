// Package dm contains the actor that owns one direct message group: its members and its messages. Package
// conversation handles the messages. This package decides who may do what, and changes the group.
//
// # Rules
//
//   - A group is either a pair (a one-to-one conversation of two users), or has up to MaxGroupMembers members and
//     optionally a name and a picture. The field IsGroup is false for a pair, and stays true however much a group shrinks.
//   - Outside of pairs, a message says who has added whom, and who has left. Not even its author can delete it.
//   - Members may do everything, and nobody else may do anything, not even an instance owner. One exception:
//     users who have left may delete their own messages.
//   - In a group of two members nobody can write when one blocks the other. In a larger group a block has no effect.
//   - A group of two also follows its members' protocol.PrivacySettings, whenever it was opened. The actor reads the
//     result with the group, when package service reports a change, and before a write once it has expired (privacy.go).
//   - The group is deleted when its last member leaves.
//
// # Reasons
//
//   - The actor of the user who opens a group stores the group, because only Postgres knows whether a pair has a
//     group already. From then on only the group's actor changes the members.
//   - A change of members is unacknowledged until all nodes have moved the sockets (see package turn). Otherwise a
//     crash could leave the sockets of a former member in the topic forever, since that user cannot leave again.
//   - The transaction of that change also records that its message is due. After a crash, the next activation posts it.
package dm
