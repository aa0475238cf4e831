package servertest

import (
	"context"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load/large"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestIdleJobsReadLittle runs every scheduled job on a large server on which nothing happens.
func TestIdleJobsReadLittle(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const maxBuffers = 300 // reading any of the large tables takes more
	g := &grownScene{t: t}
	var err error
	g.postgres, err = large.StartPostgres(t.Context(), pgtest.Dir(t))
	g.check(err)
	t.Cleanup(func() { g.check(g.postgres.Stop(context.Background())) })
	n := startNode(t, "--database-url", g.postgres.URL())
	setup, err := n.api().Setup(within(t))
	g.check(err)
	g.check(n.stop())
	size := testenv.Size(5000, 50_000)
	_, err = g.postgres.Grow(t.Context(), setup.Community, large.Size{Members: size, Channels: 200, Messages: 2 * size})
	g.check(err)
	_, err = g.postgres.Admin.Exec(t.Context(), `
		SET session_replication_role = replica;
		INSERT INTO direct_message_group (id) SELECT id FROM app_user;
		INSERT INTO direct_message_group_member (id, group_id, user_id) SELECT id, id, id FROM app_user;
		INSERT INTO message (id, direct_message_group_id, seq, author_id) SELECT id, id, 1, id FROM app_user;
		ANALYZE`)
	g.check(err)
	n.start()

	db := connectPool(t, g.postgres.URL())
	var kinds []string
	await(t, "the jobs of the start are done", func() bool {
		const done = `SELECT array_agg(DISTINCT kind) FROM river.river_job HAVING bool_and(state = 'completed')
			AND count(DISTINCT kind) > 30`
		return db.QueryRow(within(t), done).Scan(&kinds) == nil
	})
	for _, kind := range kinds {
		runJob(t, db, kind)
		_, err := g.postgres.Take(t.Context())
		g.check(err)
		runJob(t, db, kind)
		cost, err := g.postgres.Take(t.Context())
		g.check(err)
		for _, s := range cost.Statements {
			// The queue's own statements add up with the time that has passed, and with the jobs that were due meanwhile.
			isOfQueue := strings.HasPrefix(s.SQL, "SELECT state = ") || strings.HasPrefix(s.SQL, "-- name: ")
			if s.Buffers > maxBuffers && !isOfQueue {
				t.Errorf("%s reads %.0f buffers in %.0f calls of %.300s", kind, s.Buffers, s.Calls, s.SQL)
			}
		}
	}
}
