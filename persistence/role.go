package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// hasKind returns an SQL condition: the role r is the default role of a kind.
func hasKind(kind protocol.RoleKind) string {
	return `r.kind IS NOT DISTINCT FROM '` + string(kind) + `'`
}

// Roles belong to a community or, if community_id is null, to the instance.
var (
	selectRoles = query(`
		SELECT ` + roleColumns + ` FROM role r WHERE community_id = $1 ORDER BY created_at, id`)

	insertRole = query(`
		INSERT INTO role (id, name, community_id, is_default, actions, created_at, kind,
			granted_actions, withheld_actions, position, color, hoist, mentionable, self_assignable, bot_id, group_name, pick_one)
		VALUES ($1, $2, $3, $4, $5, $6, nullif($7, ''), $8, $9, nullif($10, 0), $11, $12, $13, $14, $15, $16, $17)`)

	updateRole = query(`
		UPDATE role SET name = $2, is_default = $4, actions = $5, created_at = $6, kind = nullif($7, ''), granted_actions = $8,
			withheld_actions = $9, position = nullif($10, 0), color = $11, hoist = $12, mentionable = $13, self_assignable = $14, bot_id = $15,
			group_name = $16, pick_one = $17
		WHERE id = $1 AND community_id IS NOT DISTINCT FROM $3`)

	// ensureInstanceRole inserts nothing if the role exists, because several nodes may start at the same time.
	ensureInstanceRole = query(`
		INSERT INTO role (id, name, is_default, actions, created_at, kind)
		SELECT $1, $2, $3, $4, $5, $6 WHERE NOT EXISTS (SELECT FROM role WHERE community_id IS NULL AND kind = $6)
		ON CONFLICT (name) WHERE community_id IS NULL DO NOTHING`)

	insertAssignment = query(`INSERT INTO role_assignment (id, user_id, community_id, role_id) VALUES ($1, $2, $3, $4)`)

	ensureInstanceAssignment = query(`
		INSERT INTO role_assignment (id, user_id, role_id)
		SELECT $1, $2, id FROM role WHERE community_id IS NULL AND kind = $3
		ON CONFLICT (user_id, role_id) WHERE community_id IS NULL DO NOTHING`)

	deleteRole             = query(`DELETE FROM role WHERE id = $1`)
	deleteAssignment       = query(`DELETE FROM role_assignment WHERE user_id = $1 AND community_id = $2 AND role_id = $3`)
	selectRoleExists       = query(`SELECT EXISTS (SELECT FROM role WHERE id = $1)`)
	selectRolesInCommunity = selectRolesOf(`(SELECT id FROM community WHERE id = $2 AND deleted_at IS NULL)`)
	selectRolesInChannel   = selectRolesOf(`(SELECT community_id FROM channel WHERE id = $2 AND deleted_at IS NULL)`)

	// selectRoleHolders leaves out former members of the community.
	selectRoleHolders = query(`
		SELECT u.id, u.username, u.display_name FROM role_assignment a JOIN app_user u ON u.id = a.user_id
		WHERE a.role_id = $1 AND a.user_id > $2
			AND (a.community_id IS NULL OR EXISTS (
				SELECT FROM membership m WHERE m.user_id = a.user_id AND m.community_id = a.community_id))
		ORDER BY a.user_id LIMIT $3`)
)

// selectRolesOf returns the query for the roles of the user $1 in a community, whose ID is an SQL expression. For a
// user who is not a member it returns none, even if role_assignment still has roles of the user.
func selectRolesOf(community string) string {
	return query(`
		SELECT ` + roleColumns + `
		FROM role_assignment a JOIN role r ON r.id = a.role_id
		JOIN membership m ON m.user_id = a.user_id AND m.community_id = a.community_id
		WHERE a.user_id = $1 AND a.community_id = ` + community + ` ORDER BY r.created_at, r.id`)
}

// UpdateRoles stores changed and new roles of a community in one transaction.
func (db *DB) UpdateRoles(ctx context.Context, lease Lease, community protocol.CommunityID, changed, added []protocol.Role, lost *LostSight) error {
	b := &pgx.Batch{}
	lost.queue(b)
	for _, r := range changed {
		b.Queue(updateRole, roleArgs(community, r)...)
	}
	for _, r := range added {
		b.Queue(insertRole, roleArgs(community, r)...)
	}
	return db.fencedBatch(ctx, lease, "update roles", b)
}

// DeleteRole moves a role to the trash, with its assignments and overrides.
func (db *DB) DeleteRole(ctx context.Context, lease Lease, item *TrashItemRow, lost *LostSight) error {
	b := &pgx.Batch{}
	lost.queue(b)
	queueTrashObject(b, item)
	return db.fencedBatch(ctx, lease, "delete role", b)
}

// AssignRole gives a member a role of the community.
func (db *DB) AssignRole(ctx context.Context, lease Lease, community protocol.CommunityID, user protocol.UserID, role protocol.RoleID) error {
	return db.fencedExec(ctx, lease, "assign role", insertAssignment, protocol.NewRandomID[protocol.AnyID](), user, community, role)
}

// UnassignRole takes a role of the community from a member.
// If errIfLastAdmin is not nil, it returns that error for the last Community Admin.
func (db *DB) UnassignRole(ctx context.Context, lease Lease, community protocol.CommunityID, user protocol.UserID, role protocol.RoleID,
	errIfLastAdmin error) error {
	return db.fencedTx(ctx, lease, "unassign role", func(tx pgx.Tx) error {
		if err := refuseLastAdmin(ctx, tx, errIfLastAdmin, user, community); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, deleteAssignment, user, community, role)
		return err
	})
}

// RoleExists reports whether a role exists, in any community or of the instance.
func (db *DB) RoleExists(ctx context.Context, id protocol.RoleID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for role "+id.String(), selectRoleExists, id)
}

// RolesInCommunity lists the roles of a member, oldest first. It lists none for users who are not members.
func (db *DB) RolesInCommunity(ctx context.Context, user protocol.UserID, community protocol.CommunityID) ([]protocol.Role, error) {
	return listRows(ctx, db, "list roles", scanStruct[protocol.Role], selectRolesInCommunity, user, community)
}

// RolesInChannel lists the roles of a member in the community of a channel.
func (db *DB) RolesInChannel(ctx context.Context, user protocol.UserID, channel protocol.ChannelID) ([]protocol.Role, error) {
	return listRows(ctx, db, "list roles", scanStruct[protocol.Role], selectRolesInChannel, user, channel)
}

// RoleHolders lists at most limit users who have a role, sorted by ID.
func (db *DB) RoleHolders(ctx context.Context, role protocol.RoleID, after protocol.UserID, limit int) ([]protocol.RoleHolder, error) {
	return listRows(ctx, db, "list users of role "+role.String(), scanStruct[protocol.RoleHolder], selectRoleHolders,
		role, zeroNotNull(protocol.AnyID(after)), limit) // with NULL, "user_id > $2" would leave the first page empty
}

var (
	selectInstanceRoles = query(`
		SELECT ` + roleColumns + ` FROM role r WHERE community_id IS NULL ORDER BY created_at, id`)

	lockRole = query(`
		SELECT ` + roleColumns + `, community_id FROM role r WHERE id = $1 FOR UPDATE`)

	selectRoleNameTaken = query(`SELECT EXISTS (SELECT FROM role WHERE community_id IS NULL AND name = $1 AND id <> $2)`)
	selectHolderIDs     = query(`SELECT user_id FROM role_assignment WHERE role_id = $1 AND community_id IS NULL LIMIT $2`)
	countHolders        = query(`SELECT count(*) FROM role_assignment WHERE role_id = $1`)

	selectOwnerHolds = query(`
		SELECT EXISTS (SELECT FROM role_assignment a JOIN app_user u ON u.id = a.user_id WHERE a.role_id = $1 AND u.role = 'OWNER')`)

	selectRolesOfHolders = query(`
		SELECT ` + roleColumns + ` FROM role r WHERE r.id IN (
			SELECT other.role_id FROM role_assignment a JOIN role_assignment other ON other.user_id = a.user_id AND other.community_id IS NULL
			WHERE a.role_id = $1)`)

	// selectInstanceRights returns a row for each instance role of the user $1, or one row without a role.
	selectInstanceRights = query(`
		SELECT u.role = 'OWNER', u.banned, r.id, coalesce(r.name, ''), coalesce(r.actions, '{}'), r.created_at, coalesce(r.is_default, false),
			coalesce(r.kind, ''), ` + roleSettings + `
		FROM app_user u LEFT JOIN role_assignment a ON a.user_id = u.id AND a.community_id IS NULL LEFT JOIN role r ON r.id = a.role_id
		WHERE u.id = $1 ORDER BY r.created_at, r.id`)

	deleteInstanceAssignment = query(`DELETE FROM role_assignment WHERE user_id = $1 AND role_id = $2 AND community_id IS NULL`)
)

var errNotInstanceRole = protocol.NotFound(protocol.ReasonRoleNotFound, "Instance role not found") // the role exists, but belongs to a community

// InstanceRoles lists the roles of the instance, oldest first.
func (db *DB) InstanceRoles(ctx context.Context) ([]protocol.Role, error) {
	return listRows(ctx, db, "list instance roles", scanStruct[protocol.Role], selectInstanceRoles)
}

// InstanceRolesOf lists the instance roles of a user.
func (db *DB) InstanceRolesOf(ctx context.Context, user protocol.UserID) ([]protocol.Role, error) {
	rights, err := db.InstanceRights(ctx, user)
	return rights.Roles, err
}

// InstanceRights has the rights of a user on the instance. The zero value has no rights.
type InstanceRights struct {
	IsOwner bool // of the instance
	Banned  bool
	Roles   []protocol.Role
}

// Actions returns the actions that any of the roles allows.
func (rights InstanceRights) Actions() protocol.ActionSet {
	var all protocol.ActionSet
	for _, r := range rights.Roles {
		all = all.Union(protocol.ParseActionSet(r.Actions))
	}
	return all
}

// readInstanceRights reads the rights of a user. It returns the zero value if there is no such user.
func readInstanceRights(ctx context.Context, q querier, user protocol.UserID) (rights InstanceRights, err error) {
	rows, _ := q.Query(ctx, selectInstanceRights, user) // ForEachRow returns the error
	var r protocol.Role
	_, err = pgx.ForEachRow(rows, fieldPointers(&rights.IsOwner, &rights.Banned, &r), func() error {
		if !r.ID.IsZero() { // zero: the user has no roles
			rights.Roles = append(rights.Roles, r)
		}
		r = protocol.Role{} // otherwise the next scan could reuse the slice r.Actions, which the appended role shares
		return nil
	})
	return rights, err
}

// InstanceRights reads the rights of a user on the instance. It returns the zero value if there is no such user.
func (db *DB) InstanceRights(ctx context.Context, user protocol.UserID) (InstanceRights, error) {
	rights, err := readInstanceRights(ctx, db.pool, user)
	return rights, TranslateError(err, "read instance roles of user")
}

// changeInstanceRole locks a role of the instance and calls change in the same transaction. It reads the caller's rights only
// after it has the lock, because another request may have revoked them during the wait. A banned caller has no rights. It
// returns errMissing if no role has this ID, and errInCommunity if the role belongs to a community.
func (db *DB) changeInstanceRole(ctx context.Context, lease Lease, caller protocol.UserID, id protocol.RoleID,
	errMissing, errInCommunity *protocol.Error, change func(tx pgx.Tx, rights InstanceRights, r protocol.Role) error) error {
	return db.fencedTx(ctx, lease, "change instance role", func(tx pgx.Tx) error {
		var r protocol.Role
		var community protocol.CommunityID
		if err := tx.QueryRow(ctx, lockRole, id).Scan(fieldPointers(&r, &community)...); err != nil {
			return replaceNoRows(err, errMissing)
		}
		if !community.IsZero() {
			return errInCommunity
		}
		rights, err := readInstanceRights(ctx, tx, caller)
		if err != nil {
			return err
		}
		if rights.Banned {
			rights = InstanceRights{}
		}
		return change(tx, rights, r)
	})
}

func errNoRoleWithID(id protocol.RoleID) *protocol.Error {
	return protocol.NotFound(protocol.ReasonRoleNotFound, "Role with ID "+id.String()+" not found")
}

func refuseTakenRoleName(ctx context.Context, tx pgx.Tx, r protocol.Role) error {
	return refuseIf(ctx, tx, protocol.Conflict(protocol.ReasonRoleNameTaken, `Role with name "`+r.Name+`" already exists`), selectRoleNameTaken, r.Name, r.ID)
}

// CreateInstanceRole stores a new role of the instance. It returns a Conflict if another role has the same name.
func (db *DB) CreateInstanceRole(ctx context.Context, lease Lease, r protocol.Role) error {
	return db.fencedTx(ctx, lease, "create instance role", func(tx pgx.Tx) error {
		if err := refuseTakenRoleName(ctx, tx, r); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, insertRole, roleArgs(protocol.CommunityID{} /* none */, r)...)
		return err
	})
}

// UpdateInstanceRole changes a role of the instance. The callback change gets the caller's rights and the stored role. It
// modifies the role, or returns an error to refuse. UpdateInstanceRole returns the new role and the users who have it,
// so that their cached rights can be invalidated. The list of users is cut off after maxHolders.
func (db *DB) UpdateInstanceRole(
	ctx context.Context, lease Lease, caller protocol.Caller, id protocol.RoleID, maxHolders int,
	change func(InstanceRights, *protocol.Role) error,
) (updated protocol.Role, holders []protocol.UserID, err error) {
	err = db.changeInstanceRole(ctx, lease, caller.UserID, id, errNoRoleWithID(id), errNotInstanceRole, func(tx pgx.Tx, rights InstanceRights, r protocol.Role) error {
		if err := change(rights, &r); err != nil {
			return err
		}
		if err := refuseTakenRoleName(ctx, tx, r); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, updateRole, roleArgs(protocol.CommunityID{} /* none */, r)...); err != nil {
			return err
		}
		updated = r
		holders, err = Collect(ctx, tx, pgx.RowTo[protocol.UserID], selectHolderIDs, id, maxHolders)
		return err
	})
	return updated, holders, err
}

// InstanceRoleHolders describes the users who have a role of the instance.
type InstanceRoleHolders struct {
	Count  int
	Rights InstanceRights // of all of them together
}

// DeleteInstanceRole deletes a role of the instance and its assignments, unless check returns an error.
func (db *DB) DeleteInstanceRole(ctx context.Context, lease Lease, caller protocol.UserID, id protocol.RoleID,
	check func(callerRights InstanceRights, r protocol.Role, holders InstanceRoleHolders) error) error {
	return db.changeInstanceRole(ctx, lease, caller, id, errNoRoleWithID(id), errNotInstanceRole, func(tx pgx.Tx, rights InstanceRights, r protocol.Role) error {
		var holders InstanceRoleHolders
		b := &pgx.Batch{}
		queueRowOrZero(b, &holders.Count, countHolders, id)
		queueRowOrZero(b, &holders.Rights.IsOwner, selectOwnerHolds, id)
		queueList(b, &holders.Rights.Roles, scanStruct[protocol.Role], selectRolesOfHolders, id)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		if err := check(rights, r, holders); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, deleteRole, id)
		return err
	})
}

// RoleAssignmentCheck returns an error if a user with these rights may not assign or unassign the instance role r.
type RoleAssignmentCheck func(rights InstanceRights, r protocol.Role) error

// AssignInstanceRole gives a user a role of the instance, unless check returns an error for the rights of the caller.
func (db *DB) AssignInstanceRole(
	ctx context.Context, lease Lease, caller protocol.Caller, id protocol.RoleID, user protocol.UserID, check RoleAssignmentCheck,
) error {
	errNoRole := protocol.NotFound(protocol.ReasonRoleNotFound, "Role not found")
	return db.changeInstanceRole(ctx, lease, caller.UserID, id, errNoRole, errNotInstanceRole, func(tx pgx.Tx, rights InstanceRights, r protocol.Role) error {
		if err := check(rights, r); err != nil {
			return err
		}
		if user.IsZero() { // would be stored as NULL; for other unknown users, the foreign key returns an error
			return errNoUser
		}
		if err := refuseBots(ctx, tx, user); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, insertAssignment, protocol.NewRandomID[protocol.AnyID](), user, protocol.CommunityID{} /* none */, id)
		return err
	})
}

// UnassignInstanceRole removes an instance role from a user, unless check refuses that for the rights of the caller.
func (db *DB) UnassignInstanceRole(
	ctx context.Context, lease Lease, caller protocol.Caller, id protocol.RoleID, user protocol.UserID, check RoleAssignmentCheck,
) error {
	errNotAssigned := protocol.NotFound(protocol.ReasonRoleNotAssigned, "User role assignment not found")
	return db.changeInstanceRole(ctx, lease, caller.UserID, id, errNotAssigned, errNotAssigned, func(tx pgx.Tx, rights InstanceRights, r protocol.Role) error {
		// Delete before the check, so that errNotAssigned takes priority. If the check fails, the deletion is rolled back.
		if err := execExpectingChange(ctx, tx, errNotAssigned, deleteInstanceAssignment, user, id); err != nil {
			return err
		}
		return check(rights, r)
	})
}
