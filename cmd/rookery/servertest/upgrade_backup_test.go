package servertest

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func schemaOf(t *testing.T, database string) (schema int64) {
	t.Helper()
	if err := connectDatabase(t, database).QueryRow(within(t), `SELECT max(version_id) FROM schema_migration`).Scan(&schema); err != nil {
		t.Fatal(err)
	}
	return schema
}

// startPrevious starts the previous release with an owner and an upload. The node's next start runs this release.
func startPrevious(t *testing.T, args ...string) *node {
	t.Helper()
	n := startNode(t, append(args, programPrefix+previousProgram(t))...)
	n.args = n.args[:len(n.args)-1]
	newAvatarTest(t, n).upload(n)
	return n
}

func TestUpgradeBacksUpFirst(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	n := startPrevious(t, defaultBackups)
	const breakMigration = `ALTER TABLE schema_migration ADD CONSTRAINT broken CHECK (false) NOT VALID`
	if _, err := connectDatabase(t, databaseURL(t, n)).Exec(within(t), breakMigration); err != nil {
		t.Fatal(err)
	}
	stopNodes(t, n)
	for range 2 { // as a supervisor would
		expectCommandError(t, "migrate database", "serve", "--listen", freeAddr(t), "--data", n.data)
	}
	backups := filepath.Join(n.data, "backups")
	if archives, _ := filepath.Glob(backups + "/*/*.tar.zst"); len(archives) != 1 {
		t.Errorf("got the backups %v, want one", archives)
	}
	empty := pgtest.Empty(t).Pool().Config().ConnString()
	restore := []string{"restore", "--data", t.TempDir(), "--database-url", empty, backups}
	out, err := exec.CommandContext(within(t), previousProgram(t), restore...).CombinedOutput()
	if err != nil || !strings.Contains(string(out), "users 1, messages 1, files 1,") {
		t.Errorf("the previous release can't restore it: %v\n%s", err, out)
	}
}

func TestUpgradeDespiteFailedBackup(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	unmounted := filepath.Join(t.TempDir(), "unmounted")
	n := startPrevious(t, "--backup-to", unmounted)
	stopNodes(t, n)
	expectCommandError(t, "start the server once", "user", "list", "--data", n.data, "--backup-to", unmounted)
	n.start()
	if !n.hasLogged("upgrading the database without a backup") || schemaOf(t, databaseURL(t, n)) != persistence.NewestSchema() {
		t.Error("the server hasn't said so, or hasn't migrated")
	}
}

// TestUpgradeOfPreviewMakesArchive has a database without the tables of scheduled backups.
func TestUpgradeOfPreviewMakesArchive(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := newNode(t, defaultBackups)
	runCommand(t, "restore", "--data", n.data, releasedArchive)
	removeFile(t, filepath.Join(n.data, "last-start.json")) // or the restored archive would count as the backup
	n.start()
	archive := filepath.Join(n.data, "backups", "before-upgrade.tar.zst")
	out := runCommand(t, "restore", "--data", t.TempDir(), "--database-url", pgtest.URL(t), archive)
	if !strings.Contains(out, "files 15,") {
		t.Errorf("restore says:\n%s", out)
	}
}

func TestCommandsLeaveOlderServerAlone(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	database := pgtest.Empty(t).Pool().Config().ConnString()
	n := startPrevious(t, "--database-url", database)
	before := schemaOf(t, database)
	for _, data := range []string{n.data, t.TempDir()} {
		for _, command := range [][]string{{"storage", "claim"}, {"import", "discord", mustAbs(t, "testdata/discord")}} {
			expectCommandError(t, "restart it with this release", slices.Insert(command, 2, "--data", data, "--database-url", database)...)
		}
	}
	expectCommandError(t, "restart it first", "user", "rescue", "--data", n.data, "--yes", "owner")
	if after := schemaOf(t, database); after != before {
		t.Errorf("the schema has changed from %d to %d", before, after)
	}
	stopNodes(t, n)
	runCommand(t, "storage", "claim", "--data", n.data, "--database-url", database)
}

// A node registers beside those of any cluster, and a release before 1.1.0 doesn't register. But all of them elect a leader.
func TestNodeLeavesTooOldServerAlone(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for _, schema := range []int64{157, 192} {
		db := pgtest.Empty(t)
		if err := db.MigrateTo(within(t), schema); err != nil {
			t.Fatal(err)
		}
		const lead = `CREATE SCHEMA river; CREATE TABLE river.river_leader AS SELECT now() + interval '1 hour' AS expires_at`
		if _, err := db.Pool().Exec(within(t), lead); err != nil {
			t.Fatal(err)
		}
		database := db.Pool().Config().ConnString()
		expectCommandError(t, "too old for this one",
			"serve", "--listen", freeAddr(t), "--data", t.TempDir(), "--database-url", database, "--cluster-listen", freeAddr(t))
		if after := schemaOf(t, database); after != schema {
			t.Errorf("the schema has changed from %d to %d", schema, after)
		}
	}
}
