package cluster

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	heartbeatInterval = time.Second
	hurriedInterval   = 250 * time.Millisecond // while a decision may be near
	refereeTimeout    = 4 * time.Second
)

// sendHeartbeats keeps the table of a term current, and decides about members. Every node decides by the same rules, and the
// version of the table lets only one of them succeed.
func (g *membership) sendHeartbeats(t *term) {
	hasFailed := false
	for t.ctx.Err() == nil {
		ctx, cancel := context.WithTimeout(t.ctx, refereeTimeout)
		sentAt := time.Now()
		table, err := g.referee.Heartbeat(ctx, g.ownRecord(t))
		changes, interval := g.handleHeartbeat(t, sentAt, table, err)
		if len(changes) > 0 {
			if err = g.referee.ChangeMembers(ctx, table.Version, changes); err == nil {
				interval = 0
			}
		}
		cancel()
		if err != nil && !hasFailed && t.ctx.Err() == nil {
			g.node.log.Warn("cannot write this node's heartbeat to Postgres; trying again", "error", err)
		}
		hasFailed = err != nil
		t.wake.wait(t.ctx, interval-time.Since(sentAt))
	}
}

func (g *membership) ownRecord(t *term) *protocol.NodeRecord {
	gossipAddress := g.node.GossipAddr()
	g.mu.Lock()
	defer g.mu.Unlock()
	self := &protocol.NodeRecord{
		ID: t.id, Name: g.node.cfg.Name, GossipAddress: gossipAddress, Address: g.selfMember().Address(), IsDraining: g.draining,
	}
	if !t.isAdmitted {
		self.Problem = t.problem
	}
	for p := range t.members() {
		if p.missedTicks >= unreachableTicks || p.missedTicks >= troubledTicks && !t.isAdmitted {
			self.Unreachable = append(self.Unreachable, p.record.ID)
		}
	}
	slices.Sort(self.Unreachable)
	return self
}

// handleHeartbeat returns what to change in the table, and the time until the next heartbeat.
func (g *membership) handleHeartbeat(t *term, sentAt time.Time, table protocol.NodeTable, err error) ([]protocol.NodeRecord, time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := time.Now()
	if t.ctx.Err() != nil {
		return nil, 0
	}
	if err != nil {
		t.connectedSince, t.stableSince, t.awakeAt = time.Time{}, time.Time{}, now
		if !t.isAdmitted {
			g.setProblem(t, problemNoReferee)
		}
		return nil, heartbeatInterval
	}
	if t.connectedSince.IsZero() || now.Sub(sentAt) >= deadSilence || sentAt.Sub(t.readAt) >= deadSilence {
		t.connectedSince = now
	}
	rows := observe(t.rows, table.Nodes, now, now.Sub(t.readAt))
	s := &situation{nodes: rows, connectedFor: now.Sub(t.connectedSince), isLost: map[string]bool{}}
	self := cmp.Or(findRow(rows, t.id), &row{})
	if t.isAdmitted && !self.IsMember {
		g.endTerm(t, cmp.Or(self.Problem, problemDead))
		return nil, 0
	}
	hasChanged := table.Version != t.version
	t.rows, t.version, t.isAdmitted = rows, table.Version, self.IsMember
	t.heartbeatAt, t.readAt = sentAt, now
	if t.awakeAt.Before(sentAt) {
		t.awakeAt = sentAt
	}
	g.updatePeers(t, now)
	g.renewLease(t)
	if hasChanged {
		g.updateRequests.send()
		t.wakePeers()
	}
	if !t.isAdmitted {
		return g.applyForAdmission(t, s, now)
	}
	interval := heartbeatInterval
	for p := range t.members() {
		s.isLost[p.record.ID] = p.meta != nil && !g.delegate.isAlive(p.record.ID)
		if s.isLost[p.record.ID] || p.missedTicks >= troubledTicks {
			interval = hurriedInterval
		}
	}
	return s.decide(), interval
}

// applyForAdmission makes this node a member once it reaches all members. The caller holds mu.
func (g *membership) applyForAdmission(t *term, s *situation, now time.Time) ([]protocol.NodeRecord, time.Duration) {
	admission := []protocol.NodeRecord{{ID: t.id, IsMember: true}}
	members := s.members()
	isAnyAnswering := slices.ContainsFunc(members, func(m *row) bool { return t.peers[m.ID].isAnswering() })
	if crashed := s.decideAfterCrash(); len(crashed) == len(members) && !isAnyAnswering {
		return append(crashed, admission...), hurriedInterval
	}
	for _, m := range members {
		switch p := t.peers[m.ID]; {
		case p.missedTicks >= troubledTicks:
			g.setProblem(t, g.problemWith(p))
			t.stableSince = time.Time{}
			return nil, hurriedInterval
		case s.silence(m) >= deadSilence: // it couldn't read that this node was admitted
			g.setProblem(t, "the node at "+m.Address+" runs, but can't reach Postgres or uses another copy of the database")
			return nil, heartbeatInterval
		case !p.wasReached:
			return nil, hurriedInterval
		}
	}
	if t.stableSince.IsZero() {
		t.stableSince = now
	}
	if now.Sub(t.stableSince) < t.probation() {
		g.setProblem(t, t.onProbation())
		return nil, heartbeatInterval
	}
	return admission, hurriedInterval
}
