package protocol

import (
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol/names"
)

const (
	// SpoilerPrefix begins the name of a file that clients cover until it is clicked.
	SpoilerPrefix = "SPOILER_"
	// MaxFileDescription limits the alt text of a file, in characters.
	MaxFileDescription = 1024
)

// ErrFileDescription refuses an alt text.
var ErrFileDescription = BadRequest(ReasonBadRequest, "description must have at most 1024 characters")

// FileDetails is what a program says about a file after it has sent the content.
type FileDetails struct {
	Description string
	IsSpoiler   bool
	Memo        *Memo // ignored unless the file is audio
}

// ParseFileDescription returns an alt text as one line, or ErrFileDescription.
func ParseFileDescription(text string) (string, error) {
	if text = strings.ReplaceAll(text, "\r\n", "\n"); utf8.RuneCountInString(text) > MaxFileDescription {
		return "", ErrFileDescription
	}
	return names.Clean(text), nil
}
