package servertest

import (
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func expectRefusedWith(t *testing.T, what string, want *protocol.Error, answers ...answer) {
	t.Helper()
	for _, got := range answers {
		if got.status != want.Status() || !strings.Contains(got.body, want.Message) {
			t.Errorf("%s: got %s, want %v", what, got, want)
		}
	}
}

func TestFactorPolicy(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2)
	stage := newStage(t, database, nodes...)
	owner, moderator := stage.newFactorUser(t, 'O'), stage.newFactorUser(t, 'M')
	sockets := []*nativeClient{dialNative(t, nodes[0], moderator.token), dialNative(t, nodes[1], moderator.token)}
	requests := int64(0)
	expectOnSockets := func(when string, status int) {
		t.Helper()
		for _, socket := range sockets {
			requests++
			if f := socket.call(requests, "moderation.bans", moderator.fill(t, `{"communityId":"$community"}`)); (f.Err == nil) != (status == http.StatusOK) {
				t.Errorf("%s: got %+v, want %d", when, f.Err, status)
			}
		}
	}
	for _, socket := range sockets {
		socket.awaitEvent("ready")
	}
	expectOnSockets("without the policy", http.StatusOK)
	owner.addAuthenticator()
	owner.does("instance.requireFactor", "required", true)
	expectOnSockets("without a factor", http.StatusForbidden)
	moderator.addAuthenticator()
	expectOnSockets("with a factor", http.StatusOK)
	moderator.does("account.removeAuthenticator")
	expectOnSockets("after removing it", http.StatusForbidden)

	t.Run("privileges gained later", func(t *testing.T) {
		member := stage.newFactorUser(t, 'm')
		before := member.does("start.get").NeedsFactor
		owner.does("user.role", "id", member.vars["me"], "role", protocol.RoleOwner)
		member.fails(protocol.ReasonFactorSetupRequired, "instance.settings")
		if after := member.does("start.get").NeedsFactor; before || !after {
			t.Errorf("needsFactor is %t before the promotion and %t after it", before, after)
		}
	})
	t.Run("bots", func(t *testing.T) { checkBotsWithoutFactor(t, stage) })
	t.Run("invite of an owner", func(t *testing.T) {
		admin := stage.newFactorUser(t, 'A')
		it := &interactionTest{scene: admin.scene, t: t, tokens: map[string]string{"me": admin.token}}
		owner.does("user.role", "id", admin.vars["me"], "role", protocol.RoleOwner)
		stage.exec(t, `UPDATE instance_settings SET registration_mode = 'INVITE_ONLY', member_invites = false`)
		it.vars["code"] = it.must("me", "communityInvite.create", `{"communityId":"$community"}`).Get("code").Str
		it.expect(it.must("me", "invite.public", `{"code":"$code"}`), "allowsRegistration", "false", "disabled", "false")
		it.expect(it.must("me", "invite.public", `{"code":"$invite"}`), "allowsRegistration", "true")
		admin.addAuthenticator()
		it.expect(it.must("me", "invite.public", `{"code":"$code"}`), "allowsRegistration", "true")
	})
	t.Run("matrix", func(t *testing.T) { checkMatrixWithoutFactors(t, stage) })

	// The owner has lost everything, and the server allows only single sign-on, without a provider that works.
	stage.exec(t, `UPDATE instance_settings SET sso_required = true`)
	stage.exec(t, `UPDATE app_user SET password_hash = '' WHERE id = $1`, owner.id("me"))
	output := nodes[0].succeed("user", "rescue", "--yes", owner.vars["me.name"])
	link, err := url.Parse(regexp.MustCompile(`http\S+`).FindString(output))
	if err != nil {
		t.Fatal(err)
	}
	const password = "a new password"
	owner.does("account.reset", "token", link.Query().Get("token"), "newPassword", password)
	owner = owner.withToken(owner.logIn("", password).AccessToken)
	owner.does("session.reauthenticate", "password", password)
	owner.fails(protocol.ReasonFactorSetupRequired, "instance.requireFactor", "required", false)
	owner.addAuthenticator()
	owner.does("instance.requireFactor", "required", false)
	expectOnSockets("after the policy", http.StatusOK)
	expectCleanLogs(t, nodes...)
}

// checkBotsWithoutFactor has a Community Admin use their own bot, which has that role too.
func checkBotsWithoutFactor(t *testing.T, stage *stage) {
	admin := stage.newFactorUser(t, 'A')
	admin.addAuthenticator()
	it := newInteractionTestIn(t, admin.scene)
	it.must("me", "role.assign", `{"communityId":"$community","userId":"$dice","roleId":"$adminRole"}`)
	commands := it.must("dice", "command.set", nativeCommands)
	it.vars["roll"], it.vars["kick"] = commands.Get("0.id").Str, commands.Get("1.id").Str
	it.vars["panel"] = it.must("dice", "message.send", `{"channelId":"$general","attachments":[],`+textContent("Kick?", nativeButton)[1:]).Get("id").Str
	gateway := connectTyped(t, stage.nodes[0], it.tokens["dice"], discord.IntentGuilds)
	expectPrivileges := func(want bool, operation, request string) {
		t.Helper()
		it.must("me", operation, request)
		got := gateway.Await(discord.EventInteractionCreate).Data
		for _, field := range []string{"member.permissions", "channel.permissions", "app_permissions"} {
			p := discord.Permissions(gjson.GetBytes(got, field).Uint())
			if p.Has(discord.KickMembers) != want || p.Has(discord.Administrator) != want || !p.Has(discord.ViewChannel) {
				t.Errorf("%s: %s is %b, want privileges: %t", operation, field, p, want)
			}
		}
	}
	const useKick = `{"channelId":"$general","commandId":"$kick"}`
	expectPrivileges(true, "command.use", useKick)
	admin.does("account.removeAuthenticator")
	it.mustFail("me", "command.use", useKick, protocol.ReasonCommandNotFound)
	it.expect(it.must("me", "command.list", `{"channelId":"$general"}`), "commands.#.name", `["Quote","roll"]`)
	expectPrivileges(false, "command.use", useRoll)
	expectPrivileges(false, "component.use", `{"channelId":"$general","messageId":"$panel","customId":"again"}`)
}

// harmlessWithoutFactor matches the rows of the matrix that members can't perform, but that need no second factor.
var harmlessWithoutFactor = regexp.MustCompile(
	`^(message\.(pin|unpin)|role\.(list|users)|permission\.mineInChannel|thread\.followers)\b|^communityInvite\.(create|list|delete)$|` +
		`^(scheduledEvent\.create|file\.forEvent)$`)

// checkMatrixWithoutFactors checks that the policy takes nothing from members, and leaves others only what members have.
func checkMatrixWithoutFactors(t *testing.T, stage *stage) {
	scenes := newPersonaScenes(t, stage)
	for _, r := range readMatrix(t) {
		allowed := r.allowed()
		if slices.Contains(allowed, personaOf('m')) {
			if r.op.NeedsFactor() {
				t.Errorf("%s needs a second factor, although every member may use it", r.name)
			}
			continue
		}
		isOnlyForBots := len(allowed) == 1 && allowed[0].bot
		if isOnlyForBots || slices.Contains(allowed, personaOf('n')) || harmlessWithoutFactor.MatchString(r.name) {
			continue
		}
		for _, p := range allowed {
			if got := r.perform(t, stage.nodes[0], scenes.byLetter[p.letter]); got.status < 400 || got.status >= 500 {
				t.Errorf("%s as %s without a second factor: %.100s", r.name, p.name, got)
			}
		}
	}
}
