package public

import (
	"cmp"
	"maps"
	"regexp"
	"slices"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// bodyOf returns the text, the poll without votes, the names of stickers, and the embeds without link previews.
func (p *page) bodyOf(m *persistence.PublicMessage) []markdown.Node {
	extra := protocol.ValueOr(m.Extra, protocol.MessageExtra{})
	spans := extra.WithoutFallback(m.Spans)
	for i := range spans { // before parsing, which turns a mention in code or in a link into text
		spans[i].Text = new(p.textOf(&spans[i], m.SentAt))
	}
	body := protocol.ParseSpans(spans)
	if extra.Poll != nil {
		body = append(body, p.pollBlocks(extra.Poll)...)
	}
	if m.IsImported { // importers turn replies and shared messages into quotes and embeds, with the words of someone who never agreed
		body = slices.DeleteFunc(body, func(n markdown.Node) bool { return n.Type == markdown.Quote })
	}
	for _, name := range stickerNames(extra.Stickers) {
		body = append(body, textIn(markdown.Paragraph, name))
	}
	for _, embed := range embedsOf(m) {
		body = append(body, p.embedBlock(embed))
	}
	return body
}

// stickerNames writes stickers like custom emoji. It leaves out imported ones, whose images are among the files.
func stickerNames(stickers []protocol.Sticker) (names []string) {
	for _, sticker := range stickers {
		if sticker.ID != nil {
			names = append(names, ":"+sticker.Name+":")
		}
	}
	return names
}

func embedsOf(m *persistence.PublicMessage) (embeds []*protocol.Embed) {
	if m.Extra == nil || m.IsImported {
		return nil
	}
	for i := range m.Extra.Embeds {
		if embed := &m.Extra.Embeds[i]; !embed.IsPreview() {
			embeds = append(embeds, embed)
		}
	}
	return embeds
}

var (
	// formerMention matches what the server leaves of a mention that must not notify: the name in a span of its own.
	formerMention   = regexp.MustCompile(`^@[\pL\pM\pN_.-]+$`) // a counted repetition would take 2 MB to compile
	specialMentions = []string{"@everyone", "@here", "@channel"}
	embedTag        = regexp.MustCompile(`<(@[!&]?|#)[0-9a-fA-F-]+>`)
)

// withoutTags replaces the mentions in the text of an embed or of guidelines.
func (p *page) withoutTags(text string) string {
	return embedTag.ReplaceAllStringFunc(text, func(tag string) string {
		switch {
		case tag[1] == '#':
			return p.hiddenChannel
		case tag[2] == '&':
			return p.hiddenGroup
		}
		return p.hiddenMember
	})
}

// typedMention matches what an import leaves of a mention in guidelines: the name as text.
var typedMention = regexp.MustCompile(`\B(@|#\d*)[^\s\d.,;:!?)#]([^\s,;:!?)]*[^\s.,;:!?)])?`)

// guidelines returns the forum's guidelines without the names of members and of unpublished channels.
func (p *page) guidelines() []markdown.Node {
	if p.Channel.Guidelines == "" {
		return nil
	}
	blocks := markdown.Parse(markdown.Span{Text: p.Channel.Guidelines})
	shown := slices.AppendSeq(slices.Clone(specialMentions), maps.Values(p.channelNames))
	for _, n := range nodesOf(markdown.Text, blocks) {
		n.Text = typedMention.ReplaceAllStringFunc(p.withoutTags(n.Text), func(name string) string {
			switch {
			case slices.Contains(shown, name) || name == p.hiddenGroup:
				return name
			case name[0] == '#':
				return p.hiddenChannel
			}
			return p.hiddenMember
		})
	}
	return blocks
}

func (p *page) textOf(s *protocol.Span, sentAt protocol.Instant) string {
	if s.Type == protocol.SpanPlaintext && !s.Code && formerMention.MatchString(protocol.ValueOr(s.Text, "")) && !slices.Contains(specialMentions, *s.Text) {
		return p.hiddenMember
	}
	switch s.Type {
	case protocol.SpanPlaintext, protocol.SpanCodeBlock, protocol.SpanEmoji, protocol.SpanSpecial:
		return protocol.ValueOr(s.Text, "")
	case protocol.SpanUser:
		author := p.namedAuthors[protocol.ValueOr(s.UserID, protocol.UserID{})]
		if author == nil || author.NamedAfter != 0 && sentAt <= author.NamedAfter {
			return p.hiddenMember
		}
		return "@" + author.Author
	case protocol.SpanChannel, protocol.SpanCommunity:
		id := protocol.ValueOr(cmp.Or((*protocol.AnyID)(s.ChannelID), s.CommunityID), protocol.AnyID{})
		return cmp.Or(p.channelNames[id], p.hiddenChannel)
	}
	return p.hiddenGroup
}

// nodesOf returns the nodes of one type, for changing them.
func nodesOf(kind markdown.Type, trees ...[]markdown.Node) (found []*markdown.Node) {
	for _, nodes := range trees {
		for i := range nodes {
			if nodes[i].Type == kind {
				found = append(found, &nodes[i])
			}
			found = append(found, nodesOf(kind, nodes[i].Children)...)
		}
	}
	return found
}

func textIn(kind markdown.Type, text string) markdown.Node {
	return markdown.Node{Type: kind, Children: []markdown.Node{{Type: markdown.Text, Text: text}}}
}

func (p *page) pollBlocks(poll *protocol.Poll) []markdown.Node {
	answers := markdown.Node{Type: markdown.List}
	for _, answer := range poll.Answers {
		answers.Children = append(answers.Children, textIn(markdown.Item, answer.Text))
	}
	return []markdown.Node{textIn(markdown.Heading, p.poll(poll.Question)), answers}
}

func (p *page) embedBlock(e *protocol.Embed) markdown.Node {
	block := markdown.Node{Type: markdown.Quote}
	add := func(title, link, text string) {
		title, text = p.withoutTags(title), p.withoutTags(text)
		heading := textIn(markdown.Heading, title)
		if link != "" {
			heading.Children = []markdown.Node{{Type: markdown.Link, Detail: link, Children: heading.Children}}
		}
		if title != "" {
			block.Children = append(block.Children, heading)
		}
		block.Children = append(block.Children, markdown.Parse(markdown.Span{Text: text})...)
	}
	add(e.Title, e.URL, e.Description)
	for _, field := range e.Fields {
		add(field.Name, "", field.Value)
	}
	return block
}
