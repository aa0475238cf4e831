package persistence

import (
	"cmp"
	"context"
	"fmt"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// trashObject describes a kind of item that is one row of a community, such as an emoji, with the rows that belong to it.
type trashObject struct {
	table       string
	owned       []string // tables whose rows come back with it, unless they are about former members
	copies      []string // statements that copy the other rows of the object $2 to the item $1
	rename      string   // see numberTakenName; empty: names need not be unique
	newLink     string   // gives the object in the item $1 the secret $2, unless $3 asks for the old one
	isOverLimit string   // see exceedsLimit; empty: the actor counts
	errFull     error
	read        func(*pgx.Batch, TrashItemRow, *Restored)

	copy, remove string
}

func newTrashObject(table string, o trashObject) trashObject {
	o.table = table
	o.copy = trashRows(table, `r.id = $2`)
	o.remove = query(`DELETE FROM ` + table + ` WHERE id = $1`)
	return o
}

var trashObjects = map[protocol.TrashKind]trashObject{
	protocol.TrashedRole: newTrashObject("role", trashObject{
		copies: []string{
			trashRows("role_assignment", `r.role_id = $2`), trashRows("permission_override", `r.role_id = $2`), countTrashedUsers,
		},
		rename: numberTakenName("role", " ", 50),
	}),
	protocol.TrashedCategory: newTrashObject("category", trashObject{
		copies: []string{trashRows("permission_override", `r.category_id = $2`), trashChannelPlaces},
	}),
	protocol.TrashedEmoji: newTrashObject("custom_emoji", trashObject{
		rename: numberTakenName("custom_emoji", "_", 32),
		read: func(b *pgx.Batch, item TrashItemRow, r *Restored) {
			queueList(b, &r.Emoji, scanStruct[protocol.CustomEmoji], selectEmoji, item.Community)
		},
	}),
	protocol.TrashedSticker: newTrashObject("sticker", trashObject{
		read: func(b *pgx.Batch, item TrashItemRow, r *Restored) {
			queueList(b, &r.Stickers, scanStruct[protocol.CommunitySticker], selectStickers, item.Community)
		},
	}),
	protocol.TrashedSound: newTrashObject("sound", trashObject{
		rename:      numberTakenName("sound", " ", 50),
		isOverLimit: exceedsLimit("sound", `true`, protocol.MaxSounds), errFull: protocol.ErrTooManySounds,
	}),
	protocol.TrashedAlias: newTrashObject("alias_group", trashObject{
		owned:       []string{"alias_group_member"},
		copies:      []string{trashRows("alias_group_member", `r.alias_group_id = $2`), countTrashedUsers},
		rename:      numberTakenName("alias_group", "-", 50),
		isOverLimit: exceedsLimit("alias_group", `true`, protocol.MaxAliasGroups), errFull: errTooManyAliases,
		read: func(b *pgx.Batch, item TrashItemRow, r *Restored) {
			queueAlias(b, protocol.AliasGroupID(item.Target), &r.Alias)
		},
	}),
	protocol.TrashedRule: newTrashObject("automod_rule", trashObject{
		read: func(b *pgx.Batch, item TrashItemRow, r *Restored) {
			queueList(b, &r.Rules, scanAutoModRule, selectAutoModRules, item.Community)
		},
	}),
	protocol.TrashedEvent: newTrashObject("scheduled_event", trashObject{
		owned:       []string{"event_interest", "event_reminder"},
		copies:      []string{trashRows("event_interest", `r.event_id = $2`), trashRows("event_reminder", `r.event_id = $2`)},
		isOverLimit: exceedsLimit("scheduled_event", isOpenEvent, protocol.MaxOpenEvents), errFull: protocol.ErrTooManyEvents,
		read: func(b *pgx.Batch, item TrashItemRow, r *Restored) {
			queueRowOrNil(b, &r.Event, scanStoredEvent, selectStoredEvent, item.Community, item.Target)
		},
	}),
	protocol.TrashedNote: newTrashObject("member_note", trashObject{
		isOverLimit: exceedsLimit("member_note", `e.user_id = restored.user_id`, protocol.MaxMemberNotes), errFull: errTooManyNotes,
	}),
	protocol.TrashedInvite: newTrashObject("instance_invite", trashObject{
		owned: []string{"instance_invite_default_community", "instance_invite_usage"},
		copies: []string{
			trashRows("instance_invite_default_community", `r.invite_id = $2`), trashRows("instance_invite_usage", `r.invite_id = $2`),
		},
		newLink: changeTrashed("instance_invite", `'code', $2::text`, `NOT $3`),
	}),
	// The token of a bot's webhook follows from a key that may have been replaced since. No one knows the new token.
	protocol.TrashedWebhook: newTrashObject("webhook", trashObject{
		newLink: changeTrashed("webhook", `'token_hash', sha256($2::text::bytea), 'token_salt', NULL`,
			`NOT $3 OR content ->> 'token_salt' IS NOT NULL`),
		isOverLimit: query(`SELECT count(*) > ` + strconv.Itoa(protocol.MaxWebhooks) + ` FROM webhook restored
			JOIN webhook USING (channel_id) WHERE restored.id = $1`), errFull: errTooManyWebhooks,
	}),
}

// trashed returns a subquery: the rows of a table that the item $1 holds.
func trashed(table string) string {
	return `(SELECT kept.* FROM trash_row t, jsonb_populate_record(NULL::` + table + `, t.content) AS kept
		WHERE t.item_id = $1 AND t.source = '` + table + `')`
}

// changeTrashed returns a statement that sets columns, given as for jsonb_build_object, of the object in the item $1.
func changeTrashed(table, columns, condition string) string {
	return query(`UPDATE trash_row SET content = content || jsonb_build_object(` + columns + `)
		WHERE item_id = $1 AND source = '` + table + `' AND (` + condition + `)`)
}

// numberTakenName returns a statement that gives the object in the item $1 a name that is free in the community $2.
func numberTakenName(table, separator string, maxLength int) string {
	return query(fmt.Sprintf(`
		WITH taken AS (SELECT name FROM %[1]s WHERE community_id = $2)
		UPDATE trash_row t SET content = content || (
			SELECT jsonb_build_object('name', numbered) FROM generate_series(2, (SELECT count(*) + 2 FROM taken)) AS n,
				concat(left(content ->> 'name', %[3]d - length('%[2]s' || n)), '%[2]s', n) AS numbered
			WHERE numbered NOT IN (TABLE taken) ORDER BY n LIMIT 1)
		WHERE t.item_id = $1 AND t.source = '%[1]s' AND content ->> 'name' IN (TABLE taken)`, table, separator, maxLength))
}

// exceedsLimit returns a query: whether the community of the restored row $1 has too many rows e that match a condition.
func exceedsLimit(table, condition string, limit int) string {
	return query(fmt.Sprintf(`SELECT count(*) > %[3]d FROM %[1]s restored JOIN %[1]s e USING (community_id)
		WHERE restored.id = $1 AND %[2]s`, table, condition, limit))
}

// fileOfObject is an SQL expression: the file of the object in the item $1, which is from the table $2.
const fileOfObject = `(SELECT coalesce(content ->> 'file_id', content ->> 'cover_id')::uuid FROM trash_row
	WHERE item_id = $1 AND source = $2)`

var (
	nameTrashItem = query(`
		UPDATE trash_item i SET name = coalesce(t.content ->> 'name', t.content #>> '{settings,name}',
			` + shortenedCode(`t.content ->> 'code'`) + `, '')
		FROM trash_row t WHERE i.id = $1 AND t.item_id = $1 AND t.source = $2`)
	countTrashedUsers = query(`
		UPDATE trash_item SET count = (SELECT count(user_id) FROM trash_row WHERE item_id = $1) WHERE id = $1 AND target_id = $2`)

	// A trigger changes the uploader's used storage, and users are locked before files.
	lockObjectUploader = query(`
		SELECT FROM app_user WHERE id = (SELECT uploaded_by FROM file WHERE id = ` + fileOfObject + `) FOR NO KEY UPDATE`)
	trashObjectFile = query(`
		UPDATE file f SET deleted_at = $3, trash_id = $1 WHERE f.id = ` + fileOfObject + ` AND f.deleted_at IS NULL
			AND NOT ` + isSharedFile)
	// restoreSharedFile finds a file that went into the trash with another object.
	restoreSharedFile = query(`UPDATE file SET deleted_at = NULL, untold_after = NULL WHERE id = ` + fileOfObject + ` AND ` + IsFileInTrash)
	selectLacksFile   = query(`
		SELECT NOT EXISTS (SELECT FROM file WHERE id = (content ->> 'file_id')::uuid AND deleted_at IS NULL)
		FROM trash_row WHERE item_id = $1 AND source = $2 AND content ? 'file_id'`)

	selectTrashedRule = query(`SELECT id, settings FROM ` + trashed("automod_rule") + ` AS r`)

	// deleteTrashedEvents runs when an account is deleted, because the texts are the creator's. It spares an account in the trash.
	deleteTrashedEvents = query(`
		DELETE FROM trash_item WHERE id = ANY (ARRAY (SELECT id FROM trash_item WHERE user_id = $1 AND kind = 'EVENT' LIMIT $2))
			AND ` + accountItem + ` IS NULL`)
)

// queueTrashObject moves the target of an item to the trash, with its file unless something else uses it.
func queueTrashObject(b *pgx.Batch, item *TrashItemRow) {
	o := trashObjects[item.Kind]
	queueTrashItem(b, item)
	b.Queue(o.copy, item.ID, item.Target)
	for _, statement := range o.copies {
		b.Queue(statement, item.ID, item.Target)
	}
	b.Queue(nameTrashItem, item.ID, o.table)
	b.Queue(lockObjectUploader, item.ID, o.table)
	if item.Kind != protocol.TrashedCategory { // its channels must leave first
		b.Queue(o.remove, item.Target)
	}
	b.Queue(trashObjectFile, item.ID, o.table, item.At)
}

// TrashObject moves the target of an item to the trash. The caller has checked that it belongs to the community.
func (db *DB) TrashObject(ctx context.Context, lease Lease, item *TrashItemRow) error {
	b := &pgx.Batch{}
	queueTrashObject(b, item)
	return db.fencedBatch(ctx, lease, "move to the trash", b)
}

// Restored is what the actor needs to know after RestoreObject. Only the field for the item's kind is set.
type Restored struct {
	Emoji    []protocol.CustomEmoji      // all of the community
	Stickers []protocol.CommunitySticker // likewise
	Rules    []protocol.AutoModRule      // likewise
	Alias    protocol.AliasGroup
	Event    *StoredEvent
}

// RestoreObject is the reverse of TrashObject. Roles and categories have their own methods.
func (db *DB) RestoreObject(ctx context.Context, lease Lease, item TrashItemRow) (r Restored, err error) {
	o := trashObjects[item.Kind]
	err = db.restoreTrashItem(ctx, lease, item.ID, func(tx pgx.Tx) error {
		if err := o.restore(ctx, tx, item); err != nil || o.read == nil {
			return err
		}
		b := &pgx.Batch{}
		o.read(b, item, &r)
		return tx.SendBatch(ctx, b).Close()
	})
	return r, err
}

// RestoreLink is RestoreObject for an invite or webhook, which gets a new secret unless it keeps the old one.
func (db *DB) RestoreLink(ctx context.Context, lease Lease, item TrashItemRow, secret string, keepsOld bool) error {
	o := trashObjects[item.Kind]
	return db.restoreTrashItem(ctx, lease, item.ID, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, o.newLink, item.ID, secret, keepsOld); err != nil {
			return err
		}
		return o.restore(ctx, tx, item)
	})
}

func (o *trashObject) restore(ctx context.Context, tx pgx.Tx, item TrashItemRow) error {
	b := &pgx.Batch{}
	b.Queue(restoreSharedFile, item.ID, o.table)
	if o.rename != "" {
		b.Queue(o.rename, item.ID, item.Community)
	}
	if len(o.owned) > 0 { // the rows of removed members wait for their return
		b.Queue(passToLaterRemoval, item.ID, item.Community, item.At)
		b.Queue(passToWaitingItem, item.ID, item.Community)
	}
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	if err := refuseIf(ctx, tx, protocol.ErrFileNotFound, selectLacksFile, item.ID, o.table); err != nil {
		return err
	}
	if n, err := restoreRows(ctx, tx, o.table, `t.item_id = $1`, item.ID); n == 0 {
		return cmp.Or(err, error(protocol.ErrNotInTrash))
	}
	for _, table := range o.owned {
		const condition = `t.item_id = $1 AND (t.user_id IS NULL OR ` + isRowOfMember + `)`
		if _, err := restoreRows(ctx, tx, table, condition, item.ID, item.Community); err != nil {
			return err
		}
	}
	if o.isOverLimit == "" {
		return nil
	}
	return refuseIf(ctx, tx, o.errFull, o.isOverLimit, item.Target)
}

// TrashedRule reads the AutoMod rule in an item.
func (db *DB) TrashedRule(ctx context.Context, item protocol.AnyID) (protocol.AutoModRule, error) {
	return readRowOrError(ctx, db, "read a deleted AutoMod rule", protocol.ErrNotInTrash, scanAutoModRule, selectTrashedRule, item)
}
