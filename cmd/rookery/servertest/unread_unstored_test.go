package servertest

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestUnreadBeforeStored checks that unread counts include every message that the client has received.
// Clients receive messages before they are stored.
func TestUnreadBeforeStored(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	t.Run("one node", func(t *testing.T) {
		database := pgtest.URL(t)
		n := startNode(t, "--database-url", database)
		testUnreadBeforeStored(t, database, n, n)
	})
	t.Run("socket and REST at two nodes", func(t *testing.T) {
		database := pgtest.URL(t)
		nodes := startCluster(t, database, 2)
		testUnreadBeforeStored(t, database, nodes[0], nodes[1])
	})
}

// testUnreadBeforeStored connects a client to one node, and fetches its unread counts from another.
func testUnreadBeforeStored(t *testing.T, database string, n, other *node) {
	t.Helper()
	ctx := within(t)
	setup, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := n.api().Register(ctx, "bob", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	bob := newSocketClient(t, "bob", id, token, n)
	bob.api = other.api().WithToken(token)
	bob.unreadCounts()
	lock := lockTable(t, connectPool(t, database), "message", "SHARE") // the server can't store the message
	sent := make(chan error, 1)
	go func() {
		sent <- n.api().WithToken(setup.Token).Call(ctx, "POST", "/api/messages", load.MessageBody(setup.General, "not stored yet"), nil)
	}()
	bob.awaitEvent("newMessage", "not stored yet")
	counts := make(chan map[string]unreadCount, 1)
	go func() { counts <- bob.unreadCounts() }()
	await(t, "the server waits for the message before it counts", func() bool {
		return len(counts) > 0 || strings.Contains(other.goroutineStacks(t), "awaitUnstored.func")
	})
	if err := lock.Rollback(ctx); err != nil {
		t.Fatal(err)
	}
	if got := (<-counts)[setup.General].UnreadCount; got != 1 {
		t.Errorf("%d unread messages, want 1", got)
	}
	if err := <-sent; err != nil {
		t.Error(err)
	}
}

// goroutineStacks returns the stacks of all goroutines of a node.
func (n *node) goroutineStacks(t *testing.T) string {
	t.Helper()
	return getOK(t, "http://"+n.profile+"/debug/pprof/goroutine?debug=1")
}
