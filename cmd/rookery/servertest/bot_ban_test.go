package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestBanKicksBotsOfUser(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const member = `{"communityId":"$community","userId":"$target"}`
	type step func(bannedHook)
	do := func(caller, operation, request string) step {
		return func(b bannedHook) { b.must(caller, operation, request) }
	}
	sql := func(statement string) step {
		return func(b bannedHook) { b.stage.exec(b.t, statement, b.id("target")) }
	}
	expectMember := func(want bool) step {
		return func(b bannedHook) {
			if got := b.try("pet", "message.send", `{`+sayingIn("general", "hi")+`}`); (got.status < 300) != want {
				b.t.Errorf("the bot must be able to post: %t, but got %s", want, got)
			}
			bots := map[bool]string{true: `["$dice","$pet"]`, false: `["$dice"]`}[want]
			b.expect(b.must("me", "bot.listInCommunity", `{"communityId":"$community"}`), "#.user.id", bots)
		}
	}
	stays, kicked := expectMember(true), expectMember(false)
	stopped, works := func(b bannedHook) { b.expectStopped(true) }, func(b bannedHook) { b.expectStopped(false) }
	add := do("me", "bot.add", `{"communityId":"$community","botId":"$pet","actions":["MANAGE_WEBHOOKS"]}`)
	ban, unban := do("me", "moderation.ban", member), do("me", "moderation.unban", member)
	promote := func(user string) step {
		return do("me", "role.assign", `{"communityId":"$community","userId":"$`+user+`","roleId":"$moderatorRole"}`)
	}
	appoint := func(b bannedHook) { // makes "witness" a moderator who can ban "target"
		b.vars["role"] = b.must("me", "role.create", `{"communityId":"$community","name":"Bouncer","actions":["BAN_USER"]}`).Get("id").Str
		b.must("me", "role.assign", `{"communityId":"$community","userId":"$witness","roleId":"$role"}`)
		b.must("me", "role.unassign", `{"communityId":"$community","userId":"$target","roleId":"$moderatorRole"}`)
		promote("witness")(b)
	}
	newcomer := sql(`INSERT INTO newcomer (community_id, user_id, joined_at)
		SELECT community_id, user_id, now() FROM membership WHERE user_id = $1`)
	const raiders = `{"communityId":"$community","userIds":["$target"]}`
	logged := func(b bannedHook) {
		const kick = `count(*) = 1 FROM audit_entry WHERE user_id = $1 AND actor_id = $2 AND kind = $3`
		if !b.isTrue(kick, b.id("pet"), b.id("me"), protocol.ModerationKick.Name) {
			b.t.Error("the moderation log lacks the bot's kick")
		}
	}
	for name, steps := range map[string][]step{
		"ban":           {stays, works, ban, kicked, stopped, logged, unban, kicked, works},
		"added again":   {ban, add, stays, works},
		"former member": {do("me", "moderation.kick", member), stays, works, ban, kicked, stopped},
		"raid ban":      {newcomer, do("me", "raid.ban", raiders), kicked, stopped, logged},
		"raid kick":     {newcomer, do("me", "raid.kick", raiders), stays, works},
		"deleted bot":   {ban, do("target", "bot.delete", `{"botId":"$pet"}`), stopped},
		"earlier ban":   {ban, sql(`UPDATE community_ban SET created_at = '2020-01-01' WHERE user_id = $1`), works},
		"lower rank":    {appoint, do("witness", "moderation.ban", member), kicked, stopped},
		"equal rank":    {appoint, promote("pet"), do("witness", "moderation.ban", member), stays, works},
		"equal in raid": {appoint, promote("pet"), newcomer, do("witness", "raid.ban", raiders), stays, works},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBannedHook(t, sharedStage(t))
			created := b.must("target", "bot.create", `{"name":"Pet"}`)
			b.vars["pet"], b.tokens["pet"] = created.Get("bot.user.id").Str, created.Get("token").Str
			add(b)
			b.resetURL("pet")
			for _, step := range steps {
				step(b)
			}
		})
	}
}

func TestDiscordBanKicksBotsOfUser(t *testing.T) {
	testenv.Part(t, "bots")
	const bots = "/api/community/$our_community/bots"
	g := newManagedGuild(t)
	for _, owner := range []string{"witness", "target"} {
		g.run(
			manageStep{owner, "POST /api/bots", `{"name":"Pet"}`, "201; @pet=bot.user.id"},
			manageStep{"founder", "POST " + bots, `{"botId":"$pet","actions":[]}`, "201"},
		)
	}
	g.run([]manageStep{
		{"founder", "GET " + bots, "", "200; #=4"},
		{"manager", "PUT /guilds/$guild/bans/$witness", "", "204"},
		{"founder", "GET " + bots, "", "200; #=3; 2.ownerId=$our_target"},
		{"manager", "POST /guilds/$guild/bulk-ban", `{"user_ids":["$target"]}`, "200"},
		{"founder", "GET " + bots, "", "200; #=2"},
	}...)
}
