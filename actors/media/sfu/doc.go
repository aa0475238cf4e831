// Package sfu runs the LiveKit server that carries voice and video, or uses an external one that the operator runs.
// LiveKit is an SFU (selective forwarding unit): it forwards the media of each participant to the others. Signalling
// is what browsers and LiveKit exchange over a WebSocket to set up a call.
//
// # A child process
//
// Voice works without installing another server: LiveKit is linked into this binary. It runs as a child process of the same
// executable ("rookery sfu", which calls Serve), because it can saturate a processor, crash or hang, and because its global
// state allows only one server per process. Builds with the tag noembedsfu, and macOS builds without cgo, leave LiveKit out
// and need an external server for voice.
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
// The linked LiveKit is the last release that builds with upstream Pion: later ones call SettingEngine.EnableSped, which only
// LiveKit's fork has, and "go install" refuses a module with replacements. So it lacks the checks of client input that came
// with 1.13.6 to 1.14.1. Server.Forwarder makes those that signaling allows (signal_*.go), and childConfig turns off what
// calls don't use. Media packets go straight to LiveKit; deploy/docs/security.md says what that leaves open.
// It also needs help to use retransmissions, see retransmission.go.
//
// # Codecs
//
// Clients publish H.264, because it plays everywhere and can be recorded and cut without re-encoding. Some clients, such as
// Firefox on Linux and Android, are not allowed to publish H.264. Only these clients publish VP8, which can't be recorded.
//
// Browsers add redundancy to their speech (RED). Don't let LiveKit add it for other publishers (active_red_encoding): 1.13.5
// makes the copies from a buffer that it has already reused.
//
// # Other servers
//
// Browsers learn their public address (STUN) from the child, not from third parties. The system chooses the UDP port for
// STUN, and calls still work if a firewall blocks it. Requests to the cluster's media servers, and to Config.InternalURL,
// never use the HTTP proxy that the environment configures.
package sfu
