package backup_test

import (
	"testing"

	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestBackupHasDeletedFilesOfReports(t *testing.T) {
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
