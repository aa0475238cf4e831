package servertest

import (
	"bytes"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestMarksAreWrittenBehind marks messages as read at one node, and checks the counts at another at once.
// A clean stop must then store the last mark.
func TestMarksAreWrittenBehind(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database, ctx := pgtest.URL(t), within(t)
	nodes := startCluster(t, database, 2)
	setup, err := nodes[0].api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := nodes[0].api().Register(ctx, "bob", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	channel := setup.General
	owner := &socketClient{t: t, name: "owner", api: nodes[0].api().WithToken(setup.Token)}
	laptop, phone := newSocketClient(t, "bob", id, token, nodes[0]), newSocketClient(t, "bob", id, token, nodes[1])
	send := func() string { return owner.send(load.MessageBody(channel, "hello")) }
	mark := func(message string) (receiptID string) {
		t.Helper()
		var reply struct{ ID, LastReadMessageID string }
		laptop.call("POST", "/api/read-receipts/mark-read", map[string]any{"channelId": channel, "lastReadMessageId": message}, &reply)
		if reply.LastReadMessageID != message {
			t.Errorf("reply %+v, want the message %s", reply, message)
		}
		return reply.ID
	}
	expectUnread := func(when string, want int, lastRead string) {
		t.Helper()
		var one unreadCount
		phone.call("GET", "/api/read-receipts/unread-count?channelId="+channel, nil, &one)
		for _, got := range []unreadCount{one, phone.unreadCounts()[channel]} {
			if got.UnreadCount != want || got.MentionCount != 0 || got.LastReadMessageID != lastRead {
				t.Errorf("%s: %+v, want %d unread after %s", when, got, want, lastRead)
			}
		}
	}

	receiptID := mark(send())
	second, third := send(), send()
	if got := mark(second); got != receiptID {
		t.Errorf("the receipt has the ID %s, and had %s", got, receiptID)
	}
	phone.awaitEvent("readReceiptUpdated", second)
	expectUnread("after a mark", 1, second)
	var readers []struct{ UserID string }
	owner.call("GET", "/api/read-receipts/message/"+second+"/readers?channelId="+channel, nil, &readers)
	if len(readers) != 1 || readers[0].UserID != id {
		t.Errorf("readers %+v, want bob", readers)
	}

	mark(third)
	laptop.call("POST", "/api/read-receipts/mark-unread", map[string]any{"channelId": channel, "messageId": third}, nil)
	expectUnread("after an unread mark", 1, second)
	mark(third)
	expectUnread("after reading again", 0, third)

	mention := owner.send(map[string]any{"channelId": channel, "spans": []any{laptop.mention()}, "attachments": []any{}})
	phone.awaitEvent("newNotification", mention)
	mark(mention)
	expectUnread("after a mention", 0, mention)

	last := send()
	mark(last)
	for _, c := range []*socketClient{laptop, phone} {
		c.socket.Close()
	}
	for _, n := range nodes {
		if err := n.stop(); err != nil {
			t.Fatal(err)
		}
	}
	phone.api = startNode(t, "--database-url", database, "--files", nodes[0].filesDir()).api().WithToken(token)
	expectUnread("after a restart", 0, last)
}

// TestClusterCollectsMarks marks over the sockets of each node, so that at least one passes the marks on in batches. Each mark gets
// its own result, stays ahead of the next request, and reaches the user's other device.
func TestClusterCollectsMarks(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	nodes := startCluster(t, url, 2)
	stage := newStage(t, url, nodes...)
	scene := stage.newCommunity(t, personaOf('m'))
	dial := func(n *node, name string) *nativeClient {
		c := dialNative(t, n, stage.token(t, scene.id(name), newID()))
		c.awaitEvent("ready")
		return c
	}
	channel := scene.vars["general"]
	author := &socketClient{t: t, name: "founder", api: nodes[0].api().WithToken(stage.token(t, scene.id("founder"), newID()))}
	for i, n := range nodes {
		laptop, phone, stranger := dial(n, "me"), dial(nodes[1-i], "me"), dial(n, "stranger")
		first, second := author.send(load.MessageBody(channel, "first")), author.send(load.MessageBody(channel, "second"))
		mark := func(c *nativeClient, id int, message string, echo bool) {
			body := map[string]any{"channelId": channel, "lastReadMessageId": message, "echo": echo}
			c.send(map[string]any{"id": id, "op": "receipt.mark", "d": body})
		}
		mark(laptop, 1, newID().String(), false)
		mark(stranger, 1, first, false)
		mark(laptop, 2, first, false)
		laptop.send(map[string]any{"id": 3, "op": "receipt.count", "d": map[string]any{"channelId": channel}})
		replies := map[int64]frame{}
		laptop.awaitFrame("three replies", func(f frame) bool {
			if f.Ev == "readReceiptUpdated" {
				t.Errorf("got the echo %s", f.D)
			} else if f.ID != 0 {
				replies[f.ID] = f
			}
			return len(replies) == 3
		})
		if replies[1].Err == nil || !bytes.Contains(replies[2].OK, []byte(first)) ||
			!bytes.Contains(replies[3].OK, []byte(`"unreadCount":1,`)) {
			t.Errorf("got the replies %+v, %s and %s", replies[1].Err, replies[2].OK, replies[3].OK)
		}
		if f := stranger.awaitFrame("a refusal", func(f frame) bool { return f.ID == 1 }); f.Err == nil || f.Err.Status != 403 {
			t.Errorf("a stranger got %s, error %+v", f.OK, f.Err)
		}
		mark(laptop, 4, second, true)
		for c, want := range map[*nativeClient]string{phone: first, laptop: second} {
			if f := c.awaitEvent("readReceiptUpdated"); !bytes.Contains(f.D, []byte(want)) {
				t.Errorf("got the event %s, want the message %s", f.D, want)
			}
		}
		phone.awaitEvent("readReceiptUpdated")
	}
	expectCleanLogs(t, nodes...)
}

// expectMarksAgree lets new users mark messages as read at one node, and checks their counts at another at once. With
// several users and channels, their actors are on both nodes.
func (w *workload) expectMarksAgree(t *testing.T, markAt, countAt *node) {
	t.Helper()
	owner := &socketClient{t: t, name: "owner", api: markAt.api().WithToken(w.owner.Token)}
	for range 3 {
		name := unique("reader")
		_, token, err := markAt.api().Register(within(t), name, w.owner.Invite)
		if err != nil {
			t.Fatal(err)
		}
		laptop := &socketClient{t: t, name: name, api: markAt.api().WithToken(token)}
		phone := &socketClient{t: t, name: name, api: countAt.api().WithToken(token)}
		for _, channel := range slices.Repeat(w.channels[:4], 2) { // the first mark in a channel is written through
			message := owner.send(load.MessageBody(channel, "to be read"))
			laptop.call("POST", "/api/read-receipts/mark-read", map[string]any{"channelId": channel, "lastReadMessageId": message}, nil)
			if got := phone.unreadCounts()[channel]; got.UnreadCount != 0 {
				t.Errorf("after a mark at %s: %+v", markAt.addr, got)
			}
		}
	}
}
