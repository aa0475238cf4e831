package user

import (
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func TestPresence(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	small, crowded, known := w.newCommunity("Small"), w.newCommunity("Crowded"), w.newCommunity("Known")
	w.activate(w.s.user.ID)
	answers := map[protocol.CommunityID]protocol.PresenceAnswer{
		small: {Online: 2, Changed: true}, crowded: {Online: 900, TooManyOnline: true, Changed: true}, known: {Online: 2},
	}
	w.answerCommunity = func(id protocol.CommunityID) turn.Answer {
		p := answers[id]
		return turn.Answer{Reply: &p}
	}

	first, r := w.connect("n1")
	if len(r.asks) != 3 || len(r.events) != 1 {
		t.Fatalf("first socket: %+v", r)
	}
	e := r.events[0]
	want := []protocol.Topic{protocol.UserTopic(w.s.user.ID), protocol.CommunityTopic(small)}
	if e.Name != "userOnline" || !slices.Equal(e.Topics, want) {
		t.Errorf("event = %+v", e)
	}
	if p := payload[protocol.UserPresence](t, e); p.UserID != w.s.user.ID || p.Username != "ada" || *p.DisplayName != "ada" || p.AvatarID != nil {
		t.Errorf("payload = %+v", p)
	}

	second, r := w.connect("n2")
	if len(r.asks)+len(r.events) != 0 {
		t.Errorf("second socket: %+v", r)
	}
	if r = w.disconnect(first); len(r.timers) != 0 {
		t.Errorf("one socket is left: %+v", r)
	}

	t.Run("connected within the grace period", func(t *testing.T) {
		lost := w.disconnect(second)
		if !w.s.online || !w.s.mustStayInMemory() {
			t.Error("offline at once")
		}
		second, r = w.connect("n2")
		if len(r.events) != 0 {
			t.Errorf("events = %+v", r.events)
		}
		if r := fireTimer[*gracePeriodTimer](w, lost); len(r.events) != 0 || !w.s.online {
			t.Errorf("went offline while connected: %+v", r)
		}
	})
	t.Run("connection lost", func(t *testing.T) {
		lost := w.disconnect(second)
		// Events of parked sessions do not prolong the grace period.
		w.disconnect(second)
		w.run(w.s.heartbeat(w.turn(), &protocol.Heartbeat{Conn: first, Node: "n1", Parked: true}))
		w.run(w.s.sweepSockets(w.turn(), &sweepTimer{}))
		w.disconnect(first)
		r := fireTimer[*gracePeriodTimer](w, lost)
		if len(r.events) != 1 || r.events[0].Name != "userOffline" || !slices.Equal(r.events[0].Topics, want) {
			t.Errorf("events = %+v", r.events)
		}
		if w.s.user.LastSeen == nil || *w.s.user.LastSeen < w.now-10 || w.s.mustStayInMemory() {
			t.Errorf("last seen = %v, now %v", w.s.user.LastSeen, w.now)
		}
	})
}

// After a failover a user who was recently seen counts as online until the sockets have registered.
func TestOnlineAfterFailover(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	isOnline := func() bool {
		t.Helper()
		return w.run(w.s.replyWhetherOnline(w.turn(), &protocol.AskOnline{})).reply.(*protocol.IsOnline).Online
	}
	if isOnline() {
		t.Error("online without ever having connected")
	}
	w.connect("n1")
	w.now += milliseconds(9 * time.Minute) // last_seen is still that of the connect
	w.activate(w.s.user.ID)
	if !isOnline() {
		t.Error("offline after the failover")
	}
	conn, _ := w.connect("n1")
	fireTimer[*gracePeriodTimer](w, w.disconnect(conn))
	if isOnline() {
		t.Error("online after the grace period")
	}
	w.activate(w.s.user.ID)
	w.now += milliseconds(deadAfter)
	if isOnline() {
		t.Error("online although no socket registered")
	}
}

func TestOnePublicationAtATime(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.newCommunity("Nest")
	w.activate(w.s.user.ID)
	w.s.online = true
	out, err := w.s.publishPresence(w.turn(), &presenceTimer{})
	if err != nil || len(out.Asks) != 1 {
		t.Fatalf("outcome = %+v, %v", out, err)
	}
	w.s.online = false
	if r := w.run(w.s.publishPresence(w.turn(), &presenceTimer{})); len(r.asks) != 0 {
		t.Error("two publications run at the same time")
	}
	r := w.run(out.OnAnswers(w.turn(), []turn.Answer{{Reply: &protocol.PresenceAnswer{Changed: true}}}))
	if len(r.events) != 2 || r.events[0].Name != "userOnline" || r.events[1].Name != "userOffline" || w.s.published != appearsOffline {
		t.Errorf("events = %+v", r.events)
	}
}

func TestPresenceRepeats(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	nest := w.newCommunity("Nest")
	w.activate(w.s.user.ID)
	conn, r := w.connect("n1")
	reports := 0
	for range 12 { // 6 minutes, in steps of 30 s
		w.run(w.s.heartbeat(w.turn(), &protocol.Heartbeat{Conn: conn, Node: "n1"}))
		r = fireTimer[*sweepTimer](w, r)
		reports += len(r.messages)
		if len(r.events) != 0 {
			t.Errorf("a repeated report caused an event: %+v", r.events)
		}
	}
	if reports != 3 {
		t.Errorf("communities got %d reports, want 3", reports)
	}

	t.Run("community asks", func(t *testing.T) {
		r := w.run(w.s.repeatPresenceReport(w.turn(), &protocol.RepeatMemberPresence{Community: nest}))
		if len(r.messages) != 1 || !r.messages[0].Msg.(*protocol.MemberPresence).Online {
			t.Errorf("online: %+v", r)
		}
		w.activate(w.s.user.ID) // the activation with the socket failed
		r = w.run(w.s.repeatPresenceReport(w.turn(), &protocol.RepeatMemberPresence{Community: nest}))
		if len(r.events) != 1 || r.events[0].Name != "userOffline" {
			t.Errorf("offline: %+v", r)
		}
	})
}

// Friends and groups get the event even if the user's communities do not answer.
func TestPresenceWithFailedCommunity(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.newCommunity("Nest")
	w.activate(w.s.user.ID)
	w.answerCommunity = func(protocol.CommunityID) turn.Answer { return turn.Answer{Err: protocol.ErrUnavailable} }
	if _, r := w.connect("n1"); len(r.events) != 1 || r.events[0].Name != "userOnline" {
		t.Errorf("events = %+v", r.events)
	}
}

func TestPresenceWithoutCommunities(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if _, r := w.connect("n1"); len(r.events) != 1 || len(r.events[0].Topics) != 1 {
		t.Errorf("the user's own sockets get no event: %+v", r.events)
	}
}

// If the last socket disconnects right after a failover, the user is offline when the activation is
// settled and no other socket has registered.
func TestOfflineAfterFailover(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.newCommunity("Nest")
	heartbeat := &protocol.Heartbeat{Conn: protocol.ConnID{1}, Node: "n1"}
	parked := &protocol.Heartbeat{Conn: protocol.ConnID{2}, Node: "n1", Parked: true}
	for _, tt := range []struct {
		name   string
		do     func()
		events int
	}{
		{"no disconnect", func() {}, 0},
		{"the last disconnects", func() { w.disconnect(protocol.ConnID{1}) }, 1},
		{"the last is parked", func() { w.run(w.s.heartbeat(w.turn(), parked)) }, 1},
		{"another is connected", func() { w.disconnect(protocol.ConnID{3}); w.run(w.s.heartbeat(w.turn(), heartbeat)) }, 0},
	} {
		w.activate(w.s.user.ID)
		tt.do()
		r := w.run(w.s.settle(w.turn(), &settleTimer{}))
		if r := w.run(w.s.settle(w.turn(), &settleTimer{})); len(r.events) != 0 {
			t.Errorf("%s: the second of two timers publishes again: %+v", tt.name, r.events)
		}
		if len(r.events) != tt.events || tt.events > 0 && r.events[0].Name != "userOffline" {
			t.Errorf("%s: %+v", tt.name, r.events)
		}
	}
}

func TestLastSeenWrites(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	conn, r := w.connect("n1")
	if w.s.user.LastSeen == nil {
		t.Fatal("last_seen was not written at the connect")
	}
	writes := 0
	for range 22 { // 11 minutes, in steps of 30 s
		w.run(w.s.heartbeat(w.turn(), &protocol.Heartbeat{Conn: conn, Node: "n1"}))
		last := *w.s.user.LastSeen
		if r = fireTimer[*sweepTimer](w, r); *w.s.user.LastSeen != last {
			writes++
		}
	}
	if writes != 1 {
		t.Errorf("%d writes, want 1", writes)
	}
}

// When a server stops, its users must not count as online after it. Those of an actor that moves must.
func TestLastSeenAtStop(t *testing.T) {
	t.Parallel()
	for _, staysConnected := range []bool{true, false} {
		w := newWorld(t)
		if conn, _ := w.connect("n1"); !staysConnected {
			w.disconnect(conn)
		}
		w.s.recordSeenBeforeStop(w.turn())
		w.verify()
		w.activate(w.s.user.ID)
		if got := w.s.mayHaveUnknownSockets(w.turn()); got != staysConnected {
			t.Errorf("stays connected: %v, but may be online: %v", staysConnected, got)
		}
	}
}

// A user who went offline with a crashed node must not count as online again when actors load later.
func TestOfflineAfterCrashIsStored(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	nest := w.newCommunity("Nest")
	w.activate(w.s.user.ID)
	w.connect("n1")
	seen := *w.s.user.LastSeen
	w.db.FlushSeen()
	w.now += milliseconds(5 * time.Minute)
	w.activate(w.s.user.ID)
	w.run(w.s.repeatPresenceReport(w.turn(), &protocol.RepeatMemberPresence{Community: nest}))
	w.db.FlushSeen()
	if online, err := w.db.RecentlyOnlineMembers(t.Context(), nest, w.now); err != nil || len(online) != 0 || *w.s.user.LastSeen != seen {
		t.Errorf("online: %v, %v; last seen %v, want %v", online, err, *w.s.user.LastSeen, seen)
	}
}

func TestOfflineAfterDeathOfNode(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name                 string
		hasActorDied, isBack bool
	}{{"only the socket died", false, false}, {"the actor died too", true, false}, {"the client is back", true, true}} {
		w := newWorld(t)
		w.newCommunity("Nest")
		w.activate(w.s.user.ID)
		w.connect("n3")
		w.lostNodes["n3"] = true
		if row.hasActorDied {
			w.activate(w.s.user.ID)
		}
		if row.isBack {
			w.connect("n1")
		}
		r := w.run(w.s.checkPresence(w.turn(), &protocol.NodeLost{}))
		wentOffline := len(r.events) == 1 && r.events[0].Name == protocol.EventUserOffline.Name
		online, err := w.db.OnlineUsers(t.Context(), w.now)
		if err != nil || wentOffline == row.isBack || (len(online) == 1) != row.isBack {
			t.Errorf("%s: events %v, stored as online %v, %v", row.name, r.events, online, err)
		}
	}
}
