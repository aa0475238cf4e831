package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Each act of staff that removes something inside a community adds an item to the trash. The item holds the deleted rows
// (trash_row.go) and files (file.trash_id). Without a trash period, it starts without kept_until, so PurgeDeleted takes it.

// TrashItemRow stores an item. Each batch of a cleanup stores it again, and may find messages only after reactions.
type TrashItemRow struct {
	ID, Act   protocol.AnyID // see protocol.TrashItemID
	Kind      protocol.TrashKind
	Community protocol.CommunityID // zero: that of Channel, or none
	Channel   protocol.ChannelID   // only its readers see the item
	Target    protocol.AnyID       // the first thing that the request names
	User      protocol.UserID      // the only author or member
	Name      string               // never a user's name or text, which erasure wouldn't find here
	Count     int
	By        protocol.UserID
	At        protocol.Instant
}

// NewTrashItem returns the item of the act that r records, outside of channels. r may be nil.
func NewTrashItem(r *protocol.AuditRecord, kind protocol.TrashKind, community protocol.CommunityID, at protocol.Instant) *TrashItemRow {
	if r == nil {
		r = &protocol.AuditRecord{ID: protocol.NewID[protocol.AnyID]()}
	}
	return &TrashItemRow{
		ID: r.ID, Act: r.ID, Kind: kind, Community: community, Target: r.Target, User: r.User, Count: 1, By: r.Actor, At: at,
	}
}

var insertTrashItems = newStatement(Statement{
	Name: "insert trash items",
	SQL: `
	INSERT INTO trash_item AS i
		(id, act_id, kind, community_id, channel_id, target_id, user_id, name, count, deleter_id, deleted_at, kept_until, by_server_staff)
	SELECT n.id, n.act, n.kind, coalesce(n.community, c.community_id), c.id, coalesce(n.target, n.member),
		(SELECT u.id FROM app_user u WHERE u.id = n.member FOR KEY SHARE), n.name, n.count, n.by, n.at, n.at + ` + trashPeriod + `,
		EXISTS (SELECT FROM cleanup WHERE act_id = n.act AND community_id IS NULL)
	FROM unnest($1::uuid[], $2::uuid[], $3::text[], $4::uuid[], $5::uuid[], $6::uuid[], $7::uuid[], $8::text[], $9::int[], $10::uuid[],
		$11::timestamptz[]) AS n (id, act, kind, community, channel, target, member, name, count, by, at)
	LEFT JOIN channel c ON c.id = n.channel WHERE n.channel IS NULL OR c.id IS NOT NULL
	ON CONFLICT (id) DO UPDATE SET user_id = CASE WHEN i.user_id = excluded.user_id THEN i.user_id END,
		kind = CASE WHEN excluded.kind = 'MESSAGES' THEN excluded.kind ELSE i.kind END,
		count = CASE WHEN excluded.kind = 'MESSAGES' AND i.kind <> excluded.kind THEN 0 ELSE i.count END`,
})

// Statement implements Row.
func (*TrashItemRow) Statement() *Statement { return insertTrashItems }

// Key implements Keyed.
func (r *TrashItemRow) Key() any { return r.ID }

// queueTrashItem is for removals that are written through.
func queueTrashItem(b *pgx.Batch, item *TrashItemRow) {
	b.Queue(insertTrashItems.SQL, Columns([]*TrashItemRow{item})...)
}

// IsFileInTrash is an SQL condition on the table file.
const IsFileInTrash = `EXISTS (SELECT FROM trash_item WHERE trash_item.id = trash_id)`

var (
	selectTrashItem = query(`
		SELECT id, act_id, kind, community_id, channel_id, target_id, user_id, name, count, deleter_id, deleted_at FROM trash_item
		WHERE community_id = $1 AND id = $2 AND kept_until IS NOT NULL`)

	lockTrashItem     = query(`SELECT FROM trash_item WHERE id = $1 AND kept_until IS NOT NULL FOR UPDATE`)
	restoreTrashFiles = query(`UPDATE file SET deleted_at = NULL, untold_after = NULL WHERE deleted_at IS NOT NULL AND trash_id = $1`)
	deleteTrashItem   = query(`DELETE FROM trash_item WHERE id = $1`)

	passToTrashedMembers = passToTrashedAccounts(`k.content ->> 'source' IN ('role_assignment', 'alias_group_member', 'event_interest')
		AND EXISTS (SELECT FROM trash_item i, trash_row m WHERE i.id = $1 AND i.kind NOT IN ('KICK', 'BAN')
			AND m.item_id = a.id AND m.source = 'membership' AND m.content ->> 'community_id' = i.community_id::text)`)
	deleteRowsOfItem = query(`DELETE FROM trash_row WHERE item_id = $1`)
	// finishTrashItem keeps the kick or ban of an account in the trash, so that it can be undone when the account is back.
	finishTrashItem = query(deleteTrashItem + `
		AND NOT (kind IN ('KICK', 'BAN') AND EXISTS (SELECT FROM trash_account a, trash_row k WHERE ` + isTraceOfItem + `))`)

	releaseTrashItem = query(`UPDATE trash_item SET kept_until = NULL WHERE id = $1 AND kept_until IS NOT NULL AND NOT restoring`)
	expireTrashItems = query(`UPDATE trash_item SET kept_until = NULL WHERE kept_until <= $1 AND NOT restoring`)
	purgeTrashItem   = query(`
		WITH purged AS (` + deleteTrashItem + ` RETURNING act_id, count)
		UPDATE audit_entry e SET has_lost_items = true FROM purged WHERE e.id = purged.act_id AND purged.count > 0`)
)

// TrashItem reads an item, or returns protocol.ErrNotInTrash.
func (db *DB) TrashItem(ctx context.Context, community protocol.CommunityID, id protocol.AnyID) (TrashItemRow, error) {
	return readRowOrError(ctx, db, "read an item of the trash", protocol.ErrNotInTrash,
		scanStruct[TrashItemRow], selectTrashItem, community, id)
}

// restoreTrashItem takes an item out of the trash in one transaction. It restores the files, and restore does the rest.
func (db *DB) restoreTrashItem(ctx context.Context, lease Lease, id protocol.AnyID, restore func(pgx.Tx) error) error {
	return db.fencedTx(ctx, lease, "restore from the trash", func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, protocol.ErrNotInTrash, lockTrashItem, id); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, restoreTrashFiles, id); err != nil {
			return err
		}
		if err := restore(tx); err != nil {
			return err
		}
		b := &pgx.Batch{}
		b.Queue(passToTrashedMembers, id)
		b.Queue(deleteRowsOfItem, id)
		b.Queue(finishTrashItem, id)
		return tx.SendBatch(ctx, b).Close()
	})
}

// PurgeTrashItem leaves an item to PurgeDeleted.
func (db *DB) PurgeTrashItem(ctx context.Context, lease Lease, id protocol.AnyID) error {
	return db.fencedTx(ctx, lease, "purge an item of the trash", func(tx pgx.Tx) error {
		return execExpectingChange(ctx, tx, protocol.ErrNotInTrash, releaseTrashItem, id)
	})
}
