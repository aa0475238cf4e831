// Package audio finds the length of a small audio file from its headers, without decoding it.
//
// # Concurrency
//
// The functions have no state and don't block. Their time is linear in the size of the file.
package audio
