package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	trashChannelPlaces = query(`
		INSERT INTO trash_row (item_id, source, content)
		SELECT $1, 'channel', jsonb_build_object('id', id, 'name', name, 'position', position, 'permissions_synced', permissions_synced)
		FROM channel WHERE category_id = $2`)

	selectTrashedCategory = query(`SELECT ` + categoryColumns + ` FROM ` + trashed("category") + ` AS k`)
	selectFormerChannels  = query(`SELECT id, name, permissions_synced FROM ` + trashed("channel") + ` AS c ORDER BY position`)

	returnTrashedChannels = query(`
		UPDATE channel c SET category_id = $2, permissions_synced = old.permissions_synced FROM ` + trashed("channel") + ` AS old
		WHERE c.id = old.id AND c.deleted_at IS NOT NULL AND c.category_id IS NULL`)
)

// FormerChannel is a channel as it was in a deleted category.
type FormerChannel struct {
	ID       protocol.ChannelID
	Name     string
	IsSynced bool
}

// TrashedCategory is a category in the trash.
type TrashedCategory struct {
	Category  *protocol.Category
	Overrides []OverrideList  // at most one
	Channels  []FormerChannel // in their order
}

// TrashedCategory reads the category in an item.
func (db *DB) TrashedCategory(ctx context.Context, item protocol.AnyID) (k TrashedCategory, err error) {
	b := &pgx.Batch{}
	queueRowOrNil(b, &k.Category, scanStruct[protocol.Category], selectTrashedCategory, item)
	queueList(b, &k.Overrides, scanStruct[OverrideList], selectTrashedOverrides, item)
	queueList(b, &k.Channels, scanStruct[FormerChannel], selectFormerChannels, item)
	if err = db.pool.SendBatch(ctx, b).Close(); err == nil && k.Category == nil {
		err = protocol.ErrNotInTrash
	}
	return k, TranslateError(err, "read a deleted category")
}

// RestoreCategory stores a layout that has the item's category again. Its channels in the trash return to it too.
func (db *DB) RestoreCategory(ctx context.Context, lease Lease, item TrashItemRow, change LayoutChange) error {
	b := &pgx.Batch{}
	queueLayoutChange(b, change)
	b.Queue(returnTrashedChannels, item.ID, item.Target)
	b.Queue(passToParent, item.ID, item.Community)
	return db.restoreTrashItem(ctx, lease, item.ID, func(tx pgx.Tx) error { return tx.SendBatch(ctx, b).Close() })
}
