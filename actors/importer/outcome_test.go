package importer_test

import (
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/actors/importer/discord"
	"github.com/rookery-chat/rookery/actors/importer/mattermost"
	"github.com/rookery-chat/rookery/actors/importer/slack"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

type fullDisk struct{}

func (fullDisk) Write([]byte) (int, error) { return 0, errors.New("no space left") }

// TestFailureAfterImport: the command fails, but what can be read is stored.
func TestFailureAfterImport(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	for i, c := range []struct {
		from    importer.Source
		details io.Writer
		want    string
	}{
		{truncatedExport{exportOf(onDay(1, 0))}, nil, "only a part of the export was imported"},
		{exportOf(onDay(2, 0)), fullDisk{}, "the report file is incomplete: no space left"},
	} {
		o := importcli.Command{DB: to.DB, Details: c.details, Out: io.Discard}
		job, err := o.NewJob(t.Context(), c.from)
		if err == nil {
			err = o.Run(t.Context(), to, job)
		}
		if stored := list(t, to.DB, `SELECT search_text FROM message`); err == nil || !strings.Contains(err.Error(), c.want) || len(stored) != i+1 {
			t.Errorf("got %v with the messages %q, want %q", err, stored, c.want)
		}
	}
}

func TestDryRunOfTruncatedFile(t *testing.T) {
	t.Parallel()
	const message = `{"id":"1200000000000000001","type":"Default","content":"a","author":{"id":"1100000000000000002","name":"eve"}}`
	for name, c := range map[string]struct {
		file, content string
		open          func(path string) (importer.Source, error)
	}{
		"Mattermost": {"x.jsonl", strings.TrimSpace(club), func(path string) (importer.Source, error) {
			return mattermost.Open(t.Context(), mattermost.Config{Path: path})
		}},
		"Slack": {"roses/2020-09-13.json", `[{"text":"a","ts":"1600000000.000100"},{"text":"b","ts":"1600000001.000100"}]`,
			func(path string) (importer.Source, error) { return slack.Open(t.Context(), slack.Config{Path: path}) }},
		"Discord": {"quay.json", `{"guild":{"id":"1100000000000000000"},"channel":{"id":"1100000000000000001"},"messages":[` + message + "," + message + "]}",
			func(path string) (importer.Source, error) { return discord.Open(t.Context(), path, discord.Options{}) }},
	} {
		for _, missing := range []int{0, 10} {
			files := archivetest.Files{"channels.json": `[{"id":"C1","name":"roses"}]`, c.file: c.content[:len(c.content)-missing]}
			from, err := c.open(files.Folder(t, "x"))
			if err != nil {
				t.Fatal(err)
			}
			defer from.(io.Closer).Close()
			out, err := dryRun(t, importer.Target{}, from)
			if (err != nil) != (missing > 0) || (err != nil && !strings.Contains(err.Error(), importer.EndsTooEarly)) {
				t.Errorf("%s without its last %d bytes: %v\n%s", name, missing, err, out)
			}
		}
	}
}
