package filecheck

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// maxExtension is the longest extension, in characters, that a shortened name keeps.
const maxExtension = 16

// CleanName returns a file name that can be shown: without directories and invisible
// characters, and at most protocol.MaxFilename characters long.
func CleanName(name string) string {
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
	maxStemLength := protocol.MaxFilename - utf8.RuneCountInString(extension)
	return string([]rune(stem)[:maxStemLength]) + extension
}
