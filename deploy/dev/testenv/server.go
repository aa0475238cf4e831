package testenv

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

const (
	serverModule    = "github.com/rookery-chat/rookery"
	mediaServerName = "rookery-media"
	binaryVariable  = "ROOKERY_TEST_BINARY"
)

// Server returns the path of the server under test, which has MediaServer beside it. That is ROOKERY_TEST_BINARY, or else a build
// with the tags and the race detector of the test itself. After a change to the server, go test runs the package's tests again.
func Server(t testing.TB) string {
	t.Helper()
	path, err := server()
	if err != nil {
		t.Fatalf("build the server: %v", err)
	}
	return path
}

// MediaServer returns the path of rookery-media. It is beside ROOKERY_TEST_BINARY, or else built and watched like Server.
func MediaServer(t testing.TB) string {
	t.Helper()
	path, err := mediaServer()
	if err != nil {
		t.Fatalf("build the media server: %v", err)
	}
	return path
}

var server = sync.OnceValues(func() (string, error) {
	media, err := mediaServer()
	if err != nil {
		return "", err
	}
	if path := os.Getenv(binaryVariable); path != "" {
		_, err := os.Stat(path) // go test notes it only within the module, so others need -count=1
		return path, err
	}
	path, err := buildCommand("rookery")
	if err != nil {
		return "", err
	}
	return linkTogether(path, media)
})

var mediaServer = sync.OnceValues(func() (string, error) {
	if path := os.Getenv(binaryVariable); path != "" {
		path = filepath.Join(filepath.Dir(path), mediaServerName)
		_, err := os.Stat(path)
		return path, err
	}
	return buildCommand(mediaServerName)
})

// buildCommand builds and watches a program of the directory cmd. Test binaries take turns, so that only the first one links it.
func buildCommand(name string) (string, error) {
	root, err := runGo(".", "list", "-m", "-f", "{{.Dir}}", serverModule)
	if err != nil {
		return "", err
	}
	dir := filepath.Join(root, "cmd", name)
	if err := watch(dir, "."); err != nil {
		return "", err
	}
	lock, err := syscall.Open(dir, syscall.O_RDONLY|syscall.O_CLOEXEC, 0) // with os.Open, go test would watch all files in it
	if err != nil {
		return "", err
	}
	defer func() { _ = syscall.Close(lock) }()
	if err := syscall.Flock(lock, syscall.LOCK_EX); err != nil {
		return "", fmt.Errorf("lock %s: %w", dir, err)
	}
	return build(dir, ".")
}

// linkTogether puts two programs of the build cache into one directory, and returns the new path of the first. It uses hard
// links, because the server follows symbolic ones. So the directory is in the cache too. It is deleted after a day.
func linkTogether(first, second string) (string, error) {
	parent := filepath.Join(first, "../../../rookery-tests") // first is CACHE/PREFIX/HASH/NAME
	if err := os.MkdirAll(parent, 0o755); err != nil {
		return "", err
	}
	earlier, _ := os.ReadDir(parent)
	for _, entry := range earlier {
		if info, err := entry.Info(); err == nil && time.Since(info.ModTime()) > 24*time.Hour {
			_ = os.RemoveAll(filepath.Join(parent, entry.Name())) // another test binary may be faster
		}
	}
	dir, err := os.MkdirTemp(parent, "")
	if err != nil {
		return "", err
	}
	linked := func(path string) string { return filepath.Join(dir, filepath.Base(path)) }
	return linked(first), errors.Join(os.Link(first, linked(first)), os.Link(second, linked(second)))
}

// Tool returns the path of a tool that go.mod names. Unlike go tool, it honors GOFLAGS, and so shares the build cache.
func Tool(t testing.TB, importPath string) string {
	t.Helper()
	path, err := build(".", importPath)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// build relies on go run, which keeps a program in the build cache, but uses that copy only from the second call on.
func build(dir, importPath string) (string, error) {
	path, err := runGo(dir, "run", "-exec=echo", importPath)
	if _, missing := os.Stat(path); err == nil && missing != nil {
		return runGo(dir, "run", "-exec=echo", importPath)
	}
	return path, err
}

// Watch makes go test run the package's tests again after a change to the packages that match a pattern, to their embedded files,
// or to anything that they import. A test that starts the go command needs it.
func Watch(t testing.TB, pattern string) {
	t.Helper()
	if err := watch(".", pattern); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := CheckWatched(); err != nil {
			t.Error(err)
		}
	})
}

// CheckWatched returns an error if a source has changed since this package saw it. Call it after m.Run: go test looks at the
// files only then, and would store the result of the old code under the key of the new.
func CheckWatched() (err error) {
	watched.Range(func(path, modified any) bool {
		if info, _ := os.Stat(path.(string)); info == nil || info.ModTime() != modified {
			err = fmt.Errorf("%s has changed during the tests: run them again", path)
		}
		return err == nil
	})
	return err
}

// watched has the time of modification of each source file, by its path.
var watched sync.Map

// sourcesFormat makes go list print the files of our own packages. The first is go.mod, which stands for all other modules.
const sourcesFormat = `{{if and .Module (or .Module.Main (eq .Module.Path "` + serverModule + `"))}}{{.Module.GoMod}}
{{range .GoFiles}}{{$.Dir}}/{{.}}
{{end}}{{range .IgnoredGoFiles}}{{$.Dir}}/{{.}}
{{end}}{{range .EmbedFiles}}{{$.Dir}}/{{.}}
{{end}}{{end}}`

// watch relies on go test, which puts the size and time of every file that a test stats into its cache key.
func watch(workDir, pattern string) error {
	sources, err := runGo(workDir, "list", "-deps", "-f", sourcesFormat, pattern)
	if err != nil {
		return err
	}
	files := slices.DeleteFunc(strings.Split(sources, "\n"), func(line string) bool { return line == "" })
	if len(files) == 0 {
		return fmt.Errorf("%s matches no package of this module", pattern)
	}
	root, dirs := filepath.Dir(files[0]), map[string]bool{}
	for _, file := range files {
		info, err := os.Stat(file)
		if err != nil {
			return err
		}
		watched.LoadOrStore(file, info.ModTime())
		for dir := filepath.Dir(file); len(dir) > len(root) && !dirs[dir]; dir = filepath.Dir(dir) {
			dirs[dir] = true
			_, _ = os.Stat(dir) // a new file changes the time of its directory
		}
	}
	return nil
}

// runGo runs the go command with the tags and the race detector of this test binary, and returns its output.
func runGo(dir string, args ...string) (string, error) {
	args = slices.Insert(args, 1, "-buildvcs=false") // git refuses a clone that belongs to another user
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, setting := range info.Settings {
			if setting.Key == "-race" || setting.Key == "-tags" {
				args = slices.Insert(args, 1, setting.Key+"="+setting.Value)
			}
		}
	}
	var problems strings.Builder
	cmd := exec.CommandContext(context.Background(), "go", args...)
	cmd.Dir = dir
	cmd.Stderr = &problems
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w\n%s", args[0], err, &problems)
	}
	return strings.TrimSpace(string(out)), nil
}
