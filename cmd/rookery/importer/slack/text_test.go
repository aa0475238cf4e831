package slack

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
	"unicode"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/cmd/rookery/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/markup"
)

var texts = &Source{
	people:   people{names: map[string]string{"U1": "Ann"}},
	channels: map[string]string{"C1": "general"},
}

func TestSpans(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"a &lt;b&gt; &amp;amp; c":                    "a <b> &amp; c",
		"*bold* _thin_ ~old~ `*code*`":               "**bold** _thin_ ~~old~~ `*code*`",
		"2 * 3 * 4, a*b*c, * x*, *x *":               "2 * 3 * 4, a*b*c, * x*, *x *",
		"*a\nb* ~*both*~ (*x*)":                      "*a\nb* ~~**both**~~ (**x**)",
		"<https://example.org/~a/*b*>":               "https://example.org/~a/*b*",
		"<https://example.org|*the* page>":           "[*the* page](https://example.org)",
		"<http://example.org|example.org>":           "http://example.org",
		"<https://example.org/a b|[x]>":              "[x] (https://example.org/a b)",
		"<mailto:ann@example.org|ann@example.org>":   "ann@example.org",
		"<@U1> <@U2|ben> <@U3>":                      "[user U1 @Ann] [user U2 @ben] [user U3 @U3]",
		"<#C1> <#C2|plants> <#C3|>":                  "[channel C1 #general] [channel C2 #plants] [channel C3 #private-channel]",
		"<!here> <!channel> <!everyone|@everyone>":   "[here] [everyone] [everyone]",
		"<!subteam^S1|@gardeners> <!subteam^S1>":     "@gardeners @subteam",
		"<!date^1700000000^{date}|14 November 2023>": "14 November 2023",
		"```<https://example.org> <@U1> :tada:```":   "```https://example.org @U1 :tada:```",
		"&gt; quoted :tada:":                         "> quoted 🎉",
		"never < closed *x*":                         "never < closed *x*",
		"<> <|x>":                                    "<> <x>",
		"*<@U1>*":                                    "**[user U1 @Ann]**",
	} {
		if got := archivetest.TextOf(importer.Message{Text: texts.spans(text)}); got != want {
			t.Errorf("%q:\ngot  %q\nwant %q", text, got, want)
		}
	}
}

func TestTextOfBlocks(t *testing.T) {
	t.Parallel()
	var blocks []json.RawMessage
	err := json.Unmarshal([]byte(`[
		{"type":"header","text":{"type":"plain_text","text":"Report <1>"}},
		{"type":"section","text":{"type":"mrkdwn","text":"*All* good"},"fields":[{"type":"mrkdwn","text":"a"},{"type":"mrkdwn","text":"b"}]},
		{"type":"actions","elements":[{"type":"button","text":{"type":"plain_text","text":"Press"}}]},
		{"type":"rich_text","elements":[
			{"type":"rich_text_section","elements":[{"type":"text","text":"Hi "},{"type":"user","user_id":"U1"},{"type":"emoji","name":"tada"},{"type":"link","url":"https://example.org","text":"page"}]},
			{"type":"rich_text_list","elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"one"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"two"}]}]},
			{"type":"rich_text_preformatted","elements":[{"type":"text","text":"x < y"}]}]},
		5, {"type":7}]`), &blocks)
	if err != nil {
		t.Fatal(err)
	}
	want := "Report <1>\n**All** good\na\nb\nHi [user U1 @Ann]🎉[page](https://example.org)- one\n- two\n```\nx < y\n```"
	if got := archivetest.TextOf(importer.Message{Text: texts.spans(textOfBlocks(blocks))}); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// TestNoLetterIsLost: whatever the marks, the letters of a text stay in their order.
func TestNoLetterIsLost(t *testing.T) {
	t.Parallel()
	letters := func(text string) string {
		return strings.Map(func(r rune) rune {
			if unicode.IsLetter(r) || unicode.IsDigit(r) {
				return r
			}
			return -1
		}, text)
	}
	part := rapid.SampledFrom([]string{"*", "~", "_", "`", "```", " ", "\n", "q", "é", "7", "(", "<@U1>", "<https://x.example>", "&", ":"}) // ":a:" would be an emoji
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOf(part).Draw(t, "text"), "")
		got, want := texts.plainText(text), strings.ReplaceAll(text, "<@U1>", "Ann")
		if strings.Contains(text, "`") { // mentions in code keep their ids
			got, want = strings.ReplaceAll(got, "Ann", "U1"), strings.ReplaceAll(want, "Ann", "U1")
		}
		if letters(got) != letters(want) {
			t.Fatalf("%q became %q", text, got)
		}
	})
}

// TestHostileTextsAreFast: texts that were made to be slow take about as long as others.
func TestHostileTextsAreFast(t *testing.T) {
	t.Parallel()
	for _, part := range []string{"<", "<a>", "<@U1>", "*a* ", "*a", "~*", "<|", "&lt;"} {
		began := time.Now()
		texts.spans(strings.Repeat(part, markup.MaxText/len(part)))
		if took := time.Since(began); took > 20*time.Second { // milliseconds alone; quadratic work takes minutes
			t.Errorf("%q takes %v", part, took)
		}
	}
}

func FuzzSpans(f *testing.F) {
	f.Add("*a* <@U1|x> `b` :tada: <!date^1^x|y>")
	f.Fuzz(func(t *testing.T, text string) {
		for _, span := range texts.spans(text) {
			if span == (importer.Span{}) {
				t.Errorf("%q has an empty span", text)
			}
		}
	})
}
