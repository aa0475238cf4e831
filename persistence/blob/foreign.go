package blob

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"

	"github.com/rookery-chat/rookery/protocol"
)

// ForeignBucket reads the S3 bucket of another program, for an import. It is safe for concurrent use.
type ForeignBucket struct {
	store  *Store
	folder string // of the URL
}

// OpenForeignBucket opens the bucket with a URL like Config.URL, and checks that it can be reached.
func OpenForeignBucket(ctx context.Context, address string) (*ForeignBucket, error) {
	bucketURL, err := url.Parse(address)
	if err != nil || storageTypes[bucketURL.Scheme] != protocol.StorageS3 {
		return nil, errors.New("the address of the bucket must be a URL that begins with s3://") // err could reveal a secret
	}
	skipOptionalChecksums(bucketURL)
	bucket, err := openURL(ctx, bucketURL.String())
	if err != nil {
		return nil, fmt.Errorf("open bucket: %w", err)
	}
	store := storeOf(bucket, bucketURL)
	if err := store.CheckAccess(ctx); err != nil {
		return nil, errors.Join(err, store.Close())
	}
	return &ForeignBucket{store, folderOf(bucketURL)}, nil
}

// Open returns the content of an object, or ErrNotFound.
func (b *ForeignBucket) Open(ctx context.Context, key string) (io.ReadCloser, error) {
	path := b.folder + key
	size, err := b.store.Size(ctx, protocol.StorageS3, path)
	if errors.Is(err, ErrNotFound) && path != key { // the keys may include the folder
		path = key
		size, err = b.store.Size(ctx, protocol.StorageS3, path)
	}
	if err != nil {
		return nil, err
	}
	r, err := b.store.Open(ctx, protocol.StorageS3, path, 0 /* offset */, size)
	if err != nil {
		return nil, err
	}
	return foreignObject{r}, nil
}

type foreignObject struct{ *Reader }

func (o foreignObject) Close() error {
	o.Reader.Close()
	return nil
}

// Close closes the bucket.
func (b *ForeignBucket) Close() error { return b.store.Close() }
