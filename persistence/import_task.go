package persistence

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	"gocloud.dev/blob"

	"github.com/rookery-chat/rookery/protocol"
)

// An import from the web client has a row in import_task, which goes through these states:
//   - UPLOADING: an instance owner uploads an export in parts. They go to the storage of files, which all nodes share.
//   - CHECKING: a background worker counts the records of the export, and stores the counts in the column "found".
//   - READY: the import waits until the owner starts it.
//   - IMPORTING: a worker carries out the import. It ends as DONE or FAILED. The owner can start a FAILED import again.
//
// Semaphore is another chat server. An import from it reads its database directly, at a URL. If the import also gets the
// secret with which Semaphore signs logins, users need not log in again. URL and secret are deleted when the import ends.

const (
	importFolder         = "imports/" // of the uploaded parts, in the storage of files
	maxListedImports     = 50         // the list for clients leaves out the oldest imports, which are normally finished
	unfinishedImportDays = 7          // until an import that no owner continues expires
	importResultDays     = 90         // until a DONE import expires
	importPartsPerStep   = 200        // how many uploaded parts one call of SweepImports deletes
)

// importColumns are the fields of protocol.Import.
const importColumns = `id, source, name, is_public, file_name, file_size, file_modified_at, stored_parts, state, found, preview, progress, result, error, created_at`

var (
	selectImports = query(`SELECT ` + importColumns + ` FROM import_task WHERE state <> 'DELETED' ORDER BY created_at DESC, id LIMIT $1`)
	selectImport  = query(`SELECT ` + importColumns + ` FROM import_task WHERE state <> 'DELETED' AND id = $1`)

	// insertImport inserts nothing if there are $8 unfinished imports already. A file size ($6) of 0 skips UPLOADING.
	insertImport = query(`
		INSERT INTO import_task (id, source, name, is_public, file_name, file_size, file_modified_at, database_url, refresh_secret, state)
		SELECT $1, $2, $3, $4, $5, $6::bigint, coalesce($7, 'epoch'::timestamptz) /* a zero Instant is NULL */, nullif($9, ''), nullif($10, ''),
			CASE WHEN $6::bigint = 0 THEN 'CHECKING' ELSE 'UPLOADING' END
		WHERE (SELECT count(*) FROM import_task WHERE state NOT IN ('DONE', 'DELETED')) < $8
		RETURNING ` + importColumns)

	// countImportPart counts the part $2 (from 0) if it is the next one. The last part ends the upload. $3 is the part size.
	countImportPart = query(`
		UPDATE import_task SET stored_parts = stored_parts + 1, changed_at = now(),
			state = CASE WHEN (stored_parts + 1) * $3::bigint >= file_size THEN 'CHECKING' ELSE state END
		WHERE id = $1 AND state = 'UPLOADING' AND stored_parts = $2`)

	// startImport sets the state IMPORTING, or CHECKING if the export has not passed its check yet. It changes nothing
	// while any import is IMPORTING, or if an import from Semaphore has no URL. An empty $2 or $3 keeps the stored value.
	startImport = query(`
		UPDATE import_task SET state = CASE WHEN found IS NULL THEN 'CHECKING' ELSE 'IMPORTING' END, error = NULL, attempts = 0, changed_at = now(),
			database_url = coalesce(nullif($2, ''), database_url), refresh_secret = coalesce(nullif($3, ''), refresh_secret)
		WHERE id = $1 AND state IN ('READY', 'FAILED') AND (source <> 'semaphore' OR coalesce(nullif($2, ''), database_url) IS NOT NULL)
			AND NOT EXISTS (SELECT FROM import_task WHERE state = 'IMPORTING')`)

	deleteImport = query(`UPDATE import_task SET state = 'DELETED', database_url = NULL, refresh_secret = NULL, changed_at = now() WHERE id = $1 AND state NOT IN ('IMPORTING', 'DELETED')`)

	// expireImports marks imports as DELETED: unfinished ones after $2 days, and DONE ones after $3 days. $1 is the time now.
	expireImports = query(`
		UPDATE import_task SET state = 'DELETED', database_url = NULL, refresh_secret = NULL, changed_at = now()
		WHERE state IN ('UPLOADING', 'READY', 'FAILED') AND changed_at < $1::timestamptz - make_interval(days => $2)
			OR state = 'DONE' AND changed_at < $1::timestamptz - make_interval(days => $3)`)

	// selectUnneededParts returns an import whose parts nobody reads any more.
	selectUnneededParts = query(`SELECT id FROM import_task WHERE state = 'DELETED' OR state = 'DONE' AND stored_parts > 0 ORDER BY id LIMIT 1`)
	resetStoredParts    = query(`UPDATE import_task SET stored_parts = 0 WHERE id = $1`)
	deleteDeletedImport = query(`DELETE FROM import_task WHERE id = $1 AND state = 'DELETED'`)
)

// Errors of requests about imports.
var (
	ErrNoImport          = protocol.NotFound(protocol.ReasonImportNotFound, "There is no such import")
	errManyImports       = protocol.Conflict(protocol.ReasonTooManyImports, fmt.Sprintf("There are %d unfinished imports already: complete or delete one first", protocol.MaxImports))
	errImportRunning     = protocol.Conflict(protocol.ReasonImportRunning, "Another import is running: wait for its end")
	errImportIncomplete  = protocol.Conflict(protocol.ReasonImportUploadIncomplete, "The upload is not complete")
	errImportNeedsURL    = protocol.BadRequest(protocol.ReasonImportURLRequired, "The server has deleted the URL of the old database: enter it again")
	errImportDone        = protocol.Conflict(protocol.ReasonImportComplete, "The import is complete")
	errImportUndeletable = protocol.Conflict(protocol.ReasonImportRunning, "The import is running: delete it afterwards")
)

// Imports lists the latest imports that instance owners have started in the web client, the newest first.
func (db *DB) Imports(ctx context.Context) ([]protocol.Import, error) {
	return listRows(ctx, db, "list imports", scanImport, selectImports, maxListedImports)
}

// FindImport reads an import. It returns ErrNoImport if there is none with this ID.
func (db *DB) FindImport(ctx context.Context, id protocol.AnyID) (protocol.Import, error) {
	return readRow(ctx, db, "read import", ErrNoImport, scanImport, selectImport, id)
}

// CreateImport stores a new import, whose upload can begin.
func (db *DB) CreateImport(ctx context.Context, id protocol.AnyID, c protocol.CreateImport) (protocol.Import, error) {
	return db.insertImport(ctx, id, c, "" /* database URL */, "" /* refresh secret */)
}

// CreateSemaphoreImport stores a new import from the database of a Semaphore server. Clients show databaseName: the
// address and the name of that database. If c.FileSize is 0, there is nothing to upload, and the import starts as CHECKING.
func (db *DB) CreateSemaphoreImport(ctx context.Context, id protocol.AnyID, c protocol.CreateSemaphoreImport, databaseName string) (protocol.Import, error) {
	return db.insertImport(ctx, id, protocol.CreateImport{
		Source: protocol.ImportFromSemaphore, Name: databaseName, FileName: c.FileName, FileSize: c.FileSize, FileModifiedAt: c.FileModifiedAt,
	}, c.DatabaseURL, c.RefreshSecret)
}

func (db *DB) insertImport(ctx context.Context, id protocol.AnyID, c protocol.CreateImport, databaseURL, refreshSecret string) (protocol.Import, error) {
	return readRow(ctx, db, "create import", errManyImports, scanImport, insertImport,
		id, c.Source, c.Name, c.Public, c.FileName, c.FileSize, c.FileModifiedAt, protocol.MaxImports, databaseURL, refreshSecret)
}

// ImportPartPath returns the path of an uploaded part in the storage that receives new files (NewFileStorageType).
func ImportPartPath(id protocol.AnyID, number int) string {
	return importFolder + id.String() + "/" + strconv.Itoa(number)
}

// CountImportPart records that a part is in the storage, and returns the import. It counts each part only once.
func (db *DB) CountImportPart(ctx context.Context, id protocol.AnyID, number int) (protocol.Import, error) {
	if err := db.exec(ctx, "count part of an export", countImportPart, id, number, protocol.ImportPartSize); err != nil {
		return protocol.Import{}, err
	}
	return db.FindImport(ctx, id)
}

// StartImportTask hands a READY or FAILED import to the workers. It changes nothing if the import was started already.
func (db *DB) StartImportTask(ctx context.Context, c protocol.StartImport) (protocol.Import, error) {
	started, err := db.pool.Exec(ctx, startImport, c.ID, c.DatabaseURL, c.RefreshSecret)
	if err != nil {
		return protocol.Import{}, translateError(err, "start import")
	}
	i, err := db.FindImport(ctx, c.ID)
	if err != nil || started.RowsAffected() > 0 {
		return i, err
	}
	switch { // the statement changed nothing: find out why
	case i.State == protocol.ImportUploading:
		return i, errImportIncomplete
	case i.State == protocol.ImportDone:
		return i, errImportDone
	case i.State == protocol.ImportFailed && i.Source == protocol.ImportFromSemaphore && c.DatabaseURL == "":
		return i, errImportNeedsURL
	case i.State == protocol.ImportReady, i.State == protocol.ImportFailed:
		return i, errImportRunning
	}
	return i, nil // the import is already being checked or imported
}

// DeleteImport deletes an import that does not run. SweepImports deletes its parts later.
func (db *DB) DeleteImport(ctx context.Context, id protocol.AnyID) error {
	deleted, err := db.pool.Exec(ctx, deleteImport, id)
	if err != nil || deleted.RowsAffected() > 0 {
		return translateError(err, "delete import")
	}
	if _, err := db.FindImport(ctx, id); err != nil {
		return err
	}
	return errImportUndeletable
}

// SweepImports marks expired imports as DELETED. Then it deletes some uploaded parts of one DONE or DELETED import.
// more is true if it has found such an import: call it again.
func (s *FileSweeper) SweepImports(ctx context.Context, now protocol.Instant) (more bool, err error) {
	if err := s.DB.exec(ctx, "expire imports", expireImports, now, unfinishedImportDays, importResultDays); err != nil {
		return false, err
	}
	id, err := readValue[protocol.AnyID](ctx, s.DB, "look for uploaded parts", selectUnneededParts)
	if err != nil || id.IsZero() {
		return false, err
	}
	storageType := s.Blobs.NewFileStorageType()
	opts := &blob.ListOptions{Prefix: importFolder + id.String() + "/"}
	parts, next, err := s.Blobs.buckets[storageType].ListPage(ctx, blob.FirstPageToken, importPartsPerStep, opts)
	if err != nil {
		return false, OneLine(fmt.Errorf("list uploaded parts: %w", err))
	}
	for _, part := range parts {
		if err := s.Blobs.Delete(ctx, storageType, part.Key); err != nil {
			return false, err
		}
	}
	if len(next) > 0 {
		return true, nil
	}
	b := &pgx.Batch{}
	b.Queue(resetStoredParts, id)    // a DONE import keeps its row, but must not be selected again
	b.Queue(deleteDeletedImport, id) // only a DELETED import loses its row
	return true, translateError(s.DB.pool.SendBatch(ctx, b).Close(), "delete import")
}

// ImportClaimTime is how long a worker's claim lasts unless it is extended. Afterwards another worker takes over.
const ImportClaimTime = 20 * time.Second

var (
	// claimImport gives the worker $1 the next import that no other worker carries out, for the interval $2.
	claimImport = query(`
		UPDATE import_task SET worker_id = $1, claimed_until = now() + $2::interval, attempts = attempts + 1
		WHERE id = (
			SELECT id FROM import_task WHERE state IN ('CHECKING', 'IMPORTING') AND (claimed_until IS NULL OR claimed_until <= now())
			ORDER BY changed_at, id LIMIT 1 FOR UPDATE SKIP LOCKED
		) RETURNING id, source, name, is_public, file_name, file_size, stored_parts, state, attempts, coalesce(database_url, '') AS database_url,
			coalesce(refresh_secret, '') AS refresh_secret`)

	extendImportClaim = query(`
		UPDATE import_task SET progress = $3, claimed_until = now() + $4::interval
		WHERE id = $1 AND worker_id = $2 AND state IN ('CHECKING', 'IMPORTING')`)

	releaseImport = query(`
		UPDATE import_task SET claimed_until = now() + $3::interval, progress = NULL, attempts = attempts - 1 WHERE id = $1 AND worker_id = $2`)

	// finishImportTask keeps the URL and the secret only for a READY import, which still needs them.
	finishImportTask = query(`
		UPDATE import_task SET state = $3, found = coalesce($4, found), preview = coalesce($7, preview), result = $5, error = $6, progress = NULL, worker_id = NULL, claimed_until = NULL,
			attempts = 0, changed_at = now(), database_url = CASE WHEN $3 = 'READY' THEN database_url END,
			refresh_secret = CASE WHEN $3 = 'READY' THEN refresh_secret END
		WHERE id = $1 AND worker_id = $2 AND state IN ('CHECKING', 'IMPORTING')`)
)

// ClaimedImport is an import that a worker carries out.
type ClaimedImport struct {
	ID       protocol.AnyID
	Source   string
	Name     string
	Public   bool
	FileName string
	FileSize int64
	Parts    int    // number of uploaded parts
	State    string // CHECKING or IMPORTING
	Attempts int    // how often a worker has begun this work, including now

	// Semaphore only. Never put them into a log or an error, because the URL contains a password.
	DatabaseURL, RefreshSecret string
}

// ClaimImport gives a worker the next import to carry out; nil: there is none.
func (db *DB) ClaimImport(ctx context.Context, worker protocol.AnyID) (*ClaimedImport, error) {
	return findRow(ctx, db, "look for an import", scanStruct[ClaimedImport], claimImport, worker, ImportClaimTime)
}

// ExtendImportClaim stores the progress of an import. A worker must call it every few seconds. isOwn is false if
// somebody has deleted the import, or another worker has taken it: then the worker must stop.
func (db *DB) ExtendImportClaim(ctx context.Context, id, worker protocol.AnyID, p protocol.ImportProgress) (isOwn bool, err error) {
	return db.execAndReportChange(ctx, "store progress of an import", extendImportClaim, id, worker, &p, ImportClaimTime)
}

// ReleaseImport lets any worker continue an import after a delay. This attempt does not count, as if it had not begun.
func (db *DB) ReleaseImport(ctx context.Context, id, worker protocol.AnyID, delay time.Duration) error {
	return db.exec(ctx, "release import", releaseImport, id, worker, delay)
}

// ImportTaskOutcome is how the work on an import has ended.
type ImportTaskOutcome struct {
	State   string                  // protocol.ImportReady, ImportDone or ImportFailed
	Found   []protocol.ImportCount  // how many records of each kind the export has; nil keeps the stored counts
	Preview *protocol.ImportPreview // nil keeps the stored one
	Result  *protocol.ImportResult
	Error   *string
}

// FinishImportTask stores how the work of a worker has ended.
func (db *DB) FinishImportTask(ctx context.Context, id, worker protocol.AnyID, o ImportTaskOutcome) error {
	return db.exec(ctx, "finish import", finishImportTask, id, worker, o.State, o.Found, o.Result, o.Error, o.Preview)
}

// scanImport reads importColumns. Stored reports tell misplaced messages from repaired ones only by their text.
func scanImport(row pgx.CollectableRow) (protocol.Import, error) {
	entry, err := scanStruct[protocol.Import](row)
	markMisplaced := func(reasons []protocol.ImportReason) {
		for i := range reasons {
			reasons[i].Misplaced = reasons[i].Text == ImportMisplaced
		}
	}
	if entry.Preview != nil {
		markMisplaced(entry.Preview.Reasons)
	}
	if entry.Result != nil {
		markMisplaced(entry.Result.Reasons)
	}
	return entry, err
}
