package rules

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// semaphoreOverridable has the actions that the overrides of Semaphore Chat can name.
var semaphoreOverridable = protocol.NewActionSet(
	protocol.ActionCreateMessage, protocol.ActionAttachFiles, protocol.ActionCreateReaction, protocol.ActionPinMessage,
	protocol.ActionUnpinMessage, protocol.ActionDeleteAnyMessage, protocol.ActionJoinChannel, protocol.ActionSpeak, protocol.ActionVideo,
	protocol.ActionScreenShare, protocol.ActionMuteParticipant, protocol.ActionCaptureReplay, protocol.ActionReadSoundboardSound,
)

// WithUnknownToSemaphore adds to the overrides that a client of Semaphore Chat has sent the stored ones that it can't show:
// those of members, and other actions. Otherwise saving a preset there would reveal a hidden channel. With includesView, it has
// shown which roles see the channel.
func WithUnknownToSemaphore(sent, stored []protocol.Override, includesView bool) []protocol.Override {
	merged := slices.Clone(sent)
	for _, old := range stored {
		i := slices.IndexFunc(merged, func(o protocol.Override) bool { return o.TargetType == old.TargetType && o.HasTargetOf(old) })
		var next protocol.Override
		if i >= 0 {
			next = merged[i]
			merged = slices.Delete(merged, i, i+1)
		}
		decided := protocol.ParseActionSet(slices.Concat(next.Allow, next.Deny))
		if old.TargetType != protocol.TargetMember {
			decided = decided.Union(semaphoreOverridable)
		}
		if old.TargetType == protocol.TargetRole && includesView {
			decided = decided.Union(seeing)
		}
		old.Allow = slices.Concat(next.Allow, protocol.ParseActionSet(old.Allow).Without(decided).Names())
		old.Deny = slices.Concat(next.Deny, protocol.ParseActionSet(old.Deny).Without(decided).Names())
		if len(old.Allow)+len(old.Deny) > 0 {
			merged = append(merged, old)
		}
	}
	return merged
}
