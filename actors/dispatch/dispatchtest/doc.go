// Package dispatchtest has the stubs and sample requests that the tests of packages dispatch, validate and service share.
//
// # Concurrency
//
// Any goroutine may ask a Cluster. A test reads and sets its fields between requests.
package dispatchtest
