package browsertest

import (
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// mainStyles returns the URL path of the client's styles, and the file as it is stored.
func mainStyles(t *testing.T) (urlPath string, stored []byte) {
	t.Helper()
	page := httptest.NewRecorder()
	web.BuiltIn().ServePage(page, httptest.NewRequest(http.MethodGet, "/", http.NoBody), nil, nil, nil)
	stored, err := os.ReadFile("../dist/modules/main.css.br")
	if err != nil {
		t.Fatal(err)
	}
	return regexp.MustCompile(`/assets/main-\w+\.css`).FindString(page.Body.String()), stored
}

// getFile requests a file that a site must have. header has names and values in turn.
func getFile(t *testing.T, site *web.Site, urlPath string, header ...string) *httptest.ResponseRecorder {
	t.Helper()
	if !site.HasFile(urlPath) {
		t.Fatalf("the site has no file %s", urlPath)
	}
	r, w := httptest.NewRequest(http.MethodGet, urlPath, http.NoBody), httptest.NewRecorder()
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	site.ServeFile(w, r)
	return w
}

func decode(coding string, body []byte) (_ []byte, err error) {
	var r io.Reader = bytes.NewReader(body)
	switch coding {
	case "br":
		r = brotli.NewReader(r)
	case "gzip":
		if r, err = gzip.NewReader(r); err != nil {
			return nil, err
		}
	}
	return io.ReadAll(r)
}

// TestContentCodings requests a precompressed file from the built-in client, and from its files in a folder.
func TestContentCodings(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	urlPath, stored := mainStyles(t)
	want, err := decode("br", stored)
	if err != nil {
		t.Fatal(err)
	}
	folder, err := web.Folder("../dist")
	if err != nil {
		t.Fatal(err)
	}
	for site, cacheControl := range map[*web.Site]string{web.BuiltIn(): "public, max-age=31536000, immutable", folder: "no-cache"} {
		if site.HasFile("/assets/main-AAAAAAAA.css") {
			t.Error("the site serves its styles in place of another version's")
		}
		codingByTag := map[string]string{}
		for accept, coding := range map[string]string{"gzip, deflate, br, zstd": "br", "gzip, deflate": "gzip", "br;q=0, gzip;q=0": "", "": ""} {
			whole := getFile(t, site, urlPath, "Accept-Encoding", accept)
			h, tag := whole.Header(), whole.Header().Get("Etag")
			codingByTag[tag] = coding
			if h.Get("Content-Encoding") != coding || h.Get("Vary") != "Accept-Encoding" || h.Get("Cache-Control") != cacheControl ||
				h.Get("Content-Type") != "text/css; charset=utf-8" {
				t.Errorf("%q: got the headers %v, want the coding %q", accept, h, coding)
			}
			if got, err := decode(coding, whole.Body.Bytes()); err != nil || !bytes.Equal(got, want) {
				t.Errorf("%q: got %d bytes and %v, want %d bytes", accept, len(got), err, len(want))
			}
			if w := getFile(t, site, urlPath, "Accept-Encoding", accept, "If-None-Match", tag); w.Code != http.StatusNotModified {
				t.Errorf("%q with its tag: got %d, want 304", accept, w.Code)
			}
			part := getFile(t, site, urlPath, "Accept-Encoding", accept, "Range", "bytes=3-9", "If-Range", tag)
			if part.Code != http.StatusPartialContent || part.Body.String() != whole.Body.String()[3:10] {
				t.Errorf("%q with a range: got %d %.20q", accept, part.Code, part.Body)
			}
		}
		if len(codingByTag) != 3 {
			t.Errorf("got the tags %q, want one for each coding", codingByTag)
		}
	}
}

func TestPrecompressedFilesInFolder(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{"index.html": {}, "both.js": {Data: []byte("new")}, "both.js.br": {}, "empty.js.br": {}}); err != nil {
		t.Fatal(err)
	}
	site, err := web.Folder(dir)
	if err != nil {
		t.Fatal(err)
	}
	if w := getFile(t, site, "/both.js", "Accept-Encoding", "br"); w.Body.String() != "new" {
		t.Errorf("got %q, want the plain file", w.Body)
	}
	if w := getFile(t, site, "/empty.js", "Accept-Encoding", "gzip"); w.Code != http.StatusInternalServerError {
		t.Errorf("a file that isn't valid Brotli: got %d, want 500", w.Code)
	}
}

// TestBrowserGetsBrotli also ensures that the servers of the other tests spend no time on compressing the client.
func TestBrowserGetsBrotli(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	urlPath, stored := mainStyles(t)
	p := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	p.Open("/")
	if got := webtest.Eval[int](p, `performance.getEntriesByName(origin + "`+urlPath+`")[0].encodedBodySize`); got != len(stored) {
		t.Errorf("the browser got %d bytes of styles, want the %d stored ones", got, len(stored))
	}
}
