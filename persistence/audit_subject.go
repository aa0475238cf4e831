package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var auditSubjects = map[protocol.AuditSubject]string{}

// auditSubject declares the query of a subject. Call it only to initialize package variables.
//
// The query selects one row, or none if the subject doesn't exist. It finds that row with the table "target", which has
// the fields of the protocol.AuditRecord. The column "name" is the target's name, and diffValues compares all columns.
// Lists need a fixed order. Select the IDs of users and channels, never their names, which can be erased or hidden later.
// Personal texts need a case in the SQL function audit_forget_authors.
func auditSubject(subject protocol.AuditSubject, sql string) protocol.AuditSubject { //nolint:unparam // a variable needs a result
	auditSubjects[subject] = query(`
		SELECT to_jsonb(subject) FROM (VALUES ($1::uuid, $2::uuid, $3::uuid, $4::text)) AS target (id, community_id, user_id, code)
		CROSS JOIN LATERAL (` + sql + `) AS subject`)
	return subject
}

// readAuditSubject returns the present fields of a record's subject, or nil if there is none.
func readAuditSubject(ctx context.Context, tx pgx.Tx, r *protocol.AuditRecord) (fields map[string]any, err error) {
	if r.Subject == "" {
		return fields, nil
	}
	sql, isDeclared := auditSubjects[r.Subject]
	if !isDeclared {
		return nil, fmt.Errorf("the audit subject %q has no query", r.Subject)
	}
	err = tx.QueryRow(ctx, sql, r.Target, r.Community, r.User, r.Code).Scan(&fields)
	return fields, replaceNoRows(err, nil)
}

var auditedRetention = chosenDays("c", "message") + ` AS "messageRetentionDays", ` + chosenDays("c", "file") + ` AS "fileRetentionDays"`

func sortedArray(array string) string { return `ARRAY (SELECT unnest(` + array + `) ORDER BY 1)` }

// auditedOverrides selects the overrides o of the channel or category c, by role or user. allow is what o allows.
func auditedOverrides(column, allow string) string {
	return `(SELECT jsonb_object_agg(o.target_id, jsonb_build_object('allowed', ` + sortedArray(allow) + `,
		'denied', ` + sortedArray("o.deny") + `))
		FROM permission_override o WHERE o.` + column + ` = c.id) AS overrides`
}

// effectiveAllow is o.allow as rules.Channel.EffectiveOverrides has it.
const effectiveAllow = `CASE WHEN NOT ` + isGated + ` OR o.role_id = ANY (c.open_roles) THEN o.allow
	ELSE array_remove(o.allow, 'READ_CHANNEL') END`

var (
	_ = auditSubject(protocol.AuditServer, `
		SELECT name, description, registration_mode AS "registrationMode", member_invites AS "memberInvites",
			default_storage_quota_bytes AS "defaultQuotaBytes", max_file_size_bytes AS "maxFileSizeBytes",
			`+auditedRetention+`, `+chosenDays("c", "log")+` AS "logRetentionDays",
			allows_publishing AS "allowsPublishing", public_contact AS "publicContact", trash_days AS "trashDays",
			visitors_per_day AS "visitorsPerDay", invited_per_day AS "invitedPerDay", first_contacts_per_day AS "firstContactsPerDay"
		FROM instance_settings c`)

	_ = auditSubject(protocol.AuditUser, `
		SELECT u.role = 'OWNER' AS owner, u.banned, u.storage_quota_bytes AS "quotaBytes",
			ARRAY (SELECT a.role_id FROM role_assignment a WHERE a.user_id = u.id AND a.community_id IS NULL ORDER BY 1) AS roles
		FROM app_user u WHERE u.id = target.user_id`)

	_ = auditSubject(protocol.AuditImport, `
		SELECT coalesce(nullif(i.name, ''), i.file_name) AS name, i.source, i.state IN ('CHECKING', 'IMPORTING') AS running
		FROM import_task i WHERE i.id = target.id AND i.state <> 'DELETED'`)

	_ = auditSubject(protocol.AuditCommunity, `
		SELECT c.name, c.description, c.avatar_file_id AS "iconFile", c.banner_file_id AS "bannerFile", c.rules, c.language,
			c.default_notification_level AS "defaultNotificationLevel", `+audienceOf+` AS audience,
			c.approval_required AS "approvalRequired", nullif(array_to_string(c.application_questions, E'\n'), '') AS questions,
			c.join_channel_id AS "joinChannel", `+auditedRetention+`, `+chosenDays("c", "log")+` AS "logRetentionDays"
		FROM community c WHERE c.id = coalesce(target.community_id, target.id) AND c.deleted_at IS NULL`)

	// A timeout or mute outlasts the membership.
	_ = auditSubject(protocol.AuditMember, `
		SELECT m.id IS NOT NULL AS member, m.nickname, m.pending, t.expires_at AS "timedOutUntil", v.id IS NOT NULL AS "voiceMuted",
			EXISTS (SELECT FROM community_voice_deafen d WHERE d.user_id = u.id AND d.community_id = target.community_id) AS "voiceDeafened",
			ARRAY (SELECT a.role_id FROM role_assignment a WHERE a.user_id = u.id AND a.community_id = target.community_id ORDER BY 1) AS roles,
			(SELECT `+sortedArray(roleActions)+` FROM role r WHERE r.bot_id = u.id AND r.community_id = target.community_id LIMIT 1) AS permissions
		FROM app_user u
		LEFT JOIN membership m ON m.user_id = u.id AND m.community_id = target.community_id
		LEFT JOIN community_timeout t ON t.user_id = u.id AND t.community_id = target.community_id
		LEFT JOIN community_voice_mute v ON v.user_id = u.id AND v.community_id = target.community_id
		WHERE u.id = target.user_id`)

	// The server's roles have no trash, so only the log says who had a deleted one.
	_ = auditSubject(protocol.AuditRole, `
		SELECT r.name, `+sortedArray(roleActions)+` AS permissions, s.position, s.color, s.hoist, s.mentionable, s."selfAssignable",
			nullif(r.group_name, '') AS "roleGroup", nullif(r.pick_one, false) AS "pickOne",
			nullif(ARRAY (SELECT a.user_id FROM role_assignment a WHERE a.role_id = r.id AND r.community_id IS NULL
				ORDER BY 1 LIMIT 1000), '{}') AS members
		FROM role r CROSS JOIN LATERAL (SELECT `+roleSettings+`) AS s (position, color, hoist, mentionable, "selfAssignable")
		WHERE r.id = target.id`)

	_ = auditSubject(protocol.AuditRoles, `
		SELECT array_agg(r.id ORDER BY s.position, r.created_at, r.id) AS "roleOrder",
			jsonb_object_agg(r.id, `+sortedArray(roleActions)+`) AS permissions
		FROM role r CROSS JOIN LATERAL (SELECT `+roleSettings+`) AS s (position)
		WHERE r.community_id = target.community_id`)

	_ = auditSubject(protocol.AuditChannel, `
		SELECT c.name, c.type AS "channelType", c.topic, c.category_id AS category, c.position, c.slowmode_seconds AS "slowModeSeconds",
			c.is_private AND NOT c.private_by_override AS private, c.archived_at IS NOT NULL AS archived, c.permissions_synced AS synced,
			nullif(c.slowmode_in_threads, false) AS "slowModeInThreads", nullif(c.publication IS NOT NULL, false) AS published,
			c.publication -> 'language' AS "pageLanguage", c.publication -> 'includesEarlier' AS "publishesEarlier",
			c.publication -> 'includesBots' AS "publishesBots", c.publication ? 'inviteId' AS "invitesVisitors",
			c.publication ? 'showsGuidelines' AS "publishesGuidelines",
			nullif(ARRAY (SELECT user_id FROM channel_membership WHERE channel_id = c.id AND `+isGated+` ORDER BY 1), '{}') AS members,
			CASE WHEN `+isGated+` THEN c.open_roles END AS "openRoleIds",
			c.forum, nullif(c.user_limit, 0) AS "userLimit", `+auditedRetention+`, `+auditedOverrides("channel_id", effectiveAllow)+`
		FROM channel c WHERE c.id = target.id AND c.deleted_at IS NULL`)

	_ = auditSubject(protocol.AuditCategory, `
		SELECT c.name, c.position, `+auditedOverrides("category_id", "o.allow")+` FROM category c WHERE c.id = target.id`)

	_ = auditSubject(protocol.AuditAlias, `
		SELECT g.name, ARRAY (SELECT m.user_id FROM alias_group_member m WHERE m.alias_group_id = g.id ORDER BY 1) AS members
		FROM alias_group g WHERE g.id = target.id`)

	_ = auditSubject(protocol.AuditEmoji, `SELECT e.name FROM custom_emoji e WHERE e.id = target.id`)
	_ = auditSubject(protocol.AuditSticker, `SELECT s.name, s.description, s.keywords FROM sticker s WHERE s.id = target.id`)
	_ = auditSubject(protocol.AuditSound, `SELECT s.name, s.emoji FROM sound s WHERE s.id = target.id`)

	// The code is a secret, so the time of creation tells invites apart.
	_ = auditSubject(protocol.AuditInvite, `
		SELECT i.created_by AS "createdBy", i.created_at AS "createdAt", i.max_uses AS "maxUses", i.uses, i.valid_until AS "expiresAt",
			ARRAY (SELECT d.community_id FROM instance_invite_default_community d
				WHERE d.invite_id = i.id AND target.community_id IS NULL ORDER BY 1) AS communities
		FROM instance_invite i WHERE (i.id = target.id OR i.code = target.code) AND (target.community_id IS NULL
			OR EXISTS (SELECT FROM instance_invite_default_community d WHERE d.invite_id = i.id AND d.community_id = target.community_id))`)

	_ = auditSubject(protocol.AuditWebhook, `
		SELECT w.name, w.channel_id AS channel, w.avatar_file_id AS "avatarFile", w.mentions_everyone AS "mentionsEveryone",
			w.token_hash AS "tokenSecret", w.encrypted_secret AS "signingSecret"
		FROM webhook w WHERE w.id = target.id`)
)
