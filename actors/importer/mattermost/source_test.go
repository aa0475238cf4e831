package mattermost

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// lines are a small export with everything that messages can have.
const lines = `{"type":"version","version":1,"info":{"generator":"mattermost-server","version":"10.5.0"}}
{"type":"role","role":{"name":"gardener"}}
{"type":"team","team":{"name":"club","display_name":"Garden Club","type":"O","description":"Everything green"}}
{"type":"channel","channel":{"team":"club","name":"plants","display_name":"Plants","type":"O","header":"Green"}}
{"type":"channel","channel":{"team":"club","name":"board","display_name":"Board","type":"P"}}
{"type":"channel","channel":{"team":"club","name":"town-square","display_name":"Town Square","type":"O"}}
{"type":"channel","channel":{"team":"club","name":"attic","display_name":"Attic","type":"O","deleted_at":1700000000000}}
{"type":"user","user":{"username":"ann","email":"ann@example.org","first_name":"Ann","last_name":"Example","roles":"system_admin system_user","profile_image":"profile/ann.png","teams":[{"name":"club","roles":"team_admin team_user","channels":[{"name":"board","roles":"channel_user"},{"name":"plants","roles":"channel_user"}]}]}}
{"type":"user","user":{"username":"ben.e","nickname":"Ben","roles":"system_user","teams":[{"name":"club","roles":"team_user","channels":null}]}}
{"type":"user","user":{"username":"guest","roles":"system_guest","teams":[{"name":"club","roles":"team_guest","channels":[{"name":"board"}]}]}}
{"type":"user","user":{"username":"gone","delete_at":1700000000000,"teams":[{"name":"club"}]}}
{"type":"user","user":{"username":"lonely","teams":null}}
{"type":"bot","bot":{"username":"weather","display_name":"Weather","owner":"ann"}}
{"type":"post","post":{"team":"club","channel":"plants","user":"ann","type":"","message":"Hello @ben.e. See ~board, @all :tada: and mail ben@example.org","props":{},"create_at":1700000001000,"edit_at":1700000060000,"is_pinned":true,"reactions":[{"user":"ben.e","emoji_name":"+1","create_at":1700000002000}],"replies":[{"user":"ben.e","message":"a reply","create_at":1700000003000,"attachments":[{"path":"20231114/leaf.png"}]},{"user":"ann","message":"another in ~board","create_at":1700000003000}],"attachments":null}}
{"type":"post","post":{"team":"club","channel":"plants","user":"ann","type":"system_join_channel","message":"ann joined","create_at":1700000000000}}
{"type":"post","post":{"team":"club","channel":"board","user":"weather","type":"slack_attachment","message":"","props":{"from_bot":"true","attachments":[{"title":"Rain","text":"**Soon**"}]},"create_at":1700000004000}}
{"type":"emoji","emoji":{"name":"our_logo","image":"exported_emoji/1/image"}}
{"type":"direct_channel","direct_channel":{"members":["ben.e","ann"]}}
{"type":"direct_channel","direct_channel":{"participants":[{"username":"ann"},{"username":"ann"}]}}
{"type":"direct_post","direct_post":{"channel_members":["ann","ben.e"],"user":"ann","message":"direct","create_at":1700000005000}}
`

var export = archivetest.Files{"import.jsonl": lines, "data/20231114/leaf.png": "picture", "data/profile/ann.png": "picture"}

func read(t testing.TB, path string) (*Source, *archivetest.Output) {
	t.Helper()
	s, err := Open(t.Context(), Config{Path: path})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	return s, archivetest.Read(t, s)
}

// TestRecords compares everything that the export says with the records.
func TestRecords(t *testing.T) {
	t.Parallel()
	_, out := read(t, export.Zip(t, "x.zip"))
	var got []string
	for _, r := range out.Records {
		switch r := r.(type) {
		case importer.Community:
			got = append(got, fmt.Sprintf("community %s %s", r.Key, r.Name))
		case importer.User:
			got = append(got, fmt.Sprintf("user %s (%s) picture %v", r.Key, r.DisplayName, r.Avatar != nil))
		case importer.Member:
			got = append(got, fmt.Sprintf("member %s %s", r.Community, r.User))
		case importer.Channel:
			got = append(got, fmt.Sprintf("channel %s %s private %v position %d", r.Key, r.Name, r.Private, r.Position))
		case importer.ChannelMember:
			got = append(got, fmt.Sprintf("%s in %s", r.User, r.Channel))
		case importer.Conversation:
			got = append(got, fmt.Sprintf("conversation %v", r.Members))
		case importer.Pin:
			got = append(got, fmt.Sprintf("pin %s", r.Message))
		case importer.Message:
			got = append(got, fmt.Sprintf("%s %s thread %q: %s", r.Channel, r.Author, r.Thread, archivetest.TextOf(r)))
		}
	}
	want := []string{
		"community club Garden Club", "channel club/plants Plants private false position 2", "channel club/board Board private true position 1",
		"channel club/town-square Town Square private false position 0", "channel club/attic Attic private false position 3",
		"user ann (Ann Example) picture true", "ann in club/board", "member club ann", "user ben.e (Ben) picture false", "member club ben.e",
		"user guest (guest) picture false", "guest in club/board", "user gone (gone) picture false", "user lonely (lonely) picture false", "user weather (Weather) picture false",
		`club/plants ann thread "": Hello [user ben.e @Ben]. See [channel club/board #private-channel], ` +
			`[everyone] 🎉 and mail ben@example.org`, "pin club/plants/ann/1700000001000",
		`club/plants ben.e thread "club/plants/ann/1700000001000": a reply`,
		`club/plants ann thread "club/plants/ann/1700000001000": another in [channel club/board #private-channel]`,
		`club/board weather thread "": [bot ][embed Rain () **Soon**]`, "conversation [ben.e ann]", "conversation [ann ann]", "conversation [ann ben.e]", ` ann thread "": direct`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	channels, members := archivetest.Of[importer.Channel](out), archivetest.Of[importer.Member](out)
	if channels[0].Topic != "Green" || channels[0].Archived || !channels[3].Archived || channels[3].ArchivedAt.Unix() != 1700000000 {
		t.Errorf("topics and archived channels: %+v", channels)
	}
	if roles := archivetest.Of[importer.Role](out); len(roles) != 1 || !slices.Equal(members[0].Roles, []importer.Key{roles[0].Key}) || members[1].Roles != nil {
		t.Errorf("only ann is an administrator: %+v %+v", roles, members)
	}
	reasons := []string{"only a notice", "as a guest", "line 2: roles", `"user.email"`, `"user.teams.channels.roles"`, `"bot.owner"`, "an administrator"}
	if len(out.LeftOut) != len(reasons) || slices.ContainsFunc(reasons, func(reason string) bool { return !out.HasLeftOut(reason) }) {
		t.Errorf("%q", out.LeftOut)
	}
}

func TestNothingIsDroppedSilently(t *testing.T) {
	t.Parallel()
	_, out := read(t, export.With(archivetest.Files{"data/stray.png": "x", "second.jsonl": lines, "import.jsonl": lines + `{"type":"playbook","playbook":{"title":"Harvest"}}
{"type":"post","post":{"team":"club","channel":"plants","user":"ann","message":"x","create_at":1,"props":{"card":"More"},"replies":[{"message":"y","create_at":2,"flagged_by":["ann"],"replies":[{}]}]}}`,
	}).Zip(t, "x.zip"))
	for _, want := range [][]string{
		{"line 21", "its type is unknown"}, {"line 21", `"playbook"`}, {`"post.props.card"`}, {`"post.replies.flagged_by"`}, {"nested in a reply"},
		{"data/stray.png", "uses it"}, {"second.jsonl", "uses it"},
	} {
		if !out.HasLeftOut(want...) {
			t.Errorf("%q is missing in %q", want, out.LeftOut)
		}
	}
}

// TestMessageDetails checks what the texts do not show.
func TestMessageDetails(t *testing.T) {
	t.Parallel()
	s, out := read(t, export.Folder(t, "x"))
	messages, conversations := archivetest.Of[importer.Message](out), archivetest.Of[importer.Conversation](out)
	root, first, second := messages[0], messages[1], messages[2]
	if !root.SentAt.Equal(time.UnixMilli(1700000001000)) || !root.EditedAt.Equal(time.UnixMilli(1700000060000)) || first.Order >= second.Order || !first.EditedAt.IsZero() {
		t.Errorf("%+v", messages)
	}
	if want := []importer.Reaction{{Emoji: "👍", User: "ben.e", At: time.UnixMilli(1700000002000)}}; !slices.Equal(root.Reactions, want) {
		t.Errorf("%+v", root.Reactions)
	}
	if want := []importer.File{{Name: "leaf.png", Path: "20231114/leaf.png"}}; !slices.Equal(first.Files, want) {
		t.Errorf("%+v", first.Files)
	}
	if conversations[0].Key != conversations[2].Key || conversations[0].Key == conversations[1].Key || messages[4].Conversation != conversations[0].Key {
		t.Errorf("%+v", conversations)
	}
	for _, path := range []string{first.Files[0].Path, archivetest.Of[importer.User](out)[0].Avatar.Path} {
		file, err := s.OpenFile(t.Context(), path)
		if err != nil {
			t.Error(err)
			continue
		}
		_ = file.Close()
	}
}

// TestVariants: what people and programs do to an export on its way changes nothing.
func TestVariants(t *testing.T) {
	t.Parallel()
	_, want := read(t, export.Zip(t, "x.zip"))
	isUnusedFile := func(report string) bool { return strings.HasSuffix(report, "uses it") }
	folder := export.With(archivetest.Files{"private.txt": "secret"}).Folder(t, "x")
	for name, path := range map[string]string{
		"folder":               folder,
		"only the file":        filepath.Join(folder, "import.jsonl"),
		"JSON ending":          filepath.Join(archivetest.Files{"x.json": lines}.Folder(t, "x"), "x.json"),
		"JSON ending in a zip": archivetest.Files{"x.json": lines}.Zip(t, "x.zip"),
		"top folder":           archivetest.Files{"top/import.JSONL": lines, "top/data/20231114/leaf.png": "x", "__MACOSX/top/._import.jsonl": "x"}.Zip(t, "x.ZIP"),
		"byte order mark":      archivetest.Files{"import.jsonl": "\ufeff" + strings.ReplaceAll(lines, "\n", "\r\n")}.Zip(t, "x.zip"),
		"indented":             archivetest.Files{"import.jsonl": strings.ReplaceAll(lines, "\n", "\n"+strings.Repeat(" ", 120))}.Zip(t, "x.zip"),
		"converted":            archivetest.Files{"mattermost_import.jsonl": strings.TrimSpace(lines), "bulk-export-attachments/20231114/leaf.png": "x"}.Zip(t, "x.zip"),
	} {
		s, got := read(t, path)
		if !reflect.DeepEqual(got.Records, want.Records) || len(slices.DeleteFunc(got.LeftOut, isUnusedFile)) != len(want.LeftOut) {
			t.Errorf("%s: got\n%+v\nwant\n%+v", name, got, want)
		}
		for _, secret := range []string{"../private.txt", "../x/private.txt", "/etc/passwd"} {
			if _, err := s.OpenFile(t.Context(), secret); err == nil {
				t.Errorf("%s: %s was opened", name, secret)
			}
		}
	}
	s, _ := read(t, filepath.Join(folder, "import.jsonl"))
	if _, err := s.OpenFile(t.Context(), "private.txt"); err == nil {
		t.Error("a file that only lies beside the export was opened")
	}
}

// TestDamage: what is wrong is reported with its line, and everything else is imported.
func TestDamage(t *testing.T) {
	t.Parallel()
	for damaged, report := range map[string]string{
		`{"type":"post","post":{"team":"club",`: "not valid JSON",
		`5`:                                     "not an object",
		`{"type":"post","post":{"team":"club","channel":"plants","user":"ann","message":"x"}}`:              "it has no time",
		`{"type":"post","post":{"team":"club","channel":"plants","user":"ann","create_at":1}}`:              "it is empty",
		`{"type":"post","post":{"team":"club","channel":"plants","message":"x","create_at":1,"replies":5}}`: "another type",
	} {
		_, out := read(t, archivetest.Files{"x.jsonl": lines + damaged + "\n" + strings.ReplaceAll(lines, "170000", "160000")}.Zip(t, "x.zip"))
		if !out.HasLeftOut("x.jsonl: line 21", report) || len(archivetest.Of[importer.Message](out)) < 10 {
			t.Errorf("%s: %q", damaged, out.LeftOut)
		}
	}
}

func TestNoExport(t *testing.T) {
	t.Parallel()
	wrong := filepath.Join(t.TempDir(), "x.jsonl")
	if err := os.WriteFile(wrong, []byte(`{"a":1}`), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{archivetest.Files{"photo.jpg": "x"}.Zip(t, "x.zip"), t.TempDir(), wrong, "/none.jsonl"} {
		if _, err := Open(t.Context(), Config{Path: path}); err == nil {
			t.Errorf("%s is an export", path)
		}
	}
}

// TestRandomDamage changes, removes and repeats bytes of one line. The others are still imported.
func TestRandomDamage(t *testing.T) {
	t.Parallel()
	dir := t
	all := strings.SplitAfter(lines, "\n")
	testenv.Check(t, func(t *rapid.T) {
		damaged := slices.Clone(all)
		number := rapid.IntRange(13, 18).Draw(t, "line")
		text := damaged[number]
		for range rapid.IntRange(1, 5).Draw(t, "changes") {
			from := rapid.IntRange(0, len(text)-1).Draw(t, "from")
			to := rapid.IntRange(from, min(len(text)-1, from+50)).Draw(t, "to")
			text = text[:from] + rapid.SampledFrom([]string{"", `"`, "[", "}", ",", "\x00", "\\", "9999999999999999999", text[from:to] + text[from:to]}).Draw(t, "new") + text[to:]
		}
		damaged[number] = text
		_, out := read(dir, archivetest.Files{"x.jsonl": strings.Join(damaged, "")}.Folder(dir, "x"))
		messages := archivetest.Of[importer.Message](out)
		if len(messages) == 0 || archivetest.TextOf(messages[len(messages)-1]) != "direct" {
			t.Fatalf("%+v, %q", messages, out.LeftOut)
		}
	})
}

func FuzzLines(f *testing.F) {
	for line := range strings.Lines(lines) {
		f.Add([]byte(line))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		_, out := read(t, archivetest.Files{"x.jsonl": lines + string(data)}.Folder(t, "x"))
		for _, m := range archivetest.Of[importer.Message](out) {
			if m.Key == "" || (m.Channel == "") == (m.Conversation == "") {
				t.Errorf("%+v", m)
			}
		}
	})
}
