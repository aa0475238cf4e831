package relay

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// barrier delays the move of a session to another node until the last events have arrived. Events of one node arrive in
// order, but one node may lag behind another. Example:
//
//  1. Node C publishes event 7. Node B receives it at once, but it is still on its way to node A.
//  2. A client moves from A to B. Its new socket joins its audiences at B, too late for event 7.
//  3. B asks A for the session. If A answered now, the client would never receive event 7.
//  4. So A first asks every node for a confirmation, the message protocol.Flushed. C's confirmation follows event 7.
//     Then A answers B, with event 7 among the missed events.
//
// One round of confirmations serves all requests that wait when it starts. Later requests wait for the next round.
type barrier struct {
	round       uint64          // number of the round
	unconfirmed map[string]bool // true for the ids of nodes that have not confirmed; nil when no round is running
	thisRound   []*takeSession  // requests that wait for this round; a failover can delay them further
	nextRound   []*takeSession  // requests that wait for the next round

	sockets map[*socket.Socket]bool // old sockets of the waiting sessions; the front ignores requests to unsubscribe them
}

// barrierLimit is how long a round waits for confirmations. If a member takes longer, the sessions can't be resumed.
const barrierLimit = 3 * time.Second

// barrierTimeout is the message that ends a round that still waits for confirmations.
type barrierTimeout struct{ round uint64 }

// takeSession forwards a request for a session to the shard that has its socket. If the session moves to another node,
// the request waits for the barrier first.
func (f *front) takeSession(m *takeSession) {
	if newNode := m.request.Node; newNode == "" || newNode == f.relay.node.ID() { // the session stays on this node
		f.sendToShardOf(m.user, m)
		return
	}
	f.barrier.nextRound = append(f.barrier.nextRound, m)
	f.barrier.sockets[m.socket] = true
	if f.barrier.unconfirmed == nil {
		f.startBarrierRound()
	}
}

// startBarrierRound asks every other node for a confirmation.
func (f *front) startBarrierRound() {
	b := &f.barrier
	b.round++
	b.thisRound = append(b.thisRound, b.nextRound...) // thisRound may still have requests that wait for a failover
	b.nextRound, b.unconfirmed = nil, map[string]bool{}
	f.relay.node.AwaitPublished() // this node may be C too; its event is then in the mailbox before any confirmation
	self := f.relay.node.ID()
	for _, m := range f.relay.node.View().Members {
		if m.ID != self {
			b.unconfirmed[m.ID] = true
			f.relay.node.SendToNode(m.ID, Name, &protocol.Flush{Node: self, Round: b.round})
		}
	}
	root, frontPID, timeout := f.ctx.ActorSystem().Root, f.ctx.Self(), &barrierTimeout{round: b.round}
	time.AfterFunc(barrierLimit, func() { root.Send(frontPID, timeout) })
	f.endBarrierRoundIfConfirmed() // there may be no other node
}

func (f *front) recordConfirmation(m *protocol.Flushed) {
	if m.Round == f.barrier.round {
		delete(f.barrier.unconfirmed, m.Node)
		f.endBarrierRoundIfConfirmed()
	}
}

func (f *front) barrierTimedOut(m *barrierTimeout) {
	b := &f.barrier
	if m.round != b.round || b.unconfirmed == nil {
		return
	}
	if slices.ContainsFunc(f.relay.node.View().IDs(), func(id string) bool { return b.unconfirmed[id] }) {
		for _, request := range b.thisRound {
			request.isUnconfirmed = true
		}
	}
	clear(b.unconfirmed)
	f.endBarrierRoundIfConfirmed()
}

func (f *front) endBarrierRoundIfConfirmed() {
	b := &f.barrier
	if len(b.unconfirmed) > 0 {
		return
	}
	b.unconfirmed = nil
	f.forwardSessionRequests()
	if len(b.nextRound) > 0 {
		f.startBarrierRound()
	}
}

// forwardSessionRequests forwards the requests of a finished round to their shards. It does nothing while a failover
// holds events back: those have not reached the shards yet, so the sessions would move without them.
func (f *front) forwardSessionRequests() {
	isRoundRunning := f.barrier.unconfirmed != nil
	if isRoundRunning || f.queuedForFailovers > 0 { // this function is called again when the round or the failover ends
		return
	}
	passed := f.barrier.thisRound
	f.barrier.thisRound = nil
	for _, m := range passed {
		delete(f.barrier.sockets, m.socket)
		f.sendToShardOf(m.user, m)
	}
}

// abandon answers all waiting requests at once, because the relay is reset.
func (b *barrier) abandon() {
	for _, m := range append(b.thisRound, b.nextRound...) {
		m.onTaken(&protocol.SocketSessionTaken{Fate: protocol.ResumeHasGaps})
	}
}
