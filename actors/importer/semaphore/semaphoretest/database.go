// Package semaphoretest creates the database of a Semaphore server for tests of imports. Many of its rows are
// deliberately invalid.
package semaphoretest

import (
	_ "embed" // for the SQL files
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"golang.org/x/crypto/bcrypt"

	"github.com/rookery-chat/rookery/persistence/pgtest"
)

var (
	//go:embed schema.sql
	schema string
	//go:embed rows.sql
	rows string // has the placeholder $hash$ in place of each password hash
)

// Database creates the database and returns its URL. All users, such as "anna" and "owner", have the given password.
func Database(t testing.TB, password string) string {
	t.Helper()
	hash, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.MinCost)
	if err != nil {
		t.Fatal(err)
	}
	db := pgtest.Empty(t)
	script := schema + strings.ReplaceAll(rows, "$hash$", string(hash))
	// Only the simple protocol allows several statements in one call.
	if _, err := db.Pool().Exec(t.Context(), script, pgx.QueryExecModeSimpleProtocol); err != nil {
		t.Fatal(err)
	}
	return db.Pool().Config().ConnString()
}
