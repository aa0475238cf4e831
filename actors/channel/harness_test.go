package channel

import (
	"context"
	"encoding/json"
	"log/slog"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/conversation"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

func newMessageID() protocol.MessageID { return protocol.NewID[protocol.MessageID]() }

// by returns a caller who is not an owner of the instance.
func by(u protocol.UserID) protocol.Caller { return protocol.Caller{UserID: u} }

// newStateWithoutDB returns a channel without messages, for turns that need no database.
func newStateWithoutDB(settings protocol.ChannelSettings) *State {
	s := newState(protocol.ChannelID{1}, settings)
	s.conversation = conversation.New(&turn.Env{DB: &persistence.DB{}, Log: slog.New(slog.DiscardHandler)}, turn.Turn{}, protocol.Place{}, s, &persistence.Log{})
	return s
}

// testNode is a cluster node with real channel actors and a real Postgres. The actors of the community, the users
// and the relay are fakes.
type testNode struct {
	t         *testing.T
	node      *cluster.Node
	db        *persistence.DB
	community protocol.CommunityID
	members   []protocol.UserID // may read, write and react in all channels
	outsider  protocol.UserID   // has no permissions

	events   chan *protocol.Fanout        // that channels published
	receipts chan *protocol.AuthorHasRead // that channels sent to user actors
}

func startNode(t *testing.T) *testNode {
	t.Helper()
	db := pgtest.New(t)
	writer := writebehind.New(db, writebehind.Config{})
	n := &testNode{
		t: t, db: db, community: protocol.NewID[protocol.CommunityID](),
		events: make(chan *protocol.Fanout, 1000), receipts: make(chan *protocol.AuthorHasRead, 1000),
	}
	for range 3 {
		n.members = append(n.members, protocol.NewID[protocol.UserID]())
	}
	n.outsider = protocol.NewID[protocol.UserID]()
	n.exec(`INSERT INTO app_user (id, username, password_hash) SELECT id, 'user-' || id, 'x' FROM unnest($1::uuid[]) AS id`, append(n.members, n.outsider))
	n.exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, n.community)

	env := &turn.Env{DB: db, Writer: writer, Log: slog.New(slog.DiscardHandler)}
	var err error
	n.node, err = cluster.Start(t.Context(), cluster.Config{
		Log: env.Log,
		Kinds: []cluster.Kind{
			New().Cluster(env),
			{Name: string(protocol.KindCommunity), Props: actorFunc(n.receiveAsCommunity)},
			{Name: string(protocol.KindUser), Props: actorFunc(func(ctx actor.Context) {
				if m, ok := ctx.Message().(*protocol.AuthorHasRead); ok {
					n.receipts <- m
				}
			})},
		},
		Prepare: func(node *cluster.Node) error {
			env.Node = node
			_, err := node.Spawn("relay", actor.PropsFromFunc(func(ctx actor.Context) {
				if m, ok := ctx.Message().(*protocol.Fanout); ok {
					n.events <- m
				}
			}))
			return err
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := n.node.Stop(ctx); err != nil {
			t.Error(err)
		}
		if err := writer.Close(ctx); err != nil {
			t.Error(err)
		}
	})
	return n
}

func actorFunc(f actor.ReceiveFunc) func(string) *actor.Props {
	return func(string) *actor.Props { return actor.PropsFromFunc(f) }
}

// receiveAsCommunity answers questions about the permissions of users.
func (n *testNode) receiveAsCommunity(ctx actor.Context) {
	if m, ok := ctx.Message().(*protocol.AskAccess); ok {
		a := &protocol.Access{User: m.User, Version: 1, Settings: protocol.ChannelSettings{Community: n.community}}
		if m.User != n.outsider {
			a.Member = true
			a.Actions = protocol.NewActionSet(protocol.ActionReadMessage, protocol.ActionCreateMessage, protocol.ActionCreateReaction).WithSplits()
		}
		cluster.Reply(ctx, a)
	}
}

func (n *testNode) exec(sql string, args ...any) {
	n.t.Helper()
	if _, err := n.db.Pool().Exec(n.t.Context(), sql, args...); err != nil {
		n.t.Fatalf("%s: %v", sql, err)
	}
}

// newChannel stores the row of a channel.
func (n *testNode) newChannel() protocol.ChannelID {
	n.t.Helper()
	id := protocol.NewID[protocol.ChannelID]()
	n.exec(`INSERT INTO channel (id, name, community_id) VALUES ($1, $2, $3)`, id, id.String(), n.community)
	return id
}

// ask sends a message to a channel and returns the reply.
func (n *testNode) ask(channel protocol.ChannelID, msg any) (any, error) {
	n.t.Helper()
	ctx, cancel := context.WithTimeout(n.t.Context(), time.Minute)
	defer cancel()
	return n.node.Ask(ctx, string(protocol.KindChannel), channel.String(), msg)
}

// do sends the request of an operation to a channel and returns the reply. The operation is a parameter only for
// the type of its request.
func do[Req, Rep any](n *testNode, channel protocol.ChannelID, _ *protocol.Op[Req, Rep], c protocol.Caller, req Req) (any, error) {
	n.t.Helper()
	return n.ask(channel, &protocol.Command[Req]{Caller: c, Req: req})
}

// expectEvent waits for the next event, which must have this name.
func (n *testNode) expectEvent(name string) *protocol.Fanout {
	n.t.Helper()
	select {
	case f := <-n.events:
		if f.Name != name {
			n.t.Fatalf("event %s, want %s", f.Name, name)
		}
		return f
	case <-time.After(time.Minute):
		n.t.Fatalf("no event, want %s", name)
		return nil
	}
}

// text returns the content of a message: plain text.
func text(s string) []protocol.SpanInput {
	return []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: &s}}
}

func sendRequest(channel protocol.ChannelID, s string) protocol.SendMessage {
	return protocol.SendMessage{ChannelID: &channel, Spans: text(s), Attachments: []protocol.FileID{}, ID: newMessageID()}
}

// encode returns the JSON of a value, to compare messages.
func encode(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return string(text)
}
