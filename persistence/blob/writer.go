package blob

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"

	cloudblob "gocloud.dev/blob"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	uploadPartSize    = 5 << 20 // bytes; S3 allows no smaller parts
	uploadConcurrency = 2       // parts that one upload sends at the same time, each from memory
)

// Create returns a writer for a new blob. The blob is stored only if Close returns nil, which it doesn't after a failed
// Write. To abort, cancel ctx before Close; a bucket may keep the uploaded parts until its own clean-up deletes them.
// In a directory, Write fails with a *disk.FullError before it takes the reserve.
// Create, Size and Open return protocol.ErrFileUnsupported if this server has no storage of the given type.
func (b *Store) Create(ctx context.Context, storageType, path string) (io.WriteCloser, error) {
	if b.unshared.Load() {
		return nil, ErrNotShared
	}
	if isFile(path) {
		b.hasNewFiles.Store(true)
		if err := b.markGuest(ctx); err != nil {
			return nil, err
		}
	}
	w, err := b.newWriter(ctx, storageType, path)
	if err != nil {
		return nil, err
	}
	if storageType == protocol.StorageLocal {
		w.content = disk.KeepReserve(b.dir, w.content)
	}
	return w, nil
}

// CheckRoom returns a *disk.FullError if a blob of the given size would be refused.
func (b *Store) CheckRoom(storageType string, size int64) error {
	if storageType != protocol.StorageLocal {
		return nil
	}
	return disk.CheckRoom(b.dir, size)
}

type writer struct {
	blob      io.WriteCloser
	content   io.Writer // writes to blob
	abort     context.CancelFunc
	err       error  // of a Write
	localPath string // empty in a bucket
}

func (b *Store) newWriter(ctx context.Context, storageType, path string) (*writer, error) {
	bucket, err := b.bucket(ctx, storageType)
	if err != nil {
		return nil, err
	}
	ctx, abort := context.WithCancel(ctx)
	options := &cloudblob.WriterOptions{
		ContentType: "application/octet-stream", BufferSize: uploadPartSize, MaxConcurrency: uploadConcurrency,
		BeforeWrite: ConfigureUpload,
	}
	var blob io.WriteCloser
	if storageType == protocol.StorageAzure {
		blob = startUpload(ctx, bucket, path, options)
	} else if blob, err = bucket.NewWriter(ctx, path, options); err != nil {
		abort()
		return nil, persistence.OneLine(fmt.Errorf("write blob: %w", err))
	}
	w := &writer{blob: blob, content: blob, abort: abort}
	if storageType == protocol.StorageLocal {
		w.localPath = filepath.Join(b.dir, filepath.FromSlash(path))
	}
	return w, nil
}

func (w *writer) Write(p []byte) (int, error) {
	n, err := w.content.Write(p)
	if err != nil {
		w.err = err
		w.abort()
	}
	return n, err
}

// Close syncs a file in a directory to the disk, so that it survives a loss of power.
func (w *writer) Close() error {
	defer w.abort()
	if err := cmp.Or(w.err, w.blob.Close()); err != nil || w.localPath == "" {
		return err
	}
	if err := persistence.SyncPath(w.localPath); err != nil {
		return fmt.Errorf("write blob: %w", err)
	}
	_ = persistence.SyncPath(filepath.Dir(w.localPath)) // syncs the file's name; fails where directories cannot be synced
	return nil
}

// pipedUpload replaces the writer of gocloud.dev 0.47 for Azure, which panics if an upload fails during Close.
type pipedUpload struct {
	*io.PipeWriter
	result func() error
}

func startUpload(ctx context.Context, bucket *cloudblob.Bucket, path string, options *cloudblob.WriterOptions) pipedUpload {
	content, pipe := io.Pipe()
	var upload errgroup.Group
	upload.Go(func() (err error) {
		defer func() { content.CloseWithError(err) }()
		defer panics.Recover(&err)
		return bucket.Upload(ctx, path, content, options)
	})
	return pipedUpload{pipe, upload.Wait}
}

func (u pipedUpload) Close() error { return cmp.Or(u.PipeWriter.Close(), u.result()) }
