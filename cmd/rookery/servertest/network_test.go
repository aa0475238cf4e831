package servertest

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/netns"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// host is a machine of a network. Node i runs on host i, and has the name "node<i>".
type host int

const (
	postgresHost host = 99

	gossipPort, remotingPort = "7946", "7947"
)

func (h host) ip() string     { return fmt.Sprint("10.0.0.", int(h)+1) }
func (h host) gossip() string { return h.ip() + ":" + gossipPort }

func (h host) String() string {
	if h == postgresHost {
		return "Postgres"
	}
	return fmt.Sprint("node", int(h))
}

// filter is what a firewall does to the packets of another host, as nftables statements.
type filter string

const (
	dropAll      filter = "drop"
	dropRemoting filter = "tcp dport " + remotingPort + " drop"
	dropGossip   filter = "meta l4proto { tcp, udp } th dport " + gossipPort + " drop"
	// rejectAll looks to the sender as if the process had ended. It lets the rejections of the other host pass.
	rejectAll filter = "tcp flags & rst == 0 reject with tcp reset; meta l4proto udp reject"
)

// firewallRule filters the packets of one direction.
type firewallRule struct {
	from, to host
	filter   filter
}

// between returns the rules that filter both directions between two groups of hosts.
func between(these, those []host, f filter) (rules []firewallRule) {
	for _, a := range these {
		for _, b := range those {
			rules = append(rules, firewallRule{a, b, f}, firewallRule{b, a, f})
		}
	}
	return rules
}

// network has a namespace for each node and one for Postgres, with a link between every two. The test's clients always reach
// all nodes.
type network struct {
	t          *testing.T
	directURL  string // of the database, for the test
	networkURL string // of the database, for the nodes
	namespaces map[host]netns.Namespace
	hosts      []host // of the nodes
	nodes      []*node
	rules      []firewallRule
}

// newNetwork creates the hosts of a cluster, but starts no node.
func newNetwork(t *testing.T, databaseURL string, size int) *network {
	t.Helper()
	nw := &network{t: t, directURL: databaseURL, namespaces: map[host]netns.Namespace{postgresHost: netns.New(t)}}
	for h := range host(size) {
		namespace := netns.New(t)
		for other, theirs := range nw.namespaces {
			netns.Connect(t, fmt.Sprintf("wire%d-%d", h, other), namespace, h.ip(), theirs, other.ip())
		}
		nw.namespaces[h], nw.hosts = namespace, append(nw.hosts, h)
	}
	nw.networkURL = nw.namespaces[postgresHost].ServeDatabase(t, postgresHost.ip(), databaseURL)
	return nw
}

// startNetwork starts a node on each host of a new network, and waits until they form one cluster.
func startNetwork(t *testing.T, databaseURL string, size int) *network {
	t.Helper()
	nw := newNetwork(t, databaseURL, size)
	for range size {
		nw.startNext()
	}
	awaitCluster(t, nw.nodes)
	return nw
}

// startNext starts the node of the next host. Its --join lists all hosts, as a shared configuration file does. The first node
// gets that list only for restarts, because it would wait for the others.
func (nw *network) startNext() *node {
	nw.t.Helper()
	h := host(len(nw.nodes))
	var seeds []string
	for _, seed := range nw.hosts {
		seeds = append(seeds, seed.gossip())
	}
	join := []string{"--join", strings.Join(seeds, ",")}
	args := []string{
		programPrefix + nw.namespaces[h].Wrap(nw.t, testenv.Server(nw.t)), "--database-url", nw.networkURL, "--cluster-listen", h.gossip(),
		"--node-name", h.String(), "--metrics-token", metricsToken,
	}
	if h > 0 {
		args = append(append(args, join...), "--files", nw.nodes[0].filesDir())
	}
	n := startNode(nw.t, args...)
	if h == 0 {
		n.args = append(n.args, join...)
	}
	nw.namespaces[h].Publish(nw.t, n.addr)
	nw.namespaces[h].Publish(nw.t, n.profile)
	nw.nodes = append(nw.nodes, n)
	nw.t.Cleanup(func() {
		if n.cmd != nil {
			n.crash() // a drain takes time, especially during a fault
		}
		n.saveLog(h.String())
	})
	return n
}

const metricsToken = "a token for Prometheus"

// saveLog writes the whole log to a file, which "go test -artifacts" keeps. Then it forgets the refused requests, which would fill
// the end of the log that a failed test prints.
func (n *node) saveLog(name string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if err := os.WriteFile(filepath.Join(n.t.ArtifactDir(), name+".log"), []byte(strings.Join(n.logs, "\n")+"\n"), 0o600); err != nil {
		n.t.Error(err)
	}
	n.logs = slices.DeleteFunc(n.logs, func(line string) bool { return strings.Contains(line, `"request":"`) })
}

// block adds rules. They also affect open connections.
func (nw *network) block(rules ...firewallRule) {
	nw.t.Helper()
	nw.rules = append(nw.rules, rules...)
	nw.loadFirewalls(rules)
}

// unblock removes rules that block has added.
func (nw *network) unblock(rules ...firewallRule) {
	nw.t.Helper()
	for _, r := range rules {
		i := slices.Index(nw.rules, r)
		nw.rules = slices.Delete(nw.rules, i, i+1)
	}
	nw.loadFirewalls(rules)
}

// loadFirewalls updates the hosts of the changed rules. The receiver filters, because a sender would get an error at once.
func (nw *network) loadFirewalls(changed []firewallRule) {
	nw.t.Helper()
	for h, namespace := range nw.namespaces {
		if !slices.ContainsFunc(changed, func(r firewallRule) bool { return r.to == h }) {
			continue
		}
		var statements []string
		for _, r := range nw.rules {
			for statement := range strings.SplitSeq(string(r.filter), ";") {
				if r.to == h {
					statements = append(statements, "ip saddr "+r.from.ip()+" "+statement)
				}
			}
		}
		namespace.Run(nw.t, fmt.Sprintf("flush ruleset\n table ip firewall { chain inbound { type filter hook input priority 0;\n%s\n}\n}",
			strings.Join(statements, "\n")), "nft", "-f", "-")
	}
}

// awaitCluster waits until all nodes are ready, and members of one cluster.
func awaitCluster(t *testing.T, nodes []*node) {
	t.Helper()
	for _, n := range nodes {
		awaitMembers(t, n, len(nodes))
		await(t, n.addr+" is ready", func() bool { return isReady(t, n) })
	}
}

func isReady(t *testing.T, n *node) bool {
	t.Helper()
	return getStatus(t.Context(), t, n.url()+"/readyz") == http.StatusOK
}

// mustStats reads the statistics of a node that runs.
func (n *node) mustStats() nodeStats {
	n.t.Helper()
	stats, err := n.stats()
	if err != nil {
		n.t.Fatal(err)
	}
	return stats
}

// actors returns how many virtual actors the node runs.
func (s nodeStats) actors() (count int) {
	for _, n := range s.Cluster.Activations {
		count += n
	}
	return count
}

// The log messages of a node that leaves the cluster against its will, and of its return, begin like this.
const (
	logsExclusion = `"level":"WARN","msg":"this node is out of the cluster`
	logsReturn    = `"level":"INFO","msg":"rejoined the cluster`
)

// logLines returns the lines of the log that contain a text.
func (n *node) logLines(text string) []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(n.logs), func(line string) bool { return !strings.Contains(line, text) })
}

// expectNeverOut fails the test if one of the nodes has been out of the cluster.
func expectNeverOut(t *testing.T, nodes ...*node) {
	t.Helper()
	for _, n := range nodes {
		for _, line := range n.logLines(logsExclusion) {
			t.Errorf("%s should have stayed, but logged %s", n.addr, line)
		}
	}
}

// stopwatch returns a function that logs how long after an event something has happened.
func stopwatch(t *testing.T, event string) func(what string) {
	start := time.Now()
	return func(what string) {
		t.Helper()
		t.Logf("%.1f s after %s: %s", time.Since(start).Seconds(), event, what)
	}
}
