package operation

import (
	"context"

	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

// Call is one call of an operation, either from an HTTP request or from a socket.
type Call struct {
	Name      string // of the operation, or of another HTTP route
	RequestID string // for logs
	Caller    protocol.Caller
	Input     protocol.Input

	Cookies login.Cookies // only for login operations over HTTP
	// TokensInBody means that the client has no cookies, so it sends and receives its refresh token in the body.
	TokensInBody bool
	Device       login.Device // only for login operations over HTTP
}

// LoginRequest returns the call in the form that a login.Handler takes.
func (c *Call) LoginRequest() *login.Request {
	return &login.Request{
		Operation: c.Name, ID: c.RequestID, Caller: c.Caller, Input: c.Input, Cookies: c.Cookies, TokensInBody: c.TokensInBody,
		Device: c.Device,
	}
}

// Perform passes a call to the dispatcher, which validates the input and asks the actor that owns the data.
func (s *Service) Perform(ctx context.Context, c *Call, op *protocol.Operation) (any, error) {
	return s.cfg.Do(protocol.WithRequestID(ctx, c.RequestID), op, c.Caller, c.Input)
}

// Count counts a call against the rate limits of a class, and returns a *ratelimit.Error if it exceeds one. Calls are
// counted per user, and those of anonymous callers per network. Commands that the operator runs on the server's machine
// (Caller.Operator) have no limits.
func (s *Service) Count(ctx context.Context, c *Call, class protocol.RateClass) (ratelimit.Usage, error) {
	limits := ratelimit.ByClass[class]
	if s.cfg.Limiter == nil || limits == nil || c.Caller.Operator {
		return ratelimit.Usage{}, nil
	}
	if c.Caller.Bot && class == protocol.RateDefault {
		limits = ratelimit.Bots
	}
	var client string                                          // whose calls are counted together
	if c.Caller.Anonymous() || class == protocol.RateCapture { // more accounts must not allow more captures of clips
		client = c.Caller.Network()
	} else {
		client = c.Caller.UserID.String()
	}
	if c.Name == protocol.SessionRefresh.Name {
		// The caller of a refresh is anonymous, but a valid refresh token names the user. Count per network and user,
		// because everybody in an office shares one network and might refresh at once.
		if user := s.cfg.Logins.RefreshingUser(c.LoginRequest()); user != "" {
			client, limits = client+"|"+user, ratelimit.Refreshes
		}
	}
	return s.cfg.Limiter.Hit(ctx, c.Name+"|"+client, limits)
}
