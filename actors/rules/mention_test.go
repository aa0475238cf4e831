package rules_test

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

func TestOnlyVisibleMentionsNotify(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		before, after string
		isMention     bool
	}{
		{"Hello ", "!", true},
		{"||**", "**||", true},
		{"https://example.org/nest", "", true}, // some clients send no space before a mention
		{"https://example.org/", "/videos", false},
		{"[", "](https://example.org)", false},
		{"``", "``", false},
		{"see ```\n", "```", false},
	} {
		spans, err := rules.NewSpans(protocol.MessageID{1}, []protocol.SpanInput{
			{Type: protocol.SpanPlaintext, Text: &c.before},
			{Type: protocol.SpanSpecial, Text: new("@channel"), SpecialKind: new(protocol.SpecialChannel)},
			{Type: protocol.SpanPlaintext, Text: &c.after},
		})
		if err != nil {
			t.Fatal(err)
		}
		got := spans[1]
		if (got.Type == protocol.SpanSpecial) != c.isMention || (got.SpecialKind != nil) != c.isMention || *got.Text != "@channel" {
			t.Errorf("between %q and %q: %+v, want a mention: %t", c.before, c.after, got, c.isMention)
		}
	}
}
