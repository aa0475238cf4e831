package community

import (
	"reflect"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestRolesAndCategoriesComeBackInAnyOrder(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, steps := range []string{
		"role, undo role",
		"category, undo category",
		"holders, undo holders",
		"holders, role, undo holders, undo role",
		"role, category, undo category, undo role",
		"role, category, undo role, undo category",
		"category, role, undo category, undo role",
		"category, role, undo role, undo category",
		"delete deck, role, category, undo category, undo role, restore deck",
	} {
		t.Run(steps, func(t *testing.T) {
			t.Parallel()
			w := newCrewWorld(t)
			before := w.s.snapshot()
			w.play(steps)
			if after := w.s.snapshot(); !reflect.DeepEqual(before, after) {
				t.Errorf("before\n%v\nafter\n%v", before, after)
			}
		})
	}
}

func TestRestoringGrantsNothingNew(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const (
		openDeck  = `DELETE FROM permission_override;`
		openCabin = `UPDATE channel SET is_private = false, private_by_override = false WHERE name = 'cabin';`
		strong    = `UPDATE role SET actions = '{DELETE_COMMUNITY}' WHERE name = 'Crew'`
		high      = `UPDATE role SET position = 15 WHERE name = 'Crew'`
		mutesAda  = `UPDATE permission_override SET allow = '{}', deny = '{CREATE_MESSAGE}';
			UPDATE role_assignment SET user_id = (SELECT id FROM app_user WHERE username = 'ada')
			WHERE role_id = (SELECT id FROM role WHERE name = 'Crew')`
	)
	for _, c := range []struct {
		step, setup string
		want        protocol.Reason
	}{
		{"role", openDeck, ""},
		{"role", "", protocol.ReasonChannelHidden},
		{"role", openDeck + strong, protocol.ReasonPermissionNotHeld},
		{"role", openDeck + high, rules.ErrRoleNotBelow.Reason},
		{"role", mutesAda, protocol.ReasonOutranked},
		{"kick", openCabin, ""},
		{"kick", "", protocol.ReasonChannelHidden},
		{"kick", openCabin + strong, protocol.ReasonPermissionNotHeld},
		{"holders", high, rules.ErrRoleNotBelow.Reason},
		{"ban", openCabin, protocol.ErrNotInTrash.Reason},
	} {
		t.Run(c.step+" "+string(c.want), func(t *testing.T) {
			t.Parallel()
			w := newCrewWorld(t)
			w.exec(`UPDATE role SET actions = actions || '{CREATE_ROLE,DELETE_ROLE}' WHERE kind = 'MODERATOR';` + c.setup)
			w.reload()
			w.mustSucceed(w.step(c.step))
			r := w.restore(w.max, w.newestItem())
			if c.want != "" {
				expectReason(t, "as a moderator", r.err, c.want)
				r = w.restore(w.ada, w.newestItem())
			}
			w.mustSucceed(r)
		})
	}
}

func TestRestoredRoleMeetsLaterChanges(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newCrewWorld(t)
	general := *w.idOf("general")
	w.mustSucceed(w.setOverrides(w.ada, general, denyView(w.crew)))
	w.play("role")
	w.mustSucceed(w.setOverrides(w.ada, general))
	w.createCustomRole("Crew")
	w.mustSucceed(w.createIn(w.ada, w.category, "mast", protocol.ChannelText, public))
	w.mustSucceed(w.restore(w.ada, w.newestItem()))
	w.checkTopics()
	if w.roleNamed("Crew 2").ID != w.crew || w.isInTopic(w.kim, general) || !w.isInTopic(w.kim, *w.idOf("mast")) {
		t.Errorf("state: %v", w.s.snapshot())
	}
}

func TestRestoredRoleSharesNoPosition(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newCrewWorld(t)
	w.play("role")
	w.createCustomRole("Cooks")
	w.createCustomRole("Guests")
	w.mustSucceed(w.restore(w.ada, w.newestItem()))
	w.reload()
	crew, cooks, guests := w.roleNamed("Crew").Position, w.roleNamed("Cooks").Position, w.roleNamed("Guests").Position
	if crew >= cooks || cooks >= guests {
		t.Errorf("the positions are %d, %d and %d", crew, cooks, guests)
	}
}

func TestChannelOfDeletedHiddenCategoryStaysHidden(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newCrewWorld(t)
	set := func(list ...protocol.Override) {
		req := protocol.SetCategoryOverrides{ID: w.category, Preset: protocol.PresetCustom, Overrides: &list}
		w.mustSucceed(w.run(w.s.setCategoryOverrides(w.turn(w.ada), req)))
	}
	set(allowView(w.crew))
	outsider := w.newMember(w.ada, "lee")
	w.connect(outsider)
	w.play("delete deck")
	set(denyView(w.roleNamed("Member").ID), allowView(w.crew))
	w.play("category, restore deck, undo category")
	if w.isInTopic(outsider, w.deck) || !w.isInTopic(w.kim, w.deck) {
		t.Errorf("state: %v", w.s.snapshot())
	}
}

func TestRestoreRoleOfThousands(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const holders = 10_000
	w := newCrewWorld(t)
	w.exec(`
		WITH u AS (
			INSERT INTO app_user (id, username, password_hash)
			SELECT gen_random_uuid(), 'u' || n, 'x' FROM generate_series(2, $3) n RETURNING id
		), m AS (INSERT INTO membership (id, user_id, community_id, pending) SELECT id, id, $1, false FROM u)
		INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT id, id, $1, $2 FROM u`, w.s.id, w.crew, holders)
	w.reload()
	w.play("role")
	r := w.mustSucceed(w.restore(w.ada, w.newestItem()))
	sent := len(r.events) + len(r.moveSockets) + len(r.asks) + len(r.messages)
	if n := w.s.roster.membersWithRole(w.crew); n != holders || sent > 20 {
		t.Errorf("%d holders, with %d events and messages", n, sent)
	}
}
