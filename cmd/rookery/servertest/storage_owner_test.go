package servertest

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func storageHealth(t *testing.T, n *node, token string) (health protocol.StorageHealth) {
	t.Helper()
	if err := n.api().WithToken(token).Call(within(t), "GET", "/api/storage/health", nil, &health); err != nil {
		t.Fatal(err)
	}
	return health
}

func expectOwnership(t *testing.T, n *node, token string, want protocol.Ownership) {
	t.Helper()
	if got := storageHealth(t, n, token).Ownership; got != want {
		t.Errorf("the ownership of the storage is %s, want %s", got, want)
	}
}

func sweepDeletedFiles(t *testing.T, database string) {
	t.Helper()
	pool, err := pgxpool.New(within(t), database)
	if err != nil {
		t.Fatal(err)
	}
	defer pool.Close()
	runJob(t, pool, "file.sweep")
}

// TestCopyWithSameFiles starts an empty database with the files of a running server, and then restores a backup into it.
func TestCopyWithSameFiles(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	files, archive, copied := t.TempDir(), filepath.Join(t.TempDir(), "archive"), pgtest.URL(t)
	original := startNode(t, "--database-url", pgtest.URL(t), "--files", files)
	a := newAvatarTest(t, original)
	f, token := a.upload(original), a.owner.Token
	runCommand(t, "backup", "--data", original.data, archive)

	n := startNode(t, "--database-url", copied, "--files", files)
	n.expectDoctorProblem(t, "belongs to another database")
	if !strings.Contains(n.tail(), "rookery storage claim") {
		t.Errorf("the log has no warning:\n%s", n.tail())
	}
	stopNodes(t, n)
	if out := runCommand(t, "restore", "--data", n.data, "--database-url", copied, archive); !strings.Contains(out, "storage claim") {
		t.Errorf("restore has no warning: %s", out)
	}
	n.start()
	expectOwnership(t, n, token, protocol.OwnershipForeign)
	if err := n.api().WithToken(token).Call(within(t), "DELETE", "/api/file-upload/"+f.ID.String(), nil, nil); err != nil {
		t.Fatal(err)
	}
	sweepDeletedFiles(t, copied)
	expectCommandError(t, "doesn't own", "storage", "delete-orphans", "--yes", "--data", n.data)
	a.expectServing(f, original)

	runCommand(t, "storage", "claim", "--data", n.data)
	expectOwnership(t, original, token, protocol.OwnershipForeign)
	expectOwnership(t, n, token, protocol.OwnershipOwn)
	sweepDeletedFiles(t, copied)
	expectError(t, "download after the handover", "404", a.download(original, f))
	expectCommandError(t, "add --yes", "storage", "delete-orphans", "--data", n.data)
	runCommand(t, "storage", "delete-orphans", "--yes", "--data", n.data)
	expectCleanLogs(t, n)
}
