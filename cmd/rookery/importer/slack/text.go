package slack

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/cmd/rookery/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/markup"
)

// unescape restores the only three characters that Slack escapes.
var unescape = strings.NewReplacer("&lt;", "<", "&gt;", ">", "&amp;", "&")

// spans converts a text from Slack's markup to the Markdown that clients show, such as *bold* to **bold**. Each mention
// becomes a span of its own.
func (s *Source) spans(text string) []importer.Span { return s.convert(text, doubleMarks) }

// plainText converts a text for a card: mentions become names, and marks such as *bold* are not converted.
func (s *Source) plainText(text string) string {
	return markup.Plain(s.convert(text, func(text string) string { return text }))
}

// convert converts a text to spans. Slack writes mentions and links as tags in angle brackets, such as <@U123>.
// convertMarks converts marks such as *bold*. It gets each piece of the text that is not code in backticks.
func (s *Source) convert(text string, convertMarks func(text string) string) []importer.Span {
	w := &markup.SpanWriter{}
	text = text[:min(len(text), markup.MaxText)] // cuts only a text that is too long for a message anyway
	for piece, isCode := range markup.Pieces(text) {
		if !isCode {
			piece = convertMarks(piece)
		}
		for piece != "" {
			before, rest, found := strings.Cut(piece, "<")
			addText(w, before, isCode)
			if !found {
				break
			}
			tag, after, closed := strings.Cut(rest, ">")
			if !closed {
				addText(w, "<"+rest, isCode)
				break
			}
			w.Add(s.convertTag(tag, isCode))
			piece = after
		}
	}
	return w.Spans()
}

// addText adds text between mentions and links.
func addText(w *markup.SpanWriter, text string, isCode bool) {
	text = unescape.Replace(text)
	if !isCode {
		text = markup.ReplaceEmoji(text)
	}
	w.AddText(text)
}

// convertTag converts the text between < and >, which is a mention or a link. Its form is "target" or "target|label",
// as in <@U123>, <#C123|general>, <!here> and <https://example.com|a link>.
func (s *Source) convertTag(tag string, isCode bool) importer.Span {
	target, label, _ := strings.Cut(tag, "|")
	target, label = unescape.Replace(target), unescape.Replace(label)
	if target == "" {
		return importer.Span{Text: "<" + label + ">"}
	}
	if isCode { // a mention would split the code into several spans
		return importer.Span{Text: cmp.Or(label, target)}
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
	if address, isMail := strings.CutPrefix(target, "mailto:"); isMail && (label == "" || label == address) {
		return importer.Span{Text: address}
	}
	return importer.Span{Text: markdownLink(target, label)}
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

// doubleMarks converts *bold* to **bold** and ~struck~ to ~~struck~~. Everything else means the same to clients.
func doubleMarks(text string) string {
	if !strings.ContainsAny(text, "*~") {
		return text
	}
	openedAt := map[byte]int{} // for * and ~: the index of the opening mark that is not closed yet
	var doubled []int          // indexes of the marks to double
	for i := 0; i < len(text); i++ {
		switch c := text[i]; c {
		case '<': // skip the tag, because a URL may contain * and ~
			end := strings.IndexByte(text[i:], '>')
			if end < 0 { // the markup is not valid
				return text
			}
			i += end
		case '\n':
			clear(openedAt)
		case '*', '~':
			before, _ := utf8.DecodeLastRuneInString(text[:i])
			after, _ := utf8.DecodeRuneInString(text[i+1:])
			opening, isOpen := openedAt[c]
			enclosesText := isOpen && i > opening+1
			canClose := enclosesText && !isSpace(before) && !isLetterOrDigit(after)
			canOpen := !isLetterOrDigit(before) && !isSpace(after) && after != rune(c) // in **, only the second * can open
			switch {
			case canClose:
				doubled = append(doubled, opening, i)
				delete(openedAt, c)
			case canOpen:
				openedAt[c] = i
			}
		}
	}
	slices.Sort(doubled) // pairs can be nested, as in *a ~b~ c*
	var b strings.Builder
	written := 0
	for _, at := range doubled {
		mark := text[at : at+1]
		b.WriteString(text[written:at] + mark + mark)
		written = at + 1
	}
	return b.String() + text[written:]
}

// isSpace also accepts utf8.RuneError, which doubleMarks gets at the beginning and at the end of a text.
func isSpace(r rune) bool { return r == utf8.RuneError || unicode.IsSpace(r) }

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
