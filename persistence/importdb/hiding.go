package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// selectNeverPrivate relies on opened_at, which a trigger sets whenever a private channel is made public.
var selectNeverPrivate = query(`
	SELECT c.id, c.name FROM channel c WHERE c.id = ANY ($1) AND NOT ` + isGated + ` AND c.opened_at IS NULL
		AND ` + persistence.IsImported("channel", "c.id"))

// NeverPrivate returns the names of those of the imported channels that have been public all along. It includes the trash.
func (i *Import) NeverPrivate(ctx context.Context, a Authority, ids []protocol.ChannelID) (names map[protocol.ChannelID]string, err error) {
	err = i.inTransaction(ctx, a, func(tx pgx.Tx) (err error) {
		names, err = persistence.CollectMap[protocol.ChannelID, string](ctx, tx, selectNeverPrivate, ids)
		return err
	})
	return names, err
}

// unlistLeftovers is for a channel that an import has just made private. It removes what is left of a list that was made here.
var unlistLeftovers = query(`
	DELETE FROM channel_membership cm USING channel c WHERE c.id = $1 AND cm.channel_id = c.id AND ` + isGated + `
		AND NOT ` + persistence.IsImported("channel_membership", "cm.id"))

// HideChannel makes a channel private.
func (i *Import) HideChannel(ctx context.Context, tx pgx.Tx, id protocol.ChannelID) error {
	b := &pgx.Batch{}
	b.Queue(gateChannel, id)
	b.Queue(unlistLeftovers, id)
	err := tx.SendBatch(ctx, b).Close()
	return persistence.TranslateError(err, "make a channel private")
}
