// Package console builds the live overview of the cluster that administrators see in the web client. It takes its
// numbers from package metrics, so the overview and the metrics agree.
//
// # Concurrency
//
// Any goroutine may call Get. Concurrent callers share one result.
//
// # Cost
//
// The package does no work unless Get is called. A node queries the other nodes at most once a second, no matter how
// many callers it has. The result has a fixed maximum size; see protocol.Console.
package console
