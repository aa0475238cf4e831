package connection_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/actors/relay"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// waitForParked waits until all nodes together have n parked sessions.
func (env *environment) waitForParked(n int) {
	env.t.Helper()
	eventually(env.t, "parked sessions", func() bool {
		parked := 0
		for _, node := range env.nodes {
			parked += node.server.Sessions().Parked
		}
		return parked == n
	})
}

// A Socket.IO client continues its session and gets the events that it missed.
func TestSocketIOResumes(t *testing.T) {
	for _, test := range []struct {
		name  string
		nodes int
	}{{"on the same node", 1}, {"on another node", 2}} {
		t.Run(test.name, func(t *testing.T) {
			env := newEnvironment(t, func(s *settings) { s.nodes = test.nodes })
			u, ch, other := newUser(), newChannel(), newChannel()
			env.join(u, ch)
			first, last := env.nodes[0], env.nodes[test.nodes-1]
			c := login(t, first, u)
			env.publish(message(ch, 1, `{"m":1}`))
			c.expect(`42["newMessage",{"m":1}]`)
			_ = c.conn.Close()
			env.waitForParked(1)
			env.waitFor("offline", func() bool { return onlyParked(env.conns) })
			env.publish(message(ch, 2, `{"m":2}`))
			env.publish(message(other, 1, `{"x":1}`)) // the user is not a member
			env.publish(message(ch, 3, `{"m":3}`))
			c, recovered := c.reconnect(last, u)
			if !recovered {
				t.Fatal("the session did not continue")
			}
			c.expect(`42["newMessage",{"m":2}]`)
			c.expect(`42["newMessage",{"m":3}]`)
			env.publish(message(ch, 4, `{"m":4}`))
			c.expect(`42["newMessage",{"m":4}]`)
			env.waitFor("one socket again", func() bool { return len(env.conns) == 1 && !onlyParked(env.conns) })

			// The session moves although its old socket is still open.
			env.publish(message(ch, 5, `{"m":5}`))
			again := dial(t, first, socketIOPath, nil)
			again.next()
			again.send(`40{"token":"` + token(u) + `","pid":"` + c.pid + `","offset":"` + c.offset + `"}`)
			again.readConnect()
			again.expect(`42["newMessage",{"m":5}]`)
			if again.pid != c.pid {
				t.Error("the client got another session")
			}
			c.expect(`42["newMessage",{"m":5}]`)
			c.expectClose(0)

			// A session is not handed over to another user or login.
			stranger := newUser()
			for _, user := range []protocol.UserID{stranger, u} {
				x := dial(t, last, socketIOPath, nil)
				x.next()
				x.send(`40{"token":"` + token(user) + `x","pid":"` + again.pid + `","offset":"` + c.offset + `"}`) // another login
				if x.readConnect(); x.pid == again.pid {
					t.Error("the session was handed over to another login")
				}
			}
		})
	}
}

// onlyParked reports whether all registered connections are parked, so that their users are offline.
func onlyParked(conns map[protocol.ConnID]protocol.Connect) bool {
	for _, c := range conns {
		if !c.Parked {
			return false
		}
	}
	return true
}

// The socket breaks again and again, before the client has received all events that it missed. In the
// end it has received each event once.
func TestSocketIOResumesRepeatedly(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.nodes = 3 })
	u, ch := newUser(), newChannel()
	env.join(u, ch)
	c := login(t, env.nodes[0], u)
	env.publish(message(ch, 1, `{"m":1}`))
	c.expect(`42["newMessage",{"m":1}]`)
	seen := 1
	for round := range 6 {
		_ = c.conn.Close()
		env.waitForParked(1)
		for i := range 4 {
			m := 2 + round*4 + i
			env.publish(message(ch, int64(m), fmt.Sprintf(`{"m":%d}`, m)))
		}
		var recovered bool
		if c, recovered = c.reconnect(env.nodes[round%3], u); !recovered {
			t.Fatalf("round %d: the session did not continue", round)
		}
		for range round % 4 { // the client receives some of the missed events
			seen++
			c.expect(fmt.Sprintf(`42["newMessage",{"m":%d}]`, seen))
		}
	}
	for seen < 25 {
		seen++
		c.expect(fmt.Sprintf(`42["newMessage",{"m":%d}]`, seen))
	}
	env.publish(message(ch, 26, `{"m":"end"}`))
	c.expect(`42["newMessage",{"m":"end"}]`)
}

// The topics change while the client is away. It gets events of each topic only from the time when the
// user was a member.
func TestTopicsChangeWhileParked(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.nodes = 2 })
	u, kept, left, joined := newUser(), newChannel(), newChannel(), newChannel()
	env.join(u, kept, left)
	c := login(t, env.nodes[0], u)
	env.publish(message(kept, 1, `"seen"`))
	c.expect(`42["newMessage","seen"]`)
	_ = c.conn.Close()
	env.waitForParked(1)
	env.publish(message(left, 1, `"before"`))
	env.sendToRelays(&protocol.MoveSockets{SocketsOf: protocol.UserTopic(u), Leave: []protocol.Topic{protocol.ChannelTopic(left)}})
	env.update(func() {
		env.topicsVersion++
		env.topics[u] = []protocol.Topic{protocol.ChannelTopic(kept), protocol.ChannelTopic(joined)}
	})
	env.publish(message(left, 2, `"after"`))
	env.publish(message(joined, 1, `"too early"`))
	env.sendToRelays(&protocol.MoveSockets{SocketsOf: protocol.UserTopic(u), Join: []protocol.Topic{protocol.ChannelTopic(joined)}})
	env.publish(message(joined, 2, `"welcome"`))
	env.publish(message(kept, 2, `"end"`))
	c, recovered := c.reconnect(env.nodes[1], u)
	if !recovered {
		t.Fatal("the session did not continue")
	}
	c.expect(`42["newMessage","before"]`)
	c.expect(`42["newMessage","welcome"]`)
	c.expect(`42["newMessage","end"]`)
}

// A session cannot continue after its client has left, with invalid data, or after a revocation.
func TestSessionsThatCannotContinue(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.limits = connection.Limits{ResumeWindow: 30 * time.Second} })
	node := env.nodes[0]
	u := newUser()
	expectNew := func(reason string, c *client) (next *client) {
		t.Helper()
		if again, recovered := c.reconnect(node, u); recovered || again.pid == "" {
			t.Errorf("%s: continued %t, session token %q", reason, recovered, again.pid)
		}
		return login(t, node, u)
	}
	c := login(t, node, u)
	c.send(`41`)
	c.expectClose(0)
	c = expectNew("after a DISCONNECT", c)
	c.offset = "nonsense"
	c = expectNew("with an invalid offset", c)
	c.pid = "nonsense"
	c = expectNew("with an invalid session token", c)
	_ = c.conn.Close()
	eventually(t, "parked", func() bool { return node.server.Sessions().Parked > 0 })
	env.sendToRelays(&protocol.CloseSockets{User: u})
	eventually(t, "ended", func() bool { return node.server.Sessions().Held == 0 && node.relay.Stats().Sockets == 0 })
	expectNew("after its login was revoked", c)
}

func TestSessionsExpire(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.limits.ResumeWindow = time.Millisecond })
	node, u := env.nodes[0], newUser()
	c, ready := hello(t, node, u)
	session := regexp.MustCompile(`s_[\w-]+`).FindString(ready)
	_ = c.conn.Close()
	eventually(t, "expired", func() bool { return node.server.Sessions().Held == 0 })
	c = dial(t, node, "/ws", nil)
	c.send(`{"op":"hello","d":{"token":"` + token(u) + `","resume":{"session":"` + session + `","n":0}}}`)
	c.expect(`{"ev":"reset","d":{"reason":"expired"}}`)
	if got := c.next(); !strings.HasPrefix(got, `{"ev":"ready"`) {
		t.Error(got)
	}
}

// A user keeps the 16 newest parked sessions.
func TestParkedSessionsAreBounded(t *testing.T) {
	env := newEnvironment(t)
	node, u := env.nodes[0], newUser()
	for range 20 {
		_ = login(t, node, u).conn.Close()
	}
	eventually(t, "sessions", func() bool { return node.server.Sessions() == connection.ResumeStats{Held: 16, Parked: 16} })
	eventually(t, "sockets of the relay", func() bool { return node.relay.Stats().Sockets == 16 })
}

// A native client whose socket breaks again and again receives each event once.
func TestNativeResumes(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.nodes = 2 })
	u, ch := newUser(), newChannel()
	env.join(u, ch)
	c, ready := hello(t, env.nodes[0], u)
	session := regexp.MustCompile(`s_[\w-]+`).FindString(ready)
	event := func(n int) string {
		return fmt.Sprintf(`{"n":%d,"ev":"newMessage","ch":"channel:%s","ep":3,"seq":%d,"d":%d}`, n, ch, n, n)
	}
	n := 0
	publish := func() {
		n++
		env.publish(message(ch, int64(n), fmt.Sprint(n)))
	}
	publish()
	c.expect(event(1))
	seen := 1
	for round := range 6 {
		_ = c.conn.Close()
		env.waitForParked(1)
		publish()
		publish()
		publish()
		c = dial(t, env.nodes[round%2], "/ws", nil)
		c.send(fmt.Sprintf(`{"op":"hello","d":{"token":%q,"resume":{"session":%q,"n":%d}}}`, token(u), session, seen))
		resumed := c.next()
		if want := fmt.Sprintf(`"replayed":%d}}`, n-seen); !strings.HasSuffix(resumed, want) || !strings.HasPrefix(resumed, `{"ev":"resumed"`) {
			t.Fatalf("round %d: %s, want %s", round, resumed, want)
		}
		if round != 2 { // in round 2 the socket breaks before the client has read the new token
			session = regexp.MustCompile(`s_[\w-]+`).FindString(resumed)
		}
		for range round % 3 {
			seen++
			c.expect(event(seen))
		}
	}
	publish()
	for seen < n {
		seen++
		c.expect(event(seen))
	}
	// The session moves although its old socket is still open.
	again := dial(t, env.nodes[0], "/ws", nil)
	again.send(fmt.Sprintf(`{"op":"hello","d":{"token":%q,"resume":{"session":%q,"n":%d}}}`, token(u), session, seen))
	if got := again.next(); !strings.HasPrefix(got, `{"ev":"resumed"`) {
		t.Error(got)
	}
	c.expectClose(4011)
}

// A focused session gets all events of the channel that it shows. For other channels it gets notifications, and once a
// second the number of unread messages. The numbers are still right after the session has continued on another socket.
func TestFocus(t *testing.T) {
	testenv.Part(t, "packages")
	env := newEnvironment(t)
	u, other, first, second := newUser(), newUser(), newChannel(), newChannel()
	env.join(u, first, second)
	node := env.nodes[0]
	c := dial(t, node, "/ws", nil)
	c.send(fmt.Sprintf(`{"op":"hello","d":{"token":%q,"mode":"focused","focus":["channel:%s"]}}`, token(u), first))
	session := regexp.MustCompile(`s_[\w-]+`).FindString(c.next())
	writtenBy := func(by protocol.UserID) string { return fmt.Sprintf(`{"message":{"authorId":"%s"}}`, by) }
	notify := func(ch protocol.ChannelID, kind string) {
		all, err := protocol.EncodeAddedNotifications(protocol.NewNotification{ChannelID: &ch}, []protocol.AddedNotification{{User: u, ID: protocol.NewRandomID[protocol.AnyID](), Type: kind}})
		if err != nil {
			t.Fatal(err)
		}
		env.sendToRelays(all)
	}
	expectNotification := func(n int) {
		t.Helper()
		if got := c.next(); !strings.HasPrefix(got, fmt.Sprintf(`{"n":%d,"ev":"newNotification"`, n)) {
			t.Error(got)
		}
	}
	newMessage := func(n int, ch protocol.ChannelID, seq int, payload string) string {
		return fmt.Sprintf(`{"n":%d,"ev":"newMessage","ch":"channel:%s","ep":3,"seq":%d,"d":%s}`, n, ch, seq, payload)
	}
	env.publish(message(second, 1, writtenBy(other)))
	c.expect(fmt.Sprintf(`{"n":1,"ev":"unread","ch":"channel:%s","d":{"lastSeq":1,"unread":1,"mentions":0}}`, second))
	env.publish(message(second, 2, writtenBy(other)))
	env.publish(message(second, 3, writtenBy(u)))
	notify(second, protocol.NoticeUserMention)
	expectNotification(2)
	env.publish(message(first, 1, `"first"`))
	c.expect(newMessage(3, first, 1, `"first"`))
	c.expect(fmt.Sprintf(`{"n":4,"ev":"unread","ch":"channel:%s","d":{"lastSeq":3,"unread":2,"mentions":1}}`, second))
	typing := protocol.Fanout{Name: "userTyping", Topics: []protocol.Topic{protocol.ChannelTopic(second)}, Payload: []byte(`{}`)}
	env.publish(typing) // not received
	// The client now shows the second channel.
	c.send(fmt.Sprintf(`{"id":1,"op":"focus","d":{"channels":["%s"]}}`, second))
	c.expect(`{"id":1,"ok":null}`)
	env.sendToRelays(&protocol.Fanout{Name: "mark", Topics: []protocol.Topic{protocol.UserTopic(u)}})
	c.expect(`{"n":5,"ev":"mark"}`)
	env.publish(typing)
	c.expect(`{"n":6,"ev":"userTyping","d":{}}`)
	c.send(`{"op":"ack","n":3}`)
	_ = c.conn.Close()
	env.waitForParked(1)
	env.publish(message(second, 4, `"missed"`))
	env.publish(message(first, 2, writtenBy(other)))
	env.publish(message(first, 3, writtenBy(other))) // within the same second, so its count waits
	notify(first, protocol.NoticeUserMention)
	c = dial(t, node, "/ws", nil)
	c.send(fmt.Sprintf(`{"op":"hello","d":{"token":%q,"mode":"focused","focus":["%s"],"resume":{"session":%q,"n":5}}}`, token(u), second, session))
	if got := c.next(); !strings.HasSuffix(got, `"replayed":4}}`) { // without the typing indicator
		t.Error(got)
	}
	c.expect(newMessage(6, second, 4, `"missed"`))
	c.expect(fmt.Sprintf(`{"n":7,"ev":"unread","ch":"channel:%s","d":{"lastSeq":2,"unread":1,"mentions":0}}`, first))
	expectNotification(8)
	c.expect(fmt.Sprintf(`{"n":9,"ev":"unread","ch":"channel:%s","d":{"lastSeq":3,"unread":2,"mentions":1}}`, first))
	env.publish(message(first, 4, writtenBy(other))) // the counts continue
	c.expect(fmt.Sprintf(`{"n":10,"ev":"unread","ch":"channel:%s","d":{"lastSeq":4,"unread":3,"mentions":1}}`, first))
	// A reply in a thread does not count as unread, but it can contain a mention.
	reply := message(first, 5, writtenBy(other))
	reply.Name = "newThreadReply"
	env.publish(reply)
	notify(first, protocol.NoticeUserMention)
	expectNotification(11)
	c.expect(fmt.Sprintf(`{"n":12,"ev":"unread","ch":"channel:%s","d":{"lastSeq":5,"unread":3,"mentions":2}}`, first))
	env.publish(message(first, 6, writtenBy(other)))
	notify(first, protocol.NoticeChannelMessage) // no mention
	expectNotification(13)
	c.expect(fmt.Sprintf(`{"n":14,"ev":"unread","ch":"channel:%s","d":{"lastSeq":6,"unread":4,"mentions":2}}`, first))
	c.send(`{"id":2,"op":"focus","d":{"channels":["nonsense"]}}`)
	if got := c.next(); !strings.HasPrefix(got, `{"id":2,"err":`) {
		t.Error(got)
	}
	c.send(fmt.Sprintf(`{"id":3,"op":"typing.start","d":{"channelId":"%s"}}`, second))
	c.expect(`{"id":3,"ok":null}`)
	env.waitFor("typing", func() bool { return len(env.typing) == 1 })
}

// silentRelay never reports that a greeting was sent.
type silentRelay struct{ *relay.Relay }

func (r silentRelay) Open(s *socket.Socket, caller *protocol.Caller, greeting []byte, taken *protocol.SocketSessionTaken, _ func()) {
	r.Relay.Open(s, caller, greeting, taken, nil)
}

// A focus takes effect before its answer is sent, even if the connection does not know yet that its
// greeting was sent.
func TestFocusRightAfterTheGreeting(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.hideGreetingSent = true })
	u, ch := newUser(), newChannel()
	env.join(u, ch)
	c := dial(t, env.nodes[0], "/ws", nil)
	c.send(fmt.Sprintf(`{"op":"hello","d":{"token":%q,"mode":"focused"}}`, token(u)))
	c.next()
	c.send(fmt.Sprintf(`{"id":1,"op":"focus","d":{"channels":["%s"]}}`, ch))
	c.expect(`{"id":1,"ok":null}`)
	env.publish(message(ch, 1, `1`))
	c.expect(fmt.Sprintf(`{"n":1,"ev":"newMessage","ch":"channel:%s","ep":3,"seq":1,"d":1}`, ch))
}

// Requests that come before the greeting are answered after it.
func TestNativeRequestsBeforeReady(t *testing.T) {
	env := newEnvironment(t)
	env.runOperation = func(_ *protocol.Operation, _ protocol.Caller, body json.RawMessage) (any, error) { return body, nil }
	c := dial(t, env.nodes[0], "/ws", nil)
	c.send(fmt.Sprintf(`{"op":"hello","d":{"token":%q}}`, token(newUser())))
	ch := newChannel()
	for i := range 10 {
		c.send(fmt.Sprintf(`{"id":%d,"op":"message.send","d":{"channelId":"%s","i":%d}}`, i+1, ch, i))
	}
	if got := c.next(); !strings.HasPrefix(got, `{"ev":"ready"`) {
		t.Fatal(got)
	}
	for i := range 10 {
		if got := c.next(); !strings.Contains(got, `"ok":`) {
			t.Errorf("request %d: %s", i, got)
		}
	}
}

// When 300 clients connect at once, two log in at a time and none is refused.
func TestManyLoginsAtOnce(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.limits.ParallelLogins = 2 })
	const clients = 300
	var all sync.WaitGroup
	for range clients {
		u := newUser()
		all.Go(func() {
			c, err := tryDial(t, env.nodes[0], socketIOPath, nil)
			if err != nil {
				t.Error(err)
				return
			}
			defer c.conn.Close()
			for i, want := range []string{`0{"sid"`, `40{"sid"`} {
				got, err := c.read()
				if err != nil || !strings.HasPrefix(got, want) {
					t.Errorf("got %q, %v", got, err)
					return
				}
				if i == 0 {
					c.send(`40{"token":"` + token(u) + `"}`)
				}
			}
		})
	}
	all.Wait()
}

// A window sends the rows that change, and how many members are online.
func TestWindows(t *testing.T) {
	testenv.Part(t, "packages")
	env := newEnvironment(t)
	u := newUser()
	community := protocol.NewID[protocol.CommunityID]()
	topic := protocol.CommunityTopic(community)
	rows := `[{"m":1},{"m":2},{"m":3}]`
	env.update(func() { env.topics[u] = []protocol.Topic{topic}; env.online = 2 })
	env.runOperation = func(op *protocol.Operation, _ protocol.Caller, body json.RawMessage) (any, error) {
		env.mu.Lock()
		defer env.mu.Unlock()
		if want := fmt.Sprintf(`{"after":"","communityId":"%s","limit":50}`, community); op != &protocol.MemberList.Operation || string(body) != want {
			t.Errorf("%s %s", op.Name, body)
		}
		switch rows {
		case "unavailable":
			rows = `[{"m":7}]`
			return nil, protocol.ErrUnavailable
		case "":
			return nil, protocol.ErrForbidden
		}
		return json.RawMessage(rows), nil
	}
	c, _ := hello(t, env.nodes[0], u)
	publish := func(name string) string {
		env.publish(protocol.Fanout{Name: name, Topics: []protocol.Topic{topic}})
		return name
	}
	id := community.String()
	c.send(fmt.Sprintf(`{"id":1,"op":"member.window","d":{"communityId":"%s","count":50}}`, id))
	c.expectAnyOrder(`{"id":1,"ok":`+rows+`}`, `{"ev":"presence.count","d":{"communityId":"`+id+`","online":2}}`)
	env.update(func() { rows = `[{"m":1},{"m":"two"}]`; env.online = 3 })
	c.expectAnyOrder(`{"n":1,"ev":"`+publish("roleAssigned")+`"}`,
		`{"ev":"memberWindow","d":{"communityId":"`+id+`","count":2,"rows":[{"index":1,"row":{"m":"two"}}]}}`,
		`{"ev":"presence.count","d":{"communityId":"`+id+`","online":3}}`)
	env.update(func() { rows = `[{"m":1}]` })
	c.expectAnyOrder(`{"n":2,"ev":"`+publish("userKicked")+`"}`, `{"ev":"memberWindow","d":{"communityId":"`+id+`","count":1,"rows":[]}}`) // within the same second, so it waits
	env.update(func() { rows = "unavailable" })                                                                                            // once: the connection tries again
	c.expectAnyOrder(`{"n":3,"ev":"`+publish("userOnline")+`"}`, `{"ev":"memberWindow","d":{"communityId":"`+id+`","count":1,"rows":[{"index":0,"row":{"m":7}}]}}`)
	env.update(func() { rows = "" }) // the user has lost the permission
	c.expectAnyOrder(`{"n":4,"ev":"`+publish("userOffline")+`"}`, `{"ev":"memberWindow","d":{"communityId":"`+id+`","count":0,"rows":[]}}`)
	c.send(fmt.Sprintf(`{"id":2,"op":"member.window","d":{"communityId":"%s","count":0}}`, id))
	c.expectAnyOrder(`{"id":2,"ok":null}`)
	for _, d := range []string{`{}`, `{"communityId":"x"}`, `{"communityId":"` + id + `","count":101}`, `{"communityId":"` + id + `","count":-1}`} {
		c.send(`{"id":3,"op":"member.window","d":` + d + `}`)
		if got := c.next(); !strings.HasPrefix(got, `{"id":3,"err":{"code":"`) {
			t.Errorf("%s: %s", d, got)
		}
	}
	c.send(`{"id":4,"op":"ping"}`)
	c.expectAnyOrder(`{"ev":"pong"}`)
}
