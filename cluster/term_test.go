package cluster

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func currentTerm(n *Node) *term {
	n.membership.mu.Lock()
	defer n.membership.mu.Unlock()
	return n.membership.term
}

// A node that is put out stops serving, and returns under a new id.
func TestPutOutAndReturn(t *testing.T) {
	testenv.Part(t, "packages")
	a := startCluster(t, 1)[0]
	b := startNode(t, Config{Listen: "127.0.0.1:0"})
	<-currentTerm(b).joined
	if _, isKnown := a.View().Member(b.ID()); !isKnown {
		t.Fatal("a node serves before all members know it")
	}
	deaths, losses := make(chan struct{}, 8), make(chan struct{}, 8)
	a.OnDeath(func() { deaths <- struct{}{} })
	b.OnLoss(func() { losses <- struct{}{} })
	old := b.ID()
	refereeOf(t).PutOut(old, "as the test wants")
	<-losses
	_, err := b.Ask(t.Context(), "kind", "id", "message")
	if b.ID() == old || b.OutReason() != "as the test wants" || !errors.Is(err, protocol.ErrUnavailable) {
		t.Errorf("id %s, before %s; reason %q; an ask gives %v", b.ID(), old, b.OutReason(), err)
	}
	<-deaths
	<-currentTerm(b).joined
	<-losses
	if err := errors.Join(a.Confirm(t.Context()), b.Confirm(t.Context())); err != nil || b.OutReason() != "" {
		t.Errorf("after the return: %v, out: %q", err, b.OutReason())
	}
}

func TestProbationGrows(t *testing.T) {
	var got []time.Duration
	for exclusions := range 7 {
		got = append(got, (&term{exclusions: exclusions}).probation()/time.Second)
	}
	if want := []time.Duration{0, 3, 30, 60, 120, 240, 240}; !slices.Equal(got, want) {
		t.Errorf("%d seconds, want %d", got, want)
	}
}

// Confirm doesn't succeed while a member that has missed a message has not recovered, and a node that has left doesn't delay it.
func TestConfirmAfterLoss(t *testing.T) {
	a, b := startPair(t)
	recovered := make(chan struct{}, 1)
	b.OnLoss(func() { recovered <- struct{}{} })
	a.topology.Load().view.find(b.ID()).sent.count.Add(1)
	if err := a.Confirm(t.Context()); err != nil || len(recovered) == 0 {
		t.Errorf("%v, after %d recoveries", err, len(recovered))
	}

	if err := b.Stop(t.Context()); err != nil {
		t.Fatal(err)
	}
	a.membership.mu.Lock()
	defer a.membership.mu.Unlock()
	if !a.membership.term.isConfirmed(time.Now()) {
		t.Error("Confirm waits for a node that has left")
	}
}

// Only a node that runs and can't reach the members keeps them from serving without the referee.
func TestRival(t *testing.T) {
	member := row{ID: "member", GossipAddress: "a", IsMember: true}
	for name, c := range map[string]struct {
		out  protocol.NodeRecord
		want bool
	}{
		"cut off":          {protocol.NodeRecord{GossipAddress: "b", Unreachable: []string{"member"}}, true},
		"on probation":     {protocol.NodeRecord{GossipAddress: "b"}, false},
		"long gone":        {protocol.NodeRecord{GossipAddress: "b", Unreachable: []string{"member"}, Age: time.Minute}, false},
		"before a restart": {protocol.NodeRecord{GossipAddress: "a", Unreachable: []string{"other"}, Age: time.Second}, false},
	} {
		if got := (&term{rows: []row{member, {NodeRecord: c.out}}}).rival() != nil; got != c.want {
			t.Errorf("%s: %t, want %t", name, got, c.want)
		}
	}
}
