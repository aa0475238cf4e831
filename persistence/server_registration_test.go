package persistence_test

import (
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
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
	for end := r.now.Add(d); !r.now.After(end); r.now = r.now.Add(time.Second) {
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
