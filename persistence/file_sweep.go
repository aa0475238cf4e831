package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A running backup holds the advisory lock with the two keys backupLock and 0.
const backupLock = 0x6261636b // "back" in ASCII

// noBackupIsRunning is an SQL condition for statements that select bytes to delete. Files that are deleted while a backup
// runs keep their bytes until it ends, because the backup's copy of the database still has them. In pg_locks, classid and
// objid are the keys of a lock, and objsubid = 2 means that it has two keys.
//
// The backup takes its lock before it reads the database. So if a statement sees a deleted file and no lock, any later
// backup also sees the file as deleted, and does not need its bytes.
var noBackupIsRunning = fmt.Sprintf(`NOT EXISTS (SELECT FROM pg_locks
	WHERE locktype = 'advisory' AND classid = %d AND objid = 0 AND objsubid = 2
		AND database = (SELECT oid FROM pg_database WHERE datname = current_database()))`, backupLock)

var (
	selectDeletedFiles = query(`
		SELECT id, storage_type, storage_path, coalesce(thumbnail_path, ''), file_type = 'IMAGE' FROM file
		WHERE deleted_at IS NOT NULL AND id > $1 AND NOT ` + isEvidence + ` AND NOT ` + IsFileInTrash + `
			AND NOT ` + keepsPath("file.storage_path") + ` AND ` + noBackupIsRunning + ` ORDER BY id LIMIT $2`)

	// deleteFileRows keeps a row until clients were notified of the deletion (untold_after IS NULL), for one day at most.
	deleteFileRows = query(`
		DELETE FROM file
		WHERE id = ANY ($1) AND deleted_at IS NOT NULL AND (untold_after IS NULL OR deleted_at < now() - interval '1 day')`)

	// selectOrphanPaths returns which of the paths $1 belong to no file, upload or import. Two kinds of paths are matched by
	// the ID in them: scaled images (thumbnails/ID-width) and uploaded parts of imports (imports/ID/number).
	selectOrphanPaths = query(`
		SELECT b.path FROM unnest($1::text[]) AS b (path)
		WHERE NOT EXISTS (SELECT FROM file f WHERE f.storage_path = b.path)
			AND NOT EXISTS (SELECT FROM file f WHERE f.thumbnail_path = b.path)
			AND NOT EXISTS (SELECT FROM file f WHERE f.id = substring(b.path FROM '^thumbnails/([0-9a-f-]{36})-[0-9]+$')::uuid)
			AND NOT EXISTS (SELECT FROM upload_part p WHERE p.path = b.path)
			AND NOT ` + keepsPath("b.path") + `
			AND NOT EXISTS (SELECT FROM import_task t
				WHERE t.id = substring(b.path FROM '^imports/([0-9a-f-]{36})/')::uuid)`)
	selectDeletableOrphans = query(selectOrphanPaths + ` AND ` + noBackupIsRunning)

	selectLastFilePaths = query(`
		SELECT left(storage_path, 1), max(storage_path COLLATE "C") FROM file
		WHERE storage_type = $1 AND deleted_at IS NULL AND size > 0 GROUP BY 1`)
)

// DeletedFile is a file that is marked as deleted.
type DeletedFile struct {
	ID              protocol.FileID
	StorageType     string
	Path, Thumbnail string
	IsImage         bool
}

// DeletedFiles lists a page of the files whose bytes can be deleted.
func (db *DB) DeletedFiles(ctx context.Context, after protocol.FileID, limit int) ([]DeletedFile, error) {
	return listRows(ctx, db, "list deleted files", scanStruct[DeletedFile], selectDeletedFiles, zeroNotNull(protocol.AnyID(after)), limit)
}

// DeleteFileRows deletes the rows of deleted files. Delete their bytes first.
func (db *DB) DeleteFileRows(ctx context.Context, files []protocol.FileID) error {
	return db.exec(ctx, "delete rows of deleted files", deleteFileRows, files)
}

// OrphanPaths returns those of the paths that belong to no file, upload or import.
func (db *DB) OrphanPaths(ctx context.Context, paths []string) ([]string, error) {
	return listRows(ctx, db, "look for orphaned bytes", pgx.RowTo[string], selectOrphanPaths, paths)
}

// LastFilePaths returns the last path of a stored file for each first character. It reads the whole table.
func (db *DB) LastFilePaths(ctx context.Context, storageType string) (map[string]string, error) {
	paths, err := CollectMap[string, string](ctx, db.pool, selectLastFilePaths, storageType)
	return paths, TranslateError(err, "look for the last paths of files")
}

// DeletableOrphans is like OrphanPaths, but returns none while a backup is running.
func (db *DB) DeletableOrphans(ctx context.Context, paths []string) ([]string, error) {
	return listRows(ctx, db, "look for orphaned bytes", pgx.RowTo[string], selectDeletableOrphans, paths)
}

var lockForBackup = query(`SELECT pg_advisory_lock_shared($1::integer, 0)`)

// KeepDeletedFiles makes all nodes keep the bytes of deleted files until conn is closed. Call it before a backup reads.
func KeepDeletedFiles(ctx context.Context, conn *pgx.Conn) error {
	_, err := conn.Exec(ctx, lockForBackup, backupLock)
	return err
}
