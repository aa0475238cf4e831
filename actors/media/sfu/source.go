package sfu

import (
	"slices"
	"strings"

	"github.com/livekit/protocol/livekit"

	"github.com/rookery-chat/rookery/protocol"
)

// sources has the action that a participant needs to publish from each source. The sound of a screen needs two.
var sources = []struct {
	source livekit.TrackSource
	needs  protocol.Action
}{
	{livekit.TrackSource_MICROPHONE, protocol.ActionSpeak},
	{livekit.TrackSource_CAMERA, protocol.ActionVideo},
	{livekit.TrackSource_SCREEN_SHARE, protocol.ActionScreenShare},
	{livekit.TrackSource_UNKNOWN, protocol.ActionReadSoundboardSound},
}

// permissionWithout returns the permission of a participant who lacks the blocked actions.
func permissionWithout(blocked protocol.ActionSet) *livekit.ParticipantPermission {
	p := &livekit.ParticipantPermission{
		CanPublish: true, CanSubscribe: !blocked.Has(protocol.Listening), CanPublishData: true, CanUpdateMetadata: true,
	}
	if blocked.IsEmpty() {
		return p
	}
	for _, s := range sources {
		if !blocked.Has(s.needs) {
			p.CanPublishSources = append(p.CanPublishSources, s.source)
		}
	}
	if !blocked.Has(protocol.ActionScreenShare) && !blocked.Has(protocol.ActionSpeak) {
		p.CanPublishSources = append(p.CanPublishSources, livekit.TrackSource_SCREEN_SHARE_AUDIO)
	}
	p.CanPublish = len(p.CanPublishSources) > 0 // for LiveKit, an empty list means all sources
	return p
}

// blockedBy is the reverse of permissionWithout.
func blockedBy(p *livekit.ParticipantPermission) (blocked protocol.ActionSet) {
	if p == nil {
		return blocked
	}
	if !p.CanSubscribe {
		blocked = protocol.NewActionSet(protocol.Listening)
	}
	for _, s := range sources {
		if !p.CanPublish || len(p.CanPublishSources) > 0 && !slices.Contains(p.CanPublishSources, s.source) {
			blocked = blocked.Union(protocol.NewActionSet(s.needs))
		}
	}
	return blocked
}

// disguisedIn returns protocol.VoiceParticipant.Disguised. A client declares a track's type, so the codec counts too.
func disguisedIn(tracks []*livekit.TrackInfo) (needs protocol.ActionSet) {
	for _, t := range tracks {
		isVideoSource := t.Source == livekit.TrackSource_CAMERA || t.Source == livekit.TrackSource_SCREEN_SHARE
		switch kind, _, _ := strings.Cut(strings.ToLower(t.MimeType), "/"); {
		case isVideoSource && (t.Type == livekit.TrackType_AUDIO || kind == "audio"):
			needs = needs.Union(protocol.NewActionSet(protocol.ActionSpeak))
		case !isVideoSource && (t.Type == livekit.TrackType_VIDEO || kind == "video"):
			needs = needs.Union(protocol.NewActionSet(protocol.ActionVideo, protocol.ActionScreenShare))
		}
	}
	return needs
}
