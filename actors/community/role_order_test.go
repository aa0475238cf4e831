package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *world) changeRole(by protocol.Caller, role protocol.RoleID, req protocol.UpdateRole) result {
	w.t.Helper()
	req.CommunityID, req.RoleID = w.s.id, role
	return w.run(w.s.updateRole(w.turn(by), req))
}

// Roles as release 1fa4d355 stores them keep their permissions and ranks, except that Community Admin can ban.
func TestRolesOfEarlierRelease(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.exec(`UPDATE role SET actions = array_remove(actions, 'BAN_USER'), position = NULL`)
	w.exec(`INSERT INTO role (id, name, community_id, actions) VALUES (gen_random_uuid(), 'Old', $1, '{KICK_USER,JOIN_CHANNEL}')`, w.s.id)
	w.reload()
	for _, want := range rules.DefaultCommunityRoles(0) {
		if got := w.roleNamed(want.Name); !slices.Equal(got.Actions, want.Actions) || got.Position != want.Position || !got.Hoist {
			t.Errorf("%+v, want %+v", got, want)
		}
	}
	old := w.roleNamed("Old")
	if want := []string{"KICK_USER", "JOIN_CHANNEL", "READ_SOUNDBOARD_SOUND", "SPEAK", "VIDEO", "SCREEN_SHARE"}; !slices.Equal(old.Actions, want) {
		t.Errorf("actions = %v", old.Actions)
	}
	mia, bob := w.newMember(admin, "mia"), w.newMember(admin, "bob")
	w.mustSucceed(w.assign(admin, mia, old.ID))
	w.mustSucceed(w.changeRole(admin, w.roleNamed("Moderator").ID, protocol.UpdateRole{Position: new(500)})) // Member and Old make room
	if w.s.outranks(mia, bob.UserID) || w.roleNamed("Old").Position != 501 || w.roleNamed("Member").Position != 501 {
		t.Errorf("Old has left Member: %+v", w.s.roles)
	}
	order := []protocol.RoleID{w.roleNamed("Community Admin").ID, w.roleNamed("Moderator").ID, old.ID}
	w.mustSucceed(w.run(w.s.reorderRoles(w.turn(admin), protocol.ReorderRoles{RoleIDs: order})))
	if !w.s.outranks(mia, bob.UserID) {
		t.Errorf("Old is not above Member: %+v", w.s.roles)
	}
}

func TestExactActionsAreStored(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	role, actions := w.roleNamed("Community Admin"), []string{"UPDATE_ROLE", "CREATE_MESSAGE", "SPEAK"}
	w.mustSucceed(w.changeRole(admin, role.ID, protocol.UpdateRole{Actions: &actions, ExactActions: new(true), ReplyInThreads: new(false), Color: protocol.To("#AA00ff")}))
	w.reload()
	if got := w.roleNamed(role.Name); !slices.Equal(got.Actions, actions) || protocol.ValueOr(got.Color, "") != "#aa00ff" {
		t.Errorf("role = %+v", got)
	}
}

func TestRolesAboveCaller(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	high, low, moderator := w.createCustomRole("High"), w.createCustomRole("Low"), w.roleNamed("Moderator")
	w.mustSucceed(w.changeRole(admin, high.ID, protocol.UpdateRole{Position: new(15)}))
	mia, moe, bob := w.newMember(admin, "mia"), w.newMember(admin, "moe"), w.newMember(admin, "bob")
	w.mustSucceed(w.assign(admin, mia, moderator.ID))
	w.mustSucceed(w.assign(admin, moe, moderator.ID))
	for _, r := range []result{
		w.assign(mia, bob, high.ID), w.assign(mia, bob, moderator.ID), w.unassign(mia, moe, moderator.ID),
		w.updateRole(mia, high.ID, "Mine"), w.deleteRole(mia, high.ID),
		w.changeRole(mia, low.ID, protocol.UpdateRole{Position: new(moderator.Position)}),
		w.changeRole(admin, w.roleNamed("Community Admin").ID, protocol.UpdateRole{Position: new(50)}),
		w.run(w.s.createRole(w.turn(mia), protocol.CreateRole{ID: protocol.RoleID{1}, Name: "Top", Position: new(1)})),
	} {
		wantError(t, r.err, rules.ErrRoleNotBelow)
	}
	wantError(t, w.assign(mia, moe, low.ID).err, errRolesOfHigherMember)
	w.mustSucceed(w.assign(mia, bob, low.ID))
	w.mustSucceed(w.assign(mia, mia, low.ID))
	w.mustSucceed(w.assign(admin, bob, w.roleNamed("Community Admin").ID))
	w.mustSucceed(w.unassign(admin, bob, w.roleNamed("Community Admin").ID))
}

func TestSelfAssignedRoles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	role, kicker, mia := w.createCustomRole("Gamer"), w.createCustomRole("Kicker", "KICK_USER"), w.newMember(admin, "mia")
	take := func() result { return w.run(w.s.takeRole(w.turn(mia), protocol.TakeRole{RoleID: role.ID})) }
	wantError(t, take().err, errNotSelfAssignable)
	w.mustSucceed(w.changeRole(admin, role.ID, protocol.UpdateRole{SelfAssignable: new(true)}))
	for _, r := range []result{
		w.changeRole(admin, kicker.ID, protocol.UpdateRole{SelfAssignable: new(true)}),
		w.changeRole(admin, w.roleNamed("Member").ID, protocol.UpdateRole{SelfAssignable: new(true)}),
		w.updateRole(admin, role.ID, "", "PIN_MESSAGE"),
	} {
		if !protocol.HasCode(r.err, protocol.CodeBadRequest) {
			t.Errorf("not refused: %+v", r)
		}
	}
	w.mustSucceed(take())
	w.mustSucceed(take())
	if len(w.s.roster.rolesOf(mia.UserID)) != 2 || w.s.roster.rank(mia.UserID) != rules.RankMember {
		t.Errorf("mia has %+v", w.s.roster.roleSetOf(mia.UserID))
	}
	w.mustSucceed(w.run(w.s.dropRole(w.turn(mia), protocol.DropRole{RoleID: role.ID})))
	if roles := w.s.roster.rolesOf(mia.UserID); len(roles) != 1 {
		t.Errorf("mia has %v", roles)
	}
	w.exec(`UPDATE role SET actions = '{KICK_USER}' WHERE id = $1`, role.ID) // as an earlier release would
	w.reload()
	wantError(t, take().err, errNotSelfAssignable)
}
