package importer_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestEditedMessages: a repeated import replaces the texts of messages that were edited on the other server, unless somebody has edited or
// deleted them here. Messages that are missing in the new export stay.
func TestEditedMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	newVersion := func(texts map[importer.Key]string, editedAt time.Time) *export {
		e := &export{records: []importer.Record{
			importer.User{Key: "u", Username: "mia"}, importer.Community{Key: "c", Name: "Team"}, importer.Channel{Key: "general", Community: "c", Name: "general"},
		}}
		for i, key := range []importer.Key{"edited", "edited here", "deleted here", "emptied", "missing", "same"} {
			text, found := texts[key]
			if !found {
				continue
			}
			m := importer.Message{Key: key, Channel: "general", Author: "u", SentAt: at(1), Order: int64(i), Files: []importer.File{{Name: "a.txt"}}}
			if text != "" {
				m.Text = []importer.Span{{Text: text}, {Text: "@mia", User: "u"}}
			}
			if key != "same" {
				m.EditedAt = editedAt
			}
			e.records = append(e.records, m)
		}
		return e
	}
	const first = "first "
	run(t, to, newVersion(map[importer.Key]string{"edited": first, "edited here": first, "deleted here": first, "emptied": first, "missing": first, "same": first}, time.Time{}))
	for _, statement := range []string{
		`UPDATE message SET edited_at = now(), search_text = 'ours' WHERE seq = 2`, `DELETE FROM message WHERE seq = 3`,
	} {
		if _, err := to.DB.Pool().Exec(t.Context(), statement); err != nil {
			t.Fatal(err)
		}
	}
	const texts = `SELECT seq || ' ' || coalesce(search_text, '') || ' ' || (edited_at IS NOT NULL) FROM message ORDER BY seq`
	for _, c := range []struct {
		text     string
		editedAt func() time.Time
		want     string // text of the first message
	}{
		{"second ", func() time.Time { return at(2) }, "second"},
		{"older ", func() time.Time { return at(1) }, "second"},
		{"third ", time.Now, "third"}, // after the edit here
		{"fourth ", time.Now, "fourth"},
	} {
		out := run(t, to, newVersion(map[importer.Key]string{"edited": c.text, "edited here": c.text, "deleted here": c.text, "emptied": "", "same": first}, c.editedAt()))
		got := list(t, to.DB, texts)
		for i := range got {
			got[i] = strings.Join(strings.Fields(got[i]), " ")
		}
		if want := []string{"1 " + c.want + " @mia true", "2 ours true", "4 true", "5 first @mia false", "6 first @mia false"}; !slices.Equal(got, want) {
			t.Errorf("after the text %q: %q, want %q", c.text, got, want)
		}
		if isNew := strings.HasPrefix(c.text, c.want); strings.Contains(out, "its text is replaced: 2 ") != isNew {
			t.Errorf("the report about the text %q:\n%s", c.text, out)
		}
	}
	if got := list(t, to.DB, `SELECT m.seq::text FROM message_mention x JOIN message m ON m.id = x.message_id ORDER BY 1`); !slices.Equal(got, []string{"1", "2", "5", "6"}) {
		t.Errorf("messages with mentions: %q", got)
	}
}

// TestEditedDuringImport: a message that was edited on the other server after the import had begun gets later texts, too.
func TestEditedDuringImport(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	e := &slowExport{export: &export{records: []importer.Record{
		importer.User{Key: "u", Username: "mia"}, importer.Community{Key: "c", Name: "Team"}, importer.Channel{Key: "general", Community: "c", Name: "general"}, nil,
	}}}
	for _, text := range []string{"first", "second", "third"} {
		e.text = text
		run(t, to, e)
		if got := list(t, to.DB, `SELECT search_text FROM message`); !slices.Equal(got, []string{text}) {
			t.Errorf("the message has the text %q, want %q", got, text)
		}
	}
}

// slowExport is an export whose message is edited after each import has begun.
type slowExport struct {
	*export
	text string
}

func (e *slowExport) Parts(ctx context.Context) ([]importer.Part, error) {
	parts, err := e.export.Parts(ctx)
	read := parts[0].Read
	parts[0].Read = func(ctx context.Context, out importer.Output) error {
		e.records[3] = importer.Message{Key: "m", Channel: "general", Author: "u", SentAt: at(1), EditedAt: time.Now(), Text: []importer.Span{{Text: e.text}}}
		return read(ctx, out)
	}
	return parts, err
}

// TestLatePictures: who has no picture gets the one that only a later export has. A picture that was removed here does not come back.
func TestLatePictures(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	picture := func(path string) *importer.File { return &importer.File{Name: path + ".png", Path: path} }
	e := &export{files: map[string]string{"removed": pngImage}, records: []importer.Record{
		importer.User{Key: "u1", Username: "late", Avatar: picture("late")}, importer.User{Key: "u2", Username: "own", Avatar: picture("own")},
		importer.User{Key: "u3", Username: "removed", Avatar: picture("removed")}, importer.Community{Key: "c", Name: "Team", Avatar: picture("team")},
	}}
	if out := run(t, to, e); !strings.Contains(out, "avatar or icon: its content is missing in the export: 3") {
		t.Errorf("the report does not name the missing pictures:\n%s", out)
	}
	for _, statement := range []string{
		`UPDATE app_user SET avatar_file_id = (SELECT id FROM file) WHERE username = 'own-imported'`,
		`UPDATE app_user SET avatar_file_id = NULL WHERE username = 'removed-imported'`,
	} {
		if _, err := to.DB.Pool().Exec(t.Context(), statement); err != nil {
			t.Fatal(err)
		}
	}
	for _, path := range []string{"late", "own", "team"} {
		e.files[path] = pngImage
	}
	for range 2 {
		run(t, to, e)
		got := list(t, to.DB, `SELECT username || ' ' || f.filename FROM app_user u JOIN file f ON f.id = u.avatar_file_id
			UNION ALL SELECT name || ' ' || f.filename FROM community c JOIN file f ON f.id = c.avatar_file_id`)
		if slices.Sort(got); !slices.Equal(got, []string{"Team team.png", "late-imported late.png", "own-imported removed.png"}) {
			t.Errorf("pictures: %q", got)
		}
	}
}
