package undo

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
)

// Request is a call of an operation, without the IDs that the audit log's entry has.
type Request struct {
	Op     *protocol.Operation
	Fields map[string]any
}

// Input adds the IDs by the types of the request's fields, as Operation.AuditRecord has found them.
func (r Request) Input(community protocol.CommunityID, e protocol.AuditEntry) (protocol.Input, error) {
	body := map[string]any{}
	for field := range r.Op.Request().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		switch value, isGiven := r.Fields[name]; {
		case isGiven:
			body[name] = value
		case field.Type == reflect.TypeFor[protocol.CommunityID]():
			body[name] = community
		case field.Type == reflect.TypeFor[protocol.UserID]():
			body[name] = e.UserID
		case field.Type == reflect.TypeFor[protocol.ChannelID]():
			body[name] = e.ChannelID
		case field.Type.Kind() == reflect.Array:
			body[name] = e.TargetID
		}
	}
	encoded, err := json.Marshal(body)
	return protocol.Input{Body: encoded}, err
}

// Present is the state that an inverse starts from.
type Present struct {
	Subject gjson.Result     // the fields that the audit log compares
	Roles   []protocol.AnyID // of the community
}

// stillHas reports whether nobody has changed a field since.
func (p Present) stillHas(c protocol.AuditChange) bool {
	return p.Subject.Get(c.Field).String() == gjson.ParseBytes(c.After).String()
}

// An Inverse undoes one kind of entry without the trash.
type Inverse struct {
	// Fields are those that it changes back. nil: the whole entry.
	Fields []string
	// NeedsTrash means that it deletes something to which others may have added.
	NeedsTrash bool
	// Requests returns none if others have changed everything again.
	Requests func([]protocol.AuditChange, Present) []Request
}

// Covers reports whether the inverse changes a field back.
func (i Inverse) Covers(c protocol.AuditChange) bool {
	return i.Fields == nil || slices.Contains(i.Fields, c.Field)
}

// Inverses are by the kind of entry.
var Inverses = map[string]Inverse{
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

	"bot.add":            ending(&protocol.BotRemove.Operation, "member"),
	"moderation.deafen":  ending(&protocol.ModerationUndeafen.Operation, "voiceDeafened"),
	"moderation.mute":    ending(&protocol.ModerationUnmute.Operation, "voiceMuted"),
	"moderation.timeout": ending(&protocol.ModerationRemoveTimeout.Operation, "timedOutUntil"),
	"publication.set":    ending(&protocol.PublicationDelete.Operation, "published"),

	"alias.rename":    oldValues(&protocol.AliasRename.Operation, "name"),
	"category.rename": oldValues(&protocol.CategoryRename.Operation, "name"),
	"channel.update": oldValues(&protocol.ChannelUpdate.Operation, "name", "topic", "position", "private", "archived", "userLimit",
		"slowModeSeconds", "slowModeInThreads", "messageRetentionDays", "fileRetentionDays"),
	"community.update": oldValues(&protocol.CommunityUpdate.Operation, "name", "description", "language", "defaultNotificationLevel",
		"messageRetentionDays", "fileRetentionDays", "logRetentionDays"),
	"emoji.rename":   oldValues(&protocol.EmojiRename.Operation, "name"),
	"forum.update":   oldForum(),
	"joining.update": oldValues(&protocol.JoiningUpdate.Operation, "rules", "joinChannel"),
	"nickname.set":   oldValues(&protocol.NicknameSet.Operation, "nickname"),
	"role.update": oldValues(&protocol.RoleUpdate.Operation, "name", "permissions", "color", "hoist", "mentionable", "selfAssignable",
		"roleGroup", "pickOne"),
	"sound.update":   oldValues(&protocol.SoundUpdate.Operation, "name", "emoji"),
	"sticker.update": oldValues(&protocol.StickerUpdate.Operation, "name", "description", "keywords"),

	"role.assign":      {Requests: oldRoles},
	"role.setOfMember": {Requests: oldRoles},
	"role.unassign":    {Requests: oldRoles},
	"role.assignMany":  {Requests: unassignMany},

	"channel.move":              oldOverrides(&protocol.OverrideChange.Operation), // it can sync the channel
	"override.change":           oldOverrides(&protocol.OverrideChange.Operation),
	"override.set":              oldOverrides(&protocol.OverrideChange.Operation),
	"override.sync":             oldOverrides(&protocol.OverrideChange.Operation),
	"override.changeOfCategory": oldOverrides(&protocol.OverrideChangeOfCategory.Operation),
	"override.setOfCategory":    oldOverrides(&protocol.OverrideChangeOfCategory.Operation),
}

// InverseOf leaves it to the trash to return a role that was taken from many members.
func InverseOf(e protocol.AuditEntry) (inverse Inverse, exists bool) {
	inverse, exists = Inverses[e.Kind]
	return inverse, exists && (e.Kind != protocol.RoleAssignMany.Name || isBulkAssignment(e.Changes))
}

func opposite(op *protocol.Operation) Inverse {
	return Inverse{Requests: func([]protocol.AuditChange, Present) []Request { return []Request{{Op: op}} }}
}

func trashing(op *protocol.Operation) Inverse {
	return Inverse{NeedsTrash: true, Requests: opposite(op).Requests}
}

// ending ends a state that the entry has begun, such as a timeout.
func ending(op *protocol.Operation, field string) Inverse {
	return Inverse{Requests: func(changes []protocol.AuditChange, p Present) []Request {
		if !slices.ContainsFunc(changes, func(c protocol.AuditChange) bool { return c.Field == field && p.stillHas(c) }) {
			return nil
		}
		return []Request{{Op: op}}
	}}
}

// SubjectOf returns what the entries of a kind compare, or "".
func SubjectOf(kind string) protocol.AuditSubject {
	for _, op := range protocol.Operations() {
		if op.Name == kind && op.IsLogged() {
			return op.Audit.Subject
		}
	}
	return ""
}
