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

	"github.com/rookery-chat/rookery/deploy/docs"
)

var (
	//go:embed page.html
	pageHTML string
	//go:embed page.css
	pageCSS []byte

	layout = template.Must(template.New("page").Parse(pageHTML))
)

// SearchPath is the only page that is rendered for each request.
const SearchPath = "/help/search"

const policy = "default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'self'"

type link struct{ URL, Name string }

// indexes has the page that lists each folder of the manual.
var indexes = map[string]link{
	"members":    {"/help/user-guide", "Member's guide"},
	"moderators": {"/help/moderation", "Moderator's guide"},
	".":          {"/help/README", "Manual"},
}

// view is what page.html shows: a page of the manual or, without a Body, a search.
type view struct {
	Title    string
	Index    link // zero on an index
	Sections []link
	Body     template.HTML
	Query    string
	Results  []result
}

func (v view) render() []byte {
	var page bytes.Buffer
	_ = layout.Execute(&page, v)
	return page.Bytes()
}

// sources yields the name and content of each file of the manual. All are embedded and tested, so it ignores errors.
func sources(yield func(name string, content []byte) bool) {
	_ = fs.WalkDir(docs.Files, ".", func(name string, entry fs.DirEntry, _ error) error {
		if content, _ := docs.Files.ReadFile(name); !entry.IsDir() && !yield(name, content) {
			return fs.SkipAll
		}
		return nil
	})
}

// files returns the pages, pictures and styles by URL path.
var files = sync.OnceValue(func() map[string][]byte {
	all := map[string][]byte{"/help/page.css": pageCSS}
	for name, content := range sources {
		if path.Ext(name) == ".md" {
			content = parsePage(name, content).render()
		}
		all[urlOf(name)] = content
	}
	for folder, index := range indexes {
		all[urlOf(folder)] = all[index.URL]
	}
	for _, former := range []string{"adding-a-feature", "architecture", "development", "translating"} {
		all[urlOf(former)] = all[indexes["."].URL] // says where they are
	}
	all["/help"] = all[indexes["members"].URL]
	return all
})

// urlOf returns the URL of a file of the manual. The name can end in an anchor.
func urlOf(name string) string { return path.Join("/help", strings.Replace(name, ".md", "", 1)) }

// Has reports whether a URL path names the search or a file of the manual.
func Has(urlPath string) bool {
	return urlPath == SearchPath || strings.HasPrefix(urlPath, "/help") && files()[path.Clean(urlPath)] != nil
}

// Serve answers a request for whose path Has is true.
func Serve(w http.ResponseWriter, r *http.Request) {
	name := path.Clean(r.URL.Path)
	content := files()[name]
	if name == SearchPath {
		query := limitQuery(r.URL.Query().Get("q"))
		content = view{Title: "Search help", Query: query, Results: search(query)}.render()
	}
	w.Header().Set("Content-Security-Policy", policy)
	w.Header().Set("Cache-Control", "max-age=300")
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
}
