package pgtest

import (
	"context"
	"net/url"
	"testing"

	"github.com/jackc/pgx/v5"
)

// NewPublisher is like NewServer, but the database publishes all its future tables for logical replication.
func NewPublisher(t testing.TB) *Server {
	t.Helper()
	settings := settingsWithSuperuser(t, Dir(t))
	settings["wal_level"] = "logical"
	s := newServer(t, settings)
	superuser := urlOf(s.postgres)
	superuser.User = url.User("postgres")
	conn, err := pgx.Connect(t.Context(), superuser.String())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close(context.WithoutCancel(t.Context())) }()
	if _, err := conn.Exec(t.Context(), `CREATE PUBLICATION move FOR ALL TABLES`); err != nil {
		t.Fatal(err)
	}
	return s
}
