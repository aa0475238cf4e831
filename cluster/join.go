package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/rookery-chat/rookery/protocol/wirepb"
)

const (
	// soloStartDelay is how long a node whose own address is in Config.Join waits for others. After that it counts as
	// joined: if all nodes have the same Join list, the first one has no other node to join.
	soloStartDelay = 5 * time.Second

	helloTimeout     = 500 * time.Millisecond
	admissionTimeout = 3 * time.Second // for the nodes that gossip finds during Start

	tooOldRemedy = "stop all nodes of that release, or upgrade them to the next release first"
)

// joinProgress shows how far the node has come in joining others. membership.mu guards it.
type joinProgress struct {
	startedAt   time.Time
	joined      bool  // this node's view has contained another node at least once
	reachedSelf bool  // an address in Config.Join is that of this node
	lastErr     error // of an address that did not answer
}

// HasJoined reports whether the node has joined the cluster that Config.Join names. Until then it should get no
// clients, because it would serve them as if there were no other nodes. A node without Join is always joined. A node
// whose own address is in Join counts as joined after five seconds without others.
func (n *Node) HasJoined() bool {
	if n.membership == nil || len(n.cfg.Join) == 0 { // no gossip, or no seeds
		return true
	}
	n.membership.mu.Lock()
	defer n.membership.mu.Unlock()
	progress := n.membership.joinProgress
	servesAlone := progress.reachedSelf && time.Since(progress.startedAt) > soloStartDelay
	return progress.joined || servesAlone
}

// contactAddresses joins the gossip of the nodes at all addresses at once. It returns when each has answered or failed.
func (g *membership) contactAddresses(addresses []string) {
	gossip := g.gossip.Load()
	if gossip == nil { // gossip is restarting, because this node rejoins under a new id
		return
	}
	var wg sync.WaitGroup
	for _, address := range addresses {
		wg.Go(func() {
			_, err := gossip.Join([]string{address})
			g.mu.Lock()
			defer g.mu.Unlock()
			if err != nil {
				g.joinProgress.lastErr = err
				g.node.log.Debug("no gossip at this address", "address", address, "error", err)
			} else if g.isAlone() { // the join succeeded but found no other node, so the address is this node's own
				g.joinProgress.reachedSelf = true
			}
		})
	}
	wg.Wait()
}

// isAlone reports whether gossip knows no other node. g.delegate keeps the list of nodes in gossip. The caller holds mu.
func (g *membership) isAlone() bool {
	return !slices.ContainsFunc(g.delegate.aliveMembers(), func(m memberlist.Node) bool { return m.Name != g.id })
}

// logIfAlone warns that no address in Config.Join has led to another node.
func (g *membership) logIfAlone() {
	g.mu.Lock()
	defer g.mu.Unlock()
	join := g.node.cfg.Join
	switch {
	case len(join) == 0 || !g.isAlone(): // no seeds, or another node was found: no warning
	case g.joinProgress.reachedSelf:
		g.node.log.Warn("no other node answers at the addresses to join; this node starts the cluster", "join", join)
	default:
		oneLine := strings.Join(strings.Fields(fmt.Sprint(g.joinProgress.lastErr)), " ")
		g.node.log.Warn("no node answers at the addresses to join; "+
			"this node tries again and is not ready for clients until it has joined", "join", join, "error", oneLine)
	}
}

// finishJoining waits at most admissionTimeout until all nodes in gossip are admitted. Then this node may own actors.
// It fails if one of them is too old, because both would run the same actors on the same database.
func (g *membership) finishJoining(ctx context.Context) error {
	for deadline := time.Now().Add(admissionTimeout); !g.allAdmitted() && time.Now().Before(deadline); {
		sleep(ctx, viewDelay) // a pause of 20 ms between checks
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
	g.mu.Lock()
	for _, peer := range g.delegate.aliveMembers() {
		var meta gossipMeta
		if json.Unmarshal(peer.Meta, &meta) == nil && meta.isTooOld() {
			g.mu.Unlock()
			return fmt.Errorf("cluster: the node at %s is too old for this one; %s", meta.address(), tooOldRemedy)
		}
	}
	g.joining = false
	g.mu.Unlock()
	g.publishSelf() // gossips that this node has finished joining
	return nil
}

// allAdmitted reports whether every node in gossip is admitted, or was declared dead.
func (g *membership) allAdmitted() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return !slices.ContainsFunc(g.delegate.aliveMembers(), func(m memberlist.Node) bool {
		return m.Name != g.id && !g.admitted[m.Name] && !g.declaredDead[m.Name]
	})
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
			g.requestUpdate() // a new view will be built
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
