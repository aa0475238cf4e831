package community

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func memberChanges(t *testing.T, r result) (list []string) {
	t.Helper()
	for _, e := range r.events {
		if !e.BotsOnly {
			continue
		}
		var m protocol.MemberChanged
		if err := json.Unmarshal(e.Payload, &m); err != nil {
			t.Fatal(err)
		}
		list = append(list, fmt.Sprintf("%s roles:%d nickname:%s timeout:%t", m.Change, len(m.RoleIDs), protocol.ValueOr(m.Nickname, ""), m.TimeoutUntil != nil))
	}
	return list
}

func (w *world) joinBot(admin protocol.Caller) result {
	w.t.Helper()
	id := protocol.NewID[protocol.UserID]()
	w.exec(`INSERT INTO app_user (id, username, password_hash, bot) VALUES ($1, $2, '', true)`, id, id.String())
	w.exec(`INSERT INTO bot (user_id, owner_id) VALUES ($1, $2)`, id, admin.UserID)
	return w.mustSucceed(w.run(w.s.addBot(w.turn(admin), protocol.AddBot{ID: protocol.NewID[protocol.AnyID](), BotID: id})))
}

func TestBotsLearnOfEachChangeOfAMember(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, hasBots := range []bool{true, false} {
		w, admin := newWorldWithCommunity(t)
		if hasBots {
			w.joinBot(admin)
		}
		ben := w.newUser("ben")
		moderator, _ := w.s.defaultRole(protocol.RoleModerator)
		as := func() turn.Turn { return w.turn(admin) }
		join := func() result { return w.add(admin, ben) }
		const joined, left = "JOINED roles:1 nickname: timeout:false", "LEFT roles:0 nickname: timeout:false"
		for _, step := range []struct {
			do   func() result
			want string
		}{
			{join, joined},
			{func() result {
				return w.run(w.s.assignRole(as(), protocol.AssignRole{UserID: ben.UserID, RoleID: moderator.ID}))
			}, "UPDATED roles:2 nickname: timeout:false"},
			{func() result {
				return w.run(w.s.setNickname(as(), protocol.SetNickname{UserID: ben.UserID, Nickname: new("B")}))
			}, "UPDATED roles:2 nickname:B timeout:false"},
			{func() result {
				return w.run(w.s.timeoutMember(as(), protocol.TimeoutMember{UserID: ben.UserID, DurationSeconds: 60}))
			}, "UPDATED roles:2 nickname:B timeout:true"},
			{func() result {
				return w.run(w.s.removeTimeout(as(), protocol.RemoveTimeout{UserID: ben.UserID}))
			}, "UPDATED roles:2 nickname:B timeout:false"},
			{func() result { return w.run(w.s.leaveCommunity(w.turn(ben), protocol.LeaveCommunity{})) }, left},
			{join, joined},
			{func() result { return w.run(w.s.kickMember(as(), protocol.KickMember{UserID: ben.UserID})) }, left},
			{join, joined},
			{func() result { return w.run(w.s.banMember(as(), protocol.BanMember{UserID: ben.UserID})) }, left},
		} {
			var want []string
			if hasBots {
				want = []string{step.want}
			}
			if got := memberChanges(t, w.mustSucceed(step.do())); !slices.Equal(got, want) {
				t.Errorf("with bots %t: got %q, want %q", hasBots, got, want)
			}
		}
	}
}

// A channel that only an instance owner has used has never asked the community, and still has the settings from Postgres.
func TestAllChannelsLearnOfTheFirstBot(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	channel := w.newChannel(admin, "quiet", protocol.ChannelText, public)
	learnsOfBots := func(a turn.Ask) bool {
		m, isChange := a.Msg.(*protocol.AccessChanged)
		return isChange && a.ID == channel.ID.String() && m.Settings.HasBots
	}
	if !slices.ContainsFunc(w.joinBot(admin).asks, learnsOfBots) {
		t.Error("the channel does not learn of the first bot")
	}
	if slices.ContainsFunc(w.joinBot(admin).asks, learnsOfBots) {
		t.Error("the second bot wakes the channel too")
	}
}
