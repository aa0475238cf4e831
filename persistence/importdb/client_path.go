package importdb

import (
	"context"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var selectClientPaths = query(`
	SELECT t.id, coalesce('/c/' || c.community_id || '/' || c.id, '/dm/' || g.id) || CASE WHEN t.id = t.place_id THEN '' ELSE '/' || t.id END
	FROM (
		SELECT id, place_id FROM import_message WHERE id = ANY ($1)
		UNION ALL SELECT id, coalesce(channel_id, direct_message_group_id) FROM message WHERE id = ANY ($1)
		UNION ALL SELECT id, id FROM channel WHERE id = ANY ($1)
	) AS t
	LEFT JOIN channel c ON c.id = t.place_id LEFT JOIN direct_message_group g ON g.id = t.place_id
	WHERE c.id IS NOT NULL OR g.id IS NOT NULL`)

// ClientPaths returns where the web client shows those of the channels and messages that exist or are in the spool.
func (i *Import) ClientPaths(ctx context.Context, ids []protocol.AnyID) (map[protocol.AnyID]string, error) {
	paths, err := persistence.CollectMap[protocol.AnyID, string](ctx, i.conn, selectClientPaths, ids)
	return paths, persistence.TranslateError(err, "find the targets of links")
}
