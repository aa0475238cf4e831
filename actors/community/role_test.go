package community

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *world) roleNamed(name string) protocol.Role {
	w.t.Helper()
	r, ok := w.s.roleNamed(name)
	if !ok {
		w.t.Fatalf("no role %s", name)
	}
	return r
}

func (w *world) createRole(by protocol.Caller, name string, actions ...string) result {
	w.t.Helper()
	return w.run(w.s.createRole(w.turn(by), protocol.CreateRole{
		ID: protocol.NewID[protocol.RoleID](), CommunityID: w.s.id, Name: name, Actions: actions,
	}))
}

// createCustomRole creates a role as an instance owner.
func (w *world) createCustomRole(name string, actions ...string) protocol.Role {
	w.t.Helper()
	r := w.mustSucceed(w.createRole(protocol.Caller{UserID: protocol.UserID{1}, Owner: true}, name, actions...))
	return *r.reply.(*protocol.Role)
}

func (w *world) assign(by, target protocol.Caller, role protocol.RoleID) result {
	w.t.Helper()
	return w.run(w.s.assignRole(w.turn(by), protocol.AssignRole{CommunityID: w.s.id, UserID: target.UserID, RoleID: role}))
}

func (w *world) unassign(by, target protocol.Caller, role protocol.RoleID) result {
	w.t.Helper()
	return w.run(w.s.unassignRole(w.turn(by), protocol.UnassignRole{CommunityID: w.s.id, UserID: target.UserID, RoleID: role}))
}

func (w *world) updateRole(by protocol.Caller, role protocol.RoleID, name string, actions ...string) result {
	w.t.Helper()
	req := protocol.UpdateRole{CommunityID: w.s.id, RoleID: role}
	if name != "" {
		req.Name = &name
	}
	if actions != nil {
		req.Actions = &actions
	}
	return w.run(w.s.updateRole(w.turn(by), req))
}

func (w *world) deleteRole(by protocol.Caller, role protocol.RoleID) result {
	w.t.Helper()
	return w.run(w.s.deleteRole(w.turn(by), protocol.DeleteRole{CommunityID: w.s.id, RoleID: role}))
}

// onlyEvent checks that a request published one event, for all members, and returns its payload.
func onlyEvent[P any](w *world, r result, name string) P {
	w.t.Helper()
	if r.err != nil || len(r.events) != 1 || r.events[0].Name != name ||
		!slices.Equal(r.events[0].Topics, []protocol.Topic{protocol.CommunityTopic(w.s.id)}) {
		w.t.Fatalf("want %s alone, got %+v", name, r)
	}
	return payload[P](w.t, r.events[0])
}

func TestCreateRole(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	lease := w.newInstanceOwner("olga")
	req := protocol.CreateRole{
		ID: protocol.NewID[protocol.RoleID](), CommunityID: w.s.id, Name: "VIP", Actions: []string{"READ_MEMBER", "KICK_USER", "READ_MEMBER"},
	}
	r := w.run(w.s.createRole(w.turn(admin), req))
	p := onlyEvent[protocol.RoleChanged](w, r, "roleCreated")
	made := r.reply.(*protocol.Role)
	if made.ID != req.ID || made.IsDefault || !slices.Equal(made.Actions, []string{"READ_MEMBER", "KICK_USER"}) {
		t.Errorf("role = %+v", made)
	}
	if p != (protocol.RoleChanged{CommunityID: w.s.id, RoleID: req.ID, RoleName: "VIP"}) {
		t.Errorf("payload = %+v", p)
	}
	if again := w.run(w.s.createRole(w.turn(admin), req)); again.err != nil || again.reply.(*protocol.Role).ID != req.ID || len(again.events) != 0 {
		t.Errorf("again = %+v", again)
	}
	for _, c := range []struct {
		name    string
		by      protocol.Caller
		role    string
		actions []string
		want    *protocol.Error
	}{
		{"taken", admin, "VIP", []string{"READ_MEMBER"}, errRoleNameTaken("VIP")},
		{"taken before rights", admin, "VIP", []string{"DELETE_USER"}, errRoleNameTaken("VIP")},
		{"a default role", lease, "Moderator", []string{"READ_MEMBER"}, errRoleNameTaken("Moderator")},
		{"reserved", lease, "Owner", []string{"READ_MEMBER"}, protocol.BadRequest(protocol.ReasonRoleNameReserved, `The role name "Owner" is reserved`)},
		{"reserved, any case", admin, "admin", []string{"READ_MEMBER"}, protocol.BadRequest(protocol.ReasonRoleNameReserved, `The role name "admin" is reserved`)},
		{"actions that the caller lacks", admin, "Accounts", []string{"DELETE_USER", "KICK_USER", "READ_USER"},
			protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: DELETE_USER, READ_USER")},
	} {
		t.Run(c.name, func(t *testing.T) { wantError(t, w.createRole(c.by, c.role, c.actions...).err, c.want) })
	}
	if r := w.createRole(lease, "Accounts", "DELETE_USER"); r.err != nil {
		t.Errorf("owner: %v", r.err)
	}
}

func TestUpdateRole(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	owner := protocol.Caller{UserID: admin.UserID, Owner: true}
	mia := w.newMember(admin, "mia")
	vip := w.createCustomRole("VIP", "READ_MEMBER", "KICK_USER")
	w.assign(admin, mia, vip.ID)
	w.createCustomRole("Other", "READ_MEMBER")
	elsewhere := protocol.NewID[protocol.RoleID]()
	w.exec(`INSERT INTO role (id, name) VALUES ($1, 'of the instance')`, elsewhere)
	unknown := protocol.NewID[protocol.RoleID]()
	member := w.roleNamed("Member")
	for _, c := range []struct {
		name    string
		by      protocol.Caller
		role    protocol.RoleID
		to      string
		actions []string
		want    *protocol.Error
	}{
		{"unknown", owner, unknown, "x", nil, protocol.NotFound(protocol.ReasonRoleNotFound, "Role with ID "+unknown.String()+" not found")},
		{"of elsewhere", owner, elsewhere, "x", nil, protocol.NotFound(protocol.ReasonRoleNotFound, "Role with ID "+elsewhere.String()+" not found in this community")},
		{"rename a default role", owner, member.ID, "Peon", nil, errRenameDefault},
		{"actions that the caller lacks", admin, vip.ID, "", []string{"READ_MEMBER", "DELETE_USER"}, protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: DELETE_USER")},
		{"rights before name", admin, vip.ID, "Other", []string{"DELETE_USER"}, protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: DELETE_USER")},
		{"an admin locks all admins out", admin, w.roleNamed("Community Admin").ID, "", []string{"READ_ROLE"}, errKeepAdmin},
		{"taken", admin, vip.ID, "Other", nil, errRoleNameTaken("Other")},
		{"reserved", admin, vip.ID, "OWNER", nil, protocol.BadRequest(protocol.ReasonRoleNameReserved, `The role name "OWNER" is reserved`)},
	} {
		t.Run(c.name, func(t *testing.T) { wantError(t, w.updateRole(c.by, c.role, c.to, c.actions...).err, c.want) })
	}

	general := w.s.channels[0].ID
	w.askAccess(general, mia)
	r := w.updateRole(admin, vip.ID, "Very")
	if p := onlyEvent[protocol.RoleChanged](w, r, "roleUpdated"); p.RoleName != "Very" || p.RoleID != vip.ID || len(r.asks) != 0 {
		t.Errorf("rename = %+v", r)
	}
	if got := r.reply.(*protocol.Role); got.Name != "Very" || !slices.Equal(got.Actions, vip.Actions) {
		t.Errorf("role = %+v", got)
	}
	if r := w.updateRole(admin, member.ID, "Member"); r.err != nil || len(r.events) != 1 {
		t.Errorf("an unchanged name: %+v", r)
	}

	t.Run("actions that the caller lacks cannot be revoked", func(t *testing.T) {
		clerk, boss := w.newMember(admin, "clara"), w.roleNamed("Community Admin")
		w.assign(owner, clerk, w.createCustomRole("Clerk", "READ_COMMUNITY", "READ_MEMBER", "UPDATE_ROLE").ID)
		w.mustSucceed(w.changeRole(owner, w.roleNamed("Clerk").ID, protocol.UpdateRole{Position: new(15)}))
		wantError(t, w.updateRole(clerk, vip.ID, "", "READ_MEMBER").err, protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: KICK_USER"))
		if r := w.updateRole(clerk, boss.ID, "", "READ_COMMUNITY"); r.err == nil || !slices.Equal(w.roleNamed("Community Admin").Actions, boss.Actions) {
			t.Errorf("the admins lost their rights: %+v", r)
		}
		if r := w.updateRole(clerk, vip.ID, "VIP"); r.err != nil {
			t.Errorf("a new name revokes no rights: %v", r.err)
		}
	})
	t.Run("a change of rights needs acknowledgements", func(t *testing.T) {
		r := w.updateRole(admin, vip.ID, "", "READ_MEMBER")
		if r.err != nil || len(r.asks) != 1 || r.asks[0].Msg.(*protocol.AccessChanged).Users != nil {
			t.Fatalf("result = %+v", r)
		}
		if w.s.callerActions(mia).Has(protocol.ActionKickUser) {
			t.Error("the member still has the right")
		}
		w.askAccess(general, mia)
		w.answer = func(turn.Ask) turn.Answer { return turn.Answer{Err: protocol.ErrDeadline} }
		defer func() { w.answer = nil }()
		wantError(t, w.updateRole(owner, member.ID, "", "READ_MEMBER").err, errUnacknowledged)
	})
}

func TestDeleteRole(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	vip := w.createCustomRole("VIP", "READ_MEMBER")
	w.assign(admin, mia, vip.ID)
	wantError(t, w.deleteRole(admin, w.roleNamed("Member").ID).err, errDeleteDefault)
	wantError(t, w.deleteRole(admin, vip.ID).err,
		protocol.BadRequest(protocol.ReasonRoleInUse, `Cannot delete role "VIP" because it is assigned to 1 user(s). Remove all role assignments first.`))
	w.mustSucceed(w.unassign(admin, mia, vip.ID))
	if p := onlyEvent[protocol.RoleDeleted](w, w.deleteRole(admin, vip.ID), "roleDeleted"); p.RoleID != vip.ID {
		t.Errorf("payload = %+v", p)
	}
	wantError(t, w.deleteRole(admin, vip.ID).err, protocol.NotFound(protocol.ReasonRoleNotFound, "Role with ID "+vip.ID.String()+" not found"))
}

func TestResetRoles(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	vip := w.createCustomRole("VIP", "READ_MEMBER")
	w.assign(admin, mia, vip.ID)
	w.updateRole(admin, w.roleNamed("Member").ID, "", "READ_CHANNEL", "KICK_USER")
	w.exec(`DELETE FROM role WHERE community_id = $1 AND name = 'Moderator'`, w.s.id)
	w.reload()
	w.askAccess(w.s.channels[0].ID, mia)

	r := w.run(w.s.resetRoles(w.turn(admin), protocol.ResetRoles{CommunityID: w.s.id}))
	if r.err != nil || len(r.asks) != 1 {
		t.Fatalf("result = %+v", r)
	}
	list := r.reply.(*protocol.CommunityRoles)
	var names []string
	for _, role := range list.Roles {
		names = append(names, role.Name)
	}
	if got := strings.Join(names, ", "); got != "Community Admin, Member, VIP, Moderator" {
		t.Errorf("roles = %s", got)
	}
	if got := strings.Join(r.trace, " "); got != "channelCreated roleUpdated roleUpdated roleUpdated AccessChanged" {
		t.Errorf("order = %s", got)
	}
	if got, want := w.s.callerActions(mia), memberActions.Union(protocol.ParseActionSet(vip.Actions)); got != want {
		t.Errorf("mia may %v", got.Names())
	}
}

// A reset grants and revokes actions, also of the caller, so the caller needs all of them. Only an
// instance owner can return to the admins an action that their role lost.
func TestResetRolesNeedsActions(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	owner := protocol.Caller{Owner: true}
	clerk := w.newMember(admin, "clerk")
	w.assign(protocol.Caller{UserID: admin.UserID, Owner: true}, clerk, w.createCustomRole("Clerk", "UPDATE_ROLE").ID)
	boss := w.roleNamed("Community Admin")
	w.updateRole(owner, boss.ID, "", slices.DeleteFunc(slices.Clone(boss.Actions), func(a string) bool { return a == "DELETE_COMMUNITY" })...)

	reset := func(by protocol.Caller) error {
		return w.run(w.s.resetRoles(w.turn(by), protocol.ResetRoles{CommunityID: w.s.id})).err
	}
	for _, by := range []protocol.Caller{clerk, admin} {
		wantError(t, reset(by), protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: DELETE_COMMUNITY"))
		if slices.Contains(w.roleNamed("Community Admin").Actions, "DELETE_COMMUNITY") {
			t.Error("refused, but changed")
		}
	}
	if err := reset(owner); err != nil || !slices.Contains(w.roleNamed("Community Admin").Actions, "DELETE_COMMUNITY") {
		t.Errorf("an owner: %v, %v", err, w.roleNamed("Community Admin").Actions)
	}
	w.updateRole(admin, w.roleNamed("Member").ID, "", "READ_CHANNEL")
	wantError(t, reset(clerk), protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: "+
		"DELETE_REACTION, CREATE_MESSAGE, CREATE_REACTION, JOIN_CHANNEL, READ_MESSAGE, READ_COMMUNITY, READ_ALIAS_GROUP, READ_ALIAS_GROUP_MEMBER, READ_MEMBER, CAPTURE_REPLAY, "+
		"READ_SOUNDBOARD_SOUND, ATTACH_FILES, SPEAK, VIDEO, SCREEN_SHARE, MENTION_EVERYONE, CHANGE_NICKNAME, EMBED_LINKS, CREATE_POLL, REPLY_IN_THREADS"))
	if err := reset(admin); err != nil || !slices.Contains(w.roleNamed("Member").Actions, "READ_MESSAGE") {
		t.Errorf("what an admin has: %v, %v", err, w.roleNamed("Member").Actions)
	}
}

func TestReadRoles(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	vip := w.createCustomRole("VIP", "READ_MEMBER")
	w.assign(admin, mia, vip.ID)
	r := w.run(w.s.getMemberRoles(w.turn(admin), protocol.GetMemberRoles{UserID: mia.UserID, CommunityID: w.s.id}))
	of := r.reply.(*protocol.UserRoles)
	if of.UserID != mia.UserID || *of.ResourceID != protocol.AnyID(w.s.id) || of.ResourceType != "COMMUNITY" || len(of.Roles) != 2 ||
		of.Roles[0].Name != "Member" || of.Roles[1].Name != "VIP" {
		t.Errorf("roles = %+v", of)
	}
	r = w.run(w.s.getMemberRoles(w.turn(admin), protocol.GetMemberRoles{UserID: protocol.UserID{3}, CommunityID: w.s.id}))
	if of := r.reply.(*protocol.UserRoles); of.Roles == nil || len(of.Roles) != 0 {
		t.Errorf("of an unknown user: %+v", of)
	}
	secret := w.newChannel(admin, "secret", protocol.ChannelText, private)
	ask := func(by protocol.Caller, c protocol.ChannelID) result {
		return w.run(w.s.getChannelRoles(w.turn(by), protocol.GetChannelRoles{UserID: mia.UserID, ChannelID: c}))
	}
	if of := ask(mia, w.s.channels[0].ID).reply.(*protocol.UserRoles); of.ResourceType != "CHANNEL" || len(of.Roles) != 2 {
		t.Errorf("in a channel: %+v", of)
	}
	wantError(t, ask(mia, secret.ID).err, protocol.ErrForbidden)
	if r := ask(admin, secret.ID); r.err != nil {
		t.Error(r.err)
	}
	users := func(role protocol.RoleID) protocol.RoleID {
		r := w.run(w.s.authorizeRoleUsers(w.turn(admin), protocol.ListRoleUsers{CommunityID: w.s.id, RoleID: role}))
		return r.reply.(*protocol.RoleUsersGrant).RoleID
	}
	if users(vip.ID) != vip.ID || !users(protocol.RoleID{7}).IsZero() {
		t.Error("the edge may read the wrong roles")
	}
}
