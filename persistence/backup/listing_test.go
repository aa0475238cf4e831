package backup_test

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

// TestIncompleteListing spoils each listing of a backup in turn: first alone, and then with all that follow.
func TestIncompleteListing(t *testing.T) {
	testenv.Part(t, "packages")
	for _, row := range []struct {
		name        string
		fault       s3test.ListingFault
		isEncrypted bool
	}{
		{"empty", s3test.EmptyBody, false},
		{"cut between a list and its archive", s3test.CutAfter(3), true},
		{"without encrypted lists", s3test.Omit(".files"), true},
	} {
		t.Run(row.name, func(t *testing.T) {
			bucket := s3test.StartFaultyListings(t)
			s, key := newScheduled(t, bucket.URL), newKey()
			if row.isEncrypted {
				s = s.encryptedTo(key.Recipient())
			}
			s.goodNight()
			s.must(os.RemoveAll(s.dir)) // the pool has the last copies
			expectWhole := func(when string) {
				stored := s.await(nil).Stored
				if len(stored) < 2 {
					t.Fatalf("%s: only %+v are stored", when, stored)
				}
				for _, b := range stored {
					if lost := s.lost(b.Name, key); lost > 0 {
						t.Fatalf("%s: backup %s has lost %d files", when, b.Name, lost)
					}
				}
			}
			listings := bucket.Spoil(nil, 0, 0, func() { s.goodNight() })
			for n := 1; n <= listings; n++ {
				bucket.Spoil(row.fault, n, n, func() { s.goodNight() })
				expectWhole(fmt.Sprint("after listing ", n))
				var status protocol.BackupStatus
				bucket.Spoil(row.fault, n, math.MaxInt, func() { status = s.night() })
				if n == 1 && !strings.Contains(status.LastAttempt.Error, "incomplete listing") {
					t.Errorf("with no good listing: %+v", status.LastAttempt)
				}
				expectWhole(fmt.Sprint("from listing ", n))
				s.goodNight()
			}
		})
	}
}

func TestIncompleteListingHidesNoBackup(t *testing.T) {
	testenv.Part(t, "packages")
	bucket := s3test.StartFaultyListings(t)
	s := newScheduled(t, bucket.URL)
	s.goodNight()
	newest := s.goodNight()
	bucket.Spoil(s3test.CutAfter(2), 2, 2, func() {
		archive, err := backup.Find(t.Context(), blob.Address(s.to), "", nil)
		s.must(err)
		if archive.Close(); archive.Name() != newest {
			t.Errorf("found %s, want %s", archive.Name(), newest)
		}
	})
}

func TestIncompleteListingOfFormerDestination(t *testing.T) {
	testenv.Part(t, "packages")
	bucket := s3test.StartFaultyListings(t)
	old := newScheduled(t, bucket.URL)
	name := old.goodNight()
	bucket.Spoil(s3test.Omit("probe-"), 1, math.MaxInt, func() { old.expectRefusal(old.to, "this is the current destination") })
	if old.lost(name) > 0 {
		t.Error("the current backup has lost files")
	}

	s := old.schedule(t.TempDir())
	s.goodNight()
	bucket.Spoil(s3test.CutAfter(1), 1, 1, func() {
		if err := s.DeleteFormer(t.Context(), blob.Address(old.to)); !errors.Is(err, blob.ErrIncompleteListing) {
			t.Errorf("got %v", err)
		}
	})
	s.expectFormer(1)
	s.must(s.DeleteFormer(t.Context(), blob.Address(old.to)))
	s.expectFormer(0)
	if left, _ := filepath.Glob(filepath.Join(bucket.Dir, "rookery-*", "*")); len(left) > 0 {
		t.Errorf("%v are left", left)
	}
}
