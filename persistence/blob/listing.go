package blob

import (
	"context"
	"errors"
	"fmt"
	"slices"

	cloudblob "gocloud.dev/blob"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const listPage = 1000 // blobs that list reads at once

// ErrIncompleteListing means that a listing lacks a blob that exists. S3 may answer with status 200 and then send nothing, which
// its client takes for the end of the listing.
var ErrIncompleteListing = errors.New("the storage has sent an incomplete listing")

var errStopListing = errors.New("the rest of the listing isn't needed")

// list calls onBlobs with each page of a listing. It stops at the first error. The listing may end early without one.
func (b *Store) list(
	ctx context.Context, storageType string, options cloudblob.ListOptions, onBlobs func([]*cloudblob.ListObject) error,
) error {
	bucket, err := b.bucket(ctx, storageType)
	if err != nil {
		return err
	}
	for token := cloudblob.FirstPageToken; len(token) > 0; {
		objects, next, err := readPage(ctx, bucket, token, listPage, options)
		if err != nil {
			return persistence.OneLine(fmt.Errorf("list blobs: %w", b.withHint(err)))
		}
		if err := onBlobs(objects); err != nil {
			return err
		}
		token = next
	}
	return nil
}

// confirmAbsent asks for blobs that a listing lacks, and returns ErrIncompleteListing if one exists.
func (b *Store) confirmAbsent(ctx context.Context, storageType string, paths ...string) error {
	for _, path := range paths {
		_, err := b.size(ctx, storageType, path)
		if err == nil {
			return fmt.Errorf("%w, which lacks %s", ErrIncompleteListing, path)
		}
		if !errors.Is(err, ErrNotFound) {
			return err
		}
	}
	return nil
}

// someFiles returns the paths of about count uploaded files, or of all if there are fewer. Any database may take over a storage
// without files, and may know of none to ask for. So a bucket that seems empty is listed again.
func (b *Store) someFiles(ctx context.Context, storageType string, count int) ([]string, error) {
	paths, err := b.listSomeFiles(ctx, storageType, count)
	if len(paths) == 0 && storageType != protocol.StorageLocal && (err == nil || errors.Is(err, ErrIncompleteListing)) {
		return b.listSomeFiles(ctx, storageType, count)
	}
	return paths, err
}

func (b *Store) listSomeFiles(ctx context.Context, storageType string, count int) (paths []string, err error) {
	addFirstPage := func(page []*cloudblob.ListObject) error {
		for _, blob := range page {
			if isFile(blob.Key) {
				paths = append(paths, blob.Key)
			}
		}
		return errStopListing
	}
	unlisted := []string{idMarker, ownerMarker} // they sort after the folders of files
	err = b.list(ctx, storageType, cloudblob.ListOptions{Delimiter: "/"}, func(top []*cloudblob.ListObject) error {
		for _, entry := range top {
			unlisted = slices.DeleteFunc(unlisted, func(marker string) bool { return marker == entry.Key })
			if !slices.Contains(folders, entry.Key) {
				continue
			}
			err := b.list(ctx, storageType, cloudblob.ListOptions{Prefix: entry.Key}, addFirstPage)
			if !errors.Is(err, errStopListing) || len(paths) >= count {
				return err
			}
		}
		return nil
	})
	switch {
	case errors.Is(err, errStopListing):
		return paths, nil
	case err == nil && storageType != protocol.StorageLocal:
		err = b.confirmAbsent(ctx, storageType, unlisted...)
	}
	if err != nil {
		return nil, err
	}
	return paths, nil
}
