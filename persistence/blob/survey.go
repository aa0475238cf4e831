package blob

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// ErrNotShared is what a node answers, instead of storing or missing a file, while Store.SetUnshared is in effect.
var ErrNotShared = protocol.Unavailable(protocol.ReasonStorageNotShared, "This node can't reach the server's files. Try again later")

// Survey reads the IDs of the storages, and looks for files in them. It asks a bucket only for the files that the previous
// survey has not found, because requests to a bucket cost money.
func (b *Store) Survey(ctx context.Context, files []persistence.BlobRef, previous *protocol.StorageSurvey) (*protocol.StorageSurvey, error) {
	s := &protocol.StorageSurvey{}
	for _, storageType := range b.StorageTypes() {
		id, err := b.storageID(ctx, storageType)
		if err != nil {
			return nil, err
		}
		if storageType == b.typeOfNewFiles {
			s.Writes = id
		}
		if id != "" {
			s.Reads = append(s.Reads, id)
		}
	}
	for _, f := range files {
		var err error
		if f.StorageType == protocol.StorageLocal || s.Writes != previous.Writes || !slices.Contains(previous.Found, f.File) {
			_, err = b.size(ctx, f.StorageType, f.Path)
		}
		switch {
		case err == nil:
			s.Found = append(s.Found, f.File)
		case errors.Is(err, ErrNotFound), errors.Is(err, protocol.ErrFileUnsupported):
			s.Missing = append(s.Missing, f.File)
		default:
			return nil, err
		}
	}
	return s, nil
}

// storageID returns the ID of a storage, or "" if it has none.
func (b *Store) storageID(ctx context.Context, storageType string) (string, error) {
	id, err := b.readMarker(ctx, storageType, idMarker)
	return strings.TrimSpace(id), err
}

// CreateStorageID gives the storage for new files an ID, unless it has one. Later IDs sort after earlier ones.
func (b *Store) CreateStorageID(ctx context.Context, db *persistence.DB) error {
	return db.LockMigrations(ctx, func() error { // nodes that start together must not overwrite each other's ID
		if id, err := b.storageID(ctx, b.typeOfNewFiles); err != nil || id != "" {
			return err
		}
		return b.writeMarker(ctx, b.typeOfNewFiles, idMarker, protocol.NewID[protocol.AnyID]().String()+"\n")
	})
}

// SetUnshared says whether the other nodes use another storage. While they do, Create and Delete fail with
// ErrNotShared, and that error replaces ErrNotFound. So no file lands where the other nodes cannot read it, and no
// client or job concludes that a file is lost.
func (b *Store) SetUnshared(unshared bool) { b.unshared.Store(unshared) }

// explainMissing returns err, or ErrNotShared if another node may have the blob that err reports as missing.
func (b *Store) explainMissing(err error) error {
	if b.unshared.Load() && (errors.Is(err, ErrNotFound) || errors.Is(err, protocol.ErrFileUnsupported)) {
		return ErrNotShared
	}
	return err
}
