package protocol

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol/markdown"
)

// ParseSpans returns the text of a message as readers see it, whether it was written in Markdown or with flags. Emoji
// spans become nodes of the type markdown.Mention.
func ParseSpans(spans []Span) []markdown.Node {
	pieces := markdownSpans(spans)
	if HasFlags(spans) {
		return markdown.ParseLiteral(pieces...)
	}
	if last := len(spans) - 1; last >= 0 && spans[last].Fallback {
		return append(markdown.Parse(pieces[:last]...), markdown.ParseLiteral(pieces[last])...)
	}
	return markdown.Parse(pieces...)
}

func markdownSpans(spans []Span) []markdown.Span {
	pieces := make([]markdown.Span, len(spans))
	for i := range spans {
		s := &spans[i]
		pieces[i] = markdown.Span{Text: ValueOr(s.Text, ""), IsMention: !s.IsText(), Formats: s.formats()}
	}
	return pieces
}

// HasFlags reports whether a message is formatted with flags and CODE_BLOCK spans instead of Markdown.
func HasFlags(spans []Span) bool {
	return slices.ContainsFunc(spans, func(s Span) bool { return s.hasFlags() })
}

// formats returns the formats of a span, the innermost first.
func (s *Span) formats() (formats []markdown.Type) {
	if s.Type == SpanCodeBlock {
		return []markdown.Type{markdown.CodeBlock}
	}
	for _, flag := range [...]struct {
		isSet  bool
		format markdown.Type
	}{{s.Code, markdown.Code}, {s.Strikethrough, markdown.Strike}, {s.Italic, markdown.Italic}, {s.Bold, markdown.Bold}} {
		if flag.isSet {
			formats = append(formats, flag.format)
		}
	}
	return formats
}
