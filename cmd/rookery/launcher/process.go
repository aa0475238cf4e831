package launcher

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"syscall"

	"golang.org/x/sys/unix"
)

// ExitStatus is the status with which a bot has failed. As in a shell, a signal gives 128 plus its number.
type ExitStatus int //nolint:errname // callers use it as a number

func (s ExitStatus) Error() string { return fmt.Sprintf("the bot has exited with status %d", int(s)) }

var forwardedSignals = []os.Signal{syscall.SIGHUP, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGTERM, syscall.SIGUSR1, syscall.SIGUSR2}

func runProcess(ctx context.Context, command, variables []string) error {
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Env, cmd.SysProcAttr = append(os.Environ(), variables...), endWithLauncher()
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	signals := make(chan os.Signal, len(forwardedSignals))
	for _, s := range forwardedSignals {
		if !signal.Ignored(s) { // as under nohup
			signal.Notify(signals, s)
		}
	}
	defer signal.Stop(signals)
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("start the bot: %w", err)
	}
	ended := make(chan error)
	go func() { ended <- cmd.Wait() }()
	for {
		select {
		case s := <-signals:
			if !comesFromTerminal(s) {
				_ = cmd.Process.Signal(s) // fails only if it has ended
			}
		case err := <-ended:
			if err == nil || cmd.ProcessState == nil {
				return err
			}
			if status := cmd.ProcessState.Sys().(syscall.WaitStatus); status.Signaled() {
				return ExitStatus(128 + status.Signal())
			}
			return ExitStatus(cmd.ProcessState.ExitCode())
		}
	}
}

// comesFromTerminal reports whether the bot has the signal already. A second Ctrl+C would abort its shutdown.
func comesFromTerminal(s os.Signal) bool {
	foreground, err := unix.IoctlGetInt(unix.Stdin, unix.TIOCGPGRP)
	return (s == syscall.SIGINT || s == syscall.SIGQUIT) && err == nil && foreground == syscall.Getpgrp()
}
