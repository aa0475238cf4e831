package servertest

import (
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestImportDiscord imports an export beside a running server, whose owner then finds the messages.
func TestImportDiscord(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	settings := []string{"--data", t.TempDir(), "--database-url", pgtest.URL(t)}
	n := startNode(t, settings...)
	n.data = settings[1]
	setup, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	args := append([]string{"import", "discord", "testdata/discord"}, settings...)
	totals := readTotals(t, runCommand(t, args...))
	for kind, want := range map[string]importTotals{
		"users": {2, 2, 0, 0, 0}, "channels": {1, 1, 0, 0, 0}, "messages": {3, 3, 0, 0, 0}, "files": {1, 1, 0, 0, 0}, "pins": {1, 1, 0, 0, 0}, "reactions": {1, 1, 0, 0, 0},
	} {
		if totals[kind] != want {
			t.Errorf("%s: got %+v, want %+v", kind, totals[kind], want)
		}
	}

	owner := n.api().WithToken(setup.Token)
	var communities, channels []struct{ ID, Name string }
	if err := owner.Call(within(t), "GET", "/api/community/mine", nil, &communities); err != nil {
		t.Fatal(err)
	}
	var garden string
	for _, c := range communities {
		if c.Name != "Garden club" {
			continue
		}
		garden = c.ID
		if err := owner.Call(within(t), "GET", "/api/channels/community/"+c.ID, nil, &channels); err != nil {
			t.Fatal(err)
		}
	}
	if len(channels) != 1 || channels[0].Name != "general" {
		t.Fatalf("communities %v, channels %v", communities, channels)
	}
	var page struct {
		Messages []struct {
			SentAt      string
			Pinned      bool
			ReplyTo     *struct{ ID string }
			ReplyCount  int
			Spans       []struct{ Text string }
			Reactions   []struct{ Emoji string }
			Attachments []struct{ ID, Filename string }
		}
	}
	if err := owner.Call(within(t), "GET", "/api/messages/channel/"+channels[0].ID, nil, &page); err != nil {
		t.Fatal(err)
	}
	if len(page.Messages) != 2 || page.Messages[0].Spans[0].Text != "I do." || page.Messages[0].ReplyTo == nil {
		t.Fatalf("messages: %+v", page.Messages)
	}
	first := page.Messages[1]
	if first.SentAt != "2024-01-25T08:52:34.921Z" || !first.Pinned || first.ReplyCount != 1 || len(first.Reactions) != 1 || len(first.Spans) != 4 /* with the name of its thread */ || len(first.Attachments) != 1 {
		t.Fatalf("first message: %+v", first)
	}
	if res := fetch(t, "GET", n.url()+"/api/file/"+first.Attachments[0].ID, setup.Token); res.body != "water the beans" {
		t.Errorf("attachment: %d %q", res.StatusCode, res.body)
	}
	args[2] = zipFolder(t, "testdata", "discord")
	for kind, c := range readTotals(t, runCommand(t, args...)) {
		if c.imported != 0 {
			t.Errorf("a zip file of the same export has added %s: %+v", kind, c)
		}
	}

	// The community's actor is running by now, and must learn what a newer export adds.
	args[2] = archivetest.Files{"seeds.json": `{"guild": {"id": "1200000000000000000", "name": "Garden club"},
		"channel": {"id": "1300000000000000001", "type": "GuildTextChat", "categoryId": "1300000000000000002", "category": "Shed", "name": "seeds", "topic": "Swap them"},
		"messages": [{"id": "1300000000000000003", "type": "Default", "content": "Hello", "author": {"id": "1300000000000000004", "name": "cleo",
			"nickname": "Queen Bee", "roles": [{"id": "1300000000000000005", "name": "Beekeepers", "color": "#F1C40F", "position": 3}]}}]}`}.Folder(t, "newer")
	runCommand(t, args...)
	for path, want := range map[string]string{
		"/api/channels/community/" + garden: `"topic":"Swap them"`, "/api/categories/community/" + garden: `"name":"Shed"`,
		"/api/roles/community/" + garden: `"color":"#f1c40f"`, "/api/membership/community/" + garden + "/nicknames": `"nickname":"Queen Bee"`,
	} {
		if res := fetch(t, "GET", n.url()+path, setup.Token); !strings.Contains(res.body, want) {
			t.Errorf("%s lacks %s: %s", path, want, res.body)
		}
	}

	// A bot finds everything under the IDs that it has stored on Discord.
	bot, token := createBot(t, owner, unique("bot"))
	addBot(t, owner, garden, bot, "READ_COMMUNITY")
	if err := owner.Call(within(t), "GET", "/api/channels/community/"+garden, nil, &channels); err != nil {
		t.Fatal(err)
	}
	for _, c := range channels { // they are private after the import
		if err := owner.Call(within(t), "POST", "/api/channel-membership", map[string]any{"channelId": c.ID, "userId": bot}, nil); err != nil {
			t.Fatal(err)
		}
	}
	const guild = "/guilds/1200000000000000000"
	g := &managedGuild{t: t, url: n.url(), tokens: map[string]string{"bot": "Bot " + token}}
	g.run([]manageStep{
		{"bot", "GET " + guild, "", `200; name=Garden club; roles.#(name=="Beekeepers").id=1300000000000000005`},
		{"bot", "GET /channels/1300000000000000001", "", "200; name=seeds; parent_id=1300000000000000002"},
		{"bot", "GET " + guild + "/members/1300000000000000004", "", `200; nick=Queen Bee; roles=["1300000000000000005"]`},
		{"bot", "GET /channels/1200000000000000100/messages", "", "200; 1.author.id=1100000000000000001; 1.mentions.0.id=1100000000000000002"},
	}...)
}

// zipFolder packs a folder with its name, as the programs of most systems do, and returns the path of the zip file.
func zipFolder(t *testing.T, parent, name string) string {
	t.Helper()
	files, from := archivetest.Files{}, os.DirFS(parent)
	err := fs.WalkDir(from, name, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(from, path)
		files[path] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files.Zip(t, name+".zip")
}
