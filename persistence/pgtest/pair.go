package pgtest

import (
	"context"
	"fmt"
	"maps"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/embedded"
)

// Pair is a primary and a standby, which replicates it by streaming.
type Pair struct {
	t                testing.TB
	primary, standby *embedded.Postgres
}

// NewPair starts two servers, which stop when the test ends. A commit on the primary waits until the standby has it.
func NewPair(t testing.TB) *Pair {
	t.Helper()
	return newPair(t, "*")
}

// NewAsynchronousPair is like NewPair, but commits do not wait for the standby.
func NewAsynchronousPair(t testing.TB) *Pair {
	t.Helper()
	return newPair(t, "")
}

func newPair(t testing.TB, synchronousStandbys string) *Pair {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), startTimeout)
	defer cancel()
	dir := Dir(t)
	settings := settingsWithSuperuser(t, dir) // who replicates and promotes
	standbySettings := maps.Clone(settings)
	standbySettings["max_standby_streaming_delay"] = "2s" // then a query that is in the way of the replay fails
	// Starting the primary does not wait for a standby: embedded.Start creates the database without these settings.
	settings["synchronous_standby_names"] = synchronousStandbys

	p := &Pair{t: t}
	p.primary = p.start(ctx, filepath.Join(dir, "primary"), settings)
	standbyDir := filepath.Join(dir, "standby")
	p.copyPrimary(ctx, standbyDir)
	p.standby = p.start(ctx, standbyDir, standbySettings)
	return p
}

// settingsWithSuperuser returns the usual settings for tests, but lets the superuser log in. It writes a file to dir.
func settingsWithSuperuser(t testing.TB, dir string) map[string]string {
	t.Helper()
	hbaFile := filepath.Join(dir, "pg_hba.conf")
	const rules = "host all all 127.0.0.1/32 trust\nhost replication all 127.0.0.1/32 trust\n"
	if err := os.WriteFile(hbaFile, []byte(rules), 0o644); err != nil { //nolint:gosec // Postgres runs as another user
		t.Fatal(err)
	}
	settings := maps.Clone(fastSettings)
	settings["hba_file"] = hbaFile
	return settings
}

func (p *Pair) start(ctx context.Context, dir string, settings map[string]string) *embedded.Postgres {
	p.t.Helper()
	server, err := embedded.Start(ctx, embedded.Config{Dir: dir, Settings: settings})
	if err != nil {
		p.t.Fatalf("start a server of a pair: %v", err)
	}
	p.t.Cleanup(server.Kill) // a shutdown of the primary would wait for the standby
	return server
}

// copyPrimary fills dir with what embedded.Start expects there: the file "password", and the primary's data in "pgdata".
func (p *Pair) copyPrimary(ctx context.Context, dir string) {
	p.t.Helper()
	var binDir string
	p.queryAsSuperuser(ctx, p.primary, `SELECT setting FROM pg_config WHERE name = 'BINDIR'`, &binDir)
	if err := os.Mkdir(dir, 0o711); err != nil { //nolint:gosec // Postgres runs as another user
		p.t.Fatal(err)
	}
	password, _ := urlOf(p.primary).User.Password()
	if err := os.WriteFile(filepath.Join(dir, "password"), []byte(password), 0o600); err != nil {
		p.t.Fatal(err)
	}
	out, err := exec.CommandContext(ctx, filepath.Join(binDir, "pg_basebackup"),
		"--pgdata", filepath.Join(dir, "pgdata"), "--dbname", superuserURL(p.primary),
		"--write-recovery-conf", "--checkpoint", "fast", "--no-sync").CombinedOutput()
	if err != nil {
		p.t.Fatalf("pg_basebackup: %v: %s", err, out)
	}
}

// URL returns the URL of the database with both servers, as an operator would configure it.
func (p *Pair) URL() string {
	u := urlOf(p.primary)
	u.Host += "," + urlOf(p.standby).Host
	u.RawQuery += "&target_session_attrs=read-write"
	return u.String()
}

// PrimaryURL returns the URL of the database on the server that began as the primary.
func (p *Pair) PrimaryURL() string { return p.primary.URL() }

// StandbyURL returns the URL of the database on the other server.
func (p *Pair) StandbyURL() string { return p.standby.URL() }

// PauseReplay makes the standby lag: it receives changes, but does not apply them until ResumeReplay.
func (p *Pair) PauseReplay() {
	p.t.Helper()
	p.queryAsSuperuser(p.t.Context(), p.standby, `SELECT pg_wal_replay_pause()`, nil)
	p.awaitStandby("the replay pauses", `SELECT pg_get_wal_replay_pause_state() = 'paused'`)
}

// ResumeReplay lets the standby catch up.
func (p *Pair) ResumeReplay() {
	p.t.Helper()
	p.queryAsSuperuser(p.t.Context(), p.standby, `SELECT pg_wal_replay_resume()`, nil)
}

// StopReplication lets the standby catch up, and disconnects it. It never receives what an asynchronous primary commits later.
func (p *Pair) StopReplication() {
	p.t.Helper()
	var position string
	p.queryAsSuperuser(p.t.Context(), p.primary, `SELECT pg_current_wal_flush_lsn()::text`, &position)
	p.awaitStandby("the standby catches up", `SELECT pg_last_wal_replay_lsn() >= '`+position+`'`)
	conn, err := pgx.Connect(p.t.Context(), superuserURL(p.standby))
	if err == nil {
		defer func() { _ = conn.Close(p.t.Context()) }()
		_, err = conn.Exec(p.t.Context(), `ALTER SYSTEM SET primary_conninfo = ''`)
	}
	if err != nil {
		p.t.Fatal(err)
	}
	p.queryAsSuperuser(p.t.Context(), p.standby, `SELECT pg_reload_conf()`, nil)
	p.awaitStandby("the standby disconnects", `SELECT NOT EXISTS (SELECT FROM pg_stat_wal_receiver)`)
}

func (p *Pair) awaitStandby(description, condition string) {
	p.t.Helper()
	Eventually(p.t, description, func() (isMet bool) {
		p.queryAsSuperuser(p.t.Context(), p.standby, condition, &isMet)
		return isMet
	})
}

// StopPrimary shuts the primary down, as in a planned switchover. The standby receives everything.
func (p *Pair) StopPrimary() {
	p.t.Helper()
	if err := p.primary.Stop(p.t.Context()); err != nil {
		p.t.Fatal(err)
	}
}

// KillStandby ends the standby with SIGKILL.
func (p *Pair) KillStandby() { p.standby.Kill() }

// KillPrimary ends the primary with SIGKILL. The standby stays read-only until Promote.
func (p *Pair) KillPrimary() { p.primary.Kill() }

// Promote makes the standby the primary, as Patroni and pg_auto_failover do, and returns when it accepts writes.
func (p *Pair) Promote() {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.t.Context(), startTimeout)
	defer cancel()
	var promoted bool
	promote := fmt.Sprintf(`SELECT pg_promote(true /* wait */, %d /* seconds */)`, int(startTimeout.Seconds()))
	p.queryAsSuperuser(ctx, p.standby, promote, &promoted)
	if !promoted {
		p.t.Fatal("the standby was not promoted in time")
	}
}

func (p *Pair) queryAsSuperuser(ctx context.Context, server *embedded.Postgres, query string, dest any) {
	p.t.Helper()
	conn, err := pgx.Connect(ctx, superuserURL(server))
	if err != nil {
		p.t.Fatal(err)
	}
	defer func() { _ = conn.Close(context.WithoutCancel(ctx)) }()
	if err := conn.QueryRow(ctx, query).Scan(dest); err != nil {
		p.t.Fatalf("%s: %v", query, err)
	}
}

func superuserURL(server *embedded.Postgres) string {
	u := urlOf(server)
	u.User, u.Path = url.User("postgres"), "/postgres"
	return u.String()
}

func urlOf(server *embedded.Postgres) *url.URL {
	u, err := url.Parse(server.URL())
	if err != nil {
		panic(err) // cannot happen, because package embedded has made it from a url.URL
	}
	return u
}
