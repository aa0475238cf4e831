package worker

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/semaphore"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	// databaseWait is how long a running import keeps trying to connect to Semaphore's database.
	// If both machines were restarted, that database may come up later than this server.
	databaseWait  = 2 * time.Minute
	databaseDelay = 2 * time.Second // between two attempts to connect
)

// openDatabase opens the database of a Semaphore server. zipPath is the path of the uploaded zip file with the files of
// that server, or "" if the owner has uploaded none.
func (t *task) openDatabase(ctx context.Context, zipPath string) (job importer.Job, closeSource func(), err error) {
	t.showPhase(phaseChecking) // this phase is short, so it reports no progress
	database, err := semaphore.ParseURL(t.DatabaseURL)
	if err != nil {
		return job, nil, &failure{text: semaphore.Explain(err, nil /* no database */) + "."}
	}
	// RefreshSecret is the key with which the old server signs logins. If the owner has given it, users stay logged in.
	// A stolen session could name a database that poses as the old server, and has another owner.
	cfg := semaphore.Config{Database: database, Files: zipPath, RefreshKey: t.RefreshSecret, WithoutStaff: true}
	job, closeSource, err = t.openWithRetries(ctx, cfg)
	switch {
	case err == nil:
		return job, closeSource, nil
	case ctx.Err() != nil:
		return job, nil, ctx.Err()
	case isZipError(err):
		reason := t.errorText(zipPath, err) // the text of err without zipPath, which means nothing to the owner
		text := fmt.Sprintf("The server cannot read %s: %s. Delete this import, and upload a ZIP file of "+
			"the folder with the old server's files.", t.FileName, reason)
		return job, nil, &failure{text: text, err: err}
	}
	return job, nil, &failure{text: semaphore.Explain(err, database) + ".", err: err}
}

// openWithRetries calls semaphore.Open. While the database is unreachable, a running import retries for databaseWait.
// An import that is only being checked fails at once.
func (t *task) openWithRetries(ctx context.Context, cfg semaphore.Config) (job importer.Job, closeSource func(), err error) {
	began := time.Now()
	for {
		job, closeSource, err = semaphore.Open(ctx, cfg)
		isUnreachable := persistence.IsUnreachable(err) && !isZipError(err)
		shouldRetry := isUnreachable && t.State == protocol.ImportRunning && time.Since(began) < databaseWait
		if !shouldRetry || !sleep(ctx, databaseDelay) {
			return job, closeSource, err
		}
	}
}

// isZipError reports whether an error of semaphore.Open concerns the zip file, and not the database.
func isZipError(err error) bool {
	_, found := errors.AsType[*semaphore.FilesError](err)
	return found
}

// sleep waits for the duration d. It returns false if ctx ends first.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
