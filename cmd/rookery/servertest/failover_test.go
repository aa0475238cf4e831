package servertest

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestFailover kills the primary of two Postgres servers while clients send messages through two nodes, and promotes its
// synchronous standby. No acknowledged message may be lost, and the nodes must continue without a restart.
func TestFailover(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	clients := testenv.Size(20, 64)
	pair := pgtest.NewPair(t)
	nodes := startCluster(t, pair.URL(), 2)
	w := newWorkload(t, nodes[0], 20)
	w.run(clients, nodes...)
	w.awaitProgress(200)

	w.phase.Add(1)
	pair.KillPrimary()
	killed := time.Now()
	pair.Promote()
	promoted := time.Now()
	t.Logf("the standby was promoted after %v; every channel accepted a message %v later", promoted.Sub(killed), w.awaitRecovery(promoted))
	w.awaitProgress(200)
	w.stopClients()
	w.verify(nodes[1], pair.URL())
	expectOwnership(t, nodes[1], w.owner.Token, protocol.OwnershipPending) // until the old primary's claim expires
	expectStarts(t, 1, nodes...)
	expectCleanLogs(t, nodes...)
}
