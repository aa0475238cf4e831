package importer_test

import (
	"bytes"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// dryRun returns what the dry run of an export prints.
func dryRun(t *testing.T, to importer.Target, from importer.Source) (string, error) {
	t.Helper()
	var out bytes.Buffer
	o := importcli.Command{DB: to.DB, Out: &out, DryRun: true}
	job, err := o.NewJob(t.Context(), from)
	if err == nil {
		err = o.Run(t.Context(), importer.Target{DB: to.DB}, job)
	}
	return out.String(), err
}

// TestNothingIsDroppedSilently: each loss is in the dry run, with and without a database, and in the report.
func TestNothingIsDroppedSilently(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	long := strings.Repeat("x", 5000)
	message := func(day int, change func(*importer.Message)) importer.Message {
		m := onDay(day, 0)
		change(&m)
		return m
	}
	sticker := importer.Picture{File: importer.File{Path: "me"}, Of: importer.StickerImage}
	cases := map[string]importer.Record{
		"users: its description is too long":                importer.User{Key: "long", About: long},
		"users: the time of its creation is impossible":     importer.User{Key: "early", CreatedAt: time.Unix(1, 0)},
		"communities: its description is too long":          importer.Community{Key: "long", Name: "Long", Description: long},
		"direct conversations: its name is too long":        importer.Conversation{Key: "long", Name: long},
		"groups of users: its name is not valid":            importer.AliasGroup{Key: "g", Community: "c", Name: "Café!"},
		"files: avatar or icon: its content is missing":     importer.User{Key: "faceless", Avatar: &importer.File{Path: "none"}},
		"channels: its community does not exist":            importer.Channel{Key: "lost", Community: "none", Name: "lost"},
		"pins: this import has not added its message":       importer.Pin{Message: "none"},
		"messages: its channel does not exist":              message(2, func(m *importer.Message) { m.Channel = "lost" }),
		"messages: a different message in the export has":   message(1, func(m *importer.Message) { m.Text[0].Text = "other" }),
		"messages: it is a copy of another message":         onDay(1, 0),
		"messages: the time of its last edit is impossible": message(3, func(m *importer.Message) { m.EditedAt = time.Unix(1, 0) }),
		"messages: its text has characters that cannot":     message(4, func(m *importer.Message) { m.Text[0].Text = "a\x00" }),
		"messages: it has too many mentions": message(5, func(m *importer.Message) {
			m.Text = slices.Repeat([]importer.Span{{Text: "@", Here: true}}, protocol.MaxSpans)
		}),
		"messages: an image belongs to no embed or sticker": message(7, func(m *importer.Message) { m.Pictures = []importer.Picture{sticker} }),
		"reactions: its user does not come from an import":  message(8, func(m *importer.Message) { m.Reactions = []importer.Reaction{{Emoji: "👍", User: "none"}} }),
		"messages: image of an embed or sticker: its content ": message(9, func(m *importer.Message) {
			m.Extra = &protocol.MessageExtra{Stickers: []protocol.Sticker{{Name: "Wave"}}}
			m.Pictures = []importer.Picture{{File: importer.File{Path: "none"}, Of: importer.StickerImage}}
		}),
		"messages: it has too many images in embeds": message(10, func(m *importer.Message) {
			m.Files, m.Pictures = slices.Repeat([]importer.File{{Path: "me"}}, protocol.MaxAttachments), []importer.Picture{sticker}
		}),
	}
	e := exportOf(onDay(1, 0))
	e.files = map[string]string{"me": pngImage}
	for _, want := range slices.Sorted(maps.Keys(cases)) {
		e.records = append(e.records, cases[want])
	}
	to := newTargetWithOwner(t)
	outputs := map[string]string{}
	for name, target := range map[string]importer.Target{"dry run": to, "dry run without a database": {}} {
		var err error
		if outputs[name], err = dryRun(t, target, e); err != nil {
			t.Fatal(err)
		}
	}
	if stored := list(t, to.DB, `SELECT origin FROM import_run UNION ALL SELECT kind FROM import_row`); len(stored) > 0 {
		t.Errorf("the dry run has stored %q", stored)
	}
	outputs["report"] = run(t, to, e)
	_, leftOut, _ := strings.Cut(outputs["report"], "\nSkipped:")
	leftOut, _, _ = strings.Cut(leftOut, "\n\n")
	for name, out := range outputs {
		for want := range cases {
			if !strings.Contains(out, "  "+want) {
				t.Errorf("the %s does not say %q:\n%s", name, want, out)
			}
		}
		if !strings.Contains(out, "kipped:"+leftOut+"\n\n") {
			t.Errorf("the %s leaves out other records than the import:\n%s\nwant:%s", name, out, leftOut)
		}
	}
}

type truncatedExport struct{ *export }

func (truncatedExport) Damage() error { return errors.New("the end is missing") }

func TestExportsThatFail(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		from            importer.Source
		want            string
		failsWhenStored bool
	}{
		"only damaged records":       {&export{}, "no message can be read (the end: it is damaged)", true},
		"only refused records":       {&export{records: []importer.Record{importer.User{}}}, "it has no id", true},
		"truncated before a message": {truncatedExport{exportOf()}, "no message can be read: the end is missing", true},
		"truncated after a message":  {truncatedExport{exportOf(onDay(1, 0))}, "would be incomplete: the end is missing", false},
	} {
		if _, err := dryRun(t, importer.Target{}, c.from); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: the dry run gives %v, want %q", name, err, c.want)
		}
		if _, err := importer.NewJob(t.Context(), c.from, importer.Options{}); (err != nil) != c.failsWhenStored {
			t.Errorf("%s: the import gives %v", name, err)
		}
	}
}
