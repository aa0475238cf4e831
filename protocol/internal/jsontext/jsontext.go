package jsontext

import (
	"bytes"
	"encoding/json"
	"strings"
	"unicode/utf8"
)

// SkipSpace returns the index of the first byte at or after i that is not white space.
func SkipSpace(b []byte, i int) int {
	for i < len(b) && (b[i] == ' ' || b[i] == '\t' || b[i] == '\n' || b[i] == '\r') {
		i++
	}
	return i
}

// SkipValue returns the index after the value that starts at i.
func SkipValue(b []byte, i int) int {
	if i >= len(b) {
		return len(b)
	}
	switch b[i] {
	case '"':
		return skipString(b, i)
	case '{', '[':
		return skipContainer(b, i)
	default:
		return skipLiteral(b, i)
	}
}

// skipString skips a string. Like the functions below, it returns the index after the value that starts at i.
func skipString(b []byte, i int) int {
	for i++; i < len(b); i++ {
		switch b[i] {
		case '\\':
			i++ // skip the escaped character, which may be a quote
		case '"':
			return i + 1
		}
	}
	return len(b)
}

// skipContainer skips an object or array.
func skipContainer(b []byte, i int) int {
	depth := 0
	for i < len(b) {
		switch b[i] {
		case '"':
			i = skipString(b, i)
			continue
		case '{', '[':
			depth++
		case '}', ']':
			if depth--; depth == 0 {
				return i + 1
			}
		}
		i++
	}
	return len(b)
}

// skipLiteral skips a number, true, false or null.
func skipLiteral(b []byte, i int) int {
	for i++; i < len(b); i++ {
		switch b[i] {
		case ',', ']', '}', ' ', '\t', '\n', '\r':
			return i
		}
	}
	return len(b)
}

// Unquote decodes a JSON string, given with its quotes. It returns false for any other value.
func Unquote(literal []byte) (string, bool) {
	if len(literal) < 2 || literal[0] != '"' {
		return "", false
	}
	if bytes.IndexByte(literal, '\\') < 0 && utf8.Valid(literal) {
		return string(literal[1 : len(literal)-1]), true
	}
	var s string
	if err := json.Unmarshal(literal, &s); err != nil {
		return "", false
	}
	return s, true
}

// maxInteger is the largest integer that JavaScript represents exactly.
const maxInteger = 1<<53 - 1

// Integer decodes a number from 0 to maxInteger that consists only of digits. It returns false for any other value.
func Integer(literal []byte) (int64, bool) {
	if len(literal) == 0 || len(literal) > 16 { // maxInteger has 16 digits
		return 0, false
	}
	var n int64
	for _, c := range literal {
		if c < '0' || c > '9' {
			return 0, false
		}
		n = n*10 + int64(c-'0')
	}
	return n, n <= maxInteger
}

// AppendString appends s as a JSON string, as JavaScript would write it. Unlike encoding/json, it leaves
// <, > and & unescaped. Invalid UTF-8 becomes U+FFFD.
func AppendString(dst []byte, s string) []byte {
	dst = append(dst, '"')
	written := 0 // s[:written] is already in dst
	for i := 0; i < len(s); {
		c := s[i]
		if c >= utf8.RuneSelf {
			r, size := utf8.DecodeRuneInString(s[i:])
			if r == utf8.RuneError && size == 1 { // an invalid byte; a real U+FFFD has size 3
				dst = append(dst, s[written:i]...)
				dst = utf8.AppendRune(dst, utf8.RuneError)
				written = i + 1
			}
			i += size
			continue
		}
		if c < 0x20 || c == '"' || c == '\\' {
			dst = append(dst, s[written:i]...)
			dst = appendEscape(dst, c)
			written = i + 1
		}
		i++
	}
	dst = append(dst, s[written:]...)
	return append(dst, '"')
}

// appendEscape appends the escape sequence of a control character, a quote or a backslash.
func appendEscape(dst []byte, c byte) []byte {
	const (
		withShortEscape = "\"\\\n\r\t\b\f"
		letters         = `"\nrtbf` // letters[i] follows the backslash in the escape of withShortEscape[i]
	)
	if i := strings.IndexByte(withShortEscape, c); i >= 0 {
		return append(dst, '\\', letters[i])
	}
	const hex = "0123456789abcdef"
	return append(dst, '\\', 'u', '0', '0', hex[c>>4], hex[c&15])
}
