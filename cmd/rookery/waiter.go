package main

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/persistence"
)

const (
	waitingForRival = "waiting until another server stops using this database: to run both, start both with --cluster-listen"
	waitRecordFile  = "waited-long"

	waiterCheckInterval = 10 * time.Second
	waiterLogInterval   = time.Hour
)

// A waiter is a server that isn't registered yet. If it must wait, it gives the reason to clients, commands and the log.
type waiter struct {
	registration *persistence.Registration
	record       waitRecord
	dataDir      string
	listener     net.Listener
	log          *slog.Logger

	status     atomic.Pointer[admin.Waiting] // nil until the first rival
	answering  closers
	isRecorded bool
	loggedAt   time.Time
}

// wait returns nil once the server is registered. Call stopAnswering in any case.
func (w *waiter) wait(ctx context.Context) error {
	w.isRecorded = w.record.exists()
	if w.isRecorded {
		w.registration.Yield()
	}
	err := register(ctx, w.registration, func(rival *persistence.Rival) error {
		w.onRival(ctx, rival)
		return nil
	})
	if err != nil {
		return err
	}
	w.status.Store(&admin.Waiting{Reason: "it is migrating the database", Remedy: "try again when it has started"})
	if w.record.exists() {
		if err := os.Remove(w.record.path); err != nil {
			w.log.Warn("delete this file, or the next start will be delayed", "error", err)
		}
	}
	return nil
}

func (w *waiter) onRival(ctx context.Context, rival *persistence.Rival) {
	status := w.describe(rival)
	previous := w.status.Swap(&status)
	if previous == nil {
		w.startAnswering(ctx)
	}
	if w.registration.IsYielding() && !w.isRecorded {
		w.isRecorded = true
		if err := writePrivate(w.record.path, []byte(w.record.content)); err != nil {
			w.log.Warn("after a restart, this server won't know that it has waited long", "error", err)
		}
	}
	if previous == nil || *previous != status || time.Since(w.loggedAt) >= databaseLogInterval {
		w.log.Warn(waitingForRival, "other_server", cmp.Or(rival.Name, "stopped"), "fix", status.Remedy)
		w.loggedAt = time.Now()
	}
}

func (w *waiter) describe(rival *persistence.Rival) admin.Waiting {
	status := admin.Waiting{
		Reason: "another server uses its database: " + rival.Name,
		Remedy: "stop this server if it's left over from a move, or stop the other one",
	}
	if rival.Name == "" {
		status.Reason = "another server has used its database, and may be restarting"
	}
	if w.registration.IsYielding() {
		status.Remedy = fmt.Sprintf("stop this server if it's left over from a move; it has waited long, so it takes over only "+
			"%.0f minutes after the other one has stopped, unless you delete %s and restart it",
			persistence.YieldTimeout.Minutes(), w.record.path)
	}
	return status
}

func (w *waiter) startAnswering(ctx context.Context) {
	pages := http.NewServeMux()
	pages.Handle("/", unavailable(waitingForRival))
	// An overlapping deployment stops the old server only when the new one is healthy.
	pages.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	w.answering = append(w.answering, refuseClients(w.listener, pages, w.log))
	stop, err := admin.ServeWaiting(ctx, w.dataDir, w.status.Load, w.log)
	if err != nil {
		w.log.Warn("rookery doctor doesn't reach this server", "error", err)
		return
	}
	w.answering = append(w.answering, stop)
}

func (w *waiter) stopAnswering() { w.answering.close() }

// A waitRecord is a file by which a server still yields after a restart of its own. It names the server and the database,
// because data directories get shared, copied and reused.
type waitRecord struct{ path, content string }

func newWaitRecord(dataDir, server string, db *persistence.DB) waitRecord {
	c := db.Pool().Config().ConnConfig
	return waitRecord{
		path:    absolutePath(filepath.Join(dataDir, waitRecordFile)),
		content: fmt.Sprintf("%s waits for the database %s at %s, port %d\n", server, c.Database, c.Host, c.Port),
	}
}

func (r waitRecord) exists() bool {
	content, err := os.ReadFile(r.path)
	return err == nil && string(content) == r.content
}

// watchWaiters returns the task with which a running server names the waiters in its log.
func watchWaiters(db *persistence.DB, log *slog.Logger) func(context.Context) {
	var logged map[string]bool
	var clearedAt time.Time
	return func(ctx context.Context) {
		if time.Since(clearedAt) >= waiterLogInterval {
			logged = map[string]bool{}
			clearedAt = time.Now()
		}
		waiters, _ := db.Waiters(ctx) // checkDatabase reports an outage
		for _, name := range waiters {
			if !logged[name] {
				logged[name] = true
				log.Warn("another server is waiting to take over this database", "other_server", name, "fix", admin.WaiterAdvice)
			}
		}
	}
}
