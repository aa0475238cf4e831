package blob

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// RenewInterval is how often a running server must call Store.Ownership, so that no copy of its database takes over.
const RenewInterval = 10 * time.Minute

const (
	minRenewAge   = RenewInterval / 2
	maxLostTime   = 2 * RenewInterval // a failover can lose the last renewal
	claimLifetime = 3 * RenewInterval

	restoringClaim = "a restore is in progress\n" // the content of ownerMarker during a restore into an empty storage
)

// Ownership says whether the database owns the storages of its files, and renews its claims.
func (b *Store) Ownership(ctx context.Context, db *persistence.DB) (protocol.Ownership, error) {
	ofNewFiles, err := b.ownership(ctx, db, b.typeOfNewFiles)
	if err != nil || ofNewFiles != protocol.OwnershipOwn || b.typeOfNewFiles == protocol.StorageLocal {
		return ofNewFiles, err
	}
	ofDirectory, err := b.ownership(ctx, db, protocol.StorageLocal)
	if ofDirectory == protocol.OwnershipForeign {
		if isUsed, err := db.HasFilesIn(ctx, protocol.StorageLocal); err == nil && !isUsed {
			return ofNewFiles, nil
		}
	}
	return ofDirectory, err
}

// MayDelete reports whether the database owns a storage. Ask before you delete a blob that you have not just created.
func (b *Store) MayDelete(ctx context.Context, db *persistence.DB, storageType string) (bool, error) {
	ownership, err := b.ownership(ctx, db, storageType)
	if ownership == protocol.OwnershipOwn {
		return true, nil // even if the renewal has failed: the storage may be full
	}
	return false, err
}

func (b *Store) ownership(ctx context.Context, db *persistence.DB, storageType string) (protocol.Ownership, error) {
	if db.IsCopy() {
		b.isGuest.Store(true)
		return protocol.OwnershipCopy, nil
	}
	if storageType == protocol.StorageLocal && b.typeOfNewFiles != storageType && b.hasNoFiles(ctx, storageType) {
		return protocol.OwnershipOwn, nil // an unused directory beside a bucket needs no claim
	}
	marker, err := b.readMarker(ctx, storageType, ownerMarker) // before the database, which a renewal writes first
	if err != nil {
		return protocol.OwnershipUnknown, err
	}
	own, err := db.OwnClaim(ctx, storageType)
	if err != nil {
		return protocol.OwnershipUnknown, err
	}
	var stored persistence.StorageClaim
	ownership := protocol.OwnershipForeign
	switch {
	case marker == "":
		ownership, err = b.judgeUnclaimed(ctx, db, storageType, own.MayAdopt)
	case json.Unmarshal([]byte(marker), &stored) != nil:
	case own.Database == "" && b.hasNoFiles(ctx, storageType): // the operator has started over before the first upload
		ownership = protocol.OwnershipOwn
	default:
		ownership = compareClaims(stored, own)
	}
	isCurrent := stored.Database == own.Database && stored.StartedAt.Equal(own.StartedAt) && own.Now.Sub(stored.RenewedAt).Abs() < minRenewAge
	if ownership == protocol.OwnershipOwn && !isCurrent {
		err = b.renewClaim(ctx, db, storageType)
	}
	if storageType == b.typeOfNewFiles {
		b.isGuest.Store(ownership == protocol.OwnershipForeign)
		if ownership == protocol.OwnershipOwn {
			b.hasNewFiles.Store(false)
		}
	}
	return ownership, errors.Join(err, b.markGuest(ctx))
}

// markGuest keeps the owner from deleting the files that this database has stored as orphans.
func (b *Store) markGuest(ctx context.Context) error {
	if !b.isGuest.Load() || !b.hasNewFiles.Swap(false) {
		return nil
	}
	return b.writeMarker(ctx, b.typeOfNewFiles, guestMarker, "another database has stored files here\n")
}

func (b *Store) hasNoFiles(ctx context.Context, storageType string) bool {
	files, err := b.someFiles(ctx, storageType, 1)
	return err == nil && len(files) == 0
}

func compareClaims(stored persistence.StorageClaim, own persistence.OwnClaim) protocol.Ownership {
	// On a cloned machine, Postgres has the same address. It yields once the original has renewed the claim.
	isClone := stored.StartedAt.Before(own.StartedAt) && stored.RenewedAt.After(own.StartedAt)
	isSamePostgres := stored.StartedAt.Equal(own.StartedAt) || stored.Address == own.Address && !isClone
	switch {
	case own.Database == "" || stored.Database != own.Database:
		return protocol.OwnershipForeign
	case stored.RenewedAt.Sub(own.RenewedAt) > maxLostTime: // a physical copy, which lacks the original's later renewals
		return protocol.OwnershipForeign
	case !isSamePostgres && own.Now.Sub(stored.RenewedAt) < claimLifetime: // a failover, or a copy that is still fresh
		return protocol.OwnershipPending
	}
	return protocol.OwnershipOwn
}

// judgeUnclaimed decides on a storage that is new, just restored, or was last used by a release without claims.
func (b *Store) judgeUnclaimed(ctx context.Context, db *persistence.DB, storageType string, mayAdopt bool) (protocol.Ownership, error) {
	const sampleSize = 50
	files, err := b.someFiles(ctx, storageType, sampleSize)
	if err != nil {
		return protocol.OwnershipUnknown, err
	}
	orphans, err := db.OrphanPaths(ctx, files)
	switch {
	case err != nil:
		return protocol.OwnershipUnknown, err
	case len(files) == 0, mayAdopt && 3*len(orphans) <= 2*len(files): // it knows at least a third of them
		return protocol.OwnershipOwn, nil
	case storageType != b.typeOfNewFiles:
		return protocol.OwnershipForeign, nil
	}
	// Otherwise its own uploads would make the database look like the owner.
	return protocol.OwnershipForeign, db.InTx(ctx, func(tx pgx.Tx) error { return persistence.SetMayAdopt(ctx, tx, false) })
}

func (b *Store) renewClaim(ctx context.Context, db *persistence.DB, storageType string) error {
	claim, err := db.RenewStorageClaim(ctx, storageType)
	if err != nil {
		return err
	}
	text, err := json.Marshal(claim)
	if err != nil {
		return err
	}
	return b.writeMarker(ctx, storageType, ownerMarker, string(text)+"\n")
}

// Claim hands all storages over to a database. Their previous owner stops deleting.
func (b *Store) Claim(ctx context.Context, db *persistence.DB) error {
	if err := db.ReplaceStorageClaims(ctx); err != nil {
		return err
	}
	for _, storageType := range b.StorageTypes() {
		if err := errors.Join(b.renewClaim(ctx, db, storageType), b.Delete(ctx, storageType, guestMarker)); err != nil {
			return err
		}
	}
	return db.InTx(ctx, func(tx pgx.Tx) error { return persistence.SetMayAdopt(ctx, tx, true) })
}

// BeginRestore reports whether the storage for new files has no files, except those of an interrupted restore. If so, the
// restored database may adopt it after EndRestore.
func (b *Store) BeginRestore(ctx context.Context) (isEmpty bool, err error) {
	marker, err := b.readMarker(ctx, b.typeOfNewFiles, ownerMarker)
	if err != nil {
		return false, err
	}
	if marker == restoringClaim { // a server may have been set up instead of repeating that restore
		if guest, err := b.readMarker(ctx, b.typeOfNewFiles, guestMarker); guest == "" {
			return err == nil, err
		}
	}
	files, err := b.someFiles(ctx, b.typeOfNewFiles, 1)
	if err != nil || len(files) > 0 {
		b.isGuest.Store(true)
		return false, err
	}
	return true, b.writeMarker(ctx, b.typeOfNewFiles, ownerMarker, restoringClaim)
}

// EndRestore leaves a storage that BeginRestore has found empty without an owner. The restored schema may be too old for claims.
func (b *Store) EndRestore(ctx context.Context) error {
	return b.Delete(ctx, b.typeOfNewFiles, ownerMarker)
}
