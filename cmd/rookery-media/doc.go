// Command rookery-media is the media server that rookery starts as a child process: LiveKit, with a STUN and a TURN server.
// Package actors/media/sfu is the parent's side, and explains the design.
//
// It is a module of its own, because LiveKit needs its forks of Pion. LiveKit's Go SDK, which the server uses, doesn't compile
// with them, and "go install" refuses a module with replacements. It requires the server's module, so both select the same
// versions of the other libraries, and share Go's build cache. After changing the server's go.mod, run "go mod tidy" here too.
//
// # Standard input
//
// The first line is LiveKit's configuration, as JSON. In a cluster, the ends of the node's leases follow (lease.go). The
// process exits when the input is closed or the last lease has ended.
//
// # Concurrency
//
// LiveKit has global state, so a process runs one server, and nothing is shut down before the process exits.
package main
