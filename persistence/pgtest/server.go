package pgtest

import (
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence/embedded"
)

// startTimeout is long, because machines that run tests are busy.
const startTimeout = 3 * time.Minute

// fastSettings make tests fast. Without syncing, data survives the kill of a process, but not a loss of power.
var fastSettings = WithoutAutovacuum(map[string]string{
	"fsync":            "off",
	"full_page_writes": "off",
	"max_connections":  "600",
	"shared_buffers":   "64MB",
	"max_wal_size":     "256MB",
})

// WithoutAutovacuum adds to the settings of a server for tests. Autovacuum would change plans at a random moment, and with them
// the rows and buffers that a test counts. A test that needs statistics runs ANALYZE.
func WithoutAutovacuum(settings map[string]string) map[string]string {
	settings["autovacuum"] = "off"
	return settings
}

// reaper is a shell script. It waits for the end of its standard input, stops every server in the directory $1, and
// deletes the directory.
const reaper = `cat >/dev/null
for f in "$1"/*/pgdata/postmaster.pid; do
	pid=$(head -n 1 "$f" 2>/dev/null) || continue
	kill -QUIT "$pid" 2>/dev/null
	n=0
	while kill -0 "$pid" 2>/dev/null && [ "$n" -lt 100 ]; do n=$((n+1)); sleep 0.1; done
done
rm -rf "$1"`

func startReaper(dir string) (input io.WriteCloser, err error) {
	cmd := exec.CommandContext(context.Background(), "/bin/sh", "-c", reaper, "sh" /* $0 */, dir /* $1 */)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // so that Ctrl-C in the terminal does not end the reaper
	if input, err = cmd.StdinPipe(); err != nil {
		return nil, err
	}
	return input, cmd.Start()
}

// serversDir contains the directories of servers of this test binary. The reaper deletes it after the binary ends.
type serversDir struct {
	path string
	// reaperInput closes when this process ends, which triggers the reaper. The field keeps the garbage collector from
	// closing it earlier.
	reaperInput io.WriteCloser
}

// privateDir has the servers of single tests. sharedDir has the shared server, in memory if there is room: each of its databases is a
// copy of over a thousand files, which takes three times as long on a disk.
var (
	privateDir = sync.OnceValues(func() (serversDir, error) { return newServersDir(os.TempDir()) })
	sharedDir  = sync.OnceValues(func() (serversDir, error) {
		const memory, room, writable = "/dev/shm", 2 << 30, 2
		var stat syscall.Statfs_t
		if syscall.Statfs(memory, &stat) == nil && stat.Bavail*uint64(stat.Bsize) >= room && syscall.Access(memory, writable) == nil {
			return newServersDir(memory)
		}
		return privateDir()
	})
)

func newServersDir(parent string) (serversDir, error) {
	path, err := os.MkdirTemp(parent, "rookery-pgtest-")
	if err != nil {
		return serversDir{}, err
	}
	// If root runs the tests, the server runs as another user, who must be able to pass through the directory.
	if err := os.Chmod(path, 0o711); err != nil {
		return serversDir{}, err
	}
	reaperInput, err := startReaper(path)
	return serversDir{path, reaperInput}, err
}

// Dir returns an empty directory for an embedded Postgres, which is deleted when the test ends. Use it instead of
// t.TempDir: if root runs the tests, Postgres runs as another user, who cannot enter a t.TempDir outside Linux.
func Dir(t testing.TB) string {
	t.Helper()
	parent, err := privateDir()
	if err != nil {
		t.Fatalf("make a directory: %v", err)
	}
	dir, err := os.MkdirTemp(parent.path, "dir-")
	if err == nil {
		err = os.Chmod(dir, 0o711)
	}
	if err != nil {
		t.Fatalf("make a directory: %v", err)
	}
	t.Cleanup(func() {
		if err := os.RemoveAll(dir); err != nil {
			t.Errorf("remove directory: %v", err)
		}
	})
	return dir
}

// Server is a Postgres server for one test, which can stop and kill it. Call its methods only on the goroutine of that test.
type Server struct {
	t        testing.TB
	dir      string
	settings map[string]string
	postgres *embedded.Postgres // nil while stopped
	killed   int                // process id of the last Kill
}

// NewServer starts a server, which stops when the test ends. It has one empty database: open it with persistence.Open
// and migrate it.
func NewServer(t testing.TB) *Server {
	t.Helper()
	return newServer(t, fastSettings)
}

// NewDurableServer is like NewServer, but the server syncs to disk as in production. It is for benchmarks.
func NewDurableServer(t testing.TB) *Server {
	t.Helper()
	return newServer(t, nil) // nil: the settings of package embedded, which are durable
}

func newServer(t testing.TB, settings map[string]string) *Server {
	t.Helper()
	s := &Server{t: t, dir: Dir(t), settings: settings}
	s.Start()
	t.Cleanup(s.Stop)
	return s
}

// URL returns the URL of the database. It stays the same after a restart, unless another process has taken the port.
func (s *Server) URL() string {
	s.t.Helper()
	url, err := embedded.URL(s.dir)
	if err != nil {
		s.t.Fatalf("read URL: %v", err)
	}
	return url
}

// Start starts the server. If it runs already, Start does nothing.
func (s *Server) Start() {
	s.t.Helper()
	if s.postgres != nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	postgres, err := embedded.Start(ctx, embedded.Config{Dir: s.dir, Settings: s.settings})
	if err != nil {
		s.t.Fatalf("start private Postgres: %v", err)
	}
	s.postgres = postgres
}

// Stop shuts the server down and waits for its end. Clients lose their connections.
func (s *Server) Stop() {
	s.t.Helper()
	if s.postgres == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	if err := s.postgres.Stop(ctx); err != nil {
		s.t.Errorf("stop private Postgres: %v", err)
	}
	s.postgres = nil
}

// Kill ends the server process with SIGKILL. Package embedded then restarts it. New connections fail until it has
// recovered, but existing ones may still answer for a moment.
func (s *Server) Kill() {
	s.t.Helper()
	Eventually(s.t, "private Postgres runs", func() bool { // after a previous Kill, it must restart first
		file, _ := os.ReadFile(filepath.Join(s.dir, "pgdata", "postmaster.pid"))
		firstLine, _, isComplete := strings.Cut(string(file), "\n")
		pid, _ := strconv.Atoi(firstLine)
		if !isComplete || pid <= 0 || pid == s.killed {
			return false
		}
		s.killed = pid
		return syscall.Kill(pid, syscall.SIGKILL) == nil
	})
}
