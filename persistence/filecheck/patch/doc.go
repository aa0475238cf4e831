// Package patch overwrites parts of a file while it's read. The file keeps its size, so the offsets in it stay valid.
//
// # Concurrency
//
// A Mask never changes and can be shared. A reader is for one goroutine.
package patch
