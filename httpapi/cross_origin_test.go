package httpapi

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/httpapi/web"
	"github.com/rookery-chat/rookery/protocol"
)

// visit is a request with a chosen client address and Host.
type visit struct {
	from, host string
	header     []string
}

func (v visit) send(s *Server, method, path, body string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	r.RemoteAddr, r.Host = cmp.Or(v.from, "203.0.113.7:4000"), cmp.Or(v.host, "chat.test")
	r.Header.Set("Content-Type", "application/json")
	for _, line := range v.header {
		name, value, _ := strings.Cut(line, ": ")
		r.Header.Add(name, value)
	}
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w
}

func newServerWithoutReplies(cfg Config) *Server {
	cfg.Auth = testAuthenticator{}
	cfg.Service = serviceOf(func(context.Context, *protocol.Operation, protocol.Caller, protocol.Input) (any, error) {
		return nil, nil
	})
	return New(cfg)
}

func TestCrossOriginRequests(t *testing.T) {
	const (
		crossSite, sameSite = "Sec-Fetch-Site: cross-site", "Sec-Fetch-Site: same-site"
		desktop             = "User-Agent: Mozilla/5.0 semaphore-chat/0.9.0 Electron/38.0.0"
	)
	proxy, _ := ParseTrustProxy("true")
	for _, c := range []struct {
		name    string
		cfg     Config
		header  []string
		allowed bool
	}{
		{"program", Config{}, nil, true},
		{"own page", Config{}, []string{"Origin: https://chat.test", "Sec-Fetch-Site: same-origin"}, true},
		{"own page over plain HTTP", Config{}, []string{"Origin: http://chat.test"}, true},
		{"own page, proxy replaces Host", Config{PublicURL: "http://nas.lan:8080"}, []string{"Origin: http://nas.lan:8080"}, true},
		{"own page, trusted proxy", Config{TrustProxy: proxy}, []string{"Origin: http://nas.lan", "X-Forwarded-Host: nas.lan"}, true},
		{"configured client", Config{CORSOrigins: []string{"https://app.test"}}, []string{"Origin: https://app.test", crossSite}, true},
		{"desktop app", Config{}, []string{"Origin: file://", crossSite, desktop}, true},
		{"desktop app with an opaque origin", Config{}, []string{"Origin: null", crossSite, desktop}, true},
		{"page with a token", Config{}, []string{"Origin: https://app.test", crossSite, withToken}, true},

		{"other site", Config{}, []string{"Origin: https://evil.test", crossSite}, false},
		{"other port", Config{}, []string{"Origin: https://chat.test:8443", sameSite}, false},
		{"other port over plain HTTP", Config{}, []string{"Origin: http://chat.test:8080"}, false},
		{"plain HTTP page behind a TLS proxy", Config{}, []string{"Origin: http://chat.test", crossSite}, false},
		{"form that hides its origin", Config{CORSOrigins: []string{"null"}}, []string{"Origin: null"}, false},
		{"web page in an Electron browser", Config{}, []string{"Origin: https://evil.test", crossSite, desktop}, false},
		{"development server", Config{}, []string{"Origin: http://localhost:5173"}, false},
	} {
		s, v := newServerWithoutReplies(c.cfg), visit{header: append(c.header, "Cookie: access_token=good")}
		for _, path := range []string{"/api/community", "/api/auth/login", "/api/auth/refresh"} {
			w := v.send(s, "POST", path, "{}")
			if refused := w.Code == 403; refused == c.allowed {
				t.Errorf("%s, %s: %d %s", c.name, path, w.Code, w.Body)
			}
		}
	}
}

// TestEveryChangeByCookieIsChecked walks the table of operations, and tries the form that needs no cookie.
func TestEveryChangeByCookieIsChecked(t *testing.T) {
	s, v := newServerWithoutReplies(Config{Debug: true}), visit{header: []string{"Origin: null", "Cookie: access_token=good"}}
	for _, op := range protocol.Operations() {
		if op.Method != "" && op.Method != "GET" && !op.Public {
			if w := v.send(s, op.Method, op.Path, "{}"); w.Code != 403 {
				t.Errorf("%s: %d %s", op.Name, w.Code, w.Body)
			}
		}
	}
	if w := v.send(s, "POST", "/reset", "{}"); w.Code != 200 {
		t.Errorf("the form of the reset page: %d", w.Code)
	}
}

func TestSecureCookiesOverPlainHTTP(t *testing.T) {
	s := New(Config{SecureCookies: true})
	for header, secure := range map[string]bool{
		"": true, "Origin: https://chat.test": true, "Origin: http://chat.test": false,
		"Origin: http://chat.test|Sec-Fetch-Site: cross-site": true, "Origin: http://chat.test|X-Forwarded-Proto: https": true,
	} {
		x := &exchange{r: httptest.NewRequest(http.MethodPost, "http://chat.test/", nil), w: httptest.NewRecorder()}
		for line := range strings.SplitSeq(header, "|") {
			name, value, _ := strings.Cut(line, ": ")
			x.r.Header.Set(name, value)
		}
		s.setCookies(x, accessCookie, "token", time.Hour, "Lax")
		if got := x.w.Header().Get("Set-Cookie"); strings.Contains(got, "Secure") != secure {
			t.Errorf("%s: %s", header, got)
		}
	}
}

func TestHiddenFilesOfAnotherClient(t *testing.T) {
	dir := t.TempDir()
	served := map[string]bool{
		"index.html": true, "app.v2.js": true, ".well-known/assetlinks.json": true,
		".env": false, ".git/config": false, "assets/.env.local": false, ".well-known/.htpasswd": false,
	}
	for name := range served {
		path := filepath.Join(dir, name)
		if err := cmp.Or(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte("content of "+name), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	site, err := web.Folder(dir)
	if err != nil {
		t.Fatal(err)
	}
	s := New(Config{Web: site})
	for name, want := range served {
		for _, path := range []string{"/" + name, "/" + strings.ReplaceAll(name, ".", "%2e"), "/.well-known/../" + name} {
			if body := (visit{}).send(s, "GET", path, "").Body.String(); strings.Contains(body, "content of "+name) != want {
				t.Errorf("%s: %s", path, body)
			}
		}
	}
}

// TestSocketBehindProxy: the default port in the Host header is no other origin, and the log explains a refusal.
func TestSocketBehindProxy(t *testing.T) {
	var log strings.Builder
	s := New(Config{NativeWS: func(http.ResponseWriter, *http.Request) {}, Log: slog.New(slog.NewTextHandler(&log, nil))})
	upgrade := []string{"Connection: upgrade", "Upgrade: websocket", "Origin: https://chat.test"}
	for host, status := range map[string]int{"chat.test:443": 200, "chat.test:80": 403, "127.0.0.1:3000": 403} {
		if w := (visit{host: host, header: upgrade}).send(s, "GET", "/ws", ""); w.Code != status {
			t.Errorf("%s: status %d, want %d", host, w.Code, status)
		}
	}
	if strings.Count(log.String(), "set --public-url") != 1 || !strings.Contains(log.String(), "origin=https://chat.test") {
		t.Errorf("the log has %s", &log)
	}
}
