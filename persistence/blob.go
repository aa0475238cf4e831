package persistence

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"gocloud.dev/blob"
	"gocloud.dev/blob/fileblob"
	"gocloud.dev/gcerrors"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	uploadPartSize    = 5 << 20 // bytes; S3 allows no smaller parts
	uploadConcurrency = 2       // parts that one upload sends at the same time, each from memory
	blobListPage      = 1000    // blobs that list reads at once
	thumbnailFolder   = "thumbnails/"
)

// ErrNoBlob means that there is no blob (the bytes of one file) with the given path.
var ErrNoBlob = errors.New("no such blob")

// BlobConfig says where the bytes of files are stored.
type BlobConfig struct {
	Dir string // a directory; OpenBlobs creates it if it does not exist
	// URL is the bucket for new files: s3://, azblob:// or gs://. Files that are already in Dir stay readable there.
	// If URL is empty, new files are stored in Dir. A file:// URL names a directory to use instead of Dir.
	URL string
}

// Blobs stores the bytes of files, in a bucket or in a directory. All nodes of a cluster must use the same one. The
// row of a file has the path of its bytes and their storage type: protocol.StorageLocal (the directory), StorageS3,
// StorageAzure or StorageGCS. Blobs is safe for concurrent use.
type Blobs struct {
	typeOfNewFiles string                  // a storage type
	buckets        map[string]*blob.Bucket // by storage type; the directory is opened as a Bucket, too
	dir            string                  // path of the directory
	unshared       atomic.Bool             // see SetUnshared
}

// storageTypes has the storage type for each scheme of a bucket URL.
var storageTypes = map[string]string{
	"s3": protocol.StorageS3, "azblob": protocol.StorageAzure, "gs": protocol.StorageGCS, "file": protocol.StorageLocal,
}

// OpenBlobs opens the storage. It does not check whether a bucket exists: see Blobs.CheckAccess.
func OpenBlobs(ctx context.Context, cfg BlobConfig) (*Blobs, error) {
	dir, err := filepath.Abs(cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("directory for files: %w", err)
	}
	storageType := protocol.StorageLocal
	var bucketURL *url.URL
	if cfg.URL != "" {
		if bucketURL, err = url.Parse(cfg.URL); err != nil {
			return nil, errors.New("the address of the bucket is not a URL") // err could reveal a secret in the URL
		}
		if storageType = storageTypes[bucketURL.Scheme]; storageType == "" {
			return nil, fmt.Errorf("a bucket is s3://, azblob://, gs:// or file://, not %q", bucketURL.Scheme)
		}
		if storageType == protocol.StorageLocal {
			dir = bucketURL.Path
		}
	}
	local, err := openDir(dir)
	if err != nil {
		return nil, err
	}
	buckets := map[string]*blob.Bucket{protocol.StorageLocal: local}
	if storageType != protocol.StorageLocal {
		skipOptionalChecksums(bucketURL)
		if buckets[storageType], err = blob.OpenBucket(ctx, bucketURL.String()); err != nil {
			return nil, errors.Join(fmt.Errorf("open bucket: %w", err), local.Close())
		}
	}
	return &Blobs{typeOfNewFiles: storageType, buckets: buckets, dir: dir}, nil
}

func openDir(dir string) (*blob.Bucket, error) {
	b, err := fileblob.OpenBucket(dir, &fileblob.Options{
		CreateDir: true, DirFileMode: 0o700, Metadata: fileblob.MetadataDontWrite,
		NoTempDir: true, // a finished file is renamed, which is only possible within a file system
	})
	if err != nil {
		return nil, fmt.Errorf("open directory for files: %w", err)
	}
	return b, nil
}

// skipOptionalChecksums changes the URL of an S3 bucket so that the client sends only required checksums. By default
// Amazon's library always sends checksums, but some S3-compatible servers refuse them. The URL stays unchanged for
// Amazon's own servers, for other kinds of buckets, and where the operator has configured checksums.
func skipOptionalChecksums(bucket *url.URL) {
	q := bucket.Query()
	isAmazon := !q.Has("endpoint") && os.Getenv("AWS_ENDPOINT_URL") == "" && os.Getenv("AWS_ENDPOINT_URL_S3") == ""
	if bucket.Scheme != "s3" || isAmazon {
		return
	}
	for param, variable := range map[string]string{
		"request_checksum_calculation": "AWS_REQUEST_CHECKSUM_CALCULATION",
		"response_checksum_validation": "AWS_RESPONSE_CHECKSUM_VALIDATION",
	} {
		if !q.Has(param) && os.Getenv(variable) == "" {
			q.Set(param, "when_required")
		}
	}
	bucket.RawQuery = q.Encode()
}

// NewFileStorageType returns the storage type in which this server stores new files.
func (b *Blobs) NewFileStorageType() string { return b.typeOfNewFiles }

// StorageTypes returns all storage types that this server can read.
func (b *Blobs) StorageTypes() []string { return slices.Sorted(maps.Keys(b.buckets)) }

// CheckAccess returns an error if the bucket for new files does not exist or cannot be reached.
func (b *Blobs) CheckAccess(ctx context.Context) error {
	ok, err := b.buckets[b.typeOfNewFiles].IsAccessible(ctx)
	switch {
	case err != nil:
		return OneLine(fmt.Errorf("reach bucket: %w", err))
	case !ok:
		return errors.New("reach bucket: it does not exist")
	}
	return nil
}

// Close closes the storage.
func (b *Blobs) Close() error {
	var err error
	for _, bucket := range b.buckets {
		err = errors.Join(err, bucket.Close())
	}
	return err
}

// NewBlobPath returns a random path, which nobody can guess, in one of 256 folders.
func NewBlobPath() string {
	name := randomHex(16 /* bytes */)
	return name[:2] + "/" + name[2:]
}

// ThumbnailPath returns the path of the thumbnail of a video.
func ThumbnailPath(id protocol.FileID) string { return thumbnailFolder + id.String() + ".jpg" }

// ScaledPath returns the path of a smaller version of an image.
func ScaledPath(id protocol.FileID, width int) string {
	return thumbnailFolder + id.String() + "-" + strconv.Itoa(width)
}

// Create returns a writer for a new blob. The blob is stored only if Close returns nil. To abort, cancel ctx before
// Close; a bucket may keep the uploaded parts until its own clean-up deletes them.
// Create, Size and Open return protocol.ErrFileUnsupported if this server has no storage of the given type.
func (b *Blobs) Create(ctx context.Context, storageType, path string) (io.WriteCloser, error) {
	if b.unshared.Load() {
		return nil, ErrStorageNotShared
	}
	bucket := b.buckets[storageType]
	if bucket == nil {
		return nil, protocol.ErrFileUnsupported
	}
	w, err := bucket.NewWriter(ctx, path, &blob.WriterOptions{
		ContentType: "application/octet-stream", BufferSize: uploadPartSize, MaxConcurrency: uploadConcurrency,
	})
	if err != nil {
		return nil, OneLine(fmt.Errorf("write blob: %w", err))
	}
	if storageType == protocol.StorageLocal {
		return &syncedFile{w, filepath.Join(b.dir, filepath.FromSlash(path))}, nil
	}
	return w, nil
}

// syncedFile is a new file in a directory. Close syncs it to the disk, so that it survives a loss of power.
type syncedFile struct {
	io.WriteCloser
	path string
}

func (f *syncedFile) Close() error {
	if err := f.WriteCloser.Close(); err != nil {
		return err
	}
	if err := SyncPath(f.path); err != nil {
		return fmt.Errorf("write blob: %w", err)
	}
	_ = SyncPath(filepath.Dir(f.path)) // syncs the file's name; fails where directories cannot be synced
	return nil
}

// SyncPath ensures that the content of a file, or the names in a directory, survive a loss of power.
func SyncPath(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// Delete deletes a blob. It returns nil if there is none.
func (b *Blobs) Delete(ctx context.Context, storageType, path string) error {
	if b.unshared.Load() {
		return ErrStorageNotShared
	}
	bucket := b.buckets[storageType]
	if bucket == nil {
		return fmt.Errorf("delete blob: this server has no storage of type %s", storageType)
	}
	if err := bucket.Delete(ctx, path); err != nil && gcerrors.Code(err) != gcerrors.NotFound {
		return OneLine(fmt.Errorf("delete blob: %w", err))
	}
	return nil
}

// list calls onBlobs with each page of the blobs whose path begins with prefix. It stops at the first error.
func (b *Blobs) list(ctx context.Context, storageType, prefix string, onBlobs func([]*blob.ListObject) error) error {
	for token := blob.FirstPageToken; len(token) > 0; {
		objects, next, err := b.buckets[storageType].ListPage(ctx, token, blobListPage, &blob.ListOptions{Prefix: prefix})
		if err != nil {
			return OneLine(fmt.Errorf("list blobs: %w", err))
		}
		if err := onBlobs(objects); err != nil {
			return err
		}
		token = next
	}
	return nil
}

// LocalPath returns the path of a blob in the file system. exists is false if the directory of b has no such blob.
func (b *Blobs) LocalPath(storageType, path string) (fullPath string, exists bool) {
	fullPath = filepath.Join(b.dir, filepath.FromSlash(path))
	_, err := os.Stat(fullPath)
	return fullPath, storageType == protocol.StorageLocal && err == nil
}

// Size returns the number of bytes of a blob. It returns ErrNoBlob if there is none.
func (b *Blobs) Size(ctx context.Context, storageType, path string) (int64, error) {
	size, err := b.size(ctx, storageType, path)
	return size, b.explainMissing(err)
}

func (b *Blobs) size(ctx context.Context, storageType, path string) (int64, error) {
	bucket := b.buckets[storageType]
	if bucket == nil {
		return 0, protocol.ErrFileUnsupported
	}
	attributes, err := bucket.Attributes(ctx, path)
	switch {
	case gcerrors.Code(err) == gcerrors.NotFound:
		return 0, ErrNoBlob
	case err != nil:
		return 0, OneLine(fmt.Errorf("look for blob: %w", err))
	}
	return attributes.Size, nil
}

const (
	blobReadTimeout  = time.Minute // how long one read may wait for the storage
	blobReadAttempts = 4           // how often one read is tried if the connection to the storage breaks
)

// Open returns a reader that begins at offset, or ErrNoBlob if there is no such blob. size is that of the whole blob.
func (b *Blobs) Open(ctx context.Context, storageType, path string, offset, size int64) (*BlobReader, error) {
	bucket := b.buckets[storageType]
	if bucket == nil {
		return nil, b.explainMissing(protocol.ErrFileUnsupported)
	}
	ctx, cancel := context.WithCancel(ctx)
	r := &BlobReader{ctx: ctx, cancel: cancel, bucket: bucket, path: path, size: size, offset: offset}
	r.timeout = time.AfterFunc(blobReadTimeout, cancel) // limits openStream; each Read starts the timer again
	if err := r.openStream(); err != nil {
		r.Close()
		return nil, b.explainMissing(err)
	}
	r.timeout.Stop()
	return r, nil
}

// BlobReader reads a blob from any offset. After a Seek or a broken connection, it sends a new request.
type BlobReader struct {
	ctx     context.Context
	cancel  context.CancelFunc
	timeout *time.Timer // runs only during a read; cancels ctx, so that all later reads fail, too
	bucket  *blob.Bucket
	path    string
	size    int64 // of the whole blob
	offset  int64 // of the next Read

	stream       *blob.Reader // nil before the first request and after a failed one
	streamOffset int64        // of the next byte of stream
}

func (r *BlobReader) openStream() error {
	r.closeStream()
	stream, err := r.bucket.NewRangeReader(r.ctx, r.path, r.offset, -1, nil) // -1: to the end
	switch {
	case gcerrors.Code(err) == gcerrors.NotFound:
		return ErrNoBlob
	case err != nil:
		return OneLine(fmt.Errorf("read blob: %w", err))
	}
	r.stream, r.streamOffset = stream, r.offset
	return nil
}

func (r *BlobReader) closeStream() {
	if r.stream != nil {
		_ = r.stream.Close() // closing a reader cannot lose data
		r.stream = nil
	}
}

// Read implements io.Reader.
func (r *BlobReader) Read(p []byte) (n int, err error) {
	if r.offset >= r.size {
		return 0, io.EOF
	}
	r.timeout.Reset(blobReadTimeout)
	defer r.timeout.Stop()
	for range blobReadAttempts {
		n, err = r.readOnce(p)
		if n > 0 || err == nil {
			return n, nil // ignores an error that came with bytes; if the problem persists, the next Read fails
		}
		r.closeStream()
	}
	return 0, err
}

func (r *BlobReader) readOnce(p []byte) (int, error) {
	if r.stream == nil || r.streamOffset != r.offset {
		if err := r.openStream(); err != nil {
			return 0, err
		}
	}
	n, err := r.stream.Read(p)
	r.offset += int64(n)
	r.streamOffset = r.offset
	return n, err
}

// Seek implements io.Seeker.
func (r *BlobReader) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += r.offset
	case io.SeekEnd:
		offset += r.size
	}
	if offset < 0 {
		return 0, errors.New("seek before the beginning")
	}
	r.offset = offset
	return offset, nil
}

// Close releases the connection to the storage.
func (r *BlobReader) Close() {
	r.timeout.Stop()
	r.cancel()
	r.closeStream()
}
