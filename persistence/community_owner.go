package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// ErrCannotOwnCommunity refuses an owner who couldn't log in and act as one.
var ErrCannotOwnCommunity = protocol.Conflict(protocol.ReasonCannotOwnCommunity,
	"The owner must be a person who can log in and has accepted the community's rules")

var errDeleteCommunityOwner = protocol.Forbidden(protocol.ReasonTargetIsOwner, "Only an instance owner can delete the owner of a community")

var (
	selectIsCommunityOwner = query(`
		SELECT EXISTS (SELECT FROM community c WHERE c.owner_id = $1 AND ` + isLiveOrTrashed + ` AND NOT c.removed_by_server)`)

	updateCommunityOwner = query(`
		UPDATE community SET owner_id = u.id FROM app_user u
		WHERE community.id = $1 AND u.id = $2 AND NOT (u.banned OR u.placeholder OR u.bot)`)

	ensureAssignment = query(insertAssignment + ` ON CONFLICT DO NOTHING`)
)

// SetCommunityOwner makes a member the owner, and assigns them the role admin.
func (db *DB) SetCommunityOwner(ctx context.Context, lease Lease, community protocol.CommunityID, user protocol.UserID,
	admin protocol.RoleID) error {
	return db.fencedTx(ctx, lease, "set the owner of a community", func(tx pgx.Tx) error {
		if err := execExpectingChange(ctx, tx, ErrCannotOwnCommunity, updateCommunityOwner, community, user); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, ensureAssignment, protocol.NewRandomID[protocol.AnyID](), user, community, admin)
		return err
	})
}
