package rules_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func plain(texts ...string) []protocol.Span {
	spans := make([]protocol.Span, len(texts))
	for i := range texts {
		spans[i] = protocol.Span{Position: i, Type: protocol.SpanPlaintext, Text: &texts[i]}
	}
	return spans
}

func joined(spans []protocol.Span) string {
	text := ""
	for _, s := range spans {
		text += *s.Text
	}
	return text
}

// Clients that show only spans get everything that can be said in words.
func TestAddFallback(t *testing.T) {
	t.Parallel()
	file := protocol.NewID[protocol.AnyID]()
	for _, test := range []struct {
		name  string
		own   []protocol.Span
		extra protocol.MessageExtra
		want  string
	}{
		{"embed without text", nil, protocol.MessageExtra{Embeds: []protocol.Embed{{
			Author: "ci", Title: "Build failed", URL: "https://ci.test/7", Description: "3 tests", Footer: "main",
			Fields: []protocol.EmbedField{{Name: "Branch", Value: "fix"}, {Value: "no name"}},
			Image:  &protocol.EmbedPicture{URL: "https://ci.test/7.png"},
		}}}, "ci\nBuild failed (https://ci.test/7)\n3 tests\nBranch: fix\nno name\nhttps://ci.test/7.png\nmain"},
		{"embed after text", plain("look"), protocol.MessageExtra{Embeds: []protocol.Embed{{Title: "Page"}}}, "look\nPage"},
		{"picture that is an attachment", plain("look"), protocol.MessageExtra{Embeds: []protocol.Embed{{
			Image: &protocol.EmbedPicture{FileID: (*protocol.FileID)(&file), URL: "https://a.test/x.png"},
		}}}, "look"},
		{"sticker", nil, protocol.MessageExtra{Stickers: []protocol.Sticker{{Name: "party"}}}, "Sticker: party"},
		{"forwarded", plain("hello"), protocol.MessageExtra{Forwarded: &protocol.Forwarded{From: "#general"}}, "hello\nForwarded from #general"},
		{"forwarded from somewhere", plain("hello"), protocol.MessageExtra{Forwarded: &protocol.Forwarded{}}, "hello\nForwarded"},
		{"name", plain("hello"), protocol.MessageExtra{Name: "Ada via bridge", Bot: true}, "hello\n— Ada via bridge"},
		{"most spans", plain(slices.Repeat([]string{"a"}, protocol.MaxSpans)...), protocol.MessageExtra{Name: "Ada"}, strings.Repeat("a", protocol.MaxSpans) + "\n— Ada"},
		{"only a mark", plain("hello"), protocol.MessageExtra{Bot: true}, "hello"},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			e := rules.FitExtra(test.extra)
			spans := rules.AddFallback(protocol.MessageID{1}, test.own, e)
			if got := joined(spans); got != test.want {
				t.Errorf("text %q, want %q", got, test.want)
			}
			if e.FallbackSpans != len(spans)-len(test.own) {
				t.Errorf("%d fallback spans of %d", e.FallbackSpans, len(spans))
			}
			for i, s := range spans {
				if s.Position != i {
					t.Errorf("span %d has the position %d", i, s.Position)
				}
			}
		})
	}
}

// However large and strange the input is, what is stored has the stated limits and only links to web pages.
func TestFitExtraLimits(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(r *rapid.T) {
		text := rapid.OneOf(rapid.String(), rapid.Map(rapid.IntRange(0, 9000), func(n int) string { return strings.Repeat("é", n) }),
			rapid.SampledFrom([]string{"https://a.test/x", "http://a.test", "javascript:alert(1)", "data:text/html,x", "//a.test", "https://", " HTTPS://a.test "}))
		embed := rapid.Custom(func(r *rapid.T) protocol.Embed {
			return protocol.Embed{
				Author: text.Draw(r, "author"), AuthorURL: text.Draw(r, "authorURL"), Title: text.Draw(r, "title"), URL: text.Draw(r, "url"),
				Description: text.Draw(r, "description"), Color: rapid.Int().Draw(r, "color"), Footer: text.Draw(r, "footer"),
				Fields: rapid.SliceOfN(rapid.Custom(func(r *rapid.T) protocol.EmbedField {
					return protocol.EmbedField{Name: text.Draw(r, "name"), Value: text.Draw(r, "value")}
				}), 0, 30).Draw(r, "fields"),
				Image: &protocol.EmbedPicture{URL: text.Draw(r, "image")},
			}
		})
		e := rules.FitExtra(protocol.MessageExtra{
			Name: text.Draw(r, "shown"), Bot: true, Embeds: rapid.SliceOfN(embed, 0, 12).Draw(r, "embeds"),
		})
		checkText := func(s string, limit int) int {
			n := utf8.RuneCountInString(s)
			if n > limit || !rules.Storable(s) {
				r.Fatalf("%d characters, at most %d allowed: %q", n, limit, s)
			}
			return n
		}
		checkURL := func(s string) {
			checkText(s, protocol.MaxEmbedURL)
			if lower := strings.ToLower(s); s != "" && !strings.HasPrefix(lower, "http://") && !strings.HasPrefix(lower, "https://") {
				r.Fatalf("stored link %q", s)
			}
		}
		checkText(e.Name, protocol.MaxShownName)
		total := 0
		for _, b := range e.Embeds {
			total += checkText(b.Author, protocol.MaxEmbedTitle) + checkText(b.Title, protocol.MaxEmbedTitle) +
				checkText(b.Description, protocol.MaxEmbedDescription) + checkText(b.Footer, protocol.MaxEmbedFooter)
			for _, f := range b.Fields {
				total += checkText(f.Name, protocol.MaxEmbedTitle) + checkText(f.Value, protocol.MaxEmbedValue)
			}
			checkURL(b.AuthorURL)
			checkURL(b.URL)
			if b.Image != nil {
				checkURL(b.Image.URL)
			}
			if b.Color < 0 || b.Color > 0xffffff || len(b.Fields) > protocol.MaxEmbedFields {
				r.Fatalf("colour %d, %d fields", b.Color, len(b.Fields))
			}
		}
		if len(e.Embeds) > protocol.MaxEmbeds || total > protocol.MaxEmbedText {
			r.Fatalf("%d embeds with %d characters", len(e.Embeds), total)
		}
		if n := utf8.RuneCountInString(joined(rules.AddFallback(protocol.MessageID{1}, plain("own text"), e))); n > protocol.MaxMessageText {
			r.Fatalf("the text has %d characters", n)
		}
	})
}

// After an edit the description stays at the end, once, whether the client has sent it with the text or not.
func TestKeepFallback(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name   string
		own    []protocol.Span
		edited []protocol.Span
		want   string
	}{
		{"client that shows embeds", plain("old"), plain("new"), "new\nTitle\nmail @bob now"},
		{"client that shows spans", plain("old"), plain("new\nTitle\nmail @bob now"), "new\nTitle\nmail @bob now"},
		{"client that finds mentions again", plain("old"), plain("new\nTitle\nmail ", "@bob", " now"), "new\nTitle\nmail @bob now"},
		{"changed description", plain("old"), plain("new\nTITLE\nmail @bob now"), "new\nTITLE\nmail @bob now\nTitle\nmail @bob now"},
		{"first own text", nil, plain("new"), "new\nTitle\nmail @bob now"},
		{"nothing but the description", nil, plain("Title\nmail @bob now"), "Title\nmail @bob now"},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			e := rules.FitExtra(protocol.MessageExtra{Embeds: []protocol.Embed{{Title: "Title", Description: "mail @bob now"}}})
			old := rules.AddFallback(protocol.MessageID{1}, test.own, e)
			kept := rules.KeepFallback(test.edited, old, e)
			if got := joined(kept); got != test.want {
				t.Errorf("text %q, want %q", got, test.want)
			}
			if last := kept[len(kept)-1]; last.ID != old[len(old)-1].ID || last.Position != len(kept)-1 {
				t.Errorf("the last span is not the description: %+v", last)
			}
		})
	}
}

// Users' words in a fallback are no Markdown, and searches find only them.
func TestFallbackForFlagsAndSearch(t *testing.T) {
	t.Parallel()
	type extra = protocol.MessageExtra
	poll := protocol.Poll{Question: "Is __init__ or *args*?", Answers: []protocol.PollAnswer{{Text: `a\*`}}}
	ended := &protocol.EndedPoll{Poll: poll, Results: protocol.PollResults{Counts: []int{2}}}
	for _, c := range []struct {
		own             string
		extra           extra
		shown, searched string
	}{
		{"", extra{Poll: &poll}, "Poll: Is __init__ or *args*?\n• a\\*", "is __init__ or *args*? • a\\*"},
		{"", extra{EndedPoll: ended}, "Poll ended: Is __init__ or *args*?\n• a\\*: 2 votes", "is __init__ or *args*? • a\\*"},
		{"", extra{Announces: protocol.AnnouncesPollResults}, "The poll was deleted.", ""},
		{"**a** `", extra{Thread: &protocol.NamedThread{Name: "**x** `"}}, "a `\nThread: **x** `", "**a** ` **x** `"},
		{"", extra{Thread: &protocol.NamedThread{Name: "Thread: x", Emptied: true}}, "The first message was deleted.\nThread: Thread: x", "thread: x"},
		{"a", extra{Forwarded: &protocol.Forwarded{Title: "Glue"}}, "a\nThread: Glue\nForwarded", "a glue"},
		{"", extra{Forwarded: &protocol.Forwarded{Deleted: true}}, "Forwarded message was deleted", ""},
	} {
		m := protocol.Message{Spans: rules.AddFallback(protocol.MessageID{1}, plain(c.own), &c.extra)}
		searched := strings.Join(strings.Fields(protocol.ValueOr(rules.SearchText(m.Spans), "")), " ")
		converted, _ := protocol.WithFlags(m.AppendJSON(nil))
		var read protocol.Message
		if err := json.Unmarshal(converted, &read); err != nil || joined(read.Spans) != c.shown || searched != c.searched {
			t.Errorf("shows %q and is found by %q (%v), want %q and %q", joined(read.Spans), searched, err, c.shown, c.searched)
		}
	}
}
