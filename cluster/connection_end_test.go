package cluster

import (
	"context"
	"errors"
	"io"
	"testing"

	"github.com/asynkron/protoactor-go/remote"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// A node can stop and start again within reconnectDelay. The failed attempt in between must not end the new connection.
func TestFailedAttemptSparesLaterConnection(t *testing.T) {
	testenv.Part(t, "packages")
	const address = "127.0.0.1:1"
	for _, isReplaced := range []bool{false, true} {
		var ends connectionEnds
		refuse := func(context.Context, *grpc.StreamDesc, *grpc.ClientConn, string, grpc.Streamer, ...grpc.CallOption) (grpc.ClientStream, error) {
			return nil, io.EOF
		}
		conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()),
			grpc.WithChainStreamInterceptor(ends.interceptStream, refuse))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { conn.Close() })
		stream, err := remote.NewRemotingClient(conn).Receive(t.Context())
		if err == nil {
			err = errors.Join(stream.Send(&remote.RemoteMessage{}), stream.RecvMsg(&remote.RemoteMessage{}), stream.CloseSend())
		}
		if err != nil {
			t.Fatalf("remoting sees the failure, and will end whichever connection comes next: %v", err)
		}
		if isReplaced {
			ends.recordEnd(&remote.EndpointTerminatedEvent{Address: address})
		}
		if _, err := stream.Recv(); err == nil || errors.Is(err, io.EOF) != isReplaced {
			t.Errorf("replaced = %v: the stream ends with %v", isReplaced, err)
		}
	}
}
