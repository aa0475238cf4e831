// Package filecheck decides what the server stores of a new file, whether a user uploads it or an import copies it: its type,
// its name, and its content without metadata. Every new file passes Clean on its way into the storage, and then CheckImage.
// Files of earlier releases pass CleanStored on their way out. The packages picture, raw, video and audio know the formats.
//
// # Concurrency
//
// The functions block on the readers that they are given. A process scans two new videos or raw photos at a time, and others
// wait. A Spool is for one goroutine.
package filecheck
