package undo

import (
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// An Inverse undoes one kind of entry without the trash.
type Inverse struct {
	// NeedsTrash means that it deletes something to which others may have added.
	NeedsTrash bool
	// Requests returns none if others have changed everything again.
	Requests func(protocol.AuditEntry, Present) []Request

	ops []*protocol.Operation // whose subjects it needs besides that of the entry
}

// inverses are by the kind of entry. They leave out the settings that come back by repeating their operation.
var inverses = map[string]Inverse{
	"alias.create":           trashing(&protocol.AliasDelete.Operation),
	"automod.create":         trashing(&protocol.AutoModDelete.Operation),
	"category.create":        trashing(&protocol.CategoryDelete.Operation),
	"channel.create":         trashing(&protocol.ChannelDelete.Operation),
	"emoji.create":           trashing(&protocol.EmojiDelete.Operation),
	"forum.create":           trashing(&protocol.ChannelDelete.Operation),
	"role.create":            trashing(&protocol.RoleForceDelete.Operation),
	"scheduledEvent.create":  trashing(&protocol.ScheduledEventDelete.Operation),
	"sound.create":           trashing(&protocol.SoundDelete.Operation),
	"sticker.create":         trashing(&protocol.StickerDelete.Operation),
	"communityInvite.create": opposite(&protocol.CommunityInviteRevoke.Operation),
	"webhook.create":         opposite(&protocol.WebhookDelete.Operation),

	"alias.addMember":      opposite(&protocol.AliasMemberRemove.Operation),
	"alias.removeMember":   opposite(&protocol.AliasMemberAdd.Operation),
	"channelmember.add":    opposite(&protocol.ChannelMemberRemove.Operation),
	"channelmember.remove": opposite(&protocol.ChannelMemberAdd.Operation),
	"message.pin":          opposite(&protocol.MessageUnpin.Operation),
	"message.unpin":        opposite(&protocol.MessagePin.Operation),

	"bot.add":           ending(&protocol.BotRemove.Operation, "member"),
	"moderation.deafen": ending(&protocol.ModerationUndeafen.Operation, "voiceDeafened"),
	"moderation.mute":   ending(&protocol.ModerationUnmute.Operation, "voiceMuted"),

	"channel.move":       both(oldValues(&protocol.ChannelMove.Operation), oldAccess),
	"channel.moveDown":   oldValues(&protocol.ChannelMove.Operation),
	"channel.moveUp":     oldValues(&protocol.ChannelMove.Operation),
	"publication.delete": oldValues(&protocol.PublicationSet.Operation),
	"thread.update":      both(oldValues(&protocol.ThreadUpdate.Operation), Inverse{Requests: removeFirstName}),
	"guard.choose": oldValues(&protocol.GuardChoose.Operation, &protocol.ApplicationConfigure.Operation,
		&protocol.RaidUpdateSettings.Operation),

	"bot.remove":                   {Requests: oldBot},
	"moderation.timeout":           {Requests: oldTimeout},
	"moderation.warn":              {Requests: oldWarnings},
	"publication.set":              {Requests: oldPublication},
	"role.assign":                  {Requests: oldRoles},
	"role.assignMany":              {Requests: unassignMany},
	"role.reset":                   {Requests: oldPermissions},
	"role.setOfMember":             {Requests: oldRoles},
	"role.unassign":                {Requests: oldRoles},
	"scheduledEvent.setOccurrence": {Requests: oldOccurrence},
	"webhook.renew":                {Requests: endURL},

	"override.change":           oldOverrides(&protocol.OverrideChange.Operation),
	"override.set":              oldAccess,
	"override.sync":             oldAccess,
	"override.changeOfCategory": oldOverrides(&protocol.OverrideChangeOfCategory.Operation),
	"override.setOfCategory":    oldOverrides(&protocol.OverrideChangeOfCategory.Operation),
}

// InverseOf leaves it to the trash to return a role that was taken from many members.
func InverseOf(e protocol.AuditEntry) (inverse Inverse, exists bool) {
	if inverse, exists = inverses[e.Kind]; !exists && Losses[e.Kind] == Reversible {
		return oldValues(operationOf(e.Kind)), true
	}
	return inverse, exists && (e.Kind != protocol.RoleAssignMany.Name || isBulkAssignment(e))
}

func operationOf(kind string) *protocol.Operation {
	all := protocol.Operations()
	return all[slices.IndexFunc(all, func(op *protocol.Operation) bool { return op.Name == kind })]
}

// Subjects returns what Present.Fields must have for an entry of a kind.
func (i Inverse) Subjects(kind string) (subjects []protocol.AuditSubject) {
	for _, op := range append([]*protocol.Operation{operationOf(kind)}, i.ops...) {
		if s := op.Audit.Subject; s != "" && !slices.Contains(subjects, s) {
			subjects = append(subjects, s)
		}
	}
	return subjects
}

// IsPartlyLost reports whether an entry lacks an old value, such as a secret, or has replaced a picture that only the trash keeps.
func IsPartlyLost(e protocol.AuditEntry, hasTrash bool) bool {
	return Losses[e.Kind] == Final || Losses[e.Kind] == Reversible && slices.ContainsFunc(e.Changes, func(c protocol.AuditChange) bool {
		return c.Omitted > 0 || strings.HasSuffix(c.Field, "Secret") || !hasTrash && c.Before != nil && strings.HasSuffix(c.Field, "File")
	})
}

func opposite(op *protocol.Operation) Inverse {
	return Inverse{Requests: func(protocol.AuditEntry, Present) []Request { return []Request{{Op: op}} }}
}

func trashing(op *protocol.Operation) Inverse {
	return Inverse{NeedsTrash: true, Requests: opposite(op).Requests}
}

// ending ends a state that the entry has begun, such as a timeout.
func ending(op *protocol.Operation, field string) Inverse {
	return Inverse{Requests: func(e protocol.AuditEntry, p Present) []Request {
		if c := change(e, field); c.Field == "" || !p.stillHas(c) {
			return nil
		}
		return []Request{{Op: op}}
	}}
}

func both(first, second Inverse) Inverse {
	return Inverse{Requests: func(e protocol.AuditEntry, p Present) []Request {
		return append(first.Requests(e, p), second.Requests(e, p)...)
	}}
}

// WithdrawWarning takes the ID of the warning's entry.
func WithdrawWarning(id protocol.AnyID) Request {
	return Request{&protocol.ModerationWithdrawWarning.Operation, map[string]any{"warningId": id}}
}

func oldWarnings(e protocol.AuditEntry, _ Present) []Request { return []Request{WithdrawWarning(e.ID)} }

// oldTimeout ends a timeout, or brings back the one that it has replaced.
func oldTimeout(e protocol.AuditEntry, p Present) []Request {
	const minSeconds = 60 // of a timeout by a person
	end := ending(&protocol.ModerationRemoveTimeout.Operation, "timedOutUntil").Requests(e, p)
	seconds := int(p.EarlierTimeoutEnd.Sub(p.Now).Seconds())
	if len(end) == 0 || seconds < minSeconds {
		return end
	}
	return []Request{{&protocol.ModerationTimeout.Operation, map[string]any{"durationSeconds": seconds, "reason": p.EarlierTimeoutReason}}}
}

// removeFirstName is needed because an update can't make a thread nameless.
func removeFirstName(e protocol.AuditEntry, p Present) []Request {
	if !isUnset(decode(change(e, "threadName").Before)) {
		return nil
	}
	return ending(&protocol.ThreadRemoveName.Operation, "threadName").Requests(e, p)
}

func oldPublication(e protocol.AuditEntry, p Present) []Request {
	if change(e, "published").Field != "" || p.Fields["published"] == nil {
		return ending(&protocol.PublicationDelete.Operation, "published").Requests(e, p)
	}
	return oldValues(&protocol.PublicationSet.Operation).Requests(e, p)
}

// endURL resets the URL of a webhook again, because the user who reset it knows it.
func endURL(e protocol.AuditEntry, p Present) []Request {
	if protocol.ValueOr(p.URLHolder, protocol.UserID{}) != protocol.ValueOr(e.ActorID, protocol.UserID{}) {
		return nil
	}
	return []Request{{&protocol.WebhookRenew.Operation, map[string]any{"channelId": p.Fields["channel"]}}}
}
