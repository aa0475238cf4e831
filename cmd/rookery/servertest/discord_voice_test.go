package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestDiscordModeratesVoice(t *testing.T) {
	testenv.Part(t, "bots")
	const member, mutes, deafened = "PATCH /guilds/$guild/members/$witness", "GET /api/moderation/mutes/$our_community", "GET /api/moderation/deafened/$our_community"
	newManagedGuild(t).run([]manageStep{
		{"manager", "POST /guilds/$guild/channels", `{"name":"Duo","type":2,"user_limit":2}`, "201; @duo=id; user_limit=2"},
		{"manager", "PATCH /channels/$duo", `{"user_limit":100}`, "400"},
		{"manager", "PATCH /channels/$duo", `{"name":"Pair"}`, "200; user_limit=2"},
		{"manager", "PATCH /channels/$duo", `{"user_limit":0}`, "200; user_limit=0"},
		{"manager", "PATCH /channels/$general", `{"user_limit":5}`, "200"},
		{"founder", "PATCH /api/channels/$our_general", `{"userLimit":5}`, "400"},

		{"plain", member, `{"deaf":true}`, noPermission},
		{"manager", "PATCH /guilds/$guild/members/$founder", `{"mute":true}`, noPermission},
		{"manager", member, `{"channel_id":"$duo"}`, "400; code=40032"},
		{"manager", member, `{"channel_id":null}`, "200"},
		{"manager", member, `{"mute":true,"deaf":true}`, "200"},
		{"founder", mutes, "", "200; #=1"},
		{"manager", member, `{"mute":false}`, "200"},
		{"founder", mutes, "", "200; #=0"},
		{"founder", deafened, "", "200; #=1"},
		{"manager", member, `{"deaf":false}`, "200"},
		{"founder", deafened, "", "200; #=0"},

		{"manager", "PATCH /guilds/$guild/members/$manager", `{"deaf":true}`, "200"},
		{"manager", "PATCH /guilds/$guild/members/$manager", `{"mute":false}`, noPermission},
	}...)
}
