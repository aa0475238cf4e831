// Package expiring configures ttlcache for the caches of a node.
//
// A cache has no goroutine or timer, so it needs no closing and never wakes an idle server. Adding an entry frees the
// expired ones. Reading an entry doesn't extend its lifetime.
//
// An actor's state doesn't use this package, because its time comes in with the turn.
//
// # Concurrency
//
// Any goroutine may call the methods.
package expiring
