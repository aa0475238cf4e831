// Package charsets converts text from other programs to UTF-8. Its functions are safe for concurrent use.
package charsets
