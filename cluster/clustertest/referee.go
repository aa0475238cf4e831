package clustertest

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Referee is a cluster.Referee in memory. Its zero value is an empty table.
type Referee struct {
	mu      sync.Mutex
	version int64
	nodes   []protocol.NodeRecord
}

// Heartbeat implements cluster.Referee.
func (r *Referee) Heartbeat(ctx context.Context, self *protocol.NodeRecord) (protocol.NodeTable, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := ctx.Err(); err != nil { // the node may have resigned
		return protocol.NodeTable{}, err
	}
	if r.index(self.ID) < 0 {
		r.nodes = append(r.nodes, *self)
	}
	node := &r.nodes[r.index(self.ID)]
	node.HeartbeatAt, node.Problem = time.Now(), cmp.Or(self.Problem, node.Problem)
	node.IsDraining, node.Unreachable = self.IsDraining, self.Unreachable
	for i := range r.nodes {
		r.nodes[i].Age = node.HeartbeatAt.Sub(r.nodes[i].HeartbeatAt)
	}
	return protocol.NodeTable{Version: r.version, Nodes: slices.Clone(r.nodes)}, nil
}

// ChangeMembers implements cluster.Referee.
func (r *Referee) ChangeMembers(_ context.Context, version int64, changes []protocol.NodeRecord) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if version == r.version {
		r.change(changes...)
	}
	return nil
}

// Resign implements cluster.Referee.
func (r *Referee) Resign(_ context.Context, id string) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.version++
	r.nodes = slices.DeleteFunc(r.nodes, func(n protocol.NodeRecord) bool { return n.ID == id })
	return nil
}

// PutOut ends a membership, as if another node had decided that.
func (r *Referee) PutOut(id, problem string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.change(protocol.NodeRecord{ID: id, Problem: problem})
}

// change moves the changed nodes to the end, so that members are in the order of their admission.
func (r *Referee) change(changes ...protocol.NodeRecord) {
	r.version++
	for c := range slices.Values(changes) {
		if i := r.index(c.ID); i >= 0 {
			node := r.nodes[i]
			node.IsMember, node.Problem = c.IsMember, c.Problem
			r.nodes = append(slices.Delete(r.nodes, i, i+1), node)
		}
	}
}

func (r *Referee) index(id string) int {
	return slices.IndexFunc(r.nodes, func(n protocol.NodeRecord) bool { return n.ID == id })
}
