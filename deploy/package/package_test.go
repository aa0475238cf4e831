package package_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// shared is where the container sees the folder with the packages and the test binary. TestPackage sets the variable there.
const (
	shared            = "/test"
	containerVariable = "ROOKERY_TEST_CONTAINER"
)

// TestPackage boots systemd in a container whose files are a copy-on-write view of this machine, and runs TestInContainer there.
// Nothing changes on the machine itself.
func TestPackage(t *testing.T) {
	testenv.Part(t, "packaging")
	t.Parallel()
	testenv.Program(t, "systemd-nspawn")
	if exec.Command("unshare", "--mount", "true").Run() != nil {
		testenv.Missing(t, "the right to boot a container, which root has")
	}
	if exec.Command("dpkg", "--status", "postgresql").Run() != nil {
		testenv.Missing(t, "the Debian package postgresql, because the container has no network")
	}
	folder := t.TempDir()
	binary := testenv.Server(t)
	pack(t, binary, "1.0.0", folder)
	checkPackageOrder(t, filepath.Join(folder, "rookery_1.0.0_"+runtime.GOARCH+".deb"))
	// Debian's container images drop /usr/share/doc when they install a package, so this looks into the package itself.
	run(t, "sh", "-c", "dpkg-deb --fsys-tarfile "+folder+"/*.deb | tar -xO ./usr/share/doc/rookery/notices.txt | cmp - "+noticesFile)
	variables := containerVariable + "=1"
	if testenv.IsSoak() { // the build takes a minute
		binary = buildNext(t, folder)
		variables += " ROOKERY_TEST_SOAK=1"
	}
	pack(t, binary, "1.1.0", folder)
	run(t, "cp", os.Args[0], filepath.Join(folder, "package.test"))
	run(t, "cp", "../docs/backup.md", folder)
	script := "#!/bin/sh\nexport " + variables + "\n" +
		"exec " + shared + "/package.test -test.v -test.run='^TestInContainer$' >" + shared + "/log 2>&1\n"
	if err := os.WriteFile(filepath.Join(folder, "start"), []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	out, err := boot(folder).CombinedOutput()
	log, _ := os.ReadFile(filepath.Join(folder, "log")) // without it the output says why
	if err != nil || !strings.Contains(string(log), "--- PASS: TestInContainer") {
		t.Fatalf("%v\n%s\n%s", err, out, log)
	}
}

// buildNext builds a server that has one migration more.
func buildNext(t *testing.T, folder string) string {
	t.Helper()
	migration, overlay, path := filepath.Join(folder, "next.sql"), filepath.Join(folder, "overlay.json"), filepath.Join(folder, "next")
	migrations, err := filepath.Abs("../../persistence/migrations")
	if err != nil {
		t.Fatal(err)
	}
	replace, err := json.Marshal(map[string]any{"Replace": map[string]string{filepath.Join(migrations, "99999_next.sql"): migration}})
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{migration: "-- +goose Up\nCREATE TABLE " + nextTable + " ();\n", overlay: string(replace)} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run(t, "go", "build", "-overlay", overlay, "-ldflags", "-s -w", "-o", path, "../../cmd/rookery")
	return path
}

func pack(t *testing.T, binary, version, folder string) {
	t.Helper()
	run(t, "env", "COMPRESSION_LEVEL=1", "./pack-deb.sh", binary, testenv.MediaServer(t), version, runtime.GOARCH, folder)
}

// boot prepares the container. It has no network but its own 127.0.0.1, so the target that waits for one is masked. The policy
// lets packages start their services, which images of containers often forbid.
func boot(folder string) *exec.Cmd {
	root := filepath.Join(folder, "root")
	args := []string{
		"--directory=" + root, "--volatile=overlay", "--boot", "--register=no", "--keep-unit", "--private-network", "--console=pipe",
		"--bind=" + folder + ":" + shared, "--bind-ro=/dev/null:/etc/systemd/system/network-online.target",
		"--bind-ro=/bin/true:/usr/sbin/policy-rc.d",
		"systemd.run=" + shared + "/start", "systemd.run_success_action=exit", "systemd.run_failure_action=exit",
	}
	mount := fmt.Sprintf("mkdir %[1]s && mount --make-rprivate / && mount --bind / %[1]s && exec systemd-nspawn \"$@\"", root)
	return exec.Command("unshare", append([]string{"--mount", "sh", "-c", mount, "sh"}, args...)...)
}

// run runs a program and returns its output.
func run(t *testing.T, name string, args ...string) string {
	t.Helper()
	out, err := exec.Command(name, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
	return strings.TrimSpace(string(out))
}
