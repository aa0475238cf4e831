package httpapi

import (
	"bytes"
	"context"
	"encoding/json"
	"net/netip"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// HandlesSocketCall reports whether socket clients must call an operation through Call. This is true for login
// operations. It is also true for operations with strict rate limits, such as registration: those limits apply to
// sockets too, and Call enforces them. It is false for RESTOnly operations, which sockets cannot call at all.
func (s *Server) HandlesSocketCall(op *protocol.Operation) bool {
	route := s.routesByName[op.Name]
	hasStrictLimits := !appliesOnlyToREST(op.Rate) // ordinary limits apply only to REST, because sockets have their own
	return route != nil && !op.RESTOnly && (route.login != nil || hasStrictLimits)
}

// Call performs an operation for which HandlesSocketCall is true. It returns the reply as JSON, or nil if the reply is
// empty. The path parameters of the REST route must be fields of body. Only errors of type *protocol.Error may be shown
// to the client.
func (s *Server) Call(
	ctx context.Context, op *protocol.Operation, caller protocol.Caller, body json.RawMessage,
) (any, error) {
	route := s.routesByName[op.Name]
	if op.Public { // as over REST, the call is anonymous: forget the user, and keep only what describes the connection
		caller = protocol.Caller{Conn: caller.Conn, Address: caller.Address, Agent: caller.Agent}
	}
	c := &operationCall{
		requestID: newRequestID(), route: route, params: pathParams(route, body), body: body, caller: caller,
		tokensInBody: true, // sockets have no cookies
	}
	c.address, _ = netip.ParseAddr(caller.Address) // the zero value if unknown
	routeLimits, verdict := s.countCall(ctx, c)    // counts the call against the rate limits of its route
	if err := verdict.errorIfRefused(routeLimits); err != nil {
		return nil, err
	}
	reply, err := s.performForSocket(ctx, c, op)
	switch {
	case err != nil && persistence.IsUnreachable(err):
		return nil, protocol.ErrUnavailable
	case err != nil:
		return nil, err
	case reply == nil:
		return nil, nil
	}
	encoded, err := encodeReply(&bytes.Buffer{}, reply)
	if err != nil || len(encoded) == 0 {
		return nil, err
	}
	return json.RawMessage(encoded), nil
}

// performForSocket runs a login operation or an ordinary one, and returns its reply.
func (s *Server) performForSocket(ctx context.Context, c *operationCall, op *protocol.Operation) (any, error) {
	if c.route.login == nil {
		return s.perform(ctx, c, op)
	}
	reply, err := c.route.login(ctx, c)
	if err != nil {
		return nil, err
	}
	// If the operation has ended sessions, close their sockets. The client still gets the reply, because package
	// connection closes the calling socket only after it has sent the reply.
	if reply.ended != nil {
		s.publishSessionEnd(ctx, c, c.caller.UserID, *reply.ended)
	}
	return reply.body, nil
}

// pathParams returns the path parameters of a route from the fields of a body.
func pathParams(r *route, body json.RawMessage) map[string]string {
	if len(r.params) == 0 {
		return nil
	}
	fields := bodyFields(body)
	params := map[string]string{}
	for _, name := range r.params {
		if v, ok := fields[name].(string); ok {
			params[name] = v
		}
	}
	return params
}
