package httpapi

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/license"
	"github.com/rookery-chat/rookery/httpapi/web"
)

// newOtherClient returns a web client other than the built-in one, in a temporary folder.
func newOtherClient(t *testing.T) *web.Site {
	t.Helper()
	dir := t.TempDir()
	for name, content := range map[string]string{
		"index.html":       "<title>Other</title><body><script>start()</script></body>",
		"worker.js":        "self.onfetch = null",
		"notes/index.html": "notes",
		"ring.mp3":         "0123456789",
	} {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	site, err := web.Folder(dir)
	if err != nil {
		t.Fatal(err)
	}
	return site
}

// TestFront requests paths outside the API from a server with the built-in web client, with another
// client, and without one. A browser that opens a page accepts HTML, curl accepts everything.
func TestFront(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const curl, browser = "*/*", "text/html,application/xhtml+xml,*/*;q=0.8"
	builtIn, other, none := New(Config{Web: web.BuiltIn()}), New(Config{Web: newOtherClient(t)}), New(Config{})
	const about, unknown = "This is a Rookery server", `"statusCode":404`
	for _, c := range []struct {
		server       *Server
		path, accept string
		status       int
		contains     []string
	}{
		{builtIn, "/", curl, 200, []string{`<div id="app">`, about}},
		{builtIn, "/c/abc", browser, 200, []string{`<div id="app">`}},
		{builtIn, "/c/abc", curl, 404, []string{unknown}},
		{builtIn, "/assets/old.js", curl, 404, []string{unknown}},
		{builtIn, "/api/nothing", browser, 404, []string{unknown}},
		{other, "/", curl, 200, []string{"<script>start()</script>", about, "</noscript></body>"}},
		{other, "/index.html", curl, 200, []string{"<title>Other"}}, // a service worker caches it
		{other, "/some/place", browser, 200, []string{"<title>Other"}},
		{other, "/worker.js", curl, 200, []string{"onfetch"}},
		{other, "/notes/index.html", browser, 200, []string{"notes"}},
		{other, "/%2e%2e/%2e%2e/etc/passwd", curl, 404, []string{unknown}},
		{other, "/api/nothing", browser, 404, []string{unknown}},
		{other, "/socket.io/nothing", browser, 404, nil},
		{none, "/", browser, 200, []string{about}},
		{none, "/", curl, 200, []string{about}},
		{none, "/join/abc", browser, 404, []string{unknown}},
		{none, "/index.html", browser, 404, []string{unknown}},
	} {
		r := httptest.NewRequest(http.MethodGet, c.path, http.NoBody)
		r.Header.Set("Accept", c.accept)
		w := httptest.NewRecorder()
		c.server.ServeHTTP(w, r)
		if w.Code != c.status {
			t.Errorf("%s for %s: got %d, want %d", c.path, c.accept, w.Code, c.status)
		}
		for _, part := range c.contains {
			if !strings.Contains(w.Body.String(), part) {
				t.Errorf("%s for %s: got %.300s, want %s in it", c.path, c.accept, w.Body, part)
			}
		}
		if policy := w.Header().Get("Content-Security-Policy"); c.server == other && policy != "" {
			t.Errorf("%s of another client has the policy %s, want none", c.path, policy)
		}
		if cacheControl := w.Header().Get("Cache-Control"); c.server == other && w.Code == 200 && cacheControl != "no-cache" {
			t.Errorf("%s of another client has the Cache-Control %q, want no-cache", c.path, cacheControl)
		}
	}
}

// TestNotices: anybody can read the licenses, with and without a web client.
func TestNotices(t *testing.T) {
	t.Parallel()
	for _, cfg := range []Config{{}, {Web: web.BuiltIn()}} {
		r := httptest.NewRequest(http.MethodGet, "/notices.txt", http.NoBody)
		r.Header.Set("Accept", "text/html")
		w := httptest.NewRecorder()
		New(cfg).ServeHTTP(w, r)
		contentType := w.Header().Get("Content-Type")
		if w.Code != http.StatusOK || contentType != "text/plain; charset=utf-8" || w.Body.String() != string(license.Notices) {
			t.Errorf("got %d, %s, %.100s", w.Code, contentType, w.Body)
		}
	}
}

// TestRangeOfOtherClient requests a part of a file, as media elements do.
func TestRangeOfOtherClient(t *testing.T) {
	t.Parallel()
	r := httptest.NewRequest(http.MethodGet, "/ring.mp3", http.NoBody)
	r.Header.Set("Range", "bytes=3-5")
	w := httptest.NewRecorder()
	New(Config{Web: newOtherClient(t)}).ServeHTTP(w, r)
	if w.Code != http.StatusPartialContent || w.Body.String() != "345" {
		t.Errorf("got %d %q, want 206 \"345\"", w.Code, w.Body)
	}
}

func TestShareWithoutWorkerOpensClient(t *testing.T) {
	t.Parallel()
	w := httptest.NewRecorder()
	New(Config{Web: web.BuiltIn()}).ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/share", http.NoBody))
	if to := w.Header().Get("Location"); w.Code != http.StatusSeeOther || to != "/?share=failed" {
		t.Errorf("got %d to %q, want a redirect to the client", w.Code, to)
	}
}
