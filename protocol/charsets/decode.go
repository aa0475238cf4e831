package charsets

import (
	"bytes"
	"regexp"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

var parameter = regexp.MustCompile(`(?i)charset\s*=\s*["']?\s*([\w.:-]+)`)

// declaredIn returns nil unless a Content-Type, which may be malformed, names a known charset.
func declaredIn(contentType string) encoding.Encoding {
	found := parameter.FindStringSubmatch(contentType)
	if found == nil {
		return nil
	}
	declared, _ := htmlindex.Get(found[1])
	return declared
}

// IsDeclared reports whether a Content-Type names a known charset.
func IsDeclared(contentType string) bool { return declaredIn(contentType) != nil }

// Decode goes by the byte order mark, and then by the Content-Type. Libraries declare Latin-1 by default, so with that
// charset or none, the text itself decides between UTF-8 and Windows-1252. Invalid bytes become U+FFFD.
func Decode(text []byte, contentType string) []byte {
	charset := declaredIn(contentType)
	if charset == nil || charset == charmap.Windows1252 {
		if charset = charmap.Windows1252; isMostlyUTF8(text) {
			charset = unicode.UTF8
		}
	}
	decoded, _, _ := transform.Bytes(unicode.BOMOverride(charset.NewDecoder()), text)
	return decoded
}

// isMostlyUTF8 tolerates characters that were cut in half.
func isMostlyUTF8(text []byte) bool {
	valid := bytes.ToValidUTF8(text, nil)
	continuationBytes := len(valid) - utf8.RuneCount(valid)
	return len(text)-len(valid) <= continuationBytes
}
