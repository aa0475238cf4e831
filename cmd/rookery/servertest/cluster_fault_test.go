package servertest

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// longerThanExclusion is how long a fault lasts that must not put a node out. A fault of one node would have done so by then.
const longerThanExclusion = 13 * time.Second

// TestClusterKeepsItsNodes stops Postgres, and later pauses all nodes as an overloaded machine does. No node may be put out.
func TestClusterKeepsItsNodes(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	pg := pgtest.NewServer(t)
	nodes := startCluster(t, pg.URL(), 3)
	w := newWorkload(t, nodes[0], 6)
	w.expectOneCluster(t, "at first", nodes)
	ids := map[*node]string{}
	for _, n := range nodes {
		ids[n] = n.mustStats().Node
	}
	sender, receiver := newListener(t, nodes[0], w.owner.Token), newListener(t, nodes[2], w.owner.Token)
	expectUnchanged := func(when string) {
		t.Helper()
		// The nodes would act on outdated heartbeats only now.
		pause(t.Context(), 3*time.Second)
		w.expectOneCluster(t, when, nodes)
		for n, id := range ids {
			if got := n.mustStats().Node; got != id {
				t.Errorf("%s, node %s has the ID %s", when, id, got)
			}
		}
	}

	pg.Stop()
	pause(t.Context(), longerThanExclusion)
	sendDuringOutage(t, w, sender, receiver)
	pg.Start()
	expectUnchanged("after the outage")

	for _, n := range nodes {
		n.signal(syscall.SIGSTOP)
	}
	pause(t.Context(), longerThanExclusion)
	for _, n := range nodes {
		n.signal(syscall.SIGCONT)
	}
	expectUnchanged("after the pause")
	expectNeverOut(t, nodes...)
	w.verifySequence(within(t), pg.URL())
}

// TestClusterCrash kills a node, whose users must go offline. Then it kills the others, and all must start without help.
func TestClusterCrash(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 3)
	w := newWorkload(t, nodes[0], 6)
	observer := newSocketClient(t, "owner", w.owner.UserID, w.owner.Token, nodes[0])
	goOnline := func(id, token string, n *node) {
		t.Helper()
		if _, err := newSocketClient(t, id, id, token, n).socket.Ask(within(t), "presenceOnline", map[string]any{"idle": false}); err != nil {
			t.Fatal(err)
		}
	}
	isOnline := func(id string) bool {
		var presence protocol.PresenceOf
		observer.call("GET", "/api/presence/user/"+id, nil, &presence)
		return presence.IsOnline
	}
	var users []string // several, so that some of their actors are on the killed node, and some are not
	for i := range 6 {
		id, token, err := nodes[0].api().Register(within(t), fmt.Sprint("user", i), w.owner.Invite)
		if err != nil {
			t.Fatal(err)
		}
		goOnline(id, token, nodes[2])
		if i == 0 {
			goOnline(id, token, nodes[1])
		}
		await(t, "the user is online", func() bool { return isOnline(id) && observer.hasReceived("userOnline", id) })
		users = append(users, id)
	}
	db := connectDatabase(t, database)
	await(t, "the presence, which is written behind, is stored", func() (isStored bool) {
		if err := db.QueryRow(t.Context(), `SELECT bool_and(still_online) FROM app_user WHERE id = ANY ($1)`, users).Scan(&isStored); err != nil {
			t.Fatal(err)
		}
		return isStored
	})

	nodes[2].crash()
	elapsed := stopwatch(t, "the kill")
	for _, id := range users[1:] {
		await(t, "a user of the killed node goes offline", func() bool { return observer.hasReceived("userOffline", id) })
		await(t, "the API shows the user as offline", func() bool { return !isOnline(id) })
	}
	elapsed("the users of the node are offline")
	await(t, "a user with a client on another node is online", func() bool { return isOnline(users[0]) })

	nodes[0].crash()
	nodes[1].crash()
	elapsed = stopwatch(t, "the kill of all nodes")
	seeds := strings.Join([]string{nodes[0].gossip, nodes[1].gossip, nodes[2].gossip}, ",")
	for _, n := range []*node{nodes[2], nodes[0], nodes[1]} { // the first one finds members in Postgres that don't answer
		n.args = append(n.args, "--join", seeds)
		n.start()
		await(t, "the restarted node is ready", func() bool { return isReady(t, n) })
		elapsed("a node is ready")
	}
	w.expectOneCluster(t, "after the restart", nodes)
	expectCleanLogs(t, nodes...)
}
