package help

import (
	"html/template"
	"path"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	table "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
)

var markdown = goldmark.New(
	goldmark.WithExtensions(extension.Table),
	goldmark.WithParserOptions(parser.WithAutoHeadingID()),
	goldmark.WithRendererOptions(html.WithUnsafe()), // for <a id>, which keeps the anchor of a former heading
)

// page is a Markdown file of the manual. It begins with its title.
type page struct {
	url, folder string
	source      []byte
	document    ast.Node
}

func parsePage(name string, source []byte) page {
	return page{urlOf(name), path.Dir(name), source, markdown.Parser().Parse(text.NewReader(source))}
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
			v.Sections = append(v.Sections, link{anchorOf(heading), p.plainText(heading)})
		}
	}
	p.rewriteLinks(p.document)
	var body strings.Builder
	_ = markdown.Renderer().Render(&body, p.source, p.document)
	v.Body = template.HTML(body.String()) // #nosec G203 -- embedded, not input
	return v.render()
}

func anchorOf(heading *ast.Heading) string {
	attribute, _ := heading.AttributeString("id")
	id, _ := attribute.([]byte)
	return "#" + string(id)
}

// plainText returns the text of a node without markup, on one line.
func (p page) plainText(root ast.Node) string {
	var plain strings.Builder
	_ = ast.Walk(root, func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering || node.Kind() == ast.KindImage {
			return ast.WalkSkipChildren, nil
		}
		if node.Type() == ast.TypeBlock {
			plain.WriteByte(' ')
		}
		switch node := node.(type) {
		case *ast.Text:
			plain.Write(node.Value(p.source))
			if node.SoftLineBreak() {
				plain.WriteByte(' ')
			}
		case *ast.CodeBlock, *ast.FencedCodeBlock:
			plain.Write(node.Lines().Value(p.source))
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
			node.Destination = p.resolve(string(node.Destination))
		case *ast.Link:
			if node.Destination = p.resolve(string(node.Destination)); node.Destination == nil {
				for node.HasChildren() {
					parent.InsertBefore(parent, node, node.FirstChild())
				}
				parent.RemoveChild(parent, node)
			}
		}
	}
}

// resolve returns the URL that a link on the page leads to, or nil for a file outside the manual.
func (p page) resolve(destination string) []byte {
	switch name := path.Join(p.folder, destination); {
	case strings.HasPrefix(destination, "#") || strings.Contains(destination, ":"):
		return []byte(destination)
	case strings.HasPrefix(name, "../") || strings.HasPrefix(name, "contributing/"):
		return nil
	default:
		return []byte(urlOf(name))
	}
}
