package persistence_test

import (
	"maps"
	"regexp"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func TestEveryReferenceToUsersIsDeclared(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	declared, exports := persistence.UserReferences(), persistence.ExportQueries()
	hasReason := map[string]bool{}
	for _, r := range declared {
		hasReason[r.Table] = hasReason[r.Table] || r.WhyNotExported != ""
	}
	for _, key := range referencesToUsers(t, pgtest.New(t)) {
		r, isDeclared := declared[key]
		if !isDeclared {
			t.Errorf("userReferences lacks %s", key)
		} else if isExported := regexp.MustCompile(`(FROM|JOIN) ` + r.Table + `\b`).MatchString(exports); isExported == hasReason[r.Table] {
			t.Errorf("%s needs either an export or a reason for leaving it out", r.Table)
		}
	}
}

// insertAnyRow returns a statement that gives a table a row with the user $1 in a column. Other columns get the values of $2 by
// their names, or else whatever suits their type.
const insertAnyRow = `
	SELECT format('INSERT INTO %I (%s) SELECT %s FROM jsonb_populate_record(NULL::%1$I, $2) AS given WHERE $1::uuid IS NOT NULL',
		$1::text, string_agg(quote_ident(attname), ', '),
		string_agg(CASE WHEN attname = $2 THEN '$1' ELSE format('coalesce(given.%I, %s)', attname,
			CASE WHEN NOT attnotnull THEN 'NULL' WHEN typname = 'uuid' THEN 'gen_random_uuid()' WHEN typname = 'timestamptz' THEN 'now()'
				WHEN typcategory = 'A' OR typname LIKE 'json%' THEN '''{}''' WHEN typname = 'text' THEN 'gen_random_uuid()::text'
				WHEN typname = 'bytea' THEN 'uuid_send(gen_random_uuid())' ELSE '''0''' END) END, ', '))
	FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
	WHERE attrelid = $1::text::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = '' AND attidentity = ''
		AND (NOT atthasdef OR attname = $2)`

// TestMergeWalksEveryReference gives a placeholder a row wherever a merge moves rows.
func TestMergeWalksEveryReference(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	bob, community, channel := addUser(t, s.db, "bob"), s.community.Community.ID, s.community.Channels[0].ID
	run(t, s.db, `UPDATE app_user SET role = 'OWNER' WHERE id = $1`, s.ada)
	run(t, s.db, `DO $$ DECLARE c record; BEGIN
		FOR c IN SELECT conrelid::regclass AS t, conname FROM pg_constraint WHERE connamespace = 'public'::regnamespace AND conislocal
			AND (contype = 'c' OR contype = 'f' AND confrelid <> 'app_user'::regclass) LOOP
			EXECUTE format('ALTER TABLE %s DROP CONSTRAINT IF EXISTS %I', c.t, c.conname);
		END LOOP; END $$`)
	thing := protocol.NewID[protocol.AnyID]()
	given := map[string]any{
		"community_id": community, "channel_id": channel, "message_id": thing, "event_id": thing, "alias_group_id": thing, "role_id": thing,
		"spans": []any{}, "expires_at": "2090-01-01",
	}
	add := func(table, column string, user protocol.UserID, more map[string]any) {
		var sql string
		values := maps.Clone(given)
		maps.Copy(values, more)
		if err := s.db.Pool().QueryRow(t.Context(), insertAnyRow, table, column).Scan(&sql); err != nil {
			t.Fatal(err)
		}
		if _, err := s.db.Pool().Exec(t.Context(), sql, user, values); err != nil {
			t.Fatalf("%s.%s: %v", table, column, err)
		}
	}
	for table, column := range map[string]string{"message": "author_id", "scheduled_event": "creator_id", "alias_group": "", "role": ""} {
		add(table, column, s.ada, map[string]any{"id": thing})
	}
	second := newCommunity("Second", bob, s.now) // only an admin can become the owner
	s.create(second)
	run(t, s.db, `UPDATE role SET kind = 'COMMUNITY_ADMIN' WHERE id IN (SELECT role_id FROM role_assignment WHERE user_id = $1)`, bob)
	run(t, s.db, `UPDATE community SET owner_id = $1 WHERE id = $2`, s.ghost, second.Community.ID)
	run(t, s.db, `UPDATE app_user SET banned_by = $1 WHERE id = $2`, s.ghost, s.ada)
	before := referringRows(t, s.db, bob)
	declared, had := persistence.UserReferences(), referringRows(t, s.db, s.ghost)
	for i, key := range referencesToUsers(t, s.db) {
		if r := declared[key]; r.IsMerged && had[key] == 0 {
			more := map[string]any{"seq": i + 1}
			if r.Table == "community_ban" { // it would keep bob out
				more["community_id"] = protocol.NewID[protocol.AnyID]()
			}
			if r.Column != "user_id" {
				other := protocol.NewID[protocol.AnyID]()
				more["user_id"], more["community_id"], more["channel_id"] = s.ada, other, other
			}
			add(r.Table, r.Column, s.ghost, more)
		}
	}
	if err := s.link(protocol.CommunityID{}); err != nil {
		t.Fatal(err)
	}
	begun, err := s.db.BeginMerge(t.Context(), s.instance, "token", bob, s.now)
	if err != nil {
		t.Fatal(err)
	}
	if more, err := s.db.MoveTraces(t.Context(), begun.Merge, time.Hour); more || err != nil {
		t.Fatal(more, err)
	}
	has := referringRows(t, s.db, bob)
	for _, key := range referencesToUsers(t, s.db) {
		if declared[key].IsMerged && has[key] <= before[key] {
			t.Errorf("the merge hasn't moved %s", key)
		}
	}
}
