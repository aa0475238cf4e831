package blob

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	cloudblob "gocloud.dev/blob"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	deletedFilesPerStep = 200

	// minOrphanAge is the age at which bytes without a row are deleted. Uploads store their bytes before the row.
	minOrphanAge = 24 * time.Hour
)

// Sweeper deletes the bytes of deleted files, and orphans: bytes that belong to no row of the table file. It works
// in steps and remembers its position. Several nodes may do this at the same time, each with its own Sweeper.
type Sweeper struct {
	DB    *persistence.DB
	Blobs *Store

	mu          sync.Mutex
	lastDeleted protocol.FileID // last file of the previous step of SweepDeleted
	firstErr    error           // first error of SweepDeleted in the current pass
	nextFolder  int             // index in folders of the folder that SweepOrphans reads next
}

// SweepDeleted deletes the bytes and thumbnails of the next files that are marked as deleted, and then their rows. It
// skips files whose bytes cannot be deleted. At the end of a pass over all files, it returns false and the error of the
// first skipped file. The next call begins a new pass, which retries the skipped files.
func (s *Sweeper) SweepDeleted(ctx context.Context, _ protocol.Instant) (more bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	files, err := s.DB.DeletedFiles(ctx, s.lastDeleted, deletedFilesPerStep)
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
	if err := s.DB.DeleteFileRows(ctx, swept); err != nil {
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
func (s *Sweeper) deleteBytes(ctx context.Context, f persistence.DeletedFile) error {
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

// SweepOrphans deletes old orphans in the next folder of each storage. more reports whether there are other folders.
func (s *Sweeper) SweepOrphans(ctx context.Context, now protocol.Instant) (more bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := now.Time().Add(-minOrphanAge)
	for _, storageType := range s.Blobs.StorageTypes() {
		if err := s.sweepFolder(ctx, storageType, folders[s.nextFolder], before); err != nil {
			return false, err
		}
	}
	s.nextFolder = (s.nextFolder + 1) % len(folders)
	return s.nextFolder != 0, nil
}

func (s *Sweeper) sweepFolder(ctx context.Context, storageType, prefix string, before time.Time) error {
	return s.Blobs.list(ctx, storageType, prefix, func(blobs []*cloudblob.ListObject) error {
		var paths []string
		for _, b := range blobs {
			if ownPath.MatchString(b.Key) && b.ModTime.Before(before) {
				paths = append(paths, b.Key)
			}
		}
		if len(paths) == 0 {
			return nil
		}
		orphans, err := s.DB.OrphanPaths(ctx, paths)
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
