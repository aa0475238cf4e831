package dm

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

var alice, bob, carol = protocol.UserID{1}, protocol.UserID{2}, protocol.UserID{3}

// testDB is a database with the users alice, bob and carol.
type testDB struct {
	*persistence.DB
	t *testing.T
}

func newDB(t *testing.T) *testDB {
	t.Helper()
	db := &testDB{DB: pgtest.New(t), t: t}
	db.exec(`INSERT INTO app_user (id, username, password_hash) SELECT id, 'user-' || id, 'x' FROM unnest($1::uuid[]) AS id`, []protocol.UserID{alice, bob, carol})
	return db
}

func (db *testDB) exec(sql string, args ...any) {
	db.t.Helper()
	if _, err := db.Pool().Exec(db.t.Context(), sql, args...); err != nil {
		db.t.Fatalf("%s: %v", sql, err)
	}
}

// newGroup stores a group. pair is zero unless it is a one-to-one conversation.
func (db *testDB) newGroup(pair [2]protocol.UserID, members []protocol.UserID) protocol.GroupID {
	db.t.Helper()
	id := protocol.NewID[protocol.GroupID]()
	db.exec(`INSERT INTO direct_message_group (id, is_group, pair_low, pair_high) VALUES ($1, $2, $3, $4)`, id, pair[0].IsZero(), pair[0], pair[1])
	db.exec(`INSERT INTO direct_message_group_member (id, group_id, user_id) SELECT gen_random_uuid(), $1, id FROM unnest($2::uuid[]) AS id`, id, members)
	return id
}

// testNode is a cluster node with real group actors.
type testNode struct {
	t     *testing.T
	node  *cluster.Node
	rooms chan any // *protocol.MoveSockets and *protocol.RemoveSockets that groups sent to the relay
}

func startNode(t *testing.T, db *persistence.DB, writer *writebehind.Writer) *testNode {
	t.Helper()
	n := &testNode{t: t, rooms: make(chan any, 1000)}
	env := &turn.Env{DB: db, Writer: writer, Log: slog.New(slog.DiscardHandler)}
	var err error
	n.node, err = cluster.Start(t.Context(), cluster.Config{
		Log:   env.Log,
		Kinds: []cluster.Kind{New().Cluster(env)},
		Prepare: func(node *cluster.Node) error {
			env.Node = node
			_, err := node.Spawn("relay", actor.PropsFromFunc(func(ctx actor.Context) {
				switch m := ctx.Message().(type) {
				case *protocol.MoveSockets, *protocol.RemoveSockets:
					n.rooms <- m
				}
			}))
			return err
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func (n *testNode) stop() {
	n.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	if err := n.node.Stop(ctx); err != nil {
		n.t.Error(err)
	}
}

// ask sends a message to a group and returns the error of the reply.
func (n *testNode) ask(id protocol.GroupID, msg any) error {
	ctx, cancel := context.WithTimeout(n.t.Context(), time.Minute)
	defer cancel()
	_, err := n.node.Ask(ctx, string(protocol.KindDM), id.String(), msg)
	return err
}

// nextRedelivery waits until a group has redelivered its members. It returns the users whose sockets joined the
// room, and those whose sockets stayed when all others were removed.
func (n *testNode) nextRedelivery(id protocol.GroupID) (joined, kept []protocol.UserID) {
	n.t.Helper()
	room := protocol.GroupTopic(id)
	for {
		select {
		case msg := <-n.rooms:
			switch m := msg.(type) {
			case *protocol.MoveSockets:
				if slices.Contains(m.Join, room) {
					joined = append(joined, protocol.UserID(m.SocketsOf.ID))
				}
			case *protocol.RemoveSockets:
				if slices.Contains(m.Topics, room) {
					return joined, m.Keep
				}
			}
		case <-time.After(time.Minute):
			n.t.Fatal("the group did not redeliver its members")
		}
	}
}
