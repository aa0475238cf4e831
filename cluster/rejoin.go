package cluster

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/lithammer/shortuuid/v4"
)

// When a node is paused or disconnected for longer than gossip waits, the others declare it dead, and its actors start
// on other nodes. The node does not know that. When it runs again, gossip alone would accept it under its old id, and
// its outdated activations would continue. Instead:
//
//  1. The others never admit the old id again. When gossip reports it alive, they send it a deadNotice.
//  2. The node kills its activations and joins under a new id. Its actor system, named actors and client connections
//     stay.
//
// After a network partition both sides have declared each other dead, but only one side rejoins: the one with fewer
// members. If the sizes are equal, the side with the smallest node id stays and the other side rejoins.

// deadNotice informs a node that the sender has declared it dead.
type deadNotice struct {
	DeadID     string `json:"blocked"` // of the node that was declared dead
	From       string `json:"from"`    // id of the sender
	ViewSize   int    `json:"size"`    // members in the sender's view
	SmallestID string `json:"first"`   // of the members in the sender's view
}

// notifyDeadMembers sends a deadNotice to each node that was declared dead and is alive in gossip.
func (g *membership) notifyDeadMembers() {
	g.mu.Lock()
	alive := g.delegate.aliveMembers()
	receivers := slices.DeleteFunc(alive, func(m memberlist.Node) bool { return !g.declaredDead[m.Name] })
	g.mu.Unlock()
	view := g.node.topology.Load().view
	for _, m := range receivers {
		b, err := json.Marshal(deadNotice{
			DeadID: m.Name, From: view.self, ViewSize: len(view.Members), SmallestID: view.Members[0].ID, // sorted by id
		})
		if err != nil { // cannot happen: it has only strings and numbers
			continue
		}
		if err := g.gossip.Load().SendReliable(&m, b); err != nil {
			g.node.log.Debug("cannot notify a node that it was declared dead; trying again", "node", m.Name, "error", err)
		}
	}
}

// handleDeadNotice makes this node rejoin, unless both nodes have declared each other dead and this node's side wins.
func (g *membership) handleDeadNotice(ctx context.Context, notice deadNotice) {
	view := g.node.topology.Load().view
	if notice.DeadID != view.self {
		return // the notice is about a former id of this node
	}
	g.mu.Lock()
	declaredSenderDead := g.declaredDead[notice.From]
	g.mu.Unlock()
	if declaredSenderDead && view.winsAgainst(notice) {
		return
	}
	g.node.log.Warn("other nodes had declared this node dead; it rejoins under a new id, and its clients must reconnect",
		"node", view.self, "by", notice.From)
	g.rejoin(ctx)
}

// winsAgainst reports whether the notice's sender must rejoin, and not this node.
func (v *View) winsAgainst(notice deadNotice) bool {
	if len(v.Members) != notice.ViewSize {
		return len(v.Members) > notice.ViewSize
	}
	return v.Members[0].ID < notice.SmallestID
}

// rejoin joins the cluster again under a new id. The last of its three steps runs in the background.
func (g *membership) rejoin(ctx context.Context) {
	n := g.node
	n.counters.rejoins.Add(1)

	// Step 1: stop owning actors. Kill the activations without saving their state, because other nodes have newer ones.
	n.activations.closed.Store(true) // refuse new activations first, because arriving messages may still be routed by the old view
	g.mu.Lock()
	seeds := slices.Clone(n.cfg.Join)
	for _, m := range g.delegate.aliveMembers() {
		seeds = append(seeds, m.Address())
	}
	g.id, g.joining = shortuuid.New(), true // a joining node runs no actors
	g.mu.Unlock()
	g.updateView()
	n.activations.killAll()

	// Step 2: restart gossip.
	g.mu.Lock()
	g.rejoining = true // freezes the view, so that named actors can still reach the other nodes
	// The other nodes are alive; only this node was cut off. So forget which of them it declared dead. Also forget the
	// members of the last view, or updateView would declare them dead if the restarted gossip has not found them yet.
	wereDeclaredDead := g.declaredDead
	g.declaredDead, g.lastView = map[string]bool{}, map[string]bool{}
	g.mu.Unlock()
	if !g.restartGossip(ctx) {
		return
	}
	slices.Sort(seeds)
	g.contactAddresses(slices.Compact(seeds))
	g.mu.Lock()
	g.rejoining = false
	n.activations.closed.Store(g.draining) // allow new activations again, unless the node is draining
	g.mu.Unlock()
	n.callOnLoss() // lets clients recover from lost messages without waiting for step 3
	g.updateView() // catch up on the changes that happened while the view was frozen

	// Step 3: like a new node, wait until all nodes are admitted. Then own actors again.
	go func() {
		if err := g.finishJoining(ctx); err != nil { // fails only when the node is stopping
			return
		}
		n.log.Info("rejoined the cluster", "node", n.ID())
		n.callOnLoss() // again, because more messages may have been lost since step 2
		n.reportLossTo(wereDeclaredDead)
	}()
}

// restartGossip closes gossip and opens it under the new id. It returns false if ctx ended before that.
func (g *membership) restartGossip(ctx context.Context) bool {
	log := g.node.log
	old := g.gossip.Load()
	if err := old.Leave(announceTimeout); err != nil {
		log.Debug("no other node confirmed that this one leaves", "error", err)
	}
	if err := old.Shutdown(); err != nil {
		log.Warn("cannot close gossip before rejoining", "error", err)
	}
	g.gossip.Store(nil)
	for {
		err := g.openGossip()
		if err == nil {
			return true
		}
		// The port may still be in use for a moment.
		log.Warn("cannot open gossip to rejoin; trying again", "error", err)
		sleep(ctx, reopenInterval)
		if ctx.Err() != nil {
			return false
		}
	}
}

// reportLossTo makes the members with these ids call their OnLoss functions. This node had wrongly declared them dead,
// so they missed messages of its actors.
func (n *Node) reportLossTo(ids map[string]bool) {
	for _, m := range n.topology.Load().view.Members {
		if ids[m.ID] {
			m.sent.count.Add(1) // counts a message that was never sent: the member notices the gap and treats it as a loss
		}
	}
}

// contactLostMembers tries to reach former members, because a network partition may end long after gossip has deleted
// the nodes on the other side. A node that is alone also tries the addresses of Config.Join.
func (g *membership) contactLostMembers() {
	now := time.Now()
	g.mu.Lock()
	for _, m := range g.delegate.aliveMembers() {
		g.lastSeen[m.Address()] = now
	}
	maps.DeleteFunc(g.lastSeen, func(_ string, at time.Time) bool { return now.Sub(at) > lostAddressTTL })
	var addresses []string
	if g.isAlone() {
		addresses = append(addresses, g.node.cfg.Join...)
	}
	for address, seenAt := range g.lastSeen {
		if isLost := seenAt != now; isLost { // the addresses of alive members were set to now above
			addresses = append(addresses, address)
		}
	}
	g.mu.Unlock()
	go g.contactAddresses(addresses) // an address may take seconds to fail
}
