// Package load is a client of a Rookery server for tests and benchmarks. It calls the REST API and speaks Socket.IO, as
// the clients of Semaphore Chat do, the chat program whose API Rookery implements.
//
// It never reconnects and never retries, so that tests see every failure.
//
// # Concurrency
//
// Several goroutines may use a Socket. Each Socket has one goroutine that reads, and that calls
// OnEvent or OnFrame in the order in which events arrive.
//
// # Reasons
//
//   - The package imports nothing of the server. If it used the server's own encoding, tests would not
//     notice a mistake in it.
package load
