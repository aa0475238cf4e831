package persistence_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// A deleted community is purged in small steps. Another community keeps everything.
func TestPurgeDeleted(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	ctx := t.Context()
	at := protocol.InstantOf(time.Now())
	ada := addUser(t, db, "ada")
	nest, barn := newCommunity("Nest", ada, at), newCommunity("Barn", ada, at)
	for _, c := range []persistence.NewCommunity{nest, barn} {
		id := c.Community.ID
		if err := db.CreateCommunity(ctx, pgtest.TakeLease(t, db, "community", id.String()), c); err != nil {
			t.Fatal(err)
		}
		channel := c.Channels[0].ID
		run(t, db, `INSERT INTO message (id, channel_id, seq, author_id) SELECT gen_random_uuid(), $1, n, $2 FROM generate_series(1, 25) n`, channel, ada)
		run(t, db, `UPDATE message SET parent_message_id = (SELECT id FROM message WHERE channel_id = $1 AND seq = 1) WHERE channel_id = $1 AND seq > 20`, channel)
		run(t, db, `INSERT INTO message_reaction (id, message_id, emoji, user_id) SELECT gen_random_uuid(), id, 'x', $2 FROM message WHERE channel_id = $1`, channel, ada)
		run(t, db, `INSERT INTO read_receipt (id, user_id, channel_id, last_read_seq, last_read_sent_at) VALUES (gen_random_uuid(), $2, $1, 3, now())`, channel, ada)
		run(t, db, `INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id)
			SELECT gen_random_uuid(), $2, type, id, channel_id, $2 FROM message, unnest('{USER_MENTION,CHANNEL_MESSAGE}'::text[]) AS type WHERE channel_id = $1`, channel, ada)
		run(t, db, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path, message_id)
			SELECT gen_random_uuid(), 'a', 'image/png', 'IMAGE', 1, 'c', $2, 'MESSAGE_ATTACHMENT', 'p', id FROM message WHERE channel_id = $1 AND seq = 7`, channel, ada)
		run(t, db, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path, community_id)
			VALUES (gen_random_uuid(), 'e', 'image/png', 'IMAGE', 1, 'c', $2, 'CUSTOM_EMOJI', 'p', $1)`, id, ada)
		run(t, db, `INSERT INTO alias_group (id, name, community_id) VALUES (gen_random_uuid(), 'g', $1)`, id)
		run(t, db, `INSERT INTO moderation_log (id, community_id, action) VALUES (gen_random_uuid(), $1, 'BAN_USER')`, id)
	}
	if more, err := db.PurgeDeleted(ctx, 10); more || err != nil {
		t.Fatalf("something was purged before anything was deleted: %v, %v", more, err)
	}
	lease := pgtest.TakeLease(t, db, "community", nest.Community.ID.String())
	if _, err := db.DeleteCommunity(ctx, lease, persistence.CommunityDeletion{ID: nest.Community.ID, At: at}); err != nil {
		t.Fatal(err)
	}
	count := func(table string) (n int) {
		if err := db.Pool().QueryRow(ctx, `SELECT count(*) FROM `+table).Scan(&n); err != nil {
			t.Fatal(err)
		}
		return n
	}
	steps := 0
	for {
		messages, notifications := count("message"), count("notification")
		more, err := db.PurgeDeleted(ctx, 10)
		if err != nil {
			t.Fatal(err)
		}
		if m, n := messages-count("message"), notifications-count("notification"); m > 10 || n > 10 {
			t.Errorf("one step deleted %d messages and %d notifications, want at most 10 of each", m, n)
		}
		if !more {
			break
		}
		steps++
	}
	if steps < 5 {
		t.Errorf("everything was deleted in %d steps", steps)
	}
	if withdrawn := noLongerUnread(eventsOf(t, db)); len(withdrawn) != 50 {
		t.Errorf("%d notifications were withdrawn, want 50", len(withdrawn))
	}
	for sql, want := range map[string]int{
		`SELECT count(*) FROM community`:                           1,
		`SELECT count(*) FROM channel`:                             1,
		`SELECT count(*) FROM message`:                             25,
		`SELECT count(*) FROM message_reaction`:                    25,
		`SELECT count(*) FROM notification`:                        50,
		`SELECT count(*) FROM membership`:                          1,
		`SELECT count(*) FROM role`:                                1,
		`SELECT count(*) FROM alias_group`:                         1,
		`SELECT count(*) FROM moderation_log`:                      1,
		`SELECT count(*) FROM read_receipt`:                        1,
		`SELECT count(*) FROM file`:                                4,
		`SELECT count(*) FROM file WHERE deleted_at IS NOT NULL`:   2,
		`SELECT count(*) FROM app_user WHERE username = 'ada'`:     1,
		`SELECT count(*) FROM file WHERE community_id IS NOT NULL`: 1,
		`SELECT count(*) FROM file WHERE message_id IS NOT NULL`:   1,
	} {
		var n int
		if err := db.Pool().QueryRow(ctx, sql).Scan(&n); err != nil || n != want {
			t.Errorf("%s = %d, want %d, %v", sql, n, want, err)
		}
	}
}
