package blob

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"

	cloudblob "gocloud.dev/blob"
	"gocloud.dev/blob/fileblob"
	"gocloud.dev/gcerrors"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// ErrNotFound means that there is no blob (the bytes of one file) with the given path.
var ErrNotFound = errors.New("no such blob")

// Config says where the bytes of files are stored.
type Config struct {
	Dir string // a directory; Open creates it if it does not exist
	// URL is the bucket for new files, with an optional folder: s3://, azblob:// or gs://.
	// Files that are already in Dir stay readable there.
	// If URL is empty, new files are stored in Dir. A file:// URL names a directory to use instead of Dir.
	URL string

	db *persistence.DB
}

// Of returns the Config for the files of a database. Without one, as for a restore, a folder in the URL always applies.
func (c Config) Of(db *persistence.DB) Config {
	c.db = db
	return c
}

// Store stores the bytes of files, in a bucket or in a directory. All nodes of a cluster must use the same one. The
// row of a file has the path of its bytes and their storage type: protocol.StorageLocal (the directory), StorageS3,
// StorageAzure or StorageGCS. Store is safe for concurrent use.
type Store struct {
	typeOfNewFiles string                       // a storage type
	buckets        map[string]*cloudblob.Bucket // by storage type; the directory is opened as a Bucket, too
	dir            string                       // path of the directory
	bucketURL      *url.URL                     // nil without one
	folder         *folderChoice                // nil unless bucketURL names a folder
	unshared       atomic.Bool                  // see SetUnshared
	isGuest        atomic.Bool                  // the storage for new files is another database's
	hasNewFiles    atomic.Bool                  // since the database was last known to own it, or has left a guestMarker
}

// storageTypes has the storage type for each scheme of a bucket URL.
var storageTypes = map[string]string{
	"s3": protocol.StorageS3, "azblob": protocol.StorageAzure, "gs": protocol.StorageGCS, "file": protocol.StorageLocal,
}

// Open opens the storage. It does not check whether a bucket exists: see Store.CheckAccess.
func Open(ctx context.Context, cfg Config) (*Store, error) {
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
	b := &Store{typeOfNewFiles: storageType, dir: dir, bucketURL: bucketURL}
	b.buckets = map[string]*cloudblob.Bucket{protocol.StorageLocal: local}
	if storageType != protocol.StorageLocal {
		if err := b.openBucket(ctx, cfg.db); err != nil {
			return nil, errors.Join(fmt.Errorf("open bucket: %w", err), b.Close())
		}
	}
	return b, nil
}

func openDir(dir string) (*cloudblob.Bucket, error) {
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
	if customEndpoint(bucket) == "" {
		return
	}
	q := bucket.Query()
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

// storeOf returns a Store without a directory.
func storeOf(bucket *cloudblob.Bucket, bucketURL *url.URL) *Store {
	storageType := storageTypes[bucketURL.Scheme]
	return &Store{typeOfNewFiles: storageType, buckets: map[string]*cloudblob.Bucket{storageType: bucket}, bucketURL: bucketURL}
}

// NewFileStorageType returns the storage type in which this server stores new files.
func (b *Store) NewFileStorageType() string { return b.typeOfNewFiles }

// NewFileDir returns the directory for new files, or "" if they go to a bucket.
func (b *Store) NewFileDir() string {
	if b.typeOfNewFiles != protocol.StorageLocal {
		return ""
	}
	return b.dir
}

// String names the storage for new files. It omits the URL of a bucket, which may contain a secret.
func (b *Store) String() string { return cmp.Or(b.NewFileDir(), "the bucket of --blob-url") }

// StorageTypes returns all storage types that this server can read.
func (b *Store) StorageTypes() []string { return slices.Sorted(maps.Keys(b.buckets)) }

// CheckAccess returns an error if the bucket for new files does not exist or cannot be reached.
func (b *Store) CheckAccess(ctx context.Context) error {
	bucket, err := b.bucket(ctx, b.typeOfNewFiles)
	if err != nil {
		return fmt.Errorf("reach bucket: %w", err)
	}
	var ok bool
	err = retryStalled(ctx, func(ctx context.Context) (err error) {
		ok, err = bucket.IsAccessible(ctx)
		return err
	})
	switch {
	case err != nil:
		return persistence.OneLine(fmt.Errorf("reach bucket: %w", b.withHint(err)))
	case !ok:
		return b.withHint(errors.New("reach bucket: it does not exist"))
	}
	return nil
}

// Close closes the storage.
func (b *Store) Close() error {
	var err error
	if b.folder != nil {
		err = b.folder.atTop.Close()
	}
	for _, bucket := range b.buckets {
		err = errors.Join(err, bucket.Close())
	}
	return err
}

// Delete deletes a blob. It returns nil if there is none. See MayDelete.
func (b *Store) Delete(ctx context.Context, storageType, path string) error {
	if b.unshared.Load() {
		return ErrNotShared
	}
	bucket, err := b.bucket(ctx, storageType)
	if err != nil {
		return fmt.Errorf("delete blob from the storage of type %s: %w", storageType, err)
	}
	if err := bucket.Delete(ctx, path); err != nil && gcerrors.Code(err) != gcerrors.NotFound {
		return persistence.OneLine(fmt.Errorf("delete blob: %w", err))
	}
	return nil
}

// DeleteSome deletes at most limit blobs of a folder, in the storage for new files. more reports whether it has others.
func (b *Store) DeleteSome(ctx context.Context, folder string, limit int) (more bool, err error) {
	bucket, err := b.bucket(ctx, b.typeOfNewFiles)
	if err != nil {
		return false, err
	}
	objects, next, err := readPage(ctx, bucket, cloudblob.FirstPageToken, limit, cloudblob.ListOptions{Prefix: folder})
	if err != nil {
		return false, persistence.OneLine(fmt.Errorf("list blobs: %w", err))
	}
	for _, o := range objects {
		if err := b.Delete(ctx, b.typeOfNewFiles, o.Key); err != nil {
			return false, err
		}
	}
	return len(next) > 0, nil
}

// LocalPath returns the path of a blob in the file system. exists is false if the directory of b has no such blob.
func (b *Store) LocalPath(storageType, path string) (fullPath string, exists bool) {
	fullPath = filepath.Join(b.dir, filepath.FromSlash(path))
	_, err := os.Stat(fullPath)
	return fullPath, storageType == protocol.StorageLocal && err == nil
}

// Size returns the number of bytes of a blob. It returns ErrNotFound if there is none.
func (b *Store) Size(ctx context.Context, storageType, path string) (int64, error) {
	size, err := b.size(ctx, storageType, path)
	return size, b.explainMissing(err)
}

func (b *Store) size(ctx context.Context, storageType, path string) (int64, error) {
	bucket, err := b.bucket(ctx, storageType)
	if err != nil {
		return 0, err
	}
	var attributes *cloudblob.Attributes
	err = retryStalled(ctx, func(ctx context.Context) (err error) {
		attributes, err = bucket.Attributes(ctx, path)
		return err
	})
	switch {
	case gcerrors.Code(err) == gcerrors.NotFound:
		return 0, ErrNotFound
	case err != nil:
		return 0, persistence.OneLine(fmt.Errorf("look for blob: %w", err))
	}
	return attributes.Size, nil
}
