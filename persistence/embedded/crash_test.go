package embedded_test

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/embedded"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// childVariable has the directory of the database for the process that runs TestChild.
const childVariable = "ROOKERY_TEST_EMBEDDED_CHILD"

// TestChild is not a test. TestRecoversAfterKill starts it in another process and kills that. It prints the number of each
// committed row.
func TestChild(t *testing.T) {
	dir := os.Getenv(childVariable)
	if dir == "" {
		return
	}
	e := startEmbedded(t, dir)
	c := connect(t, e.URL())
	if _, err := c.Exec(t.Context(), `CREATE TABLE kept (n int)`); err != nil {
		t.Fatal(err)
	}
	fmt.Println("server", e.PID())
	for n := 0; ; n++ { // until killed
		if _, err := c.Exec(t.Context(), `INSERT INTO kept VALUES ($1)`, n); err != nil {
			t.Fatal(err)
		}
		fmt.Println("committed", n)
	}
}

// After the process was killed, with or without its server, a new one finds all committed rows.
func TestRecoversAfterKill(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, killServer := range []bool{false, true} {
		t.Run(fmt.Sprintf("kill server %v", killServer), func(t *testing.T) {
			t.Parallel()
			recoverAfterKill(t, killServer)
		})
	}
}

func recoverAfterKill(t *testing.T, killServer bool) {
	dir := pgtest.Dir(t)
	child := exec.Command(os.Args[0], "-test.run=^TestChild$")
	child.Env = append(os.Environ(), childVariable+"="+dir)
	out, err := child.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	server, committed := 0, -1
	lines := bufio.NewScanner(out)
	for lines.Scan() {
		_, _ = fmt.Sscanf(lines.Text(), "server %d", &server)
		_, _ = fmt.Sscanf(lines.Text(), "committed %d", &committed)
		if committed == 200 {
			break
		}
	}
	if server == 0 || committed != 200 {
		t.Fatalf("child: server %d, committed %d", server, committed)
	}
	if killServer {
		err = syscall.Kill(server, syscall.SIGKILL)
	}
	if kerr := child.Process.Kill(); err == nil {
		err = kerr
	}
	if err != nil {
		t.Fatal(err)
	}
	for lines.Scan() { // rows that were committed before the kill
		_, _ = fmt.Sscanf(lines.Text(), "committed %d", &committed)
	}
	_ = child.Wait() // killed
	e := startEmbedded(t, dir)
	if e.PID() == server {
		t.Error("the old server still runs")
	}
	var n int
	if err := connect(t, e.URL()).QueryRow(t.Context(), `SELECT count(*) FROM kept WHERE n <= $1`, committed).Scan(&n); err != nil || n != committed+1 {
		t.Errorf("%d of %d committed rows are there, %v", n, committed+1, err)
	}
}

// Start stops a server that still runs on the directory.
func TestStopsOrphan(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	dir := pgtest.Dir(t)
	stopEmbedded(t, startEmbedded(t, dir))
	pid, exited, err := embedded.StartOrphan(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	e := startEmbedded(t, dir)
	select {
	case <-exited:
	default:
		t.Errorf("the old server %d still runs, and so does the new one, %d", pid, e.PID())
	}
	connect(t, e.URL())
}

// After a failover the address of the database may lead to a standby. persistence.Open must refuse that.
func TestOpenRefusesStandby(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	dir := pgtest.Dir(t)
	e := startEmbedded(t, dir)
	stopEmbedded(t, e)
	writeData(t, dir, "standby.signal", "")
	pid, exited, err := embedded.StartOrphan(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(pid, syscall.SIGQUIT)
		<-exited
	})
	dsn, err := embedded.URL(dir)
	if err != nil {
		t.Fatal(err)
	}
	var inRecovery bool
	if err := connect(t, dsn).QueryRow(t.Context(), `SELECT pg_is_in_recovery()`).Scan(&inRecovery); err != nil || !inRecovery {
		t.Fatalf("the server is no standby: %v, %v", inRecovery, err)
	}
	if db, err := persistence.Open(t.Context(), persistence.Config{URL: dsn}); err == nil {
		db.Close()
		t.Error("a standby was accepted")
	} else if !strings.Contains(err.Error(), "standby") {
		t.Error(err)
	}
}

// After a reboot, the process id in postmaster.pid may belong to another program. Start must not end that program.
func TestIgnoresForeignProcess(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	dir := pgtest.Dir(t)
	e := startEmbedded(t, dir)
	name := filepath.Join(dir, "pgdata", "postmaster.pid")
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	stopEmbedded(t, e)
	sleeper := exec.Command("sleep", "600")
	if err := sleeper.Start(); err != nil {
		t.Fatal(err)
	}
	defer func() {
		_ = sleeper.Process.Kill()
		_ = sleeper.Wait()
	}()
	_, rest, _ := strings.Cut(string(b), "\n")
	if err := os.WriteFile(name, fmt.Appendf(nil, "%d\n%s", sleeper.Process.Pid, rest), 0o600); err != nil {
		t.Fatal(err)
	}
	connect(t, startEmbedded(t, dir).URL())
	if err := sleeper.Process.Signal(syscall.Signal(0)); err != nil {
		t.Errorf("the other program was ended: %v", err)
	}
}

// If another process has taken the port of the last run, Start chooses a new one.
func TestTakesAnotherPort(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	dir := pgtest.Dir(t)
	e := startEmbedded(t, dir)
	stopEmbedded(t, e)
	u, err := url.Parse(e.URL())
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", u.Host)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = l.Close() }()
	again := startEmbedded(t, dir)
	if again.URL() == e.URL() {
		t.Error("the URL has the port of another process")
	}
	connect(t, again.URL())
}

// If the context of Stop ends before the server has shut down, Stop kills the server.
func TestStopTimeout(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	e := startEmbedded(t, pgtest.Dir(t))
	if err := syscall.Kill(e.PID(), syscall.SIGSTOP); err != nil { // so that it cannot shut down
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := e.Stop(ctx); err == nil || !strings.Contains(err.Error(), "killed") {
		t.Errorf("stop: %v", err)
	}
	if e.PID() != 0 {
		t.Error("the server still runs")
	}
}

// After a crash during the first start, the next start creates the data again.
func TestStartsAfterIncompleteCreation(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	dir := pgtest.Dir(t)
	incomplete := filepath.Join(dir, "pgdata.new")
	if err := os.MkdirAll(incomplete, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(incomplete, "PG_VERSION"), []byte("15\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	connect(t, startEmbedded(t, dir).URL())
}
