// Package importertest has what the tests of all sources share.
//
// # Concurrency
//
// It has no state.
package importertest
