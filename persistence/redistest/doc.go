// Package redistest starts real Redis servers for tests. They need the program redis-server, which `make test-tools`
// installs.
//
// A server stores nothing on disk, so it is empty after a restart.
//
// # Concurrency
//
// A Server belongs to one test. Call its methods only on the goroutine of that test.
package redistest
