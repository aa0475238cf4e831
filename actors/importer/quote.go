package importer

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol/markdown"
)

const maxQuote = 100 // characters

// Quote returns a line that quotes a message, such as "> **Mia**: Who comes tomorrow?". It contains the beginning of the
// text, without formats, spoilers, and the quotes in it.
func Quote(author, text string) string {
	isQuote := func(block markdown.Node) bool { return block.Type == markdown.Quote }
	line := markdown.Line(slices.DeleteFunc(markdown.Parse(markdown.Span{Text: text}), isQuote))
	if utf8.RuneCountInString(line) > maxQuote {
		line = string([]rune(line)[:maxQuote]) + "…"
	}
	return strings.TrimSpace("> "+Bold(author)+": "+markdown.Escape(line)) + "\n"
}

// Bold returns a name in bold letters, in one line. It shortens a name that has more than maxName characters.
func Bold(name string) string {
	runes := []rune(strings.ReplaceAll(name, "*", "")) // a star would end the bold letters
	shortened := string(runes[:min(len(runes), maxName)])
	oneLine := strings.Join(strings.Fields(shortened), " ")
	return "**" + oneLine + "**"
}
