package httpapi

import (
	"errors"
	"net/http"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/protocol"
)

// loginHandler returns the HTTP handler of a login operation. The handler sets the tokens as cookies.
func (s *Server) loginHandler(op *protocol.Operation, run login.Handler) handler {
	return func(x *exchange) error {
		if op.Name == protocol.SessionLogout.Name {
			if err := s.authenticateLogout(x); err != nil {
				return err
			}
		}
		reply, err := x.RunLogin(x.r.Context(), run)
		if err != nil {
			return err
		}
		hasEndedSessions := reply.EndOldSession != nil
		if hasEndedSessions {
			// Close the sockets of these sessions only after the response was sent, because the client may need the
			// new tokens in it to reconnect. With defer, they are closed even if writing the response fails.
			defer reply.EndOldSession()
		}
		s.setTokenCookies(x, reply)
		if err := writeReply(x.w, x.r, op.SuccessStatus(), reply.Body); err != nil {
			return err
		}
		if hasEndedSessions { // send the response now, before the deferred call
			_ = http.NewResponseController(x.w).Flush() // if it fails, the client has disconnected
		}
		return nil
	}
}

// setTokenCookies sets the cookies for new tokens, and deletes cookies that are no longer valid.
//
// The access token has SameSite=Lax, so that links from other sites work, for example to a file. The refresh token has
// SameSite=Strict: browsers never send it with a request that comes from another site.
func (s *Server) setTokenCookies(x *exchange, reply *login.Reply) {
	if x.Device.HasNoCookies {
		return
	}
	if reply.AccessToken != "" {
		s.setCookies(x, accessCookie, reply.AccessToken, protocol.AccessTokenLifetime, "Lax")
		s.setCookies(x, refreshCookie, reply.RefreshToken, protocol.RefreshLifetime, "Strict")
	}
	if reply.ClearRefresh {
		s.clearCookies(x.w.Header(), refreshCookie)
	}
	if reply.ClearAccess {
		s.clearCookies(x.w.Header(), accessCookie)
	}
}

// authenticateLogout adds the user to x.Caller, which already has the client's address. It accepts expired access
// tokens too, so that users can log out of a client that they have not used for some time.
func (s *Server) authenticateLogout(x *exchange) error {
	caller, err := s.authenticate(x, s.accessTokens(x.r))
	// An expired token yields exactly ErrUnauthorized. Compare with ==, because errors.Is would also match the errors
	// for revoked tokens and banned users, who must still be refused.
	if clientErr, _ := errors.AsType[*protocol.Error](err); clientErr == protocol.ErrUnauthorized {
		caller, err = s.callerOfExpiredToken(x.r)
	}
	x.Caller.UserID, x.Caller.Session, x.Caller.Token, x.Caller.Bot = caller.UserID, caller.Session, caller.Token, caller.Bot
	x.Caller.UsesFlags = caller.UsesFlags
	return err
}

// callerOfExpiredToken returns the caller that the request's access token names, even if the token has expired. The
// cookies may hold several tokens. The first one with a valid signature counts.
func (s *Server) callerOfExpiredToken(r *http.Request) (protocol.Caller, error) {
	for _, token := range s.accessTokens(r) {
		if caller, _, err := s.cfg.Auth.ReadAccess(token); err == nil {
			return caller, nil
		}
	}
	return protocol.Caller{}, protocol.ErrUnauthorized
}

// isDesktopClient reports whether a User-Agent is that of the existing desktop client. This client has no cookies, so
// it sends and receives refresh tokens in bodies.
func isDesktopClient(agent string) bool { return strings.Contains(agent, "Electron") }
