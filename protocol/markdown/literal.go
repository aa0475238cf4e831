package markdown

import (
	"regexp"
	"strings"
)

// ParseLiteral returns the blocks of a message whose spans have formats instead of marks. All characters stay as they
// are, and only addresses become links.
func ParseLiteral(spans ...Span) (blocks []Node) {
	var paragraph []Node
	endParagraph := func() {
		if nodes := withoutOuterBreaks(mergeTexts(paragraph)); len(nodes) > 0 {
			blocks = append(blocks, Node{Type: Paragraph, Children: nodes})
		}
		paragraph = nil
	}
	for i, span := range spans {
		text := withoutAtomSigns.Replace(strings.ToValidUTF8(span.Text, "\uFFFD"))
		if len(span.Formats) > 0 && span.Formats[0] == CodeBlock {
			endParagraph()
			blocks = append(blocks, Node{Type: CodeBlock, Text: text})
			continue
		}
		nodes := []Node{{Type: Mention, Text: text, Span: i}}
		if !span.IsMention {
			nodes = withLinks(text)
		}
		for _, format := range span.Formats {
			if format == Code {
				nodes = []Node{{Type: Code, Text: text}}
			} else {
				nodes = []Node{{Type: format, Children: nodes}}
			}
		}
		paragraph = append(paragraph, nodes...)
	}
	endParagraph()
	return blocks
}

var addressStart = regexp.MustCompile(`(?i)\b(https?://|www\.)[\pL\pN\[]`)

// withLinks returns a text in which the addresses are links.
func withLinks(text string) (nodes []Node) {
	position := 0
	for _, found := range addressStart.FindAllStringSubmatchIndex(text, -1) {
		s := scan{source: text, at: found[0]}
		if s.at < position {
			continue
		}
		if link, ok := s.readAddress([]string{text[s.at:found[1]], text[s.at:found[3]]}); ok {
			nodes = append(nodes, textNode(text[position:s.at]), link)
			position = s.end
		}
	}
	return mergeTexts(append(nodes, textNode(text[position:])))
}

// withoutOuterBreaks removes the line breaks that separate a paragraph from the code blocks around it.
func withoutOuterBreaks(nodes []Node) []Node {
	if len(nodes) == 0 {
		return nil
	}
	if first := &nodes[0]; first.Type == Text {
		first.Text = strings.TrimLeft(first.Text, "\r\n")
	}
	if last := &nodes[len(nodes)-1]; last.Type == Text {
		last.Text = trimEnd(last.Text)
	}
	return mergeTexts(nodes)
}
