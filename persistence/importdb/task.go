package importdb

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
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
	maxListedImports     = 50  // the list for clients leaves out the oldest imports, which are normally finished
	unfinishedImportDays = 7   // until an import that no owner continues expires
	importResultDays     = 90  // until a DONE import expires
	abandonedRunDays     = 14  // see sweepSpool
	importPartsPerStep   = 200 // how many uploaded parts one call of SweepTasks deletes
)

// receivedBytes is an SQL expression: how much of an export has arrived, as numbered parts or as rows of upload_part.
var receivedBytes = fmt.Sprintf(`greatest(received_bytes, least(stored_parts::bigint * %d, file_size))`, protocol.ImportPartSize)

// taskColumns are the fields of protocol.Import.
var taskColumns = `id, source, name, is_public, file_name, file_size, file_modified_at, stored_parts, ` + receivedBytes + `,
	state, found, preview, progress, result, error, created_at, discord`

var (
	selectImports = query(`SELECT ` + taskColumns + ` FROM import_task WHERE state <> 'DELETED' ORDER BY created_at DESC, id LIMIT $1`)
	selectImport  = query(`SELECT ` + taskColumns + ` FROM import_task WHERE state <> 'DELETED' AND id = $1`)

	// insertImport inserts nothing if there are $8 unfinished imports already. A file size ($6) of 0 skips UPLOADING.
	insertImport = query(`
		INSERT INTO import_task (id, source, name, is_public, file_name, file_size, file_modified_at, database_url, refresh_secret, discord, encrypted_token, state)
		SELECT $1, $2, $3, $4, $5, $6::bigint, coalesce($7, 'epoch'::timestamptz) /* a zero Instant is NULL */, nullif($9, ''), nullif($10, ''), $11, $12,
			CASE WHEN $6::bigint = 0 THEN 'CHECKING' ELSE 'UPLOADING' END
		WHERE (SELECT count(*) FROM import_task WHERE state NOT IN ('DONE', 'DELETED')) < $8
		RETURNING ` + taskColumns)

	appendToImport = query(`
		WITH advanced AS (
			UPDATE import_task SET received_bytes = $2::bigint + $3::bigint, changed_at = now(),
				state = CASE WHEN $2::bigint + $3::bigint = file_size THEN 'CHECKING' ELSE state END
			WHERE id = $1 AND state = 'UPLOADING' AND ` + receivedBytes + ` = $2 RETURNING id
		) ` + persistence.InsertPart)

	// countImportPart counts the part $2 (from 0) if it is the next one. The last part ends the upload. $3 is the part size.
	countImportPart = query(`
		UPDATE import_task SET stored_parts = stored_parts + 1, changed_at = now(),
			state = CASE WHEN (stored_parts + 1) * $3::bigint >= file_size THEN 'CHECKING' ELSE state END
		WHERE id = $1 AND state = 'UPLOADING' AND stored_parts = $2`)

	// startImport sets the state IMPORTING, or CHECKING if the export has not passed its check yet. It changes nothing
	// while any import is IMPORTING, or if an import from Semaphore has no URL. An empty $2 or $3 keeps the stored value.
	startImport = query(`
		UPDATE import_task SET state = CASE WHEN found IS NULL THEN 'CHECKING' ELSE 'IMPORTING' END, error = NULL, attempts = 0, changed_at = now(),
			database_url = coalesce(nullif($2, ''), database_url), refresh_secret = coalesce(nullif($3, ''), refresh_secret),
			discord = CASE WHEN $5::jsonb = '{}' THEN discord ELSE (discord::jsonb || jsonb_build_object('consent', $5::jsonb))::json END,
			encrypted_token = CASE WHEN discord ->> 'guildId' IS NOT NULL THEN coalesce($4, encrypted_token) END, keeps_messages = $6
		WHERE id = $1 AND state IN ('READY', 'FAILED') AND (source <> 'semaphore' OR coalesce(nullif($2, ''), database_url) IS NOT NULL)
			AND (discord ->> 'guildId' IS NULL OR coalesce($4, encrypted_token) IS NOT NULL)
			AND NOT EXISTS (SELECT FROM import_task WHERE state = 'IMPORTING')`)

	deleteImport = query(`UPDATE import_task SET state = 'DELETED', database_url = NULL, refresh_secret = NULL, encrypted_token = NULL, changed_at = now()
		WHERE id = $1 AND state <> 'DELETED' AND (state <> 'IMPORTING' OR discord IS NOT NULL)`)

	// expireImports marks imports as DELETED: unfinished ones after $2 days, and DONE ones after $3 days. $1 is the time now.
	expireImports = query(`
		UPDATE import_task SET state = 'DELETED', database_url = NULL, refresh_secret = NULL, encrypted_token = NULL, changed_at = now()
		WHERE state IN ('UPLOADING', 'READY', 'FAILED') AND changed_at < $1::timestamptz - make_interval(days => $2)
			OR state = 'DONE' AND changed_at < $1::timestamptz - make_interval(days => $3)`)

	// selectUnneededParts returns an import whose parts nobody reads any more.
	selectUnneededParts = query(`SELECT id FROM import_task WHERE state = 'DELETED' OR state = 'DONE' AND stored_parts > 0 ORDER BY id LIMIT 1`)
	resetStoredParts    = query(`UPDATE import_task SET stored_parts = 0 WHERE id = $1`)
	deleteDeletedImport = query(`DELETE FROM import_task WHERE id = $1 AND state = 'DELETED'`)
)

// Errors of requests about imports.
var (
	ErrNoTask            = protocol.NotFound(protocol.ReasonImportNotFound, "There is no such import")
	errManyImports       = protocol.Conflict(protocol.ReasonTooManyImports, fmt.Sprintf("There are %d unfinished imports already: complete or delete one first", protocol.MaxImports))
	errImportRunning     = protocol.Conflict(protocol.ReasonImportRunning, "Another import is running: wait for its end")
	errImportIncomplete  = protocol.Conflict(protocol.ReasonImportUploadIncomplete, "The upload is not complete")
	errImportNeedsURL    = protocol.BadRequest(protocol.ReasonImportURLRequired, "The server has deleted the URL of the old database: enter it again")
	errImportDone        = protocol.Conflict(protocol.ReasonImportComplete, "The import is complete")
	errImportUndeletable = protocol.Conflict(protocol.ReasonImportRunning, "The import is running: delete it afterwards")
)

// Tasks lists the latest imports that instance owners have started in the web client, the newest first.
func Tasks(ctx context.Context, db *persistence.DB) ([]protocol.Import, error) {
	list, err := persistence.Collect(ctx, db.Pool(), scanImport, selectImports, maxListedImports)
	return list, persistence.TranslateError(err, "list imports")
}

// FindTask reads an import. It returns ErrNoTask if there is none with this ID.
func FindTask(ctx context.Context, db *persistence.DB, id protocol.AnyID) (protocol.Import, error) {
	list, err := persistence.Collect(ctx, db.Pool(), scanImport, selectImport, id)
	if err != nil || len(list) == 0 {
		return protocol.Import{}, cmp.Or[error](persistence.TranslateError(err, "read import"), ErrNoTask)
	}
	return list[0], nil
}

// changeTask runs a statement in a transaction, which also writes to the audit log, and reports whether it has changed a row.
func changeTask(ctx context.Context, db *persistence.DB, operation, sql string, args ...any) (isChanged bool, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		tag, err := tx.Exec(ctx, sql, args...)
		isChanged = tag.RowsAffected() > 0
		return err
	})
	return isChanged, persistence.TranslateError(err, operation)
}

// CreateTask stores a new import, whose upload can begin.
func CreateTask(ctx context.Context, db *persistence.DB, id protocol.AnyID, c protocol.CreateImport) (protocol.Import, error) {
	return createTask(ctx, db, id, c, remoteAccess{})
}

// CreateSemaphoreTask stores a new import from the database of a Semaphore server. Clients show databaseName: the
// address and the name of that database. If c.FileSize is 0, there is nothing to upload, and the import starts as CHECKING.
func CreateSemaphoreTask(ctx context.Context, db *persistence.DB, id protocol.AnyID, c protocol.CreateSemaphoreImport, databaseName string) (protocol.Import, error) {
	return createTask(ctx, db, id, protocol.CreateImport{
		Source: protocol.ImportFromSemaphore, Name: databaseName, FileName: c.FileName, FileSize: c.FileSize, FileModifiedAt: c.FileModifiedAt,
	}, remoteAccess{databaseURL: c.DatabaseURL, refreshSecret: c.RefreshSecret})
}

// CreateDiscordTask stores a new import from Discord's API, which starts as CHECKING.
func CreateDiscordTask(ctx context.Context, db *persistence.DB, id protocol.AnyID, source protocol.DiscordSource, name, token string) (_ protocol.Import, err error) {
	remote := remoteAccess{discord: &source}
	if source.GuildID != "" {
		if remote.token, err = encryptToken(db, id, token); err != nil {
			return protocol.Import{}, err
		}
	}
	return createTask(ctx, db, id, protocol.CreateImport{Source: protocol.DiscordOrigin, Name: name}, remote)
}

const tokenPurpose = "import token"

func encryptToken(db *persistence.DB, id protocol.AnyID, token string) ([]byte, error) {
	if token == "" {
		return nil, nil
	}
	return db.Encrypt(tokenPurpose, id.String(), []byte(token))
}

// remoteAccess is what an import needs to read a running server.
type remoteAccess struct {
	databaseURL, refreshSecret string
	discord                    *protocol.DiscordSource
	token                      []byte // encrypted
}

func createTask(ctx context.Context, db *persistence.DB, id protocol.AnyID, c protocol.CreateImport, remote remoteAccess) (protocol.Import, error) {
	var created []protocol.Import
	persistence.AuditOf(ctx).SetTarget(id)
	err := db.InTx(ctx, func(tx pgx.Tx) (err error) {
		created, err = persistence.Collect(ctx, tx, scanImport, insertImport,
			id, c.Source, c.Name, c.Public, c.FileName, c.FileSize, c.FileModifiedAt, protocol.MaxImports,
			remote.databaseURL, remote.refreshSecret, remote.discord, remote.token)
		return err
	})
	if err != nil || len(created) == 0 {
		return protocol.Import{}, cmp.Or[error](persistence.TranslateError(err, "create import"), errManyImports)
	}
	return created[0], nil
}

// AppendToTask records a stored part, unless another request was faster. The last part ends the upload.
func AppendToTask(ctx context.Context, db *persistence.DB, id protocol.AnyID, p persistence.Part) (isRecorded bool, err error) {
	return db.RecordPart(ctx, appendToImport, id, p)
}

// CountPart records that a numbered part is in the storage, and returns the import. It counts each part only once.
func CountPart(ctx context.Context, db *persistence.DB, id protocol.AnyID, number int) (protocol.Import, error) {
	if _, err := db.Pool().Exec(ctx, countImportPart, id, number, protocol.ImportPartSize); err != nil {
		return protocol.Import{}, persistence.TranslateError(err, "count part of an export")
	}
	return FindTask(ctx, db, id)
}

// StartTask hands a READY or FAILED import to the workers. It changes nothing if the import was started already.
func StartTask(ctx context.Context, db *persistence.DB, c protocol.StartImport, keepsMessages bool) (protocol.Import, error) {
	token, err := encryptToken(db, c.ID, c.Token)
	if err != nil {
		return protocol.Import{}, err
	}
	isStarted, err := changeTask(ctx, db, "start import", startImport,
		c.ID, c.DatabaseURL, c.RefreshSecret, token, c.Consent(), keepsMessages)
	if err != nil {
		return protocol.Import{}, err
	}
	i, err := FindTask(ctx, db, c.ID)
	if err != nil || isStarted {
		return i, err
	}
	switch { // the statement changed nothing: find out why
	case i.State == protocol.ImportUploading:
		return i, errImportIncomplete
	case i.State == protocol.ImportDone:
		return i, errImportDone
	case i.State == protocol.ImportFailed && i.Source == protocol.ImportFromSemaphore && c.DatabaseURL == "":
		return i, errImportNeedsURL
	case i.State == protocol.ImportFailed && i.Discord != nil && i.Discord.GuildID != "" && c.Token == "":
		return i, protocol.ErrDiscordToken
	case i.State == protocol.ImportReady, i.State == protocol.ImportFailed:
		return i, errImportRunning
	}
	return i, nil // the import is already being checked or imported
}

// DeleteTask deletes an import that does not run, or that reads Discord's API. SweepTasks deletes its parts later.
func DeleteTask(ctx context.Context, db *persistence.DB, id protocol.AnyID) error {
	if isDeleted, err := changeTask(ctx, db, "delete import", deleteImport, id); err != nil || isDeleted {
		return err
	}
	if _, err := FindTask(ctx, db, id); err != nil {
		return err
	}
	return errImportUndeletable
}

// SweepTasks marks expired imports as DELETED. Then it deletes some uploaded parts of one DONE or DELETED import.
// more is true if it has found such an import: call it again.
func SweepTasks(ctx context.Context, db *persistence.DB, blobs *blob.Store, log *slog.Logger, now protocol.Instant) (more bool, err error) {
	if _, err := db.Pool().Exec(ctx, expireImports, now, unfinishedImportDays, importResultDays); err != nil {
		return false, persistence.TranslateError(err, "expire imports")
	}
	if swept, err := db.Pool().Exec(ctx, sweepSpool, now, abandonedRunDays, importLock); err != nil || swept.RowsAffected() > 0 {
		return err == nil, persistence.TranslateError(err, "delete messages of an abandoned import")
	}
	ids, err := persistence.Collect(ctx, db.Pool(), pgx.RowTo[protocol.AnyID], selectUnneededParts)
	if err != nil || len(ids) == 0 {
		return false, persistence.TranslateError(err, "look for uploaded parts")
	}
	if isOwn, err := blobs.MayDelete(ctx, db, blobs.NewFileStorageType()); !isOwn {
		return false, err
	}
	if more, err := blobs.DeleteSome(ctx, blob.ImportFolder(ids[0]), importPartsPerStep); more || err != nil {
		return more, err
	}
	log.Info("deleted the uploaded export of an import", "folder", blob.ImportFolder(ids[0]))
	b := &pgx.Batch{}
	b.Queue(resetStoredParts, ids[0])    // a DONE import keeps its row, but must not be selected again
	b.Queue(deleteDeletedImport, ids[0]) // only a DELETED import loses its row
	return true, persistence.TranslateError(db.Pool().SendBatch(ctx, b).Close(), "delete import")
}

// scanImport reads taskColumns. Stored reports tell misplaced messages from repaired ones only by their text.
func scanImport(row pgx.CollectableRow) (protocol.Import, error) {
	entry, err := pgx.RowToStructByPos[protocol.Import](row)
	markMisplaced := func(reasons []protocol.ImportReason) {
		for i := range reasons {
			reasons[i].Misplaced = reasons[i].Text == Misplaced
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
