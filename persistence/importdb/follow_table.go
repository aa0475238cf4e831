package importdb

import (
	"slices"

	"github.com/rookery-chat/rookery/persistence"
)

var (
	// InstanceSettings is only for Follow: ReplaceInstance stores the row.
	InstanceSettings = newTable("instance_settings", nil, column("name", "text"), column("description", "text"),
		column("registration_mode", "text"), column("default_storage_quota_bytes", "bigint"), column("max_file_size_bytes", "bigint"),
		column("sso_required", "boolean"))

	// UserPictures is only for Follow: see link.go.
	UserPictures = newTable(Users.name, nil, column("avatar_file_id", "uuid"), column("banner_file_id", "uuid"))
	// CommunityPictures is the same for communities.
	CommunityPictures = newTable(Communities.name, nil, UserPictures.columns[1:]...)

	// LaterGroupMembers also join the conversations of earlier imports. They can read these, so the source must not be forged.
	LaterGroupMembers = newTable(GroupMembers.name, nil,
		slices.Concat([]tableColumn{reference("group_id", "direct_message_group", mustBeImported)}, GroupMembers.columns[2:])...)

	// LaterIdentities also link accounts that are in use here. They are a way to log in, so the source must not be forged either.
	LaterIdentities = newTable(Identities.name, nil,
		slices.Concat([]tableColumn{reference("user_id", "app_user", mustBeImported)}, Identities.columns[2:])...)

	// Pins leaves a pin alone that is older than the message's import: an earlier release has stored it, and a user has removed it.
	Pins = newSetting("pin of a message", "message",
		`pinned = true, pinned_at = coalesce(t.pinned_at, i.pinned_at), pinned_by = CASE WHEN t.pinned THEN t.pinned_by
			ELSE (SELECT u.id FROM app_user u WHERE u.id = i.pinned_by) END`,
		rowCheck{`t.deleted_at IS NULL AND (t.pinned OR i.pinned_at > (SELECT run.started_at FROM import_row stored
			JOIN import_run run ON run.id = stored.run_id WHERE stored.kind = 'message' AND stored.id = t.id))`,
			"it was removed on this server"},
		column("pinned_at", "timestamptz"), column("pinned_by", "uuid"))
)

func fieldOf(name string, columns ...string) field { return field{name: name, columns: columns} }

func minorField(name string, columns ...string) field {
	return field{name: name, columns: columns, isMinor: true}
}

func pictureField(name string) field {
	column := name + "_file_id"
	return field{name: name, columns: []string{column}, onlyIf: `i.` + column + ` IS NULL OR EXISTS (
		SELECT FROM file f WHERE f.id = i.` + column + ` AND f.deleted_at IS NULL AND ` + persistence.IsImported("file", "f.id") + `
			AND f.resource_type IN ('USER_AVATAR', 'USER_BANNER', 'COMMUNITY_AVATAR', 'COMMUNITY_BANNER'))`}
}

// isHiddenByOverride is an SQL condition on the channel t.
const isHiddenByOverride = `EXISTS (SELECT FROM permission_override o WHERE o.channel_id = t.id AND 'READ_CHANNEL' = ANY (o.deny))`

// The fields that follow the origin. All other columns stay as they were first imported.
func init() {
	mayChangeCredentials := `may.change_used_accounts OR ` + importedUnused("t.id")
	follow(Users, "app_user",
		field{name: "username", columns: []string{"username"}, onlyIf: mayChangeCredentials},
		field{name: "email address", columns: []string{"email", "verified"}, onlyIf: mayChangeCredentials, safeIf: importedUnused("t.id")},
		field{
			name: "password", columns: []string{"password_hash"}, endsSession: true,
			onlyIf: `(` + mayChangeCredentials + `) AND (i.password_hash <> '' OR may.add_owners)`,
			safeIf: `starts_with(t.password_hash, '$2')`, // this server makes no bcrypt hashes
			unchangedIf: `b.foreign_id::jsonb ->> '` + persistence.RenewedHash + `'
				= encode(sha256(convert_to(t.password_hash, 'UTF8')), 'hex')`,
		},
		field{
			name: "role in the instance", columns: []string{"role"}, safeIf: `i.role <> 'OWNER' AND ` + importedUnused("t.id"),
			onlyIf: `may.add_owners OR i.role <> 'OWNER' AND may.change_used_accounts`,
		},
		field{
			name: "ban", columns: []string{"banned"}, onlyIf: `t.role <> 'OWNER' OR may.add_owners`, safeIf: `i.banned`, endsSession: true,
			alsoSets: `banned_at = i.banned_at, banned_by = NULL, ban_reason = NULL`,
		},
		fieldOf("display name", "display_name"), fieldOf("bio", "bio"), fieldOf("storage quota", "storage_quota_bytes"),
		field{name: "status", columns: []string{"status"}, alsoSets: `status_updated_at = i.status_updated_at, status_expires_at = NULL`})

	follow(InstanceSettings, "instance_settings", fieldOf("name", "name"), fieldOf("description", "description"),
		field{
			name: "registration", columns: []string{"registration_mode"},
			safeIf: `t.registration_mode = 'OPEN' OR i.registration_mode = 'CLOSED'`,
		},
		fieldOf("storage quota", "default_storage_quota_bytes"), fieldOf("file size limit", "max_file_size_bytes"),
		field{name: "password login", columns: []string{"sso_required"}, onlyIf: `may.add_owners`, safeIf: `i.sso_required`})
	follow(Providers, "sso_provider", field{name: "switch", columns: []string{"enabled"}, safeIf: `NOT i.enabled`},
		field{name: "client ID", columns: []string{"client_id"}, onlyIf: `may.add_owners`},
		fieldOf("registration", "allows_registration"), fieldOf("admin claim", "role_mappings"))

	for _, t := range []*Table{UserPictures, CommunityPictures} {
		follow(t, t.name, pictureField("avatar"), pictureField("banner"))
	}
	follow(Communities, "community", fieldOf("name", "name"), fieldOf("description", "description"))

	follow(Roles, "role", fieldOf("name", "name"), field{
		name: "set of permissions", columns: []string{"actions"},
		onlyIf: `NOT t.self_assignable OR i.actions <@ t.actions`, safeIf: `i.actions <@ t.actions`,
	})
	hasSameActions := `t.actions @> i.actions AND t.actions <@ i.actions` // the splits are differences from these
	follow(RoleSplits, "role",
		field{
			name: "set of added permissions", columns: []string{"granted"}, ours: `t.granted_actions`,
			safeIf:   `i.granted <@ t.granted_actions`,
			alsoSets: `granted_actions = i.granted`, onlySets: true, onlyIf: hasSameActions + ` AND NOT t.self_assignable`,
		},
		field{
			name: "set of withheld permissions", columns: []string{"withheld"}, ours: `t.withheld_actions`,
			alsoSets: `withheld_actions = i.withheld`, onlySets: true, onlyIf: hasSameActions, safeIf: `i.withheld @> t.withheld_actions`,
		})
	follow(RoleStyles, "role", fieldOf("color", "color"), fieldOf("heading", "hoist"))
	follow(RolePositions, "role", field{name: "position", columns: []string{"position"}, theirs: importedPosition})

	follow(Channels, "channel", fieldOf("name", "name"), minorField("position", "position"), field{
		name: "privacy", columns: []string{"is_private"}, ours: `t.is_private AND NOT t.private_by_override`,
		alsoSets: `is_private = i.is_private OR ` + isHiddenByOverride + `,
			private_by_override = NOT i.is_private AND ` + isHiddenByOverride + `, hidden_by = NULL, open_roles = NULL`,
		onlySets: true, safeIf: `i.is_private AND (t.opened_at IS NULL OR b.id IS NOT NULL)`, hides: true, then: unlistLeftovers,
		onlyIf: `i.is_private OR NOT ` + hasOwn("message", `o.channel_id = t.id AND o.deleted_at IS NULL`), // they were written in private
	}, fieldOf("slow mode", "slowmode_seconds"))

	follow(Bans, "community_ban", field{
		name: "duration", columns: []string{"active", "expires_at", "created_at"}, safeIf: `i.active AND i.created_at > t.created_at`,
	}, minorField("reason", "reason")).returns = true
	follow(Timeouts, "community_timeout", field{
		name: "duration", columns: []string{"expires_at"}, safeIf: `i.expires_at > t.expires_at`,
	}, minorField("reason", "reason")).returns = true

	follow(Invites, "instance_invite", field{name: "validity", columns: []string{"disabled"}, safeIf: `i.disabled`},
		fieldOf("limit", "max_uses", "valid_until"),
		field{name: "number of uses", columns: []string{"uses"}, safeIf: `i.uses > t.uses`, isMinor: true})
	follow(Webhooks, "webhook", minorField("name", "name"), minorField("picture", "avatar_url"),
		field{name: "token", columns: []string{"token_hash"}, safeIf: `t.token_salt IS NULL`})
	follow(Logins, "refresh_token", field{name: "use", columns: []string{"consumed_at"}, safeIf: `t.consumed_at IS NULL`})

	follow(Friendships, "friendship", field{
		name: "status", columns: []string{"status", "user_a_id", "user_b_id"}, safeIf: `i.status = 'BLOCKED'`,
		onlyIf: `ARRAY[t.user_a_id, t.user_b_id] <@ ARRAY[i.user_a_id, i.user_b_id]`,
	})
	follow(Groups, "direct_message_group", fieldOf("name", "name"))
	follow(AliasGroups, "alias_group", fieldOf("name", "name"))
	follow(Emoji, "custom_emoji", fieldOf("name", "name"))
	follow(Sounds, "sound", fieldOf("name", "name", "emoji"))
	follow(Clips, "replay_clip", field{name: "visibility", columns: []string{"is_public"}, safeIf: `NOT i.is_public`})

	follow(Appearance, "user_appearance_settings", fieldOf("theme", "theme_mode", "accent_color", "intensity", "base_color",
		"match_system", "dark_theme", "light_theme", "custom_dark", "custom_light"), fieldOf("remote content", "load_remote_content"))
	follow(NotificationSettings, "user_notification_settings", fieldOf("sound", "play_sound", "sound_type"),
		fieldOf("quiet time", "do_not_disturb", "dnd_start_time", "dnd_end_time"),
		fieldOf("level", "desktop_enabled", "default_channel_level", "dm_notifications", "friend_request_notifications"))
	follow(TimeZones, "user_notification_settings", fieldOf("name", "time_zone"))
	follow(ChannelOverrides, "channel_notification_override", fieldOf("level", "level"))
	follow(Notifications, "notification", minorField("state", "read", "dismissed"))
	follow(Receipts, "read_receipt", field{
		name: "position", columns: []string{"last_read_message_id"}, safeIf: `i.last_read_at > t.last_read_at`, isMinor: true,
		alsoSets: `last_read_at = i.last_read_at, last_read_seq = ` + lastReadColumn("seq") + `,
			last_read_sent_at = ` + lastReadColumn("sent_at"),
	})
}
