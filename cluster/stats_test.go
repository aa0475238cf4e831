package cluster_test

import (
	"crypto/rand"
	"testing"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// Sender and receiver both count an event and its bytes. The copy for the sender's own node is no traffic.
func TestTraffic(t *testing.T) {
	db := newDatabase()
	a := startMember(t, db)
	b := startMember(t, db, a)
	if _, err := b.Spawn("relay", actor.PropsFromFunc(func(ctx actor.Context) {
		if _, ok := ctx.Message().(whoami); ok {
			cluster.Reply(ctx, "b")
		}
	})); err != nil {
		t.Fatal(err)
	}
	const events, size = 5, 10_000
	event := &protocol.Fanout{Name: "newMessage", Payload: make([]byte, size)}
	_, _ = rand.Read(event.Payload) // so that it can't be compressed
	for range events {
		a.SendToNodes([]string{a.ID(), b.ID()}, "relay", event)
	}
	if _, err := a.AskNode(t.Context(), b.ID(), "relay", whoami{}); err != nil { // arrives after the events
		t.Fatal(err)
	}
	sender, receiver := a.Stats(), b.Stats()
	if sender.Sent.Events != events || receiver.Received.Events != events || sender.Received.Events != 0 {
		t.Errorf("want %d events in one direction: sender %+v, receiver %+v", events, sender, receiver)
	}
	if sender.Sent.Bytes < events*size || receiver.Received.Bytes < events*size || sender.Received.Bytes >= events*size {
		t.Errorf("want %d bytes in one direction: sender %+v, receiver %+v", events*size, sender, receiver)
	}
	if sent := sender.SentByType["*fanout"]; sent.Messages != events || sent.BodyBytes < events*size {
		t.Errorf("want %d events of %d bytes by type: %+v", events, size, sender.SentByType)
	}
	if sender.Sent.Messages <= events || sender.Received.Messages == 0 {
		t.Errorf("the ask or its answer is not counted: %+v", sender)
	}
}
