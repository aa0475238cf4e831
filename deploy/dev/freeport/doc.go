// Package freeport finds free ports for processes that tests and benchmarks start.
//
// Such a process often needs its port before it starts, and the same port after a restart. A port that the operating
// system has assigned (port 0) is not suitable: after it was closed, the system may assign it to another process. So
// this package uses a range from which Linux and macOS do not assign ports. The embedded Postgres uses the ports below
// that range.
//
// # Concurrency
//
// All functions are safe for concurrent use.
package freeport
