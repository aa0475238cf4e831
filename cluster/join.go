package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

const (
	// soloStartDelay is how long a node whose own address is in Config.Join waits for others. After that it counts as
	// joined: if all nodes have the same Join list, the first one has no other node to join.
	soloStartDelay = 5 * time.Second

	admissionTimeout = 3 * time.Second // how long Start waits for nodes that run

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
	return !slices.ContainsFunc(g.delegate.aliveMembers(), func(m memberlist.Node) bool { return m.Name != g.term.id })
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

// contactSeedsIfAlone lets a node join that has started before its seeds.
func (g *membership) contactSeedsIfAlone() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.isAlone() {
		go g.contactAddresses(g.node.cfg.Join) // an address may take seconds to fail
	}
}

// gossipAddresses returns the seeds and the addresses of the nodes in gossip. The caller holds mu.
func (g *membership) gossipAddresses() []string {
	addresses := slices.Clone(g.node.cfg.Join)
	for _, m := range g.delegate.aliveMembers() {
		addresses = append(addresses, m.Address())
	}
	slices.Sort(addresses)
	return slices.Compact(addresses)
}

// refuseTooOld fails if a node in gossip is too old, because both would run the same actors on the same database.
func (g *membership) refuseTooOld() error {
	for _, meta := range g.delegate.aliveMetas() {
		if meta.isTooOld() {
			return fmt.Errorf("cluster: the node at %s is too old for this one; %s", meta.address(), tooOldRemedy)
		}
	}
	return nil
}

// awaitJoined returns when the node serves, or when other nodes run that it has not reached within admissionTimeout.
func (g *membership) awaitJoined(ctx context.Context, t *term) error {
	timeout := time.After(admissionTimeout + announceTimeout)
	for hasWaitedForCrashed := false; ; hasWaitedForCrashed = true {
		select {
		case <-t.joined:
			return nil
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-timeout:
		}
		g.mu.Lock()
		isAnyRunning := slices.ContainsFunc(t.rows, func(r row) bool { return r.IsMember && r.ID != t.id && r.silence < deadSilence })
		g.mu.Unlock()
		if isAnyRunning || hasWaitedForCrashed {
			return nil
		}
		timeout = time.After(maxSilence)
	}
}

// serveWhenAccepted waits until all members have this node in their view: only then do they tell it about lost rights.
func (g *membership) serveWhenAccepted(t *term) {
	n := g.node
	for !g.isAccepted(t) {
		if t.ctx.Err() != nil {
			return
		}
		sleep(t.ctx, viewDelay)
	}
	g.updateView()
	if t.exclusions > 0 {
		n.callOnLoss() // for what was cached while the node was out
	}
	g.mu.Lock()
	if t.ctx.Err() != nil {
		g.mu.Unlock()
		return
	}
	t.servingSince = time.Now()
	n.activations.closed.Store(g.draining)
	g.renewLease(t)
	n.lease.outReason.Store(nil)
	g.mu.Unlock()
	g.updateView()
	g.publishSelf()
	if t.exclusions > 0 {
		n.log.Info("rejoined the cluster", "node", t.id)
	}
	close(t.joined)
}

func (g *membership) isAccepted(t *term) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	for p := range t.members() {
		if p.acceptedAt.IsZero() {
			return false
		}
	}
	return t.isAdmitted
}
