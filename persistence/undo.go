package persistence

import (
	"context"
	"encoding/json"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// LoggedAction is an entry of a community's audit log, with what the trash has of it. Even a hidden entry has all its fields.
type LoggedAction struct {
	Entry    storedAuditEntry
	IsUndone bool
	Username string // of the affected user
	Items    []ActionItem

	IsUsedSince bool // its channel, or a channel of its category, has a later message or is newer
}

// ActionItem is an item in the trash, or a deleted channel.
type ActionItem struct {
	ID               protocol.AnyID
	Kind             protocol.TrashKind
	Channel          *protocol.ChannelID
	Count            int
	InDeletedChannel bool
}

// Token continues a list after the action.
func (a *LoggedAction) Token() string { return a.Entry.token() }

var (
	selectLoggedActions = query(`
		SELECT ` + auditColumns + `, e.undone, coalesce((SELECT username FROM app_user WHERE id = e.user_id), ''), (
			SELECT json_agg(item ORDER BY channel NULLS FIRST) FROM (
				SELECT i.id, i.kind, i.channel_id AS channel, i.count, c.deleted_at IS NOT NULL AS "inDeletedChannel"
				FROM trash_item i LEFT JOIN channel c ON c.id = i.channel_id
				WHERE i.act_id = e.id AND i.kept_until IS NOT NULL AND NOT i.restoring
				UNION ALL SELECT c.id, 'CHANNEL', NULL, 1, false FROM channel c
				WHERE e.kind = 'channel.delete' AND c.id = e.target_id AND isfinite(c.kept_until)
					AND (SELECT id FROM app_user WHERE id = c.deleter_id) IS NOT DISTINCT FROM e.actor_id) AS item),
			split_part(e.kind, '.', 1) IN ('channel', 'override') AND ` + RowExists(`FROM channel c
				WHERE c.community_id = $6 AND e.target_id IN (c.id, c.category_id) AND date_trunc('milliseconds', e.created_at) <
					greatest(c.created_at, (SELECT sent_at FROM message WHERE channel_id = c.id ORDER BY seq DESC LIMIT 1))`) + `
		FROM audit_entry e
		WHERE e.community_id = $6 AND (e.actor_id = $7 OR $7 IS NULL AND e.actor_id IS NULL AND e.source = 'USER') AND e.created_at >= $8
			AND ($10::uuid IS NULL OR (e.created_at, e.id) < ($9::timestamptz, $10))
		ORDER BY e.created_at DESC, e.id DESC LIMIT $11`)

	cancelWaiting = query(`
		DELETE FROM trash_row t USING trash_item i
		WHERE i.id = t.item_id AND i.kind = 'WAITING' AND i.community_id = $1 AND t.user_id = ANY ($3::text[]::uuid[])
			AND coalesce(t.content ->> 'role_id', t.content ->> 'channel_id') = ANY ($2)`)

	selectRoleIDsOfCommunity = query(`SELECT id FROM role WHERE community_id = $1`)
	markUndone               = query(`UPDATE audit_entry SET undone = true WHERE id = $1`)
)

// LoggedActions lists what q.Actor has done since a time, the newest first. The zero ID stands for all deleted accounts.
func (db *DB) LoggedActions(ctx context.Context, q AuditQuery, since time.Time) (actions []LoggedAction, err error) {
	at, id, ok := parseAuditToken(q.Token)
	if !ok {
		return nil, nil
	}
	b := &pgx.Batch{}
	b.Queue(planForArguments)
	queueList(b, &actions, scanStruct[LoggedAction], selectLoggedActions, q.args(q.Actor, since, at, id, q.Limit)...)
	err = db.pool.SendBatch(ctx, b).Close()
	return actions, TranslateError(err, "list the actions to undo")
}

// PresentSubject reads the fields that an entry has compared, which are nil if the subject is gone, and the community's roles.
func (db *DB) PresentSubject(ctx context.Context, subject protocol.AuditSubject, community protocol.CommunityID,
	e protocol.AuditEntry) (fields json.RawMessage, roles []protocol.AnyID, err error) {
	b := &pgx.Batch{}
	queueRowOrZero(b, &fields, auditSubjects[subject], e.TargetID, community, e.UserID, "" /* code */)
	queueList(b, &roles, pgx.RowTo[protocol.AnyID], selectRoleIDsOfCommunity, community)
	err = db.pool.SendBatch(ctx, b).Close()
	return fields, roles, TranslateError(err, "read what to undo")
}

// MarkUndone keeps an entry from being undone twice.
func (db *DB) MarkUndone(ctx context.Context, entry protocol.AnyID) error {
	return db.exec(ctx, "mark an action as undone", markUndone, entry)
}

// CancelWaiting keeps roles or private channels from returning to former members when they rejoin.
func (db *DB) CancelWaiting(ctx context.Context, community protocol.CommunityID, ids, users []string) error {
	return db.exec(ctx, "cancel waiting roles", cancelWaiting, community, ids, users)
}
