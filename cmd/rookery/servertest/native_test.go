package servertest

import (
	"encoding/json"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
)

// TestNative uses the native protocol on two nodes: ready, requests and replies, numbered events, nonces,
// errors, and the end of a session.
func TestNative(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	nodes := stage.nodes
	lease := stage.newOwner(t)
	a, b := dialNative(t, nodes[0], lease.Token), dialNative(t, nodes[1], lease.Token)
	for _, c := range []*nativeClient{a, b} {
		c.checkReady(lease)
	}
	checkNativeMessages(t, lease, a, b)
	a.checkErrorCodes(lease.General)
	a.send(map[string]any{"op": "ping"})
	a.awaitEvent("pong")

	if err := nodes[1].api().WithToken(lease.Token).Call(within(t), "POST", "/api/auth/logout", nil, nil); err != nil {
		t.Fatal(err)
	}
	for _, c := range []*nativeClient{a, b} {
		if code := c.closeCode(); code != 4004 {
			t.Errorf("after logout the server closed the connection with %d, want 4004", code)
		}
	}
	refused := dialNative(t, nodes[0], "not.a.token")
	if code := refused.closeCode(); code != 4003 {
		t.Errorf("the server closed a connection with a bad token with %d, want 4003", code)
	}
}

// checkReady checks that the first frame is ready and describes the owner's community.
func (c *nativeClient) checkReady(owner *load.Owner) {
	c.t.Helper()
	ready := c.readFrame()
	var d struct {
		Session     string
		User        struct{ ID string }
		Communities []struct{ ID, Name string }
	}
	if err := json.Unmarshal(ready.D, &d); err != nil || ready.Ev != "ready" {
		c.t.Fatalf("the first frame is %+v, %v, want ready", ready, err)
	}
	if d.User.ID != owner.UserID || len(d.Communities) != 1 || d.Communities[0].ID != owner.Community || d.Session == "" {
		c.t.Errorf("ready has %s, want user %s and community %s", ready.D, owner.UserID, owner.Community)
	}
}

// checkNativeMessages sends messages from a, one of them twice with the same nonce, and checks that b
// receives each once.
func checkNativeMessages(t *testing.T, owner *load.Owner, a, b *nativeClient) {
	t.Helper()
	body := map[string]any{"channelId": owner.General, "attachments": []string{}, "nonce": "n-1",
		"spans": []map[string]string{{"type": "PLAINTEXT", "text": "hello"}}}
	first := a.call(7, "message.send", body)
	var sent struct {
		ID  string
		Seq int64
	}
	if err := json.Unmarshal(first.OK, &sent); err != nil || sent.ID == "" || sent.Seq == 0 {
		t.Fatalf("message.send returned %+v, want an id and a seq", first)
	}
	event := b.awaitEvent("newMessage")
	if event.Ch != "channel:"+owner.General || event.Seq != sent.Seq || event.Ep == 0 {
		t.Errorf("event %+v, want seq %d of channel %s", event, sent.Seq, owner.General)
	}
	again := a.call(8, "message.send", body)
	if string(again.OK) != string(first.OK) {
		t.Errorf("a second send with the same nonce returned %s, want %s", again.OK, first.OK)
	}
	body["nonce"] = "n-2"
	a.call(9, "message.send", body)
	if next := b.awaitEvent("newMessage"); next.Seq != event.Seq+1 || next.Ep != event.Ep {
		t.Errorf("received seq %d of epoch %d after %d of %d: the server sent a message twice or lost an event", next.Seq, next.Ep, event.Seq, event.Ep)
	}

	page := b.call(1, "message.list", map[string]any{"channelId": owner.General, "limit": 2})
	var list struct{ Messages []struct{ ID string } }
	if err := json.Unmarshal(page.OK, &list); err != nil || len(list.Messages) != 2 || list.Messages[1].ID != sent.ID {
		t.Errorf("message.list returned %s, want 2 messages with %s last", page.OK, sent.ID)
	}
}

// checkErrorCodes sends requests that the server must refuse. channel is the id of an existing channel.
func (c *nativeClient) checkErrorCodes(channel string) {
	c.t.Helper()
	for id, request := range map[int64]struct {
		op   string
		d    any
		code string
	}{
		20: {"no.such", nil, "unknown_op"},
		21: {"file.upload", map[string]string{"resourceType": "USER_AVATAR"}, "unknown_op"},
		24: {"session.login", map[string]string{"username": "owner", "password": "x"}, "unauthorized"},
		22: {"message.send", map[string]any{"channelId": channel, "attachments": []string{}, "spans": []string{}}, "invalid"},
		23: {"channel.get", map[string]any{"id": "00000000-0000-4000-8000-000000000000"}, "not_found"},
	} {
		if f := c.call(id, request.op, request.d); f.Err == nil || f.Err.Code != request.code {
			c.t.Errorf("%s: got %+v, want error %s", request.op, f, request.code)
		}
	}
}
