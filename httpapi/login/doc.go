// Package login has the operations that issue, list and revoke the tokens of sessions, and those that end sessions as a
// side effect, such as changing the password. It knows neither HTTP nor websockets: the HTTP server turns a Reply into
// cookies, and package operation counts the rate limits first.
//
// A session has access tokens, which authenticate requests for an hour, and a refresh token, which the client exchanges
// for new tokens. Postgres keeps the id of an ended session for an hour, so that its access tokens are refused.
//
// Each way to log in has its own file, such as password.go. It proves who the user is, and then calls finishLogin,
// which asks for a second factor if one is owed. The package also manages these factors, and reauthenticates sessions.
//
// # Concurrency
//
// Any goroutine may call a Service. Handlers may wait for Postgres, Redis and actors.
package login
