package instance

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// newRole creates a role of the instance.
func (w *world) newRole(name string, actions ...string) (protocol.Role, error) {
	w.t.Helper()
	r := w.run(w.s.createRole(w.turn(protocol.Caller{}), protocol.CreateInstanceRole{
		ID: protocol.NewID[protocol.RoleID](), Name: name, Actions: actions,
	}))
	if r.err != nil {
		return protocol.Role{}, r.err
	}
	return *r.reply.(*protocol.Role), nil
}

// update changes a role. An empty name and no actions leave these as they are.
func (w *world) update(by protocol.Caller, id protocol.RoleID, name string, actions ...string) result {
	w.t.Helper()
	req := protocol.UpdateInstanceRole{RoleID: id}
	if name != "" {
		req.Name = &name
	}
	if actions != nil {
		req.Actions = &actions
	}
	return w.run(w.s.updateRole(w.turn(by), req))
}

func (w *world) assign(by protocol.Caller, id protocol.RoleID, who protocol.UserID) result {
	w.t.Helper()
	return w.run(w.s.assignRole(w.turn(by), protocol.AssignInstanceRole{RoleID: id, UserID: who}))
}

func (w *world) unassign(by protocol.Caller, id protocol.RoleID, who protocol.UserID) result {
	w.t.Helper()
	return w.run(w.s.unassignRole(w.turn(by), protocol.UnassignInstanceRole{RoleID: id, UserID: who}))
}

// defaultRole returns a role that every instance has.
func (w *world) defaultRole(name string) protocol.Role {
	w.t.Helper()
	list, err := w.db.InstanceRoles(w.t.Context())
	if err != nil {
		w.t.Fatal(err)
	}
	return list[slices.IndexFunc(list, func(r protocol.Role) bool { return r.Name == name })]
}

// TestInstanceRoles creates, changes, assigns and deletes roles. After a change every node must drop the
// accounts of the users concerned, which result.invalidated lists.
func TestInstanceRoles(t *testing.T) {
	t.Parallel()
	w, owner, community := newWorldAfterSetup(t)
	code := w.newInvite(owner, protocol.CreateInvite{}).Code
	mia, manager := w.newUser("mia", code), protocol.Caller{UserID: w.newUser("max", code).ID}
	admin := w.defaultRole("Instance Admin")
	if r := w.assign(owner, w.defaultRole("User Manager").ID, manager.UserID); r.err != nil {
		t.Fatal(r.err)
	}
	var inCommunity, unknown protocol.RoleID
	if err := w.db.Pool().QueryRow(t.Context(), `SELECT id FROM role WHERE community_id = $1 LIMIT 1`, community).Scan(&inCommunity); err != nil {
		t.Fatal(err)
	}
	unknown = protocol.NewID[protocol.RoleID]()
	notFound := protocol.NotFound(protocol.ReasonRoleNotFound, "Role with ID "+unknown.String()+" not found")
	notInstance := protocol.NotFound(protocol.ReasonRoleNotFound, "Instance role not found")

	auditor, err := w.newRole("Auditor", "READ_USER", "READ_INSTANCE_STATS", "READ_USER")
	if err != nil || auditor.IsDefault || !slices.Equal(auditor.Actions, []string{"READ_USER", "READ_INSTANCE_STATS"}) {
		t.Fatalf("role = %+v, %v", auditor, err)
	}
	if list, err := w.db.InstanceRoles(t.Context()); err != nil || len(list) != 5 || list[4].ID != auditor.ID {
		t.Errorf("a role that nobody has is not listed: %+v, %v", list, err)
	}
	_, err = w.newRole("Auditor", "READ_USER")
	wantError(t, err, protocol.Conflict(protocol.ReasonRoleNameTaken, `Role with name "Auditor" already exists`))
	_, err = w.newRole("Auditor", "READ_USER", "KICK_USER", "CREATE_MESSAGE")
	wantError(t, err, protocol.BadRequest(protocol.ReasonPermissionNotForServer, "Actions not valid for instance roles: KICK_USER, CREATE_MESSAGE"))
	if _, err = w.newRole("Founder", "CREATE_COMMUNITY", "READ_ALL_COMMUNITIES", "DELETE_COMMUNITY", "UNBAN_USER", "READ_MEMBER"); err != nil {
		t.Error(err)
	}

	t.Run("update", func(t *testing.T) {
		wantError(t, w.update(owner, unknown, "x").err, notFound)
		wantError(t, w.update(owner, inCommunity, "x").err, notInstance)
		wantError(t, w.update(owner, admin.ID, "Boss").err, errRenameDefault)
		wantError(t, w.update(owner, auditor.ID, "Founder").err, protocol.Conflict(protocol.ReasonRoleNameTaken, `Role with name "Founder" already exists`))
		wantError(t, w.update(owner, auditor.ID, "", "KICK_USER").err, protocol.BadRequest(protocol.ReasonPermissionNotForServer, "Actions not valid for instance roles: KICK_USER"))
		wantError(t, w.update(manager, auditor.ID, "", "READ_USER", "DELETE_USER").err,
			protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: DELETE_USER"))
		wantError(t, w.update(manager, admin.ID, "", "READ_USER", "UPDATE_USER", "BAN_USER", "READ_INSTANCE_STATS", "MANAGE_USER_STORAGE", "DELETE_USER",
			"READ_INSTANCE_INVITE", "CREATE_INSTANCE_INVITE", "DELETE_INSTANCE_INVITE", "UPDATE_INSTANCE_INVITE").err,
			protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: READ_INSTANCE_SETTINGS, UPDATE_INSTANCE_SETTINGS"))
		if r := w.update(manager, admin.ID, "", slices.DeleteFunc(slices.Clone(admin.Actions), func(a string) bool { return a == "BAN_USER" })...); r.err != nil {
			t.Errorf("he holds the action that he removes, but not all others of the role: %v", r.err)
		}
		if r := w.update(manager, auditor.ID, "", "READ_USER", "READ_INSTANCE_STATS", "UPDATE_USER"); r.err != nil {
			t.Error(r.err)
		}
		if r := w.update(owner, w.defaultRole("Community Creator").ID, "", rules.DefaultInstanceRoles(0)[1].Actions...); r.err != nil {
			t.Errorf("setting a default role to the actions that it has: %v", r.err)
		}
		r := w.update(owner, auditor.ID, "Auditors")
		if got := r.reply.(*protocol.Role); got.Name != "Auditors" || len(got.Actions) != 3 || len(r.invalidated) != 0 {
			t.Errorf("role = %+v, accounts = %v", got, r.invalidated)
		}
	})
	t.Run("assign", func(t *testing.T) {
		wantError(t, w.assign(owner, unknown, mia.ID).err, protocol.NotFound(protocol.ReasonRoleNotFound, "Role not found"))
		wantError(t, w.assign(owner, inCommunity, mia.ID).err, notInstance)
		wantError(t, w.assign(owner, auditor.ID, protocol.UserID(unknown)).err, protocol.NotFound(protocol.ReasonUserNotFound, "User not found"))
		wantError(t, w.assign(manager, w.defaultRole("Invite Manager").ID, mia.ID).err, protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: "+
			"READ_INSTANCE_INVITE, CREATE_INSTANCE_INVITE, DELETE_INSTANCE_INVITE, UPDATE_INSTANCE_INVITE"))
		if r := w.assign(owner, auditor.ID, mia.ID); r.err != nil || !slices.Equal(r.invalidated, []protocol.UserID{mia.ID}) {
			t.Errorf("result = %+v", r)
		}
		wantError(t, w.assign(owner, auditor.ID, mia.ID).err, protocol.Conflict(protocol.ReasonRoleAlreadyAssigned, "User already has this instance role"))
		if s, err := w.db.AccountState(t.Context(), mia.ID, w.now); err != nil || !s.Actions.Has(protocol.ActionReadInstanceStats) {
			t.Errorf("account = %+v, %v", s, err)
		}
		if r := w.update(owner, auditor.ID, "", "READ_USER"); r.err != nil || !slices.Equal(r.invalidated, []protocol.UserID{mia.ID}) {
			t.Errorf("the account of a user with the changed role: %+v", r)
		}
		if list, err := w.db.InstanceRolesOf(t.Context(), mia.ID); err != nil || len(list) != 1 || list[0].ID != auditor.ID {
			t.Errorf("roles = %+v, %v", list, err)
		}
	})
	t.Run("many users have the role", func(t *testing.T) {
		w.exec(`INSERT INTO app_user (id, username, password_hash) SELECT gen_random_uuid(), 'many' || n, 'x' FROM generate_series(0, $1::int) AS n`, maxInvalidatedAccounts)
		w.exec(`INSERT INTO role_assignment (id, user_id, role_id) SELECT gen_random_uuid(), id, $1 FROM app_user WHERE username LIKE 'many%'`, auditor.ID)
		if r := w.update(owner, auditor.ID, "", "READ_USER", "UPDATE_USER"); r.err != nil || !slices.Equal(r.invalidated, []protocol.UserID{protocol.Everybody}) {
			t.Errorf("result = %+v", r)
		}
		w.exec(`DELETE FROM app_user WHERE username LIKE 'many%'`)
	})
	t.Run("unassign and delete", func(t *testing.T) {
		none := protocol.NotFound(protocol.ReasonRoleNotAssigned, "User role assignment not found")
		remove := func(id protocol.RoleID) error {
			return w.run(w.s.deleteRole(w.turn(owner), protocol.DeleteInstanceRole{RoleID: id})).err
		}
		wantError(t, remove(unknown), notFound)
		wantError(t, remove(inCommunity), notInstance)
		wantError(t, remove(admin.ID), errDeleteAdmin)
		wantError(t, remove(auditor.ID), protocol.BadRequest(protocol.ReasonRoleInUse, "Cannot delete role with 1 assigned user(s). Remove all role assignments first."))
		if s, err := w.db.AccountState(t.Context(), mia.ID, w.now); err != nil || !s.Actions.Has(protocol.ActionReadUser) {
			t.Errorf("account after the refused deletion = %+v, %v", s, err)
		}
		wantError(t, w.unassign(owner, unknown, mia.ID).err, none)
		wantError(t, w.unassign(owner, inCommunity, mia.ID).err, none)
		wantError(t, w.unassign(owner, auditor.ID, owner.UserID).err, none)
		wantError(t, w.unassign(protocol.Caller{}, auditor.ID, mia.ID).err, protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: READ_USER, UPDATE_USER"))
		if r := w.unassign(owner, auditor.ID, mia.ID); r.err != nil || !slices.Equal(r.invalidated, []protocol.UserID{mia.ID}) {
			t.Errorf("result = %+v", r)
		}
		wantError(t, w.unassign(owner, auditor.ID, mia.ID).err, none)
		if err := remove(auditor.ID); err != nil {
			t.Error(err)
		}
	})
}

// TestLostRightsDoNotComeBack sends commands of a user who has lost his role in the meantime. A command carries the
// rights that its caller had when it was sent. They must not count, or the user could give the role back to himself.
func TestLostRightsDoNotComeBack(t *testing.T) {
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	admin := w.defaultRole("Instance Admin")
	mia := protocol.Caller{UserID: w.newUser("mia", w.newInvite(owner, protocol.CreateInvite{}).Code).ID, Actions: protocol.ParseActionSet(admin.Actions)}
	lacks := func(actions ...string) *protocol.Error {
		return protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: "+strings.Join(actions, ", "))
	}
	for _, r := range []result{
		w.assign(owner, admin.ID, mia.UserID),
		w.update(owner, admin.ID, "", "UPDATE_USER", "UPDATE_INSTANCE_SETTINGS"),
	} {
		if r.err != nil {
			t.Fatal(r.err)
		}
	}
	wantError(t, w.update(mia, admin.ID, "", "UPDATE_USER", "UPDATE_INSTANCE_SETTINGS", "DELETE_USER").err, lacks("DELETE_USER"))
	if r := w.unassign(owner, admin.ID, mia.UserID); r.err != nil {
		t.Fatal(r.err)
	}
	wantError(t, w.assign(mia, admin.ID, mia.UserID).err, lacks("UPDATE_USER", "UPDATE_INSTANCE_SETTINGS"))
	if r := w.assign(owner, admin.ID, mia.UserID); r.err != nil {
		t.Fatal(r.err)
	}
	w.exec(`UPDATE app_user SET banned = true WHERE id = $1`, mia.UserID)
	wantError(t, w.unassign(mia, admin.ID, mia.UserID).err, lacks("UPDATE_USER", "UPDATE_INSTANCE_SETTINGS"))
}

func TestForcedRoleDeletion(t *testing.T) {
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	newRole := func(name string, holder protocol.UserID, actions ...string) protocol.RoleID {
		req := protocol.CreateInstanceRole{ID: protocol.NewID[protocol.RoleID](), Name: name, Actions: actions}
		for _, r := range []result{w.run(w.s.createRole(w.turn(owner), req)), w.assign(owner, req.ID, holder)} {
			if r.err != nil {
				t.Fatal(r.err)
			}
		}
		return req.ID
	}
	newUser := func(name string, actions ...string) protocol.UserID {
		id := w.newUser(name, w.newInvite(owner, protocol.CreateInvite{}).Code).ID
		newRole(name, id, actions...)
		return id
	}
	manager, reader, deleter := newUser("mia", "READ_USER", "UPDATE_USER"), newUser("eva", "READ_USER"), newUser("noor", "DELETE_USER")
	for _, c := range []struct {
		name       string
		by, holder protocol.UserID
		action     string
		isDeleted  bool
	}{
		{"allowed", manager, reader, "READ_USER", true},
		{"may not unassign", reader, reader, "READ_USER", false},
		{"stronger holder", manager, deleter, "READ_USER", false},
		{"held by an owner", manager, owner.UserID, "READ_USER", false},
		{"stronger role", manager, reader, "DELETE_USER", false},
		{"by an owner", owner.UserID, deleter, "DELETE_USER", true},
	} {
		id := newRole(c.name, c.holder, c.action)
		r := w.run(w.s.deleteRole(w.turn(protocol.Caller{UserID: c.by}), protocol.DeleteInstanceRole{RoleID: id, Force: "true"}))
		left, err := w.db.RoleHolders(t.Context(), id, protocol.UserID{}, 10)
		if err != nil || (r.err == nil) != c.isDeleted || (len(left) == 0) != c.isDeleted || (len(r.invalidated) > 0) != c.isDeleted {
			t.Errorf("%s: result = %+v, holders = %v, %v", c.name, r, left, err)
		}
	}
}
