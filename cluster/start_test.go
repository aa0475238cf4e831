package cluster_test

import (
	"context"
	"errors"
	"strings"
	"syscall"
	"testing"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/deploy/dev/freeport"
)

func TestInvalidConfig(t *testing.T) {
	props := func(string) *actor.Props { return nil }
	for name, cfg := range map[string]cluster.Config{
		"secret":              {Listen: "127.0.0.1:0", Secret: []byte("short")},
		"join without listen": {Join: []string{"127.0.0.1:1"}},
		"no referee":          {Listen: "127.0.0.1:0"},
		"listen":              {Listen: "127.0.0.1"},
		"port":                {Listen: "127.0.0.1:70000"},
		"kind twice":          {Kinds: []cluster.Kind{{Name: "a", Props: props}, {Name: "a", Props: props}}},
		"kind name":           {Kinds: []cluster.Kind{{Name: "a/b", Props: props}}},
		"kind without props":  {Kinds: []cluster.Kind{{Name: "a"}}},
	} {
		if name != "no referee" {
			cfg.Referee = refereeOf(t)
		}
		if n, err := cluster.Start(t.Context(), cfg); err == nil {
			t.Errorf("%s: the node started", name)
			_ = n.Stop(t.Context())
		}
	}
}

// A node starts although one seed is the node itself and the others do not answer.
func TestSeedsWithoutOthers(t *testing.T) {
	self, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	a := startNode(t, cluster.Config{Listen: self, Join: []string{self, "127.0.0.1:1", "no-such-host..invalid:7946"}})
	if a.GossipAddr() != self || len(a.View().Members) != 1 {
		t.Fatal(a.GossipAddr(), a.View())
	}
	// Remoting uses a higher port than gossip. Both ports have five digits, so the texts compare like numbers.
	if m := a.View().Members[0]; m.Address() <= self || m.Draining {
		t.Fatalf("%+v", m)
	}
}

// Start returns the error of a port that is in use, and that of Prepare.
func TestStartErrors(t *testing.T) {
	a := startNode(t, cluster.Config{Listen: "127.0.0.1:0"})
	_, err := cluster.Start(t.Context(), cluster.Config{Log: testLog(), Listen: a.GossipAddr(), Referee: refereeOf(t)})
	if !errors.Is(err, syscall.EADDRINUSE) || !strings.Contains(err.Error(), "gossip") {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	failing := cluster.Config{Log: testLog(), Prepare: func(*cluster.Node) error { return ctx.Err() }}
	if _, err := cluster.Start(t.Context(), failing); err == nil {
		t.Fatal("the node started although Prepare failed")
	}
}
