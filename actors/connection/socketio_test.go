package connection_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

func TestSocketIOHandshake(t *testing.T) {
	env := newEnvironment(t)
	c := dial(t, env.nodes[0], socketIOPath+"&t=abc", nil)
	open := c.next()
	pattern := regexp.MustCompile(`^0\{"sid":"[\w-]{20}","upgrades":\[\],"pingInterval":25000,"pingTimeout":60000,"maxPayload":1000000\}$`)
	if !pattern.MatchString(open) {
		t.Fatalf("open packet %s", open)
	}
	c.send(`40/admin,{"token":"x"}`)
	c.expect(`44/admin,{"message":"Invalid namespace"}`)
	u := newUser()
	c.send(`40{"token":"` + token(u) + `"}`) // without Bearer
	if ok := c.next(); !regexp.MustCompile(`^40\{"sid":"[\w-]{20}","pid":"[\w-]{22}"\}$`).MatchString(ok) {
		t.Fatalf("connect %s", ok)
	}
	env.waitFor("registration", func() bool { return len(env.conns) == 1 })
	c.send(`40/admin`)
	c.expect(`44/admin,{"message":"Invalid namespace"}`)
	c.send(`41`)
	c.expectClose(0)
	env.waitFor("disconnect", func() bool { return len(env.conns) == 0 && env.disconnects == 1 })
}

func TestSocketIOAuthFailed(t *testing.T) {
	env := newEnvironment(t)
	node := env.nodes[0]
	u := newUser()
	for _, connect := range []string{`40`, `40{}`, `40{"token":"Bearer nonsense"}`, `40{"token":17}`} {
		c := dial(t, node, socketIOPath, nil)
		c.next()
		c.send(connect)
		c.expect(`44{"message":"AUTH_FAILED"}`)
		c.send(`40{"token":"` + token(u) + `"}`) // the socket is still open
		if ok := c.next(); !strings.HasPrefix(ok, `40{"sid"`) {
			t.Fatalf("after %s: %s", connect, ok)
		}
	}
	c := dial(t, node, socketIOPath, http.Header{"Authorization": {"Bearer " + token(u)}})
	c.next()
	c.send(`40`)
	if ok := c.next(); !strings.HasPrefix(ok, `40{"sid"`) {
		t.Fatalf("with a header: %s", ok)
	}
}

func TestFailedLoginsCloseOnlyTheirSocket(t *testing.T) {
	env := newEnvironment(t)
	node := env.nodes[0]
	for range 20 {
		c := dial(t, node, socketIOPath, nil)
		c.next()
		for range 3 {
			c.send(`40{"token":"bad"}`)
			c.expect(`44{"message":"AUTH_FAILED"}`)
		}
		c.expectClose(0)
	}
	login(t, env.nodes[0], newUser())
}

// When authentication is unavailable, the client gets no AUTH_FAILED, on which it would log out.
func TestSocketIOLoginUnavailable(t *testing.T) {
	env := newEnvironment(t)
	env.update(func() { env.authDown = true })
	c := dial(t, env.nodes[0], socketIOPath, nil)
	c.next()
	c.send(`40{"token":"` + token(newUser()) + `"}`)
	c.expectClose(0)
}

// Invalid frames, before and after the login, close the connection.
func TestSocketIOInvalidFrames(t *testing.T) {
	env := newEnvironment(t)
	u := newUser()
	for _, frame := range []string{`42["subscribeAll"]`, `9`, `4`, `2`, `1`, `41`, `40[1]`, `42`, `40{"token":`, `hello`} {
		c := dial(t, env.nodes[0], socketIOPath, nil)
		c.next()
		c.send(frame)
		c.expectClose(0)
	}
	for _, frame := range []string{`42["a",`, `42{}`, `42[1]`, `42["a",1,2]`, `43["a"]`, `45-["a"]`, `42/x,["a"]`, `40{"token":"again"}`, `42["connect"]`} {
		c := login(t, env.nodes[0], u)
		c.send(frame)
		c.expectClose(0)
	}
	env.waitFor("all disconnected", func() bool { return len(env.conns) == 0 })
}

func TestSocketIOConnectTimeout(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.limits.ConnectTimeout = 50 * time.Millisecond })
	c := dial(t, env.nodes[0], socketIOPath, nil)
	c.next()
	c.expectClose(0)
}

func TestSocketIOAcksAndExceptions(t *testing.T) {
	env := newEnvironment(t)
	id := protocol.NewID[protocol.MessageID]()
	env.runOperation = func(op *protocol.Operation, _ protocol.Caller, body json.RawMessage) (any, error) {
		switch {
		case op != &protocol.MessageSend.Operation:
			return &protocol.ReactedMessage{}, nil
		case strings.Contains(string(body), "forbidden"), string(body) == "{}":
			return nil, protocol.ErrForbidden
		case strings.Contains(string(body), "invalid"):
			return nil, protocol.Invalid([]protocol.FieldError{{Field: "spans", Rule: "isArray", Message: "spans must be an array"}})
		case strings.Contains(string(body), "broken"):
			return nil, fmt.Errorf("secret detail")
		}
		return &protocol.Message{ID: id}, nil
	}
	c := login(t, env.nodes[0], newUser())
	for _, step := range []struct{ send, want string }{
		{`420["sendMessage",{"a":"ok"}]`, `430["` + id.String() + `"]`},
		{`421["sendMessage",{"a":"forbidden"}]`, `42["exception",{"status":"error","message":"Forbidden resource","cause":{"pattern":"sendMessage","data":{"a":"forbidden"}},"errorCode":"FORBIDDEN","retryable":false}]`},
		{`422["sendMessage"]`, `42["exception",{"status":"error","message":"Internal server error","cause":{"pattern":"sendMessage"},"errorCode":"INTERNAL","retryable":true}]`},
		{`423["sendMessage",{"a":"invalid"}]`, `42["exception",[{"property":"spans","children":[],"constraints":{"isArray":"spans must be an array"}}]]`},
		{`424["sendMessage",{"a":"broken"}]`, `42["exception",{"status":"error","message":"Internal server error","cause":{"pattern":"sendMessage","data":{"a":"broken"}},"errorCode":"INTERNAL","retryable":true}]`},
		{`42["sendMessage",{"a":"unacked"}]`, ``},
		{`426["addReaction",{"messageId":"x"}]`, ``}, // this operation is never acknowledged
		{`427["noSuchEvent",{}]`, ``},
		{`428["subscribeAll"]`, ``},
		{`429["presenceOnline",{"idle":true}]`, `439["ACK"]`},
		{`4210["presenceOnline"]`, `4310["ACK"]`},
	} {
		c.send(step.send)
		if step.want != "" {
			c.expect(step.want)
		}
	}
	env.waitFor("heartbeat", func() bool { return env.heartbeats > 0 })
}

func TestSocketIOThrottle(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.limits.Events, s.limits.EventWindow = 5, time.Hour })
	u := newUser()
	a, b := login(t, env.nodes[0], u), login(t, env.nodes[0], u)
	for i := range 5 {
		a.send(fmt.Sprintf(`42%d["presenceOnline"]`, i))
		a.expect(fmt.Sprintf(`43%d["ACK"]`, i))
	}
	b.send(`420["presenceOnline",{"idle":false}]`) // another socket of the same user
	b.expect(`42["exception",{"status":"error","message":"Rate limit exceeded. Please slow down.","cause":{"pattern":"presenceOnline","data":{"idle":false}},"errorCode":"RATE_LIMITED","retryable":true}]`)
	c := login(t, env.nodes[0], newUser())
	c.send(`420["presenceOnline"]`)
	c.expect(`430["ACK"]`)
	env.update(func() {
		env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
			return &protocol.Message{}, nil
		}
	})
	b.send(`421["sendMessage",{}]`) // messages have a limit of their own
	b.expect(`431["00000000-0000-0000-0000-000000000000"]`)
}

func TestSocketIORevocation(t *testing.T) {
	env := newEnvironment(t)
	u := newUser()
	a, b := dial(t, env.nodes[0], socketIOPath, nil), login(t, env.nodes[0], u)
	a.next()
	a.send(`40{"token":"` + token(u) + `session-a"}`)
	a.next()
	var session protocol.SessionID
	copy(session[:], "session-a")
	env.sendToRelays(&protocol.CloseSockets{User: u, Only: []protocol.SessionID{session}, Reason: "logout"})
	a.expect(`41`)
	a.expectClose(0)
	b.send(`420["presenceOnline"]`)
	b.expect(`430["ACK"]`)
	env.sendToRelays(&protocol.CloseSockets{User: u})
	b.expect(`41`)
	b.expectClose(0)
	env.waitFor("all disconnected", func() bool { return len(env.conns) == 0 })
}

// A token is revoked while the login joins topics, when no socket is registered that could be closed. The
// login checks the token again and fails.
func TestRevokedDuringLogin(t *testing.T) {
	env := newEnvironment(t)
	u, ch := newUser(), newChannel()
	env.join(u, ch)
	release := make(chan struct{})
	env.holdConnect = release
	c := dial(t, env.nodes[0], socketIOPath, nil)
	c.next()
	c.send(`40{"token":"` + token(u) + `"}`)
	env.waitFor("registration", func() bool { return len(env.conns) == 1 })
	env.update(func() { env.revoked[token(u)] = true })
	close(release)
	c.expect(`44{"message":"AUTH_FAILED"}`)
	env.waitFor("all disconnected", func() bool { return len(env.conns) == 0 })
}

func TestTyping(t *testing.T) {
	env := newEnvironment(t)
	u, joined, notJoined := newUser(), newChannel(), newChannel()
	env.join(u, joined)
	c := login(t, env.nodes[0], u)
	c.send(`42["typingStart",{"channelId":"` + notJoined.String() + `"}]`)
	c.send(`42["typingStart",{"channelId":"nonsense"}]`)
	c.send(`42["typingStart",{"channelId":17}]`)
	c.expect(`42["exception",[{"property":"channelId","children":[],"constraints":{"isString":"channelId must be a string"}}]]`)
	c.send(`42["typingStart"]`)
	c.send(`42["typingStart",{"channelId":"` + joined.String() + `","directMessageGroupId":"` + joined.String() + `"}]`)
	c.send(`42["typingStart",{"channelId":"` + joined.String() + `"}]`)
	c.send(`420["typingStop",{"channelId":"` + joined.String() + `"}]`)
	env.waitFor("typing", func() bool { return len(env.typing) == 2 })
	env.mu.Lock()
	defer env.mu.Unlock()
	if a, b := env.typing[0], env.typing[1]; a.User != u || !a.Active || b.Active || a.Conn != b.Conn || env.conns[a.Conn].Conn != a.Conn {
		t.Fatalf("typed %+v", env.typing)
	}
}

func TestSubscribeAll(t *testing.T) {
	env := newEnvironment(t)
	u, first, second := newUser(), newChannel(), newChannel()
	env.join(u, first)
	c := login(t, env.nodes[0], u)
	env.publish(message(first, 1, `{"m":1}`))
	c.expect(`42["newMessage",{"m":1}]`)

	env.update(func() { env.topics[u] = []protocol.Topic{protocol.ChannelTopic(second)}; env.topicsVersion++ })
	c.send(`42["subscribeAll"]`)
	env.waitFor("rooms", func() bool { return env.topicJoins == 2 })
	env.publish(message(second, 1, `{"m":2}`))
	c.expect(`42["newMessage",{"m":2}]`)
	env.publish(message(first, 2, `{"m":3}`)) // the user is no longer a member
	env.publish(protocol.Fanout{Name: "end", Topics: []protocol.Topic{protocol.UserTopic(u)}})
	c.expect(`42["end"]`)
}

// A drain answers running requests, closes all connections and refuses new ones.
func TestDrain(t *testing.T) {
	env := newEnvironment(t)
	begun, release := make(chan struct{}), make(chan struct{})
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
		close(begun)
		<-release
		return &protocol.Message{}, nil
	}
	node := env.nodes[0]
	c := login(t, node, newUser())
	n, _ := hello(t, node, newUser())
	c.send(`420["sendMessage",{}]`)
	<-begun
	drained := make(chan error, 1)
	go func() { drained <- node.server.Drain(t.Context()) }()
	if reason := n.expectClose(4000); !regexp.MustCompile(`^\{"retryAfterMs":\d+\}$`).MatchString(reason) {
		t.Errorf("reason %q", reason)
	}
	if _, err := tryDial(t, node, socketIOPath, nil); !errors.Is(err, io.EOF) { // a proxy tries another node then
		t.Errorf("new connection: %v", err)
	}
	close(release)
	c.expect(`430["00000000-0000-0000-0000-000000000000"]`) // the request is answered first
	c.expectClose(0)
	if err := <-drained; err != nil {
		t.Fatal(err)
	}
	if node.server.Len() != 0 {
		t.Fatal("connections are still open")
	}
}
