// Package otp creates and reads one-time codes: those of authenticator apps (TOTP, RFC 6238) and backup codes. It stores
// nothing and has no clock.
//
// pquerna/otp calculates the codes. Its package totp is of no use here: it doesn't reveal the time step that has matched, which
// refusing a used code requires, and its URIs don't escape an ampersand in the server's name.
//
// # Concurrency
//
// Any goroutine may call the functions.
package otp
