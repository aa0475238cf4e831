package cluster_test

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/memberlist"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// gossipOnlyNode stands for a node of another release. TestUpgradeNodeByNode in cmd/rookery/servertest uses a real one.
type gossipOnlyNode struct {
	memberlist.Delegate

	address  string // of remoting, where nothing listens
	revision protocol.Revision
	gossip   *memberlist.Memberlist
}

func startGossipOnlyNode(t *testing.T, id string, revision protocol.Revision, join ...string) *gossipOnlyNode {
	t.Helper()
	address, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	n := &gossipOnlyNode{address: address, revision: revision}
	c := memberlist.DefaultLocalConfig()
	c.Name, c.BindAddr, c.BindPort, c.AdvertiseAddr, c.AdvertisePort = id, "127.0.0.1", 0, "127.0.0.1", 0
	c.SecretKey, c.Label, c.Delegate, c.LogOutput = clusterSecret, "rookery", n, io.Discard
	if n.gossip, err = memberlist.Create(c); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = n.gossip.Shutdown() })
	if _, err := n.gossip.Join(join); err != nil {
		t.Fatal(err)
	}
	return n
}

func (n *gossipOnlyNode) NodeMeta(int) []byte {
	host, port, _ := strings.Cut(n.address, ":")
	return fmt.Appendf(nil, `{"h":%q,"p":%s,"k":[],"n":"other","r":%d}`, host, port, n.revision)
}
func (*gossipOnlyNode) NotifyMsg([]byte)                {}
func (*gossipOnlyNode) GetBroadcasts(int, int) [][]byte { return nil }
func (*gossipOnlyNode) LocalState(bool) []byte          { return nil }

// A running node doesn't admit one that is too old, and no node starts beside it, even if it could join the others.
func TestTooOldNodeIsRefused(t *testing.T) {
	var log warnings
	n := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret, Log: log.logger()})
	old := startGossipOnlyNode(t, "old", protocol.OldestRevision-1, n.GossipAddr())
	eventually(t, "the node logs the refusal", func() bool { return log.contain("too old") })
	if ids := n.View().IDs(); len(ids) != 1 {
		t.Errorf("members: %v", ids)
	}
	expectNoPlaintext(t, n)

	next := cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret, Join: []string{n.GossipAddr()}, Referee: refereeOf(t)}
	if _, err := cluster.Start(t.Context(), next); err == nil || !strings.Contains(err.Error(), old.address+" is too old") {
		t.Errorf("start beside the old node: %v", err)
	}
}

func TestLowestRevision(t *testing.T) {
	testenv.Part(t, "packages")
	n := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret})
	referee := refereeOf(t)
	for revision, want := range map[protocol.Revision]protocol.Revision{
		protocol.CurrentRevision + 1: protocol.CurrentRevision, protocol.OldestRevision: protocol.OldestRevision,
	} {
		id := fmt.Sprint("revision ", revision)
		other := startGossipOnlyNode(t, id, revision, n.GossipAddr())
		table, _ := referee.Heartbeat(t.Context(), &protocol.NodeRecord{
			ID: id, Address: other.address, GossipAddress: other.gossip.LocalNode().Address(),
		})
		_ = referee.ChangeMembers(t.Context(), table.Version, []protocol.NodeRecord{{ID: id, IsMember: true}})
		eventually(t, id+" is a member", func() bool { return isMember(n, id) })
		if got := n.View().LowestRevision(); got != want {
			t.Errorf("beside %s: %d, want %d", id, got, want)
		}
		_ = referee.Resign(t.Context(), id)
		awaitMembers(t, n)
		if got := n.View().LowestRevision(); got != protocol.CurrentRevision {
			t.Errorf("after %s has left: %d", id, got)
		}
	}
}

// Nodes of the previous release read these keys.
func TestGossipMeta(t *testing.T) {
	n := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret, Name: "holm"})
	awaitMembers(t, n)
	self, _ := n.View().Member(n.ID())
	want := fmt.Sprintf(`{"h":"127.0.0.1","p":%d,"k":null,"n":"holm","r":%d}`, self.Port, protocol.CurrentRevision)
	other := startGossipOnlyNode(t, "other", protocol.OldestRevision, n.GossipAddr())
	eventually(t, "gossip has "+want, func() bool {
		return slices.ContainsFunc(other.gossip.Members(), func(m *memberlist.Node) bool { return string(m.Meta) == want })
	})
}
