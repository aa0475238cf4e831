package httpapi

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

// TestRateLimitHeaders checks the headers of allowed and refused requests, and which requests count.
func TestRateLimitHeaders(t *testing.T) {
	now := time.Now()
	addr := startServer(t, Config{Service: limitedService(func() time.Time { return now })}, nil)
	a := call(t, addr, "POST", "/api/users", `{}`)
	for name, want := range map[string]string{
		"X-RateLimit-Limit-short": "3", "X-RateLimit-Remaining-short": "2", "X-RateLimit-Reset-short": "1",
		"X-RateLimit-Limit-medium": "100", "X-RateLimit-Remaining-medium": "99", "X-RateLimit-Reset-medium": "10",
		"X-RateLimit-Limit-long": "10", "X-RateLimit-Remaining-long": "9", "X-RateLimit-Reset-long": "60",
	} {
		if got := a.header.Get(name); got != want {
			t.Errorf("%s = %q, want %q", name, got, want)
		}
	}
	for range 2 {
		call(t, addr, "POST", "/api/users", `{}`)
	}
	a = call(t, addr, "POST", "/api/users", `{}`)
	if a.status != 429 || !strings.HasPrefix(a.body, `{"message":"ThrottlerException: Too Many Requests","statusCode":429,"errorCode":"RATE_LIMITED","retryable":true,"retryAfterMs":`) ||
		a.header.Get("Retry-After-short") != "1" || a.header.Get("X-RateLimit-Limit-short") != "" {
		t.Errorf("over the limit: got %d %s %v, want 429 with Retry-After-short", a.status, a.body, a.header)
	}
	if a := call(t, addr, "GET", "/api/onboarding/status", ""); a.status != 200 {
		t.Errorf("another route: got %d, want 200", a.status)
	}
	// Requests without a token are refused before they are counted.
	for range 30 {
		if a := call(t, addr, "GET", "/api/community/mine", ""); a.status != 401 || a.header.Get("X-RateLimit-Limit-short") != "" {
			t.Fatalf("without a token: got %d %v, want 401 without limits", a.status, a.header)
		}
	}
	for range 30 {
		if a := call(t, addr, "GET", "/api/health", ""); a.status != 200 {
			t.Fatalf("health: got %d, want 200", a.status)
		}
	}
	for i := range 21 {
		want := 200
		if i == 20 {
			want = 429
		}
		if a := call(t, addr, "GET", "/api/community/mine", "", withToken); a.status != want {
			t.Fatalf("request %d of a user = %d, want %d", i+1, a.status, want)
		}
	}
}

func TestNetworksInIPv6Notation(t *testing.T) {
	for text, want := range map[string]string{"::ffff:10.1.2.3/112": "10.1.0.0/16", "::ffff:10.1.2.3": "10.1.2.3/32"} {
		if got, err := ParseNetworks(text); err != nil || got[0].String() != want {
			t.Errorf("%s = %v, %v, want %s", text, got, err, want)
		}
	}
}

// TestUntrustedProxy checks that the warning about a proxy is logged once, and only if the proxy is
// not trusted.
func TestUntrustedProxy(t *testing.T) {
	var log strings.Builder
	for setting, want := range map[string]int{"": 1, "uniquelocal": 0} {
		log.Reset()
		trust, err := ParseTrustProxy(setting)
		if err != nil {
			t.Fatal(err)
		}
		s := New(Config{TrustProxy: trust, Log: slog.New(slog.NewTextHandler(&log, nil))})
		for _, forwarded := range []string{"", "192.0.2.7", "192.0.2.8"} {
			r := &http.Request{RemoteAddr: "10.0.0.1:1", Header: http.Header{}}
			if forwarded != "" {
				r.Header.Set("X-Forwarded-For", forwarded)
			}
			s.clientAddress(r)
		}
		if n := strings.Count(log.String(), "--trust-proxy"); n != want {
			t.Errorf("with --trust-proxy %q there are %d warnings, want %d", setting, n, want)
		}
	}
}

// TestRateLimitsOfSockets checks that calls over sockets and REST count together: those of public
// operations by address, others by user.
func TestRateLimitsOfSockets(t *testing.T) {
	now := time.Now()
	s := New(Config{Auth: testAuthenticator{}, Service: limitedService(func() time.Time { return now })})
	callOverSocket := func(op *protocol.Operation, user protocol.UserID, address string) error {
		t.Helper()
		done := make(chan error, 1)
		caller, in := protocol.Caller{UserID: user, Address: address}, protocol.Input{Body: json.RawMessage(`{}`)}
		if waitAndSend := s.cfg.Service.Start(op, caller, in, func(_ any, err error) { done <- err }); waitAndSend != nil {
			waitAndSend()
		}
		return <-done
	}
	isLimited := func(err error) bool { return errors.Is(err, protocol.ErrRateLimited) }
	login, testPush, other := &protocol.SessionLogin.Operation, &protocol.PushTest.Operation, protocol.NewID[protocol.UserID]()
	for i := range 5 { // 4 a second from one address
		if err := callOverSocket(login, protocol.NewID[protocol.UserID](), "192.0.2.1"); isLimited(err) != (i == 4) {
			t.Fatalf("login %d: %v, want only the fifth refused", i+1, err)
		}
	}
	var e *protocol.Error
	if err := callOverSocket(login, adaID, "192.0.2.1"); !errors.As(err, &e) || e.Code != protocol.CodeRateLimited || e.RetryAfter != time.Second {
		t.Errorf("over the limit: %+v, want a rate limit error with a retry after 1s", err)
	}
	r := httptest.NewRequest(http.MethodPost, "/api/auth/login", strings.NewReader(`{}`))
	r.RemoteAddr = "192.0.2.1:1"
	rest := httptest.NewRecorder()
	if s.ServeHTTP(rest, r); rest.Code != http.StatusTooManyRequests {
		t.Errorf("the same over REST: got %d %s, want 429", rest.Code, rest.Body)
	}
	if err := callOverSocket(login, adaID, "192.0.2.2"); isLimited(err) {
		t.Errorf("a login from another address: %v, want it allowed", err)
	}
	for i := range 3 { // 2 a second of one user
		if err := callOverSocket(testPush, adaID, fmt.Sprint("192.0.2.", i)); isLimited(err) != (i == 2) {
			t.Fatalf("test message %d: %v, want only the third refused", i+1, err)
		}
	}
	if err := callOverSocket(testPush, other, "192.0.2.1"); isLimited(err) {
		t.Errorf("a test message of another user: %v, want it allowed", err)
	}
	now = now.Add(time.Minute + time.Second)
	if err := callOverSocket(login, adaID, "192.0.2.1"); isLimited(err) {
		t.Errorf("a login a minute later: %v, want it allowed", err)
	}
}

// TestTrustProxy checks which address of a request counts as that of the client.
func TestTrustProxy(t *testing.T) {
	const xff = "9.9.9.9, 10.0.0.1, 203.0.113.7"
	tests := []struct{ setting, remote, forwarded, want string }{
		{"", "192.0.2.1:1", xff, "192.0.2.1"},
		{"false", "192.0.2.1:1", xff, "192.0.2.1"},
		{"0", "192.0.2.1:1", xff, "192.0.2.1"},
		{"1", "192.0.2.1:1", xff, "203.0.113.7"},
		{"2", "192.0.2.1:1", xff, "10.0.0.1"},
		{"9", "192.0.2.1:1", xff, "9.9.9.9"},
		{"true", "192.0.2.1:1", xff, "9.9.9.9"},
		{"true", "192.0.2.1:1", "", "192.0.2.1"},
		{"loopback", "127.0.0.1:1", xff, "203.0.113.7"},
		{"loopback", "[::1]:1", xff, "203.0.113.7"},
		{"loopback", "[::ffff:127.0.0.1]:1", xff, "203.0.113.7"},
		{"loopback", "192.0.2.1:1", xff, "192.0.2.1"},
		{"loopback, 203.0.113.0/24, uniquelocal", "127.0.0.1:1", xff, "9.9.9.9"},
		{"127.0.0.1", "127.0.0.1:1", "garbage", "127.0.0.1"},
		{"1", "192.0.2.1:1", "::ffff:198.51.100.1", "198.51.100.1"},
		{"2", "192.0.2.1:1", "203.0.113.7:1234, 10.0.0.1:1", "203.0.113.7"},
		{"1", "192.0.2.1:1", "[2001:db8::1]:1234", "2001:db8::1"},
	}
	for _, tt := range tests {
		trust, err := ParseTrustProxy(tt.setting)
		if err != nil {
			t.Fatal(err)
		}
		r := &http.Request{RemoteAddr: tt.remote, Header: http.Header{}}
		if tt.forwarded != "" {
			r.Header.Set("X-Forwarded-For", tt.forwarded)
		}
		if got := trust.Client(r).String(); got != tt.want {
			t.Errorf("%q from %s: %s, want %s", tt.setting, tt.remote, got, tt.want)
		}
	}
	for _, bad := range []string{"nonsense", "10.0.0.0/99", "-1", "1.5"} {
		if _, err := ParseTrustProxy(bad); err == nil {
			t.Errorf("--trust-proxy %q was accepted, want an error", bad)
		}
	}
	if a, b := protocol.NetworkOf(netip.MustParseAddr("2001:db8::1")), protocol.NetworkOf(netip.MustParseAddr("2001:db8::ffff:1")); a != b {
		t.Errorf("addresses of one /64 have the keys %s and %s", a, b)
	}
}

// TestUpgrades checks which upgrade requests are accepted, and the limits for sockets of one address.
func TestUpgrades(t *testing.T) {
	now := time.Now() // no window ends
	var peers []protocol.Peer
	accept := func(w http.ResponseWriter, r *http.Request) {
		peers = append(peers, protocol.PeerOf(r.Context()))
		c, rw, err := w.(http.Hijacker).Hijack()
		if err != nil {
			t.Error(err)
			return
		}
		if _, isTCP := c.(*net.TCPConn); !isTCP {
			t.Errorf("the connection is a %T, want *net.TCPConn", c)
		}
		_, _ = fmt.Fprint(rw, "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n")
		_ = rw.Flush()
		_ = c.Close()
	}
	addr := startServer(t, Config{SocketIO: accept, NativeWS: accept, SocketsPerAddress: 2, CORSOrigins: []string{"https://a.test"},
		Service: limitedService(func() time.Time { return now })}, nil)
	upgrade := []string{"Connection: keep-alive, Upgrade", "Upgrade: WebSocket"}
	socketIO := "/socket.io/?EIO=4&transport=websocket&t=abc"
	for _, tt := range []struct {
		target string
		header []string
		status int
		body   string
	}{
		{"/socket.io/?EIO=4&transport=polling", nil, 400, `{"code":0,"message":"Transport unknown: this server speaks websocket only, connect with transports: [\"websocket\"]"}`},
		{"/socket.io/", nil, 400, `{"code":0,"message":"Transport unknown: this server speaks websocket only, connect with transports: [\"websocket\"]"}`},
		{"/socket.io/?EIO=4&transport=websocket&sid=x", upgrade, 400, `{"code":1,"message":"Session ID unknown"}`},
		{"/socket.io/?EIO=4&transport=websocket", nil, 400, `{"code":3,"message":"Bad request"}`},
		{"/socket.io/?EIO=3&transport=websocket", upgrade, 400, `{"code":5,"message":"Unsupported protocol version"}`},
		{socketIO, append(upgrade, "Origin: https://evil.test"), 101, ""},
		{"/ws", nil, 400, `{"message":"A websocket upgrade is expected","error":"Bad Request","statusCode":400,"errorCode":"BAD_REQUEST","retryable":false}`},
		{"/ws", append(upgrade, "Origin: https://evil.test"), 403, `{"message":"Origin is not allowed","error":"Forbidden","statusCode":403,"errorCode":"ORIGIN_NOT_ALLOWED","retryable":false}`},
		{"/ws", append(upgrade, "Origin: https://a.test"), 101, ""},
		{"/ws", append(upgrade, "Origin: http://"+addr), 101, ""},
		{"/ws", upgrade, 101, ""},
	} {
		a := call(t, addr, "GET", tt.target, "", tt.header...)
		if a.status != tt.status || tt.body != "" && a.body != tt.body {
			t.Errorf("%s %v = %d %s, want %d %s", tt.target, tt.header, a.status, a.body, tt.status, tt.body)
		}
	}
	if peers[0].Address != "127.0.0.1" {
		t.Errorf("peer = %+v, want the address 127.0.0.1", peers[0])
	}
	isRefused := func() bool {
		a := call(t, addr, "GET", socketIO, "", upgrade...)
		if a.status == 429 && a.header.Get("Retry-After") == "" {
			t.Error("429 without Retry-After")
		}
		return a.status == 429
	}
	release, releaseOther := peers[0].CountSocket(), peers[0].CountSocket()
	if !isRefused() {
		t.Error("a third socket of the address is accepted")
	}
	release()
	release() // has no effect
	if isRefused() {
		t.Error("a released socket still counts")
	}
	releaseOther()
	for i := 0; !isRefused(); i++ {
		if i > 1000 {
			t.Fatal("upgrade requests are not limited")
		}
	}
}

// TestOriginBehindProxy opens a socket from a page of this server, behind a proxy that replaces the
// Host header.
func TestOriginBehindProxy(t *testing.T) {
	t.Parallel()
	for setting, want := range map[string]bool{"1": true, "false": false} {
		trust, err := ParseTrustProxy(setting)
		if err != nil {
			t.Fatal(err)
		}
		r := &http.Request{RemoteAddr: "127.0.0.1:1", Host: "backend:3000", Header: http.Header{
			"Origin": {"https://chat.test"}, "X-Forwarded-Host": {"chat.test"}, "X-Forwarded-Proto": {"https"},
		}}
		if got := New(Config{TrustProxy: trust}).isOriginAllowed(r); got != want {
			t.Errorf("with --trust-proxy %s: allowed = %v, want %v", setting, got, want)
		}
	}
}

// TestUpgradesBehindProxy checks that the clients behind a trusted proxy have separate limits, and
// that a client cannot avoid its limit with an X-Forwarded-For header that it sends itself.
func TestUpgradesBehindProxy(t *testing.T) {
	now := time.Now() // no window ends
	var upgrades atomic.Int64
	accept := func(w http.ResponseWriter, _ *http.Request) {
		upgrades.Add(1)
		w.WriteHeader(http.StatusNoContent)
	}
	loopback, err := ParseTrustProxy("loopback")
	if err != nil {
		t.Fatal(err)
	}
	upgrade := func(addr, from string) answer {
		return call(t, addr, "GET", "/socket.io/?EIO=4&transport=websocket", "", "Connection: Upgrade", "Upgrade: websocket", "X-Forwarded-For: "+from)
	}
	client := func(i int) string { return fmt.Sprintf("198.51.%d.%d", i/250, i%250) }
	// refusedAfter returns how many upgrades are accepted before one is refused; -1: all 1,000.
	refusedAfter := func(addr string, from func(i int) string) int {
		for i := range 1000 {
			a := upgrade(addr, from(i))
			if a.status == http.StatusTooManyRequests {
				if wait, err := strconv.Atoi(a.header.Get("Retry-After")); err != nil || wait < 1 {
					t.Errorf("refused without Retry-After: %v", a.header)
				}
				return i
			}
		}
		return -1
	}
	addr := startServer(t, Config{SocketIO: accept, TrustProxy: loopback, Service: limitedService(func() time.Time { return now })}, nil)
	if n := refusedAfter(addr, client); n != -1 || upgrades.Load() != 1000 {
		t.Errorf("a client was refused after %d upgrades of others, want none refused", n)
	}
	if n := refusedAfter(addr, func(int) string { return "203.0.113.9" }); n != ratelimit.Upgrades[0].Max {
		t.Errorf("one address was refused after %d attempts, want %d", n, ratelimit.Upgrades[0].Max)
	}
	if n := refusedAfter(addr, func(i int) string { return client(i) + ", 203.0.113.10" }); n != ratelimit.Upgrades[0].Max {
		t.Errorf("one address with a header that it sent itself was refused after %d attempts, want %d", n, ratelimit.Upgrades[0].Max)
	}
	if a := upgrade(addr, "203.0.113.11"); a.status != http.StatusNoContent {
		t.Errorf("another address: got %d, want 204", a.status)
	}
	addr = startServer(t, Config{SocketIO: accept, Service: limitedService(func() time.Time { return now })}, nil)
	if n := refusedAfter(addr, func(int) string { return "203.0.113.9" }); n != ratelimit.Upgrades[0].Max {
		t.Errorf("without a trusted proxy, one address was refused after %d attempts, want %d", n, ratelimit.Upgrades[0].Max)
	}
	if a := upgrade(addr, "203.0.113.11"); a.status != http.StatusNoContent {
		t.Errorf("without a trusted proxy, another address: got %d, want 204", a.status)
	}
}

func TestHelpSearchIsLimited(t *testing.T) {
	now := time.Now()
	addr := startServer(t, Config{Service: limitedService(func() time.Time { return now })}, nil)
	for range 300 {
		if a := call(t, addr, "GET", "/help/search", ""); a.status != 200 {
			t.Fatalf("within the limit: got %d, want 200", a.status)
		}
	}
	for path, want := range map[string]int{"/help/search?q=ban": 429, "/help": 200} {
		if a := call(t, addr, "GET", path, ""); a.status != want {
			t.Errorf("%s: got %d, want %d", path, a.status, want)
		}
	}
}
