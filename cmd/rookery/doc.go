// Command rookery is the server: HTTP, WebSockets and all actors in one process.
//
// serve in run.go opens everything in order and closes it in reverse. newServer in server.go wires the
// packages together. This package holds settings (config), secrets and wiring; everything else has a package.
//
// # Terms
//
//   - A node is one server process. Nodes that share a database form a cluster (--join); a single server is one, too.
//     Nodes find each other by gossip, and exchange the messages of actors by remoting. Gossip and remoting each have a port.
//   - Redis is optional: with it, all nodes count rate limits together.
//   - The media server is LiveKit, which carries voice and video. Unless --livekit-url names one, serve starts it as a
//     child process (cmd/rookery-media). The HTTP server forwards signalling, the messages with which clients set up
//     calls, to that child process.
//   - The recorder records screen shares for replays, from which users cut clips. LiveKit Egress, a separate program,
//     can record them instead.
//   - The embedded Postgres is the one that serve starts in the data directory, unless --database-url names another.
//   - Admin commands, such as rookery user, are in package admin. They reach a running server through a Unix socket.
//
// An error that wraps errUsage is a mistake in the command line.
package main
