package connection_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

func TestNativeReady(t *testing.T) {
	env := newEnvironment(t)
	u := newUser()
	_, got := hello(t, env.nodes[0], u)
	// The session token and the time are different each time.
	got = regexp.MustCompile(`"s_[\w-]{22}"`).ReplaceAllString(got, `"s_"`)
	got = regexp.MustCompile(`"serverTime":"[^"]{24}"`).ReplaceAllString(got, `"serverTime":""`)
	want := `{"ev":"ready","d":{"session":"s_","user":{"id":"` + u.String() + `","username":"ada","role":"","avatarUrl":null,"bannerUrl":null,` +
		`"lastSeen":null,"displayName":null,"bio":null,"status":null},"communities":[{"id":"` + u.String() + `","name":"Nest","unread":3,"mentions":0}],` +
		`"dms":[],"resumeMs":120000,"heartbeatMs":30000,"limits":{"frameBytes":524288,"frames":120,"frameWindowMs":10000},"serverTime":""}}`
	if got != want {
		t.Fatalf("got  %s\nwant %s", got, want)
	}
	// Groups without unread messages have counts too. With "figures": false there are no counts.
	read, unread := protocol.GroupID(newChannel()), protocol.GroupID(newChannel())
	env.update(func() { env.topics[u] = []protocol.Topic{protocol.GroupTopic(unread), protocol.GroupTopic(read)} })
	for extra, want := range map[string]string{
		``: `"communities":[{"id":"` + u.String() + `","name":"Nest","unread":3,"mentions":0}],` +
			`"dms":[{"id":"` + unread.String() + `","unread":3,"mentions":3},{"id":"` + read.String() + `","unread":0,"mentions":0}],`,
		`,"figures":false`: `"communities":[{"id":"` + u.String() + `","name":"Nest"}],"dms":[{"id":"` + unread.String() + `"},{"id":"` + read.String() + `"}],`,
	} {
		c := dial(t, env.nodes[0], "/ws", nil)
		c.send(`{"op":"hello","d":{"token":"` + token(u) + `"` + extra + `}}`)
		if got := c.next(); !strings.Contains(got, want) {
			t.Errorf("hello with %q: %s\nwant %s", extra, got, want)
		}
	}
	c := dial(t, env.nodes[0], "/ws", nil)
	c.send(`{"op":"hello","d":{"token":"` + token(u) + `","resume":{"session":"s_old","n":4}}}`)
	c.expect(`{"ev":"reset","d":{"reason":"unknown"}}`)
	if got := c.next(); !strings.HasPrefix(got, `{"ev":"ready"`) {
		t.Fatal(got)
	}
}

func TestNativeRequests(t *testing.T) {
	env := newEnvironment(t)
	id := protocol.NewID[protocol.MessageID]()
	env.runOperation = func(op *protocol.Operation, _ protocol.Caller, body json.RawMessage) (any, error) {
		switch op {
		case &protocol.MessageSend.Operation:
			if strings.Contains(string(body), "slow") {
				return nil, &protocol.Error{Code: protocol.CodeSlowMode, Message: "Slow down", RetryAfter: 1800 * time.Millisecond}
			}
			return &protocol.Message{ID: id, Seq: 42, SentAt: 1735786984678}, nil
		case &protocol.MessageList.Operation:
			return json.RawMessage(`{"messages":[]}`), nil
		case &protocol.MessageDelete.Operation:
			return nil, nil
		}
		return nil, fmt.Errorf("secret detail")
	}
	c, _ := hello(t, env.nodes[0], newUser())
	for _, step := range []struct{ send, want string }{
		{`{"op":"ping"}`, `{"ev":"pong"}`},
		{`{"op":"ack","n":17}`, ``},
		{`{"id":1,"op":"message.send","d":{}}`, `{"id":1,"ok":{"id":"` + id.String() + `","seq":42,"sentAt":"2025-01-02T03:03:04.678Z"}}`},
		{`{"id":2,"op":"message.send","d":{"x":"slow"}}`, `{"id":2,"err":{"code":"slow_mode","status":403,"message":"Slow down","errorCode":"SLOWMODE","retryAfterMs":1800}}`},
		{`{"id":3,"op":"message.list"}`, `{"id":3,"ok":{"messages":[]}}`},
		{`{"id":4,"op":"message.delete","d":{}}`, `{"id":4,"ok":null}`},
		{`{"id":5,"op":"message.get","d":{}}`, `{"id":5,"err":{"code":"internal","status":500,"message":"Internal server error","errorCode":"INTERNAL"}}`},
		{`{"id":6,"op":"no.such"}`, `{"id":6,"err":{"code":"unknown_op","status":404,"message":"Unknown operation","errorCode":"UNKNOWN_OPERATION"}}`},
		{`{"id":7,"op":"file.get","d":{}}`, `{"id":7,"err":{"code":"unknown_op","status":404,"message":"This operation is a stream of bytes and has its HTTP form only","errorCode":"UNKNOWN_OPERATION"}}`},
		{`{"op":"no.such"}`, ``},
		{`{"op":"ping"}`, `{"ev":"pong"}`},
	} {
		c.send(step.send)
		if step.want != "" {
			c.expect(step.want)
		}
	}
}

// A client that requests several long lists at once is not disconnected as a slow reader, although the
// lists are larger than the queue for events, and events arrive at the same time.
func TestLongAnswers(t *testing.T) {
	env := newEnvironment(t)
	u, ch := newUser(), newChannel()
	env.join(u, ch)
	list := json.RawMessage(`["` + strings.Repeat("x", 1<<20) + `"]`)
	requested := 0
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
		env.update(func() { requested++ })
		return list, nil
	}
	c, _ := hello(t, env.nodes[0], u)
	const lists, events = 4, 50
	for i := range lists {
		c.send(fmt.Sprintf(`{"id":%d,"op":"member.list","d":{"communityId":"%s"}}`, i+1, newChannel()))
	}
	// The server may read the other requests only after the client has read the first list.
	env.waitFor("request for a list", func() bool { return requested > 0 })
	for i := range events {
		env.publish(message(ch, int64(i+1), `{}`))
		for env.nodes[0].relay.Stats().Deliveries <= uint64(i) {
			runtime.Gosched()
		}
	}
	answers, received := 0, 0
	for answers < lists || received < events {
		if text := c.next(); strings.HasPrefix(text, `{"id":`) {
			answers++
		} else if received++; !strings.HasPrefix(text, fmt.Sprintf(`{"n":%d,`, received)) {
			t.Fatalf("event %d is %.100s", received, text)
		}
	}
	if n := env.nodes[0].poller.Stats().SlowReaders; n > 0 {
		t.Errorf("%d slow readers", n)
	}
}

func TestNativeEvents(t *testing.T) {
	env := newEnvironment(t)
	u, ch := newUser(), newChannel()
	env.join(u, ch)
	c, _ := hello(t, env.nodes[0], u)
	env.publish(message(ch, 42, `{"m":1}`))
	c.expect(`{"n":1,"ev":"newMessage","ch":"channel:` + ch.String() + `","ep":3,"seq":42,"d":{"m":1}}`)
	env.publish(protocol.Fanout{Name: "hint", Topics: []protocol.Topic{protocol.UserTopic(u), protocol.ChannelTopic(ch)}})
	c.expect(`{"n":2,"ev":"hint"}`)
}

// The close codes are 4001 no hello, 4003 bad token, 4004 revoked, 4008 too many frames, 4009 invalid frame and
// 4012 unavailable.
func TestNativeCloseCodes(t *testing.T) {
	impatient := newEnvironment(t, func(s *settings) { s.limits.HelloTimeout = 50 * time.Millisecond })
	if reason := dial(t, impatient.nodes[0], "/ws", nil).expectClose(4001); reason != "no hello" {
		t.Errorf("reason %q", reason)
	}
	env := newEnvironment(t, func(s *settings) {
		s.limits.HelloTimeout = time.Hour
		s.limits.Frames = 10
		s.limits.FrameWindow = time.Hour
	})
	node := env.nodes[0]
	u := newUser()

	c := dial(t, node, "/ws", nil)
	c.send(`{"id":1,"op":"message.list"}`)
	c.expectClose(4001)

	c = dial(t, node, "/ws", nil)
	c.send(`{"op":"hello","d":{"token":"nonsense"}}`)
	c.expectClose(4003)
	c = dial(t, node, "/ws", nil)
	c.send(`{"op":"hello"}`)
	c.expectClose(4003)

	c, _ = hello(t, node, u)
	env.sendToRelays(&protocol.CloseSockets{User: u})
	c.expectClose(4004)

	c, _ = hello(t, node, u)
	for range 9 { // the hello was the first of the 10 frames that are allowed
		c.send(`{"op":"ack","n":1}`)
	}
	c.send(`{"op":"ack","n":1}`)
	c.expectClose(4008)

	for frame, want := range map[string]string{
		`{`: "JSON", `[]`: "object", `{"op":1}`: "op", `{"op":"ping","id":-1}`: "id", `{"op":"hello","d":{}}`: "hello", `{"op":"x","d":[]}`: "d is", ``: "JSON",
	} {
		c, _ = hello(t, node, u)
		c.send(frame)
		if reason := c.expectClose(4009); !strings.Contains(reason, "not understood: ") || !strings.Contains(reason, want) {
			t.Errorf("%s: reason %q", frame, reason)
		}
	}
	c, _ = hello(t, node, u)
	c.send(`{"op":"ping","x":"` + strings.Repeat("x", rookeryws.MaxFrame) + `"}`)
	c.expectClose(4009)

	env.update(func() { env.authDown = true })
	c = dial(t, node, "/ws", nil)
	c.send(`{"op":"hello","d":{"token":"` + token(u) + `"}}`)
	c.expectClose(4012)
}

// A client may send more requests than fit into the backlog. All of them are answered.
func TestFullBacklog(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.limits.Off = true })
	release := make(chan struct{})
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
		<-release
		return nil, nil
	}
	c, _ := hello(t, env.nodes[0], newUser())
	const n = 1000
	for i := range n {
		c.send(fmt.Sprintf(`{"id":%d,"op":"community.create","d":{}}`, i+1))
	}
	close(release)
	seen := map[string]bool{}
	for range n {
		seen[c.next()] = true
	}
	if len(seen) != n {
		t.Fatalf("%d answers", len(seen))
	}
}
