package discord

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestSplitText(t *testing.T) {
	for text, want := range map[string]string{
		"<@!1> <@&2><#3> <a:owl:4> </play now:5>": "<@1><@&2><#3><a:owl:4></play now:5>",
		"@everyone (@here) me@here.org":           "@everyone@here",
		"`<@1>` \\<@2> ```\n@here\n```":           "",
		"<@> <@0> <@x> <:owl> <t:1700000000:R>":   "",
	} {
		var got string
		for _, p := range SplitText(text) {
			got += p.Markup.String()
		}
		if got != want {
			t.Errorf("%q has the tags %q, want %q", text, got, want)
		}
	}
}

func TestTextOfFlags(t *testing.T) {
	spans := []protocol.Span{
		{Type: protocol.SpanPlaintext, Text: new("!ban "), Bold: true}, {Type: protocol.SpanUser, Text: new("@ada")},
		{Type: protocol.SpanPlaintext, Text: new(" a_b_c")},
	}
	if got := Text(spans, func(*protocol.Span) Tag { return Tag{Kind: TagUser, ID: 1} }); got != "**!ban** <@1> a_b_c" {
		t.Errorf("got %q", got)
	}
}

// checkPieces requires that the pieces give the text back, and that each tag survives being written.
func checkPieces(t rapid.TB, text string) {
	var joined strings.Builder
	for _, p := range SplitText(text) {
		joined.WriteString(p.Text)
		if again, _ := ParseTag(p.Markup.String()); p.IsMarkup && again != p.Markup {
			t.Errorf("%q is %+v, and then %+v", p.Text, p.Markup, again)
		}
	}
	if joined.String() != text {
		t.Errorf("%q comes back as %q", text, joined.String())
	}
}

func TestPiecesGiveTextBack(t *testing.T) {
	words := rapid.SampledFrom([]string{"<", ">", "@", "!", "&", "#", ":", "a", "/", "12", "<@12>", "@here", "`", "\\", " ", "\n", "](", "é"})
	testenv.Check(t, func(t *rapid.T) { checkPieces(t, strings.Join(rapid.SliceOf(words).Draw(t, "words"), "")) })
}

func FuzzSplitText(f *testing.F) {
	f.Add("<@!1> [<#2>](https://a.example/@here) <a:owl:4> </play:5> <id:guide>")
	f.Fuzz(func(t *testing.T, text string) { checkPieces(t, text) })
}
