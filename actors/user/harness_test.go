package user

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// world runs the handlers of a user's actor with a real database, in place of package turn.
type world struct {
	t         *testing.T
	db        *persistence.DB
	s         *State
	now       protocol.Instant
	lostNodes map[string]bool // nodes that have left the cluster
	// answerCommunity answers a report about the user's presence; nil: the report is new to all communities.
	answerCommunity func(protocol.CommunityID) turn.Answer
}

// result has the contents of all outcomes of a request, and of the timers without a delay that it started.
type result struct {
	reply        any
	err          error
	events       []protocol.Event
	moveSockets  []protocol.MoveSockets
	closeSockets []protocol.CloseSockets
	asks         []turn.Ask
	messages     []turn.Message
	timers       []turn.Timer // with a delay
	readers      [][16]byte
}

// newWorld returns a world with the actor of the user ada, who has no sockets and no communities.
func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{
		t: t, db: pgtest.New(t), lostNodes: map[string]bool{},
		now: protocol.InstantOf(time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC)),
	}
	w.activate(w.newUser("ada"))
	return w
}

// activate loads the state of a user, as a new activation does.
func (w *world) activate(id protocol.UserID) {
	w.t.Helper()
	var err error
	if w.s, err = load(w.t.Context(), w.db, id, w.turn().Now); err != nil {
		w.t.Fatal(err)
	}
	w.s.nodes = func() []string {
		return slices.DeleteFunc([]string{"n1", "n2", "n3"}, func(n string) bool { return w.lostNodes[n] })
	}
}

// turn returns the next turn, one millisecond later.
func (w *world) turn() turn.Turn {
	w.now++
	return turn.Turn{Now: w.now, Self: protocol.Origin{Kind: protocol.KindUser}, Node: "n1"}
}

// run performs an Outcome as package turn does, and fires the timers without a delay. Then it checks that the state equals
// that of a new activation.
func (w *world) run(out turn.Outcome, err error) result {
	w.t.Helper()
	var r result
	w.complete(&r, out, err)
	for i := 0; i < len(r.timers); i++ {
		if r.timers[i].After == 0 {
			msg := r.timers[i].Msg
			r.timers = slices.Delete(r.timers, i, i+1)
			i = -1 // starts again with the first timer, because this one may start others
			var then result
			w.fire(&then, msg)
			r.events, r.asks, r.timers = append(r.events, then.events...), append(r.asks, then.asks...), append(r.timers, then.timers...)
			r.readers = append(r.readers, then.readers...)
		}
	}
	w.verify()
	return r
}

// fire handles the message of a timer and adds what it causes to r.
func (w *world) fire(r *result, msg any) {
	w.t.Helper()
	var out turn.Outcome
	var err error
	switch m := msg.(type) {
	case *presenceTimer:
		out, err = w.s.publishPresence(w.turn(), m)
	case *gracePeriodTimer:
		out, err = w.s.goOfflineAfterGracePeriod(w.turn(), m)
	case *sweepTimer:
		out, err = w.s.sweepSockets(w.turn(), m)
	default:
		w.t.Fatalf("unknown timer %T", msg)
	}
	w.complete(r, out, err)
}

// complete performs an Outcome and those that follow it, and adds their contents to r.
func (w *world) complete(r *result, out turn.Outcome, err error) {
	w.t.Helper()
	for {
		if defect := out.Check(err); defect != nil {
			w.t.Error(defect)
		}
		if err == nil && out.Task != nil {
			var then turn.Continuation
			if then, err = out.Task(w.t.Context()); err == nil {
				out, err = then(w.turn())
				continue
			}
		}
		if err != nil {
			r.err = err
			return
		}
		r.events = append(r.events, out.Events...)
		r.moveSockets, r.closeSockets = append(r.moveSockets, out.MoveSockets...), append(r.closeSockets, out.CloseSockets...)
		r.messages = append(r.messages, out.Messages...)
		r.readers = append(r.readers, out.Readers...)
		if len(out.Asks) == 0 {
			r.timers, r.reply = append(r.timers, out.Timers...), out.Reply
			return
		}
		answers := make([]turn.Answer, len(out.Asks))
		for i, a := range out.Asks {
			r.asks = append(r.asks, a)
			answers[i] = turn.Answer{Reply: &protocol.PresenceAnswer{Changed: true}}
			if w.answerCommunity != nil {
				var id protocol.CommunityID
				if err := id.UnmarshalText([]byte(a.ID)); err != nil {
					w.t.Fatal(err)
				}
				answers[i] = w.answerCommunity(id)
			}
		}
		out, err = out.OnAnswers(w.turn(), answers)
	}
}

// verify checks that the part of the state that comes from Postgres is up to date.
func (w *world) verify() {
	w.t.Helper()
	w.s.db.FlushSeen()
	fresh, err := load(w.t.Context(), w.db, w.s.user.ID, w.now)
	if err != nil {
		w.t.Fatal(err)
	}
	if w.s.noAccount && fresh.noAccount { // the account was deleted, and nothing else matters
		return
	}
	if !reflect.DeepEqual(w.s.user, fresh.user) || w.s.noAccount != fresh.noAccount {
		w.t.Errorf("user of the state = %+v, stored %+v", w.s.user, fresh.user)
	}
	if !slices.Equal(w.s.communities, fresh.communities) {
		w.t.Errorf("communities of the state = %v, stored %v", w.s.communities, fresh.communities)
	}
}

func (w *world) exec(sql string, args ...any) {
	w.t.Helper()
	if _, err := w.db.Pool().Exec(w.t.Context(), sql, args...); err != nil {
		w.t.Fatal(err)
	}
}

// newUser creates another user.
func (w *world) newUser(name string) protocol.UserID {
	w.t.Helper()
	id := protocol.NewID[protocol.UserID]()
	w.exec(`INSERT INTO app_user (id, username, display_name, password_hash) VALUES ($1, $2, $2, 'x')`, id, name)
	return id
}

// newCommunity creates a community in which the user may read.
func (w *world) newCommunity(name string) protocol.CommunityID {
	w.t.Helper()
	id := protocol.NewID[protocol.CommunityID]()
	w.exec(`INSERT INTO community (id, name) VALUES ($1, $2)`, id, name)
	w.exec(`INSERT INTO membership (id, user_id, community_id) VALUES ($1, $2, $3)`, protocol.NewID[protocol.AnyID](), w.s.user.ID, id)
	w.exec(`WITH reader AS (INSERT INTO role (id, name, community_id, actions) VALUES (gen_random_uuid(), 'Reader', $2, '{READ_MESSAGE}') RETURNING id)
		INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, $2, id FROM reader`, w.s.user.ID, id)
	return id
}

const public, private = false, true // arguments of newChannel

// newChannel creates a channel.
func (w *world) newChannel(c protocol.CommunityID, name string, isPrivate bool) protocol.ChannelID {
	w.t.Helper()
	id := protocol.NewID[protocol.ChannelID]()
	w.exec(`INSERT INTO channel (id, name, community_id, is_private) VALUES ($1, $2, $3, $4)`, id, name, c, isPrivate)
	return id
}

// connect registers a new socket on a node.
func (w *world) connect(node string) (protocol.ConnID, result) {
	w.t.Helper()
	conn := protocol.NewID[protocol.ConnID]()
	r := w.run(w.s.connect(w.turn(), &protocol.Connect{
		Conn: conn, Node: node, Session: protocol.NewID[protocol.SessionID](),
	}))
	if r.err != nil {
		w.t.Fatal(r.err)
	}
	return conn, r
}

// disconnect breaks the connection of a socket.
func (w *world) disconnect(c protocol.ConnID) result {
	w.t.Helper()
	return w.run(w.s.disconnect(w.turn(), &protocol.Disconnect{Conn: c}))
}

// fireTimer advances the time and fires the timer of type M that a result contains.
func fireTimer[M any](w *world, r result) result {
	w.t.Helper()
	for _, timer := range r.timers {
		if m, ok := timer.Msg.(M); ok {
			w.now += milliseconds(timer.After)
			var then result
			w.fire(&then, m)
			return w.run(turn.Outcome{
				Events: then.events, Timers: then.timers, Readers: then.readers, CloseSockets: then.closeSockets, Messages: then.messages,
			}, then.err)
		}
	}
	w.t.Fatalf("no timer %T among %+v", *new(M), r.timers)
	return result{}
}

func payload[P any](t *testing.T, e protocol.Event) P {
	t.Helper()
	var p P
	if err := json.Unmarshal(e.Payload, &p); err != nil {
		t.Fatal(err)
	}
	return p
}
