// Package connection runs one actor per websocket. It logs the user in, subscribes to the user's topics, runs the
// operations that the client requests, and answers. The codecs are socketio.go, native.go, and gateway.go, which leaves
// the frames and events of a bot to package gateway.
//
// request.go shows the path of a request. Events bypass the connection: package relay sends them to the sockets.
//
// # Terms
//
//   - A session, in this package, is a socket session. It begins with the greeting: the answer to CONNECT in
//     Socket.IO, the event "ready" in the native protocol. Unnumbered events are outside of it and can get lost.
//   - To resume, a client names its last event by the offset in Socket.IO, and by the number in the native protocol.
//   - All sockets of a user have the same topics. The user actor knows them, and their version changes when they do.
//   - An account generation changes whenever the rights or logins of a user may have changed.
//   - A window is the part of a community's member list that a native client shows. A roster is such a list in groups,
//     by presence and role. Other lists have the order of joining.
//   - In a quiet community, so many members are online that it publishes no events about their presence.
//   - A focused session gets only counts of the messages in channels that its client does not show.
//   - The backlog of a connection is its unfinished frames and requests. If it is too large, the socket is not read.
//
// # Concurrency
//
// Only the actor of a connection uses its state, and this actor never waits. Logins and refreshes run on goroutines,
// see runInBackground. An idle connection has no goroutine.
//
// Requests for one kind of actor reach the mailboxes in the order in which the client sent them. Most are sent at once.
// If one must wait, for example for a lookup in Postgres, later ones of its kind wait too. None waits for the answer to
// another, so users can send while Postgres is down. The order can change if the actor stops or moves with requests in
// its mailbox. Later requests may overtake those that check a password, and a read that waits for its turn (package
// replybudget).
//
// # Sessions
//
// A session outlives its socket by Limits.ResumeWindow. Ada's train enters a tunnel:
//
//  1. Her socket breaks. The connection is parked: she appears offline, and the relay keeps her events.
//  2. Her client connects to another node and names its session. The new connection asks all nodes for it (resume.go).
//  3. The old node hands over the session with the events that she missed, once and only to the same login.
//
// If the old node has failed, the new one rebuilds the session of a native client from the actors of its conversations
// (rebuild.go). A node that drains waits a few seconds until other nodes have taken its sessions (drain.go).
//
// # Member lists
//
// All windows on the roster of a community share one sharedRoster per node (roster.go). Its goroutine asks the community
// for the parts that they show and for who may see them, and posts the same encoded rows to their connections. A
// connection runs the operation itself for a plain list, and if the community doesn't confirm that its user may share.
//
// # What it does not do
//
// It checks neither permissions nor the fields of operations; Config.Start does. The HTTP edge limits connections per address.
//
// # Decisions
//
//   - The server refreshes the presence of open sockets, because browsers slow down the timers of background tabs.
//   - A connection without activity turns idle (idle.go), because a needless push notification is better than a lost one.
//     For the same reason a resume is no activity, even if it fails.
//   - Limits.Events limits what clients send: all requests in Socket.IO, typing and presence in the native protocol. It
//     counts per user and node, so that a user gains nothing by opening more sockets.
package connection
