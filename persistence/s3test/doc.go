// Package s3test runs a real S3 server for tests: versitygw, which `make test-tools` builds. Its version is pinned in
// persistence/testdata/versitygw, which is a Go module of its own, so that this module does not depend on the server.
//
// # Concurrency
//
// A server belongs to one test. The test cannot be parallel, because Start sets environment variables.
package s3test
