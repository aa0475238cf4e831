package blob_test

import (
	"bytes"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/blob/blobtest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// server is a database with a storage.
type server struct {
	*testing.T
	db    *persistence.DB
	store blobtest.Store
}

func newServer(t *testing.T, s blobtest.Store) server { return server{t, pgtest.New(t), s} }

func (s server) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s server) addRows(paths []string) {
	run(s.T, s.db, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_type, storage_path)
		SELECT gen_random_uuid(), 'f', 'f/f', 'OTHER', 1, '', 'MESSAGE_ATTACHMENT', $1, unnest($2::text[])`, s.store.NewFileStorageType(), paths)
}

func (s server) addOrphans(count int) (paths []string) {
	for i := range count {
		paths = append(paths, blob.NewPath())
		s.store.Write(s.T, paths[i], []byte("x"))
	}
	return paths
}

func (s server) upload(count int) []string {
	paths := s.addOrphans(count)
	s.addRows(paths)
	return paths
}

// sweep runs both sweeps two days from now, and returns their log.
func (s server) sweep(isConfirmed bool) string {
	s.Helper()
	var log bytes.Buffer
	sweeper := &blob.Sweeper{DB: s.db, Blobs: s.store.Store, IsConfirmed: isConfirmed, Log: slog.New(slog.NewTextHandler(&log, nil))}
	later := protocol.InstantOf(time.Now().Add(48 * time.Hour))
	_, err := sweeper.SweepDeleted(s.Context(), later)
	for more := true; more && err == nil; {
		more, err = sweeper.SweepOrphans(s.Context(), later)
	}
	s.must(err)
	return log.String()
}

func (s server) expectOwnership(want protocol.Ownership) {
	s.Helper()
	if got, err := s.store.Ownership(s.Context(), s.db); got != want || err != nil {
		s.Fatalf("ownership %s, %v, want %s", got, err, want)
	}
}

func (s server) expectStored(paths []string, want bool) {
	s.Helper()
	for _, path := range paths {
		if _, err := s.store.Size(s.Context(), s.store.NewFileStorageType(), path); (err == nil) != want {
			s.Fatalf("%s: %v, want it stored: %v", path, err, want)
		}
	}
}

func (s server) expectKept(want int) {
	s.Helper()
	if got, err := s.db.KeptOrphans(s.Context(), s.store.StorageTypes()); got != want || err != nil {
		s.Errorf("%d orphans are reported, %v, want %d", got, err, want)
	}
}

func TestOnlyOwnerDeletes(t *testing.T) {
	testenv.Part(t, "packages")
	onStorages(t, func(t *testing.T, s blobtest.Store) {
		original, dump := newServer(t, s), newServer(t, s)
		original.expectOwnership(protocol.OwnershipOwn)
		shared, later := original.upload(1), original.upload(1)
		original.expectOwnership(protocol.OwnershipOwn)
		dump.expectOwnership(protocol.OwnershipForeign)

		var id string
		original.must(original.db.Pool().QueryRow(t.Context(), `SELECT id::text FROM storage_claim`).Scan(&id))
		run(t, dump.db, `INSERT INTO storage_claim (storage_type, id) VALUES ($1, $2)`, s.NewFileStorageType(), id)
		dump.addRows(shared)
		run(t, dump.db, `UPDATE file SET deleted_at = now()`)
		dump.sweep(true)
		original.expectStored(append(later, shared...), true)

		ofGuest := dump.upload(1)
		original.sweep(false)
		original.expectKept(1)

		dump.must(s.Claim(t.Context(), dump.db))
		original.expectOwnership(protocol.OwnershipForeign)
		if log := dump.sweep(false); !strings.Contains(log, shared[0]) || !strings.Contains(log, later[0]) {
			t.Errorf("the log lacks a deleted file: %s", log)
		}
		dump.expectStored(append(later, shared...), false)
		dump.expectStored(ofGuest, true)
	})
}

func TestStorageOfEarlierRelease(t *testing.T) {
	t.Parallel()
	s := blobtest.New(t)
	upgraded, empty := newServer(t, s), newServer(t, s)
	upgraded.upload(1)
	empty.expectOwnership(protocol.OwnershipForeign)
	empty.upload(2)
	empty.expectOwnership(protocol.OwnershipForeign)
	upgraded.expectOwnership(protocol.OwnershipOwn)
}

// TestStorageWithoutFiles starts a new database, which takes over. The old one uploads before it notices.
func TestStorageWithoutFiles(t *testing.T) {
	t.Parallel()
	s := blobtest.New(t)
	old, next := newServer(t, s), newServer(t, blobtest.Open(t, blob.Config{Dir: s.Dir}, s.Dir))
	old.expectOwnership(protocol.OwnershipOwn)
	next.expectOwnership(protocol.OwnershipOwn)
	files := old.upload(1)
	old.expectOwnership(protocol.OwnershipForeign)
	next.sweep(false)
	old.expectStored(files, true)
}

func TestUnusuallyManyOrphans(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, c := range []struct{ files, orphans, kept int }{{0, 2, 0}, {5, 3, 3}, {30, 3, 0}, {250, 21, 21}} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			s := newServer(t, blobtest.New(t))
			s.expectOwnership(protocol.OwnershipOwn)
			files, orphans := s.upload(c.files), s.addOrphans(c.orphans)
			for range 2 {
				if log := s.sweep(false); strings.Contains(log, "delete-orphans") != (c.kept > 0) {
					t.Errorf("log: %s", log)
				}
				s.expectKept(c.kept)
				s.expectStored(orphans, c.kept > 0)
				s.upload(30)
			}
			s.sweep(true)
			s.expectKept(0)
			s.expectStored(orphans, false)
			s.expectStored(files, true)
		})
	}
}

// A bucket's folders are listed in groups.
func TestOrphansCountOnce(t *testing.T) {
	testenv.Part(t, "packages")
	onStorages(t, func(t *testing.T, store blobtest.Store) {
		s := newServer(t, store)
		s.expectOwnership(protocol.OwnershipOwn)
		for _, folder := range []string{"00/", "0f/", "10/", "b7/", "ff/", "backups/b7/"} {
			store.Write(t, folder+strings.Repeat("a", 30), []byte("x"))
		}
		if log := s.sweep(false); !strings.Contains(log, "orphans=5 files=5") {
			t.Errorf("the sweep logs: %s", log)
		}
	})
}
