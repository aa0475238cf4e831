package admin

import (
	"context"
	"errors"
	"net"
	"slices"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// seedTimeout limits the attempt to connect to a seed, which is a gossip address given with --join.
const seedTimeout = 3 * time.Second

// checkPorts checks that a stopped server could open its ports. A running server has opened them.
func (e *examination) checkPorts(ctx context.Context) {
	const subject = "ports"
	if e.server != nil {
		e.ok(subject, "the server has opened them")
		return
	}
	allFree := true
	for _, p := range e.Ports {
		err := tryListen(ctx, p)
		allFree = allFree && err == nil
		switch {
		case errors.Is(err, syscall.EACCES): // a privileged port such as 443; the server may have the right to open it
			const remedy = "nothing, if the systemd unit has AmbientCapabilities=CAP_NET_BIND_SERVICE"
			e.note(subject, remedy, "%v", err)
		case err != nil:
			e.problem(subject, "stop the process that uses it, or choose another "+p.Setting, "%v", err)
		}
	}
	if allFree {
		e.ok(subject, "%s can be opened", pluralize(len(e.Ports), "port"))
	}
}

// tryListen opens a port and closes it again.
func tryListen(ctx context.Context, p Port) error {
	if p.Network == "udp" {
		conn, err := (&net.ListenConfig{}).ListenPacket(ctx, p.Network, p.Address)
		if err != nil {
			return err
		}
		return conn.Close()
	}
	l, err := (&net.ListenConfig{}).Listen(ctx, p.Network, p.Address)
	if err != nil {
		return err
	}
	return l.Close()
}

// checkCluster checks that this node can reach the other nodes. A node that reaches none gets only a note, because it
// may be the first node of a new cluster. If it is not the first, another check reports that it is not ready.
func (e *examination) checkCluster(ctx context.Context) {
	const (
		subject = "gossip"
		remedy  = "nothing, if this is the first node; otherwise open its port for TCP and UDP, and the next port for TCP, " +
			"between all nodes"
		outRemedy = "repair the network or the firewall; the node returns by itself"
	)
	// e.nodes are the nodes that the running server lists. If doctor could not ask the server, it tries the seeds itself.
	members := len(slices.DeleteFunc(slices.Clone(e.nodes), func(n protocol.ClusterNode) bool { return n.State == protocol.NodeOut }))
	switch {
	case e.server != nil && e.server.OutReason != "":
		e.problem(subject, outRemedy, "this node is out of the cluster: %s", e.server.OutReason)
	case members > 1:
		e.ok(subject, "the cluster has %d nodes", members)
	case len(e.nodes) > 1: // the others are out
	case len(e.Join) == 0:
		e.ok(subject, "this server is the only node")
	case len(e.nodes) == 1:
		e.note(subject, remedy, "this node is alone, although --join names others")
	case !anyAnswers(ctx, e.Join):
		e.note(subject, remedy, "no node of --join answers")
	default:
		e.ok(subject, "a node of --join answers")
	}
	for i := range e.nodes {
		switch n := &e.nodes[i]; n.State {
		case protocol.NodeUnknown:
			e.problem(subject, "see its log", "node %s at %s does not answer", n.ID, n.Address)
		case protocol.NodeOut:
			e.problem(subject, outRemedy, "node %s is out of the cluster: %s", nodeLabel(e.nodes, n), n.Problem)
		}
	}
}

// anyAnswers reports whether a node accepts connections at one of the gossip addresses.
func anyAnswers(ctx context.Context, seeds []string) bool {
	for _, seed := range seeds {
		conn, err := (&net.Dialer{Timeout: seedTimeout}).DialContext(ctx, "tcp", seed)
		if err == nil {
			_ = conn.Close()
			return true
		}
	}
	return false
}

// checkVoice checks that calls are set up. It doesn't start or reach the media server.
func (e *examination) checkVoice(ctx context.Context) {
	const subject = "voice"
	switch {
	case !e.HasVoice:
		e.ok(subject, "it is off")
	case e.MissingMediaServer != "": // no problem, because chat works
		e.note(subject, e.MissingMediaServer, "this server carries no calls, because it has no media server")
	default: // the built-in media server starts only with the first call
		e.ok(subject, "it is on; check the media server and its ports with the connection test in the web client")
		if e.server != nil && e.server.Token != "" {
			e.checkMediaAddress(ctx)
		}
	}
}

// checkMediaAddress only notes a private or different address, because a VPN or a CDN can make it right.
func (e *examination) checkMediaAddress(ctx context.Context) {
	const subject = "voice"
	check, _ := call(ctx, e.server, protocol.VoiceCheckAddress, protocol.None{}) // after a failure, there is no warning
	switch check.Warning {
	case protocol.MediaAddressUnresolved:
		e.problem(subject, "check the name and this machine's DNS server", "--media-address %s can't be resolved", check.Host)
	case protocol.MediaAddressPrivate:
		e.note(subject, "for calls from the internet, set --media-address to a name that this machine resolves to its public address",
			"calls use the private address %s", check.Address)
	case protocol.MediaAddressMismatch:
		e.note(subject, "nothing, if the URL leads to a CDN or proxy; otherwise set --media-address to a name that follows your address",
			"calls use %s, but the public URL leads to %s", check.Address, check.URLAddress)
	}
}
