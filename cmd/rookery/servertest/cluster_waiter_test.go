package servertest

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestLongWaiterYields restarts the real server beside the machine that it has moved from.
func TestLongWaiterYields(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	url, addr := pgtest.URL(t), freeAddr(t)
	old := startNode(t, "--database-url", url, "--listen", addr, "--node-name", "old")
	if err := old.stop(); err != nil {
		t.Fatal(err)
	}
	moved := startNode(t, "--database-url", url, "--node-name", "moved")

	// The old server has waited long before its own restart.
	c, record := connectDatabase(t, url).Config(), filepath.Join(old.data, "waited-long")
	content := fmt.Sprintf("old at %s waits for the database %s at %s, port %d\n", addr, c.Database, c.Host, c.Port)
	if err := os.WriteFile(record, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	old.launch()
	awaitLog := func(n *node, want string) {
		t.Helper()
		await(t, "the log has "+want, func() bool { return strings.Contains(n.tail(), want) })
	}
	awaitLog(old, "moved at "+moved.addr)
	old.expectDoctorProblem(t, "waiting, because another server uses its database: moved at "+moved.addr)
	expectCommandError(t, "this server is waiting", "user", "list", "--data", old.data)
	await(t, "doctor names the waiter", func() bool { return strings.Contains(moved.admin("doctor").out, "this database: old at "+addr) })
	awaitLog(moved, `"other_server":"old at `+addr)

	if err := moved.stop(); err != nil {
		t.Fatal(err)
	}
	awaitLog(old, `"other_server":"stopped"`)
	old.expectDoctorProblem(t, "delete "+record)
	moved.start()
	moved.crash()
	moved.start()
	moved.awaitReadiness(t, http.StatusOK)

	// The operator moves back, as doctor has advised.
	if err := moved.stop(); err != nil {
		t.Fatal(err)
	}
	old.crash()
	if err := os.Remove(record); err != nil {
		t.Fatal(err)
	}
	old.start()
	expectCleanLogs(t, old, moved)
}

func TestWaiterDoesNotMigrate(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	const oldSchema = 191
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), oldSchema); err != nil {
		t.Fatal(err)
	}
	running := db.NewRegistration("an earlier release")
	if rival, err := running.Try(t.Context(), time.Now()); rival != nil || err != nil {
		t.Fatal(rival, err)
	}
	go func() {
		for running.Renew(t.Context()) == nil { // until End
			time.Sleep(time.Second)
		}
	}()
	expectSchema := func(want int64) {
		t.Helper()
		var got int64
		if err := db.Pool().QueryRow(t.Context(), `SELECT max(version_id) FROM schema_migration`).Scan(&got); err != nil || got != want {
			t.Fatalf("schema %d, want %d: %v", got, want, err)
		}
	}
	n, listening := startWaiting(t, "an earlier release", "--database-url", db.Pool().Config().ConnString())
	expectSchema(oldSchema)
	if err := running.End(t.Context()); err != nil {
		t.Fatal(err)
	}
	n.awaitListening(listening)
	expectSchema(persistence.NewestSchema())
}
