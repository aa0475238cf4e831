package cluster_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func newKind(name string, receive actor.ReceiveFunc) cluster.Kind {
	return cluster.Kind{Name: name, Props: func(string) *actor.Props { return actor.PropsFromFunc(receive) }}
}

// stopOnRelease stops an actor on Release and passes the other messages to receive.
func stopOnRelease(receive actor.ReceiveFunc) actor.ReceiveFunc {
	return func(ctx actor.Context) {
		if _, ok := ctx.Message().(*cluster.Release); ok {
			ctx.Stop(ctx.Self())
			return
		}
		receive(ctx)
	}
}

// counterKind returns the kind "counter", whose actors run on n. log gets their releases and may be nil.
func counterKind(n *atomic.Pointer[cluster.Node], log func(string)) cluster.Kind {
	return cluster.Kind{Name: "counter", Props: func(id string) *actor.Props {
		return actor.PropsFromProducer(func() actor.Actor { return &counter{node: n.Load, id: id, log: log} })
	}}
}

// eventLog collects events of actors.
type eventLog struct {
	mu     sync.Mutex
	events []string
}

func (l *eventLog) add(event string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.events = append(l.events, event)
}

func (l *eventLog) has(event string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Contains(l.events, event)
}

func replyOrError(reply any, err error) any {
	if err != nil {
		return err
	}
	return reply
}

func TestSingleNode(t *testing.T) {
	var self atomic.Pointer[cluster.Node]
	n := startNode(t, cluster.Config{Kinds: []cluster.Kind{counterKind(&self, nil)}})
	self.Store(n)
	if got := ask[total](t, n, "counter", "a", add{2}); got.N != 2 {
		t.Fatal(got)
	}
	n.Send("counter", "a", add{5})
	if got := ask[total](t, n, "counter", "a", add{1}); got.N != 8 {
		t.Fatal(got)
	}
	_, err := n.Ask(t.Context(), "counter", "a", fail{protocol.CodeSlowMode})
	var e *protocol.Error
	if !errors.As(err, &e) || e.Code != protocol.CodeSlowMode || e.RetryAfter == 0 {
		t.Fatalf("%#v", err)
	}
	if _, err = n.Ask(t.Context(), "no-such-kind", "a", add{}); !errors.Is(err, protocol.ErrInternal) {
		t.Fatal(err)
	}
	v := n.View()
	if len(v.Members) != 1 || v.Members[0].ID != n.ID() || n.ID() != n.System().ID {
		t.Fatal(v)
	}
	if id, isSelf := n.Locate("counter", "x"); id != n.ID() || !isSelf {
		t.Fatal(id, isSelf)
	}
	if s := n.Stats(); s.Activations["counter"] != 1 || s.Asks < 3 {
		t.Fatalf("%+v", s)
	}
}

// An actor that panics stops, and the next message starts it again. An actor that cannot start answers with an error.
func TestPanicStopsActivation(t *testing.T) {
	var self atomic.Pointer[cluster.Node]
	n := startNode(t, cluster.Config{Kinds: []cluster.Kind{
		counterKind(&self, nil),
		newKind("panics-on-start", func(ctx actor.Context) {
			if _, ok := ctx.Message().(*actor.Started); ok {
				panic("cannot load")
			}
		}),
		{Name: "panics-in-props", Props: func(string) *actor.Props { panic("no props") }},
	}})
	ask[total](t, n, "counter", "a", add{7})
	if _, err := n.Ask(t.Context(), "counter", "a", crash{}); !errors.Is(err, protocol.ErrInternal) {
		t.Fatal(err)
	}
	if got := ask[total](t, n, "counter", "a", add{1}); got.N != 1 {
		t.Fatalf("sum %d, want 1 of a new activation", got.N)
	}
	for _, kind := range []string{"panics-on-start", "panics-in-props"} {
		if _, err := n.Ask(t.Context(), kind, "a", add{}); !errors.Is(err, protocol.ErrInternal) {
			t.Fatal(kind, err)
		}
	}
}

func TestConcurrentAsksStartOneActivation(t *testing.T) {
	var started atomic.Int64
	n := startNode(t, cluster.Config{Kinds: []cluster.Kind{newKind("k", stopOnRelease(func(ctx actor.Context) {
		switch ctx.Message().(type) {
		case *actor.Started:
			started.Add(1)
		case add:
			cluster.Reply(ctx, nil)
		}
	}))}})
	var wg sync.WaitGroup
	for range 64 {
		wg.Go(func() {
			if _, err := n.Ask(t.Context(), "k", "one", add{}); err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	if got := started.Load(); got != 1 {
		t.Fatalf("%d activations were started", got)
	}
}

// An actor may answer after it has handled the message, from another goroutine. Only its first answer counts.
func TestLaterReplies(t *testing.T) {
	goOn := make(chan struct{})
	n := startNode(t, cluster.Config{Kinds: []cluster.Kind{newKind("k", stopOnRelease(func(ctx actor.Context) {
		switch m := ctx.Message().(type) {
		case later:
			reply := cluster.Replier(ctx)
			go func() {
				<-goOn
				reply("first "+m.Name, nil)
				reply("second", nil)
			}()
		case add:
			cluster.Reply(ctx, total(m))
		}
	}))}})
	answer := make(chan any, 1)
	go func() { answer <- replyOrError(n.Ask(t.Context(), "k", "a", later{"x"})) }()
	if got := ask[total](t, n, "k", "a", add{9}); got.N != 9 {
		t.Fatal(got)
	}
	close(goOn)
	if got := <-answer; got != "first x" {
		t.Fatal(got)
	}
}

func TestDeadline(t *testing.T) {
	n := startNode(t, cluster.Config{Kinds: []cluster.Kind{newKind("never-answers", stopOnRelease(func(actor.Context) {}))}})
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	if _, err := n.Ask(ctx, "never-answers", "a", add{}); !errors.Is(err, protocol.ErrDeadline) {
		t.Fatal(err)
	}
}

// An idle actor is released. It may refuse that, but not the release when the node drains.
func TestIdleRelease(t *testing.T) {
	var self atomic.Pointer[cluster.Node]
	var log eventLog
	idle := counterKind(&self, log.add)
	idle.IdleAfter = 40 * time.Millisecond
	var refusals atomic.Int64
	busy := newKind("busy", func(ctx actor.Context) {
		switch m := ctx.Message().(type) {
		case *cluster.Release:
			if m.Idle {
				refusals.Add(1)
				return
			}
			log.add(cluster.Identity(ctx) + " released")
			ctx.Stop(ctx.Self())
		case add:
			cluster.Reply(ctx, nil)
		}
	})
	busy.IdleAfter = 40 * time.Millisecond
	n := startNode(t, cluster.Config{Kinds: []cluster.Kind{idle, busy}})
	self.Store(n)
	ask[total](t, n, "counter", "a", add{1})
	if _, err := n.Ask(t.Context(), "busy", "b", add{1}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the idle actor has stopped", func() bool {
		return log.has("a idle true") && n.Stats().Activations["counter"] == 0
	})
	eventually(t, "the busy actor has refused twice", func() bool { return refusals.Load() >= 2 })
	if n.Stats().Activations["busy"] != 1 {
		t.Fatal("the busy actor was stopped although it refused")
	}
	if got := ask[total](t, n, "counter", "a", add{1}); got.N != 1 {
		t.Fatal(got)
	}
	if err := n.Drain(t.Context()); err != nil {
		t.Fatal(err)
	}
	if !log.has("b released") {
		t.Fatal("the busy actor was not released when the node drained")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if _, err := n.Ask(ctx, "counter", "a", add{}); !errors.Is(err, protocol.ErrUnavailable) {
		t.Fatal(err)
	}
}

// An actor that ignores Release is killed, and its open asks are sent again.
func TestReleaseTimeout(t *testing.T) {
	testenv.Part(t, "packages")
	received := make(chan struct{})
	n := startNode(t, cluster.Config{Kinds: []cluster.Kind{newKind("ignores-release", func(ctx actor.Context) {
		if _, ok := ctx.Message().(later); ok {
			close(received)
		}
	})}})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	failed := make(chan error, 1)
	go func() {
		_, err := n.Ask(ctx, "ignores-release", "a", later{})
		failed <- err
	}()
	<-received
	if err := n.Drain(t.Context()); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the ask is tried again", func() bool { return n.Stats().Retries > 0 })
	cancel()
	if err := <-failed; !errors.Is(err, protocol.ErrUnavailable) {
		t.Fatal(err)
	}
}

// A named actor restarts after a panic, without its state. Another one cannot have its name.
func TestNamedActorRestartsAfterPanic(t *testing.T) {
	n := startNode(t, cluster.Config{})
	if _, err := n.Spawn("c", actor.PropsFromProducer(func() actor.Actor { return &counter{} })); err != nil {
		t.Fatal(err)
	}
	if _, err := n.Spawn("c", actor.PropsFromFunc(func(actor.Context) {})); err == nil {
		t.Fatal("two actors have the same name")
	}
	n.SendToNode(n.ID(), "c", add{2})
	if v, err := n.AskNode(t.Context(), n.ID(), "c", add{1}); err != nil || v != (total{3}) {
		t.Fatal(v, err)
	}
	if _, err := n.AskNode(t.Context(), n.ID(), "c", crash{}); !errors.Is(err, protocol.ErrInternal) {
		t.Fatal(err)
	}
	if v, err := n.AskNode(t.Context(), n.ID(), "c", add{1}); err != nil || v != (total{1}) {
		t.Fatal(v, err)
	}
	if _, err := n.AskNode(t.Context(), "not-a-node", "c", add{1}); !errors.Is(err, protocol.ErrUnavailable) {
		t.Fatal(err)
	}
}

// Actors that share one Props value and start at the same time get their own ids.
func TestIdentityWithSharedProps(t *testing.T) {
	t.Parallel()
	shared := actor.PropsFromFunc(stopOnRelease(func(ctx actor.Context) {
		if _, ok := ctx.Message().(whoami); ok {
			cluster.Reply(ctx, cluster.Identity(ctx))
		}
	}))
	props := func(string) *actor.Props { return shared }
	n := startNode(t, cluster.Config{Kinds: []cluster.Kind{{Name: "one", Props: props}, {Name: "other", Props: props}}})
	if _, err := n.Spawn("named", shared); err != nil {
		t.Fatal(err)
	}
	var wg sync.WaitGroup
	for i := range 200 {
		for _, kind := range []string{"one", "other"} {
			wg.Go(func() {
				id := fmt.Sprint(i)
				if got, err := n.Ask(t.Context(), kind, id, whoami{}); err != nil || got != id {
					t.Errorf("%s/%s has the id %v, %v", kind, id, got, err)
				}
			})
		}
	}
	wg.Wait()
	if got, err := n.AskNode(t.Context(), n.ID(), "named", whoami{}); err != nil || got != "named" {
		t.Errorf("the named actor has the id %v, %v", got, err)
	}
}

func TestActorsTimeoutIsNoInternalError(t *testing.T) {
	n := startNode(t, cluster.Config{})
	if _, err := n.Spawn("slow", actor.PropsFromFunc(func(ctx actor.Context) {
		cluster.Replier(ctx)(nil, fmt.Errorf("query: %w", context.DeadlineExceeded))
	})); err != nil {
		t.Fatal(err)
	}
	if _, err := n.AskNode(t.Context(), n.ID(), "slow", add{1}); !errors.Is(err, protocol.ErrUnavailable) {
		t.Fatal(err)
	}
}
