// Package rest reads from Discord's API and file servers. It can only send GET requests, follows no redirect, and takes
// hosts only from its settings, never from a response.
//
// # Concurrency
//
// Only one goroutine may use a Client.
package rest
