package cluster

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// A node that was put out rejoins under a new id, and no view of the others has both ids.
func TestRejoin(t *testing.T) {
	testenv.Part(t, "packages")
	a, b := startPair(t)
	oldID := b.ID()
	oldPair := b.topology.Load().view.find(a.ID()).sent.pair
	rejoined := make(chan struct{}, 8)
	b.OnLoss(func() { rejoined <- struct{}{} })
	views := make(chan View, 64)
	a.OnView(func(v View) { views <- v })
	refereeOf(t).PutOut(oldID, problemDead)
	<-rejoined
	if b.ID() == oldID || b.Stats().Rejoins != 1 {
		t.Fatal(b.ID(), b.Stats().Rejoins)
	}
	for v := range views {
		_, hasOld := v.Member(oldID)
		m, hasNew := v.Member(b.ID())
		if hasOld && hasNew {
			t.Fatal("a view has both ids of the node")
		}
		if hasNew && !m.Draining {
			break
		}
	}
	// Messages that b sent under its old id may be missing without a report.
	eventually(t, "no recovery is under way", func() bool { return !a.Recovering() })
	a.checkSentCount(oldPair, 1000)
	if a.Recovering() {
		t.Error("a loss of messages from a former member was reported")
	}
	if got := len(b.View().Members); got != 2 {
		t.Fatalf("the rejoined node sees %d members", got)
	}
}

// All nodes may have the same list of seeds. The first of them reaches only itself and serves alone after
// soloStartDelay. A node that reaches none of its seeds never serves alone.
func TestJoinedWithoutOthers(t *testing.T) {
	self, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range []struct {
		join        []string
		servesAlone bool
	}{
		{[]string{self, "127.0.0.1:1"}, true},
		{[]string{"127.0.0.1:1"}, false},
	} {
		n := startNode(t, Config{Listen: self, Join: row.join})
		if n.HasJoined() {
			t.Errorf("%v: the node did not wait for others", row.join)
		}
		n.membership.mu.Lock()
		n.membership.joinProgress.startedAt = time.Now().Add(-2 * soloStartDelay)
		n.membership.mu.Unlock()
		if n.HasJoined() != row.servesAlone {
			t.Errorf("%v: serves alone: %v, want %v", row.join, !row.servesAlone, row.servesAlone)
		}
		if err := n.Stop(t.Context()); err != nil {
			t.Error(err)
		}
	}
}
