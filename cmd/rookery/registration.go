package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/jobs"
)

// registerAndMigrate waits until this server may use the database, and then migrates it. The results are those of keepRegistered.
func (u upgrader) registerAndMigrate(ctx context.Context, db *persistence.DB, wasDown bool,
	l net.Listener) (registered context.Context, end func(), err error) {
	cfg, log := u.cfg, u.log
	name := cfg.displayName() + " at " + l.Addr().String()
	registration := db.NewRegistration(name)
	if wasDown {
		registration.AfterOutage()
	}
	w := &waiter{registration: registration, record: newWaitRecord(cfg.data, name, db), dataDir: cfg.data, listener: l, log: log}
	defer w.stopAnswering() // after the migration, during which a deployment keeps checking /healthz
	if err := w.wait(ctx); err != nil {
		return nil, nil, err
	}
	registered, end = keepRegistered(ctx, registration)
	attempt := func() error { return u.migrate(registered, db) }
	if err := retryWhileDown(registered, log, attempt(), attempt); err != nil {
		end()
		return nil, nil, err
	}
	return registered, end, nil
}

// refuseRival keeps a command's temporary server from starting beside a server that wouldn't notice its changes.
func refuseRival(rival *persistence.Rival) error {
	if rival.IsAlive {
		return fmt.Errorf("a server with another data directory uses this database: run the command there (%s)", rival.Name)
	}
	return nil
}

// register tries until it succeeds, or until onRival returns an error.
func register(ctx context.Context, r *persistence.Registration, onRival func(*persistence.Rival) error) error {
	for {
		rival, err := r.Try(ctx, time.Now())
		switch {
		case persistence.IsUnreachable(err):
		case err != nil || rival == nil:
			return err
		default:
			if err := onRival(rival); err != nil {
				return err
			}
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(persistence.RegistrationRetry):
		}
	}
}

// keepRegistered sends heartbeats until end is called. The returned context is canceled with persistence.ErrReplaced after a
// takeover. Other errors mean that Postgres is unavailable, which the health checks report.
func keepRegistered(ctx context.Context, r *persistence.Registration) (registered context.Context, end func()) {
	registered, cancel := context.WithCancelCause(ctx)
	stop := repeat(persistence.RegistrationInterval, func(ctx context.Context) {
		if err := r.Renew(ctx); errors.Is(err, persistence.ErrReplaced) {
			cancel(err)
		}
	})
	return registered, func() {
		stop()
		cancel(nil)
		_ = withTimeout(2*time.Second, r.End) // otherwise the next server treats this one as crashed
	}
}

// refuseSecondServer is for imports. They don't register, because a server may start while they run.
func refuseSecondServer(ctx context.Context, cfg *config, db *persistence.DB) error {
	joinsCluster := cfg.join != ""
	usesEmbeddedPostgres := cfg.databaseURL == "" // only one process at a time can use it
	if joinsCluster || usesEmbeddedPostgres {
		return nil
	}
	running, err := jobs.HasLeader(ctx, db) // running servers elect a leader for background jobs
	if err == nil && running {
		err = errors.New("a server with another data directory uses this database: run the command there, " +
			"or wait 15 seconds if that server has crashed")
	}
	return err
}
