package importdb

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/internal/declared"
	"github.com/rookery-chat/rookery/protocol"
)

// query declares an SQL text for TestPrepareAllQueries of package persistence, and returns it.
var query = declared.Query

// importLock is the key of the advisory lock that a running import holds. It is "impo" in ASCII.
const importLock = 0x696d706f

// importWait is how long Start waits for the lock. Postgres needs a moment to release a killed import's lock.
const importWait = 5 * time.Second

var (
	tryImportLock = query(`SELECT pg_try_advisory_lock($1::integer, 0)`)

	selectUnfinishedRun = query(`SELECT id, started_at FROM import_run WHERE origin = $1 AND finished_at IS NULL`)
	startRun            = query(`INSERT INTO import_run (origin) VALUES ($1) RETURNING id, started_at`)
	finishRun           = query(`
		WITH unlisted AS (DELETE FROM import_listing WHERE run_id = $1) UPDATE import_run SET finished_at = now() WHERE id = $1`)

	selectImportSteps = query(`SELECT name, done, report FROM import_part WHERE run_id = $1`)
	putImportStep     = query(`
		INSERT INTO import_part (run_id, name, done, report) VALUES ($1, $2, $3, $4)
		ON CONFLICT (run_id, name) DO UPDATE SET done = excluded.done, report = excluded.report`)
)

// ErrRunning means that another import uses the database.
var ErrRunning = errors.New("another import is running: wait for its end, or stop it")

// Import copies rows of another chat server into the database. It keeps timestamps and, if possible, IDs, and notifies
// nobody. It leaves the rows of earlier imports alone, even if they were changed or deleted here. The exceptions: it replaces
// the texts of messages that were edited on the other server, corrects their times, and adds missing pictures, file contents
// and settings (setting.go). An import of a whole database also follows its changes and deletions: see follow.go.
//
// An Import has its own connection, which holds a lock against a second import. It is not safe for concurrent use.
type Import struct {
	db   *persistence.DB
	conn *pgx.Conn
	run  int32 // ID of the row in import_run

	origin string

	order       Order // a cache
	hasRenewals bool

	Started   protocol.Instant // when the run began, maybe before an interruption
	Continued bool             // an earlier call of Start has begun this run

	// KeepsMessages forbids changing or removing the messages of earlier imports, because the export may be forged.
	KeepsMessages bool
}

// Start begins or continues an import from the server origin. It returns ErrRunning if another one is running.
func Start(ctx context.Context, db *persistence.DB, origin string) (*Import, error) {
	pooled, err := db.Pool().Acquire(ctx)
	if err != nil {
		return nil, persistence.TranslateError(err, "start import")
	}
	i := &Import{db: db, conn: pooled.Hijack(), origin: origin}
	if err := i.start(ctx, origin); err != nil {
		i.Close()
		return nil, persistence.TranslateError(err, "start import")
	}
	return i, nil
}

// start takes the advisory lock, and finds or stores the run.
func (i *Import) start(ctx context.Context, origin string) error {
	waitCtx, cancel := context.WithTimeout(ctx, importWait)
	defer cancel()
	err := persistence.AwaitLock(waitCtx, i.conn, tryImportLock, importLock) // repeats the query until it gets the lock
	if waitCtx.Err() != nil && ctx.Err() == nil {                            // importWait has passed, so another process has the lock
		return ErrRunning
	}
	if err != nil {
		return err
	}
	if err := i.conn.QueryRow(ctx, selectHasRenewals).Scan(&i.hasRenewals); err != nil {
		return err
	}
	err = i.conn.QueryRow(ctx, selectUnfinishedRun, origin).Scan(&i.run, &i.Started)
	i.Continued = err == nil
	if errors.Is(err, pgx.ErrNoRows) {
		err = i.conn.QueryRow(ctx, startRun, origin).Scan(&i.run, &i.Started)
	}
	return err
}

// Close releases the lock. The import can be continued unless Finish was called.
func (i *Import) Close() { _ = i.conn.Close(context.Background()) }

// Finish ends the run. The next Start begins a new one.
func (i *Import) Finish(ctx context.Context) error {
	_, err := i.conn.Exec(ctx, finishRun, i.run)
	return persistence.TranslateError(err, "finish import")
}

var selectCreatedCommunities = query(`SELECT id FROM import_row WHERE kind = 'community' AND run_id = $1 ORDER BY id LIMIT 20`)

// CreatedCommunities returns protocol.ImportResult.CommunityIDs.
func (i *Import) CreatedCommunities(ctx context.Context) ([]protocol.CommunityID, error) {
	list, err := persistence.Collect(ctx, i.conn, pgx.RowTo[protocol.CommunityID], selectCreatedCommunities, i.run)
	return list, persistence.TranslateError(err, "list imported communities")
}

// Step is the stored progress of one step of an import, such as copying the messages.
type Step struct {
	Name   string
	Done   bool   // false: an interrupted import must continue it
	Report []byte // JSON, in a format that the caller chooses
}

// Steps returns the steps that this run has stored.
func (i *Import) Steps(ctx context.Context) ([]Step, error) {
	list, err := persistence.Collect(ctx, i.conn, pgx.RowToStructByPos[Step], selectImportSteps, i.run)
	return list, persistence.TranslateError(err, "read steps of the import")
}

// Store runs writeRows, then calls progress and stores the step that it returns. All this is one transaction.
func (i *Import) Store(ctx context.Context, writeRows func(tx pgx.Tx) error, progress func() Step) error {
	err := pgx.BeginFunc(ctx, i.conn, func(tx pgx.Tx) error {
		if err := writeRows(tx); err != nil {
			return err
		}
		step := progress()
		_, err := tx.Exec(ctx, putImportStep, i.run, step.Name, step.Done, step.Report)
		return err
	})
	return persistence.OneLine(err) // errors of writeRows already name the failed operation
}
