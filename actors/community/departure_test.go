package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// promote gives a member one of the default roles, without the checks of assignRole.
func (w *world) promote(target protocol.Caller, role string) {
	w.t.Helper()
	w.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), $1, $2, id FROM role WHERE community_id = $2 AND name = $3`, target.UserID, w.s.id, role)
	w.reloadMember(target)
}

// newAliasWith creates an alias group with one member.
func (w *world) newAliasWith(name string, target protocol.Caller) protocol.AliasGroupID {
	w.t.Helper()
	id := protocol.NewID[protocol.AliasGroupID]()
	w.exec(`INSERT INTO alias_group (id, name, community_id) VALUES ($1, $2, $3)`, id, name, w.s.id)
	w.exec(`INSERT INTO alias_group_member (id, alias_group_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, id, target.UserID)
	return id
}

// count returns the number that a query selects, usually count(*).
func (w *world) count(sql string, args ...any) (n int) {
	w.t.Helper()
	if err := w.db.Pool().QueryRow(w.t.Context(), sql, args...).Scan(&n); err != nil {
		w.t.Fatal(err)
	}
	return n
}

func (w *world) leave(by protocol.Caller) result {
	w.t.Helper()
	return w.run(w.s.leaveCommunity(w.turn(by), protocol.LeaveCommunity{CommunityID: w.s.id}))
}

func (w *world) remove(by, target protocol.Caller) result {
	w.t.Helper()
	return w.run(w.s.removeMember(w.turn(by), protocol.RemoveMember{CommunityID: w.s.id, UserID: target.UserID}))
}

func TestLeaveCommunity(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	secret := w.newChannel(admin, "secret", protocol.ChannelText, private)
	mia := w.newMember(admin, "mia")
	w.run(w.s.addChannelMember(w.turn(admin), protocol.AddChannelMember{UserID: mia.UserID, ChannelID: secret.ID}))
	group := w.newAliasWith("birds", mia)
	w.askAccess(secret.ID, mia)
	w.s.online[mia.UserID] = w.now

	r := w.leave(mia)
	if r.err != nil || !slices.Equal(r.trace, []string{"userKicked", "AccessChanged", "MemberLeft"}) {
		t.Fatalf("result = %+v", r)
	}
	if own := []protocol.Topic{protocol.UserTopic(mia.UserID)}; !slices.Equal(r.events[0].Topics, own) {
		t.Errorf("topics = %v, want %v", r.events[0].Topics, own)
	}
	left := r.asks[1].Msg.(*protocol.MemberLeft)
	want := []protocol.Topic{
		protocol.CommunityTopic(w.s.id), protocol.ChannelTopic(w.s.channels[0].ID), protocol.ChannelTopic(secret.ID), protocol.AliasTopic(group),
	}
	if len(r.moveSockets) != 1 || !slices.Equal(r.moveSockets[0].Leave, want) {
		t.Errorf("rooms %+v, want %v", r.moveSockets, want)
	}
	if r.asks[1].ID != mia.UserID.String() || !slices.Equal(left.Topics(), want) {
		t.Errorf("left %+v, want %v", left, want)
	}
	if _, online := w.s.online[mia.UserID]; online || w.s.roster.has(mia.UserID) {
		t.Error("the state still contains the member")
	}
	for what, sql := range map[string]string{
		"membership": `SELECT count(*) FROM membership WHERE user_id = $1`,
		"roles":      `SELECT count(*) FROM role_assignment WHERE user_id = $1`,
		"channels":   `SELECT count(*) FROM channel_membership WHERE user_id = $1`,
		"aliases":    `SELECT count(*) FROM alias_group_member WHERE user_id = $1`,
	} {
		if n := w.count(sql, mia.UserID); n != 0 {
			t.Errorf("%d rows remain: %s", n, what)
		}
	}
	wantError(t, w.leave(mia).err, errNoMembership)

	t.Run("last admin", func(t *testing.T) {
		wantError(t, w.leave(admin).err, errLastAdminLeaves)
		wantError(t, w.remove(admin, admin).err, errLastAdminLeaves)
		w.promote(w.newMember(admin, "second"), "Community Admin")
		if r := w.leave(admin); r.err != nil {
			t.Error(r.err)
		}
	})
}

func TestRemoveMember(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mod, second, mia := w.newMember(admin, "mod"), w.newMember(admin, "second"), w.newMember(admin, "mia")
	w.promote(mod, "Moderator")
	w.promote(second, "Community Admin")
	olga := w.newMember(admin, "olga")
	w.setInstanceOwner(olga, true)
	lease := w.newInstanceOwner("otto")

	for _, c := range []struct {
		name       string
		by, target protocol.Caller
		want       *protocol.Error
	}{
		{"an equal", admin, second, errKickRank},
		{"a member by a member", mia, mod, errKickRank},
		{"an owner of the instance", admin, olga, errKickRank},
		{"an instance owner by another", lease, olga, errKickRank},
		{"an outsider", admin, w.newUser("eve"), errNoMembership},
	} {
		t.Run(c.name, func(t *testing.T) { wantError(t, w.remove(c.by, c.target).err, c.want) })
	}

	r := w.remove(admin, mia)
	if r.err != nil || !slices.Equal(slices.Compact(r.trace), []string{"userKicked", "RemoveSockets", "MemberLeft"}) {
		t.Fatalf("result = %+v", r)
	}
	if r := w.remove(lease, second); r.err != nil {
		t.Errorf("by an owner: %v", r.err)
	}

	t.Run("user actor does not answer", func(t *testing.T) {
		w.answer = func(a turn.Ask) turn.Answer {
			if a.Kind == protocol.KindUser {
				return turn.Answer{Err: protocol.ErrUnavailable}
			}
			return turn.Answer{Reply: &protocol.Done{}}
		}
		r := w.remove(admin, mod)
		if r.err != nil || r.moveSockets[0].SocketsOf != protocol.UserTopic(mod.UserID) || len(r.moveSockets[0].Leave) != 2 {
			t.Errorf("result = %+v", r)
		}
	})
}
