package cluster

import (
	"context"
	"fmt"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/asynkron/protoactor-go/remote"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/keepalive"
	grpcstatus "google.golang.org/grpc/status"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// startRemoting starts remoting and records the port to advertise. If gossip listens on 7946, it tries 7947, 7948 and
// so on. If Config.Advertise has a port, it tries only 7947, because other nodes expect remoting one port above gossip.
func (n *Node) startRemoting() error {
	err := n.ReplaceSecret(n.cfg.Secret) // gossip starts later
	if err != nil {
		return err
	}
	creds := credentials.NewTLS(n.mutualTLS())
	m := n.membership
	isPortMapped := m.advertisedGossipPort != 0 // other nodes connect through NAT or a published container port
	portsToTry := 64
	if isPortMapped {
		portsToTry = 1
	}
	for offset := 1; offset <= portsToTry; offset++ {
		listenPort := 0 // the system chooses one
		if m.gossipBindPort != 0 {
			listenPort = m.gossipBindPort + offset
		}
		// Remoting accepts a port, not a listener. If another process takes the port after this check, startRemote fails.
		if listenPort, err = freePort(n.ctx, m.bindHost, listenPort); err != nil {
			continue
		}
		m.advertisedRemotingPort = listenPort
		if isPortMapped {
			m.advertisedRemotingPort = m.advertisedGossipPort + 1
		}
		if err = n.startRemote(n.remoteConfig(listenPort, creds)); err == nil {
			return nil
		}
	}
	return fmt.Errorf("cluster: listen for remoting: %w", err)
}

// freePort returns port, or a port that the system chooses if port is 0. It fails if the port is in use.
func freePort(ctx context.Context, host string, port int) (int, error) {
	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", net.JoinHostPort(host, strconv.Itoa(port)))
	if err != nil {
		return 0, err
	}
	defer l.Close()
	return l.Addr().(*net.TCPAddr).Port, nil
}

func (n *Node) startRemote(config *remote.Config) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("%v", cause)
		}
	}()
	r := remote.NewRemote(n.system, config)
	r.Start() // panics when it cannot listen
	n.remote = r
	return nil
}

// flowControlWindow is fixed, because gRPC would otherwise measure the connection with a ping after nearly every write, which
// triples the writes. It is enough for 400 MB/s at a round-trip time of 10 ms.
const flowControlWindow = 4 << 20

// remoteConfig configures remoting to listen on the given port. Other nodes connect to the advertised port.
func (n *Node) remoteConfig(port int, creds credentials.TransportCredentials) *remote.Config {
	m := n.membership
	bracketedHost := strings.TrimSuffix(net.JoinHostPort(m.bindHost, ""), ":") // "::1" becomes "[::1]"; remoting appends the port
	config := remote.Configure(bracketedHost, port,
		remote.WithAdvertisedHost(net.JoinHostPort(m.host, strconv.Itoa(m.advertisedRemotingPort))),
		remote.WithEndpointWriterBatchSize(200),  // messages that are written together
		remote.WithEndpointWriterQueueSize(1024), // only the initial size; the peerQueues limit its growth
		remote.WithServerOptions(
			grpc.Creds(creds),
			grpc.ConnectionTimeout(10*time.Second), // for the handshake, so that strangers cannot keep connections open
			grpc.UnaryInterceptor(refuseUnary),
			grpc.ChainStreamInterceptor(n.recoverStream),
			grpc.MaxRecvMsgSize(maxGRPCMessage),
			grpc.StaticStreamWindowSize(flowControlWindow), grpc.StaticConnWindowSize(flowControlWindow),
			// Pings find a dead connection within 8 seconds. MinTime must be below the clients' ping interval of 5 seconds.
			grpc.KeepaliveParams(keepalive.ServerParameters{Time: 5 * time.Second, Timeout: 3 * time.Second}),
			grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 2 * time.Second, PermitWithoutStream: true}),
		),
		remote.WithDialOptions(
			grpc.WithTransportCredentials(creds),
			grpc.WithDefaultCallOptions(grpc.MaxCallSendMsgSize(maxGRPCMessage), grpc.MaxCallRecvMsgSize(maxGRPCMessage)),
			grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 5 * time.Second, Timeout: 3 * time.Second}),
			grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.DefaultConfig, MinConnectTimeout: 2 * time.Second}),
			grpc.WithNoProxy(),
			grpc.WithChainStreamInterceptor(n.connectionEnds.interceptStream),
		),
	)
	config.MaxRetryCount = 1 // one attempt to connect: remoting sleeps for two seconds after each failure, while messages wait
	return config
}

// refuseUnary is a grpc.UnaryServerInterceptor. Nodes use only a stream, and the other methods of remoting panic.
func refuseUnary(context.Context, any, *grpc.UnaryServerInfo, grpc.UnaryHandler) (any, error) {
	return nil, grpcstatus.Error(codes.Unimplemented, "nodes use only the stream")
}

// recoverStream is a grpc.StreamServerInterceptor. Remoting panics on a malformed message, which must end only the stream.
func (n *Node) recoverStream(server any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, handle grpc.StreamHandler) (err error) {
	if panicked := panics.Catch(func() { err = handle(server, stream) }); panicked != nil {
		n.log.Error("a message from another node caused a panic; that node must reconnect", "error", panicked)
		return grpcstatus.Error(codes.Internal, "the message cannot be handled")
	}
	return err
}
