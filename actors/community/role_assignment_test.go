package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestSeveralAssignmentsInOneStep(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mod, mia, noa := w.newMember(admin, "mod"), w.newMember(admin, "mia"), w.newMember(admin, "noa")
	w.mustSucceed(w.assign(admin, mod, w.roleNamed("Moderator").ID))
	club, blue := w.createCustomRole("Club").ID, w.createCustomRole("Blue").ID
	room := w.newChannel(admin, "club", protocol.ChannelText, false).ID
	w.mustSucceed(w.setOverrides(admin, room, protocol.Override{TargetType: protocol.TargetEveryone, Deny: view},
		protocol.Override{TargetType: protocol.TargetRole, RoleID: &club, Allow: view}))
	w.connect(admin, mod, mia, noa)
	setRoles := func(member protocol.Caller, roles ...protocol.RoleID) result {
		r := w.run(w.s.replaceMemberRoles(w.turn(mod), protocol.SetMemberRoles{UserID: member.UserID, RoleIDs: roles}))
		w.checkTopics()
		return r
	}

	if r := setRoles(mia, club, w.roleNamed("Community Admin").ID); r.err == nil || len(w.s.roster.rolesOf(mia.UserID)) != 1 {
		t.Errorf("with a higher role in the list: %v, roles %v", r.err, w.s.roster.rolesOf(mia.UserID))
	}
	w.mustSucceed(setRoles(mia, blue))
	r := w.mustSucceed(setRoles(mia, club))
	if !slices.Contains(r.trace, "roleAssigned") || !slices.Contains(r.trace, "roleUnassigned") || !w.isInTopic(mia, room) {
		t.Errorf("exchanging a role caused %v", r.trace)
	}
	if r := w.mustSucceed(setRoles(mia, club)); len(r.events) != 0 {
		t.Errorf("no change caused %v", r.trace)
	}

	w.mustSucceed(setRoles(noa, club, blue))
	w.mustSucceed(w.run(w.s.forceDeleteRole(w.turn(admin), protocol.ForceDeleteRole{RoleID: club})))
	w.checkTopics()
	if w.isInTopic(mia, room) || w.isInTopic(noa, room) || len(w.s.roster.rolesOf(noa.UserID)) != 2 {
		t.Errorf("the deleted role still counts: %v", w.s.roster.rolesOf(noa.UserID))
	}
}
