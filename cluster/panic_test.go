package cluster_test

import (
	"errors"
	"reflect"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/remote"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/status"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

type (
	panicsInEncoder struct{}
	panicsInDecoder struct{}
)

func (panicsInEncoder) MarshalCBOR() ([]byte, error) { panic("as the test wants") }
func (*panicsInDecoder) UnmarshalCBOR([]byte) error  { panic("as the test wants") }

func init() {
	cluster.RegisterType("test.panics-in-encoder", reflect.TypeFor[panicsInEncoder]())
	cluster.RegisterType("test.panics-in-decoder", reflect.TypeFor[panicsInDecoder]())
}

// A panic while a request or its reply is encoded or decoded fails only that request.
func TestPanicInCodec(t *testing.T) {
	bad := []any{panicsInEncoder{}, panicsInDecoder{}}
	a := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Prepare: spawnEcho})
	b := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Prepare: spawnEcho, Join: []string{a.GossipAddr()}})
	if _, err := b.Spawn("bad", actor.PropsFromFunc(func(ctx actor.Context) {
		if m, ok := ctx.Message().(add); ok {
			cluster.Reply(ctx, bad[m.N])
		}
	})); err != nil {
		t.Fatal(err)
	}
	awaitMembers(t, a, b)
	for _, request := range append(bad, add{0}, add{1}) {
		if _, err := a.AskNode(t.Context(), b.ID(), "bad", request); !errors.Is(err, protocol.ErrInternal) {
			t.Errorf("%#v: got %v, want an internal error", request, err)
		}
	}
	checkAsks(t, a, b)
}

// A panic in the callback of an ask ends neither the process nor the actor that has replied.
func TestPanicInAnswerCallback(t *testing.T) {
	sum := 0
	n := startNode(t, cluster.Config{Kinds: []cluster.Kind{{Name: "sum", Props: func(string) *actor.Props {
		sum = 0
		return actor.PropsFromFunc(stopOnRelease(func(ctx actor.Context) {
			if m, ok := ctx.Message().(add); ok {
				sum += m.N
				cluster.Reply(ctx, total{sum})
			}
		}))
	}}}})
	for request, timeout := range map[any]time.Duration{add{1}: time.Minute, later{}: 50 * time.Millisecond} {
		called := make(chan struct{})
		n.AskAsync("sum", "a", request, timeout, func(any, error) {
			close(called)
			panic("as the test wants")
		})
		<-called
	}
	if got := ask[total](t, n, "sum", "a", add{1}); got.N != 2 {
		t.Errorf("the actor lost its state: the sum is %d", got.N)
	}
}

// The callbacks after one that panics still run.
func TestPanicInViewAndLossCallbacks(t *testing.T) {
	var log warnings
	a := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Log: log.logger()})
	called := make(chan string, 64)
	a.OnLoss(func() { panic("in OnLoss") })
	a.OnLoss(func() { called <- "OnLoss" })
	a.OnView(func(cluster.View) { panic("in OnView") })
	a.OnView(func(v cluster.View) {
		if len(v.Members) == 2 {
			called <- "OnView"
		}
	})
	expect := func(callback string) {
		t.Helper()
		if got := <-called; got != callback || !log.contain("in "+callback) {
			t.Errorf("%s ran, want %s and the panic before it in the log", got, callback)
		}
	}
	if err := a.Reload(t.Context()); err != nil {
		t.Fatal(err)
	}
	expect("OnLoss")
	startNode(t, cluster.Config{Listen: "127.0.0.1:0", Join: []string{a.GossipAddr()}})
	expect("OnView")
}

// protoactor-go panics on malformed messages, and in the methods that it has not implemented.
func TestPanicInRemoting(t *testing.T) {
	n := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret})
	client := dialRemoting(t, n, credentials.NewTLS(derivedTLS(t, clusterSecret)))
	if _, err := client.ListProcesses(t.Context(), &remote.ListProcessesRequest{}); status.Code(err) != codes.Unimplemented {
		t.Errorf("ListProcesses: %v", err)
	}
	for name, batch := range map[string]*remote.MessageBatch{
		"no target":    {},
		"no type":      {Targets: []string{"rookery"}},
		"unknown type": {Targets: []string{"rookery"}, TypeNames: []string{"unknown"}},
	} {
		stream, err := openStream(t, client, "127.0.0.1:1", "a node")
		if err != nil {
			t.Fatal(err)
		}
		batch.Envelopes = []*remote.MessageEnvelope{{}}
		if err := stream.Send(&remote.RemoteMessage{MessageType: &remote.RemoteMessage_MessageBatch{MessageBatch: batch}}); err != nil {
			t.Fatal(err)
		}
		if _, err := stream.Recv(); status.Code(err) != codes.Internal && status.Code(err) != codes.Unknown {
			t.Errorf("%s: %v", name, err)
		}
	}
}
