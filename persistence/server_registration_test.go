package persistence_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/bouncertest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// registrant is a server with a clock that the test moves.
type registrant struct {
	*persistence.Registration
	t   *testing.T
	db  *persistence.DB
	now time.Time
}

func newRegistrant(t *testing.T, url string, isClustered bool) *registrant {
	t.Helper()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: url, MaxConns: 1, IsClustered: isClustered})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	return &registrant{db.NewRegistration("server"), t, db, time.Now()}
}

func (r *registrant) registersWithin(d time.Duration) bool {
	step := time.Second
	if d > time.Minute {
		step = persistence.RegistrationInterval
	}
	for end := r.now.Add(d); !r.now.After(end); r.now = r.now.Add(step) {
		rival, err := r.Try(r.t.Context(), r.now)
		if err != nil {
			r.t.Error(err)
		}
		if rival == nil {
			return true
		}
	}
	return false
}

// disconnect ends the session of another server, as a crash of that server or of Postgres does.
func (r *registrant) disconnect(other *registrant) {
	var pid int
	errRead := other.db.Pool().QueryRow(r.t.Context(), `SELECT pg_backend_pid()`).Scan(&pid)
	_, errEnd := r.db.Pool().Exec(r.t.Context(), `SELECT pg_terminate_backend($1, 60000)`, pid)
	if err := errors.Join(errRead, errEnd); err != nil {
		r.t.Fatal(err)
	}
	other.db.Pool().Reset()
}

func TestServersRegisterAtOnce(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, c := range []struct {
		areClustered []bool
		want         int32
	}{{[]bool{false, false, false, false}, 1}, {[]bool{true, false}, 1}, {[]bool{true, true, true}, 3}} {
		url, start := pgtest.URL(t), make(chan struct{})
		var registered atomic.Int32
		var servers sync.WaitGroup
		for _, isClustered := range c.areClustered {
			r := newRegistrant(t, url, isClustered)
			servers.Go(func() {
				<-start
				if r.registersWithin(0) {
					registered.Add(1)
				}
			})
		}
		close(start)
		servers.Wait()
		if got := registered.Load(); got != c.want {
			t.Errorf("%v: %d servers run, want %d", c.areClustered, got, c.want)
		}
	}
}

func TestServerTakeover(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const almost = persistence.RegistrationTimeout - 2*time.Second
	url := pgtest.URL(t)
	crashed, running, waiting := newRegistrant(t, url, false), newRegistrant(t, url, false), newRegistrant(t, url, false)
	expect := func(what string, isTrue bool) {
		t.Helper()
		if !isTrue {
			t.Fatal("not true:", what)
		}
	}
	expect("the first server starts", crashed.registersWithin(0))
	running.disconnect(crashed)
	expect("a restart after a crash doesn't wait", running.registersWithin(0))
	expect("the second server waits", !waiting.registersWithin(0))
	waiting.disconnect(running)
	late := newRegistrant(t, url, false)
	late.AfterOutage()
	expect("a server that starts during an outage waits too", !late.registersWithin(almost))
	expect("it leaves time to reconnect", !waiting.registersWithin(almost))
	expect("a heartbeat restarts the timeout", running.Renew(t.Context()) == nil && !waiting.registersWithin(almost))
	waiting.now = waiting.now.Add(time.Hour)
	expect("so does an outage", !waiting.registersWithin(almost))
	expect("it takes over from a silent server", waiting.registersWithin(almost))
	expect("a clean stop needs no timeout", !crashed.registersWithin(0) && waiting.End(t.Context()) == nil && crashed.registersWithin(0))
	expect("a takeover is noticed later", crashed.End(t.Context()) == nil && errors.Is(running.Renew(t.Context()), persistence.ErrReplaced))
}

// waitLong lets the server wait for LongWait, during which the other one is alive.
func (r *registrant) waitLong(running *registrant) {
	r.t.Helper()
	registered := r.registersWithin(0)
	r.now = r.now.Add(persistence.LongWait)
	if registered || running.Renew(r.t.Context()) != nil || r.registersWithin(0) || !r.IsYielding() {
		r.t.Fatal("the server doesn't yield after a long wait")
	}
}

func TestLongWaiterYields(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const almost = persistence.YieldTimeout - 2*persistence.RegistrationInterval
	stop := func(running, _ *registrant) { _ = running.End(running.t.Context()) }
	crash := func(running, waiting *registrant) { waiting.disconnect(running) }
	loseMachine := func(_, _ *registrant) {} // Postgres keeps its sessions
	for name, c := range map[string]struct {
		end                          func(running, waiting *registrant)
		isClustered, waiterIsCluster bool
	}{
		"stop": {end: stop}, "crash": {end: crash}, "reboot": {end: loseMachine},
		"stop of a cluster": {end: stop, isClustered: true}, "waiting cluster": {end: stop, waiterIsCluster: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			url := pgtest.URL(t)
			running, waiting := newRegistrant(t, url, c.isClustered), newRegistrant(t, url, c.waiterIsCluster)
			running.registersWithin(0)
			waiting.waitLong(running)
			c.end(running, waiting)
			if waiting.registersWithin(almost) {
				t.Fatal("the waiter has taken over during a restart")
			}
			restarted := newRegistrant(t, url, c.isClustered)
			if !restarted.registersWithin(persistence.RegistrationTimeout) || waiting.registersWithin(time.Minute) {
				t.Fatal("the restarted server doesn't get the database")
			}
			c.end(restarted, waiting)
			if !waiting.registersWithin(persistence.YieldTimeout) {
				t.Error("the waiter doesn't take over from a server that stays away")
			}
		})
	}
}

func TestLongWaiterJoinsCluster(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	url := pgtest.URL(t)
	single, waiting, restarted := newRegistrant(t, url, false), newRegistrant(t, url, true), newRegistrant(t, url, true)
	single.registersWithin(0)
	waiting.waitLong(single)
	if single.End(t.Context()) != nil || !restarted.registersWithin(0) || !waiting.registersWithin(0) {
		t.Error("a node doesn't join the server that has restarted with --cluster-listen")
	}
}

// A server that finds its own registration after a reboot must not yield to it, however long Postgres is down then.
func TestOutageIsNoLongWait(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	url := pgtest.URL(t)
	lost, restarted := newRegistrant(t, url, false), newRegistrant(t, url, false)
	lost.registersWithin(0)
	restarted.registersWithin(0)
	restarted.now = restarted.now.Add(time.Hour)
	if !restarted.registersWithin(persistence.RegistrationTimeout) {
		t.Error("the server yields to one that it has never seen alive")
	}
}

func TestWaiters(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	testWaiters(t, pgtest.URL(t))
}

func TestWaitersThroughPooler(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	testWaiters(t, bouncertest.New(t, pgtest.URL(t), "session").URL())
}

func testWaiters(t *testing.T, url string) {
	t.Helper()
	running, waiting := newRegistrant(t, url, false), newRegistrant(t, url, false)
	running.registersWithin(0)
	ctx, stop := context.WithCancel(t.Context())
	var attempts sync.WaitGroup
	defer attempts.Wait()
	defer stop()
	attempts.Go(func() {
		for ctx.Err() == nil {
			_, _ = waiting.Try(t.Context(), waiting.now)
		}
	})
	pgtest.Eventually(t, "the waiter is listed", func() bool {
		waiters, err := running.db.Waiters(ctx)
		if err != nil {
			t.Fatal(err)
		}
		return slices.Equal(waiters, []string{"server"})
	})
	stop()
	attempts.Wait()
	if waiters, err := running.db.Waiters(t.Context()); len(waiters) > 0 || err != nil {
		t.Errorf("after the waiter has stopped: %v, %v", waiters, err)
	}
}
