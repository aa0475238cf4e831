// Package ssotest starts a real OpenID Connect provider for tests: the npm package oidc-provider, as
// testdata/provider/provider.js configures it. Its ID tokens have no claims about the user but the subject, so all others
// come from userinfo.
//
// # Concurrency
//
// Parallel tests may share a Provider if they use different subjects.
package ssotest
