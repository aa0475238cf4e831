package dispatch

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

// handler is a finisher or an edge operation. cmd is a *protocol.Command[Req]. Only finishers use actorReply.
type handler func(ctx context.Context, cmd, actorReply any) (any, error)

func addEdgeOperation[Req, Rep any](d *Dispatcher, op *protocol.Op[Req, Rep], f func(command[Req]) (Rep, error)) {
	d.handlers[op.Name] = func(ctx context.Context, cmd, _ any) (any, error) {
		return toReply(f(command[Req]{ctx, cmd.(*protocol.Command[Req])}))
	}
}

// addCallerOperation is addEdgeOperation for a function that needs only the id of the caller.
func addCallerOperation[Req, Rep any](d *Dispatcher, op *protocol.Op[Req, Rep], f func(context.Context, protocol.UserID) (Rep, error)) {
	addEdgeOperation(d, op, func(c command[Req]) (Rep, error) { return f(c, c.Caller.UserID) })
}

// addFinisher adds the function that turns an actor's reply (Rep, often a grant) into the reply for the caller (Final).
func addFinisher[Req, Rep, Final any](d *Dispatcher, op *protocol.Op[Req, Rep], f func(command[Req], *Rep) (Final, error)) {
	d.handlers[op.Name] = func(ctx context.Context, cmd, actorReply any) (any, error) {
		typedReply, err := cluster.ReplyAs[Rep](actorReply, nil) // nil: the actor returned no error
		if err != nil {
			return nil, err
		}
		return toReply(f(command[Req]{ctx, cmd.(*protocol.Command[Req])}, typedReply))
	}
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

// readPage returns the page of a list that follows the continuation token of a request. read gets the id in the token,
// or the zero id for the first page, which has no token. For a malformed token the page is empty.
func readPage[T any, ID ~[16]byte](token string, read func(after ID) ([]T, error)) ([]T, error) {
	after, ok := parseOptionalID[ID](token)
	if !ok {
		return nil, nil
	}
	return read(after)
}

// parseOptionalID parses an id. Empty text gives the zero id. ok is false for malformed text and for an id of all zeros.
func parseOptionalID[ID ~[16]byte](text string) (id ID, ok bool) {
	if text == "" {
		return id, true
	}
	parsed, err := protocol.ParseID[protocol.AnyID](text)
	return ID(parsed), err == nil && !parsed.IsZero()
}
