package relay

import (
	"bufio"
	"context"
	"log/slog"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// testTimeout bounds every wait of the tests.
const testTimeout = 2 * time.Minute

// noPings keeps heartbeats out of the frames that the tests read.
var noPings = socket.Config{PingInterval: time.Hour}

// testNode is a node with a relay, and with actors of topics that record what the relay sends them.
type testNode struct {
	t      testing.TB
	node   *cluster.Node
	relay  *Relay
	poller *socket.Poller

	typed chan protocol.Typing

	mu           sync.Mutex
	answerMissed chan struct{} // when set, actors answer AskMissed after it is closed
}

func startNode(t testing.TB, cfg Config) *testNode {
	t.Helper()
	n := &testNode{t: t, typed: make(chan protocol.Typing, 10)}
	cfg.Log = slog.New(slog.DiscardHandler)
	if cfg.ResumeWindow == 0 {
		cfg.ResumeWindow = -1 // no offsets in the frames that the tests read
	}
	kind := func(name protocol.Kind) cluster.Kind {
		return cluster.Kind{Name: string(name), Props: func(string) *actor.Props { return actor.PropsFromFunc(n.owner) }}
	}
	var err error
	n.node, err = cluster.Start(t.Context(), cluster.Config{
		Log: cfg.Log, Kinds: []cluster.Kind{kind(protocol.KindUser), kind(protocol.KindChannel), kind(protocol.KindCommunity)},
		Prepare: func(node *cluster.Node) (err error) { n.relay, err = Start(node, cfg); return err },
	})
	if err != nil {
		t.Fatal(err)
	}
	if n.poller, err = socket.NewPoller(noPings); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		n.poller.Close()
		ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
		defer cancel()
		if err := n.node.Stop(ctx); err != nil {
			t.Error(err)
		}
	})
	return n
}

// actor plays the actor of every topic. To AskMissed it answers with messages up to seq 4, unless they are of epoch 1.
func (n *testNode) owner(ctx actor.Context) {
	switch m := ctx.Message().(type) {
	case *cluster.Release:
		ctx.Stop(ctx.Self())
	case *protocol.Typing:
		n.typed <- *m
	case *protocol.AskMissed:
		answer := &protocol.Missed{HasAllMessages: m.LastMessage.Epoch != 1}
		for seq := m.LastMessage.Seq + 1; seq <= 4; seq++ {
			answer.Events = append(answer.Events, protocol.MissedEvent{Name: "newMessage", Payload: []byte("{}"), Epoch: 4, Seq: seq})
		}
		reply := cluster.Replier(ctx)
		n.mu.Lock()
		wait := n.answerMissed
		n.mu.Unlock()
		go func() {
			if wait != nil {
				<-wait
			}
			reply(answer, nil)
		}()
	}
}

// publish sends the relay a message, as an actor of a topic does.
func (n *testNode) publish(msg any) { n.node.SendToNode(n.node.ID(), Name, msg) }

// client is one socket of the node together with the client's end of the connection.
type client struct {
	t       testing.TB
	node    *testNode
	socket  *socket.Socket
	caller  *protocol.Caller
	pid     *actor.PID // plays the connection actor
	closes  chan *protocol.CloseSockets
	changes chan *protocol.MemberListChanged
	ended   chan error
	conn    net.Conn
	r       *bufio.Reader
}

// OnMessage implements socket.Handler.
func (c *client) OnMessage(*socket.Socket, []byte) {}

// OnClose implements socket.Handler.
func (c *client) OnClose(_ *socket.Socket, err error) { c.ended <- err }

// connect connects a client of a new user. It is not subscribed yet.
func (n *testNode) connect(framing socket.Framing) *client {
	n.t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		n.t.Fatal(err)
	}
	defer l.Close()
	c := &client{
		t: n.t, node: n, closes: make(chan *protocol.CloseSockets, 10), changes: make(chan *protocol.MemberListChanged, 10), ended: make(chan error, 1),
	}
	if c.conn, err = net.Dial("tcp", l.Addr().String()); err != nil {
		n.t.Fatal(err)
	}
	n.t.Cleanup(func() { _ = c.conn.Close() })
	c.r = bufio.NewReaderSize(c.conn, 512)
	accepted, err := l.Accept()
	if err != nil {
		n.t.Fatal(err)
	}
	if c.socket, err = n.poller.Add(accepted, socket.Options{Framing: framing, Handler: c}); err != nil {
		n.t.Fatal(err)
	}
	c.caller = &protocol.Caller{
		UserID: protocol.NewID[protocol.UserID](), Conn: protocol.NewRandomID[protocol.ConnID](),
		Session: protocol.NewID[protocol.SessionID](),
	}
	c.pid = n.node.System().Root.Spawn(actor.PropsFromFunc(func(ctx actor.Context) {
		switch m := ctx.Message().(type) {
		case *protocol.CloseSockets:
			c.closes <- m
		case *protocol.MemberListChanged:
			c.changes <- m
		}
	}))
	return c
}

// subscribe makes the topics and the user's own topic the audiences of the client. It returns without waiting; the channel
// gets the result.
func (c *client) subscribe(topics ...protocol.Topic) <-chan error {
	joined := make(chan error, 1)
	c.node.relay.Subscribe(c.socket, c.pid, c.caller, append(topics, c.userTopic()), func(err error) { joined <- err })
	return joined
}

// join subscribes and waits until the client is in its audiences. At that point the relay has processed everything that the
// test published before.
func (c *client) join(topics ...protocol.Topic) {
	c.t.Helper()
	select {
	case err := <-c.subscribe(topics...):
		if err != nil {
			c.t.Fatal(err)
		}
	case <-time.After(testTimeout):
		c.t.Fatal("the client did not join its rooms")
	}
}

// open joins the topics and sends the greeting.
func (c *client) open(topics ...protocol.Topic) {
	c.t.Helper()
	c.join(topics...)
	c.node.relay.Open(c.socket, c.caller, []byte("hello"), nil, nil)
	c.expect("hello")
}

func (c *client) userTopic() protocol.Topic { return protocol.UserTopic(c.caller.UserID) }

// expect reads the next frame.
func (c *client) expect(want string) {
	c.t.Helper()
	_ = c.conn.SetReadDeadline(time.Now().Add(testTimeout))
	f, err := ws.ReadFrame(c.r)
	if err != nil {
		c.t.Fatalf("waiting for %s: %v", want, err)
	}
	if got := string(f.Payload); got != want {
		c.t.Fatalf("got %s, want %s", got, want)
	}
}

func newChannel() protocol.Topic {
	return protocol.ChannelTopic(protocol.NewID[protocol.ChannelID]())
}

func newCommunity() protocol.Topic {
	return protocol.CommunityTopic(protocol.NewID[protocol.CommunityID]())
}

func event(name string, topics ...protocol.Topic) *protocol.Fanout {
	return &protocol.Fanout{Name: name, Topics: topics}
}
