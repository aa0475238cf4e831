package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// groupHasBots is a condition on the group $1. It counts the users of a pair who have left, because they can return.
const groupHasBots = `EXISTS (SELECT FROM app_user WHERE bot AND id IN (
	SELECT user_id FROM direct_message_group_member WHERE group_id = $1
	UNION ALL SELECT unnest(ARRAY[pair_low, pair_high]) FROM direct_message_group WHERE id = $1))`

var selectGroupHasBots = query(`SELECT ` + groupHasBots)

// GroupHasBots reads Group.HasBots.
func (db *DB) GroupHasBots(ctx context.Context, id protocol.GroupID) (bool, error) {
	return readRowOrError(ctx, db, "look for bots in group", errNoGroup, pgx.RowTo[bool], selectGroupHasBots, id)
}
