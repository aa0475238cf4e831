package embedded_test

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/embedded"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// installNext simulates an installation of the next major version of Postgres and adds it to the PATH. Its programs run those
// of the installed version, so that pg_upgrade really copies the data. Only `postgres --version` returns the next version.
// preludes has shell code that runs before a program, by its name.
func installNext(t *testing.T, preludes map[string]string) {
	t.Helper()
	bin, err := embedded.FindBinaries(0, embedded.BinaryDirs()...)
	if err != nil {
		t.Fatal(err)
	}
	if bin, err = filepath.EvalSymlinks(bin); err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command(bin, "--version").Output()
	if err != nil {
		t.Fatal(err)
	}
	var version int
	if _, err := fmt.Sscanf(string(out), "postgres (PostgreSQL) %d", &version); err != nil {
		t.Fatal(err)
	}
	next := pgtest.Dir(t)
	programs, err := os.ReadDir(filepath.Dir(bin))
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range programs {
		script := "#!/bin/sh\n" + preludes[p.Name()]
		if p.Name() == "postgres" {
			script += fmt.Sprintf("[ \"$*\" = --version ] && { echo 'postgres (PostgreSQL) %d.0'; exit; }\n", version+1)
		}
		script += "exec " + filepath.Join(filepath.Dir(bin), p.Name()) + " \"$@\"\n"
		if err := os.WriteFile(filepath.Join(next, p.Name()), []byte(script), 0o755); err != nil { //nolint:gosec // a program
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", next+":"+os.Getenv("PATH"))
}

// createOldData creates data of the installed version.
func createOldData(t *testing.T, dir string) {
	t.Helper()
	e := startEmbedded(t, dir)
	if _, err := connect(t, e.URL()).Exec(t.Context(), `CREATE TABLE kept (text text); INSERT INTO kept VALUES ('Grüße')`); err != nil {
		t.Fatal(err)
	}
	stopEmbedded(t, e)
}

// startAndCheck starts the server, checks that it has the data of createOldData, and returns the log.
func startAndCheck(t *testing.T, dir string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	var log bytes.Buffer
	e, err := embedded.Start(ctx, embedded.Config{Dir: dir, Settings: unsynced, Log: slog.New(slog.NewTextHandler(&log, nil))})
	if err != nil {
		t.Fatalf("%v\n%s", err, log.String())
	}
	defer stopEmbedded(t, e)
	var text string
	if err := connect(t, e.URL()).QueryRow(t.Context(), `SELECT text FROM kept`).Scan(&text); err != nil || text != "Grüße" {
		t.Errorf("read back %q, %v", text, err)
	}
	for _, left := range []string{"pgdata.new", "pgdata.before-upgrade"} {
		if _, err := os.Stat(filepath.Join(dir, left)); err == nil {
			t.Errorf("%s is still there", left)
		}
	}
	return log.String()
}

// Start upgrades the data, even if the old server was killed. Before pg_upgrade accepts such data, Postgres must recover.
func TestUpgrade(t *testing.T) {
	testenv.Part(t, "packages")
	dir := pgtest.Dir(t)
	createOldData(t, dir)
	pid, ended, err := embedded.StartOrphan(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	if p, err := os.FindProcess(pid); err != nil || p.Kill() != nil {
		t.Fatal("cannot kill the server")
	}
	<-ended
	installNext(t, nil)
	if log := startAndCheck(t, dir); !strings.Contains(log, "embedded database upgraded") {
		t.Errorf("not upgraded: %s", log)
	}
}

func TestUpgradeKeepsStorageClaim(t *testing.T) {
	testenv.Part(t, "packages")
	dir := pgtest.Dir(t)
	claim := func() string {
		e := startEmbedded(t, dir)
		defer stopEmbedded(t, e)
		db, err := persistence.Open(t.Context(), persistence.Config{URL: e.URL()})
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		if err := db.Migrate(t.Context()); err != nil {
			t.Fatal(err)
		}
		c, err := db.RenewStorageClaim(t.Context(), "LOCAL")
		if err != nil {
			t.Fatal(err)
		}
		return c.Database + " at " + c.Address
	}
	before := claim()
	createOldData(t, dir)
	path := os.Getenv("PATH")
	installNext(t, nil)
	if log := startAndCheck(t, dir); !strings.Contains(log, "embedded database upgraded") {
		t.Fatalf("not upgraded: %s", log)
	}
	t.Setenv("PATH", path)
	if after := claim(); after != before {
		t.Errorf("the claim of %s has become one of %s", before, after)
	}
}

// If an upgrade fails, the old version starts with the old data.
func TestUpgradeFails(t *testing.T) {
	testenv.Part(t, "packages")
	dir := pgtest.Dir(t)
	createOldData(t, dir)
	for name, preludes := range map[string]map[string]string{
		"pg_upgrade fails":     {"pg_upgrade": "echo 'this is why'\nexit 1\n"},
		"server does not work": {"postgres": "case \"$*\" in *listen_addresses=127.0.0.1*) exit 1;; esac\n"},
	} {
		t.Run(name, func(t *testing.T) {
			installNext(t, preludes)
			if log := startAndCheck(t, dir); !strings.Contains(log, "could not be upgraded") {
				t.Errorf("the log does not report the failure: %s", log)
			}
		})
	}
	if log, err := os.ReadFile(filepath.Join(dir, "upgrade.log")); err != nil || !strings.Contains(string(log), "this is why") {
		t.Errorf("upgrade.log: %q, %v", log, err)
	}
}

// The process was killed between the two renames of an upgrade. The next start restores the old data.
func TestUpgradeInterrupted(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	dir := pgtest.Dir(t)
	createOldData(t, dir)
	if err := os.Rename(filepath.Join(dir, "pgdata"), filepath.Join(dir, "pgdata.before-upgrade")); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(dir, "pgdata.new"), 0o700); err != nil {
		t.Fatal(err)
	}
	startAndCheck(t, dir)
}

// The server must not use /dev/shm, because systemd deletes the user's files there when the user logs out.
func TestDoesNotUseDevShm(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	e := startEmbedded(t, pgtest.Dir(t))
	maps, err := os.ReadFile(fmt.Sprintf("/proc/%d/maps", e.PID()))
	if err != nil {
		testenv.Missing(t, "/proc, which lists the files that a process uses")
	}
	if strings.Contains(string(maps), "/dev/shm/PostgreSQL") {
		t.Errorf("the server depends on /dev/shm:\n%s", maps)
	}
	var kind string
	if err := connect(t, e.URL()).QueryRow(t.Context(), `SHOW dynamic_shared_memory_type`).Scan(&kind); err != nil || kind != "mmap" {
		t.Errorf("shared memory is of type %s, %v", kind, err)
	}
}
