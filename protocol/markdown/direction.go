package markdown

import (
	"slices"
	"strings"
	"unicode"
)

// rightToLeftMark is invisible, and counts as the first letter of a line.
const rightToLeftMark = "\u200f"

func isRightToLeft(letter rune) bool {
	return (letter >= 0x590 && letter <= 0x8FF) || (letter >= 0xFB1D && letter <= 0xFDFF) || (letter >= 0xFE70 && letter <= 0xFEFC)
}

// needsMark reports whether a line reads from right to left, although browsers conclude the opposite from its first letter.
// Two in five words are enough, because such sentences often have several Latin names, while the reverse is rare.
func needsMark(line string) bool {
	if !strings.ContainsFunc(line, isRightToLeft) {
		return false
	}
	all, rightToLeft := 0, 0
	for word := range strings.FieldsFuncSeq(line, isSpace) {
		first := strings.IndexFunc(word, unicode.IsLetter)
		if first < 0 {
			continue
		}
		all++
		if isRightToLeft(firstRune(word[first:])) {
			if all == 1 {
				return false
			}
			rightToLeft++
		}
	}
	return rightToLeft > 0 && rightToLeft*5 >= all*2
}

// WithDirection returns a line of plain text so that browsers show it from right to left if it is Arabic or Hebrew, but
// begins with a Latin word.
func WithDirection(line string) string {
	if needsMark(line) {
		return rightToLeftMark + line
	}
	return line
}

// WithDirections returns a copy of blocks in which WithDirection is applied to each line. Links, code and mentions don't count.
func WithDirections(blocks []Node) []Node {
	blocks = slices.Clone(blocks)
	for i, block := range blocks {
		if slices.Contains([]Type{Paragraph, Heading, Subtext, Cell}, block.Type) {
			blocks[i].Children = withMarkedLines(block.Children)
		} else {
			blocks[i].Children = WithDirections(block.Children)
		}
	}
	return blocks
}

func withMarkedLines(nodes []Node) []Node {
	var words strings.Builder
	mapTexts(nodes, func(text string) string {
		words.WriteString(text)
		return text
	})
	if !strings.ContainsFunc(words.String(), isRightToLeft) {
		return nodes
	}
	lines := strings.Split(words.String(), "\n")
	nextMark := func() string {
		line := lines[0]
		lines = lines[1:]
		return strings.TrimSuffix(WithDirection(line), line)
	}
	first := textNode(nextMark())
	return mergeTexts(append([]Node{first}, mapTexts(nodes, func(text string) string {
		parts := strings.Split(text, "\n")
		for i := 1; i < len(parts); i++ {
			parts[i] = nextMark() + parts[i]
		}
		return strings.Join(parts, "\n")
	})...))
}

// mapTexts returns a copy of nodes with changed texts, except in links.
func mapTexts(nodes []Node, change func(string) string) []Node {
	nodes = slices.Clone(nodes)
	for i, n := range nodes {
		if n.Type == Text {
			nodes[i].Text = change(n.Text)
		} else if n.Type != Link {
			nodes[i].Children = mapTexts(n.Children, change)
		}
	}
	return nodes
}
