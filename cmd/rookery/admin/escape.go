package admin

import (
	"fmt"
	"io"
	"strings"
	"unicode"
)

// Escape replaces the characters with which users' text could control a terminal or reverse the text around it. Line
// breaks and tabs stay. It writes them as JSON does, so JSON keeps its meaning.
func Escape(text string) string {
	var escaped strings.Builder
	for _, r := range text { // invalid UTF-8 becomes U+FFFD
		if r != '\n' && r != '\t' && unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp) {
			fmt.Fprintf(&escaped, `\u%04x`, r)
		} else {
			escaped.WriteRune(r)
		}
	}
	return escaped.String()
}

// escapeLine is Escape for a text that must stay in one line.
func escapeLine(text string) string { return strings.ReplaceAll(Escape(text), "\n", `\n`) }

// EscapingWriter writes text through Escape. A call of Write must not end inside a character.
type EscapingWriter struct{ io.Writer }

// Write implements io.Writer.
func (w EscapingWriter) Write(text []byte) (int, error) {
	if _, err := io.WriteString(w.Writer, Escape(string(text))); err != nil {
		return 0, err
	}
	return len(text), nil
}
