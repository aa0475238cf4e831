package cluster

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"
)

// A repetition must not reach the actor before the ask is answered, nor while the answer is on its way. A later
// repetition means that the answer was lost.
func TestRepeatedAsk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		filter := &askFilter{answeredAt: map[askID]time.Time{}}
		first := &receivedAsk{remoteAsker: &actor.PID{RequestId: 1}}
		second := &receivedAsk{remoteAsker: &actor.PID{RequestId: 2}}
		expect := func(when string, ask *receivedAsk, wantNew bool) {
			t.Helper()
			if got := filter.recordReceived(ask); got != wantNew {
				t.Errorf("%s: counts as new: %v, want %v", when, got, wantNew)
			}
		}
		expect("first message", first, true)
		expect("repetition before the answer", first, false)
		expect("another ask", second, true)
		time.Sleep(answerMemory - time.Millisecond)
		filter.recordAnswered(first)
		time.Sleep(answerMemory)
		expect("repetition while the answer is on its way", first, false)
		time.Sleep(2 * answerMemory)
		filter.forgetOldAnswers()
		expect("repetition after a lost answer", first, true)
		expect("repetition of an ask that takes long", second, false)
	})
}

// An ask waits for a new node while the only node with the kind is draining. Without such a node it fails at once.
func TestAskWithoutNode(t *testing.T) {
	n := newNode(Config{Log: slog.New(slog.DiscardHandler)})
	defer n.close()
	draining := Member{ID: "other", Draining: true, kinds: []string{"draining"}}
	n.topology.Store(&topology{view: newView(n.ID(), []Member{*n.topology.Load().self(), draining})})
	for kind, want := range map[string]status{"draining": statusNotHere, "unknown": statusUnknownKind} {
		a := &sentAsk{node: n, key: actorKey{kind, "1"}}
		if receiver, got := a.findReceiver(); receiver != nil || got.status != want {
			t.Errorf("kind %s: status %d, want %d", kind, got.status, want)
		}
	}
}
