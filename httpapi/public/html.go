package public

import (
	"html/template"
	"regexp"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/protocol/markdown"
)

// htmlOf renders parsed text. A template would take many times as long as the parser. Every text must go through escape.
func htmlOf(nodes []markdown.Node) template.HTML {
	var b strings.Builder
	writeNodes(&b, markdown.WithDirections(nodes))
	return template.HTML(b.String())
}

func escape(text string) string { return template.HTMLEscapeString(text) }

func writeNodes(b *strings.Builder, nodes []markdown.Node) {
	for i := range nodes {
		n := &nodes[i]
		e := elementOf(n)
		b.WriteString(e.start)
		switch n.Type {
		case markdown.Text:
			b.WriteString(strings.ReplaceAll(escape(n.Text), "\n", "<br>"))
		case markdown.Emoji, markdown.Time:
			b.WriteString(escape(markdown.Line(nodes[i : i+1])))
		case markdown.Table:
			b.WriteString("<tr>")
			for _, cell := range n.Children[0].Children {
				b.WriteString("<th>")
				writeNodes(b, cell.Children)
				b.WriteString("</th>")
			}
			b.WriteString("</tr>")
			writeNodes(b, n.Children[1:])
		default:
			b.WriteString(escape(n.Text))
			writeNodes(b, n.Children)
		}
		b.WriteString(e.end)
	}
}

type element struct{ start, end string }

var elements = map[markdown.Type]element{
	markdown.Paragraph: {"<div>", "</div>"},
	markdown.Bold:      {"<strong>", "</strong>"},
	markdown.Italic:    {"<em>", "</em>"},
	markdown.Underline: {"<u>", "</u>"},
	markdown.Strike:    {"<s>", "</s>"},
	markdown.Spoiler:   {`<span class="spoiler" tabindex="0" data-nosnippet><span>`, "</span></span>"},
	markdown.Code:      {"<code>", "</code>"},
	markdown.CodeBlock: {`<pre dir="ltr" tabindex="0"><code>`, "</code></pre>"},
	markdown.Mention:   {`<bdi class="mention">`, "</bdi>"},
	markdown.Subtext:   {"<div><small>", "</small></div>"},
	markdown.Quote:     {`<blockquote dir="auto">`, "</blockquote>"},
	markdown.List:      {`<ul dir="auto">`, "</ul>"},
	markdown.Item:      {"<li>", "</li>"},
	markdown.Table:     {`<table tabindex="0">`, "</table>"},
	markdown.Row:       {"<tr>", "</tr>"},
	markdown.Cell:      {"<td>", "</td>"},
	markdown.Rule:      {"<hr>", ""},
}

var safeAddress = regexp.MustCompile(`^(?i:https?://|mailto:)`)

func elementOf(n *markdown.Node) element {
	switch {
	case n.Type == markdown.Link && safeAddress.MatchString(n.Detail):
		address := escape(n.Detail)
		return element{`<a href="` + address + `" title="` + address + `" rel="nofollow ugc">`, "</a>"}
	case n.Type == codeToken && n.Detail != "":
		return element{`<span class="` + n.Detail + `">`, "</span>"}
	case n.Type == markdown.Heading:
		return element{`<h2 class="level-` + strconv.Itoa(len(n.Detail)) + `">`, "</h2>"}
	case n.Type == markdown.List && len(n.Children) > 0 && numberOf(&n.Children[0]) != "":
		return element{`<ol dir="auto">`, "</ol>"}
	case n.Type == markdown.Item && numberOf(n) != "":
		return element{`<li value="` + escape(numberOf(n)) + `">`, "</li>"}
	}
	return elements[n.Type]
}

func numberOf(item *markdown.Node) string { return strings.Trim(item.Detail, "-*.)") }
