package importdb

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Limits of names, in characters.
const (
	maxName     = 100
	MaxRoleName = 50
)

const maxRolesOfMember = 50 // as in package community

// The tables into which an import copies rows, ordered so that each row exists before other rows refer to it.
//   - The second argument of newTable resolves a conflict with an existing row, for example by changing a name that
//     is taken. If it is nil, a conflicting row is refused.
//   - A reference is a foreign key. If the row that it refers to is missing, mayBeMissing stores null, while mustExist and
//     mustExistIfSet refuse the imported row. mustExistIfSet accepts a null reference.
var (
	Users = newTable("app_user", freeUsername,
		column("username", "text"), column("email", "text"), column("verified", "boolean"), column("password_hash", "text"), column("role", "text"),
		column("created_at", "timestamptz"), column("last_seen", "timestamptz"), column("display_name", "text"), column("bio", "text"),
		column("status", "text"), column("status_updated_at", "timestamptz"), column("storage_quota_bytes", "bigint"),
		column("banned", "boolean"), column("banned_at", "timestamptz"), column("placeholder", "boolean"))

	// An instance owner could forge an export with the IDs of existing users, in order to read their messages. So imports
	// add logins and push subscriptions only to imported users who have not been online here (mustBeUnused). They add members
	// only to new conversations (mustBeNew), and messages and reactions only in the name of imported users (mustBeImported).
	Logins = newTable("refresh_token", nil,
		reference("user_id", "app_user", mustBeUnused), column("family_id", "uuid"), column("token_hash", "bytea"), column("created_at", "timestamptz"),
		column("expires_at", "timestamptz"), column("last_used_at", "timestamptz"), column("consumed_at", "timestamptz"),
		column("device_name", "text"), column("user_agent", "text"), column("ip_address", "text"), column("device_id", "uuid"))

	Appearance = newTable("user_appearance_settings", nil,
		reference("user_id", "app_user", mustExist), column("theme_mode", "text"), column("accent_color", "text"), column("intensity", "text"),
		column("created_at", "timestamptz"), column("updated_at", "timestamptz"),
		column("base_color", "text"), column("match_system", "boolean"), column("load_remote_content", "boolean"),
		column("dark_theme", "text"), column("light_theme", "text"), column("custom_dark", "jsonb"), column("custom_light", "jsonb"))

	NotificationSettings = newTable("user_notification_settings", nil,
		reference("user_id", "app_user", mustExist), column("desktop_enabled", "boolean"), column("play_sound", "boolean"), column("sound_type", "text"),
		column("do_not_disturb", "boolean"), column("dnd_start_time", "text"), column("dnd_end_time", "text"), column("default_channel_level", "text"),
		column("dm_notifications", "boolean"), column("created_at", "timestamptz"), column("updated_at", "timestamptz"),
		column("friend_request_notifications", "boolean"))

	Blocks = newTable("user_block", nil,
		reference("blocker_id", "app_user", mustBeImported), reference("blocked_id", "app_user", mustExist), column("created_at", "timestamptz"))

	Friendships = newTable("friendship", nil,
		reference("user_a_id", "app_user", mustBeImported), reference("user_b_id", "app_user", mustBeImported), column("created_at", "timestamptz"), column("status", "text"))

	PushSubscriptions = newTable("push_subscription", nil,
		reference("user_id", "app_user", mustBeUnused), column("endpoint", "text"), column("keys", "jsonb"), column("user_agent", "text"),
		column("created_at", "timestamptz"), column("updated_at", "timestamptz"), column("session_id", "uuid"))

	Communities = newTable("community", freeName(" ", maxName),
		column("name", "text"), column("created_at", "timestamptz"), column("description", "text"),
		column("default_notification_level", "text"))

	Members = newTable("membership", nil,
		column("joined_at", "timestamptz"), reference("user_id", "app_user", mustExist), reference("community_id", "community", mustExist))

	Roles = newTable("role", freeName(" ", maxName),
		column("name", "text"), reference("community_id", "community", mustExistIfSet), column("is_default", "boolean"), column("actions", "text[]"),
		column("created_at", "timestamptz"), column("kind", "text"))

	RoleAssignments = newTable("role_assignment", nil,
		reference("user_id", "app_user", mustExist), reference("community_id", "community", mustExistIfSet), reference("role_id", "role", mustExist))

	// CustomRoles have no permissions. They share the position of Member until PlaceRoles moves them.
	CustomRoles = newCheckedTable("role", freeName(" ", MaxRoleName),
		[]rowCheck{atMost(protocol.MaxRoles, "role", "its community has too many", "community_id")},
		column("name", "text"), reference("community_id", "community", mustExist), column("created_at", "timestamptz"), column("color", "text"),
		computed("is_default", "false"), computed("actions", "'{}'"), computed("hoist", "false"))

	// CustomRoleAssignments give an account no role that has since got permissions. A placeholder loses such a role when it is claimed.
	CustomRoleAssignments = newCheckedTable("role_assignment", nil, []rowCheck{
		atMost(maxRolesOfMember, "role_assignment", "its member has too many", "user_id", "community_id"),
		{`EXISTS (SELECT FROM membership m WHERE m.user_id = i.user_id AND m.community_id = i.community_id)`, "its user is not a member"},
		{`NOT EXISTS (SELECT FROM import_row s WHERE ` + persistence.RoleState("i.user_id", "i.community_id") + `)`, "its member has newer roles from Discord"},
		{isPlaceholder("i.user_id") + ` OR EXISTS (SELECT FROM role r WHERE r.id = i.role_id AND ` + persistence.GrantsNothing + `)`,
			"its role has permissions on this server: assign it yourself"},
	}, reference("user_id", "app_user", mustExist), reference("community_id", "community", mustExist), reference("role_id", "role", mustExist))

	// Categories follow those that the community has.
	Categories = newCheckedTable("category", nil,
		[]rowCheck{atMost(protocol.MaxCategories, "category", "its community has too many", "community_id")},
		column("name", "text"), reference("community_id", "community", mustExist), column("created_at", "timestamptz"),
		computed("position", `(SELECT coalesce(max(k.position), -1) FROM category k WHERE k.community_id = i.community_id) + i.n`))

	Channels = newTable("channel", freeName(" ", maxName),
		column("name", "text"), reference("community_id", "community", mustExist), column("created_at", "timestamptz"), column("type", "text"),
		column("position", "integer"), column("slowmode_seconds", "integer"), column("is_private", "boolean"))

	// CategorizedChannels have their category from the start, because it decides whether their name is taken.
	CategorizedChannels = newTable("channel", Channels.variant, slices.Concat(Channels.columns[1:], []tableColumn{{
		name: "category_id", cast: "uuid", filter: `(SELECT k.id FROM category k WHERE k.id = i.category_id AND k.community_id = i.community_id)`,
	}})...)

	ChannelMembers = newTable("channel_membership", nil,
		column("joined_at", "timestamptz"), reference("user_id", "app_user", mustExist), reference("channel_id", "channel", mustExist),
		reference("added_by", "app_user", mayBeMissing), computed("follows_roles", "true") /* until SettleLists */)

	ChannelOverrides = newTable("channel_notification_override", nil,
		reference("user_id", "app_user", mustExist), reference("channel_id", "channel", mustExist), column("level", "text"),
		column("created_at", "timestamptz"), column("updated_at", "timestamptz"))

	AliasGroups = newTable("alias_group", freeName("-", maxName),
		column("name", "text"), reference("community_id", "community", mustExist), column("created_at", "timestamptz"))

	AliasMembers = newTable("alias_group_member", nil,
		reference("alias_group_id", "alias_group", mustExist), reference("user_id", "app_user", mustExist))

	Bans = newTable("community_ban", nil,
		reference("community_id", "community", mustExist), reference("user_id", "app_user", mustExist), reference("moderator_id", "app_user", mayBeMissing),
		column("reason", "text"), column("created_at", "timestamptz"), column("expires_at", "timestamptz"), column("active", "boolean"))

	Timeouts = newTable("community_timeout", nil,
		reference("community_id", "community", mustExist), reference("user_id", "app_user", mustExist), reference("moderator_id", "app_user", mayBeMissing),
		column("reason", "text"), column("created_at", "timestamptz"), column("expires_at", "timestamptz"))

	Invites = newTable("instance_invite", nil,
		column("code", "text"), reference("created_by", "app_user", mayBeMissing), column("max_uses", "integer"), column("uses", "integer"),
		column("valid_until", "timestamptz"), column("created_at", "timestamptz"), column("disabled", "boolean"))

	InviteUses = newTable("instance_invite_usage", nil,
		reference("invite_id", "instance_invite", mustExist), reference("user_id", "app_user", mustExist), column("used_at", "timestamptz"))

	InviteCommunities = newTable("instance_invite_default_community", nil,
		reference("invite_id", "instance_invite", mustExist), reference("community_id", "community", mustExist))

	// Groups has the members of a one-to-one conversation in pair_low and pair_high, sorted by ID; otherwise null.
	Groups = newTable("direct_message_group", freePair,
		column("name", "text"), column("created_at", "timestamptz"), column("is_group", "boolean"), column("pair_low", "uuid"), column("pair_high", "uuid"))

	GroupMembers = newTable("direct_message_group_member", nil,
		reference("group_id", "direct_message_group", mustBeNew), reference("user_id", "app_user", mustExist), column("joined_at", "timestamptz"))
)

// Tables that refer to messages. Import.InsertMessages stores the messages themselves.
var (
	// Files needs files whose bytes are stored already. A trigger counts them for the quotas of their uploaders.
	// An empty file is stored as 0 x 0 pixels, so that the server does not try to measure it. Its thumbnail_tries start
	// at the limit of 5, so that the server does not try to make a thumbnail either. In the SQL, i is the imported row.
	Files = newTable("file", nil,
		column("filename", "text"), column("mime_type", "text"), column("file_type", "text"), column("size", "bigint"), column("checksum", "text"),
		reference("uploaded_by", "app_user", mayBeMissing), column("uploaded_at", "timestamptz"), column("resource_type", "text"),
		column("storage_type", "text"), column("storage_path", "text"), column("thumbnail_path", "text"),
		reference("user_id", "app_user", mustExistIfSet), reference("community_id", "community", mustExistIfSet), reference("message_id", "message", mustExistIfSet),
		column("memo", "jsonb"),
		computed("width", `CASE WHEN i.size = 0 THEN 0 END`), computed("height", `CASE WHEN i.size = 0 THEN 0 END`),
		computed("thumbnail_tries", `CASE WHEN i.size = 0 THEN 5 ELSE 0 END`))

	// PreviewImages has the columns of Files. Store the messages first.
	PreviewImages = newCheckedTable("file", nil, []rowCheck{{
		`EXISTS (SELECT FROM message m WHERE m.id = i.message_id AND strpos(m.extra::text, i.id::text) > 0)`,
		"its link preview was removed, or its message was changed on this server",
	}}, Files.columns[1:]...)

	messageHasContent = []rowCheck{{
		`NOT ` + persistence.RowExists(`FROM message m WHERE m.id = i.message_id AND m.extra -> 'thread' -> 'emptied' IS NOT NULL`),
		"its message was deleted on this server",
	}}

	Attachments = newCheckedTable("message_attachment", nil, messageHasContent,
		reference("message_id", "message", mustBeImported), reference("file_id", "file", mustBeImported), column("position", "integer"))

	Reactions = newCheckedTable("message_reaction", nil, messageHasContent,
		reference("message_id", "message", mustExist), column("emoji", "text"), reference("user_id", "app_user", mustBeImported), column("created_at", "timestamptz"))

	Subscribers = newTable("thread_subscriber", nil,
		reference("user_id", "app_user", mustExist), reference("parent_message_id", "message", mustExist), column("subscribed_at", "timestamptz"))

	Receipts = newTable("read_receipt", nil,
		reference("user_id", "app_user", mustExist), reference("channel_id", "channel", mustExistIfSet),
		reference("direct_message_group_id", "direct_message_group", mustExistIfSet), reference("last_read_message_id", "message", mustExist),
		column("last_read_at", "timestamptz"), computed("last_read_seq", lastReadColumn("seq")), computed("last_read_sent_at", lastReadColumn("sent_at")))

	Notifications = newTable("notification", nil,
		reference("user_id", "app_user", mustExist), column("type", "text"), reference("message_id", "message", mustExistIfSet),
		reference("channel_id", "channel", mustExistIfSet), reference("direct_message_group_id", "direct_message_group", mustExistIfSet),
		reference("author_id", "app_user", mustExist), reference("parent_message_id", "message", mayBeMissing), column("read", "boolean"),
		column("dismissed", "boolean"), column("created_at", "timestamptz"))

	// ModerationLogs go to the audit log. Their action is given as the kind.
	ModerationLogs = newTable("audit_entry", nil,
		reference("community_id", "community", mustExist), reference("actor_id", "app_user", mayBeMissing),
		reference("user_id", "app_user", mayBeMissing).storedAs(`coalesce((SELECT id FROM app_user WHERE id = i.user_id),
			(SELECT author_id FROM message WHERE id = i.target_id))`),
		reference("target_id", "message", mayBeMissing), column("kind", "text").storedAs(`audit_kind_of(i.kind, i.log_metadata)`),
		column("reason", "text"), column("log_metadata", "jsonb").storedAs(`coalesce(i.log_metadata, 'null')`),
		column("created_at", "timestamptz"), computed("act_id", "i.id"), computed("source", "'USER'"),
		computed("changes", `audit_changes_of(i.log_metadata)`), computed("had_user", `i.kind NOT LIKE '%MESSAGE'`),
		computed("channel_id", `(SELECT channel_id FROM message WHERE id = i.target_id)`),
		computed("was_private", `i.kind LIKE '%MESSAGE'`))

	Clips = newTable("replay_clip", nil,
		reference("user_id", "app_user", mustExist), reference("file_id", "file", mustBeImported), reference("channel_id", "channel", mayBeMissing),
		column("duration_seconds", "integer"), column("is_public", "boolean"), column("captured_at", "timestamptz"),
		column("name", "text"))
)

// isPlaceholder is an SQL condition: nobody has claimed the user with this id.
func isPlaceholder(id string) string {
	return `EXISTS (SELECT FROM app_user u WHERE u.id = ` + id + ` AND u.placeholder)`
}

// lastReadColumn is an SQL expression: a column of the last read message of the receipt i, if it is in the same place.
func lastReadColumn(column string) string {
	return `(SELECT m.` + column + ` FROM message m WHERE m.id = i.last_read_message_id AND coalesce(m.channel_id, m.direct_message_group_id)
		= coalesce(i.channel_id, i.direct_message_group_id))`
}

// The following functions resolve a conflict with an existing row. r is a fresh copy of the refused row, and n is the
// number of the attempt, starting at 1. They change r and describe the change, or return "" to give up.

// freeUsername first removes the e-mail address (n = 1). Then it tries each new username twice: name_2 with the address
// (n = 2), name_2 without it (n = 3), name_3 with the address (n = 4), and so on.
func freeUsername(t *Table, r *Row, n int) string {
	name, email := t.index("username"), t.index("email")
	if r.Values[name] == nil {
		return ""
	}
	if n == 1 {
		r.Values[email] = nil
		return "another user has its e-mail address: left empty"
	}
	const maxLength = 32 // of a username
	number := n/2 + 1    // 2, 2, 3, 3, ...
	r.Values[name] = new(withSuffix(*r.Values[name], "_"+r.numberOrID(number, n), maxLength))
	if n%2 == 0 {
		return "its username was taken: changed"
	}
	r.Values[email] = nil
	return "its username and e-mail address were taken: changed"
}

// freeName appends the separator and a number to the name of a row: 2 in the first attempt, then 3, and so on.
func freeName(separator string, maxLength int) func(*Table, *Row, int) string {
	return func(t *Table, r *Row, n int) string {
		name := r.Values[t.index("name")]
		if name == nil {
			return ""
		}
		r.Values[t.index("name")] = new(withSuffix(*name, separator+r.numberOrID(n+1, n), maxLength))
		return "its name was taken: changed"
	}
}

// numberOrID returns number as text. In the last two of the maxVariants attempts, it returns the end of the row's ID.
func (r *Row) numberOrID(number, attempt int) string {
	if id := *r.Values[0]; attempt >= maxVariants-1 { // newTable adds the ID as the first column
		return id[strings.LastIndexByte(id, '-')+1:]
	}
	return strconv.Itoa(number)
}

// withSuffix appends a suffix to a name, and shortens the name so that the result has at most limit characters.
func withSuffix(name, suffix string, limit int) string {
	runes := []rune(name)
	return string(runes[:min(len(runes), limit-len(suffix))]) + suffix
}

// freePair clears pair_low and pair_high if the two users already have a conversation. Both conversations are then stored,
// but when one user starts a conversation with the other, the server opens the one that was there before.
func freePair(t *Table, r *Row, n int) string {
	low, high := t.index("pair_low"), t.index("pair_high")
	if n > 1 || r.Values[low] == nil {
		return ""
	}
	r.Values[low], r.Values[high] = nil, nil
	return "its members have another conversation already: both stay"
}
