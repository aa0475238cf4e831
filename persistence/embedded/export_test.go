package embedded

import (
	"context"
	"log/slog"
	"os"
)

// FindBinaries returns the path of postgres in the installation that findBinaries returns.
func FindBinaries(version int, dirs ...string) (bin string, err error) {
	b, err := findBinaries(context.Background(), version, dirs)
	return b.postgres, err
}

// BinaryDirs is binaryDirs.
var BinaryDirs = binaryDirs

// StartOrphan starts the server of an existing directory without supervising it. This is the state after a process was
// killed on a system where the server does not end with it. StartOrphan returns the process id of the server and a channel
// that is closed when it ends.
func StartOrphan(ctx context.Context, dir string) (int, <-chan struct{}, error) {
	openDir, err := os.Open(dir)
	if err != nil {
		return 0, nil, err
	}
	defer func() { _ = openDir.Close() }() // the server has a copy
	c, err := openCluster(ctx, openDir, nil, slog.New(slog.DiscardHandler))
	if err != nil {
		return 0, nil, err
	}
	if err := c.choosePort(ctx); err != nil {
		return 0, nil, err
	}
	cmd := c.account.command(context.WithoutCancel(ctx), c.binaries.postgres, c.arguments()...)
	p, err := spawn(cmd)
	if err != nil {
		return 0, nil, err
	}
	return cmd.Process.Pid, p.exited, c.awaitReady(ctx, p)
}

// PID returns the process id of the server, or 0 while it does not run.
func (e *Postgres) PID() int {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.proc == nil {
		return 0
	}
	return e.proc.cmd.Process.Pid
}
