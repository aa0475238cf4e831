package socket

import (
	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/protocol"
)

// Sink gets the events for a socket with the framing Gateway, and writes to the socket itself. Its methods must not block.
type Sink interface {
	// OnEvent receives the next event from the relay, also while the session is parked. It must not change the event.
	// position is the event's number on this node, the same for all sinks.
	OnEvent(e protocol.Event, position uint64)
	// OnWritten reports that no frame waits any more. It runs with the socket's mutex held, so it must not use the socket.
	OnWritten()
}

// handlerWithSink stores a sink with the handler, so that other sockets need no field for it.
type handlerWithSink struct {
	Handler
	Sink
}

// Sink returns Options.Sink, which is nil for most sockets.
func (s *Socket) Sink() Sink {
	if s.framing != Gateway {
		return nil
	}
	return s.handler.(*handlerWithSink).Sink
}

// SendMessage is Send for a text or binary message.
func (s *Socket) SendMessage(op ws.OpCode, payload []byte) { s.send(op, payload, 0) }

// TrySend is SendMessage if no frame waits, and a message of any size then fits. It returns false if the socket is
// closing, or if the caller must wait for Sink.OnWritten.
func (s *Socket) TrySend(op ws.OpCode, payload []byte) bool {
	now := Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isAny(closing) || s.queue != nil {
		return false
	}
	s.writePrivate(op, payload, now)
	return true
}
