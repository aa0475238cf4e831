package persistence_test

import (
	"maps"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// manyRows is more than DetachDeletedUser changes in one transaction.
const manyRows = 1500

// busyUser adds a user with many messages, reactions and other rows in the channel of another user.
func busyUser(t *testing.T, m *messages) protocol.UserID {
	t.Helper()
	mia := addUser(t, m.db, "mia")
	run(t, m.db, `INSERT INTO app_user (id, username, password_hash, banned_by) SELECT gen_random_uuid(), 'n' || n, 'x', $1 FROM generate_series(1, $2::int) n`, mia, manyRows)
	run(t, m.db, `INSERT INTO message (id, channel_id, seq, author_id, pinned_by, deleted_by)
		SELECT gen_random_uuid(), $1, n, CASE WHEN n % 2 = 0 THEN $2::uuid ELSE $3::uuid END, $2, $2 FROM generate_series(1, 2 * $4::int) n`,
		m.channel, mia, m.user, manyRows)
	// The text of each mention looks like the JSON of a mention, which must not confuse the replacement.
	run(t, m.db, `UPDATE message SET spans = ('[{"id":"' || id || '","messageId":"' || id || '","position":0,"type":"USER_MENTION","text":"\"userId\":\"'
		|| $1::uuid || '\"","userId":"' || $1::uuid || '","specialKind":null,"communityId":null,"aliasId":null}]')::json WHERE seq % 2 = 1`, mia)
	for _, sql := range []string{
		`INSERT INTO message_mention (message_id, user_id) SELECT id, $1 FROM message WHERE seq % 2 = 1`,
		`INSERT INTO message_reaction (id, message_id, emoji, user_id) SELECT gen_random_uuid(), id, 'x', $1 FROM message`,
		`WITH p AS (INSERT INTO poll (message_id, ends_at) SELECT id, now() FROM message RETURNING message_id)
			INSERT INTO poll_vote (message_id, user_id, answers) SELECT message_id, $1, 1 FROM p`,
		`INSERT INTO thread_subscriber (id, user_id, parent_message_id) SELECT gen_random_uuid(), $1, id FROM message`,
		`INSERT INTO notification (id, user_id, author_id, type) SELECT gen_random_uuid(), id, $1, 'SPECIAL_MENTION' FROM app_user`,
		`INSERT INTO notification (id, user_id, author_id, type) SELECT gen_random_uuid(), $1, id, 'SPECIAL_MENTION' FROM app_user`,
		`INSERT INTO friendship (id, user_a_id, user_b_id) SELECT gen_random_uuid(), $1, id FROM app_user WHERE id <> $1`,
		`INSERT INTO user_block (id, blocker_id, blocked_id) SELECT gen_random_uuid(), id, $1 FROM app_user WHERE id <> $1`,
		`INSERT INTO channel_membership (id, user_id, channel_id, added_by) SELECT gen_random_uuid(), u.id, c.id, $1 FROM app_user u, channel c`,
		`INSERT INTO moderation_log (id, community_id, moderator_id, target_user_id, action) SELECT gen_random_uuid(), c.id, $1, $1, 'KICK_USER' FROM app_user, community c`,
		`INSERT INTO community_ban (id, community_id, user_id, moderator_id) SELECT gen_random_uuid(), c.id, u.id, $1 FROM app_user u, community c`,
		`INSERT INTO community_timeout (id, community_id, user_id, moderator_id, expires_at) SELECT gen_random_uuid(), c.id, u.id, $1, now() FROM app_user u, community c`,
		`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path, message_id)
			SELECT gen_random_uuid(), 'a', 'b', 'IMAGE', 1, 'c', $1, 'MESSAGE_ATTACHMENT', 'p', CASE WHEN seq % 4 > 0 THEN id END FROM message`,
	} {
		run(t, m.db, sql, mia)
	}
	return mia
}

// referencesToUsers lists the foreign keys to users, as table.column.
func referencesToUsers(t *testing.T, db *persistence.DB) []string {
	t.Helper()
	keys, err := persistence.Collect(t.Context(), db.Pool(), pgx.RowTo[string], `
		SELECT c.conrelid::regclass || '.' || a.attname FROM pg_constraint c
		JOIN pg_attribute a ON a.attrelid = c.conrelid AND a.attnum = c.conkey[1]
		WHERE c.contype = 'f' AND c.confrelid = 'app_user'::regclass ORDER BY 1`)
	if err != nil {
		t.Fatal(err)
	}
	return keys
}

// referringRows counts the rows that refer to a user, by the table and column of each foreign key.
func referringRows(t *testing.T, db *persistence.DB, user protocol.UserID) map[string]int {
	t.Helper()
	found := map[string]int{}
	for _, key := range referencesToUsers(t, db) {
		table, column, _ := strings.Cut(key, ".")
		var n int
		if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM `+table+` WHERE `+column+` = $1`, user).Scan(&n); err != nil {
			t.Fatal(err)
		}
		if n > 0 {
			found[key] = n
		}
	}
	return found
}

// DetachDeletedUser removes a user with many rows in small transactions. After that DeleteUserRow has little to do.
func TestDetachDeletedUser(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	mia := busyUser(t, m)
	before := referringRows(t, m.db, mia)
	for more := true; more; {
		var err error
		if more, err = m.db.DetachDeletedUser(t.Context(), mia, 0); err != nil {
			t.Fatal(err)
		}
		after := referringRows(t, m.db, mia)
		for key, n := range before {
			if n-after[key] > 1000 {
				t.Errorf("%s: one transaction has changed %d rows", key, n-after[key])
			}
		}
		if more && maps.Equal(before, after) {
			t.Fatalf("DetachDeletedUser reports more rows, but has changed none of %v", after)
		}
		before = after
	}
	for key, n := range before {
		if n > 10 {
			t.Errorf("%s: DetachDeletedUser has left %d rows for DeleteUserRow", key, n)
		}
	}
	if _, err := m.db.DeleteUserRow(t.Context(), pgtest.TakeLease(t, m.db, "instance", "instance"), mia, 1); err != nil {
		t.Fatal(err)
	}
	for sql, want := range map[string]int64{
		`SELECT count(*) FROM app_user WHERE username = 'mia'`:                       0,
		`SELECT count(*) FROM message`:                                               2 * manyRows,
		`SELECT count(*) FROM message WHERE author_id IS NOT NULL`:                   manyRows,
		`SELECT count(*) FROM message WHERE spans::text LIKE '%,"userId":null,%'`:    manyRows,
		`SELECT count(*) FROM message WHERE spans -> 0 ->> 'text' = '@Deleted user'`: manyRows,
		`SELECT count(*) FROM file WHERE deleted_at IS NOT NULL`:                     manyRows / 2,
		`SELECT count(*) FROM community_ban`:                                         manyRows + 1,
		`SELECT sum(users) FROM notification_event`:                                  manyRows + 1, // the users whom mia had mentioned
	} {
		if n := m.count(sql); n != want {
			t.Errorf("%s = %d, want %d", sql, n, want)
		}
	}
}
