package worker

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/rookery-chat/rookery/cmd/rookery/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/semaphore"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	// databaseWait is how long an import in the state IMPORTING (ImportRunning) retries to connect to Semaphore's database.
	// If both machines were restarted, that database may come up later than this server.
	databaseWait  = 2 * time.Minute
	databasePause = 2 * time.Second // between two attempts to connect
)

// openDatabase opens the database of a Semaphore server. file is the path of the uploaded zip file with the files of
// that server, or "" if the owner has uploaded none.
func (t *task) openDatabase(ctx context.Context, file string) (job importer.Job, closeSource func(), err error) {
	t.showPhase(phaseChecking) // this phase is short, so it reports no progress
	database, err := semaphore.ParseURL(t.DatabaseURL)
	if err != nil {
		return job, nil, &failure{text: semaphore.Explain(err, nil /* no database */) + "."}
	}
	var isAboutFiles bool // err concerns the zip file, not the database
	began := time.Now()
	for {
		// RefreshSecret is the key with which the old server signs logins. If the owner has given it, users stay logged in.
		cfg := semaphore.Config{Database: database, Files: file, RefreshKey: t.RefreshSecret}
		job, closeSource, err = semaphore.Open(ctx, cfg)
		_, isAboutFiles = errors.AsType[*semaphore.FilesError](err)
		mayBeStarting := persistence.IsUnreachable(err) && !isAboutFiles && time.Since(began) < databaseWait
		shouldRetry := mayBeStarting && t.State == protocol.ImportRunning // in the state CHECKING, it fails at once
		if !shouldRetry || !pause(ctx, databasePause) {
			break
		}
	}
	switch {
	case err == nil:
		return job, closeSource, nil
	case ctx.Err() != nil:
		return job, nil, ctx.Err()
	case isAboutFiles:
		reason := t.errorText(file, err) // without the path of the temporary file
		return job, nil, &failure{fmt.Sprintf("The server cannot read %s: %s. Delete this import, and upload a ZIP file of "+
			"the folder with the old server's files.", t.FileName, reason), err}
	}
	return job, nil, &failure{semaphore.Explain(err, database) + ".", err}
}

// pause waits for the duration d. It returns false if ctx ends first.
func pause(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
