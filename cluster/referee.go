package cluster

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Referee stores the table of members, so that all nodes agree on it although they can't reach each other.
type Referee interface {
	// Heartbeat stores that a node is alive, with its record except for IsMember, and returns the table. If the table has
	// the node as a member, any node that puts it out afterward must see this heartbeat.
	Heartbeat(ctx context.Context, self *protocol.NodeRecord) (protocol.NodeTable, error)
	// ChangeMembers sets IsMember and Problem of nodes, unless the table has another version by now.
	ChangeMembers(ctx context.Context, version int64, changes []protocol.NodeRecord) error
	// Resign deletes a node.
	Resign(ctx context.Context, id string) error
}

// When a member is put out. Each time counts only while the deciding node itself reaches the referee.
const (
	deadSilence = 2 * time.Second // without a heartbeat, if gossip has lost the node too or another has its address
	maxSilence  = 8 * time.Second // without a heartbeat

	// After a link breaks, the reports of all nodes must have settled, or the smaller side could win.
	reportsSettle = 2 * time.Second
	maxReportAge  = 5 * time.Second // reports that keep changing don't delay the decision for longer
)

// Why a member was put out, besides cantReach.
const (
	problemDead      = "it stopped responding"
	problemNoReferee = "it can't reach Postgres"
)

func cantReach(node *protocol.NodeRecord, address string) string {
	return "it can't reach " + cmp.Or(node.Name, "the node") + " at " + address
}

func cantReachNode(node *protocol.NodeRecord) string {
	return cantReach(node, node.GossipAddress+" or "+node.Address)
}

// situation is what a node knows when it decides about members.
type situation struct {
	nodes        []row
	connectedFor time.Duration   // since when the heartbeats of this node have succeeded without a break
	isLost       map[string]bool // by gossip
}

// silence doesn't count the time in which the referee may have been down for all nodes.
func (s *situation) silence(n *row) time.Duration {
	return min(n.silence, s.connectedFor)
}

func (s *situation) members() (members []*row) {
	for i := range s.nodes {
		if s.nodes[i].IsMember {
			members = append(members, &s.nodes[i])
		}
	}
	return members
}

// decide returns the members to put out. It is for a node that is a member itself.
func (s *situation) decide() (out []protocol.NodeRecord) {
	// If some of the lost nodes still send heartbeats, this node may be the one that is cut off.
	areLostDead := !slices.ContainsFunc(s.members(), func(m *row) bool {
		return s.isLost[m.ID] && s.silence(m) < deadSilence
	})
	var rest []*row
	for _, m := range s.members() {
		switch {
		case s.isLost[m.ID] && areLostDead, s.silence(m) >= deadSilence && hasSuccessor(m, s.nodes), s.silence(m) >= maxSilence:
			out = append(out, protocol.NodeRecord{ID: m.ID, Problem: s.problemOfSilent(m)})
		default:
			rest = append(rest, m)
		}
	}
	return append(out, s.resolveBrokenLinks(rest)...)
}

func (s *situation) problemOfSilent(m *row) string {
	isReported := slices.ContainsFunc(s.nodes, func(n row) bool { return n.IsMember && slices.Contains(n.Unreachable, m.ID) })
	if s.isLost[m.ID] || isReported || hasSuccessor(m, s.nodes) {
		return problemDead
	}
	return problemNoReferee
}

// resolveBrokenLinks puts members out until the others can all reach each other. It begins with those that have the most
// broken links, so the largest side of a partition stays.
func (s *situation) resolveBrokenLinks(members []*row) (out []protocol.NodeRecord) {
	cutOffFrom := func(m *row) []*row {
		return slices.DeleteFunc(slices.Clone(members), func(other *row) bool {
			return !slices.Contains(m.Unreachable, other.ID) && !slices.Contains(other.Unreachable, m.ID)
		})
	}
	if !s.haveReportsSettled(members) {
		return nil
	}
	for {
		var worst, unreached *row
		var highest int
		for _, m := range members {
			others := cutOffFrom(m)
			if len(others) == 0 {
				continue
			}
			penalty := len(others)
			if s.silence(m) >= deadSilence {
				penalty += 2 * len(members)
			} else if m.IsDraining { // its side might have no node that runs actors
				penalty += len(members)
			}
			if penalty >= highest { // in a tie, the node that joined last
				worst, unreached, highest = m, others[0], penalty
			}
		}
		if worst == nil {
			return out
		}
		problem := cantReachNode(&unreached.NodeRecord)
		if s.silence(worst) >= deadSilence {
			problem = problemDead
		}
		out = append(out, protocol.NodeRecord{ID: worst.ID, Problem: problem})
		members = slices.DeleteFunc(members, func(m *row) bool { return m == worst })
	}
}

func (s *situation) haveReportsSettled(members []*row) bool {
	newest, oldest := s.connectedFor, time.Duration(0)
	for _, m := range members {
		newest = min(newest, m.reportAge) // also of a report that was withdrawn, because the link may have healed
		if len(m.Unreachable) > 0 {
			oldest = max(oldest, min(m.reportAge, s.connectedFor))
		}
	}
	return newest >= reportsSettle || oldest >= maxReportAge
}

// decideAfterCrash returns all members if none of them runs anymore. It is for a node that waits to become a member.
func (s *situation) decideAfterCrash() (out []protocol.NodeRecord) {
	for _, m := range s.members() {
		if s.silence(m) < maxSilence && (s.silence(m) < deadSilence || !hasSuccessor(m, s.nodes)) {
			return nil
		}
		out = append(out, protocol.NodeRecord{ID: m.ID, Problem: problemDead})
	}
	return out
}

// hasSuccessor reports whether a node has restarted or taken a new id.
func hasSuccessor(n *row, nodes []row) bool {
	return slices.ContainsFunc(nodes, func(other row) bool {
		return other.GossipAddress == n.GossipAddress && cmp.Or(cmp.Compare(other.silence, n.silence), cmp.Compare(other.Age, n.Age)) < 0
	})
}

// OutNodes returns the other nodes that are out of the cluster and may still run.
func (n *Node) OutNodes() (out []protocol.NodeRecord) {
	g := n.membership
	if g == nil {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	nodes := g.term.rows
	for i := range nodes {
		node := &nodes[i]
		listedFor := maxSilence
		if node.Problem == problemNoReferee {
			listedFor = 10 * time.Minute
		}
		hasStopped := node.Problem == problemDead || node.silence >= listedFor
		if !node.IsMember && node.ID != g.term.id && !hasStopped && !hasSuccessor(node, nodes) {
			out = append(out, node.NodeRecord)
		}
	}
	return out
}
