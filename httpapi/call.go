package httpapi

import (
	"context"
	"encoding/json"
	"log/slog"
	"net/netip"

	"github.com/rookery-chat/rookery/protocol"
)

// operationCall is one call of an operation, either from an HTTP request or from a socket.
type operationCall struct {
	requestID string // for logs
	route     *route
	params    map[string]string // parameters of the path
	query     map[string]string
	body      json.RawMessage // nil: the client sent none
	address   netip.Addr      // of the client; the zero value if unknown
	caller    protocol.Caller

	tokenCookies tokenCookies // only for login operations over HTTP
	// tokensInBody means that the client has no cookies, so it sends and receives its refresh token in the body.
	tokensInBody bool
}

// tokenCookies are the tokens that a browser sent as cookies. There can be two of each kind, because each cookie is
// stored under two names (see Server.cookieNames).
type tokenCookies struct {
	access, refresh []string
}

// perform passes a call to Config.Do, which validates the input and asks the actor that owns the data.
func (s *Server) perform(ctx context.Context, c *operationCall, op *protocol.Operation) (any, error) {
	ctx = protocol.WithRequestID(ctx, c.requestID)
	return s.cfg.Do(ctx, op, c.caller, protocol.Input{Path: c.params, Query: c.query, Body: c.body})
}

// countCall counts a call against the rate limits of its route, and returns these limits, or nil if none apply. Calls
// are counted per user. They are counted per network if the caller is anonymous or the route is marked perNetwork.
// Commands that the operator runs on the server's machine (caller.Operator) have no limits.
func (s *Server) countCall(ctx context.Context, c *operationCall) (limits []Limit, result hitResult) {
	limits = c.route.limits
	if s.limiter == nil || limits == nil || c.caller.Operator {
		return nil, hitResult{refusedBy: notRefused}
	}
	client := protocol.NetworkOf(c.address) // whose calls are counted together
	switch {
	case !c.caller.Anonymous() && !c.route.perNetwork:
		client = c.caller.UserID.String()
	case c.route.name == protocol.SessionRefresh.Name:
		// The caller of a refresh is anonymous, but a valid refresh token names the user. Count per network and user,
		// because everybody in an office shares one network and might refresh at once.
		if user := s.refreshingUser(c); user != "" {
			client += "|" + user
			limits = refreshLimits // high, because every browser tab refreshes its token
		}
	}
	return limits, s.countHit(ctx, c.route.name+"|"+client, limits)
}

// logCall logs a problem that does not make the call fail.
func (s *Server) logCall(ctx context.Context, c *operationCall, level slog.Level, text string, err error) {
	s.log.LogAttrs(ctx, level, text, slog.Any("error", err), slog.String("operation", c.route.name),
		slog.String("user", userText(c.caller.UserID)), slog.String("request", c.requestID))
}
