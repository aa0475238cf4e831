package httpapi

import (
	"fmt"
	"strings"
)

// contentDisposition returns the Content-Disposition of a file (RFC 6266). kind is "inline" or
// "attachment". The result contains the name twice: quoted for old clients, and encoded for all others:
//
//	inline; filename="a b.txt"; filename*=UTF-8''a%20b.txt
func contentDisposition(kind, name string) string {
	var quoted, encoded strings.Builder
	for _, r := range name {
		isASCIIControl := r < ' ' || r == 0x7f
		if r == '"' || r == '\\' || isASCIIControl {
			quoted.WriteByte('_')
		} else {
			quoted.WriteRune(r)
		}
	}
	for _, c := range []byte(name) {
		if isAttrChar(c) {
			encoded.WriteByte(c)
		} else {
			fmt.Fprintf(&encoded, "%%%02X", c)
		}
	}
	return kind + `; filename="` + quoted.String() + `"; filename*=UTF-8''` + encoded.String()
}

// isAttrChar reports whether a byte needs no encoding (attr-char of RFC 8187).
func isAttrChar(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || strings.IndexByte("!#$&+-.^_`|~", c) >= 0
}
