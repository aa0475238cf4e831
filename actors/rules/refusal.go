package rules

import "github.com/rookery-chat/rookery/protocol"

// Semaphore 0.1 clients know nothing of overrides, archiving or rules. They offer every control and show these texts.
var (
	ErrArchived = protocol.Forbidden(protocol.ReasonChannelArchived, "This channel is archived, so it can only be read")
	ErrPending  = protocol.Forbidden(protocol.ReasonRulesNotAccepted, "You have not accepted this community's rules yet. "+
		"Open this server in a web browser to accept them, or ask a moderator to approve you")
)

// ArchiveForbids reports whether nobody may perform an action in an archived channel, not even an instance owner.
func ArchiveForbids(action protocol.Action) bool {
	return action != protocol.ActionNone && archiveMask.Has(action)
}

// ErrAttach refuses files from a member who may send only text.
var ErrAttach = protocol.Forbidden(protocol.ReasonAttachNotAllowed, "You do not have permission to attach files here")

// CheckAccess returns an error if a user may not perform an action in a channel. It says why, unless the user can't see the channel.
func CheckAccess(a *protocol.Access, action protocol.Action) *protocol.Error {
	switch {
	case a.Actions.Has(action):
		return nil
	case a.Actions.IsEmpty():
		return protocol.ErrForbidden
	case a.Settings.Archived && ArchiveForbids(action):
		return ErrArchived
	case a.Pending:
		return ErrPending
	case a.Hold.Until != 0:
		return HoldRefusal(a.Hold)
	case a.Denied.Has(action):
		return protocol.Forbidden(protocol.ReasonDeniedInChannel, "You don't have permission to "+activityOf(action)+" in this channel")
	}
	return protocol.ErrForbidden
}

func activityOf(action protocol.Action) string {
	if activity, isKnown := activities[action]; isKnown {
		return activity
	}
	return "do that"
}

var activities = map[protocol.Action]string{
	protocol.ActionCreateMessage:    "send messages",
	protocol.ActionReplyInThreads:   "reply in threads",
	protocol.ActionAttachFiles:      "attach files",
	protocol.ActionMentionEveryone:  "mention everyone",
	protocol.ActionCreatePoll:       "create polls",
	protocol.ActionCreateReaction:   "add reactions",
	protocol.ActionPinMessage:       "pin messages",
	protocol.ActionUnpinMessage:     "unpin messages",
	protocol.ActionDeleteAnyMessage: "delete other members' messages",
	protocol.ActionManageThreads:    "manage threads",
	protocol.ActionJoinChannel:      "join the call",
	protocol.ActionMuteParticipant:  "mute others",
	protocol.ActionCaptureReplay:    "record replays",
}
