package httpapi

import (
	"net/http"
	"net/netip"
	"strings"
	"testing"
)

func TestProxyWarning(t *testing.T) {
	const user, cdn, local, site = "203.0.113.7", "198.51.100.1", "127.0.0.1", "https://chat.example.com"
	const forwarded, byCDN = "X-Forwarded-For=", " CF-Connecting-IP="
	for _, row := range []struct{ seen, origin, headers, want string }{
		{user, site, "", ""},
		{local, "http://localhost:3000", "", ""},
		{user, site, forwarded + user, ""},
		{user, site, forwarded + "unknown," + user + ":4711", ""},
		{user, site, forwarded + user + "," + cdn + " X-Real-IP=" + cdn, ""},
		{user, site, forwarded + "10.0.0.8," + user + byCDN + user, ""},
		{local, site, forwarded + user, "UNTRUSTED " + user},
		{cdn, site, forwarded + user + "," + cdn, "UNTRUSTED " + user},
		{cdn, site, forwarded + cdn + byCDN + user, "NOT_FORWARDING " + user},
		{local, site, "X-Real-IP=" + user, "NOT_FORWARDING " + user},
		{cdn, site, "Via=cache " + forwarded + "<b>", "NOT_FORWARDING "},
		{local, site, "", "NOT_FORWARDING "},
	} {
		h, got := http.Header{}, ""
		for header := range strings.FieldsSeq(row.headers) {
			name, value, _ := strings.Cut(header, "=")
			h.Set(name, value)
		}
		if w := proxyWarning(h, netip.MustParseAddr(row.seen), row.origin); w != nil {
			got = w.Cause + " " + w.ReportedAddress
		}
		if got != row.want {
			t.Errorf("%+v: got %q", row, got)
		}
	}
}
