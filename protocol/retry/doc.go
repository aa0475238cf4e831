// Package retry configures cenkalti/backoff: delays double, and no retry ends merely because time has passed.
//
// # Concurrency
//
// Goroutines may share a Schedule, but not the result of Delays.
package retry
