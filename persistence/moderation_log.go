package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The moderation log is a part of the audit log, in the form that Semaphore's clients know.

// moderationKinds has the kinds of audit entries that the moderation log shows, with their action and fixed metadata.
const moderationKinds = `(VALUES
	('moderation.ban', 'BAN_USER', '{}'::jsonb), ('moderation.unban', 'UNBAN_USER', NULL), ('moderation.kick', 'KICK_USER', NULL),
	('moderation.timeout', 'TIMEOUT_USER', NULL), ('moderation.removeTimeout', 'REMOVE_TIMEOUT', NULL),
	('voice.mute', 'TIMEOUT_USER', '{"voiceMute": true}'),
	('moderation.mute', 'TIMEOUT_USER', '{"voiceMute": true}'), ('moderation.unmute', 'REMOVE_TIMEOUT', '{"voiceMute": true}'),
	('moderation.deafen', 'TIMEOUT_USER', '{"voiceMute": true, "deafen": true}'),
	('moderation.undeafen', 'REMOVE_TIMEOUT', '{"voiceMute": true, "deafen": true}'),
	('message.remove', 'DELETE_MESSAGE', '{"authorId": null}'), ('message.removeMany', 'DELETE_MESSAGE', NULL),
	('thread.remove', 'DELETE_MESSAGE', NULL), ('reaction.clear', 'DELETE_MESSAGE', NULL),
	('message.pin', 'PIN_MESSAGE', NULL), ('message.unpin', 'UNPIN_MESSAGE', NULL)) AS k (kind, action, metadata)`

// moderationMetadata is a protocol.LogDetails for the audit entry e of the kind k, or null.
const moderationMetadata = `(SELECT coalesce(coalesce(k.metadata, '{}') || jsonb_object_agg(field, after), k.metadata) FROM (
		SELECT field, after FROM jsonb_to_recordset(e.changes) AS c (field text, after jsonb)
		WHERE field IN ('durationSeconds', 'expiresAt', 'deleteMessageSeconds', 'messageCount', 'reactionCount')
		UNION ALL SELECT 'expiresAt', to_jsonb(to_char(after::timestamptz AT TIME ZONE 'UTC', ` + isoFormat + `))
		FROM jsonb_to_recordset(e.changes) AS c (field text, after text) WHERE field = 'timedOutUntil' AND after IS NOT NULL
		UNION ALL SELECT 'authorId', to_jsonb(e.user_id)
		WHERE k.action = 'DELETE_MESSAGE' AND e.kind <> 'thread.remove' AND e.user_id IS NOT NULL) AS detail)`

// moderationLog is a FROM clause: the audit entries e, each with its entry l of the moderation log. Imported and older entries
// keep what their log has said. The removal of a thread counts only if it had messages. No entry about reactions or replies names
// their message, because programs would conclude that it was deleted.
const moderationLog = `audit_entry e JOIN ` + moderationKinds + ` ON k.kind = e.kind
		AND (e.kind <> 'thread.remove' OR e.log_metadata IS NOT NULL OR e.changes @> '[{"field": "messageCount"}]')
	CROSS JOIN LATERAL (
		SELECT coalesce(e.log_id, e.id) AS id, coalesce(e.log_created_at, e.created_at) AS created_at, k.action,
			coalesce(e.log_metadata, ` + moderationMetadata + `) AS metadata,
			CASE WHEN k.action NOT LIKE '%MESSAGE' THEN e.user_id END AS target_user_id,
			CASE WHEN e.kind IN ('message.remove', 'message.pin', 'message.unpin')
				OR e.kind = 'thread.remove' AND e.log_metadata ? 'authorId' THEN e.target_id END AS target_message_id) AS l`

var (
	// In selectModerationLog, u is the target user and o the moderator. Either user may be missing. See AuditQuery.args.
	selectModerationLog = query(`
		SELECT l.id, e.community_id, e.actor_id, l.target_user_id, m.id, l.action, e.reason, coalesce(l.metadata, 'null'), l.created_at,
			` + isHiddenEntry + `, m.channel_id, m.parent_message_id, m.author_id, coalesce(m.seq, 0), m.sent_at, ` + userAndModerator + `
		FROM ` + moderationLog + ` LEFT JOIN app_user u ON u.id = l.target_user_id LEFT JOIN app_user o ON o.id = e.actor_id
		LEFT JOIN message m ON m.id = l.target_message_id
		WHERE e.community_id = $6 AND ($7 = '' OR l.action = $7)
		ORDER BY e.created_at DESC, e.id DESC LIMIT $8 OFFSET $9`)

	countModerationLog = query(`SELECT count(*) FROM ` + moderationLog + ` WHERE e.community_id = $1 AND ($2 = '' OR l.action = $2)`)
)

// ModerationLog reads a page of the moderation log, newest first, and counts the entries of all pages. It hides the same
// details as AuditLog.
func (db *DB) ModerationLog(ctx context.Context, req protocol.ListModerationLog, reader protocol.Caller,
	grant protocol.AuditGrant) (protocol.ModerationLog, error) {
	var log protocol.ModerationLog
	q := AuditQuery{Community: req.CommunityID, Reader: reader, Grant: grant}
	b := &pgx.Batch{}
	queueRowOrZero(b, &log.Total, countModerationLog, req.CommunityID, req.Action)
	queueList(b, &log.Logs, scanModerationEntry, selectModerationLog, q.args(req.Action, req.Limit, req.Offset)...)
	err := db.pool.SendBatch(ctx, b).Close()
	return log, TranslateError(err, "read moderation log of "+req.CommunityID.String())
}

func scanModerationEntry(row pgx.CollectableRow) (e protocol.ModerationEntry, err error) {
	var m protocol.MessageRef
	var isHidden bool
	err = scanWithUsers(row, &e.TargetUser, &e.Moderator, &e.ID, &e.CommunityID, &e.ModeratorID, &e.TargetUserID, &e.TargetMessageID,
		&e.Action, &e.Reason, &e.Metadata, &e.CreatedAt, &isHidden, &m.ChannelID, &m.ParentMessageID, &m.AuthorID, &m.Seq, &m.SentAt)
	if isHidden {
		e = protocol.ModerationEntry{
			ID: e.ID, CommunityID: e.CommunityID, ModeratorID: e.ModeratorID, Moderator: e.Moderator,
			Action: e.Action, CreatedAt: e.CreatedAt,
		}
	}
	if e.TargetMessageID != nil {
		m.ID = *e.TargetMessageID
		e.TargetMessage = &m
	}
	return e, err
}
