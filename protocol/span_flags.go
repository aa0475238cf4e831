package protocol

import (
	"bytes"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol/markdown"
)

// A message is stored as its client has written it: in Markdown, or with flags. Clients with Caller.UsesFlags show no
// Markdown, so the edge converts it for them.

// MarkLiteral keeps readers from finding Markdown in the text of a client that has shown it as typed. It leaves a message
// alone that reads the same either way.
func MarkLiteral(sent []SpanInput) {
	spans := make([]Span, len(sent))
	for i, s := range sent {
		spans[i] = Span{Type: s.Type, Text: s.Text, Bold: s.Bold, Italic: s.Italic, Strikethrough: s.Strikethrough, Code: s.Code}
	}
	if pieces := markdownSpans(spans); !HasFlags(spans) && reflect.DeepEqual(markdown.Parse(pieces...), markdown.ParseLiteral(pieces...)) {
		return
	}
	for i := range sent { // each of them, because an excerpt may have only some
		sent[i].Literal = sent[i].Type == SpanPlaintext && !spans[i].hasFlags()
	}
}

// WithFlags returns JSON in which the spans of all messages have flags instead of Markdown. If nothing changes, it
// returns text itself.
func WithFlags(text []byte) (converted []byte, hasChanged bool) {
	const key = `"spans":[` // can't be part of a string, in which quotes are escaped
	copied := 0
	for at := 0; ; {
		next := bytes.Index(text[at:], []byte(key))
		if next < 0 {
			break
		}
		start := at + next + len(key) - len("[")
		length, mayHaveMarks := scanSpans(text[start:])
		at = start + length
		var spans []Span
		if !mayHaveMarks || json.Unmarshal(text[start:at], &spans) != nil {
			continue
		}
		if spans = spansWithFlags(spans); spans != nil {
			converted, copied = AppendSpans(append(converted, text[copied:start]...), spans), at
		}
	}
	if copied == 0 {
		return text, false
	}
	return append(converted, text[copied:]...), true
}

// scanSpans returns the length of the JSON array of spans with which text begins, and whether a string in it has a
// character of the Markdown that spansWithFlags converts.
func scanSpans(text []byte) (length int, mayHaveMarks bool) {
	isInString := false
	for at := 0; at < len(text); at++ {
		switch char := text[at]; {
		case char == '"':
			isInString = !isInString
		case !isInString && char == ']': // a span has no array
			return at + 1, mayHaveMarks
		case isInString && char == '\\':
			at++
			mayHaveMarks = mayHaveMarks || bytes.HasPrefix(text[at:], []byte(`\`))
		case isInString && !mayHaveMarks:
			mayHaveMarks = strings.IndexByte("*_~`#:", char) >= 0
		}
	}
	return len(text), false
}

// spansWithFlags converts the Markdown in spans. It returns nil if there is none to convert.
func spansWithFlags(spans []Span) []Span {
	if HasFlags(spans) {
		return nil
	}
	mayHaveEscapes := slices.ContainsFunc(spans, func(s Span) bool { return strings.Contains(ValueOr(s.Text, ""), `\`) })
	var converted []Span
	for i, run := range markdown.Runs(ParseSpans(spans), mayHaveEscapes) {
		span := Span{
			MessageID: spans[0].MessageID, Type: SpanPlaintext, Text: &run.Text,
			Bold: run.Bold, Italic: run.Italic, Strikethrough: run.Strike, Code: run.Code,
		}
		switch {
		case run.Mention != nil:
			span = spans[run.Mention.Span]
		case run.CodeBlock:
			span.Type = SpanCodeBlock
		}
		span.ID, span.Position = spans[0].ID, i // such clients use no IDs of spans
		converted = append(converted, span)
	}
	return converted
}
