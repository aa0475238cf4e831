package community

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *world) trashChannel(by protocol.Caller, id protocol.ChannelID) {
	w.t.Helper()
	w.exec(persistence.EnsureSettings, protocol.NewID[protocol.AnyID]())
	w.mustSucceed(w.run(w.s.deleteChannel(w.turn(by), protocol.DeleteChannel{ID: id})))
}

func (w *world) restoreChannel(by protocol.Caller, id protocol.ChannelID) result {
	w.t.Helper()
	return w.run(w.s.restoreChannel(w.turn(by), protocol.RestoreChannel{ChannelID: id}))
}

func TestRestoreOpensChannelToNobodyNew(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, c := range []struct {
		access, meanwhile, readers string
		madePrivate                bool
	}{
		{"all", "noor joins", "ada kim mia noor", false},
		{"all but crew", "noor joins", "ada mia noor", false},
		{"all but crew", "crew is deleted", "ada mia", true},
		{"only crew", "noor joins", "ada kim", false},
		{"only crew", "mia joins crew", "ada kim mia", false},
		{"all", "the category is hidden", "ada kim", false},
		{"read-only", "the category is hidden", "ada kim", false},
		{"all but crew", "the category is hidden", "ada", true},
		{"open in a hidden category", "noor joins", "ada kim mia noor", false},
		{"only crew", "crew is deleted", "ada", false},
		{"only crew", "the category is opened", "ada kim", false},
		{"only crew", "the category is deleted", "ada kim", false},
		{"private", "noor joins", "ada kim", false},
		{"private", "kim leaves and returns", "ada", false},
	} {
		t.Run(c.access+", "+c.meanwhile, func(t *testing.T) {
			t.Parallel()
			w, ada := newWorldWithCommunity(t)
			kim, mia, noor := w.newMember(ada, "kim"), w.newMember(ada, "mia"), w.newUser("noor")
			crew, category := w.createCustomRole("Crew", "READ_MESSAGE").ID, w.addCategory(ada)
			w.mustSucceed(w.assign(ada, kim, crew))
			setCategory := func(list ...protocol.Override) result {
				req := protocol.SetCategoryOverrides{ID: category, Preset: protocol.PresetCustom, Overrides: &list}
				return w.run(w.s.setCategoryOverrides(w.turn(ada), req))
			}
			id := w.mustSucceed(w.createIn(ada, category, "deck", protocol.ChannelText, c.access == "private")).reply.(*protocol.Channel).ID
			onlyCrew := []protocol.Override{
				denyView(w.roleNamed("Member").ID), allowView(crew), allowView(w.roleNamed("Community Admin").ID),
			}
			readOnly := protocol.SetOverrides{ID: id, Preset: protocol.PresetReadOnly}
			switch c.access {
			case "read-only":
				w.mustSucceed(w.run(w.s.setOverrides(w.turn(ada), readOnly)))
			case "open in a hidden category":
				w.mustSucceed(w.run(w.s.setOverrides(w.turn(ada), readOnly)))
				w.mustSucceed(setCategory(onlyCrew...))
			case "all but crew":
				w.mustSucceed(setCategory(denyView(crew)))
			case "only crew":
				w.mustSucceed(setCategory(onlyCrew...))
			case "private":
				req := protocol.AddChannelMember{ChannelID: id, UserID: kim.UserID}
				w.mustSucceed(w.run(w.s.addChannelMember(w.turn(ada), req)))
			}
			w.trashChannel(ada, id)
			switch c.meanwhile {
			case "noor joins":
				w.mustSucceed(w.add(ada, noor))
			case "mia joins crew":
				w.mustSucceed(w.assign(ada, mia, crew))
			case "crew is deleted":
				w.mustSucceed(w.run(w.s.forceDeleteRole(w.turn(ada), protocol.ForceDeleteRole{RoleID: crew})))
			case "the category is hidden":
				w.mustSucceed(setCategory(onlyCrew...))
			case "the category is opened":
				w.mustSucceed(setCategory())
			case "the category is deleted":
				w.mustSucceed(w.run(w.s.deleteCategory(w.turn(ada), protocol.DeleteCategory{ID: category})))
			case "kim leaves and returns":
				w.mustSucceed(w.kick(ada, kim))
				w.mustSucceed(w.add(ada, kim))
			}

			restored := w.mustSucceed(w.restoreChannel(ada, id)).reply.(*protocol.RestoredChannel)
			var readers []string
			for name, user := range map[string]protocol.Caller{"ada": ada, "kim": kim, "mia": mia, "noor": noor} {
				if w.s.canRead(restored.Channel, user.UserID) {
					readers = append(readers, name)
				}
			}
			if slices.Sort(readers); strings.Join(readers, " ") != c.readers || restored.MadePrivate != c.madePrivate {
				t.Errorf("%v can read, made private: %t", readers, restored.MadePrivate)
			}
			if restored.Channel.PermissionsSynced && !restored.Channel.IsPrivate && c.access != "all" &&
				strings.HasPrefix(c.meanwhile, "the category") {
				t.Error("the category's next change would open the channel")
			}
		})
	}
}

func TestChannelInTrash(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, owner, admin := newOwnedWorld(t)
	purge := func(by protocol.Caller, id protocol.ChannelID) result {
		return w.run(w.s.purgeChannel(w.turn(by), protocol.PurgeChannel{ChannelID: id}))
	}
	old := w.s.channels[0].ID
	w.newChannel(admin, "news", protocol.ChannelText, public)
	w.trashChannel(admin, old)
	w.newChannel(admin, "general", protocol.ChannelText, public)
	wantError(t, w.restoreChannel(w.newMember(admin, "mia"), old).err, protocol.ErrForbidden)
	wantError(t, purge(admin, old).err, errOwnerOnly)
	if w.mustSucceed(w.restoreChannel(admin, old)); w.s.channels[0].Name != "general-2" {
		t.Errorf("the channels are %s", w.flatList())
	}
	wantError(t, purge(owner, old).err, protocol.ErrNotInTrash)
	w.trashChannel(admin, old)
	w.mustSucceed(purge(owner, old))
	wantError(t, w.restoreChannel(admin, old).err, protocol.ErrNotInTrash)
}

func TestTrashHasPages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.exec(`INSERT INTO channel (id, name, community_id, deleted_at, kept_until, former_readers)
		SELECT gen_random_uuid(), n, $1, now(), now(), '{}' FROM generate_series(0, $2) AS n`, w.s.id, protocol.TrashPageSize)
	first, err := w.db.TrashedChannels(t.Context(), protocol.ListTrashedChannels{CommunityID: w.s.id})
	if err != nil || first.ContinuationToken == nil {
		t.Fatal(first, err)
	}
	w.mustSucceed(w.restoreChannel(admin, protocol.ChannelID(first.Items[protocol.TrashPageSize-1].ID)))
	for token, want := range map[string]int{*first.ContinuationToken: 1, "x": 0, "9999999" + *first.ContinuationToken: 0} {
		page, err := w.db.TrashedChannels(t.Context(), protocol.ListTrashedChannels{CommunityID: w.s.id, ContinuationToken: token})
		if err != nil || len(page.Items) != want {
			t.Errorf("after %s: %v, %v", token, page, err)
		}
	}
}
