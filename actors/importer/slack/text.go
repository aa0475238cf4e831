package slack

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/markup"
)

// A text is converted in two steps. toMarkdown and blocks.go write tagged Markdown: Markdown in which, as in Slack's
// markup, mentions are tags such as <@U123>, and &, < and > are escaped. Source.spans then resolves the mentions.

// Slack escapes only these three characters.
var (
	escape   = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")
	unescape = strings.NewReplacer("&lt;", "<", "&gt;", ">", "&amp;", "&")
)

// tagPattern matches a mention or a link. Its form is <target> or <target|label>, as in <@U123>, <#C123|general>, <!here>
// and <https://example.com|a link>.
const tagPattern = `<[^<>]*>`

var tag = regexp.MustCompile(tagPattern)

func parseTag(text string) (target, label string) {
	target, label, _ = strings.Cut(text[1:len(text)-1], "|")
	return target, label
}

// cut cuts only a text that is too long for a message anyway.
func cut(text string) string { return text[:min(len(text), markup.MaxText)] }

// spans converts tagged Markdown. Each mention becomes a span of its own.
func (s *Source) spans(tagged string) []importer.Span {
	w := &markup.SpanWriter{}
	written := 0
	for _, at := range tag.FindAllStringIndex(tagged, -1) {
		w.AddText(unescape.Replace(tagged[written:at[0]]))
		w.Add(s.convertTag(tagged[at[0]:at[1]]))
		written = at[1]
	}
	w.AddText(unescape.Replace(tagged[written:]))
	return w.Spans()
}

// plainText converts Slack's markup for a place that shows neither Markdown nor mentions, such as the title of a card.
func (s *Source) plainText(text string) string {
	return markup.ReplaceEmoji(markup.Plain(s.spans(cut(text))))
}

func (s *Source) convertTag(text string) importer.Span {
	target, label := parseTag(text)
	target, label = unescape.Replace(target), unescape.Replace(label)
	if target == "" {
		return importer.Span{Text: "<" + label + ">"}
	}
	sign, id := target[0], target[1:] // for example '@' and "U123"
	switch sign {
	case '@':
		name := cmp.Or(s.people.names[id], label, id)
		return importer.Span{User: importer.Key(id), Text: "@" + strings.TrimPrefix(name, "@")}
	case '#':
		name := cmp.Or(s.channels[id], label, "private-channel") // an export may not list private channels
		return importer.Span{Channel: importer.Key(id), Text: "#" + strings.TrimPrefix(name, "#")}
	case '!':
		return convertCommand(id, label)
	}
	return importer.Span{Text: plainLink(target, label)}
}

// convertCommand converts a tag that begins with an exclamation mark, such as <!here>. name is the target without the
// "!".
func convertCommand(name, label string) importer.Span {
	switch name {
	case "here":
		return importer.Span{Here: true, Text: "@here"}
	case "channel", "group", "everyone":
		return importer.Span{Everyone: true, Text: "@" + name}
	}
	// Other tags, such as <!subteam^S123|@team> and <!date^...|Jan 1>, become their label as ordinary text. A user
	// group (subteam) cannot stay a mention, because the export does not have its members.
	name, _, _ = strings.Cut(name, "^")
	return importer.Span{Text: cmp.Or(label, "@"+name)}
}

// plainLink returns "text (address)", or only one of them if the other adds nothing.
func plainLink(address, text string) string {
	scheme, rest, _ := strings.Cut(address, ":")
	switch {
	case scheme == "mailto" && (text == "" || text == rest):
		return rest
	case scheme == "tel" && (text == "" || digitsOf(text) == digitsOf(rest)): // Slack makes links of what looks like a number
		return cmp.Or(text, rest)
	case text == "" || text == address || (!strings.Contains(text, "/") && rest == "//"+text):
		return address
	}
	return text + " (" + address + ")"
}

func digitsOf(text string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, text)
}

// markdownLink returns "[text](address)" if clients can show that, and otherwise the result of plainLink. Both arguments
// and the result are tagged Markdown.
func markdownLink(address, text string) string {
	const maxTextBytes = 300
	scheme, _, _ := strings.Cut(address, ":")
	isClickable := scheme == "http" || scheme == "https" || scheme == "mailto"
	breaksSyntax := strings.ContainsAny(text, "[]\n") || strings.ContainsAny(unescape.Replace(address), " ()<>")
	if withoutEscapes := strings.ReplaceAll(text, `\`, ""); plainLink(address, withoutEscapes) == address {
		return address
	}
	plain := plainLink(address, text)
	if !isClickable || breaksSyntax || len(text) > maxTextBytes || plain != text+" ("+address+")" {
		return plain
	}
	return "[" + text + "](" + address + ")"
}
