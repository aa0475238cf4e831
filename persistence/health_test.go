package persistence_test

import (
	"context"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/bouncertest"
	"github.com/rookery-chat/rookery/persistence/embedded"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// CheckFencedWrite finds faults that leave reading intact, and leaves no row behind.
func TestCheckFencedWrite(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, row := range map[string]struct{ fault, want string }{
		"no fault":     {`SELECT`, ""},
		"no function":  {`DROP FUNCTION actor_lease_check`, "actor_lease_check"},
		"no privilege": {`REVOKE INSERT ON actor_lease FROM current_user`, "permission denied"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			db := pgtest.New(t)
			run(t, db, row.fault)
			canceled, cancel := context.WithCancel(t.Context())
			cancel() // a client of /readyz that disconnects must not decide the result for others
			_ = db.CheckFencedWrite(canceled)
			err := db.CheckFencedWrite(t.Context())
			if (err == nil) != (row.want == "") || err != nil && !strings.Contains(err.Error(), row.want) {
				t.Errorf("got %v, want %q", err, row.want)
			}
			var leases int
			if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM actor_lease`).Scan(&leases); err != nil || leases != 0 {
				t.Errorf("%d leases are left, %v", leases, err)
			}
		})
	}
}

// An external Postgres was updated and not restarted. The session of the pool still works, but new ones don't.
func TestCheckFencedWriteTriesNewSession(t *testing.T) {
	testenv.Part(t, "packages")
	installed := pgtest.CopyInstallation(t)
	t.Setenv("PATH", installed.Path())
	settings := map[string]string{"fsync": "off", "shared_preload_libraries": ""}
	server, err := embedded.Start(t.Context(), embedded.Config{Dir: pgtest.Dir(t), Settings: settings})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Kill()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: server.URL(), MaxConns: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.MigrateTo(t.Context(), 7); err != nil { // the migration with the leases
		t.Fatal(err)
	}
	run(t, db, `DO $$ BEGIN END $$`) // loads plpgsql
	installed.Break(installed.Module)
	pgtest.Eventually(t, "the check reports the module", func() bool {
		err := db.CheckFencedWrite(t.Context())
		return err != nil && strings.Contains(err.Error(), "plpgsql")
	})
}

// Waiting cures a server that is down, but not a mistake in the URL.
func TestIsDown(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	direct := pgtest.URL(t)
	closed, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	atClosedPort := func(u *url.URL) { u.Host = closed }
	wrongPassword := func(u *url.URL) { u.User = url.UserPassword(u.User.Username(), "wrong") }
	pooled := bouncertest.New(t, direct, "session").URL()
	for _, row := range []struct {
		name, url string
		change    func(*url.URL)
		want      bool
	}{
		{"nothing listens", direct, atClosedPort, true},
		{"only a read-only server", direct, func(u *url.URL) {
			u.RawQuery += "&target_session_attrs=read-write&default_transaction_read_only=on"
		}, true},
		{"wrong password", direct, wrongPassword, false},
		{"wrong password at the second server", direct, func(u *url.URL) { wrongPassword(u); u.Host = closed + "," + u.Host }, false},
		{"wrong password at a pooler", pooled, wrongPassword, false},
		{"no such database", direct, func(u *url.URL) { u.Path = "/none" }, false},
		{"no such database behind a pooler", pooled, func(u *url.URL) { u.Path = "/none" }, false},
		{"server without TLS", direct, func(u *url.URL) { u.RawQuery = "sslmode=require" }, false},
		{"no such certificate", direct, func(u *url.URL) { u.RawQuery = "sslmode=verify-full&sslrootcert=/none" }, false},
	} {
		u, err := url.Parse(row.url)
		if err != nil {
			t.Fatal(err)
		}
		row.change(u)
		db, err := persistence.Open(t.Context(), persistence.Config{URL: u.String()})
		if err == nil {
			db.Close()
		}
		if err == nil || persistence.IsDown(err) != row.want {
			t.Errorf("%s: IsDown(%v) is not %v", row.name, err, row.want)
		}
	}
}

// The role of the tests owns its database, so it can revoke its own privileges.
func TestMissingGrants(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	database, role := db.Pool().Config().ConnConfig.Database, db.Pool().Config().ConnConfig.User
	for _, step := range []struct {
		sql  string
		want []string
	}{
		{`SELECT`, nil},
		{`REVOKE CREATE ON DATABASE ` + database + ` FROM ` + role, []string{"CREATE SCHEMA river AUTHORIZATION " + role}},
		{`GRANT CREATE ON DATABASE ` + database + ` TO ` + role + `; CREATE SCHEMA river;
			REVOKE CREATE ON DATABASE ` + database + ` FROM ` + role, nil},
		{`REVOKE CREATE ON SCHEMA river FROM ` + role, []string{"GRANT USAGE, CREATE ON SCHEMA river TO " + role}},
	} {
		run(t, db, step.sql)
		if got, err := db.MissingGrants(t.Context()); err != nil || !slices.Equal(got, step.want) {
			t.Errorf("after %s: got %q, %v, want %q", step.sql, got, err, step.want)
		}
	}
}
