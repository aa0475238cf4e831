package persistence_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/internal/declared"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// Postgres accepts every statement of this package and of importdb with the newest schema.
func TestPrepareAllQueries(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	conn, err := db.Pool().Acquire(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Release()
	all := declared.Queries()
	for _, file := range []string{"message.go:", "importdb/message.go:"} {
		if !slices.ContainsFunc(slices.Collect(maps.Keys(all)), func(location string) bool { return strings.HasPrefix(location, file) }) {
			t.Fatalf("%s no query is declared", file)
		}
	}
	for location, sql := range all {
		t.Run(location, func(t *testing.T) {
			if _, err := conn.Conn().Prepare(t.Context(), location, sql); err != nil {
				t.Errorf("%v in\n%s", err, sql)
			}
		})
	}
}

// The statements of some files find their rows by index. With enable_seqscan off, Postgres reads a whole table only if
// there is no suitable index.
func TestMessagesAreFoundByIndex(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	conn, err := db.Pool().Acquire(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Release()
	if _, err := conn.Exec(t.Context(), `SELECT set_config('plan_cache_mode', 'force_generic_plan', false), set_config('enable_seqscan', 'off', false)`); err != nil {
		t.Fatal(err)
	}
	fullScan := regexp.MustCompile(`Seq Scan on (message|message_attachment|message_mention|message_reaction|thread_subscriber|file|notification|read_receipt)\b.*`)
	checked := 0
	for location, sql := range declared.Queries() {
		switch file, _, _ := strings.Cut(location, ":"); file {
		case "message_row.go", "pin.go", "moderation_message.go", "thread.go", "notice.go", "notice_store.go",
			"notice_candidate.go", "recipient.go", "reaction.go", "receipt.go", "purge.go", "unread.go":
		default:
			continue
		}
		checked++
		t.Run(location, func(t *testing.T) {
			if found := fullScan.FindString(genericPlan(t, conn.Conn(), location, sql)); found != "" {
				t.Errorf("%s in\n%s", found, sql)
			}
		})
	}
	if checked < 9 { // at least one in each file
		t.Errorf("only %d statements were checked", checked)
	}
}

// genericPlan returns the plan of a statement. The connection must have the plan_cache_mode force_generic_plan.
func genericPlan(t *testing.T, conn *pgx.Conn, name, sql string) string {
	t.Helper()
	statement, err := conn.Prepare(t.Context(), name, sql)
	if err != nil {
		t.Fatal(err)
	}
	args := ""
	if n := len(statement.ParamOIDs); n > 0 {
		args = "(" + strings.Repeat("NULL,", n-1) + "NULL)"
	}
	rows, _ := conn.Query(t.Context(), `EXPLAIN EXECUTE "`+name+`"`+args, pgx.QueryExecModeSimpleProtocol) // CollectRows returns the error
	lines, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(lines, "\n")
}
