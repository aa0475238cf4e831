package sfu

import (
	"testing"

	"github.com/livekit/protocol/auth"

	"github.com/rookery-chat/rookery/protocol"
)

// LiveKit's own reading of each permission refuses exactly the blocked sources.
func TestBlockedSources(t *testing.T) {
	for bits := range 32 {
		var blocked protocol.ActionSet
		for i, a := range []protocol.Action{protocol.ActionSpeak, protocol.ActionVideo, protocol.ActionScreenShare, protocol.ActionReadSoundboardSound, protocol.Listening} {
			if bits&(1<<i) != 0 {
				blocked = blocked.Union(protocol.NewActionSet(a))
			}
		}
		var grant auth.VideoGrant
		grant.UpdateFromPermission(permissionWithout(blocked))
		for _, s := range sources {
			if grant.GetCanPublishSource(s.source) == blocked.Has(s.needs) {
				t.Errorf("without %v: may publish %v: %t", blocked.Names(), s.source, blocked.Has(s.needs))
			}
		}
		if got := blockedBy(grant.ToPermission()); got != blocked {
			t.Errorf("%v was read as %v", blocked.Names(), got.Names())
		}
	}
}
