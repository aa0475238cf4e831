// Package retry configures cenkalti/backoff: pauses double, and no retry ends merely because time has passed.
//
// # Concurrency
//
// Goroutines may share a Schedule, but not the result of Pauses.
package retry
