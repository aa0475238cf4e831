package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"

	"github.com/rookery-chat/rookery/persistence/blob"
)

// maxBufferedFile is the size of the largest entry in files/ that is read into memory, to be stored beside others.
const maxBufferedFile = 4 << 20

// ErrLostFiles means that more files are damaged or missing in the pool than Archive.AllowedLost.
var ErrLostFiles = errors.New("files are damaged or missing in the backup's folder")

var errNoStoragePath = errors.New("it is not a path in a storage")

// isStoragePath is false for a path such as ../x.
func isStoragePath(name string) bool { return path.Clean("/"+name) == "/"+name }

// restoreFiles stores the files of the archive or of its pool, except those that the storage already has.
func (a *Archive) restoreFiles(ctx context.Context, storage *blob.Restorer) error {
	if a.Format != pooledFormat {
		return a.restoreEntries(ctx, storage)
	}
	err := a.readPool(ctx, stepRestoreFiles, func(ctx context.Context, f pooledFile) error {
		isNeeded, err := storage.Needs(ctx, f.path, f.checksum)
		if isNeeded {
			err = a.readPooled(ctx, f, func(content io.Reader) error { return storage.Write(ctx, f.path, content) })
		}
		return restoreFileError(f.path, err)
	})
	if err == nil && a.Lost > a.AllowedLost {
		return fmt.Errorf("%d of %d %w", a.Lost, a.Files, ErrLostFiles)
	}
	return err
}

// restoreEntries stores the entries in files/.
func (a *Archive) restoreEntries(ctx context.Context, storage *blob.Restorer) error {
	progress := &counter{report: a.progress, step: stepRestoreFiles, total: a.checked.files}
	return runTransfers(ctx, func(ctx context.Context, t *transfers) error {
		store := func(name string, checksum [sha256.Size]byte, content io.Reader) error {
			isNeeded, err := storage.Needs(ctx, name, checksum)
			if isNeeded {
				err = storage.Write(ctx, name, content)
			}
			return restoreFileError(name, err)
		}
		return a.read(ctx, nil /* no Progress */, func(e entry) error {
			name, isFile := strings.CutPrefix(e.name, filesFolder)
			switch {
			case !isFile:
				return nil
			case !isStoragePath(name):
				return restoreFileError(name, errNoStoragePath)
			case e.size > maxBufferedFile:
				defer progress.add(1)
				checksum := a.checked.largeFiles[e.name]
				return store(name, checksum, newCheckedReader(e.content, checksum))
			}
			content := make([]byte, e.size)
			if _, err := io.ReadFull(e.content, content); err != nil {
				return err
			}
			return t.start(e.size, func() error {
				defer progress.add(1)
				return whileBusy(ctx, func() error { return store(name, sha256.Sum256(content), bytes.NewReader(content)) })
			})
		})
	})
}

func restoreFileError(name string, err error) error {
	if _, namesFile := errors.AsType[*ReadError](err); err == nil || namesFile {
		return err
	}
	return fmt.Errorf("restore file %s: %w", name, err)
}
