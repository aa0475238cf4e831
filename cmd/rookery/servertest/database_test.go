package servertest

import (
	"bytes"
	"context"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// hasLogged reports whether a line of the node's log contains text.
func (n *node) hasLogged(text string) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.ContainsFunc(n.logs, func(line string) bool { return strings.Contains(line, text) })
}

// awaitReadiness waits until /readyz of the node answers with the status.
func (n *node) awaitReadiness(t *testing.T, status int) {
	t.Helper()
	await(t, "/readyz of "+n.addr+" answers "+http.StatusText(status), func() bool { return statusOf(t, n, "/readyz") == status })
}

// expectDoctorProblem runs doctor, which must fail and print want.
func (n *node) expectDoctorProblem(t *testing.T, want string) {
	t.Helper()
	if r := n.admin("doctor"); r.exitCode != 1 || !strings.Contains(r.out, want) {
		t.Errorf("doctor ends with %d, want 1 and %q:\n%s%s", r.exitCode, want, r.out, r.errors)
	}
}

// TestPostgresUpdate replaces the program files of the embedded Postgres while clients send messages.
func TestPostgresUpdate(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	installed := pgtest.CopyInstallation(t)
	n := startNode(t, variablePrefix+"PATH="+installed.Path())
	w := newWorkload(t, n, 4)
	w.run(4, n)
	w.awaitProgress(20)
	installed.Replace(installed.Postgres)
	installed.Replace(installed.Module)
	await(t, "Postgres restarts", func() bool { return n.hasLogged("embedded Postgres runs again") })
	w.awaitProgress(20)
	w.stopClients()
	n.awaitReadiness(t, http.StatusOK)
	w.verify(n, databaseURL(t, n))
	expectCleanLogs(t, n)
}

// TestDatabaseThatRefusesWrites: readiness and doctor report a database that still answers queries.
func TestDatabaseThatRefusesWrites(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database)
	db := connectDatabase(t, database)
	if _, err := db.Exec(within(t), `REVOKE EXECUTE ON FUNCTION actor_lease_check FROM PUBLIC, current_user`); err != nil {
		t.Fatal(err)
	}
	n.awaitReadiness(t, http.StatusServiceUnavailable)
	n.expectDoctorProblem(t, "permission denied for function actor_lease_check")
	if _, err := db.Exec(within(t), `GRANT EXECUTE ON FUNCTION actor_lease_check TO current_user`); err != nil {
		t.Fatal(err)
	}
	n.awaitReadiness(t, http.StatusOK)
}

// TestRoleWithoutCreate: a role that may not create schemas is told what it lacks, and then works.
func TestRoleWithoutCreate(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.Empty(t).Pool().Config().ConnString()
	db := connectDatabase(t, database)
	privilege := "CREATE ON DATABASE " + db.Config().Database
	remedy := "CREATE SCHEMA river AUTHORIZATION " + db.Config().User
	if _, err := db.Exec(within(t), "REVOKE "+privilege+" FROM current_user"); err != nil {
		t.Fatal(err)
	}
	stopped := &node{t: t, args: []string{"--data", t.TempDir(), "--listen", freeAddr(t), "--database-url", database}}
	stopped.expectDoctorProblem(t, remedy)
	stopped.refuse(1, remedy, "serve", "--log-level", "error")

	if _, err := db.Exec(within(t), "GRANT "+privilege+" TO current_user; "+remedy+"; REVOKE "+privilege+" FROM current_user"); err != nil {
		t.Fatal(err)
	}
	n := startNode(t, "--database-url", database)
	if _, err := n.api().Setup(within(t)); err != nil {
		t.Fatal(err)
	}
	n.succeed("doctor")
	expectCleanLogs(t, n)
}

// TestWaitsForDatabase starts two servers before their database. One is stopped while it waits, the other one starts.
func TestWaitsForDatabase(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	postgres := pgtest.NewServer(t)
	postgres.Stop()
	startWaiting := func() (n *node, stop func()) {
		n = &node{t: t, addr: freeAddr(t)}
		n.args = []string{"--data", t.TempDir(), "--listen", n.addr, "--database-url", postgres.URL()}
		var log bytes.Buffer
		cmd := n.command("serve")
		cmd.Stderr = &log
		cmd.SysProcAttr = endWithTests(syscall.SIGTERM)
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		await(t, "the server says that it waits", func() bool {
			res, err := http.Get(n.url() + "/readyz")
			return err == nil && res.Body.Close() == nil && res.StatusCode == http.StatusServiceUnavailable
		})
		return n, func() {
			_ = cmd.Process.Signal(os.Interrupt)
			if err := cmd.Wait(); err != nil || !strings.Contains(log.String(), "waiting for the database") {
				t.Errorf("the server ended with %v:\n%s", err, &log)
			}
		}
	}
	_, stop := startWaiting()
	stop()
	n, stop := startWaiting()
	defer stop()
	postgres.Start()
	n.awaitReadiness(t, http.StatusOK)

	wrong, err := url.Parse(postgres.URL())
	if err != nil {
		t.Fatal(err)
	}
	wrong.User = url.UserPassword(wrong.User.Username(), "wrong")
	n.refuse(1, "password authentication failed", "serve", "--listen", freeAddr(t), "--data", t.TempDir(), "--database-url", wrong.String())
}

// statusOf returns the status of a GET request without a login.
func statusOf(t *testing.T, n *node, path string) int {
	t.Helper()
	req, err := http.NewRequestWithContext(context.Background(), "GET", n.url()+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	return res.StatusCode
}
