package markdown

import (
	"cmp"
	"strings"
)

// Style is the formatting that a client without Markdown can show.
type Style struct {
	Bold, Italic, Strike, Code bool
	CodeBlock                  bool // excludes the others
}

// Run is a piece of text in one style, or a mention.
type Run struct {
	Style
	Text    string
	Mention *Node // nil for text
}

// Runs returns a tree for a client that shows styles, but no Markdown. Quotes, lists, tables and spoilers keep their
// marks. It returns nil if the source reads just as well, unless force is set.
func Runs(tree []Node, force bool) []Run {
	w := runWriter{}
	w.blocks(tree, "", Style{})
	if !w.isBetter && !force {
		return nil
	}
	w.endText()
	return w.runs
}

type runWriter struct {
	runs     []Run
	text     strings.Builder // not in runs yet
	style    Style           // of text
	isBetter bool            // than the source
}

func (w *runWriter) write(text string, style Style) {
	if text == "" {
		return
	}
	if style != w.style {
		w.endText()
		w.style, w.isBetter = style, true
	}
	w.text.WriteString(text)
}

func (w *runWriter) endText() {
	if w.text.Len() > 0 {
		w.runs = append(w.runs, Run{Style: w.style, Text: w.text.String()})
		w.text.Reset()
	}
}

// blocks writes each block on a new line, which begins with indent.
func (w *runWriter) blocks(blocks []Node, indent string, style Style) {
	for i, n := range blocks {
		if i > 0 && n.Type != CodeBlock && blocks[i-1].Type != CodeBlock { // a code block begins and ends a line by itself
			w.write("\n"+indent, Style{})
		}
		w.node(n, indent, style)
	}
}

func (w *runWriter) node(n Node, indent string, style Style) {
	var after string
	switch n.Type {
	case Text:
		w.write(strings.ReplaceAll(n.Text, "\n", "\n"+indent), style)
	case Code:
		style.Code = true
		w.write(n.Text, style)
	case CodeBlock:
		w.endText()
		w.runs, w.isBetter = append(w.runs, Run{CodeBlock: true, Text: n.Text}), true
	case Mention:
		w.endText()
		w.runs = append(w.runs, Run{Mention: &n})
	case Emoji:
		character := emojiByName()[n.Text]
		w.write(cmp.Or(character, ":"+n.Text+":"), style)
		w.isBetter = w.isBetter || character != ""
	case Time:
		w.write(formatTime(n), style)
		w.isBetter = true
	case Rule:
		w.write("---", style)
	case Quote:
		w.write("> ", style)
		w.blocks(n.Children, indent+"> ", style)
		return
	case Item:
		w.write(n.Detail+" ", style)
		w.blocks(n.Children, indent+"  ", style)
		return
	case List, Table:
		w.blocks(n.Children, indent, style)
		return
	case Row:
		w.write("|", style)
	case Cell:
		w.write(" ", style)
		after = " |"
	case Spoiler:
		w.write("||", style)
		after = "||"
	case Link:
		if label := Line(n.Children); label != n.Detail && "https://"+label != n.Detail {
			after = " (" + n.Detail + ")"
		}
		w.isBetter = w.isBetter || after != "" || n.NoPreview
	case Bold, Heading:
		style.Bold = true
	case Italic:
		style.Italic = true
	case Strike:
		style.Strike = true
	case Underline, Subtext:
		w.isBetter = true
	case Paragraph:
	}
	for _, child := range n.Children {
		w.node(child, indent, style)
	}
	w.write(after, style)
}
