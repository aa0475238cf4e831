package slack

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
)

// export is a small export with everything that messages can have.
var export = archivetest.Files{
	"users.json": `[
		{"id":"U1","team_id":"T1","name":"ann","is_owner":true,"profile":{"real_name":"Ann Example","display_name":"Ann","email":"ann@example.org","title":"Gardener"}},
		{"id":"U2","team_id":"T1","name":"ben.e","real_name":"Ben Example","profile":{"display_name":""}},
		{"id":"U3","team_id":"T1","name":"guest","is_restricted":true,"profile":{}},
		{"id":"U4","team_id":"T1","name":"gone","deleted":true,"profile":{}},
		{"id":"U5","team_id":"T2","name":"other","profile":{}},
		{"id":"U6","team_id":"T1","name":"weather","is_bot":true,"profile":{"real_name":"Weather","bot_id":"B6"}}]`,
	"channels.json": `[
		{"id":"C2","name":"plants","created":1700000000,"members":["U1"],"topic":{"value":"Everything green"},"pins":[{"id":"1700000001.000200","user":"U2","created":1700000500}]},
		{"id":"C1","name":"general","is_general":true,"members":["U1","U2"]},
		{"id":"C3","name":"attic","is_archived":true,"members":[]}]`,
	"groups.json":           `[{"id":"G1","name":"board","members":["U1","U2"]}]`,
	"dms.json":              `[{"id":"D1","members":["U1","U2"],"pins":[{"id":"1700000006.000100","user":"U2"}]}]`,
	"mpims.json":            `[{"id":"G2","name":"mpdm-ann--ben--guest-1","members":["U1","U2","U3"]}]`,
	"integration_logs.json": `[]`,
	"general/2023-11-14.json": `[
		{"type":"message","subtype":"channel_join","user":"U1","text":"<@U1> has joined","ts":"1700000000.000100"},
		{"type":"message","user":"U1","text":"Hello <@U2>, see <#C2|plants>","ts":"1700000001.000200","thread_ts":"1700000001.000200","reply_count":2,
			"edited":{"user":"U1","ts":"1700000060.000000"},"reactions":[{"name":"tada","users":["U1","U2"],"count":2},{"name":"our_logo","users":["U2"],"count":1}],"pinned_to":["C1"]},
		{"type":"message","user":"U2","text":"same second","ts":"1700000001.000300"}]`,
	"general/2023-11-15.json": `[
		{"type":"message","user":"U2","text":"a reply","ts":"1700080000.000100","thread_ts":"1700000001.000200","parent_user_id":"U1"},
		{"type":"message","subtype":"thread_broadcast","user":"U7","user_profile":{"name":"cleo","real_name":"Cleo Example"},"text":"for all","ts":"1700080001.000100","thread_ts":"1700000001.000200"}]`,
	"general/canvas_in_the_conversation.json": `[{"id":"F9"}]`,
	"plants/2023-11-14.json": `[
		{"type":"message","user":"U1","text":"","ts":"1700000002.000100","files":[{"id":"F1","name":"leaf.png","mimetype":"image/png","mode":"hosted","url_private":"https://files.slack.com/leaf.png?t=xoxe-1"},
			{"id":"F2","mode":"tombstone"},{"id":"F3","title":"Plan","is_external":true,"url_private":"https://docs.example.org/plan"}]},
		{"type":"message","subtype":"bot_message","bot_id":"B6","username":"Weather","text":"","ts":"1700000003.000100","attachments":[{"title":"Rain","title_link":"https://weather.example.org/1","text":"*Soon* &amp; long","fallback":"Rain soon"}]},
		{"type":"message","subtype":"bot_message","bot_id":"B9","username":"Deploy","text":"done","ts":"1700000004.000100"}]`,
	"board/2023-11-14.json":                  `[{"type":"message","user":"U2","text":"private","ts":"1700000005.000100"}]`,
	"D1/2023-11-14.json":                     `[{"type":"message","user":"U1","text":"direct","ts":"1700000006.000100","pinned_to":["D1"]}]`,
	"mpdm-ann--ben--guest-1/2023-11-14.json": `[{"type":"message","user":"U3","text":"three of us","ts":"1700000007.000100"}]`,
	"__uploads/F1/leaf.png":                  "picture",
}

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
	s, out := read(t, export.Zip(t, "Garden Club Slack export Nov 14 2023 - Nov 15 2023.zip"))
	if s.Origin() != "slack/T1" {
		t.Error(s.Origin())
	}
	if got := archivetest.Of[importer.Community](out); len(got) != 1 || got[0].Name != "Garden Club" || got[0].CreatedAt.Unix() != 1700000000 {
		t.Error(got)
	}
	var got []string
	for _, r := range out.Records {
		switch r := r.(type) {
		case importer.User:
			got = append(got, fmt.Sprintf("user %s %s (%s)", r.Key, r.Username, r.DisplayName))
		case importer.Member:
			got = append(got, "member "+string(r.User))
		case importer.Channel:
			got = append(got, fmt.Sprintf("channel %s %s private %v position %d", r.Key, r.Name, r.Private, r.Position))
		case importer.ChannelMember:
			got = append(got, fmt.Sprintf("%s in %s", r.User, r.Channel))
		case importer.Conversation:
			got = append(got, fmt.Sprintf("conversation %s %v", r.Key, r.Members))
		case importer.Pin:
			got = append(got, fmt.Sprintf("pin %s by %s", r.Message, r.User))
		case importer.Message:
			got = append(got, fmt.Sprintf("%s%s %s thread %q: %s", r.Channel, r.Conversation, r.Author, r.Thread, archivetest.TextOf(r)))
		}
	}
	want := []string{
		"user USLACKBOT slackbot (Slackbot)", "user U1 ann (Ann)", "member U1", "user U2 ben.e (Ben Example)", "member U2", "user U3 guest (guest)",
		"user U4 gone (gone)", "user U5 other (other)", "user U6 weather (Weather)", "member U6",
		"channel C2 plants private false position 2", "pin C2/1700000001.000200 by U2", "channel C1 general private false position 0", "channel C3 attic private false position 3",
		"channel G1 board private true position 1", "U1 in G1", "U2 in G1", "conversation G2 [U1 U2 U3]", "conversation D1 [U1 U2]",
	}
	if len(got) < len(want) || !slices.Equal(got[:len(want)], want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	slices.Sort(got)
	for _, message := range []string{
		`C1 U1 thread "": Hello [user U2 @Ben Example], see [channel C2 #plants]`, `C1 U2 thread "": same second`,
		`C1 U2 thread "C1/1700000001.000200": a reply`, `C1 U7 thread "C1/1700000001.000200": for all`, `user U7 cleo (Cleo Example)`,
		`pin C1/1700000001.000200 by `, `C2 U1 thread "": [Plan](https://docs.example.org/plan)`,
		`C2 U6 thread "": [bot ][embed Rain (https://weather.example.org/1) **Soon** & long]`, `user bot/B9 Deploy (Deploy)`, `C2 bot/B9 thread "": [bot Deploy]done`,
		`G1 U2 thread "": private`, `D1 U1 thread "": direct`, `pin D1/1700000006.000100 by `, `G2 U3 thread "": three of us`,
	} {
		if _, found := slices.BinarySearch(got, message); !found {
			t.Errorf("%q is missing in\n%s", message, strings.Join(got, "\n"))
		}
	}
	for _, reason := range []string{"only a notice", "as a guest", "another workspace", "deleted in Slack", "profile.email", "canvas_in", "integration_logs", "full name"} {
		if !out.HasLeftOut(reason) {
			t.Errorf("%q is missing in %q", reason, out.LeftOut)
		}
	}
	if len(out.LeftOut) != 8 {
		t.Errorf("%q", out.LeftOut)
	}
}

// TestMessageDetails checks what the texts do not show.
func TestMessageDetails(t *testing.T) {
	t.Parallel()
	s, out := read(t, export.Folder(t, "export"))
	messages := map[importer.Key]importer.Message{}
	for _, m := range archivetest.Of[importer.Message](out) {
		messages[m.Key] = m
	}
	root, next := messages["C1/1700000001.000200"], messages["C1/1700000001.000300"]
	if !root.SentAt.Equal(time.Unix(1700000001, 200_000)) || root.Order >= next.Order || !root.EditedAt.Equal(time.Unix(1700000060, 0)) || !next.EditedAt.IsZero() {
		t.Errorf("%+v, %+v", root, next)
	}
	at := func(millis int) time.Time { return root.SentAt.Add(time.Duration(millis) * time.Millisecond) }
	if want := []importer.Reaction{{Emoji: "🎉", User: "U1", At: at(0)}, {Emoji: "🎉", User: "U2", At: at(1)}, {Emoji: ":our_logo:", User: "U2", At: at(2)}}; !slices.Equal(root.Reactions, want) {
		t.Errorf("%+v", root.Reactions)
	}
	files := messages["C2/1700000002.000100"].Files
	if want := []importer.File{{Key: "F1", Name: "leaf.png", MediaType: "image/png", Path: "__uploads/F1/leaf.png"}}; !slices.Equal(files, want) {
		t.Errorf("%+v", files)
	}
	file, err := s.OpenFile(t.Context(), files[0].Path)
	if err != nil {
		t.Fatal(err)
	}
	_ = file.Close()
	if strings.Contains(fmt.Sprint(out), "xoxe") {
		t.Error("the token of a file is passed on")
	}
}

// TestVariants: what people and programs do to an export on its way changes nothing.
func TestVariants(t *testing.T) {
	t.Parallel()
	_, want := read(t, export.Zip(t, "Garden Club Slack export.zip"))
	rename := func(name func(string) string, text func(string) string) archivetest.Files {
		files := archivetest.Files{}
		for n, content := range export {
			files[name(n)] = text(content)
		}
		return files
	}
	same := func(text string) string { return text }
	inFolder := func(name string) string { return "Garden Club Slack export/" + name }
	extras := archivetest.Files{"__MACOSX/._channels.json": "x", ".DS_Store": "x", "general/._2023-11-14.json": "x"}
	for name, files := range map[string]archivetest.Files{
		"top folder":        rename(inFolder, same),
		"upper-case names":  rename(func(name string) string { return strings.Replace(name, ".json", ".JSON", 1) }, same),
		"byte order marks":  rename(same, func(text string) string { return "\ufeff" + text }),
		"Windows lines":     rename(same, func(text string) string { return strings.ReplaceAll(text, "\n", "\r\n") }),
		"files of a system": export.With(extras),
		"backslashes":       rename(func(name string) string { return strings.ReplaceAll(name, "/", `\`) }, same),
	} {
		_, got := read(t, files.Zip(t, "Garden Club Slack export.ZIP"))
		for i := range got.Records { // only the path of the file may differ
			if m, ok := got.Records[i].(importer.Message); ok && len(m.Files) > 0 {
				m.Files[0].Path = strings.TrimPrefix(m.Files[0].Path, inFolder(""))
			}
		}
		if !reflect.DeepEqual(got.Records, want.Records) || len(got.LeftOut) != len(want.LeftOut) {
			t.Errorf("%s: got\n%+v\nwant\n%+v", name, got, want)
		}
	}
}

// TestOrganisation: each workspace of an organisation becomes a community with its own members.
func TestOrganisation(t *testing.T) {
	t.Parallel()
	files := archivetest.Files{
		"org_users.json": `[{"id":"U1","name":"ann","enterprise_user":{"enterprise_id":"E1"}},{"id":"U2","name":"ben","is_restricted":true,"enterprise_user":{"enterprise_id":"E1"}},
			{"id":"U3","name":"foreign","enterprise_user":{"enterprise_id":"E2"}}]`,
		"teams/north/channels.json":            `[{"id":"C1","name":"general","members":["U1","U2","U3"]}]`,
		"teams/north/general/2023-11-14.json":  `[{"user":"U1","text":"north","ts":"1700000000.000100"}]`,
		"teams/south/channels.json":            `[{"id":"C2","name":"general","members":[]}]`,
		"teams/south/general/2023-11-14.json":  `[{"user":"U1","text":"south","ts":"1700000000.000100"}]`,
		"teams/south/unlisted/2023-11-14.json": `[{"user":"U1","text":"secret","ts":"1700000000.000100"}]`,
		"__uploads/F1/channels.json":           `[]`,
	}
	s, out := read(t, files.Zip(t, "x.zip"))
	members, messages := archivetest.Of[importer.Member](out), archivetest.Of[importer.Message](out)
	if len(archivetest.Of[importer.Community](out)) != 2 || s.Origin() != "slack/E1" || len(members) != 1 || members[0].Community != "workspace/north" {
		t.Errorf("%s %+v", s.Origin(), out.Records)
	}
	if len(messages) != 2 || messages[0].Channel != "C1" || messages[1].Channel != "C2" || !out.HasLeftOut("unlisted", "who may read it") {
		t.Errorf("%+v %q", messages, out.LeftOut)
	}
}

// TestStrangers: people of an organisation with which a channel is shared change neither the origin of a workspace nor its members.
func TestStrangers(t *testing.T) {
	t.Parallel()
	s, out := read(t, archivetest.Files{
		"users.json": `[{"id":"U1","team_id":"T1","name":"ann"},{"id":"U2","team_id":"T1","name":"ben"},
			{"id":"U3","team_id":"T2","name":"cleo","enterprise_user":{"enterprise_id":"E2"}},
			{"id":"U4","team_id":"T2","name":"dan","is_stranger":true,"enterprise_user":{"enterprise_id":"E2"}},
			{"id":"U5","team_id":"T2","name":"eve","is_stranger":true,"enterprise_user":{"enterprise_id":"E2"}}]`,
		"channels.json": `[{"id":"C1","name":"general","members":["U1","U2","U3"]}]`,
	}.Zip(t, "x.zip"))
	var members []importer.Key
	for _, m := range archivetest.Of[importer.Member](out) {
		members = append(members, m.User)
	}
	if s.Origin() != "slack/T1" || !slices.Equal(members, []importer.Key{"U1", "U2"}) {
		t.Errorf("%s with the members %q", s.Origin(), members)
	}
}

func TestNoExport(t *testing.T) {
	t.Parallel()
	for _, path := range []string{archivetest.Files{"photo.jpg": "x"}.Zip(t, "x.zip"), t.TempDir(), "/none"} {
		if _, err := Open(t.Context(), Config{Path: path}); err == nil {
			t.Errorf("%s is an export", path)
		}
	}
}
