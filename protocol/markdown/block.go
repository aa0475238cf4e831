package markdown

import (
	"regexp"
	"slices"
	"strings"
)

// deepest is how deep quotes and lists can be nested. Deeper ones are text.
const deepest = 6

type blockParser struct {
	atoms atoms
	depth int // how many quotes and lists are around the lines
}

func (p blockParser) nested() blockParser { return blockParser{p.atoms, p.depth + 1} }

// readBlock returns the block that begins at lines[at], and the index of the line after it. end is 0 if there is none.
func (p blockParser) readBlock(lines []string, at int) (block Node, end int) {
	rules := [...]func(blockParser, []string, int) (Node, int){
		blockParser.readHeading, blockParser.readRule, blockParser.readQuote, blockParser.readList, blockParser.readTable,
	}
	for _, rule := range rules {
		if block, end = rule(p, lines, at); end > 0 {
			break
		}
	}
	return block, end
}

// parse parses lines. The first textLines of them can't begin a block.
func (p blockParser) parse(lines []string, textLines int) []Node {
	lastBars := len(lines) - 1
	for lastBars >= 0 && !strings.Contains(lines[lastBars], "||") {
		lastBars--
	}
	var blocks []Node
	start := 0           // of the lines that no rule has taken
	isInSpoiler := false // a block would end the spoiler, and reveal its text
	for at := 0; at < len(lines); {
		if at >= textLines && (!isInSpoiler || at > lastBars) {
			if block, end := p.readBlock(lines, at); end > 0 {
				blocks = append(append(blocks, p.paragraphs(lines[start:at])...), block)
				start, at = end, end
				continue
			}
		}
		if strings.Count(lines[at], "||")%2 == 1 {
			isInSpoiler = !isInSpoiler
		}
		at++
	}
	return append(blocks, p.paragraphs(lines[start:])...)
}

// paragraphs parses lines of text. Code blocks divide them into paragraphs; empty lines don't, so that formats can span
// them.
func (p blockParser) paragraphs(lines []string) []Node {
	var blocks, children []Node
	endParagraph := func() {
		if len(children) == 0 {
			return
		}
		if first := &children[0]; first.Type == Text {
			blank := len(first.Text) - len(strings.TrimLeftFunc(first.Text, isSpace))
			if len(blocks) == 0 { // the indent of the first line stays
				blank = strings.LastIndexByte(first.Text[:blank], '\n') + 1
			}
			first.Text = first.Text[blank:]
		}
		if last := &children[len(children)-1]; last.Type == Text {
			last.Text = trimEnd(last.Text)
		}
		if kept := mergeTexts(children); len(kept) > 0 {
			blocks = append(blocks, Node{Type: Paragraph, Children: kept})
		}
		children = nil
	}
	for _, n := range parseInline(strings.Join(lines, "\n"), p.atoms, false) {
		if n.Type == CodeBlock {
			endParagraph()
			blocks = append(blocks, n)
		} else {
			children = append(children, n)
		}
	}
	endParagraph()
	return blocks
}

// endOf returns the index of the first line from at on that doesn't belong to a block.
func endOf(lines []string, at int, belongs func(line string) bool) int {
	for at < len(lines) && belongs(lines[at]) {
		at++
	}
	return at
}

var headingMark = regexp.MustCompile(`^((#{1,3}|-#) +)[^` + spaces + `]`)

func (p blockParser) readHeading(lines []string, at int) (Node, int) {
	match := headingMark.FindStringSubmatch(lines[at])
	if match == nil {
		return Node{}, 0
	}
	children := parseInline(lines[at][len(match[1]):], p.atoms, false)
	if match[2] == "-#" {
		return Node{Type: Subtext, Children: children}, at + 1
	}
	return Node{Type: Heading, Detail: match[2], Children: children}, at + 1
}

func (blockParser) readRule(lines []string, at int) (Node, int) {
	if len(lines) == 1 || len(lines[at]) < 3 || strings.Trim(lines[at], "-") != "" {
		return Node{}, 0
	}
	return Node{Type: Rule}, at + 1
}

var (
	quoteStart = regexp.MustCompile(`^ {0,3}(>|>>>) `)
	quoteMark  = regexp.MustCompile(`^ {0,3}>(?: |$)`)
)

func (p blockParser) readQuote(lines []string, at int) (Node, int) {
	match := quoteStart.FindStringSubmatch(lines[at])
	if match == nil || p.depth >= deepest {
		return Node{}, 0
	}
	quotesRest := match[1] == ">>>"
	end := endOf(lines, at, func(line string) bool { return quotesRest || quoteMark.MatchString(line) })
	inner := []string{lines[at][len(match[0]):]}
	for _, line := range lines[at+1 : end] {
		if !quotesRest {
			line = line[len(quoteMark.FindString(line)):]
		}
		inner = append(inner, line)
	}
	return Node{Type: Quote, Children: p.nested().parse(inner, 0)}, end
}

var itemMark = regexp.MustCompile(`^( *([-*]|\d{1,9}[.)]) +)[^` + spaces + `]`)

func indentOf(line string) int      { return len(line) - len(strings.TrimLeft(line, " ")) }
func isNumbered(marker string) bool { return len(marker) > 1 }

func (p blockParser) readList(lines []string, at int) (Node, int) {
	first := itemMark.FindStringSubmatch(lines[at])
	if first == nil || p.depth >= deepest {
		return Node{}, 0
	}
	indent := indentOf(lines[at])
	isNested := func(line string) bool { return indentOf(line) > indent+1 && trim(line) != "" }
	list := Node{Type: List}
	for at < len(lines) {
		match := itemMark.FindStringSubmatch(lines[at])
		if match == nil || isNumbered(match[2]) != isNumbered(first[2]) {
			break
		}
		end := endOf(lines, at+1, isNested)
		content := []string{lines[at][len(match[1]):]}
		nestedIndent := 0
		for i, line := range lines[at+1 : end] {
			if i == 0 {
				nestedIndent = indentOf(line)
			}
			content = append(content, line[min(indentOf(line), nestedIndent):])
		}
		list.Children = append(list.Children, Node{Type: Item, Detail: match[2], Children: p.nested().parse(content, 1)})
		at = end
	}
	return list, at
}

var dashes = regexp.MustCompile(`^:?-+:?$`)

func (p blockParser) readTable(lines []string, at int) (Node, int) {
	hasBar := func(line string) bool { return strings.Contains(line, "|") }
	if at+1 == len(lines) || !hasBar(lines[at]) || !hasBar(lines[at+1]) {
		return Node{}, 0
	}
	columns := splitRow(lines[at+1], false)
	if len(columns) == 0 || slices.ContainsFunc(columns, func(cell string) bool { return !dashes.MatchString(cell) }) {
		return Node{}, 0
	}
	end := endOf(lines, at+2, hasBar)
	table := Node{Type: Table, Children: []Node{p.row(lines[at], len(columns))}}
	for _, line := range lines[at+2 : end] {
		table.Children = append(table.Children, p.row(line, len(columns)))
	}
	return table, end
}

func (p blockParser) row(line string, columns int) Node {
	cells := splitRow(line, false)
	if len(cells) > columns {
		cells = splitRow(line, true)
	}
	row := Node{Type: Row}
	for _, cell := range cells {
		children := parseInline(cell, p.atoms, false)
		for i, n := range children {
			if n.Type == Code { // in a table, a bar is escaped even in code
				children[i].Text = strings.ReplaceAll(n.Text, `\|`, "|")
			}
		}
		row.Children = append(row.Children, Node{Type: Cell, Children: children})
	}
	return row
}

// splitRow returns the cells of a row. Two bars are an empty cell, unless hasSpoilers is set.
func splitRow(line string, hasSpoilers bool) (cells []string) {
	line = trim(line)
	start := 0
	for at := 0; at < len(line); at++ {
		switch {
		case line[at] == '\\', hasSpoilers && strings.HasPrefix(line[at:], "||"):
			at++
		case line[at] == '|':
			if at > 0 {
				cells = append(cells, trim(line[start:at]))
			}
			start = at + 1
		}
	}
	if start < len(line) {
		cells = append(cells, trim(line[start:]))
	}
	return cells
}
