// Package filecheck decides what the server stores of a new file, whether a user uploads it or an import copies it: its type,
// its name, and its content without metadata. Every new file passes Clean on its way into the storage, and then CheckImage.
// Package picture knows the formats of images and videos, and package audio those of sounds.
//
// # Concurrency
//
// The functions have no state, and block only on the readers that they are given.
package filecheck
