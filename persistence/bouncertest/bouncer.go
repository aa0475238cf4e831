package bouncertest

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// Bouncer is a PgBouncer on a port of 127.0.0.1.
type Bouncer struct {
	t      testing.TB
	config string // path of the configuration file
	addr   string
	url    url.URL // of the database, with addr as its host
	cmd    *exec.Cmd
}

// New starts a PgBouncer in front of the server at databaseURL, and stops it when the test ends. mode is the pool_mode,
// which says how long a client keeps a server connection: "session", "transaction" or "statement". settings are more
// lines for its configuration file.
func New(t testing.TB, databaseURL, mode string, settings ...string) *Bouncer {
	t.Helper()
	return start(t, databaseURL, mode, "*", settings...)
}

// NewForDatabase is like New with the mode "session", but this PgBouncer refuses connections to all other databases.
func NewForDatabase(t testing.TB, databaseURL, name string) *Bouncer {
	t.Helper()
	return start(t, databaseURL, "session", name)
}

func start(t testing.TB, databaseURL, mode, database string, settings ...string) *Bouncer {
	t.Helper()
	target, err := url.Parse(databaseURL)
	if err != nil {
		t.Fatal(err)
	}
	addr, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	b := &Bouncer{t: t, addr: addr, url: *target}
	b.url.Host = addr
	b.configure(target, mode, database, settings)
	t.Cleanup(b.Kill)
	b.Start()
	return b
}

func (b *Bouncer) configure(target *url.URL, mode, database string, settings []string) {
	b.t.Helper()
	host, port, err := net.SplitHostPort(b.addr)
	if err != nil {
		b.t.Fatal(err)
	}
	dir := pgtest.Dir(b.t) // unlike t.TempDir, other users can enter it
	b.config = filepath.Join(dir, "pgbouncer.ini")
	usersFile := filepath.Join(dir, "users.txt")
	password, _ := target.User.Password()
	config := `[databases]
` + database + ` = host=` + target.Hostname() + ` port=` + target.Port() + `
[pgbouncer]
listen_addr = ` + host + `
listen_port = ` + port + `
unix_socket_dir =
auth_type = plain
auth_file = ` + usersFile + `
pool_mode = ` + mode + `
default_pool_size = 50
` + strings.Join(settings, "\n") + "\n"
	if os.Geteuid() == 0 { // PgBouncer refuses to run as root
		config += "user = nobody\n"
	}
	credentials := fmt.Sprintf("%q %q\n", target.User.Username(), password)
	for name, text := range map[string]string{b.config: config, usersFile: credentials} {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil { //nolint:gosec // for the user nobody
			b.t.Fatal(err)
		}
	}
}

// URL returns the URL of the same database through the PgBouncer.
func (b *Bouncer) URL() string { return b.url.String() }

// Start starts the PgBouncer and waits until it listens. A test calls it after Kill; the port stays the same.
func (b *Bouncer) Start() {
	b.t.Helper()
	program := testenv.Program(b.t, "pgbouncer", "/usr/sbin/pgbouncer") // on Debian, only root has that directory in the PATH
	b.cmd = exec.CommandContext(context.Background(), program, "--quiet", b.config)
	if err := b.cmd.Start(); err != nil {
		b.cmd = nil
		b.t.Fatalf("start pgbouncer: %v", err)
	}
	if err := freeport.AwaitListener(b.addr); err != nil {
		b.t.Fatalf("pgbouncer does not listen: %v", err)
	}
}

// Kill ends the PgBouncer at once, which breaks all connections through it.
func (b *Bouncer) Kill() {
	if b.cmd == nil {
		return
	}
	_ = b.cmd.Process.Kill()
	_ = b.cmd.Wait()
	b.cmd = nil
}
