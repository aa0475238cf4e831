package cluster

import (
	"cmp"
	"context"
	"iter"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// Each node pings every member over remoting. Gossip can't replace that: it considers a node alive that any other reaches.
const (
	pingInterval = time.Second
	pingRetry    = 100 * time.Millisecond // after an answer that will probably change soon
	pingTimeout  = 10 * time.Second

	// The time without an answer is counted in ticks, so that a node that gets no CPU time doesn't blame the others.
	tickInterval     = 250 * time.Millisecond
	troubledTicks    = 8
	unreachableTicks = 20
)

// peer is another member of the table. membership.mu guards it.
type peer struct {
	record protocol.NodeRecord
	meta   *gossipMeta // nil until gossip knows the node; it stays when gossip loses the node
	stop   context.CancelFunc
	wake   wakeSignal

	isContacting atomic.Bool // over gossip

	isOut       bool
	wasReached  bool // over both gossip and remoting, and it has this node in its table
	missedTicks int  // since the last answer, or since gossip has lost the node
	lastPong    pong
	heartbeatAt time.Time // of its last heartbeat
	leaseEnd    time.Time // when its lease ends at the latest

	// When this node sent the last ping that was answered, and the last one whose answer had IsInView.
	answeredAt, acceptedAt time.Time
	unansweredSince        time.Time // when it sent the first ping after that; zero before
}

// ping is the body of signalPing.
type ping struct {
	From      string `json:"f"`
	Version   int64  `json:"v"` // of the sender's table
	Sent      int64  `json:"s"` // as in signalSentCount
	IsLeaving bool   `json:"l"` // the sender has no actors and no clients anymore
	Problem   string `json:"p"` // why the receiver was put out
}

type pong struct {
	Version  int64 `json:"v"` // of the table on which the answering node has built its view
	KnowsRow bool  `json:"k"` // its table has the sender of the ping, so both use the same database
	IsInView bool  `json:"i"` // the sender of the ping is; this extends its lease
	// IsSettled is false while the node recovers from lost messages, or knows a former member that may still serve.
	IsSettled bool `json:"s"`
}

func (p *peer) isAnswering() bool { return time.Since(p.answeredAt) < deadSilence }

func (t *term) members() iter.Seq[*peer] {
	return func(yield func(*peer) bool) {
		for _, p := range t.peers {
			if !p.isOut && !yield(p) {
				return
			}
		}
	}
}

func (t *term) wakePeers() {
	for p := range t.members() {
		p.wake.send()
	}
}

// updatePeers applies a new table. The caller holds mu.
func (g *membership) updatePeers(t *term, now time.Time) {
	for i := range t.rows {
		if r := &t.rows[i]; r.IsMember && r.ID != t.id && t.peers[r.ID] == nil {
			p := &peer{wake: newWakeSignal()}
			var ctx context.Context
			ctx, p.stop = context.WithCancel(t.ctx)
			t.peers[r.ID] = p
			if g.declaredDead[r.ID] { // a failover of the referee has lost the decision
				p.isOut = true
			} else {
				go g.sendPings(ctx, t, p)
			}
		}
	}
	for id, p := range t.peers {
		r := findRow(t.rows, id)
		isMember := r != nil && r.IsMember
		switch {
		case p.isOut && !isMember && now.After(p.leaseEnd):
			delete(t.peers, id)
		case p.isOut:
		case r == nil:
			p.extendLease(now)
			g.putOut(t, p)
		default:
			p.record, p.heartbeatAt = r.NodeRecord, now.Add(-r.silence)
			p.extendLease(r.seenAt)
			if !isMember {
				g.putOut(t, p)
			}
		}
	}
}

// putOut applies the decision that a peer is no member anymore. The caller holds mu.
func (g *membership) putOut(t *term, p *peer) {
	p.isOut = true
	p.stop()
	problem := cmp.Or(p.record.Problem, problemDead)
	if p.isAnswering() {
		go g.tellProblem(t, p.record, problem)
	}
	if t.servingSince.IsZero() {
		return
	}
	g.node.log.Warn("a node was put out of the cluster", "name", p.record.Name, "address", p.record.Address, "reason", problem)
	// Its actors went on storing and publishing while this node was cut off from them.
	if !p.unansweredSince.IsZero() && p.heartbeatAt.Sub(p.unansweredSince) > pingInterval/2 {
		g.node.planRecovery()
	}
}

// tellProblem informs a node that it was put out, which it may be unable to read in the table.
func (g *membership) tellProblem(t *term, node protocol.NodeRecord, problem string) {
	for range 3 { // the new view closes the connection to it
		if _, isAnswered := g.ping(t.ctx, t, &node, ping{Problem: problem}); isAnswered {
			return
		}
		sleep(t.ctx, pingRetry)
	}
}

// sendPings pings a peer until it is out.
func (g *membership) sendPings(ctx context.Context, t *term, p *peer) {
	for ctx.Err() == nil {
		g.mu.Lock()
		record, gossip, isInGossip := p.record, g.gossip.Load(), g.delegate.isAlive(p.record.ID)
		sentAt := time.Now()
		p.unansweredSince = cmp.Or(p.unansweredSince, sentAt)
		g.mu.Unlock()
		if !isInGossip && gossip != nil && p.isContacting.CompareAndSwap(false, true) {
			go func() {
				defer p.isContacting.Store(false)
				_, _ = gossip.Join([]string{record.GossipAddress}) // missedTicks shows a failure
				sleep(ctx, pingInterval)
			}()
		}
		answer, isAnswered := g.ping(ctx, t, &record, ping{})
		interval := pingRetry
		if isAnswered && g.handlePong(t, p, sentAt, answer) {
			interval = pingInterval
		}
		p.wake.wait(ctx, interval-time.Since(sentAt))
	}
}

func (g *membership) ping(ctx context.Context, t *term, to *protocol.NodeRecord, request ping) (answer pong, isAnswered bool) {
	n := g.node
	if isFormerSelf := to.Address == n.system.Address(); isFormerSelf {
		return answer, false
	}
	ctx, cancel := context.WithTimeout(ctx, pingTimeout)
	defer cancel()
	g.mu.Lock()
	request.From, request.Version = t.id, t.version
	g.mu.Unlock()
	env := &wirepb.Envelope{Type: signalPing}
	m := n.topology.Load().view.find(to.ID)
	if m != nil {
		request.Sent, env.Tally = m.sent.count.Load(), m.sent.pair
	}
	env.Body, _ = encoder.Marshal(request) // cannot fail: it has only strings and numbers
	reply := n.requestSignal(ctx, &Member{idHash: hashNode(to.ID), endpoint: endpointOf(to.Address)}, env).encodedReply
	isAnswered = reply != nil && decoder.Unmarshal(reply.Body, &answer) == nil
	if isAnswered && m != nil {
		m.sent.confirmed.Store(request.Sent)
	}
	return answer, isAnswered
}

// handlePong reports whether the answer is final.
func (g *membership) handlePong(t *term, p *peer, sentAt time.Time, answer pong) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	defer g.announceProgress()
	if answer.Version > t.version {
		t.wake.send()
	}
	p.lastPong, p.answeredAt, p.unansweredSince = answer, sentAt, time.Time{}
	if answer.IsInView {
		p.acceptedAt = sentAt
		g.renewLease(t)
	}
	if g.delegate.isAlive(p.record.ID) && answer.IsInView == t.isAdmitted {
		if !p.wasReached && answer.KnowsRow {
			p.wasReached = true
			t.wake.send() // this node may wait for its admission
		}
		p.missedTicks = 0
	}
	return p.wasReached && (!t.isAdmitted || t.isConfirmedBy(p, sentAt))
}

// handlePing runs on the goroutine that reads the connection.
func (g *membership) handlePing(env *wirepb.Envelope) *wirepb.Envelope {
	n := g.node
	var request ping
	if err := decoder.Unmarshal(env.Body, &request); err != nil {
		n.log.Error("cannot decode the ping of another node; this is a defect of the program", "error", err)
	}
	n.checkSentCount(env.Tally, request.Sent)
	n.sendUnconfirmedCount(request.From)
	g.mu.Lock()
	t := g.term
	answer := pong{Version: g.viewVersion, IsSettled: !n.Recovering() && t.haveLeasesEnded()}
	answer.KnowsRow = findRow(t.rows, request.From) != nil
	switch p := t.peers[request.From]; {
	case p != nil && !p.isOut && request.Problem != "":
		g.endTerm(t, request.Problem)
	case p != nil && request.IsLeaving:
		const remembered = 32
		g.resigned = append(g.resigned[max(0, len(g.resigned)-remembered):], request.From)
		p.isOut, p.leaseEnd = true, time.Time{}
		p.stop()
		g.updateRequests.send()
	case p != nil && !p.isOut && t.ctx.Err() == nil:
		p.extendLease(time.Now())
		answer.IsInView = g.lastView[request.From]
	}
	if request.Version > t.version || !answer.KnowsRow {
		t.wake.send()
	}
	g.mu.Unlock()
	body, _ := encoder.Marshal(answer) // cannot fail: it has only strings and numbers
	return &wirepb.Envelope{Type: signalPong, Body: body}
}

// problemWith names the address at which a peer doesn't answer. The caller holds mu.
func (g *membership) problemWith(p *peer) string {
	if !g.delegate.isAlive(p.record.ID) {
		return cantReach(&p.record, p.record.GossipAddress) + " (TCP and UDP), or has another cluster secret"
	}
	return cantReach(&p.record, p.record.Address) + ", or that node can't reach it at " + g.selfMember().Address() + " (TCP)"
}

// resign tells the peers and the referee that this node leaves. Either is enough.
func (g *membership) resign(t *term) {
	ctx, cancel := context.WithTimeout(g.node.ctx, announceTimeout)
	defer cancel()
	var all sync.WaitGroup
	g.mu.Lock()
	for p := range t.members() {
		record := p.record
		all.Go(func() { g.ping(ctx, t, &record, ping{IsLeaving: true}) })
	}
	g.mu.Unlock()
	all.Wait() // first, or the peers would wait for this node's lease to end
	ctx, cancel = context.WithTimeout(g.node.ctx, 2*announceTimeout)
	defer cancel()
	if err := g.referee.Resign(ctx, t.id); err != nil {
		g.node.log.Debug("the referee learns late that this node has left", "error", err)
	}
}
