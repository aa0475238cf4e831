package webtest

import (
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"
	"time"
)

// linkDelay is the round-trip time of a slow link. Without it, scripts arrive too quickly to show races between them.
const linkDelay = 40 * time.Millisecond

// slowLink returns the URL of a proxy to the server that delays requests and WebSocket frames. It forbids caching, so
// that each page loads as on a first visit, and it makes each page of the client run a script before its own.
func (s *Server) slowLink(t testing.TB, script string) string {
	t.Helper()
	target, err := url.Parse(s.URL)
	if err != nil {
		t.Fatal(err)
	}
	const scriptPath = "/assets/test.js"
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.ErrorLog = log.New(io.Discard, "", 0) // a browser cancels its requests when it leaves a page
	proxy.ModifyResponse = func(response *http.Response) error {
		response.Header.Set("Cache-Control", "no-store")
		if !strings.HasPrefix(response.Header.Get("Content-Type"), "text/html") {
			return nil
		}
		// The content security policy forbids other inline scripts than the client's.
		defer response.Body.Close()
		page, err := io.ReadAll(response.Body)
		withScript := strings.Replace(string(page), "<script", `<script src="`+scriptPath+`"></script><script`, 1)
		response.Body = io.NopCloser(strings.NewReader(withScript))
		response.Header.Del("Content-Length")
		return err
	}
	link := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == scriptPath {
			w.Header().Set("Content-Type", "text/javascript")
			_, _ = io.WriteString(w, script)
			return
		}
		if !strings.HasPrefix(r.URL.Path, "/assets/") {
			r.Header.Del("Accept-Encoding")
		}
		proxy.ServeHTTP(w, r)
	}))
	link.Listener = slowListener{link.Listener}
	link.Start()
	t.Cleanup(link.Close)
	return link.URL
}

type slowListener struct{ net.Listener }

func (l slowListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	return slowConn{conn}, err
}

type slowConn struct{ net.Conn }

func (c slowConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if n > 0 {
		time.Sleep(linkDelay)
	}
	return n, err
}
