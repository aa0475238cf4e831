package community

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// ranks is a community with the roles Community Admin, Elder, Moderator, Crew, Muted and Member, in this order. Moderator
// has all permissions of an admin, so that only rank and sight refuse its requests. The custom roles have none.
type ranks struct {
	*world
	admin, elder, mod, mia protocol.Caller
	crew, muted, member    protocol.RoleID
	category               protocol.CategoryID
	channel                protocol.ChannelID // synced with category
}

// newRanks replaces the community of a world.
func newRanks(w *world) ranks {
	w.activate(protocol.NewID[protocol.CommunityID]())
	suffix := fmt.Sprint(int64(w.now))
	r := ranks{world: w, admin: w.newUser("ada" + suffix), channel: newChannelID()}
	w.mustSucceed(w.run(w.s.createCommunity(w.turn(r.admin), protocol.CreateCommunity{Name: suffix})))
	r.elder, r.mod, r.mia = w.newMember(r.admin, "eli"+suffix), w.newMember(r.admin, "mod"+suffix), w.newMember(r.admin, "mia"+suffix)
	admin, elder, moderator := w.roleNamed("Community Admin"), w.createCustomRole("Elder").ID, w.roleNamed("Moderator").ID
	r.crew, r.muted, r.member = w.createCustomRole("Crew").ID, w.createCustomRole("Muted").ID, w.roleNamed("Member").ID
	w.mustSucceed(w.run(w.s.reorderRoles(w.turn(r.admin), protocol.ReorderRoles{RoleIDs: []protocol.RoleID{admin.ID, elder, moderator, r.crew, r.muted}})))
	w.mustSucceed(w.updateRole(r.admin, moderator, "", admin.Actions...))
	r.give(r.elder, elder)
	r.give(r.mod, moderator)
	r.category = w.addCategory(r.admin)
	w.mustSucceed(r.create(r.admin, protocol.CreateChannel{ID: r.channel, CategoryID: &r.category}))
	return r
}

func allowView(role protocol.RoleID) protocol.Override {
	return protocol.Override{TargetType: protocol.TargetRole, RoleID: &role, Allow: view}
}

func denyView(role protocol.RoleID) protocol.Override {
	return protocol.Override{TargetType: protocol.TargetRole, RoleID: &role, Deny: view}
}

func (r ranks) give(to protocol.Caller, role protocol.RoleID) {
	r.mustSucceed(r.assign(r.admin, to, role))
}

func (r ranks) create(by protocol.Caller, req protocol.CreateChannel) result {
	req.Name, req.Type = req.ID.String(), protocol.ChannelText
	return r.run(r.s.createChannel(r.turn(by), req))
}

func (r ranks) setOfCategory(by protocol.Caller, list ...protocol.Override) result {
	return r.run(r.s.setCategoryOverrides(r.turn(by), protocol.SetCategoryOverrides{ID: r.category, Preset: protocol.PresetCustom, Overrides: &list}))
}

func (r ranks) sync(by protocol.Caller) result {
	return r.run(r.s.syncOverrides(r.turn(by), protocol.SyncOverrides{ID: r.channel}))
}

func (r ranks) moveAndSync(by protocol.Caller) result {
	return r.run(r.s.moveChannel(r.turn(by), protocol.MoveChannel{ID: r.channel, CategoryID: &r.category, SyncPermissions: new(true)}))
}

func (r ranks) setPrivate(by protocol.Caller, isPrivate bool) result {
	return r.update(by, protocol.UpdateChannel{ID: r.channel, IsPrivate: &isPrivate})
}

func (r ranks) addToChannel(by, user protocol.Caller) result {
	return r.run(r.s.addChannelMember(r.turn(by), protocol.AddChannelMember{ChannelID: r.channel, UserID: user.UserID}))
}

func (r ranks) removeFromChannel(by, user protocol.Caller) result {
	return r.run(r.s.removeChannelMember(r.turn(by), protocol.RemoveChannelMember{ChannelID: r.channel, UserID: user.UserID}))
}

func (r ranks) forceDelete(by protocol.Caller, role protocol.RoleID) result {
	return r.run(r.s.forceDeleteRole(r.turn(by), protocol.ForceDeleteRole{RoleID: role}))
}

func (r ranks) setRolesWith(by, user protocol.Caller, role protocol.RoleID) result {
	return r.run(r.s.replaceMemberRoles(r.turn(by), protocol.SetMemberRoles{UserID: user.UserID, RoleIDs: append(r.s.otherRoles(user.UserID, role), role)}))
}

func (r ranks) offer(by protocol.Caller, role protocol.RoleID) result {
	return r.changeRole(by, role, protocol.UpdateRole{SelfAssignable: new(true)})
}

func (r ranks) reads(user protocol.Caller, id protocol.ChannelID) bool {
	c, exists := r.s.channelByID(id)
	return exists && r.s.canRead(c, user.UserID)
}

func TestWhoMayHideAndOpenChannels(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	var r ranks
	open := func() {}
	forCrew := func() {
		r.give(r.elder, r.crew)
		r.mustSucceed(r.setOverrides(r.admin, r.channel, protocol.Override{TargetType: protocol.TargetEveryone, Deny: view}, allowView(r.crew)))
	}
	forOfferedCrew := func() { forCrew(); r.mustSucceed(r.offer(r.admin, r.crew)) }
	muted := func() {
		r.give(r.mod, r.muted)
		r.mustSucceed(r.setOverrides(r.admin, r.channel, denyView(r.muted)))
	}
	mutedTwice := func() {
		muted()
		r.give(r.mod, r.crew)
		r.mustSucceed(r.setOverrides(r.admin, r.channel, denyView(r.muted), denyView(r.crew)))
		r.mustSucceed(r.offer(r.mod, r.crew))
	}
	inHiddenCategory := func() {
		r.mustSucceed(r.setOfCategory(r.admin, denyView(r.member)))
		r.mustSucceed(r.setOverrides(r.admin, r.channel))
	}
	madePrivate := func() { r.mustSucceed(r.setPrivate(r.mod, private)) }
	privateOf := func(creator *protocol.Caller) func() {
		return func() {
			r.channel = newChannelID()
			r.mustSucceed(r.create(*creator, protocol.CreateChannel{ID: r.channel, IsPrivate: true}))
		}
	}
	bot := func() protocol.Caller { return protocol.Caller{UserID: r.mod.UserID, Bot: true} }
	for _, c := range []struct {
		name    string
		setUp   func()
		change  func() result
		want    error
		readers string // afterwards: Admin, Elder, Moderator, member
	}{
		{"denying Member", open, func() result { return r.setOverrides(r.mod, r.channel, denyView(r.member)) }, errHidesFromSuperior, "AEMm"},
		{"denying Member in the category", open, func() result { return r.setOfCategory(r.mod, denyView(r.member)) }, errHidesFromSuperior, "AEMm"},
		{"denying Member in a new channel", open, func() result {
			return r.create(r.mod, protocol.CreateChannel{ID: newChannelID(), Overrides: &[]protocol.Override{denyView(r.member)}})
		}, errHidesFromSuperior, "AEMm"},
		{"syncing", inHiddenCategory, func() result { return r.sync(r.mod) }, errHidesFromSuperior, "AEMm"},
		{"moving", inHiddenCategory, func() result { return r.moveAndSync(r.mod) }, errHidesFromSuperior, "AEMm"},
		{"editing Member", open, func() result { return r.updateRole(r.mod, r.member, "", "READ_MESSAGE") }, errHidesFromSuperior, "AEMm"},
		{"deleting a superior's role", forCrew, func() result { return r.forceDelete(r.mod, r.crew) }, errHidesFromSuperior, "E"},
		{"removing a superior", madePrivate, func() result { return r.removeFromChannel(r.mod, r.elder) }, errHidesFromSuperior, "AEM"},
		{"removing an inferior", madePrivate, func() result { return r.removeFromChannel(r.admin, r.mod) }, nil, "AE"},
		{"a preset", open, func() result { return r.setPreset(r.mod, r.channel, protocol.PresetModsOnly) }, nil, "AEM"},

		{"taking a role", forCrew, func() result { return r.assign(r.mod, r.mod, r.crew) }, errOpensHidden, "E"},
		{"setting one's roles", forCrew, func() result { return r.setRolesWith(r.mod, r.mod, r.crew) }, errOpensHidden, "E"},
		{"making a role self-assignable", forCrew, func() result { return r.offer(r.mod, r.crew) }, errOpensHidden, "E"},
		{"dropping a role", muted, func() result { return r.unassign(r.mod, r.mod, r.muted) }, errOpensHidden, "AEm"},
		{"deleting one's role", muted, func() result { return r.forceDelete(r.mod, r.muted) }, errOpensHidden, "AEm"},
		{"dropping roles in two steps", mutedTwice, func() result { return r.unassign(r.mod, r.mod, r.muted) }, errOpensHidden, "AEm"},
		{"joining a private channel", privateOf(&r.admin), func() result { return r.addToChannel(r.mod, r.mod) }, protocol.ErrForbidden, "A"},
		{"giving a role", forCrew, func() result { return r.assign(r.mod, r.mia, r.crew) }, nil, "Em"},
		{"assigning oneself an offered role", forOfferedCrew, func() result { return r.assign(r.mod, r.mod, r.crew) }, nil, "EM"},
		{"choosing a role", forOfferedCrew, func() result { return r.run(r.s.takeRole(r.turn(r.mia), protocol.TakeRole{RoleID: r.crew})) }, nil, "Em"},

		{"a bot hides", open, func() result { return r.setOverrides(bot(), r.channel, denyView(r.member)) }, nil, "AM"},
		{"a bot takes a role", forCrew, func() result { return r.assign(bot(), r.mod, r.crew) }, errOpensHidden, "E"},
		{"a bot removes a reaction role", forCrew, func() result { return r.unassign(bot(), r.elder, r.crew) }, nil, ""},
		{"a bot removes an admin", madePrivate, func() result { return r.removeFromChannel(bot(), r.admin) }, errHidesFromSuperior, "AEM"},

		{"the top role takes a role", forCrew, func() result { return r.assign(r.admin, r.admin, r.crew) }, nil, "AE"},
		{"the top role joins", privateOf(&r.mod), func() result { return r.addToChannel(r.admin, r.admin) }, nil, "AM"},
		{"the top role makes it public", privateOf(&r.mod), func() result { return r.setPrivate(r.admin, public) }, nil, "AEMm"},
		{"the top role deletes it", forCrew, func() result { return r.run(r.s.deleteChannel(r.turn(r.admin), protocol.DeleteChannel{ID: r.channel})) }, nil, ""},
	} {
		r = newRanks(w)
		c.setUp()
		err, readers := c.change().err, ""
		for i, user := range []protocol.Caller{r.admin, r.elder, r.mod, r.mia} {
			if r.reads(user, r.channel) {
				readers += "AEMm"[i : i+1]
			}
		}
		if fmt.Sprint(err) != fmt.Sprint(c.want) || readers != c.readers {
			t.Errorf("%s: error %v and readers %q, want %v and %q", c.name, err, readers, c.want, c.readers)
		}
	}
}

func TestTooManySuperiorsForAPrivateChannel(t *testing.T) {
	t.Parallel()
	r := newRanks(newWorld(t))
	for range maxKeptSuperiors {
		r.s.roster.put(protocol.NewID[protocol.UserID](), r.s.roster.rolesOf(r.elder.UserID))
	}
	hide := protocol.UpdateChannel{ID: r.channel, IsPrivate: new(true)}
	wantError(t, r.complete(r.s.updateChannel(r.turn(r.mod), hide)).err, errHidesFromSuperior)
}
