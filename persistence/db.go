package persistence

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	// SupportedPostgres is the oldest major version that pgx and River support.
	SupportedPostgres = 15
	// OldestPostgres is the oldest major version with which a server starts. Ubuntu 22.04 has no newer one.
	OldestPostgres = 14

	connectTimeout = 10 * time.Second
	pingTimeout    = 5 * time.Second // for the ping of an idle connection before its next use
)

// Config describes the database to open. Only URL is required.
type Config struct {
	URL      string          // a Postgres connection URL or keyword/value string
	MaxConns int             // size of the pool; if 0, the URL's pool_max_conns (default 20) limits the whole process
	Log      *slog.Logger    // receives messages for the operator; nil: nothing is logged
	Tracer   pgx.QueryTracer // is called for every statement of the pool; may be nil

	IsClustered bool // the process is a node of a cluster, and needs DB.Referee
}

// DB is an open database. It is safe for concurrent use.
type DB struct {
	pool     *pgxpool.Pool
	referee  *Referee
	failover failover // leads new connections to the Postgres server that accepts writes
	replicas replicaSet
	log      *slog.Logger
	pages    pageCache // recently read pages of messages
	seen     seenUsers // users whose last_seen is not stored yet
	health   healthChecks
	activity activity
	isCopy   atomic.Bool // set by LoadRestoreOptions

	registeredAt atomic.Int64 // when Pulse has last renewed the registration, as Unix time in nanoseconds

	processTag string                    // random; in the names of this process's sessions
	lossWatch  atomic.Pointer[lossWatch] // set by WatchForDataLoss

	dataKey     []byte                                                              // set by UnlockSecrets
	addEmailJob atomic.Pointer[func(context.Context, pgx.Tx, protocol.AnyID) error] // set by EnableEmail

	announceContactReports atomic.Pointer[func(*protocol.AnnounceReports)] // set by LimitFirstContacts

	// Every client needs these values when it connects. A batcher reads a value for many callers with one statement.
	accounts          batched[accountAt, AccountState]
	users             batched[protocol.UserID, UserRows]
	topics            batched[protocol.UserID, []protocol.Topic]
	presenceAudiences batched[protocol.UserID, PresenceAudience]
	behind            batched[protocol.UserID, struct{}]          // users who have missed a broadcast
	overviews         batched[protocol.UserID, protocol.Overview] // a user's communities and unread counts
	profiles          batched[userList, []protocol.PublicUser]
	readers           byPlace[*readerBatchers]

	jobAnnouncements batched[string, struct{}]

	searchSlots       chan struct{} // has an element for each running search
	searchSoftTimeout time.Duration // the variable of that name, unless a test shortens it

	onWork          atomic.Pointer[func(NotificationWork)] // set by OnNotificationWork
	brokenConnFound atomic.Int64                           // when the pool last found a broken connection, as Unix time in nanoseconds
}

// Open connects to the database and checks its version, its encoding, and any pooler (such as PgBouncer) in front of it.
// It does not migrate the schema. Errors have one line and name the remedy.
func Open(ctx context.Context, cfg Config) (*DB, error) {
	pc, err := pgxpool.ParseConfig(cfg.URL)
	if err != nil {
		return nil, OneLine(fmt.Errorf("read database URL: %w", err))
	}
	db := &DB{log: cmp.Or(cfg.Log, slog.New(slog.DiscardHandler)), searchSlots: make(chan struct{}, maxSearches)}
	db.searchSoftTimeout = searchSoftTimeout
	db.processTag = randomHex(6)
	db.setBatchers()
	db.ExpectWork()
	if err := db.configure(pc, cfg); err != nil {
		return nil, err
	}
	db.pool, err = pgxpool.NewWithConfig(ctx, pc)
	if err != nil {
		return nil, OneLine(fmt.Errorf("open database pool: %w", err))
	}
	err = checkPooler(ctx, db.pool) // first, because shared sessions break prepared statements
	if err == nil {
		err = checkServer(ctx, db.pool)
	}
	if err == nil && cfg.IsClustered {
		db.referee, err = openReferee(ctx, pc, db.processTag)
	}
	if err != nil {
		db.pool.Close()
		return nil, OneLine(err)
	}
	return db, nil
}

// AwaitConnection waits as long as a statement would have to wait for a connection.
func (db *DB) AwaitConnection(ctx context.Context) {
	if conn, err := db.pool.Acquire(ctx); err == nil {
		conn.Release()
	}
}

func (db *DB) setBatchers() {
	db.accounts = inBatches(db.readAccountStates, batchTiming{})
	db.users = inBatches(db.readUsers, batchTiming{})
	db.behind = inBatches(db.readBehind, batchTiming{})
	db.jobAnnouncements = inBatches(db.announceJobs, batchTiming{})
	db.topics = inBatches(db.readTopics, batchTiming{})
	db.overviews = inBatches(db.readOverviews, batchTiming{})
	db.presenceAudiences = inBatches(db.readPresenceAudiences, batchTiming{})
	db.profiles = inBatches(db.readProfiles, batchTiming{delayPerCall: 5 * time.Millisecond})
	db.readers = byPlace[*readerBatchers]{db.newReaderBatchers(), db.newReaderBatchers()}
}

func (db *DB) configure(pc *pgxpool.Config, cfg Config) error {
	if err := limitConnections(pc, cfg); err != nil {
		return err
	}
	db.pingIdleConnsAfterBreak(pc) // once one connection has broken, the pool pings the idle ones before it uses them
	db.failover.configure(pc)
	configureSessions(pc, db.processTag)
	pc.ConnConfig.ConnectTimeout = cmp.Or(pc.ConnConfig.ConnectTimeout, connectTimeout)
	pc.ConnConfig.Tracer, pc.PrepareConn = cfg.Tracer, db.activity.countUse
	pc.AfterConnect = func(ctx context.Context, c *pgx.Conn) error {
		db.failover.connected(c.PgConn())
		if err := applySessionSettings(ctx, c); err != nil {
			return err
		}
		return db.checkStamp(ctx, c)
	}
	return nil
}

// configureSessions sets what the pools of the primary and of the replicas have in common.
func configureSessions(pc *pgxpool.Config, processTag string) {
	pc.PingTimeout = pingTimeout
	// The jitter keeps the pool from renewing all connections at once.
	pc.MaxConnLifetimeJitter = cmp.Or(pc.MaxConnLifetimeJitter, pc.MaxConnLifetime/10)
	pc.ConnConfig.RuntimeParams["timezone"] = "UTC"
	pc.ConnConfig.RuntimeParams["client_encoding"] = "UTF8" // pgx requires it for the simple protocol
	// Each connection gets a unique name, by which it can be found in pg_stat_activity.
	pc.BeforeConnect = func(_ context.Context, cc *pgx.ConnConfig) error {
		cc.RuntimeParams["application_name"] = connectionName(cc.RuntimeParams["application_name"], processTag)
		return nil
	}
}

// connectionName adds the process tag and a random suffix to the application_name of the URL, as in "rookery/5be07d1c44a2-9f3a61c0".
func connectionName(application, processTag string) string {
	const maxLength = 40 // leaves enough space for the suffix: Postgres cuts names after 63 bytes
	application = cmp.Or(application, "rookery")
	return application[:min(len(application), maxLength)] + "/" + processTag + "-" + randomHex(4)
}

func checkServer(ctx context.Context, pool *pgxpool.Pool) error {
	var version int
	var versionText, encoding string
	row := pool.QueryRow(ctx, `
		SELECT current_setting('server_version_num')::int, current_setting('server_version'),
			current_setting('server_encoding')`)
	if err := row.Scan(&version, &versionText, &encoding); err != nil {
		return fmt.Errorf("connect to database: %w", err)
	}
	return checkCompatible(version, versionText, encoding)
}

func checkCompatible(version int, versionText, encoding string) error {
	if version/10000 < OldestPostgres {
		return fmt.Errorf("connect to database: Postgres %s is too old, %d or newer is needed",
			versionText, SupportedPostgres)
	}
	if encoding != "UTF8" {
		return fmt.Errorf("connect to database: its encoding is %s, make it with ENCODING 'UTF8' TEMPLATE template0",
			encoding)
	}
	return nil
}

// Pool returns the connection pool.
func (db *DB) Pool() *pgxpool.Pool { return db.pool }

// Close stores the pending last_seen times of users, and closes the pool. Close the writebehind.Writer first.
func (db *DB) Close() {
	if db.replicas.stop != nil {
		db.replicas.stop()
	}
	db.closeSeen()
	if db.referee != nil {
		db.referee.pool.Close()
	}
	db.pool.Close()
}

// InTx runs f in a transaction and commits it when f returns nil. It also stores the record from WithAudit.
func (db *DB) InTx(ctx context.Context, f func(pgx.Tx) error) error {
	_, err := db.stampedTx(ctx, func(tx pgx.Tx) error { return audited(ctx, tx, AuditOf(ctx), f) })
	return err
}

type lineError struct {
	text string
	err  error
}

func (e *lineError) Error() string { return e.text }
func (e *lineError) Unwrap() error { return e.err }

// OneLine returns an error that wraps err and whose text has one line. It leaves out repeated lines: errors of the
// driver may have a line for each attempt to connect. For example, "failed:\n\ta\n\ta\n\tb" becomes "failed: a; b".
func OneLine(err error) error {
	if err == nil || !strings.Contains(err.Error(), "\n") {
		return err
	}
	parts := strings.FieldsFunc(err.Error(), func(r rune) bool { return r == '\n' || r == '\t' })
	text := strings.Join(slices.Compact(parts), "; ")
	return &lineError{text: strings.ReplaceAll(text, ":; ", ": "), err: err} // a line that ends with ":" needs no ";"
}

func randomHex(bytes int) string {
	b := make([]byte, bytes)
	_, _ = rand.Read(b)
	return hex.EncodeToString(b)
}

// IsDiskFull reports whether Postgres refused a statement because its disk is full. The transaction is not stored.
func IsDiskFull(err error) bool {
	pe, ok := errors.AsType[*pgconn.PgError](err)
	return ok && pe.Code == "53100" // SQLSTATE disk_full
}
