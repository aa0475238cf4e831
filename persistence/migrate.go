package persistence

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/pressly/goose/v3"
)

// migrations are numbered SQL files that Migrate applies in order. migrations/README.md has their rules.
//
//go:embed migrations/*.sql
var migrations embed.FS

const (
	// migrationLock is the key of the advisory lock that a node holds while it migrates ("rookery" in ASCII).
	migrationLock = 0x726f6f6b657279

	lockPoll = 100 * time.Millisecond // time between two attempts to get an advisory lock

	// migrationRetry is the time between two attempts of a migration that does not get a table lock. It is much longer
	// than lock_timeout in the migrations, so that other nodes can use the table most of the time.
	migrationRetry  = 5 * time.Second
	codeLockTimeout = "55P03" // the SQLSTATE of such a migration's error

	// migrationConns is how many connections package goose needs to run a migration without a transaction. They are not
	// part of the pool. The process still stays within its connection limit, because the pool has few connections then.
	migrationConns = 2
)

var (
	tryMigrationLock = query(`SELECT pg_try_advisory_lock($1)`)
	selectSchema     = query(`SELECT coalesce(max(version_id), 0) FROM ` + versionTable)
)

// Migrate applies all migrations that the database does not have yet. Nodes that start at the same time do this one
// after the other. Migrate returns an error and changes nothing if the database belongs to another application, or if
// its schema is too new for this server. Package goose runs the migrations.
func (db *DB) Migrate(ctx context.Context) error { return db.MigrateTo(ctx, math.MaxInt64) }

// MigrateTo is like Migrate, but applies no migration with a higher version.
func (db *DB) MigrateTo(ctx context.Context, version int64) error {
	return db.LockMigrations(ctx, func() error { return db.migrate(ctx, version) })
}

// Schema returns the number of the database's last migration, or 0 if it's empty. It fails for the same databases as Migrate.
func (db *DB) Schema(ctx context.Context) (int64, error) {
	if err := db.MigrateTo(ctx, 0); err != nil {
		return 0, err
	}
	return readValueOrZero[int64](ctx, db, "read the version of the schema", selectSchema)
}

// LockMigrations runs f while no other node migrates this database.
func (db *DB) LockMigrations(ctx context.Context, f func() error) error {
	conn, err := pgx.ConnectConfig(ctx, db.pool.Config().ConnConfig) // f may need all connections of the pool
	if err != nil {
		return OneLine(fmt.Errorf("connect to migrate: %w", err))
	}
	defer func() { _ = conn.Close(context.WithoutCancel(ctx)) }() // this also releases the lock
	if err := applySessionSettings(ctx, conn); err != nil {
		return OneLine(fmt.Errorf("connect to migrate: %w", err))
	}
	if err := AwaitLock(ctx, conn, tryMigrationLock, migrationLock); err != nil {
		return OneLine(fmt.Errorf("lock migrations: %w", err))
	}
	return f()
}

// migrate does the work of MigrateTo, while the node holds migrationLock.
func (db *DB) migrate(ctx context.Context, version int64) error {
	if err := db.refuseForeignDatabase(ctx); err != nil {
		return err
	}
	sqlDB := stdlib.OpenDB(*db.pool.Config().ConnConfig, stdlib.OptionAfterConnect(applySessionSettings))
	defer func() { _ = sqlDB.Close() }()
	sqlDB.SetMaxOpenConns(migrationConns)
	provider, err := goose.NewProvider(goose.DialectPostgres, sqlDB, Migrations(),
		goose.WithTableName(versionTable), goose.WithDisableGlobalRegistry(true), goose.WithLogger(goose.NopLogger()))
	if err != nil {
		return fmt.Errorf("read migrations: %w", err)
	}
	if err := db.checkVersion(ctx, provider); err != nil {
		return err
	}
	pending, err := provider.HasPending(ctx)
	if err != nil {
		return OneLine(fmt.Errorf("find new migrations: %w", err))
	}
	if !pending || version == 0 {
		return nil
	}
	db.log.Info("migrating the database, which takes minutes if it is large")
	start := time.Now()
	for {
		applied, err := provider.UpTo(ctx, version)
		if len(applied) > 0 { // empty after an error, or if nothing was left to apply
			db.log.Info("database migrated", "schema", applied[len(applied)-1].Source.Version, "took", time.Since(start))
		}
		if err == nil {
			return nil
		}
		pgErr, ok := errors.AsType[*pgconn.PgError](err)
		if !ok || pgErr.Code != codeLockTimeout { // only a lock timeout is worth another attempt
			return OneLine(fmt.Errorf("migrate database: %w", err))
		}
		db.log.Warn("the migration waits until a long transaction ends, such as a backup")
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(migrationRetry):
		}
	}
}

// AwaitLock takes an advisory lock by repeating the query tryLock until it selects true. A query that waits for the lock
// would hold a snapshot, and CREATE INDEX CONCURRENTLY in the migration of another node would wait for that snapshot.
func AwaitLock(ctx context.Context, conn *pgx.Conn, tryLock string, key int64) error {
	for {
		var locked bool
		if err := conn.QueryRow(ctx, tryLock, key).Scan(&locked); err != nil || locked {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(lockPoll):
		}
	}
}

// Migrations returns the embedded SQL files, for tools that compare schemas.
func Migrations() fs.FS {
	files, _ := fs.Sub(migrations, "migrations") // fails only if the name is not valid
	return files
}

// NewestSchema returns the number of the last migration that this program has. The manual names releases by it.
func NewestSchema() int64 {
	files, _ := fs.ReadDir(Migrations(), ".") // sorted by name, and so by version; reading embedded files can't fail
	var version int64
	_, _ = fmt.Sscanf(files[len(files)-1].Name(), "%d_", &version) // "00001_user.sql" gives 1; goose refuses other names
	return version
}

const versionTable = "schema_migration" // in which package goose records the numbers of the applied migrations

// compatibilityComment is the format of the SQL COMMENT on versionTable, which a migration sets if it removes something.
// A server cannot use the schema if its newest migration is below the number in the comment. See migrations/README.md.
const compatibilityComment = "oldest compatible schema: %d"

// OldestCompatibleSchema returns the number that this program's migrations leave in the compatibilityComment.
func OldestCompatibleSchema() (version int64) {
	files, _ := fs.ReadDir(Migrations(), ".")
	for _, file := range files {
		text, _ := fs.ReadFile(Migrations(), file.Name())
		if _, comment, found := strings.Cut(string(text), "COMMENT ON TABLE "+versionTable+" IS '"); found {
			_, _ = fmt.Sscanf(comment, compatibilityComment, &version)
		}
	}
	return version
}

// selectTables lists the tables and views in the schema that the server uses, without those of extensions (deptype 'e').
var selectTables = query(`
	SELECT c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
	WHERE n.nspname = current_schema() AND c.relkind IN ('r', 'p', 'v', 'm', 'f') -- all kinds of tables and views
		AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e')
	ORDER BY c.relname`)

var selectCompatibility = query(`SELECT coalesce(obj_description(to_regclass('` + versionTable + `'), 'pg_class'), '')`)

// refuseForeignDatabase returns an error if the database belongs to another application, because it has other tables.
func (db *DB) refuseForeignDatabase(ctx context.Context) error {
	tables, err := Collect(ctx, db.pool, pgx.RowTo[string], selectTables)
	if err != nil {
		return OneLine(fmt.Errorf("list the tables of the database: %w", err))
	}
	isNew := len(tables) == 0 || len(tables) == 1 && tables[0] == versionTable // the first start may have been interrupted
	isRookery := slices.Contains(tables, versionTable) && slices.Contains(tables, "app_user")
	if isNew || isRookery {
		return nil
	}
	return fmt.Errorf("the database belongs to another application, whose table %q is in it, and stays unchanged: "+
		"give Rookery an empty database, and take over the data of another chat server with rookery import", tables[0])
}

// checkVersion returns an error if the schema is newer than this server and does not support it any more. If a newer
// schema still supports this server, checkVersion only logs that: servers of the previous release must be able to start
// during an upgrade, and when the operator goes back to that release.
func (db *DB) checkVersion(ctx context.Context, provider *goose.Provider) error {
	applied, known, err := provider.GetVersions(ctx) // the newest migration in the database, and in this server
	if err != nil {
		return OneLine(fmt.Errorf("read the version of the schema: %w", err))
	}
	if applied <= known {
		return nil
	}
	var comment string
	if err := db.pool.QueryRow(ctx, selectCompatibility).Scan(&comment); err != nil {
		return OneLine(fmt.Errorf("read which servers can use the schema: %w", err))
	}
	var oldestCompatible int64
	_, err = fmt.Sscanf(comment, compatibilityComment, &oldestCompatible) // fails if no migration has set a limit
	if err == nil && known < oldestCompatible {
		return fmt.Errorf("a newer Rookery has upgraded the database, and this one is too old for it: "+
			"start a newer one, or restore a backup from before the upgrade "+
			"(the schema is %d and needs a server of schema %d, this one has %d)", applied, oldestCompatible, known)
	}
	db.log.Warn("a newer Rookery has upgraded the database, this one can still use it", "schema", applied, "own", known)
	return nil
}
