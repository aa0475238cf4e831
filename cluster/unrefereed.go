package cluster

import (
	"context"
	"encoding/json"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// Nodes of revision 1 know no referee, so gossip alone decides about them: such a node is a member from its answer to a
// hello until gossip loses it. When gossip finds it again, a deadNotice makes it rejoin under a new id. It treats this node
// in the same way. Both sides of a partition between such nodes keep serving.

const (
	helloTimeout       = 500 * time.Millisecond
	deadNoticeInterval = 500 * time.Millisecond
)

// deadNotice informs a node that the sender has declared it dead.
type deadNotice struct {
	DeadID string `json:"blocked"`
	From   string `json:"from"`
	// ViewSize decides when both have declared each other dead: the node with the smaller view rejoins.
	ViewSize int `json:"size"`
}

// unrefereedMembers returns the nodes in gossip that the referee doesn't decide about, if they were admitted. The caller
// holds mu.
func (g *membership) unrefereedMembers(alive map[string]gossipMeta) (members []Member) {
	for id, meta := range alive {
		isFormerSelf := meta.Host == g.host && meta.Port == g.advertisedRemotingPort
		if meta.HasReferee && g.referee != nil || isFormerSelf || g.declaredDead[id] {
			continue
		}
		member := meta.member(id)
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
	maps.DeleteFunc(g.admitted, func(id string, _ bool) bool {
		_, isAlive := alive[id]
		return !isAlive
	})
	return members
}

// admitAfterHello admits a node to the view as soon as it answers a message over remoting. A node that takes part in
// gossip but cannot be reached over remoting, because of a firewall or a missing certificate, would otherwise own
// actors that no other node can use.
func (g *membership) admitAfterHello(m Member) {
	n := g.node
	m.idHash, m.endpoint = hashNode(m.ID), endpointOf(m.Address()) // needed for sending; m is not in a view yet
	for try := 0; n.ctx.Err() == nil; try++ {
		ctx, cancel := context.WithTimeout(n.ctx, helloTimeout)
		answered := n.requestSignal(ctx, &m, &wirepb.Envelope{Type: signalHello}).status == statusDone
		g.mu.Lock()
		giveUp := g.stopped || !g.delegate.isAlive(m.ID)
		if giveUp {
			delete(g.admitted, m.ID) // the entry was false, which means "waiting for its answer"
		} else if answered {
			g.admitted[m.ID] = true
		}
		g.mu.Unlock()
		if giveUp || answered {
			cancel()
			g.updateRequests.send()
			return
		}
		if try%20 == 2 { // on the third try, then every 20 tries (ten seconds)
			n.log.Warn("a node takes part in gossip but does not answer over remoting, so it is not admitted; "+
				"check its address and firewall, and that all nodes or none have certificates", "node", m.ID, "address", m.Address())
		}
		<-ctx.Done() // try again after helloTimeout
		cancel()
	}
}

// notifyDeadMembers sends a deadNotice to each node without a referee that was declared dead and is alive in gossip.
func (g *membership) notifyDeadMembers() {
	g.mu.Lock()
	self, metas := g.term.id, g.delegate.aliveMetas()
	receivers := slices.DeleteFunc(g.delegate.aliveMembers(), func(m memberlist.Node) bool {
		return !g.declaredDead[m.Name] || metas[m.Name].HasReferee
	})
	g.mu.Unlock()
	gossip := g.gossip.Load()
	for _, m := range receivers {
		b, _ := json.Marshal(deadNotice{DeadID: m.Name, From: self, ViewSize: math.MaxInt32}) // cannot fail
		go func() {
			if err := gossip.SendReliable(&m, b); err != nil {
				g.node.log.Debug("cannot notify a node that it was declared dead; trying again", "node", m.Name, "error", err)
			}
		}()
	}
}

// handleDeadNotice takes this node out, unless it has declared the sender dead too: then the sender rejoins.
func (g *membership) handleDeadNotice(notice deadNotice) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if notice.DeadID == g.term.id && !g.declaredDead[notice.From] {
		g.endTerm(g.term, problemDead)
	}
}
