package httpapi

import (
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

// reach is how far away the sender of a request can be.
type reach int

const (
	reachLoopback reach = iota // on this machine
	reachPrivate               // in a private network
	reachPublic                // anywhere
)

// privateDomains are the domains that no public DNS server resolves.
var privateDomains = []string{".local", ".localdomain", ".lan", ".home", ".home.arpa", ".internal"}

// reachOf returns the widest reach of all addresses and host names in a request. The host name counts because a public
// site can make a browser in a private network send requests there (DNS rebinding). The headers of proxies count whether
// or not the proxy is trusted: a forged one can only widen the result.
func reachOf(r *http.Request) reach {
	widest := max(reachOfAddress(parseAddrPort(r.RemoteAddr)), reachOfHost(r.Host))
	items := func(header string) []string { return splitList(strings.Join(r.Header.Values(header), ",")) }
	for _, address := range slices.Concat(items("X-Forwarded-For"), items("X-Real-Ip")) {
		widest = max(widest, reachOfAddress(parseForwarded(address)))
	}
	for _, host := range items("X-Forwarded-Host") {
		widest = max(widest, reachOfHost(host))
	}
	if r.Header["Forwarded"] != nil && r.Header["X-Forwarded-For"] == nil { // a proxy whose header this server does not read
		return reachPublic
	}
	return widest
}

// isProxied reports whether a request shows any sign of a proxy. With a bare proxy_pass, the only sign of nginx may be
// HTTP/1.0, which no browser uses.
func isProxied(r *http.Request) bool {
	has := func(header string) bool { return r.Header[header] != nil }
	headers := []string{"Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-Ip"}
	return !r.ProtoAtLeast(1, 1) || slices.ContainsFunc(headers, has)
}

func reachOfAddress(a netip.Addr) reach {
	switch {
	case a.IsLoopback():
		return reachLoopback
	case a.IsPrivate(), a.IsLinkLocalUnicast():
		return reachPrivate
	}
	return reachPublic
}

// reachOfHost returns the reach of a host with or without a port.
func reachOfHost(hostPort string) reach {
	host := strings.TrimSuffix(strings.ToLower((&url.URL{Host: hostPort}).Hostname()), ".")
	if a, err := netip.ParseAddr(host); err == nil {
		if a.IsUnspecified() { // programs that connect to 0.0.0.0 reach their own machine
			return reachLoopback
		}
		return reachOfAddress(a.Unmap())
	}
	isIn := func(domain string) bool { return strings.HasSuffix(host, domain) }
	switch {
	case host == "localhost", isIn(".localhost"):
		return reachLoopback
	case host != "" && !strings.Contains(host, "."), slices.ContainsFunc(privateDomains, isIn):
		return reachPrivate
	}
	return reachPublic
}
