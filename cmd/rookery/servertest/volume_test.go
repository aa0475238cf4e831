package servertest

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// applyFSGroup does what the kubelet does to a volume at each mount.
func applyFSGroup(t *testing.T, volume string, group int) {
	t.Helper()
	err := filepath.Walk(volume, func(path string, info fs.FileInfo, err error) error {
		if err != nil {
			return err
		}
		mode := info.Mode() | 0o660
		if info.IsDir() {
			mode |= fs.ModeSetgid | 0o110
		}
		if err := os.Lchown(path, -1, group); err != nil {
			return err
		}
		return os.Chmod(path, mode)
	})
	if err != nil {
		t.Fatal(err)
	}
}

// TestKubernetesVolume uses a data directory that belongs to root, and that fsGroup has made writable.
func TestKubernetesVolume(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	testenv.Root(t) // to run the server as another user
	const nobody, fsGroup = 65534, 2000
	dir := pgtest.Dir(t)
	volume, program := filepath.Join(dir, "volume"), filepath.Join(dir, "rookery") // nobody may not reach the original
	if out, err := exec.Command("cp", testenv.Server(t), program).CombinedOutput(); err != nil {
		t.Fatalf("%v %s", err, out)
	}
	if err := os.MkdirAll(filepath.Join(volume, "lost+found"), 0o755); err != nil {
		t.Fatal(err)
	}
	n := newNode(t, programPrefix+program, "--data", volume)
	n.user = &syscall.Credential{Uid: nobody, Gid: nobody, Groups: []uint32{fsGroup}}
	expectOutput := func(want string, args ...string) {
		t.Helper()
		cmd := exec.CommandContext(within(t), program, append(args, "--data", volume)...)
		cmd.Dir = dir
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: n.user}
		if out, _ := cmd.CombinedOutput(); !strings.Contains(string(out), want) {
			t.Errorf("rookery %s printed %s, want %q", args, out, want)
		}
	}
	stop := func() {
		t.Helper()
		if err := n.stop(); err != nil {
			t.Fatal(err)
		}
	}

	applyFSGroup(t, volume, fsGroup)
	expectOutput("all belong to user nobody", "doctor", "--listen", "127.0.0.1:0") // no server has used the volume yet
	n.start()
	if _, err := n.api().Setup(within(t)); err != nil {
		t.Fatal(err)
	}
	stop()

	applyFSGroup(t, volume, fsGroup)
	n.start()
	expectOutput("owner", "user", "list")
	for _, name := range []string{secretsFile, "encryption.key", "admin.sock", "postgres/password", "postgres/pgdata"} {
		if info, err := os.Stat(filepath.Join(volume, name)); err != nil {
			t.Error(err)
		} else if info.Mode()&0o077 != 0 {
			t.Errorf("%s has the mode %v", name, info.Mode())
		}
	}
	stop()
	expectCleanLogs(t, n)

	// Root has copied the database. The server can write to it, but that isn't enough for Postgres.
	postgres := filepath.Join(volume, "postgres")
	if err := os.Chown(filepath.Join(postgres, "pgdata"), 0, 0); err != nil {
		t.Fatal(err)
	}
	applyFSGroup(t, volume, fsGroup)
	expectOutput("run chown -R 65534 "+postgres, "serve", "--listen", "127.0.0.1:0")
}
