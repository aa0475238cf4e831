package pgtest

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// SkipRetentionWait makes the shorter retention periods that a test has set apply now.
func SkipRetentionWait(t testing.TB, db *persistence.DB) {
	t.Helper()
	_, err := db.Pool().Exec(t.Context(), `UPDATE pending_retention SET waiting_since = waiting_since - interval '49 hours'`)
	if err == nil {
		err = db.AdvancePendingRetention(t.Context(), protocol.InstantOf(time.Now()))
	}
	if err != nil {
		t.Fatal(err)
	}
}
