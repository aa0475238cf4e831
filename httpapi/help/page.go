package help

import (
	"html/template"
	"path"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	table "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
)

var (
	markdown = parser.New(parser.WithExtensions(extension.NewTableParser()), parser.WithAutoHeadingID())
	renderer = html.New(html.WithExtensions(extension.NewTableHTMLRenderer()))
)

// page is a Markdown file of the manual. It begins with its title.
type page struct {
	url, folder string
	source      []byte
	document    ast.Node
}

func parsePage(name string, source []byte) page {
	return page{urlOf(name), path.Dir(name), source, markdown.Parse(source)}
}

func (p page) isIndex() bool {
	for _, index := range indexes {
		if index.URL == p.url {
			return true
		}
	}
	return false
}

func (p page) render() []byte {
	v := view{Title: p.plainText(p.document.FirstChild())}
	if !p.isIndex() {
		v.Index = indexes[p.folder]
	}
	for node := p.document.FirstChild(); node != nil; node = node.NextSibling() {
		if heading, ok := node.(*ast.Heading); ok && heading.Level == 2 {
			v.Sections = append(v.Sections, link{p.anchorOf(heading), p.plainText(heading)})
		}
	}
	p.rewriteLinks(p.document)
	var body strings.Builder
	_ = renderer.Render(&body, p.source, p.document)
	v.Body = template.HTML(body.String()) // #nosec G203 -- embedded, not input
	return v.render()
}

func (p page) anchorOf(heading *ast.Heading) string {
	id, _ := heading.Attribute("id")
	return "#" + id.Value(p.source)
}

// plainText returns the text of a node without markup, on one line.
func (p page) plainText(root ast.Node) string {
	var plain strings.Builder
	_ = ast.Walk(root, func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering || node.Kind() == ast.KindImage {
			return ast.WalkSkipChildren, nil
		}
		if _, isBlock := node.(ast.BlockNode); isBlock {
			plain.WriteByte(' ')
		}
		switch node := node.(type) {
		case *ast.Text:
			plain.WriteString(node.Value.Value(p.source))
			if node.SoftLineBreak() {
				plain.WriteByte(' ')
			}
		case *ast.CodeSpan:
			plain.WriteString(node.Value.Value(p.source))
		case *ast.CodeBlock:
			plain.Write(node.Value.Bytes(p.source))
		case *table.TableCell:
			plain.WriteString("· ")
		}
		return ast.WalkContinue, nil
	})
	return strings.Join(strings.Fields(plain.String()), " ")
}

// rewriteLinks points links at the server's pages, and turns those to source files into text.
func (p page) rewriteLinks(parent ast.Node) {
	var next ast.Node
	for node := parent.FirstChild(); node != nil; node = next {
		next = node.NextSibling()
		p.rewriteLinks(node)
		switch node := node.(type) {
		case *ast.Image:
			p.rewrite(&node.Destination)
		case *ast.Link:
			if p.rewrite(&node.Destination); node.Destination.IsEmpty() {
				for node.HasChildren() {
					parent.InsertBefore(node, node.FirstChild())
				}
				parent.RemoveChild(node)
			}
		}
	}
}

func (p page) rewrite(destination *text.SingleLineValue) {
	*destination = text.NewSingleLineValueFromString(p.resolve(destination.Value(p.source)), text.IdentityDecoder)
}

// resolve returns the URL that a link on the page leads to, which is empty for a file outside the manual.
func (p page) resolve(destination string) string {
	switch name := path.Join(p.folder, destination); {
	case strings.HasPrefix(destination, "#") || strings.Contains(destination, ":"):
		return destination
	case strings.HasPrefix(name, "../") || strings.HasPrefix(name, "contributing/"):
		return ""
	default:
		return urlOf(name)
	}
}
