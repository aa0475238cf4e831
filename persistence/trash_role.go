package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectTrashedRole      = query(`SELECT ` + roleColumns + ` FROM ` + trashed("role") + ` AS r`)
	selectTrashedOverrides = query(`
		SELECT ARRAY[coalesce(o.channel_id, o.category_id)], jsonb_agg(` + overrideJSON + `)
		FROM ` + trashed("permission_override") + ` AS o GROUP BY 1`)

	placeRole = query(`UPDATE role SET position = $2, group_name = $3, pick_one = $4 WHERE id = $1`)

	// A channel that was synced while the role $1 was deleted gets its category's override. If it had another, it stops being synced.
	syncRestoredOverrides = query(`
		INSERT INTO permission_override (id, channel_id, target_id, role_id, allow, deny)
		SELECT gen_random_uuid(), c.id, $1, $1, o.allow, o.deny FROM permission_override o JOIN channel c USING (category_id)
		WHERE o.role_id = $1 AND c.permissions_synced AND c.deleted_at IS NULL ON CONFLICT DO NOTHING`)
	unsyncRestoredOverrides = query(`
		UPDATE channel c SET permissions_synced = false FROM permission_override o
		WHERE o.role_id = $1 AND c.id = o.channel_id AND c.permissions_synced AND c.deleted_at IS NULL AND NOT EXISTS (
			SELECT FROM permission_override k WHERE (k.category_id, k.target_id, k.allow, k.deny) = (c.category_id, $1, o.allow, o.deny))
		RETURNING c.id`)

	// markRestoredOverrides is updateOverridden for channels that have only gained an override.
	markRestoredOverrides = query(`
		UPDATE channel c SET view_overridden = view_overridden OR 'READ_CHANNEL' = ANY (o.allow || o.deny),
			is_private = is_private OR 'READ_CHANNEL' = ANY (o.deny),
			private_by_override = private_by_override OR NOT is_private AND 'READ_CHANNEL' = ANY (o.deny)
		FROM permission_override o WHERE o.role_id = $1 AND c.id = o.channel_id`)
)

// TrashedRole is a role in the trash.
type TrashedRole struct {
	Role      *protocol.Role
	Overrides []OverrideList // each of one channel or category, with only the role's entry
	Holders   []Holdings
}

// TrashedRole reads the role in an item.
func (db *DB) TrashedRole(ctx context.Context, item protocol.AnyID) (r TrashedRole, err error) {
	b := &pgx.Batch{}
	queueRowOrNil(b, &r.Role, scanStruct[protocol.Role], selectTrashedRole, item)
	queueList(b, &r.Overrides, scanStruct[OverrideList], selectTrashedOverrides, item)
	queueList(b, &r.Holders, scanStruct[Holdings], selectTrashedHoldings, item)
	if err = db.pool.SendBatch(ctx, b).Close(); err == nil && r.Role == nil {
		err = protocol.ErrNotInTrash
	}
	return r, TranslateError(err, "read a deleted role")
}

// RestoredRole is the result of RestoreRole.
type RestoredRole struct {
	Roles     []protocol.Role // all of the community
	Overrides []OverrideList  // likewise
	Holders   []Holdings
	Unsynced  []protocol.ChannelID
}

// RestoreRole brings a role back with its overrides and holders. moved are the roles with a new position or group, and may include it.
func (db *DB) RestoreRole(ctx context.Context, lease Lease, item TrashItemRow, moved []protocol.Role) (r RestoredRole, err error) {
	object := trashObjects[item.Kind]
	err = db.restoreTrashItem(ctx, lease, item.ID, func(tx pgx.Tx) (err error) {
		if err := object.restore(ctx, tx, item); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, passToParent, item.ID, item.Community); err != nil {
			return err
		}
		if _, err := restoreRows(ctx, tx, "permission_override", `t.item_id = $1`, item.ID); err != nil {
			return err
		}
		b := &pgx.Batch{}
		for _, role := range moved {
			b.Queue(placeRole, role.ID, role.Position, role.Group, role.PickOne)
		}
		b.Queue(syncRestoredOverrides, item.Target)
		queueList(b, &r.Unsynced, pgx.RowTo[protocol.ChannelID], unsyncRestoredOverrides, item.Target)
		b.Queue(markRestoredOverrides, item.Target)
		queueList(b, &r.Roles, scanStruct[protocol.Role], selectRoles, item.Community)
		queueList(b, &r.Overrides, scanStruct[OverrideList], selectOverrides, item.Community)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		r.Holders, err = restoreHoldings(ctx, tx, item) // last, because a trigger reviews notifications by the overrides
		return err
	})
	return r, err
}
