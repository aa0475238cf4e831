package servertest

import (
	"bytes"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// loadTest returns the command that tests a node with the login of a user, and what it will have printed.
func loadTest(t *testing.T, n *node, name, password string, args ...string) (*exec.Cmd, *bytes.Buffer) {
	t.Helper()
	args = append([]string{"loadtest", n.url(), "--interval", "2s", "--max-latency", "15s"}, args...)
	cmd := exec.CommandContext(within(t), testenv.Server(t), args...)
	cmd.Env = append(os.Environ(), "LOADTEST_OWNER="+name, "LOADTEST_PASSWORD="+password)
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	return cmd, &out
}

// loadTestTarget is a server that is set up for a load test.
type loadTestTarget struct {
	*node
	db      *pgxpool.Pool
	invites int // before the load test
}

const (
	countTestUsers = `SELECT count(*) FROM app_user WHERE username LIKE 'loadtest-%'`
	countInvites   = `SELECT count(*) FROM instance_invite`
)

func newLoadTestTarget(t *testing.T) *loadTestTarget {
	t.Helper()
	database := pgtest.URL(t)
	s := &loadTestTarget{node: startNode(t, "--database-url", database), db: connectPool(t, database)}
	if _, err := s.api().Setup(within(t)); err != nil {
		t.Fatal(err)
	}
	s.invites = s.count(countInvites)
	return s
}

func (s *loadTestTarget) count(sql string) (rows int) {
	s.t.Helper()
	if err := s.db.QueryRow(within(s.t), sql).Scan(&rows); err != nil {
		s.t.Fatal(err)
	}
	return rows
}

// expectEnd checks that a load test has succeeded, has printed want, and has deleted everything that it has created.
func (s *loadTestTarget) expectEnd(err error, out *bytes.Buffer, want string) {
	s.t.Helper()
	if err != nil || !strings.Contains(out.String(), want) {
		s.t.Errorf("the load test ended with %v, want success and %q:\n%s", err, want, out)
	}
	users, invites := s.count(countTestUsers), s.count(countInvites)-s.invites
	communities := s.count(`SELECT count(*) FROM community WHERE name LIKE 'loadtest-%' AND deleted_at IS NULL`)
	if users != 0 || communities != 0 || invites != 0 {
		s.t.Errorf("%d users, %d communities and %d invites are left:\n%s", users, communities, invites, out)
	}
	expectCleanLogs(s.t, s.node)
}

// TestLoadTest: the test says how many users a server carries.
func TestLoadTest(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newLoadTestTarget(t)
	cmd, out := loadTest(t, s.node, "owner", load.Password, "--max-users", "11") // two rounds
	s.expectEnd(cmd.Run(), out, "handles 11 users")
}

func TestLoadTestEndsAtLatencyLimit(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newLoadTestTarget(t)
	cmd, out := loadTest(t, s.node, "owner", load.Password, "--max-latency", "1ms") // a message takes longer to store
	s.expectEnd(cmd.Run(), out, "10 users are too many: p99 latency is")
}

func TestLoadTestIsInterrupted(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newLoadTestTarget(t)
	cmd, out := loadTest(t, s.node, "owner", load.Password)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	await(t, "the test has users", func() bool { return s.count(countTestUsers) > 3 })
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	s.expectEnd(cmd.Wait(), out, "Stopped.")
}

// TestLoadTestNeedsOwner: nobody else may test a server.
func TestLoadTestNeedsOwner(t *testing.T) {
	testenv.Part(t, "server")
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
