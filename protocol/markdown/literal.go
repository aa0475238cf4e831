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

var literalAddress = regexp.MustCompile(`(?i)\b(?:https?://|www\.)[^` + spaces + `<>]+`)

// withLinks returns a text in which the addresses are links.
func withLinks(text string) (nodes []Node) {
	position := 0
	for _, found := range literalAddress.FindAllStringIndex(text, -1) {
		// The rule for addresses knows where one ends, for example before a period.
		if link := parseInline(text[found[0]:found[1]], nil, false)[0]; link.Type == Link {
			nodes = append(nodes, textNode(text[position:found[0]]), link)
			position = found[0] + len(link.Children[0].Text)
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
