package backup_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestEverythingIsBackedUp fails when a migration adds a place for data that an archive does not cover.
func TestEverythingIsBackedUp(t *testing.T) {
	t.Parallel()
	from := newInstance(t, pgtest.New(t))
	_, summary := from.backUp(nil)
	var archived []string
	for _, table := range summary.Tables {
		archived = append(archived, table.Name)
	}
	// Sequences of identity columns (deptype 'i') are left out here, because Restore sets them.
	places := from.texts(`SELECT c.oid::regclass::text FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
		WHERE c.relkind IN ('r', 'p', 'm', 'f', 'S') AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'river')
			AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype IN ('i', 'e'))`)
	places = slices.DeleteFunc(places, func(name string) bool { return slices.Contains(archived, name) })
	slices.Sort(places)
	omitted := []string{"backup_run", "backup_series", "cluster_node", "cluster_version", "commit_stamp",
		"egress_session", "import_task", "outgoing_email", "schema_migration", "server_registration",
		"storage_claim", "upload", "upload_part", "voice_hand", "voice_member", "voice_room", "voice_ticket"}
	if !slices.Equal(places, omitted) {
		t.Errorf("archives lack %v, but may lack only %v", places, omitted)
	}
	for _, reference := range from.texts(`SELECT conrelid::regclass || ' ' || confrelid::regclass FROM pg_constraint WHERE contype = 'f'`) {
		if table, target, _ := strings.Cut(reference, " "); slices.Contains(archived, table) && !slices.Contains(archived, target) {
			t.Errorf("table %s cannot be restored without table %s", table, target)
		}
	}
	paths := from.texts(`SELECT table_name || '.' || column_name FROM information_schema.columns
		WHERE table_schema = 'public' AND column_name LIKE '%path' AND table_name NOT IN ('` + strings.Join(omitted, "', '") + `') ORDER BY 1`)
	if !slices.Equal(paths, []string{"file.storage_path", "file.thumbnail_path", "import_download.path", /* at the origin */
		"quarantine_copy.storage_path"}) {
		t.Errorf("the columns with paths are %v: if a new one names stored files, add it to selectFiles", paths)
	}
}

// TestRestoreAfterFirstStart: what a server without users has written gives way to the archive. A table
// of the operator is never changed.
func TestRestoreAfterFirstStart(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, to := newInstance(t, pgtest.New(t)), newInstance(t, pgtest.New(t))
	from.fill(10)
	name, _ := from.backUp(nil)
	to.exec(`INSERT INTO instance_secret (name, value) VALUES ('shared/jwt', 'new'), ('setup', 'token')`)
	to.exec(`INSERT INTO actor_lease (kind, id, epoch, node) VALUES ('instance', 'i', 1, 'n')`)
	to.exec(`CREATE TABLE of_the_operator (n int)`)
	before := to.content()
	if err := to.restore(t.Context(), firstArchive, nil); err == nil || !strings.Contains(err.Error(), "of_the_operator") {
		t.Errorf("an older archive and an unknown table: %v", err)
	}
	expectSame(t, "content after the refusal", to.content(), before)
	to.exec(`INSERT INTO of_the_operator VALUES (1)`)
	if err := to.restore(t.Context(), name, nil); err == nil || !strings.Contains(err.Error(), "of_the_operator has rows") {
		t.Errorf("an unknown table with rows: %v", err)
	}
	to.exec(`DROP TABLE of_the_operator`)
	to.mustRestore(name)
	expectSame(t, "content", to.content(), from.content())
}
