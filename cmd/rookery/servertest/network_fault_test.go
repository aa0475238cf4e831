package servertest

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestNetworkFault breaks the network of the last of three nodes while clients send. That node must be out until the fault
// ends, and the others must serve every channel. A confirmed loss of permission must hold on all three.
func TestNetworkFault(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	for _, fault := range []struct {
		name        string
		unreachable []host // for the last node
		reason      string // a regular expression
	}{
		{"isolated node", []host{0, 1}, `can't reach node[01] at 10\.0\.0\.[12]:794[67]`},
		{"broken link", []host{0}, `can't reach node0 at 10\.0\.0\.1:794[67]`},
		{"node without Postgres", []host{postgresHost}, "Postgres"},
	} {
		t.Run(fault.name, func(t *testing.T) {
			t.Parallel()
			nw := startNetwork(t, pgtest.URL(t), 3)
			h := nw.recordHistory()
			// The early losses are requested before the nodes notice the fault. They may fail, but must hold if they don't.
			early := map[*victim]host{
				h.newVictim(lossByBan): 0, h.newVictim(lossByBan): 2, h.newVictim(lossByLogout): 1, h.newVictim(lossOfChannel): 1,
			}
			late := []*victim{h.newVictim(lossByKick), h.newVictim(lossByLogout)}

			rules := between([]host{2}, fault.unreachable, dropAll)
			nw.block(rules...)
			elapsed := stopwatch(t, "the fault")
			for v, via := range early {
				h.revoke(v, via)
			}
			awaitMembers(t, nw.nodes[0], 2)
			elapsed("node0 has removed node2")
			for _, v := range late {
				h.revoke(v, 0)
			}
			h.awaitService([]host{0, 1})
			elapsed("the others serve every channel")
			h.expectOut(2, fault.reason)
			h.awaitDelivery()
			elapsed("all clients receive every channel")
			for _, v := range late {
				if !h.awaitAnswer(v) {
					t.Errorf("the remaining nodes did not confirm the request for %s", v.name)
				}
			}

			nw.unblock(rules...)
			h.expectReturn(2)
			h.dismiss(h.victims...)
			h.violations().report(t.Errorf)
			expectNeverOut(t, nw.nodes[:2]...)
			expectCleanLogs(t, nw.nodes[:2]...)
		})
	}
}

// expectOut checks that a node serves no one, and that operators find the reason everywhere. The first node must be a member.
func (h *history) expectOut(excluded host, reason string) {
	t, n, member := h.t, h.nodes[excluded], h.nodes[0]
	t.Helper()
	await(t, "the node is out, without actors and sockets", func() bool {
		stats := n.mustStats()
		return stats.Cluster.Out != "" && stats.actors() == 0 && stats.Sockets.Open == 0 && h.witness.sockets[excluded].Load() == nil
	})
	readyStatus, readyText := readPage(t, n.url()+"/readyz", "")
	_, metrics := readPage(t, n.url()+"/metrics", metricsToken)
	_, memberMetrics := readPage(t, member.url()+"/metrics", metricsToken)
	for _, source := range []struct{ name, got, want string }{
		{"/readyz", fmt.Sprint(readyStatus, " ", readyText), "^503 not ready: out of the cluster: .*" + reason},
		{"the log", strings.Join(n.logLines(logsExclusion), "\n"), `"reason":".*` + reason},
		{"/debug/stats", n.mustStats().Cluster.Out, reason},
		{"/metrics", metrics, "\nrookery_cluster_out 1\n"},
		{"/metrics of a member", memberMetrics, "\nrookery_cluster_out 0\n"},
		{"rookery cluster", listCluster(n), reason},
		{"rookery cluster on a member", listCluster(member), fmt.Sprintf(`(?s) %v +\S+ +out .*Node %[1]v is out of the cluster: [^\n]*%s`, excluded, reason)},
	} {
		if !regexp.MustCompile(source.want).MatchString(source.got) {
			t.Errorf("%s has %.1000q, want %q", source.name, source.got, source.want)
		}
	}
	if got := getAs(t, n, h.owner.Token, "/api/messages/channel/"+h.owner.General); got.status != http.StatusServiceUnavailable {
		t.Errorf("a request to the node that is out: got %s, want 503", got)
	}
	if socket, err := load.Dial(within(t), n.addr, load.Options{Token: h.owner.Token}); err == nil {
		socket.Close()
		t.Error("the node that is out accepted a socket")
	}
	if !isReady(t, member) {
		t.Error("the first node is not ready")
	}
}

// listCluster returns what "rookery cluster" prints on the machine of a node, including errors.
func listCluster(n *node) string {
	result := (&node{t: n.t}).admin("cluster", "--data", n.data)
	return result.out + result.errors
}

// expectReturn checks that a node returns after the end of a fault.
func (h *history) expectReturn(excluded host) {
	t, n := h.t, h.nodes[excluded]
	t.Helper()
	elapsed := stopwatch(t, "the repair")
	awaitCluster(t, h.nodes)
	elapsed("all nodes are ready")
	h.awaitService(h.hosts)
	elapsed("all nodes serve every channel")
	await(t, "the node logs its return, which it does last", func() bool { return len(n.logLines(logsReturn)) > 0 })
	if stats, logged := n.mustStats().Cluster, n.logLines(logsReturn); stats.Out != "" || stats.Rejoins != 1 || len(logged) != 1 {
		t.Errorf("after its return, the node has %+v and logged %q, want one rejoin", stats, logged)
	}
}

// TestNetworkBriefFault breaks a link for long enough that events get lost, but repairs it before or while the nodes decide. Clients
// must not miss a message without notice, whether they stay or move to another node meanwhile.
func TestNetworkBriefFault(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	random := rand.New(rand.NewPCG(testSeed(t), 0))
	for round := range testenv.Size(2, 10) {
		clientsMove := round%2 == 1
		// The connections between nodes time out after about 3 s, and a node is out after about 7 s.
		duration := 4*time.Second + time.Duration(random.IntN(3000))*time.Millisecond
		t.Run(fmt.Sprintf("%v, clients move: %t", duration, clientsMove), func(t *testing.T) {
			t.Parallel()
			nw := startNetwork(t, pgtest.URL(t), 3)
			h := nw.recordHistory()
			rules := between([]host{0}, []host{2}, dropAll)
			nw.block(rules...)
			pause(t.Context(), 1500*time.Millisecond)
			if clientsMove {
				for _, f := range h.receivers.fleets {
					f.cut(0, len(nw.nodes))
				}
			}
			pause(t.Context(), duration-1500*time.Millisecond)
			nw.unblock(rules...)
			awaitCluster(t, nw.nodes)
			h.awaitService(nw.hosts)
			h.awaitDelivery()
			h.violations().report(t.Errorf)
		})
	}
}

// TestNetworkOfTwo splits two nodes with rules that reject packets, so that each seems to have crashed. Only one may stay.
func TestNetworkOfTwo(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	nw := startNetwork(t, pgtest.URL(t), 2)
	h := nw.recordHistory()
	victims := []*victim{h.newVictim(lossByBan), h.newVictim(lossByLogout)}

	rules := between([]host{0}, []host{1}, rejectAll)
	nw.block(rules...)
	elapsed := stopwatch(t, "the fault")
	for i, v := range victims {
		h.revoke(v, host(i))
	}
	await(t, "the second node is out", func() bool { return nw.nodes[1].mustStats().Cluster.Out != "" })
	elapsed("node1 is out")
	h.awaitService([]host{0})
	elapsed("node0 serves every channel")
	h.expectOut(1, "can't reach node0")

	nw.unblock(rules...)
	h.expectReturn(1)
	h.dismiss(victims...)
	h.violations().report(t.Errorf)
	expectNeverOut(t, nw.nodes[0])
}

// TestNetworkAtStart starts a node that reaches Postgres, but not the running node. It must not become a second cluster, and
// must not displace the first.
func TestNetworkAtStart(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	nw := newNetwork(t, pgtest.URL(t), 2)
	running := nw.startNext()
	w := newWorkload(t, running, 4)
	rules := between([]host{0}, []host{1}, dropAll)
	nw.block(rules...)
	elapsed := stopwatch(t, "the start")
	late := nw.startNext()
	elapsed("the node listens")
	await(t, "the node names the address that it can't reach", func() bool {
		status, text := readPage(t, late.url()+"/readyz", "")
		if status == http.StatusOK {
			t.Fatal("the node is ready")
		}
		return strings.Contains(text, "can't reach node0 at 10.0.0.1:794")
	})
	elapsed("it names the address")
	// A node that finds no others would start a cluster within this time.
	for end := time.Now().Add(10 * time.Second); time.Now().Before(end); pause(t.Context(), 500*time.Millisecond) {
		body := load.MessageBody(w.owner.General, "hello")
		err := late.api().WithToken(w.owner.Token).Call(within(t), "POST", "/api/messages", body, nil)
		if ready, actors := isReady(t, late), late.mustStats().actors(); ready || actors > 0 || status(err) != http.StatusServiceUnavailable {
			t.Fatalf("the node is ready: %t, runs %d actors, and a send got %v, want 503", ready, actors, err)
		}
		if err := running.api().WithToken(w.owner.Token).Call(within(t), "POST", "/api/messages", body, nil); err != nil {
			t.Errorf("a send through the running node: %v", err)
		}
	}
	if len(late.logLines("can't reach node0 at 10.0.0.1:794")) == 0 {
		t.Error("the log doesn't name the address that the node can't reach")
	}

	nw.unblock(rules...)
	elapsed = stopwatch(t, "the repair")
	w.expectOneCluster(t, "after the repair", nw.nodes)
	elapsed("both nodes serve every channel")
	expectNeverOut(t, running)
}
