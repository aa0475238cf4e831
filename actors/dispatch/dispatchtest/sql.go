package dispatchtest

import (
	"testing"

	"github.com/rookery-chat/rookery/persistence"
)

// ExecOn returns a function that runs SQL on a database. Any goroutine may call it.
func ExecOn(t *testing.T, db *persistence.DB) func(sql string, args ...any) {
	return func(sql string, args ...any) {
		t.Helper()
		if _, err := db.Pool().Exec(t.Context(), sql, args...); err != nil {
			t.Errorf("%s: %v", sql, err)
		}
	}
}
