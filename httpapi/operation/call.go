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

	attempt       *ratelimit.Attempt // nil unless the call is refundable
	isInvited     bool               // a registration with a code that not everyone can get
	hasRegistered bool               // see login.Reply
}

// LoginRequest returns the call in the form that a login.Handler takes.
func (c *Call) LoginRequest() *login.Request {
	return &login.Request{
		Operation: c.Name, ID: c.RequestID, Caller: c.Caller, Input: c.Input, Cookies: c.Cookies, TokensInBody: c.TokensInBody,
		Device: c.Device,
	}
}

// RunLogin passes the call to the handler of a login operation.
func (c *Call) RunLogin(ctx context.Context, handler login.Handler) (*login.Reply, error) {
	reply, err := handler(ctx, c.LoginRequest())
	c.hasRegistered = err == nil && reply.HasRegistered
	return reply, err
}

// Perform passes a call to the dispatcher, which validates the input and asks the actor that owns the data.
func (s *Service) Perform(ctx context.Context, c *Call, op *protocol.Operation) (any, error) {
	return s.cfg.Do(protocol.WithRequestID(ctx, c.RequestID), op, c.Caller, c.Input)
}

// Count counts a call against the rate limits of a class, and returns a *ratelimit.Error if it exceeds one. Calls are
// counted per user, and those of anonymous callers per network. Commands that the operator runs on the server's machine
// (Caller.Operator) have no limits. Pass the result of an anonymous call to Finish.
func (s *Service) Count(ctx context.Context, c *Call, class protocol.RateClass) (ratelimit.Usage, error) {
	limits := ratelimit.ByClass[class]
	if s.cfg.Limiter == nil || limits == nil || c.Caller.Operator {
		return ratelimit.Usage{}, nil
	}
	if c.Caller.Bot && class == protocol.RateDefault {
		limits = ratelimit.Bots
	}
	if c.Caller.Anonymous() {
		return s.countAnonymous(ctx, c, limits)
	}
	if class == protocol.RateCapture { // more accounts must not allow more captures of clips, nor must the second operation
		return s.cfg.Limiter.HitFrom(ctx, protocol.ReplayCapture.Name, ratelimit.SourceOf(c.Caller), limits)
	}
	return s.cfg.Limiter.Hit(ctx, c.Name+"|"+c.Caller.UserID.String(), limits)
}
