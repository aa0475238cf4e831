package httpapi

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// maxExtension is the longest extension, in characters, that a shortened name keeps.
const maxExtension = 16

// CleanFilename returns a file name that can be shown: without directories and invisible
// characters, and at most protocol.MaxFilename characters long.
func CleanFilename(name string) string {
	name = strings.ToValidUTF8(name, "\uFFFD")
	if slash := strings.LastIndexAny(name, `/\`); slash >= 0 {
		name = name[slash+1:]
	}
	withoutControls := strings.Map(func(r rune) rune {
		if unicode.IsControl(r) { // includes line breaks, which names.Readable would turn into spaces
			return -1 // drops the character
		}
		return r
	}, name)
	name = strings.TrimSpace(names.Readable(withoutControls)) // Readable removes invisible characters
	if name == "" || name == "." || name == ".." {
		return "file"
	}
	return shortenFilename(name)
}

// shortenFilename cuts a name to protocol.MaxFilename characters. It keeps an extension of up to maxExtension characters.
func shortenFilename(name string) string {
	if utf8.RuneCountInString(name) <= protocol.MaxFilename {
		return name
	}
	stem, extension := name, ""
	dot := strings.LastIndexByte(name, '.')
	hasExtension := dot > 0 // a leading dot, as in ".profile", does not begin an extension
	if hasExtension && utf8.RuneCountInString(name[dot:]) <= maxExtension {
		stem, extension = name[:dot], name[dot:]
	}
	roomForStem := protocol.MaxFilename - utf8.RuneCountInString(extension)
	return string([]rune(stem)[:roomForStem]) + extension
}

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
