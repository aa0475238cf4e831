package discord

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/markup"
)

// Clients of this server show nearly the same Markdown as Discord. What they do not know is converted here: mentions,
// custom emoji, times, and the line prefixes ">>> " and "-# ".

// mentioned is a user whom a message mentions.
type mentioned struct{ id, name string }

// text collects the spans of a message. A span is a piece of plain text or one mention.
type text struct {
	markup.SpanWriter
	export *Export
	users  []mentioned // whom the message mentions; longest names first, so that "Ann" is not found in "@Anna"
}

func (e *Export) newText(users []mentioned) *text {
	slices.SortStableFunc(users, func(a, b mentioned) int { return cmp.Compare(len(b.name), len(a.name)) })
	return &text{export: e, users: users}
}

// addMarkdown appends the content of a message.
func (t *text) addMarkdown(content string) {
	content = convertLines(shorten(content, markup.MaxText))
	for content != "" {
		next := strings.IndexAny(content, "`\\<@#")
		if next < 0 {
			break
		}
		textBefore := content[:next] // empty at the start of the message, and directly after markup
		t.AddText(textBefore)
		content = content[next:]
		length := 0 // bytes of content that the switch consumes
		switch content[0] {
		case '`':
			length = codeLength(content)
			t.AddText(content[:length])
		case '\\': // it makes the next character ordinary text
			length = min(2, len(content))
			t.AddText(content[:length])
		case '<':
			length = t.addTag(content)
		case '@', '#':
			const punctuationBeforeWord = `([{*_~|"'>,`
			previous, _ := utf8.DecodeLastRuneInString(textBefore)
			followsSeparator := unicode.IsSpace(previous) || strings.ContainsRune(punctuationBeforeWord, previous)
			beginsWord := textBefore == "" || followsSeparator
			if beginsWord { // inside a word, the character belongs to an email address or a URL
				length = t.addName(content)
			}
		}
		if length == 0 { // the character begins no markup, so it is ordinary text
			length = 1
			t.AddText(content[:1])
		}
		content = content[length:]
	}
	t.AddText(content)
}

// convertLines converts two line prefixes of Discord. ">>> " quotes the rest of the message, so each of these lines gets
// the prefix "> " instead. "-# " shows a line in small print, and is removed.
func convertLines(content string) string {
	if !strings.Contains(content, ">>> ") && !strings.Contains(content, "-# ") {
		return content
	}
	inCode, quoted := false, false
	lines := strings.Split(content, "\n")
	for i, line := range lines {
		if !inCode && !quoted {
			line, quoted = strings.CutPrefix(line, ">>> ")
		}
		if !inCode {
			line = strings.TrimPrefix(line, "-# ")
		}
		if strings.Count(line, "```")%2 == 1 {
			inCode = !inCode
		}
		if quoted {
			line = "> " + line
		}
		lines[i] = line
	}
	return strings.Join(lines, "\n")
}

// codeLength returns the length of the code span at the start of content, including its backticks. If the span is never
// closed, it returns the number of opening backticks.
func codeLength(content string) int {
	backticks := len(content) - len(strings.TrimLeft(content, "`"))
	if end := strings.Index(content[backticks:], content[:backticks]); end >= 0 {
		return backticks + end + backticks
	}
	return backticks
}

// A tag is markup in angle brackets, such as <@123> for a user. The longest tags are links.
const maxTagBytes = 2048

// addTag converts the tag at the start of content, such as <@123>, and appends the result. It returns the length of the
// tag, or 0 if content does not begin with a tag.
func (t *text) addTag(content string) int {
	end := strings.IndexByte(content[:min(len(content), maxTagBytes)], '>')
	if end < 2 { // there is no >, or nothing between < and >
		return 0
	}
	inner := content[1:end]
	kind, value, _ := strings.Cut(inner, ":") // for <t:1700000000:R>, these are "t" and "1700000000:R"
	switch {
	case strings.HasPrefix(inner, "@&"): // a role
		if !isID(inner[2:]) {
			return 0
		}
		t.AddText("@" + cmp.Or(t.export.roles[inner[2:]], "role"))
	case inner[0] == '@': // a user
		id := strings.TrimPrefix(inner[1:], "!") // older clients write <@!123>
		if !isID(id) {
			return 0
		}
		t.addUser(id)
	case inner[0] == '#': // a channel
		if !isID(inner[1:]) {
			return 0
		}
		t.addChannel(inner[1:])
	case strings.HasPrefix(inner, "https://") || strings.HasPrefix(inner, "http://"):
		if strings.ContainsAny(inner, blanks) { // a URL has no white space
			return 0
		}
		t.AddText(inner) // on Discord, the brackets only suppress the link preview
	case kind == "" || kind == "a": // a custom emoji: <:name:123>, or <a:name:123> if it is animated
		name, id, found := strings.Cut(value, ":")
		if !found || !isID(id) {
			return 0
		}
		t.AddText(":" + name + ":")
	case kind == "t": // a time
		shown, ok := showTime(value)
		if !ok {
			return 0
		}
		t.AddText(shown)
	case kind == "id": // a page of Discord's client, such as <id:guide>
		t.AddText("#" + value)
	case inner[0] == '/' && isID(value): // a command: </play:123> becomes /play
		t.AddText(kind)
	default:
		return 0
	}
	return end + 1
}

// showTime formats the value of a time tag: "1700000000:R" for <t:1700000000:R>. It uses UTC, because stored text
// cannot adapt to the time zone of each reader.
func showTime(value string) (shown string, ok bool) {
	seconds, style, _ := strings.Cut(value, ":")
	n, err := strconv.ParseInt(seconds, 10, 64)
	at := time.Unix(n, 0).UTC()
	if err != nil || len(style) > 1 || at.Year() < 1 || at.Year() > 9999 { // a style is one letter, or absent
		return "", false
	}
	switch style {
	case "t", "T":
		return at.Format("15:04 UTC"), true
	case "d", "D":
		return at.Format("2 January 2006"), true
	}
	return at.Format("2 January 2006, 15:04 UTC"), true
}

func (t *text) addUser(id string) {
	name := "unknown"
	for _, u := range t.users {
		if u.id == id {
			name = u.name
		}
	}
	t.Add(importer.Span{Text: "@" + name, User: importer.Key(id)})
}

// addChannel appends a mention of a channel. Threads and direct conversations are not channels on this server, so a
// mention of them becomes plain text.
func (t *text) addChannel(id string) {
	p := t.export.places[id]
	switch {
	case p == nil:
		t.AddText("#unknown")
	case p.parent != "" || p.isDirect(): // only a thread has a parent
		t.AddText("#" + p.channel.Name)
	default:
		channelKey := p.destination()
		t.Add(importer.Span{Text: "#" + p.channel.Name, Channel: channelKey})
	}
}

// addName appends the mention at the start of content that is written as a name, such as @Ann or #general. By default
// the exporter writes such names in place of tags. addName returns the length of the mention, or 0 if there is none.
func (t *text) addName(content string) int {
	switch {
	case strings.HasPrefix(content, "@everyone"):
		t.Add(importer.Span{Text: "@everyone", Everyone: true})
		return len("@everyone")
	case strings.HasPrefix(content, "@here"):
		t.Add(importer.Span{Text: "@here", Here: true})
		return len("@here")
	case content[0] == '@':
		for _, u := range t.users {
			if u.name != "" && strings.HasPrefix(content[1:], u.name) {
				t.addUser(u.id)
				return 1 + len(u.name)
			}
		}
		return 0
	}
	// content begins with #, so look for the name of a channel.
	name := content[1:]
	endsName := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '-' && r != '_' }
	if end := strings.IndexFunc(name, endsName); end >= 0 {
		name = name[:end]
	}
	id := t.export.channelNames[name] // "" unless exactly one channel has this name
	if name == "" || id == "" {
		return 0
	}
	t.addChannel(id)
	return 1 + len(name)
}
