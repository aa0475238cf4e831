package embedded

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"

	"github.com/rookery-chat/rookery/persistence"
)

// Files inside Config.Dir.
const (
	lockFile     = "lock"        // locked while a server uses the directory
	passwordFile = "password"    // password of the database role
	portFile     = "port"        // port of the last run
	startLogFile = "startup.log" // output of the server before its own log began
	dataFolder   = "pgdata"      // data of the server; its log is in pgdata/log, one file per weekday

	role = "rookery" // name of the role and of its database
)

// Config configures an embedded Postgres. Only Dir is required.
type Config struct {
	// Dir is a directory that nothing else may use. Start creates it if needed. If this process runs as root, the data
	// belongs to an unprivileged user, who (except on Linux) needs execute permission on the parents of Dir.
	Dir string
	// Log receives messages for the operator. Nil: nothing is logged.
	Log *slog.Logger
	// Settings are added to the built-in settings of the server, or replace them. "fsync": "off" is for tests only. With
	// that setting, Start does not sync newly created data to the disk either.
	Settings map[string]string
}

// Postgres is a running Postgres server. If the server crashes or is updated, it is restarted on the same port.
type Postgres struct {
	cluster *cluster // the data directory and settings of the server
	dir     *os.File // the open Config.Dir
	lock    *os.File // from lockDir

	ctx     context.Context    // ends when Stop or Kill is called
	cancel  context.CancelFunc // ends ctx
	stopped chan struct{}      // closed when the server has ended and will not start again

	mu   sync.Mutex
	proc *process // nil while no server process runs; only supervise changes it
}

// Start starts the Postgres of cfg.Dir and returns when it accepts connections. It creates or upgrades the data if
// necessary. If a previous process was killed and its server still runs, it stops that server first. ctx bounds only the
// start, which may include the recovery after a crash. Errors are formatted as a single line.
func Start(ctx context.Context, cfg Config) (*Postgres, error) {
	dir, err := filepath.Abs(cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("find database directory: %w", err)
	}
	if err := os.MkdirAll(dir, 0o711); err != nil { // the unprivileged user needs execute permission
		return nil, fmt.Errorf("create database directory: %w", err)
	}
	openDir, err := os.Open(dir)
	if err != nil {
		return nil, fmt.Errorf("open database directory: %w", err)
	}
	lock, err := lockDir(dir)
	if err != nil {
		_ = openDir.Close()
		return nil, err
	}
	e := &Postgres{dir: openDir, lock: lock, stopped: make(chan struct{})}
	log := cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	e.cluster, err = openCluster(ctx, openDir, cfg.Settings, log)
	if err == nil {
		e.proc, err = e.cluster.startNewest(ctx) // upgrades the data first if a newer major version is installed
	}
	if err != nil {
		e.releaseDir()
		return nil, persistence.OneLine(err)
	}
	e.cluster.portFixed = true // callers get the port with URL, so restarts must keep it
	e.ctx, e.cancel = context.WithCancel(context.Background())
	go e.supervise()
	return e, nil
}

// URL returns the connection URL. It includes the password.
func (e *Postgres) URL() string { return e.cluster.url() }

// Stop shuts the server down and unlocks the directory. If ctx ends before that, Stop kills the server and returns an
// error. No data is lost, but the next start takes longer, because Postgres must recover.
func (e *Postgres) Stop(ctx context.Context) error {
	e.cancel() // makes supervise shut the server down
	select {
	case <-e.stopped:
		return nil
	case <-ctx.Done():
	}
	e.Kill()
	return fmt.Errorf("stop embedded Postgres: it did not shut down in time and was killed, so the next start takes "+
		"longer: %w", ctx.Err())
}

// Kill ends the server with SIGKILL, as a failure of the machine would, and unlocks the directory. In contrast to a
// server that crashes, this one does not start again.
func (e *Postgres) Kill() {
	e.mu.Lock()
	if e.proc != nil {
		_ = e.proc.cmd.Process.Kill() // fails only if the process has ended
	}
	e.mu.Unlock()
	e.cancel() // after the signal: otherwise supervise would shut the server down properly
	<-e.stopped
}

// supervise starts the server again whenever it ends by itself or is updated, and shuts it down when Stop is called.
func (e *Postgres) supervise() {
	defer close(e.stopped)
	defer e.releaseDir()
	for {
		isUpdated := e.cluster.awaitUpdate(e.ctx, e.proc)
		switch {
		case e.ctx.Err() != nil:
		case isUpdated:
			e.cluster.log.Info("Postgres was updated, restarting the embedded Postgres")
		default:
			e.cluster.log.Error("embedded Postgres ended unexpectedly, starting it again", "state", e.proc.cmd.ProcessState.String())
		}
		_ = e.proc.cmd.Process.Signal(syscall.SIGINT) // fast shutdown; fails only if the process has ended
		<-e.proc.exited
		e.setProcess(nil)
		if !e.restart() {
			return
		}
	}
}

// restart starts the server and retries until that succeeds. It returns false if Stop is called first.
func (e *Postgres) restart() bool {
	return e.ctx.Err() == nil && restartSchedule.Run(e.ctx, func() (isDone bool) {
		proc, err := e.cluster.startOnce(e.ctx)
		if err == nil {
			e.setProcess(proc)
			e.cluster.log.Info("embedded Postgres runs again")
		} else if e.ctx.Err() == nil {
			e.cluster.log.Error("embedded Postgres does not start, so nothing can be read or stored until a retry succeeds",
				"error", persistence.OneLine(err))
		}
		return err == nil
	})
}

func (e *Postgres) releaseDir() {
	unlockDir(e.lock)
	_ = e.dir.Close()
}

func (e *Postgres) setProcess(p *process) {
	e.mu.Lock()
	e.proc = p
	e.mu.Unlock()
}

// URL returns the connection URL of the embedded Postgres in dir, for tools such as psql. The server need not run. URL
// fails if there has never been a server in dir.
func URL(dir string) (string, error) {
	password, err := readPassword(dir)
	if errors.Is(err, os.ErrNotExist) {
		return "", fmt.Errorf("no embedded Postgres in %s", dir)
	}
	if err != nil {
		return "", err
	}
	port, err := readPort(dir)
	if err != nil {
		return "", err
	}
	return localURL(password, port), nil
}

func localURL(password string, port int) string {
	u := url.URL{
		Scheme: "postgres", User: url.UserPassword(role, password),
		Host: "127.0.0.1:" + strconv.Itoa(port), Path: "/" + role, RawQuery: "sslmode=disable",
	}
	return u.String()
}

// lockDir locks the directory for this process. The operating system releases the lock when the process ends.
func lockDir(dir string) (*os.File, error) {
	name := filepath.Join(dir, lockFile)
	f, err := os.OpenFile(name, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("lock database directory: %w", err)
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		holder, _ := os.ReadFile(name) // only for the error text
		_ = f.Close()
		if errors.Is(err, syscall.EWOULDBLOCK) {
			return nil, fmt.Errorf("lock database directory: %s is in use by another server (process %s)",
				dir, strings.TrimSpace(string(holder)))
		}
		return nil, fmt.Errorf("lock database directory: %w", &os.PathError{Op: "flock", Path: name, Err: err})
	}
	if err = f.Truncate(0); err == nil {
		_, err = f.WriteAt([]byte(strconv.Itoa(os.Getpid())+"\n"), 0)
	}
	if err != nil {
		unlockDir(f)
		return nil, fmt.Errorf("lock database directory: %w", err)
	}
	return f, nil
}

// unlockDir releases the lock and closes its file. Closing alone would not always release the lock: a process that
// another goroutine is starting at this moment may have a copy of the open file.
func unlockDir(f *os.File) {
	_ = syscall.Flock(int(f.Fd()), syscall.LOCK_UN)
	_ = f.Close()
}
