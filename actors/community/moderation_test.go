package community

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// runLogged runs a request with its entry in the audit log, as package turn does.
func runLogged[Req any](w *world, op *protocol.Operation, handler func(turn.Turn, Req) (turn.Outcome, error),
	by protocol.Caller, req Req) result {
	w.t.Helper()
	t := w.turn(by)
	t.Audit = op.AuditRecord(&protocol.Command[Req]{Caller: by, Req: req}, t.Self)
	out, err := handler(t, req)
	return w.run(turn.Audit{Record: t.Audit}.AddTo(out), err)
}

func (w *world) ban(by, target protocol.Caller, until *protocol.Instant) result {
	w.t.Helper()
	reason := "noise"
	return runLogged(w, &protocol.ModerationBan.Operation, w.s.banMember, by,
		protocol.BanMember{CommunityID: w.s.id, UserID: target.UserID, Reason: &reason, ExpiresAt: until})
}

func (w *world) unban(by, target protocol.Caller) result {
	w.t.Helper()
	return runLogged(w, &protocol.ModerationUnban.Operation, w.s.unbanMember, by,
		protocol.UnbanMember{CommunityID: w.s.id, UserID: target.UserID})
}

func (w *world) kick(by, target protocol.Caller) result {
	w.t.Helper()
	return runLogged(w, &protocol.ModerationKick.Operation, w.s.kickMember, by,
		protocol.KickMember{CommunityID: w.s.id, UserID: target.UserID})
}

func (w *world) timeout(by, target protocol.Caller, seconds int) result {
	w.t.Helper()
	return runLogged(w, &protocol.ModerationTimeout.Operation, w.s.timeoutMember, by,
		protocol.TimeoutMember{CommunityID: w.s.id, UserID: target.UserID, DurationSeconds: seconds})
}

func (w *world) endTimeout(by, target protocol.Caller) result {
	w.t.Helper()
	return runLogged(w, &protocol.ModerationRemoveTimeout.Operation, w.s.removeTimeout, by,
		protocol.RemoveTimeout{CommunityID: w.s.id, UserID: target.UserID})
}

// lastEntry returns the newest entry of the moderation log.
func (w *world) lastEntry() protocol.ModerationEntry {
	w.t.Helper()
	page := protocol.ListModerationLog{CommunityID: w.s.id, Limit: 1}
	log, err := w.db.ModerationLog(w.t.Context(), page, protocol.Caller{Owner: true}, protocol.AuditGrant{})
	if err != nil || len(log.Logs) != 1 {
		w.t.Fatalf("log = %+v, %v", log, err)
	}
	return log.Logs[0]
}

// wantModerated checks that a moderator got a successful reply with the text.
func (w *world) wantModerated(r result, text string) {
	w.t.Helper()
	if r.err != nil {
		w.t.Fatal(r.err)
	}
	if m, ok := r.reply.(*protocol.Moderated); !ok || !m.Success || m.Message != text {
		w.t.Errorf("reply = %+v, want %s", r.reply, text)
	}
}

// TestModerationRank tries to ban, kick and time out users whom the caller does not outrank. Nobody outranks
// instance owners, whether they are members or not.
func TestModerationRank(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mod, second, mia := w.newMember(admin, "mod"), w.newMember(admin, "second"), w.newMember(admin, "mia")
	w.promote(mod, "Moderator")
	w.promote(second, "Community Admin")
	olga := w.newMember(admin, "olga")
	w.setInstanceOwner(olga, true)
	lease := w.newInstanceOwner("otto")
	w.setInstanceOwner(lease, true)
	outsideOwner := w.newUser("away")
	w.setInstanceOwner(outsideOwner, true)
	eve := w.newUser("eve")
	custom := w.createCustomRole("Boss", "READ_MEMBER")
	w.assign(lease, mia, custom.ID)
	w.exec(`UPDATE role SET name = 'Owner' WHERE id = $1`, custom.ID) // an imported database may contain this name
	w.reload()

	actions := []struct {
		name    string
		errRank *protocol.Error
		do      func(by, target protocol.Caller) result
	}{
		{"ban", errBanRank, func(by, target protocol.Caller) result { return w.ban(by, target, nil) }},
		{"kick", errKickRank, w.kick},
		{"timeout", errTimeoutRank, func(by, target protocol.Caller) result { return w.timeout(by, target, 60) }},
	}
	for _, a := range actions {
		for _, c := range []struct {
			name       string
			by, target protocol.Caller
			want       *protocol.Error
		}{
			{"oneself", admin, admin, a.errRank},
			{"an equal", admin, second, a.errRank},
			{"a higher one", mod, admin, a.errRank},
			{"a moderator by a member with an old role named Owner", mia, mod, a.errRank},
			{"an owner of the instance", admin, olga, a.errRank},
			{"an instance owner by another", lease, olga, a.errRank},
			{"an instance owner without membership", admin, outsideOwner, a.errRank},
			{"an instance owner on themselves", lease, lease, a.errRank},
			{"an outsider", admin, eve, errNotMember},
			{"an outsider by an owner", lease, eve, errNotMember},
		} {
			if a.name == "ban" && c.want == errNotMember { // see TestBan
				continue
			}
			t.Run(a.name+" "+c.name, func(t *testing.T) { wantError(t, a.do(c.by, c.target).err, c.want) })
		}
	}
	for i, a := range actions {
		target := w.newMember(admin, "victim"+string(rune('0'+i)))
		if r := a.do(mod, target); r.err != nil {
			t.Errorf("%s of a member by a moderator: %v", a.name, r.err)
		}
	}
	w.wantModerated(w.kick(lease, second), "User kicked successfully")
}

func TestBan(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	w.askAccess(w.s.channels[0].ID, mia)
	group := w.newAliasWith("birds", mia)

	r := w.ban(admin, mia, nil)
	w.wantModerated(r, "User banned successfully")
	if !slices.Equal(slices.Compact(r.trace), []string{"userBanned", "RemoveSockets", "AccessChanged", "MemberLeft"}) {
		t.Errorf("order = %v", r.trace)
	}
	if left := r.asks[1].Msg.(*protocol.MemberLeft); !slices.Equal(left.Aliases, []protocol.AliasGroupID{group}) {
		t.Errorf("left = %+v", left)
	}
	if got := string(r.events[0].Payload); strings.Contains(got, "expiresAt") || !strings.Contains(got, `"reason":"noise"`) {
		t.Errorf("payload = %s", got)
	}
	if e := w.lastEntry(); e.Action != protocol.LogBan || *e.Reason != "noise" || string(e.Metadata) != "{}" ||
		*e.TargetUserID != mia.UserID || *e.ModeratorID != admin.UserID || e.TargetUser.Username != "mia" || e.Moderator.Username != "ada" || e.TargetMessageID != nil {
		t.Errorf("entry = %+v", e)
	}
	wantError(t, w.add(admin, mia).err, errBanned)
	w.mustSucceed(w.ban(admin, mia, nil)) // she is no member any more
	wantError(t, w.ban(admin, protocol.Caller{UserID: protocol.UserID{7}}, nil).err, errNoUser)
	past := w.now
	wantError(t, w.ban(admin, mia, &past).err, &protocol.Error{Code: protocol.CodeInvalid, Message: "expiresAt must be in the future"})

	w.wantModerated(w.unban(admin, mia), "User unbanned successfully")
	if e := w.lastEntry(); e.Action != protocol.LogUnban || e.Reason != nil || string(e.Metadata) != "null" {
		t.Errorf("entry = %+v", e)
	}
	wantError(t, w.unban(admin, mia).err, errNotBanned)
	wantError(t, w.unban(admin, admin).err, errNotBanned)

	t.Run("with an end", func(t *testing.T) {
		w.mustSucceed(w.add(admin, mia))
		until := w.now + 50_000
		r := w.ban(admin, mia, &until)
		w.wantModerated(r, "User banned successfully")
		if p := payload[protocol.UserBanned](t, r.events[0]); p.ExpiresAt == nil || *p.ExpiresAt != until {
			t.Errorf("payload = %+v", p)
		}
		if e := w.lastEntry(); !strings.Contains(string(e.Metadata), `"expiresAt"`) {
			t.Errorf("metadata = %s", e.Metadata)
		}
		list, err := w.db.Bans(t.Context(), w.firstPage())
		if err != nil || len(list) != 1 || list[0].UserID != mia.UserID || !list[0].Active || *list[0].ExpiresAt != until ||
			list[0].User.Username != "mia" || list[0].Moderator.Username != "ada" || *list[0].Reason != "noise" {
			t.Errorf("bans = %+v, %v", list, err)
		}
		wantError(t, w.add(admin, mia).err, errBanned)
		w.now = until
		if r := w.add(admin, mia); r.err != nil {
			t.Errorf("after the end: %v", r.err)
		}
		list, err = w.db.Bans(t.Context(), w.firstPage())
		if err != nil || len(list) != 0 {
			t.Errorf("bans = %+v, %v", list, err)
		}
	})
}

func TestKick(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	r := w.kick(admin, mia)
	w.wantModerated(r, "User kicked successfully")
	if !slices.Equal(slices.Compact(r.trace), []string{"userKicked", "RemoveSockets", "MemberLeft"}) {
		t.Errorf("order = %v", r.trace)
	}
	if e := w.lastEntry(); e.Action != protocol.LogKick || string(e.Metadata) != "null" {
		t.Errorf("entry = %+v", e)
	}
	if r := w.add(admin, mia); r.err != nil {
		t.Errorf("back again: %v", r.err)
	}
	t.Run("a channel does not acknowledge", func(t *testing.T) {
		w.askAccess(w.s.channels[0].ID, mia)
		w.answer = func(a turn.Ask) turn.Answer {
			if a.Kind == protocol.KindChannel {
				return turn.Answer{Err: protocol.ErrDeadline}
			}
			return turn.Answer{Reply: &protocol.Done{}}
		}
		wantError(t, w.kick(admin, mia).err, errUnacknowledged)
	})
}

func TestTimeout(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	general := w.s.channels[0].ID
	w.askAccess(general, mia)
	status := func() protocol.TimeoutStatus {
		r := w.run(w.s.timeoutStatus(w.turn(admin), protocol.GetTimeout{CommunityID: w.s.id, UserID: mia.UserID}))
		return *r.reply.(*protocol.TimeoutStatus)
	}
	if s := status(); s.IsTimedOut || s.ExpiresAt != nil {
		t.Errorf("status = %+v", s)
	}
	r := w.timeout(admin, mia, 60)
	w.wantModerated(r, "User timed out successfully")
	if !slices.Equal(slices.Compact(r.trace), []string{"userTimedOut", "RemoveSockets", "AccessChanged"}) {
		t.Errorf("order = %v", r.trace)
	}
	p := payload[protocol.UserTimedOut](t, r.events[0])
	if p.DurationSeconds != 60 || p.UserID != mia.UserID || p.ExpiresAt <= w.now {
		t.Errorf("payload = %+v", p)
	}
	if s := status(); !s.IsTimedOut || *s.ExpiresAt != p.ExpiresAt {
		t.Errorf("status = %+v", s)
	}
	if a := w.askAccess(general, mia); a.TimeoutUntil != p.ExpiresAt {
		t.Errorf("the channel got %v", a.TimeoutUntil)
	}
	if e := w.lastEntry(); e.Action != protocol.LogTimeout || !strings.Contains(string(e.Metadata), `"durationSeconds": 60`) {
		t.Errorf("entry = %+v %s", e, e.Metadata)
	}
	w.wantModerated(w.timeout(admin, mia, 120), "User timed out successfully")
	list, err := w.db.Timeouts(t.Context(), w.firstPage())
	if err != nil || len(list) != 1 || list[0].ExpiresAt != *status().ExpiresAt || list[0].User.Username != "mia" {
		t.Errorf("timeouts = %+v, %v", list, err)
	}
	wantError(t, w.endTimeout(mia, mia).err, errOwnTimeout) // she may not even if she were a moderator
	r = w.endTimeout(admin, mia)
	w.wantModerated(r, "Timeout removed successfully")
	if status().IsTimedOut {
		t.Error("still timed out")
	}
	wantError(t, w.endTimeout(admin, mia).err, errNotTimedOut)

	t.Run("expired", func(t *testing.T) {
		w.timeout(admin, mia, 60)
		w.now += 61_000
		if s := status(); s.IsTimedOut {
			t.Errorf("status = %+v", s)
		}
		w.wantModerated(w.run(w.s.removeTimeout(w.turn(admin), protocol.RemoveTimeout{UserID: mia.UserID})), "Timeout removed successfully")
		w.timeout(admin, mia, 60)
		w.now += 61_000
		if list, err := w.db.Timeouts(t.Context(), w.firstPage()); err != nil || len(list) != 0 {
			t.Errorf("timeouts = %+v, %v", list, err)
		}
		w.wantModerated(w.endTimeout(admin, mia), "Timeout removed successfully")
	})
	t.Run("a channel does not acknowledge", func(t *testing.T) {
		w.askAccess(general, mia)
		w.answer = func(turn.Ask) turn.Answer { return turn.Answer{Err: protocol.ErrDeadline} }
		wantError(t, w.timeout(admin, mia, 60).err, errUnacknowledged)
	})
}

func TestModerationLog(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia")
	long := strings.Repeat("ä", protocol.MaxReason+10)
	for range 3 {
		runLogged(w, &protocol.ModerationTimeout.Operation, w.s.timeoutMember, admin,
			protocol.TimeoutMember{UserID: mia.UserID, DurationSeconds: 60, Reason: &long})
	}
	w.kick(admin, mia)
	for _, c := range []struct {
		action        string
		limit, offset int
		rows, total   int
	}{{"", 50, 0, 4, 4}, {"", 2, 1, 2, 4}, {"", 50, 4, 0, 4}, {protocol.LogTimeout, 2, 0, 2, 3}, {protocol.LogBan, 50, 0, 0, 0}} {
		page := protocol.ListModerationLog{CommunityID: w.s.id, Action: c.action, Limit: c.limit, Offset: c.offset}
		log, err := w.db.ModerationLog(t.Context(), page, protocol.Caller{Owner: true}, protocol.AuditGrant{})
		if err != nil || len(log.Logs) != c.rows || log.Total != c.total {
			t.Errorf("%+v: %d of %d, %v", c, len(log.Logs), log.Total, err)
		}
	}
	page := protocol.ListModerationLog{CommunityID: w.s.id, Limit: 50}
	log, err := w.db.ModerationLog(t.Context(), page, protocol.Caller{Owner: true}, protocol.AuditGrant{})
	if err != nil || log.Logs[0].Action != protocol.LogKick || len([]rune(*log.Logs[1].Reason)) != protocol.MaxReason {
		t.Errorf("log = %+v, %v", log, err)
	}
	w.exec(`DELETE FROM app_user WHERE id = $1`, mia.UserID)
	if e := w.lastEntry(); e.TargetUserID != nil || e.TargetUser != nil || e.Moderator == nil {
		t.Errorf("entry about a deleted user = %+v", e)
	}
}

// The error of a refused request comes from Task. Otherwise package turn would take the refusal for a stored change that
// channels have not acknowledged, and call redeliver.
func TestRefusalStoresNothing(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	out, err := w.s.kickMember(w.turn(admin), protocol.KickMember{UserID: w.newUser("otto").UserID})
	if err != nil {
		t.Fatal(err)
	}
	_, err = out.Task(t.Context())
	wantError(t, err, errNotMember)
}
