package cluster

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/remote"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/peer"
	grpcstatus "google.golang.org/grpc/status"
)

// Without Config.TLS, releases up to 1fa4d355 know only plaintext remoting. So that a cluster can be upgraded and
// downgraded node by node, this node makes an exception for their nodes:
//
//   - Only gossip, which Config.Secret authenticates, can open the exception: a node that describes itself without
//     gossipMeta.TLS is a plaintext peer for as long as gossip has it.
//   - This node connects in plaintext only to the addresses of these peers.
//   - Without such a peer, it closes every plaintext connection unanswered.
//   - With one, a plaintext stream must begin with the address and the random id of that peer, and ends when the peer is
//     gone. The source address of the connection can't serve instead, because NAT changes it.
//
// The id is no strong secret, because the peer tells it to everyone who connects. But whoever can connect to the peer
// can already send it any message.

var errPlaintext = grpcstatus.Error(codes.Unauthenticated, "this node requires TLS")

// plaintextWait is how long a plaintext connection waits for gossip to announce its node, which may have learned of this
// one first. After a refusal, that node would pause for two seconds.
const plaintextWait = time.Second

// plaintextPeers are the nodes with which remoting works without TLS.
type plaintextPeers struct {
	log *slog.Logger

	mu      sync.Mutex
	nodeIDs map[string]string // by the address of remoting
	// systemIDs has the id that remoting at each address has answered with. It differs from the node id after a rejoin.
	// Entries stay, because a connection can outlast the time in which gossip has lost its node.
	systemIDs map[string]string
}

// set replaces the peers. nodeIDs has their ids by the address of their remoting.
func (p *plaintextPeers) set(nodeIDs map[string]string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for address := range nodeIDs {
		if p.nodeIDs[address] == "" {
			p.log.Warn("a node of an earlier release has no TLS, so connections with it are not encrypted; upgrade it",
				"address", address)
		}
	}
	if len(nodeIDs) == 0 && len(p.nodeIDs) > 0 {
		p.log.Info("the last node without TLS has left; this node accepts only TLS")
	}
	p.nodeIDs = nodeIDs
}

func (p *plaintextPeers) has(address string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.nodeIDs[address] != ""
}

// awaitAny reports whether there is a peer.
func (p *plaintextPeers) awaitAny() bool {
	return p.await(func() bool { return len(p.nodeIDs) > 0 })
}

// awaitPeer reports whether the address and the id with which a stream begins are those of a peer.
func (p *plaintextPeers) awaitPeer(address, id string) bool {
	return id != "" && p.await(func() bool {
		return p.nodeIDs[address] != "" && (id == p.nodeIDs[address] || id == p.systemIDs[address])
	})
}

// await reports whether a condition becomes true within plaintextWait. It holds mu while it checks the condition.
func (p *plaintextPeers) await(condition func() bool) bool {
	for deadline := time.Now().Add(plaintextWait); ; time.Sleep(viewDelay) {
		p.mu.Lock()
		isTrue := condition()
		p.mu.Unlock()
		if isTrue || time.Now().After(deadline) {
			return isTrue
		}
	}
}

// checkInbound is a grpc.StreamServerInterceptor. It lets only the peers use a connection without TLS.
func (p *plaintextPeers) checkInbound(server any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, handle grpc.StreamHandler) error {
	if from, ok := peer.FromContext(stream.Context()); ok {
		if _, hasTLS := from.AuthInfo.(credentials.TLSInfo); hasTLS {
			return handle(server, stream)
		}
	}
	return handle(server, &inboundPlaintext{ServerStream: stream, peers: p})
}

// inboundPlaintext is a stream without TLS that another process has opened.
type inboundPlaintext struct {
	grpc.ServerStream
	peers   *plaintextPeers
	address string // of the peer; empty until the first message has shown who that is
}

func (s *inboundPlaintext) RecvMsg(m any) error {
	if err := s.ServerStream.RecvMsg(m); err != nil {
		return err
	}
	if s.address == "" {
		claimed := m.(*remote.RemoteMessage).GetConnectRequest().GetServerConnection()
		if !s.peers.awaitPeer(claimed.GetAddress(), claimed.GetMemberId()) {
			return errPlaintext
		}
		s.address = claimed.GetAddress()
	}
	if !s.peers.has(s.address) {
		return errPlaintext
	}
	return nil
}

// watchOutbound is a grpc.StreamClientInterceptor. It fills systemIDs.
func (p *plaintextPeers) watchOutbound(ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn,
	method string, open grpc.Streamer, opts ...grpc.CallOption) (grpc.ClientStream, error) {
	stream, err := open(ctx, desc, conn, method, opts...)
	if err != nil || !p.has(conn.Target()) {
		return stream, err
	}
	return &outboundPlaintext{stream, p, conn.Target()}, nil
}

// outboundPlaintext is a stream that this node has opened to a peer.
type outboundPlaintext struct {
	grpc.ClientStream
	peers   *plaintextPeers
	address string
}

func (s *outboundPlaintext) RecvMsg(m any) error {
	if err := s.ClientStream.RecvMsg(m); err != nil {
		return err
	}
	if response := m.(*remote.RemoteMessage).GetConnectResponse(); response != nil {
		s.peers.mu.Lock()
		defer s.peers.mu.Unlock()
		s.peers.systemIDs[s.address] = response.GetMemberId()
	}
	return nil
}
