package importer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// flatExport has what earlier releases have imported of structuredExport.
func flatExport() *export {
	return &export{records: []importer.Record{
		importer.User{Key: "mia", Username: "mia"}, importer.User{Key: "leo", Username: "leo"}, importer.Community{Key: "c", Name: "Team"},
		importer.Channel{Key: "a", Community: "c", Name: "a"}, importer.Channel{Key: "b", Community: "c", Name: "b"},
		importer.Member{Community: "c", User: "mia"}, importer.Member{Community: "c", User: "leo"},
		importer.Message{Key: "m", Channel: "b", Author: "mia", SentAt: at(1), Text: []importer.Span{{Text: "@Crew", Role: "crew"}, {Text: "@Lost", Role: "lost"}}},
	}}
}

func structuredExport() *export {
	flat := flatExport().records
	return &export{records: append(slices.Clone(flat[:3]),
		importer.Role{Key: "mod", Community: "c", Name: "Moderator", Color: "#1ABC9C"}, // its name is taken
		importer.Role{Key: "crew", Community: "c", Name: "Crew", Color: "red"},
		importer.Category{Key: "z", Community: "c", Name: "Z"}, importer.Category{Key: "y", Community: "c", Name: "Y"},
		importer.Channel{Key: "a", Community: "c", Name: "a", Category: "z", Topic: " First "},
		importer.Channel{Key: "b", Community: "c", Name: "b", Category: "y", Topic: "Second", Archived: true},
		importer.Member{Community: "c", User: "mia"},
		importer.Member{Community: "c", User: "mia", Nickname: "Mimi", Roles: []importer.Key{"mod", "crew"}},
		importer.Member{Community: "c", User: "leo", Nickname: "Lion", Roles: []importer.Key{"crew"}},
		flat[7])}
}

// structure describes the categories, channels, custom roles and imported members.
func structure(t *testing.T, to importer.Target) string {
	t.Helper()
	var lines []string
	for _, sql := range []string{
		`SELECT name FROM category ORDER BY position`,
		`SELECT concat_ws(' ', c.name, k.name, topic, CASE WHEN archived_at IS NOT NULL THEN 'archived' END, CASE WHEN permissions_synced THEN 'synced' END)
			FROM channel c LEFT JOIN category k ON k.id = c.category_id ORDER BY c.name`,
		`SELECT concat_ws(' ', name, position, color, actions) FROM role WHERE community_id IS NOT NULL AND kind IS NULL ORDER BY position`,
		`SELECT concat_ws(' ', u.display_name, m.nickname, (SELECT string_agg(r.name, '+' ORDER BY r.position)
				FROM role_assignment a JOIN role r ON r.id = a.role_id WHERE a.user_id = u.id AND r.kind IS NULL))
			FROM membership m JOIN app_user u ON u.id = m.user_id WHERE u.role <> 'OWNER' ORDER BY 1`,
	} {
		lines = append(lines, strings.Join(list(t, to.DB, sql), ", "))
	}
	return strings.Join(lines, " | ")
}

const wholeStructure = "Z, Y | a Z First synced, b Y Second archived synced | " +
	"Moderator 21 #1abc9c {}, Crew 22 {} | leo Lion Crew, mia Mimi Moderator+Crew"

func TestStructure(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	if out, err := dryRun(t, to, structuredExport()); err != nil || strings.Contains(out, "does not exist") || !strings.Contains(out, "its color is not valid") {
		t.Errorf("dry run: %v\n%s", err, out)
	}
	run(t, to, structuredExport())
	if got := structure(t, to); got != wholeStructure {
		t.Errorf("got  %s\nwant %s", got, wholeStructure)
	}
	mentions := list(t, to.DB, `SELECT concat_ws(' ', s->>'type', s->>'text', r.name)
		FROM message m, json_array_elements(m.spans) s LEFT JOIN role r ON r.id = (s->>'roleId')::uuid ORDER BY 1`)
	if !slices.Equal(mentions, []string{"PLAINTEXT @Lost", "ROLE_MENTION @Crew Crew"}) {
		t.Errorf("mentions: %q", mentions)
	}

	execSQL(t, to, `DELETE FROM category WHERE name = 'Z'; UPDATE channel SET category_id = NULL, topic = NULL, archived_at = NULL;
		DELETE FROM role WHERE name = 'Moderator'; UPDATE role SET color = '#000000', position = 5 WHERE name = 'Crew';
		DELETE FROM role_assignment; UPDATE membership SET nickname = NULL`)
	changed := structure(t, to)
	run(t, to, structuredExport())
	if got := structure(t, to); got != changed {
		t.Errorf("importing again has undone changes:\ngot  %s\nwant %s", got, changed)
	}
}

func TestCompleteEarlierImport(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, c := range map[string]struct{ changes, want, report string }{
		"unchanged": {`SELECT`, wholeStructure, ""},
		"changed": {`
			INSERT INTO category (id, name, community_id) SELECT gen_random_uuid(), 'Own', id FROM community;
			UPDATE channel SET topic = 'Ours', category_id = (SELECT id FROM category) WHERE name = 'a';
			INSERT INTO message (id, channel_id, seq, sent_at) SELECT gen_random_uuid(), id, 2, now() FROM channel WHERE name = 'b';
			UPDATE app_user SET placeholder = false WHERE display_name = 'mia';
			DELETE FROM membership WHERE user_id = (SELECT id FROM app_user WHERE display_name = 'leo')`,
			"Own, Z, Y | a Own Ours, b Y Second synced | Moderator 21 #1abc9c {}, Crew 22 {} | mia Moderator+Crew",
			"its user is not a member"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			to := newTargetWithOwner(t)
			run(t, to, flatExport())
			execSQL(t, to, c.changes)
			out := run(t, to, structuredExport())
			if got := structure(t, to); got != c.want || !strings.Contains(out, c.report) {
				t.Errorf("got  %s\nwant %s\n%s", got, c.want, out)
			}
		})
	}
}

func TestLimitsOfStructure(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	e, member := flatExport(), importer.Member{Community: "c", User: "mia"}
	for i := range 260 {
		key := importer.Key(fmt.Sprintf("%03d", i))
		e.records = append(e.records, importer.Role{Key: key, Community: "c", Name: string(key)}, importer.Category{Key: key, Community: "c"})
		member.Roles = append(member.Roles, key)
	}
	e.records = append(e.records, member, importer.Channel{Key: "long", Community: "c", Topic: strings.Repeat("ä", 2000)})
	out := run(t, to, e)
	got := list(t, to.DB, `SELECT concat_ws(' ', (SELECT count(*) FROM category), (SELECT max(length(topic)) FROM channel),
		(SELECT count(*) FROM role_assignment GROUP BY user_id ORDER BY 1 DESC LIMIT 1), count(*), (array_agg(name ORDER BY position DESC NULLS LAST))[:2])
		FROM role WHERE community_id IS NOT NULL`)
	if want := "100 1024 50 250 {Member,246}"; got[0] != want || !strings.Contains(out, "roles: its community has too many: 13") {
		t.Errorf("got %s, want %s\n%s", got[0], want, out)
	}
}

// TestRolesAfterClaim: a claim link passes on only roles without permissions, and a later import gives an account no others.
func TestRolesAfterClaim(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const givePermission = `UPDATE role SET actions = '{KICK_USER}' WHERE name = 'Moderator';`
	for name, c := range map[string]struct {
		changes string
		merges  bool
		want    string
	}{
		"new account":      {givePermission, false, "Crew"},
		"existing account": {givePermission, true, "Crew"},
		"an override allows something": {`INSERT INTO permission_override (id, channel_id, target_id, role_id, allow, deny)
			SELECT gen_random_uuid(), c.id, r.id, r.id, '{PIN_MESSAGE}', '{}' FROM channel c, role r WHERE r.name = 'Crew'`,
			false, "Moderator"},
		"a role above the admin who made the link": {`UPDATE app_user SET role = 'USER';
			UPDATE role SET position = 1 WHERE name = 'Crew'`, false, "Moderator"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ctx, to, now := t.Context(), newTargetWithOwner(t), protocol.InstantOf(time.Now())
			run(t, to, structuredExport())
			link := persistence.NewClaim{Token: "token", At: now, Expires: now + 3_600_000}
			if err := to.DB.Pool().QueryRow(ctx, `SELECT u.id, o.id, c.id FROM app_user u, app_user o, community c WHERE u.display_name = 'mia' AND o.username = 'owner'`).
				Scan(&link.User, &link.By, &link.Community); err != nil {
				t.Fatal(err)
			}
			execSQL(t, to, c.changes)
			claim(t, to, link, c.merges)
			later := structuredExport()
			later.records = append(later.records, importer.Role{Key: "late", Community: "c", Name: "Late"})
			run(t, to, later)
			execSQL(t, to, `UPDATE role SET actions = '{BAN_USER}' WHERE name = 'Late'`)
			later.records = append(later.records, importer.Member{Community: "c", User: "mia", Roles: []importer.Key{"late"}})
			run(t, to, later)
			got := list(t, to.DB, `SELECT r.name FROM role_assignment a JOIN role r ON r.id = a.role_id JOIN app_user u ON u.id = a.user_id
				WHERE u.username = 'mia' AND r.kind IS NULL`)
			if !slices.Equal(got, []string{c.want}) {
				t.Errorf("roles: got %q, want %q", got, c.want)
			}
		})
	}
}

// claim stores a link, and lets the user mia use it: with an account that she has (merges), or by registering.
func claim(t *testing.T, to importer.Target, link persistence.NewClaim, merges bool) {
	t.Helper()
	execSQL(t, to, `INSERT INTO instance_settings (id, registration_mode) VALUES (gen_random_uuid(), 'OPEN')`)
	if err := to.DB.StoreClaim(t.Context(), link); err != nil {
		t.Fatal(err)
	}
	lease, account := pgtest.TakeLease(t, to.DB, "instance", "instance"), protocol.UserID{2}
	var err error
	if merges {
		execSQL(t, to, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'mia', '')`, account)
		_, err = to.DB.BeginMerge(t.Context(), lease, link.Token, account, link.At)
	} else {
		_, err = to.DB.RegisterUser(t.Context(), lease, persistence.NewUser{
			ID: account, Username: "mia", PasswordHash: "hash", InviteCode: link.Token, At: link.At, MemberRole: protocol.Role{Name: "Member"},
		})
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestChannelsShareNamesAcrossCategories(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, from := newTargetWithOwner(t), newExport()
	from.records = append(from.records, importer.Category{Key: "a", Community: "c", Name: "A"}, importer.Category{Key: "b", Community: "c", Name: "B"})
	for i, category := range []importer.Key{"a", "b", "b", "b"} {
		from.records = append(from.records, importer.Channel{Key: importer.Key(rune('1' + i)), Community: "c", Category: category, Name: "chat", Position: i, Voice: i == 3})
	}
	run(t, to, from)
	got := list(t, to.DB, `SELECT string_agg(k.name || '/' || c.name, ', ' ORDER BY c.position) FROM channel c JOIN category k ON k.id = c.category_id AND c.permissions_synced`)
	if got[0] != "A/chat, B/chat, B/chat 2, B/chat" {
		t.Errorf("got %q", got)
	}
}
