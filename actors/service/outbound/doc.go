// Package outbound makes the HTTP clients for addresses that users choose, such as links in messages and push endpoints.
// Without its Guard, any user could make the server send requests into the operator's network.
//
// # Concurrency
//
// A Guard must not change once it has made a client. Any goroutine may use a Client.
//
// # Decisions
//
//   - The guard resolves the name itself and dials the address that it has checked. A name that was checked earlier
//     could resolve to another address by then. So every connection is checked, also after a redirect.
//   - Clients ignore HTTP_PROXY, because a proxy would resolve names without the guard.
//   - The machine's own public addresses are refused too: a firewall often lets through what comes from the machine itself.
//   - Tests replace the resolver and the dialer. They never dial an address that the guard is supposed to refuse.
package outbound
