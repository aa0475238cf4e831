package main

import (
	"bytes"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
)

const printLimitEnv = "ROOKERY_TEST_PRINT_LIMIT"

// TestOpenFileLimit: the process may open as many files as the system allows, whatever the shell has set.
// The Go runtime leaves one, by which it recognises its own limit.
func TestOpenFileLimit(t *testing.T) {
	if os.Getenv(printLimitEnv) != "" {
		fmt.Printf("limit=%d\n", admin.OpenFileLimit())
		return
	}
	t.Setenv(printLimitEnv, "1")
	out, err := exec.Command("sh", "-c", `ulimit -Sn 100 && ulimit -Hn 900 && exec "$0" -test.run '^TestOpenFileLimit$'`, os.Args[0]).CombinedOutput()
	if err != nil || !strings.Contains(string(out), "limit=899\n") {
		t.Errorf("got %s, %v", out, err)
	}
}

// TestWatchOpenFiles: one warning each time that the connections approach the limit.
func TestWatchOpenFiles(t *testing.T) {
	t.Parallel()
	var log bytes.Buffer
	sockets := 0
	watch := watchOpenFiles(slog.New(slog.NewTextHandler(&log, nil)), 1000, func() int { return sockets })
	for _, step := range []struct{ sockets, warnings int }{{500, 0}, {850, 1}, {900, 1}, {100, 1}, {950, 2}} {
		sockets = step.sockets
		watch(t.Context())
		if got := strings.Count(log.String(), "level=WARN"); got != step.warnings {
			t.Errorf("%d connections: %d warnings, want %d", sockets, got, step.warnings)
		}
	}
}
