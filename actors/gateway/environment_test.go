package gateway

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/actors/relay"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const testTimeout = time.Minute

var errOutage = errors.New("the database cannot be reached")

// environment is a node with a real relay, sockets and connections. The user actor, the tokens and the Feed are fakes.
// Every user is in one channel.
type environment struct {
	t       *testing.T
	node    *cluster.Node
	poller  *socket.Poller
	server  *Server
	origin  string
	channel protocol.Topic

	operations chan string // the name and body of each operation that the server runs
	// beforeDispatch, if set, runs before the Feed returns an event or emits a chunk. Its error is that of the Feed.
	beforeDispatch atomic.Pointer[func(ctx context.Context, data string) error]

	mu     sync.Mutex
	serial uint64
}

type settings struct {
	gateway Config
	poller  socket.Config
	limits  connection.Limits
}

func newEnvironment(t *testing.T, s settings) *environment {
	t.Helper()
	env := &environment{t: t, channel: protocol.ChannelTopic(protocol.NewID[protocol.ChannelID]()), operations: make(chan string, 1000)}
	log := slog.New(slog.DiscardHandler)
	var events *relay.Relay
	var err error
	env.node, err = cluster.Start(t.Context(), cluster.Config{
		Log: log, Kinds: []cluster.Kind{{Name: string(protocol.KindUser), Props: env.userActor}},
		Prepare: func(node *cluster.Node) (err error) {
			events, err = relay.Start(node, relay.Config{Log: log})
			return err
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	if env.poller, err = socket.NewPoller(s.poller); err != nil {
		t.Fatal(err)
	}
	connections := connection.NewServer(connection.Config{
		Node: env.node, Relay: events, Poller: env.poller, Log: log, Limits: s.limits, Auth: authenticate, Accounts: unchangedAccounts{},
		Issued: func(string) (time.Time, bool) { return time.Time{}, true },
	})
	s.gateway.Connections, s.gateway.Log = connections, log
	s.gateway.IsOutage = func(err error) bool { return errors.Is(err, errOutage) }
	s.gateway.NewFeed = func(_ protocol.Caller, intents discord.Intents, saved []byte) (Feed, error) {
		translated, _ := strconv.Atoi(string(saved))
		return &fakeFeed{env: env, intents: intents, translated: translated}, nil
	}
	s.gateway.Do = func(_ context.Context, op *protocol.Operation, _ protocol.Caller, in protocol.Input) (any, error) {
		env.operations <- op.Name + " " + string(in.Body)
		return nil, nil
	}
	env.server = NewServer(s.gateway)
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		env.server.Serve(w, r, discord.Address{Origin: "http://here"})
	}))
	env.origin = web.URL
	t.Cleanup(func() {
		web.Close()
		env.poller.Close()
		connections.Close()
		ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
		defer cancel()
		if err := env.node.Stop(ctx); err != nil {
			t.Error(err)
		}
	})
	return env
}

func (env *environment) userActor(id string) *actor.Props {
	user, _ := protocol.ParseID[protocol.UserID](id)
	return actor.PropsFromFunc(func(ctx actor.Context) {
		switch ctx.Message().(type) {
		case *cluster.Release:
			ctx.Stop(ctx.Self())
		case *protocol.Connect, *protocol.Heartbeat, *protocol.SyncTopics:
			cluster.Reply(ctx, &protocol.Connected{Topics: []protocol.Topic{protocol.UserTopic(user), env.channel}})
		}
	})
}

func newToken() string { return "bot:" + protocol.NewID[protocol.UserID]().String() }

// authenticate accepts "bot:" or "person:" with the ID of a user, and is unavailable for the token "down".
func authenticate(_ context.Context, token string) (protocol.Caller, error) {
	kind, id, _ := strings.Cut(token, ":")
	user, err := protocol.ParseID[protocol.UserID](id)
	switch {
	case token == "down":
		return protocol.Caller{}, protocol.ErrUnavailable
	case err != nil:
		return protocol.Caller{}, protocol.ErrUnauthorized
	}
	return protocol.Caller{UserID: user, Session: protocol.SessionID(user), Bot: kind == "bot"}, nil
}

type unchangedAccounts struct{}

func (unchangedAccounts) Generation(protocol.UserID) uint32 { return 0 }
func (unchangedAccounts) Recheck(_ context.Context, c protocol.Caller, _ uint32) (protocol.Caller, uint32, error) {
	return c, 0, nil
}

// fakeFeed passes on each event as EVENT, with the session's intents and its count of events.
type fakeFeed struct {
	env        *environment
	intents    discord.Intents
	translated int
}

type fakeEvent struct {
	Count   int
	Intents discord.Intents
	Text    string
}

func (f *fakeFeed) wait(ctx context.Context, data string) error {
	if before := f.env.beforeDispatch.Load(); before != nil {
		return (*before)(ctx, data)
	}
	return nil
}

func (f *fakeFeed) Start(_ context.Context, sessionID string, address discord.Address, version int) ([]discord.Dispatch, error) {
	ready := fmt.Appendf(nil, `{"session_id":%q,"resume_gateway_url":%q,"v":%d}`, sessionID, address.GatewayURL(), version)
	return []discord.Dispatch{{Name: "READY", Data: ready}}, nil
}

func (f *fakeFeed) Translate(ctx context.Context, e protocol.Event, _ uint64, _ time.Time) ([]discord.Dispatch, error) {
	if err := f.wait(ctx, string(e.Payload[1:len(e.Payload)-1])); err != nil {
		return nil, err
	}
	f.translated++
	return []discord.Dispatch{{Name: "EVENT", Data: fmt.Appendf(nil, `{"count":%d,"intents":%d,"text":%s}`, f.translated, f.intents, e.Payload)}}, nil
}

// Members emits as many chunks as the request's limit.
func (f *fakeFeed) Members(ctx context.Context, r discord.MemberRequest, emit func(discord.Dispatch) error) error {
	for i := range r.Limit {
		text := fmt.Sprintf("%d/%s/%d", r.Guild, r.Nonce, i)
		if err := f.wait(ctx, text); err != nil {
			return err
		}
		if err := emit(discord.Dispatch{Name: "CHUNK", Data: fmt.Appendf(nil, `{"text":%q}`, text)}); err != nil {
			return err
		}
	}
	return nil
}

func (*fakeFeed) Voice(context.Context, discord.VoiceRequest) ([]discord.Dispatch, error) {
	return nil, nil
}

func (f *fakeFeed) Save() []byte { return []byte(strconv.Itoa(f.translated)) }

func (env *environment) tellRelay(msg any) { env.node.SendToNode(env.node.ID(), relay.Name, msg) }

func (env *environment) publish(texts ...string) {
	env.mu.Lock()
	defer env.mu.Unlock()
	for _, text := range texts {
		env.serial++
		env.tellRelay(&protocol.Fanout{
			Name: "test", Topics: []protocol.Topic{env.channel}, Payload: json.RawMessage(`"` + text + `"`),
			Serial: protocol.Serial{From: 1, N: env.serial},
		})
	}
}

func (env *environment) connect() *gatewaytest.Client {
	env.t.Helper()
	return gatewaytest.Connect(env.t, env.origin, newToken(), discord.IntentGuilds)
}

// dial connects and reads hello.
func (env *environment) dial() *gatewaytest.Client {
	env.t.Helper()
	c := gatewaytest.Dial(env.t, env.origin, "")
	c.Expect(discord.OpHello)
	return c
}

// expect reads a dispatch for each text. It skips RESUMED.
func (env *environment) expect(c *gatewaytest.Client, texts ...string) (last fakeEvent) {
	env.t.Helper()
	for i, text := range texts {
		list := c.Until(func(m gatewaytest.Message) bool { return m.Name != "RESUMED" })
		if list[len(list)-1].Into(&last); last.Text != text {
			env.t.Fatalf("dispatch %d is %.40q, want %.40q", i, last.Text, text)
		}
	}
	return last
}

// await polls a figure that the server changes without telling anybody.
func (env *environment) await(what string, ok func() bool) {
	env.t.Helper()
	for deadline := time.Now().Add(testTimeout); !ok(); <-time.After(time.Millisecond) {
		if time.Now().After(deadline) {
			env.t.Fatalf("%s: not within %v", what, testTimeout)
		}
	}
}

// numbered returns count different texts of a size.
func numbered(count, size int) []string {
	texts := make([]string, count)
	for i := range texts {
		texts[i] = fmt.Sprintf("%0*d", size, i)
	}
	return texts
}
