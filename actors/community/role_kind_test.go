package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// Default roles keep their purpose under other names, and a custom role gains none from its name.
func TestDefaultRolesAreFoundByKind(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.exec(`UPDATE role SET name = lower(kind)`)
	w.exec(`INSERT INTO role (id, name, community_id) VALUES (gen_random_uuid(), 'Community Admin', $1)`, w.s.id)
	w.reload()

	mia := w.newMember(admin, "mia")
	if roles := w.s.roster.rolesOf(mia.UserID); !slices.Equal(roles, []protocol.RoleID{w.roleNamed("member").ID}) {
		t.Errorf("a new member has the roles %v of %+v", roles, w.s.roles)
	}
	w.mustSucceed(w.assign(admin, mia, w.roleNamed("Community Admin").ID))
	if ofAdmin, ofMia := w.s.roster.rank(admin.UserID), w.s.roster.rank(mia.UserID); ofAdmin <= ofMia || ofMia != rules.RankMember {
		t.Errorf("ranks = %d and %d", ofAdmin, ofMia)
	}
	wantError(t, w.leave(admin).err, errLastAdminLeaves)
	w.mustSucceed(w.leave(mia))

	w.mustSucceed(w.run(w.s.resetRoles(w.turn(admin), protocol.ResetRoles{CommunityID: w.s.id})))
	if len(w.s.roles) != 4 || w.roleNamed("Community Admin").Kind != "" {
		t.Errorf("roles after a reset = %+v", w.s.roles)
	}
}

// If a default role is missing and an imported custom role has its name, a reset turns that role into the default role.
func TestResetAdoptsNamesake(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	w.exec(`UPDATE role SET is_default = false WHERE kind = 'MODERATOR'`)
	w.reload()
	namesake := w.roleNamed("Moderator")
	w.mustSucceed(w.run(w.s.resetRoles(w.turn(admin), protocol.ResetRoles{CommunityID: w.s.id})))
	if role, _ := w.s.defaultRole(protocol.RoleModerator); namesake.Kind != "" || role.ID != namesake.ID || !role.IsDefault {
		t.Errorf("%+v became %+v", namesake, role)
	}
}
