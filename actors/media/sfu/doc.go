// Package sfu runs the LiveKit server that carries voice and video, or uses an external one that the operator runs.
// LiveKit is an SFU (selective forwarding unit): it forwards the media of each participant to the others. Signalling
// is what browsers and LiveKit exchange over a WebSocket to set up a call.
//
// # A child process
//
// LiveKit runs as a child process, the program cmd/rookery-media, because it can saturate a processor, crash or hang, and
// because its global state allows only one server per process. FindCommand expects that program beside this executable.
// The tarballs for Linux carry it inside instead (Config.Bundle), and start it from a sealed file in memory. That works
// without a writable directory. It costs the program's size in memory while the child runs, and unpacking at each start.
//
// The child reads its configuration from its standard input, and exits when the input is closed. So it never outlives its
// parent, even after a crash. A child that exits is restarted, after a delay that grows with each failure. All participants
// of a room use the child of one node. Server.Forwarder forwards the signalling of browsers to that node.
// In a cluster, the child also exits when its node's lease ends (lease.go).
//
// # Paths
//
// Browsers try UDP, TCP and TURN at once, and use the best that works. The child also runs the TURN server, see package
// turnrelay.
//
// # Behind NAT
//
// LiveKit can't change the address that it announces, and restarting it would interrupt every call. So it announces only the
// machine's own addresses, which serve the LAN and TURN. A proxy in the parent (nat.go) adds the current public address to each
// offer. It runs on the call's node, so the nodes that forward signaling needn't know that address.
//
// # Untrusted clients
//
// LiveKit checks what clients send. Server.Forwarder adds what it lacks (signal_*.go): a rate limit, a few size limits, and
// a list of the requests that calls use. Media packets go straight to LiveKit.
//
// # Codecs
//
// Clients publish H.264, because it plays everywhere and can be recorded and cut without re-encoding. Some clients, such as
// Firefox on Linux and Android, are not allowed to publish H.264. They publish VP8, which can't be recorded.
// Native apps choose between the two themselves.
//
// # Other servers
//
// Browsers learn their public address (STUN) from the child, not from third parties. The system chooses the UDP port for
// STUN, and calls still work if a firewall blocks it. Requests to the cluster's media servers, and to Config.InternalURL,
// never use the HTTP proxy that the environment configures.
package sfu
