package servertest

import (
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net"
	"testing"
	"time"

	"github.com/gobwas/ws"
	"github.com/gobwas/ws/wsutil"

	"github.com/rookery-chat/rookery/cmd/load"
)

// nativeClient is a client of the native websocket protocol. It reads one frame at a time.
type nativeClient struct {
	t         *testing.T
	conn      net.Conn
	lastEvent int64 // number of the last event
}

// frame has the fields of all frames that the server sends. protocol/rookeryws describes them.
type frame struct {
	ID  int64           `json:"id"`
	OK  json.RawMessage `json:"ok"`
	Err *struct {
		Code    string
		Status  int
		Message string
		Fields  map[string][]string
	} `json:"err"`
	Ev  string          `json:"ev"`  // name of an event
	N   int64           `json:"n"`   // number of the event on this connection
	Ch  string          `json:"ch"`  // stream, for example channel:<id>
	Ep  int64           `json:"ep"`  // epoch of the stream's owner
	Seq int64           `json:"seq"` // number of the message in the stream
	Rev int64           `json:"rev"` // number of the change in the stream
	D   json.RawMessage `json:"d"`
}

// dialNative connects and sends hello with a token.
func dialNative(t *testing.T, n *node, token string) *nativeClient {
	t.Helper()
	return dialNativeWith(t, n, token, nil)
}

// dialNativeWith connects and sends hello with a token and more options.
func dialNativeWith(t *testing.T, n *node, token string, options map[string]any) *nativeClient {
	t.Helper()
	conn, _, _, err := ws.Dialer{Protocols: []string{"rookery.v1.json"}}.Dial(within(t), "ws://"+n.addr+"/ws")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	c := &nativeClient{t: t, conn: conn}
	hello := map[string]any{"token": token}
	maps.Copy(hello, options)
	c.send(map[string]any{"op": "hello", "d": hello})
	return c
}

func (c *nativeClient) send(v any) {
	c.t.Helper()
	raw, err := json.Marshal(v)
	if err != nil {
		c.t.Fatal(err)
	}
	if err := wsutil.WriteClientText(c.conn, raw); err != nil {
		c.t.Fatal(err)
	}
}

// readFrame reads a frame and fails if the server closes the connection instead.
func (c *nativeClient) readFrame() frame {
	c.t.Helper()
	f, code := c.readFrameOrClose()
	if code != 0 {
		c.t.Fatalf("the server closed the connection with code %d", code)
	}
	return f
}

// readFrameOrClose reads a frame, or returns the code with which the server closed the connection. It
// checks that the numbers of events have no gap.
func (c *nativeClient) readFrameOrClose() (f frame, code ws.StatusCode) {
	c.t.Helper()
	if err := c.conn.SetReadDeadline(time.Now().Add(testTimeout)); err != nil {
		c.t.Fatal(err)
	}
	raw, _, err := wsutil.ReadServerData(struct {
		io.Reader
		io.Writer
	}{c.conn, controlReplies{c.conn}})
	if closed, ok := errors.AsType[wsutil.ClosedError](err); ok {
		return f, closed.Code
	}
	if err != nil {
		c.t.Fatal(err)
	}
	if err := json.Unmarshal(raw, &f); err != nil {
		c.t.Fatalf("%s: %v", raw, err)
	}
	if f.N != 0 {
		if f.N != c.lastEvent+1 {
			c.t.Errorf("event %d arrived after event %d, want no gap", f.N, c.lastEvent)
		}
		c.lastEvent = f.N
	}
	return f, 0
}

// controlReplies writes the replies to pings and close frames. It ignores errors, because the server may have closed the connection
// since it sent them, and what it sent after them is still to be read.
type controlReplies struct{ conn io.Writer }

func (r controlReplies) Write(frame []byte) (int, error) {
	_, _ = r.conn.Write(frame)
	return len(frame), nil
}

// closeCode reads until the server closes the connection and returns its code.
func (c *nativeClient) closeCode() ws.StatusCode {
	c.t.Helper()
	for {
		if _, code := c.readFrameOrClose(); code != 0 {
			return code
		}
	}
}

// awaitFrame reads frames until wanted returns true for one. It skips all others: other users cause events, too.
func (c *nativeClient) awaitFrame(what string, wanted func(frame) bool) frame {
	c.t.Helper()
	count := 0
	for limit := time.Now().Add(testTimeout); time.Now().Before(limit); count++ {
		if f := c.readFrame(); wanted(f) {
			return f
		}
	}
	c.t.Fatalf("read %d frames, but not %s", count, what)
	return frame{}
}

// awaitEvent reads frames until an event of that name arrives.
func (c *nativeClient) awaitEvent(name string) frame {
	c.t.Helper()
	return c.awaitFrame("event "+name, func(f frame) bool { return f.Ev == name })
}

// call sends a request and waits for its reply.
func (c *nativeClient) call(id int64, op string, d any) frame {
	c.t.Helper()
	c.send(map[string]any{"id": id, "op": op, "d": d})
	return c.awaitFrame("the reply to "+op, func(f frame) bool { return f.ID == id })
}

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
