package community

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestAssignRole(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	owner := protocol.Caller{UserID: protocol.UserID{9}, Owner: true}
	mod, mia := w.newMember(admin, "mod"), w.newMember(admin, "mia")
	moderatorRole, adminRole := w.roleNamed("Moderator"), w.roleNamed("Community Admin")
	w.mustSucceed(w.assign(admin, mod, moderatorRole.ID))
	accounts := w.createCustomRole("Accounts", "DELETE_USER")
	unknown := protocol.Caller{UserID: protocol.NewID[protocol.UserID]()}
	for _, c := range []struct {
		name       string
		by, target protocol.Caller
		role       protocol.RoleID
		want       string
	}{
		{"unknown role", owner, mia, protocol.RoleID{7}, errNoRole.Message},
		{"a moderator promotes themselves to admin", mod, mod, adminRole.ID, "Cannot grant permissions you do not have: "},
		{"a moderator makes another admin", mod, mia, adminRole.ID, "Cannot grant permissions you do not have: "},
		{"an admin assigns a role with more actions", admin, mia, accounts.ID, "Cannot grant permissions you do not have: DELETE_USER"},
		{"an outsider", admin, w.newUser("otto"), moderatorRole.ID, errNotInCommunity.Message},
		{"unknown user", admin, unknown, moderatorRole.ID, errNoUser.Message},
		{"again", admin, mod, moderatorRole.ID, errRoleAssigned.Message},
	} {
		t.Run(c.name, func(t *testing.T) {
			if r := w.assign(c.by, c.target, c.role); r.err == nil || !strings.Contains(r.err.Error(), c.want) {
				t.Errorf("error = %v, want %s", r.err, c.want)
			}
		})
	}

	w.askAccess(w.s.channels[0].ID, mia)
	r := w.assign(admin, mia, moderatorRole.ID)
	if p := onlyEvent[protocol.RoleAssigned](w, r, "roleAssigned"); p.UserID != mia.UserID || p.RoleID != moderatorRole.ID || p.RoleName != "Moderator" {
		t.Errorf("payload = %+v", p)
	}
	if len(r.asks) != 1 || r.asks[0].Msg.(*protocol.AccessChanged).Users[0] != mia.UserID {
		t.Errorf("a channel keeps the old rights of the member: %+v", r.asks)
	}
	if got := w.s.roster.rank(mia.UserID); got != w.s.roster.order.Rank(w.roleNamed("Moderator")) {
		t.Errorf("rank = %d", got)
	}
}

func TestUnassignRole(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	owner := protocol.Caller{UserID: protocol.UserID{9}, Owner: true}
	mod, mia := w.newMember(admin, "mod"), w.newMember(admin, "mia")
	moderatorRole, adminRole := w.roleNamed("Moderator"), w.roleNamed("Community Admin")
	w.assign(admin, mod, moderatorRole.ID)
	wantError(t, w.unassign(admin, mia, moderatorRole.ID).err, errNoAssignment)
	wantError(t, w.unassign(admin, mia, protocol.RoleID{7}).err, errNoAssignment)
	wantError(t, w.unassign(admin, w.newUser("otto"), moderatorRole.ID).err, errNoAssignment)
	if r := w.unassign(mod, admin, adminRole.ID); r.err == nil || !strings.Contains(r.err.Error(), "Cannot grant permissions you do not have") {
		t.Errorf("a moderator strips the admin: %v", r.err)
	}
	wantError(t, w.unassign(admin, admin, adminRole.ID).err, errLastAdmin)

	w.askAccess(w.s.channels[0].ID, mod)
	r := w.unassign(admin, mod, moderatorRole.ID)
	if p := onlyEvent[protocol.RoleUnassigned](w, r, "roleUnassigned"); p.UserID != mod.UserID || p.RoleID != moderatorRole.ID {
		t.Errorf("payload = %+v", p)
	}
	if got := strings.Join(r.trace, " "); got != "roleUnassigned AccessChanged" {
		t.Errorf("order = %s", got)
	}
	w.assign(admin, mia, adminRole.ID)
	if r := w.unassign(mia, admin, adminRole.ID); r.err != nil {
		t.Errorf("one of two admins: %v", r.err)
	}
	if r := w.unassign(owner, mia, adminRole.ID); r.err != nil {
		t.Errorf("the last admin, by an instance owner: %v", r.err)
	}
}
