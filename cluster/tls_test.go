package cluster_test

import (
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"encoding/hex"
	"io"
	"net"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/remote"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"

	"github.com/rookery-chat/rookery/cluster"
)

var (
	clusterSecret = []byte("a secret that has all 32 bytes..")
	otherSecret   = []byte("another secret..")
)

func derivedTLS(t *testing.T, secret []byte) *tls.Config {
	t.Helper()
	config, err := cluster.DeriveTLS(secret)
	if err != nil {
		t.Fatal(err)
	}
	return config
}

// remotingAddr returns the address of the node's remoting.
func remotingAddr(n *cluster.Node) string {
	self, _ := n.View().Member(n.ID())
	return self.Address()
}

// dialRemoting returns a client of the node's remoting.
func dialRemoting(t *testing.T, n *cluster.Node, creds credentials.TransportCredentials) remote.RemotingClient {
	t.Helper()
	conn, err := grpc.NewClient(remotingAddr(n), grpc.WithTransportCredentials(creds), grpc.WithNoProxy())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return remote.NewRemotingClient(conn)
}

// openStream opens a stream as a node with this address and id does. It fails if the other node does not confirm it.
func openStream(t *testing.T, client remote.RemotingClient, address, id string) (remote.Remoting_ReceiveClient, error) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	stream, err := client.Receive(ctx)
	if err != nil {
		return nil, err
	}
	return stream, introduce(stream, address, id)
}

func introduce(stream remote.Remoting_ReceiveClient, address, id string) error {
	_ = stream.Send(&remote.RemoteMessage{MessageType: &remote.RemoteMessage_ConnectRequest{ // Recv returns the reason of a failure
		ConnectRequest: &remote.ConnectRequest{ConnectionType: &remote.ConnectRequest_ServerConnection{
			ServerConnection: &remote.ServerConnection{MemberId: id, Address: address},
		}},
	}})
	_, err := stream.Recv()
	return err
}

// expectNoPlaintext checks that the node closes a plaintext connection without sending a byte.
func expectNoPlaintext(t *testing.T, n *cluster.Node) {
	t.Helper()
	conn, err := net.Dial("tcp", remotingAddr(n))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	if got, _ := conn.Read(make([]byte, 1)); got != 0 {
		t.Error("the node answered in plaintext")
	}
}

// Without certificates of the operator, remoting accepts only those who know the secret.
func TestDerivedTLS(t *testing.T) {
	a := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret, Prepare: spawnEcho})
	b := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret, Prepare: spawnEcho, Join: []string{a.GossipAddr()}})
	checkAsks(t, a, b)

	right, wrong := derivedTLS(t, clusterSecret).Certificates, derivedTLS(t, otherSecret).Certificates
	for name, row := range map[string]struct {
		certificates []tls.Certificate
		accepted     bool
	}{
		"same secret":             {right, true},
		"other secret":            {wrong, false},
		"no certificate":          {nil, false},
		"certificate without key": {[]tls.Certificate{{Certificate: right[0].Certificate, PrivateKey: wrong[0].PrivateKey}}, false},
		"foreign certificate":     {newAuthority(t).config(t).Certificates, false},
	} {
		creds := credentials.NewTLS(&tls.Config{Certificates: row.certificates, InsecureSkipVerify: true})
		if _, err := openStream(t, dialRemoting(t, a, creds), remotingAddr(b), b.ID()); (err == nil) != row.accepted {
			t.Errorf("%s: got error %v, want accepted: %t", name, err, row.accepted)
		}
	}
	expectNoPlaintext(t, a)
	checkAsks(t, a, b)
}

func TestReplaceSecret(t *testing.T) {
	a := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: clusterSecret, Prepare: spawnEcho})
	if err := a.ReplaceSecret(otherSecret); err != nil {
		t.Fatal(err)
	}
	b := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: otherSecret, Prepare: spawnEcho, Join: []string{a.GossipAddr()}})
	checkAsks(t, a, b)
	old := credentials.NewTLS(&tls.Config{Certificates: derivedTLS(t, clusterSecret).Certificates, InsecureSkipVerify: true})
	if _, err := openStream(t, dialRemoting(t, a, old), remotingAddr(b), b.ID()); err == nil {
		t.Error("the old secret is accepted")
	}
}

// A node checks the key of the node to which it connects, too.
func TestDerivedTLSChecksServer(t *testing.T) {
	for _, row := range []struct {
		serverSecret []byte
		accepted     bool
	}{{clusterSecret, true}, {otherSecret, false}} {
		server, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: derivedTLS(t, row.serverSecret).Certificates})
		if err != nil {
			t.Fatal(err)
		}
		go func() {
			defer server.Close()
			if conn, err := server.Accept(); err == nil {
				_ = conn.(*tls.Conn).Handshake()
				_ = conn.Close()
			}
		}()
		conn, err := tls.Dial("tcp", server.Addr().String(), derivedTLS(t, clusterSecret))
		if (err == nil) != row.accepted {
			t.Errorf("server with %q: got error %v, want accepted: %t", row.serverSecret, err, row.accepted)
		}
		if err == nil {
			_ = conn.Close()
		}
	}
}

// Nodes of different releases must derive the same key.
func TestDerivedKeyNeverChanges(t *testing.T) {
	key := derivedTLS(t, clusterSecret).Certificates[0].PrivateKey.(ed25519.PrivateKey)
	if got := hex.EncodeToString(key.Seed()); got != "a4dee5c87731f38b2b9eb8be8befcab7ec9fd0c10fb762187371c33837716572" {
		t.Errorf("the seed of the key is %s", got)
	}
}
