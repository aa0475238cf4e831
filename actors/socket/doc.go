// Package socket reads and writes websocket connections after their upgrade. An idle connection costs neither a
// goroutine nor a buffer, and a burst of events costs one write per connection.
//
//	relay ------------ Sender.Push(event) --+                   +--> written at once, if the socket is quiet
//	                                        +--> Socket.queue --+--> written after a tick, with the events since then
//	connection actor - Send(reply) ---------+    (mutex)        +--> written when the send buffer has room
//
//	epoll loop --> read --> frames --> Handler.OnMessage
//	clock -------> pings, and deadlines for slow or unresponsive peers
//
// The package owns the file descriptor, the framing (RFC 6455), the outbound queue, the heartbeat and the closing
// handshake. It knows no users, topics or operations, upgrades no HTTP requests, and keeps no written events.
//
// # Terms
//
//   - The peer is the client at the other end of a connection.
//   - The reading goroutine of a socket reads it and calls its handler. Many sockets share an epoll loop for this.
//   - The stash of a paused socket holds the bytes that the socket has read but not yet processed.
//   - A fallback socket is one that epoll cannot serve: a TLS connection, or any connection on a system other than
//     Linux. It has its own reading goroutine, and a writing goroutine while frames wait.
//   - A socket is quiet if no event was written to it for a tick, by default 4 ms. It is blocked while its frames have
//     to wait: the send buffer is full, or the writing goroutine runs.
//   - An abandoned socket closes without waiting for the peer. A released socket has closed its descriptor.
//   - A time in an int64, such as the parameter now, is a value of Now: nanoseconds on a monotonic clock.
//   - The framing of a socket is Socket.IO or native (package rookeryws). All receivers of an event share its encoded
//     bytes, except for the head of a native event, which contains the event number.
//   - The socket of a bot has the framing Gateway and a sink, which gets the events, translates them, and writes them.
//
// # Concurrency
//
// Any goroutine may call the methods of Socket. They never block on the network. A mutex per socket gives its frames
// one order. A handler's methods run one after the other on the reading goroutine, so all other sockets of the loop
// wait for them: a handler posts to a mailbox and returns. OnClose never runs inside a method of Socket.
//
// # Decisions
//
//   - The package has its own epoll loops. With the runtime's poller each connection needs a goroutine with its stack
//     and buffer. The epoll descriptor itself waits in the runtime's poller, so an idle loop occupies no thread.
//   - Reads and writes are raw system calls: the descriptors never block, so the scheduler need not know.
//   - To flush a socket means to write all its waiting frames together. No frame is copied for that.
//   - A quiet socket is flushed at once. A budget limits the number of such writes per second. When it is used up, all
//     events wait for a tick, so a relay that falls behind needs fewer writes.
//   - A busy relay makes the events of large audiences wait longer, with Sender.Collects.
//   - Where Linux allows io_uring, one system call flushes up to 64 sockets (ring_linux.go). Elsewhere each needs a writev.
//   - A slow reader is closed. No frame is ever skipped, so its session can resume after the last event it received.
//   - A peer that has requested large replies does not count as slow. Its socket reads no requests until they are written.
//   - One goroutine checks the deadlines of all sockets every second, because a timer per socket needs more memory.
package socket
