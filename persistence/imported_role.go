package persistence

import (
	"context"
	"slices"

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

// moveOwnership gives the user $2 the communities of the placeholder $1. It must run after moveRoles.
var moveOwnership = query(`UPDATE community c SET owner_id = $2 WHERE c.owner_id = $1 AND ` + IsAdminOf("$2", "c.id"))

// IsAdminOf returns an SQL condition: a user has the role Community Admin in a community.
func IsAdminOf(user, community string) string {
	return `EXISTS (SELECT FROM role_assignment a JOIN role r ON r.id = a.role_id
		WHERE a.user_id = ` + user + ` AND a.community_id = ` + community + ` AND ` + hasKind(protocol.RoleCommunityAdmin) + `)`
}

// RolesIn returns the roles of a community as a transaction sees them.
func RolesIn(ctx context.Context, tx pgx.Tx, community protocol.CommunityID) ([]protocol.Role, error) {
	return Collect(ctx, tx, scanStruct[protocol.Role], selectRoles, community)
}

// RoleState is an SQL condition: the foreign_id of the import_row s lists the roles that MirroredRoles has last given to
// the person with a placeholder in a community.
func RoleState(placeholder, community string) string {
	return `s.kind = 'roles in ' || ` + community + `::uuid AND s.id = ` + placeholder
}

// deniesSomething is an SQL condition about the role r.
const deniesSomething = `EXISTS (SELECT FROM permission_override denying WHERE denying.role_id = r.id AND denying.deny <> '{}')`

// isSanction is an SQL condition: the role r restricts its members, and lets them moderate nothing.
const isSanction = `(` + deniesSomething + ` AND r.actions || r.granted_actions <@ '{READ_CHANNEL,READ_MESSAGE,CREATE_MESSAGE,REPLY_IN_THREADS,
	CREATE_REACTION,ATTACH_FILES,EMBED_LINKS,CREATE_POLL,JOIN_CHANNEL,SPEAK,VIDEO,SCREEN_SHARE,READ_SOUNDBOARD_SOUND,CHANGE_NICKNAME,CREATE_INVITE}')`

var (
	// mirrorRoles has the fields of MirroredRoles as arguments.
	mirrorRoles = query(`
		WITH member AS (
			SELECT (SELECT foreign_id::uuid[] FROM import_row s WHERE ` + RoleState("$6", "$2") + `) AS earlier, ARRAY (
				SELECT r.id FROM role r WHERE r.id = ANY ($3::uuid[]) AND r.community_id = $2 AND (u.placeholder OR ` + GrantsNothing + ` OR ` + isSanction + `
					OR EXISTS (SELECT FROM sso_identity i WHERE i.user_id = $1 AND i.issuer = $4 AND i.subject = $5)) ORDER BY r.id) AS wanted
			FROM membership m JOIN app_user u ON u.id = m.user_id WHERE m.user_id = $1 AND m.community_id = $2
		), removed AS (
			DELETE FROM role_assignment a USING role r, member
			WHERE a.user_id = $1 AND a.community_id = $2 AND r.id = a.role_id AND CASE
				WHEN earlier IS NOT NULL THEN r.id = ANY (earlier) AND r.id <> ALL (coalesce($3, '{}'))
				ELSE r.id <> ALL (wanted) AND r.kind IS NULL AND ` + IsImported("role", "a.role_id") + `
					AND (` + IsImported("role_assignment", "a.id") + ` OR NOT ` + isSanction + `) END
		), added AS (
			INSERT INTO role_assignment (id, user_id, community_id, role_id)
			SELECT gen_random_uuid(), $1, $2, given FROM member, unnest(wanted) AS given WHERE given <> ALL (coalesce(earlier, '{}')) ON CONFLICT DO NOTHING
		)
		INSERT INTO import_row (kind, id, run_id, foreign_id)
		SELECT 'roles in ' || $2::uuid, $6, 0, ARRAY (SELECT DISTINCT id FROM unnest(wanted || earlier) AS id WHERE id = ANY ($3) ORDER BY 1)::text
		FROM member WHERE earlier IS DISTINCT FROM wanted ON CONFLICT (kind, id) DO UPDATE SET foreign_id = excluded.foreign_id`)

	// resetRoleState is for the placeholder $1 that has lost its roles in the community $2, or in all of them if that is null.
	resetRoleState = query(`
		DELETE FROM import_row s USING (SELECT $2::uuid UNION ALL SELECT community_id FROM membership WHERE user_id = $1 AND $2 IS NULL) AS c (id)
		WHERE ` + RoleState("$1", "c.id"))

	// selectRefusesLink says whether the user $2 can't hand out the placeholder $1, if its roles are mirrored: for not being an
	// instance owner, or because the claim would end a restriction.
	selectRefusesLink = query(`
		SELECT coalesce(bool_or(creator.role <> 'OWNER'
			OR EXISTS (SELECT FROM role_assignment a JOIN role r ON r.id = a.role_id WHERE a.user_id = $1 AND ` + deniesSomething + ` AND NOT ` + GrantsNothing + `)
			OR EXISTS (SELECT FROM community_timeout t WHERE t.user_id = $1 AND t.expires_at > now())), false)
		FROM membership m JOIN import_row s ON ` + RoleState("$1", "m.community_id") + `, app_user creator WHERE m.user_id = $1 AND creator.id = $2`)
)

// checkLinkToMirrored keeps claim links from giving anyone more than they had on Discord.
func checkLinkToMirrored(ctx context.Context, q querier, placeholder, creator protocol.UserID) error {
	isRefused, err := firstRowOrNil(ctx, q, pgx.RowTo[bool], selectRefusesLink, placeholder, creator)
	if err == nil && *isRefused {
		return protocol.ErrDiscordLoginNeeded
	}
	return err
}

// MirroredRoles are all roles that a member has at the origin.
type MirroredRoles struct {
	User      protocol.UserID
	Community protocol.CommunityID
	Roles     []protocol.RoleID
	// An account gets roles with permissions only if it has proved that it is the user with this key at the origin.
	Origin, Key string
	Placeholder protocol.UserID // of that user
}

// Store applies what has changed at the origin since the last call, and so keeps what was assigned or removed here. The
// first call replaces all imported roles, because an export may have been outdated.
func (m MirroredRoles) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, mirrorRoles, m.User, m.Community, m.Roles, m.Origin, m.Key, m.Placeholder)
	return err
}

// ChangeRoleIn changes a role of a community, unless it was deleted.
func ChangeRoleIn(ctx context.Context, tx pgx.Tx, community protocol.CommunityID, id protocol.RoleID, change func(*protocol.Role)) error {
	roles, err := RolesIn(ctx, tx, community)
	if i := slices.IndexFunc(roles, func(r protocol.Role) bool { return r.ID == id }); i >= 0 {
		change(&roles[i])
		_, err = tx.Exec(ctx, updateRole, roleArgs(community, roles[i])...)
	}
	return err
}
