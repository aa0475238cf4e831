package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/persistence"
)

// When the database goes back to an earlier state, anything in memory may be ahead of it. So the process replaces itself
// with a new one, which can't overlook a cache. It keeps its ID, and needs no supervisor. It doesn't stop in order first,
// because that would store queued rows and hand sessions over. To clients and other nodes, it looks like a crash.

// dataLossVariable passes a persistence.NoticedDataLoss to the new process. It's no setting, so it lacks their prefix.
const dataLossVariable = "INTERNAL_ROOKERY_DATA_LOSS"

// lossRecovery lets a server recover from a database that has gone back.
type lossRecovery struct {
	db  *persistence.DB
	log *slog.Logger

	toEmail *persistence.DataLoss  // set if this process has recorded a loss, or a longer one
	server  atomic.Pointer[server] // nil while it starts
}

// record stores the loss that the previous process has noticed, if there is one. It waits while Postgres is unavailable.
func (r *lossRecovery) record(ctx context.Context) error {
	encoded, isSet := os.LookupEnv(dataLossVariable)
	if !isSet {
		return nil
	}
	_ = os.Unsetenv(dataLossVariable) // fails only for an invalid name
	var noticed persistence.NoticedDataLoss
	if err := json.Unmarshal([]byte(encoded), &noticed); err != nil {
		return fmt.Errorf("read $%s: %w", dataLossVariable, err)
	}
	return retryWhileUnreachable(ctx, func() error {
		loss, isNews, err := r.db.RecordDataLoss(ctx, noticed)
		if err != nil {
			return err
		}
		r.log.Warn("the database has lost the changes of this period: repeat its bans, deletions, and changes of passwords and permissions",
			"from", loss.From.UTC(), "until", loss.Until.UTC())
		if isNews {
			r.toEmail = &loss
		}
		return nil
	})
}

// watch restarts the process after a loss, until ctx ends. Call it before loading anything.
func (r *lossRecovery) watch(ctx context.Context) error {
	var noticed <-chan struct{}
	err := retryWhileUnreachable(ctx, func() (err error) {
		noticed, err = r.db.WatchForDataLoss(ctx)
		return err
	})
	if err != nil {
		return err
	}
	go func() {
		select {
		case <-ctx.Done():
		case <-noticed:
			r.restart(ctx)
		}
	}()
	return nil
}

// onServerStarted needs the server's email settings and job runner.
func (r *lossRecovery) onServerStarted(ctx context.Context, s *server) {
	r.server.Store(s)
	if r.toEmail == nil {
		return
	}
	if err := r.db.EmailOwnersAboutLoss(ctx, *r.toEmail); err != nil {
		r.log.Warn("the owners get no email about the lost changes", "error", err)
	}
}

// restart returns only if the server is stopping anyway.
func (r *lossRecovery) restart(ctx context.Context) {
	r.log.Warn("the database has gone back to an earlier state: this node restarts to reload everything, and its clients reconnect")
	if s := r.server.Load(); s != nil {
		s.ready.Store(false)
		s.media.Stop() // the new process needs its ports
	}
	if ctx.Err() != nil {
		return
	}
	encoded, _ := json.Marshal(r.db.NoticedDataLoss()) // cannot fail for these types
	executable, err := os.Executable()
	if err == nil {
		err = syscall.Exec(executable, os.Args, append(os.Environ(), dataLossVariable+"="+string(encoded)))
	}
	r.log.Error("this node can't restart itself, so it exits: start it again", "error", err)
	os.Exit(1)
}

func retryWhileUnreachable(ctx context.Context, attempt func() error) error {
	for {
		if err := attempt(); !persistence.IsUnreachable(err) {
			return err
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(databaseRetry):
		}
	}
}
