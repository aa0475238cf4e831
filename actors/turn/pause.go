package turn

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// pauses are the nodes that have paused a channel; see protocol.PauseChannel. Forgetting one only costs traffic.
type pauses struct {
	until   map[string]time.Time // by node
	view    cluster.View         // in which they began
	endedAt uint64               // activation.eventCount when the last one ended

	lastMessage protocol.SeqMark
	skippedAt   time.Time // when an event last left out a node
}

func (a *activation[S]) pause(m *protocol.PauseChannel) {
	if a.pauses == nil {
		a.pauses = &pauses{}
	}
	if m.After.From != a.eventSource || m.After.N <= a.pauses.endedAt {
		return
	}
	if view := a.env.Node.View(); a.pauses.until == nil || !view.IsSame(a.pauses.view) {
		a.pauses.until, a.pauses.view = map[string]time.Time{}, view
	}
	a.pauses.until[m.Node] = time.Now().Add(protocol.PauseTime)
}

func (a *activation[S]) unpause(m *protocol.UnpauseChannel) *protocol.Unpaused {
	if a.pauses == nil {
		a.pauses = &pauses{}
	}
	p := a.pauses
	p.endedAt = a.eventCount
	delete(p.until, m.Node)
	return &protocol.Unpaused{Last: p.lastMessage, QuietFor: time.Since(p.skippedAt)}
}

// applyPauses returns the nodes that don't get the event that is being published.
func (a *activation[S]) applyPauses(e *protocol.Event) map[string]time.Time {
	p := a.pauses
	if p == nil {
		return nil
	}
	if !e.Message.IsZero() {
		p.lastMessage = protocol.SeqMark{Epoch: e.Epoch, Seq: e.Seq}
	}
	if e.EndsPauses() {
		p.until, p.endedAt = nil, a.eventCount
	}
	if len(p.until) == 0 || !e.IsPausable() || !a.env.Node.View().IsSame(p.view) {
		return nil
	}
	p.skippedAt = time.Now()
	return p.until
}

// awaitUnpaused returns when the channels that sockets have joined send their events to the nodes of these sockets.
func (a *activation[S]) awaitUnpaused(moves []protocol.MoveSockets) {
	var from, joined []protocol.Topic
	for _, m := range moves {
		if len(m.Join) > 0 {
			from, joined = append(from, m.SocketsOf), append(joined, m.Join...)
		}
	}
	if len(joined) == 0 {
		return
	}
	nodes := a.env.Node.View().Members
	if keys := keysOf(from, nil /* no readers */); keys != nil {
		nodes = a.env.Node.InterestedNodes(keys)
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second) // after that, a relay lets the sockets reconnect
	defer cancel()
	a.env.Node.AskNodes(ctx, nodes, relayName, &protocol.AwaitUnpaused{Topics: joined})
}
