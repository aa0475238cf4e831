package persistence_test

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

func newDatabaseBeforeAllowance(t *testing.T) *persistence.DB {
	t.Helper()
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), 221); err != nil {
		t.Fatal(err)
	}
	return db
}

func expectColumn[T any](t *testing.T, db *persistence.DB, what string, want []T, sql string, args ...any) {
	t.Helper()
	rows, _ := db.Pool().Query(t.Context(), sql, args...)
	if got, err := pgx.CollectRows(rows, pgx.RowTo[T]); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%s: %+v, want %+v: %v", what, got, want, err)
	}
}

func TestMigrationReplacesDefaultRepeatRule(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	type rule = protocol.AutoModSettings
	with := func(r rule, change string) rule {
		if err := json.Unmarshal([]byte(change), &r); err != nil {
			t.Fatal(err)
		}
		return r
	}
	staff := []protocol.RoleID{{1}}
	old := rule{
		Name: "Repeated messages", Kind: "REPEATS", Enabled: true, Limit: 3, SkipShort: true, RemoveCopies: true, TimeoutSeconds: 3600,
		Block: true, Alert: true, ExemptRoleIDs: staff,
	}
	limits := rule{Name: "Sending limits", Kind: "ALLOWANCE", Enabled: true, Block: true, Alert: true, ExemptRoleIDs: staff}
	const off, exempt = `{"enabled":false}`, `{"exemptChannelIds":["01000000-0000-7000-8000-000000000000"]}`
	own := with(old, `{"limit":5}`)
	type example struct {
		name, audience, language string
		stored, want             []rule
	}
	cases := []example{
		{"the default", "OPEN", "", []rule{old}, []rule{limits}},
		{"the default, turned off", "KNOWN", "", []rule{with(old, off)}, []rule{with(limits, off)}},
		{"the default and two own rules", "OPEN", "", []rule{old, own, own}, []rule{limits, own, own}},
		{"two own rules", "", "", []rule{own, own}, []rule{own, own, limits}},
		{"an exempt channel", "OPEN", "", []rule{with(old, exempt)}, []rule{with(old, exempt), with(limits, exempt)}},
		{"an own rule, turned off", "OPEN", "", []rule{with(own, off)}, []rule{with(own, off)}},
		{"an own rule among friends", "KNOWN", "", []rule{own}, []rule{own}},
		{"no room", "OPEN", "", slices.Repeat([]rule{own}, 20), slices.Repeat([]rule{own}, 20)},
	}
	for _, edit := range []string{
		`{"name":"Floods"}`, `{"skipShort":false}`, `{"removeCopies":false}`, `{"timeoutSeconds":60}`, `{"alert":false}`,
		`{"explanation":"No"}`, `{"accountAgeHours":1}`, `{"checkBots":true}`,
	} {
		cases = append(cases, example{edit, "OPEN", "", []rule{with(old, edit)}, []rule{with(old, edit), limits}})
	}
	for language, name := range map[string]string{
		"ar": "الرسائل المكررة", "de": "Wiederholte Nachrichten", "es": "Mensajes repetidos", "fr": "Messages répétés",
		"ja": "同じメッセージの連投", "pt-BR": "Mensagens repetidas", "ru": "Повторы сообщений", "zh-Hans": "重复消息",
	} {
		translated := with(limits, `{"name":"`+locales.Match(language).Template().AutoModAllowance()+`"}`)
		cases = append(cases, example{"the default in " + language, "", "", []rule{with(old, `{"name":"`+name+`"}`)}, []rule{translated}},
			example{"an own rule in " + language, "", language, []rule{own}, []rule{own, translated}})
	}

	db := newDatabaseBeforeAllowance(t)
	for _, c := range cases {
		run(t, db, `WITH c AS (
				INSERT INTO community (id, name, audience, language)
				VALUES (gen_random_uuid(), $1, nullif($2, ''), nullif($3, '')) RETURNING id)
			INSERT INTO automod_rule (id, community_id, settings, created_at)
			SELECT gen_random_uuid(), c.id, value, 'epoch'::timestamptz + make_interval(secs => ordinality)
			FROM c, jsonb_array_elements($4) WITH ORDINALITY`, c.name, c.audience, c.language, c.stored)
	}
	for i, r := range []rule{old, own} {
		run(t, db, `WITH item AS (INSERT INTO trash_item (id, act_id, kind, name, deleted_at) VALUES ($1, $1, $2, $3, now()))
			INSERT INTO trash_row (item_id, source, content) VALUES ($1, 'automod_rule', jsonb_build_object('settings', $4::jsonb))`,
			protocol.AnyID{byte(i + 1)}, protocol.TrashedRule, r.Name, r)
	}
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		expectColumn(t, db, c.name, c.want,
			`SELECT settings FROM automod_rule r JOIN community c ON c.id = r.community_id WHERE c.name = $1 ORDER BY r.created_at`, c.name)
	}
	expectColumn(t, db, "the trash", []rule{limits, own}, `SELECT content -> 'settings' FROM trash_row ORDER BY item_id`)
	expectColumn(t, db, "the names in the trash", []string{limits.Name, own.Name}, `SELECT name FROM trash_item ORDER BY id`)
}

func TestMigrationReplacesDefaultRaidSettings(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := newDatabaseBeforeAllowance(t)
	wanted := map[string]string{ // by the change to the default of release 1.2.0
		"join_threshold = 100": "100 20 f", "join_threshold = 30": "100 20 f", "min_member_seconds = 600": "100 20 f",
		"detection_chosen = true": "100 5 t", "join_threshold = 50": "50 5 t", "message_threshold = 3": "100 3 t",
		"hold_newcomers = false": "100 5 f", "pause_invites = true": "100 5 t", "lockdown_seconds = 600": "100 5 t",
		"window_seconds = 10": "100 5 t",
	}
	for change := range wanted {
		id := protocol.NewID[protocol.CommunityID]()
		run(t, db, `INSERT INTO community (id, name) VALUES ($1, $2)`, id, change)
		run(t, db, `INSERT INTO raid_protection VALUES ($1, 100, 5, 60, false, true, 3600, 0, 0, NULL, now(), '2100-01-01')`, id)
		run(t, db, `UPDATE raid_protection SET `+change+` WHERE community_id = $1`, id)
	}
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	for change, want := range wanted {
		expectColumn(t, db, change, []string{want}, `SELECT concat_ws(' ', join_threshold, message_threshold, hold_newcomers)
			FROM raid_protection p JOIN community c ON c.id = p.community_id WHERE c.name = $1 AND hold_until = '2100-01-01'`, change)
	}
}

func TestMigrationEstablishesMembers(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := newDatabaseBeforeAllowance(t)
	community := protocol.CommunityID{1}
	run(t, db, `INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	join := func(user protocol.UserID) {
		run(t, db, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, $2, 'x')`, user, user.String()[:8])
		run(t, db, `INSERT INTO newcomer (community_id, user_id, joined_at) VALUES ($1, $2, now())`, community, user)
	}
	join(protocol.UserID{1})
	run(t, db, `INSERT INTO trash_item (id, act_id, kind, deleted_at) VALUES ($1, $1, 'ACCOUNT', now())`, protocol.AnyID{1})
	run(t, db, `INSERT INTO trash_row (item_id, source, content) SELECT user_id, 'newcomer', to_jsonb(n) FROM newcomer n`)
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	join(protocol.UserID{2})
	const selectAnswers = `SELECT answers FROM newcomer ORDER BY user_id`
	expectColumn(t, db, "an old and a new member", []int{7, 0}, selectAnswers)
	expectColumn(t, db, "an account in the trash", []int{7}, `SELECT (content -> 'answers')::int FROM trash_row`)
	for _, user := range []protocol.UserID{{1}, {2}} {
		if err := db.StoreAnswers(t.Context(), community, user, 2); err != nil {
			t.Fatal(err)
		}
	}
	expectColumn(t, db, "after two answers to each", []int{7, 2}, selectAnswers)
}
