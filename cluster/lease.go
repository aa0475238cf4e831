package cluster

import (
	"context"
	"math"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// A node that was put out may not know it: it may be paused, or cut off from everything but its clients. So a node serves
// only while it has a lease, and the others know when that has ended at the latest.
//
// A heartbeat renews the lease. So do the answers of all other members to pings, which keeps the cluster running while the
// referee is down. A node that reaches neither the referee nor all members can't tell whether the others go on without it.
const (
	leaseDuration = 4 * time.Second
	leaseMargin   = 250 * time.Millisecond // for clocks that run at different speeds
	// A node without a lease holds requests back. After this many ticks it goes out, so that its clients try other nodes.
	maxLapsedTicks = 20

	// MaxConfirmWait is longer than it takes to put out a node that doesn't answer, and shorter than the deadline of
	// requests, so that callers learn that their change is stored.
	MaxConfirmWait = 9 * time.Second
)

// lease can be read without a lock, because each request checks it.
type lease struct {
	end       atomic.Int64           // as a time.Duration since clockStart
	outReason atomic.Pointer[string] // nil for a member
}

var clockStart = time.Now()

const endless = math.MaxInt64

func (l *lease) revoke(reason string) {
	l.outReason.Store(&reason)
	l.end.Store(0)
}

func (p *peer) extendLease(from time.Time) {
	if end := from.Add(leaseDuration + leaseMargin); end.After(p.leaseEnd) {
		p.leaseEnd = end
	}
}

// IsServing reports whether this node is sure to be a member. Otherwise what it has cached may be outdated.
func (n *Node) IsServing() bool {
	end := n.lease.end.Load()
	return end == endless || int64(time.Since(clockStart)) < end
}

// LeaseLeft returns how long IsServing stays true at least, unless the node learns that it is out.
func (n *Node) LeaseLeft() time.Duration {
	return min(time.Duration(n.lease.end.Load())-time.Since(clockStart), leaseDuration)
}

// OutReason returns why this node is out of the cluster, or "" if it is a member as far as it knows.
func (n *Node) OutReason() string {
	if reason := n.lease.outReason.Load(); reason != nil {
		return *reason
	}
	return ""
}

// AwaitServing returns nil as soon as IsServing is true. It returns protocol.ErrUnavailable if the node is out, or still
// has no lease after five seconds.
func (n *Node) AwaitServing(ctx context.Context) error {
	for waited := time.Duration(0); !n.IsServing(); waited += viewDelay {
		if n.OutReason() != "" || ctx.Err() != nil || waited >= defaultAskTimeout {
			return protocol.ErrUnavailable
		}
		sleep(ctx, viewDelay)
	}
	return nil
}

// renewLease needs mu.
func (g *membership) renewLease(t *term) {
	if t.servingSince.IsZero() || t.ctx.Err() != nil {
		return
	}
	// awakeAt stands still during a pause until the next heartbeat, because a new node may have replaced all members.
	acceptedByAll := t.awakeAt
	for p := range t.members() {
		if p.acceptedAt.Before(acceptedByAll) {
			acceptedByAll = p.acceptedAt
		}
	}
	if t.rival() != nil {
		acceptedByAll = time.Time{}
	}
	g.node.lease.end.Store(int64(max(t.heartbeatAt.Sub(clockStart), acceptedByAll.Sub(clockStart)) + leaseDuration))
}

// rival returns a node that is out because it can't reach members. It takes over if they stop sending heartbeats.
func (t *term) rival() *row {
	for i := range t.rows {
		if r := &t.rows[i]; !r.IsMember && len(r.Unreachable) > 0 && max(r.silence, r.Age) < maxSilence && !hasSuccessor(r, t.rows) {
			return r
		}
	}
	return nil
}

// tick runs every tickInterval.
func (g *membership) tick() {
	g.mu.Lock()
	defer g.mu.Unlock()
	t := g.term
	var unreached *protocol.NodeRecord
	if rival := t.rival(); rival != nil {
		unreached = &rival.NodeRecord
	}
	for p := range t.members() {
		if p.missedTicks++; p.missedTicks >= troubledTicks {
			unreached = &p.record
		}
	}
	if time.Since(t.awakeAt) < leaseDuration {
		t.awakeAt = time.Now()
	}
	g.renewLease(t)
	g.announceProgress()
	if t.servingSince.IsZero() || g.node.IsServing() || unreached == nil {
		t.lapsedTicks = 0
	} else if t.lapsedTicks++; t.lapsedTicks >= maxLapsedTicks {
		g.endTerm(t, problemNoReferee+", and "+cantReachNode(unreached))
	}
}

// Confirm returns when no node can act against what this node has sent or asked so far: each member has received it, and
// each former member has stopped serving. Call it before confirming that somebody has lost a right. The error is
// protocol.ErrNotConfirmed.
func (n *Node) Confirm(ctx context.Context) error {
	g := n.membership
	if g == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, MaxConfirmWait)
	defer cancel()
	since := time.Now()
	g.mu.Lock()
	t := g.term
	t.wakePeers()
	g.mu.Unlock()
	for ctx.Err() == nil && t.ctx.Err() == nil {
		g.mu.Lock()
		isConfirmed, progress := n.IsServing() && g.viewVersion == t.version && t.isConfirmed(since), g.progress
		g.mu.Unlock()
		if isConfirmed {
			return nil
		}
		select {
		case <-progress:
		case <-ctx.Done():
		case <-t.ctx.Done():
		}
	}
	return protocol.ErrNotConfirmed
}

func (t *term) isConfirmed(since time.Time) bool {
	for p := range t.members() {
		if !t.isConfirmedBy(p, since) {
			return false
		}
	}
	return t.haveLeasesEnded()
}

// haveLeasesEnded reports whether all former members have stopped serving.
func (t *term) haveLeasesEnded() bool {
	for _, p := range t.peers {
		if p.isOut && time.Now().Before(p.leaseEnd) {
			return false
		}
	}
	return true
}

// isConfirmedBy reports whether a member has received everything that this node sent before a time. The member must also
// know who is out, or it would go on sending events there.
func (t *term) isConfirmedBy(p *peer, since time.Time) bool {
	last := p.lastPong
	return !p.answeredAt.Before(since) && last.IsInView && last.IsSettled && last.Version >= t.version
}

// announceProgress wakes the calls of Confirm. The caller holds mu.
func (g *membership) announceProgress() {
	close(g.progress)
	g.progress = make(chan struct{})
}
