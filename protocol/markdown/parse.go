package markdown

import "strings"

// Span is a piece of a message: text, or a mention with the text that stands for it.
type Span struct {
	Text      string
	IsMention bool
	Formats   []Type // only for ParseLiteral; the innermost first
}

var withoutAtomSigns = strings.NewReplacer(atomStart, "\uFFFD", atomEnd, "\uFFFD")

// Parse returns the blocks of a message. Invalid UTF-8 becomes U+FFFD.
func Parse(spans ...Span) []Node {
	var found atoms
	var b strings.Builder
	for i, span := range spans {
		text := withoutAtomSigns.Replace(strings.ToValidUTF8(span.Text, "\uFFFD"))
		if span.IsMention {
			text = found.add(Node{Type: Mention, Text: text, Span: i})
		}
		b.WriteString(text)
	}
	source := extractCode(strings.ReplaceAll(b.String(), "\r\n", "\n"), &found)
	return blockParser{atoms: found}.parse(strings.Split(source, "\n"), 0)
}

// Mentions reports for each span whether a reader sees it as a mention. In code, in a link or after a backslash, a
// mention is only text.
func Mentions(spans []Span) []bool {
	isShown := make([]bool, len(spans))
	for n := range All(Parse(spans...)) {
		if n.Type == Mention {
			isShown[n.Span] = true
		}
	}
	return isShown
}
