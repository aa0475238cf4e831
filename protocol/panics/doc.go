// Package panics limits a panic to the piece of work that caused it. In Go, a panic that no function of its own
// goroutine recovers ends the process. net/http, the actor system and the job queue recover on their goroutines, but
// not on those that a handler starts with go, WaitGroup.Go, errgroup, singleflight or time.AfterFunc.
//
// So every such function that works for a request or reads outside input uses this package:
//
//	defer panics.Recover(&err)            it has an error result
//	err := panics.Catch(f)                its caller must reply or clean up, whatever happens in f
//	defer panics.Log(log, "send a push")  no one waits for it
//
// Work that waits for the function must still end: unlock, close and reply in deferred calls, or after Catch.
//
// A stack overflow and exhausted memory can't be recovered. Parsers prevent them with limits.
//
// # Concurrency
//
// The package has no state.
package panics
