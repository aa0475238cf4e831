package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// GrantsNothing is an SQL condition: the role r has no permission, and no override allows it any. Roles from exports begin like this.
const GrantsNothing = `(r.actions || r.granted_actions = '{}'
	AND NOT EXISTS (SELECT FROM permission_override granting WHERE granting.role_id = r.id AND granting.allow <> '{}'))`

// moveRoles gives the user $2 the roles of the placeholder $1 that a claim leaves it, except Member. It must run after
// moveMemberships, because it leaves out communities of which the user is no member.
var moveRoles = query(`
	INSERT INTO role_assignment (id, user_id, community_id, role_id)
	SELECT gen_random_uuid(), $2, a.community_id, a.role_id FROM role_assignment a JOIN role r ON r.id = a.role_id
	WHERE a.user_id = $1 AND NOT ` + hasKind(protocol.RoleMember) + `
		AND EXISTS (SELECT FROM membership m WHERE m.user_id = $2 AND m.community_id = a.community_id)
	ON CONFLICT DO NOTHING`)

// RolesIn returns the roles of a community as a transaction sees them.
func RolesIn(ctx context.Context, tx pgx.Tx, community protocol.CommunityID) ([]protocol.Role, error) {
	return Collect(ctx, tx, scanStruct[protocol.Role], selectRoles, community)
}
