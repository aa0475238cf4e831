package httpapi

import (
	"net/http"
	"strconv"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
)

func TestOnlyAnUntrustedLocalProxyDividesLimits(t *testing.T) {
	for _, c := range []struct{ trust, peer, header, address, forwarded string }{
		{"", "127.0.0.1:1", "192.0.2.7", "127.0.0.1", "192.0.2.7"},
		{"", "127.0.0.1:1", "198.51.100.1, 192.0.2.7", "127.0.0.1", "192.0.2.7"},
		{"", "127.0.0.1:1", "192.0.2.7, 127.0.0.1", "127.0.0.1", "192.0.2.7"},
		{"", "[::1]:1", "2001:db8::5", "::1", "2001:db8::"},
		{"", "127.0.0.1:1", "unknown", "127.0.0.1", ""},
		{"", "10.0.0.1:1", "192.0.2.7", "10.0.0.1", ""},
		{"", "203.0.113.7:1", "192.0.2.7", "203.0.113.7", ""},
		{"loopback", "127.0.0.1:1", "192.0.2.7", "192.0.2.7", ""},
	} {
		trust, _ := ParseTrustProxy(c.trust)
		r := &http.Request{RemoteAddr: c.peer, Header: http.Header{"X-Forwarded-For": {c.header}}}
		address, forwarded := New(Config{TrustProxy: trust}).clientAddress(r)
		if address.String() != c.address || forwarded != c.forwarded {
			t.Errorf("%+v: got %s and %q", c, address, forwarded)
		}
	}
}

func TestOpenSocketsOfForwardedNetworks(t *testing.T) {
	counts := newSocketCounts(Config{Service: limitedService(time.Now), SocketsPerAddress: 1})
	from := func(i int) ratelimit.Source {
		return ratelimit.Source{Network: "127.0.0.1", Forwarded: strconv.Itoa(i)}
	}
	var releases []func()
	for i := range ratelimit.ProxyFactor {
		wasFull := counts.isFull(from(i))
		releases = append(releases, counts.add(from(i)))
		if wasFull || !counts.isFull(from(i)) {
			t.Fatalf("network %d has no limit of its own", i)
		}
	}
	if !counts.isFull(from(-1)) || counts.isFull(ratelimit.Source{Network: "127.0.0.1"}) {
		t.Error("the shared limit must stop forwarded networks, and only those")
	}
	for _, release := range releases {
		release()
	}
	if len(counts.open)+len(counts.shared) > 0 {
		t.Errorf("closed sockets have left %v and %v", counts.open, counts.shared)
	}
}
