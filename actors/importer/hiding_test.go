package importer_test

import (
	"fmt"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/actors/importer/semaphore"
	"github.com/rookery-chat/rookery/actors/importer/semaphore/semaphoretest"
	"github.com/rookery-chat/rookery/actors/importer/sources"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// hidingOrigin imports a server whose channel "general" is public, or is hidden and has the message "fresh".
type hidingOrigin func(to importer.Target, isHidden bool)

func importExport(t *testing.T, to importer.Target, platform string, options sources.Options, files archivetest.Files) {
	t.Helper()
	from, err := sources.Open(t.Context(), platform, files.Folder(t, "export"), options)
	if err != nil {
		t.Fatal(err)
	}
	defer from.Close()
	run(t, to, from)
}

func hidingSlack(t *testing.T) hidingOrigin {
	return func(to importer.Target, isHidden bool) {
		const general = `[{"id":"C1","name":"general","members":["U1"]}]`
		files := archivetest.Files{
			"users.json":    `[{"id":"U1","name":"kim","team_id":"T1"},{"id":"U2","name":"leo","team_id":"T1"}]`,
			"channels.json": general, "general/2020-09-13.json": `[{"user":"U1","text":"hello","ts":"1600000000.000100"}]`,
		}
		if isHidden {
			files = files.With(archivetest.Files{
				"channels.json": `[]`, "groups.json": general,
				"general/2020-09-14.json": `[{"user":"U1","text":"fresh","ts":"1600090000.000100"}]`,
			})
		}
		importExport(t, to, "slack", sources.Options{}, files)
	}
}

func hidingMattermost(t *testing.T) hidingOrigin {
	const lines = `{"type":"team","team":{"name":"club","display_name":"Club"}}
{"type":"channel","channel":{"team":"club","name":"general","display_name":"general","type":"%s"}}
{"type":"user","user":{"username":"kim","teams":[{"name":"club","channels":[{"name":"general"}]}]}}
{"type":"user","user":{"username":"leo","teams":[{"name":"club"}]}}
{"type":"post","post":{"team":"club","channel":"general","user":"kim","message":"hello","create_at":1600000001000}}
`
	const fresh = `{"type":"post","post":{"team":"club","channel":"general","user":"kim","message":"fresh","create_at":1600000002000}}
`
	return func(to importer.Target, isHidden bool) {
		if isHidden {
			importMattermost(t, to, fmt.Sprintf(lines, "P")+fresh)
		} else {
			importMattermost(t, to, fmt.Sprintf(lines, "O"))
		}
	}
}

func hidingDiscord(accepts bool) func(*testing.T) hidingOrigin {
	return func(t *testing.T) hidingOrigin {
		s := startDiscord(t)
		return func(to importer.Target, isHidden bool) {
			s.Edit(func() {
				if general := s.Channel("general"); isHidden && general.Messages[len(general.Messages)-1].Content != "fresh" {
					general.Overwrites = s.Channel("staff").Overwrites
					say(general, 5000)
				}
			})
			if accepts {
				runAccepting(t, to, s)
			} else {
				runWith(t, to, s, protocol.ImportConsent{})
			}
		}
	}
}

func hidingSemaphore(hiding string) func(*testing.T) hidingOrigin {
	const fresh = `;
		INSERT INTO "Message" (id, "channelId") SELECT 'fresh', id FROM "Channel" ON CONFLICT DO NOTHING;
		INSERT INTO "MessageSpan" (id, "messageId", position, type, text)
		VALUES ('fresh', 'fresh', 0, 'PLAINTEXT', 'fresh') ON CONFLICT DO NOTHING`
	return func(t *testing.T) hidingOrigin {
		old, err := pgx.Connect(t.Context(), semaphoretest.Database(t, "password"))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = old.PgConn().Conn().Close() })
		script := semaphoretest.Upgrade + `; UPDATE "User" SET username = 'leo' WHERE username = 'anna'`
		return func(to importer.Target, isHidden bool) {
			if isHidden {
				script = hiding + fresh
			}
			if _, err := old.Exec(t.Context(), script); err != nil {
				t.Fatal(err)
			}
			job, closeSource, err := semaphore.Open(t.Context(), semaphore.Config{Database: old.Config()})
			if err != nil {
				t.Fatal(err)
			}
			defer closeSource()
			if _, err := importer.Copy(t.Context(), to, job, importer.Options{}); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// In every source, leo reads a channel that is then hidden from him.
func TestChannelHiddenSinceEarlierImport(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const readByLeo = `SELECT m.search_text FROM app_user u, readable_channels(u.id) AS r JOIN message m ON m.channel_id = r.id
		WHERE lower(coalesce(u.display_name, u.username)) = 'leo' AND m.search_text = 'fresh'`
	for name, c := range map[string]struct {
		start     func(*testing.T) hidingOrigin
		holdsBack bool
	}{
		"Slack":                   {start: hidingSlack},
		"Mattermost":              {start: hidingMattermost},
		"Discord":                 {start: hidingDiscord(true)},
		"Discord without consent": {start: hidingDiscord(false), holdsBack: true},
		"Semaphore":               {start: hidingSemaphore(`UPDATE "Channel" SET "isPrivate" = true`)},
		"Semaphore by an overwrite": {start: hidingSemaphore(`DELETE FROM "ChannelPermissionOverwrite";
			INSERT INTO "ChannelPermissionOverwrite" SELECT id, id, 'EVERYONE', NULL, NULL, '{}', '{READ_CHANNEL}' FROM "Channel"`)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			to, importAs := newTarget(t), c.start(t)
			importAs(to, false)
			importAs(to, true)
			wantRows(t, to, readByLeo)
			if c.holdsBack {
				wantRows(t, to, selectFresh)
				return
			}
			wantRows(t, to, selectFresh, "general TEXT")

			execSQL(t, to, `WITH opened AS ( -- by the operator
					UPDATE channel SET is_private = false, private_by_override = false WHERE name = 'general' RETURNING id
				) DELETE FROM permission_override WHERE channel_id IN (TABLE opened)`)
			importAs(to, true)
			wantRows(t, to, readByLeo, "fresh")
		})
	}
}

// An export of Discord doesn't say who can read a channel, so it hides none that the operator has imported as public.
func TestDiscordExportHidesNothing(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTarget(t)
	files := archivetest.Files{"general.json": fmt.Sprintf(`{"guild": {"id": "%s", "name": "Club"},
		"channel": {"id": "%s", "type": "GuildTextChat", "name": "general"},
		"messages": [{"id": "%s", "type": "Default", "content": "hello", "author": {"id": "%s", "name": "Leo"}}]}`,
		fake.IDAt(1), fake.IDAt(101), fake.IDAt(1008), fake.Leo)}
	importExport(t, to, "discord", sources.Options{Public: true}, files)
	importExport(t, to, "discord", sources.Options{}, files)
	wantRows(t, to, `SELECT name FROM channel WHERE NOT is_private`, "general")
}
