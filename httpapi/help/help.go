package help

import (
	"bytes"
	_ "embed"
	"html/template"
	"io/fs"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"github.com/rookery-chat/rookery/deploy/docs"
)

var (
	//go:embed page.html
	pageHTML string
	//go:embed page.css
	pageCSS []byte
)

const policy = "default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'self'"

// files returns the pages, pictures and styles by URL path. All are embedded and tested, so it ignores errors.
var files = sync.OnceValue(func() map[string][]byte {
	layout := template.Must(template.New("page").Parse(pageHTML))
	all := map[string][]byte{"/help/page.css": pageCSS}
	_ = fs.WalkDir(docs.Files, ".", func(name string, entry fs.DirEntry, _ error) error {
		content, _ := docs.Files.ReadFile(name)
		if path.Ext(name) == ".md" {
			content = render(layout, content)
		}
		if !entry.IsDir() {
			all[urlOf(name)] = content
		}
		return nil
	})
	all["/help"] = all["/help/user-guide"]
	return all
})

// Has reports whether a URL path names a file of the manual.
func Has(urlPath string) bool {
	return strings.HasPrefix(urlPath, "/help") && files()[path.Clean(urlPath)] != nil
}

// Serve sends the file at the path of a request, for which Has must be true.
func Serve(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Security-Policy", policy)
	w.Header().Set("Cache-Control", "max-age=300")
	name := path.Clean(r.URL.Path)
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(files()[name]))
}

// urlOf returns where a link of the manual leads on the server.
func urlOf(link string) string {
	if strings.HasPrefix(link, "#") || strings.Contains(link, ":") {
		return link
	}
	return "/help/" + strings.Replace(link, ".md", "", 1)
}

func render(layout *template.Template, source []byte) []byte {
	markdown := goldmark.New(goldmark.WithExtensions(extension.Table), goldmark.WithParserOptions(parser.WithAutoHeadingID()))
	document := markdown.Parser().Parse(text.NewReader(source))
	var view struct {
		Title    string
		Sections []struct{ ID, Name string }
		Body     template.HTML
	}
	for node := document.FirstChild(); node != nil; node = node.NextSibling() {
		if heading, ok := node.(*ast.Heading); ok && heading.Level == 1 {
			view.Title = string(heading.Lines().Value(source))
		} else if ok && heading.Level == 2 {
			attribute, _ := heading.AttributeString("id")
			id, _ := attribute.([]byte)
			view.Sections = append(view.Sections, struct{ ID, Name string }{string(id), string(heading.Lines().Value(source))})
		}
	}
	rewriteLinks(document)
	var body, page bytes.Buffer
	_ = markdown.Renderer().Render(&body, source, document)
	view.Body = template.HTML(body.String()) // #nosec G203 -- embedded, not input
	_ = layout.Execute(&page, view)
	return page.Bytes()
}

// rewriteLinks points links at the server's pages, and turns those to source files into text.
func rewriteLinks(parent ast.Node) {
	var next ast.Node
	for node := parent.FirstChild(); node != nil; node = next {
		next = node.NextSibling()
		rewriteLinks(node)
		switch node := node.(type) {
		case *ast.Image:
			node.Destination = []byte(urlOf(string(node.Destination)))
		case *ast.Link:
			if bytes.HasPrefix(node.Destination, []byte("../")) {
				for node.HasChildren() {
					parent.InsertBefore(parent, node, node.FirstChild())
				}
				parent.RemoveChild(parent, node)
			}
			node.Destination = []byte(urlOf(string(node.Destination)))
		}
	}
}
