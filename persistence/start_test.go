package persistence_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// A user in 100 communities with 500 channels each gets the channels of the first communities and of the community that
// the client shows. For the others, FirstScreen returns only the numbers of unread messages.
func TestFirstScreenIsBounded(t *testing.T) {
	t.Parallel()
	testenv.Slow(t)
	db := pgtest.New(t)
	me, other := addUser(t, db, "ada"), addUser(t, db, "ben")
	run(t, db, `INSERT INTO community (id, name) SELECT gen_random_uuid(), 'c' || n FROM generate_series(100, 199) AS n`)
	run(t, db, `INSERT INTO membership (id, user_id, community_id, joined_at)
		SELECT gen_random_uuid(), $1, id, now() - interval '1 day' + substr(name, 2)::int * interval '1 second' FROM community`, me)
	run(t, db, `INSERT INTO role (id, name, community_id, actions) SELECT gen_random_uuid(), 'r', id, '{READ_MESSAGE,READ_CHANNEL}' FROM community`)
	run(t, db, `INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, community_id, id FROM role WHERE community_id IS NOT NULL`, me)
	run(t, db, `ALTER TABLE channel DISABLE TRIGGER channel_periods`) // for this many rows in one statement, it takes minutes
	run(t, db, `INSERT INTO channel (id, name, community_id, position, type) SELECT gen_random_uuid(), n, c.id, n, 'TEXT' FROM community c, generate_series(1, 500) AS n`)
	run(t, db, `INSERT INTO message (id, channel_id, seq, author_id) SELECT gen_random_uuid(), id, 1, $1 FROM channel WHERE position = 7`, other)
	run(t, db, `ANALYZE`)
	var last protocol.CommunityID
	if err := db.Pool().QueryRow(t.Context(), `SELECT id FROM community WHERE name = 'c199'`).Scan(&last); err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	s, err := db.FirstScreen(t.Context(), me, last, protocol.MaxOverviewUnread, nil, protocol.InstantOf(began))
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("took %v", time.Since(began))
	withChannels := 0
	for i, c := range s.Communities {
		if c.Unread != 1 {
			t.Errorf("community %d has %d unread messages, want 1", i, c.Unread)
		}
		if c.Channels == nil {
			continue
		}
		if withChannels++; len(c.Channels) != 500 || i > 2 && c.ID != last {
			t.Errorf("community %d has %d channels", i, len(c.Channels))
		}
	}
	if len(s.Communities) != 100 || withChannels != protocol.MaxStartChannels/500 {
		t.Errorf("%d communities, %d with channels", len(s.Communities), withChannels)
	}
}
