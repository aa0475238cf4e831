package discord

import (
	"cmp"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// Messages here have the same Markdown as on Discord. Only the tags that refer to something differ.

// TagKind says what a tag refers to.
type TagKind uint8

// Kinds of tags.
const (
	TagNone     TagKind = iota
	TagUser             // <@123>; older clients write <@!123>
	TagRole             // <@&123>
	TagChannel          // <#123>
	TagEmoji            // <:name:123>, or <a:name:123> if it is animated
	TagCommand          // </name:123>
	TagPage             // a page of Discord's client, such as <id:guide>
	TagEveryone         // @everyone
	TagHere             // @here
)

// Tag is a reference in a text.
type Tag struct {
	Kind TagKind
	ID   Snowflake
	Name string // of an emoji, a command or a page

	IsAnimated bool
}

const maxTagBytes = 256 // the longest tags are commands

// ParseTag parses the tag at the start of text. The length is 0 if there is none.
func ParseTag(text string) (tag Tag, length int) {
	for _, kind := range [...]TagKind{TagEveryone, TagHere} {
		if tag = (Tag{Kind: kind}); strings.HasPrefix(text, tag.String()) {
			return tag, len(tag.String())
		}
	}
	end := strings.IndexByte(text[:min(len(text), maxTagBytes)], '>')
	if end < 2 || text[0] != '<' {
		return Tag{}, 0
	}
	inner, id := text[1:end], ""
	prefix, value, _ := strings.Cut(inner, ":")
	switch {
	case strings.HasPrefix(inner, "@&"):
		tag.Kind, id = TagRole, inner[2:]
	case inner[0] == '@':
		tag.Kind, id = TagUser, strings.TrimPrefix(inner[1:], "!")
	case inner[0] == '#':
		tag.Kind, id = TagChannel, inner[1:]
	case inner[0] == '/':
		tag.Kind, tag.Name, id = TagCommand, prefix[1:], value
	case prefix == "" || prefix == "a":
		tag.Kind, tag.IsAnimated = TagEmoji, prefix == "a"
		tag.Name, id, _ = strings.Cut(value, ":")
	case prefix == "id":
		return Tag{Kind: TagPage, Name: value}, end + 1
	}
	var err error
	if tag.ID, err = ParseSnowflake(id); err != nil || tag.ID == 0 {
		return Tag{}, 0
	}
	return tag, end + 1
}

// String returns the tag as a text has it.
func (t Tag) String() string {
	switch t.Kind {
	case TagUser:
		return "<@" + t.ID.String() + ">"
	case TagRole:
		return "<@&" + t.ID.String() + ">"
	case TagChannel:
		return "<#" + t.ID.String() + ">"
	case TagEmoji:
		if t.IsAnimated {
			return "<a:" + t.Name + ":" + t.ID.String() + ">"
		}
		return "<:" + t.Name + ":" + t.ID.String() + ">"
	case TagCommand:
		return "</" + t.Name + ":" + t.ID.String() + ">"
	case TagPage:
		return "<id:" + t.Name + ">"
	case TagEveryone:
		return "@everyone"
	case TagHere:
		return "@here"
	default:
		return ""
	}
}

// Fallback returns what readers see if the tag refers to nothing on this server.
func (t Tag) Fallback() string {
	switch t.Kind {
	case TagUser:
		return "@unknown"
	case TagRole:
		return "@role"
	case TagChannel:
		return "#unknown"
	case TagEmoji:
		return ":" + t.Name + ":"
	case TagCommand:
		return "/" + t.Name
	case TagPage:
		return "#" + t.Name
	default:
		return t.String()
	}
}

// Piece is a tag, or the text between two tags.
type Piece = markdown.Piece[Tag]

// SplitText divides a text at its tags. Tags in code, in addresses and after a backslash are text.
func SplitText(text string) []Piece {
	return markdown.Split(text, "<@", func(text string, at int) (Tag, int) {
		if text[at] == '@' && !markdown.BeginsWord(text, at) {
			return Tag{}, 0
		}
		return ParseTag(text[at:])
	})
}

// Text returns the text of spans. tagOf returns the tag of a mention or an emoji, or the zero Tag to keep its text.
func Text(spans []protocol.Span, tagOf func(*protocol.Span) Tag) string {
	var b strings.Builder
	hasFlags := protocol.HasFlags(spans)
	for i := range spans {
		s := &spans[i]
		text := protocol.ValueOr(s.Text, "")
		switch {
		case s.Type == protocol.SpanCodeBlock:
			b.WriteString("```\n" + text + "\n```")
		case !s.IsText():
			b.WriteString(cmp.Or(tagOf(s).String(), text))
		case hasFlags:
			b.WriteString(withMarks(s, text))
		default:
			b.WriteString(text)
		}
	}
	return b.String()
}

// withMarks writes the flags of a span as Markdown. It escapes nothing, because bots read commands and names from the text.
func withMarks(s *protocol.Span, text string) string {
	inner := strings.TrimSpace(text)
	if inner == "" {
		return text
	}
	before, after, _ := strings.Cut(text, inner)
	for _, flag := range [...]struct {
		isSet bool
		mark  string
	}{{s.Code, "`"}, {s.Strikethrough, "~~"}, {s.Italic, "*"}, {s.Bold, "**"}} {
		if flag.isSet {
			inner = flag.mark + inner + flag.mark
		}
	}
	return before + inner + after
}
