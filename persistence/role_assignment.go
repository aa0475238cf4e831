package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// ChangeAssignments gives a member some roles and takes others, in one transaction. See UnassignRole for errIfLastAdmin.
func (db *DB) ChangeAssignments(ctx context.Context, lease Lease, community protocol.CommunityID, user protocol.UserID,
	given, taken []protocol.RoleID, errIfLastAdmin error) error {
	b := &pgx.Batch{}
	for _, role := range given {
		b.Queue(insertAssignment, protocol.NewRandomID[protocol.AnyID](), user, community, role)
	}
	for _, role := range taken {
		b.Queue(deleteAssignment, user, community, role)
	}
	return db.fencedTx(ctx, lease, "change roles of a member", func(tx pgx.Tx) error {
		if err := refuseLastAdmin(ctx, tx, errIfLastAdmin, user, community); err != nil {
			return err
		}
		return tx.SendBatch(ctx, b).Close()
	})
}
