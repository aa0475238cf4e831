package httpapi

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

var errCrossOrigin = protocol.Forbidden(protocol.ReasonOriginNotAllowed, "Origin is not allowed. If it is this server's own address, "+
	"the operator must set --public-url; for a client at another address, --cors-origin")

// opaqueOrigin is the Origin of sandboxed frames and of pages that hide their address, so any site can send it.
const opaqueOrigin = "null"

// trustsOrigin reports whether the page that sent a request is a client that the operator serves elsewhere.
func (s *Server) trustsOrigin(r *http.Request) bool {
	origin := r.Header.Get("Origin")
	return origin != "" && s.origins[origin]
}

// checkCrossOrigin refuses a request with which a foreign page would change something by the user's cookies, or set new
// ones (cross-site request forgery). SameSite is not enough: it lets other ports and subdomains send cookies, and lets
// any site log the browser in.
func (s *Server) checkCrossOrigin(r *http.Request) error {
	if s.crossOrigin.Check(r) == nil || bearerToken(r) != "" || isFromApp(r) { // browsers add these headers to no request by themselves
		return nil
	}
	route, _ := s.router.find(r.Method, r.URL.EscapedPath())
	if usesCookies := route != nil && (route.isLogin || !route.public); !usesCookies {
		return nil
	}
	origin := r.Header.Get("Origin")
	switch {
	case origin != opaqueOrigin && s.trustsOrigin(r):
		return nil
	case r.Header.Get("Sec-Fetch-Site") == "" && origin == s.origin(r): // plain HTTP, and a proxy has replaced the Host
		return nil
	case isDesktopClient(r.UserAgent()) && !strings.HasPrefix(origin, "http"): // its page is a file
		return nil
	}
	s.warnOfOrigin(r)
	return errCrossOrigin
}

// warnOfOrigin explains refused origins to the operator, at most once a minute. A browser tells the page nothing about a
// refused websocket, so users only see that the server doesn't answer.
func (s *Server) warnOfOrigin(r *http.Request) {
	s.originWarnings.Do(func() {
		s.log.Warn("a page of another origin was refused; if it is this server's own, set --public-url or make the proxy "+
			"pass on the Host header; for a client at another address, set --cors-origin",
			"origin", fmt.Sprintf("%.200s", r.Header.Get("Origin")), "host", fmt.Sprintf("%.200s", r.Host))
	})
}
