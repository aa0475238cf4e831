// Package operation has what both edges, the HTTP server and the sockets, do with a call of an operation: it counts the
// call against the rate limits, and passes it to package login or to the dispatcher. It knows neither HTTP nor websockets.
//
// The HTTP server calls Count, and then a login.Handler or Perform. Sockets call Start, which does the same without
// blocking.
//
// # Concurrency
//
// Any goroutine may call a Service. All methods but Start may wait for Postgres, Redis and actors.
package operation
