package slack

import (
	"strings"
	"testing"
	"time"
	"unicode"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/markdown"
	"github.com/rookery-chat/rookery/protocol/slack"
)

var texts = &Source{
	people:   people{names: map[string]string{"U1": "Ann"}},
	channels: map[string]string{"C1": "general"},
}

func TestSpans(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"a &lt;b&gt; &amp;amp; c":                      "a <b> &amp; c",
		"*bold* _thin_ ~old~ `*code*`":                 "**bold** _thin_ ~~old~~ `*code*`",
		"2 * 3 * 4, a*b*c, * x*, *x *":                 `2 * 3 * 4, a\*b\*c, * x\*, \*x *`,
		"*a\nb* ~*both*~ (*x*)":                        "\\*a\nb\\* ~~**both**~~ (**x**)",
		"__init__.py and 2*3*4":                        `\_\_init\_\_.py and 2\*3\*4`,
		"snake_case_name, 5* and ~3 | 4":               "snake_case_name, 5* and ~3 | 4",
		`a || b ~~ c \* [d](e) C:\tmp`:                 `a \|\| b \~\~ c \\* [d]\(e) C:\tmp`,
		`¯\_(ツ)_/¯ www.example.org/_a_/b`:              `¯\_(ツ)_/¯ www.example.org/_a_/b`,
		"*bold `code` too*":                            "**bold `code` too**",
		"`a\nb`":                                       "\\`a\nb\\`",
		"# text\n&gt; ## more\n#tag\n+ 1\n---\n- item": "\\# text\n> \\## more\n#tag\n+ 1\n\\---\n- item",
		"&gt;quoted\n-# large":                         "> quoted\n\\-# large",
		`C:\a\_b\.c`:                                   `C:\a\_b\.c`,
		"a|b\n-|-":                                     "a|b\n\\-|-",
		"```line1\nline2```":                           "```\nline1\nline2\n```",
		"see ```go\n# a &lt; b``` then":                "see \n```\ngo\n# a < b\n```\n then",
		"```\na\n```\nb":                               "```\na\n```\nb",
		"&gt; ```a\nb```":                              "> ```\n> a\n> b\n> ```",
		"intro\n&gt;&gt;&gt; long\n```a```":            "intro\n> long\n> ```\n> a\n> ```",
		"<tel:1|1> <tel:+4930123|+49 30 123> <tel:7|call> <tel:8>": "1 +49 30 123 call (tel:7) 8",
		"<slack://open|app> <mailto:a@example.org|Ann>":            "app (slack://open) [Ann](mailto:a@example.org)",
		"<mailto:a_@example.org|a_@example.org>":                   "a_@example.org",
		"<https://example.org/~a/*b*>":                             "https://example.org/~a/*b*",
		"<https://example.org|*the* page>":                         "[**the** page](https://example.org)",
		"<http://example.org|example.org>":                         "http://example.org",
		"<https://example.org/a b|[x]>":                            "[x] (https://example.org/a b)",
		"<mailto:ann@example.org|ann@example.org>":                 "ann@example.org",
		"<@U1> <@U2|ben> <@U3>":                                    "[user U1 @Ann] [user U2 @ben] [user U3 @U3]",

		"<#C1> <#C2|plants> <#C3|>": "[channel C1 #general] [channel C2 #private-channel] [channel C3 #private-channel]",

		"<!here> <!channel> <!everyone|@everyone>":        "[here] [everyone] [everyone]",
		"<!subteam^S1|@gardeners> <!subteam^S1>":          "@gardeners @subteam",
		"<!date^1700000000^{date} at {time}|14 November>": "<t:1700000000:D> at <t:1700000000:t>",
		"<!date^1700000000^{weekday}|Tuesday>":            "Tuesday",
		"```<https://example.org> <@U1> :tada:```":        "```\nhttps://example.org @U1 :tada:\n```",
		"&gt; quoted :tada:":                              "> quoted 🎉",
		"never < closed *x*":                              "never < closed **x**",
		"<> <|x>":                                         "<> <x>",
		"*<@U1>*":                                         "**[user U1 @Ann]**",
	} {
		if got := archivetest.TextOf(importer.Message{Text: texts.spans(slack.ToMarkdown(text))}); got != want {
			t.Errorf("%q:\ngot  %q\nwant %q", text, got, want)
		}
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
	testenv.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOf(part).Draw(t, "text"), "")
		got, want := markup.Plain(texts.spans(slack.ToMarkdown(text))), strings.ReplaceAll(text, "<@U1>", "Ann")
		if strings.Contains(text, "`") { // mentions in code keep their ids
			got, want = strings.ReplaceAll(got, "Ann", "U1"), strings.ReplaceAll(want, "Ann", "U1")
		}
		if letters(got) != letters(want) {
			t.Fatalf("%q became %q", text, got)
		}
	})
}

// TestLiteralTextIsShownAsItIs: the escapes are those that the parser needs and removes.
func TestLiteralTextIsShownAsItIs(t *testing.T) {
	t.Parallel()
	part := rapid.SampledFrom([]string{"*", "**", "~~", "_", "__", "||", "`", "```", " ", "q", "7", ".", "[a](b)", `\`, "\n# q", "\n-# q"})
	testenv.Check(t, func(t *rapid.T) {
		text := "q" + strings.Join(rapid.SliceOf(part).Draw(t, "text"), "")
		converted := markup.Plain(texts.spans(slack.Literal(text)))
		if got := markdown.Line(markdown.Parse(markdown.Span{Text: converted})); got != strings.Join(strings.Fields(text), " ") {
			t.Fatalf("%q became %q, which is shown as %q", text, converted, got)
		}
	})
}

// TestHostileTextsAreFast: texts that were made to be slow take about as long as others.
func TestHostileTextsAreFast(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, part := range []string{"<", "<a>", "<@U1>", "*a* ", "*a", "~*", "<|", "&lt;", "```a```", "&gt; ", "www.", "`` ` "} {
		began := time.Now()
		texts.spans(slack.ToMarkdown(strings.Repeat(part, markup.MaxText/len(part))))
		if took := time.Since(began); took > 20*time.Second { // milliseconds alone; quadratic work takes minutes
			t.Errorf("%q takes %v", part, took)
		}
	}
}

func FuzzSpans(f *testing.F) {
	f.Add("*a* <@U1|x> `b` :tada: <!date^1^x|y>")
	f.Fuzz(func(t *testing.T, text string) {
		for _, span := range texts.spans(slack.ToMarkdown(text)) {
			if span == (importer.Span{}) {
				t.Errorf("%q has an empty span", text)
			}
		}
	})
}
