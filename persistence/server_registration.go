package persistence

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"
)

const (
	// RegistrationInterval is how often a server must call Renew.
	RegistrationInterval = 3 * time.Second
	// RegistrationTimeout is how long a waiting server must see no heartbeat before it takes over. After a failover, a
	// running server can need 15 seconds to find the new primary.
	RegistrationTimeout = 20 * time.Second
	// LongWait is longer than a deployment overlaps. A server that has waited so long was probably forgotten, so it yields.
	LongWait = 10 * time.Minute
	// YieldTimeout replaces RegistrationTimeout for a server that yields, even after a clean stop. It is enough for a reboot.
	YieldTimeout = 15 * time.Minute
)

// ErrReplaced means that this server must stop, because what it has in memory may be outdated.
var ErrReplaced = errors.New("another server has taken over the database, because this one didn't reach it for a while")

// A Registration keeps two servers from running the same actors: a database has either one server without
// --cluster-listen, or the nodes of one cluster. It isn't an advisory lock, because each restart of Postgres would offer that
// to a waiting server. It is not safe for concurrent use.
//
// A server migrates only after it has registered, so these statements must work with the schemas of earlier releases.
type Registration struct {
	db   *DB
	name string

	hasWaited   bool
	isYielding  bool
	firstSeenAt time.Time // when Try first returned a Rival
	heartbeatAt time.Time // of the last Rival, by the database's clock, which may jump
	silentSince time.Time // by the caller's clock
	triedAt     time.Time
}

// A Rival is a server that can't share the database with this one.
type Rival struct {
	Name    string // empty: it has stopped, and this server yields to its restart
	IsAlive bool   // it has sent a heartbeat since the previous attempt
}

var (
	lockRegistrations = query(`LOCK TABLE server_registration IN EXCLUSIVE MODE`)

	// selectRival returns the rival with the latest heartbeat, and whether any rival is connected. Servers up to 1.0.0
	// don't register, but the names of their sessions have no process tag.
	selectRival = query(`
		WITH session AS (SELECT application_name, state_change FROM pg_stat_activity WHERE datname = current_database())
		SELECT name, heartbeat_at, bool_or(is_connected) OVER () FROM (
			SELECT name, heartbeat_at, EXISTS (SELECT FROM session WHERE strpos(application_name, '/' || process_tag) > 0) AS is_connected
			FROM server_registration WHERE process_tag <> $1 AND NOT (is_clustered AND $2)
			UNION ALL
			SELECT 'Rookery 1.0.0 or earlier', coalesce(state_change, now()), true FROM session
			WHERE application_name ~ '/[0-9a-f]{8}$'
				AND NOT ($2 AND EXISTS (SELECT FROM cluster_node WHERE heartbeat_at > now() - interval '1 minute'))
		) AS rival ORDER BY heartbeat_at DESC LIMIT 1`)

	selectClusterIsRunning = query(`
		SELECT EXISTS (SELECT FROM server_registration WHERE is_clustered AND heartbeat_at > now() - $1::interval)`)

	// insertRegistration replaces all rivals. It also forgets the nodes that crashed long ago.
	insertRegistration = query(`
		WITH replaced AS (
			DELETE FROM server_registration
			WHERE process_tag <> $1 AND (NOT (is_clustered AND $2) OR heartbeat_at < now() - interval '30 days')
		)
		INSERT INTO server_registration (process_tag, is_clustered, name) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`)

	releaseRivals = releaseLocksOf(`SELECT process_tag FROM server_registration WHERE process_tag <> $1 AND NOT (is_clustered AND $2)`)

	// renewRegistration doesn't wait for the disk or a standby.
	renewRegistration = query(`
		UPDATE server_registration SET heartbeat_at = now() FROM set_config('synchronous_commit', 'off', true) WHERE process_tag = $1`)

	deleteRegistration = query(`DELETE FROM server_registration WHERE process_tag = $1`)
)

// NewRegistration stores nothing yet. Waiting servers show the name to their operators.
func (db *DB) NewRegistration(name string) *Registration { return &Registration{db: db, name: name} }

// AfterOutage makes Try give a rival time to reconnect, instead of concluding that it has crashed.
func (r *Registration) AfterOutage() { r.hasWaited = true }

// Yield makes Try leave the database to other servers until it has been unused for YieldTimeout. Try calls it after LongWait.
func (r *Registration) Yield() {
	r.hasWaited = true
	r.isYielding = true
}

// IsYielding reports whether Yield was called.
func (r *Registration) IsYielding() bool { return r.isYielding }

// Try registers the server, or returns a rival. Repeat it at least once per RegistrationInterval: a gap or an error restarts
// the timeout, because Postgres may have been down for the rival too.
func (r *Registration) Try(ctx context.Context, now time.Time) (rival *Rival, err error) {
	isClustered := r.db.referee != nil
	err = pgx.BeginFunc(ctx, r.db.pool, func(tx pgx.Tx) error {
		if err := r.announce(ctx, tx); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, lockRegistrations); err != nil {
			return err
		}
		var name string
		var heartbeatAt time.Time
		var isConnected bool
		err := tx.QueryRow(ctx, selectRival, r.db.processTag, isClustered).Scan(&name, &heartbeatAt, &isConnected)
		if err != nil && !errors.Is(err, pgx.ErrNoRows) {
			return err
		}
		// A rival without sessions has crashed. But if we have waited, Postgres may only have restarted.
		mustWait := err == nil && (isConnected || r.hasWaited)
		if !mustWait && r.isYielding {
			var clusterIsRunning bool
			if err := tx.QueryRow(ctx, selectClusterIsRunning, RegistrationTimeout).Scan(&clusterIsRunning); err != nil {
				return err
			}
			mustWait = !clusterIsRunning // which is no rival, so this server joins it
		}
		if mustWait {
			if rival = r.observe(name, heartbeatAt, now); rival != nil {
				return nil
			}
		}
		if _, err := tx.Exec(ctx, releaseRivals, r.db.processTag, isClustered); err != nil {
			return err
		}
		_, err = tx.Exec(ctx, insertRegistration, r.db.processTag, isClustered, r.name)
		return err
	})
	if err != nil {
		r.AfterOutage()
		r.triedAt = time.Time{}
	}
	return rival, TranslateError(err, "register the server")
}

// observe returns nil once the rivals have been silent for long enough. heartbeatAt is zero if all have stopped.
func (r *Registration) observe(name string, heartbeatAt, now time.Time) *Rival {
	hasChanged := !heartbeatAt.Equal(r.heartbeatAt)
	isAlive := hasChanged && !r.heartbeatAt.IsZero() && !heartbeatAt.IsZero()
	if hasChanged || now.Sub(r.triedAt) > RegistrationInterval {
		r.silentSince = now
	}
	if r.firstSeenAt.IsZero() {
		r.firstSeenAt = now
	}
	if isAlive && now.Sub(r.firstSeenAt) >= LongWait {
		r.Yield()
	}
	r.hasWaited = true
	r.heartbeatAt = heartbeatAt
	r.triedAt = now
	timeout := RegistrationTimeout
	if r.isYielding {
		timeout = YieldTimeout
	}
	if now.Sub(r.silentSince) >= timeout {
		return nil
	}
	return &Rival{Name: name, IsAlive: isAlive}
}

// Renew stores a heartbeat. It returns ErrReplaced after a takeover, even if the other server has stopped since.
func (r *Registration) Renew(ctx context.Context) error {
	if byPulse := time.Since(time.Unix(0, r.db.registeredAt.Load())); byPulse >= 0 && byPulse < idlePulseInterval+PulseInterval/2 {
		return nil
	}
	result, err := r.db.pool.Exec(InBackground(ctx), renewRegistration, r.db.processTag)
	if err == nil && result.RowsAffected() == 0 {
		return ErrReplaced
	}
	return TranslateError(err, "renew the server's registration")
}

// End lets a waiting server start at once.
func (r *Registration) End(ctx context.Context) error {
	_, err := r.db.pool.Exec(ctx, deleteRegistration, r.db.processTag)
	return TranslateError(err, "end the server's registration")
}

// clockRemark begins the remark that follows the name of a server while its clock is wrong.
const clockRemark = ": its clock is "

var (
	storeClockRemark = query(`
		UPDATE server_registration SET name = split_part(name, '` + clockRemark + `', 1) || $2
		FROM set_config('synchronous_commit', 'off', true) WHERE process_tag = $1`)

	selectClockRemarks = query(`
		SELECT coalesce(array_agg(name ORDER BY name), '{}') FROM server_registration
		WHERE strpos(name, '` + clockRemark + `') > 0 AND heartbeat_at BETWEEN now() - $1::interval AND now() + $1::interval`)
)

// ReportClock stores a result of ClockAhead in this server's registration. Zero means that the clocks agree.
func (db *DB) ReportClock(ctx context.Context, ahead time.Duration) error {
	remark := ""
	if ahead > 0 {
		remark = clockRemark + ahead.String() + " behind the Postgres clock"
	} else if ahead < 0 {
		remark = clockRemark + ahead.Abs().String() + " ahead of the Postgres clock"
	}
	return db.exec(ctx, "report this server's clock", storeClockRemark, db.processTag, remark)
}

// WrongClocks describes each running server that has reported a difference, beginning with its name.
func (db *DB) WrongClocks(ctx context.Context) ([]string, error) {
	return readValueOrZero[[]string](ctx, db, "read the servers' clocks", selectClockRemarks, RegistrationTimeout)
}
