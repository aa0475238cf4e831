package job

import (
	"log/slog"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestExpireAgain has one channel with an expired message, which refuses to delete it. The next run must ask again.
func TestExpireAgain(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	exec := dispatchtest.ExecOn(t, db)
	exec(`INSERT INTO instance_settings (id, message_retention_days) VALUES (gen_random_uuid(), 1)`)
	exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, protocol.CommunityID{9})
	exec(`INSERT INTO channel (id, name, community_id) VALUES ($1, 'c', $2)`, protocol.ChannelID{8}, protocol.CommunityID{9})
	exec(`INSERT INTO message (id, channel_id, seq, sent_at) VALUES (gen_random_uuid(), $1, 1, now() - interval '2 days')`, protocol.ChannelID{8})
	asked := 0
	channel := actor.PropsFromFunc(func(ctx actor.Context) {
		if _, ok := ctx.Message().(*protocol.EraseMessages); ok {
			asked++
			cluster.Replier(ctx)(nil, protocol.ErrForbidden)
		}
	})
	log := slog.New(slog.DiscardHandler)
	kind := cluster.Kind{Name: string(protocol.KindChannel), Props: func(string) *actor.Props { return channel }}
	node, err := cluster.Start(t.Context(), cluster.Config{Log: log, Kinds: []cluster.Kind{kind}})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = node.Stop(t.Context()) }()
	w := &Worker{DB: db, Node: node, Log: log}
	for run := 1; run <= 2; run++ {
		for more := true; more && err == nil; {
			more, err = w.expireMessages(t.Context(), protocol.InstantOf(time.Now()))
		}
		if err != nil || asked != run {
			t.Errorf("after run %d, the channel was asked %d times, %v", run, asked, err)
		}
	}
}
