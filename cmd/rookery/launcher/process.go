package launcher

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// ExitStatus is the status with which a bot has failed. As in a shell, a signal gives 128 plus its number.
type ExitStatus int //nolint:errname // callers use it as a number

func (s ExitStatus) Error() string { return fmt.Sprintf("the bot has exited with status %d", int(s)) }

var forwardedSignals = []os.Signal{syscall.SIGHUP, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGTERM, syscall.SIGUSR1, syscall.SIGUSR2}

// shutdownTimeout is how long the bot's other processes have to shut down after the command itself has.
const shutdownTimeout = 10 * time.Second

func runProcess(ctx context.Context, command, variables []string) error {
	cmd := exec.CommandContext(context.WithoutCancel(ctx), command[0], command[1:]...)
	cmd.Env, cmd.SysProcAttr = append(os.Environ(), variables...), endWithLauncher()
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	tree := &processTree{signals: make(chan os.Signal, len(forwardedSignals)), exits: make(chan os.Signal, 1), foreign: descendants(nil)}
	for _, s := range forwardedSignals {
		if !signal.Ignored(s) { // as under nohup
			signal.Notify(tree.signals, s)
		}
	}
	defer signal.Stop(tree.signals)
	signal.Notify(tree.exits, syscall.SIGCHLD)
	defer signal.Stop(tree.exits)
	adoptOrphans()
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("start the bot: %w", err)
	}
	tree.command = cmd.Process.Pid
	tree.awaitCommand()
	tree.awaitShutdown()
	switch {
	case tree.status.Signaled():
		return ExitStatus(128 + tree.status.Signal())
	case tree.status.ExitStatus() != 0:
		return ExitStatus(tree.status.ExitStatus())
	}
	return nil
}

// processTree is the command and all processes that it has started.
type processTree struct {
	signals, exits chan os.Signal
	foreign        []int // children that the launcher has inherited from a shell
	command        int   // 0 when it has ended
	status         syscall.WaitStatus
	stoppedBy      os.Signal // nil, SIGINT or SIGTERM
}

func (t *processTree) awaitCommand() {
	for t.command != 0 {
		select {
		case s := <-t.signals:
			t.forward(s)
		case <-t.exits:
			t.reap()
		}
	}
}

// awaitShutdown keeps the relay open for a bot whose wrapper, such as npm, has stopped without waiting for it.
func (t *processTree) awaitShutdown() {
	timeout := time.After(shutdownTimeout)
	for len(descendants(t.foreign)) > 0 && (t.stoppedBy != nil || len(t.signals) > 0) {
		select {
		case s := <-t.signals:
			t.forward(s)
		case <-t.exits:
			t.reap()
		case <-timeout:
			if t.stoppedBy == syscall.SIGTERM { // background processes don't get Ctrl+C, so they had no warning
				t.send(syscall.SIGKILL, descendants(t.foreign))
			}
			return
		}
	}
}

// forward sends a request to stop to all processes. Other signals go only to the command: they would end its helpers.
func (t *processTree) forward(s os.Signal) {
	var others []int
	if s == syscall.SIGINT || s == syscall.SIGTERM {
		t.stoppedBy, others = s, descendants(t.foreign)
	}
	if !comesFromTerminal(s) {
		t.send(s.(syscall.Signal), others)
	}
}

// send signals the command and the processes, each once.
func (t *processTree) send(s syscall.Signal, processes []int) {
	if t.command != 0 && !slices.Contains(processes, t.command) {
		processes = append(processes, t.command)
	}
	for _, pid := range processes {
		_ = syscall.Kill(pid, s) // it may have ended
	}
}

func (t *processTree) reap() {
	for {
		var status syscall.WaitStatus
		pid, err := syscall.Wait4(-1, &status, syscall.WNOHANG, nil)
		if err != nil || pid == 0 {
			return
		}
		if pid == t.command {
			t.command, t.status = 0, status
		}
	}
}

// descendants lists the processes below the launcher, parents first, without the skipped ones and those below them.
func descendants(skipped []int) []int {
	children, found := childrenByParent(), []int{os.Getpid()}
	for i := 0; i < len(found); i++ {
		found = append(found, slices.DeleteFunc(children[found[i]], func(pid int) bool { return slices.Contains(skipped, pid) })...)
	}
	return found[1:]
}

// comesFromTerminal reports whether the bot has the signal already. A second Ctrl+C would abort its shutdown.
func comesFromTerminal(s os.Signal) bool {
	foreground, err := unix.IoctlGetInt(unix.Stdin, unix.TIOCGPGRP)
	return (s == syscall.SIGINT || s == syscall.SIGQUIT) && err == nil && foreground == syscall.Getpgrp()
}
