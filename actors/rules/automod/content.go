package automod

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// Content is what a request would show to readers. For a change, it has only what is new.
type Content struct {
	Spans []protocol.Span
	Extra *protocol.MessageExtra
	Files []protocol.Attachment
	Label string   // a plain text that is no message: the name of a member, or a reaction
	Texts []string // those of a scheduled event, which clients show as Markdown or as typed

	PendingFiles  int               // that will be attached later
	AlsoMentioned []protocol.UserID // before an edit that notifies others

	Repeats protocol.Repeats     // zero: not counted
	Seen    protocol.MessageSeen // by which they were counted
}

// ContentOf returns all that the author of a message has written in it.
func ContentOf(m *protocol.Message) Content {
	m = rules.AsWritten(m)
	return Content{Spans: rules.OwnSpans(m), Extra: m.Extra, Files: m.Attachments, PendingFiles: protocol.ValueOr(m.PendingAttachments, 0)}
}

// SaysSomething reports false for empty content and for an emoji. Some emoji, such as ℹ, count as one letter or digit.
func (c *Content) SaysSomething() bool {
	hasWord := strings.IndexFunc(c.Label, isLetterOrDigit) != strings.LastIndexFunc(c.Label, isLetterOrDigit)
	return len(c.Spans)+len(c.Files)+len(c.Texts) > 0 || c.Extra != nil || hasWord
}

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// Text returns what readers see, without formats, for a moderator.
func (c *Content) Text() string {
	var s shown
	s.add(c)
	return strings.TrimSpace(strings.Join(s.texts, "\n"))
}

// shown is content as readers see it. Each text is matched by itself.
type shown struct {
	texts      []string
	targets    []string // of links that readers can click
	needsLinks bool     // otherwise targets may lack the links that the texts spell out
}

func (s *shown) add(c *Content) {
	s.addSpans(c.Spans)
	s.addPlain(c.Label)
	for _, text := range c.Texts {
		s.addText(rules.Text{Format: rules.TextMarkdown, Value: text})
		if !slices.Contains(s.texts, text) {
			s.addPlain(text)
		}
		s.addLinksOf(text)
	}
	rules.EachText(c.Extra, c.Files, s.addText)
}

func (s *shown) addText(text rules.Text) {
	switch text.Format {
	case rules.TextPlain:
		s.addPlain(text.Value)
	case rules.TextMarkdown:
		s.addSpans([]protocol.Span{{Type: protocol.SpanPlaintext, Text: new(text.Value)}})
	case rules.TextAddress:
		s.addTarget(text.Value)
	case rules.TextThreadName:
		if !slices.Contains(s.texts, text.Value) {
			s.addPlain(text.Value)
		}
	}
}

func (s *shown) addPlain(text string) {
	if text != "" {
		s.texts = append(s.texts, text)
	}
}

// addLinksOf adds the links of a plain text. Backticks and backslashes don't hide them there, as they do in Markdown.
func (s *shown) addLinksOf(text string) {
	if s.needsLinks {
		parsed := shown{needsLinks: true}
		parsed.addText(rules.Text{Format: rules.TextMarkdown, Value: strings.NewReplacer("`", " ", `\`, " ").Replace(text)})
		s.targets = append(s.targets, parsed.targets...)
	}
}

// addTarget adds an address that readers see when they point at a link.
func (s *shown) addTarget(address string) {
	if address != "" {
		s.texts, s.targets = append(s.texts, address), append(s.targets, address)
	}
}

func (s *shown) addSpans(spans []protocol.Span) {
	switch {
	case len(spans) == 0:
	case len(spans) == 1 && !s.mustParse(protocol.ValueOr(spans[0].Text, "")):
		s.addPlain(protocol.ValueOr(spans[0].Text, ""))
	default:
		s.addTree(protocol.ParseSpans(spans))
	}
	for i := range spans {
		if spans[i].Text == nil { // clients then show the kind
			s.addPlain(protocol.ValueOr(spans[i].SpecialKind, ""))
		}
	}
}

// mustParse reports whether a text may have Markdown that matters. Parsing costs more than all the matching.
func (s *shown) mustParse(text string) bool {
	return mayHaveEmoji(text) || strings.ContainsAny(text, "*_~|`[\\#>") ||
		(s.needsLinks && (strings.Contains(text, "://") || strings.Contains(text, "w.") || strings.Contains(text, "W.")))
}

// mayHaveEmoji reports whether a text has two colons without a space between them.
func mayHaveEmoji(text string) bool {
	_, rest, hasColon := strings.Cut(text, ":")
	for hasColon {
		var name string
		if name, rest, hasColon = strings.Cut(rest, ":"); hasColon && !strings.Contains(name, " ") {
			return true
		}
	}
	return false
}

func (s *shown) addTree(tree []markdown.Node) {
	var b strings.Builder
	first := len(s.texts)
	s.texts = append(s.texts, "") // before the addresses that write adds
	s.write(&b, tree)
	s.texts[first] = b.String()
}

func (s *shown) write(b *strings.Builder, nodes []markdown.Node) {
	for i, n := range nodes {
		switch n.Type {
		case markdown.Text, markdown.Code, markdown.Mention:
			b.WriteString(n.Text)
		case markdown.Emoji:
			b.WriteString(markdown.Line(nodes[i : i+1]))
		case markdown.Time:
			b.WriteByte(' ')
		case markdown.Bold, markdown.Italic, markdown.Underline, markdown.Strike, markdown.Spoiler:
			s.write(b, n.Children)
		case markdown.Link:
			if s.write(b, n.Children); strings.HasSuffix(b.String(), n.Detail) {
				s.targets = append(s.targets, n.Detail)
			} else {
				s.addTarget(n.Detail)
			}
		case markdown.CodeBlock:
			b.WriteString("\n" + n.Detail + "\n" + n.Text + "\n")
		default:
			s.write(b, n.Children)
			b.WriteByte('\n')
		}
	}
}

// percentDecoded decodes a text as a browser shows an address. Unlike url.PathUnescape, it skips a stray %.
func percentDecoded(text string) string {
	if !strings.Contains(text, "%") {
		return text
	}
	const hexDigits = "0123456789abcdefABCDEF"
	decoded := make([]byte, 0, len(text))
	for i := 0; i < len(text); i++ {
		c := text[i]
		if c == '%' && i+2 < len(text) && strings.Trim(text[i+1:i+3], hexDigits) == "" {
			value, _ := strconv.ParseUint(text[i+1:i+3], 16, 8)
			c, i = byte(value), i+2
		}
		decoded = append(decoded, c)
	}
	return string(decoded)
}

// mentionCount counts the distinct users, roles and groups that a message notifies, and one for @everyone or @here.
func (c *Content) mentionCount() int {
	if c.Extra != nil && c.Extra.Forwarded != nil {
		return 0
	}
	distinct := map[protocol.AnyID]bool{}
	for _, user := range c.AlsoMentioned {
		distinct[protocol.AnyID(user)] = true
	}
	for i := range c.Spans {
		s := &c.Spans[i]
		for _, id := range [...]*protocol.AnyID{(*protocol.AnyID)(s.UserID), (*protocol.AnyID)(s.RoleID), s.AliasID} {
			if id != nil {
				distinct[*id] = true
			}
		}
		if s.SpecialKind != nil {
			distinct[protocol.AnyID{}] = true
		}
	}
	return len(distinct)
}
