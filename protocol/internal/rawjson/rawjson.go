package rawjson

import (
	"encoding/json/jsontext"
	"strconv"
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
	text, _ := jsontext.AppendUnquote(make([]byte, 0, 64), literal) // invalid UTF-8 becomes U+FFFD
	return string(text), jsontext.Value(literal).Kind() == jsontext.KindString
}

// Integer decodes a number that consists only of digits and is exact in JavaScript. It returns false for any other value.
func Integer(literal []byte) (int64, bool) {
	n, err := strconv.ParseUint(string(literal), 10, 53)
	return int64(n), err == nil
}

// AppendString appends s as a JSON string. Unlike encoding/json, it leaves <, > and & unescaped.
func AppendString(dst []byte, s string) []byte {
	dst, _ = jsontext.AppendQuote(dst, s) // invalid UTF-8 becomes U+FFFD
	return dst
}
