package servertest

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestClients connects clients of the stock socket.io-client package to three nodes. Each change must
// reach the other clients once, and in the same order.
func TestClients(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	c := newClientTest(t)
	t.Run("presence", c.testPresence)
	t.Run("messages", c.testMessages)
	t.Run("order under concurrency", c.testConcurrentOrder)
	t.Run("edit, reaction, delete", c.testMessageChanges)
	t.Run("REST sends emit", c.testRESTMessage)
	t.Run("typing", c.testTyping)
	t.Run("refusals", c.testRefusals)
	t.Run("sockets close", c.testDisconnects)
	expectCleanLogs(t, c.nodes...)
}

// clientTest has three members of a community, each with a client on a node of its own, and an
// outsider.
type clientTest struct {
	nodes   []*node
	driver  *driver
	general string // channel
	members []string
	users   map[string]clientUser // by name of the client
}

type clientUser struct{ id, token string }

func newClientTest(t *testing.T) *clientTest {
	t.Helper()
	c := &clientTest{nodes: startCluster(t, pgtest.URL(t), 3), members: []string{"owner", "alice", "bob"}}
	owner, err := c.nodes[0].api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	c.general = owner.General
	c.users = map[string]clientUser{"owner": {owner.UserID, owner.Token}}
	for _, name := range []string{"alice", "bob", "outsider"} {
		code := owner.Invite
		if name == "outsider" {
			code = outsiderInvite(t, c.nodes[0].api().WithToken(owner.Token))
		}
		id, token, err := c.nodes[1].api().Register(within(t), name, code)
		if err != nil {
			t.Fatal(err)
		}
		c.users[name] = clientUser{id, token}
	}
	c.driver = startDriver(t)
	if r := c.driver.connect("nobody", c.nodes[2], "not.a.token"); r.Error != "AUTH_FAILED" {
		t.Errorf("connection with an invalid token: got error %q, want AUTH_FAILED", r.Error)
	}
	for i, name := range c.members {
		c.driver.online(name, c.nodes[i], c.users[name].token)
	}
	return c
}

// as returns the API of a node for a user.
func (c *clientTest) as(name string, n *node) load.API { return n.api().WithToken(c.users[name].token) }

// received counts the newMessage events of each member so far.
func (c *clientTest) received() map[string]int {
	counts := map[string]int{}
	for _, name := range c.members {
		counts[name] = len(c.driver.received(name, "newMessage"))
	}
	return counts
}

func (c *clientTest) testPresence(t *testing.T) {
	d := c.driver
	await(t, "owner receives that alice and bob are online", func() bool {
		return countPresence(t, d.received("owner", "userOnline"), c.users["alice"].id) == 1 &&
			countPresence(t, d.received("owner", "userOnline"), c.users["bob"].id) == 1
	})
	// A second connection of a user must not cause events, neither when it starts nor when it ends.
	d.online("bob2", c.nodes[0], c.users["bob"].token)
	d.close("bob2")
	last := driverSend(t, d, "alice", c.general, "after the second connection")
	for _, name := range c.members { // all must have it, because the next tests count messages
		awaitMessage(t, d, name, last)
	}
	if n := countPresence(t, d.received("owner", "userOnline"), c.users["bob"].id); n != 1 {
		t.Errorf("owner received %d userOnline events for bob, want 1", n)
	}
	if n := len(d.received("owner", "userOffline")); n != 0 {
		t.Errorf("owner received %d userOffline events, want none", n)
	}
}

func (c *clientTest) testMessages(t *testing.T) {
	before := c.received()
	var ids []string
	for i := range 30 {
		ids = append(ids, driverSend(t, c.driver, c.members[i%3], c.general, fmt.Sprint("message ", i)))
	}
	for _, name := range c.members {
		list := c.driver.expect(name, "newMessage", before[name]+30)[before[name]:]
		for i, e := range list {
			if got := messageID(t, e); got != ids[i] {
				t.Fatalf("%s: event %d has message %s, want %s", name, i, got, ids[i])
			}
		}
	}
	history, err := c.as("bob", c.nodes[1]).History(within(t), c.general)
	if err != nil {
		t.Fatal(err)
	}
	for i, id := range ids {
		if got := history[len(ids)-1-i].ID; got != id {
			t.Errorf("message %d of the history is %s, want %s as in the events", i, got, id)
		}
	}
}

// testConcurrentOrder has all members send at the same time.
func (c *clientTest) testConcurrentOrder(t *testing.T) {
	before := c.received()
	done := make(chan struct{})
	for _, name := range c.members {
		go func() {
			defer func() { done <- struct{}{} }()
			for i := range 20 {
				c.driver.ask(name, "sendMessage", load.MessageBody(c.general, fmt.Sprint(name, " ", i)))
			}
		}()
	}
	for range c.members {
		<-done
	}
	want := messageIDs(t, c.driver.expect("owner", "newMessage", before["owner"]+60)[before["owner"]:])
	for _, name := range c.members[1:] {
		got := messageIDs(t, c.driver.expect(name, "newMessage", before[name]+60)[before[name]:])
		if !slices.Equal(got, want) {
			t.Errorf("%s received messages in the order %v, owner in the order %v", name, got, want)
		}
	}
}

func (c *clientTest) testMessageChanges(t *testing.T) {
	ctx, d := within(t), c.driver
	id := driverSend(t, d, "alice", c.general, "to be changed")
	bob, alice := c.as("bob", c.nodes[2]), c.as("alice", c.nodes[0])
	change := map[string]any{"spans": []map[string]string{{"type": "PLAINTEXT", "text": "changed"}}, "attachments": []string{}}
	if err := bob.Call(ctx, "PATCH", "/api/messages/"+id, change, nil); status(err) != 403 {
		t.Errorf("bob edits alice's message: got %v, want 403", err)
	}
	if err := alice.Call(ctx, "PATCH", "/api/messages/"+id, change, nil); err != nil {
		t.Error(err)
	}
	d.emit("bob", "addReaction", map[string]string{"messageId": id, "emoji": "👍"})
	for _, name := range c.members {
		var updated struct{ Message load.Message }
		d.expect(name, "updateMessage", 1)[0].arg(t, &updated)
		if updated.Message.Text() != "changed" {
			t.Errorf("%s received the edited text %q, want %q", name, updated.Message.Text(), "changed")
		}
		var added struct {
			Reaction struct {
				Emoji   string
				UserIDs []string
			}
		}
		d.expect(name, "reactionAdded", 1)[0].arg(t, &added)
		if r := added.Reaction; r.Emoji != "👍" || len(r.UserIDs) != 1 || r.UserIDs[0] != c.users["bob"].id {
			t.Errorf("%s received reaction %+v, want 👍 by bob", name, r)
		}
	}
	d.emit("bob", "removeReaction", map[string]string{"messageId": id, "emoji": "👍"})
	d.expect("owner", "reactionRemoved", 1)
	if err := bob.Call(ctx, "DELETE", "/api/messages/"+id, nil, nil); status(err) != 403 {
		t.Errorf("bob deletes alice's message: got %v, want 403", err)
	}
	if err := alice.Call(ctx, "DELETE", "/api/messages/"+id, nil, nil); err != nil {
		t.Error(err)
	}
	for _, name := range c.members {
		d.expect(name, "deleteMessage", 1)
	}
}

func (c *clientTest) testRESTMessage(t *testing.T) {
	before := c.received()
	if err := c.as("alice", c.nodes[0]).Call(within(t), "POST", "/api/messages", load.MessageBody(c.general, "by REST"), nil); err != nil {
		t.Fatal(err)
	}
	c.driver.expect("bob", "newMessage", before["bob"]+1)
}

func (c *clientTest) testTyping(t *testing.T) {
	d := c.driver
	d.emit("alice", "typingStart", map[string]string{"channelId": c.general})
	d.expect("owner", "userTyping", 1)
	d.expect("bob", "userTyping", 1)
	awaitMessage(t, d, "alice", driverSend(t, d, "bob", c.general, "after typing"))
	if n := len(d.received("alice", "userTyping")); n != 0 {
		t.Errorf("alice received %d of her own typing events, want none", n)
	}
}

func (c *clientTest) testRefusals(t *testing.T) {
	d := c.driver
	d.online("outsider", c.nodes[1], c.users["outsider"].token)
	d.expectNoAck("outsider", "sendMessage", load.MessageBody(c.general, "from outside"))
	var refusal struct{ Status, Message string }
	d.expect("outsider", "exception", 1)[0].arg(t, &refusal)
	if refusal.Status != "error" || refusal.Message != "Forbidden resource" {
		t.Errorf("message of an outsider: got exception %+v, want Forbidden resource", refusal)
	}
	d.expectNoAck("alice", "sendMessage", map[string]any{"channelId": c.general, "spans": []any{}, "attachments": []any{}})
	var fields []struct{ Property string }
	d.expect("alice", "exception", 1)[0].arg(t, &fields)
	if len(fields) != 1 || fields[0].Property != "spans" {
		t.Errorf("message without spans: got exception %+v, want one about spans", fields)
	}
}

// testDisconnects logs alice out and bans bob. The server must close their sockets and refuse new ones.
func (c *clientTest) testDisconnects(t *testing.T) {
	ctx, d, bob := within(t), c.driver, c.users["bob"]
	if err := c.as("alice", c.nodes[1]).Call(ctx, "POST", "/api/auth/logout", nil, nil); err != nil {
		t.Fatal(err)
	}
	d.expect("alice", "$disconnect", 1)
	if r := d.connect("alice2", c.nodes[2], c.users["alice"].token); r.Error != "AUTH_FAILED" {
		t.Errorf("connection after logout: got %+v, want AUTH_FAILED", r)
	}
	if err := c.as("owner", c.nodes[0]).Call(ctx, "PATCH", "/api/users/admin/"+bob.id+"/ban", map[string]bool{"banned": true}, nil); err != nil {
		t.Fatal(err)
	}
	d.expect("bob", "$disconnect", 1)
	if r := d.connect("bob3", c.nodes[0], bob.token); r.Error != "AUTH_FAILED" {
		t.Errorf("connection of a banned user: got %+v, want AUTH_FAILED", r)
	}
	await(t, "owner receives that bob is offline", func() bool {
		return countPresence(t, d.received("owner", "userOffline"), bob.id) == 1
	})
}

// outsiderInvite returns the code of an invite that leads to no community.
func outsiderInvite(t *testing.T, owner load.API) string {
	t.Helper()
	var invite struct{ Code string }
	if err := owner.Call(within(t), "POST", "/api/invite", map[string]any{"communityIds": []string{}}, &invite); err != nil {
		t.Fatal(err)
	}
	return invite.Code
}

// driverSend sends a message through a client of the driver and returns its id.
func driverSend(t *testing.T, d *driver, client, channel, text string) string {
	t.Helper()
	r := d.ask(client, "sendMessage", load.MessageBody(channel, text))
	var id string
	if r.NoAck || json.Unmarshal(r.Ack, &id) != nil {
		t.Fatalf("sendMessage of %s: got %+v, want an ack with an id", client, r)
	}
	return id
}

// messageID returns the id of the message in an event.
func messageID(t *testing.T, e event) string {
	t.Helper()
	var m struct{ Message load.Message }
	e.arg(t, &m)
	return m.Message.ID
}

func messageIDs(t *testing.T, events []event) []string {
	t.Helper()
	ids := make([]string, len(events))
	for i, e := range events {
		ids[i] = messageID(t, e)
	}
	return ids
}

// awaitMessage waits until a client of the driver has received a message.
func awaitMessage(t *testing.T, d *driver, client, id string) {
	t.Helper()
	await(t, client+" receives message "+id, func() bool {
		for _, e := range d.received(client, "newMessage") {
			if messageID(t, e) == id {
				return true
			}
		}
		return false
	})
}

// countPresence counts the presence events about a user.
func countPresence(t *testing.T, events []event, user string) int {
	t.Helper()
	n := 0
	for _, e := range events {
		var p struct{ UserID string }
		e.arg(t, &p)
		if p.UserID == user {
			n++
		}
	}
	return n
}
