package community

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// newProtectedWorld uses the real time, because Postgres decides with its own clock who may start a DM.
func newProtectedWorld(t *testing.T, settings protocol.UpdateRaidSettings) (*world, protocol.Caller) {
	t.Helper()
	w, admin := newWorldWithCommunity(t)
	w.now = protocol.InstantOf(time.Now())
	w.mustSucceed(w.run(w.s.updateRaidSettings(w.turn(admin), settings)))
	return w, admin
}

func (w *world) rejoin(by, member protocol.Caller) result {
	w.t.Helper()
	w.mustSucceed(w.run(w.s.leaveCommunity(w.turn(member), protocol.LeaveCommunity{})))
	return w.mustSucceed(w.add(by, member))
}

func (w *world) review(by protocol.Caller) []protocol.Newcomer {
	w.t.Helper()
	grant := w.complete(w.s.grantNewcomers(w.turn(by), protocol.ReviewNewcomers{Minutes: 10_000})).reply.(*protocol.NewcomersGrant)
	review, err := w.db.ReviewNewcomers(w.t.Context(), w.s.id, grant, 0)
	if err != nil {
		w.t.Fatal(err)
	}
	return review.Newcomers
}

// respond runs the response to a raid, and reports whether the timers have one.
func (w *world) respond(timers []turn.Timer) bool {
	w.t.Helper()
	for _, timer := range timers {
		if m, is := timer.Msg.(*raidResponseTimer); is {
			w.mustSucceed(w.run(w.s.respondToRaid(w.turn(protocol.Caller{}), m)))
			return true
		}
	}
	return false
}

func TestHolds(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newProtectedWorld(t, protocol.UpdateRaidSettings{MinAccountSeconds: new(3600), MinMemberSeconds: new(600)})
	mia := w.newMember(admin, "mia")
	wait := func(d time.Duration) func() { return func() { w.now += milliseconds(d) } }
	hold := func(duration int) func() {
		return func() {
			w.mustSucceed(w.run(w.s.setLockdown(w.turn(admin), protocol.SetLockdown{HoldSeconds: &duration})))
		}
	}
	rejoin := func() { w.rejoin(admin, mia) }
	release := func() {
		w.mustSucceed(w.run(w.s.releaseMembers(w.turn(admin), protocol.ReleaseMembers{UserIDs: []protocol.UserID{mia.UserID}})))
	}
	for _, step := range []struct {
		name, cause string
		do          func()
	}{
		{"a new account", protocol.HoldAccountAge, wait(20 * time.Minute)},
		{"it is old enough", "", wait(time.Hour)},
		{"a hold long after joining", "", hold(7200)},
		{"rejoining", protocol.HoldLockdown, rejoin},
		{"a release", "", release},
		{"rejoining after a release", protocol.HoldLockdown, rejoin},
		{"the hold is ended", protocol.HoldMemberAge, hold(0)},
		{"a hold just after joining", protocol.HoldLockdown, hold(7200)},
		{"an hour later", protocol.HoldLockdown, wait(time.Hour)},
		{"the hold is extended", protocol.HoldLockdown, hold(7200)},
		{"a failover", protocol.HoldLockdown, func() { w.activate(w.s.id) }},
		{"the hold expires", "", wait(2 * time.Hour)},
		{"rejoining after it", protocol.HoldMemberAge, rejoin},
		{"becoming a moderator", "", func() { w.promote(mia, "Moderator") }},
	} {
		step.do()
		a := w.s.access(w.now, &protocol.AskAccess{Channel: w.s.channels[0].ID, User: mia.UserID})
		isFree := step.cause == ""
		if a.Hold.Cause != step.cause || a.Actions.Has(protocol.ActionSpeak) != isFree || !a.Actions.Has(protocol.ActionReadMessage) {
			t.Errorf("%s: hold %+v with %v, want the cause %q", step.name, a.Hold, a.Actions.Names(), step.cause)
		}
		if inSQL := protocol.ValueOr(w.review(admin)[0].HeldUntil, 0); inSQL != a.Hold.Until {
			t.Errorf("%s: held until %v in SQL, and until %v in the actor", step.name, inSQL, a.Hold.Until)
		}
	}
}

func TestHeldMembersStartNoDMs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newProtectedWorld(t, protocol.UpdateRaidSettings{MinMemberSeconds: new(3600)})
	mia := w.newMember(admin, "mia")
	open := func(what string, from, to protocol.Caller, want protocol.Reason) {
		t.Helper()
		_, err := w.db.OpenGroup(t.Context(), persistence.NewGroup{
			ID: protocol.NewID[protocol.GroupID](), Creator: from.UserID, Members: []protocol.UserID{from.UserID, to.UserID}, At: w.now,
		})
		if reasonOf(err) != want {
			t.Errorf("%s: %v, want the refusal %q", what, err, want)
		}
	}
	open("with a member", mia, admin, protocol.ReasonDMWhileHeld)
	open("with an outsider", mia, w.newUser("otto"), "")
	w.mustSucceed(w.run(w.s.leaveCommunity(w.turn(mia), protocol.LeaveCommunity{})))
	open("after leaving", mia, admin, protocol.ReasonDMWhileHeld)
	open("by a moderator", admin, mia, "")
	open("back to the moderator", mia, admin, "")
}

func TestRaidersSendNoFriendRequests(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newProtectedWorld(t, protocol.UpdateRaidSettings{MinMemberSeconds: new(3600)})
	held, released, banned := w.newMember(admin, "held"), w.newMember(admin, "released"), w.newMember(admin, "banned")
	w.mustSucceed(w.run(w.s.releaseMembers(w.turn(admin), protocol.ReleaseMembers{UserIDs: []protocol.UserID{released.UserID, banned.UserID}})))
	w.mustSucceed(w.run(w.s.banRaiders(w.turn(admin), protocol.BanRaiders{UserIDs: []protocol.UserID{banned.UserID}})))
	for _, c := range []struct {
		name     string
		from, to protocol.Caller
		want     protocol.Reason
	}{
		{"on hold", held, admin, protocol.ReasonFriendRequestNotAllowed},
		{"banned", banned, admin, protocol.ReasonFriendRequestNotAllowed},
		{"released", released, admin, ""},
		{"to an outsider", banned, w.newUser("otto"), ""},
		{"by a member", admin, held, ""},
		{"in return", held, admin, ""},
	} {
		_, err := w.db.RequestFriend(t.Context(), protocol.Friendship{
			ID: protocol.NewID[protocol.FriendshipID](), UserAID: c.from.UserID, UserBID: c.to.UserID, CreatedAt: w.now, Status: protocol.FriendPending,
		})
		if reasonOf(err) != c.want {
			t.Errorf("%s: %v, want the refusal %q", c.name, err, c.want)
		}
	}
}

func TestWaveOfJoins(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newProtectedWorld(t, protocol.UpdateRaidSettings{JoinThreshold: new(3), PauseInvites: new(true), HoldNewcomers: new(true)})
	expect := func(what string, r result, isRaid bool) {
		t.Helper()
		if w.respond(w.mustSucceed(r).timers) != isRaid {
			t.Errorf("%s: want a detection: %t", what, isRaid)
		}
	}
	earlier := w.newMember(admin, "earlier")
	w.now += seconds(60)
	first, imported := w.newMember(admin, "first"), w.newUser("imported")
	expect("the second in the window", w.add(admin, w.newUser("second")), false)
	expect("the same user again", w.rejoin(admin, first), false)
	w.exec(`INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, imported.UserID, w.s.id)
	expect("an import", w.reloadMember(imported), false)
	w.activate(w.s.id)
	expect("the third, after a failover", w.add(admin, w.newUser("third")), true)

	if w.s.holdRefusal(w.turn(first)) == nil || cmp.Or(w.s.holdRefusal(w.turn(earlier)), w.s.holdRefusal(w.turn(imported))) != nil {
		t.Error("want only the wave held")
	}
	_, err := w.s.admitMember(w.turn(protocol.Caller{}), &protocol.AdmitMember{User: w.newUser("invited").UserID})
	wantError(t, err, protocol.ErrInvitesPaused)
	for i := range 3 {
		expect("during the cooldown", w.add(admin, w.newUser(fmt.Sprint("late", i))), false)
	}
	w.mustSucceed(w.run(w.s.banRaiders(w.turn(admin), protocol.BanRaiders{UserIDs: []protocol.UserID{first.UserID}})))
	for i := range 3 {
		expect("a wave after the undo", w.add(admin, w.newUser(fmt.Sprint("next", i))), i == 2)
	}
}

func TestWaveOfMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newProtectedWorld(t, protocol.UpdateRaidSettings{MessageThreshold: new(2)})
	regular := w.newMember(admin, "regular")
	w.now += milliseconds(watchPeriod)
	mia, ben := w.newMember(admin, "mia"), w.newMember(admin, "ben")
	const greeting, spam, other = 5, 30, 31 // both the length and the fingerprint
	for _, m := range []struct {
		name        string
		author      protocol.Caller
		text, after int
		isRaid      bool
	}{
		{"a greeting", mia, greeting, 0, false},
		{"the same greeting", ben, greeting, 0, false},
		{"spam", mia, spam, 0, false},
		{"by the same author", mia, spam, 0, false},
		{"by a regular member", regular, spam, 0, false},
		{"another text", ben, other, 0, false},
		{"after the window", ben, spam, 60, false},
		{"within the window", mia, spam, 59, true},
	} {
		w.now += seconds(m.after)
		seen := &protocol.MessageSeen{Author: m.author.UserID, Fingerprint: uint64(m.text), Letters: m.text}
		if w.respond(w.complete(w.s.messageSeen(w.turn(protocol.Caller{}), seen)).timers) != m.isRaid {
			t.Errorf("%s: want a detection: %t", m.name, m.isRaid)
		}
	}
	if w.s.areInvitesPaused(w.now) || w.s.holdRefusal(w.turn(mia)) != nil {
		t.Error("a lockdown has begun, although the settings ask only for an alert")
	}
}

func TestBanRaiders(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newProtectedWorld(t, protocol.UpdateRaidSettings{})
	raider, gone, peer := w.newMember(admin, "raider"), w.newMember(admin, "gone"), w.newMember(admin, "peer")
	w.promote(peer, "Community Admin")
	w.mustSucceed(w.run(w.s.leaveCommunity(w.turn(gone), protocol.LeaveCommunity{})))
	w.exec(`INSERT INTO message (id, channel_id, seq, author_id, search_text) VALUES (gen_random_uuid(), $1, 1, $2, 'secret')`,
		w.newChannel(peer, "staff", protocol.ChannelText, private).ID, raider.UserID)
	if outside, inside := w.review(admin), w.review(peer); outside[0].LastMessage != nil || inside[0].MessageCount != 1 || !inside[1].HasLeft {
		t.Errorf("review from outside a private channel: %+v; from inside: %+v", outside, inside)
	}

	want := []protocol.UserID{raider.UserID, gone.UserID}
	req := protocol.BanRaiders{
		UserIDs: slices.Concat(want, want, []protocol.UserID{peer.UserID, admin.UserID, w.newUser("outsider").UserID}), DeleteMessagesSince: new(w.now),
	}
	for _, attempt := range []string{"the request", "its retry after a failover"} {
		r := w.mustSucceed(w.run(w.s.banRaiders(w.turn(admin), req)))
		if !reflect.DeepEqual(r.reply, &protocol.BannedRaiders{UserIDs: want}) || len(r.asks) > len(w.s.channels) {
			t.Errorf("%s: %v with %d asks, want %v with one for each channel", attempt, r.reply, len(r.asks), want)
		}
		w.activate(w.s.id)
	}
	wantError(t, w.add(admin, gone).err, errBanned)
	page := protocol.ListModerationLog{CommunityID: w.s.id, Action: protocol.LogBan, Limit: 10}
	log, err := w.db.ModerationLog(t.Context(), page, protocol.Caller{Owner: true}, protocol.AuditGrant{})
	if err != nil || log.Total != len(want) {
		t.Errorf("%d entries in the log, want %d; %v", log.Total, len(want), err)
	}
	if cleanups, err := w.db.Cleanups(t.Context(), 10); err != nil || len(cleanups) != 2 || len(cleanups[0].Users) != len(want) {
		t.Errorf("cleanups = %+v, want one for all from each request; %v", cleanups, err)
	}
	for _, c := range []struct{ days, want int }{{protocol.NewcomerDays - 1, 1}, {protocol.NewcomerDays + 1, 0}} {
		if _, err := w.db.SweepNewcomers(t.Context(), w.now+seconds(c.days*86_400)); err != nil || len(w.review(admin)) != c.want {
			t.Errorf("after %d days: want %d newcomers; %v", c.days, c.want, err)
		}
	}
}
