package push

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"syscall"
	"time"
)

// Limits of one request to a push service.
const (
	requestTimeout  = 5 * time.Second // from the start of the connection to the end of the response
	maxHeaderBytes  = 16 << 10        // of the response
	maxConnsPerHost = 16
)

var errNotPublic = errors.New("not an address of the public internet")

// nonPublicNetworks are special-purpose ranges, such as carrier-grade NAT, that netip.Addr.IsPrivate does not cover.
var nonPublicNetworks = parsePrefixes(
	"0.0.0.0/8", "100.64.0.0/10", "192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24", "198.18.0.0/15", "198.51.100.0/24",
	"203.0.113.0/24", "240.0.0.0/4",
	"::/96", "64:ff9b::/96", "64:ff9b:1::/48", "100::/64", "2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20",
	"5f00::/16", "fec0::/10",
)

func parsePrefixes(texts ...string) (list []netip.Prefix) {
	for _, t := range texts {
		list = append(list, netip.MustParsePrefix(t))
	}
	return list
}

func isPublic(a netip.Addr) bool {
	a = a.Unmap().WithZone("") // without "::ffff:" and "%eth0"
	if !a.IsGlobalUnicast() || a.IsPrivate() {
		return false
	}
	return !slices.ContainsFunc(nonPublicNetworks, func(p netip.Prefix) bool { return p.Contains(a) })
}

// newClient returns a client without proxy or redirects. It refuses private addresses unless allowPrivate is set.
func newClient(allowPrivate bool) *http.Client {
	dialer := &net.Dialer{}
	if !allowPrivate {
		// Runs before each connection, after the name was resolved.
		dialer.Control = func(_, address string, _ syscall.RawConn) error {
			target, err := netip.ParseAddrPort(address)
			if err != nil || !isPublic(target.Addr()) {
				return fmt.Errorf("dial %s: %w", address, errNotPublic)
			}
			return nil
		}
	}
	return &http.Client{
		Transport: &http.Transport{
			DialContext: dialer.DialContext, ForceAttemptHTTP2: true, MaxConnsPerHost: maxConnsPerHost,
			MaxResponseHeaderBytes: maxHeaderBytes, IdleConnTimeout: 90 * time.Second,
		},
		Timeout:       requestTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}
