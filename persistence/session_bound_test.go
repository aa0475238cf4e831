package persistence_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// A user has at most 250 sessions. A program that logs in again and again loses its own oldest sessions, and not those
// of other devices.
func TestSessionsAreBounded(t *testing.T) {
	t.Parallel()
	l := newLogins(t)
	l.open(1, "phone", "")
	l.open(2, "laptop", "")
	l.exec(`INSERT INTO refresh_token (id, user_id, family_id, token_hash, created_at, last_used_at, expires_at, device_name)
		SELECT gen_random_uuid(), $1, gen_random_uuid(), sha256(i::text::bytea), now(), now() + i * interval '1 s', now() + interval '1 day', 'script'
		FROM generate_series(1, 400) AS i`, l.ada)
	l.open(3, "script", "")
	rows, err := l.db.Sessions(t.Context(), l.ada, l.now)
	if err != nil {
		t.Fatal(err)
	}
	kept := map[protocol.SessionID]bool{}
	for _, row := range rows {
		kept[row.SessionID] = true
	}
	if len(rows) != 250 || !kept[protocol.SessionID{1}] || !kept[protocol.SessionID{2}] || !kept[protocol.SessionID{3}] {
		t.Errorf("%d sessions, want 250; kept: phone %v, laptop %v, new session %v", len(rows), kept[protocol.SessionID{1}], kept[protocol.SessionID{2}], kept[protocol.SessionID{3}])
	}
}

// A ban ends the sessions at the same moment. It is listed first, so that clients get the error for a ban.
func TestBanIsListedBeforeItsSessions(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	now := protocol.InstantOf(time.Now())
	r.exec(`UPDATE app_user SET banned = true, banned_at = $1`, now)
	r.exec(`INSERT INTO revoked_token (id, user_id, revoked_at, expires_at) SELECT gen_random_uuid(), id, $1, $1 FROM app_user`, now)
	ended, err := r.db.SessionsEndedSince(t.Context(), now-1)
	if err != nil || len(ended) != 4 || len(ended[0].Sessions) != 0 || len(ended[1].Sessions) != 0 {
		t.Errorf("ended sessions: %+v, %v, want both bans first", ended, err)
	}
}
