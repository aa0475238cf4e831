package persistence_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// The shortest of the periods of instance, community and channel counts. Direct messages have that of the instance.
func TestRetentionPeriods(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	now := time.Now().Truncate(time.Millisecond)
	ada := addUser(t, db, "ada")
	c := newCommunity("Nest", ada, protocol.InstantOf(now))
	if err := db.CreateCommunity(t.Context(), pgtest.TakeLease(t, db, "community", c.Community.ID.String()), c); err != nil {
		t.Fatal(err)
	}
	channel, group := c.Channels[0].ID, protocol.NewID[protocol.GroupID]()
	run(t, db, `INSERT INTO instance_settings (id) VALUES (gen_random_uuid())`)
	run(t, db, `INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, group)
	run(t, db, `INSERT INTO message (id, channel_id, seq, sent_at) VALUES (gen_random_uuid(), $1, 1, $2)`, channel, now.AddDate(0, 0, -10))
	run(t, db, `INSERT INTO message (id, direct_message_group_id, seq, sent_at) VALUES (gen_random_uuid(), $1, 1, $2)`, group, now.AddDate(0, 0, -10))
	for _, tt := range []struct {
		instance, community, channel any // days
		wantChannel, wantGroup       int // days; 0: nothing is too old
	}{
		{nil, nil, nil, 0, 0},
		{5, nil, nil, 5, 5},
		{5, 7, 9, 5, 5},
		{9, 7, 5, 5, 9},
		{nil, 5, 7, 5, 0},
		{nil, nil, 3, 3, 0},
		{11, 12, nil, 0, 0},
	} {
		run(t, db, `UPDATE instance_settings SET message_retention_days = $1`, tt.instance)
		run(t, db, `UPDATE community SET message_retention_days = $1`, tt.community)
		run(t, db, `UPDATE channel SET message_retention_days = $1`, tt.channel)
		pgtest.SkipRetentionWait(t, db)
		days := map[protocol.Place]int{}
		var last protocol.Place
		for {
			places, err := db.ExpiringPlaces(t.Context(), protocol.InstantOf(now), last, 1)
			if err != nil {
				t.Fatal(err)
			}
			if len(places) == 0 {
				break
			}
			last = places[0].Place
			if before := places[0].Before; before != nil {
				days[last] = int(now.Sub(before.Time()).Round(24*time.Hour) / (24 * time.Hour))
			} else {
				days[last] = 0
			}
		}
		_, listsGroup := days[protocol.InGroup(group)]
		if listsGroup != (tt.instance != nil) || len(days) < len(c.Channels) ||
			days[protocol.InChannel(channel)] != tt.wantChannel || days[protocol.InGroup(group)] != tt.wantGroup {
			t.Errorf("%+v: %v", tt, days)
		}
	}
}

// One step looks at few rows, however many messages a channel has.
func TestExpiredMessagesUseIndex(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	forEachStatistics(t, testExpiredMessagesUseIndex)
}

func testExpiredMessagesUseIndex(t *testing.T, s statistics) {
	db := pgtest.New(t)
	ada := addUser(t, db, "ada")
	c := newCommunity("Nest", ada, protocol.InstantOf(time.Now()))
	if err := db.CreateCommunity(t.Context(), pgtest.TakeLease(t, db, "community", c.Community.ID.String()), c); err != nil {
		t.Fatal(err)
	}
	in := protocol.InChannel(c.Channels[0].ID)
	run(t, db, s.whileSmall)
	run(t, db, `INSERT INTO message (id, channel_id, seq, sent_at, pinned) SELECT gen_random_uuid(), $1, n, '2020-01-01'::timestamptz + n * interval '1 second', n = 2
		FROM generate_series(1, 20000) AS n`, in.Channel)
	run(t, db, s.afterGrowth)
	before := protocol.InstantOf(time.Date(2020, 1, 1, 0, 0, 10, 0, time.UTC)) // messages 1 to 9
	b, err := db.ExpiredMessages(t.Context(), in, 0, before, 5)
	if err != nil || len(b.Messages) != 4 || b.Through != 5 || !b.More {
		t.Fatalf("first batch = %+v, %v", b, err)
	}
	if b, err = db.ExpiredMessages(t.Context(), in, b.Through, before, 5); err != nil || len(b.Messages) != 4 || b.Through != 9 {
		t.Fatalf("second batch = %+v, %v", b, err)
	}
	if b, err = db.ExpiredMessages(t.Context(), in, b.Through, before, 5); err != nil || len(b.Messages) != 0 || b.More {
		t.Fatalf("third batch = %+v, %v", b, err)
	}
	const batch = 200
	if read := countReadsOf(t, db, persistence.ExpiredMessagesSQL, in.ID(), 9000, time.Now(), batch); read.rows > 3*batch {
		t.Errorf("a batch reads %v", read)
	}
}

// Old entries of the moderation log are deleted in small steps. The shorter period counts.
func TestExpireModerationLogs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	now := protocol.InstantOf(time.Now())
	ada := addUser(t, db, "ada")
	run(t, db, `INSERT INTO instance_settings (id, log_retention_days) VALUES (gen_random_uuid(), 20)`)
	for name, days := range map[string]any{"Nest": 10, "Barn": nil, "Coop": 30} {
		c := newCommunity(name, ada, now)
		if err := db.CreateCommunity(t.Context(), pgtest.TakeLease(t, db, "community", c.Community.ID.String()), c); err != nil {
			t.Fatal(err)
		}
		run(t, db, `UPDATE community SET log_retention_days = $2 WHERE id = $1`, c.Community.ID, days)
		pgtest.SkipRetentionWait(t, db)
		run(t, db, `INSERT INTO moderation_log (id, community_id, action, created_at)
			SELECT gen_random_uuid(), $1, 'BAN_USER', now() - n * interval '1 day' - interval '1 minute' FROM generate_series(1, 40) AS n`, c.Community.ID)
	}
	steps := 0
	for more := true; more; steps++ {
		var err error
		if more, err = db.ExpireModerationLogs(t.Context(), now, 25); err != nil {
			t.Fatal(err)
		}
	}
	var left string
	err := db.Pool().QueryRow(t.Context(), `SELECT string_agg(name || ' ' || n, ', ' ORDER BY name) FROM (
		SELECT c.name, count(*) AS n FROM moderation_log l JOIN community c ON c.id = l.community_id GROUP BY c.name) AS l`).Scan(&left)
	if err != nil || left != "Barn 19, Coop 19, Nest 9" || steps != 3 {
		t.Errorf("left: %s after %d steps, %v", left, steps, err)
	}
}

// A period for logs also shortens how long data about earlier logins is kept.
func TestLogRetentionOfLogins(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	ada := addUser(t, db, "ada")
	run(t, db, `INSERT INTO instance_settings (id, log_retention_days) VALUES (gen_random_uuid(), 3)`)
	run(t, db, `INSERT INTO login_place (user_id, network, used_at) VALUES ($1, 'new', now() - interval '2 days'), ($1, 'old', now() - interval '4 days')`, ada)
	if err := db.SweepSessions(t.Context(), protocol.InstantOf(time.Now())); err != nil {
		t.Fatal(err)
	}
	var left string
	if err := db.Pool().QueryRow(t.Context(), `SELECT string_agg(network, ',') FROM login_place`).Scan(&left); err != nil || left != "new" {
		t.Errorf("networks = %s, %v", left, err)
	}
}

// Files are deleted before their messages if they have a shorter period. Readers of the messages receive the deletion.
func TestExpireFiles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	now := time.Now().Truncate(time.Millisecond)
	ada := addUser(t, db, "ada")
	c := newCommunity("Nest", ada, protocol.InstantOf(now))
	if err := db.CreateCommunity(t.Context(), pgtest.TakeLease(t, db, "community", c.Community.ID.String()), c); err != nil {
		t.Fatal(err)
	}
	run(t, db, `INSERT INTO instance_settings (id) VALUES (gen_random_uuid())`)
	// Each file is named after the age of the messages that show it, in days.
	attach := func(name, resourceType string, pinned bool, ages ...int) {
		t.Helper()
		file := protocol.NewID[protocol.FileID]()
		run(t, db, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path)
			VALUES ($1, $2, 'text/plain', 'DOCUMENT', 5, '', $3, $4, '')`, file, name, ada, resourceType)
		for _, age := range ages {
			message := protocol.NewID[protocol.MessageID]()
			run(t, db, `INSERT INTO message (id, channel_id, seq, sent_at, pinned)
				VALUES ($1, $2, (SELECT coalesce(max(seq), 0) + 1 FROM message), $3, $4)`, message, c.Channels[0].ID, now.AddDate(0, 0, -age), pinned)
			run(t, db, `INSERT INTO message_attachment (id, message_id, file_id, position) VALUES (gen_random_uuid(), $1, $2, 0)`, message, file)
		}
	}
	attach("10", "MESSAGE_ATTACHMENT", false, 10)
	attach("20", "MESSAGE_ATTACHMENT", false, 20)
	attach("20 and 10", "MESSAGE_ATTACHMENT", false, 20, 10)
	attach("pinned 20", "MESSAGE_ATTACHMENT", true, 20)
	attach("clip 20", "REPLAY_CLIP", false, 20)
	attach("unused", "MESSAGE_ATTACHMENT", false)
	for _, tt := range []struct {
		instance, community, channel any // days
		want                         string
	}{
		{nil, nil, nil, ""},
		{30, 25, 21, ""},
		{nil, 15, 30, "20"},
		{5, nil, nil, "10, 20, 20 and 10"},
	} {
		run(t, db, `UPDATE instance_settings SET file_retention_days = $1`, tt.instance)
		run(t, db, `UPDATE community SET file_retention_days = $1`, tt.community)
		run(t, db, `UPDATE channel SET file_retention_days = $1`, tt.channel)
		pgtest.SkipRetentionWait(t, db)
		if next, err := db.ExpireFiles(t.Context(), protocol.InstantOf(now), protocol.FileID{}); err != nil || !next.IsZero() {
			t.Fatalf("%+v: next file %s, %v", tt, next, err)
		}
		var deleted string
		if err := db.Pool().QueryRow(t.Context(), `SELECT coalesce(string_agg(filename, ', ' ORDER BY filename), '') FROM file
			WHERE deleted_at IS NOT NULL AND untold_after IS NOT NULL`).Scan(&deleted); err != nil || deleted != tt.want {
			t.Errorf("%+v: deleted are %q, %v", tt, deleted, err)
		}
	}
	var messages, used int
	if err := db.Pool().QueryRow(t.Context(), `SELECT (SELECT count(*) FROM message), storage_used_bytes FROM app_user WHERE id = $1`, ada).Scan(&messages, &used); err != nil || messages != 6 || used != 15 {
		t.Errorf("%d messages are left, and ada uses %d bytes, %v; want 6 and 15", messages, used, err)
	}
}

func TestRetentionPassesMisdatedMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newRetentionScene(t)
	run(t, s.db, `UPDATE channel SET message_retention_days = 30`)
	pgtest.SkipRetentionWait(t, s.db)
	for name, runs := range map[string][]struct{ count, age int }{
		"first":               {{1, -900}, {3, 40}, {2, 1}},
		"in the middle":       {{3, 40}, {1, -900}, {3, 40}, {1, -900}, {3, 40}, {300, 1}},
		"many":                {{450, -900}, {3, 40}},
		"their date has come": {{5, 1}, {300, 40}},
	} {
		run(t, s.db, `DELETE FROM message`)
		for _, r := range runs {
			s.write(r.count, r.age)
		}
		want := s.text(`SELECT count(*) FROM message WHERE sent_at > now() - interval '30 days'`)
		places, err := s.db.ExpiringPlaces(t.Context(), s.now, protocol.Place{}, 10)
		s.must(err)
		for _, p := range places {
			for batch := (persistence.ExpiredBatch{More: p.Before != nil}); batch.More; {
				batch, err = s.db.ExpiredMessages(t.Context(), p.Place, batch.Through, *p.Before, protocol.MaxErased)
				s.must(err)
				run(t, s.db, `DELETE FROM message WHERE id = ANY ($1)`, batch.Messages)
			}
		}
		if got := s.text(`SELECT count(*) FROM message`); got != want {
			t.Errorf("%s: %s messages are left, want %s", name, got, want)
		}
	}
}
