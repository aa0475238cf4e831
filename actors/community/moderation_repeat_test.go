package community

import (
	"strconv"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *world) firstPage() persistence.SanctionPage {
	return persistence.SanctionPage{Community: w.s.id, Now: w.now, Limit: 10}
}

func TestSecondBan(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	bouncer := w.newMember(admin, "bouncer")
	w.mustSucceed(w.assign(admin, bouncer, w.createCustomRole("Bouncer", "BAN_USER").ID))
	type ban struct {
		by     protocol.UserID
		days   protocol.Instant // 0: permanent
		reason string
	}
	const day = 86_400_000
	ada, bob := admin.UserID, bouncer.UserID
	for i, c := range []struct {
		name                string
		first, second, want ban // the second comes two days after the first
		err                 *protocol.Error
	}{
		{"repeated", ban{ada, 0, "spam"}, ban{bob, 0, ""}, ban{ada, 0, "spam"}, nil},
		{"same end", ban{ada, 5, "spam"}, ban{bob, 5, "rude"}, ban{ada, 5, "spam"}, nil},
		{"first reason", ban{ada, 0, ""}, ban{bob, 0, "rude"}, ban{bob, 0, "rude"}, nil},
		{"longer", ban{ada, 5, "spam"}, ban{bob, 6, "rude"}, ban{bob, 6, "spam"}, nil},
		{"made permanent", ban{ada, 5, "spam"}, ban{bob, 0, ""}, ban{bob, 0, "spam"}, nil},
		{"shorter", ban{ada, 5, "spam"}, ban{bob, 4, ""}, ban{ada, 5, "spam"}, errBanIsLonger},
		{"made temporary", ban{ada, 0, "spam"}, ban{bob, 4, ""}, ban{ada, 0, "spam"}, errBanIsLonger},
		{"shorter with permission", ban{bob, 0, "spam"}, ban{ada, 4, ""}, ban{ada, 4, "spam"}, nil},
		{"after the end", ban{ada, 1, "spam"}, ban{bob, 4, "rude"}, ban{bob, 4, "rude"}, nil},
	} {
		target, start := w.newMember(admin, "user"+strconv.Itoa(i)).UserID, w.now
		impose := func(b ban) result {
			req := protocol.BanMember{UserID: target, Reason: &b.reason}
			if b.days > 0 {
				req.ExpiresAt = new(start + b.days*day)
			}
			return w.run(w.s.banMember(w.turn(protocol.Caller{UserID: b.by}), req))
		}
		w.mustSucceed(impose(c.first))
		w.now += 2 * day
		if r := impose(c.second); c.err != nil {
			wantError(t, r.err, c.err)
		} else {
			w.mustSucceed(r)
		}
		stored, err := w.db.Ban(t.Context(), w.s.id, target, w.now)
		if err != nil || stored == nil {
			t.Fatalf("%s: no ban: %v", c.name, err)
		}
		if got := (ban{*stored.ModeratorID, (protocol.ValueOr(stored.ExpiresAt, start) - start) / day, *stored.Reason}); got != c.want {
			t.Errorf("%s: ban = %+v, want %+v", c.name, got, c.want)
		}
	}
}

func TestSecondTimeout(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mia := w.newMember(admin, "mia").UserID
	for _, step := range []struct {
		after        protocol.Instant
		reason, want string
	}{{0, "spam", "spam"}, {1000, "", "spam"}, {1000, "rude", "rude"}, {700_000, "", ""}} {
		w.now += step.after
		w.mustSucceed(w.run(w.s.timeoutMember(w.turn(admin), protocol.TimeoutMember{UserID: mia, DurationSeconds: 600, Reason: &step.reason})))
		until := w.s.timeouts[mia]
		w.mustSucceed(w.run(w.s.timeOutByAutoMod(w.turn(protocol.Caller{}), &protocol.AutoModTimeout{User: mia, Seconds: 60})))
		list, err := w.db.Timeouts(t.Context(), w.firstPage())
		if err != nil || len(list) != 1 || *list[0].Reason != step.want || list[0].ExpiresAt != until {
			t.Errorf("%+v: timeouts = %+v, %v", step, list, err)
		}
	}
}

func TestSanctionPages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, _ := newWorldWithCommunity(t)
	w.exec(`WITH made AS (
			INSERT INTO app_user (id, username, password_hash) SELECT gen_random_uuid(), 'raider' || n, 'x' FROM generate_series(1, 1200) AS n RETURNING *)
		INSERT INTO community_ban (id, community_id, user_id, reason)
		SELECT gen_random_uuid(), $1, id, CASE username WHEN 'raider7' THEN '100% Scam' END FROM made`, w.s.id)
	page := w.firstPage()
	page.Limit = protocol.ModerationPageSize
	read := func(want int) []protocol.Ban {
		t.Helper()
		list, err := w.db.Bans(t.Context(), page)
		if err != nil || len(list) != want {
			t.Fatalf("%+v: %d bans, want %d: %v", page, len(list), want, err)
		}
		return list
	}
	for search, want := range map[string]int{"Raider119": 11, "scam": 1, "%": 1, "nobody": 0} {
		page.Search = search
		read(want)
	}
	page.Search = ""
	last := read(1000)[999]
	page.After = last.ID
	read(200)
	w.exec(`DELETE FROM community_ban WHERE id = $1`, last.ID)
	page.AfterTime = last.CreatedAt
	read(200)
}
