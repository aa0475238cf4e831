package persistence

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	defaultConns = 20 // limit for all connections of a process if the database URL has no pool_max_conns

	// connsOutsidePool counts the connections besides the pool: one of the job queue, and one for LockMigrations
	// or CheckFencedWrite.
	connsOutsidePool = 2

	// minConns is the smallest allowed pool_max_conns. The writebehind.Writer keeps one connection of the pool. A second
	// one may be blocked by an actor that waits for its lease. The third lets requests read in the meantime.
	minConns = connsOutsidePool + 3
)

// CheckDatabaseURL returns an error if a server cannot use a URL. It does not connect.
func CheckDatabaseURL(url string) error {
	pool, err := pgxpool.ParseConfig(url)
	if err != nil {
		return OneLine(err)
	}
	return limitConnections(pool, Config{URL: url})
}

// limitConnections sets the size of the pool. The size is cfg.MaxConns, if that is set. Otherwise it follows from the
// URL: pool_max_conns=20 limits the whole process to 20 connections, which leaves 18 for the pool.
func limitConnections(pool *pgxpool.Config, cfg Config) error {
	if cfg.MaxConns > 0 {
		pool.MaxConns = int32(cfg.MaxConns)
		return nil
	}
	total := pool.MaxConns // pool_max_conns, which pgxpool has read from the URL
	if !strings.Contains(cfg.URL, "pool_max_conns") {
		total = defaultConns // pgxpool's own default depends on the number of cores
	}
	if total < minConns {
		return fmt.Errorf("read database URL: pool_max_conns is %d, at least %d connections are needed", total, minConns)
	}
	if cfg.IsClustered && total > minConns { // with minConns, the connection of the Referee is an additional one
		total--
	}
	pool.MaxConns = total - connsOutsidePool
	return nil
}

// Connections is the largest number of connections that this process opens, inside and outside of the pool.
func (db *DB) Connections() int {
	count := int(db.pool.Config().MaxConns) + connsOutsidePool
	if db.referee != nil {
		count++
	}
	return count
}

// pingAfterIdle is the idle time after which a connection is pinged before its next use. It is pgxpool's default.
const pingAfterIdle = time.Second

// pingIdleConnsAfterBreak configures the pool for restarts of Postgres, which break all connections. Once the pool has found a
// broken connection, it pings each connection that was idle at that time before using it again. So only one statement
// fails, instead of one on each connection.
func (db *DB) pingIdleConnsAfterBreak(pc *pgxpool.Config) {
	pc.BeforeClose = func(c *pgx.Conn) {
		if c.IsClosed() { // an error has closed it; a working connection is still open at this point
			db.brokenConnFound.Store(time.Now().UnixNano())
		}
	}
	pc.ShouldPing = func(_ context.Context, p pgxpool.ShouldPingParams) bool {
		idleSince := time.Now().UnixNano() - int64(p.IdleDuration)
		return p.IdleDuration > pingAfterIdle || idleSince < db.brokenConnFound.Load()
	}
}

// endSession ends a session of the Postgres server, if it still exists, and waits up to five seconds for its end.
var endSession = query(`
	SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity
	WHERE pid = $1 AND application_name = $2 AND pid <> pg_backend_pid()`)

// Backend identifies the Postgres session that serves a connection, even behind a pooler such as PgBouncer.
type Backend struct {
	process int32  // ID of the server process, as in pg_stat_activity.pid
	name    string // application_name, which is different for each connection
}

// BackendOf returns the session of a connection of DB.Pool.
func BackendOf(c *pgx.Conn) Backend {
	return Backend{process: serverProcessOf(c), name: c.Config().RuntimeParams["application_name"]}
}

// TerminateBackend ends the session s, whose connection is lost. It uses another connection, c. When it returns nil,
// the last transaction of s is either committed or rolled back.
func TerminateBackend(ctx context.Context, c *pgx.Conn, s Backend) error {
	var ended bool
	err := c.QueryRow(ctx, endSession, s.process, s.name).Scan(&ended)
	if errors.Is(err, pgx.ErrNoRows) { // the session had already ended
		return nil
	}
	if err == nil && !ended {
		return errors.New("the lost session has not ended yet")
	}
	return err
}

// serverProcessKey is the key of PgConn.CustomData under which DB.configure stores the ID of the server process.
const serverProcessKey = "rookery.serverProcess"

// serverProcessOf returns the ID of the server process of a connection, as in pg_stat_activity. PgConn().PID() is not
// suitable: PgBouncer replaces it by a random number.
func serverProcessOf(c *pgx.Conn) int32 {
	process, _ := c.PgConn().CustomData()[serverProcessKey].(int32)
	return process
}

const poolerRemedy = "set pool_mode=session in PgBouncer, or connect to Postgres directly"

// checkPooler returns an error if a pooler between this process and Postgres may use another session for each
// transaction. Leases, settings, prepared statements and the notifications of the job queue need one session for each
// connection. A pooler that prefers the session it used last gives two connections the same one. A pooler that rotates
// its sessions gives one connection several.
func checkPooler(ctx context.Context, pool *pgxpool.Pool) error {
	if pool.Config().MaxConns < 2 { // the check needs two connections at the same time
		return nil
	}
	first, err := pool.Acquire(ctx)
	if err != nil {
		return fmt.Errorf("connect to database: %w", err)
	}
	defer first.Release()
	second, err := pool.Acquire(ctx)
	if err != nil {
		return fmt.Errorf("open a second database connection (check max_connections, and PgBouncer's default_pool_size): %w", err)
	}
	defer second.Release()
	process := serverProcessOf(first.Conn())
	for range 4 { // a rotation can return to the same session by chance
		if err := applySessionSettings(ctx, first.Conn()); err != nil { // reads the server process again
			return fmt.Errorf("connect to database: %w", err)
		}
		if process != serverProcessOf(first.Conn()) || process == serverProcessOf(second.Conn()) {
			return errors.New("connect to database: the connection pooler in front of Postgres shares sessions; " + poolerRemedy)
		}
	}
	return nil
}
