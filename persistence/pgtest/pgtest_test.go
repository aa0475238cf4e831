package pgtest

import (
	"bufio"
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
)

// childVariable is set in the process that runs TestChild.
const childVariable = "ROOKERY_PGTEST_CHILD"

// Each test has its own database with the newest schema.
func TestNewIsMigratedAndSeparate(t *testing.T) {
	t.Parallel()
	a, b := New(t), New(t)
	if _, err := a.Pool().Exec(t.Context(), `INSERT INTO instance_secret (name, value) VALUES ('x', 'y')`); err != nil {
		t.Fatal(err)
	}
	var n int
	if err := b.Pool().QueryRow(t.Context(), `SELECT count(*) FROM instance_secret`).Scan(&n); err != nil || n != 0 {
		t.Errorf("%d rows of another test, %v", n, err)
	}
}

func TestSharedServerHasNoAutovacuum(t *testing.T) {
	t.Parallel()
	var setting string
	if err := Empty(t).Pool().QueryRow(t.Context(), `SHOW autovacuum`).Scan(&setting); err != nil || setting != "off" {
		t.Errorf("autovacuum is %q, so tests that count rows can fail at random: %v", setting, err)
	}
}

// A private server can be stopped and started again. A second Stop does nothing.
func TestServerStopsAndStarts(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	srv := NewServer(t)
	open := func() error {
		db, err := persistence.Open(t.Context(), persistence.Config{URL: srv.URL()})
		if err == nil {
			db.Close()
		}
		return err
	}
	if err := open(); err != nil {
		t.Fatal(err)
	}
	srv.Stop()
	srv.Stop()
	if err := open(); err == nil {
		t.Error("a stopped server answers")
	}
	srv.Start()
	if err := open(); err != nil {
		t.Error(err)
	}
}

// TestChild is not a test. TestServersEndWithKilledBinary starts it in another process and kills that.
func TestChild(t *testing.T) {
	if os.Getenv(childVariable) == "" {
		return
	}
	privateDir = sharedDir // so that the parent finds both servers in one place
	if _, err := startSharedServer(); err != nil {
		t.Fatal(err)
	}
	NewServer(t)
	shared, err := sharedDir()
	if err != nil {
		t.Fatal(err)
	}
	fmt.Println("dir", shared.path)
	select {} // until killed
}

// After a test binary was killed, its servers stop and their directory is deleted.
func TestServersEndWithKilledBinary(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	child := exec.Command(os.Args[0], "-test.run=^TestChild$")
	child.Env = append(os.Environ(), childVariable+"=1")
	out, err := child.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	var dir string
	for lines := bufio.NewScanner(out); dir == "" && lines.Scan(); {
		dir, _ = strings.CutPrefix(lines.Text(), "dir ")
	}
	servers, err := filepath.Glob(filepath.Join(dir, "*", "pgdata", "postmaster.pid"))
	if err != nil || len(servers) != 2 {
		t.Fatalf("servers of the child: %v, %v", servers, err)
	}
	var pids []int
	for _, name := range servers {
		pids = append(pids, readPID(t, name))
	}
	if err := child.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = child.Wait() // killed
	Eventually(t, "the servers end and their directory is deleted", func() bool {
		_, err := os.Stat(dir)
		return os.IsNotExist(err) && !isRunning(pids[0]) && !isRunning(pids[1])
	})
}

func readPID(t *testing.T, name string) int {
	t.Helper()
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	line, _, _ := bytes.Cut(b, []byte("\n"))
	pid, err := strconv.Atoi(string(line))
	if err != nil {
		t.Fatal(err)
	}
	return pid
}

// isRunning returns false for a process that has ended, also if it is still a zombie.
func isRunning(pid int) bool {
	out, err := exec.Command("ps", "-o", "state=", "-p", strconv.Itoa(pid)).Output()
	return err == nil && !strings.HasPrefix(string(out), "Z")
}
