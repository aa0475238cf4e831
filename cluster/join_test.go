package cluster_test

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"net"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// warnings collects the warnings and errors that a node logs.
type warnings struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (w *warnings) Write(b []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.text.Write(b)
}

func (w *warnings) contain(text string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return strings.Contains(w.text.String(), text)
}

func (w *warnings) logger() *slog.Logger {
	return slog.New(slog.NewTextHandler(w, &slog.HandlerOptions{Level: slog.LevelWarn}))
}

// checkAsks fails the test unless the echo actors of both nodes answer the other node.
func checkAsks(t *testing.T, a, b *cluster.Node) {
	t.Helper()
	awaitMembers(t, a, b)
	for _, pair := range [][2]*cluster.Node{{a, b}, {b, a}} {
		if v, err := pair[0].AskNode(t.Context(), pair[1].ID(), "echo", add{7}); err != nil || v != (total{7}) {
			t.Errorf("%s asks %s: %v, %v", pair[0].GossipAddr(), pair[1].GossipAddr(), v, err)
		}
	}
}

// spawnEcho is a Config.Prepare function. Its actor answers add with total.
func spawnEcho(n *cluster.Node) error {
	_, err := n.Spawn("echo", actor.PropsFromFunc(func(ctx actor.Context) {
		if m, ok := ctx.Message().(add); ok {
			cluster.Reply(ctx, total(m))
		}
	}))
	return err
}

// A node that reaches no other node logs that, and joins as soon as the address in Config.Join answers.
func TestSeedStartsLater(t *testing.T) {
	seed, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	var log warnings
	late := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Join: []string{seed}, Log: log.logger()})
	if late.HasJoined() {
		t.Error("HasJoined although no other node answers")
	}
	if !log.contain("no node answers") || !log.contain(seed) {
		t.Errorf("the log does not say that no node answers: %s", log.text.String())
	}
	first := startNode(t, cluster.Config{Listen: seed})
	if !first.HasJoined() {
		t.Error("not HasJoined although Config.Join is empty")
	}
	eventually(t, "the node has joined", late.HasJoined)
	awaitMembers(t, first, late)
}

// Nodes reach each other over IPv6, also when a new node uses the ports of a stopped one.
func TestIPv6(t *testing.T) {
	probe, err := net.Listen("tcp", "[::1]:0")
	if err != nil {
		testenv.Missing(t, "IPv6")
	}
	port := probe.Addr().(*net.TCPAddr).Port
	_ = probe.Close()
	at := net.JoinHostPort("::1", strconv.Itoa(port))
	a := startNode(t, cluster.Config{Listen: at, Prepare: spawnEcho})
	if a.GossipAddr() != at {
		t.Errorf("address %s, want %s", a.GossipAddr(), at)
	}
	b := startNode(t, cluster.Config{Listen: "[::1]:0", Advertise: "::1", Join: []string{at}, Prepare: spawnEcho})
	checkAsks(t, a, b)
	if err := b.Stop(t.Context()); err != nil {
		t.Error(err)
	}
	awaitMembers(t, a)
	c := startNode(t, cluster.Config{Listen: b.GossipAddr(), Join: []string{a.GossipAddr()}, Prepare: spawnEcho})
	checkAsks(t, a, c)
}

// Other nodes can reach a node at an address and ports that differ from those on which it listens, as with
// published ports of a container.
func TestAdvertisedPorts(t *testing.T) {
	inside, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	outside := publishPorts(t, inside)
	a := startNode(t, cluster.Config{Listen: inside, Advertise: outside, Prepare: spawnEcho})
	if a.GossipAddr() != outside {
		t.Errorf("advertises %s, want %s", a.GossipAddr(), outside)
	}
	b := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Join: []string{outside}, Prepare: spawnEcho})
	checkAsks(t, a, b)
	for _, m := range b.View().Members {
		if m.ID == a.ID() && m.Address() != nextPort(t, outside) {
			t.Errorf("remoting at %s, want %s", m.Address(), nextPort(t, outside))
		}
	}
	if _, err := cluster.Start(t.Context(), cluster.Config{Listen: "127.0.0.1:0", Advertise: outside, Referee: refereeOf(t)}); err == nil {
		t.Error("accepted an advertised port although the listening port is not fixed")
	}
}

// nextPort returns the address with the following port.
func nextPort(t *testing.T, address string) string {
	t.Helper()
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		t.Fatal(err)
	}
	n, err := strconv.Atoi(port)
	if err != nil {
		t.Fatal(err)
	}
	return net.JoinHostPort(host, strconv.Itoa(n+1))
}

// publishPorts forwards two adjacent ports of 127.0.0.2 to the port of address and the one after it,
// as a container runtime does. It returns the address of the first.
func publishPorts(t *testing.T, address string) string {
	t.Helper()
	for {
		l, err := net.Listen("tcp", "127.0.0.2:0")
		if err != nil {
			testenv.Missing(t, "a second loopback address: "+err.Error())
		}
		outside := l.Addr().String()
		second, err := net.Listen("tcp", nextPort(t, outside))
		if err != nil {
			_ = l.Close()
			continue
		}
		packets, err := net.ListenPacket("udp", outside)
		if err != nil {
			_, _ = l.Close(), second.Close()
			continue
		}
		t.Cleanup(func() { _, _, _ = l.Close(), second.Close(), packets.Close() })
		go forward(l, address)
		go forward(second, nextPort(t, address))
		go forwardPackets(packets, address)
		return outside
	}
}

// forward forwards all connections to an address.
func forward(l net.Listener, to string) {
	for {
		outer, err := l.Accept()
		if err != nil {
			return
		}
		inner, err := (&net.Dialer{}).DialContext(context.Background(), "tcp", to)
		if err != nil {
			_ = outer.Close()
			continue
		}
		for _, pair := range [][2]net.Conn{{outer, inner}, {inner, outer}} {
			go func() {
				_, _ = io.Copy(pair[0], pair[1])
				_, _ = pair[0].Close(), pair[1].Close()
			}()
		}
	}
}

// forwardPackets forwards in one direction only, because gossip answers to the advertised address of the sender.
func forwardPackets(from net.PacketConn, to string) {
	target, err := net.ResolveUDPAddr("udp", to)
	if err != nil {
		return
	}
	buf := make([]byte, 1<<16)
	for {
		n, _, err := from.ReadFrom(buf)
		if err != nil {
			return
		}
		_, _ = from.WriteTo(buf[:n], target)
	}
}
