package testenv

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// Missing ends a test because the machine lacks something, such as "the right to mount a file system".
func Missing(t testing.TB, what string) {
	t.Helper()
	if isCI := !slices.Contains([]string{"", "0", "false"}, os.Getenv("CI")); isCI {
		t.Fatalf("this test needs %s, and CI must not skip it", what)
	}
	t.Skipf("this test needs %s", what)
}

// Program returns the path of the first of these programs that is installed. Systems name some programs differently.
func Program(t testing.TB, names ...string) string {
	t.Helper()
	refuseQuickTest(t, names[0])
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	Missing(t, "the program "+strings.Join(names, " or "))
	return ""
}

// Chromium returns the path of Chromium or Chrome.
func Chromium(t testing.TB) string {
	t.Helper()
	return Program(t, "chromium", "google-chrome", "chromium-browser", "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome")
}

// File returns the absolute path of a file or directory that make builds or installs. path is relative to the repository.
func File(t testing.TB, path string) string {
	t.Helper()
	refuseQuickTest(t, path)
	absolute := filepath.Join(repository(t), path)
	if _, err := os.Stat(absolute); err != nil {
		Missing(t, path+`, which "make test-tools" or "make soak" makes in a clone with the whole history`)
	}
	return absolute
}

// Root requires that the test runs as root.
func Root(t testing.TB) {
	t.Helper()
	refuseQuickTest(t, "root")
	if os.Geteuid() != 0 {
		Missing(t, "root")
	}
}

// Linux skips a test on other systems, also in CI. what is the feature of Linux that the test needs.
func Linux(t testing.TB, what string) {
	t.Helper()
	if runtime.GOOS != "linux" {
		t.Skipf("this test needs %s, which only Linux has", what)
	}
}

// repository returns the directory of the module, somewhere above the directory of the test's package.
func repository(t testing.TB) string {
	t.Helper()
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
	}
	t.Fatal("the test must run inside the repository")
	return ""
}
