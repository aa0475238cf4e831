package sfu

import (
	"slices"

	"github.com/livekit/protocol/livekit"

	"github.com/rookery-chat/rookery/protocol"
)

// tracksOf goes by the sources of tracks, because a soundboard and a shared screen also send audio.
func tracksOf(p *livekit.ParticipantInfo) protocol.VoiceTracks {
	sends := func(source livekit.TrackSource) bool {
		return slices.ContainsFunc(p.Tracks, func(t *livekit.TrackInfo) bool { return t.Source == source && !t.Muted })
	}
	return protocol.VoiceTracks{
		IsMuted:     !sends(livekit.TrackSource_MICROPHONE),
		HasCamera:   sends(livekit.TrackSource_CAMERA),
		IsStreaming: sends(livekit.TrackSource_SCREEN_SHARE),
	}
}
