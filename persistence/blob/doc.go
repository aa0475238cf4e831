// Package blob stores the bytes of files in a directory or a bucket. A blob is the content of one file, thumbnail or uploaded
// part of an import. The package owns the paths of blobs, and Sweeper deletes those that the database no longer needs. It
// checks no permissions and has no SQL: the rows of files are in package persistence.
//
// Buckets work only in a program that imports package buckets.
//
// # Concurrency
//
// Store and Sweeper are safe for concurrent use; a Reader is not. All of them block on the disk or the network, so actors
// must not call them during a turn.
package blob
