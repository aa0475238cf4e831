package markdown

import (
	"iter"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Type is the kind of a node.
type Type string

// Types of blocks. A list contains items, a table rows, and a row cells. The first row is the header.
const (
	Paragraph Type = "paragraph"
	Heading   Type = "heading"
	Subtext   Type = "subtext"
	Quote     Type = "quote"
	List      Type = "list"
	Item      Type = "item"
	Table     Type = "table"
	Row       Type = "row"
	Cell      Type = "cell"
	Rule      Type = "rule"
	CodeBlock Type = "codeBlock" // can also be inside a format, such as a spoiler
)

// Types of nodes inside blocks.
const (
	Text      Type = "text"
	Bold      Type = "bold"
	Italic    Type = "italic"
	Underline Type = "underline"
	Strike    Type = "strike"
	Spoiler   Type = "spoiler"
	Code      Type = "code"
	Link      Type = "link"
	Mention   Type = "mention"
	Emoji     Type = "emoji" // any name between colons, also an unknown one
	Time      Type = "time"
)

// Node is a part of a parsed text.
type Node struct {
	Type      Type
	Text      string // the content of text, code and a mention; the name of an emoji; the seconds since 1970 of a time
	Detail    string // a link's address, a code block's language, an item's marker, a heading's # signs, or a time's style
	Span      int    // for a mention: the index of its span
	NoPreview bool   // for a link: its address is in angle brackets
	Children  []Node
}

func textNode(text string) Node { return Node{Type: Text, Text: text} }

// All yields the nodes of a tree in the order of the text, each before its children.
func All(tree []Node) iter.Seq[Node] {
	return func(yield func(Node) bool) { walk(tree, yield) }
}

func walk(nodes []Node, yield func(Node) bool) bool {
	for _, n := range nodes {
		if !yield(n) || !walk(n.Children, yield) {
			return false
		}
	}
	return true
}

// In the source, an atom is its index between two code points that Unicode reserves for such internal use.
const (
	atomStart = "\uFDD0"
	atomEnd   = "\uFDD1"
)

// atoms are the mentions and the code of a text.
type atoms []Node

// add returns what stands for the node in the source.
func (a *atoms) add(n Node) string {
	*a = append(*a, n)
	return atomStart + strconv.Itoa(len(*a)-1) + atomEnd
}

// cut returns the atom with which source begins, and the source after it.
func (a atoms) cut(source string) (atom Node, rest string) {
	digits, rest, _ := strings.Cut(source[len(atomStart):], atomEnd)
	index, _ := strconv.Atoi(digits)
	return a[index], rest
}

// expand replaces the atoms in source by their text.
func (a atoms) expand(source string) string {
	var b strings.Builder
	for {
		at := strings.Index(source, atomStart)
		if at < 0 {
			return b.String() + source
		}
		atom, rest := a.cut(source[at:])
		b.WriteString(source[:at])
		b.WriteString(atom.Text)
		source = rest
	}
}

// isWord reports whether a character belongs to a word. Scripts without spaces don't count, because there marks touch
// letters.
func isWord(r rune) bool {
	isThaiOrLao := r >= 0x0E00 && r <= 0x0EFF
	return r < 0x2000 && !isThaiOrLao && unicode.In(r, unicode.L, unicode.N, unicode.M)
}

// spaces is the content of a character class that equals \s in JavaScript. isSpace matches the same characters.
const spaces = `\t-\r\pZ\x{FEFF}`

func isSpace(r rune) bool {
	if r < utf8.RuneSelf {
		return r == ' ' || (r >= '\t' && r <= '\r')
	}
	return r == 0xFEFF || unicode.Is(unicode.Z, r)
}

func isDigit(r rune) bool { return r >= '0' && r <= '9' }

func trim(text string) string    { return strings.TrimFunc(text, isSpace) }
func trimEnd(text string) string { return strings.TrimRightFunc(text, isSpace) }

// firstRune returns a line break for an empty text.
func firstRune(text string) rune {
	if text == "" {
		return '\n'
	}
	r, _ := utf8.DecodeRuneInString(text)
	return r
}

// lastRune returns a line break for an empty text.
func lastRune(text string) rune {
	if text == "" {
		return '\n'
	}
	r, _ := utf8.DecodeLastRuneInString(text)
	return r
}

// runOf returns the bytes at the start of text that equal its first one.
func runOf(text string) string { return text[:len(text)-len(strings.TrimLeft(text, text[:1]))] }
