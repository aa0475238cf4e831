// Package overload decides which work a node refuses when it can't keep up. It refuses at the edge, before a request has
// had any effect, so clients can repeat it safely.
//
// The Gate watches two things: how many requests are unanswered, which bounds memory, and how long work waits for what
// all requests share: a core, a connection to Postgres, and the relay. It measures a wait by queuing a probe there.
//
// # Concurrency
//
// A Gate is safe for concurrent use and never blocks. Requests start the probes, so an idle node runs none.
//
// # Reasons
//
//   - The duration of requests is no signal. Some are slow by nature, and those for a failed node must not get the
//     others refused.
//   - CPU usage is no signal either: a node that uses all its cores and keeps up is doing its job.
//   - Messages are stored over connections of their own, so waiting for the pool never gets them refused.
package overload
