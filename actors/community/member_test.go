package community

import (
	"context"
	"reflect"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestAddMember(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	news := w.newChannel(admin, "news", protocol.ChannelText, public)
	w.newChannel(admin, "secret", protocol.ChannelText, private)
	mia := w.newUser("mia")
	r := w.mustSucceed(w.add(admin, mia))
	m := r.reply.(*protocol.Membership)
	if m.UserID != mia.UserID || m.CommunityID != w.s.id || m.User != nil || m.JoinedAt == 0 {
		t.Errorf("reply = %+v", m)
	}
	if !slices.Equal(r.trace, []string{"roleAssigned", "MemberJoined"}) {
		t.Errorf("order = %v", r.trace)
	}
	if p := payload[protocol.RoleAssigned](t, r.events[0]); p.RoleName != "Member" || p.UserID != mia.UserID {
		t.Errorf("roleAssigned = %+v", p)
	}
	joined := r.asks[0].Msg.(*protocol.MemberJoined)
	if general, _ := w.s.channelNamed(generalChannel); !slices.Equal(joined.Channels, []protocol.ChannelID{general.ID, news.ID}) {
		t.Errorf("channels = %v", joined.Channels)
	}

	list, err := w.db.Members(t.Context(), w.s.id, protocol.MemberCursor{}, protocol.MaxMembers)
	if err != nil || len(list) != 2 || list[1].User.Username != "mia" || list[1].ID != m.ID {
		t.Errorf("list = %+v, %v", list, err)
	}

	t.Run("errors", func(t *testing.T) {
		banned, expired := w.newUser("ben"), w.newUser("eva")
		w.exec(`INSERT INTO community_ban (id, community_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, w.s.id, banned.UserID)
		w.exec(`INSERT INTO community_ban (id, community_id, user_id, expires_at) VALUES (gen_random_uuid(), $1, $2, $3)`, w.s.id, expired.UserID, w.now)
		wantError(t, w.add(admin, banned).err, errBanned)
		wantError(t, w.add(admin, mia).err, errAlreadyMember)
		wantError(t, w.add(admin, protocol.Caller{UserID: protocol.NewID[protocol.UserID]()}).err, errNoUserOrCommunity)
		if r := w.add(admin, expired); r.err != nil {
			t.Errorf("an expired ban holds: %v", r.err)
		}
	})
	t.Run("repeated after a failover", func(t *testing.T) {
		req := protocol.AddMember{ID: protocol.NewID[protocol.AnyID](), UserID: w.newUser("ray").UserID, CommunityID: w.s.id}
		first := w.run(w.s.addMember(w.turn(admin), req))
		w.reload()
		again := w.run(w.s.addMember(w.turn(admin), req))
		if first.err != nil || again.err != nil || !reflect.DeepEqual(again.reply, first.reply) {
			t.Fatalf("first %+v, then %+v", first, again)
		}
		if !slices.Equal(again.trace, first.trace) {
			t.Errorf("events = %v, then %v", first.trace, again.trace)
		}
	})
	t.Run("general is private", func(t *testing.T) {
		c, _ := w.s.channelNamed(generalChannel)
		w.mustSucceed(w.update(admin, protocol.UpdateChannel{ID: c.ID, IsPrivate: new(true)}))
		if a := w.askAccess(c.ID, w.newMember(admin, "ned")); !a.Actions.IsEmpty() {
			t.Error("a new member has access to a private channel")
		}
	})
	t.Run("lost role", func(t *testing.T) {
		w.exec(`DELETE FROM role WHERE community_id = $1 AND name = 'Member'`, w.s.id)
		w.reload()
		nia := w.newMember(admin, "nia")
		if w.s.roster.actions(nia.UserID) != memberActions {
			t.Error("the role Member was not restored")
		}
	})
	t.Run("another activation has the lease", func(t *testing.T) {
		target := w.newUser("zoe")
		stale := w.turn(admin)
		if _, err := w.db.TakeLease(t.Context(), "community", w.lease.ID, "n2"); err != nil {
			t.Fatal(err)
		}
		out, err := w.s.addMember(stale, protocol.AddMember{UserID: target.UserID})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := out.Task(t.Context()); err == nil {
			t.Error("an activation that lost its lease added a member")
		}
	})
}

func TestReloadMember(t *testing.T) {
	t.Parallel()
	w, owner := newWorldWithCommunity(t)
	rita := w.newUser("rita")
	w.exec(`INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, rita.UserID, w.s.id)
	w.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), $1, $2, id FROM role WHERE community_id = $2 AND name = 'Member'`, rita.UserID, w.s.id)
	r := w.reloadMember(rita)
	if r.err != nil || !slices.Equal(r.trace, []string{"roleAssigned", "MemberJoined"}) {
		t.Fatalf("result = %+v", r)
	}
	if !w.s.roster.actions(rita.UserID).Has(protocol.ActionReadMessage) {
		t.Error("the new member may not read")
	}
	t.Run("the first read fails", func(t *testing.T) {
		ines := w.newUser("ines")
		w.exec(`INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, ines.UserID, w.s.id)
		out, err := w.s.reloadMember(w.turn(protocol.Caller{}), &protocol.ReloadMember{User: ines.UserID})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		then, err := out.Task(ctx)
		if err != nil {
			t.Fatal(err)
		}
		out, err = then(w.turn(protocol.Caller{}))
		if err == nil || len(out.Timers) != 1 {
			t.Fatalf("error %v, timers %v; want an error and a retry", err, out.Timers)
		}
		r := w.run(w.s.reloadMember(w.turn(protocol.Caller{}), out.Timers[0].Msg.(*protocol.ReloadMember)))
		if r.err != nil || !w.s.roster.has(ines.UserID) {
			t.Errorf("the retry did not add the member: %+v", r)
		}
	})
	t.Run("membership deleted, as for a claimed placeholder", func(t *testing.T) {
		w.exec(`DELETE FROM membership WHERE user_id = $1`, rita.UserID)
		w.exec(`DELETE FROM role_assignment WHERE user_id = $1`, rita.UserID)
		w.s.cachingChannels[w.s.channels[0].ID] = w.s.accessVersion
		r := w.reloadMember(rita)
		if r.err != nil || !slices.Equal(r.trace, []string{"AccessChanged", "MemberLeft"}) {
			t.Errorf("result = %+v", r)
		}
	})
	t.Run("a deleted account is published only once", func(t *testing.T) {
		olga := w.newMember(owner, "olga")
		w.exec(`DELETE FROM app_user WHERE id = $1`, olga.UserID)
		deleted := &protocol.ReloadMember{User: olga.UserID, AccountDeleted: true}
		r := w.mustSucceed(w.run(w.s.reloadMember(w.turn(protocol.Caller{}), deleted)))
		if len(r.events) != 1 || r.events[0].Name != "userKicked" {
			t.Errorf("trace = %v, want userKicked", r.trace)
		}
		if r = w.mustSucceed(w.run(w.s.reloadMember(w.turn(protocol.Caller{}), deleted))); len(r.events) != 0 {
			t.Errorf("trace of the repetition = %v, want no event", r.trace)
		}
	})
}
