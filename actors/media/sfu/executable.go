package sfu

import (
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// ExecutableName is the name of the program that cmd/rookery-media builds.
const ExecutableName = "rookery-media"

// trialTimeout is generous, because a machine that is busy booting must not lose its calls.
const trialTimeout = 10 * time.Second

// runtimeVariables tune Go's runtime. The child gets no other variables, because many hold secrets or name an HTTP proxy.
var runtimeVariables = []string{"GODEBUG", "GOGC", "GOMAXPROCS", "GOMEMLIMIT", "GORACE", "GOTRACEBACK"}

// FindCommand returns the Config.Command for a Config.Bundle, or an error that tells the operator how to get a media server.
// A bundle always wins, because a file beside this executable may be left from another version. It gets no
// trial run, which would cost a second.
func FindCommand(ctx context.Context, bundle string) ([]string, error) {
	if bundle != "" {
		file, err := newMemoryFile() // so that the operator finds out before the first call
		if err != nil {
			return nil, err
		}
		return []string{ExecutableName}, file.Close()
	}
	self, err := os.Executable()
	if err == nil {
		self, err = filepath.EvalSymlinks(self)
	}
	if err != nil {
		return nil, fmt.Errorf("find this executable: %w", err)
	}
	path := filepath.Join(filepath.Dir(self), ExecutableName)
	remedy := fmt.Sprintf("copy bin/%s to %s after \"make build\" in this version's source, install a release for Linux, "+
		"or set --livekit-url; then restart the server", ExecutableName, filepath.Dir(path))
	if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
		return nil, errors.New(remedy)
	}
	if err := tryProgram(ctx, path); err != nil {
		return nil, fmt.Errorf("%s (%s doesn't run: %w)", remedy, path, err)
	}
	return []string{path}, nil
}

// tryProgram fails if a file is not executable, is truncated, or was built for another system.
func tryProgram(ctx context.Context, path string) error {
	ctx, cancel := context.WithTimeout(ctx, trialTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, path, "--version")
	cmd.Env = []string{} // see runtimeVariables
	err := cmd.Run()
	if refusal, ok := errors.AsType[*fs.PathError](err); ok {
		return refusal.Err
	}
	return cmp.Or(ctx.Err(), err)
}

// startChild starts cmd, which was made from c.Command.
func (c *Config) startChild(cmd *exec.Cmd) error {
	cmd.Env = slices.DeleteFunc(os.Environ(), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return !slices.Contains(runtimeVariables, name)
	})
	if isPrivileged(c.UDPPort) || isPrivileged(c.TCPPort) {
		shareBindCapability(cmd)
	}
	if c.Bundle == "" {
		return cmd.Start()
	}
	file, err := unpack(c.Bundle)
	if err != nil {
		return err
	}
	defer file.Close() // so its memory is freed when the child exits
	cmd.ExtraFiles = []*os.File{file}
	cmd.Path = "/proc/self/fd/3"
	cmd.Err = nil // of the search for Command in PATH
	if err := cmd.Start(); err != nil {
		return refusedFromMemory(err)
	}
	return nil
}

func isPrivileged(port int) bool { return 0 < port && port < 1024 }

// unpack returns a file in memory with the content of a bundle. Nobody can change that file.
func unpack(bundle string) (*os.File, error) {
	content, err := gzip.NewReader(strings.NewReader(bundle))
	if err != nil {
		return nil, fmt.Errorf("unpack the media server: %w", err)
	}
	file, err := newMemoryFile()
	if err != nil {
		return nil, err
	}
	if _, err = io.Copy(file, content); err == nil {
		err = seal(file)
	}
	if err != nil {
		_ = file.Close()
		return nil, fmt.Errorf("unpack the media server: %w", err)
	}
	return file, nil
}

func refusedFromMemory(err error) error {
	return fmt.Errorf("allow the media server to run from memory (sysctl vm.memfd_noexec below 2, SELinux, AppArmor), "+
		"use the Debian package or the container image, or set --livekit-url; then restart the server (%w)", err)
}
