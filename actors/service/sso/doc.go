// Package sso is the client for OpenID Connect. It runs the authorization code flow with PKCE, verifies what the
// identity provider returns, and reads profiles and roles from claims. Package service connects it to accounts.
// Discord has plain OAuth 2.0, so its API takes the place of the ID token.
//
// # Concurrency
//
// Any goroutine may use a Client. Its methods wait for the provider.
//
// # Decisions
//
//   - Discovery happens on first use, so the server starts while a provider is down.
//   - Requests don't pass the guard of package outbound, because most self-hosted providers have private addresses, and
//     only instance owners choose them. Instead, all endpoints need HTTPS unless the issuer is on this machine,
//     redirects aren't followed, and the bodies of error pages aren't shown.
//   - Each provider has its own redirect URI, so that one can't obtain the codes of another (RFC 9700, section 4.4).
//   - The provider's tokens are used once and never stored.
package sso
