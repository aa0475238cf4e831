package public

import (
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// plainBodyOf is bodyOf without parsing: the text as it was typed. It hides whatever might be a spoiler or an imported quote.
func (p *page) plainBodyOf(m *persistence.PublicMessage) []markdown.Node {
	var source strings.Builder
	for _, span := range m.Extra.WithoutFallback(m.Spans) {
		source.WriteString(p.textOf(&span, m.SentAt))
	}
	text := source.String()
	if m.IsImported {
		text = withoutQuotes(text)
	}
	text = strings.TrimSpace(text + "\n" + p.withoutTags(strings.Join(extraTexts(m), "\n")))
	nodes := []markdown.Node{{Type: markdown.Text, Text: text}}
	if first, last := strings.Index(text, "||"), strings.LastIndex(text, "||"); first+2 < last {
		spoiler := textIn(markdown.Spoiler, text[first:last+2])
		nodes = []markdown.Node{{Type: markdown.Text, Text: text[:first]}, spoiler, {Type: markdown.Text, Text: text[last+2:]}}
	}
	return []markdown.Node{{Type: markdown.Paragraph, Children: nodes}}
}

func withoutQuotes(text string) string {
	var kept strings.Builder
	quotesRest := false
	for line := range strings.Lines(text) {
		start := strings.TrimLeft(line, " ")
		isQuote := strings.HasPrefix(start, ">")
		quotesRest = quotesRest || strings.HasPrefix(start, ">>> ")
		switch {
		case !isQuote && !quotesRest:
			kept.WriteString(line)
		case strings.Contains(line, "||"): // may end a spoiler that began above
			kept.WriteString("||\n")
		}
	}
	return kept.String()
}

// extraTexts returns the public texts of a message's poll and embeds.
func extraTexts(m *persistence.PublicMessage) (texts []string) {
	extra := protocol.ValueOr(m.Extra, protocol.MessageExtra{})
	if extra.Poll != nil {
		texts = append(texts, extra.Poll.Question)
		for _, answer := range extra.Poll.Answers {
			texts = append(texts, answer.Text)
		}
	}
	texts = append(texts, stickerNames(extra.Stickers)...)
	for _, embed := range embedsOf(m) {
		texts = append(texts, embed.Title, embed.Description)
		for _, field := range embed.Fields {
			texts = append(texts, field.Name, field.Value)
		}
	}
	return texts
}
