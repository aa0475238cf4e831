// Package clustertest lets tests and benchmarks run a cluster in one process, without Postgres.
//
// # Concurrency
//
// All methods may be called from any goroutine.
package clustertest
