// Package workers runs functions on goroutines that it reuses.
//
// A new goroutine has a small stack, which the runtime copies each time it grows. With a new goroutine for each request
// and each turn of an actor, this copying would take a tenth of the server's processor time. A worker is a goroutine
// whose stack has already grown.
//
// # Concurrency
//
// Any goroutine may call Go. A function never waits for a worker, because the number of workers has no limit. Workers
// end after a few seconds without work, so an idle process has none.
package workers
