package cluster_test

import (
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/remote"
	"github.com/hashicorp/memberlist"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"

	"github.com/rookery-chat/rookery/cluster"
)

// oldNode has the gossip and the plaintext remoting of a node of the previous release, but runs no actors.
// TestUpgradeNodeByNode in cmd/rookery/servertest uses the real one.
type oldNode struct {
	memberlist.Delegate
	remote.UnimplementedRemotingServer

	address  *net.TCPAddr // of remoting
	name     string       // empty for release 2671042
	systemID string
	gossip   *memberlist.Memberlist
}

// startOldNode starts gossip under nodeID. After a rejoin, that id differs from systemID.
func startOldNode(t *testing.T, secret []byte, nodeID, systemID string) *oldNode {
	t.Helper()
	return startOldNodeNamed(t, secret, nodeID, systemID, "old")
}

func startOldNodeNamed(t *testing.T, secret []byte, nodeID, systemID, name string) *oldNode {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	old := &oldNode{address: listener.Addr().(*net.TCPAddr), name: name, systemID: systemID}
	server := grpc.NewServer()
	remote.RegisterRemotingServer(server, old)
	go server.Serve(listener)
	t.Cleanup(server.Stop)
	c := memberlist.DefaultLocalConfig()
	c.Name, c.BindAddr, c.BindPort, c.AdvertiseAddr, c.AdvertisePort = nodeID, "127.0.0.1", 0, "127.0.0.1", 0
	c.SecretKey, c.Label, c.Delegate, c.LogOutput = secret, "rookery", old, io.Discard
	if old.gossip, err = memberlist.Create(c); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = old.gossip.Shutdown() })
	return old
}

func (o *oldNode) NodeMeta(int) []byte {
	return fmt.Appendf(nil, `{"h":"127.0.0.1","p":%d,"k":[],"n":%q}`, o.address.Port, o.name)
}
func (*oldNode) GetBroadcasts(int, int) [][]byte { return nil }
func (*oldNode) LocalState(bool) []byte          { return nil }

func (o *oldNode) Receive(stream remote.Remoting_ReceiveServer) error {
	err := stream.Send(&remote.RemoteMessage{MessageType: &remote.RemoteMessage_ConnectResponse{
		ConnectResponse: &remote.ConnectResponse{MemberId: o.systemID},
	}})
	for err == nil {
		_, err = stream.Recv()
	}
	return nil
}

// join returns when the node has opened the exception.
func (o *oldNode) join(t *testing.T, n *cluster.Node) {
	t.Helper()
	if _, err := o.gossip.Join([]string{n.GossipAddr()}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the node knows the old one", func() bool { return n.IsPlaintextPeer(o.address.String()) })
}

// A node accepts plaintext only from a node of the previous release, and only while gossip has that node.
func TestPlaintextPeer(t *testing.T) {
	cluster.SkipWithRaceDetector(t)
	var log warnings
	n := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret, Log: log.logger()})
	old := startOldNode(t, clusterSecret, "id after a rejoin", "first id")
	old.join(t, n)
	if !log.contain("not encrypted") {
		t.Error("the operator was not warned")
	}
	client, address := dialRemoting(t, n, insecure.NewCredentials()), old.address.String()
	eventually(t, "the old node can connect with the id of its remoting", func() bool {
		_, err := openStream(t, client, address, "first id")
		return err == nil
	})
	for _, stranger := range []struct{ address, id string }{
		{address, "guessed id"}, {address, ""}, {"127.0.0.1:1", "first id"},
	} {
		if _, err := openStream(t, client, stranger.address, stranger.id); status.Code(err) != codes.Unauthenticated {
			t.Errorf("%+v: %v", stranger, err)
		}
	}
	stream, err := openStream(t, client, address, "id after a rejoin")
	if err != nil {
		t.Fatal(err)
	}

	if err := old.gossip.Leave(time.Minute); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the exception ends", func() bool { return !n.IsPlaintextPeer(address) })
	if err := introduce(stream, address, "id after a rejoin"); status.Code(err) != codes.Unauthenticated {
		t.Errorf("the open stream of a node that has left: %v", err)
	}
	expectNoPlaintext(t, n)
}

func TestOldNodeWithoutSecretOpensNoException(t *testing.T) {
	cluster.SkipWithRaceDetector(t)
	n := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret})
	for _, secret := range [][]byte{nil, otherSecret} {
		if _, err := startOldNode(t, secret, "old", "old").gossip.Join([]string{n.GossipAddr()}); err == nil {
			t.Errorf("a node with the secret %q joined", secret)
		}
	}
	expectNoPlaintext(t, n)
}

func TestCertificatesAllowNoException(t *testing.T) {
	cluster.SkipWithRaceDetector(t)
	n := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret, TLS: newAuthority(t).config(t)})
	if _, err := startOldNode(t, clusterSecret, "old", "old").gossip.Join([]string{n.GossipAddr()}); err != nil {
		t.Fatal(err)
	}
	expectNoPlaintext(t, n)
}

// A node of release 2671042 is not admitted, and a node that finds only such nodes does not start.
func TestTooOldNodeIsRefused(t *testing.T) {
	cluster.SkipWithRaceDetector(t)
	old := startOldNodeNamed(t, clusterSecret, "old", "old", "" /* no name */)
	_, err := cluster.Start(t.Context(), cluster.Config{
		Listen: "127.0.0.1:0", Secret: clusterSecret, Join: []string{old.gossip.LocalNode().Address()}, Log: new(warnings).logger(),
	})
	if err == nil || !strings.Contains(err.Error(), old.address.String()+" is too old") {
		t.Errorf("start beside the old node: %v", err)
	}

	var log warnings
	n := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret, Log: log.logger()})
	joining := startOldNodeNamed(t, clusterSecret, "joining", "joining", "" /* no name */)
	if _, err := joining.gossip.Join([]string{n.GossipAddr()}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the node logs the refusal", func() bool { return log.contain("too old") })
	if n.IsPlaintextPeer(joining.address.String()) || len(n.View().Members) != 1 {
		t.Errorf("the old node may connect; members: %v", n.View().IDs())
	}
}

func TestHasOlderRelease(t *testing.T) {
	cluster.SkipWithRaceDetector(t)
	n := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret})
	startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret, Join: []string{n.GossipAddr()}})
	eventually(t, "the second node is a member", func() bool { return len(n.View().Members) == 2 })
	if n.View().HasOlderRelease() {
		t.Error("a node of this release counts as older")
	}
	startOldNode(t, clusterSecret, "old", "old").join(t, n)
	eventually(t, "the old node counts as older", func() bool {
		n.Admit("old") // it cannot answer the hello
		return n.View().HasOlderRelease()
	})
}
