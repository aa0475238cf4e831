package protocol_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestQuoteHasTheBeginningOfTheText(t *testing.T) {
	t.Parallel()
	full := strings.Repeat("ä", protocol.MaxQuoteText)
	almostFull := full[len("ää"):]
	for name, c := range map[string]struct{ spans, want []string }{ // a span that begins with @ is a mention
		"no text":                {nil, nil},
		"short":                  {[]string{"hi ", "@ada"}, []string{"hi ", "@ada"}},
		"at the limit":           {[]string{full}, []string{full}},
		"above the limit":        {[]string{full + "x"}, []string{full + "…"}},
		"a mention stays whole":  {[]string{almostFull, "@grace", " hi"}, []string{almostFull, "@grace", "…"}},
		"a long mention is text": {[]string{"@" + full}, []string{"@" + full[len("ä"):] + "…"}},
		"many spans":             {slices.Repeat([]string{"@a"}, 50), append(slices.Repeat([]string{"@a"}, 12), "…")},
		"a whole spoiler":        {[]string{"it was ||him||"}, []string{"it was ||him||"}},
		"a cut spoiler":          {[]string{"it was ||" + full + "||"}, []string{"it was …"}},
		"an earlier spoiler":     {[]string{"it was ||", "@ada", full + "||"}, []string{"it was …"}},
	} {
		var original protocol.Message
		for _, text := range c.spans {
			span := protocol.Span{Type: protocol.SpanPlaintext, Text: &text}
			if strings.HasPrefix(text, "@") {
				span.Type = protocol.SpanUser
			}
			original.Spans = append(original.Spans, span)
		}
		var got []string
		for _, span := range protocol.QuoteOf(&original).Spans {
			got = append(got, *span.Text)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the quote is %q, want %q", name, got, c.want)
		}
	}
}
