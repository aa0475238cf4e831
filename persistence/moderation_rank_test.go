package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestMigrationFindsRolesOfSanctions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), 208); err != nil {
		t.Fatal(err)
	}
	run(t, db, `
		INSERT INTO app_user (id, username, password_hash) SELECT md5(name)::uuid, name, 'x'
			FROM unnest('{recent,old,member}'::text[]) name;
		INSERT INTO community (id, name) VALUES (md5('nest')::uuid, 'Nest');
		INSERT INTO role (id, name, community_id, actions) VALUES (md5('crew')::uuid, 'Crew', md5('nest')::uuid, '{}');
		INSERT INTO role_assignment (id, user_id, community_id, role_id)
			SELECT id, id, md5('nest')::uuid, md5('crew')::uuid FROM app_user WHERE username <> 'old';
		INSERT INTO trash_item (id, act_id, kind, community_id, deleted_at) SELECT id, id, 'BAN', id, now() FROM community;
		WITH removed AS (DELETE FROM role_assignment WHERE user_id = md5('recent')::uuid RETURNING *)
		INSERT INTO trash_row (item_id, source, user_id, content) SELECT community_id, 'role_assignment', user_id, to_jsonb(r)
			FROM removed r;
		INSERT INTO community_ban (id, community_id, user_id) SELECT id, md5('nest')::uuid, id FROM app_user WHERE username <> 'member';
		INSERT INTO community_timeout (id, community_id, user_id, expires_at) SELECT id, md5('nest')::uuid, id, now() FROM app_user`)
	if _, err := newMigrator(t, db).Up(t.Context()); err != nil {
		t.Fatal(err)
	}
	for table, want := range map[string]string{"community_ban": "recent", "community_timeout": "member recent"} {
		var got string
		err := db.Pool().QueryRow(t.Context(), `SELECT string_agg(username, ' ' ORDER BY username)
			FROM `+table+` s JOIN app_user u ON u.id = s.user_id WHERE user_role_ids = ARRAY[md5('crew')::uuid]`).Scan(&got)
		if err != nil || got != want {
			t.Errorf("in %s, the role is kept for %q, want %q: %v", table, got, want, err)
		}
	}
}
