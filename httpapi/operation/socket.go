package operation

import (
	"context"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// loginTimeout limits a login operation of a socket. It is longer than every deadline of the dispatcher.
const loginTimeout = 65 * time.Second

// Start begins an operation that a socket has requested. It does not block, and passes the result to onDone. If it
// returns a function, the caller must run it. Only errors of type *protocol.Error may be shown to the client.
func (s *Service) Start(op *protocol.Operation, caller protocol.Caller, in protocol.Input, onDone func(any, error)) (waitAndSend func()) {
	handler := s.cfg.Logins.Handler(op)
	if handler == nil && !ratelimit.AppliesToSockets(op.Rate) {
		return s.cfg.Start(op, caller, in, onDone)
	}
	c := newSocketCall(op, caller, in)
	if handler != nil {
		c.RequestID = protocol.NewID[protocol.AnyID]().String()
		go func() { onDone(s.runLogin(c, op, handler)) }()
		return nil
	}
	return func() { // counting may wait for Redis and Postgres
		if _, err := s.Count(context.Background(), c, op.Rate); err != nil {
			onDone(nil, err)
		} else if waitAndSend := s.cfg.Start(op, c.Caller, c.Input, s.finishBefore(c, onDone)); waitAndSend != nil {
			waitAndSend()
		}
	}
}

// finishBefore adds Finish to a callback, which must not block.
func (s *Service) finishBefore(c *Call, onDone func(any, error)) func(any, error) {
	if c.attempt == nil {
		return onDone
	}
	return func(reply any, err error) {
		go func() {
			defer onDone(reply, err)
			defer panics.Log(nil, "finish an attempt")
			ctx, cancel := context.WithTimeout(context.Background(), loginTimeout)
			defer cancel()
			s.Finish(ctx, c, err)
		}()
	}
}

// newSocketCall makes a call that looks like the same call over REST.
func newSocketCall(op *protocol.Operation, caller protocol.Caller, in protocol.Input) *Call {
	if op.Public { // the call is anonymous: forget the user, and keep only what describes the connection
		caller = protocol.Caller{Conn: caller.Conn, Address: caller.Address, Forwarded: caller.Forwarded, Agent: caller.Agent}
	}
	c := &Call{Name: op.Name, Caller: caller, Input: in, TokensInBody: true} // sockets have no cookies
	c.Input.Path = pathParameters(c, op)
	return c
}

// runLogin runs a login operation for a socket.
func (s *Service) runLogin(c *Call, op *protocol.Operation, handler login.Handler) (reply any, err error) {
	defer panics.Recover(&err)
	defer func() {
		if err != nil && persistence.IsUnreachable(err) {
			err = protocol.ErrUnavailable
		}
	}()
	// Not canceled when the client disconnects: the operation may have changed something already.
	ctx, cancel := context.WithTimeout(context.Background(), loginTimeout)
	defer cancel()
	if _, err := s.Count(ctx, c, op.Rate); err != nil {
		return nil, err
	}
	result, err := c.RunLogin(ctx, handler)
	s.Finish(ctx, c, err)
	if err != nil {
		return nil, err
	}
	if result.EndOldSession != nil { // package connection closes the calling socket only after it has sent the reply
		result.EndOldSession()
	}
	return result.Body, nil
}

// pathParameters returns the parameters in the path of the operation's REST route, taken from the fields of the body.
func pathParameters(c *Call, op *protocol.Operation) map[string]string {
	parameters := map[string]string{}
	for name, value := range c.Input.BodyFields() {
		if text, ok := value.(string); ok && strings.Contains(op.Path, "{"+name+"}") {
			parameters[name] = text
		}
	}
	return parameters
}
