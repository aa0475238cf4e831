package persistence_test

import (
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// oldActs has functions that write as release 1.2.0 does. Each ID is the MD5 of a name, and times are seconds from a start.
const oldActs = `
	CREATE FUNCTION id(name text) RETURNS uuid RETURN md5(name)::uuid;
	CREATE FUNCTION at(seconds float) RETURNS timestamptz RETURN '2070-01-01'::timestamptz + seconds * interval '1 second';
	CREATE FUNCTION log(name text, target text, action text, metadata jsonb, seconds int, audited boolean = true) RETURNS void BEGIN ATOMIC
		INSERT INTO moderation_log (id, community_id, moderator_id, target_user_id, action, reason, metadata, created_at, audited)
		VALUES (overlay(md5(name || '!') PLACING CASE name WHEN 'restored' THEN '4' ELSE '7' END FROM 13)::uuid, id('nest'),
			CASE WHEN name <> 'automod' THEN id('mod') END, id(target), action, name, metadata, at(seconds), audited);
	END;
	CREATE FUNCTION audit(name text, target text, kind text, seconds int) RETURNS void BEGIN ATOMIC
		INSERT INTO audit_entry (id, community_id, created_at, kind, source, actor_id, user_id, reason)
		VALUES (id(name), id('nest'), at(seconds + 0.02), kind, CASE name WHEN 'automod' THEN 'AUTOMOD' ELSE 'USER' END,
			CASE WHEN name <> 'automod' THEN id('mod') END, id(target), name);
	END;
	INSERT INTO community (id, name) VALUES (id('nest'), 'Nest');
	INSERT INTO app_user (id, username, password_hash) SELECT id(name), name, 'x' FROM unnest('{mod,ada,bob,eve,kim}'::text[]) AS name;
	INSERT INTO membership (id, user_id, community_id) SELECT id, id, id('nest') FROM app_user`

// oldTransactions all happen within a minute.
var oldTransactions = []string{
	`INSERT INTO staff_message (user_id, community_id, kind, text, created_at) VALUES (id('ada'), id('nest'), 'warning', 'first', at(0));
		SELECT audit('first', 'ada', 'moderation.warn', 0)`,
	`INSERT INTO staff_message (user_id, community_id, kind, text, created_at) VALUES (id('ada'), id('nest'), 'warning', 'second', at(1));
		SELECT audit('second', 'ada', 'moderation.warn', 1)`,
	`INSERT INTO trash_item (id, act_id, kind, community_id, target_id, user_id, deleted_at)
		VALUES (id('copies'), id('copies'), 'MESSAGES', id('nest'), id('copies'), id('ada'), at(2))`,
	`SELECT log('automod', 'ada', 'TIMEOUT_USER', '{"expiresAt": "2070-01-02T00:00:00.000Z"}', 3),
		audit('automod', 'ada', 'moderation.timeout', 3)`,
	`SELECT log('longer', 'ada', 'TIMEOUT_USER', '{"expiresAt": "2070-01-03T00:00:00.000Z"}', 4),
		audit('longer', 'ada', 'moderation.timeout', 4)`,
	`SELECT log('ban', 'bob', 'BAN_USER', '{}', 5), audit('ban', 'bob', 'moderation.ban', 5);
		DELETE FROM membership WHERE user_id = id('bob'); UPDATE member_join SET left_at = at(5)`,
	`UPDATE member_join SET left_at = '2020-01-01'; -- for the trigger, which compares it with the real time
		SELECT log('again', 'bob', 'BAN_USER', '{}', 6), audit('again', 'bob', 'moderation.ban', 6);
		UPDATE member_join SET left_at = at(5)`,
	`INSERT INTO trash_item (id, act_id, kind, community_id, deleted_at) VALUES (id('raid'), id('raid'), 'KICK', id('nest'), at(7));
		SELECT log('raider', 'eve', 'KICK_USER', NULL, 7, false), audit('raid', NULL, 'raid.kick', 7)`,
	`SELECT log('restored', 'kim', 'UNBAN_USER', NULL, 8), audit('restore', NULL, 'trash.restore', 8)`,
	`SELECT log('imported', NULL, 'DELETE_MESSAGE', '7', 9, false)`,
	`SELECT log('without an audit entry', 'kim', 'REMOVE_TIMEOUT', NULL, 10)`,
}

func TestSanctionsOfOlderReleaseGetTheirActs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, isMigratedFirst := range map[string]bool{"stored before": false, "written during the upgrade": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			db := pgtest.Empty(t)
			migrate := func() {
				if err := db.Migrate(t.Context()); err != nil {
					t.Fatal(err)
				}
			}
			read := func(sql string) []string {
				rows, err := persistence.Collect(t.Context(), db.Pool(), pgx.RowTo[string], sql)
				if err != nil {
					t.Fatal(err)
				}
				return rows
			}
			if err := db.MigrateTo(t.Context(), 203); err != nil {
				t.Fatal(err)
			}
			run(t, db, oldActs)
			if isMigratedFirst {
				migrate()
			}
			for _, sql := range oldTransactions {
				run(t, db, sql)
			}
			oldLog := read(`SELECT concat_ws(' ', id, action, reason, coalesce(metadata, 'null'))
				FROM moderation_log ORDER BY created_at DESC`)
			migrate()

			acts := read(`
				SELECT text || ':' || (SELECT string_agg(' ' || coalesce(e.reason, 'copies'), '' ORDER BY e.created_at)
					FROM unnest(act_ids) AS act (id) LEFT JOIN audit_entry e USING (id))
				FROM staff_message ORDER BY created_at`)
			want := []string{
				"first: first", "second: second", "automod: automod copies", "longer: automod longer copies",
				"ban: ban again", "raider: raid",
			}
			if !slices.Equal(acts, want) {
				t.Errorf("the staff messages have the acts %q, want %q", acts, want)
			}
			got := read(`SELECT e.reason FROM member_join j JOIN audit_entry e ON e.id = j.act_id`)
			if !slices.Equal(got, []string{"ban"}) {
				t.Errorf("memberships were ended by %q, want the ban", got)
			}

			nest, _ := protocol.ParseID[protocol.CommunityID](read(`SELECT id('nest')::text`)[0])
			page := protocol.ListModerationLog{CommunityID: nest, Limit: 50}
			log, err := db.ModerationLog(t.Context(), page, protocol.Caller{Owner: true}, protocol.AuditGrant{})
			var newLog []string
			for _, e := range log.Logs {
				newLog = append(newLog, e.ID.String()+" "+e.Action+" "+*e.Reason+" "+string(e.Metadata))
			}
			if err != nil || !slices.Equal(newLog, oldLog) {
				t.Errorf("the moderation log has %q, %v, want %q", newLog, err, oldLog)
			}

			run(t, db, `UPDATE audit_entry SET reason = 'only for moderators' WHERE user_id = id('bob')`)
			bob, _ := protocol.ParseID[protocol.UserID](read(`SELECT id('bob')::text`)[0])
			var export strings.Builder
			err = db.ExportAccount(t.Context(), bob, func(string) (io.Writer, error) { return &export, nil })
			if got := export.String(); err != nil || strings.Contains(got, "only for") || !strings.Contains(got, `"reason" : "ban"`) {
				t.Errorf("the export of a banned user must have only the reason from their inbox: %s, %v", got, err)
			}
		})
	}
}
