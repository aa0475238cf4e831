package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"os"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/rookery-chat/rookery/protocol"
)

// gossipMeta describes a node in gossip. memberlist allows 512 bytes.
type gossipMeta struct {
	Host     string            `json:"h"` // of remoting
	Port     int               `json:"p"` // of remoting
	Draining bool              `json:"d,omitempty"`
	Kinds    []string          `json:"k"`           // of actors that the node can run
	Name     string            `json:"n,omitempty"` // Config.Name
	Labels   []string          `json:"l,omitempty"` // Config.Labels
	Revision protocol.Revision `json:"r,omitempty"`
}

func (m gossipMeta) member(id string) Member {
	return Member{
		ID: id, Name: m.Name, Labels: m.Labels, Host: m.Host, Port: m.Port, Draining: m.Draining, kinds: m.Kinds, revision: m.Revision,
	}
}

func (m gossipMeta) isTooOld() bool { return m.Revision < protocol.OldestRevision }

func (m gossipMeta) address() string { return net.JoinHostPort(m.Host, strconv.Itoa(m.Port)) }

// gossipDelegate is the Delegate and EventDelegate of one memberlist instance. memberlist holds locks while it calls these
// methods, so they only record what happened. Another goroutine then updates the view.
type gossipDelegate struct {
	membership *membership

	mu    sync.Mutex           // no other lock is taken while it is held
	alive []memberlist.Node    // copies, because memberlist changes the originals; Node.Name is the id
	lost  map[string]time.Time // id -> when gossip lost the node; it stays in alive while confirmDeath runs
}

func newGossipDelegate(m *membership) *gossipDelegate {
	return &gossipDelegate{membership: m, lost: map[string]time.Time{}}
}

// aliveMembers returns the nodes in gossip, including this one, in the order in which gossip found them.
func (d *gossipDelegate) aliveMembers() []memberlist.Node {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.alive)
}

// aliveMetas returns how the nodes in gossip describe themselves, by id.
func (d *gossipDelegate) aliveMetas() map[string]gossipMeta {
	metas := map[string]gossipMeta{}
	for _, m := range d.aliveMembers() {
		var meta gossipMeta
		if json.Unmarshal(m.Meta, &meta) == nil {
			metas[m.Name] = meta
		}
	}
	return metas
}

func (d *gossipDelegate) isAlive(id string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.ContainsFunc(d.alive, hasID(id))
}

func hasID(id string) func(memberlist.Node) bool {
	return func(m memberlist.Node) bool { return m.Name == id }
}

func (d *gossipDelegate) NotifyJoin(m *memberlist.Node) {
	var meta gossipMeta
	if json.Unmarshal(m.Meta, &meta) == nil && meta.isTooOld() {
		d.membership.node.log.Error("a node is too old for this cluster and is not admitted; "+tooOldRemedy, "address", meta.address())
	}
	d.NotifyUpdate(m)
}

func (d *gossipDelegate) NotifyUpdate(m *memberlist.Node) {
	copied := memberlist.Node{Name: m.Name, Addr: slices.Clone(m.Addr), Port: m.Port, Meta: slices.Clone(m.Meta)}
	d.mu.Lock()
	if i := slices.IndexFunc(d.alive, hasID(m.Name)); i >= 0 {
		d.alive[i] = copied
	} else {
		d.alive = append(d.alive, copied)
	}
	delete(d.lost, m.Name)
	d.mu.Unlock()
	d.membership.updateRequests.send()
}

// NotifyLeave runs when gossip has lost a node, whether the node left or failed.
func (d *gossipDelegate) NotifyLeave(m *memberlist.Node) {
	lostAt := time.Now()
	d.mu.Lock()
	d.lost[m.Name] = lostAt
	d.mu.Unlock()
	var meta gossipMeta
	if m.State == memberlist.StateLeft || json.Unmarshal(m.Meta, &meta) != nil { // it left on purpose, or has no address
		d.removeLost(m.Name, lostAt)
		return
	}
	go d.confirmDeath(m.Name, lostAt, meta.address())
}

const (
	maxLostFor           = 5 * time.Second // even if the process of the node exists
	processCheckInterval = 200 * time.Millisecond
)

// confirmDeath waits until the process of a lost node has ended, or for maxLostFor, and then removes the node. It waits
// because on a busy machine a process can go seconds without CPU time, which is no reason to move its actors.
func (d *gossipDelegate) confirmDeath(id string, lostAt time.Time, remotingAddr string) {
	ctx := d.membership.node.ctx
	for time.Since(lostAt) < maxLostFor && d.isLost(id, lostAt) && processExists(ctx, remotingAddr) {
		sleep(ctx, processCheckInterval)
	}
	d.removeLost(id, lostAt)
}

// processExists reports whether a connection to address opens and stays open. It does so even if the process gets no CPU
// time, because the operating system accepts it. If the process has ended, a proxy in front of it accepts and then closes.
func processExists(ctx context.Context, address string) bool {
	conn, err := (&net.Dialer{Timeout: 500 * time.Millisecond}).DialContext(ctx, "tcp", address)
	if err != nil {
		return false
	}
	defer func() { _ = conn.Close() }()
	_ = conn.SetReadDeadline(time.Now().Add(100 * time.Millisecond)) // if this fails, Read fails too
	_, err = conn.Read(make([]byte, 1))
	return err == nil || errors.Is(err, os.ErrDeadlineExceeded) // a timeout means that the connection stayed open
}

// isLost reports whether the node has stayed lost since lostAt, without gossip finding it again.
func (d *gossipDelegate) isLost(id string, lostAt time.Time) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.lost[id].Equal(lostAt)
}

// removeLost removes a node unless gossip has found it again since lostAt.
func (d *gossipDelegate) removeLost(id string, lostAt time.Time) {
	d.mu.Lock()
	if d.lost[id].Equal(lostAt) {
		delete(d.lost, id)
		d.alive = slices.DeleteFunc(d.alive, hasID(id))
	}
	d.mu.Unlock()
	d.membership.updateRequests.send()
}

// NodeMeta returns the gossipMeta of this node.
func (d *gossipDelegate) NodeMeta(limit int) []byte {
	d.membership.mu.Lock()
	self := d.membership.selfMember()
	d.membership.mu.Unlock()
	b, err := json.Marshal(gossipMeta{
		Host: self.Host, Port: self.Port, Draining: self.Draining, Kinds: self.kinds, Name: self.Name, Labels: self.Labels,
		Revision: protocol.CurrentRevision,
	})
	if err != nil || len(b) > limit {
		d.membership.node.log.Error("the description of this node is too long for gossip, so other nodes ignore it; "+
			"use fewer or shorter kind names", "bytes", len(b), "limit", limit)
		return nil
	}
	return b
}

// The other methods of memberlist.Delegate do nothing: all state is in NodeMeta.

func (d *gossipDelegate) NotifyMsg([]byte)                {}
func (d *gossipDelegate) GetBroadcasts(int, int) [][]byte { return nil }
func (d *gossipDelegate) LocalState(bool) []byte          { return nil }
func (d *gossipDelegate) MergeRemoteState([]byte, bool)   {}
