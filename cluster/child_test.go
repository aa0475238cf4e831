package cluster_test

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
)

// activationCounts counts the running activations of this process by actor id.
type activationCounts struct {
	mu   sync.Mutex
	byID map[string]int
}

func (c *activationCounts) add(id string, n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byID[id] += n; c.byID[id] == 0 {
		delete(c.byID, id)
	}
}

// ids lists the id of each activation. An id that runs twice is in the list twice.
func (c *activationCounts) ids() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	var list []string
	for id, n := range c.byID {
		list = append(list, slices.Repeat([]string{id}, n)...)
	}
	return list
}

// memberConfig configures a node for the tests with several processes. It has counters, and a named actor
// "activations" that replies to whoami with the ids of the activations on the node.
func memberConfig(referee cluster.Referee) cluster.Config {
	running := &activationCounts{byID: map[string]int{}}
	var self atomic.Pointer[cluster.Node]
	kind := cluster.Kind{Name: "counter", Props: func(id string) *actor.Props {
		return actor.PropsFromProducer(func() actor.Actor {
			c := &counter{node: self.Load, id: id}
			return actor.ReceiveFunc(func(ctx actor.Context) {
				switch ctx.Message().(type) {
				case *actor.Started:
					running.add(id, 1)
				case *actor.Stopped:
					running.add(id, -1)
				}
				c.Receive(ctx)
			})
		})
	}}
	return cluster.Config{
		Listen: "127.0.0.1:0", Referee: referee, Kinds: []cluster.Kind{kind}, Log: testLog(),
		Prepare: func(n *cluster.Node) error {
			self.Store(n)
			_, err := n.Spawn("activations", actor.PropsFromFunc(func(ctx actor.Context) {
				if _, ok := ctx.Message().(whoami); ok {
					cluster.Reply(ctx, running.ids())
				}
			}))
			return err
		},
	}
}

// childMain runs a node in a process of its own until SIGTERM. It prints "started ADDRESS ID", and
// "rejoined ID" each time the node has a new id.
func childMain(databaseURL string) {
	db, err := persistence.Open(context.Background(), persistence.Config{URL: databaseURL, IsClustered: true})
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	cfg := memberConfig(db.Referee())
	if os.Getenv("CLUSTER_LOG") != "" {
		cfg.Log = slog.New(slog.NewTextHandler(os.Stderr, nil))
	}
	n, err := cluster.Start(context.Background(), cfg)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	lastID := n.ID()
	n.OnView(func(v cluster.View) {
		if id := n.ID(); id != lastID && len(v.Members) > 1 {
			lastID = id
			fmt.Println("rejoined", id)
		}
	})
	terminate := make(chan os.Signal, 1)
	signal.Notify(terminate, syscall.SIGTERM)
	fmt.Println("started", n.GossipAddr(), n.ID())
	<-terminate
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	err = n.Stop(ctx)
	cancel()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
}

// locateActivations returns the nodes on which each actor runs. An actor that runs twice on a node has the node twice.
func locateActivations(n *cluster.Node) (map[string][]string, error) {
	nodes := map[string][]string{}
	for _, m := range n.View().Members {
		v, err := n.AskNode(context.Background(), m.ID, "activations", whoami{})
		if err != nil {
			return nil, fmt.Errorf("ask node %s for its activations: %w", m.ID, err)
		}
		ids, ok := v.([]string)
		if !ok && v != nil {
			return nil, fmt.Errorf("ask node %s for its activations: got %T", m.ID, v)
		}
		for _, id := range ids {
			nodes[id] = append(nodes[id], m.ID)
		}
	}
	return nodes, nil
}
