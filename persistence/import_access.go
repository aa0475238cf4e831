package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// adoptCommunities makes the user $1 an admin of all imported communities and a member of their private channels, at the
	// time $2. The memberships of channels count as imported with their channels: see selectImportedPrivate.
	adoptCommunities = query(`
		WITH imported AS (
			SELECT c.id FROM community c WHERE c.deleted_at IS NULL AND ` + isImported("community", "c.id") + `
		), joined AS (
			INSERT INTO membership (id, joined_at, user_id, community_id) SELECT gen_random_uuid(), $2, $1, id FROM imported
		), assigned AS (
			INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, r.community_id, r.id
			FROM role r JOIN imported ON imported.id = r.community_id WHERE ` + hasKind(protocol.RoleCommunityAdmin) + `
		), entered AS (
			INSERT INTO channel_membership (id, joined_at, user_id, channel_id) SELECT gen_random_uuid(), $2, $1, c.id
			FROM channel c JOIN imported ON imported.id = c.community_id WHERE c.is_private AND c.deleted_at IS NULL RETURNING id, channel_id
		)
		INSERT INTO import_row (kind, id, run_id) SELECT 'channel_membership', entered.id, r.run_id
		FROM entered JOIN import_row r ON r.kind = 'channel' AND r.id = entered.channel_id`)

	// selectImportedPrivate returns a ImportedPrivateChannel for those of the imported channels $1 that are private. A channel was
	// imported as a private one if the same run has given it members.
	selectImportedPrivate = query(`
		SELECT c.id, c.name, c.opened_at IS NULL AND EXISTS (
			SELECT FROM channel_membership cm JOIN import_row m ON m.kind = 'channel_membership' AND m.id = cm.id
			WHERE cm.channel_id = c.id AND m.run_id = r.run_id)
		FROM channel c JOIN import_row r ON r.kind = 'channel' AND r.id = c.id
		WHERE c.id = ANY ($1) AND c.is_private AND c.deleted_at IS NULL ORDER BY c.name COLLATE "C"`)

	openChannels = query(`UPDATE channel SET is_private = false WHERE id = ANY ($1)`)
)

// adoptImports gives the first user of the instance what an import gives the owners, because it may have run before there
// was an owner.
func adoptImports(ctx context.Context, tx pgx.Tx, firstUser protocol.UserID, at protocol.Instant) error {
	_, err := tx.Exec(ctx, adoptCommunities, firstUser, at)
	return err
}

// ImportedPrivateChannel is an imported channel that is private.
type ImportedPrivateChannel struct {
	ID         protocol.ChannelID
	Name       string
	AsImported bool // false: someone has made it private on this server
}

// PrivateChannels returns those of the imported channels that are private.
func (i *Import) PrivateChannels(ctx context.Context, ids []protocol.ChannelID) ([]ImportedPrivateChannel, error) {
	list, err := collect(ctx, i.conn, scanStruct[ImportedPrivateChannel], selectImportedPrivate, ids)
	return list, translateError(err, "look for private channels")
}

// OpenChannels makes channels public.
func (i *Import) OpenChannels(ctx context.Context, tx pgx.Tx, ids []protocol.ChannelID) error {
	_, err := tx.Exec(ctx, openChannels, ids)
	return translateError(err, "make channels public")
}
