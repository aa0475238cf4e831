package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

var updateForum = query(`UPDATE channel SET forum = $2 WHERE id = $1`)

// UpdateForum stores the settings of a forum.
func (db *DB) UpdateForum(ctx context.Context, lease Lease, id protocol.ChannelID, forum *protocol.Forum) error {
	return db.fencedExec(ctx, lease, "update forum", updateForum, id, forum)
}
