package service

import (
	"reflect"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestLastSeen reads users through many operations. lastSeen must be missing only for the stranger, whose presence
// the caller may not see.
func TestLastSeen(t *testing.T) {
	t.Parallel()
	s, stub := newService(t)
	exec := dispatchtest.ExecOn(t, s.cfg.DB)
	me, friend, member, stranger := protocol.UserID{1}, protocol.UserID{2}, protocol.UserID{3}, protocol.UserID{4}
	all := []protocol.UserID{me, friend, member, stranger}
	exec(`INSERT INTO app_user (id, username, password_hash, last_seen) SELECT id, 'u' || left(id::text, 2), 'x', now() FROM unnest($1::uuid[]) AS id`, all)
	exec(`INSERT INTO friendship (id, user_a_id, user_b_id, status) VALUES (gen_random_uuid(), $1, $2, 'ACCEPTED')`, friend, me)
	community := protocol.CommunityID{9}
	exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	exec(`INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), id, $2 FROM unnest($1::uuid[]) AS id`, []protocol.UserID{me, member}, community)
	exec(`INSERT INTO user_block (id, blocker_id, blocked_id) VALUES (gen_random_uuid(), $1, $2)`, me, stranger)
	exec(`INSERT INTO community_ban (id, community_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, community, stranger)

	caller := protocol.Caller{UserID: me, Actions: protocol.EveryAction()}
	answer := func(op *protocol.Operation, path map[string]string) any {
		t.Helper()
		reply, err := s.dispatcher.Do(t.Context(), op, caller, protocol.Input{Path: path, Query: map[string]string{"limit": "50"}})
		if err != nil {
			t.Fatalf("%s: %v", op.Name, err)
		}
		return reply
	}
	check := func(op *protocol.Operation, reply any) {
		t.Helper()
		list := appendUsers(nil, reflect.ValueOf(reply))
		if len(list) == 0 {
			t.Errorf("%s returned no users: %+v", op.Name, reply)
		}
		for _, u := range list {
			if seen := u.LastSeen != nil; seen != (u.ID != stranger) {
				t.Errorf("%s returned lastSeen of %s: %v", op.Name, u.Username, seen)
			}
		}
	}
	for _, u := range all {
		id := map[string]string{"id": u.String()}
		check(&protocol.UserGet.Operation, answer(&protocol.UserGet.Operation, id))
		check(&protocol.UserAdminGet.Operation, answer(&protocol.UserAdminGet.Operation, id))
	}
	for _, op := range []*protocol.Operation{
		&protocol.UserProfile.Operation, &protocol.UserList.Operation, &protocol.UserAdminList.Operation, &protocol.FriendList.Operation, &protocol.BlockList.Operation,
	} {
		check(op, answer(op, nil))
	}
	stub.Reply = &protocol.TimedGrant{Now: protocol.InstantOf(time.Now())}
	check(&protocol.ModerationBans.Operation, answer(&protocol.ModerationBans.Operation, map[string]string{"communityId": community.String()}))
}
