package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/jobs"
)

const (
	databaseRetry       = time.Second // between two attempts to reach a database that is down
	databaseLogInterval = time.Minute // between two log lines about it
)

// openDatabase connects to Postgres and migrates the schema.
func openDatabase(ctx context.Context, cfg persistence.Config) (*persistence.DB, error) {
	return openAndPrepare(ctx, cfg, migrate)
}

// openForRegistration leaves the schema as it is, because another server may be using it. Call migrate after registering.
func openForRegistration(ctx context.Context, cfg persistence.Config) (*persistence.DB, error) {
	return openAndPrepare(ctx, cfg, func(ctx context.Context, db *persistence.DB) error {
		return adviseGrants(ctx, db, db.MigrateForRegistration(ctx))
	})
}

func openAndPrepare(ctx context.Context, cfg persistence.Config,
	prepare func(context.Context, *persistence.DB) error) (*persistence.DB, error) {
	db, err := persistence.Open(ctx, cfg)
	if err != nil {
		return nil, err // it says that connecting failed
	}
	cfg.Log.Info("database opened", "max_connections", db.Connections())
	if err := prepare(ctx, db); err != nil {
		db.Close()
		return nil, err
	}
	return db, nil
}

func migrate(ctx context.Context, db *persistence.DB) error {
	err := db.Migrate(ctx)
	if err == nil {
		err = jobs.Migrate(ctx, db) // the queue of background jobs has its own tables and migrations
	}
	return adviseGrants(ctx, db, err)
}

// adviseGrants adds the remedy to an error about missing privileges.
func adviseGrants(ctx context.Context, db *persistence.DB, err error) error {
	if persistence.IsPermissionDenied(err) {
		if grants, _ := db.MissingGrants(ctx); len(grants) > 0 { // after an error there is only no advice
			return fmt.Errorf("%w; run this as the owner of the database: %s", err, strings.Join(grants, "; "))
		}
	}
	return err
}

// awaitDatabase is like openForRegistration, but waits for as long as Postgres is down. Meanwhile the clients of l get status 503.
func awaitDatabase(ctx context.Context, cfg persistence.Config, l net.Listener) (db *persistence.DB, wasDown bool, err error) {
	db, err = openForRegistration(ctx, cfg)
	if !persistence.IsDown(err) {
		return db, false, err
	}
	defer refuseClients(l, unavailable("the server is waiting for its database"), cfg.Log)()
	err = retryWhileDown(ctx, cfg.Log, err, func() (err error) {
		db, err = openForRegistration(ctx, cfg)
		return err
	})
	return db, true, err
}

// retryWhileDown calls retry for as long as the last error, which at first is err, means that Postgres is down.
func retryWhileDown(ctx context.Context, log *slog.Logger, err error, retry func() error) error {
	var loggedAt time.Time
	for persistence.IsDown(err) && ctx.Err() == nil {
		if time.Since(loggedAt) >= databaseLogInterval {
			log.Warn("waiting for the database: start Postgres, or correct --database-url", "error", err)
			loggedAt = time.Now()
		}
		select {
		case <-ctx.Done():
		case <-time.After(databaseRetry):
			err = retry()
		}
	}
	return err
}

func unavailable(reason string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "5")
		http.Error(w, reason, http.StatusServiceUnavailable)
	}
}

// refuseClients answers all requests on l with refusal, until stop is called. l stays open.
func refuseClients(l net.Listener, refusal http.Handler, log *slog.Logger) (stop func()) {
	tcp, ok := l.(*listener)
	if !ok {
		return func() {}
	}
	var conns sync.WaitGroup
	server := &http.Server{
		ReadTimeout: 5 * time.Second, WriteTimeout: 5 * time.Second, // so that no client can delay stop for longer
		ConnState: func(_ net.Conn, state http.ConnState) {
			switch state {
			case http.StateNew:
				conns.Add(1)
			case http.StateClosed:
				conns.Done()
			default:
			}
		},
		Handler: refusal,
	}
	server.SetKeepAlivesEnabled(false)
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		if err := server.Serve(borrowedListener{tcp.TCPListener}); !errors.Is(err, net.ErrClosed) {
			log.Warn("clients get no answer until the server has started", "error", err)
		}
	}()
	return func() {
		// Not Shutdown, which would leave a request unanswered whose connection was just accepted.
		_ = borrowedListener{tcp.TCPListener}.Close()
		<-stopped
		conns.Wait()
		_ = tcp.SetDeadline(time.Time{}) // fails only if l is closed
	}
}

// borrowedListener is a listener whose Close only interrupts Accept, by a deadline. The port stays open.
type borrowedListener struct{ *net.TCPListener }

func (l borrowedListener) Close() error { return l.SetDeadline(time.Now()) }

func (l borrowedListener) Accept() (net.Conn, error) {
	conn, err := l.TCPListener.Accept()
	if errors.Is(err, os.ErrDeadlineExceeded) { // http.Server would try again
		return nil, net.ErrClosed
	}
	return conn, err
}
