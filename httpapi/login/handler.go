package login

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// registered makes the handlers of a Service, by the name of the operation. Only init functions change it.
var registered = map[string]func(*Service) Handler{}

// register adds the handler of a login operation. It runs only for requests that the operation's row allows.
func register[Req, Rep any](op *protocol.Op[Req, Rep], handle func(*Service, context.Context, *Request, *Req) (*Reply, error)) {
	registered[op.Name] = func(s *Service) Handler {
		return func(ctx context.Context, r *Request) (*Reply, error) {
			var reply *Reply
			run := func(ctx context.Context, command any) (err error) {
				reply, err = handle(s, ctx, r, &command.(*protocol.Command[Req]).Req)
				return err
			}
			err := s.cfg.DoWith(protocol.WithRequestID(ctx, r.ID), &op.Operation, r.Caller, r.Input, run)
			return reply, err
		}
	}
}

// replyWith turns the results of a function into those of a Handler that sets no cookies.
func replyWith[T any](body T, err error) (*Reply, error) {
	if err != nil {
		return nil, err
	}
	return &Reply{Body: body}, nil
}

// successUnless is replyWith for an operation that replies with protocol.Success.
func successUnless(err error) (*Reply, error) { return replyWith(protocol.Success{Success: true}, err) }

func (s *Service) now() protocol.Instant { return protocol.InstantOf(s.cfg.Now()) }
