package settings

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/urfave/cli/v3"
)

// values are the settings of the tests.
type values struct {
	listen, secret, database, join string
	queue                          int
	window                         time.Duration
	secure                         bool
}

// parse runs a command with the settings of the tests and returns their values and what Print writes.
func parse(t *testing.T, args ...string) (v values, printed string, err error) {
	t.Helper()
	s := New()
	s.Text(&v.listen, "listen", "ROOKERY_LISTEN", "127.0.0.1:3000", "address")
	s.Text(&v.join, "join", "ROOKERY_JOIN", "", "addresses")
	s.Secret(&v.secret, "jwt-secret", "JWT_SECRET", "key")
	s.Secret(&v.database, "database-url", "DATABASE_URL", "database")
	s.Int(&v.queue, "write-queue", "ROOKERY_WRITE_QUEUE", 100, "rows")
	s.Duration(&v.window, "resume-window", "ROOKERY_RESUME_WINDOW", time.Minute, "time")
	s.Bool(&v.secure, "secure-cookies", "ROOKERY_SECURE_COOKIES", false, "cookies")
	var out bytes.Buffer
	command := &cli.Command{Name: "serve", Flags: s.Flags(), Action: func(context.Context, *cli.Command) error {
		if err := s.Check(); err != nil {
			return err
		}
		return s.Print(&out)
	}}
	command.OnUsageError = func(_ context.Context, _ *cli.Command, err error, _ bool) error { return err }
	err = command.Run(t.Context(), append([]string{"serve"}, args...))
	return v, out.String(), err
}

func write(t *testing.T, name, content string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// TestOrder: a flag wins over its variable, which wins over the configuration file.
func TestOrder(t *testing.T) {
	t.Setenv(configVariable, write(t, "rookery.toml", `
listen = "0.0.0.0:1"
write-queue = 1
resume-window = "1s"
secure-cookies = true
join = ["10.0.0.1:7946", "10.0.0.2:7946"]
`))
	t.Setenv("ROOKERY_WRITE_QUEUE", "2")
	t.Setenv("ROOKERY_RESUME_WINDOW", "2s")
	t.Setenv("ROOKERY_SECURE_COOKIES", "") // counts as not set
	got, printed, err := parse(t, "--resume-window", "3s")
	want := values{listen: "0.0.0.0:1", join: "10.0.0.1:7946,10.0.0.2:7946", queue: 2, window: 3 * time.Second, secure: true}
	if err != nil || got != want {
		t.Errorf("%+v, %v, want %+v", got, err, want)
	}
	for _, line := range []string{
		`listen = "0.0.0.0:1" # the configuration file`, `write-queue = 2 # $ROOKERY_WRITE_QUEUE`,
		`resume-window = "3s" # --resume-window`, `database-url = "" # default`,
	} {
		if !strings.Contains(strings.Join(strings.Fields(printed), " "), line) {
			t.Errorf("no line %s in\n%s", line, printed)
		}
	}
	// What config prints is a configuration file with the same effect.
	t.Setenv(configVariable, write(t, "printed.toml", printed))
	if again, _, err := parse(t, "--resume-window", "3s"); err != nil || again != want {
		t.Errorf("%+v, %v, want %+v", again, err, want)
	}
}

// TestPrintControlCharacters: the printed file is valid for any text.
func TestPrintControlCharacters(t *testing.T) {
	const name = "a\a\v\x01\x7f\t\n\"\\é"
	_, printed, err := parse(t, "--join", name)
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv(configVariable, write(t, "printed.toml", printed))
	if again, _, err := parse(t); err != nil || again.join != name {
		t.Errorf("%q, %v, want %q from\n%s", again.join, err, name, printed)
	}
}

// TestSecrets: secrets come from files, too, and are never printed.
func TestSecrets(t *testing.T) {
	t.Setenv("JWT_SECRET_FILE", write(t, "jwt", "from a file\n"))
	t.Setenv("DATABASE_URL", "postgres://rookery:hunter2@db/rookery?sslpassword=hunter2")
	got, printed, err := parse(t)
	if err != nil || got.secret != "from a file" {
		t.Errorf("%+v, %v", got, err)
	}
	if strings.Contains(printed, "from a file") || strings.Contains(printed, "hunter2") || !strings.Contains(printed, "postgres://rookery:********@db/rookery") {
		t.Error(printed)
	}
	t.Setenv("JWT_SECRET", "twice")
	if _, _, err := parse(t); err == nil || !strings.Contains(err.Error(), "JWT_SECRET_FILE are both set") {
		t.Error(err)
	}
	t.Setenv("JWT_SECRET", "")
	t.Setenv("JWT_SECRET_FILE", "/nowhere")
	if _, _, err := parse(t); err == nil || !strings.Contains(err.Error(), "$JWT_SECRET_FILE: open /nowhere") {
		t.Error(err)
	}
}

// TestPrintedSecretsAreComments: a server that starts with the printed file has no secret instead of a known one.
func TestPrintedSecretsAreComments(t *testing.T) {
	for _, secret := range []string{"hunter2", "//hunter2+base64", "https://hunter2.example"} {
		t.Setenv(configVariable, "")
		_, printed, err := parse(t, "--jwt-secret", secret, "--database-url", "postgres:///rookery?password=hunter2")
		if err != nil || strings.Contains(printed, "hunter2") || !strings.Contains(printed, `# jwt-secret = "********"`) {
			t.Errorf("%s: %v\n%s", secret, err, printed)
		}
		t.Setenv(configVariable, write(t, "printed.toml", printed))
		if again, _, err := parse(t); err != nil || again.secret != "" || again.database != "" {
			t.Errorf("%s: the printed file gives %+v, %v", secret, again, err)
		}
	}
}

// TestMistakes: a setting that the server would ignore is an error of one line.
func TestMistakes(t *testing.T) {
	for _, c := range []struct{ name, value, want string }{
		{"ROOKERY_LSTEN", ":3000", "there is no environment variable ROOKERY_LSTEN, did you mean ROOKERY_LISTEN?"},
		{"ROOKERY_DATABASE_URL", "postgres://db", "did you mean DATABASE_URL?"},
		{"ROOKERY_JWT_SECRET_FILE", "/run/jwt", "did you mean JWT_SECRET_FILE?"},
		{"JWT_SECRET", "********", "jwt-secret has ********"},
		{"DATABASE_URL", "postgres://rookery:********@db/rookery", "database-url has ********"},
		{"DATABASE_URL", "postgres://db/rookery?********", "database-url has ********"},
		{"ROOKERY_IMPORT_FROM", "postgres://old", ""},
		{"ROOKERY_WRITE_QUEUE", "many", `could not parse "many"`},
		{"ROOKERY_CONFIG", "/nowhere.toml", "--config: open /nowhere.toml"},
		{"ROOKERY_CONFIG", write(t, "key.toml", `listne = ":3000"`), `there is no setting "listne", did you mean listen?`},
		{"ROOKERY_CONFIG", write(t, "syntax.toml", "\nlisten = nowhere"), "syntax.toml, line 2: "},
		{"ROOKERY_CONFIG", write(t, "table.toml", "[listen]\nport = 3000"), "listen of "},
		// Variables of the project's tests, and those that Kubernetes sets for services.
		{"ROOKERY_TEST_BINARY", "bin/rookery", ""},
		{"ROOKERY_PORT", "tcp://10.0.0.1:3000", ""},
		{"ROOKERY_SERVICE_HOST", "10.0.0.1", ""},
		{"ROOKERY_SERVICE_PORT_HTTP", "3000", ""},
		{"ROOKERY_PORT_3000_TCP_ADDR", "10.0.0.1", ""},
		{"ROOKERY_GOSSIP_PORT_7946_TCP", "tcp://10.0.0.1:7946", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Setenv(c.name, c.value)
			_, _, err := parse(t)
			if c.want == "" && err != nil || c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "\n")) {
				t.Errorf("%v, want %s", err, c.want)
			}
		})
	}
}
