package httpapi

import (
	"compress/gzip"
	"encoding/json"
	"io"
	"net/http/httptest"
	"strings"
	"testing"
)

// TestCompression checks that long replies are compressed for clients that accept it, and have the same
// tag in both forms.
func TestCompression(t *testing.T) {
	t.Parallel()
	long, short := json.RawMessage(`"`+strings.Repeat("word ", 500)+`"`), json.RawMessage(`"word"`)
	tag := ""
	for _, c := range []struct {
		accept     string
		body       json.RawMessage
		compressed bool
	}{
		{"", long, false}, {"br, gzip", long, true}, {"gzip; q=0.5", long, true}, {"gzip;q=0", long, false}, {"identity", long, false},
		{"gzip", short, false},
	} {
		r, w := httptest.NewRequest("GET", "/", nil), httptest.NewRecorder()
		if c.accept != "" {
			r.Header.Set("Accept-Encoding", c.accept)
		}
		if err := writeReply(w, r, 200, c.body); err != nil {
			t.Fatal(err)
		}
		h, body := w.Header(), io.Reader(w.Body)
		if compressed := h.Get("Content-Encoding") == "gzip"; compressed != c.compressed {
			t.Errorf("%q: compressed = %v, want %v", c.accept, compressed, c.compressed)
		} else if compressed {
			var err error
			if body, err = gzip.NewReader(w.Body); err != nil {
				t.Fatal(err)
			}
		}
		if got, err := io.ReadAll(body); err != nil || string(got) != string(c.body) {
			t.Errorf("%q: got %d bytes, %v, want the %d bytes of the reply", c.accept, len(got), err, len(c.body))
		}
		if len(c.body) < minBytesToCompress {
			continue
		}
		if h.Get("Vary") != "Accept-Encoding" || tag != "" && h.Get("Etag") != tag {
			t.Errorf("%q: headers = %v, want Vary: Accept-Encoding and the tag %q", c.accept, h, tag)
		}
		tag = h.Get("Etag")
		r.Header.Set("If-None-Match", tag)
		w = httptest.NewRecorder()
		if err := writeReply(w, r, 200, c.body); err != nil || w.Code != 304 || w.Header().Get("Vary") != "Accept-Encoding" {
			t.Errorf("%q with the tag: %d %v, %v, want 304 with Vary: Accept-Encoding", c.accept, w.Code, w.Header(), err)
		}
	}
}
