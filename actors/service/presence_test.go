package service

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestPresenceOfOneMember asks about a member of a common community. The user's own actor must answer.
func TestPresenceOfOneMember(t *testing.T) {
	t.Parallel()
	s, stub := newService(t)
	exec := dispatchtest.ExecOn(t, s.cfg.DB)
	mia, community := protocol.UserID{1}, protocol.CommunityID{9}
	exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'mia', 'x'), ($2, 'ada', 'x')`, mia, ada.UserID)
	exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	exec(`INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), id, $1 FROM app_user`, community)
	stub.Reply = &protocol.IsOnline{Online: true}
	online, err := s.onlineAmong(t.Context(), ada.UserID, []protocol.UserID{mia})
	if err != nil || !online.has(mia) || stub.Kind != string(protocol.KindUser) {
		t.Errorf("online %t according to an actor of kind %q, %v", online.has(mia), stub.Kind, err)
	}
}
