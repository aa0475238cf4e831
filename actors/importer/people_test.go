package importer_test

import (
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// An administrator of a community makes a link for an imported person. A person who uses it does not get access to direct messages,
// private channels and communities that are imported later.
func TestImportAfterClaimInCommunity(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTarget(t)
	owner := protocol.UserID{1}
	if _, err := to.DB.Pool().Exec(t.Context(), `INSERT INTO app_user (id, username, password_hash, role) VALUES ($1, 'owner', '', 'OWNER')`, owner); err != nil {
		t.Fatal(err)
	}
	if _, err := to.DB.Pool().Exec(t.Context(), `INSERT INTO instance_settings (id, registration_mode) VALUES (gen_random_uuid(), 'OPEN')`); err != nil {
		t.Fatal(err)
	}
	records := []importer.Record{
		importer.User{Key: "u1", Username: "mia"}, importer.User{Key: "u2", Username: "ben"},
		importer.Community{Key: "c", Name: "Team"}, importer.Member{Community: "c", User: "u1"}, importer.Member{Community: "c", User: "u2"},
	}
	run(t, to, &export{records: records})

	var mia protocol.UserID
	var team protocol.CommunityID
	if err := to.DB.Pool().QueryRow(t.Context(), `SELECT u.id, c.id FROM app_user u, community c WHERE u.username = 'mia-imported'`).Scan(&mia, &team); err != nil {
		t.Fatal(err)
	}
	now := protocol.InstantOf(time.Now())
	execute(t, to, `UPDATE app_user SET role = 'USER' WHERE username = 'owner'`) // only a Community Admin until the link is used
	link := persistence.NewClaim{User: mia, By: owner, Community: team, Token: "token", At: now, Expires: now + 1_000_000}
	if err := to.DB.StoreClaim(t.Context(), link); err != nil {
		t.Fatal(err)
	}
	person := persistence.NewUser{ID: protocol.UserID{2}, Username: "mia", PasswordHash: "hash", InviteCode: "token", At: now, MemberRole: protocol.Role{Name: "Member"}}
	if _, err := to.DB.RegisterUser(t.Context(), pgtest.TakeLease(t, to.DB, "instance", "instance"), person); err != nil {
		t.Fatal(err)
	}
	execute(t, to, `UPDATE app_user SET role = 'OWNER' WHERE username = 'owner'`)

	run(t, to, &export{records: append(records,
		importer.Channel{Key: "secret", Community: "c", Name: "secret", Private: true},
		importer.ChannelMember{Channel: "secret", User: "u1"}, importer.ChannelMember{Channel: "secret", User: "u2"},
		importer.Conversation{Key: "d", Members: []importer.Key{"u1", "u2"}},
		importer.Community{Key: "other", Name: "Other"}, importer.Member{Community: "other", User: "u1"},
	)})
	for sql, want := range map[string][]string{
		`SELECT u.username FROM channel_membership m JOIN app_user u ON u.id = m.user_id ORDER BY 1`:                                           {"ben-imported", "owner"},
		`SELECT u.username FROM direct_message_group_member m JOIN app_user u ON u.id = m.user_id`:                                             {"ben-imported"},
		`SELECT id::text FROM direct_message_group WHERE pair_low IS NOT NULL`:                                                                 nil,
		`SELECT c.name FROM membership m JOIN community c ON c.id = m.community_id JOIN app_user u ON u.id = m.user_id AND u.username = 'mia'`: {"Team"},
	} {
		if got := list(t, to.DB, sql); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", sql, got, want)
		}
	}
}

// TestMembershipAfterClaim: somebody has claimed a placeholder with an account. This account becomes a member of what is imported later.
func TestMembershipAfterClaim(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	records := []importer.Record{importer.User{Key: "u", Username: "mia"}}
	run(t, to, &export{records: records})
	if _, err := to.DB.Pool().Exec(t.Context(), `
		WITH account AS (INSERT INTO app_user (id, username, password_hash) VALUES (gen_random_uuid(), 'mia', '') RETURNING id)
		INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT 'claimed placeholder', p.id, 0, a.id::text FROM app_user p, account a WHERE p.placeholder`); err != nil {
		t.Fatal(err)
	}
	run(t, to, &export{records: append(records,
		importer.Community{Key: "c", Name: "Team"}, importer.Member{Community: "c", User: "u"},
		importer.Channel{Key: "secret", Community: "c", Name: "secret", Private: true}, importer.ChannelMember{Channel: "secret", User: "u"})})
	for _, table := range []string{"membership", "role_assignment", "channel_membership"} {
		got := list(t, to.DB, `SELECT u.username FROM `+table+` m JOIN app_user u ON u.id = m.user_id ORDER BY 1`)
		if want := []string{"mia", "owner"}; !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", table, got, want)
		}
	}
}

// A conversation between two placeholders that one account has claimed becomes a conversation of this account with itself.
func TestConversationOfOneAccount(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	records := []importer.Record{importer.User{Key: "work", Username: "mia"}, importer.User{Key: "home", Username: "mia2"}}
	run(t, to, &export{records: records})
	if _, err := to.DB.Pool().Exec(t.Context(), `
		WITH account AS (INSERT INTO app_user (id, username, password_hash) VALUES (gen_random_uuid(), 'mia', '') RETURNING id)
		INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT 'claimed placeholder', p.id, 0, a.id::text FROM app_user p, account a WHERE p.placeholder`); err != nil {
		t.Fatal(err)
	}
	run(t, to, &export{records: append(records, importer.Conversation{Key: "d", Members: []importer.Key{"work", "home"}})})
	got := list(t, to.DB, `SELECT u.username FROM direct_message_group_member m JOIN app_user u ON u.id = m.user_id`)
	if !slices.Equal(got, []string{"mia"}) {
		t.Errorf("members: %q", got)
	}
}

// TestManyMentions: everything behind the last possible mention stays visible as text.
func TestManyMentions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	text := []importer.Span{{Text: "to "}}
	for range protocol.MaxSpans {
		text = append(text, importer.Span{User: "u", Text: "@mia"}, importer.Span{Text: " and "})
	}
	run(t, to, &export{records: []importer.Record{
		importer.User{Key: "u", Username: "mia"}, importer.Community{Key: "c", Name: "Team"}, importer.Channel{Key: "general", Community: "c", Name: "general"},
		importer.Message{Key: "m", Channel: "general", Author: "u", SentAt: at(2), Text: append(text, importer.Span{Text: "the end"})},
	}})
	got := list(t, to.DB, `SELECT s->>'type' FROM message m, json_array_elements(m.spans) s WHERE s->>'text' LIKE '%the end'`)
	if !slices.Equal(got, []string{protocol.SpanPlaintext}) {
		t.Errorf("the end of the text is in spans of the types %q", got)
	}
}
