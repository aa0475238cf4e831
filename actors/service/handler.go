package service

import (
	"context"
	"encoding/json"
	"reflect"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// command is a protocol.Command with a request of type Req, together with the context of the request.
type command[Req any] struct {
	context.Context
	*protocol.Command[Req]
}

// anyCommand is a command whose type of request is not known.
type anyCommand struct {
	context.Context
	protocol.AnyCommand
}

// registrations add the handlers of all features to the dispatcher of a Service. Only init functions change the list.
var registrations []registration

type registration struct {
	op    *protocol.Operation
	stage stage
	addTo func(*Service)
}

// stage says when a handler runs.
type stage uint8

const (
	stageEdge stage = iota
	stageBeforeActor
	stageAfterActor
)

// atEdge registers the handler of an operation that has no actor. It runs only if the request is valid and the caller
// has the permission in the operation's row.
//
//go:noinline
func atEdge[Req, Rep any](op *protocol.Op[Req, Rep], f func(*Service, command[Req]) (Rep, error)) {
	registrations = append(registrations, registration{&op.Operation, stageEdge, func(s *Service) {
		s.dispatcher.Handle(&op.Operation, func(ctx context.Context, cmd, _ any) (any, error) {
			return toReply(f(s, command[Req]{ctx, cmd.(*protocol.Command[Req])}))
		})
	}})
}

// beforeActor registers a handler that changes or refuses a command before its actor gets it. The actor has not checked
// the permission yet, and the request may be invalid (c.Invalid).
//
//go:noinline
func beforeActor[Req, Rep any](op *protocol.Op[Req, Rep], f func(*Service, command[Req]) error) {
	registrations = append(registrations, registration{&op.Operation, stageBeforeActor, func(s *Service) {
		s.dispatcher.BeforeActor(&op.Operation, func(ctx context.Context, cmd any) error {
			return f(s, command[Req]{ctx, cmd.(*protocol.Command[Req])})
		})
	}})
}

// afterActor registers a handler that turns an actor's reply (Rep, often a grant) into the reply for the caller (Final).
//
//go:noinline
func afterActor[Req, Rep, Final any](op *protocol.Op[Req, Rep], f func(*Service, command[Req], *Rep) (Final, error)) {
	afterActorUntyped(op, func(s *Service, c anyCommand, actorReply any) (any, error) {
		typedReply, err := cluster.ReplyAs[Rep](actorReply, nil) // nil: the actor returned no error
		if err != nil {
			return nil, err
		}
		return toReply(f(s, command[Req]{c.Context, c.AnyCommand.(*protocol.Command[Req])}, typedReply))
	})
}

// afterActorUntyped is afterActor for a handler that serves several types of requests or replies. f must return its
// result in the form of toReply.
//
//go:noinline
func afterActorUntyped[Req, Rep any](op *protocol.Op[Req, Rep], f func(*Service, anyCommand, any) (any, error)) {
	registrations = append(registrations, registration{&op.Operation, stageAfterActor, func(s *Service) {
		s.dispatcher.Handle(&op.Operation, func(ctx context.Context, cmd, actorReply any) (any, error) {
			return f(s, anyCommand{ctx, cmd.(protocol.AnyCommand)}, actorReply)
		})
	}})
}

// toReply converts the result of a function into what Dispatcher.Do returns: nil, encoded JSON or a pointer. A nil
// slice becomes an empty slice, because clients expect [] and not null.
func toReply[T any](v T, err error) (any, error) {
	if err != nil {
		return nil, err
	}
	switch result := reflect.ValueOf(&v).Elem(); result.Kind() { // through a pointer, so that result.Set can change v
	case reflect.Pointer, reflect.Interface:
		if result.IsNil() {
			return nil, nil // not v: an interface that holds a nil pointer does not equal nil
		}
		return v, nil
	case reflect.Slice:
		if encoded, ok := any(v).(json.RawMessage); ok {
			return encoded, nil
		}
		if result.IsNil() {
			result.Set(reflect.MakeSlice(result.Type(), 0, 0))
		}
	default: // other values, such as structs, need no change
	}
	return &v, nil
}
