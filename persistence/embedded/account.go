package embedded

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// account is the operating system user as whom Postgres runs. The zero account is the user of this process.
type account struct {
	user *syscall.Credential // nil: the user of this process, and the other fields are not used
	name string
	dir  *os.File // the open Config.Dir, which contains the Postgres data
}

// serverAccount returns an unprivileged user if this process runs as root, because Postgres refuses to run as root. dir
// is the open Config.Dir.
func serverAccount(dir *os.File) (account, error) {
	if os.Geteuid() != 0 {
		return account{}, nil
	}
	for _, name := range []string{"postgres", "nobody"} {
		u, err := user.Lookup(name)
		if err != nil {
			continue
		}
		uid, uidErr := strconv.ParseUint(u.Uid, 10, 32)
		gid, gidErr := strconv.ParseUint(u.Gid, 10, 32)
		if uidErr == nil && gidErr == nil {
			return account{user: &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}, name: name, dir: dir}, nil
		}
	}
	return account{}, errors.New("start embedded Postgres: it cannot run as root and there is no user postgres or nobody")
}

// chownData makes the account the owner of the Postgres data in dir, and of the copy that an upgrade makes. The lock
// file, the port file and the password file still belong to root.
func (a account) chownData(dir string) error {
	if a.user == nil {
		return nil
	}
	if err := os.Chmod(dir, 0o711); err != nil { // lets the account pass through dir, but not list it
		return fmt.Errorf("give database directory to user %s: %w", a.name, err)
	}
	return errors.Join(a.chownTree(filepath.Join(dir, dataFolder)), a.chownTree(filepath.Join(dir, newDataFolder)))
}

// chownTree makes the account the owner of a directory and everything in it. It does nothing if there is no directory.
func (a account) chownTree(dir string) error {
	if a.user == nil {
		return nil
	}
	err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		if err == nil {
			err = os.Lchown(path, int(a.user.Uid), int(a.user.Gid))
		}
		if errors.Is(err, fs.ErrNotExist) { // after a crash, the previous Postgres may still be deleting files
			return nil
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("give database directory to user %s: %w", a.name, err)
	}
	return nil
}

// checkAccess checks that the account can run Postgres in a.dir. Without access the server would fail to start anyway,
// but its error would name neither the cause nor the remedy.
func (a account) checkAccess(ctx context.Context, b binaries) error {
	if a.user == nil {
		return nil
	}
	if err := a.command(ctx, b.postgres, "--version").Run(); err != nil {
		return fmt.Errorf("start embedded Postgres: user %s cannot run %s in %s: give everybody the right to pass "+
			"through the parents of both (chmod o+x) or choose another directory: %w", a.name, b.postgres, a.dir.Name(), err)
	}
	return nil
}

// command prepares a program that runs as the account and ends with this process. It has its own session, so that
// Ctrl-C in the terminal does not end it. When ctx ends, the program is killed with all processes that it has started.
func (a account) command(ctx context.Context, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = "/" // the account may have no access to the working directory of this process
	cmd.Env = serverEnvironment()
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Credential: a.user}
	dieWithParent(cmd.SysProcAttr)
	if a.user != nil {
		shareDir(cmd, a.dir) // on Linux, the program then needs no access to the parents of a.dir
	}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) } // negative: the whole process group
	return cmd
}

// serverEnvironment returns the environment of this process without variables that would influence Postgres.
func serverEnvironment() []string {
	env := slices.DeleteFunc(os.Environ(), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return strings.HasPrefix(name, "PG") || strings.HasPrefix(name, "LC_") || name == "LANG"
	})
	return append(env, "LC_ALL=C", "TZ=UTC", "HOME=/") // these replace earlier values of the same variables
}
