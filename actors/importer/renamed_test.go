package importer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/actors/importer/mattermost"
	"github.com/rookery-chat/rookery/actors/importer/slack"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// club is a Mattermost export in which each user leaves another trace: mia posts, noa only replies, ole only receives a
// direct message, and pia only reacts.
const club = `{"type":"team","team":{"name":"club","display_name":"Club"}}
{"type":"channel","channel":{"team":"club","name":"town-square","display_name":"Square","type":"O"}}
{"type":"channel","channel":{"team":"club","name":"roses","display_name":"Roses","type":"P"}}
{"type":"user","user":{"username":"kim","teams":[{"name":"club","channels":[{"name":"roses"}]}]}}
{"type":"user","user":{"username":"mia","teams":[{"name":"club","channels":[{"name":"roses"}]}]}}
{"type":"user","user":{"username":"noa","teams":[{"name":"club"}]}}
{"type":"user","user":{"username":"ole","teams":[{"name":"club"}]}}
{"type":"user","user":{"username":"pia","teams":[{"name":"club"}]}}
{"type":"post","post":{"team":"club","channel":"town-square","user":"kim","message":"welcome","create_at":1600000001000}}
{"type":"post","post":{"team":"club","channel":"town-square","user":"mia","message":"hello","create_at":1600000002000,"reactions":[{"user":"pia","emoji_name":"tada"}],"replies":[{"user":"noa","message":"reply","create_at":1600000003000}]}}
{"type":"post","post":{"team":"club","channel":"roses","user":"mia","message":"prune","create_at":1600000004000}}
{"type":"direct_post","direct_post":{"channel_members":["mia","ole"],"user":"mia","message":"psst","create_at":1600000005000}}
`

const (
	laterPost = `{"type":"post","post":{"team":"club","channel":"roses","user":"mia","message":"later","create_at":1600000009000}}` + "\n"

	// contents describes the users, places, messages and reactions.
	contents = `
		SELECT concat_ws(' ', c.name, u.username, m.search_text) FROM message m
			LEFT JOIN channel c ON c.id = m.channel_id LEFT JOIN app_user u ON u.id = m.author_id
		UNION ALL SELECT concat_ws(' ', (SELECT count(*) FROM app_user), 'users', (SELECT count(*) FROM community), 'communities',
			(SELECT count(*) FROM channel), 'channels', (SELECT count(*) FROM direct_message_group), 'DMs',
			(SELECT count(*) FROM message_reaction), 'reactions') ORDER BY 1`
)

func importMattermost(t *testing.T, to importer.Target, lines string) string {
	t.Helper()
	s, err := mattermost.Open(t.Context(), mattermost.Config{Path: archivetest.Files{"x.jsonl": lines}.Folder(t, "x")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	return run(t, to, s)
}

func renamed(lines string, oldAndNew ...string) string {
	quoted := make([]string, len(oldAndNew))
	for i, name := range oldAndNew {
		quoted[i] = fmt.Sprintf("%q", name)
	}
	return strings.NewReplacer(quoted...).Replace(lines)
}

func execute(t *testing.T, to importer.Target, sql string) {
	t.Helper()
	if _, err := to.DB.Pool().Exec(t.Context(), sql); err != nil {
		t.Fatal(err)
	}
}

// TestRenamedInMattermost: whatever was renamed, a repeated import adds only what is new, and restores nothing.
func TestRenamedInMattermost(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	importMattermost(t, to, club)
	execute(t, to, `DELETE FROM message WHERE search_text = 'prune'`)
	want := slices.Sorted(slices.Values(append(list(t, to.DB, contents), "Roses mia-imported later")))
	for _, names := range [][]string{
		{"mia", "mia.b"},
		{"mia", "mia.b", "noa", "noa.b", "ole", "ole.b", "pia", "pia.b"},
		{"mia", "kim", "kim", "mia"},
		{"roses", "flowers"},
		{"club", "society", "roses", "flowers", "mia", "mia.c"},
	} {
		report := importMattermost(t, to, renamed(club+laterPost, names...))
		if got := slices.Sorted(slices.Values(list(t, to.DB, contents))); !slices.Equal(got, want) || !strings.Contains(report, "it was renamed") {
			t.Fatalf("after the renames %q:\ngot  %q\nwant %q\n%s", names, got, want, report)
		}
	}
}

// TestReusedUsername: who takes the former name of a renamed user is another user.
func TestReusedUsername(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	importMattermost(t, to, club)
	for range 2 {
		importMattermost(t, to, renamed(club, "mia", "mia.b")+`{"type":"user","user":{"username":"mia"}}`+"\n"+laterPost)
		got := list(t, to.DB, `SELECT count(*)::text FROM message GROUP BY author_id ORDER BY 1`)
		if !slices.Equal(got, []string{"1", "1", "1", "3"}) {
			t.Errorf("messages by author: %q", got)
		}
	}
}

// TestRenamedAfterClaim: the name of a claimed placeholder stays as long as the account. Without it, notices show the name.
func TestRenamedAfterClaim(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	importMattermost(t, to, club)
	execute(t, to, `INSERT INTO app_user (id, username, password_hash) VALUES (gen_random_uuid(), 'account', '')`)
	execute(t, to, `INSERT INTO import_row (kind, id, run_id, foreign_id) SELECT 'claimed placeholder', p.id, 0, a.id::text
		FROM app_user p, app_user a WHERE p.username = 'noa-imported' AND a.username = 'account'`)
	execute(t, to, `DELETE FROM app_user WHERE username = 'noa-imported'`)
	const messages = `SELECT search_text FROM message ORDER BY 1`
	want := list(t, to.DB, messages)
	importMattermost(t, to, renamed(club, "noa", "noa.b"))
	if got := list(t, to.DB, messages); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	execute(t, to, `DELETE FROM app_user WHERE username = 'account'`)
	if got := list(t, to.DB, `SELECT kind FROM import_row WHERE foreign_id LIKE '%noa%'`); len(got) > 0 {
		t.Errorf("the name has outlived the account in %q", got)
	}
	importMattermost(t, to, renamed(club, "noa", "noa.b")+
		`{"type":"post","post":{"team":"club","channel":"roses","user":"noa.b","type":"system_join_channel","props":{"username":"noa"},"create_at":1}}`)
	if got := list(t, to.DB, messages); !slices.Equal(got, want) {
		t.Errorf("without the stored name: got %q, want %q", got, want)
	}
}

func TestRenamedSlackWorkspace(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	for _, name := range []string{"north", "arctic"} {
		s, err := slack.Open(t.Context(), slack.Config{Path: archivetest.Files{
			"org_users.json":                        `[{"id":"U1","name":"mia","enterprise_user":{"enterprise_id":"E1"}}]`,
			"teams/" + name + "/channels.json":      `[{"id":"C1","name":"` + name + `","is_general":true,"members":["U1"]}]`,
			"teams/" + name + "/C1/2020-09-13.json": `[{"user":"U1","text":"hello","ts":"1600000000.000100"}]`,
		}.Folder(t, "x")})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		run(t, to, s)
		want := []string{"3 users 1 communities 1 channels 0 DMs 0 reactions", "north mia-imported hello"}
		if got := list(t, to.DB, contents); !slices.Equal(got, want) {
			t.Errorf("as %s: %q", name, got)
		}
	}
}

func TestIgnoredSlackName(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	for _, c := range []struct{ folder, name, want string }{
		{"", "Garden", ""},
		{"", "Garden", ""},
		{"", "", ""},
		{"", "Park", `the given name has no effect: the workspace is already here as "Garden"`},
		{"teams/north/", "Park", "the given name has no effect: the workspaces of an organization"},
	} {
		s, err := slack.Open(t.Context(), slack.Config{Name: c.name, Path: archivetest.Files{
			"users.json": `[{"id":"U1","name":"mia","team_id":"T1"}]`, c.folder + "channels.json": `[{"id":"C1","name":"roses"}]`,
		}.Folder(t, "x")})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if report := run(t, to, s); !strings.Contains(report, c.want) || strings.Contains(report, "the given name") != (c.want != "") {
			t.Errorf("with the name %q, want %q:\n%s", c.name, c.want, report)
		}
	}
}
