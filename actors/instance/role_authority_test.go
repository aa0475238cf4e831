package instance

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestChangeOfHigherAccount changes accounts as users with fewer rights than the account, which must fail, and as users with
// more or the same rights.
func TestChangeOfHigherAccount(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	code := w.newInvite(owner, protocol.CreateInvite{}).Code
	holder := func(name, role string) protocol.Caller {
		t.Helper()
		c := protocol.Caller{UserID: w.newUser(name, code).ID}
		if role != "" {
			if r := w.assign(owner, w.defaultRole(role).ID, c.UserID); r.err != nil {
				t.Fatal(r.err)
			}
		}
		return c
	}
	admin, manager := holder("admin", "Instance Admin"), holder("manager", "User Manager")
	second, mia := holder("second", "User Manager"), holder("mia", "")
	if r := w.assign(owner, w.defaultRole("User Manager").ID, admin.UserID); r.err != nil {
		t.Fatal(r.err)
	}
	changes := map[string]func(by, who protocol.Caller) error{
		"ban": func(by, who protocol.Caller) error {
			return w.run(w.s.banUser(w.turn(by), protocol.SetUserBan{ID: who.UserID, Banned: true})).err
		},
		"unban": func(by, who protocol.Caller) error {
			return w.run(w.s.banUser(w.turn(by), protocol.SetUserBan{ID: who.UserID})).err
		},
		"quota": func(by, who protocol.Caller) error {
			return w.run(w.s.setQuota(w.turn(by), protocol.SetUserQuota{UserID: who.UserID, QuotaBytes: 7})).err
		},
		"role": func(by, who protocol.Caller) error {
			return w.unassign(by, w.defaultRole("User Manager").ID, who.UserID).err
		},
		"delete": func(by, who protocol.Caller) error {
			return w.run(w.s.deleteUser(w.turn(by), protocol.DeleteUser{ID: who.UserID})).err
		},
	}
	higher := protocol.Forbidden(protocol.ReasonOutranked, "Cannot change a user who has permissions that you do not have: DELETE_USER, DELETE_INSTANCE_INVITE, "+
		"CREATE_INSTANCE_INVITE, READ_INSTANCE_INVITE, UPDATE_INSTANCE_INVITE, READ_INSTANCE_SETTINGS, UPDATE_INSTANCE_SETTINGS")
	for name, change := range changes {
		wantError(t, change(manager, admin), higher)
		if name != "role" {
			if err := change(manager, owner); err == nil {
				t.Errorf("%s of an instance owner succeeded", name)
			}
		}
	}
	if n := w.count(`SELECT count(*) FROM app_user WHERE banned OR storage_quota_bytes = 7`); n != 0 {
		t.Errorf("%d accounts were changed", n)
	}
	for _, name := range []string{"ban", "unban", "quota", "role", "delete"} { // the deletion comes last
		if err := changes[name](admin, second); err != nil {
			t.Errorf("%s of a user manager by an admin: %v", name, err)
		}
		if name != "role" {
			if err := changes[name](manager, mia); err != nil {
				t.Errorf("%s of a user by a user manager: %v", name, err)
			}
		}
	}
}

// TestAdminAssignsDefaultRoles checks that an Instance Admin can assign and remove all default roles, also those with
// actions that his own role does not have.
func TestAdminAssignsDefaultRoles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	code := w.newInvite(owner, protocol.CreateInvite{}).Code
	admin, mia := protocol.Caller{UserID: w.newUser("admin", code).ID}, w.newUser("mia", code)
	if r := w.assign(owner, w.defaultRole("Instance Admin").ID, admin.UserID); r.err != nil {
		t.Fatal(r.err)
	}
	for _, d := range rules.DefaultInstanceRoles(0) {
		id := w.defaultRole(d.Name).ID
		if r := w.assign(admin, id, mia.ID); r.err != nil {
			t.Errorf("assign %s: %v", d.Name, r.err)
		}
	}
	for _, d := range rules.DefaultInstanceRoles(0) {
		if r := w.unassign(admin, w.defaultRole(d.Name).ID, mia.ID); r.err != nil {
			t.Errorf("remove %s: %v", d.Name, r.err)
		}
	}
}
