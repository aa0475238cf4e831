// Package blob stores the bytes of files in a directory or a bucket. A blob is the content of one file, thumbnail or uploaded
// part. The package owns the paths of blobs, and Sweeper deletes those that the database no longer needs. It
// checks no permissions and has no SQL: the rows of files are in package persistence.
//
// Buckets work only in a program that imports package buckets.
//
// # Ownership
//
// To a wrong database, every file looks like an orphan. So only the database that owns a storage deletes from it. The owner
// keeps a claim both in a row and in the storage, and renews it like a lease. An empty database, a restored archive and a
// dump lack the claim. A physical copy has it, like a promoted standby, but misses the renewals of the original. So Postgres
// at a new address waits until the claim has expired.
//
// # Listings
//
// A bucket may end a listing early without an error. So before anything is deleted because a listing lacks a blob, or a storage
// is taken for empty, the caller asks for the blobs that it knows should be there (ErrIncompleteListing).
//
// # Concurrency
//
// Store and Sweeper are safe for concurrent use; a Reader is not. All of them block on the disk or the network, so actors
// must not call them during a turn.
package blob
