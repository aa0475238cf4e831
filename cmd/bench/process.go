//go:build linux

package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"syscall"
)

// process is a child process: a copy of bench that runs a command such as floor.
type process struct {
	cmd    *exec.Cmd
	stdin  io.WriteCloser // bench writes orders to it
	stdout *bufio.Scanner // bench reads results from it
}

// spawn starts a child process. args are its command and options. The child ends when bench ends.
func spawn(ctx context.Context, args ...string) *process {
	cmd := exec.CommandContext(ctx, must(os.Executable()), args...)
	cmd.Stderr = os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	in := must(cmd.StdinPipe())
	out := must(cmd.StdoutPipe())
	check(cmd.Start())
	return &process{cmd: cmd, stdin: in, stdout: bufio.NewScanner(out)}
}

// writeOrder sends an order to the process.
func (p *process) writeOrder(order any) { check(json.NewEncoder(p.stdin).Encode(order)) }

// readResult skips output lines until it finds a line of the given kind, such as "ready". If result is not nil, it
// decodes that line into result.
func (p *process) readResult(kind string, result any) {
	for p.stdout.Scan() {
		var line eventLine
		check(json.Unmarshal(p.stdout.Bytes(), &line))
		if line.Event == kind {
			if result != nil {
				check(json.Unmarshal(p.stdout.Bytes(), result))
			}
			return
		}
	}
	fail("the process ended before it sent %q: %w", kind, errors.Join(p.stdout.Err(), io.ErrUnexpectedEOF))
}

// stop ends the process.
func (p *process) stop() {
	_ = p.cmd.Process.Kill()
	_ = p.cmd.Wait()
}
