package user

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// counter counts SQL statements, including each one of a batch, except for those that only change a setting.
type counter struct{ n atomic.Int64 }

func (c *counter) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	c.n.Add(1)
	return ctx
}

func (*counter) TraceQueryEnd(context.Context, *pgx.Conn, pgx.TraceQueryEndData) {}

func (*counter) TraceBatchStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceBatchStartData) context.Context {
	return ctx
}

func (c *counter) TraceBatchQuery(_ context.Context, _ *pgx.Conn, q pgx.TraceBatchQueryData) {
	if !strings.HasPrefix(q.SQL, "SELECT set_config(") {
		c.n.Add(1)
	}
}

func (*counter) TraceBatchEnd(context.Context, *pgx.Conn, pgx.TraceBatchEndData) {}

// A user's first socket joins the topic of an alias group that is changed while it connects. The community does not know yet
// that the user is online, so it sends no message.
func TestAliasGroupChangesDuringConnect(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	nest, alias := w.newCommunity("Nest"), protocol.NewID[protocol.AliasGroupID]()
	w.activate(w.s.user.ID)
	conn, _ := w.connect("n1")
	w.exec(`INSERT INTO alias_group (id, name, community_id) VALUES ($1, 'birds', $2)`, alias, nest)
	w.exec(`INSERT INTO alias_group_member (id, alias_group_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, alias, w.s.user.ID)
	for _, isMember := range []bool{true, false} {
		r := w.run(w.s.syncTopics(w.turn(), &protocol.SyncTopics{Conn: conn}))
		topics := r.reply.(*protocol.Connected).Topics
		if len(topics) == 0 || slices.Contains(topics, protocol.AliasTopic(alias)) != isMember {
			t.Errorf("member of the group: %v, but the rooms are %v", isMember, topics)
		}
		w.exec(`DELETE FROM alias_group_member`)
	}
}

// The number of statements for a new socket does not depend on the number of the user's communities.
func TestStatementsOfConnecting(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	count := &counter{}
	db, err := persistence.Open(t.Context(), persistence.Config{URL: w.db.Pool().Config().ConnString(), MaxConns: 1, Tracer: count})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	connect := func() (statements int64, topics int) {
		t.Helper()
		w.activate(w.s.user.ID)
		w.s.db = db
		before := count.n.Load()
		conn, r := w.connect("n1")
		c := r.reply.(*protocol.Connected)
		w.run(w.s.syncTopics(w.turn(), &protocol.SyncTopics{Conn: conn}))
		return count.n.Load() - before, len(c.Topics)
	}
	w.newChannel(w.newCommunity("first"), "general", public)
	connect() // the first statements of a connection set it up
	one, topics := connect()
	if topics != 3 {
		t.Fatalf("%d topics", topics)
	}
	for i := range 99 {
		c := w.newCommunity(fmt.Sprintf("community %d", i))
		for j := range 5 {
			w.newChannel(c, fmt.Sprintf("channel %d", j), public)
		}
	}
	hundred, topics := connect()
	if topics != 3+99*6 {
		t.Errorf("%d topics", topics)
	}
	t.Logf("%d statements", one)
	if one != hundred || one > 5 {
		t.Errorf("%d statements for a hundred communities, %d for one", hundred, one)
	}
}
