package connection_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/gobwas/ws"
	"github.com/gobwas/ws/wsutil"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	fiveMinutes = 10 // heartbeats
	focusFrame  = `{"op":"focus","d":{"channels":[]}}`
)

// newIdleEnvironment returns an environment whose heartbeats come only from expectIdleAfter.
func newIdleEnvironment(t *testing.T, options ...func(*settings)) *environment {
	t.Helper()
	env := newEnvironment(t, append(options, func(s *settings) { s.limits.Heartbeat = 24 * time.Hour })...)
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) { return &protocol.None{}, nil }
	return env
}

// expectIdleAfter lets time pass, and checks what the user actor knows about the only connection.
func (env *environment) expectIdleAfter(heartbeats int, want bool) {
	env.t.Helper()
	for _, node := range env.nodes {
		node.server.PassHeartbeats(heartbeats)
	}
	env.update(func() {
		if len(env.conns) != 1 {
			env.t.Errorf("%d connections, want 1", len(env.conns))
		}
		for _, c := range env.conns {
			if c.Idle != want {
				env.t.Errorf("after %d more heartbeats: idle is %t, want %t", heartbeats, c.Idle, want)
			}
		}
	})
}

// sendAndAwait returns when the connection has handled a native frame.
func (c *client) sendAndAwait(frame string) {
	c.send(frame)
	c.send(`{"op":"ping"}`)
	c.expect(`{"ev":"pong"}`)
}

func TestActivity(t *testing.T) {
	t.Parallel()
	for frame, isActivity := range map[string]bool{
		`{"op":"message.send"}`:                       true,
		`{"op":"dm.send"}`:                            true,
		`{"op":"thread.reply"}`:                       true,
		`{"op":"message.edit"}`:                       true,
		`{"op":"reaction.add"}`:                       true,
		`{"op":"reaction.remove"}`:                    true,
		`{"op":"receipt.mark"}`:                       true,
		`{"op":"typing.start"}`:                       true,
		`{"op":"focus","d":{"channels":[]}}`:          true,
		`{"op":"presence.online","d":{"idle":false}}`: true,

		`{"op":"ack","n":1}`:                               false,
		`{"op":"message.list"}`:                            false,
		`{"op":"message.range"}`:                           false,
		`{"op":"voice.refresh"}`:                           false,
		`{"op":"typing.stop"}`:                             false,
		`{"op":"focus","d":{"channels":[],"repeat":true}}`: false,
	} {
		t.Run(frame, func(t *testing.T) {
			t.Parallel()
			env := newIdleEnvironment(t)
			c, _ := hello(t, env.nodes[0], newUser())
			env.expectIdleAfter(fiveMinutes, false)
			env.expectIdleAfter(1, true)
			c.sendAndAwait(frame)
			env.expectIdleAfter(0, !isActivity)
			env.expectIdleAfter(fiveMinutes, !isActivity)
			env.expectIdleAfter(1, true)
			env.expectIdleAfter(256-fiveMinutes, true) // the count does not overflow
		})
	}
}

// A client in the background may mark messages as read.
func TestActivityWhileReportedIdle(t *testing.T) {
	t.Parallel()
	env := newIdleEnvironment(t)
	c, _ := hello(t, env.nodes[0], newUser())
	c.sendAndAwait(`{"op":"presence.online","d":{"idle":true}}`)
	c.sendAndAwait(`{"op":"receipt.mark"}`)
	env.expectIdleAfter(0, true)
	c.sendAndAwait(`{"op":"presence.online","d":{"idle":false}}`)
	env.expectIdleAfter(0, false)
}

// Bots and the web client are idle only when they report it, also after a resume or a lost session.
func TestSilentButActive(t *testing.T) {
	t.Parallel()
	comesBack := map[string]string{"web client": focusFrame, "bot": `{"op":"presence.online","d":{"idle":false}}`}
	for name, fields := range map[string]string{
		"web client": fmt.Sprintf(`"token":%q,"client":{"name":"rookery-web","version":"1"}`, token(newUser())),
		"bot":        fmt.Sprintf(`"token":%q`, token(newUser())+"bot"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newIdleEnvironment(t)
			c := dial(t, env.nodes[0], "/ws", nil)
			c.send(`{"op":"hello","d":{` + fields + `}}`)
			session := regexp.MustCompile(`"s_[\w-]{22}"`).FindString(c.next())
			env.expectIdleAfter(2*fiveMinutes, false)
			c.sendAndAwait(`{"op":"presence.online","d":{"idle":true}}`)
			env.expectIdleAfter(0, true)

			c = dial(t, env.nodes[0], "/ws", nil)
			c.send(`{"op":"hello","d":{` + fields + `,"resume":{"session":` + session + `,"n":0}}}`)
			if got := c.next(); !strings.HasPrefix(got, `{"ev":"resumed"`) {
				t.Fatal(got)
			}
			env.waitFor("the end of the old connection", func() bool { return env.disconnects == 1 })
			env.expectIdleAfter(0, true)
			c.sendAndAwait(comesBack[name])
			env.expectIdleAfter(2*fiveMinutes, false)

			_ = wsutil.WriteClientMessage(c.conn, ws.OpClose, ws.NewCloseFrameBody(ws.StatusNormalClosure, ""))
			env.waitFor("the end of the session", func() bool { return env.disconnects == 2 })
			c = dial(t, env.nodes[0], "/ws", nil)
			c.send(`{"op":"hello","d":{` + fields + `,"resume":{"session":` + session + `,"n":0}}}`)
			if got := c.next(); !strings.HasPrefix(got, `{"ev":"reset"`) {
				t.Fatal(got)
			}
			c.next() // ready
			c.sendAndAwait(focusFrame)
			env.expectIdleAfter(2*fiveMinutes, false)
		})
	}
}

// Clients of Semaphore Chat repeat their report every 30 seconds.
func TestSocketIOIdle(t *testing.T) {
	t.Parallel()
	env := newIdleEnvironment(t)
	c := login(t, env.nodes[0], newUser())
	for range 2 * fiveMinutes {
		c.send(`420["presenceOnline",{"idle":false}]`)
		c.expect(`430["ACK"]`)
		env.expectIdleAfter(1, false)
	}
	env.expectIdleAfter(fiveMinutes, true)
}

func TestResumeKeepsIdleState(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, test := range map[string]struct {
		reportsIdle, isLost bool
		heartbeats          int // before the resume
	}{
		"active":   {heartbeats: 4},
		"inactive": {heartbeats: fiveMinutes + 1},
		"reported": {reportsIdle: true},
		"lost":     {isLost: true},
	} {
		for node := range 2 {
			t.Run(fmt.Sprint(name, " on node ", node), func(t *testing.T) {
				t.Parallel()
				env, u := newIdleEnvironment(t, func(s *settings) { s.nodes = 2 }), newUser()
				c, ready := hello(t, env.nodes[0], u)
				session := regexp.MustCompile(`"s_[\w-]{22}"`).FindString(ready)
				c.sendAndAwait(fmt.Sprintf(`{"op":"presence.online","d":{"idle":%t}}`, test.reportsIdle))
				isIdle := test.reportsIdle || test.heartbeats > fiveMinutes
				env.expectIdleAfter(test.heartbeats, isIdle)
				if test.isLost {
					_ = wsutil.WriteClientMessage(c.conn, ws.OpClose, ws.NewCloseFrameBody(ws.StatusNormalClosure, ""))
					env.waitFor("the end of the session", func() bool { return env.disconnects == 1 })
				}

				c = dial(t, env.nodes[node], "/ws", nil)
				c.send(fmt.Sprintf(`{"op":"hello","d":{"token":%q,"resume":{"session":%s,"n":0}}}`, token(u), session))
				if isResumed := strings.HasPrefix(c.next(), `{"ev":"resumed"`); isResumed == test.isLost {
					t.Fatalf("resumed is %t", isResumed)
				} else if !isResumed {
					c.next() // ready
				}
				env.waitFor("the end of the old connection", func() bool { return env.disconnects == 1 })
				c.sendAndAwait(focusFrame) // as the TypeScript client does by itself
				env.expectIdleAfter(0, isIdle || test.isLost)
				env.expectIdleAfter(fiveMinutes-test.heartbeats, isIdle || test.isLost)
				env.expectIdleAfter(1, true)
				c.sendAndAwait(focusFrame)
				env.expectIdleAfter(0, test.reportsIdle)
			})
		}
	}
}

func TestRecoveryKeepsIdleState(t *testing.T) {
	t.Parallel()
	for _, isIdle := range []bool{true, false} {
		env, u, channel := newIdleEnvironment(t), newUser(), newChannel()
		env.join(u, channel)
		c := login(t, env.nodes[0], u)
		env.publish(message(channel, 1, `{"message":{}}`)) // for an offset
		c.expect(`42["newMessage",{"message":{}}]`)
		c.send(fmt.Sprintf(`420["presenceOnline",{"idle":%t}]`, isIdle))
		c.expect(`430["ACK"]`)
		if _, isRecovered := c.reconnect(env.nodes[0], u); !isRecovered {
			t.Fatal("the session was not recovered")
		}
		env.waitFor("the end of the old connection", func() bool { return env.disconnects == 1 })
		env.expectIdleAfter(0, isIdle)
	}
}
