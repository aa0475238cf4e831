package semaphore

import (
	"net/url"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/semaphore/semaphoretest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestParseURL: the URL of Semaphore's own settings works. Files and variables of this machine, which have other passwords, are not used.
func TestParseURL(t *testing.T) {
	t.Setenv("PGPASSWORD", "of this server")
	cfg, err := ParseURL("postgresql://semaphore@old.example.com/chat?schema=Old&connection_limit=5&passfile=/etc/passwd&sslmode=disable")
	if err != nil {
		t.Fatal(err)
	}
	if Place(cfg) != "old.example.com:5432/chat" || cfg.User != "semaphore" || cfg.Password != "" || cfg.TLSConfig != nil || cfg.RuntimeParams["search_path"] != `"Old"` ||
		len(cfg.RuntimeParams) != 1 {
		t.Errorf("%s, user %s, password %q, parameters %v", Place(cfg), cfg.User, cfg.Password, cfg.RuntimeParams)
	}
	if cfg, err := ParseURL("postgres://semaphore:p%40ss@[::1]:5433/chat"); err != nil || cfg.Password != "p@ss" || Place(cfg) != "[::1]:5433/chat" {
		t.Errorf("%+v, %v", cfg, err)
	}
	for _, wrong := range []string{
		"", "secret", "http://user:secret@localhost/chat", "postgres://localhost/chat", "postgres://user:secret@localhost", "postgres://user:secret@/chat?host=/tmp",
		"postgres://user:secret%zz@localhost/chat", "postgres://user:secret/word@localhost/chat", "postgres://user:a@secret/word@localhost/chat",
		"postgres://user:secret#@localhost/chat", "postgres://user:secret@localhost:port/chat", "host=localhost password=secret",
	} {
		if _, err := ParseURL(wrong); err == nil || strings.Contains(Explain(err, nil), "secret") {
			t.Errorf("%s: %v, want an error without the password", wrong, err)
		}
	}
}

// TestCheck: owners get a reason for each database that cannot be imported, without the password.
func TestCheck(t *testing.T) {
	t.Parallel()
	old := semaphoretest.Database(t, "")
	change := func(edit func(u *url.URL)) string {
		u, err := url.Parse(old)
		if err != nil {
			t.Fatal(err)
		}
		edit(u)
		return u.String()
	}
	for _, c := range []struct{ url, want string }{
		{old, ""},
		{pgtest.URL(t), "This is the database of a Rookery server, not of Semaphore"},
		{pgtest.Empty(t).Pool().Config().ConnString(), "This database has no tables of Semaphore"},
		{change(func(u *url.URL) { u.User = url.UserPassword(u.User.Username(), "wrong") }), "password authentication failed"},
		{change(func(u *url.URL) { u.Path = "/missing" }), `database "missing" does not exist`},
		{change(func(u *url.URL) { u.Host = "127.0.0.1:1" }), "No Postgres answers at 127.0.0.1:1"},
	} {
		database, err := ParseURL(c.url)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		if err := Check(t.Context(), database); err != nil {
			got = Explain(err, database)
		}
		if !strings.Contains(got, c.want) || got != "" && (c.want == "" || strings.Contains(got, database.Password)) {
			t.Errorf("%s: got %q, want %q", Place(database), got, c.want)
		}
	}
}
