package user

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

const timeout = time.Minute // of the test

// startNode starts a node on which package turn runs the actors of users.
func (w *world) startNode() *cluster.Node {
	w.t.Helper()
	log := slog.New(slog.DiscardHandler)
	env := &turn.Env{DB: w.db, Writer: writebehind.New(w.db, writebehind.Config{}), Log: log}
	node, err := cluster.Start(w.t.Context(), cluster.Config{
		Log: log, Kinds: []cluster.Kind{New().Cluster(env)},
		Prepare: func(n *cluster.Node) error { env.Node = n; return nil },
	})
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		if err := node.Stop(ctx); err != nil {
			w.t.Error(err)
		}
		if err := env.Writer.Close(ctx); err != nil {
			w.t.Error(err)
		}
	})
	return node
}

// A socket that disconnects while its connect reads topics is not registered afterwards.
func TestDisconnectDuringConnect(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	node := w.startNode()
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	ask := func(msg any) any {
		reply, err := node.Ask(ctx, string(protocol.KindUser), w.s.user.ID.String(), msg)
		if err != nil {
			t.Error(err)
		}
		return reply
	}
	ask(&protocol.AskOnline{}) // loads the actor
	tx, err := w.db.Pool().Begin(ctx)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = tx.Rollback(context.WithoutCancel(ctx)) }()
	if _, err := tx.Exec(ctx, `LOCK TABLE membership IN ACCESS EXCLUSIVE MODE`); err != nil {
		t.Fatal(err)
	}
	conn, connected := protocol.ConnID{1}, make(chan any, 1)
	go func() { connected <- ask(&protocol.Connect{Conn: conn, Node: node.ID()}) }()
	for reads := false; !reads; { // until the Task of connect waits for the lock
		if err := w.db.Pool().QueryRow(ctx, `SELECT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock')`).Scan(&reads); err != nil {
			t.Fatal(err)
		}
	}
	node.Send(string(protocol.KindUser), w.s.user.ID.String(), &protocol.Disconnect{Conn: conn})
	ask(&protocol.AskOnline{}) // the actor has received the disconnect when it answers
	if err := tx.Rollback(ctx); err != nil {
		t.Fatal(err)
	}
	<-connected
	if on, ok := ask(&protocol.AskOnline{}).(*protocol.IsOnline); !ok || on.Active {
		t.Errorf("the socket is still registered: %+v", on)
	}
}
