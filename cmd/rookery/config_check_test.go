package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/urfave/cli/v3"
)

// TestCommandsAgreeOnInvalidSettings: serve refuses each of these before it opens anything.
func TestCommandsAgreeOnInvalidSettings(t *testing.T) {
	data := filepath.Join(t.TempDir(), "data")
	for _, c := range []struct{ args, want string }{
		{"--log-level loud", "--log-level"},
		{"--log-format xml", "--log-format"},
		{"--blob-url /srv/files", "use --files"},
		{"--blob-url s3:///bucket", "--blob-url"},
		{"--redis-url 127.0.0.1:6379", "--redis-url"},
		{"--redis-url redis://127.0.0.1/first", "--redis-url"},
		{"--database-url postgres://127.0.0.1/rookery?sslmode=always", "--database-url"},
		{"--database-url postgres://127.0.0.1/rookery?pool_max_conns=2", "pool_max_conns is 2"},
		{"--database-replica-url postgres://127.0.0.1/rookery", "needs --database-url"},
		{"--database-url postgres://127.0.0.1/rookery --database-replica-url 127.0.0.2", "--database-replica-url: it must look like"},
		{"--database-url postgres://127.0.0.1/rookery --database-replica-url postgres://127.0.0.2,/rookery", "1 to 8 hosts"},
		{"--database-url postgres://127.0.0.1/rookery --database-replica-url postgres://127.0.0.2/rookery?target_session_attrs=read-write", "must not have"},
		{"--files /dev/null/x", "not a directory"},
		{"--metrics-listen 127.0.0.1:99999", "--metrics-listen"},
		{"--metrics-listen ::1:9464", "[::1]:"},
		{"--cluster-listen 127.0.0.1:0 --cluster-advertise 127.0.0.1:99999", "--cluster-advertise"},
		{"--vapid-public-key AAAA --vapid-private-key AAAA", "VAPID key"},
		{"--public-url https://chat.test --tls-cert /nowhere.pem --tls-key /nowhere.pem", "/nowhere.pem"},
		{"--setup-access everyone", "--setup-access"},
		{"--trusted-networks school", "--trusted-networks"},
		{"--trusted-networks 10.0.0.0/8 --trust-proxy true", "name your proxy"},
		{"--voice maybe", "on or off"},
		{"--jwt-secret ********", "jwt-secret has ********"},
	} {
		for _, name := range []string{"config", "doctor", "serve"} {
			args := append([]string{"rookery", name, "--data", data, "--listen", "127.0.0.1:0"}, strings.Fields(c.args)...)
			if err := run(t.Context(), args, io.Discard); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%s %s: %v", name, c.args, err)
			}
		}
	}
	if _, err := os.Stat(data); err == nil {
		t.Error("a refused command has created the data directory")
	}
}

func TestSpellingsOfValues(t *testing.T) {
	file := filepath.Join(t.TempDir(), "rookery.toml")
	for _, c := range []struct{ name, given, want string }{
		{"voice", "false", `"off"`}, {"rate-limits", "True", `"on"`}, {"api-docs", "OFF", `"off"`}, {"log-addresses", "false", `"off"`},
		{"secure-cookies", "on", "true"}, {"debug-panel", "off", "false"}, {"push-private", "true", "true"},
		{"web", "false", `"off"`}, {"access-log", "false", `"off"`}, {"trust-proxy", "off", `"false"`}, {"trust-proxy", "1", `"1"`},
		{"log-level", "WARNING", `"warn"`},
	} {
		value := c.given
		if value != "true" && value != "false" {
			value = `"` + value + `"`
		}
		if err := os.WriteFile(file, []byte(c.name+" = "+value), 0o600); err != nil {
			t.Fatal(err)
		}
		for _, args := range [][]string{{"--" + c.name, c.given}, {"--" + c.name + "=" + c.given}, {"--config", file}} {
			var out strings.Builder
			err := run(t.Context(), append([]string{"rookery", "config", "--data", "unused"}, args...), &out)
			if err != nil || !strings.Contains(out.String(), "\n"+c.name+" = "+c.want+" ") {
				t.Errorf("%v with %s: %v, want %s in\n%s", args, c.given, err, c.want, out.String())
			}
		}
	}
}

func TestEveryCommandAcceptsYes(t *testing.T) {
	t.Parallel()
	var check func(list []*cli.Command)
	check = func(list []*cli.Command) {
		for _, command := range list {
			check(command.Commands)
			if len(command.Commands) == 0 && !hasFlagNamed(command.Flags, "yes") {
				t.Errorf("%s has no --yes", command.Name)
			}
		}
	}
	check(commands())
}
