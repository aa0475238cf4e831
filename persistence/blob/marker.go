package blob

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"gocloud.dev/gcerrors"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Markers are small blobs that describe their storage.
const (
	// idMarker lets nodes find out whether they share a storage. The database does not know the ID, so a restore or a move
	// of the files cannot make it wrong: a storage without one simply gets a new one.
	idMarker    = "storage-id"
	ownerMarker = "storage-owner" // a persistence.StorageClaim
	guestMarker = "storage-guest" // exists if another database than the owner has stored files

	maxMarkerSize = 1024
)

// readMarker returns "" if the storage has no such marker.
func (b *Store) readMarker(ctx context.Context, storageType, name string) (string, error) {
	bucket, err := b.bucket(ctx, storageType)
	if errors.Is(err, protocol.ErrFileUnsupported) {
		err = fmt.Errorf("this server has no storage of type %s", storageType)
	}
	if err != nil {
		return "", err
	}
	var content []byte
	err = retryStalled(ctx, func(ctx context.Context) error {
		r, err := bucket.NewReader(ctx, name, nil)
		if err != nil {
			return err
		}
		defer r.Close()
		content, err = io.ReadAll(io.LimitReader(r, maxMarkerSize))
		return err
	})
	if gcerrors.Code(err) == gcerrors.NotFound && !isBucketMissing(err) {
		return "", nil
	}
	if err != nil {
		return "", persistence.OneLine(fmt.Errorf("read %s: %w", name, b.withHint(err)))
	}
	return string(content), nil
}

// isBucketMissing recognizes the error codes of S3 and Azure, which the drivers report like a missing blob. It reads the text,
// because the types of these errors would link the SDKs into every user of this package.
func isBucketMissing(err error) bool {
	return strings.Contains(err.Error(), "NoSuchBucket") || strings.Contains(err.Error(), "ContainerNotFound")
}

// writeMarker may use the reserve of the disk.
func (b *Store) writeMarker(ctx context.Context, storageType, name, content string) error {
	w, err := b.newWriter(ctx, storageType, name)
	if err == nil {
		_, err = io.WriteString(w, content)
		err = errors.Join(err, w.Close())
	}
	if err != nil {
		return persistence.OneLine(fmt.Errorf("write %s: %w", name, err))
	}
	return nil
}
