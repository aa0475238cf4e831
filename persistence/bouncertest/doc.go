// Package bouncertest starts real PgBouncers for tests. PgBouncer is a connection pooler between clients and Postgres.
// The program must be installed, which `make test-tools` does. Package pgtest starts the Postgres.
//
// # Concurrency
//
// A Bouncer belongs to one test. Call its methods only on the goroutine of that test.
package bouncertest
