// Package blobtest opens a blob.Store for a test, and lists the files behind it.
//
// # Concurrency
//
// Its functions fail the test, so call them on the goroutine of the test.
package blobtest
