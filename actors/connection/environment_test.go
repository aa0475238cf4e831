package connection_test

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/actors/relay"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cluster/clustertest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/replybudget"
)

// testTimeout bounds every wait of the tests.
const testTimeout = 30 * time.Second

// environment is a cluster of one or more nodes with real relays, sockets and connections. Actors
// for users, channels and communities, and the authentication, are simple fakes. Tests set what
// the fakes answer, and read what they have received.
type environment struct {
	t      testing.TB
	nodes  []*testNode
	panics atomic.Int32

	mu      sync.Mutex
	changed chan struct{} // closed and replaced by update

	// Set by tests.
	topics        map[protocol.UserID][]protocol.Topic
	topicsVersion int64
	revoked       map[string]bool   // tokens
	authDown      bool              // authentication answers that it is unavailable
	online        int               // members of every community that are online
	onlineMembers []protocol.UserID // answer when a community is asked about certain members
	quiet         bool              // communities publish no presence events
	failingCounts int               // how many of the next AskOnlineCount fail
	roster        *fakeRoster       // nil: no reader may share the roster
	holdConnect   chan struct{}     // not nil: the user actor answers Connect when it is closed
	runOperation  func(op *protocol.Operation, caller protocol.Caller, body json.RawMessage) (any, error)
	beforeSend    func(body json.RawMessage) (wait func()) // see start

	// Received by the fakes.
	conns           map[protocol.ConnID]protocol.Connect // registered with user actors
	idle            map[protocol.ConnID]bool
	heartbeats      int
	disconnects     int
	closedByClient  int    // disconnects whose clients closed the connection themselves
	topicSyncs      int    // requests for topics after Connect
	topicJoins      int    // times that a socket has joined its topics
	afterTopicsRead func() // not nil: runs between reading the topics for Connect and the answer
	typing          []protocol.Typing
	sentBodies      []string                        // of operations, in the order in which they were sent
	takeRequests    chan protocol.TakeSocketSession // see settings

	serial uint64 // number of the last published event

	referee clustertest.Referee
}

// testNode is one node of the environment.
type testNode struct {
	node   *cluster.Node
	relay  *relay.Relay
	poller *socket.Poller
	server *connection.Server
	http   *httptest.Server
}

// settings are the options of newEnvironment. The zero value of most means the default.
type settings struct {
	replies          *replybudget.Budget
	nodes            int
	limits           connection.Limits
	relay            relay.Config
	poller           socket.Config
	accounts         connection.Accounts
	takeRequests     chan protocol.TakeSocketSession // not nil: receives the requests that took a session
	hideGreetingSent bool                            // connections are not informed that their greeting was sent
}

// newEnvironment starts the nodes. The options change the default settings.
func newEnvironment(t testing.TB, options ...func(*settings)) *environment {
	t.Helper()
	cfg := settings{nodes: 1, accounts: &fakeAccounts{}}
	for _, option := range options {
		option(&cfg)
	}
	env := &environment{
		t: t, changed: make(chan struct{}), topicsVersion: 1, takeRequests: cfg.takeRequests,
		topics: map[protocol.UserID][]protocol.Topic{}, conns: map[protocol.ConnID]protocol.Connect{},
		idle: map[protocol.ConnID]bool{}, revoked: map[string]bool{},
	}
	var join []string
	for range cfg.nodes {
		n := env.startNode(&cfg, join)
		env.nodes = append(env.nodes, n)
		join = []string{n.node.GossipAddr()}
	}
	return env
}

func (env *environment) startNode(cfg *settings, join []string) *testNode {
	t := env.t
	t.Helper()
	log := slog.New(slog.NewTextHandler(&panicCounter{env}, &slog.HandlerOptions{Level: slog.LevelWarn}))
	n := &testNode{}
	clusterConfig := cluster.Config{Log: log, Join: join, Kinds: []cluster.Kind{
		fakeKind(protocol.KindUser, env.receiveUser), fakeKind(protocol.KindChannel, env.receiveTopic), fakeKind(protocol.KindCommunity, env.receiveTopic),
	}}
	if cfg.nodes > 1 {
		clusterConfig.Listen, clusterConfig.Referee = "127.0.0.1:0", &env.referee
	}
	clusterConfig.Prepare = func(node *cluster.Node) (err error) {
		relayConfig := cfg.relay
		relayConfig.Log = log
		n.relay, err = relay.Start(node, relayConfig)
		return err
	}
	var err error
	if n.node, err = cluster.Start(t.Context(), clusterConfig); err != nil {
		t.Fatal(err)
	}
	if n.poller, err = socket.NewPoller(cfg.poller); err != nil {
		t.Fatal(err)
	}
	var r connection.Relay = n.relay
	if cfg.takeRequests != nil {
		r = recordingRelay{n.relay, cfg.takeRequests}
	}
	if cfg.hideGreetingSent {
		r = silentRelay{n.relay}
	}
	n.server = connection.NewServer(connection.Config{
		Node: n.node, Relay: countingRelay{r, env}, Poller: n.poller, Log: log, Auth: env.authenticate, Start: env.start, Limits: cfg.limits, Accounts: cfg.accounts,
		Profiles: env.readProfiles, Replies: cfg.replies,
		Issued: func(token string) (time.Time, bool) { return time.Time{}, strings.HasPrefix(token, "token-") },
	})
	mux := http.NewServeMux()
	mux.HandleFunc("/socket.io/", n.server.ServeSocketIO)
	mux.HandleFunc("/ws", n.server.ServeNative)
	n.http = httptest.NewServer(mux)
	t.Cleanup(func() {
		n.stop(t)
		if panics := env.panics.Load(); panics > 0 {
			t.Errorf("%d panics", panics)
		}
	})
	return n
}

func (n *testNode) stop(t testing.TB) {
	n.http.Close()
	n.poller.Close()
	n.server.Close()
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	if err := n.node.Stop(ctx); err != nil {
		t.Error(err)
	}
}

// panicCounter counts the panics in the log.
type panicCounter struct{ env *environment }

func (p *panicCounter) Write(b []byte) (int, error) {
	if strings.Contains(string(b), "panicked") {
		p.env.panics.Add(1)
		_, _ = os.Stderr.Write(b)
	}
	return len(b), nil
}

// update changes fields of the environment and wakes waitFor.
func (env *environment) update(f func()) {
	env.mu.Lock()
	defer env.mu.Unlock()
	f()
	close(env.changed)
	env.changed = make(chan struct{})
}

// waitFor waits until a condition of the environment is true.
func (env *environment) waitFor(what string, ok func() bool) {
	env.t.Helper()
	timeout := time.After(testTimeout)
	for {
		env.mu.Lock()
		done, changed := ok(), env.changed
		env.mu.Unlock()
		if done {
			return
		}
		select {
		case <-changed:
		case <-timeout:
			env.t.Fatalf("%s: not within %v", what, testTimeout)
		}
	}
}

// fakeKind is a kind of actor whose actors call receive for each message.
func fakeKind(kind protocol.Kind, receive func(id string, ctx actor.Context)) cluster.Kind {
	return cluster.Kind{Name: string(kind), Props: func(id string) *actor.Props {
		return actor.PropsFromFunc(func(ctx actor.Context) {
			if _, ok := ctx.Message().(*cluster.Release); ok {
				ctx.Stop(ctx.Self())
				return
			}
			receive(id, ctx)
		})
	}}
}

// countingRelay is a relay that counts environment.topicJoins.
type countingRelay struct {
	connection.Relay
	env *environment
}

func (r countingRelay) Subscribe(s *socket.Socket, conn *actor.PID, caller *protocol.Caller, topics []protocol.Topic, onJoined func(error)) {
	r.Relay.Subscribe(s, conn, caller, topics, func(err error) {
		r.env.update(func() { r.env.topicJoins++ })
		onJoined(err)
	})
}

// receiveUser is the fake user actor.
func (env *environment) receiveUser(id string, ctx actor.Context) {
	user := protocol.UserID(must(protocol.ParseID[protocol.AnyID](id)))
	reply := func(withTopics bool) {
		c := &protocol.Connected{User: protocol.PublicUser{ID: user, Username: "ada"}, Version: env.topicsVersion}
		if withTopics {
			c.Topics = append([]protocol.Topic{protocol.UserTopic(user)}, env.topics[user]...)
			c.Checksum = int64(len(c.Topics))
		}
		if _, isConnect := ctx.Message().(*protocol.Connect); isConnect && env.afterTopicsRead != nil {
			env.afterTopicsRead()
		}
		cluster.Reply(ctx, c)
	}
	switch m := ctx.Message().(type) {
	case *protocol.Connect:
		env.update(func() { env.conns[m.Conn] = *m })
		env.mu.Lock()
		hold := env.holdConnect
		env.mu.Unlock()
		if hold != nil {
			<-hold
		}
		env.update(func() { reply(true) }) // true: with the topics
	case *protocol.AskOverview:
		cluster.Reply(ctx, env.overview(user, m.Unread))
	case *protocol.SyncTopics:
		env.update(func() { env.topicSyncs++; reply(true) })
	case *protocol.Heartbeat:
		env.update(func() {
			env.heartbeats++
			env.conns[m.Conn], env.idle[m.Conn] = m.Connect, m.Idle
			reply(false) // false: only the version
		})
	case *protocol.Disconnect:
		env.update(func() {
			delete(env.conns, m.Conn)
			env.disconnects++
			if m.ClosedByClient {
				env.closedByClient++
			}
		})
	}
}

// overview has one community. The first of the user's groups has three unread messages.
func (env *environment) overview(user protocol.UserID, withUnread bool) *protocol.Overview {
	o := &protocol.Overview{Communities: []protocol.CommunityOverview{{ID: protocol.CommunityID(user), Name: "Nest"}}}
	if !withUnread {
		return o
	}
	three, none := 3, 0
	o.Communities[0].Unread, o.Communities[0].Mentions = &three, &none
	env.mu.Lock()
	defer env.mu.Unlock()
	for _, topic := range env.topics[user] {
		if topic.Kind == protocol.TopicKindGroup && len(o.Groups) == 0 {
			o.Groups = append(o.Groups, protocol.GroupOverview{ID: topic.ID, Unread: &three, Mentions: &three})
		}
	}
	return o
}

// receiveTopic is the fake actor of channels and communities.
func (env *environment) receiveTopic(id string, ctx actor.Context) {
	switch m := ctx.Message().(type) {
	case *protocol.AskOnlineCount:
		env.mu.Lock()
		defer env.mu.Unlock()
		if env.failingCounts > 0 {
			env.failingCounts--
			cluster.Replier(ctx)(nil, protocol.ErrUnavailable)
			return
		}
		cluster.Reply(ctx, &protocol.PresenceAnswer{Online: env.online, TooManyOnline: env.quiet, Roster: env.roster.answer(m.Roster)})
	case *protocol.AskOnlineMembers:
		env.mu.Lock()
		defer env.mu.Unlock()
		reply := &protocol.OnlineMembers{}
		for _, u := range m.Users {
			if slices.Contains(env.onlineMembers, u) {
				reply.Users = append(reply.Users, u)
			}
		}
		cluster.Reply(ctx, reply)
	case *protocol.UnpauseChannel:
		cluster.Reply(ctx, &protocol.Done{})
	case *protocol.Typing:
		env.update(func() { env.typing = append(env.typing, *m) })
	}
}

// authenticate accepts "token-", a user id, and any text, which becomes the id of the session. "bot" makes a bot.
func (env *environment) authenticate(_ context.Context, token string) (protocol.Caller, error) {
	env.mu.Lock()
	defer env.mu.Unlock()
	if env.authDown {
		return protocol.Caller{}, protocol.ErrUnavailable
	}
	rest, ok := strings.CutPrefix(token, "token-")
	if !ok || len(rest) < 36 || env.revoked[token] {
		return protocol.Caller{}, protocol.ErrUnauthorized
	}
	id, err := protocol.ParseID[protocol.UserID](rest[:36])
	if err != nil {
		return protocol.Caller{}, protocol.ErrUnauthorized
	}
	caller := protocol.Caller{UserID: id, Bot: rest[36:] == "bot"}
	copy(caller.Session[:], rest[36:])
	copy(caller.Token[:], rest[36:])
	return caller, nil
}

// start runs an operation with runOperation, on a goroutine. If beforeSend returns a function, that runs first.
func (env *environment) start(op *protocol.Operation, caller protocol.Caller, in protocol.Input, onDone func(any, error)) func() {
	body := in.Body
	env.mu.Lock()
	run, beforeSend := env.runOperation, env.beforeSend
	env.mu.Unlock()
	send := func() {
		env.update(func() { env.sentBodies = append(env.sentBodies, string(body)) })
		if run == nil {
			onDone(nil, errors.New("the test has not set runOperation"))
			return
		}
		go func() { onDone(run(op, caller, body)) }()
	}
	if beforeSend != nil {
		if wait := beforeSend(body); wait != nil {
			return func() { wait(); send() }
		}
	}
	send()
	return nil
}

// publish sends an event to the relay of every node, as the actor that owns the event does.
func (env *environment) publish(f protocol.Fanout) {
	var ids []string
	env.mu.Lock()
	env.serial++
	if f.Serial.N == 0 {
		f.Serial = protocol.Serial{From: 1, N: env.serial}
	}
	for _, n := range env.nodes {
		ids = append(ids, n.node.ID())
	}
	env.mu.Unlock()
	env.nodes[0].node.SendToNodes(ids, relay.Name, &f)
}

// sendToRelays sends a message to the relay of every node.
func (env *environment) sendToRelays(msg any) {
	for _, n := range env.nodes {
		n.node.SendToNode(n.node.ID(), relay.Name, msg)
	}
}

// join makes a user a member of channels.
func (env *environment) join(u protocol.UserID, channels ...protocol.ChannelID) {
	env.update(func() {
		for _, c := range channels {
			env.topics[u] = append(slices.Clip(env.topics[u]), protocol.ChannelTopic(c))
		}
	})
}

func newUser() protocol.UserID       { return protocol.NewID[protocol.UserID]() }
func newChannel() protocol.ChannelID { return protocol.NewID[protocol.ChannelID]() }

func token(u protocol.UserID) string { return "token-" + u.String() }

// message is the event newMessage of a channel.
func message(c protocol.ChannelID, seq int64, payload string) protocol.Fanout {
	return protocol.Fanout{
		Name: "newMessage", Topics: []protocol.Topic{protocol.ChannelTopic(c)}, Payload: json.RawMessage(payload),
		Stream: protocol.ChannelTopic(c), Epoch: 3, Seq: seq,
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
