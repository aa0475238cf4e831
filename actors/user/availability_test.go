package user

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// seenByOthers returns the events of a result that others receive, such as "userOnline dnd".
func seenByOthers(t *testing.T, r result) (list []string) {
	t.Helper()
	for _, e := range r.events {
		if e.Name != protocol.EventAvailabilityUpdated.Name {
			list = append(list, strings.TrimSpace(e.Name+" "+string(payload[protocol.UserPresence](t, e).Availability)))
		}
	}
	return list
}

func (w *world) choose(a protocol.Availability) result {
	w.t.Helper()
	return w.run(w.s.setAvailability(w.turn(), protocol.SetAvailability{Availability: a}))
}

func TestAvailability(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.newCommunity("Nest")
	w.activate(w.s.id)
	conn, _ := w.connect("n1")
	heartbeat := func(after protocol.Instant, idle bool) func() result {
		return func() result {
			w.now += after
			return w.run(w.s.heartbeat(w.turn(), &protocol.Heartbeat{Conn: conn, Node: "n1", Idle: idle}))
		}
	}
	choose := func(a protocol.Availability) func() result { return func() result { return w.choose(a) } }
	for _, step := range []struct {
		name string
		play func() result
		want string
	}{
		{"hidden tab", heartbeat(0, true), ""},
		{"away", heartbeat(milliseconds(awayAfter), true), "userOnline idle"},
		{"do not disturb", choose(protocol.AvailabilityDoNotDisturb), "userOnline dnd"},
		{"back", heartbeat(0, false), ""},
		{"idle by choice", choose(protocol.AvailabilityIdle), "userOnline idle"},
		{"invisible", choose(protocol.AvailabilityInvisible), "userOffline"},
		{"invisible again", choose(protocol.AvailabilityInvisible), ""},
		{"online", choose(protocol.AvailabilityOnline), "userOnline"},
	} {
		if got := strings.Join(seenByOthers(t, step.play()), ", "); got != step.want {
			t.Errorf("%s: others get %q, want %q", step.name, got, step.want)
		}
	}
}

// Whatever an invisible user's clients do, other actors and last_seen learn nothing of it.
func TestInvisible(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.newCommunity("Nest")
	w.activate(w.s.id)
	w.connect("n1")
	w.choose(protocol.AvailabilityInvisible)
	lastSeen := *w.s.user.LastSeen
	w.activate(w.s.id)

	conn, connected := w.connect("n2")
	results := []result{connected}
	online := w.run(w.s.replyWhetherOnline(w.turn(), &protocol.AskOnline{})).reply.(*protocol.IsOnline)
	if *online != (protocol.IsOnline{Active: true}) {
		t.Errorf("answer %+v, want offline but active", online)
	}
	w.now += milliseconds(time.Hour)
	results = append(results, w.run(w.s.refreshPresence(w.turn()), nil))
	joined := w.run(w.s.joinCommunity(w.turn(), &protocol.MemberJoined{Community: w.newCommunity("Roost")}))
	joined.events = nil // for the user's own devices
	results = append(results, joined, fireTimer[*gracePeriodTimer](w, w.disconnect(conn)))
	if i := slices.IndexFunc(results, func(r result) bool { return len(r.events)+len(r.asks)+len(r.messages) > 0 }); i >= 0 {
		t.Errorf("step %d reveals the user: %+v", i, results[i])
	}
	if *w.s.user.LastSeen != lastSeen {
		t.Errorf("last seen at %v, want %v", *w.s.user.LastSeen, lastSeen)
	}
}
