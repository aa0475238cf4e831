package blob

import (
	"context"
	"io"

	"github.com/rookery-chat/rookery/persistence"
)

// Join returns a reader of the file of size bytes that the parts make up. They must be sorted by their start, and may
// overlap. Read returns ErrNotFound if bytes are missing, and repeats its first error.
func (b *Store) Join(ctx context.Context, parts []persistence.Part, size int64) io.ReadCloser {
	return &joinedParts{ctx: ctx, store: b, parts: parts, size: size}
}

type joinedParts struct {
	ctx          context.Context
	store        *Store
	parts        []persistence.Part // those that are not read to their end
	current      *Reader            // of parts[0]; nil: not open
	offset, size int64
	err          error
}

func (j *joinedParts) Read(p []byte) (n int, err error) {
	if j.err == nil {
		n, j.err = j.read(p)
	}
	return n, j.err
}

func (j *joinedParts) read(p []byte) (n int, err error) {
	if j.offset >= j.size {
		return 0, io.EOF
	}
	for len(j.parts) > 0 && j.parts[0].Start+j.parts[0].Size <= j.offset {
		_ = j.Close()
		j.parts = j.parts[1:]
	}
	if len(j.parts) == 0 || j.parts[0].Start > j.offset {
		return 0, ErrNotFound
	}
	if part := j.parts[0]; j.current == nil {
		if j.current, err = j.store.Open(j.ctx, part.StorageType, part.Path, j.offset-part.Start, part.Size); err != nil {
			return 0, err
		}
	}
	n, err = j.current.Read(p)
	j.offset += int64(n)
	if err == io.EOF { //nolint:errorlint // a wrapped EOF means a lost connection, and not that the blob is too short
		err = ErrNotFound
	}
	return n, err
}

func (j *joinedParts) Close() error {
	if j.current != nil {
		j.current.Close()
		j.current = nil
	}
	return nil
}

// DeleteParts deletes those of the parts that are in a storage of db, with their rows, and returns how many they are.
func (b *Store) DeleteParts(ctx context.Context, db *persistence.DB, parts []persistence.Part) (deleted int, err error) {
	isOwn := map[string]bool{} // by storage type
	for _, part := range parts {
		if _, isChecked := isOwn[part.StorageType]; !isChecked {
			if isOwn[part.StorageType], err = b.MayDelete(ctx, db, part.StorageType); err != nil {
				return deleted, err
			}
		}
		if !isOwn[part.StorageType] {
			continue
		}
		if err := b.Delete(ctx, part.StorageType, part.Path); err != nil {
			return deleted, err
		}
		if err := db.DeletePartRow(ctx, part.Path); err != nil {
			return deleted, err
		}
		deleted++
	}
	return deleted, nil
}

// sweepParts deletes expired uploads, and the next parts that nothing needs. Backups have no parts, so it doesn't wait for them.
func (s *Sweeper) sweepParts(ctx context.Context) (more bool, err error) {
	if err := s.DB.DeleteExpiredUploads(ctx); err != nil {
		return false, err
	}
	for _, storageType := range s.Blobs.StorageTypes() {
		parts, err := s.DB.UnneededParts(ctx, storageType, deletedFilesPerStep)
		if err != nil {
			return false, err
		}
		deleted, err := s.Blobs.DeleteParts(ctx, s.DB, parts)
		if err != nil {
			return false, err
		}
		if deleted > 0 {
			s.log().Info("deleted parts of uploads that have ended", "count", deleted)
		}
		more = more || deleted == deletedFilesPerStep
	}
	return more, nil
}
