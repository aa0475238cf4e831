// Package service has the parts of operations that run outside actors, on the node that has received the request. Most
// of them read from Postgres.
//
// The operations of protocol/pin.go have their handlers in pin.go, and so on. Each file registers its handlers in its
// init function, in one of three ways:
//
//   - atEdge: the operation has no actor (protocol.KindEdge), and the handler does all of it.
//   - afterActor: the actor has checked the permission and replied, often only with a grant. The handler builds the reply
//     for the caller.
//   - beforeActor: the handler does work that is too slow for the actor, such as hashing a password (password.go).
//
// An operation that its actor answers completely needs nothing here. The packages below this one hold other work that
// needs no actor, such as background jobs and email.
//
// # Concurrency
//
// Handlers run at the same time on any goroutine, until the deadline of their operation. They may wait for Postgres and
// for actors. Only the cache of last messages changes after New.
//
// # Decisions
//
//   - hideLastSeen removes lastSeen from every reply that contains users, unless the caller may see their presence. So a
//     new operation cannot leak it by mistake.
package service
