package httpapi

import (
	"cmp"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

// TrustProxy determines which proxies are trusted to report the client's address in X-Forwarded-For. The zero
// value trusts none.
type TrustProxy struct {
	hops     int            // number of trusted proxies in front of this server; -1: any number
	networks []netip.Prefix // if not nil, proxies with these addresses are trusted, and hops does not matter
}

// namedNetworks are the names that the operator may use instead of addresses.
var namedNetworks = map[string][]string{
	"loopback":    {"127.0.0.1/8", "::1/128"},
	"linklocal":   {"169.254.0.0/16", "fe80::/10"},
	"uniquelocal": {"10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7"},
}

// ParseTrustProxy reads the value of --trust-proxy: a number of proxies, true, false, or a comma-separated list of
// addresses, networks and the names loopback, linklocal and uniquelocal.
func ParseTrustProxy(s string) (TrustProxy, error) {
	s = strings.TrimSpace(s)
	switch s {
	case "", "false":
		return TrustProxy{}, nil
	case "true":
		return TrustProxy{hops: -1}, nil
	}
	if n, err := strconv.Atoi(s); err == nil && n >= 0 {
		return TrustProxy{hops: n}, nil
	}
	networks, err := ParseNetworks(s)
	if err != nil {
		return TrustProxy{}, fmt.Errorf("trusted proxy %w", err)
	}
	return TrustProxy{networks: networks}, nil
}

// ParseNetworks reads a comma-separated list of addresses, networks and their names, which may be empty.
func ParseNetworks(s string) (networks []netip.Prefix, _ error) {
	if strings.TrimSpace(s) == "" {
		return nil, nil
	}
	for item := range strings.SplitSeq(s, ",") {
		item = strings.TrimSpace(item)
		list := namedNetworks[item]
		if list == nil {
			list = []string{item}
		}
		for _, text := range list {
			p, err := parseNetwork(text)
			if err != nil {
				return nil, fmt.Errorf("%q: %w", item, err)
			}
			networks = append(networks, p)
		}
	}
	return networks, nil
}

// parseNetwork parses a network, or an address as the network that contains only this address.
func parseNetwork(s string) (netip.Prefix, error) {
	if strings.Contains(s, "/") {
		p, err := netip.ParsePrefix(s)
		if p.Addr().Is4In6() && p.Bits() >= 96 { // as a dual-stack proxy logs it
			p = netip.PrefixFrom(p.Addr().Unmap(), p.Bits()-96)
		}
		return p.Masked(), err
	}
	a, err := netip.ParseAddr(s)
	if err != nil {
		return netip.Prefix{}, err
	}
	return netip.PrefixFrom(a.Unmap(), a.Unmap().BitLen()), nil
}

// Client returns the address of the client. Each proxy appends the address that connected to it to
// X-Forwarded-For, so Client reads the header from its end, as long as the proxies are trusted.
func (t TrustProxy) Client(r *http.Request) netip.Addr {
	addr := parseAddrPort(r.RemoteAddr)
	if t.TrustsNone() {
		return addr
	}
	forwarded := strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")
	slices.Reverse(forwarded) // the entry of the nearest proxy comes first
	for hop := 0; hop < len(forwarded) && t.trusts(addr, hop); hop++ {
		// addr is a trusted proxy, so believe its report of who connected to it: the client or another proxy.
		reported := parseForwarded(strings.TrimSpace(forwarded[hop]))
		if !reported.IsValid() {
			break
		}
		addr = reported
	}
	return addr
}

// TrustsNone reports whether X-Forwarded-For never determines the address of a client.
func (t TrustProxy) TrustsNone() bool { return t.hops == 0 && t.networks == nil }

// trusts reports whether the proxy with an address is trusted. hop is the number of proxies between it and this server.
func (t TrustProxy) trusts(a netip.Addr, hop int) bool {
	if t.networks == nil {
		return t.hops < 0 || hop < t.hops
	}
	return slices.ContainsFunc(t.networks, func(p netip.Prefix) bool { return p.Contains(a) })
}

// parseForwarded parses an address of X-Forwarded-For, to which some proxies append the port. It returns the
// zero value if the address is malformed.
func parseForwarded(s string) netip.Addr {
	if a := parseAddrPort(s); a.IsValid() {
		return a
	}
	a, _ := netip.ParseAddr(strings.Trim(s, "[]"))
	return a.Unmap().WithZone("")
}

// parseAddrPort returns the address of "address:port", or the zero value if the text is malformed.
func parseAddrPort(s string) netip.Addr {
	ap, err := netip.ParseAddrPort(s)
	if err != nil {
		return netip.Addr{}
	}
	return ap.Addr().Unmap().WithZone("")
}

// Origin returns the scheme and host at which the client reached this server, for example
// "https://chat.example.com". If the nearest proxy is trusted, its X-Forwarded headers override the scheme and host of
// the request. It returns "" if the host is malformed.
func (t TrustProxy) Origin(r *http.Request) string {
	scheme, host := "http", r.Host
	if r.TLS != nil {
		scheme = "https"
	}
	const nearestHop = 0
	if !t.TrustsNone() && t.trusts(parseAddrPort(r.RemoteAddr), nearestHop) {
		if proto := lastItem(r.Header.Values("X-Forwarded-Proto")); proto == "http" || proto == "https" {
			scheme = proto
		}
		if forwarded := lastItem(r.Header.Values("X-Forwarded-Host")); forwarded != "" {
			host = forwarded
		}
	}
	if host == "" || strings.ContainsAny(host, "/\\@?#\"<> ") {
		return ""
	}
	return scheme + "://" + host
}

// lastItem returns the last item of a comma-separated header. This is the item that the nearest proxy has added.
func lastItem(values []string) string {
	list := strings.Split(strings.Join(values, ","), ",")
	return strings.TrimSpace(list[len(list)-1])
}

// origin returns the scheme and host at which the client reached this server, from the first source that
// knows them: the configuration, the browser, or the request. It returns "" if none does.
func (s *Server) origin(r *http.Request) string {
	if s.cfg.PublicURL != "" {
		return s.cfg.PublicURL
	}
	if origin := sameOriginPage(r); origin != "" {
		return origin
	}
	origin := s.cfg.TrustProxy.Origin(r)
	if host, isHTTP := strings.CutPrefix(origin, "http://"); isHTTP && s.cfg.SecureCookies {
		return "https://" + host // secure cookies work only if a proxy serves HTTPS to browsers
	}
	return origin
}

// sameOriginPage returns the origin of the page that sent a request if the page is from this server, else "".
// Behind a proxy that terminates TLS or changes the Host header, only the browser knows this origin. Scripts cannot
// forge the headers that this function reads.
func sameOriginPage(r *http.Request) string {
	if r.Header.Get("Sec-Fetch-Site") != "same-origin" {
		return ""
	}
	u, err := url.Parse(cmp.Or(r.Header.Get("Origin"), r.Referer()))
	if err != nil || u.Host == "" || (u.Scheme != "http" && u.Scheme != "https") {
		return ""
	}
	return u.Scheme + "://" + u.Host
}

// localProxies finds the address that the outermost proxy on this machine reports.
var localProxies, _ = ParseTrustProxy("loopback")

// clientAddress returns the address of the client, and protocol.Caller.Forwarded. It logs a warning, once, if requests come
// through an untrusted proxy on another machine, because rate limits then treat all users as one client.
func (s *Server) clientAddress(r *http.Request) (_ netip.Addr, forwarded string) {
	a := s.cfg.TrustProxy.Client(r)
	switch {
	case !s.cfg.TrustProxy.TrustsNone() || r.Header["X-Forwarded-For"] == nil:
	case a.IsLoopback():
		if reported := localProxies.Client(r); reported != a {
			forwarded = protocol.NetworkOf(reported)
		}
	case a.IsPrivate():
		s.warnUntrustedProxy.Do(func() {
			s.log.Warn("requests come through a proxy that is not trusted, so rate limits count all its clients as one address; "+
				"set --trust-proxy", "proxy", a.String())
		})
	}
	return a, forwarded
}

// describeClient adds to a caller what the request says about the client.
func (x *exchange) describeClient(c protocol.Caller) protocol.Caller {
	c.Address, c.Forwarded, c.Agent = addressText(x.address), x.forwarded, x.r.UserAgent()
	return c
}

// source returns what limits per network count the request under.
func (x *exchange) source() ratelimit.Source {
	return ratelimit.Source{Network: protocol.NetworkOf(x.address), Forwarded: x.forwarded}
}
