// Package activity counts what the actors of this node do, for operators who watch the cluster: messages, the busiest
// channels, and actors that moved here from another node.
//
// # Concurrency
//
// All methods of a Recorder may be called from any goroutine. Counting a message takes a lock for less than a
// microsecond, however many channels there are. Nothing else happens until somebody calls Stats.
//
// # Reasons
//
//   - The memory is bounded. A counter in each channel would be exact, but Stats would have to ask each actor.
//   - Package turn calls the Recorder through the interface turn.Observer, so turn need not import this package.
package activity
