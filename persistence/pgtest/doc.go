// Package pgtest gives tests a real Postgres.
//
//	db := pgtest.New(t)        // a *persistence.DB on a new database with the newest schema
//	url := pgtest.URL(t)       // the URL of such a database, for a process under test
//	srv := pgtest.NewServer(t) // a server for this test alone, which the test may stop, start and kill
//	pair := pgtest.NewPair(t)  // a primary and its synchronous standby, which can lag or take over
//	p := pgtest.NewProxy(t, url) // a proxy in front of a server, which can drop responses and connections
//	dir := pgtest.Dir(t)       // a directory in which an embedded Postgres can run
//
// All packages of one "go test" share a server, so a query on sessions or locks must filter by the database of the test. Each
// database is a clone of a migrated template, which takes some tens of milliseconds. If ROOKERY_TEST_POSTGRES_URL is set, the
// tests use that server instead; its role must be allowed to create databases, and autovacuum must be off.
//
// The servers do not sync to disk, because no test can observe that, and have no autovacuum, so plans don't change by themselves.
// NewDurableServer has both, for benchmarks.
//
// # Clean-up
//
// A database or a private server ends with its test, and the shared server with the go command. That holds even if they are
// killed: a small shell process notices the end, stops the servers that still run, and deletes their directory.
//
// # Concurrency
//
// All functions may be called from parallel tests. A test must return all connections of its database before it ends,
// otherwise it fails.
//
// # Reasons
//
//   - The server is real, because the tests are about constraints, locks and outages.
//   - Each test has a database and not only a transaction, because the code under test commits, on several connections.
package pgtest
