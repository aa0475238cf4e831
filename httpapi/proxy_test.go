package httpapi

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// TestOrigin checks the order of the sources for the address of the server: configuration, browser,
// request.
func TestOrigin(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		cfg    Config
		header http.Header
		want   string
	}{
		{name: "request", want: "http://chat.example.com"},
		{name: "secure cookies", cfg: Config{SecureCookies: true}, want: "https://chat.example.com"},
		{name: "GET of a page", header: http.Header{"Sec-Fetch-Site": {"same-origin"}, "Referer": {"https://chat.example.com:8443/x"}}, want: "https://chat.example.com:8443"},
		{name: "POST of a page", header: http.Header{"Sec-Fetch-Site": {"same-origin"}, "Origin": {"http://localhost:5173"}}, want: "http://localhost:5173"},
		{name: "page without origin", header: http.Header{"Sec-Fetch-Site": {"same-origin"}}, want: "http://chat.example.com"},
		{name: "desktop client", header: http.Header{"Sec-Fetch-Site": {"same-origin"}, "Origin": {"null"}}, want: "http://chat.example.com"},
		{name: "page of another origin", header: http.Header{"Sec-Fetch-Site": {"cross-site"}, "Origin": {"https://evil.example.com"}}, want: "http://chat.example.com"},
		{name: "old browser", header: http.Header{"Referer": {"https://chat.example.com:8443/x"}}, want: "http://chat.example.com"},
		{
			name: "configuration", cfg: Config{PublicURL: "https://public.example.com"}, want: "https://public.example.com",
			header: http.Header{"Sec-Fetch-Site": {"same-origin"}, "Origin": {"https://chat.example.com"}},
		},
	} {
		r := httptest.NewRequest(http.MethodGet, "/", http.NoBody)
		r.Host = "chat.example.com"
		for name, v := range c.header {
			r.Header[name] = v
		}
		if got := New(c.cfg).origin(r); got != c.want {
			t.Errorf("%s: origin = %s, want %s", c.name, got, c.want)
		}
	}
}

// TestOriginWithoutPort opens a socket from a page of this server, behind a proxy that removes the
// port from the Host header.
func TestOriginWithoutPort(t *testing.T) {
	t.Parallel()
	s := New(Config{PublicURL: "https://chat.example.com:8443"})
	for origin, want := range map[string]bool{"https://chat.example.com:8443": true, "https://chat.example.com:9000": false, "https://evil.example.com": false} {
		r := httptest.NewRequest(http.MethodGet, "/ws", http.NoBody)
		r.Host = "chat.example.com"
		r.Header.Set("Origin", origin)
		if got := s.isOriginAllowed(r); got != want {
			t.Errorf("%s: allowed = %v, want %v", origin, got, want)
		}
	}
}

// TestSignalPath checks that voice signaling is served below /rtc and below the path of Socket.IO,
// and that no other path of the media server is reachable.
func TestSignalPath(t *testing.T) {
	t.Parallel()
	s := New(Config{Signal: func(w http.ResponseWriter, r *http.Request) { _, _ = w.Write([]byte("signal " + r.URL.RequestURI())) }})
	for path, want := range map[string]string{ // "": an error
		"/rtc?a=b":                              "signal /rtc?a=b",
		"/rtc/validate?a=b":                     "signal /rtc/validate?a=b",
		protocol.SignalPath + "/rtc?a=b":        "signal /rtc?a=b",
		protocol.SignalPath + "/rtc/validate":   "signal /rtc/validate",
		protocol.SignalPath + "/rtc/v1?a=b":     "signal /rtc/v1?a=b",
		protocol.SignalPath:                     "",
		protocol.SignalPath + "/twirp/x":        "",
		protocol.SignalPath + "/rtcx":           "",
		"/socket.io/rtc":                        "",
		"/socket.io/?EIO=4&transport=websocket": "",
	} {
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, http.NoBody))
		if got := w.Body.String(); want != "" && got != want || want == "" && w.Code < 400 {
			t.Errorf("%s: got %d %q, want %q", path, w.Code, got, want)
		}
	}
}

func TestParseForwarded(t *testing.T) {
	for _, text := range []string{"2001:db8::1", "[2001:db8::1]", "[2001:db8::1]:443"} {
		if got := parseForwarded(text).String(); got != "2001:db8::1" {
			t.Errorf("%s is read as %s", text, got)
		}
	}
}
