package servertest

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestShortSecretOfThePreviousRelease gives each node a new data directory, as Kubernetes may.
func TestShortSecretOfThePreviousRelease(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	database, files := pgtest.URL(t), t.TempDir()
	expectRefusal := func(database, secret string) {
		expectCommandError(t, "--jwt-secret needs at least 32 characters",
			"serve", "--data", t.TempDir(), "--listen", freeAddr(t), "--database-url", database, "--files", files, "--jwt-secret", secret)
	}
	expectRefusal(pgtest.URL(t), "short")

	flags := []string{"--database-url", database, "--files", files, "--jwt-secret", "short"}
	n := startNode(t, append(flags, programPrefix+previousProgram(t))...)
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if err := n.stop(); err != nil {
			t.Fatal(err)
		}
		n = startNode(t, flags...)
		callExpecting(t, n.api().WithToken(owner.Token), "", "GET /api/account/factors")
	}
	if report := n.admin("doctor").out; !strings.Contains(report, "--jwt-secret has fewer than 32 characters") {
		t.Errorf("doctor doesn't name the secret:\n%s", report)
	}
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	expectRefusal(database, "another")
}
