// Package garbage tunes Go's garbage collector while the server runs.
//
// A busy server should spend little time on collections, and idle connections should need little memory. So the collector
// runs rarely, and a governor returns unused memory to the system when the server is calm.
//
// # Concurrency
//
// Govern changes settings of the whole process. Run it on one goroutine only.
package garbage
