// Package rest reads from Discord's API and file servers. It can only send GET requests, follows no redirect, and takes
// hosts only from its settings, never from a response.
//
// # Concurrency
//
// A Client is safe for concurrent use. The requests about one channel or guild go one at a time, because Discord limits
// them together.
package rest
