// Package ratelimit counts how often clients do something, and refuses them when they exceed a limit. limits.go has
// all the numbers.
//
// A hit is one call of an operation, one upgrade to a websocket or one login attempt. Hits with the same key are
// counted together, such as all calls of one operation by one user. With Redis, all nodes count together. Without it,
// and while it does not respond, each node counts on its own. A hit that exceeds a limit starts a block, during
// which all hits of its key are refused.
//
// An Attempt is a hit that can be taken back. Limits against guessing use it, so that many people who know their passwords
// can share an address.
//
// Limits per network take a Source, which also covers the networks behind an untrusted proxy on this machine.
//
// # Concurrency
//
// Any goroutine may call a Limiter. It waits for Redis for at most 100 ms.
package ratelimit
