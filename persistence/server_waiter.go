package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
)

// RegistrationRetry is how often a waiting server must call Try, so that Waiters finds it.
const RegistrationRetry = 250 * time.Millisecond

// A waiter is a server that waits until it may use the database. It writes nothing. To find it, Waiters holds a lock that
// blocks only Try, and sees which sessions queue behind it.
var (
	// nameAttempt keeps the process tag, by which selectRival finds the session, and has it first, because Postgres cuts long names.
	nameAttempt = query(`SELECT set_config('application_name', '/' || $1::text || ' ' || $2::text, true)`)

	blockAttempts = query(`SELECT FROM server_registration WHERE false FOR KEY SHARE`)

	// awaitAttempts sleeps only if a process that isn't registered has just been active.
	awaitAttempts = query(`
		SELECT pg_sleep($2), pg_stat_clear_snapshot() WHERE EXISTS (
			SELECT FROM pg_stat_activity, substring(application_name FROM '/([0-9a-f]{12})[- ]') AS tag
			WHERE datname = current_database() AND coalesce(state_change, now()) > now() - interval '2 seconds'
				AND tag <> $1 AND tag NOT IN (SELECT process_tag FROM server_registration))`)

	selectWaiters = query(`
		SELECT DISTINCT name
		FROM pg_locks JOIN pg_stat_activity USING (pid), substring(application_name FROM '^/[0-9a-f]{12} (.*)') AS name
		WHERE datname = current_database() AND relation = 'server_registration'::regclass AND mode = 'ExclusiveLock' AND NOT granted
			AND name <> ''
		ORDER BY 1 LIMIT 20`)
)

// announce gives Waiters the server's name, unless this is its first attempt.
func (r *Registration) announce(ctx context.Context, tx pgx.Tx) error {
	name := ""
	if r.hasWaited {
		name = r.name
	}
	_, err := tx.Exec(ctx, nameAttempt, r.db.processTag, name)
	return err
}

// Waiters names up to 20 waiting servers. It can take half a second, and can miss a server that stalls meanwhile.
func (db *DB) Waiters(ctx context.Context) (waiters []string, err error) {
	b := &pgx.Batch{} // one transaction, which Postgres ends even if this process hangs
	b.Queue(blockAttempts)
	b.Queue(awaitAttempts, db.processTag, (2 * RegistrationRetry).Seconds())
	b.Queue(selectWaiters).Query(func(rows pgx.Rows) (err error) {
		waiters, err = pgx.CollectRows(rows, pgx.RowTo[string])
		return err
	})
	err = db.pool.SendBatch(ctx, b).Close()
	return waiters, TranslateError(err, "list waiting servers")
}
