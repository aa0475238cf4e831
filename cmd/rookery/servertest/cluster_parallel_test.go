package servertest

import (
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestNodesStartAndStopTogether does what Kubernetes does with the podManagementPolicy Parallel, beginning with an empty database.
func TestNodesStartAndStopTogether(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	database, files := pgtest.Empty(t).Pool().Config().ConnString(), t.TempDir()
	seeds := []string{freeAddr(t), freeAddr(t), freeAddr(t)}
	var nodes []*node
	for _, gossip := range seeds {
		nodes = append(nodes,
			newNode(t, "--database-url", database, "--files", files, "--cluster-listen", gossip, "--join", strings.Join(seeds, ",")))
	}
	startTogether(t, nodes)
	w := newWorkload(t, nodes[0], 10)
	w.run(6, nodes...)
	w.awaitRecovery(time.Now())

	stopTogether(t, nodes[1:])
	w.awaitRecovery(time.Now())
	startTogether(t, nodes[1:])
	w.awaitRecovery(time.Now())

	stopTogether(t, nodes)
	w.stopClients()
	startTogether(t, nodes)
	w.verify(nodes[2], database)
	expectCleanLogs(t, nodes...)
	stopTogether(t, nodes)
}

// startTogether returns when the nodes are ready, as members of a cluster of three.
func startTogether(t *testing.T, nodes []*node) {
	t.Helper()
	var listening []<-chan string
	for _, n := range nodes {
		listening = append(listening, n.launch())
	}
	for i, n := range nodes {
		n.awaitListening(listening[i])
	}
	for _, n := range nodes {
		awaitMembers(t, n, 3)
		await(t, n.addr+" is ready", func() bool { return getStatus(t.Context(), t, n.url()+"/readyz") == http.StatusOK })
	}
}

func stopTogether(t *testing.T, nodes []*node) {
	t.Helper()
	for _, n := range nodes {
		n.signal(syscall.SIGTERM)
	}
	for _, n := range nodes {
		if err := n.awaitExit(); err != nil {
			t.Errorf("%s exited with %v", n.addr, err)
		}
	}
}
