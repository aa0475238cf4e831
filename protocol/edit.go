package protocol

import "slices"

// ReasonEditConflict is the reason of ErrEditConflict.
var ReasonEditConflict = defineReason("EDIT_CONFLICT")

// ErrEditConflict refuses a change of a value that someone else has changed since the client read it.
var ErrEditConflict = Conflict(ReasonEditConflict, "Someone else has changed this in the meantime. Read it again, and repeat your change")

// BaseField is the name under which a request sends its Base.
const BaseField = "base"

// BaseRevision is needed by a request with a Base. Older nodes would ignore it, and clear the fields that it leaves out.
const BaseRevision Revision = 10

// edits are the operations that save a form of settings. Their handlers must call Base.Merge.
var edits = []*Operation{
	&AliasRename.Operation, &ApplicationConfigure.Operation, &AutoModUpdate.Operation, &BotUpdate.Operation, &CategoryRename.Operation,
	&ChannelUpdate.Operation, &CommunityUpdate.Operation, &DirectUpdate.Operation, &EmailSaveSettings.Operation, &EmojiRename.Operation,
	&ForumUpdate.Operation, &GuardChoose.Operation, &InstanceRoleUpdate.Operation, &InstanceSetTerms.Operation,
	&InstanceUpdate.Operation, &JoiningUpdate.Operation, &NicknameSet.Operation, &NicknameSetOwn.Operation, &ProfileUpdate.Operation,
	&RaidUpdateSettings.Operation, &RoleReorder.Operation, &RoleUpdate.Operation, &ScheduledEventUpdate.Operation,
	&SoundUpdate.Operation, &SSOProviderSave.Operation, &StickerUpdate.Operation, &StorageQuota.Operation, &ThreadUpdate.Operation,
	&TrashSettingsSet.Operation, &WebhookUpdate.Operation,
}

// AcceptsBase reports whether a request can send the values from which its user started, see Base.
func (o *Operation) AcceptsBase() bool { return slices.Contains(edits, o) }

// Edits returns the operations that accept a Base. Callers must not change the list.
func Edits() []*Operation { return edits }
