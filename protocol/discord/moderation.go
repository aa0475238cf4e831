package discord

// Ban is a current ban.
type Ban struct {
	User   User    `json:"user"`
	Reason *string `json:"reason"`
}

// AuditLog is a page of the moderation log.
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

// The actions that the moderation log records.
const (
	AuditKick          AuditAction = 20
	AuditBan           AuditAction = 22
	AuditUnban         AuditAction = 23
	AuditMemberUpdate  AuditAction = 24
	AuditMessageDelete AuditAction = 72
	AuditBulkDelete    AuditAction = 73
	AuditPin           AuditAction = 74
	AuditUnpin         AuditAction = 75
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

// AuditChange is a change of one field. The log doesn't record old values.
type AuditChange struct {
	Key      string `json:"key"`
	NewValue any    `json:"new_value,omitempty"`
}
