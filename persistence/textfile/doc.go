// Package textfile reads files that an operator has saved, such as tokens and certificates. Programs on Windows write
// them in UTF-16 or with a byte order mark. Its functions are safe for concurrent use.
package textfile
