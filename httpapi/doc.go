// Package httpapi serves HTTP. Most requests call an operation of the table in package protocol, and one generic
// endpoint serves them all. The package has special code for what depends on HTTP: tokens in cookies, files, the web
// client, pages for visitors (package public), health checks, and the upgrade to websockets.
//
// It also implements the conventions of the REST API: order of checks, error bodies, CORS, security headers, rate
// limits and entity tags. Existing clients, which were written for another server called Semaphore Chat, rely on them.
//
// # Terms
//
//   - The storage, a directory or a bucket, has the content of files. Postgres has a row for each file.
//   - A signed link is the URL of a file for one user. It works without a token until it expires.
//   - An exchange, x in the code, is an HTTP request and its response. It embeds an operation.Call. x.Caller is the user
//     who calls; zero if nobody is logged in. x.s is the Server, x.r the request and x.w the response writer.
//   - clientErr in the code is a *protocol.Error: an error that the client may see. Other errors are logged, and the
//     client learns only that the request failed.
//   - The network of a client is its IPv4 address, or the first half of its IPv6 address.
//
// # A request
//
// A client changes a channel with PATCH /api/channels/{id}:
//
//  1. Server.ServeHTTP makes an exchange and sets the common headers.
//  2. Server.runHandler finds the route, reads the body, authenticates the caller and checks the rate limits.
//  3. The handler of the route passes the operation to Config.Service, and that to the actor of the channel. A read would
//     first wait for its turn, see package replybudget.
//  4. writeHeldReply encodes the reply. If a step returns an error, exchange.fail writes that instead.
//
// # Concurrency
//
// Handlers run on the goroutines of net/http. They may wait for Postgres, for Redis (at most 100 ms) and for operations,
// which have their own timeouts. Routes do not change after New.
//
// # Files
//
//   - Content is stored while it arrives, and the row in Postgres is added last. So every visible file is complete.
//     After a crash a periodic job deletes content without a row.
//   - Package filecheck removes metadata from pictures, such as the place where they were taken. So a file can be smaller
//     than the upload. Its size, its checksum and the user's quota refer to the stored bytes, but all other limits
//     apply to the received bytes.
//   - Files of types that may contain scripts are sent as application/octet-stream. Otherwise they could run scripts
//     with the rights of the web client. SVG pictures keep their type, but are sent as attachments.
//   - Every request checks in Postgres whether the caller may read the file. So a member who was removed loses access
//     at once, and no cache needs an invalidation.
//
// # Other decisions
//
//   - The router is our own, because existing clients need more than http.ServeMux offers: letter case does not matter,
//     one trailing slash is ignored, and a wrong method gets 404 and not 405.
//   - Ids that clients see here, such as those of files, are random.
//   - Package actors is not imported. The main package connects the two through Config.
package httpapi
