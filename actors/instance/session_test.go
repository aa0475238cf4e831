package instance

import (
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// TestCloseEndedSessions handles that a node is lost. The sockets of logins that have ended recently must be closed: for a
// banned user all sockets, for others only those of the ended logins.
func TestCloseEndedSessions(t *testing.T) {
	t.Parallel()
	w, owner, _ := newWorldAfterSetup(t)
	code := w.newInvite(owner, protocol.CreateInvite{}).Code
	mia, uma, eva := w.newUser("mia", code), w.newUser("uma", code), w.newUser("eva", code)
	long := w.now - protocol.Instant(time.Hour/time.Millisecond)
	w.exec(`UPDATE app_user SET banned = true, banned_at = $2 WHERE id = $1`, mia.ID, w.now)
	w.exec(`UPDATE app_user SET banned = true, banned_at = $2 WHERE id = $1`, eva.ID, long)
	ended := protocol.NewRandomID[protocol.SessionID]()
	w.exec(`INSERT INTO revoked_token (id, user_id, revoked_at, expires_at) VALUES ($1, $2, $3, $3)`, ended, uma.ID, w.now)
	w.exec(`INSERT INTO revoked_token (id, user_id, revoked_at, expires_at) VALUES (gen_random_uuid(), $1, $2, $2)`, uma.ID, long)

	r := w.run(w.s.closeEndedSessions(w.turn(protocol.Caller{}), &protocol.NodeLost{}))
	closed := map[string]*protocol.EndSessions{}
	for _, message := range r.messages {
		closed[message.ID] = message.Msg.(*protocol.EndSessions)
	}
	all, one := closed[mia.ID.String()], closed[uma.ID.String()]
	if r.err != nil || len(r.messages) != 2 || all == nil || one == nil {
		t.Fatalf("result = %+v", r)
	}
	if !all.Has(ended) || !all.Has(protocol.SessionID{1}) || all.Reason != protocol.EndAccountBanned {
		t.Errorf("banned user: %+v", all)
	}
	if !slices.Equal(one.Only, []protocol.SessionID{ended}) {
		t.Errorf("user with one ended login: %+v", one)
	}
}
