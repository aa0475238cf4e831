package blob

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const deletedFilesPerStep = 200

// Sweeper deletes the bytes of deleted files, and orphans: bytes that belong to no row of the table file. It works
// in steps and remembers its position. Several nodes may do this at the same time, each with its own Sweeper.
// It deletes nothing in a storage that DB does not own.
type Sweeper struct {
	DB    *persistence.DB
	Blobs *Store
	Log   *slog.Logger // nil: nothing is logged
	// IsConfirmed means that the operator wants all orphans deleted, however many there are.
	IsConfirmed bool

	mu          sync.Mutex
	lastDeleted protocol.FileID // last file of the previous step of SweepDeleted
	firstErr    error           // first error of SweepDeleted in the current pass
	pass        orphanPass
}

// SweepDeleted deletes the bytes and thumbnails of the next files that are marked as deleted, and then their rows. It
// skips files whose bytes cannot be deleted. At the end of a pass over all files, it returns false and the error of the
// first skipped file. The next call begins a new pass, which retries the skipped files.
// A pass ends with the parts of uploads that have ended.
func (s *Sweeper) SweepDeleted(ctx context.Context, _ protocol.Instant) (more bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	files, err := s.DB.DeletedFiles(ctx, s.lastDeleted, deletedFilesPerStep)
	if err != nil {
		return false, err
	}
	var swept []protocol.FileID
	var paths []string
	isOwn := map[string]bool{} // by storage type
	for _, f := range files {
		s.lastDeleted = f.ID
		if _, isChecked := isOwn[f.StorageType]; !isChecked {
			isOwn[f.StorageType], err = s.Blobs.MayDelete(ctx, s.DB, f.StorageType)
			s.firstErr = cmp.Or(s.firstErr, err)
		}
		if !isOwn[f.StorageType] {
			continue // the row stays, so that the bytes go after a handover
		}
		if err := s.deleteBytes(ctx, f); err != nil {
			s.firstErr = cmp.Or(s.firstErr, fmt.Errorf("delete bytes of file %s: %w", f.ID, err))
		} else {
			swept, paths = append(swept, f.ID), append(paths, f.Path)
		}
	}
	s.logDeleted("removed deleted files from the storage", paths)
	if err := s.DB.DeleteFileRows(ctx, swept); err != nil {
		return false, err
	}
	if len(files) == deletedFilesPerStep {
		return true, nil
	}
	if more, err = s.sweepParts(ctx); more {
		return true, nil
	}
	err = cmp.Or(s.firstErr, err)
	s.lastDeleted, s.firstErr = protocol.FileID{}, nil
	return false, err
}

// deleteBytes deletes the bytes of a file, its thumbnail and its smaller versions. It is no error if some do not exist.
func (s *Sweeper) deleteBytes(ctx context.Context, f persistence.DeletedFile) error {
	err := s.Blobs.Delete(ctx, f.StorageType, f.Path)
	if f.Thumbnail != "" {
		err = errors.Join(err, s.Blobs.Delete(ctx, f.StorageType, f.Thumbnail))
	}
	if f.IsImage {
		err = errors.Join(err, s.Blobs.Delete(ctx, f.StorageType, PreviewPath(f.ID, FullWidth)))
		for _, width := range protocol.ScaledWidths {
			err = errors.Join(err, s.Blobs.Delete(ctx, f.StorageType, PreviewPath(f.ID, width)),
				s.Blobs.Delete(ctx, f.StorageType, ScaledPath(f.ID, width))) // made by an earlier release
		}
	}
	return err
}

func (s *Sweeper) log() *slog.Logger { return cmp.Or(s.Log, slog.New(slog.DiscardHandler)) }

// logDeleted names the paths, under which the operator finds the files in a backup.
func (s *Sweeper) logDeleted(message string, paths []string) {
	if len(paths) > 0 {
		s.log().Info(message, "count", len(paths), "paths", paths)
	}
}
