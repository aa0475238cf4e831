package markup

import (
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// MaxText is how much of a text is converted, in bytes. It is more than a message can have.
const MaxText = 500_000

// SpanWriter collects the text of a message as spans. A span is either plain text or one mention. The writer
// merges adjacent plain texts into one span. It ignores what is added after MaxText bytes, because mentions
// can be much longer than their tags.
type SpanWriter struct {
	spans []importer.Span
	text  strings.Builder // plain text after the last span, which is not a span yet
	size  int             // bytes that were added
}

// AddText adds text without mentions.
func (w *SpanWriter) AddText(text string) {
	if w.size < MaxText {
		w.size += len(text)
		w.text.WriteString(text)
	}
}

// Add adds a mention, or a span with only a text.
func (w *SpanWriter) Add(span importer.Span) {
	withoutMention := importer.Span{Text: span.Text}
	if span == withoutMention {
		w.AddText(span.Text)
		return
	}
	if w.size < MaxText {
		w.size += len(span.Text)
		w.flushText()
		w.spans = append(w.spans, span)
	}
}

// Converter returns what replaces the markup at text[at:], such as a mention, and the length of that markup. The length
// is 0 if there is none.
type Converter func(text string, at int) (span importer.Span, length int)

// AddMarkdown adds a text that is Markdown already. It calls convert at each of the characters in starts, and uses the
// result except in code, in addresses and after a backslash.
func (w *SpanWriter) AddMarkdown(text, starts string, convert Converter) {
	for _, piece := range markdown.Split(text, starts, convert) {
		if piece.IsMarkup {
			w.Add(piece.Markup)
		} else {
			w.AddText(piece.Text)
		}
	}
}

// Spans returns everything that was added.
func (w *SpanWriter) Spans() []importer.Span {
	w.flushText()
	return w.spans
}

// flushText turns the collected plain text into a span.
func (w *SpanWriter) flushText() {
	if w.text.Len() > 0 {
		w.spans = append(w.spans, importer.Span{Text: w.text.String()})
		w.text.Reset()
	}
}

// Plain joins the texts of spans. For a mention it uses Span.Text, the text to show if the mentioned user,
// channel, role or group is unknown.
func Plain(spans []importer.Span) string {
	var b strings.Builder
	for _, s := range spans {
		b.WriteString(s.Text)
	}
	return b.String()
}
