package servertest

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestBackupThatOnlyRootCanRead: root has copied a backup into its home on a new machine, where the server runs as nobody.
func TestBackupThatOnlyRootCanRead(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	testenv.Root(t) // to give files to another user
	const nobody = 65534
	machine := t.TempDir()
	home, data, program := filepath.Join(machine, "home"), filepath.Join(machine, "data"), filepath.Join(machine, "rookery")
	copied, secrets := filepath.Join(home, "backups"), filepath.Join(data, secretsFile)
	if err := errors.Join(
		os.Chmod(filepath.Dir(machine), 0o711), os.Chmod(machine, 0o711), os.Mkdir(home, 0o700),
		os.CopyFS(copied, os.DirFS("../../../persistence/backup/testdata/7659a20f-scheduled")),
		exec.Command("chmod", "-R", "go=", copied).Run(), exec.Command("cp", testenv.Server(t), program).Run(),
		os.Mkdir(data, 0o711), os.WriteFile(secrets, []byte("{}"), 0o600),
		os.Chown(data, nobody, nobody), os.Chown(secrets, nobody, nobody),
	); err != nil {
		t.Fatal(err)
	}
	archives, _ := filepath.Glob(filepath.Join(copied, "*", "*.tar.zst"))

	runCommand(t, "backup", "--data", data, "--allow-missing", "56", "verify", copied) // its server lacked them
	if out := runCommand(t, "restore", "--data", data, copied); strings.Contains(out, "damaged") {
		t.Error(out)
	}
	err := filepath.Walk(data, func(path string, info fs.FileInfo, err error) error {
		if err == nil && info.Sys().(*syscall.Stat_t).Uid != nobody {
			t.Errorf("%s doesn't belong to the server's user", path)
		}
		return err
	})
	if files := filesUnder(filepath.Join(data, uploadsDir)); err != nil || len(files) == 0 {
		t.Errorf("the uploads are %v, %v", files, err)
	}

	expectRemedy := func(want string, args ...string) {
		t.Helper()
		cmd := exec.CommandContext(within(t), program, append([]string{args[0], "--data", data}, args[1:]...)...)
		cmd.Dir = machine
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
		out, err := cmd.CombinedOutput()
		if err == nil || !strings.Contains(string(out), want) || strings.Contains(string(out), "damaged") {
			t.Errorf("%v: got %v %s, want %q", args, err, out, want)
		}
	}
	expectRemedy("user nobody may not enter "+home+":", "restore", copied)
	expectRemedy("user nobody may not enter "+home+":", "restore", archives[0])
	if err := os.Chmod(home, 0o711); err != nil {
		t.Fatal(err)
	}
	expectRemedy("chown -R nobody "+copied+",", "backup", "list", copied)
	if err := exec.Command("find", copied, "-maxdepth", "2", "-exec", "chmod", "o+rX", "{}", "+").Run(); err != nil { // but not the pool
		t.Fatal(err)
	}
	expectRemedy("chown -R nobody "+copied+",", "backup", "verify", copied)
	expectRemedy("chown -R nobody "+filepath.Dir(archives[0])+",", "backup", "verify", archives[0])
}
