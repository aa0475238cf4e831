package gateway

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func identifyFrame(token, rest string) string {
	return fmt.Sprintf(`{"op":2,"d":{"token":%q%s}}`, token, rest)
}

func TestCloseCodes(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t, settings{})
	person := strings.Replace(newToken(), "bot", "person", 1)
	login := func() string { return identifyFrame(newToken(), `,"intents":1`) }
	for _, c := range []struct {
		name, query string
		frames      []string
		code        int
		reason      string
	}{
		{"ETF", "v=10&encoding=etf", nil, 4012, "encoding=json"},
		{"old version", "v=6", nil, 4012, "v=10"},
		{"unknown compression", "compress=gzip", nil, 4012, "zlib-stream"},
		{"not JSON", "", []string{"hello"}, 4002, "JSON"},
		{"no opcode", "", []string{`{"d":1}`}, 4002, "op"},
		{"too large", "", []string{strings.Repeat(" ", 16<<10) + `{"op":1}`}, 4002, "too large"},
		{"unknown opcode", "", []string{`{"op":99}`}, 4001, "opcode"},
		{"presence before identify", "", []string{`{"op":3,"d":{}}`}, 4003, "Identify"},
		{"members before identify", "", []string{`{"op":8,"d":{"guild_id":1}}`}, 4003, "Identify"},
		{"wrong token", "", []string{identifyFrame("x", `,"intents":1`)}, 4004, "Authentication"},
		{"no token", "", []string{identifyFrame("", `,"intents":1`)}, 4004, "Authentication"},
		{"token of a person", "", []string{identifyFrame(person, `,"intents":1`)}, 4004, "bots"},
		{"resume with a wrong token", "", []string{`{"op":6,"d":{"token":"x","session_id":"","seq":null}}`}, 4004, "Authentication"},
		{"tokens cannot be checked", "", []string{identifyFrame("down", `,"intents":1`)}, 4000, "Try again"},
		{"second identify", "", []string{login(), login()}, 4005, "Already"},
		{"two shards", "", []string{identifyFrame(newToken(), `,"intents":1,"shard":[0,2]`)}, 4010, "one shard"},
		{"no intents", "", []string{identifyFrame(newToken(), "")}, 4013, "intents"},
		{"negative intents", "", []string{identifyFrame(newToken(), `,"intents":-1`)}, 4013, "intents"},
		{"members of no guild", "", []string{login(), `{"op":8,"d":{"query":""}}`}, 4002, "guild_id"},
	} {
		t.Run(c.name, func(t *testing.T) {
			bot := gatewaytest.Dial(t, env.origin, c.query)
			for _, frame := range c.frames {
				if err := bot.Conn.WriteMessage(websocket.TextMessage, []byte(frame)); err != nil {
					t.Fatal(err)
				}
			}
			if reason, _ := bot.ExpectClose(c.code); !strings.Contains(reason, c.reason) {
				t.Errorf("the reason is %q, want %q in it", reason, c.reason)
			}
		})
	}
}

// Every form of the stream carries hello, the answer to an early heartbeat, and events around the size of a block.
func TestCompression(t *testing.T) {
	t.Parallel()
	for _, query := range []string{"v=9", "v=9&compress=zlib-stream", "v=9&encoding=json&compress=zstd-stream"} {
		t.Run(query, func(t *testing.T) {
			t.Parallel()
			env := newEnvironment(t, settings{})
			bot := gatewaytest.Dial(t, env.origin, query)
			bot.Send(discord.OpHeartbeat, nil)
			if hello := bot.Expect(discord.OpHello); string(hello.Data) != `{"heartbeat_interval":41250}` {
				t.Errorf("hello has %s", hello.Data)
			}
			bot.Expect(discord.OpHeartbeatAck)
			bot.Identify(newToken(), 1<<40|1)
			if !strings.HasSuffix(string(bot.Ready.Data), `"resume_gateway_url":"ws://here/gateway","v":9}`) {
				t.Errorf("READY has %s", bot.Ready.Data)
			}
			texts := []string{"ä", strings.Repeat("x", 3<<20)} // more than a socket queues
			for size := maxBlockBytes - 85; size < maxBlockBytes-65; size++ {
				texts = append(texts, strings.Repeat("y", size))
			}
			env.publish(texts...)
			if last := env.expect(bot, texts...); last.Intents != 1<<40|1|discord.IntentMessageContent {
				t.Errorf("the feed has the intents %d", last.Intents)
			}
		})
	}
}

func TestMemberRequests(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t, settings{})
	bot := env.connect()
	bot.Send(discord.OpRequestGuildMembers, map[string]any{"guild_id": uint64(1<<60 + 1), "limit": 2, "nonce": "n"})
	bot.Send(discord.OpRequestGuildMembers, map[string]any{"guild_id": []string{"7", "8"}, "limit": 1, "nonce": nil, "user_ids": nil})
	env.expect(bot, "1152921504606846977/n/0", "1152921504606846977/n/1", "7//0", "8//0")
}

func TestSoundsAreRefused(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t, settings{})
	bot := env.connect()
	bot.Send(discord.OpVoiceStateUpdate, map[string]any{"guild_id": "1", "channel_id": true})
	bot.Send(discord.OpRequestSoundboardSounds, map[string]any{"guild_ids": []string{"1"}})
	if m := bot.Next(); m.Name != "ROOKERY_ERROR" || !strings.Contains(string(m.Data), "soundboard") {
		t.Errorf("got %s %s", m.Name, m.Data)
	}
	env.publish("still connected")
	env.expect(bot, "still connected")
}

func TestPresenceIsStored(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t, settings{gateway: Config{NoRateLimits: true}})
	expect := func(want string) {
		t.Helper()
		select {
		case got := <-env.operations:
			if got != want {
				t.Fatalf("got %s, want %s", got, want)
			}
		case <-time.After(testTimeout):
			t.Fatalf("no %s", want)
		}
	}
	bot := env.connect()
	expect(`presence.set {"availability":"online"}`)
	bot.Send(discord.OpPresenceUpdate, map[string]any{"status": "online", "activities": []activity{{Name: "chess"}}})
	expect(`profile.update {"status":"Playing chess"}`)
	bot.Send(discord.OpPresenceUpdate, map[string]any{"status": "dnd", "activities": nil})
	expect(`presence.set {"availability":"dnd"}`)
	expect(`profile.update {"status":""}`)
}

func TestDecodePresence(t *testing.T) {
	t.Parallel()
	for data, want := range map[string]presence{
		``: {"online", ""},
		`{"since":0,"game":{"name":"","type":0},"status":""}`:                {"online", ""},
		`{"status":"idle","game":{"name":"birds","type":3}}`:                 {"idle", "Watching birds"},
		`{"status":"offline","activities":[{"name":"a","type":2},{}]}`:       {"invisible", "Listening to a"},
		`{"activities":[{"name":"Custom Status","state":"/help","type":4}]}`: {"online", "/help"},
		`{"status":7,"activities":[{"name":"a\u0000b","type":4}]}`:           {"online", "ab"},
		`{"game":{"type":4,"state":"x` + strings.Repeat("🐦", 64) + `"}}`:     {"online", "x" + strings.Repeat("🐦", 63)},
	} {
		if got := decodePresence([]byte(data)); got != want {
			t.Errorf("%s: got %v, want %v", data, got, want)
		}
	}
}

func TestTimeouts(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t, settings{gateway: Config{HeartbeatInterval: 20 * time.Millisecond}})
	if reason, _ := gatewaytest.Dial(t, env.origin, "").ExpectClose(discord.CloseRetry); !strings.Contains(reason, "heartbeat") {
		t.Errorf("the reason is %q", reason)
	}
	env = newEnvironment(t, settings{limits: connection.Limits{ConnectTimeout: 50 * time.Millisecond}})
	gatewaytest.Dial(t, env.origin, "").ExpectClose(discord.CloseNotAuthenticated)
}

func TestFrameLimit(t *testing.T) {
	t.Parallel()
	bot := newEnvironment(t, settings{}).dial()
	for range frameLimit.burst {
		bot.Send(discord.OpHeartbeat, nil)
		bot.Expect(discord.OpHeartbeatAck)
	}
	for range frameLimit.burst { // more than the bucket regains during the test
		_ = bot.Conn.WriteMessage(websocket.TextMessage, []byte(`{"op":1}`))
	}
	bot.ExpectClose(discord.CloseRateLimited)
}

func TestSessionLimit(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t, settings{})
	token := newToken()
	for range maxSessionsPerBot {
		gatewaytest.Connect(t, env.origin, token, 0)
	}
	bot := env.dial()
	bot.Send(discord.OpIdentify, map[string]any{"token": token, "intents": 0})
	bot.ExpectClose(discord.CloseRateLimited)
	env.connect() // another bot
}

func TestIdentifyLimit(t *testing.T) {
	t.Parallel()
	s := NewServer(Config{})
	admit := func(bot protocol.UserID, resumes bool) bool {
		return newClient(s, discord.Address{}, nil).Admit(protocol.Caller{UserID: bot, Bot: true}, resumes) == nil
	}
	bot, admitted := protocol.NewID[protocol.UserID](), 0
	for range 100 {
		if admit(bot, false) {
			admitted++
		}
	}
	if admitted < identifyLimit.burst || admitted > 2*identifyLimit.burst {
		t.Errorf("%d identifies were admitted", admitted)
	}
	if !admit(bot, true) || !admit(protocol.NewID[protocol.UserID](), false) {
		t.Error("a resume or another bot was refused")
	}
}

func FuzzDecodeFrame(f *testing.F) {
	for _, seed := range []string{
		`{"op":1,"d":7}`, identifyFrame("t", `,"intents":"513","shard":[0,1],"presence":{"game":{"name":"a"}}`), `{"op":2}`,
		`{"op":3,"d":{"activities":[{"type":4,"state":"b"}]}}`, `{"op":4,"d":{"channel_id":1}}`, `{"op":6,"d":{"seq":1}}`,
		`{"op":8,"d":{"guild_id":["1",2],"user_ids":"3","nonce":4}}`, `{"op":8}`, `null`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		message, refusal := decodeFrame(data)
		if (message == nil) == (refusal == nil) {
			t.Fatalf("got the message %v and the refusal %v", message, refusal)
		}
		if requests, ok := message.([]discord.MemberRequest); ok && (len(requests) == 0 || len(requests) > discord.MaxRequestedGuilds) {
			t.Fatalf("got %d requests", len(requests))
		}
	})
}
