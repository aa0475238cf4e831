package servertest

import (
	"bytes"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// loadTest returns the command that tests a node with the login of a user, and what it will have printed.
func loadTest(t *testing.T, n *node, name, password string, args ...string) (*exec.Cmd, *bytes.Buffer) {
	t.Helper()
	cmd := exec.CommandContext(within(t), binary, append([]string{"loadtest", n.url(), "--interval", "2s", "--max-latency", "15s"}, args...)...)
	cmd.Env = append(os.Environ(), "LOADTEST_OWNER="+name, "LOADTEST_PASSWORD="+password)
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	return cmd, &out
}

// TestLoadTest: the test says how many users a server carries, and deletes everything that it has created, also when
// users wait too long or the operator stops it.
func TestLoadTest(t *testing.T) {
	t.Parallel()
	database := pgtest.URL(t)
	n, db := startNode(t, "--database-url", database), connectPool(t, database)
	if _, err := n.api().Setup(within(t)); err != nil {
		t.Fatal(err)
	}
	count := func(sql string) (rows int) {
		t.Helper()
		if err := db.QueryRow(within(t), sql).Scan(&rows); err != nil {
			t.Fatal(err)
		}
		return rows
	}
	const testUsers = `SELECT count(*) FROM app_user WHERE username LIKE 'loadtest-%'`
	const allInvites = `SELECT count(*) FROM instance_invite`
	invitesBefore := count(allInvites)
	expectNothingLeft := func(out string) {
		t.Helper()
		users, communities := count(testUsers), count(`SELECT count(*) FROM community WHERE name LIKE 'loadtest-%' AND deleted_at IS NULL`)
		invites := count(allInvites) - invitesBefore
		if users != 0 || communities != 0 || invites != 0 {
			t.Errorf("%d users, %d communities and %d invites are left:\n%s", users, communities, invites, out)
		}
	}

	whole, out := loadTest(t, n, "owner", load.Password, "--max-users", "15")
	if err := whole.Run(); err != nil || !strings.Contains(out.String(), "handles 15 users") {
		t.Errorf("%v\n%s", err, out)
	}
	t.Log(out)
	expectNothingLeft(out.String())

	limited, out := loadTest(t, n, "owner", load.Password, "--max-latency", "1ms") // a message takes longer to store
	if err := limited.Run(); err != nil || !strings.Contains(out.String(), "10 users are too many: p99 latency is") {
		t.Errorf("%v\n%s", err, out)
	}
	expectNothingLeft(out.String())

	stopped, out := loadTest(t, n, "owner", load.Password)
	if err := stopped.Start(); err != nil {
		t.Fatal(err)
	}
	pgtest.Eventually(t, "the test has users", func() bool { return count(testUsers) > 3 })
	if err := stopped.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	if err := stopped.Wait(); err != nil || !strings.Contains(out.String(), "Stopped.") {
		t.Errorf("%v\n%s", err, out)
	}
	expectNothingLeft(out.String())
	expectCleanLogs(t, n)
}

// TestLoadTestNeedsOwner: nobody else may test a server.
func TestLoadTestNeedsOwner(t *testing.T) {
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t))
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := n.api().Register(within(t), "member", owner.Invite); err != nil {
		t.Fatal(err)
	}
	for name, password := range map[string]string{"owner": "a wrong password", "member": load.Password, "nobody": load.Password} {
		cmd, out := loadTest(t, n, name, password)
		if err := cmd.Run(); err == nil || !strings.Contains(out.String(), "only an owner") || strings.Count(out.String(), "\n") != 1 {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
	}
}
