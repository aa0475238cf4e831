package importer_test

import (
	"bytes"
	"context"
	"io"
	"io/fs"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// export is a source whose records are in memory.
type export struct {
	records []importer.Record
	files   map[string]string
}

func (*export) Origin() string { return "test/1" }

func (e *export) Parts(context.Context) ([]importer.Part, error) {
	return []importer.Part{{Name: importer.SizedName("all", int64(len(e.records))), Size: int64(len(e.records)), Read: func(_ context.Context, out importer.Output) error {
		for i, r := range e.records {
			if err := out.Add("record "+string(rune('a'+i)), r); err != nil {
				return err
			}
			out.Progress(int64(i + 1))
		}
		out.LeaveOut("the end", importer.KindMessage, "it is damaged")
		out.Repaired("the end", importer.KindMessage, "a reaction is damaged: left out")
		return nil
	}}}, nil
}

func (e *export) OpenFile(_ context.Context, path string) (io.ReadCloser, error) {
	content, ok := e.files[path]
	if !ok {
		return nil, fs.ErrNotExist
	}
	return io.NopCloser(strings.NewReader(content)), nil
}

func at(day int) time.Time { return time.Date(2024, 1, day, 0, 0, 0, 0, time.UTC) }

// newExport returns an export in which messages are in the wrong order, and some records are wrong.
func newExport() *export {
	text := func(s string) []importer.Span { return []importer.Span{{Text: s}} }
	return &export{
		files: map[string]string{"a": "hello", "me": pngImage},
		records: []importer.Record{
			importer.User{Key: "u1", Username: "Mia M.", DisplayName: "Mia", Avatar: &importer.File{Name: "me.png", Path: "me"}},
			importer.User{Key: "u1", Username: "again"},
			importer.User{Key: "u2", Username: "mia_m"}, // taken
			importer.User{Username: "nobody"},
			importer.Community{Key: "c", Name: "Team"},
			importer.Channel{Key: "general", Community: "c", Name: "general"},
			importer.Channel{Key: "secret", Community: "c", Name: "general", Private: true}, // taken
			importer.Channel{Key: "lost", Community: "unknown", Name: "lost"},
			importer.Member{Community: "c", User: "u1"},
			importer.ChannelMember{Channel: "secret", User: "u2"},
			importer.Conversation{Key: "d", Members: []importer.Key{"u2", "u1"}},
			importer.Conversation{Key: "half", Members: []importer.Key{"u1", ""}}, // the export lacks the other member
			importer.Pin{Message: "m1", User: "u2", At: at(9)},
			importer.Pin{Message: "unknown"},
			importer.Message{Key: "m3", Channel: "general", Author: "u2", SentAt: at(3), Thread: "m1", Text: text("third")},
			importer.Message{Key: "m2", Channel: "general", Author: "u1", SentAt: at(2), Order: 2, Text: text("second\x00")},
			importer.Message{Key: "m1", Channel: "general", Author: "u1", SentAt: at(2), Order: 1, EditedAt: at(4), Text: []importer.Span{{Text: "@mia", User: "u1"}, {Text: " first"}},
				Reactions: []importer.Reaction{{Emoji: "👍", User: "u2"}, {Emoji: "", User: "u2"}},
				Files:     []importer.File{{Name: "a.txt", Path: "a"}, {Name: "b.txt", Path: "b"}}},
			importer.Message{Key: "m4", Channel: "general", SentAt: time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC), Thread: "m3", Text: text("fourth")},
			importer.Message{Key: "m5", Conversation: "d", Author: "u1", SentAt: at(5), Text: text("direct")},
			importer.Message{Key: "m6", SentAt: at(5)},
			importer.Message{Key: "m7", Channel: "secret", Author: "u1", SentAt: at(6), Text: text("built"), Files: []importer.File{{Name: "log.txt", Path: "a"}},
				Extra: &protocol.MessageExtra{
					Name: "Builds", Bot: true, Stickers: []protocol.Sticker{{Name: "Wave"}},
					Embeds: []protocol.Embed{{}, {Title: "Build 7", Time: new(protocol.Instant(1 << 60)), Image: &protocol.EmbedPicture{URL: "https://ci.test/7.png"}}},
				},
				Avatar: &importer.MessageAvatar{File: importer.File{Name: "builds.png", Path: "me"}, Community: "c"},
				Pictures: []importer.Picture{
					{File: importer.File{Name: "lost.png", Path: "lost"}, Of: importer.EmbedImage, Index: 1},
					{File: importer.File{Name: "thumbnail.png", Path: "me"}, Of: importer.EmbedThumbnail, Index: 1},
					{File: importer.File{Name: "wave.png", Path: "me"}, Of: importer.StickerImage},
				}},
			importer.Message{Key: "m8", Channel: "secret", Author: "u1", SentAt: at(7), Text: text("built again"), Extra: &protocol.MessageExtra{Bot: true},
				Avatar: &importer.MessageAvatar{File: importer.File{Name: "builds.png", Path: "me"}, Community: "c"}},
		},
	}
}

// run imports an export and returns what the import prints.
func run(t *testing.T, to importer.Target, from importer.Source) string {
	t.Helper()
	var out bytes.Buffer
	o := importcli.Command{DB: to.DB, Out: &out, Status: os.Stderr}
	job, err := o.NewJob(t.Context(), from)
	if err == nil {
		err = o.Run(t.Context(), to, job)
	}
	if err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func newTarget(t *testing.T) importer.Target {
	t.Helper()
	to := importer.Target{DB: pgtest.New(t), Reload: func(context.Context) error { return nil }}
	var err error
	if to.Blobs, err = blob.Open(t.Context(), blob.Config{Dir: t.TempDir()}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = to.Blobs.Close() })
	return to
}

func list(t *testing.T, db *persistence.DB, sql string) []string {
	t.Helper()
	rows, _ := db.Pool().Query(t.Context(), sql) // CollectRows returns the error
	values, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatalf("%s: %v", sql, err)
	}
	return values
}

// TestRecords imports the records of a source, and imports them again.
func TestRecords(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	first := run(t, to, newExport())
	for sql, want := range map[string][]string{
		`SELECT username FROM app_user WHERE placeholder ORDER BY username`:                                                       {"mia_m-imported", "mia_m-imported_2"},
		`SELECT name || ' ' || is_private FROM channel ORDER BY name`:                                                             {"general false", "general 2 true"},
		`SELECT seq || ' ' || coalesce(search_text, '') FROM message WHERE channel_id IS NOT NULL AND extra IS NULL ORDER BY seq`: {"1 @mia  first", "2 second", "3 third", "4 fourth"},
		`SELECT search_text FROM message WHERE extra IS NOT NULL ORDER BY seq`:                                                    {"built \nbuild 7\nhttps://ci.test/7.png\nsticker: wave\n— builds", "built again"},
		`SELECT concat_ws(' ', a.position, f.filename, f.id = (m.extra->'embeds'->0->'thumbnail'->>'fileId')::uuid, f.id = (m.extra->'stickers'->0->>'fileId')::uuid)
			FROM message m JOIN message_attachment a ON a.message_id = m.id JOIN file f ON f.id = a.file_id WHERE m.extra IS NOT NULL ORDER BY a.position`: {
			"0 log.txt f f", "2 thumbnail.png t f", "3 wave.png f t",
		},
		`SELECT (m.extra->>'name') || (m.extra->'embeds'->0->'image')::text || (m.extra->'embeds'->0->'time' IS NULL) FROM message m WHERE m.extra->>'name' <> ''`: {
			`Builds{"url":"https://ci.test/7.png"}true`,
		},
		`SELECT f.filename || ' ' || c.name FROM message m JOIN file f ON f.id = (m.extra->>'avatarId')::uuid JOIN community c ON c.id = f.community_id`: {
			"builds.png Team", "builds.png Team",
		},
		`SELECT p.search_text || ' ' || p.reply_count FROM message p WHERE reply_count > 0`:                                                {"@mia  first 2"},
		`SELECT search_text FROM message WHERE pinned AND pinned_at = '2024-01-09Z' AND edited_at = '2024-01-04Z'`:                         {"@mia  first"},
		`SELECT search_text FROM message WHERE direct_message_group_id = (SELECT id FROM direct_message_group WHERE pair_low IS NOT NULL)`: {"direct"},
		`SELECT filename || ' ' || size || ' ' || mime_type FROM file WHERE filename !~ 'log|thumbnail|wave|builds' ORDER BY filename`:     {"a.txt 5 text/plain", "b.txt 0 text/plain", "me.png " + strconv.Itoa(len(pngImage)) + " image/png"},
		`SELECT u.username FROM app_user u JOIN file f ON f.id = u.avatar_file_id`:                                                         {"mia_m-imported"},
		`SELECT emoji FROM message_reaction`: {"👍"},
		`SELECT u.username || ' ' || r.name FROM role_assignment a JOIN role r ON r.id = a.role_id JOIN app_user u ON u.id = a.user_id ORDER BY 1`: {"mia_m-imported Member", "owner Community Admin"},
		`SELECT message_id::text FROM notification UNION ALL SELECT message_id::text FROM notice`:                                                  nil,
		`SELECT id::text FROM import_message`:                                                 nil,
		`SELECT foreign_id FROM import_row WHERE kind = 'message' AND foreign_id IS NOT NULL`: nil, // some contain usernames
	} {
		if got := list(t, to.DB, sql); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", sql, got, want)
		}
	}
	for _, want := range []string{"it has no id", "its community does not exist", "it is damaged", "this import has not added its message", "its content is missing in the export", "a reaction is damaged"} {
		if !strings.Contains(first, want) {
			t.Errorf("the report does not say %q:\n%s", want, first)
		}
	}
	const state = `SELECT t::text FROM (SELECT * FROM message) t UNION ALL SELECT t::text FROM app_user t UNION ALL SELECT t::text FROM file t ORDER BY 1`
	before := list(t, to.DB, state)
	run(t, to, newExport())
	if after := list(t, to.DB, state); !slices.Equal(before, after) {
		t.Errorf("a repeated import has changed something:\n%q\n%q", before, after)
	}
	later := newExport() // it has the content that the first one lacks
	later.files["b"] = "late"
	run(t, to, later)
	if got := list(t, to.DB, `SELECT size || ' ' || (width IS NULL) FROM file WHERE filename = 'b.txt'`); !slices.Equal(got, []string{"4 true"}) {
		t.Errorf("a file whose content comes with a later export: %q", got)
	}
}
