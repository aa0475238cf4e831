package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A link doesn't pass on a role, and so neither an imported private channel that needs this role.
func TestClaimTakesChannelsOfRoles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	run(t, s.db, `UPDATE role SET actions = actions || '{READ_CHANNEL}' WHERE name <> 'Member'`)
	run(t, s.db, `INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), $1, community_id, id FROM role WHERE community_id = $2`, s.ghost, s.community.Community.ID)
	run(t, s.db, `INSERT INTO channel_membership (id, user_id, channel_id)
		SELECT gen_random_uuid(), u.id, c.id FROM app_user u, channel c WHERE c.is_private`)
	if err := s.link(s.community.Community.ID); err != nil {
		t.Fatal(err)
	}
	person := persistence.NewUser{
		ID: protocol.UserID{9}, Username: "ghost", PasswordHash: "hash", InviteCode: "token", At: s.now,
		MemberRole: protocol.Role{Name: "Member"},
	}
	if _, err := s.db.RegisterUser(t.Context(), s.instance, person); err != nil {
		t.Fatal(err)
	}
	if n := s.count(`SELECT count(*) FROM readable_channels($1)`, s.ghost); n != 0 {
		t.Errorf("the account reads %d channels", n)
	}
}
