package instance

import (
	"errors"
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// world is an instance with a database. Its methods run handlers in place of package turn.
type world struct {
	t     *testing.T
	db    *persistence.DB
	s     *State
	lease persistence.Lease
	now   protocol.Instant
}

// result has the contents of all outcomes of a request.
type result struct {
	reply       any
	err         error
	asks        []turn.Ask
	messages    []turn.Message
	timers      []turn.Timer
	invalidated []protocol.UserID // accounts that all nodes must drop from their caches
}

// newWorld returns an instance before its set-up.
func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{t: t, db: pgtest.New(t), now: protocol.InstantOf(time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC))}
	w.activate()
	return w
}

// activate starts the actor again, as after a failover: the new state has only what is stored.
func (w *world) activate() {
	w.t.Helper()
	w.lease = persistence.Lease{Kind: "instance", ID: protocol.InstanceKey}
	var err error
	if w.lease.Epoch, err = w.db.TakeLease(w.t.Context(), w.lease.Kind, w.lease.ID, "n1"); err != nil {
		w.t.Fatal(err)
	}
	if w.s, err = load(w.t.Context(), w.db, w.turn(protocol.Caller{})); err != nil {
		w.t.Fatal(err)
	}
}

// turn returns a turn for a caller, one millisecond after the last one.
func (w *world) turn(by protocol.Caller) turn.Turn {
	w.now++
	return turn.Turn{
		Now: w.now, Caller: by, Lease: w.lease, Node: "n1",
		Self: protocol.Origin{Kind: protocol.KindInstance, ID: protocol.InstanceKey},
	}
}

// run performs an Outcome as package turn does. It also checks that the state equals the one that a new actor would
// load from Postgres.
func (w *world) run(out turn.Outcome, err error) result {
	w.t.Helper()
	r := w.finish(out, err)
	fresh, err := load(w.t.Context(), w.db, w.turn(protocol.Caller{}))
	if err != nil {
		w.t.Fatal(err)
	}
	if !reflect.DeepEqual(w.s.rows, fresh.rows) {
		w.t.Errorf("the state in memory\n%+v\ndiffers from the stored one\n%+v", w.s.rows, fresh.rows)
	}
	return r
}

// finish performs an Outcome and those that follow it. Other actors answer without an error.
func (w *world) finish(out turn.Outcome, err error) result {
	var r result
	for {
		if defect := out.Check(err); defect != nil {
			w.t.Error(defect)
		}
		if err == nil && out.Task != nil {
			var then turn.Continuation
			if then, err = out.Task(w.t.Context()); err == nil {
				out, err = then(w.turn(protocol.Caller{}))
				continue
			}
		}
		if err != nil {
			r.err = err
			return r
		}
		r.asks, r.messages, r.invalidated = append(r.asks, out.Asks...), append(r.messages, out.Messages...), append(r.invalidated, out.InvalidateAccounts...)
		if len(out.Asks) == 0 {
			r.reply, r.timers = out.Reply, out.Timers
			return r
		}
		answers := make([]turn.Answer, len(out.Asks))
		out, err = out.OnAnswers(w.turn(protocol.Caller{}), answers)
	}
}

// race runs the transactions of all outcomes at the same time, as actors on several nodes could if there were no lease.
func race(t *testing.T, outs []turn.Outcome) []result {
	t.Helper()
	results := make([]result, len(outs))
	var wg sync.WaitGroup
	for i, out := range outs {
		wg.Go(func() {
			_, err := out.Task(t.Context())
			results[i].err = err
		})
	}
	wg.Wait()
	return results
}

// tally counts the results by error message. Success is "".
func tally(results []result) map[string]int {
	m := map[string]int{}
	for _, r := range results {
		var e *protocol.Error
		switch {
		case r.err == nil:
			m[""]++
		case errors.As(r.err, &e):
			m[e.Message]++
		default:
			m[r.err.Error()]++
		}
	}
	return m
}

func (w *world) exec(sql string, args ...any) {
	w.t.Helper()
	if _, err := w.db.Pool().Exec(w.t.Context(), sql, args...); err != nil {
		w.t.Fatal(err)
	}
}

// count returns the number that a query selects.
func (w *world) count(sql string, args ...any) int {
	w.t.Helper()
	var n int
	if err := w.db.Pool().QueryRow(w.t.Context(), sql, args...).Scan(&n); err != nil {
		w.t.Fatal(err)
	}
	return n
}

// setUp sets up the instance with a valid token.
func (w *world) setUp(req protocol.SetupInstance) result {
	w.t.Helper()
	status := w.run(w.s.onboardingStatus(w.turn(protocol.Caller{}), protocol.GetOnboarding{}))
	req.SetupToken = status.reply.(*protocol.OnboardingStatus).SetupToken
	req.Hash = "$argon2id$x"
	return w.run(w.s.setUp(w.turn(protocol.Caller{}), req))
}

// newWorldAfterSetup returns an instance after its set-up, with its owner and its first community.
func newWorldAfterSetup(t *testing.T) (*world, protocol.Caller, protocol.CommunityID) {
	t.Helper()
	w := newWorld(t)
	r := w.setUp(protocol.SetupInstance{AdminUsername: "ada", InstanceName: "Rookery"})
	if r.err != nil {
		t.Fatal(r.err)
	}
	done := r.reply.(*protocol.SetupDone)
	return w, protocol.Caller{UserID: done.AdminUserID, Owner: true}, *done.DefaultCommunityID
}

// newInvite creates an invite.
func (w *world) newInvite(by protocol.Caller, req protocol.CreateInvite) protocol.Invite {
	w.t.Helper()
	req.ID = protocol.NewID[protocol.InviteID]()
	r := w.run(w.s.createInvite(w.turn(by), req))
	if r.err != nil {
		w.t.Fatal(r.err)
	}
	return *r.reply.(*protocol.Invite)
}

// registration returns a valid request. code is that of an invite.
func registration(name, code string) protocol.RegisterUser {
	return protocol.RegisterUser{
		ID: protocol.NewID[protocol.UserID](), Username: name, Hash: "$argon2id$x", Code: code,
	}
}

// register registers a user. Unlike newUser, it accepts that the registration fails.
func (w *world) register(req protocol.RegisterUser) result {
	w.t.Helper()
	return w.run(w.s.registerUser(w.turn(protocol.Caller{}), req))
}

// newUser registers a user with the code of an invite.
func (w *world) newUser(name, code string) protocol.PublicUser {
	w.t.Helper()
	r := w.register(registration(name, code))
	if r.err != nil {
		w.t.Fatal(r.err)
	}
	return *r.reply.(*protocol.PublicUser)
}

// wantError checks the code and the message of an error.
func wantError(t *testing.T, err error, want *protocol.Error) {
	t.Helper()
	var got *protocol.Error
	if !errors.As(err, &got) || got.Code != want.Code || got.Message != want.Message {
		t.Errorf("error = %v, want %v", err, want)
	}
}
