package servertest

import (
	"bytes"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestRefusesToStart starts servers with mistakes in their configuration. Each must end with one line that
// names the problem, and exit code 1. Unknown flags give 2.
func TestRefusesToStart(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { taken.Close() })
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, want string // want is a part of the line
		args       []string
	}{
		{"port in use", "in use", []string{"--listen", taken.Addr().String()}},
		{"data is a file", "directory", []string{"--data", file}},
		{"data below a file", "directory", []string{"--data", filepath.Join(file, "x")}},
		{"not a URL", "--database-url", []string{"--database-url", "http://x"}},
		{"rate limits", "-rate-limits: it must be on or off", []string{"--rate-limits", "maybe"}},
		{"api docs", "-api-docs: it must be on or off", []string{"--api-docs", "maybe"}},
		{"join without listen", "--cluster-listen", []string{"--join", "127.0.0.1:1"}},
		{"replay mode", "--replay-mode", []string{"--replay-mode", "film"}},
		{"egress without LiveKit", "--livekit-url", []string{"--livekit-url", "", "--replay-mode", "egress", "--replay-segments", "/tmp"}},
		{"egress without a directory", "--replay-segments", []string{"--replay-mode", "egress"}},
		{"egress directory does not exist", "there is no directory", []string{"--replay-mode", "egress", "--replay-segments", filepath.Join(file, "x")}},
		{"log level", "--log-level", []string{"--log-level", "loud"}},
		{"duration without a unit", "-resume-window", []string{"--resume-window", "5"}},
		{"no certificate", "read the certificate", []string{"--tls-cert", file + "/x", "--tls-key", file, "--public-url", "https://chat.example.com"}},
		{"no such flag", "--help", []string{"--resume", "5m"}},
		{"resume memory", "--resume-memory", []string{"--resume-memory", "0"}},
		{"write queue", "--write-queue", []string{"--write-queue", "-5"}},
		{"origin without https", "--cors-origin", []string{"--cors-origin", "https://a.example.com, chat.example.com"}},
		{"origin with a path", "--cors-origin", []string{"--cors-origin", "https://chat.example.com/"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			args := append([]string{"serve", "--listen", "127.0.0.1:0", "--data", t.TempDir()}, c.args...)
			var stderr bytes.Buffer
			cmd := exec.CommandContext(within(t), testenv.Server(t), args...)
			cmd.Stderr = &stderr
			err := cmd.Run()
			output := strings.TrimSpace(stderr.String())
			code := 1
			if strings.HasSuffix(output, "see --help") {
				code = 2
			}
			if cmd.ProcessState.ExitCode() != code {
				t.Errorf("exit code %d, want %d: %v", cmd.ProcessState.ExitCode(), code, err)
			}
			if strings.Count(output, "\n") != 0 || !strings.HasPrefix(output, "rookery: ") || !strings.Contains(output, c.want) {
				t.Errorf("the output is %q, want one line with %q", output, c.want)
			}
		})
	}
}

// TestEmbedded starts a server with the embedded Postgres, sets it up, and restarts it with the same data.
func TestEmbedded(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t)
	ctx := within(t)
	for path, want := range map[string]int{
		"/healthz": 200, "/readyz": 200, "/api/health": 200, "/api": 200, "/": 200, "/nope": 404,
		"/api-docs": 200, "/api/openapi.json": 200, "/api/asyncapi.json": 200,
	} {
		if got := getStatus(ctx, t, n.url()+path); got != want {
			t.Errorf("GET %s: got %d, want %d", path, got, want)
		}
	}
	info, err := os.Stat(filepath.Join(n.data, secretsFile))
	if err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the file of secrets has %v, %v, want mode 0600", info, err)
	}
	owner, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	var sent load.Message
	if err := n.api().WithToken(owner.Token).Call(ctx, "POST", "/api/messages", load.MessageBody(owner.General, "before the restart"), &sent); err != nil {
		t.Fatal(err)
	}
	// A second server must not touch the data of the first.
	second := exec.CommandContext(ctx, testenv.Server(t), "serve", "--listen", "127.0.0.1:0", "--data", n.data)
	if out, err := second.CombinedOutput(); err == nil || second.ProcessState.ExitCode() != 1 {
		t.Errorf("a second server with the same data directory: %v %s, want exit code 1", err, out)
	}
	if err := n.stop(); err != nil {
		t.Errorf("the server ended with %v", err)
	}
	n.start()
	history, err := n.api().WithToken(owner.Token).History(ctx, owner.General)
	if err != nil {
		t.Fatalf("after the restart the old access token fails: %v", err)
	}
	if !slices.ContainsFunc(history, func(m load.Message) bool { return m.ID == sent.ID }) {
		t.Error("after the restart the message is missing")
	}
	expectCleanLogs(t, n)
}

// TestUsage checks the exit codes of commands that only print text, and of unknown commands and flags.
func TestUsage(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for _, c := range []struct {
		args []string
		code int
	}{{nil, 0}, {[]string{"help"}, 0}, {[]string{"serve", "--help"}, 0}, {[]string{"version"}, 0}, {[]string{"dance"}, 2}, {[]string{"serve", "--no-such-flag"}, 2}} {
		cmd := exec.CommandContext(within(t), testenv.Server(t), c.args...)
		out, err := cmd.CombinedOutput()
		if code := cmd.ProcessState.ExitCode(); code != c.code || len(out) == 0 {
			t.Errorf("rookery %v: exit code %d, want %d with output: %v %s", c.args, code, c.code, err, out)
		}
	}
}
