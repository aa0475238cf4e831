package embedded

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"strings"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/persistence"
)

// A new community grows fast, and without new statistics queries take 100 times longer. But each run of autovacuum starts a
// process per database. So it runs often only after a start and while data changes, and otherwise once a minute, the default.
const (
	// PaceInterval is how often a server calls the task from PaceAutovacuum.
	PaceInterval = 5 * time.Second

	busyWALBytes   = 256 << 10 // per PaceInterval; more than the server's scheduled tasks write
	quietIntervals = 6         // until autovacuum slows down

	autoConfigFile     = "postgresql.auto.conf" // settings on the command line can't change
	frequentAutovacuum = "autovacuum_naptime = '10s'\n"
)

// PaceAutovacuum returns the periodic task that slows autovacuum down while little is written. db connects to this server.
func (e *Postgres) PaceAutovacuum(db *persistence.DB) func(context.Context) {
	var previous, quiet int64
	return func(ctx context.Context) {
		var position int64
		if db.Pool().QueryRow(ctx, `SELECT (pg_current_wal_insert_lsn() - '0/0')::bigint`).Scan(&position) != nil {
			return // the health checks report an outage
		}
		quiet++
		if position-previous > busyWALBytes {
			quiet = 0
		}
		previous = position
		hasChanged, err := e.cluster.setAutovacuum(quiet < quietIntervals)
		if err != nil {
			e.cluster.log.Debug("autovacuum keeps its interval", "error", err)
			return
		}
		e.mu.Lock()
		defer e.mu.Unlock()
		if hasChanged && e.proc != nil {
			_ = e.proc.cmd.Process.Signal(syscall.SIGHUP) // reloads the file; fails only if the process has ended
		}
	}
}

// setAutovacuum keeps the other lines of the file.
func (c *cluster) setAutovacuum(isFrequent bool) (hasChanged bool, err error) {
	data, err := os.OpenRoot(c.data) // follows no link to a file that only root may read
	if err != nil {
		return false, err
	}
	defer func() { _ = data.Close() }()
	old, err := data.ReadFile(autoConfigFile)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	text := strings.ReplaceAll(string(old), frequentAutovacuum, "")
	if isFrequent {
		text = frequentAutovacuum + text
	}
	if text == string(old) {
		return false, nil
	}
	return true, c.writeDataFile(autoConfigFile, text)
}
