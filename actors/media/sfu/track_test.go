package sfu

import (
	"testing"

	"github.com/livekit/protocol/livekit"

	"github.com/rookery-chat/rookery/protocol"
)

func TestTracksOf(t *testing.T) {
	for source, want := range map[livekit.TrackSource]protocol.VoiceTracks{
		livekit.TrackSource_MICROPHONE:         {},
		livekit.TrackSource_CAMERA:             {IsMuted: true, HasCamera: true},
		livekit.TrackSource_SCREEN_SHARE:       {IsMuted: true, IsStreaming: true},
		livekit.TrackSource_SCREEN_SHARE_AUDIO: {IsMuted: true},
		livekit.TrackSource_UNKNOWN:            {IsMuted: true}, // a soundboard
	} {
		p := &livekit.ParticipantInfo{Tracks: []*livekit.TrackInfo{{Source: source}}}
		if got := tracksOf(p); got != want {
			t.Errorf("%v: %+v, want %+v", source, got, want)
		}
		p.Tracks[0].Muted = true
		if got := tracksOf(p); got != (protocol.VoiceTracks{IsMuted: true}) {
			t.Errorf("muted %v: %+v", source, got)
		}
	}
}
