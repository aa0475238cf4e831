// Package relay delivers the events of actors to the clients that are connected to a node. Each node has one relay: an
// actor named "relay", called the front, and several shards below it.
//
//	actor, on any node
//	   | Fanout (an event), MoveSockets, RemoveSockets, CloseSockets      one message per node, in order
//	   v
//	front ("relay")   which shards have subscribers of the topic?
//	   | the same pointer, encoded once
//	   v
//	shard 0..N        pushes the event to the sockets of all subscribers
//
// # Terms
//
//   - subscriber: a client's socket that receives the events of topics. All sockets of a user are in the same shard.
//   - connection: the actor that belongs to a client's socket. It may watch the member lists of communities (watch.go).
//   - session: a socket session. Each reconnect gives the session a new socket.
//   - parked subscriber: its socket is closed, and its session may resume.
//   - frame: an event in the form in which sockets send it. greeting: the first data that the client receives.
//   - focused mode: a session in this mode receives messages only of the channels that its client shows (focus.go).
//   - passive session: a focused one that learns only once that a channel is unread, and then costs nothing (passive.go).
//   - sink: gets the events of a bot in place of its socket, to translate them (sink.go).
//   - failover: another actor replaces the failed activation of a stream (failover.go).
//   - mark: the number of the last event that a session has received, in a stream or from one actor.
//
// An event has several numbers:
//
//   - position: counts the events that this node has delivered. Together with the name of the node it is the offset,
//     which a Socket.IO client sends back when it reconnects.
//   - number: counts the events of a session. A client of the native protocol sends it back.
//   - serial: counts the events of the actor that published them. It is the same on all nodes.
//   - seq and rev: count the messages of a stream, and the changes to them. Other events have the value 0. After a
//     failover the next activation can reuse a seq or rev, so they are compared together with the epoch.
//
// # From subscription to resumption
//
//  1. Subscribe puts the socket into its audiences. From now on it misses no event.
//  2. The shard holds events back until Open sends the greeting. The held events follow the greeting.
//  3. The connection breaks, and Park keeps the subscriber in its audiences.
//  4. The client reconnects. TakeSocketSession returns the events that it has not received and removes the subscriber.
//  5. Open starts the new socket with these events.
//
// Recent events stay in memory, once per node (history.go). A session moves to another node only when its
// last events have arrived (barrier.go). After the failure of an activation the relay withdraws messages that the activation
// published but did not store (failover.go). A relay that may have lost events aborts all its sockets: the clients
// reconnect and fetch the current state. A message that skips a seq aborts the sockets of its conversation in the same way.
//
// Other nodes send only the events of the users and communities that have subscribers here, parked ones included
// (interest.go). So Subscribe waits until they know about a user or community that is new on this node. A channel
// that no session here needs is paused, and its events stay away too (pause.go).
//
// # Concurrency
//
// The front and the shards are actors: their state is touched only while they handle a message. Any goroutine may call
// the methods of Relay, which post to the front. Messages of one goroutine, and events of one actor, stay in order up
// to every socket. Callbacks run on any goroutine and must not block.
package relay
