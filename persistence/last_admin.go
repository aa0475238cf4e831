package persistence

import (
	"context"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A community must keep a Community Admin who can log in. Banned users, accounts that are being deleted (they are banned
// too), bots and placeholders cannot. Postgres decides this, because the actors of the community and of the instance both
// remove admins.

// adminRoles is the end of a query: the Community Admin roles r of the user $1, in the community $2 (null: in any).
var adminRoles = `role r JOIN role_assignment own ON own.role_id = r.id AND own.user_id = $1
	JOIN community c ON c.id = r.community_id AND c.deleted_at IS NULL AND ($2::uuid IS NULL OR c.id = $2)
	WHERE ` + hasKind(protocol.RoleCommunityAdmin)

var (
	// lockAdminRoles makes two admins who go at the same time wait for each other, so that the second finds the first gone.
	lockAdminRoles = query(`SELECT r.id FROM ` + adminRoles + ` ORDER BY r.id FOR NO KEY UPDATE OF r`)

	selectLastAdminOf = query(`
		SELECT c.name FROM ` + adminRoles + ` AND ARRAY[$1] = ARRAY (
			SELECT u.id FROM role_assignment a JOIN app_user u ON u.id = a.user_id
			WHERE a.role_id = r.id AND NOT u.banned AND NOT u.placeholder AND NOT u.bot LIMIT 2)
		ORDER BY c.name LIMIT 10`)
)

// lastAdminOf returns the names of up to 10 communities in which a user is the last admin. If community is not zero, it
// looks only at that one.
func lastAdminOf(ctx context.Context, tx pgx.Tx, user protocol.UserID, community protocol.CommunityID) ([]string, error) {
	if _, err := tx.Exec(ctx, lockAdminRoles, user, community); err != nil {
		return nil, err
	}
	return Collect(ctx, tx, pgx.RowTo[string], selectLastAdminOf, user, community)
}

// refuseLastAdmin returns refusal if a user is the last admin of a community. If refusal is nil, it does nothing.
func refuseLastAdmin(ctx context.Context, tx pgx.Tx, refusal error, user protocol.UserID, community protocol.CommunityID) error {
	if refusal == nil {
		return nil
	}
	if names, err := lastAdminOf(ctx, tx, user, community); err != nil || len(names) == 0 {
		return err
	}
	return refusal
}

// refuseDeletingLastAdmin returns an error if a user is the last admin of any community. With showNames, the error
// names these communities.
func refuseDeletingLastAdmin(ctx context.Context, tx pgx.Tx, user protocol.UserID, showNames bool) error {
	names, err := lastAdminOf(ctx, tx, user, protocol.CommunityID{})
	if err != nil || len(names) == 0 {
		return err
	}
	text := "Cannot delete the last Community Admin of a community. Assign the role to another member or delete the community first"
	if !showNames {
		return protocol.Conflict(protocol.ReasonLastAdmin, text)
	}
	return protocol.Conflict(protocol.ReasonLastAdmin, text+": "+strings.Join(names, ", ")).With(protocol.ErrorDetails{Communities: names})
}
