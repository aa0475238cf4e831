// Package otp creates and reads one-time codes: those of authenticator apps (TOTP, RFC 6238) and backup codes. It stores
// nothing and has no clock.
//
// It uses no TOTP library, because refusing a used code requires the time step that has matched.
//
// # Concurrency
//
// Any goroutine may call the functions.
package otp
