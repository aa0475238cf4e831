// Package unapplied refuses the fields of other servers' APIs that ask for a restriction which this server lacks.
//
// Decoders ignore unknown fields. If such a field was meant to hide, encrypt or limit something, its sender would see a
// success and rely on it. So each API lists these fields with the values that restrict. Other values pass, because apps send
// whole forms.
//
// # Concurrency
//
// Any goroutine may call Find.
package unapplied
