package charsets

import (
	"bytes"
	"unicode/utf8"

	"golang.org/x/net/html/charset"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Decode goes by the byte order mark, the Content-Type and an HTML declaration, as browsers do. The default is Windows-1252.
// Invalid bytes become U+FFFD.
func Decode(text []byte, contentType string) []byte {
	_, label, isCertain := charset.DetermineEncoding(text, contentType)
	// DetermineEncoding sees only the first 1024 bytes, and HTTP libraries label UTF-8 as Latin-1 by default.
	// ISO-2022-JP has only 7 bits, so it would pass for UTF-8.
	if (label == "windows-1252" || !isCertain && label != "iso-2022-jp") && isMostlyUTF8(text) {
		label = "utf-8"
	}
	encoding, _ := charset.Lookup(label)
	decoded, _, _ := transform.Bytes(unicode.BOMOverride(encoding.NewDecoder()), text)
	return decoded
}

// isMostlyUTF8 tolerates characters that a script has cut in half, which would otherwise garble all others.
func isMostlyUTF8(text []byte) bool {
	valid := bytes.ToValidUTF8(text, nil)
	continuationBytes := len(valid) - utf8.RuneCount(valid)
	return len(text)-len(valid) <= continuationBytes
}
