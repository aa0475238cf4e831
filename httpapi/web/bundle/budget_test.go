package main

import (
	"net/http"
	"net/http/httptest"
	"path"
	"regexp"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web"
)

// The budget of a usable chat: its scripts and styles together. The texts of a language count only as a request, so that no
// wording or translation bends to it.
const (
	maxSize     = 185 << 10 // in bytes, as the server sends them to a browser
	maxRequests = 10
)

// eagerAsset matches the files that the page or a script loads at once. It does not match import("/assets/x.js").
var eagerAsset = regexp.MustCompile(`(?:src=|href=|from|import)"/(assets/[^"]+\.(?:js|css))"`)

func TestChatLoadsWithinBudget(t *testing.T) {
	t.Parallel()
	testenv.File(t, "httpapi/web/client/node_modules")
	files, err := builtClient()
	if err != nil {
		t.Fatal(err)
	}
	sizes := map[string]int{}
	addEagerAssets(t, sizes, files, "index.html")
	addEagerAssets(t, sizes, files, findFile(t, files, "assets/texts-en-*.js"))
	requests := len(sizes) + 1
	sums := map[string]int{}
	for name, size := range sizes {
		sums[path.Ext(name)] += size
	}
	scripts, styles := sums[".js"], sums[".css"]
	t.Logf("%d bytes of scripts and %d of styles in %d requests", scripts, styles, requests)
	if styles == 0 {
		t.Error("found no styles in the page")
	}
	if scripts+styles > maxSize || requests > maxRequests {
		t.Errorf("want at most %d bytes in %d requests: %v", maxSize, maxRequests, sizes)
	}
}

// findFile returns the name of the file that matches a pattern.
func findFile(t *testing.T, files map[string][]byte, pattern string) string {
	t.Helper()
	for name := range files {
		if isMatch, _ := path.Match(pattern, name); isMatch {
			return name
		}
	}
	t.Fatalf("the client has no file %s", pattern)
	return ""
}

// addEagerAssets adds the compressed sizes of all files that a file loads at once, directly or through others.
func addEagerAssets(t *testing.T, sizes map[string]int, files map[string][]byte, name string) {
	t.Helper()
	for _, match := range eagerAsset.FindAllSubmatch(files[name], -1) {
		if asset := string(match[1]); sizes[asset] == 0 {
			sizes[asset] = sentSize(t, asset)
			addEagerAssets(t, sizes, files, asset)
		}
	}
}

// sentSize returns how many bytes a browser gets for a file over HTTPS.
func sentSize(t *testing.T, name string) int {
	t.Helper()
	r, w := httptest.NewRequest(http.MethodGet, "/"+name, http.NoBody), httptest.NewRecorder()
	r.Header.Set("Accept-Encoding", "gzip, deflate, br")
	web.BuiltIn().ServeFile(w, r)
	if w.Code != http.StatusOK {
		t.Fatalf("the server has no file %s: run make web", name)
	}
	return w.Body.Len()
}
