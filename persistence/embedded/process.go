package embedded

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/protocol/retry"
)

var (
	startSchedule   = retry.Schedule{First: 500 * time.Millisecond, Longest: 1500 * time.Millisecond, Attempts: 4}
	restartSchedule = retry.Schedule{First: 500 * time.Millisecond, Longest: 10 * time.Second} // after a crash
)

const (
	pollInterval   = 20 * time.Millisecond // between two checks whether the server is ready, or a process has ended
	slowStartAfter = 5 * time.Second       // after this, the log says that the server is still starting
	orphanTimeout  = 15 * time.Second      // how long stopOrphan waits before it sends a stronger signal
	unusedPID      = "2147483646"          // a process id that no system assigns
)

type process struct {
	cmd    *exec.Cmd
	exited chan struct{} // closed after the process has ended

	paths []string     // from binaries.programPaths
	files programFiles // the state of paths before the process started
}

// start starts the server and returns when it accepts connections. It makes several attempts, because another process
// may take the port at the same moment, or processes of a killed server may still be ending.
func (c *cluster) start(ctx context.Context) (p *process, err error) {
	isStarted := startSchedule.Run(ctx, func() (isDone bool) {
		p, err = c.startOnce(ctx)
		return err == nil
	})
	if !isStarted && ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return p, err
}

func (c *cluster) startOnce(ctx context.Context) (*process, error) {
	if err := c.stopOrphan(ctx); err != nil {
		return nil, err
	}
	if err := c.makePrivate(c.data); err != nil { // Kubernetes also changes a volume in use, when a second pod mounts it
		return nil, err
	}
	if err := c.choosePort(ctx); err != nil {
		return nil, err
	}
	if err := c.writeDataFile("pg_hba.conf", hostAuthentication); err != nil { // the rules for who may log in
		return nil, fmt.Errorf("start embedded Postgres: %w", err)
	}
	output, err := os.OpenFile(filepath.Join(c.dir, startLogFile), os.O_CREATE|os.O_TRUNC|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("start embedded Postgres: %w", err)
	}
	defer func() { _ = output.Close() }()
	cmd := c.account.command(context.WithoutCancel(ctx), c.binaries.postgres, c.arguments()...) // the server outlives ctx
	cmd.Stdout, cmd.Stderr = output, output
	paths := c.binaries.programPaths()
	files := statProgramFiles(paths)
	p, err := spawn(cmd)
	if err != nil {
		return nil, fmt.Errorf("start embedded Postgres: %w", err)
	}
	p.paths, p.files = paths, files
	if err := c.awaitReady(ctx, p); err != nil {
		_ = cmd.Process.Signal(syscall.SIGINT) // fails only if the process has ended
		<-p.exited
		return nil, fmt.Errorf("start embedded Postgres: %w", err)
	}
	return p, nil
}

// writeDataFile replaces a file in the data directory. It does not follow symbolic links, because the unprivileged account
// could have created a link to a file that belongs to root.
func (c *cluster) writeDataFile(name, text string) error {
	path := filepath.Join(c.data, name)
	if err := writePrivate(path, text); err != nil {
		return err
	}
	return c.account.chownTree(path)
}

// spawn starts a process. Linux ends the process when the operating system thread that started it ends (dieWithParent).
// So spawn starts it on a locked thread, which stays alive as long as the process.
func spawn(cmd *exec.Cmd) (*process, error) {
	p := &process{cmd: cmd, exited: make(chan struct{})}
	started := make(chan error, 1)
	go func() {
		runtime.LockOSThread()
		// Go ends a thread whose goroutine returns while locked. That would end other processes that this thread has started.
		defer runtime.UnlockOSThread()
		err := cmd.Start()
		started <- err
		if err == nil {
			_ = cmd.Wait() // the result is in ProcessState
			close(p.exited)
		}
	}()
	if err := <-started; err != nil {
		return nil, err
	}
	return p, nil
}

// awaitReady waits until the server accepts a login. After a crash the server recovers first.
func (c *cluster) awaitReady(ctx context.Context, p *process) error {
	cc, err := pgconn.ParseConfig(c.url())
	if err != nil {
		return err
	}
	cc.ConnectTimeout = slowStartAfter // so that an attempt that hangs cannot keep the loop from reaching the select
	slow := time.After(slowStartAfter)
	for {
		conn, err := pgconn.ConnectConfig(ctx, cc)
		if err == nil {
			return conn.Close(ctx)
		}
		if refused, ok := errors.AsType[*pgconn.PgError](err); ok && refused.Code != "57P03" { // 57P03: still starting up
			return err
		}
		select {
		case <-p.exited:
			return fmt.Errorf("it ended at once (%s): %s", p.cmd.ProcessState, c.startError())
		case <-ctx.Done():
			return fmt.Errorf("it is not ready yet: %w", ctx.Err())
		case <-slow:
			c.log.Info("the embedded Postgres is still starting; after a crash it must recover first", "dir", c.dir)
		case <-time.After(pollInterval):
		}
	}
}

// startError returns the line of the server's output that says why it did not start. Early in its start, the server
// switches from its output to the log of the day.
func (c *cluster) startError() string {
	out, err := os.ReadFile(filepath.Join(c.dir, startLogFile))
	if err != nil {
		return err.Error()
	}
	if bytes.Contains(out, []byte("redirecting log output")) {
		log, _ := os.ReadFile(filepath.Join(c.data, "log", "postgres-"+time.Now().UTC().Format("Mon")+".log"))
		out = append(out, log[max(0, bytes.LastIndex(log, []byte("starting PostgreSQL"))):]...)
	}
	for _, line := range fatalLine.FindAll(out, -1) {
		if !bytes.Contains(line, []byte("the database system is ")) { // that one only refuses a login of awaitReady
			return string(line)
		}
	}
	return lastLine(out)
}

var fatalLine = regexp.MustCompile(`(FATAL|PANIC):.*`)

// stopOrphan stops an orphan: a server that still runs on the data directory although the process that started it was
// killed. No other process needs that server, because this one holds the lock of the directory.
func (c *cluster) stopOrphan(ctx context.Context) error {
	name := filepath.Join(c.data, "postmaster.pid")
	b, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("look for a running Postgres: %w", err)
	}
	idLine, otherLines, _ := bytes.Cut(b, []byte("\n"))
	number, _ := strconv.ParseInt(string(bytes.TrimSpace(idLine)), 10, 32) // text that is not a number yields 0
	pid := int(number)
	if pid <= 1 || !processExists(pid) { // 1 is the init process, never a server
		return nil // Postgres removes the file of a dead server itself
	}
	if !isRunning(pid) || !c.isServer(ctx, pid) {
		// The dead server is a zombie, or another process has its id now, for example after a reboot. Postgres would believe
		// that the server still runs. So replace the id. Keep the other lines, by which Postgres checks whether processes of
		// the dead server still use its shared memory.
		return c.writeDataFile("postmaster.pid", unusedPID+"\n"+string(otherLines))
	}
	c.log.Warn("stopping the Postgres of a previous process, which was killed", "pid", pid, "dir", c.dir)
	for _, sig := range []syscall.Signal{syscall.SIGINT, syscall.SIGQUIT, syscall.SIGKILL} {
		if err := syscall.Kill(pid, sig); err != nil && !errors.Is(err, syscall.ESRCH) {
			return fmt.Errorf("stop the Postgres of a previous process (process id %d): %w", pid, err)
		}
		for deadline := time.Now().Add(orphanTimeout); time.Now().Before(deadline); time.Sleep(pollInterval) {
			if orphanEnded := !isRunning(pid); orphanEnded || ctx.Err() != nil {
				return ctx.Err() // nil unless ctx has ended
			}
		}
	}
	return fmt.Errorf("stop the Postgres of a previous process: process %d does not end", pid)
}

// processExists reports whether a process has this id, even a zombie. Signal 0 has no effect on the process.
func processExists(pid int) bool { return !errors.Is(syscall.Kill(pid, 0), syscall.ESRCH) }

// isRunning reports whether a process exists and is not a zombie.
func isRunning(pid int) bool {
	if !processExists(pid) {
		return false
	}
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid)) // "pid (name) state ..."
	if err != nil {
		return true // this system has no /proc
	}
	state := bytes.TrimSpace(stat[bytes.LastIndexByte(stat, ')')+1:])
	return !bytes.HasPrefix(state, []byte("Z"))
}

// isServer reports whether the process is a Postgres that uses the data directory of the cluster. The command line may
// have another name for the directory (on Linux, the path of an inherited file descriptor). So isServer also compares
// the working directory: Postgres always works in its data directory.
func (c *cluster) isServer(ctx context.Context, pid int) bool {
	args, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
	if err != nil {
		args, err = exec.CommandContext(ctx, "ps", "-o", "command=", "-p", strconv.Itoa(pid)).Output()
	}
	if err != nil || !bytes.Contains(args, []byte("postgres")) {
		return false
	}
	workingDir, err := os.Stat(fmt.Sprintf("/proc/%d/cwd", pid))
	data, dataErr := os.Stat(c.data)
	worksInData := err == nil && dataErr == nil && os.SameFile(workingDir, data)
	return worksInData || bytes.Contains(args, []byte(c.data))
}
