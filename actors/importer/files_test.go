package importer_test

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestOnlyAudioKeepsItsMemo(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, from, memo := newTargetWithOwner(t), newExport(), &protocol.Memo{DurationMs: 1500, Waveform: "AID/"}
	from.files["clip"] = "\xff\xfb\x50\xc4\x00\x00"
	from.records = append(from.records, importer.Message{Key: "clip", Channel: "secret", Author: "u1", SentAt: at(7), Files: []importer.File{
		{Name: "clip.mp3", MediaType: "audio/mpeg", Path: "clip", Memo: memo}, {Name: "me.png", Path: "me", Memo: memo},
	}})
	run(t, to, from)
	got := list(t, to.DB, `SELECT concat_ws(' ', filename, memo ->> 'durationMs', memo ->> 'waveform') FROM file WHERE memo IS NOT NULL`)
	if want := []string{"clip.mp3 1500 AID/"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
