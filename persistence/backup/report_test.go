package backup_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestBackupHasDeletedFilesOfReports(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from := newInstance(t, pgtest.New(t))
	from.fill(1)
	file := from.upload([]byte("evidence"))
	from.exec(`UPDATE file SET deleted_at = now()`)
	from.exec(`INSERT INTO report (id, kind, subject, created_at, updated_at) VALUES ($1, 'user', '', now(), now())`, file)
	from.exec(`INSERT INTO report_file VALUES ($1, $1)`, file)
	name, summary := from.backUp(nil)
	if summary.Files != 1 {
		t.Errorf("the backup has %d files, want only the evidence", summary.Files)
	}
	migrated(t).mustRestore(name)
}

func TestQuarantineIsBackedUp(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, to := newInstance(t, pgtest.New(t)), migrated(t)
	from.fill(1)
	from.exec(`DELETE FROM file`)
	file := from.upload([]byte("evidence"))
	from.exec(`INSERT INTO quarantine (id, created_at) VALUES ($1, now())`, file)
	from.exec(`WITH purged AS (DELETE FROM file RETURNING *) INSERT INTO quarantine_copy
		SELECT id, id, filename, mime_type, size, uploaded_at, NULL, '', '{}', storage_type, storage_path FROM purged`)
	name, summary := from.backUp(nil)
	to.mustRestore(name)
	orphans, err := to.db.OrphanPaths(t.Context(), to.texts(`SELECT storage_path FROM quarantine_copy`))
	if summary.Files != 1 || len(orphans) > 0 || err != nil {
		t.Errorf("the backup has %d files, want the quarantined one; orphans: %v, %v", summary.Files, orphans, err)
	}
}
