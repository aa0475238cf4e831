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
	IsUndone bool   // apart from Items
	Username string // of the affected user
	Items    []ActionItem

	IsUsedSince    bool            // its channel, or a channel of its category, has a later message or is newer
	HasLostItems   bool            // something that it has removed is permanently deleted
	EarlierTimeout *EarlierTimeout // of the user, if the action is a timeout too
}

// EarlierTimeout is the timeout that would have stayed without the actions to undo. It may be over.
type EarlierTimeout struct {
	End    time.Time
	Reason *string
}

// ActionItem is an item in the trash, or a deleted channel.
type ActionItem struct {
	ID               protocol.AnyID
	Kind             protocol.TrashKind
	Name             string
	Channel          *protocol.ChannelID
	Count            int
	InDeletedChannel bool
	LacksOverrides   bool // a channel or category had allowed something to one of its removed members
}

// TokenBefore continues a list with the action.
func (a *LoggedAction) TokenBefore() string {
	later := a.Entry
	later.Microseconds++
	return later.token()
}

// Token continues a list after the action.
func (a *LoggedAction) Token() string { return a.Entry.token() }

// isByActor returns an SQL condition: the entry e of the audit log is by the actor $7, which is a user, an entry of a deleted
// account, or null for all deleted accounts.
func isByActor(e string) string {
	return `(` + e + `.actor_id = $7 OR ` + e + `.actor_id IS NULL AND ` + e + `.source = 'USER' AND ($7 IS NULL OR ` + e + `.id = $7
		OR ` + e + `.deleted_actor = (SELECT deleted_actor FROM audit_entry WHERE id = $7 AND community_id = $6)))`
}

// isToUndo returns an SQL condition: the entry e is by the actor since the time $8, or a timeout by an AutoMod rule that the
// actor has added or changed since then.
func isToUndo(e string) string {
	return `(` + e + `.created_at >= $8 AND (` + isByActor(e) + `
		OR ` + e + `.kind = 'moderation.timeout' AND ` + e + `.source = 'AUTOMOD' AND ` + RowExists(`FROM audit_entry rule
			WHERE rule.community_id = $6 AND rule.kind IN ('automod.create', 'automod.update') AND rule.target_id = `+e+`.target_id
				AND rule.created_at BETWEEN $8 AND `+e+`.created_at AND `+isByActor("rule")) + `))`
}

// hasLostItems is an SQL condition on the audit entry e. An item waits for PurgeDeleted after it has left the trash.
const hasLostItems = `(e.has_lost_items OR (SELECT count(*) > 0 FROM trash_item WHERE act_id = e.id AND kept_until IS NULL AND count > 0))`

// actionItemColumns are the fields of an ActionItem for the trash_item i.
const actionItemColumns = `i.id, i.kind, i.name, i.channel_id AS channel, i.count,
	EXISTS (SELECT FROM channel WHERE id = i.channel_id AND deleted_at IS NOT NULL) AS "inDeletedChannel",
	i.kind IN ('KICK', 'BAN') AND EXISTS (SELECT FROM trash_row
		WHERE item_id = i.id AND source = 'member' AND content @> '{"had_overrides": true}') AS "lacksOverrides"`

// detachActor keeps the entries of a deleted account apart from those of others. deleted_actor doesn't lead back to the
// account, because what it's derived from is deleted with it.
var (
	detachActor = keepingLinks("audit_entry.actor_id", `
		UPDATE audit_entry SET actor_id = NULL, deleted_actor = (
			SELECT md5(concat(id, extract(epoch FROM created_at), password_hash))::uuid FROM app_user WHERE id = $1)
		WHERE id = ANY (ARRAY (SELECT id FROM audit_entry WHERE actor_id = $1 LIMIT $2 FOR NO KEY UPDATE SKIP LOCKED))`)
	restoredActor = link{
		source:  "audit_entry.actor_id",
		keep:    query(keepTraces("audit_entry.actor_id", linkContent, `SELECT id FROM audit_entry WHERE actor_id = $1`)),
		restore: restoreLinks("audit_entry.actor_id", "audit_entry", `actor_id = $1, deleted_actor = NULL`, `m.actor_id IS NULL`, ""),
	}
)

var (
	// earlierTimeout is the last start or end of a timeout that the user had before the entry e, among those that stay.
	earlierTimeout = `(
		SELECT json_build_object('reason', o.reason, 'end', jsonb_path_query_first(o.changes, '$[*] ? (@.field == "timedOutUntil").after'))
		FROM audit_entry o WHERE e.kind = 'moderation.timeout' AND o.user_id = e.user_id AND o.community_id = $6
			AND o.created_at < e.created_at
			AND (o.kind = 'moderation.removeTimeout' OR o.kind = 'moderation.timeout' AND ` + isToUndo("o") + ` IS NOT TRUE)
		ORDER BY o.created_at DESC LIMIT 1)`

	selectLoggedActions = query(`
		SELECT ` + auditColumns + `, e.undone, coalesce((SELECT username FROM app_user WHERE id = e.user_id), ''), (
			SELECT json_agg(item ORDER BY channel NULLS FIRST) FROM (
				SELECT ` + actionItemColumns + ` FROM trash_item i WHERE i.act_id = e.id AND i.kept_until IS NOT NULL AND NOT i.restoring
				UNION ALL SELECT c.id, 'CHANNEL', '', NULL, 1, false, false FROM channel c
				WHERE e.kind = 'channel.delete' AND c.id = e.target_id AND isfinite(c.kept_until) AND NOT EXISTS (
					SELECT FROM audit_entry later WHERE later.target_id = c.id AND later.target_name IS NOT NULL
						AND later.kind = e.kind AND later.created_at > e.created_at)) AS item),
			split_part(e.kind, '.', 1) IN ('channel', 'override', 'publication') AND ` + RowExists(`FROM channel c
				WHERE c.community_id = $6 AND e.target_id IN (c.id, c.category_id) AND date_trunc('milliseconds', e.created_at) <
					greatest(c.created_at, (SELECT sent_at FROM message WHERE channel_id = c.id ORDER BY seq DESC LIMIT 1))`) + `,
			` + hasLostItems + `, ` + earlierTimeout + `
		FROM audit_entry e
		WHERE e.community_id = $6 AND e.act_id IS NULL AND ` + isToUndo("e") + `
			AND ($10::uuid IS NULL OR (e.created_at, e.id) < ($9::timestamptz, $10))
		ORDER BY e.created_at DESC, e.id DESC LIMIT $11`)

	cancelWaiting = query(`
		DELETE FROM trash_row t USING trash_item i
		WHERE i.id = t.item_id AND i.kind = 'WAITING' AND i.community_id = $1 AND t.user_id = ANY ($3::text[]::uuid[])
			AND coalesce(t.content ->> 'role_id', t.content ->> 'channel_id') = ANY ($2)`)

	// selectSurroundings is an undo.Present without fields, for an entry in the community $1 with the target $2 in the channel $3.
	selectSurroundings = query(`
		SELECT json_build_object('now', now(), 'roles', ARRAY (SELECT id FROM role WHERE community_id = $1),
			'memberRole', (SELECT id FROM role r WHERE community_id = $1 AND ` + hasKind(protocol.RoleMember) + ` LIMIT 1),
			'places', (SELECT json_agg(p ORDER BY position) FROM (
				SELECT id, NULL AS category, position FROM category WHERE community_id = $1 AND $3::uuid IS NULL
				UNION ALL SELECT id, category_id, position FROM channel
				WHERE community_id = $1 AND deleted_at IS NULL AND type = (SELECT type FROM channel WHERE id = $2)) AS p),
			'forumTags', (SELECT forum -> 'tags' FROM channel WHERE id = $3),
			'urlHolder', (SELECT created_by FROM webhook WHERE id = $2))`)

	// selectWebhookPosts lists what a webhook has posted after the entry $1, until someone else has reset its URL.
	selectWebhookPosts = query(`
		WITH e AS (SELECT * FROM audit_entry WHERE id = $1), later AS (
			SELECT o.* FROM e JOIN audit_entry o
				ON o.target_id = e.target_id AND o.target_name IS NOT NULL AND o.created_at >= e.created_at)
		SELECT m.id, m.channel_id, NULL::uuid FROM e, (
			SELECT channel_id FROM later UNION SELECT w.channel_id FROM e JOIN webhook w ON w.id = e.target_id) AS c
		CROSS JOIN LATERAL (SELECT * FROM message m WHERE m.channel_id = c.channel_id AND m.seq > coalesce((
			SELECT seq FROM message WHERE channel_id = c.channel_id AND position_at IS NULL AND sent_at < e.created_at - interval '1 second'
			ORDER BY seq DESC LIMIT 1), 0) OFFSET 0) AS m
		WHERE m.author_id IS NULL AND m.extra ->> 'webhookId' = e.target_id::text AND m.deleted_at IS NULL AND ` + threadVisible + `
			AND (e.kind = 'webhook.create' OR m.sent_at >= date_trunc('milliseconds', e.created_at)) AND NOT EXISTS (SELECT FROM later
				WHERE kind = 'webhook.renew' AND created_at < m.sent_at
					AND (actor_id, deleted_actor) IS DISTINCT FROM (e.actor_id, e.deleted_actor))
		LIMIT $2`)

	selectActorsAmong = query(`
		SELECT id FROM unnest($2::text[]::uuid[]) AS u (id) WHERE ` + RowExists(`FROM audit_entry
			WHERE actor_id = u.id AND created_at >= $3 AND community_id = $1 AND act_id IS NULL AND NOT undone`))

	markUndone = query(`UPDATE audit_entry SET undone = true WHERE id = ANY ($1)`)

	selectIsInTrash = query(`
		SELECT EXISTS (SELECT FROM trash_item WHERE community_id = $1 AND id = $2 AND kept_until IS NOT NULL AND NOT restoring)
			OR EXISTS (SELECT FROM channel c WHERE ` + isTrashedChannel + `)`)
)

// LoggedActions lists what q.Actor has done since a time, the newest first. See protocol.UndoActions for deleted accounts.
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

// PresentSubjects reads the fields of an entry's subjects, which are nil if one is gone, and the JSON of an undo.Present.
func (db *DB) PresentSubjects(ctx context.Context, subjects []protocol.AuditSubject, community protocol.CommunityID,
	e protocol.AuditEntry) (fields []map[string]any, surroundings json.RawMessage, err error) {
	b := &pgx.Batch{}
	fields = make([]map[string]any, len(subjects))
	for i, subject := range subjects {
		queueRowOrZero(b, &fields[i], auditSubjects[subject], e.TargetID, community, e.UserID, "" /* code */)
	}
	queueRowOrZero(b, &surroundings, selectSurroundings, community, e.TargetID, e.ChannelID)
	err = db.pool.SendBatch(ctx, b).Close()
	return fields, surroundings, TranslateError(err, "read what to undo")
}

// WebhookPosts lists the messages that were sent with the URL which an entry has made.
func (db *DB) WebhookPosts(ctx context.Context, entry protocol.AnyID, limit int) ([]PlacedMessage, error) {
	return listRows(ctx, db, "list the posts of a webhook", scanStruct[PlacedMessage], selectWebhookPosts, entry, limit)
}

// ActorsAmong returns the users who have entries in a community's audit log since a time.
func (db *DB) ActorsAmong(ctx context.Context, community protocol.CommunityID, users []string, since time.Time) ([]protocol.UserID, error) {
	return listRows(ctx, db, "list who has acted", pgx.RowTo[protocol.UserID], selectActorsAmong, community, users, since)
}

// MarkUndone keeps entries from being undone twice. What the trash still has of them can be restored.
func (db *DB) MarkUndone(ctx context.Context, entries ...protocol.AnyID) error {
	return db.exec(ctx, "mark an action as undone", markUndone, entries)
}

// IsInTrash reports whether an ActionItem is still there to restore.
func (db *DB) IsInTrash(ctx context.Context, community protocol.CommunityID, item protocol.AnyID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for an item of the trash", selectIsInTrash, community, item)
}

// CancelWaiting keeps roles or private channels from returning to former members when they rejoin.
func (db *DB) CancelWaiting(ctx context.Context, community protocol.CommunityID, ids, users []string) error {
	return db.exec(ctx, "cancel waiting roles", cancelWaiting, community, ids, users)
}
