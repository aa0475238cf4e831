package community

import (
	"fmt"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func TestHoldAfterReports(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newProtectedWorld(t, protocol.UpdateRaidSettings{})
	mia, recent := w.newMember(admin, "mia"), w.newMember(admin, "recent")
	var old [9]protocol.Caller
	for i := range old {
		old[i] = w.newMember(admin, fmt.Sprint("old", i))
		const age = `UPDATE membership SET joined_at = now() - interval '32 days' WHERE user_id = $1`
		if _, err := w.db.Pool().Exec(t.Context(), age, old[i].UserID); err != nil {
			t.Fatal(err)
		}
	}
	update := func() {
		w.mustSucceed(w.run(w.s.updateReportedHold(w.turn(protocol.Caller{}), &protocol.ReportsAboutChanged{User: mia.UserID})))
	}
	entries := map[byte][]protocol.AnyID{}
	// Subject 0 is the user, and any other is a message.
	report := func(subject byte, reporters ...protocol.Caller) {
		for _, by := range reporters {
			changes, err := w.db.AddComplaint(t.Context(), persistence.NewComplaint{
				ReporterID: &by.UserID, Category: "spam", CreatedAt: w.now,
				Community: w.s.id, Accused: mia.UserID, Message: protocol.MessageID{subject},
			})
			if err != nil {
				t.Fatal(err)
			}
			entries[subject] = append(entries[subject], changes.Opened...)
			update()
		}
	}
	dismiss := func(subject byte) {
		queue := persistence.ReportQueue{Viewer: admin.UserID, Community: w.s.id}
		decision := persistence.Decision{Status: protocol.ReportDismissed, At: w.now}
		if _, err := w.db.CloseReports(t.Context(), w.turn(admin).Lease, queue, entries[subject], decision); err != nil {
			t.Fatal(err)
		}
		update()
	}
	turnOn := func(isOn bool) {
		w.mustSucceed(w.run(w.s.updateRaidSettings(w.turn(admin), protocol.UpdateRaidSettings{HoldReported: &isOn})))
	}
	timeOut := func(member protocol.Caller) {
		const insert = `INSERT INTO community_timeout (id, user_id, community_id, expires_at)
			VALUES ($1, $1, $2, now() + interval '1 week')`
		if _, err := w.db.Pool().Exec(t.Context(), insert, member.UserID, w.s.id); err != nil {
			t.Fatal(err)
		}
		w.activate(w.s.id)
	}
	release := protocol.ReleaseMembers{UserIDs: []protocol.UserID{mia.UserID}}
	for _, step := range []struct {
		name   string
		isHeld bool
		do     func()
	}{
		{"it is off by default", false, func() { report(1, old[:3]...) }},
		{"dismissed reports don't count when their entry reopens", false, func() { dismiss(1); turnOn(true); report(1, old[3]) }},
		{"a member counts once, and a recent one not at all", false, func() { report(2, old[3], recent); report(0, old[3], old[0]) }},
		{"the third member", true, func() { report(2, old[1]) }},
		{"rejoining", true, func() { w.rejoin(admin, mia) }},
		{"a failover", true, func() { w.activate(w.s.id) }},
		{"turning it off", false, func() { turnOn(false) }},
		{"turning it on", true, func() { turnOn(true) }},
		{"closing some entries", true, func() { dismiss(0); dismiss(1) }},
		{"closing the last", false, func() { dismiss(2) }},
		{"members whose reports were dismissed", false, func() { report(3, old[:3]...) }},
		{"a member who is timed out", false, func() { timeOut(old[8]); report(3, old[8], old[4], old[5]) }},
		{"three others", true, func() { report(3, old[6]) }},
		{"the maximum", false, func() { w.now += milliseconds(protocol.ReportedHoldHours * time.Hour) }},
		{"used reports don't count again", false, func() { report(3, old[7]) }},
		{"two more", true, func() { report(4, old[4:6]...) }},
		{"a release", false, func() { w.mustSucceed(w.run(w.s.releaseMembers(w.turn(admin), release))) }},
		{"rejoining after it", false, func() { w.rejoin(admin, mia) }},
		{"staff", false, func() { w.promote(mia, "Moderator"); report(5, old[4:7]...) }},
	} {
		step.do()
		hold := w.s.access(w.now, &protocol.AskAccess{Channel: w.s.channels[0].ID, User: mia.UserID}).Hold
		if (hold.Cause == protocol.HoldReports) != step.isHeld {
			t.Errorf("%s: hold %+v", step.name, hold)
		}
		for _, n := range w.review(admin) {
			if inSQL := protocol.ValueOr(n.HeldUntil, 0); n.User.ID == mia.UserID && inSQL != hold.Until {
				t.Errorf("%s: held until %v in SQL, and until %v in the actor", step.name, inSQL, hold.Until)
			}
		}
	}
}
