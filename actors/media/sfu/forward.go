package sfu

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// Forwarder returns a handler that forwards the signalling of browsers to the media server that has their room. So
// browsers need only the origin of this server. They send media directly to the UDP or TCP port of the media server.
//
// locate returns the API URL of the server that hosts the token's room, or ErrForbidden if the user has lost access.
// It may update the token's Blocked, so that an old token has no old permissions.
func (s *Server) Forwarder(locate func(context.Context, *Token) (string, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		token, err := s.Verify(requestToken(r))
		if err != nil || token.Room == "" || r.URL.Query().Has("publish") { // before 1.14, "publish" changes the identity
			http.Error(w, "invalid token", http.StatusUnauthorized)
			return
		}
		stopCounting := protocol.PeerOf(r.Context()).CountSocket() // counts toward the WebSocket limit of the address
		defer stopCounting()
		if err := checkJoin(r); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		signedBlocked := token.Blocked
		apiURL, locateErr := locate(r.Context(), &token)
		if protocol.HasCode(locateErr, protocol.CodeForbidden) {
			http.Error(w, "you may not be in this call", http.StatusForbidden)
			return
		}
		if locateErr == nil && token.Blocked != signedBlocked {
			r, locateErr = s.withToken(r, token)
		}
		target, parseErr := url.Parse(apiURL)
		if err := errors.Join(locateErr, parseErr); err != nil {
			s.log.Warn("a client can't join a call", "room", token.Room, "error", err)
			http.Error(w, "voice is not available", http.StatusServiceUnavailable)
			return
		}
		s.reverseProxy(target, token.Room).ServeHTTP(w, r)
	}
}

func (s *Server) reverseProxy(target *url.URL, room string) *httputil.ReverseProxy {
	return &httputil.ReverseProxy{
		Transport: internalTransport,
		Rewrite: func(p *httputil.ProxyRequest) {
			p.SetURL(target)
			p.SetXForwarded()
			p.Out.Header.Del("Cookie")                   // cookies are for this server only
			p.Out.Header.Del("Sec-WebSocket-Extensions") // limitedSignaling can't read compressed messages
			// A client can have Authorization removed by naming it in Connection. LiveKit would then use the query's unchecked token.
			if token := requestToken(p.In); token != "" {
				p.Out.Header.Set("Authorization", "Bearer "+token)
			}
		},
		ModifyResponse: func(res *http.Response) error {
			if conn, isUpgraded := res.Body.(io.ReadWriteCloser); isUpgraded {
				res.Body = newLimitedSignaling(res.Request.Context(), conn, s.log.With("room", room))
			}
			for name := range res.Header {
				if strings.HasPrefix(name, "Access-Control-") { // Rookery has already set its own CORS headers
					res.Header.Del(name)
				}
			}
			return nil
		},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, err error) {
			s.log.Debug("a client lost its connection to a call", "room", room, "error", err)
			w.WriteHeader(http.StatusBadGateway)
		},
	}
}

// requestToken returns the token from the header or the query. LiveKit accepts both.
func requestToken(r *http.Request) string {
	if bearer, ok := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer "); ok {
		return bearer
	}
	return r.URL.Query().Get("access_token")
}

// withToken returns a copy of a request with another token. LiveKit prefers the header to the query.
func (s *Server) withToken(r *http.Request, token Token) (*http.Request, error) {
	signed, err := s.Sign(token)
	r = r.Clone(r.Context())
	r.Header.Set("Authorization", "Bearer "+signed)
	return r, err
}
