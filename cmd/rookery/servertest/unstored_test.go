package servertest

import (
	"encoding/json"
	"fmt"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestUnstoredMessageIsWithdrawn kills the owner of a channel after clients received a message that is not
// stored. The next owner must inform them that the message is deleted.
func TestUnstoredMessageIsWithdrawn(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	ctx := within(t)
	database := pgtest.URL(t)
	first := joinCluster(t, database, nil)
	setup, err := first.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	db := connectPool(t, database)
	survivor := onlyNodeID(t, database)
	second := joinCluster(t, database, []*node{first})
	awaitMembers(t, first, 2)

	bob, messages := newSocketClient(t, "bob", setup.UserID, setup.Token, first), showMessages(t, first, setup.Token)
	channelID, _ := channelOnOtherNode(t, database, survivor, bob, setup.Community)

	lock := lockTable(t, db, "message", "EXCLUSIVE") // the node can't store messages
	sent := make(chan error, 1)
	sender := second.api().WithToken(setup.Token)
	go func() {
		sent <- sender.Call(ctx, "POST", "/api/messages", load.MessageBody(channelID, "are you there"), nil)
	}()
	await(t, "a client receives the message", func() bool { return messages.count("are you there") == 1 })
	const isBlocked = `NOT granted AND relation = 'message'::regclass
		AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`
	await(t, "the write waits for the lock", func() (waits bool) { // or it could begin after the termination below
		return db.QueryRow(ctx, `SELECT EXISTS (SELECT FROM pg_locks WHERE `+isBlocked+`)`).Scan(&waits) == nil && waits
	})
	second.crash()
	// Postgres still executes the statements of the killed node, unless its connections are terminated.
	if _, err := db.Exec(ctx, `SELECT pg_terminate_backend(pid) FROM pg_locks WHERE `+isBlocked); err != nil {
		t.Fatal(err)
	}
	if err := lock.Rollback(ctx); err != nil {
		t.Fatal(err)
	}
	if err := <-sent; err == nil {
		t.Error("the server acknowledged a message that it did not store")
	}
	bob.sendText(channelID, "after the crash")
	await(t, "the client shows only stored messages", func() bool {
		return messages.count("after the crash") == 1 && messages.count("are you there") == 0 && messages.count("stored") > 0
	})
	expectCleanLogs(t, first)
}

// onlyNodeID returns the ID of a cluster's first node. Call it before another joins, to which any actor can move.
func onlyNodeID(t *testing.T, database string) (id string) {
	t.Helper()
	db := connectDatabase(t, database)
	if err := db.QueryRow(within(t), `SELECT node FROM actor_lease WHERE kind = 'community'`).Scan(&id); err != nil {
		t.Fatal(err)
	}
	return id
}

// channelOnOtherNode creates a channel with the message "stored", on another node than the survivor.
func channelOnOtherNode(t *testing.T, database, survivor string, creator *socketClient, community string) (id, name string) {
	t.Helper()
	db := connectDatabase(t, database)
	ownerOf := func(kind, id string) (node string) {
		t.Helper()
		if err := db.QueryRow(within(t), `SELECT node FROM actor_lease WHERE kind = $1 AND id = $2`, kind, id).Scan(&node); err != nil {
			t.Fatal(err)
		}
		return node
	}
	var channel struct{ ID, Name string }
	for n := 0; channel.ID == "" || ownerOf("channel", channel.ID) == survivor; n++ {
		creator.call("POST", "/api/channels", map[string]any{
			"name": fmt.Sprintf("c%d", n), "communityId": community, "type": "TEXT", "isPrivate": false,
		}, &channel)
		creator.sendText(channel.ID, "stored")
	}
	return channel.ID, channel.Name
}

// displayedMessages are the messages that a client shows. Events add and remove them.
type displayedMessages struct {
	mu    sync.Mutex
	texts map[string]string // by id of the message
}

// showMessages connects a client.
func showMessages(t *testing.T, n *node, token string) *displayedMessages {
	t.Helper()
	s := &displayedMessages{texts: map[string]string{}}
	socket, err := load.Dial(within(t), n.addr, load.Options{Token: token, OnEvent: s.receive})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(socket.Close)
	return s
}

func (s *displayedMessages) receive(name string, payload json.RawMessage) {
	var e struct {
		Message   load.Message
		MessageID string
	}
	if name != "newMessage" && name != "deleteMessage" || json.Unmarshal(payload, &e) != nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if name == "newMessage" {
		s.texts[e.Message.ID] = e.Message.Text()
	}
	delete(s.texts, e.MessageID)
}

// count returns how many messages with that text the client shows.
func (s *displayedMessages) count(text string) (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, shown := range s.texts {
		if shown == text {
			n++
		}
	}
	return n
}
