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

var (
	// insertAssignments skips accounts that were just deleted.
	insertAssignments = query(`
		INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), user_id, $2, $3 FROM membership WHERE user_id = ANY ($1) AND community_id = $2 ON CONFLICT DO NOTHING`)
	deleteAssignmentsOfRole = query(`DELETE FROM role_assignment WHERE user_id = ANY ($1) AND community_id = $2 AND role_id = $3`)
)

// AssignMany gives a role to members, or takes it from them.
func (db *DB) AssignMany(ctx context.Context, lease Lease, change protocol.RoleMembersChanged) error {
	sql := deleteAssignmentsOfRole
	if change.Assigned {
		sql = insertAssignments
	}
	return db.fencedExec(ctx, lease, "change the members of a role", sql, change.UserIDs, change.CommunityID, change.RoleID)
}
