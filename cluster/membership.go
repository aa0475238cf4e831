package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

const (
	viewDelay          = 20 * time.Millisecond  // gossip events within this time are merged into one new view
	reopenInterval     = 200 * time.Millisecond // between attempts to open gossip during a rejoin
	contactInterval    = 3 * time.Second        // between attempts to reach former members
	lostAddressTTL     = 10 * time.Minute       // how long the node tries to reach a former member
	announceTimeout    = 500 * time.Millisecond // for other nodes to learn that this one joins or leaves
	deadNoticeInterval = 500 * time.Millisecond // between notices to a node that it was declared dead
)

// membership takes part in gossip and builds a new View after each change. It never readmits an id that was declared dead.
type membership struct {
	node *Node

	// Set before start.
	bindHost               string
	host                   string // where other nodes reach gossip and remoting
	advertisedGossipPort   int    // 0: the same as gossipBindPort
	advertisedRemotingPort int

	updateRequests chan struct{}                         // capacity 1
	deadNotices    chan deadNotice                       // received from nodes that have declared this one dead
	stopLoop       context.CancelFunc                    // ends run; nil before run was started
	loopDone       chan struct{}                         // closed when run has ended
	gossip         atomic.Pointer[memberlist.Memberlist] // nil before start, and while rejoin restarts it

	updating sync.Mutex // held during updateView, because calls of setView must not overlap

	mu             sync.Mutex      // guards the following fields
	gossipBindPort int             // 0 until the system has chosen it
	id             string          // of this node
	delegate       *gossipDelegate // records which nodes are alive according to gossip
	joinProgress   joinProgress    // how far this node has come in joining the seeds
	joining        bool            // until finishJoining returns; this node must not own actors yet
	draining       bool
	stopped        bool                 // shutdown was called; the view does not change any more
	rejoining      bool                 // gossip is restarting under a new id; the view does not change
	lastView       map[string]bool      // ids of the members in the last view
	declaredDead   map[string]bool      // ids that this node never admits again
	admitted       map[string]bool      // by node id; false: has not answered over remoting yet, or is too old
	lastSeen       map[string]time.Time // gossip address -> when gossip last had a node there
}

// newMembership returns a membership that has chosen the addresses of the node, but takes no part in gossip yet.
func newMembership(n *Node) (*membership, error) {
	g := &membership{
		node: n, id: n.system.ID, joining: true,
		updateRequests: make(chan struct{}, 1), deadNotices: make(chan deadNotice, 64), loopDone: make(chan struct{}),
		lastView: map[string]bool{}, declaredDead: map[string]bool{}, admitted: map[string]bool{},
		lastSeen: map[string]time.Time{},
	}
	return g, g.chooseAddresses()
}

// selfMember describes this node. Once start has been called, the caller must hold mu.
func (g *membership) selfMember() Member {
	return Member{
		ID: g.id, Name: g.node.cfg.Name, Host: g.host, Port: g.advertisedRemotingPort,
		Draining: g.joining || g.draining, kinds: g.node.kindNames,
	}
}

// start opens gossip, contacts the seeds, and waits a limited time until the nodes that it found are admitted.
func (g *membership) start(ctx context.Context) error {
	if err := g.openGossip(); err != nil {
		return err
	}
	loopCtx, cancel := context.WithCancel(g.node.ctx)
	g.stopLoop = cancel
	g.joinProgress.startedAt = time.Now()
	g.contactAddresses(g.node.cfg.Join)
	g.logIfAlone()
	g.updateView()
	go g.run(loopCtx)
	return g.finishJoining(ctx)
}

func (g *membership) openGossip() error {
	c := memberlist.DefaultLANConfig()
	c.Name = g.id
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
	c.SecretKey = g.node.cfg.Secret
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
	g.delegate = delegate
	g.gossip.Store(gossip)
	if g.gossipBindPort == 0 {
		g.gossipBindPort = int(gossip.LocalNode().Port) // used again after a rejoin
	}
	return nil
}

// publishSelf gossips a changed description of this node and updates the view.
func (g *membership) publishSelf() {
	gossip := g.gossip.Load()
	if gossip == nil { // rejoin is restarting gossip, which will start with the new description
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
	g.mu.Unlock()
	g.publishSelf()
}

// shutdown stops gossip. If graceful, it announces to the others that this node leaves.
func (g *membership) shutdown(graceful bool) error {
	g.mu.Lock()
	g.stopped = true
	g.mu.Unlock()
	if g.stopLoop != nil {
		g.stopLoop()
		<-g.loopDone // a rejoin may be running
	}
	gossip := g.gossip.Load()
	if gossip == nil {
		return nil
	}
	if graceful {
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
	contact := time.NewTicker(contactInterval)
	defer contact.Stop()
	notifyDead := time.NewTicker(deadNoticeInterval)
	defer notifyDead.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-g.updateRequests:
			sleep(ctx, viewDelay)
			g.updateView()
		case notice := <-g.deadNotices:
			g.handleDeadNotice(ctx, notice)
		case <-notifyDead.C:
			g.notifyDeadMembers()
		case <-contact.C:
			g.contactLostMembers()
		}
	}
}

func sleep(ctx context.Context, d time.Duration) {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
	case <-t.C:
	}
}

func (g *membership) requestUpdate() {
	select {
	case g.updateRequests <- struct{}{}:
	default: // run has not handled the previous request yet
	}
}

// updateView builds a view of this node and the admitted nodes. Members that were in the last view but are missing now
// have left or failed. updateView declares them dead, because in both cases their ids are never used again.
func (g *membership) updateView() {
	g.updating.Lock()
	defer g.updating.Unlock()
	g.mu.Lock()
	if g.stopped || g.rejoining { // keep the last view, so that named actors can still reach other nodes
		g.mu.Unlock()
		return
	}
	view := newView(g.id, append(g.admittedMembers(g.delegate.aliveMembers()), g.selfMember()))
	if len(view.Members) > 1 {
		g.joinProgress.joined = true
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
	g.mu.Unlock()
	g.node.setView(view)
}

// admittedMembers returns the other nodes in gossip that were admitted. For a node that it sees for the first time, it
// starts admitAfterHello, which tests the remoting connection. The caller holds mu.
func (g *membership) admittedMembers(peers []memberlist.Node) []Member {
	var members []Member
	alive := map[string]bool{}
	for _, peer := range peers {
		id := peer.Name // memberlist's Name is the node id
		alive[id] = true
		var meta gossipMeta // how the peer describes itself
		if id == g.id || g.declaredDead[id] || json.Unmarshal(peer.Meta, &meta) != nil {
			continue
		}
		if meta.Host == g.host && meta.Port == g.advertisedRemotingPort { // this node under a former id
			continue
		}
		member := Member{
			ID: id, Name: meta.Name, Host: meta.Host, Port: meta.Port, Draining: meta.Draining,
			kinds: meta.Kinds, revision: meta.Revision,
		}
		hasAnswered, wasAsked := g.admitted[id]
		switch {
		case hasAnswered:
			members = append(members, member)
		case !wasAsked && meta.isTooOld():
			g.admitted[id] = false
			g.node.log.Error("a node is too old for this cluster and is not admitted; "+tooOldRemedy, "address", member.Address())
		case !wasAsked:
			g.admitted[id] = false
			go g.admitAfterHello(member)
		}
	}
	maps.DeleteFunc(g.admitted, func(id string, _ bool) bool { return !alive[id] }) // or the map would grow for ever
	return members
}
