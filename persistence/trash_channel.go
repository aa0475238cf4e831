package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// endPublication is the part of an UPDATE of channels that keeps a restore from publishing them.
const endPublication = `publication = NULL, former_publication = coalesce(publication, former_publication)`

// isTrashedChannel is an SQL condition: c is the channel $2 in the trash of the community $1.
const isTrashedChannel = `c.community_id = $1 AND c.id = $2 AND isfinite(c.kept_until)`

// readsIfRestored returns an SQL condition: the roles and overrides of the deleted channel c let a user read it.
func readsIfRestored(user string) string {
	return RowExists(`FROM channel_permission(` + user + `, 'READ_MESSAGE', c.community_id, c.id, ` + isGated + `, c.view_overridden)`)
}

var (
	// trashChannel doesn't keep the empty channels of bots, some of which create one for every call.
	trashChannel = query(`
		UPDATE channel SET deleted_at = $2, former_readers = $3, deleter_id = $4, ` + endPublication + `, kept_until = CASE
			WHEN created_by_bot IS NULL OR EXISTS (SELECT FROM message WHERE channel_id = $1)
				OR EXISTS (SELECT FROM scheduled_event e WHERE e.channel_id = $1 AND ` + isOpenEvent + `) THEN ` + endOfTrashPeriod + ` END
		WHERE id = $1`)

	// orphanForwardsFrom has the content of the channels $1 removed from the forwards in all other places.
	orphanForwardsFrom = query(`
		UPDATE message_forward f SET state = 'orphaned' FROM message original, message copy
		WHERE f.state = 'live' AND original.id = f.original_id AND original.channel_id = ANY ($1)
			AND copy.id = f.message_id AND (copy.channel_id = ANY ($1)) IS NOT TRUE`)

	selectTrashedChannels = selectTrashPage("channel", `c.community_id = $3`)

	selectTrashedChannel = query(`
		SELECT ` + channelColumns + `, c.former_readers,
			(SELECT jsonb_agg(` + listEntryJSON + `) FROM channel_membership cm WHERE cm.channel_id = c.id),
			(SELECT jsonb_agg(` + overrideJSON + ` ORDER BY o.target_id) FROM permission_override o WHERE o.channel_id = c.id),
			(SELECT jsonb_agg(` + overrideJSON + `) FROM trash_item i
				JOIN trash_row place ON place.item_id = i.id AND place.source = 'channel' AND place.content ->> 'id' = c.id::text
				JOIN trash_row t ON t.item_id = i.id AND t.source = 'permission_override',
				jsonb_populate_record(NULL::permission_override, t.content) AS o
				WHERE i.community_id = $1 AND i.kind = 'CATEGORY' AND i.deleted_at >= c.deleted_at)
		FROM channel c WHERE ` + isTrashedChannel)

	restoreChannel = query(`
		UPDATE channel c SET deleted_at = NULL, kept_until = NULL, former_readers = NULL, deleter_id = NULL,
			name = $3, position = $4, permissions_synced = $5
		WHERE ` + isTrashedChannel)

	releaseChannel = query(`UPDATE channel c SET kept_until = NULL WHERE ` + isTrashedChannel)
)

// Readers says who can read a channel.
type Readers struct {
	NewMembers bool              `json:"newMembers"` // those who join the community can
	Exceptions []protocol.UserID `json:"exceptions"` // the members for whom the opposite is true

	DeniedRoles      []protocol.RoleID `json:"deniedRoles"`      // overrides hide the channel from them; nil: unknown
	InHiddenCategory bool              `json:"inHiddenCategory"` // hidden from new members
}

// DeleteChannel moves a channel to the trash.
func (db *DB) DeleteChannel(ctx context.Context, lease Lease, id protocol.ChannelID, readers Readers, by protocol.UserID,
	now protocol.Instant) error {
	b := &pgx.Batch{}
	queueChannelDeletion(b, id, readers, by, now)
	return db.fencedBatch(ctx, lease, "delete channel", b)
}

func queueChannelDeletion(b *pgx.Batch, id protocol.ChannelID, readers Readers, by protocol.UserID, now protocol.Instant) {
	b.Queue(deleteVisitorInvite, id, nil)
	b.Queue(trashChannel, id, now, readers, by)
	b.Queue(announceDeletedChannel, id)
	b.Queue(orphanForwardsFrom, []protocol.ChannelID{id})
}

// TrashedChannels lists the channels in the trash of a community.
func (db *DB) TrashedChannels(ctx context.Context, req protocol.ListTrashedChannels) (protocol.TrashPage, error) {
	return db.trashPage(ctx, selectTrashedChannels, req.ContinuationToken, req.CommunityID)
}

// TrashedChannel is a channel in the trash.
type TrashedChannel struct {
	protocol.Channel
	FormerReaders *Readers
	Listed        []ListEntry // no effect unless it is private
	Overrides     []protocol.Override

	OfDeletedCategory []protocol.Override // if its category has followed it into the trash
}

// TrashedChannel reads a channel, or returns protocol.ErrNotInTrash.
func (db *DB) TrashedChannel(ctx context.Context, community protocol.CommunityID, id protocol.ChannelID) (TrashedChannel, error) {
	return readRowOrError(ctx, db, "read deleted channel", protocol.ErrNotInTrash,
		scanStruct[TrashedChannel], selectTrashedChannel, community, id)
}

// RestoreChannel takes a channel out of the trash, with the name and place of c. layout has the channels that make room for it, and
// what keeps it from new readers.
func (db *DB) RestoreChannel(ctx context.Context, lease Lease, c protocol.Channel, layout LayoutChange) error {
	return db.fencedTx(ctx, lease, "restore channel", func(tx pgx.Tx) error {
		err := execExpectingChange(ctx, tx, protocol.ErrNotInTrash, restoreChannel, c.CommunityID, c.ID, c.Name, c.Position,
			c.PermissionsSynced)
		if err != nil {
			return err
		}
		b := &pgx.Batch{}
		queueLayoutChange(b, layout)
		return tx.SendBatch(ctx, b).Close()
	})
}

// PurgeChannel leaves a channel in the trash to PurgeDeleted.
func (db *DB) PurgeChannel(ctx context.Context, lease Lease, community protocol.CommunityID, id protocol.ChannelID) error {
	return db.fencedTx(ctx, lease, "purge channel", func(tx pgx.Tx) error {
		return execExpectingChange(ctx, tx, protocol.ErrNotInTrash, releaseChannel, community, id)
	})
}
