package cluster

import (
	"context"
	"crypto/rand"
	"fmt"
	"time"
)

// A node that was put out returns when its connections have been stable for a probation, which grows while it keeps being
// put out. So a flapping link doesn't move actors and clients again and again.
var probations = [...]time.Duration{3 * time.Second, 30 * time.Second, time.Minute, 2 * time.Minute, 4 * time.Minute}

const (
	probationMemory = 10 * time.Minute       // a node that has served this long has the first probation again
	reopenInterval  = 200 * time.Millisecond // between attempts to open gossip under a new id
)

// term is the life of a node under one id: it waits for admission, serves, and ends when the node is put out or stops.
// membership.mu guards the fields below wake.
type term struct {
	id     string
	ctx    context.Context // canceled at the end
	cancel context.CancelFunc
	joined chan struct{} // closed when gossip has announced that this node serves
	wake   wakeSignal    // for a heartbeat before its time

	cause      string // why the previous term has ended; empty for the first one
	exclusions int    // how many recent terms have ended that way
	problem    string // why the node doesn't serve yet

	version int64 // of the table
	rows    []row
	readAt  time.Time        // when the table was last read
	peers   map[string]*peer // the other members of the table, and former ones until their lease has ended

	isAdmitted   bool      // the table has this node as a member
	servingSince time.Time // zero until all members have this node in their view
	stableSince  time.Time // since when a waiting node has reached all members
	endReason    string    // set when the node must go out

	connectedSince time.Time // since when heartbeats have succeeded without a break; zero after a failure
	heartbeatAt    time.Time // when the last successful heartbeat was sent
	awakeAt        time.Time // see renewLease
	lapsedTicks    int       // without a lease
}

func newTerm(ctx context.Context, id string) *term {
	t := &term{id: id, joined: make(chan struct{}), wake: newWakeSignal(), peers: map[string]*peer{}, problem: "it is joining"}
	t.ctx, t.cancel = context.WithCancel(ctx)
	return t
}

func (t *term) probation() time.Duration {
	if t.exclusions == 0 {
		return 0
	}
	return probations[min(t.exclusions, len(probations))-1]
}

// begin lets the node join under the id of t, which gossip already uses.
func (g *membership) begin(t *term) {
	go g.sendHeartbeats(t)
	go g.serveWhenAccepted(t)
}

// endTerm stops serving at once, and makes run take the node out. The caller holds mu.
func (g *membership) endTerm(t *term, reason string) {
	if t.ctx.Err() != nil {
		return
	}
	t.endReason = reason
	t.cancel()
	g.node.lease.revoke(reason)
	g.updateRequests.send()
}

// goOutIfEnded takes the node out of the cluster and begins its next term. The actor system and the named actors stay.
func (g *membership) goOutIfEnded(ctx context.Context) {
	n := g.node
	g.mu.Lock()
	old := g.term
	if old.endReason == "" {
		g.mu.Unlock()
		return
	}
	t := newTerm(n.ctx, rand.Text())
	t.cause, t.problem, t.exclusions = old.endReason, old.endReason, 1
	if old.servingSince.IsZero() || time.Since(old.servingSince) < probationMemory {
		t.exclusions += old.exclusions
	}
	seeds := g.gossipAddresses()
	g.term, g.isRestarting = t, true
	// Only this node was cut off, so the nodes that it has declared dead may be alive.
	g.declaredDead, g.lastView = map[string]bool{}, map[string]bool{}
	g.mu.Unlock()

	n.log.Warn("this node is out of the cluster; its actors and clients move to other nodes, and it returns by itself",
		"reason", t.cause, "node", old.id)
	n.counters.rejoins.Add(1)
	n.activations.closed.Store(true)
	n.activations.killAll() // they must not save their state, because other nodes have newer ones
	g.updateView()
	n.callOnLoss()
	if g.restartGossip(ctx) {
		g.contactAddresses(seeds)
		g.begin(t)
	}
}

// restartGossip closes gossip and opens it under the new id. It returns false if ctx ended before that.
func (g *membership) restartGossip(ctx context.Context) bool {
	if err := g.closeGossip(true /* announce that the old id leaves */); err != nil {
		g.node.log.Warn("cannot close gossip before rejoining", "error", err)
	}
	for ctx.Err() == nil {
		err := g.openGossip()
		if err == nil {
			return true
		}
		g.node.log.Warn("cannot open gossip to rejoin; trying again", "error", err) // the port may still be in use
		sleep(ctx, reopenInterval)
	}
	return false
}

// setProblem records why a waiting node doesn't serve. The caller holds mu.
func (g *membership) setProblem(t *term, problem string) {
	if t.problem != problem && t.ctx.Err() == nil {
		t.problem = problem
		g.node.lease.revoke(problem)
		g.node.log.Warn("this node is out of the cluster and keeps trying to join", "reason", problem)
	}
}

// onProbation is the problem of a node that reaches all others again.
func (t *term) onProbation() string {
	return fmt.Sprintf("it returns once its connections have been stable for %v (original problem: %s)", t.probation(), t.cause)
}

// wakeSignal wakes a goroutine, or makes it skip its next wait.
type wakeSignal chan struct{}

func newWakeSignal() wakeSignal { return make(wakeSignal, 1) }

func (w wakeSignal) send() {
	select {
	case w <- struct{}{}:
	default: // the previous one is still pending
	}
}

// wait returns after a signal, after d, or when ctx ends.
func (w wakeSignal) wait(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-w:
	case <-timer.C:
	case <-ctx.Done():
	}
}

func sleep(ctx context.Context, d time.Duration) { wakeSignal(nil).wait(ctx, d) }
