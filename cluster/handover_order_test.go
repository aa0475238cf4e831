package cluster

import (
	"reflect"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/remote"

	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// connectionBlocker is a message that blocks the connection to another node until it is closed: remoting
// calls Serialize when it writes the message.
type connectionBlocker chan struct{}

func (b connectionBlocker) Serialize() (remote.RootSerialized, error) {
	<-b
	return serializedEnvelope{&wirepb.Envelope{Type: signalSentCount}}, nil
}

// text is the message of the tests in this package.
type text struct {
	Text string `json:"t"`
}

func init() { registerType("word", reflect.TypeFor[text]()) }

// When an actor moves, a third node must receive the messages from the previous node before those from
// the new one, even if the connection of the previous node is slow.
func TestMessagesOfPreviousNodeArriveFirst(t *testing.T) {
	nodes := startCluster(t, 3)
	previousNode, newNode, receiver := nodes[0], nodes[1], nodes[2]
	previousNode.compareTimeout.set(time.Minute)
	received := make(chan string, 3)
	if _, err := receiver.Spawn("receiver", actor.PropsFromFunc(func(ctx actor.Context) {
		if m, ok := ctx.Message().(text); ok {
			received <- m.Text
		}
	})); err != nil {
		t.Fatal(err)
	}

	blocker := make(connectionBlocker)
	previousNode.system.Root.Send(previousNode.topology.Load().view.find(receiver.ID()).endpoint, blocker)
	previousNode.SendToNode(receiver.ID(), "receiver", text{"from the previous owner"})
	time.AfterFunc(50*time.Millisecond, func() { close(blocker) })
	// newNode takes over an actor.
	m := newNode.topology.Load().view.find(previousNode.ID())
	if out := newNode.requestSignal(t.Context(), m, &wirepb.Envelope{Type: signalRelease, Kind: "any", Id: "one", Node: m.idHash}); out.status != statusDone {
		t.Fatalf("%+v", out)
	}
	newNode.SendToNode(receiver.ID(), "receiver", text{"from the new owner"})
	if first, second := <-received, <-received; first != "from the previous owner" || second != "from the new owner" {
		t.Errorf("received %q before %q", first, second)
	}
}
