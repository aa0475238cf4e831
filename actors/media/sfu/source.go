package sfu

import (
	"slices"

	"github.com/livekit/protocol/livekit"

	"github.com/rookery-chat/rookery/protocol"
)

// sources has the action that a participant needs to publish from each source.
var sources = []struct {
	source livekit.TrackSource
	needs  protocol.Action
}{
	{livekit.TrackSource_MICROPHONE, protocol.ActionSpeak},
	{livekit.TrackSource_CAMERA, protocol.ActionVideo},
	{livekit.TrackSource_SCREEN_SHARE, protocol.ActionScreenShare},
	{livekit.TrackSource_SCREEN_SHARE_AUDIO, protocol.ActionScreenShare},
}

// permissionWithout returns the permission of a participant who lacks the blocked actions.
func permissionWithout(blocked protocol.ActionSet) *livekit.ParticipantPermission {
	p := &livekit.ParticipantPermission{CanPublish: true, CanSubscribe: true, CanPublishData: true, CanUpdateMetadata: true}
	if blocked.IsEmpty() {
		return p
	}
	for _, s := range sources {
		if !blocked.Has(s.needs) {
			p.CanPublishSources = append(p.CanPublishSources, s.source)
		}
	}
	p.CanPublish = len(p.CanPublishSources) > 0 // for LiveKit, an empty list means all sources
	return p
}

// blockedBy is the reverse of permissionWithout.
func blockedBy(p *livekit.ParticipantPermission) (blocked protocol.ActionSet) {
	for _, s := range sources {
		if p != nil && (!p.CanPublish || len(p.CanPublishSources) > 0 && !slices.Contains(p.CanPublishSources, s.source)) {
			blocked = blocked.Union(protocol.NewActionSet(s.needs))
		}
	}
	return blocked
}
