package servertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestClusterSendsEventsToReaders checks that nodes without a reader get no events, and that a user who becomes a reader
// misses none: each step acts right after the reply to the one before.
func TestClusterSendsEventsToReaders(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	ctx, nodes := within(t), startCluster(t, pgtest.URL(t), 3)
	setup, err := nodes[0].api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	connect := func(name string, at *node) *socketClient {
		id, token, err := at.api().Register(ctx, name, setup.Invite)
		if err != nil {
			t.Fatal(err)
		}
		return newSocketClient(t, name, id, token, at)
	}
	ada, bob := connect("ada", nodes[0]), connect("bob", nodes[1])
	owner := &socketClient{t: t, name: "owner", api: nodes[2].api().WithToken(setup.Token)}
	newCommunity := func(name string, member *socketClient) (id, channel string) {
		var community struct{ ID string }
		var channels []struct{ ID string }
		owner.call("POST", "/api/community", map[string]any{"name": name}, &community)
		owner.call("GET", "/api/channels/community/"+community.ID, nil, &channels)
		owner.call("POST", "/api/membership", map[string]string{"userId": member.id, "communityId": community.ID}, nil)
		return community.ID, channels[0].ID
	}
	eventsAtOtherNodes := func() (sum int64) {
		for _, n := range nodes[1:] {
			stats, err := n.stats()
			if err != nil {
				t.Fatal(err)
			}
			sum += stats.Cluster.Received.Events
		}
		return sum
	}

	const messages = 40
	_, channel := newCommunity("only ada", ada)
	before := eventsAtOtherNodes()
	for i := range messages {
		ada.sendText(channel, fmt.Sprint("message ", i))
		ada.awaitEvent("newMessage", fmt.Sprint("message ", i))
	}
	if got := eventsAtOtherNodes() - before; got >= messages/2 { // a few events about bob may still arrive
		t.Errorf("%d messages caused %d events at nodes without a reader", messages, got)
	}

	for i := range 10 { // the actors are on different nodes each time
		text := fmt.Sprint("welcome ", i)
		_, channel := newCommunity(text, bob)
		owner.sendText(channel, text)
		bob.awaitEvent("newMessage", text)
	}

	var dm struct{ ID string }
	owner.call("DELETE", "/api/membership/community/"+setup.Community+"/user/"+bob.id, nil, nil) // leaves only the DM in common
	ada.call("POST", "/api/direct-messages", map[string]any{"userIds": []string{bob.id}}, &dm)
	first := ada.send(directMessageBody(dm.ID, "first"))
	bob.awaitNotification("first")
	bob.call("POST", "/api/read-receipts/mark-read", map[string]any{"directMessageGroupId": dm.ID, "lastReadMessageId": first}, nil)
	ada.awaitEvent("readReceiptUpdated", bob.id)
	bob.call("PATCH", "/api/users/profile", map[string]any{"displayName": "Bobby"}, nil)
	ada.awaitEvent("userProfileUpdated", "Bobby")
	bob.socket.Close()
	ada.awaitEvent("userOffline", bob.id)
	expectCleanLogs(t, nodes...)
}

// Nodes leave out the end of typing before a message, but not for clients that rely on it.
func TestClusterEndsTypingForOlderClients(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	url := pgtest.URL(t)
	nodes := startCluster(t, url, 2)
	stage := newStage(t, url, nodes...)
	scene := stage.newCommunity(t, personaOf('m'))
	var clients []*nativeClient
	for i, name := range []string{"witness", "target", "me"} { // the last login waits until the earlier keys of its node are known
		c := dialNative(t, nodes[i%2], stage.token(t, scene.id(name), newID()))
		c.awaitEvent("ready")
		clients = append(clients, c)
	}
	dialNative(t, nodes[1], stage.token(t, scene.id("founder"), newID())).awaitEvent("ready") // likewise
	for i, op := range []string{"typing.start", "typing.stop"} {
		clients[2].call(int64(i+1), op, map[string]any{"channelId": scene.vars["general"], "sent": true})
		for _, reader := range clients[:2] {
			if f := reader.awaitEvent("userTyping"); !strings.Contains(string(f.D), fmt.Sprint(`"isTyping":`, i == 0)) {
				t.Errorf("after %s: %s", op, f.D)
			}
		}
	}
	// The end travels with a message that follows at once.
	where := map[string]any{"channelId": scene.vars["general"], "sent": true}
	clients[2].call(3, "typing.start", where)
	clients[2].send(map[string]any{"op": "typing.stop", "d": where})
	where["spans"], where["attachments"] = []map[string]string{{"type": "PLAINTEXT", "text": "done"}}, []string{}
	clients[2].call(4, "message.send", where)
	for _, reader := range clients[:2] {
		reader.awaitFrame("the end", func(f frame) bool { return strings.Contains(string(f.D), `"isTyping":false`) })
	}
}
