package community

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

var view = []string{"READ_CHANNEL"}

func (w *world) setOverrides(by protocol.Caller, c protocol.ChannelID, list ...protocol.Override) result {
	w.t.Helper()
	return w.run(w.s.setOverrides(w.turn(by), protocol.SetOverrides{ID: c, Preset: protocol.PresetCustom, Overrides: &list}))
}

func (w *world) setPreset(by protocol.Caller, c protocol.ChannelID, preset string) result {
	w.t.Helper()
	return w.run(w.s.setOverrides(w.turn(by), protocol.SetOverrides{ID: c, Preset: preset, KeepAccess: true}))
}

func (w *world) addCategory(by protocol.Caller) protocol.CategoryID {
	w.t.Helper()
	id := protocol.NewID[protocol.CategoryID]()
	w.mustSucceed(w.run(w.s.createCategory(w.turn(by), protocol.CreateCategory{ID: id, Name: "Staff"})))
	return id
}

func (w *world) permissionsIn(c protocol.ChannelID, user protocol.Caller) protocol.ChannelPermissions {
	w.t.Helper()
	return *w.mustSucceed(w.complete(w.s.getMyPermissions(w.turn(user), protocol.GetMyPermissions{ID: c}))).reply.(*protocol.ChannelPermissions)
}

func (w *world) isListed(c protocol.ChannelID, user protocol.Caller) bool {
	channel, _ := w.s.channelByID(c)
	return w.s.lists(user, channel)
}

func TestPresets(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	general := w.s.channels[0].ID
	mod, mia := w.newMember(admin, "mod"), w.newMember(admin, "mia")
	w.mustSucceed(w.assign(admin, mod, w.roleNamed("Moderator").ID))

	w.askAccess(general, mia)
	if r := w.mustSucceed(w.setPreset(mod, general, protocol.PresetAnnouncement)); len(r.asks) != 1 {
		t.Errorf("the reply has waited for %d channels", len(r.asks))
	}
	if p := w.permissionsIn(general, mia); !p.View || p.Post || p.Attach || !p.React || !slices.Equal(p.PostingRoleNames, []string{"Community Admin", "Moderator"}) {
		t.Errorf("a member in announcements: %+v", p)
	}
	if p := w.permissionsIn(general, mod); !p.Post || !p.Attach {
		t.Errorf("a moderator in announcements: %+v", p)
	}

	w.mustSucceed(w.setPreset(mod, general, protocol.PresetModsOnly))
	wantError(t, w.complete(w.s.getMyPermissions(w.turn(mia), protocol.GetMyPermissions{ID: general})).err, protocol.ErrForbidden)
	for role, want := range map[string]int{"Member": 0, "Moderator": 1} {
		r := w.mustSucceed(w.complete(w.s.viewAsRole(w.turn(admin), protocol.ViewAsRole{RoleID: w.roleNamed(role).ID})))
		if got := len(r.reply.(*protocol.CommunityPermissions).Channels); got != want {
			t.Errorf("%s sees %d channels", role, got)
		}
	}

	w.mustSucceed(w.setPreset(mod, general, protocol.PresetReadOnly))
	if w.isListed(general, mia) || !w.permissionsIn(general, mod).Post {
		t.Errorf("making a hidden channel read-only has changed who sees it: %v", w.s.overridesOf(general).List())
	}

	if w.mustSucceed(w.setPreset(mod, general, protocol.PresetNormal)); w.isListed(general, mia) {
		t.Error("a preset has opened a channel that it hasn't hidden")
	}
	w.mustSucceed(w.run(w.s.setOverrides(w.turn(mod),
		protocol.SetOverrides{ID: general, Preset: protocol.PresetNormal, IncludesView: true})))
	if len(w.s.overrides) != 0 {
		t.Errorf("overrides remain: %v", w.s.overridesOf(general).List())
	}
}

func TestRefusedOverrides(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	general, outsider := w.s.channels[0].ID, w.newUser("otto")
	wantError(t, w.setOverrides(admin, general, protocol.Override{TargetType: "ROLE", RoleID: &protocol.RoleID{1}, Deny: view}).err, errOverrideRole)
	wantError(t, w.setOverrides(admin, general, protocol.Override{TargetType: "MEMBER", UserID: &outsider.UserID, Deny: view}).err, errOverrideMember)
	hidden := []protocol.Override{{TargetType: "EVERYONE", Deny: view}}
	wantError(t, w.run(w.s.setOverrides(w.turn(admin), protocol.SetOverrides{ID: general, Overrides: &hidden, KeepAccess: true})).err, errLocksOut)
	wantError(t, w.run(w.s.syncOverrides(w.turn(admin), protocol.SyncOverrides{ID: general})).err, errSyncNeedsCategory)

	// A manager who is locked out can't read. Only one with the top role can undo it.
	mod := w.newMember(admin, "mod")
	w.mustSucceed(w.assign(admin, mod, w.roleNamed("Moderator").ID))
	w.mustSucceed(w.setOverrides(admin, general, hidden...))
	wantError(t, w.setOverrides(mod, general).err, errHiddenFromEditor)
	forModerator := protocol.Override{TargetType: "MEMBER", UserID: &mod.UserID, Allow: view}
	wantError(t, w.setOverrides(mod, general, hidden[0], forModerator).err, errHiddenFromEditor)
	if p := w.permissionsIn(general, mod); !slices.Equal(p.Actions, []string{"MANAGE_CHANNEL_PERMISSIONS"}) {
		t.Errorf("a manager in a hidden channel: %v", p.Actions)
	}
	w.mustSucceed(w.setOverrides(admin, general))
}

func TestOverridesOfMembersWhoLeave(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	general, staff := w.s.channels[0].ID, w.newChannel(admin, "staff", protocol.ChannelText, public).ID
	mia := w.newMember(admin, "mia")
	denial := protocol.Override{TargetType: "MEMBER", UserID: &mia.UserID, Deny: view}
	w.mustSucceed(w.setOverrides(admin, general, denial))
	w.mustSucceed(w.setOverrides(admin, staff,
		protocol.Override{TargetType: "EVERYONE", Deny: view}, protocol.Override{TargetType: "MEMBER", UserID: &mia.UserID, Allow: view}))
	w.mustSucceed(w.leave(mia))
	w.mustSucceed(w.setOverrides(admin, general, denial, protocol.Override{TargetType: "EVERYONE", Deny: []string{"SPEAK"}}))
	w.mustSucceed(w.add(admin, mia))
	if w.isListed(general, mia) || w.isListed(staff, mia) {
		t.Error("leaving has shed a denial, or kept what an override allowed")
	}

	w.exec(`DELETE FROM app_user WHERE id = $1`, mia.UserID)
	w.run(w.s.reloadMember(w.turn(protocol.Caller{}), &protocol.ReloadMember{User: mia.UserID, AccountDeleted: true}))
	if w.s.overridesOf(general).NameMember(mia.UserID) {
		t.Error("a deleted account has an override")
	}
}

func TestSyncedChannelsFollowTheirCategory(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia, category := w.newMember(admin, "mia"), w.addCategory(admin)
	setPreset := func(preset string) {
		w.mustSucceed(w.run(w.s.setCategoryOverrides(w.turn(admin), protocol.SetCategoryOverrides{ID: category, Preset: preset})))
	}
	create := func(name string) protocol.ChannelID {
		id := newChannelID()
		w.mustSucceed(w.run(w.s.createChannel(w.turn(admin), protocol.CreateChannel{ID: id, Name: name, Type: protocol.ChannelText, CategoryID: &category})))
		return id
	}
	synced, edited := create("synced"), create("edited")
	w.mustSucceed(w.setPreset(admin, edited, protocol.PresetReadOnly))
	setPreset(protocol.PresetModsOnly)
	if later := create("later"); w.isListed(synced, mia) || w.isListed(later, mia) || !w.isListed(edited, mia) {
		t.Error("hiding a category must hide exactly its synced channels")
	}
	w.mustSucceed(w.run(w.s.syncOverrides(w.turn(admin), protocol.SyncOverrides{ID: edited})))
	if w.isListed(edited, mia) {
		t.Error("syncing has not hidden the channel")
	}
	setPreset(protocol.PresetNormal)
	if got := len(w.s.listedChannels(mia)); got != 4 {
		t.Errorf("a member has %d channels", got)
	}
}

// After each random change, every socket is in the topics that SQL would give it, and a client that follows the events has
// the list that the rule gives it.
func TestRandomChangesOfSight(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	changeSightRandomly(t, w, admin, protocol.ChannelText, view)
}

func TestRandomChangesOfVoiceChats(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldFromDiscord(t)
	w.newChannel(admin, "lounge", protocol.ChannelVoice, public)
	changeSightRandomly(t, w, admin, protocol.ChannelVoice, slices.Concat(view, joinCalls))
}

func changeSightRandomly(t *testing.T, w *world, admin protocol.Caller, channelType string, overridden []string) {
	owner, category := w.newInstanceOwner("olga"), w.addCategory(admin)
	w.createCustomRole("Guest", "READ_COMMUNITY")
	w.createCustomRole("Reader", "READ_MESSAGE")
	people := []protocol.Caller{admin}
	for i := range 7 {
		people = append(people, w.newMember(admin, fmt.Sprintf("user%d", i)))
	}
	w.connect(people...)
	random := rand.New(rand.NewPCG(5, 6))
	randomOverrides := func() *[]protocol.Override {
		list := []protocol.Override{
			{TargetType: "EVERYONE"}, {TargetType: "MEMBER", UserID: &people[random.IntN(len(people))].UserID},
		}
		for _, r := range w.s.roles {
			list = append(list, protocol.Override{TargetType: "ROLE", RoleID: &r.ID})
		}
		for i := range list {
			for _, action := range overridden {
				switch random.IntN(5) {
				case 0:
					list[i].Allow = append(list[i].Allow, action)
				case 1:
					list[i].Deny = append(list[i].Deny, action)
				}
			}
		}
		return &list
	}
	listOf := func(u protocol.UserID) map[protocol.ChannelID]bool {
		list := map[protocol.ChannelID]bool{}
		for _, c := range w.s.channels {
			if rules.ListsChannel(w.s.member(u), w.s.channelFor(c, u)) {
				list[c.ID] = true
			}
		}
		return list
	}
	for i := range testenv.Size(100, 250) {
		target, role := people[random.IntN(len(people))], w.s.roles[random.IntN(len(w.s.roles))]
		c := w.s.channels[random.IntN(len(w.s.channels))]
		w.clientLists = map[protocol.UserID]map[protocol.ChannelID]bool{}
		for _, u := range people {
			w.clientLists[u.UserID] = listOf(u.UserID)
		}
		step, includesView := random.IntN(15), random.IntN(2) == 0
		switch step {
		case 0, 1:
			w.mustSucceed(w.run(w.s.setOverrides(w.turn(owner), protocol.SetOverrides{
				ID: c.ID, Preset: "CUSTOM", Overrides: randomOverrides(), IncludesView: includesView, IsPrivate: new(random.IntN(2) == 0),
			})))
		case 2:
			w.mustSucceed(w.run(w.s.setCategoryOverrides(w.turn(owner), protocol.SetCategoryOverrides{ID: category, Preset: "CUSTOM", Overrides: randomOverrides()})))
		case 3:
			w.mustSucceed(w.run(w.s.moveChannel(w.turn(owner), protocol.MoveChannel{
				ID: c.ID, CategoryID: &category, SyncPermissions: new(true), IncludesView: includesView,
			})))
		case 4, 5:
			w.assign(owner, target, role.ID)
		case 6, 7:
			w.unassign(owner, target, role.ID)
		case 8:
			actions := slices.Concat(overridden, []string{"READ_MESSAGE", "UPDATE_CHANNEL"})
			actions = slices.DeleteFunc(actions, func(string) bool { return random.IntN(2) == 0 })
			w.mustSucceed(w.updateRole(owner, role.ID, "", append(actions, "READ_COMMUNITY")...))
		case 9:
			w.update(owner, protocol.UpdateChannel{ID: c.ID, IsPrivate: new(!c.IsPrivate)})
		case 10:
			if len(w.s.channels) < 6 {
				w.mustSucceed(w.run(w.s.createChannel(w.turn(owner), protocol.CreateChannel{
					ID: newChannelID(), Name: fmt.Sprintf("c%d", i), Type: channelType, CategoryID: &category, IsPrivate: includesView,
				})))
			}
		case 11:
			w.run(w.s.addChannelMember(w.turn(owner), protocol.AddChannelMember{ChannelID: c.ID, UserID: target.UserID}))
		case 14:
			w.run(w.s.leaveChannel(w.turn(target), protocol.LeaveChannel{ChannelID: c.ID}))
		case 12:
			w.setInstanceOwner(target, random.IntN(4) == 0)
		case 13: // as if the relays had missed changes
			for _, topics := range w.socketTopics {
				if topic := protocol.ChannelTopic(c.ID); topics[topic] {
					delete(topics, topic)
				} else {
					topics[topic] = true
				}
			}
			w.mustSucceed(w.run(w.s.redeliver(w.turn(protocol.Caller{}))))
		}
		for u, got := range w.clientLists {
			want := listOf(u)
			// Events about a channel also go to its readers and, unless it is restricted, to all members whatever their roles.
			maps.DeleteFunc(got, func(id protocol.ChannelID, _ bool) bool {
				c, _ := w.s.channelByID(id)
				return !want[id] && (!w.s.isRestricted(c) || w.s.canRead(c, u)) && step != 6 && step != 7 && step != 8
			})
			if !maps.Equal(got, want) {
				t.Errorf("the client of %v lists %v instead of %v", u, got, want)
			}
		}
		if w.checkTopics(); t.Failed() {
			t.Fatalf("after step %d, %d", i, step)
		}
	}
}

// applyToClientLists applies an event to the lists of the clients that receive it.
func (w *world) applyToClientLists(e protocol.Event) {
	if w.clientLists == nil {
		return
	}
	var payload struct {
		ChannelID protocol.ChannelID
		Channel   struct{ ID protocol.ChannelID }
	}
	if err := json.Unmarshal(e.Payload, &payload); err != nil {
		w.t.Fatal(err)
	}
	for u, list := range w.clientLists {
		topics := w.socketTopics[u]
		switch {
		case topics[e.Without] || !slices.ContainsFunc(e.Topics, func(t protocol.Topic) bool { return topics[t] }):
		case e.Name == "channelCreated" || e.Name == "channelUpdated":
			list[payload.Channel.ID] = true
		case e.Name == "channelDeleted":
			delete(list, payload.ChannelID)
		}
	}
}
