// Package pebbletest runs a real certificate authority for tests: pebble, which `make test-tools` builds. Its version is
// pinned in httpapi/certificate/testdata/pebble, which is a Go module of its own, so that this module does not depend
// on it.
//
// The authority asks a DNS server of this package, which knows only Domain and resolves it to this machine.
//
// # Concurrency
//
// An Authority belongs to one test. Several may run at the same time.
package pebbletest
