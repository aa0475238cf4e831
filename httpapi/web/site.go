package web

import (
	"bytes"
	"cmp"
	"embed"
	"fmt"
	"io"
	"io/fs"
	"mime"
	"net/http"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

//go:embed dist
var dist embed.FS

// Theme has the client's colors, sizes and fonts, for pages that the server renders.
//
//go:embed client/theme.css client/fonts/*.woff2
var Theme embed.FS

const page = linker.Page

// noTime makes http.ServeContent send no modification time. Browsers compare entity tags instead.
var noTime time.Time

// Site is a web client.
type Site struct {
	files     fs.FS
	isBuiltIn bool
	linked    func() linked

	mu     sync.Mutex
	loaded map[string]*file // cached files by name; only for the built-in client, because files in a folder can change
}

// BuiltIn returns the client that is part of the server.
func BuiltIn() *Site {
	files, _ := fs.Sub(dist, "dist") // fails only for an invalid name
	return &Site{files: files, isBuiltIn: true, loaded: map[string]*file{}, linked: sync.OnceValue(func() linked {
		l, err := link(files)
		if err != nil {
			panic(err) // an embedded locale file is invalid, which make check reports
		}
		return l
	})}
}

// Folder returns the client in a directory. It fails if the directory has no index.html.
func Folder(dir string) (*Site, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	if _, err := root.Stat(page); err != nil {
		return nil, fmt.Errorf("%s has no %s: it is not a web client that was built", dir, page)
	}
	var l linked
	if _, err := root.Stat(linker.TextKeysFile); err == nil { // a copy of dist/
		if l, err = link(root.FS()); err != nil {
			return nil, fmt.Errorf("link the web client in %s: %w", dir, err)
		}
	}
	return &Site{files: root.FS(), linked: func() linked { return l }}, nil
}

// IsBuiltIn reports whether this is the client that is part of the server.
func (s *Site) IsBuiltIn() bool { return s.isBuiltIn }

// HasFile reports whether a path names a file that may be served, other than the page.
func (s *Site) HasFile(urlPath string) bool {
	name := fileName(urlPath)
	if s.isBuiltIn && strings.HasPrefix(name, linker.Modules) {
		return false // without a hash, it could belong to any version
	}
	if s.linked().assets[name] != nil {
		return true
	}
	return name != page && !isHidden(name) && (s.isRegular(name) || s.isRegular(name+linker.BrotliSuffix))
}

func (s *Site) isRegular(name string) bool {
	info, err := fs.Stat(s.files, name)
	return err == nil && info.Mode().IsRegular()
}

// isHidden reports whether a file or one of its directories begins with a dot. Files such as .env and .git/config hold
// secrets. Only the directory .well-known is meant to be public.
func isHidden(name string) bool {
	return strings.Contains("/"+strings.TrimPrefix(name, ".well-known/"), "/.")
}

// IsPage reports whether a path names the page. Besides "/" this is "/index.html", which service workers request.
func IsPage(urlPath string) bool { return fileName(urlPath) == page }

// fileName returns the name of the client's file at a URL path. For "/" this is the page.
func fileName(urlPath string) string {
	if name := strings.TrimPrefix(path.Clean("/"+urlPath), "/"); name != "" {
		return name
	}
	return page
}

// ServeFile sends the file at the path of a request, for which HasFile must be true.
func (s *Site) ServeFile(w http.ResponseWriter, r *http.Request) {
	name := fileName(r.URL.Path)
	if !s.isBuiltIn && s.isRegular(name) {
		s.serveFromFolder(w, r, name)
		return
	}
	load := s.load
	if !s.isBuiltIn { // a precompressed file, as in a copy of dist/
		load = s.read
	}
	f, err := load(name)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	cacheControl := "no-cache"
	if s.isBuiltIn && strings.HasPrefix(name, "assets/") {
		cacheControl = "public, max-age=31536000, immutable"
		// Browsers send Origin for an import, but not for fetch. Both must use the same entry of their cache.
		w.Header().Del("Vary")
		w.Header().Del("Access-Control-Allow-Origin")
	}
	w.Header().Set("Cache-Control", cacheControl)
	send(w, r, name, f)
}

// serveFromFolder sends a file of a client that is not built in. It supports ranges, which browsers request to seek
// in sounds and videos.
func (s *Site) serveFromFolder(w http.ResponseWriter, r *http.Request, name string) {
	f, err := s.files.Open(name)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	defer f.Close()
	info, err := f.Stat()
	content, isSeekable := f.(io.ReadSeeker)
	if err != nil || !isSeekable {
		http.NotFound(w, r)
		return
	}
	if mimeType := typeOf(name); mimeType != unknownType { // otherwise http.ServeContent detects it
		w.Header().Set("Content-Type", mimeType)
	}
	w.Header().Set("Cache-Control", "no-cache") // even in assets/, because names may have no hash
	http.ServeContent(w, r, name, info.ModTime(), content)
}

// ServePage sends the page of the client. noScript is HTML that browsers without scripts show. allowedURLs lists
// the addresses, besides this server, to which the client may connect. head is HTML for the head of the built-in client.
func (s *Site) ServePage(w http.ResponseWriter, r *http.Request, head, noScript []byte, allowedURLs []string) {
	content := s.linked().page
	if content == nil {
		content, _ = fs.ReadFile(s.files, page) // empty if the file was deleted while the server runs
	}
	w.Header().Set("Cache-Control", "no-cache")
	// The client asks for this when a session ends, because scripts can't delete the files that the browser has cached.
	if r.URL.RawQuery == "clear-cache" && r.Method == http.MethodHead && r.Header.Get("Sec-Fetch-Site") == "same-origin" {
		w.Header().Set("Clear-Site-Data", `"cache"`)
	}
	if !s.isBuiltIn {
		http.ServeContent(w, r, page, noTime, bytes.NewReader(appendNoScript(content, noScript)))
		return
	}
	w.Header().Set("Content-Security-Policy", policy(s.linked().inlineScripts, allowedURLs))
	// The built-in page has an empty <noscript> element. Fill it.
	content = bytes.Replace(content, []byte("<noscript>"), append([]byte("<noscript>"), noScript...), 1)
	content = bytes.Replace(content, []byte("<title>"), slices.Concat(head, []byte("<title>")), 1)
	send(w, r, page, newFile(content)) // not cached like other files, because noScript can change
}

// appendNoScript inserts a <noscript> element at the end of the page's body.
func appendNoScript(content, noScript []byte) []byte {
	end := bytes.LastIndex(content, []byte("</body>"))
	if end < 0 {
		end = len(content)
	}
	return slices.Concat(content[:end], []byte("<noscript>"), noScript, []byte("</noscript>"), content[end:])
}

// policy returns the Content-Security-Policy of the built-in client.
func policy(inlineScripts string, allowedURLs []string) string {
	return "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'" + inlineScripts + "; " +
		"style-src 'self'; img-src 'self' blob: data:; media-src 'self' blob:; " +
		"font-src 'self'; worker-src 'self' blob:; manifest-src 'self'; " +
		"connect-src " + strings.Join(append([]string{"'self'"}, allowedURLs...), " ") + "; " +
		"base-uri 'none'; form-action 'self'; frame-ancestors 'self'"
}

// load returns a file of the built-in client. It reads each file only once.
func (s *Site) load(name string) (*file, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if f := s.loaded[name]; f != nil {
		return f, nil
	}
	f, err := s.read(name)
	if err == nil {
		s.loaded[name] = f
	}
	return f, err
}

// read reads a file, or else its precompressed form.
func (s *Site) read(name string) (*file, error) {
	if f := s.linked().assets[name]; f != nil {
		return f, nil
	}
	if content, err := fs.ReadFile(s.files, name); err == nil {
		return newFile(content), nil
	}
	compressed, err := fs.ReadFile(s.files, name+linker.BrotliSuffix)
	if err != nil {
		return nil, err
	}
	return newBrotliFile(compressed), nil
}

const unknownType = "application/octet-stream"

// clientTypes has the types of the client's files that package mime does not know on every operating system.
var clientTypes = map[string]string{
	".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8", ".html": "text/html; charset=utf-8",
	".txt": "text/plain; charset=utf-8", ".svg": "image/svg+xml", ".webmanifest": "application/manifest+json",
	".woff2": "font/woff2",
}

// typeOf returns the media type of a file by its extension, or unknownType.
func typeOf(name string) string {
	extension := path.Ext(name)
	return cmp.Or(clientTypes[extension], mime.TypeByExtension(extension), unknownType)
}
