package cluster

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

const (
	viewDelay       = 20 * time.Millisecond  // changes within this time are merged into one new view
	contactInterval = 3 * time.Second        // between attempts of a node that is alone to reach the seeds
	announceTimeout = 500 * time.Millisecond // for other nodes to learn that this one joins or leaves
)

// membership builds a new View after each change of the referee's table or of gossip.
type membership struct {
	node    *Node
	referee Referee

	// Set before start.
	bindHost               string
	host                   string // where other nodes reach gossip and remoting
	advertisedGossipPort   int    // 0: the same as gossipBindPort
	advertisedRemotingPort int

	updateRequests wakeSignal
	stopLoop       context.CancelFunc                    // ends run; nil before run was started
	loopDone       chan struct{}                         // closed when run has ended
	gossip         atomic.Pointer[memberlist.Memberlist] // nil before start, and while gossip restarts

	updating sync.Mutex // held during updateView, because calls of setView must not overlap

	mu             sync.Mutex // guards the following fields
	gossipBindPort int        // 0 until the system has chosen it
	term           *term
	delegate       *gossipDelegate // records which nodes are alive according to gossip
	joinProgress   joinProgress    // how far this node has come in joining the seeds
	draining       bool
	resigned       []string        // see View.Resigned
	stopped        bool            // shutdown was called; the view does not change any more
	isRestarting   bool            // delegate is that of the previous term
	lastView       map[string]bool // ids of the members in the view
	viewVersion    int64           // of the table on which the view was built
	declaredDead   map[string]bool // ids that this node never admits again
	progress       chan struct{}   // see announceProgress
}

// newMembership returns a membership that has chosen the addresses of the node, but takes no part in gossip yet.
func newMembership(n *Node) (*membership, error) {
	g := &membership{
		node: n, referee: n.cfg.Referee, term: newTerm(n.ctx, n.system.ID),
		updateRequests: newWakeSignal(), loopDone: make(chan struct{}), progress: make(chan struct{}),
		lastView: map[string]bool{}, declaredDead: map[string]bool{},
	}
	g.delegate = newGossipDelegate(g)
	n.lease.revoke(g.term.problem)
	return g, g.chooseAddresses()
}

// selfMember describes this node. Once start has been called, the caller must hold mu.
func (g *membership) selfMember() Member {
	return Member{
		ID: g.term.id, Name: g.node.cfg.Name, Labels: g.node.cfg.Labels, Host: g.host, Port: g.advertisedRemotingPort,
		Draining: g.term.servingSince.IsZero() || g.draining, kinds: g.node.kindNames,
	}
}

// start opens gossip, contacts the seeds, and waits a limited time until the node serves.
func (g *membership) start(ctx context.Context) error {
	if err := g.openGossip(); err != nil {
		return err
	}
	g.joinProgress.startedAt = time.Now()
	g.contactAddresses(g.node.cfg.Join)
	if err := g.refuseTooOld(); err != nil {
		return err
	}
	g.logIfAlone()
	g.updateView()
	first := g.term
	loopCtx, cancel := context.WithCancel(g.node.ctx)
	g.stopLoop = cancel
	go g.run(loopCtx)
	g.begin(first)
	return g.awaitJoined(ctx, first)
}

func (g *membership) openGossip() error {
	c := memberlist.DefaultLANConfig()
	c.Name = g.term.id
	c.BindAddr, c.BindPort = cmp.Or(g.bindHost, "0.0.0.0"), g.gossipBindPort
	c.AdvertisePort = cmp.Or(g.advertisedGossipPort, g.gossipBindPort)
	var err error
	if c.AdvertiseAddr, err = resolveHost(g.node.ctx, g.host); err != nil {
		return err
	}
	// These values are for a fast local network: the others notice a killed node after about two seconds.
	// gossipDelegate.confirmDeath then decides whether its process has ended or is only busy.
	c.SuspicionMult = 5 // a node that misses a probe has 5 * ProbeInterval to show that it is alive
	c.ProbeInterval, c.ProbeTimeout = 300*time.Millisecond, 150*time.Millisecond
	c.GossipInterval, c.PushPullInterval = 50*time.Millisecond, 10*time.Second // PushPull compares all nodes over TCP
	c.TCPTimeout = 2 * time.Second
	c.Keyring = &g.node.keys.gossip
	c.Label = "rookery" // refuses the gossip of other programs
	delegate := newGossipDelegate(g)
	c.Delegate, c.Events = delegate, delegate
	c.Logger = log.New(gossipLog{g.node.log}, "", 0) // slog adds the time
	gossip, err := memberlist.Create(c)
	if err != nil {
		return fmt.Errorf("cluster: open gossip: %w", err)
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.delegate, g.isRestarting = delegate, false
	g.gossip.Store(gossip)
	if g.gossipBindPort == 0 {
		g.gossipBindPort = int(gossip.LocalNode().Port) // used again after a rejoin
	}
	return nil
}

// publishSelf gossips a changed description of this node and updates the view.
func (g *membership) publishSelf() {
	gossip := g.gossip.Load()
	if gossip == nil { // it is restarting, and will start with the new description
		return
	}
	if err := gossip.UpdateNode(announceTimeout); err != nil {
		g.node.log.Warn("other nodes may learn late that this node joins or leaves", "error", err)
	}
	g.updateView()
}

// setDraining announces that this node runs no actors any more.
func (g *membership) setDraining() {
	g.mu.Lock()
	g.draining = true
	g.term.wake.send()
	g.mu.Unlock()
	g.publishSelf()
}

// shutdown ends the membership. If graceful, it announces to the others that this node leaves.
func (g *membership) shutdown(graceful bool) error {
	g.mu.Lock()
	g.stopped = true
	g.mu.Unlock()
	if g.stopLoop != nil {
		g.stopLoop()
		<-g.loopDone // it may be beginning a new term
	}
	g.mu.Lock()
	t := g.term
	t.cancel()
	if g.node.OutReason() == "" {
		g.node.lease.end.Store(endless) // for the last asks of background work; the node has no clients and no actors
	}
	g.mu.Unlock()
	if g.stopLoop != nil {
		g.resign(t)
	}
	return g.closeGossip(graceful)
}

func (g *membership) closeGossip(announce bool) error {
	gossip := g.gossip.Swap(nil)
	if gossip == nil {
		return nil
	}
	if announce {
		if err := gossip.Leave(announceTimeout); err != nil {
			g.node.log.Debug("no other node confirmed that this one leaves", "error", err)
		}
	}
	if err := gossip.Shutdown(); err != nil {
		return fmt.Errorf("cluster: close gossip: %w", err)
	}
	return nil
}

func (g *membership) run(ctx context.Context) {
	defer close(g.loopDone)
	tick, contact := time.Tick(tickInterval), time.Tick(contactInterval)
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-g.updateRequests:
			g.goOutIfEnded(ctx)
			sleep(ctx, viewDelay)
			g.updateView()
		case <-tick:
			g.tick()
		case <-contact:
			g.contactSeedsIfAlone()
		}
	}
}

// updateView builds a view of this node and the other members. Those that were in the last view but are missing now have
// left or were put out. updateView declares them dead, because in both cases their ids are never used again.
func (g *membership) updateView() {
	g.updating.Lock()
	defer g.updating.Unlock()
	g.mu.Lock()
	if g.stopped { // keep the last view, so that named actors can still reach other nodes
		g.mu.Unlock()
		return
	}
	t, version := g.term, g.term.version
	view := newView(t.id, append(g.otherMembers(), g.selfMember()))
	view.Resigned = g.resigned
	if len(view.Members) > 1 {
		g.joinProgress.joined = true
	}
	g.mu.Unlock()
	g.node.setView(view)

	g.mu.Lock()
	defer g.mu.Unlock()
	if g.term != t {
		return
	}
	for id := range g.lastView {
		if view.find(id) == nil {
			g.declaredDead[id] = true
		}
	}
	clear(g.lastView)
	for _, m := range view.Members {
		g.lastView[m.ID] = true
	}
	g.viewVersion = version
	g.announceProgress()
}

// otherMembers needs mu.
func (g *membership) otherMembers() []Member {
	if g.isRestarting {
		return nil
	}
	t, alive := g.term, g.delegate.aliveMetas()
	var members []Member
	for p := range t.members() {
		if meta, isAlive := alive[p.record.ID]; isAlive {
			p.meta = &meta
		} else if p.meta != nil {
			t.wake.send() // it may be dead
		}
		if p.meta != nil && t.isAdmitted {
			members = append(members, p.meta.member(p.record.ID))
		}
	}
	return members
}
