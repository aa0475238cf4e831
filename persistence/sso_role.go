package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// selectMappedRoles describes the roles that the identity $1 has given, or is about to give ($2). Those to remove come
	// first, so that a failure halfway leaves the user with too few permissions rather than too many.
	selectMappedRoles = query(`
		SELECT r.id, r.community_id, r.id = ANY ($2::uuid[]) AS is_claimed, r.id = ANY (i.role_ids),
			EXISTS (SELECT FROM sso_identity other WHERE other.user_id = i.user_id AND other.id <> i.id AND r.id = ANY (other.role_ids)),
			EXISTS (SELECT FROM role_assignment a WHERE a.user_id = i.user_id AND a.role_id = r.id),
			r.community_id IS NULL OR EXISTS (SELECT FROM membership m WHERE m.user_id = i.user_id AND m.community_id = r.community_id)
		FROM sso_identity i JOIN app_user u ON u.id = i.user_id AND NOT u.banned
		JOIN (` + mappableRoles + `) r ON r.id = ANY (i.role_ids || $2::uuid[])
		WHERE i.id = $1 ORDER BY is_claimed, r.id`)

	recordMappedRole = query(`
		UPDATE sso_identity SET role_ids = array_remove(role_ids, $2::uuid) || CASE WHEN $3 THEN ARRAY[$2::uuid] END WHERE id = $1`)

	assignMappedInstanceRole = query(`
		INSERT INTO role_assignment (id, user_id, role_id)
		SELECT gen_random_uuid(), $1, id FROM role WHERE id = $2 AND community_id IS NULL
		ON CONFLICT (user_id, role_id) WHERE community_id IS NULL DO NOTHING`)
)

// MappedRole is a role that an identity gives its user, or has given.
type MappedRole struct {
	ID        protocol.RoleID
	Community protocol.CommunityID // zero: a role of the instance

	IsClaimed          bool // the identity's claims give it now
	WasClaimed         bool // as recorded by RecordMappedRole
	IsClaimedElsewhere bool // another identity of the user gives it
	IsAssigned         bool
	IsMember           bool // of the role's community; true for a role of the instance
}

// MappedRoles compares the roles that an identity's claims give now with what is stored. A banned user has none.
func (db *DB) MappedRoles(ctx context.Context, i Identity, claimed []protocol.RoleID) ([]MappedRole, error) {
	notNull := append([]protocol.RoleID{}, claimed...)
	return listRows(ctx, db, "read mapped roles", scanStruct[MappedRole], selectMappedRoles, i.ID, notNull)
}

// RecordMappedRole stores whether an identity gives a role.
func (db *DB) RecordMappedRole(ctx context.Context, i Identity, role protocol.RoleID, isClaimed bool) error {
	return db.exec(ctx, "record mapped role", recordMappedRole, i.ID, role, isClaimed)
}

// SetMappedInstanceRole assigns or removes a role of the instance, unless that is done already.
func (db *DB) SetMappedInstanceRole(ctx context.Context, lease Lease, m protocol.SetMappedRole) error {
	statement, kind := deleteInstanceAssignment, protocol.InstanceRoleUnassign.Name
	if m.Assigned {
		statement, kind = assignMappedInstanceRole, protocol.InstanceRoleAssign.Name
	}
	ctx = WithAudit(ctx, &protocol.AuditRecord{Kind: kind, Source: protocol.AuditBySSO, User: m.User, Subject: protocol.AuditUser})
	return db.fencedExec(ctx, lease, "set mapped role", statement, m.User, m.Role)
}
