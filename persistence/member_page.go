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

var selectMembersAmong = query(`
	SELECT ` + membershipColumns + `, ` + publicUserColumns + `
	FROM unnest($2::uuid[]) WITH ORDINALITY AS wanted (id, n)
	JOIN membership m ON m.user_id = wanted.id AND m.community_id = $1 JOIN app_user u ON u.id = wanted.id ORDER BY wanted.n`)

// MembersAmong reads the memberships and profiles of those users who are members of a community, in the order of users.
func (db *DB) MembersAmong(ctx context.Context, community protocol.CommunityID, users []protocol.UserID) ([]protocol.Membership, error) {
	return listByIndex(ctx, db, "read members", scanMember, selectMembersAmong, community, users)
}

// MembersWithRoles is Members, with the roles of each member, the highest first.
func (db *DB) MembersWithRoles(ctx context.Context, community protocol.CommunityID, after protocol.MemberCursor, limit int) ([]protocol.Membership, error) {
	members, err := db.Members(ctx, community, after, limit)
	if err != nil {
		return nil, err
	}
	return members, db.FillRoles(ctx, community, members)
}

// FillRoles sets the roles of members, the highest first.
func (db *DB) FillRoles(ctx context.Context, community protocol.CommunityID, members []protocol.Membership) error {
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
	return err
}
