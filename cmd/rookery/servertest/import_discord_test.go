package servertest

import (
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestImportDiscord imports an export beside a running server, whose owner then finds the messages.
func TestImportDiscord(t *testing.T) {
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
	for _, c := range communities {
		if c.Name != "Garden club" {
			continue
		}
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
			ReplyCount  int
			Spans       []struct{ Text string }
			Reactions   []struct{ Emoji string }
			Attachments []struct{ ID, Filename string }
		}
	}
	if err := owner.Call(within(t), "GET", "/api/messages/channel/"+channels[0].ID, nil, &page); err != nil {
		t.Fatal(err)
	}
	if len(page.Messages) != 2 || !strings.HasSuffix(page.Messages[0].Spans[0].Text, "\nI do.") {
		t.Fatalf("messages: %+v", page.Messages)
	}
	first := page.Messages[1]
	if first.SentAt != "2024-01-25T08:52:34.921Z" || !first.Pinned || first.ReplyCount != 1 || len(first.Reactions) != 1 || len(first.Spans) != 3 || len(first.Attachments) != 1 {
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
