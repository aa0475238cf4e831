package protocol_test

import (
	"encoding/json"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

func plain(text string) protocol.Span {
	return protocol.Span{Type: protocol.SpanPlaintext, Text: &text}
}

// withFlags returns the spans that a client with flags gets for a message.
func withFlags(t interface{ Fatalf(string, ...any) }, spans ...protocol.Span) (_ []protocol.Span, hasChanged bool) {
	message := (&protocol.Message{Spans: spans}).AppendJSON(nil)
	converted, hasChanged := protocol.WithFlags([]byte("[" + string(message) + "," + string(message) + "]"))
	var page []protocol.Message
	if err := json.Unmarshal(converted, &page); err != nil || len(page) != 2 || len(page[0].Spans) != len(page[1].Spans) {
		t.Fatalf("got %s: %v", converted, err)
	}
	return page[1].Spans, hasChanged
}

// describe writes spans as "text", "bi(text)" for flags, or "TYPE(text)", with bars between them.
func describe(spans []protocol.Span) string {
	parts := make([]string, len(spans))
	for i, s := range spans {
		name := strings.TrimPrefix(s.Type, protocol.SpanPlaintext)
		for j, isSet := range []bool{s.Bold, s.Italic, s.Strikethrough, s.Code} {
			if isSet {
				name += "bisc"[j : j+1]
			}
		}
		if parts[i] = *s.Text; name != "" {
			parts[i] = name + "(" + *s.Text + ")"
		}
	}
	return strings.Join(parts, "¦")
}

func TestMarkdownBecomesFlags(t *testing.T) {
	t.Parallel()
	const unchanged = ""
	for source, want := range map[string]string{
		"hello":                               unchanged,
		"2*3*4 and snake_case_name":           unchanged,
		"see https://example.org/a_b_c":       unchanged,
		"> quote\n\n- one: 1\n- ||two||":      unchanged,
		`a "spans":[{"text":"*"}]`:            unchanged,
		"a **b *c*** ~~d~~ `e*`":              "a ¦b(b )¦bi(c)¦ ¦s(d)¦ ¦c(e*)",
		"before\n```go\nx := `y`\n```\nafter": "before¦CODE_BLOCK(x := `y`)¦after",
		`\*not italic\*`:                      "*not italic*",
		"# Title\n- *one*\n- two":             "b(Title)¦\n- ¦i(one)¦\n- two",
		"> **a**\n> b":                        "> ¦b(a)¦\n> b",
		"||**secret**||":                      "||¦b(secret)¦||",
		"[site](https://example.org)":         "site (https://example.org)",
		":smile: :custom: <t:0:d>":            "😄 :custom: 1 January 1970",
		"| a | b |\n|---|---|\n| `c` | d |":   "| a | b |\n| ¦c(c)¦ | d |",
	} {
		got, hasChanged := withFlags(t, plain(source))
		if hasChanged != (want != unchanged) || (hasChanged && describe(got) != want) {
			t.Errorf("%q: got %q, changed: %v; want %q", source, describe(got), hasChanged, want)
		}
	}
	user := protocol.NewID[protocol.UserID]()
	got, _ := withFlags(t, plain("**hi "), protocol.Span{Type: protocol.SpanUser, Text: new("@a_b"), UserID: &user}, plain("!**"))
	if describe(got) != "b(hi )¦USER_MENTION(@a_b)¦b(!)" || *got[1].UserID != user {
		t.Errorf("with a mention: got %q", describe(got))
	}
}

// Whatever a client with flags has sent, it gets the same back, and other readers see the same characters.
func TestLiteralTextStaysAsTyped(t *testing.T) {
	t.Parallel()
	pieces := []string{"a", " ", "*", "**", "_", "`", "```", "\n", "\\", "||", "> ", "# ", "- ", "1. ", ":smile:", "https://example.org/", "."}
	testenv.Check(t, func(r *rapid.T) {
		text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(pieces), 1, 12).Draw(r, "text"), "")
		sent := []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: &text}}
		protocol.MarkLiteral(sent)
		stored := plain(text)
		stored.Literal = sent[0].Literal
		if got, want := markdown.Line(protocol.ParseSpans([]protocol.Span{stored})), strings.Join(strings.Fields(text), " "); got != want {
			r.Fatalf("readers see %q, want %q", got, want)
		}
		if got, _ := withFlags(r, stored); strings.TrimSpace(describe(got)) != strings.TrimSpace(text) {
			r.Fatalf("the client gets %q back", describe(got))
		}
	})
	sent := []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: new("Plain: 2*3, see https://example.org/a_b.")}}
	if protocol.MarkLiteral(sent); sent[0].Literal {
		t.Error("a text without Markdown is marked as literal")
	}
}

func TestSearchTextJoinsChangesOfFormat(t *testing.T) {
	t.Parallel()
	bold := plain("BELIEV")
	bold.Bold = true
	spans := []protocol.Span{plain("un"), bold, plain("able"), {Type: protocol.SpanCodeBlock, Text: new("code")}}
	if got := *protocol.SearchText(spans); got != "unbelievable code" {
		t.Errorf("got %q", got)
	}
}
