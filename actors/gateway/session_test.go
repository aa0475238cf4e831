package gateway

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// A bot that reads nothing during a burst delays no other, and gets all of it later.
func TestBurst(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t, settings{poller: socket.Config{SlowAfter: time.Hour}})
	late, prompt := env.connect(), env.connect()
	texts := numbered(5000, 1500)
	env.publish(texts...)
	env.expect(prompt, texts...)
	env.expect(late, texts...)
}

func TestFullInboxEndsTheSession(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t, settings{gateway: Config{MaxInboxBytes: 10_000}})
	bot := env.connect()
	env.holdAt("0")
	env.publish(numbered(100, 1)...)
	bot.ExpectClose(discord.CloseSessionEnded)
	bot.Resume(env.origin).Expect(discord.OpInvalidSession)
	if got := env.server.Stats().FellBehind; got != 1 {
		t.Errorf("%d sessions fell behind", got)
	}
}

// The socket drops the frames of a bot that reads nothing for too long, but the session keeps them.
func TestSlowReaderResumes(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t, settings{poller: socket.Config{SlowAfter: 50 * time.Millisecond, SendBuffer: 4096, Linger: time.Hour}})
	bot := env.connect()
	texts := numbered(400, 10_000)
	env.publish(texts...)
	env.await("the slow reader is closed", func() bool { return env.poller.Stats().SlowReaders > 0 })
	_, received := bot.ExpectClose(discord.CloseRetry)
	for rest := texts[len(received):]; len(rest) > 0; { // on a busy machine, even this reader can be too slow
		bot = bot.Resume(env.origin)
		for len(rest) > 0 {
			m, err := bot.Read()
			if websocket.IsCloseError(err, discord.CloseRetry) {
				break
			}
			if err != nil || m.Op == discord.OpInvalidSession {
				t.Fatalf("got opcode %d, error %v", m.Op, err)
			}
			if m.Name == "EVENT" {
				if !strings.Contains(string(m.Data), `"`+rest[0]+`"`) {
					t.Fatalf("dispatch %d is not the next event", m.Number)
				}
				rest = rest[1:]
			}
		}
	}
}

// holdAt makes the Feed wait before a text, once, until its context ends. The channel is closed when it begins to wait.
func (env *environment) holdAt(text string) <-chan struct{} {
	reached := make(chan struct{})
	var hasWaited atomic.Bool
	env.beforeDispatch.Store(new(func(ctx context.Context, data string) error {
		if data != text || hasWaited.Swap(true) {
			return nil
		}
		close(reached)
		<-ctx.Done()
		return ctx.Err()
	}))
	return reached
}

// The old connection ends with dispatches that the bot has not read, an event in translation, and more in the inbox
// than the relay would keep for a person.
func TestResume(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*gatewaytest.Client){
		"broken":     func(old *gatewaytest.Client) { _ = old.Conn.Close() },
		"still open": func(*gatewaytest.Client) {},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newEnvironment(t, settings{})
			old := env.connect()
			texts := numbered(4000, 5)
			held := env.holdAt(texts[20])
			env.publish(texts[:30]...)
			env.expect(old, texts[:10]...)
			<-held
			end(old)
			env.publish(texts[30:3000]...)
			published := make(chan struct{})
			go func() { env.publish(texts[3000:]...); close(published) }()
			bot := old.Resume(env.origin)
			env.expect(bot, texts[10:20]...)
			if m := bot.Next(); m.Name != "RESUMED" || string(m.Data) != "{}" {
				t.Fatalf("got %s %s after the missed dispatches", m.Name, m.Data)
			}
			env.expect(bot, texts[20:]...)
			<-published
			env.publish("end")
			if last := env.expect(bot, "end"); last.Count != len(texts)+1 || last.Intents != discord.IntentGuilds {
				t.Errorf("the feed has lost its state: %+v", last)
			}
			if name == "still open" {
				old.ExpectClose(discord.CloseSessionEnded)
			}
			env.await("one session is left", func() bool { return env.server.Stats().Sessions == 1 })
		})
	}
}

func TestResumeAmongChunks(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t, settings{})
	bot := env.connect()
	held := env.holdAt("7//2")
	bot.Send(discord.OpRequestGuildMembers, map[string]any{"guild_id": "7", "limit": 4})
	env.expect(bot, "7//0")
	<-held
	bot = bot.Resume(env.origin)
	env.expect(bot, "7//1", "7//2", "7//3")
	bot.Send(discord.OpRequestGuildMembers, map[string]any{"guild_id": "8", "limit": 1})
	env.expect(bot, "8//0")
}

// After each refused resume the bot can identify on the same socket.
func TestInvalidSession(t *testing.T) {
	t.Parallel()
	type request = map[string]any
	for name, spoil := range map[string]func(*environment, *gatewaytest.Client, request){
		"unknown session":    func(_ *environment, _ *gatewaytest.Client, r request) { r["session_id"] = strings.Repeat("0", 32) },
		"malformed session":  func(_ *environment, _ *gatewaytest.Client, r request) { r["session_id"] = "x" },
		"another bot":        func(_ *environment, _ *gatewaytest.Client, r request) { r["token"] = newToken() },
		"number of no event": func(_ *environment, _ *gatewaytest.Client, r request) { r["seq"] = 2 },
		"negative number":    func(_ *environment, _ *gatewaytest.Client, r request) { r["seq"] = int64(math.MinInt64) },
		"closed by the bot": func(env *environment, old *gatewaytest.Client, _ request) {
			_ = old.Conn.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(1000, ""))
			env.await("the session ends", func() bool { return env.server.cfg.Connections.Sessions().Held == 0 })
		},
		"revoked": func(env *environment, old *gatewaytest.Client, r request) {
			caller, _ := authenticate(t.Context(), r["token"].(string))
			env.tellRelay(&protocol.CloseSockets{User: caller.UserID})
			old.ExpectClose(discord.CloseAuthenticationFailed)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env, token := newEnvironment(t, settings{}), newToken()
			old := gatewaytest.Connect(t, env.origin, token, 0)
			r := request{"token": token, "session_id": old.SessionID, "seq": 1}
			spoil(env, old, r)
			bot := env.dial()
			bot.Send(discord.OpResume, r)
			if m := bot.Expect(discord.OpInvalidSession); string(m.Data) != "false" {
				t.Errorf("opcode 9 has %s", m.Data)
			}
			bot.Identify(token, 0)
			env.publish("new")
			env.expect(bot, "new")
		})
	}
}

func TestFailingTranslation(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t, settings{})
	failures := map[string][]error{
		"after an outage": {protocol.ErrUnavailable, errors.New("unknown"), errOutage, errOutage, errOutage, errOutage},
		"refused":         {protocol.ErrForbidden},
	}
	env.beforeDispatch.Store(new(func(_ context.Context, text string) (err error) {
		if text == "panics" {
			panic("a bug")
		}
		if list := failures[text]; len(list) > 0 {
			err, failures[text] = list[0], list[1:]
		}
		return err
	}))
	bot := env.connect()
	env.publish("after an outage", "refused", "panics", "last")
	env.expect(bot, "after an outage", "last")
	if got := env.server.Stats().Skipped; got != 2 {
		t.Errorf("%d events were skipped", got)
	}
}

func TestOutboxTrim(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name            string
		size, unwritten int
		confirmed       int64
		oldestResumable int64
	}{
		{"nothing confirmed", 10, 0, 0, 0},
		{"confirmed", 10, 0, 4, 4},
		{"confirmed but not written", 10, 3, 99, 7},
		{"too large", maxOutboxBytes / 4, 0, 0, 7},
		{"too large but not written", maxOutboxBytes / 4, 8, 0, 2},
	} {
		var o outbox
		o.add(slices.Repeat([]discord.Dispatch{{Data: make([]byte, c.size)}}, 10)...)
		o.unwritten = c.unwritten
		o.trim(c.confirmed)
		list, ok := o.after(c.oldestResumable)
		if _, hasOlder := o.after(c.oldestResumable - 1); !ok || hasOlder || len(list) != 10-int(c.oldestResumable) {
			t.Errorf("%s: the outbox keeps %d dispatches", c.name, len(o.dispatches))
		}
	}
}
