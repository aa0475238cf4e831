package cluster

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cluster/clustertest"
)

var referees sync.Map // by test

// refereeOf returns the referee that the nodes of a test share.
func refereeOf(t testing.TB) *clustertest.Referee {
	r, _ := referees.LoadOrStore(t, &clustertest.Referee{})
	t.Cleanup(func() { referees.Delete(t) })
	return r.(*clustertest.Referee)
}

// testLog discards everything unless the variable CLUSTER_LOG is set.
func testLog() *slog.Logger {
	if os.Getenv("CLUSTER_LOG") != "" {
		return slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelDebug}))
	}
	return slog.New(slog.DiscardHandler)
}

// startNode starts a node that stops at the end of the test.
func startNode(t testing.TB, cfg Config) *Node {
	t.Helper()
	if cfg.Log == nil {
		cfg.Log = testLog()
	}
	if cfg.Referee == nil {
		cfg.Referee = refereeOf(t)
	}
	n, err := Start(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		if err := n.Stop(ctx); err != nil {
			t.Error(err)
		}
	})
	return n
}

// startCluster starts nodes without seeds, which find each other in the referee's table.
func startCluster(t *testing.T, count int, kinds ...Kind) (nodes []*Node) {
	t.Helper()
	for range count {
		nodes = append(nodes, startNode(t, Config{Listen: "127.0.0.1:0", Kinds: kinds}))
	}
	awaitMembers(t, nodes...)
	return nodes
}

func startPair(t *testing.T) (a, b *Node) {
	t.Helper()
	nodes := startCluster(t, 2)
	return nodes[0], nodes[1]
}

// awaitMembers waits until exactly these nodes are members for each other and may own actors.
func awaitMembers(t testing.TB, nodes ...*Node) {
	t.Helper()
	eventually(t, fmt.Sprintf("%d nodes are members", len(nodes)), func() bool {
		for _, n := range nodes {
			members := n.View().Members
			if len(members) != len(nodes) || slices.ContainsFunc(members, func(m Member) bool { return m.Draining }) {
				return false
			}
		}
		return true
	})
}

// eventually waits until condition returns true, for at most 30 seconds, because the machine may be busy.
func eventually(t testing.TB, what string, condition func() bool) {
	t.Helper()
	timeout := time.NewTimer(30 * time.Second)
	defer timeout.Stop()
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for !condition() {
		select {
		case <-timeout.C:
			t.Fatalf("did not happen in time: %s", what)
		case <-tick.C:
		}
	}
}
