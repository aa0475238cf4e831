package service

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestUserSearchLeavesOutMembers searches for users to add to a community. A malformed community id must act like
// an unknown one, which has no members: nobody is left out.
func TestUserSearchLeavesOutMembers(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	exec := dispatchtest.ExecOn(t, s.cfg.DB)
	mia, otto, community := protocol.UserID{1}, protocol.UserID{2}, protocol.CommunityID{9}
	exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'mia', 'x'), ($2, 'otto', 'x')`, mia, otto)
	exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	exec(`INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, mia, community)
	for id, want := range map[string][]protocol.UserID{
		"": {mia, otto}, community.String(): {otto}, noUUID: {mia, otto}, "malformed": {mia, otto},
	} {
		reply, err := s.dispatcher.Do(t.Context(), &protocol.UserSearch.Operation, owner, protocol.Input{Query: map[string]string{"limit": "50", "communityId": id}})
		if err != nil {
			t.Errorf("communityId %q: %v", id, err)
			continue
		}
		var got []protocol.UserID
		for _, u := range *reply.(*[]protocol.PublicUser) {
			got = append(got, u.ID)
		}
		if !slices.Equal(got, want) {
			t.Errorf("communityId %q: found %v, want %v", id, got, want)
		}
	}
}
