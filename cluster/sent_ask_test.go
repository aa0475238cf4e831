package cluster

import (
	"context"
	"errors"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/protocol"
)

// startListeners starts nodes with the kind "listener". Its actors answer a text with the number of texts that came
// before it, but never answer the text "ignore".
func startListeners(t *testing.T, count int) []*Node {
	t.Helper()
	kind := Kind{Name: "listener", Props: func(string) *actor.Props {
		received := 0
		return actor.PropsFromFunc(func(ctx actor.Context) {
			switch m := ctx.Message().(type) {
			case *Release:
				ctx.Stop(ctx.Self())
			case text:
				if m != (text{"ignore"}) {
					Reply(ctx, text{strconv.Itoa(received)})
					received++
				}
			}
		})
	}}
	return startCluster(t, count, kind)
}

// Asks without waiting arrive in order and expire, both for an actor of the same node and for one of another node.
func TestAskAsync(t *testing.T) {
	for _, n := range startListeners(t, 2) {
		id := "of " + n.ID()
		for _, wantLocal := range []bool{true, false} {
			for _, isLocal := n.Locate("listener", id); isLocal != wantLocal; _, isLocal = n.Locate("listener", id) {
				id += "+"
			}
			const asks = 500
			answered := make(chan struct{})
			for i := range asks {
				n.AskAsync("listener", id, text{"count"}, time.Minute, func(reply any, err error) {
					if reply != (text{strconv.Itoa(i)}) {
						t.Errorf("local %t: ask %d got %v, %v", wantLocal, i, reply, err)
					}
					go func() { answered <- struct{}{} }()
				})
			}
			for range asks {
				<-answered
			}
			expired := make(chan error, 1)
			n.AskAsync("listener", id, text{"ignore"}, 200*time.Millisecond, func(_ any, err error) { expired <- err })
			if err := <-expired; !errors.Is(err, protocol.ErrDeadline) {
				t.Errorf("local %t: an ask without an answer got %v", wantLocal, err)
			}
		}
	}
}

// A node forgets an ask that another node never answers.
func TestExpiredAskIsForgotten(t *testing.T) {
	a, b := startPair(t)
	a.resendDelay.set(time.Millisecond)
	ctx, cancel := context.WithCancel(t.Context())
	if _, err := b.Spawn("silent", actor.PropsFromFunc(func(c actor.Context) {
		if _, ok := c.Message().(text); ok {
			cancel()
		}
	})); err != nil {
		t.Fatal(err)
	}
	if _, err := a.AskNode(ctx, b.ID(), "silent", text{}); !errors.Is(err, protocol.ErrDeadline) {
		t.Fatal(err)
	}
	pending := func() int {
		a.pendingAsks.mu.Lock()
		defer a.pendingAsks.mu.Unlock()
		return len(a.pendingAsks.byRequest)
	}
	for deadline := time.Now().Add(time.Minute); pending() > 0; time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the ask is still pending")
		}
	}
}

// While an actor stops, AskAsync reports that the message is not sent, so that the caller can keep the order.
func TestAskAsyncWhileActorStops(t *testing.T) {
	releasing, stop := make(chan struct{}, 2), make(chan struct{})
	received := make(chan text, 3)
	n, err := Start(t.Context(), Config{Kinds: []Kind{{Name: "slow", Props: func(string) *actor.Props {
		return actor.PropsFromFunc(func(ctx actor.Context) {
			switch m := ctx.Message().(type) {
			case *Release:
				releasing <- struct{}{}
				<-stop
				ctx.Stop(ctx.Self())
			case text:
				received <- m
				Reply(ctx, m)
			}
		})
	}}}})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = n.Stop(context.Background()) }()
	send := func(s string) func() { return n.AskAsync("slow", "1", text{s}, time.Minute, func(any, error) {}) }
	if send("before") != nil {
		t.Error("a message to a new actor must wait")
	}
	<-received
	n.activations.matching(matchAll)[0].release()
	<-releasing
	awaitSent := send("first")
	close(stop)
	if awaitSent == nil {
		t.Fatal("a stopping actor has accepted a message")
	}
	awaitSent()
	send("second")
	if first, second := <-received, <-received; first != (text{"first"}) || second != (text{"second"}) {
		t.Errorf("received %v, then %v", first, second)
	}
}

// A timeout that is due at once races with the first try. Each ask must still end exactly once.
func TestAskAsyncWithoutTimeLeft(t *testing.T) {
	n := startListeners(t, 1)[0]
	var answers sync.WaitGroup
	for range 1000 {
		answers.Add(1)
		if awaitSent := n.AskAsync("listener", "1", text{}, 0, func(any, error) { answers.Done() }); awaitSent != nil {
			awaitSent()
		}
	}
	answers.Wait()
}
