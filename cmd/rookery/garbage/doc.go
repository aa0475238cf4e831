// Package garbage tunes Go's garbage collector while the server runs.
//
// Idle connections should need little memory, and a busy server should spend little time on collections. No single value
// of GOGC gives both, so a governor changes it with the load.
//
// # Concurrency
//
// Govern changes settings of the whole process. Run it on one goroutine only.
package garbage
