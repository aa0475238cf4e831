// Package operation has what both edges, the HTTP server and the sockets, do with a call of an operation: it counts the
// call against the rate limits, and it carries out the login operations. It knows neither HTTP nor websockets.
//
// The HTTP server calls Count, and then a Login or Perform. Sockets call Start, which does the same without blocking.
// All operations but the login operations go on to the dispatcher (package dispatch), through Config.Do or Config.Start.
//
// # Terms
//
//   - A session is one login of a user on one device. It has access tokens, which authenticate requests for an hour,
//     and a refresh token, which the client exchanges for new tokens. Postgres keeps the id of an ended session for an
//     hour, so that its access tokens are refused.
//   - A login operation issues, lists or revokes the tokens of sessions.
//   - The network of a client is its IPv4 address, or the first half of its IPv6 address: one customer of an internet
//     provider usually has all addresses with the same first half.
//   - Existing clients were written for another server, called Semaphore Chat.
//
// errors.Is compares only the Code of two protocol errors. The type parameter of protocol.NewRandomID[protocol.AnyID] has no
// meaning. A protocol.AnyID names something that has no id type of its own, such as a token.
//
// # Concurrency
//
// Any goroutine may call a Service. All methods but Start may wait for Postgres, Redis and actors.
package operation
