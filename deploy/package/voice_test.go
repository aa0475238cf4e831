package package_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// readOnlyRoot runs a command in the folder $0 as Compose does: wherever it can write, it can't execute.
const readOnlyRoot = `set -e
	mount --bind -o ro "$0" /mnt
	for writable in /mnt/data /tmp /dev/shm; do mount -t tmpfs -o noexec tmpfs $writable; done
	mount -o remount,bind,ro /
	cd /mnt
	exec "$@"`

// TestTarballHasVoice: the tarball's binary needs no other file for calls, and no place to write a program to.
func TestTarballHasVoice(t *testing.T) {
	testenv.Part(t, "packaging")
	t.Parallel()
	if exec.Command("unshare", "--mount", "true").Run() != nil {
		testenv.Missing(t, "the right to mount file systems, which root has")
	}
	built, folder := t.TempDir(), t.TempDir()
	name := "rookery-v1.0.0-linux-" + runtime.GOARCH
	run(t, "env", "COMPRESSION_LEVEL=1", "./bundle.sh", testenv.MediaServer(t), built+"/rookery")
	run(t, "env", "COMPRESSION_LEVEL=1", "./pack.sh", built+"/rookery", "1.0.0", "linux/"+runtime.GOARCH, built)
	run(t, "tar", "xzf", filepath.Join(built, name+".tar.gz"), "-C", folder, "--strip-components=1", name+"/rookery")
	run(t, "mkdir", folder+"/data")
	run(t, "cp", "/bin/false", folder+"/rookery-media") // left from another version

	address, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	var log strings.Builder
	server := exec.Command("unshare", "--mount", "sh", "-c", readOnlyRoot, folder, "./rookery", "serve", "--listen", address,
		"--data", "data", "--database-url", pgtest.URL(t), "--link-previews", "off", "--backup-to", "off", "--media-tcp-port", "0")
	server.Env = []string{"PATH=" + os.Getenv("PATH"), "JWT_SECRET=" + strings.Repeat("secret", 8), "GOGC=200"}
	server.Stderr = &log
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = server.Process.Signal(syscall.SIGTERM)
		if err := server.Wait(); err != nil || t.Failed() {
			t.Errorf("the server has ended with %v:\n%s", err, &log)
		}
	})
	api := load.API{Base: "http://" + address}
	pgtest.Eventually(t, "the server is ready", func() bool { return api.Call(t.Context(), "GET", "/readyz", nil, nil) == nil })
	owner, err := api.Setup(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	run(t, "rm", folder+"/rookery") // as during an upgrade
	checkVoice(t, api.WithToken(owner.Token))

	child := "/proc/" + run(t, "sh", "-c", fmt.Sprintf("cat /proc/%d/task/*/children", server.Process.Pid))
	for file, want := range map[string]string{"comm": "rookery-media", "cmdline": "rookery-media\x00", "environ": "GOGC=200\x00"} {
		if got := run(t, "cat", child+"/"+file); got != want {
			t.Errorf("the media server's %s is %q, want %q", file, got, want)
		}
	}

	t.Run("forbidden", func(t *testing.T) {
		const setting = "/proc/sys/vm/memfd_noexec" // each PID namespace has its own
		if _, err := os.Stat(setting); err != nil {
			t.Skip("Linux before 6.3 can't forbid programs in memory")
		}
		out, _ := exec.Command("unshare", "--pid", "--fork", "sh", "-c", "echo 2 >"+setting+` && exec "$@"`, "sh",
			built+"/rookery", "doctor", "--data", t.TempDir(), "--database-url", pgtest.URL(t)).CombinedOutput() // it finds other problems
		if !strings.Contains(string(out), "vm.memfd_noexec") {
			t.Errorf("the doctor names no remedy:\n%s", out)
		}
	})
}

// checkVoice has the server start its media server and send it a request.
func checkVoice(t *testing.T, api load.API) {
	t.Helper()
	var test protocol.ConnectionTest
	if err := api.Call(t.Context(), "POST", protocol.VoiceTest.Path, map[string]any{}, &test); err != nil || !test.IsReachable {
		t.Fatalf("the media server is not reachable: %v", err)
	}
}
