package slack

import (
	"reflect"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/protocol"
)

func TestAudioClips(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		duration, samples string
		want              *protocol.Memo
	}{
		{"1500", "[0,50,100]", &protocol.Memo{DurationMs: 1500, Waveform: "AH//"}},
		{`"1500"`, "[-3,50.5,900]", &protocol.Memo{DurationMs: 1500, Waveform: "AH//"}},
		{"1", "[0" + strings.Repeat(",0", 999) + "]", &protocol.Memo{DurationMs: 1, Waveform: strings.Repeat("A", 342) + "=="}},
		{"1500", "null", nil},
		{"1500", `"loud"`, nil},
		{"-1", "[1]", nil},
	} {
		_, out := read(t, withDay(`{"type":"message","user":"U1","ts":"1700000001.000100","files":[
			{"id":"F1","name":"clip.m4a","duration_ms":`+tt.duration+`,"audio_wave_samples":`+tt.samples+`}]}`).Folder(t, "export"))
		if got := archivetest.Of[importer.Message](out)[0].Files[0].Memo; !reflect.DeepEqual(got, tt.want) {
			t.Errorf("%s ms, %.20s: got %v, want %v", tt.duration, tt.samples, got, tt.want)
		}
	}
}
