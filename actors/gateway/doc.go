// Package gateway serves the websocket of Discord's bot API.
//
//	bot --frames--> connection actor --> client: heartbeat, identify, resume, presence, member requests
//	                                        |
//	relay shard --------events--------> inbox --> Feed --> outbox --> socket
//	                                    (the session's goroutine, from here on)
//
// A bot's websocket is an ordinary connection of package connection, with the topics of the bot's user. That package
// logs it in, keeps it online, parks it, closes it when its token is revoked, and finds its session when it resumes. The
// relay alone decides which events it may get. This package adds the protocol, and the numbers and buffers of a session.
//
// # Terms
//
//   - A dispatch is an event in Discord's form. The Feed of a session translates one of our events into none or several.
//   - The inbox has the tasks that wait for the Feed: events, and requests for members and calls.
//   - The outbox numbers the dispatches, and keeps them until the bot's heartbeats have confirmed them.
//
// # Concurrency
//
// The methods of client run on the connection's actor, except for those that connection.GatewayClient names. While the
// socket is open, a session has one goroutine, which alone uses the Feed and the outbox. It may wait for Postgres and for
// the socket, and the relay never waits for it. A second goroutine stores the bot's presence. A parked session has
// no goroutine, and only its inbox grows.
//
// # Reasons
//
//   - A session takes its next task only when the socket has room. So a burst waits in the inbox, whose payloads all
//     sessions of the node share, and the socket's queue stays short enough for heartbeats.
//   - A session whose inbox is full ends. Skipping events instead would leave the bot's cache wrong without its knowing.
//   - A session that resumes, even on the same node, is saved and restored whole: inbox, outbox and the Feed's state. The
//     relay sends the new connection exactly the events after those in the inbox.
//   - Both compressions use only stored blocks. These need no state, so a connection has no compressor to keep in memory,
//     and two goroutines can write to it.
package gateway
