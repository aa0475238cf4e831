package httpapi

import (
	"cmp"
	"net/http"
	"net/netip"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// proxyWarning returns nil unless client, the address that the server sees, looks like a proxy's. origin is where the
// client has reached the server. Clients can forge all these headers, so the result is only advice for the sender.
func proxyWarning(h http.Header, client netip.Addr, origin string) *protocol.ProxyWarning {
	var forwarded []netip.Addr
	for _, item := range splitList(strings.Join(h.Values("X-Forwarded-For"), ",")) {
		forwarded = append(forwarded, parseForwarded(item))
	}
	// The outermost proxy knows best: a CDN, then whichever has begun X-Forwarded-For.
	reported := cmp.Or(parseForwarded(addressFromCDN(h)), cmp.Or(forwarded...), parseForwarded(h.Get("X-Real-Ip")))
	_, host, _ := strings.Cut(origin, "://")
	hasProxy := cmp.Or(h.Get("Forwarded"), h.Get("Via"), h.Get("X-Forwarded-Proto"), h.Get("X-Forwarded-Host")) != "" ||
		client.IsLoopback() && reachOfHost(host) != reachLoopback
	switch {
	case !reported.IsValid() && hasProxy:
		return &protocol.ProxyWarning{Cause: protocol.ProxyNotForwarding}
	case !reported.IsValid(), reported == client:
		return nil
	case slices.Contains(forwarded, reported):
		return &protocol.ProxyWarning{Cause: protocol.ProxyUntrusted, ReportedAddress: reported.String()}
	}
	return &protocol.ProxyWarning{Cause: protocol.ProxyNotForwarding, ReportedAddress: reported.String()}
}

func addressFromCDN(h http.Header) string {
	return cmp.Or(h.Get("Cf-Connecting-Ip"), h.Get("True-Client-Ip"), h.Get("Fastly-Client-Ip"))
}

// usesCDN reports whether a request says that it has passed through a CDN. CDN-Loop is from RFC 8586.
func usesCDN(h http.Header) bool {
	return cmp.Or(addressFromCDN(h), h.Get("Cdn-Loop"), h.Get("X-Amz-Cf-Id")) != ""
}
