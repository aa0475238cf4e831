package cluster

import (
	"context"
	"io"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/remote"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	grpcstatus "google.golang.org/grpc/status"
)

// connectionEnds keeps the failure of one connection from also closing later connections to the same address.
//
// When the gRPC stream of connection A fails, remoting publishes an EndpointTerminatedEvent for A's address. The event
// closes the present connection to that address and drops its queued messages. By then this may be a new connection, B.
// So the stream of B fails too, its event closes connection C, and so on.
//
// connectionEnds therefore counts the events of each address. If a stream fails and the count has changed since the
// stream began, the stream returns io.EOF instead of the error. Remoting publishes no event for io.EOF.
type connectionEnds struct{ byAddress counterMap }

// recordEnd counts an EndpointTerminatedEvent. It is subscribed to all events of the actor system.
func (e *connectionEnds) recordEnd(event any) {
	if ended, ok := event.(*remote.EndpointTerminatedEvent); ok {
		e.byAddress.counter(ended.Address).Add(1)
	}
}

// interceptStream is a grpc.StreamClientInterceptor. It returns a countedStream.
func (e *connectionEnds) interceptStream(ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn,
	method string, open grpc.Streamer, opts ...grpc.CallOption) (grpc.ClientStream, error) {
	endCount := e.byAddress.counter(conn.Target())
	countAtStart := endCount.Load()
	stream, err := open(ctx, desc, conn, method, opts...)
	return &countedStream{ClientStream: stream, endCount: endCount, countAtStart: countAtStart, connectErr: err}, nil
}

// reconnectDelay is the time between two attempts to connect to an address.
const reconnectDelay = 2 * time.Second

// countedStream knows whether a connection to its address has ended since the stream began.
//
// After a failure to connect, remoting would sleep and then publish the event in any case, which closes the connection to a
// node that has restarted in the meantime. So such a stream pretends to connect, drops all messages, and then fails.
type countedStream struct {
	grpc.ClientStream
	endCount     *atomic.Int64 // the counter of its address in connectionEnds
	countAtStart int64

	// These change only during the handshake, before a second goroutine uses the stream.
	isHandshakeOver bool
	connectErr      error
}

func (s *countedStream) SendMsg(m any) (err error) {
	switch {
	case s.connectErr != nil: // RecvMsg reports it
	case s.isHandshakeOver:
		err = s.ClientStream.SendMsg(m)
	default:
		s.connectErr = s.ClientStream.SendMsg(m)
	}
	return err
}

func (s *countedStream) RecvMsg(m any) (err error) {
	switch {
	case !s.isHandshakeOver:
		s.finishHandshake(m.(*remote.RemoteMessage))
	case s.connectErr != nil:
		time.Sleep(reconnectDelay)
		err = grpcstatus.Errorf(codes.Unavailable, "connect: %v", s.connectErr) // must not wrap io.EOF
	default:
		err = s.ClientStream.RecvMsg(m)
	}
	if err != nil && s.endCount.Load() != s.countAtStart {
		return io.EOF // see connectionEnds
	}
	return err
}

func (s *countedStream) finishHandshake(response *remote.RemoteMessage) {
	s.isHandshakeOver = true
	if s.connectErr == nil {
		s.connectErr = s.ClientStream.RecvMsg(response)
	}
	if s.connectErr != nil {
		response.MessageType = &remote.RemoteMessage_ConnectResponse{}
	}
}

func (s *countedStream) CloseSend() error {
	if s.connectErr == nil {
		return s.ClientStream.CloseSend()
	}
	return nil
}
