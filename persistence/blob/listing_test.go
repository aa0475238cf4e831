package blob_test

import (
	"errors"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/blob/blobtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

func TestEmptyListingHandsOverNoStorage(t *testing.T) {
	testenv.Part(t, "packages")
	bucket := s3test.StartFaultyListings(t)
	store := blobtest.Open(t, blob.Config{Dir: t.TempDir(), URL: bucket.URL}, bucket.Dir)
	owner, other := newServer(t, store), newServer(t, store)
	expectNoHandover := func(first, last int) {
		t.Helper()
		bucket.Spoil(s3test.EmptyBody, first, last, func() {
			if mayDelete, _ := store.MayDelete(t.Context(), other.db, protocol.StorageS3); mayDelete {
				t.Fatalf("listings %d to %d: another database may delete", first, last)
			}
		})
		bucket.Spoil(s3test.EmptyBody, first, last, func() {
			if isEmpty, _ := store.BeginRestore(t.Context()); isEmpty {
				t.Fatalf("listings %d to %d: a restore takes the storage for empty", first, last)
			}
		})
	}
	owner.upload(1)
	expectNoHandover(1, 1) // of the top
	expectNoHandover(2, 2) // of the file's folder
	owner.expectOwnership(protocol.OwnershipOwn)
	expectNoHandover(1, 1)
	expectNoHandover(2, 2)
	expectNoHandover(1, math.MaxInt)
	owner.expectOwnership(protocol.OwnershipOwn)
}

func TestIncompleteListingHidesNoOrphans(t *testing.T) {
	testenv.Part(t, "packages")
	bucket := s3test.StartFaultyListings(t)
	s := newServer(t, blobtest.Open(t, blob.Config{Dir: t.TempDir(), URL: bucket.URL}, bucket.Dir))
	s.expectOwnership(protocol.OwnershipOwn)
	var paths []string
	for _, digit := range "1234" {
		paths = append(paths, "aa/"+strings.Repeat(string(digit), 30))
		s.store.Write(t, paths[len(paths)-1], []byte("x"))
	}
	s.addRows(paths[3:])
	bucket.Spoil(s3test.CutAfter(2), 1, math.MaxInt, func() { // two orphans would be few enough to delete
		sweeper := &blob.Sweeper{DB: s.db, Blobs: s.store.Store}
		var err error
		for more := true; more && err == nil; {
			more, err = sweeper.SweepOrphans(t.Context(), protocol.InstantOf(time.Now().Add(48*time.Hour)))
		}
		if !errors.Is(err, blob.ErrIncompleteListing) {
			t.Errorf("got %v", err)
		}
	})
	s.expectStored(paths, true)

	s.addRows([]string{"af/" + strings.Repeat("0", 30)}) // a lost file stops no sweep
	s.sweep(false)
	s.expectKept(3)
}
