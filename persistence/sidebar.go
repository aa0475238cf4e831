package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var selectSidebar = query(`
	SELECT ` + communityColumns + `,
		ARRAY (SELECT own.id FROM channel own JOIN readable_channels($1) AS readable USING (id) WHERE own.community_id = $2),
		ARRAY (SELECT id FROM channel WHERE community_id = $2 AND archived_at IS NOT NULL)
	FROM community c WHERE c.id = $2 AND c.deleted_at IS NULL`)

// SidebarWithoutChannels stands in for a community's actor that can't answer. It returns nil for a deleted community, and
// doesn't check that the user is a member.
func (db *DB) SidebarWithoutChannels(ctx context.Context, user protocol.UserID, id protocol.CommunityID) (*protocol.Sidebar, error) {
	scan := func(row pgx.CollectableRow) (s protocol.Sidebar, err error) {
		err = row.Scan(fieldPointers(&s.Community, &s.Readable, &s.Archived)...)
		return s, err
	}
	return readRowOrNil(ctx, db, "read readable channels", scan, selectSidebar, user, id)
}
