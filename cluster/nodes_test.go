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

// database stores the sums of counters. It also counts how often a counter started while an earlier
// activation of it was running.
type database struct {
	mu       sync.Mutex
	sums     map[string]int
	running  map[string]int // activations by id; 0 after the last one stopped
	overlaps int
}

func newDatabase() *database { return &database{sums: map[string]int{}, running: map[string]int{}} }

// start records a new activation and returns its stored sum.
func (d *database) start(id string) int {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.running[id]++; d.running[id] > 1 {
		d.overlaps++
	}
	return d.sums[id]
}

func (d *database) save(id string, sum int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.sums[id] = sum
}

func (d *database) stop(id string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.running[id]--
}

func (d *database) checkOverlaps(t *testing.T) {
	t.Helper()
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.overlaps != 0 {
		t.Errorf("%d activations started before the previous one had stopped", d.overlaps)
	}
}

// storedCounter is a counter with its sum in a database.
type storedCounter struct {
	counter
	db *database
}

func (c *storedCounter) Receive(ctx actor.Context) {
	switch ctx.Message().(type) {
	case *actor.Started:
		c.sum = c.db.start(c.id)
	case *actor.Stopped:
		c.db.stop(c.id)
	}
	c.counter.Receive(ctx)
}

// startMember starts a node with the kind "counter" that joins the others. It returns when all nodes are
// members for each other.
func startMember(t testing.TB, db *database, others ...*cluster.Node) *cluster.Node {
	t.Helper()
	var join []string
	for _, o := range others {
		join = append(join, o.GossipAddr())
	}
	var self atomic.Pointer[cluster.Node]
	n := startNode(t, cluster.Config{
		Listen: "127.0.0.1:0", Join: join,
		Prepare: func(n *cluster.Node) error { self.Store(n); return nil },
		Kinds: []cluster.Kind{{Name: "counter", Props: func(id string) *actor.Props {
			return actor.PropsFromProducer(func() actor.Actor {
				return &storedCounter{counter{node: self.Load, id: id, save: db.save}, db}
			})
		}}},
	})
	n.SetResendDelay(10 * time.Second) // add is not idempotent, and a busy machine may answer late
	awaitMembers(t, append(slices.Clip(others), n)...)
	return n
}

// All nodes reach the same activation of each actor, the actors are distributed over the nodes, and they
// keep their state when a node leaves. Each node adds 1 to each counter.
func TestThreeNodes(t *testing.T) {
	testenv.Part(t, "packages")
	db := newDatabase()
	a := startMember(t, db)
	b := startMember(t, db, a)
	c := startMember(t, db, a, b)
	nodes := []*cluster.Node{a, b, c}
	actorsOn := map[string]int{}
	for i := range 60 {
		id := fmt.Sprintf("id-%d", i)
		var node string // on which the actor runs
		for j, n := range nodes {
			if got := ask[total](t, n, "counter", id, add{1}); got.N != j+1 {
				t.Fatalf("%s: got %d, want %d", id, got.N, j+1)
			}
			reported := ask[identity](t, n, "counter", id, whoami{}).Node
			if node != "" && reported != node {
				t.Fatalf("%s runs on %s and %s", id, node, reported)
			}
			node = reported
			if lease, self := n.Locate("counter", id); lease != node || self != (node == n.ID()) {
				t.Fatalf("%s says that %s owns %s, which runs on %s", n.ID(), lease, id, node)
			}
		}
		actorsOn[node]++
	}
	if len(actorsOn) != 3 {
		t.Fatalf("the actors run on %d of 3 nodes: %v", len(actorsOn), actorsOn)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	if err := b.Drain(ctx); err != nil {
		t.Fatal(err)
	}
	for i := range 60 {
		if got := ask[total](t, a, "counter", fmt.Sprintf("id-%d", i), add{1}); got.N != 4 {
			t.Fatalf("id-%d: %d after a node left, want 4", i, got.N)
		}
	}
	db.checkOverlaps(t)
}

// traffic sends asks from several nodes to counters until end.
type traffic struct {
	stop          chan struct{}
	wg            sync.WaitGroup
	asked, failed atomic.Int64
	firstError    atomic.Pointer[string]
}

func startTraffic(nodes []*cluster.Node, actors int) *traffic {
	const workers = 8
	tr := &traffic{stop: make(chan struct{})}
	for w := range workers {
		tr.wg.Go(func() {
			for i := w; ; i += workers {
				select {
				case <-tr.stop:
					return
				default:
				}
				ctx, cancel := context.WithTimeout(context.Background(), 15*time.Second)
				_, err := nodes[i%len(nodes)].Ask(ctx, "counter", fmt.Sprintf("id-%d", i%actors), whoami{})
				cancel()
				tr.asked.Add(1)
				if err != nil {
					tr.failed.Add(1)
					text := err.Error()
					tr.firstError.CompareAndSwap(nil, &text)
				}
			}
		})
	}
	return tr
}

// end stops the traffic and fails the test if an ask failed.
func (tr *traffic) end(t *testing.T) {
	t.Helper()
	close(tr.stop)
	tr.wg.Wait()
	t.Logf("%d asks", tr.asked.Load())
	if n := tr.failed.Load(); n > 0 {
		t.Errorf("%d of %d asks failed: %s", n, tr.asked.Load(), *tr.firstError.Load())
	}
}

// When a node joins and leaves during traffic, no ask fails, no actor runs twice at a time, and no sum is lost.
func TestMovesUnderLoad(t *testing.T) {
	testenv.Part(t, "packages")
	const actors = 200
	db := newDatabase()
	a := startMember(t, db)
	b := startMember(t, db, a)
	for i := range actors {
		ask[total](t, a, "counter", fmt.Sprintf("id-%d", i), add{i})
	}
	tr := startTraffic([]*cluster.Node{a, b}, actors)
	c := startMember(t, db, a, b)
	eventually(t, "the new member has its share of the actors", func() bool { return c.Stats().Activations["counter"] > actors/6 })
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	if err := c.Stop(ctx); err != nil {
		t.Error(err)
	}
	awaitMembers(t, a, b)
	tr.end(t)
	for i := range actors {
		if got := ask[total](t, b, "counter", fmt.Sprintf("id-%d", i), add{0}); got.N != i {
			t.Errorf("id-%d: sum %d, want %d", i, got.N, i)
		}
	}
	db.checkOverlaps(t)
}

// Each node reaches the actor "relay" of both nodes, and gets its replies and errors.
func TestNamedActorsAcrossNodes(t *testing.T) {
	db := newDatabase()
	a := startMember(t, db)
	b := startMember(t, db, a)
	for _, n := range []*cluster.Node{a, b} {
		if _, err := n.Spawn("relay", actor.PropsFromProducer(func() actor.Actor {
			return &counter{node: func() *cluster.Node { return n }}
		})); err != nil {
			t.Fatal(err)
		}
	}
	both := []string{a.ID(), b.ID()}
	a.SendToNodes(both, "relay", add{1})
	b.SendToNodes(both, "relay", &add{N: 100}) // arrives as a pointer, which the actor ignores
	b.SendToNode(a.ID(), "relay", add{10})
	a.SendToNodes(append(both, "not-a-node"), "relay", add{1000})
	v, err := b.AskNode(t.Context(), a.ID(), "relay", whoami{})
	if err != nil || v.(identity).Node != a.ID() {
		t.Fatal(v, err)
	}
	if v, err := b.AskNode(t.Context(), a.ID(), "relay", add{0}); err != nil || v != (total{1 + 10 + 1000}) {
		t.Fatal(v, err)
	}
	eventually(t, "the messages reach the other node", func() bool {
		v, err := a.AskNode(t.Context(), b.ID(), "relay", add{0})
		return err == nil && v == (total{1 + 1000})
	})
	_, err = b.AskNode(t.Context(), a.ID(), "relay", fail{protocol.CodeSlowMode})
	var e *protocol.Error
	if !errors.As(err, &e) || e.Code != protocol.CodeSlowMode || e.RetryAfter != time.Second {
		t.Fatalf("%#v", err)
	}
	if _, err = b.AskNode(t.Context(), a.ID(), "relay", crash{}); !errors.Is(err, protocol.ErrInternal) {
		t.Fatal(err)
	}
}

// Broadcast reaches every activation on all nodes once, and starts no actors.
func TestBroadcast(t *testing.T) {
	db := newDatabase()
	a := startMember(t, db)
	b := startMember(t, db, a)
	const actors = 20
	addToEach := func(from *cluster.Node, n int) (sum int) {
		for i := range actors {
			sum += ask[total](t, from, "counter", fmt.Sprint("c", i), add{n}).N
		}
		return sum
	}
	if got := addToEach(a, 1); got != actors {
		t.Fatalf("sum %d, want %d", got, actors)
	}
	a.Broadcast("counter", add{100})
	b.Broadcast("counter", add{1000})
	eventually(t, "every actor has received both messages once", func() bool { return addToEach(b, 0) == actors*1101 })
	db.mu.Lock()
	defer db.mu.Unlock()
	if len(db.running) != actors {
		t.Errorf("%d actors were started, want %d", len(db.running), actors)
	}
}

// A message or a reply of an unregistered type fails at once with an error.
func TestUnregisteredTypes(t *testing.T) {
	db := newDatabase()
	a := startMember(t, db)
	b := startMember(t, db, a)
	if _, err := a.AskNode(t.Context(), b.ID(), "relay", unregistered{1}); !errors.Is(err, protocol.ErrInternal) {
		t.Fatal(err)
	}
	a.SendToNode(b.ID(), "relay", unregistered{1})
	if got := a.Stats().Dropped; got != 2 {
		t.Fatalf("%d messages counted as dropped, want 2", got)
	}
	if _, err := b.Spawn("unregistered", actor.PropsFromFunc(func(ctx actor.Context) {
		if _, ok := ctx.Message().(whoami); ok {
			cluster.Reply(ctx, unregistered{1})
		}
	})); err != nil {
		t.Fatal(err)
	}
	if _, err := a.AskNode(t.Context(), b.ID(), "unregistered", whoami{}); !errors.Is(err, protocol.ErrInternal) {
		t.Fatal(err)
	}
}

// An ask that takes long is sent again, but the actor receives it once.
func TestSlowAskIsReceivedOnce(t *testing.T) {
	db := newDatabase()
	a := startMember(t, db)
	b := startMember(t, db, a)
	var received atomic.Int64
	repliers := make(chan func(any, error), 8)
	if _, err := b.Spawn("slow", actor.PropsFromFunc(func(ctx actor.Context) {
		switch ctx.Message().(type) {
		case later:
			received.Add(1)
			repliers <- cluster.Replier(ctx)
		case whoami:
			cluster.Reply(ctx, nil)
		}
	})); err != nil {
		t.Fatal(err)
	}
	a.SetResendDelay(time.Millisecond)
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	answer := make(chan any, 1)
	go func() { answer <- replyOrError(a.AskNode(ctx, b.ID(), "slow", later{})) }()
	reply := <-repliers
	eventually(t, "the ask is sent again", func() bool { return a.Stats().Retries > 3 })
	if _, err := a.AskNode(ctx, b.ID(), "slow", whoami{}); err != nil { // arrives after the repetitions
		t.Fatal(err)
	}
	if n := received.Load(); n != 1 {
		t.Errorf("the actor received the ask %d times", n)
	}
	reply(total{1}, nil)
	if v := <-answer; v != (total{1}) {
		t.Fatal(v)
	}
}
