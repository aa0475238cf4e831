package importer_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestOpenChannels: a later import opens the channels that an import made private, but none that someone closed here.
func TestOpenChannels(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	channels := func(private bool) *export {
		return exportOf(importer.Channel{Key: "a", Community: "c", Name: "imported", Private: private},
			importer.Channel{Key: "b", Community: "c", Name: "closed again", Private: private},
			importer.Channel{Key: "t", Community: "c", Name: "private thread", Private: true})
	}
	run(t, to, channels(true))
	execSQL(t, to, `UPDATE channel SET is_private = false WHERE name = 'closed again'`)
	execSQL(t, to, `UPDATE channel SET is_private = true`)
	for _, c := range []struct {
		options    importcli.Command
		wantPublic []string
	}{
		{importcli.Command{}, nil},
		{importcli.Command{OpenChannels: true, DryRun: true}, nil},
		{importcli.Command{OpenChannels: true}, []string{"imported"}},
	} {
		var out bytes.Buffer
		c.options.Out = &out
		job, err := c.options.NewJob(t.Context(), channels(false))
		if err == nil {
			err = c.options.Run(t.Context(), to, job)
		}
		if got := list(t, to.DB, `SELECT name FROM channel WHERE NOT is_private`); err != nil || !slices.Equal(got, c.wantPublic) {
			t.Errorf("%+v: public channels %q, %v, want %q", c.options, got, err, c.wantPublic)
		}
		for _, line := range []string{"can read it now: 1 (#imported)", "stays private: 2 (#closed again, #general)"} {
			if strings.Contains(out.String(), line) != c.options.OpenChannels {
				t.Errorf("%+v: looked for %q in:\n%s", c.options, line, &out)
			}
		}
	}
}
