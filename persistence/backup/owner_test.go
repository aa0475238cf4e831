package backup_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/blob/blobtest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestOwnerAfterRestore restores an archive twice into one storage, the first time after an interrupted attempt. The storage
// has no claim yet when the copy starts, like that of an earlier release.
func TestOwnerAfterRestore(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	original, copied := newInstance(t, pgtest.Empty(t)), newInstance(t, pgtest.Empty(t))
	copied.blobs = original.blobs
	if _, err := original.blobs.BeginRestore(t.Context()); err != nil {
		t.Fatal(err)
	}
	blobtest.Store{Store: original.blobs}.Write(t, blob.NewPath(), nil)
	original.mustRestore("testdata/1ae122e4.tar.zst")
	copied.mustRestore("testdata/1ae122e4.tar.zst")
	expect := func(i *instance, want protocol.Ownership) {
		t.Helper()
		if err := i.db.Migrate(t.Context()); err != nil {
			t.Fatal(err)
		}
		if got, err := i.blobs.Ownership(t.Context(), i.db); got != want || err != nil {
			t.Errorf("ownership %s, %v, want %s", got, err, want)
		}
	}
	expect(copied, protocol.OwnershipForeign)
	expect(original, protocol.OwnershipOwn)
}

func TestArchiveOfRestoredCopy(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const common = "testdata/1ae122e4.tar.zst"
	original, copied := newInstance(t, pgtest.Empty(t)), newInstance(t, pgtest.Empty(t))
	for _, i := range []*instance{original, copied} {
		i.mustRestore(common)
		i.exec(`DELETE FROM report_file; UPDATE file SET deleted_at = now()`) // the archive lacks most of their bytes
	}
	ofOriginal, _ := original.backUp(nil)
	ofCopy, _ := copied.backUp(nil)
	expect := func(name string, want bool) {
		t.Helper()
		if got, err := backup.IsOfAnotherServer(t.Context(), copied.db, name); got != want || err != nil {
			t.Errorf("%s is another server's: %v, %v", name, got, err)
		}
	}
	expect(common, false)
	expect("testdata/1fa4d355.tar.zst", true)
	// The clock of this machine may be behind the archive's date.
	copied.exec(`UPDATE instance_secret SET value = value::jsonb - 'from' WHERE name = 'restoration'`)
	expect(ofCopy, false)
	expect(ofOriginal, true)
}
