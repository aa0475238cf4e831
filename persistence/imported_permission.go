package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectFromDiscord = query(`SELECT from_discord FROM community WHERE id = $1`)
	markFromDiscord   = query(`
		WITH marked AS (UPDATE community SET from_discord = true WHERE id = $1 AND NOT from_discord RETURNING id)
		UPDATE channel c SET view_overridden = true FROM marked WHERE c.community_id = marked.id AND c.type = 'VOICE'`)
)

// MarkFromDiscord sets CommunityRows.FromDiscord. Until then, a trigger makes any role named Member the default one.
func MarkFromDiscord(ctx context.Context, tx pgx.Tx, id protocol.CommunityID) error {
	_, err := tx.Exec(ctx, markFromDiscord, id)
	return err
}

// CommunityPermissions reads only the roles, categories, channels and overrides of a community.
func (db *DB) CommunityPermissions(ctx context.Context, id protocol.CommunityID) (r CommunityRows, err error) {
	b := &pgx.Batch{}
	queueList(b, &r.Channels, scanStruct[protocol.Channel], selectChannels, id)
	queueList(b, &r.Categories, scanStruct[protocol.Category], selectCategories, id)
	queueList(b, &r.Overrides, scanStruct[OverrideList], selectOverrides, id)
	queueList(b, &r.Roles, scanStruct[protocol.Role], selectRoles, id)
	err = db.pool.SendBatch(ctx, b).Close()
	return r, TranslateError(err, "read permissions of community "+id.String())
}
