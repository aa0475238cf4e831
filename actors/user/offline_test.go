package user

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// A user who ends the session is offline at once. A connection that broke has its grace period,
// even if another connection is ended during it.
func TestOfflineAtOnce(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, test := range []struct {
		name   string
		end    func(w *world, one, other protocol.ConnID) result
		atOnce bool // the user is offline without a grace period
	}{
		{"the client leaves", func(w *world, one, other protocol.ConnID) result {
			w.leave(other)
			return w.leave(one)
		}, true},
		{"the connection breaks", func(w *world, one, other protocol.ConnID) result {
			w.leave(other)
			return w.disconnect(one)
		}, false},
		{"one breaks, then the other leaves", func(w *world, one, other protocol.ConnID) result {
			w.disconnect(other)
			return w.leave(one)
		}, false},
		{"one broke long ago, then the other leaves", func(w *world, one, other protocol.ConnID) result {
			w.disconnect(other)
			w.now += milliseconds(gracePeriod)
			return w.leave(one)
		}, true},
		{"logout", func(w *world, one, other protocol.ConnID) result {
			w.leave(other)
			return w.endLogin(one, false)
		}, true},
		{"logout while another client is disconnected", func(w *world, one, other protocol.ConnID) result {
			w.park(other)
			return w.endLogin(one, false)
		}, false},
		{"a new login replaces this one", func(w *world, one, other protocol.ConnID) result {
			w.leave(other)
			return w.endLogin(one, true)
		}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorld(t)
			one, _ := w.connect("n1")
			other, _ := w.connect("n2")
			r := test.end(w, one, other)
			if offline := len(r.events) == 1 && r.events[0].Name == "userOffline"; offline != test.atOnce || w.s.online == test.atOnce {
				t.Errorf("online %v, events %+v", w.s.online, r.events)
			}
			if !test.atOnce {
				if r = fireTimer[*gracePeriodTimer](w, r); len(r.events) != 1 || w.s.online {
					t.Errorf("after the grace period: online %v, events %+v", w.s.online, r.events)
				}
			}
		})
	}
}

// A client that left after it had connected again is not expected back.
func TestLeaveAfterReconnect(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	first, _ := w.connect("n1")
	session := w.s.findSocket(first).Session
	w.disconnect(first)
	back := &protocol.Connect{Conn: protocol.NewID[protocol.ConnID](), Node: "n1", Session: session}
	if r := w.run(w.s.connect(w.turn(), back)); r.err != nil {
		t.Fatal(r.err)
	}
	if r := w.leave(back.Conn); len(r.events) != 1 || w.s.online {
		t.Errorf("online %v, events %+v", w.s.online, r.events)
	}
}

// After a failover the user may have other sockets that have not registered yet. So he is not offline at once.
func TestLeaveAfterFailover(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	w.connect("n1")
	w.activate(w.s.user.ID)
	one, _ := w.connect("n1")
	if r := w.leave(one); len(r.events) != 0 || !w.s.online {
		t.Errorf("online %v, events %+v", w.s.online, r.events)
	}
}

// leave closes a connection as a client does that will not come back.
func (w *world) leave(c protocol.ConnID) result {
	w.t.Helper()
	return w.run(w.s.disconnect(w.turn(), &protocol.Disconnect{Conn: c, ClosedByClient: true}))
}

// endLogin ends the login of a connection.
func (w *world) endLogin(c protocol.ConnID, renewed bool) result {
	w.t.Helper()
	return w.run(w.s.endSessions(w.turn(), &protocol.EndSessions{Logins: onlyLogins(w.s.findSocket(c).Session), HasNewLogin: renewed}))
}

// park disconnects the client of a socket, but the client may resume the session.
func (w *world) park(c protocol.ConnID) {
	w.t.Helper()
	sock := w.s.findSocket(c)
	w.run(w.s.heartbeat(w.turn(), &protocol.Heartbeat{Conn: c, Node: sock.Node, Session: sock.Session, Parked: true}))
}
