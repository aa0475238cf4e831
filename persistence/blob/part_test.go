package blob_test

import (
	"errors"
	"io"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/blob/blobtest"
)

func TestJoin(t *testing.T) {
	testenv.Part(t, "packages")
	onStorages(t, func(t *testing.T, s blobtest.Store) {
		part := func(start, size int64, content string) persistence.Part {
			path := blob.NewPartPath()
			s.Write(t, path, []byte(content))
			return persistence.Part{Start: start, Size: size, StorageType: s.NewFileStorageType(), Path: path}
		}
		for name, c := range map[string]struct {
			parts []persistence.Part
			err   error
		}{
			"adjacent":    {[]persistence.Part{part(0, 1, "a"), part(1, 3, "bcd")}, nil},
			"overlapping": {[]persistence.Part{part(0, 3, "abc"), part(1, 1, "b"), part(2, 2, "cd")}, nil},
			"gap":         {[]persistence.Part{part(0, 1, "a"), part(2, 2, "cd")}, blob.ErrNotFound},
			"no end":      {[]persistence.Part{part(0, 3, "abc")}, blob.ErrNotFound},
		} {
			joined := s.Join(t.Context(), c.parts, 4)
			if got, err := io.ReadAll(joined); !errors.Is(err, c.err) || err == nil && string(got) != "abcd" {
				t.Errorf("%s: %q, %v", name, got, err)
			}
			joined.Close()
		}
	})
}

// Only the owner of a storage deletes parts: those of ended uploads, and those that a crash has left without a row.
func TestPartSweep(t *testing.T) {
	s := blobtest.New(t)
	owner, guest := newServer(t, s), newServer(t, s)
	owner.upload(3)
	owner.sweep(false)
	needed, ended, orphan := blob.NewPartPath(), blob.NewPartPath(), blob.NewPartPath()
	all := []string{needed, ended, orphan}
	for _, path := range all {
		s.Write(t, path, []byte("x"))
	}
	for _, db := range []*persistence.DB{owner.db, guest.db} {
		run(t, db, `INSERT INTO import_task (id, source, name, is_public, file_name, file_size, file_modified_at, state)
			SELECT gen_random_uuid(), 'slack', path, false, '', 1, now(), state
			FROM (VALUES ($1, 'FAILED'), ($2, 'DONE')) AS v (path, state)`, needed, ended)
		run(t, db, `INSERT INTO upload_part SELECT name, 'LOCAL', id, 0, 1 FROM import_task`)
	}
	guest.sweep(false)
	owner.expectStored(all, true)
	owner.sweep(false)
	owner.expectStored(all[:1], true)
	owner.expectStored(all[1:], false)
}
