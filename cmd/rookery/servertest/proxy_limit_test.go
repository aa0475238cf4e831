package servertest

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestUntrustedLocalProxy(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--rate-limits", "on", "--trusted-networks", "192.0.2.0/24")
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}

	// The address claims to be trusted, and tries the owner's own name.
	typist := behindProxy(n, "192.0.2.1")
	typist.Password = "mistyped"
	await(t, "the typist's lockout", func() bool {
		_, err := typist.Login(within(t), "owner")
		refusal, isRefused := errors.AsType[*load.StatusError](err)
		return isRefused && refusal.Status == http.StatusTooManyRequests && refusal.RetryAfter > 10*time.Second
	})
	if _, err := typist.Login(within(t), "someone"); status(err) != http.StatusTooManyRequests {
		t.Errorf("a forged address counts as trusted: %v", err)
	}
	api := behindProxy(n, "192.0.2.2")
	if api.Token, err = api.Login(within(t), "owner"); err != nil {
		t.Fatalf("the owner: %v", err)
	}

	// Sessions, known networks, hints of ban evasion and the audit log must not have the addresses.
	member, _, err := behindProxy(n, "192.0.2.3").Register(within(t), "member", owner.Invite)
	if err == nil {
		err = api.Call(within(t), "PATCH", "/api/users/admin/"+member+"/ban", map[string]any{"banned": true}, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	db := connectDatabase(t, database)
	rows, _ := db.Query(within(t), `SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname = current_schema()`)
	tables, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	var stored strings.Builder
	for _, table := range tables {
		var content string
		sql := fmt.Sprintf(`SELECT coalesce(string_agg(r::text, ''), '') FROM %s r`, table)
		if err := db.QueryRow(within(t), sql).Scan(&content); err != nil {
			t.Fatal(err)
		}
		if stored.WriteString(content); strings.Contains(content, "192.0.2.") {
			t.Errorf("%s has a forwarded address: %s", table, content)
		}
	}
	if !strings.Contains(stored.String(), "127.0.0.1") {
		t.Error("no table has the real address, so the search proves nothing")
	}
}
