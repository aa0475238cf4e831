package persistence_test

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// The statements with which release 1fa4d355 stores roles.
const (
	releasedInsertRole = `INSERT INTO role (id, name, community_id, is_default, actions, created_at) VALUES ($1, $2, $3, $4, '{}', now())`
	releasedUpdateRole = `UPDATE role SET name = $2, actions = '{}', is_default = $3 WHERE id = $1`
)

func storedKind(t *testing.T, db *persistence.DB, id protocol.RoleID) (kind protocol.RoleKind, isDefault bool) {
	t.Helper()
	err := db.Pool().QueryRow(t.Context(), `SELECT coalesce(kind, ''), is_default FROM role WHERE id = $1`, id).Scan(&kind, &isDefault)
	if err != nil {
		t.Fatal(err)
	}
	return kind, isDefault
}

// Roles that an earlier release has stored get their kinds, whether it did so before the migration or after it.
func TestKindsOfReleasedRoles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	type role struct {
		name                   string
		inCommunity, isDefault bool
		want                   protocol.RoleKind
	}
	roles := []role{
		{"Community Admin", true, false, ""},
		{"Member", true, false, protocol.RoleMember}, // new members have always received it
		{"Everyone", true, true, ""},
		{"Instance Admin", true, true, ""},
		{"Member", false, false, ""},
		{"Moderator", false, true, ""},
	}
	for _, r := range rules.DefaultCommunityRoles(0) {
		roles = append(roles, role{r.Name, true, true, r.Kind})
	}
	for _, r := range rules.DefaultInstanceRoles(0) {
		roles = append(roles, role{r.Name, false, true, r.Kind})
	}
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), 70); err != nil {
		t.Fatal(err)
	}
	for _, when := range []string{"before", "after"} {
		run(t, db, `DELETE FROM role`)
		for i, r := range roles {
			var community protocol.CommunityID
			if r.inCommunity {
				community = protocol.NewID[protocol.CommunityID]()
				run(t, db, `INSERT INTO community (id, name) VALUES ($1, $2)`, community, community.String())
			}
			run(t, db, releasedInsertRole, protocol.RoleID{1, byte(i)}, r.name, community, r.isDefault)
		}
		if err := db.Migrate(t.Context()); err != nil {
			t.Fatal(err)
		}
		for i, r := range roles {
			if kind, isDefault := storedKind(t, db, protocol.RoleID{1, byte(i)}); kind != r.want || isDefault != (r.isDefault || r.want != "") {
				t.Errorf("%+v, stored %s the migration: kind %q, default %t", r, when, kind, isDefault)
			}
		}
	}

	namesake := protocol.RoleID{1, 0}
	run(t, db, releasedUpdateRole, namesake, "Community Admin", true) // as that release resets the default roles
	if kind, _ := storedKind(t, db, namesake); kind != protocol.RoleCommunityAdmin {
		t.Errorf("kind after a reset = %q", kind)
	}
}

// The default roles of the instance are neither created again nor overlooked if they have other names.
func TestInstanceRolesAreFoundByKind(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	instance := pgtest.TakeLease(t, db, "instance", "instance")
	for range 2 {
		if _, err := db.LoadOrCreateInstance(t.Context(), instance, rules.DefaultInstanceRoles(1)); err != nil {
			t.Fatal(err)
		}
		run(t, db, `UPDATE role SET name = id::text`)
	}
	roles, err := db.InstanceRoles(t.Context())
	sameKind := func(a, b protocol.Role) bool { return a.Kind == b.Kind && a.Kind != "" }
	if err != nil || !slices.EqualFunc(roles, rules.DefaultInstanceRoles(1), sameKind) {
		t.Errorf("roles = %+v, %v", roles, err)
	}
}
