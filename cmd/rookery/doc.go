// Command rookery is the server: HTTP, WebSockets and all actors in one process.
//
// serve in run.go opens everything in order and closes it in reverse. newServer in server.go wires the
// packages together. This package holds settings (config), secrets and wiring; everything else has a package.
//
// # Terms
//
//   - A node is one server process. Nodes that share a database form a cluster (--join); a single server is one, too.
//     Nodes find each other by gossip, and exchange the messages of actors by remoting. Gossip and remoting each have a port.
//   - The instance is what all nodes serve together. An owner of the instance is its administrator. An operator is a
//     person who starts and configures nodes.
//   - An actor handles the requests for one thing, such as a channel or a user, and runs on one node at a time.
//   - The edges are the servers that clients connect to: HTTP and WebSockets.
//   - The dispatcher sends the requests of clients to actors. An operation is a kind of request, such as sending a message.
//   - The relay of a node passes events to the clients that are connected to it.
//   - The writer queues the rows that actors change, and stores them in Postgres.
//   - Redis is optional: with it, all nodes count rate limits together.
//   - The notice service creates the notifications for stored messages.
//   - The media server is LiveKit, which carries voice and video. Unless --livekit-url names one, serve starts it as a
//     child process (rookery sfu), provided that this build contains LiveKit (sfu.Embedded). The HTTP server forwards
//     signalling, the messages with which clients set up calls, to that child process.
//   - The recorder records screen shares for replays, from which users cut clips. LiveKit Egress, a separate program,
//     can record them instead.
//   - The embedded Postgres is the one that serve starts in the data directory, unless --database-url names another.
//   - Blobs are the contents of uploaded files. They are stored in a directory or in a bucket such as S3.
//   - A client whose connection broke can resume its session: it connects again and gets the events that it has missed.
//   - Admin commands, such as rookery user, are in package admin. They reach a running server through a Unix socket.
//   - Semaphore Chat is another chat server. Its clients work with Rookery, and its data can be imported.
//
// An error that wraps errUsage is a mistake in the command line.
package main
