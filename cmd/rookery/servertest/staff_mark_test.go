package servertest

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// asUsers lets users of a scene send requests.
func (s *scene) asUsers(t *testing.T, names ...string) *interactionTest {
	t.Helper()
	it := &interactionTest{scene: s, t: t, tokens: map[string]string{"me": s.token}}
	for _, name := range names {
		it.tokens[name] = s.stage.token(t, s.id(name), newID())
	}
	return it
}

func TestStaffFollowsPermissions(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	it := sharedStage(t).newScene(t, personaOf('A')).asUsers(t, "witness")
	for action, want := range map[string]string{
		"TIMEOUT_USER": "true", "KICK_USER": "true", "BAN_USER": "true", "DELETE_ANY_MESSAGE": "true", "PIN_MESSAGE": "",
	} {
		it.must("me", "role.update", `{"communityId":"$community","roleId":"$given","name":"Staff","actions":["`+action+`"]}`)
		it.expect(it.must("witness", "role.summaries", `{"communityId":"$community"}`), `#(id=="$given").staff`, want)
		if listed := it.must("witness", "user.staff", `{"userIds":["$target"]}`); listed.Get("0").Exists() != (want != "") {
			t.Errorf("with %s, the staff are %s", action, listed)
		}
	}
}

func TestStaffOutsideCommunities(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	it := stage.newScene(t, personaOf('A')).asUsers(t, "stranger")
	expect := func(user string, pairs ...string) {
		t.Helper()
		it.expect(it.must("stranger", "user.staff", `{"userIds":["$`+user+`"]}`), pairs...)
	}
	expect("owner", "0.ofServer", "true", "0.communityIds.#", "0")
	for role, want := range map[string]string{"friend User Manager": "true", "asker Community Creator": ""} {
		user, name, _ := strings.Cut(role, " ")
		stage.exec(t, `INSERT INTO role_assignment (id, user_id, role_id) VALUES ($1, $2, $3)`,
			newID(), it.id(user), stage.instanceRoles[name])
		expect(user, "0.ofServer", want)
	}

	expect("me", "#", "0")
	it.must("me", "member.add", `{"communityId":"$community","userId":"$stranger"}`)
	expect("me", "#", "0") // anyone can add a user to a community
	it.sendInGeneral("stranger", "Hello")
	expect("me", "0.ofServer", "false", "0.communityIds.0", "$community")

	expect("witness", "#", "0")
	stage.exec(t, `UPDATE community SET owner_id = $1 WHERE id = $2`, it.id("witness"), it.id("community"))
	expect("witness", "0.communityIds.0", "$community")
	it.must("stranger", "member.leave", `{"communityId":"$community"}`)
	expect("me", "#", "0")
}
