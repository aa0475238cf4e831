package community

import (
	"cmp"
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func (r ranks) put(by protocol.Caller, req protocol.SetOverrides) result {
	req.ID, req.Preset = r.channel, cmp.Or(req.Preset, protocol.PresetCustom)
	return r.run(r.s.setOverrides(r.turn(by), req))
}

// putPrivate makes the channel private or public, with a complete list of overrides.
func (r ranks) putPrivate(by protocol.Caller, isPrivate bool, list ...protocol.Override) result {
	return r.put(by, protocol.SetOverrides{Overrides: &list, IsPrivate: &isPrivate, IncludesView: true})
}

func (r ranks) shown() protocol.ChannelOverrides {
	c, _ := r.s.channelByID(r.channel)
	return channelOverrides(r.s.accessOf(c))
}

// those returns the initials of Admin, Elder, Moderator and member, if they have an action in the channel.
func (r ranks) those(action protocol.Action) (initials string) {
	c, _ := r.s.channelByID(r.channel)
	for i, user := range []protocol.Caller{r.admin, r.elder, r.mod, r.mia} {
		if r.s.channelActions(user, c).Has(action) {
			initials += "AEMm"[i : i+1]
		}
	}
	return initials
}

func allowMember(user protocol.Caller) protocol.Override {
	return protocol.Override{TargetType: protocol.TargetMember, UserID: &user.UserID, Allow: view}
}

var (
	hideFromEveryone = protocol.Override{TargetType: protocol.TargetEveryone, Deny: view}
	sending          = []string{"CREATE_MESSAGE"}
)

func TestWhoSeesAPrivateChannel(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	var r ranks
	as := func(c protocol.Caller, isBot, usesFlags bool) protocol.Caller {
		c.Bot, c.UsesFlags = isBot, usesFlags
		return c
	}
	open := func() { r.give(r.mia, r.crew) }
	ofAdmin := func() { open(); r.mustSucceed(r.putPrivate(r.admin, private)) }
	forCrew := func() { open(); r.mustSucceed(r.putPrivate(r.admin, private, allowView(r.crew))) }
	withMod := func() { open(); r.mustSucceed(r.putPrivate(r.admin, private, allowMember(r.mod))) }
	opened := func() { forCrew(); r.addToChannel(r.admin, r.mod); r.setPrivate(r.admin, public) }
	ofMod := func() { open(); r.mustSucceed(r.putPrivate(r.mod, private)) }
	hidden := func() {
		r.mustSucceed(r.setOverrides(r.admin, r.channel, hideFromEveryone, allowMember(r.admin), allowMember(r.mod)))
	}
	inHiddenCategory := func() {
		open()
		r.mustSucceed(r.setOfCategory(r.admin, hideFromEveryone, allowMember(r.admin), allowMember(r.mod), allowView(r.crew)))
	}
	privateInHiddenCategory := func() { inHiddenCategory(); r.mustSucceed(r.setPrivate(r.admin, private)) }
	stored := func(setUp func(), sql string) func() {
		return func() { setUp(); r.exec(sql, r.channel); r.reload() }
	}
	const ofUnknownRank = `UPDATE channel SET hidden_by = NULL WHERE id = $1`
	listedByRoles := stored(func() {
		open()
		r.mustSucceed(r.putPrivate(r.admin, private, denyView(r.crew), allowMember(r.mia)))
	}, `UPDATE channel_membership SET follows_roles = true WHERE channel_id = $1`)
	nothing := func() result { return result{} }
	for _, c := range []struct {
		name    string
		setUp   func()
		change  func() result
		want    error
		readers string
	}{
		{"Semaphore's switch", open, func() result { return r.putPrivate(as(r.admin, false, true), private) }, nil, "A"},
		{"superiors stay", ofMod, nothing, nil, "AEM"},
		{"a role", forCrew, nothing, nil, "Am"},
		{"a listed member whose role is denied", open, func() result {
			return r.putPrivate(r.admin, private, denyView(r.crew), denyView(r.member), allowMember(r.mia))
		}, nil, "Am"},
		{"a listed member's own denial", withMod, func() result {
			return r.setOverrides(r.admin, r.channel,
				protocol.Override{TargetType: protocol.TargetMember, UserID: &r.mod.UserID, Deny: view})
		}, nil, "A"},
		{"taking a member off the list", func() { withMod(); r.addToChannel(r.admin, r.mia) }, func() result {
			return r.put(r.mod, protocol.SetOverrides{Preset: "NORMAL", UnlistedIDs: []protocol.UserID{r.mia.UserID}})
		}, nil, "AM"},
		{"taking a superior off", withMod, func() result {
			return r.put(r.mod, protocol.SetOverrides{Preset: "NORMAL", UnlistedIDs: []protocol.UserID{r.admin.UserID}})
		}, errHidesFromSuperior, "AM"},
		{"its maker loses the role that opens it", func() {
			r.give(r.admin, r.crew)
			r.mustSucceed(r.putPrivate(r.admin, private, allowView(r.crew)))
		}, func() result { return r.unassign(r.admin, r.admin, r.crew) }, nil, ""},
		{"so does its creator", func() {
			r.give(r.mod, r.crew)
			r.channel = newChannelID()
			forCrew := []protocol.Override{allowView(r.crew)}
			r.mustSucceed(r.create(r.mod, protocol.CreateChannel{ID: r.channel, IsPrivate: true, Overrides: &forCrew}))
		}, func() result { return r.unassign(r.admin, r.mod, r.crew) }, nil, ""},
		{"a listing by roles", listedByRoles, nothing, nil, "A"},
		{"listing that member again", listedByRoles, func() result { return r.addToChannel(r.admin, r.mia) }, nil, "Am"},
		{"a new channel", open, func() result {
			id := newChannelID()
			r.channel = id
			return r.create(r.mod, protocol.CreateChannel{ID: id, IsPrivate: true,
				Overrides: &[]protocol.Override{allowView(r.crew), allowMember(r.elder)}})
		}, nil, "EMm"},
		{"a new channel in a hidden category", inHiddenCategory, func() result {
			r.channel = newChannelID()
			return r.create(r.admin, protocol.CreateChannel{ID: r.channel, IsPrivate: true, CategoryID: &r.category})
		}, nil, "A"},
		{"Semaphore shuts a role out", forCrew, func() result { return r.putPrivate(as(r.admin, false, true), private) }, nil, "A"},
		{"Semaphore can't show the denial for everyone", hidden, func() result {
			return r.putPrivate(as(r.admin, false, true), public)
		}, nil, "AM"},

		{"stored allows", privateInHiddenCategory, nothing, nil, "A"},
		{"saving what is shown", privateInHiddenCategory, func() result {
			return r.putPrivate(r.admin, private, r.shown().Overrides...)
		}, nil, "A"},
		{"stored allows count again", privateInHiddenCategory, func() result { return r.setPrivate(r.admin, public) }, nil, "AMm"},
		{"a category that was hidden meanwhile", func() {
			ofAdmin()
			r.mustSucceed(r.setOfCategory(r.admin, hideFromEveryone, allowView(r.crew)))
		},
			func() result { return r.setPrivate(r.admin, public) }, nil, "m"},
		{"private again", opened, func() result { return r.setPrivate(r.admin, private) }, nil, "A"},
		{"private as before", opened, func() result {
			return r.update(r.admin, protocol.UpdateChannel{ID: r.channel, IsPrivate: new(true), RestoresAudience: new(true)})
		}, nil, "AMm"},
		{"Semaphore's switch opens it", privateInHiddenCategory, func() result {
			return r.putPrivate(as(r.admin, false, true), public)
		}, nil, "AEMm"},
		{"a lower rank returns it to its category", func() { privateInHiddenCategory(); r.addToChannel(r.admin, r.mod) },
			func() result { return r.setPrivate(r.mod, public) }, errHiddenBySuperior, "AM"},

		{"a list without the view", ofAdmin, func() result {
			return r.setOverrides(r.admin, r.channel, allowView(r.crew), allowMember(r.mod))
		}, nil, "A"},
		{"an empty list", forCrew, func() result { return r.setOverrides(r.admin, r.channel) }, nil, "Am"},
		{"a bot's list", withMod, func() result {
			return r.setOverrides(as(r.mod, true, false), r.channel, allowView(r.member))
		}, nil, "AM"},
		{"a preset", forCrew, func() result { return r.setPreset(r.admin, r.channel, protocol.PresetModsOnly) }, nil, "Am"},
		{"syncing", forCrew, func() result { return r.sync(r.admin) }, nil, "Am"},
		{"a category's change", forCrew, func() result {
			return r.setOfCategory(r.admin, allowView(r.member), denyView(r.crew))
		}, nil, "Am"},
		{"syncing a hidden channel", hidden, func() result { return r.sync(r.admin) }, nil, "AM"},
		{"moving a hidden channel", hidden, func() result { return r.moveAndSync(r.admin) }, nil, "AM"},
		{"a preset in a hidden channel", hidden, func() result {
			return r.setPreset(r.admin, r.channel, protocol.PresetNormal)
		}, nil, "AM"},
		{"syncing the view too", forCrew, func() result {
			return r.run(r.s.syncOverrides(r.turn(r.admin), protocol.SyncOverrides{ID: r.channel, IncludesView: true}))
		}, nil, "AEMm"},

		{"an outsider lets a role in", ofAdmin, func() result {
			return r.putPrivate(r.mod, private, allowView(r.crew))
		}, errHiddenFromEditor, "A"},
		{"an outsider opens it", ofAdmin, func() result { return r.putPrivate(r.mod, public) }, protocol.ErrForbidden, "A"},
		{"an insider lets a role in", withMod, func() result { return r.putPrivate(r.mod, private, allowView(r.crew)) }, nil, "AMm"},
		{"a lower rank opens it", withMod, func() result { return r.setPrivate(r.mod, public) }, errHiddenBySuperior, "AM"},
		{"a lower rank allows Member", withMod, func() result {
			return r.putPrivate(r.mod, private, allowView(r.member))
		}, errHiddenBySuperior, "AM"},
		{"a lower rank offers its role", func() { forCrew(); r.addToChannel(r.admin, r.mod) }, func() result {
			return r.offer(r.mod, r.crew)
		},
			errHiddenBySuperior, "AMm"},
		{"a lower rank drops the denial", hidden, func() result { return r.setOverrides(r.mod, r.channel) }, errHiddenBySuperior, "AM"},
		{"a lower rank opens the category", inHiddenCategory, func() result { return r.setOfCategory(r.mod) }, errHiddenBySuperior, "AMm"},
		{"a lower rank hides it again", func() { hidden(); r.mustSucceed(r.setPrivate(r.mod, private)) },
			func() result { return r.putPrivate(r.mod, public) }, errHiddenBySuperior, "AM"},
		{"the same rank opens it", ofMod, func() result { return r.setPrivate(r.mod, public) }, nil, "AEMm"},
		{"a superior is on an older list", stored(ofMod, ofUnknownRank), func() result {
			return r.setPrivate(r.mod, public)
		}, errHiddenBySuperior, "AEM"},
		{"none is", stored(func() { withMod(); r.removeFromChannel(r.admin, r.admin) }, ofUnknownRank),
			func() result { return r.setPrivate(r.mod, public) }, nil, "AEMm"},
	} {
		r = newRanks(w)
		c.setUp()
		w.connect(r.admin, r.elder, r.mod, r.mia)
		err := c.change().err
		if readers := r.those(protocol.ActionReadMessage); fmt.Sprint(err) != fmt.Sprint(c.want) || readers != c.readers {
			t.Errorf("%s: error %v and readers %q, want %v and %q", c.name, err, readers, c.want, c.readers)
		}
		w.checkTopics()
		clear(w.socketTopics)
	}
}

func TestDenialsSpareSuperiors(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	var r ranks
	deny := func(role protocol.RoleID) protocol.Override {
		return protocol.Override{TargetType: protocol.TargetRole, RoleID: &role, Deny: sending}
	}
	for name, c := range map[string]struct {
		change  func() result
		writers string
	}{
		"Member":       {func() result { return r.setOverrides(r.mod, r.channel, deny(r.member)) }, "AEM"},
		"a lower role": {func() result { return r.setOverrides(r.mod, r.channel, deny(r.crew)) }, "AEM"},
		"everyone": {func() result {
			return r.setOverrides(r.mod, r.channel, protocol.Override{TargetType: protocol.TargetEveryone, Deny: sending})
		}, "AEM"},
		"in the category":      {func() result { return r.setOfCategory(r.mod, deny(r.member)) }, "AEM"},
		"in a private channel": {func() result { return r.putPrivate(r.mod, private, hideFromEveryone, deny(r.member)) }, "AEM"},
		"the top role":         {func() result { return r.setOverrides(r.admin, r.channel, deny(r.member)) }, "A"}, // not a Member
		"a stored denial stays": {func() result {
			r.mustSucceed(r.setOverrides(r.admin, r.channel, deny(r.member)))
			return r.setOverrides(r.mod, r.channel, deny(r.member), denyView(r.muted))
		}, "A"},
	} {
		r = newRanks(w)
		r.give(r.elder, r.crew)
		r.give(r.mia, r.crew)
		if err := c.change().err; err != nil || r.those(protocol.ActionCreateMessage) != c.writers {
			t.Errorf("%s: error %v and writers %q, want %q", name, err, r.those(protocol.ActionCreateMessage), c.writers)
		}
	}
}

func TestOverridesAreSetAllOrNothing(t *testing.T) {
	t.Parallel()
	r := newRanks(newWorld(t))
	loaded := r.shown()
	save := func(by protocol.Caller, isPrivate bool, list ...protocol.Override) error {
		return r.put(by, protocol.SetOverrides{
			Overrides: &list, IsPrivate: &isPrivate, IncludesView: true, ExpectedRevision: &loaded.Revision,
			ExpectedIsPrivate: &loaded.IsPrivate,
		}).err
	}
	wantError(t, save(r.admin, private, allowView(protocol.RoleID{1})), errOverrideRole)
	r.mustSucceed(r.updateRole(r.admin, r.crew, "", "MANAGE_CHANNEL_PERMISSIONS"))
	r.give(r.mia, r.crew)
	wantError(t, save(r.mia, private), protocol.ErrForbidden)
	if now := r.shown(); now.IsPrivate || now.Revision != loaded.Revision {
		t.Fatalf("a refused request has stored %+v", now)
	}

	for range 2 { // the second is a retry
		if err := save(r.admin, private, allowView(r.crew)); err != nil {
			t.Fatal(err)
		}
	}
	wantError(t, save(r.admin, public, allowView(r.crew)), protocol.ErrEditConflict)
	loaded.IsPrivate = true
	wantError(t, save(r.admin, private), protocol.ErrEditConflict)
	if got := r.those(protocol.ActionReadMessage); got != "Am" {
		t.Errorf("readers: %s", got)
	}
	stale := protocol.SetCategoryOverrides{ID: r.category, Preset: protocol.PresetReadOnly, ExpectedRevision: new("earlier")}
	wantError(t, r.run(r.s.setCategoryOverrides(r.turn(r.admin), stale)).err, protocol.ErrEditConflict)
}
