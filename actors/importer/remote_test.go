package importer_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	discordimport "github.com/rookery-chat/rookery/actors/importer/discord"
	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/actors/importer/sources"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

var withHistory = protocol.DiscordSource{History: true}

func startDiscord(t *testing.T) *fake.Server {
	s := fake.Start(fake.Sample())
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

func readerOf(s *fake.Server) discordimport.Reader {
	return discordimport.Reader{Site: discord.Site{Web: s.URL, CDN: s.FileURL, Media: s.FileURL}}
}

func openGuild(t *testing.T, s *fake.Server, source protocol.DiscordSource) importer.Source {
	t.Helper()
	g, err := readerOf(s).Open(t.Context(), source, fake.Token)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func wantLines(t *testing.T, report string, lines ...string) {
	t.Helper()
	for _, line := range lines {
		if !strings.Contains(report, line) {
			t.Errorf("the report lacks %q:\n%s", line, report)
		}
	}
}

const (
	selectMembers = `SELECT concat_ws(' ', u.display_name, m.nickname, (SELECT string_agg(r.name, ' ' ORDER BY r.position) FROM role_assignment a
		JOIN role r ON r.id = a.role_id WHERE a.user_id = u.id AND r.name <> 'Member')) FROM membership m JOIN app_user u ON u.id = m.user_id ORDER BY 1`
	selectChannels = `SELECT concat_ws(' ', name, nullif(slowmode_seconds + user_limit, 0), forum #>> '{tags,0,name}', CASE WHEN permissions_synced THEN 'synced' END,
		CASE WHEN private_by_override THEN 'hidden' WHEN is_private THEN 'private' END) FROM channel ORDER BY position`
	selectBanned   = `SELECT r.foreign_id FROM community_ban b JOIN import_row r ON r.kind = 'app_user' AND r.id = b.user_id`
	sampleMessages = "272"
)

var sampleChannels = []string{"drop-box 30 hidden", "help Tomatoes", "general synced", "staff hidden", "Porch 5", "Surprise private"}

func TestGuildOverRoughConnection(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	s.Edit(func() { s.IsRough = true })
	report := run(t, to, openGuild(t, s, withHistory))
	t.Log(report)
	wantLines(t, report, "Read Message History: 1 (#drop-box)", "(:badge:)", "word lists: 1 (Spam)",
		"s n a i l", "it is a bot", "(pia)", "only its name is imported: 1", "can't be read: left out: 1")
	for sql, want := range map[string][]string{
		selectMembers:  {"Leo", "Mia.k Queen Bee Staff", "Olga Community Admin", "Tom Muted"},
		selectChannels: sampleChannels,
		selectBanned:   {fake.Spammer.String()},
		`SELECT count(*)::text FROM message WHERE position_at IS NULL`:                                                                     {sampleMessages},
		`SELECT display_name FROM app_user u JOIN community_timeout t ON t.user_id = u.id JOIN community_voice_mute v ON v.user_id = u.id`: {"Tom"},
		`SELECT name FROM custom_emoji UNION ALL SELECT name FROM sound UNION ALL SELECT settings ->> 'words' FROM automod_rule`:           {"sprout", "Rain", `["slug*"]`},
		`SELECT filename FROM file WHERE message_id IS NOT NULL AND size > 0 ORDER BY lower(filename)`:                                     {"bed.png", "picture.png", "plan ä.txt", "Wave.png"},
		`SELECT size || description FROM file WHERE filename LIKE 'plan%'`:                                                                 {"11Alt text"},
		`SELECT v.answers::text FROM poll_vote v JOIN poll p USING (message_id) WHERE p.ended_at IS NOT NULL ORDER BY 1`:                   {"1", "3"},
		`SELECT count(*)::text FROM message_reaction r JOIN message m ON m.id = r.message_id AND m.pinned AND m.reply_count = 1`:           {"3"},
		`SELECT search_text FROM message WHERE reply_to_id IS NOT NULL OR search_text ~ 'frost|odd' ORDER BY seq`:                          {"not me", "frost tonight", "odd fields"},
		`SELECT search_text FROM message WHERE concat(spans, extra) ~ 'staff'`:                                                             {},
		`SELECT concat_ws(' ', s.name, s.keywords, f.resource_type, f.size > 0)
			FROM sticker s JOIN file f ON f.id = s.file_id`: {"Wave hi STICKER t"},
		`SELECT concat_ws(' ', extra #>> '{thread,name}', reply_count, extra #>> '{thread,locked}', extra #>> '{thread,emptied}') FROM message m
			JOIN channel c ON c.forum #>> '{tags,0,id}' = m.extra #>> '{thread,tagIds,0}' ORDER BY seq`: {
			"Question 0 1 true", "Question 1 1", "Question 2 1", "Question 3 1", "Question 4 1 true",
		},
	} {
		wantRows(t, to, sql, want...)
	}
}

func TestGuildAgain(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	run(t, to, openGuild(t, s, withHistory))
	execute(t, to, `UPDATE channel SET slowmode_seconds = 7 WHERE name = 'drop-box'; DELETE FROM role_assignment a USING role r WHERE r.id = a.role_id AND r.name = 'Muted'`)
	if err := to.DB.EraseDiscordUser(t.Context(), fake.Stranger.String(), 1); err != nil {
		t.Fatal(err)
	}
	s.Edit(func() {
		general := s.Channel("general")
		general.Overwrites, general.Messages[2].Reactions = s.Channel("staff").Overwrites, map[string][]fake.ID{"🌱": {fake.Mia}}
		general.Messages = append(general.Messages,
			&fake.Message{ID: fake.IDAt(5000), Author: fake.Mia, Content: "fresh"}, &fake.Message{ID: fake.IDAt(5001), Author: fake.Stranger, Content: "fresh too"})
		s.Channels = append(s.Channels, &fake.Channel{ID: fake.IDAt(1008), Name: "Late", Type: fake.PublicThread, Parent: general.ID, Filler: 1})
		s.Member(fake.Mia).Roles, s.Member(fake.Tom).Roles = nil, []fake.ID{fake.MutedRole, fake.StaffRole}
		s.Members, s.Banned = slices.Delete(s.Members, 2, 3), []fake.ID{fake.Leo}
		s.OnRequest = func(r *http.Request) {
			if strings.HasPrefix(r.URL.Path, "/a") && r.Header.Get("Authorization") == "" || strings.Contains(r.URL.Path, "/reactions/") {
				t.Errorf("read again: %s", r.URL)
			}
		}
	})
	runAccepting(t, to, s)
	wantRows(t, to, selectMembers, "Mia.k Queen Bee", "Olga Community Admin", "Tom Staff")
	wantRows(t, to, selectBanned, fake.Leo.String())
	wantRows(t, to, selectChannels+" LIMIT 3", "drop-box 7 hidden", "help Tomatoes", "general hidden")
	wantRows(t, to, `SELECT search_text FROM message WHERE search_text LIKE 'fresh%'`, "fresh")
	wantRows(t, to, `SELECT (extra #>> '{thread,name}') || reply_count FROM message WHERE search_text LIKE 'odd%'`, "Late1")

	s.Edit(func() { s.OnRequest = nil })
	run(t, to, openGuild(t, s, protocol.DiscordSource{History: true, Reread: true}))
	wantRows(t, to, `SELECT count(*)::text FROM message_reaction WHERE emoji = '🌱' UNION ALL SELECT (count(*) - 2)::text FROM message`, "1", sampleMessages)
}

func TestGuildContinues(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	firstPages := 0
	for _, stopAt := range []string{"/polls/", "/" + fake.IDAt(2020).String() + "/messages", "/bed.png", "/reactions/", "never"} {
		ctx, stop := context.WithCancel(t.Context())
		s.Edit(func() {
			s.OnRequest = func(r *http.Request) {
				if strings.Contains(r.URL.Path, stopAt) {
					stop()
				} else if strings.HasSuffix(r.URL.String(), fake.IDAt(101).String()+"/messages?limit=100&after=0") {
					firstPages++
				}
			}
		})
		job, err := importer.NewJob(ctx, openGuild(t, s, withHistory), importer.Options{})
		if err == nil {
			_, err = importer.Copy(ctx, to, job, importer.Options{})
		}
		if stop(); (err == nil) != (stopAt == "never") {
			t.Fatalf("stopped at %s: %v", stopAt, err)
		}
	}
	wantRows(t, to, `SELECT count(*)::text FROM message UNION ALL SELECT filename FROM file WHERE size = 0`, sampleMessages, "deleted.txt")
	wantRows(t, to, `SELECT count(*)::text FROM message_reaction`, "3")
	if firstPages != 1 {
		t.Errorf("the first page was read %d times", firstPages)
	}
}

func TestGuildCompletesExport(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	file := func(id fake.ID, channel string, message fake.ID, content string) string {
		return fmt.Sprintf(`{"guild": {"id": "%s", "name": "Garden Club"}, "channel": {"id": "%s", %s}, "messages": [{"id": "%s", "type": "Default", "content": %q,
			"author": {"id": "%s", "name": "Leo", "roles": [{"id": "%s", "name": "Staff"}]}}]}`, s.ID, id, channel, message, content, fake.Leo, fake.StaffRole)
	}
	runDiscord(t, to, archivetest.Files{
		"general.json": file(fake.IDAt(101), `"type": "GuildTextChat", "name": "general"`, fake.IDAt(1008), "Odd fields"),
		"post.json":    file(fake.IDAt(2000), `"type": "11", "name": "Question 0", "category": "help", "categoryId": "`+fake.IDAt(105).String()+`"`, fake.IDAt(2000), "Why?"),
	})
	run(t, to, openGuild(t, s, withHistory))
	wantRows(t, to, selectChannels, sampleChannels...)
	wantRows(t, to, selectMembers+" LIMIT 2", "Leo", "Mia.k Queen Bee Staff")
	wantRows(t, to, `SELECT count(*) || ' ' || count(extra #> '{thread,tagIds}') FROM message`, sampleMessages+" 5")
}

// TestExportGivesNoPermissions has an export in which everyone is staff, before and after the bot's import.
func TestExportGivesNoPermissions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTargetWithOwner(t), startDiscord(t)
	exportBy := func(users ...fake.ID) archivetest.Files {
		var messages []string
		for _, u := range users {
			messages = append(messages, fmt.Sprintf(`{"id": "%s", "content": "Hi", "author": {"id": "%s", "name": "x", "roles": [{"id": "%s", "name": "Staff"}]}}`, u, u, fake.StaffRole))
		}
		return archivetest.Files{"a.json": strings.Replace(discordFile(`"id": "5", "name": "old"`, messages...), `"1"`, `"`+s.ID.String()+`"`, 1)}
	}
	runDiscord(t, to, exportBy(fake.Mia, fake.Stranger))
	execute(t, to, `UPDATE app_user SET placeholder = false`) // as by claim links
	run(t, to, openGuild(t, s, protocol.DiscordSource{}))
	runDiscord(t, to, exportBy(fake.Leo))
	wantRows(t, to, `SELECT a.user_id::text FROM role_assignment a JOIN role r ON r.id = a.role_id WHERE r.name = 'Staff'`)

	userOf := func(id fake.ID) protocol.UserID { return importer.IDs("discord").User(importer.Key(id.String())) }
	owner, _ := protocol.ParseID[protocol.UserID](list(t, to.DB, `SELECT id::text FROM app_user WHERE role = 'OWNER'`)[0])
	for link, want := range map[persistence.NewClaim]error{
		{User: userOf(fake.Leo), By: owner}: nil, {User: userOf(fake.Tom), By: owner}: protocol.ErrDiscordLoginNeeded,
		{User: userOf(fake.Leo), By: userOf(fake.Mia)}: protocol.ErrDiscordLoginNeeded,
	} {
		if link.At, link.Expires = 1, 2; !errors.Is(to.DB.StoreClaim(t.Context(), link), want) {
			t.Errorf("%+v: want %v", link, want)
		}
	}
}

func TestGuildReportsLockedOutRoles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := startDiscord(t)
	s.Edit(func() {
		s.Channel("help").Overwrites = slices.Concat(s.Channel("staff").Overwrites,
			[]fake.Overwrite{{ID: fake.MutedRole, Deny: fake.History}})
	})
	report, err := dryRun(t, importer.Target{}, openGuild(t, s, withHistory))
	if err != nil {
		t.Fatal(err)
	}
	wantLines(t, report, "#help is hidden from these roles", "does no harm: 1 (@Staff)")
}

func TestAbandonedGuild(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	s.Edit(func() {
		s.OnRequest = func(r *http.Request) {
			s.LacksContentIntent = s.LacksContentIntent || strings.Contains(r.URL.Path, "/polls/")
		}
	})
	job, _ := importer.NewJob(t.Context(), openGuild(t, s, withHistory), importer.Options{})
	if _, err := importer.Copy(t.Context(), to, job, importer.Options{}); !errors.Is(err, protocol.ErrDiscordContent) {
		t.Fatalf("without the intent: %v", err)
	}
	pgtest.Eventually(t, "an empty spool", func() bool {
		_, err := importdb.SweepTasks(t.Context(), to.DB, to.Blobs, slog.Default(), protocol.InstantOf(time.Now().AddDate(0, 1, 0)))
		return err == nil && len(list(t, to.DB, `SELECT '' FROM import_message`)) == 0
	})
	s.Edit(func() { s.OnRequest, s.LacksContentIntent = nil, false })
	run(t, to, openGuild(t, s, withHistory))
	wantRows(t, to, `SELECT count(*)::text FROM message`, sampleMessages)
}

func TestGuildSilentLosses(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	s.Edit(func() { s.LacksContentIntent, s.LacksMembersIntent, s.Roles[3].Permissions = true, true, 0 })
	for token, want := range map[string]error{
		"Bot " + fake.Token + "\r\n": protocol.ErrDiscordContent, "token.of.user": protocol.ErrDiscordToken, "Bearer " + fake.Token: protocol.ErrDiscordToken,
	} {
		if _, err := readerOf(s).Open(t.Context(), withHistory, token); !errors.Is(err, want) {
			t.Errorf("%q: %v, want %v", token, err, want)
		}
	}
	s.Edit(func() { s.LacksContentIntent = false })
	wantLines(t, run(t, to, openGuild(t, s, withHistory)),
		"Warning: channels of Garden Club", "turn on Server Members Intent", "Warning: messages of #drop-box", "Warning: bans")
	s.Edit(func() {
		s.LacksMembersIntent, s.Roles[3].Permissions = false, fake.Administrator
		for i := range 1000 {
			s.Members = append(s.Members, &fake.Member{ID: fake.IDAt(9000 + i), Name: fmt.Sprint("user", i)})
		}
	})
	run(t, to, openGuild(t, s, withHistory))
	wantRows(t, to, `SELECT count(*)::text FROM message UNION ALL SELECT count(*)::text FROM membership`, sampleMessages, "1004")
}

func TestTemplate(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	source, _, err := readerOf(s).Resolve(t.Context(), protocol.CreateDiscordImport{Template: "https://discord.new/" + fake.TemplateCode})
	if err != nil {
		t.Fatal(err)
	}
	run(t, to, openGuild(t, s, source))
	content, _ := json.MarshalIndent(s.Template(), "", " ")
	folder := archivetest.Files{"template.json": "\ufeff" + string(content)}.Folder(t, "saved")
	file, err := sources.Open(t.Context(), "discord", filepath.Join(folder, "template.json"), sources.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run(t, to, file)
	wantRows(t, to, selectChannels, sampleChannels[:5]...)
	wantRows(t, to, `SELECT name FROM role WHERE kind IS NULL ORDER BY position`, "Mover", "Staff", "Muted")
}
