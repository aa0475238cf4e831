package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// MaxRolesOfMember is how many roles a member can be given.
const MaxRolesOfMember = 50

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
	trashAssignments        = trashRows("role_assignment", `r.user_id = ANY ($2) AND r.role_id = $3`)
	deleteAssignmentsOfRole = query(`DELETE FROM role_assignment WHERE user_id = ANY ($1) AND community_id = $2 AND role_id = $3`)
)

// AssignMany gives a role to members.
func (db *DB) AssignMany(ctx context.Context, lease Lease, change protocol.RoleMembersChanged) error {
	return db.fencedExec(ctx, lease, "add members to a role", insertAssignments, change.UserIDs, change.CommunityID, change.RoleID)
}

// UnassignMany takes the role that is the target of an item from members.
func (db *DB) UnassignMany(ctx context.Context, lease Lease, item *TrashItemRow, users []protocol.UserID) error {
	b := &pgx.Batch{}
	queueTrashItem(b, item)
	b.Queue(trashAssignments, item.ID, users, item.Target)
	b.Queue(deleteAssignmentsOfRole, users, item.Community, item.Target)
	return db.fencedBatch(ctx, lease, "remove members from a role", b)
}
