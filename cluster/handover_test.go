package cluster_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
)

// deferringActor does not answer on its first node. When it is released there, it answers only the
// request with the name "answer". On any other node it answers at once.
type deferringActor struct {
	node      func() *cluster.Node
	firstNode *atomic.Pointer[string]
	received  chan<- string // names of the requests on the first node
	repliers  map[string]func(any, error)
}

func (a *deferringActor) Receive(ctx actor.Context) {
	switch m := ctx.Message().(type) {
	case later:
		if *a.firstNode.Load() != a.node().ID() {
			cluster.Reply(ctx, "from the next owner")
			return
		}
		a.repliers[m.Name] = cluster.Replier(ctx)
		a.received <- m.Name
	case *cluster.Release:
		if reply := a.repliers["answer"]; reply != nil {
			reply("from the first owner", nil)
		}
		ctx.Stop(ctx.Self())
	}
}

// When an actor moves, its open requests are answered by the actor itself or by its next activation. It
// does not matter whether the asking node is the first node.
func TestOpenRequestsOfMovingActor(t *testing.T) {
	received := make(chan string, 4)
	var firstNode atomic.Pointer[string]
	start := func(join ...string) *cluster.Node {
		var self atomic.Pointer[cluster.Node]
		return startNode(t, cluster.Config{
			Listen: "127.0.0.1:0", Join: join,
			Prepare: func(n *cluster.Node) error { self.Store(n); return nil },
			Kinds: []cluster.Kind{{Name: "deferring", Props: func(string) *actor.Props {
				return actor.PropsFromProducer(func() actor.Actor {
					return &deferringActor{node: self.Load, firstNode: &firstNode, received: received, repliers: map[string]func(any, error){}}
				})
			}}},
		})
	}
	a := start()
	b := start(a.GossipAddr())
	awaitMembers(t, a, b)
	id := ""
	for i := 0; id == ""; i++ {
		if _, ownedByB := b.Locate("deferring", fmt.Sprint(i)); ownedByB {
			id = fmt.Sprint(i)
		}
	}
	first := b.ID()
	firstNode.Store(&first)

	answers := map[string]chan any{}
	for name, asking := range map[string]*cluster.Node{"answer": a, "remote": a, "local": b} {
		answer := make(chan any, 1)
		answers[name] = answer
		go func() { answer <- replyOrError(asking.Ask(t.Context(), "deferring", id, later{name})) }()
		<-received
	}
	if err := b.Drain(t.Context()); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"answer": "from the first owner", "remote": "from the next owner", "local": "from the next owner"} {
		if got := <-answers[name]; got != want {
			t.Errorf("request %q: answered %v, want %v", name, got, want)
		}
	}
}

// A node that has handed its actors over runs none, but still reaches those of other nodes. It can stop as usual.
func TestHandOver(t *testing.T) {
	db := newDatabase()
	a := startMember(t, db)
	b := startMember(t, db, a)
	for i := range 20 {
		ask[total](t, a, "counter", fmt.Sprint(i), add{1})
	}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	if err := a.HandOver(ctx); err != nil {
		t.Fatal(err)
	}
	for i := range 20 {
		if got := ask[total](t, a, "counter", fmt.Sprint(i), add{1}); got.N != 2 {
			t.Errorf("actor %d has counted %d, want 2", i, got.N)
		}
	}
	if running := a.Stats().Activations["counter"]; running != 0 || len(b.View().Members) != 2 {
		t.Errorf("%d actors run on the node, and the other sees %d nodes", running, len(b.View().Members))
	}
	if err := a.Stop(ctx); err != nil {
		t.Error(err)
	}
	db.checkOverlaps(t)
}
