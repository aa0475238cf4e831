package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// stateWithMembers returns a community with n members, without a database.
func stateWithMembers(n int) (*State, []protocol.UserID) {
	users := make([]protocol.UserID, n)
	for i := range users {
		users[i] = protocol.NewRandomID[protocol.UserID]()
	}
	s := &State{
		cachingChannels: map[protocol.ChannelID]int64{}, online: map[protocol.UserID]protocol.Instant{},
	}
	s.setRows(persistence.CommunityRows{Community: &protocol.Community{}, Members: []persistence.MemberGroup{{Users: users}}})
	return s, users
}

func TestPresence(t *testing.T) {
	t.Parallel()
	s, users := stateWithMembers(300)
	w := &world{t: t, s: s, now: 1_000_000}
	report := func(u protocol.UserID, online bool) protocol.PresenceAnswer {
		t.Helper()
		r := w.complete(s.recordPresence(w.turn(protocol.Caller{}), &protocol.MemberPresence{User: u, Online: online}))
		return *r.reply.(*protocol.PresenceAnswer)
	}

	p := report(users[0], true)
	if p != (protocol.PresenceAnswer{Online: 1, Changed: true}) {
		t.Errorf("first = %+v", p)
	}
	if p = report(users[0], true); p.Changed {
		t.Errorf("a repeated report = %+v", p)
	}
	for _, u := range users[1:251] {
		p = report(u, true)
	}
	if p.Online != 251 || !p.TooManyOnline {
		t.Errorf("251 are online: %+v", p)
	}
	if p = report(users[250], false); p.Online != 250 || p.TooManyOnline || !p.Changed {
		t.Errorf("one went offline: %+v", p)
	}
	if p = report(users[250], false); p.Changed {
		t.Errorf("offline again: %+v", p)
	}
	if p = report(protocol.NewRandomID[protocol.UserID](), true); p.Changed || p.Online != 250 {
		t.Errorf("an outsider = %+v", p)
	}

	t.Run("no reports", func(t *testing.T) {
		w.now += milliseconds(presenceStaleAfter)
		report(users[0], true)
		r := w.complete(s.checkPresence(w.turn(protocol.Caller{}), &checkPresenceTimer{}))
		if len(r.messages) != 249 || len(r.timers) != 1 {
			t.Errorf("%d users were asked, want 249", len(r.messages))
		}
		w.now += milliseconds(presenceStaleAfter)
		report(users[0], true)
		w.complete(s.checkPresence(w.turn(protocol.Caller{}), &checkPresenceTimer{}))
		if len(s.online) != 1 {
			t.Errorf("%d are online, want 1", len(s.online))
		}
	})
	t.Run("after loading", func(t *testing.T) {
		s.loadedAt = w.now
		if p := report(users[5], false); !p.Changed {
			t.Error("a user who may have been online before the activation went offline without an event")
		}
		s.online[users[6]] = s.loadedAt // as if the last_seen of this user had been recent
		if p := report(users[6], true); !p.Changed {
			t.Error("the first report about a user who was seen before the activation is not new")
		}
		if p := report(users[6], true); p.Changed {
			t.Error("the second report is new")
		}
		r := w.complete(s.answerOnlineMembers(w.turn(protocol.Caller{}), &protocol.AskOnlineMembers{Users: users[5:7]}))
		if got := r.reply.(*protocol.OnlineMembers).Users; !slices.Equal(got, users[6:7]) {
			t.Errorf("online are %v, want %v", got, users[6:7])
		}
	})
}
