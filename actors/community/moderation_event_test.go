package community

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func TestWhoLearnsOfSanctions(t *testing.T) {
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.exec(persistence.EnsureSettings, protocol.NewID[protocol.AnyID]())
	auditor := w.createCustomRole("Auditor", "VIEW_MODERATION_LOGS")
	users := map[string]protocol.Caller{"admin": admin, "outside owner": w.newInstanceOwner("olga")}
	for _, name := range []string{"target", "member", "reader", "silenced"} {
		users[name] = w.newMember(admin, name)
	}
	target := users["target"]
	w.mustSucceed(w.assign(admin, users["reader"], auditor.ID))
	w.mustSucceed(w.assign(admin, users["silenced"], auditor.ID))
	w.mustSucceed(w.timeout(admin, users["silenced"], 600))
	for _, u := range users {
		w.connect(u)
	}
	expect := func(r result, event string, want map[string]string) {
		t.Helper()
		w.mustSucceed(r)
		for name, u := range users {
			var got []string
			for _, e := range r.received[u.UserID] {
				if e.Name != event {
					continue
				}
				p := payload[protocol.UserKicked](t, e)
				got = append(got, "event")
				if p.Reason != nil {
					got = append(got, "reason")
				}
				if !p.ModeratorID.IsZero() {
					got = append(got, "moderator")
				}
			}
			if strings.Join(got, " ") != want[name] {
				t.Errorf("%s: the %s got %q, want %q", event, name, got, want[name])
			}
		}
	}
	const bare, withReason, withModerator, both = "event", "event reason", "event moderator", "event reason moderator"
	receivers := func(readers, target string) map[string]string {
		return map[string]string{"admin": readers, "reader": readers, "target": target, "member": bare, "silenced": bare}
	}
	reason, id := new("noise"), target.UserID
	timeOut := func() result {
		return w.run(w.s.timeoutMember(w.turn(admin), protocol.TimeoutMember{UserID: id, DurationSeconds: 60, Reason: reason}))
	}
	endTimeout := func() result {
		return w.run(w.s.removeTimeout(w.turn(admin), protocol.RemoveTimeout{UserID: id, Reason: reason}))
	}

	expect(timeOut(), "userTimedOut", receivers(both, withReason))
	expect(endTimeout(), "timeoutRemoved", receivers(both, withReason))
	byAutoMod := w.run(w.s.timeOutByAutoMod(w.turn(protocol.Caller{}), &protocol.AutoModTimeout{User: id, Seconds: 60, RuleName: "Spam"}))
	expect(byAutoMod, "userTimedOut", receivers(withReason, withReason))
	expect(w.run(w.s.kickMember(w.turn(admin), protocol.KickMember{UserID: id, Reason: reason})), "userKicked", receivers(both, withReason))
	expect(endTimeout(), "timeoutRemoved", receivers(both, ""))
	expect(w.ban(admin, target, nil), "userBanned", receivers(both, ""))
	expect(w.unban(admin, target), "userUnbanned", receivers(withModerator, ""))
	w.mustSucceed(w.add(admin, target))
	expect(w.remove(admin, target), "userKicked", receivers(withModerator, bare))
	w.mustSucceed(w.add(admin, target))
	raid := protocol.KickRaiders{UserIDs: []protocol.UserID{id}, Reason: reason}
	expect(w.run(w.s.kickRaiders(w.turn(admin), raid)), "userKicked", receivers(both, withReason))

	// The trash can end a ban too.
	w.mustSucceed(w.add(admin, target))
	w.mustSucceed(w.ban(admin, target, nil))
	trash := &crewWorld{world: w}
	expect(trash.restore(admin, trash.newestItem()), "userUnbanned", receivers(withModerator, ""))

	// A sanction ends the target's right to read the log.
	w.mustSucceed(w.add(admin, target))
	w.mustSucceed(w.assign(admin, target, auditor.ID))
	expect(timeOut(), "userTimedOut", receivers(both, withReason))
	expect(endTimeout(), "timeoutRemoved", receivers(both, both))

	// So does the lack of a required second factor.
	w.exec(`UPDATE instance_settings SET two_factor_required = true`)
	w.exec(`INSERT INTO two_factor (user_id, backup_codes) VALUES ($1, '{}')`, admin.UserID)
	want := receivers(both, withReason)
	want["reader"] = bare
	expect(w.ban(admin, target, nil), "userBanned", want)
}
