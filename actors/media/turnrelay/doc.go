// Package turnrelay carries the calls of browsers that can reach only the HTTPS port, by TURN (RFC 8656).
//
//	browser --TLS--> Forward, on any node --TCP--> Server, in the media server's process --UDP--> LiveKit
//
// LiveKit gives each participant credentials when they join. Each node's LiveKit derives them from a secret of its
// own, so Forward can tell from a request's signature which node has the call. The Server accepts credentials only
// while their participant is in a call, and relays only to the media port. It doesn't trust Forward.
//
// # Why not LiveKit's turn.enabled
//
// That setting runs the same library, pion/turn, but doesn't let us supply the relay's socket. LiveKit's socket sends to
// every port of an allowed address, and outlives the call. A filter in front could be bypassed, because LiveKit listens on
// the address from which it relays.
//
// # Concurrency
//
// Each connection has its own goroutines and UDP socket. Nothing is queued: if a browser reads too slowly, the system
// drops packets at that socket.
package turnrelay
