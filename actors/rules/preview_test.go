package rules

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestMissingPreviews(t *testing.T) {
	t.Parallel()
	text := func(s string) protocol.Span { return protocol.Span{Type: protocol.SpanPlaintext, Text: &s} }
	for written, want := range map[string]string{
		"no link. Wow.": "",
		"see https://a.test/x, and **https://b.test**":                      "https://a.test/x https://b.test",
		"https://a.test https://a.test":                                     "https://a.test",
		"www.a.test and [this](https://b.test)":                             "https://www.a.test https://b.test",
		"https://a.test#1 https://a.test#2 https://a.test":                  "https://a.test#1",
		"https://a.test/100% https://a.test/a%zzb":                          "https://a.test/100% https://a.test/a%zzb",
		"> - https://a.test":                                                "https://a.test",
		"||https://a.test|| ||a **https://b.test** b||":                     "",
		"`https://a.test`\n```\nhttps://b.test\n```":                        "",
		"<https://a.test> [this](<https://b.test>)":                         "",
		"https://user:password@a.test ftp://b.test":                         "",
		"https://a.test/" + strings.Repeat("x", 2048):                       "",
		"http://1.t http://2.t http://3.t http://4.t http://5.t http://6.t": "http://1.t http://2.t http://3.t http://4.t http://5.t",
	} {
		if got := strings.Join(MissingPreviews(&protocol.Message{Spans: []protocol.Span{text(written)}}), " "); got != want {
			t.Errorf("%.60q: got %q, want %q", written, got, want)
		}
	}
	link := new("https://a.test")
	id := protocol.AnyID{}.String()
	for name, m := range map[string]protocol.Message{
		"code flag":  {Spans: []protocol.Span{{Type: protocol.SpanPlaintext, Text: link, Code: true}}},
		"code block": {Spans: []protocol.Span{{Type: protocol.SpanCodeBlock, Text: link}}},
		"fallback":   {Spans: []protocol.Span{text(*link)}, Extra: &protocol.MessageExtra{FallbackSpans: 1}},
		"event":      {Spans: []protocol.Span{text(*link + "/c/" + id + "/events/" + id)}},
		"bot's card": {Spans: []protocol.Span{text(*link)}, Extra: &protocol.MessageExtra{Embeds: []protocol.Embed{{URL: *link}}}},
	} {
		if got := MissingPreviews(&m); len(got) > 0 {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// TestPreviewsFollowTheText applies a series of changes to one message. Letters stand for links.
func TestPreviewsFollowTheText(t *testing.T) {
	t.Parallel()
	const host = "https://x.test/"
	m := &protocol.Message{}
	edit := func(text string) func() *protocol.MessageExtra {
		return func() *protocol.MessageExtra {
			m.Spans = []protocol.Span{{Type: protocol.SpanPlaintext, Text: new(strings.ReplaceAll(text, "@", host))}}
			return PrunePreviews(m)
		}
	}
	arrive := func(name string) func() *protocol.MessageExtra {
		return func() *protocol.MessageExtra { return AddPreviews(m, []protocol.Embed{{Link: host + name}}) }
	}
	remove := func(name string) func() *protocol.MessageExtra {
		return func() *protocol.MessageExtra { return RemovePreview(m, host+name) }
	}
	for i, step := range []struct {
		change         func() *protocol.MessageExtra
		shown, missing string
	}{
		{edit("@a @b @c"), "", "abc"},
		{arrive("b"), "b", "ac"},
		{arrive("a"), "ab", "c"},
		{arrive("a"), "ab", "c"},
		{remove("c"), "ab", ""},
		{arrive("c"), "ab", ""},
		{remove("a"), "b", ""},
		{edit("<@a> ||@b|| @d"), "", "d"},
		{arrive("b"), "", "d"},
		{edit("@a @c"), "", "c"},
		{edit("nothing"), "", ""},
		{remove("a"), "", ""},
	} {
		m.SetExtra(step.change())
		shown := ""
		for _, p := range m.LinkPreviews {
			shown += strings.TrimPrefix(p.URL, host)
		}
		if missing := strings.ReplaceAll(strings.Join(MissingPreviews(m), ""), host, ""); shown != step.shown || missing != step.missing {
			t.Fatalf("step %d shows %q and misses %q, want %q and %q", i, shown, missing, step.shown, step.missing)
		}
	}
	if m.Extra != nil {
		t.Errorf("a message without links keeps %+v", m.Extra)
	}
}
