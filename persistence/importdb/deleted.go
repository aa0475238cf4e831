package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	// selectDeletedCommunities reads kept_until as JSON, because a dry run may find a schema without it.
	selectDeletedCommunities = query(`
		SELECT r.id, coalesce(c.name, ''), to_jsonb(c) ->> 'kept_until' IS NOT NULL FROM import_row r LEFT JOIN community c USING (id)
		WHERE r.kind = 'community' AND r.id = ANY ($1) AND (c.id IS NULL OR c.deleted_at IS NOT NULL) ORDER BY r.id`)

	selectIsChannelDeleted = query(`
		SELECT ` + persistence.IsImported("channel", "$1") + ` AND NOT EXISTS (SELECT FROM channel WHERE id = $1 AND deleted_at IS NULL)`)

	deleteCursors = query(`DELETE FROM import_row WHERE kind = 'state: cursor' AND id = ANY ($1)`)
)

// DeletedCommunities returns those of the communities that were imported and then deleted. A purged one may lack its name.
func DeletedCommunities(ctx context.Context, db *persistence.DB, ids []protocol.CommunityID) ([]protocol.DeletedCommunity, error) {
	list, err := persistence.Collect(ctx, db.Pool(), pgx.RowToStructByPos[protocol.DeletedCommunity], selectDeletedCommunities, ids)
	return list, persistence.TranslateError(err, "look for deleted communities")
}

// IsChannelDeleted reports whether an ID is that of an imported channel that is in the trash or was purged.
func (i *Import) IsChannelDeleted(ctx context.Context, id protocol.AnyID) (isDeleted bool, err error) {
	err = i.conn.QueryRow(ctx, selectIsChannelDeleted, id).Scan(&isDeleted)
	return isDeleted, persistence.TranslateError(err, "look for a deleted channel")
}

// Rewind has the IDs of cursors.
type Rewind []protocol.AnyID

// Store deletes the cursors, so that the next import reads their channels and threads from the beginning.
func (r Rewind) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, deleteCursors, []protocol.AnyID(r))
	return persistence.TranslateError(err, "delete cursors")
}
