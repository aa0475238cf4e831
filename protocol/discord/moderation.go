package discord

import "encoding/json"

// Ban is a current ban.
type Ban struct {
	User   User    `json:"user"`
	Reason *string `json:"reason"`
}

// AuditLog is a page of the audit log.
type AuditLog struct {
	Entries             List[AuditEntry] `json:"audit_log_entries"`
	Users               List[User]       `json:"users"`
	Integrations        Empty            `json:"integrations"`
	Webhooks            Empty            `json:"webhooks"`
	ScheduledEvents     Empty            `json:"guild_scheduled_events"`
	Threads             Empty            `json:"threads"`
	ApplicationCommands Empty            `json:"application_commands"`
	AutoModerationRules Empty            `json:"auto_moderation_rules"`
}

// AuditAction says what a moderator has done.
type AuditAction int

// The actions that have a counterpart here.
const (
	AuditGuildUpdate   AuditAction = 1
	AuditChannelCreate AuditAction = 10
	AuditChannelUpdate AuditAction = 11
	AuditChannelDelete AuditAction = 12
	AuditKick          AuditAction = 20
	AuditBan           AuditAction = 22
	AuditUnban         AuditAction = 23
	AuditMemberUpdate  AuditAction = 24
	AuditMemberRoles   AuditAction = 25
	AuditBotAdd        AuditAction = 28
	AuditRoleCreate    AuditAction = 30
	AuditRoleUpdate    AuditAction = 31
	AuditRoleDelete    AuditAction = 32
	AuditWebhookCreate AuditAction = 50
	AuditWebhookUpdate AuditAction = 51
	AuditWebhookDelete AuditAction = 52
	AuditEmojiCreate   AuditAction = 60
	AuditEmojiUpdate   AuditAction = 61
	AuditEmojiDelete   AuditAction = 62
	AuditMessageDelete AuditAction = 72
	AuditBulkDelete    AuditAction = 73
	AuditPin           AuditAction = 74
	AuditUnpin         AuditAction = 75
	AuditStickerCreate AuditAction = 90
	AuditStickerUpdate AuditAction = 91
	AuditStickerDelete AuditAction = 92
	AuditEventCreate   AuditAction = 100
	AuditEventUpdate   AuditAction = 101
	AuditEventDelete   AuditAction = 102

	AuditOverwriteCreate AuditAction = 13
	AuditOverwriteUpdate AuditAction = 14
	AuditOverwriteDelete AuditAction = 15
)

// AuditEntry is an entry of the audit log.
type AuditEntry struct {
	ID       Snowflake         `json:"id"`
	Action   AuditAction       `json:"action_type"`
	UserID   Snowflake         `json:"user_id"`
	TargetID Snowflake         `json:"target_id"`
	Changes  []AuditChange     `json:"changes,omitempty"`
	Options  map[string]string `json:"options,omitempty"`
	Reason   *string           `json:"reason,omitempty"`
}

// AuditChange is a change of one field.
type AuditChange struct {
	Key      string          `json:"key"`
	OldValue json.RawMessage `json:"old_value,omitempty"`
	NewValue any             `json:"new_value,omitempty"`
}

// AuditRole is a role that a member has gained or lost.
type AuditRole struct {
	ID   Snowflake `json:"id"`
	Name string    `json:"name"`
}
