package community

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// crewWorld has the admin ada, the moderator max, and kim, who has a nickname, a private channel and the role Crew.
// Crew opens a category with the channel deck.
type crewWorld struct {
	*world
	ada, max, kim protocol.Caller
	crew          protocol.RoleID
	category      protocol.CategoryID
	deck, cabin   protocol.ChannelID
}

func newCrewWorld(t *testing.T) *crewWorld {
	t.Helper()
	w := &crewWorld{}
	w.world, w.ada = newWorldWithCommunity(t)
	w.exec(persistence.EnsureSettings, protocol.NewID[protocol.AnyID]())
	w.max, w.kim = w.newMember(w.ada, "max"), w.newMember(w.ada, "kim")
	w.promote(w.max, "Moderator")
	w.crew = w.createCustomRole("Crew", "PIN_MESSAGE").ID
	w.category = w.addCategory(w.ada)
	w.deck = w.mustSucceed(w.createIn(w.ada, w.category, "deck", protocol.ChannelText, public)).reply.(*protocol.Channel).ID
	w.cabin = w.newChannel(w.ada, "cabin", protocol.ChannelText, private).ID
	list := []protocol.Override{denyView(w.roleNamed("Member").ID), allowView(w.crew)}
	req := protocol.SetCategoryOverrides{ID: w.category, Preset: protocol.PresetCustom, Overrides: &list}
	w.mustSucceed(w.run(w.s.setCategoryOverrides(w.turn(w.ada), req)))
	w.mustSucceed(w.run(w.s.addChannelMember(w.turn(w.ada), protocol.AddChannelMember{ChannelID: w.cabin, UserID: w.kim.UserID})))
	w.mustSucceed(w.assign(w.ada, w.kim, w.crew))
	w.mustSucceed(w.rename(w.ada, w.kim, "nickname"))
	w.connect(w.max, w.kim)
	return w
}

func (w *crewWorld) newestItem() (id protocol.AnyID) {
	w.t.Helper()
	const newest = `SELECT (SELECT id FROM trash_item WHERE kind <> 'WAITING' ORDER BY deleted_at DESC LIMIT 1)`
	if err := w.db.Pool().QueryRow(w.t.Context(), newest).Scan(&id); err != nil {
		w.t.Fatal(err)
	}
	return id
}

func (w *crewWorld) restore(by protocol.Caller, item protocol.AnyID) result {
	w.t.Helper()
	return w.run(w.s.restoreTrashItem(w.turn(by), protocol.RestoreTrashItem{ItemID: item}))
}

// play runs steps that are separated by commas. "undo STEP" restores the item of an earlier step.
func (w *crewWorld) play(steps string) {
	w.t.Helper()
	items := map[string]protocol.AnyID{}
	for step := range strings.SplitSeq(steps, ", ") {
		if undone, isUndo := strings.CutPrefix(step, "undo "); isUndo {
			w.mustSucceed(w.restore(w.ada, items[undone]))
		} else {
			w.mustSucceed(w.step(strings.TrimSuffix(step, " again")))
			items[step] = w.newestItem()
		}
		w.checkTopics()
	}
}

func (w *crewWorld) step(name string) result {
	w.t.Helper()
	t, kim := w.turn(w.ada), []protocol.UserID{w.kim.UserID}
	return map[string]func() result{
		"kick":      func() result { return w.kick(w.ada, w.kim) },
		"remove":    func() result { return w.remove(w.ada, w.kim) },
		"ban":       func() result { return w.ban(w.ada, w.kim, nil) },
		"max's ban": func() result { return w.ban(w.max, w.kim, nil) },
		"short ban": func() result { return w.ban(w.ada, w.kim, new(w.now+seconds(3600))) },
		"raid kick": func() result { return w.run(w.s.kickRaiders(t, protocol.KickRaiders{UserIDs: kim})) },
		"raid ban":  func() result { return w.run(w.s.banRaiders(t, protocol.BanRaiders{UserIDs: kim})) },
		"unban":     func() result { return w.unban(w.ada, w.kim) },
		"join":      func() result { return w.add(w.ada, w.kim) },
		"leave":     func() result { return w.leave(w.kim) },
		"role":      func() result { return w.run(w.s.forceDeleteRole(t, protocol.ForceDeleteRole{RoleID: w.crew})) },
		"holders":   func() result { return w.run(w.s.assignMany(t, protocol.AssignMany{RoleID: w.crew, UserIDs: kim})) },
		"category":  func() result { return w.run(w.s.deleteCategory(t, protocol.DeleteCategory{ID: w.category})) },
		"89 days":   func() result { return result{err: w.db.ExpireTrash(w.t.Context(), w.now+89*seconds(86400))} },
		"91 days":   func() result { return result{err: w.db.ExpireTrash(w.t.Context(), w.now+91*seconds(86400))} },

		"delete deck":  func() result { return w.run(w.s.deleteChannel(t, protocol.DeleteChannel{ID: w.deck})) },
		"restore deck": func() result { return w.restoreChannel(w.ada, w.deck) },
	}[name]()
}

func TestUndoReturnsHoldings(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const all = "cabin deck member nickname"
	for steps, want := range map[string]string{
		"kick, join":                                               "member",
		"kick, undo kick":                                          "",
		"kick, undo kick, 89 days, join":                           all,
		"kick, undo kick, 91 days, join":                           "member",
		"remove, join, undo remove":                                all,
		"raid kick, undo raid kick, join":                          all,
		"kick, undo kick, join, leave, join":                       "member",
		"kick, join, kick again, undo kick, join":                  "member",
		"kick, join, kick again, undo kick again, undo kick, join": all,

		"ban, unban, join":    "member",
		"ban, undo ban, join": all,
		"raid ban, raid ban again, undo raid ban again, join":        all,
		"kick, undo kick, ban, unban, join":                          "member",
		"kick, undo kick, ban, undo ban, join":                       all,
		"kick, ban, undo kick, unban, join":                          "member",
		"ban, max's ban, undo ban":                                   "banned",
		"ban, unban, max's ban, undo ban":                            "banned",
		"max's ban, short ban, undo short ban":                       "banned",
		"ban, max's ban, undo ban, undo max's ban, join":             all,
		"short ban, max's ban, undo max's ban, undo short ban, join": all,

		"role, kick, join, undo role":                  "member",
		"role, leave, undo role, join":                 "member",
		"role, kick, undo role, undo kick, join":       all,
		"role, kick, undo kick, undo role, join":       all,
		"kick, role, undo kick, join, undo role":       all,
		"kick, role, undo role, undo kick, join":       all,
		"kick, undo kick, role, join, undo role":       all,
		"holders, kick, undo kick, join":               "cabin member nickname",
		"holders, kick, undo kick, undo holders, join": all,
	} {
		t.Run(steps, func(t *testing.T) {
			t.Parallel()
			w := newCrewWorld(t)
			w.play(steps)
			var got []string
			for name, has := range map[string]bool{
				"member": w.s.roster.has(w.kim.UserID), "nickname": w.s.nicknames[w.kim.UserID] != "",
				"deck": w.isInTopic(w.kim, w.deck), "cabin": w.isInTopic(w.kim, w.cabin),
				"banned": w.count(`SELECT count(*) FROM community_ban WHERE active AND expires_at IS NULL`) > 0,
			} {
				if has {
					got = append(got, name)
				}
			}
			if slices.Sort(got); strings.Join(got, " ") != want {
				t.Errorf("got %v, want %q", got, want)
			}
		})
	}
}
