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
)

const (
	databaseRetry       = time.Second // between two attempts to reach a database that is down
	databaseLogInterval = time.Minute // between two log lines about it
)

// adviseGrants adds the remedy to an error about missing privileges.
func adviseGrants(ctx context.Context, db *persistence.DB, err error) error {
	if persistence.IsPermissionDenied(err) {
		if grants, _ := db.MissingGrants(ctx); len(grants) > 0 { // after an error there is only no advice
			return fmt.Errorf("%w; run this as the owner of the database: %s", err, strings.Join(grants, "; "))
		}
	}
	return err
}

// awaitDatabase is like open, but waits for as long as Postgres is down. Meanwhile the clients of l get status 503.
func (u upgrader) awaitDatabase(ctx context.Context, url string, l net.Listener) (db *persistence.DB, wasDown bool, err error) {
	db, err = u.open(ctx, url)
	if !persistence.IsDown(err) {
		return db, false, err
	}
	defer refuseClients(l, unavailable("the server is waiting for its database"), u.log)()
	err = retryWhileDown(ctx, u.log, err, func() (err error) {
		db, err = u.open(ctx, url)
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
