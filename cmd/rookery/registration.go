package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/jobs"
)

const (
	registrationRetry = 250 * time.Millisecond
	waitingForRival   = "waiting until another server stops using this database: to run both, start both with --cluster-listen"
)

// awaitRegistration waits until this server may use the database. Meanwhile the clients of l get status 503.
func awaitRegistration(ctx context.Context, r *persistence.Registration, l net.Listener, log *slog.Logger) error {
	stopRefusing := func() {}
	defer func() { stopRefusing() }()
	var loggedAt time.Time
	return register(ctx, r, func(rival *persistence.Rival) error {
		if loggedAt.IsZero() {
			pages := http.NewServeMux()
			pages.Handle("/", unavailable(waitingForRival))
			// An overlapping deployment stops the old server only when the new one is healthy.
			pages.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
			stopRefusing = refuseClients(l, pages, log)
		}
		if time.Since(loggedAt) >= databaseLogInterval {
			log.Warn(waitingForRival, "other_server", rival.Name)
			loggedAt = time.Now()
		}
		return nil
	})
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
		case <-time.After(registrationRetry):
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
		_ = withTimeout(time.Second, r.End) // otherwise the next server treats this one as crashed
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
