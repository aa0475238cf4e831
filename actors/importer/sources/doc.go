// Package sources lists the chat programs whose exports can be imported. The command line and the worker both open them here.
//
// # Concurrency
//
// Open is safe for concurrent use. A Source belongs to one goroutine.
package sources
