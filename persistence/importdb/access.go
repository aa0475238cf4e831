package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (

	// selectImportedPrivate returns a PrivateChannel for those of the imported channels $1 that are private. A channel was
	// imported as a private one if the same run has given it members, and no one has opened it to a role.
	selectImportedPrivate = query(`
		SELECT c.id, c.name, c.opened_at IS NULL AND coalesce(cardinality(c.open_roles), 0) = 0 AND EXISTS (
			SELECT FROM channel_membership cm JOIN import_row m ON m.kind = 'channel_membership' AND m.id = cm.id
			WHERE cm.channel_id = c.id AND m.run_id = r.run_id)
		FROM channel c JOIN import_row r ON r.kind = 'channel' AND r.id = c.id
		WHERE c.id = ANY ($1) AND ` + isGated + ` AND c.deleted_at IS NULL ORDER BY c.name COLLATE "C"`)

	// openChannels leaves channels alone that overrides hide from someone.
	openChannels = query(`
		UPDATE channel c SET is_private = false WHERE id = ANY ($1)
			AND NOT EXISTS (SELECT FROM permission_override o WHERE o.channel_id = c.id AND 'READ_CHANNEL' = ANY (o.deny))`)
)

// PrivateChannel is an imported channel that is private.
type PrivateChannel struct {
	ID         protocol.ChannelID
	Name       string
	AsImported bool // false: someone has made it private on this server, or has chosen roles for it
}

// PrivateChannels returns those of the imported channels that are private.
func (i *Import) PrivateChannels(ctx context.Context, ids []protocol.ChannelID) ([]PrivateChannel, error) {
	list, err := persistence.Collect(ctx, i.conn, pgx.RowToStructByPos[PrivateChannel], selectImportedPrivate, ids)
	return list, persistence.TranslateError(err, "look for private channels")
}

// OpenChannels makes channels public.
func (i *Import) OpenChannels(ctx context.Context, tx pgx.Tx, ids []protocol.ChannelID) error {
	_, err := tx.Exec(ctx, openChannels, ids)
	return persistence.TranslateError(err, "make channels public")
}

var selectHasImportedMessages = query(`
	SELECT EXISTS (SELECT FROM message m WHERE m.channel_id = $1 AND ` + persistence.IsImported("message", "m.id") + `)`)

// HasImportedMessages reports whether an import has stored messages in a channel.
func (i *Import) HasImportedMessages(ctx context.Context, channel protocol.AnyID) (has bool, err error) {
	err = i.conn.QueryRow(ctx, selectHasImportedMessages, channel).Scan(&has)
	return has, persistence.TranslateError(err, "look for imported messages")
}
