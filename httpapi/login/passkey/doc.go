// Package passkey runs the ceremonies of WebAuthn with go-webauthn. It keeps challenges in Postgres, so any node can verify
// an answer, and only once. Package login decides what a verified passkey allows.
//
// Passkeys belong to the host name of the server's public URL, never to one that a request names. The package asks for
// no attestation, which would identify the user's device.
//
// # Concurrency
//
// Any goroutine may call a Verifier. Its methods wait for Postgres.
package passkey
