// Package emailtest runs an SMTP server on the loopback interface for tests.
//
// # Concurrency
//
// A Server is safe for concurrent use.
package emailtest
