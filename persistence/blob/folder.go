package blob

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	cloudblob "gocloud.dev/blob"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// folderChoice decides where the files of a URL like s3://bucket/folder are. Release 1.0.0 ignored the folder, so a server
// may have its files at the top of the bucket. The bucket may be down at the start, so the choice waits for its first use.
type folderChoice struct {
	inFolder, atTop *Store
	newestFiles     []string // paths
	claim           string   // persistence.StorageClaim.Database
	chosen          atomic.Pointer[Store]
}

func folderOf(bucketURL *url.URL) string {
	return strings.TrimPrefix(strings.Trim(bucketURL.Path, "/")+"/", "/")
}

// openInFolder opens a bucket's folder, which is empty or ends with a slash.
func openInFolder(ctx context.Context, bucketURL *url.URL, folder string) (*cloudblob.Bucket, error) {
	bucket, err := openURL(ctx, bucketURL.String())
	if err != nil || folder == "" {
		return bucket, err
	}
	return cloudblob.PrefixedBucket(bucket, folder), nil
}

func (c *folderChoice) choose(ctx context.Context) (*Store, error) {
	if chosen := c.chosen.Load(); chosen != nil {
		return chosen, nil
	}
	chosen, err := c.find(ctx)
	if err != nil {
		return nil, err
	}
	c.chosen.CompareAndSwap(nil, chosen)
	return c.chosen.Load(), nil
}

// find follows the newest file that is in only one place. What others keep at the top of the bucket doesn't count.
func (c *folderChoice) find(ctx context.Context) (*Store, error) {
	isAnyInBoth := false
	for _, path := range c.newestFiles {
		isInFolder, folderErr := c.inFolder.hasReadable(ctx, path)
		isAtTop, topErr := c.atTop.hasReadable(ctx, path)
		switch err := cmp.Or(folderErr, topErr); {
		case err != nil:
			return nil, err
		case isAtTop && !isInFolder:
			return c.atTop, nil
		case isInFolder && !isAtTop:
			return c.inFolder, nil
		}
		isAnyInBoth = isAnyInBoth || isInFolder
	}
	if len(c.newestFiles) > 0 && !isAnyInBoth { // denied access must not decide
		return c.inFolder, c.inFolder.CheckAccess(ctx)
	}
	if isAnyInBoth || c.claim == "" {
		return c.inFolder, nil
	}
	// Release 1.0.0 may have claimed the top. Then other nodes may be about to store the first file there.
	marker, err := c.atTop.readMarker(ctx, c.atTop.typeOfNewFiles, ownerMarker)
	if strings.Contains(marker, strconv.Quote(c.claim)) {
		return c.atTop, nil
	}
	if isAccessDenied(err) {
		err = nil
	}
	return c.inFolder, err
}

// hasReadable allows for credentials that are only for the folder, or that may not list: S3 then denies a missing file.
// It reads the file, because the answer to a HEAD request doesn't say whether the bucket exists.
func (b *Store) hasReadable(ctx context.Context, path string) (bool, error) {
	start, err := b.readMarker(ctx, b.typeOfNewFiles, path)
	if isAccessDenied(err) {
		err = nil
	}
	return start != "", err
}

// isAccessDenied reads the text for the same reason as isBucketMissing.
func isAccessDenied(err error) bool {
	return err != nil && (strings.Contains(err.Error(), "AccessDenied") || strings.Contains(err.Error(), "code=PermissionDenied"))
}

// learnOwnFiles also works on a database that is empty, or not upgraded yet.
func (c *folderChoice) learnOwnFiles(ctx context.Context, db *persistence.DB) error {
	storageType := c.atTop.typeOfNewFiles
	files, filesErr := db.NewestFiles(ctx)
	for _, f := range files {
		if f.StorageType == storageType {
			c.newestFiles = append(c.newestFiles, f.Path)
		}
	}
	own, claimErr := db.OwnClaim(ctx, storageType)
	c.claim = own.Database
	return errors.Join(slices.DeleteFunc([]error{filesErr, claimErr}, persistence.IsUndefinedTable)...)
}

// bucket returns protocol.ErrFileUnsupported if this server has no storage of the type.
func (b *Store) bucket(ctx context.Context, storageType string) (bucket *cloudblob.Bucket, err error) {
	if b.folder != nil && storageType == b.typeOfNewFiles {
		if b, err = b.folder.choose(ctx); err != nil {
			return nil, err
		}
	}
	if bucket = b.buckets[storageType]; bucket == nil {
		return nil, protocol.ErrFileUnsupported
	}
	return bucket, nil
}

// IgnoresFolder reports whether the files have turned out to be at the top of the bucket, although its URL names a folder.
func (b *Store) IgnoresFolder() bool {
	return b.folder != nil && b.folder.chosen.Load() == b.folder.atTop
}

func (b *Store) openBucket(ctx context.Context, db *persistence.DB) error {
	skipOptionalChecksums(b.bucketURL)
	folder := folderOf(b.bucketURL)
	bucket, err := openInFolder(ctx, b.bucketURL, folder)
	if err != nil {
		return err
	}
	b.buckets[b.typeOfNewFiles] = bucket
	if folder == "" {
		return nil
	}
	top, err := openInFolder(ctx, b.bucketURL, "")
	if err != nil {
		return err
	}
	b.folder = &folderChoice{inFolder: storeOf(bucket, b.bucketURL), atTop: storeOf(top, b.bucketURL)}
	if db == nil {
		return nil
	}
	return b.folder.learnOwnFiles(ctx, db)
}
