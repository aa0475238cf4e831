package push

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/jobs"
	"github.com/rookery-chat/rookery/protocol"
)

// statementCounter counts all statements, and separately those of the contexts that have it as a key.
type statementCounter struct{ all, marked atomic.Int64 }

func (c *statementCounter) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	c.TraceBatchQuery(ctx, nil, pgx.TraceBatchQueryData{})
	return ctx
}

func (c *statementCounter) TraceBatchQuery(ctx context.Context, _ *pgx.Conn, _ pgx.TraceBatchQueryData) {
	c.all.Add(1)
	if ctx.Value(c) != nil {
		c.marked.Add(1)
	}
}

func (*statementCounter) TraceBatchStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceBatchStartData) context.Context {
	return ctx
}
func (*statementCounter) TraceQueryEnd(context.Context, *pgx.Conn, pgx.TraceQueryEndData) {}
func (*statementCounter) TraceBatchEnd(context.Context, *pgx.Conn, pgx.TraceBatchEndData) {}

// Of 12,000 members with a browser each, 10,000 are interested in an event. All but 100 of those have quiet hours, which
// saves the test their encryption but no statement. One push fails.
func TestRemindCrowd(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const interested, awake, maxPerThousand = 10_000, 100, 25
	var requests atomic.Int64
	p := newTestSender(t, func(w http.ResponseWriter, r *http.Request) {
		if requests.Add(1); strings.HasSuffix(r.URL.Path, "/1") {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	p.user("first", 1)
	p.exec(`WITH crowd AS (SELECT gen_random_uuid() AS id, i FROM generate_series(1, 12000) AS i),
		c AS (INSERT INTO community (id, name) VALUES ($1, 'c')),
		ch AS (INSERT INTO channel (id, name, community_id, type) VALUES ($1, 'c', $1, 'VOICE')),
		r AS (INSERT INTO role (id, name, community_id, actions) VALUES ($1, 'r', $1, '{READ_MESSAGE}')),
		e AS (INSERT INTO scheduled_event (id, community_id, channel_id, name, schedule, original_start, starts_at)
			VALUES ($1, $1, $1, 'e', '{}', now(), now() + interval '14 minutes')),
		u AS (INSERT INTO app_user (id, username, password_hash) SELECT id, 'u' || i, '' FROM crowd),
		m AS (INSERT INTO membership (id, user_id, community_id, pending) SELECT id, id, $1, false FROM crowd),
		a AS (INSERT INTO role_assignment (id, user_id, role_id, community_id) SELECT id, id, $1, $1 FROM crowd),
		s AS (INSERT INTO push_subscription (id, user_id, endpoint, keys)
			SELECT crowd.id, crowd.id, endpoint || '/' || i, keys FROM crowd, push_subscription),
		q AS (INSERT INTO user_notification_settings (id, user_id, do_not_disturb) SELECT id, id, true FROM crowd WHERE i > $3 AND i <= $2)
		INSERT INTO event_interest (event_id, user_id) SELECT $1, id FROM crowd WHERE i <= $2`, protocol.AnyID{1}, interested, awake)
	if err := jobs.Migrate(t.Context(), p.cfg.DB); err != nil {
		t.Fatal(err)
	}
	counter := &statementCounter{}
	db, err := persistence.Open(t.Context(), persistence.Config{URL: p.cfg.DB.Pool().Config().ConnString(), Tracer: counter})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	p.cfg.DB, p.cfg.Cluster = db, nil // no actor may be loaded
	failures := p.runEventReminders(counter, interested)

	marked := counter.marked.Load()
	t.Logf("%d statements, and %d more for starting and running the job queue", marked, counter.all.Load()-marked)
	if marked > maxPerThousand*interested/1000 {
		t.Errorf("%d statements, want at most %d per thousand", marked, maxPerThousand)
	}
	var entries, retried int
	err = db.Pool().QueryRow(t.Context(), `SELECT (SELECT count(*) FROM reminder), jsonb_array_length(args -> 'pushes')
		FROM river.river_job WHERE args ->> 'retries' = '1'`).Scan(&entries, &retried)
	if sent := requests.Load() - failures; err != nil || entries != interested || retried != 1 || sent != awake-1 {
		t.Errorf("%d inbox entries, %d pushes sent and %d retried, want %d, %d and 1: %v", entries, sent, retried, interested, awake-1, err)
	}
}

// runEventReminders runs the job queue until it has tried the given number of different pushes.
func (p *testSender) runEventReminders(counter *statementCounter, pushes int) (failures int64) {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.t.Context(), 5*timeout) // also enough under the race detector
	defer cancel()
	var failed atomic.Int64
	batches := make(chan []persistence.ReminderPush, pushes)
	fire := func(ctx context.Context, now protocol.Instant) (bool, error) {
		_, more, err := p.cfg.DB.FireEventReminders(context.WithValue(ctx, counter, true), now, jobs.EnqueueReminderPushes)
		return more, err
	}
	runner, err := jobs.Start(ctx, jobs.Config{
		DB: p.cfg.DB, Tasks: []jobs.ScheduledTask{{Name: "reminder.fire", Schedule: "0 0 * * *", Do: fire}},
		DeliverReminders: func(ctx context.Context, list []persistence.ReminderPush) ([]persistence.ReminderPush, error) {
			again, err := p.DeliverReminders(context.WithValue(context.WithoutCancel(ctx), counter, true), list)
			failed.Add(int64(len(again)))
			batches <- list
			return again, err
		},
	})
	if err != nil {
		p.t.Fatal(err)
	}
	for tried := map[persistence.ReminderPush]bool{}; len(tried) < pushes && ctx.Err() == nil; {
		select {
		case list := <-batches:
			for _, push := range list {
				tried[push] = true
			}
		case <-ctx.Done():
			p.t.Errorf("only %d pushes were tried", len(tried))
		}
	}
	if err := runner.Stop(p.t.Context()); err != nil {
		p.t.Fatal(err)
	}
	return failed.Load()
}
