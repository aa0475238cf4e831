package persistence

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"gocloud.dev/blob"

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
		WHERE deleted_at IS NOT NULL AND id > $1 AND ` + noBackupIsRunning + ` ORDER BY id LIMIT $2`)

	// deleteFileRows keeps a row until clients were notified of the deletion (untold_after IS NULL), for one day at most.
	deleteFileRows = query(`
		DELETE FROM file
		WHERE id = ANY ($1) AND deleted_at IS NOT NULL AND (untold_after IS NULL OR deleted_at < now() - interval '1 day')`)

	// selectOrphanPaths returns which of the paths $1 belong to no file and no import. Two kinds of paths are matched by
	// the ID in them: scaled images (thumbnails/ID-width) and uploaded parts of imports (imports/ID/number).
	selectOrphanPaths = query(`
		SELECT b.path FROM unnest($1::text[]) AS b (path)
		WHERE ` + noBackupIsRunning + `
			AND NOT EXISTS (SELECT FROM file f WHERE f.storage_path = b.path)
			AND NOT EXISTS (SELECT FROM file f WHERE f.thumbnail_path = b.path)
			AND NOT EXISTS (SELECT FROM file f WHERE f.id = substring(b.path FROM '^thumbnails/([0-9a-f-]{36})-[0-9]+$')::uuid)
			AND NOT EXISTS (SELECT FROM import_task t
				WHERE t.id = substring(b.path FROM '^` + importFolder + `([0-9a-f-]{36})/')::uuid)`)
)

const (
	deletedFilesPerStep = 200

	// minOrphanAge is the age at which bytes without a row are deleted. Uploads store their bytes before the row.
	minOrphanAge = 24 * time.Hour
)

// FileSweeper deletes the bytes of deleted files, and orphans: bytes that belong to no row of the table file. It works
// in steps and remembers its position. Several nodes may do this at the same time, each with its own FileSweeper.
type FileSweeper struct {
	DB    *DB
	Blobs *Blobs

	mu          sync.Mutex
	lastDeleted protocol.FileID // last file of the previous step of SweepDeleted
	firstErr    error           // first error of SweepDeleted in the current pass
	nextFolder  int             // index in blobFolders of the folder that SweepOrphans reads next
}

type deletedFile struct {
	ID              protocol.FileID
	StorageType     string
	Path, Thumbnail string
	IsImage         bool
}

// SweepDeleted deletes the bytes and thumbnails of the next files that are marked as deleted, and then their rows. It
// skips files whose bytes cannot be deleted. At the end of a pass over all files, it returns false and the error of the
// first skipped file. The next call begins a new pass, which retries the skipped files.
func (s *FileSweeper) SweepDeleted(ctx context.Context, _ protocol.Instant) (more bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	files, err := listRows(ctx, s.DB, "list deleted files",
		scanStruct[deletedFile], selectDeletedFiles, zeroNotNull(protocol.AnyID(s.lastDeleted)), deletedFilesPerStep)
	if err != nil {
		return false, err
	}
	var swept []protocol.FileID
	for _, f := range files {
		s.lastDeleted = f.ID
		if err := s.deleteBytes(ctx, f); err != nil {
			s.firstErr = cmp.Or(s.firstErr, fmt.Errorf("delete bytes of file %s: %w", f.ID, err))
		} else {
			swept = append(swept, f.ID)
		}
	}
	if err := s.DB.exec(ctx, "delete rows of deleted files", deleteFileRows, swept); err != nil {
		return false, err
	}
	if len(files) == deletedFilesPerStep {
		return true, nil
	}
	err = s.firstErr
	s.lastDeleted, s.firstErr = protocol.FileID{}, nil
	return false, err
}

// deleteBytes deletes the bytes of a file, its thumbnail and its smaller versions. It is no error if some do not exist.
func (s *FileSweeper) deleteBytes(ctx context.Context, f deletedFile) error {
	err := s.Blobs.Delete(ctx, f.StorageType, f.Path)
	if f.Thumbnail != "" {
		err = errors.Join(err, s.Blobs.Delete(ctx, f.StorageType, f.Thumbnail))
	}
	if f.IsImage {
		for _, width := range protocol.ScaledWidths {
			err = errors.Join(err, s.Blobs.Delete(ctx, f.StorageType, PreviewPath(f.ID, width)),
				s.Blobs.Delete(ctx, f.StorageType, ScaledPath(f.ID, width))) // made by an earlier release
		}
	}
	return err
}

// serverBlobPath matches this server's own paths. SweepOrphans must spare all others: they may be the operator's files.
var serverBlobPath = regexp.MustCompile(`^(?:` +
	`[0-9a-f]{2}/[0-9a-f]{30}|` + // a file
	`thumbnails/[0-9a-f-]{36}(?:\.jpg|-[0-9]+)|` + // a thumbnail (ID.jpg) or a scaled image (ID-width)
	`imports/[0-9a-f-]{36}/[0-9]+` + // an uploaded part of an import (ID/number)
	`)(?:\.[0-9a-f]+\.tmp)?$`) // any of them may be half-written

// blobFolders has the folders of a storage: 256 for files (see NewBlobPath), one for thumbnails and one for imports.
var blobFolders = func() []string {
	folders := []string{thumbnailFolder, importFolder}
	for n := range 256 {
		folders = append(folders, fmt.Sprintf("%02x/", n))
	}
	return folders
}()

// SweepOrphans deletes old orphans in the next folder of each storage. more reports whether there are other folders.
func (s *FileSweeper) SweepOrphans(ctx context.Context, now protocol.Instant) (more bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := now.Time().Add(-minOrphanAge)
	for _, storageType := range s.Blobs.StorageTypes() {
		if err := s.sweepFolder(ctx, storageType, blobFolders[s.nextFolder], before); err != nil {
			return false, err
		}
	}
	s.nextFolder = (s.nextFolder + 1) % len(blobFolders)
	return s.nextFolder != 0, nil
}

func (s *FileSweeper) sweepFolder(ctx context.Context, storageType, prefix string, before time.Time) error {
	return s.Blobs.list(ctx, storageType, prefix, func(blobs []*blob.ListObject) error {
		var paths []string
		for _, b := range blobs {
			if serverBlobPath.MatchString(b.Key) && b.ModTime.Before(before) {
				paths = append(paths, b.Key)
			}
		}
		if len(paths) == 0 {
			return nil
		}
		orphans, err := listRows(ctx, s.DB, "look for orphaned bytes", pgx.RowTo[string], selectOrphanPaths, paths)
		if err != nil {
			return err
		}
		for _, path := range orphans {
			if err := s.Blobs.Delete(ctx, storageType, path); err != nil {
				return err
			}
		}
		return nil
	})
}

var lockForBackup = query(`SELECT pg_advisory_lock_shared($1::integer, 0)`)

// KeepDeletedFiles makes all nodes keep the bytes of deleted files until conn is closed. Call it before a backup reads.
func KeepDeletedFiles(ctx context.Context, conn *pgx.Conn) error {
	_, err := conn.Exec(ctx, lockForBackup, backupLock)
	return err
}
