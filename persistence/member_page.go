package persistence

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// selectHeldRoles returns the roles that the users $2 have in the community $1, each after the list of its holders.
var selectHeldRoles = query(`
	SELECT held.users, ` + roleColumns + `
	FROM (SELECT role_id, array_agg(user_id) AS users FROM role_assignment
		WHERE community_id = $1 AND user_id = ANY ($2::uuid[]) GROUP BY role_id) AS held
	JOIN role r ON r.id = held.role_id ORDER BY r.created_at, r.id`)

// MembersWithRoles is Members, with the roles of each member, the highest first.
func (db *DB) MembersWithRoles(ctx context.Context, community protocol.CommunityID, after protocol.MemberCursor, limit int) ([]protocol.Membership, error) {
	members, err := db.Members(ctx, community, after, limit)
	if err != nil {
		return nil, err
	}
	users, byUser := make([]protocol.UserID, len(members)), make(map[protocol.UserID]*protocol.Membership, len(members))
	for i := range members {
		users[i], byUser[members[i].UserID] = members[i].UserID, &members[i]
	}
	type heldRole struct {
		Users []protocol.UserID
		protocol.Role
	}
	roles, err := listRows(ctx, db, "list roles of members", scanStruct[heldRole], selectHeldRoles, community, users)
	slices.SortStableFunc(roles, func(a, b heldRole) int { return a.Position - b.Position })
	for _, held := range roles {
		for _, user := range held.Users {
			byUser[user].Roles = append(byUser[user].Roles, held.Role)
		}
	}
	return members, err
}
