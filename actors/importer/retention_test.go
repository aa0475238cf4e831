package importer_test

import (
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestImportWarnsOfRetention(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	execSQL(t, to, `INSERT INTO instance_settings (id, file_retention_days) VALUES (gen_random_uuid(), 7)`)
	run(t, to, exportOf())
	execSQL(t, to, `UPDATE community SET message_retention_days = 30`) // pending
	records := []importer.Record{importer.Channel{Key: "new", Community: "c", Name: "new"}}
	for _, age := range []int{50, 40, 10, 1} {
		m := onDay(age, 0)
		m.Channel, m.SentAt = "new", time.Now().AddDate(0, 0, -age)
		records = append(records, m)
	}
	preview, err := dryRun(t, to, exportOf(records...))
	for _, out := range []string{preview, run(t, to, exportOf(records...))} {
		if err != nil || !strings.Contains(out, "retention will delete: 2; that will lose any files: 1") {
			t.Errorf("no warning, %v:\n%s", err, out)
		}
	}
}
