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

// The job asks only about open polls whose time is up, and goes on after a channel has failed.
func TestExpirePolls(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	exec := dispatchtest.ExecOn(t, db)
	exec(`INSERT INTO community (id, name) VALUES (gen_random_uuid(), 'c')`)
	exec(`INSERT INTO channel (id, name, community_id) SELECT id, 'c', id FROM community`)
	now := time.Now()
	earlier, later, running, ended := protocol.MessageID{1}, protocol.MessageID{2}, protocol.MessageID{3}, protocol.MessageID{4}
	for id, left := range map[protocol.MessageID]time.Duration{earlier: -2 * time.Hour, later: -time.Hour, running: time.Hour, ended: -time.Hour} {
		exec(`INSERT INTO message (id, channel_id, seq) SELECT $1, id, $2 FROM channel`, id, int(id[0]))
		exec(`INSERT INTO poll (message_id, ends_at) VALUES ($1, $2)`, id, now.Add(left))
	}
	exec(`UPDATE poll SET ended_at = ends_at WHERE message_id = $1`, ended)
	asked := make(chan protocol.MessageID, 4)
	channel := actor.PropsFromFunc(func(ctx actor.Context) {
		if m, ok := ctx.Message().(*protocol.ExpirePoll); ok {
			asked <- m.Message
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

	more, err := (&Worker{DB: db, Node: node, Log: log}).expirePolls(t.Context(), protocol.InstantOf(now))
	if more || err != nil || len(asked) != 2 || <-asked != earlier || <-asked != later {
		t.Errorf("more: %t, error: %v; want requests about the two expired polls, the earlier one first", more, err)
	}
}
