package sfu

import (
	"context"
	"net"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

func parseIPs(list string) (ips []net.IP) {
	for text := range strings.FieldsSeq(list) {
		ips = append(ips, net.ParseIP(text))
	}
	return ips
}

func TestNameKeepsItsLastAddress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		name := newDNSName("home.test")
		for _, step := range []struct{ what, ip4, ip6, want string }{
			{"no answer at the start", "timeout", "", "<nil>"},
			{"the first answer", "203.0.113.5", "2001:db8::1", "203.0.113.5"},
			{"an answer only for IPv6", "timeout", "2001:db8::1", "203.0.113.5"},
			{"an unknown name", "", "", "203.0.113.5"},
			{"a filtered name", "0.0.0.0", "", "203.0.113.5"},
			{"a second address", "203.0.113.6 203.0.113.5", "", "203.0.113.5"},
			{"a new address", "203.0.113.6", "", "203.0.113.6"},
			{"no IPv4 anymore", "", "2001:db8::1", "2001:db8::1"},
		} {
			lookups := make(chan string, 10)
			name.lookUp = func(ctx context.Context, network, _ string) ([]net.IP, error) {
				answer := step.ip6
				if network == "ip4" {
					answer = step.ip4
					lookups <- answer
				}
				switch answer {
				case "timeout":
					<-ctx.Done()
					return nil, &net.DNSError{IsTimeout: true}
				case "":
					return nil, &net.DNSError{IsNotFound: true}
				}
				return parseIPs(answer), nil
			}
			for _, maxWait := range []time.Duration{joinLookupWait, joinLookupWait, time.Hour} {
				began := time.Now()
				got := name.resolve(t.Context(), maxWait).address()
				if got.String() != step.want || time.Since(began) > maxWait || len(lookups) != 1 {
					t.Errorf("%s: got %v after %v and %d lookups, want %s", step.what, got, time.Since(began), len(lookups), step.want)
				}
			}
			time.Sleep(lookupLifetime) // on the fake clock
		}
	})
}

func TestAddressWarnings(t *testing.T) {
	const public, other, private = "203.0.113.5", "203.0.113.6", "192.168.1.2"
	named, clustered := Config{MediaName: "home.test"}, Config{Lease: func() time.Duration { return 0 }}
	for name, row := range map[string]struct {
		cfg              Config
		media, url, want string
		failingFor       time.Duration
		usesCDN          bool
	}{
		"the same address":       {media: public, url: other + " " + public},
		"an old address":         {media: public, url: other, want: protocol.MediaAddressMismatch},
		"an old DNS record":      {cfg: named, media: public, url: other, want: protocol.MediaAddressMismatch},
		"a CDN":                  {media: public, url: other, usesCDN: true},
		"a load balancer":        {cfg: clustered, media: public, url: other},
		"another family":         {media: public, url: "2001:db8::1"},
		"no public URL":          {media: public},
		"split DNS for the URL":  {media: public, url: private},
		"split DNS for the name": {cfg: named, media: private, url: private, want: protocol.MediaAddressPrivate},
		"a server for the LAN":   {media: private, url: private},
		"a server in a VPN":      {media: private, url: "100.64.0.1"},
		"no public address":      {media: private, url: public, usesCDN: true, want: protocol.MediaAddressPrivate},
		"an unknown name":        {cfg: named, want: protocol.MediaAddressUnresolved},
		"a short DNS outage":     {cfg: named, media: public, failingFor: time.Minute},
		"a long DNS outage":      {cfg: named, media: public, failingFor: time.Hour, want: protocol.MediaAddressUnresolved},
	} {
		media := dnsAnswer{addresses: parseIPs(row.media), resolvedAt: time.Now().Add(-row.failingFor)}
		if row.failingFor > 0 {
			media.err = os.ErrDeadlineExceeded
		}
		if got := row.cfg.compareAddresses(media, parseIPs(row.url), row.usesCDN); got.Warning != row.want {
			t.Errorf("%s: got %+v, want the warning %q", name, got, row.want)
		}
	}
}
