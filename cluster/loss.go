package cluster

import (
	"context"
	"encoding/binary"
	"math"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/protocol/panics"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// Messages to named actors can get lost: a full peerQueue refuses them, and a broken connection drops what was on its
// way. Named actors such as the relay pass events on to clients, which must notice when they miss an event. So both
// nodes count these messages and compare the counts.
//
// Example: node A has sent 12 messages to named actors of node B, and B has received 11. With its next ping, A sends the
// count 12 to B, over the same connection as the messages. Now B knows that a message is missing. It adds 1 to its own
// count, so that it notices the loss only once, and plans a recovery: it calls all OnLoss functions after recoveryDelay.
// After a mishap, which is a refused message or an ended connection, A doesn't wait for the ping.
const (
	compareInterval  = 250 * time.Millisecond // until the counts are compared after a mishap
	recoveryDelay    = 250 * time.Millisecond // one recovery serves all losses that are noticed within this time
	recoveryInterval = 15 * time.Second       // minimum time between two recoveries, because clients must reconnect
)

// sentMessages counts the messages from this node to the named actors of another one.
type sentMessages struct {
	pair      uint64 // hash of both node ids; sent in Envelope.Tally as the key of the receiver's counter
	count     atomic.Int64
	confirmed atomic.Int64 // the value of count that the other node compared last
	mishaps   atomic.Int64 // the value of lossDetector.mishaps before that comparison
}

// lossDetector counts the messages from other nodes to named actors of this one, and plans recoveries.
type lossDetector struct {
	received counterMap   // message counts by sentMessages.pair; there are few counters, so they are never deleted
	mishaps  atomic.Int64 // in which messages of this node may have been lost

	recoveryPlanned atomic.Bool
	openRecoveries  atomic.Int32 // planned, or with OnLoss functions still running
	lastRecovery    atomic.Int64 // unix nanoseconds
}

// ignoreLosses prevents recoveries for lost messages from a former member. That node may still send messages, because it
// may not know yet that others own its actors. Only toMember.pair is used, which is the same in both directions.
func (l *lossDetector) ignoreLosses(toMember *sentMessages) {
	const moreThanSent = math.MaxInt64 / 2 // so no message ever seems missing; halved, because later messages add to it
	l.received.counter(toMember.pair).Store(moreThanSent)
}

// compareNewCounts sends the counts that have changed since they were confirmed, if there was a mishap.
func (n *Node) compareNewCounts() {
	n.compareCounts(func(m *Member) bool {
		return m.sent.mishaps.Load() != n.lossDetector.mishaps.Load() && m.sent.count.Load() != m.sent.confirmed.Load()
	})
}

// compareCounts sends to each selected member how many messages this node has sent to that member. It returns when each
// of them has received all these messages or knows that some are missing, or after compareTimeout.
func (n *Node) compareCounts(selected func(*Member) bool) {
	ctx, cancel := context.WithTimeout(n.ctx, n.compareTimeout.get())
	defer cancel()
	var all sync.WaitGroup
	for m := range n.topology.Load().view.others() {
		if selected(m) {
			all.Go(func() { n.compareCountWith(ctx, m) })
		}
	}
	all.Wait()
}

func (n *Node) compareCountWith(ctx context.Context, m *Member) {
	mishaps, count := n.lossDetector.mishaps.Load(), m.sent.count.Load()
	if result := n.requestSignal(ctx, m, sentCountSignal(m, count)); result.status == statusDone {
		m.sent.confirmed.Store(count)
		m.sent.mishaps.Store(mishaps)
	}
}

func sentCountSignal(to *Member, count int64) *wirepb.Envelope {
	return &wirepb.Envelope{Type: signalSentCount, Body: binary.AppendVarint(nil, count), Tally: to.sent.pair, Node: to.idHash}
}

// sendUnconfirmedCount precedes a pong. Its receiver considers the link healed, so it must also learn what it has missed:
// this node may be put out before the next comparison.
func (n *Node) sendUnconfirmedCount(id string) {
	if m := n.topology.Load().view.find(id); m != nil && m.sent.count.Load() != m.sent.confirmed.Load() {
		withPong := handling{isEssential: true, canWait: true}
		_ = n.enqueue(m.endpoint, sentCountSignal(m, m.sent.count.Load()), nil /* replyTo */, withPong) // or the pong fails too
	}
}

// checkSentCount plans a recovery if this node has received fewer messages than another one has sent.
func (n *Node) checkSentCount(pair uint64, sent int64) {
	received := n.lossDetector.received.counter(pair)
	if missing := sent - received.Load(); missing > 0 {
		received.Add(missing) // so that the next comparison does not notice the same loss again
		n.planRecovery()
	}
}

func (n *Node) planRecovery() {
	l := &n.lossDetector
	if l.recoveryPlanned.Swap(true) {
		return
	}
	l.openRecoveries.Add(1)
	n.log.Warn("messages from other nodes to this node were lost; clients of this node must reconnect", "node", n.ID())
	earliest := time.Unix(0, l.lastRecovery.Load()).Add(recoveryInterval)
	time.AfterFunc(max(recoveryDelay, time.Until(earliest)), func() {
		l.lastRecovery.Store(time.Now().UnixNano())
		l.recoveryPlanned.Store(false) // a loss from now on needs another recovery
		n.callOnLoss()
		l.openRecoveries.Add(-1)
	})
}

// Recovering reports whether messages to this node were lost and the OnLoss functions have not all returned yet. Until
// then, named actors of this node may have missed recent messages.
func (n *Node) Recovering() bool { return n.lossDetector.openRecoveries.Load() > 0 }

// OnLoss registers f to be called when messages to named actors of this node may have been lost.
//
// A node also calls f when it goes out of the cluster, and again before it returns. It then has a new ID and no activations,
// but it keeps its named actors.
func (n *Node) OnLoss(f func()) {
	n.onLossMu.Lock()
	defer n.onLossMu.Unlock()
	n.onLoss = append(n.onLoss, f)
}

func (n *Node) callOnLoss() {
	n.onLossMu.Lock()
	defer n.onLossMu.Unlock()
	for _, f := range n.onLoss {
		func() {
			defer panics.Log(n.log, "recover from lost messages")
			f()
		}()
	}
}
