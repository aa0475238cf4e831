package servertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func TestDiscordAdministratorHasEveryBit(t *testing.T) {
	testenv.Part(t, "bots")
	all := fmt.Sprint(discord.AllPermissions)
	newManagedGuild(t).run([]manageStep{
		{"manager", "GET /users/@me/guilds", "", "200; 0.permissions=" + all},
		{"manager", "GET /guilds/$guild/roles", "",
			`200; #(tags.bot_id=="$plain").permissions=0; #(id=="$managerRole").permissions=` + all},
	}...)
}

func TestDiscordPinNotices(t *testing.T) {
	testenv.Part(t, "bots")
	const newest = "GET /channels/$general/messages?limit=1"
	newManagedGuild(t).run([]manageStep{
		{"plain", "POST /channels/$general/messages", `{"content":"one"}`, "200; @one=id"},
		{"manager", "PUT /channels/$general/pins/$one", "", "204"},
		{"plain", newest, "", "200; @notice=0.id; 0.type=6; 0.content=; 0.author.id=$manager; 0.message_reference.message_id=$one"},
		{"manager", "DELETE /channels/$general/messages/$notice", "", "204"},
		{"manager", "DELETE /channels/$general/pins/$one", "", "204"},
		{"founder", "GET /api/messages/channel/$our_general", "", "200; @our_one=messages.0.id"},
		{"founder", "POST /api/moderation/pin/$our_one", `{}`, "200"},
		{"plain", newest, "", "200; 0.type=6; 0.author.id=$founder; 0.message_reference.message_id=$one; 0.mentions=[]"},

		{"plain", "POST /channels/$forum/threads", `{"name":"Crash","message":{"content":"It fell"}}`, "201; @post=id"},
		{"manager", "PATCH /channels/$post", `{"flags":2}`, "200; message_count=0"},
		{"manager", "PATCH /channels/$post", `{"flags":0}`, "200"},
		{"manager", "PUT /channels/$post/pins/$post", "", "204"},
		{"plain", "GET /channels/$post/messages", "", "200; #.type=[6,0]"},
	}...)
}

func TestDiscordReplyReopensThread(t *testing.T) {
	testenv.Part(t, "bots")
	newManagedGuild(t).run([]manageStep{
		{"manager", "POST /channels/$general/threads", `{"name":"Tides","type":11}`, "201; @thread=id"},
		{"manager", "PATCH /channels/$thread", `{"archived":true}`, "200; thread_metadata.archived=true"},
		{"plain", "POST /channels/$thread/messages", `{"content":"Still broken"}`, "200"},
		{"plain", "GET /channels/$thread", "", "200; thread_metadata.archived=false; message_count=1"},
		{"plain", "GET /channels/$general/threads/archived/public", "", "200; threads=[]"},
		{"founder", "GET /api/messages/channel/$our_general", "", "200; @our_thread=messages.0.id"},
		{"founder", "PATCH /api/threads/$our_thread", `{"solved":true}`, "200"},
		{"plain", "POST /channels/$thread/messages", `{"content":"Thanks"}`, "200"},
		{"plain", "GET /channels/$thread", "", "200; thread_metadata.archived=true"},
	}...)
}

func TestDiscordKeepsAcceptedAnswer(t *testing.T) {
	testenv.Part(t, "bots")
	newManagedGuild(t).run([]manageStep{
		{"plain", "POST /channels/$forum/threads", `{"name":"Crash","message":{"content":"It fell"}}`, "201; @post=id"},
		{"founder", "GET /api/messages/channel/$our_forum", "", "200; @our_post=messages.0.id"},
		{"manager", "PATCH /channels/$post", `{"archived":true}`, "200"},
		{"founder", "DELETE /api/threads/$our_post/name", "", "200"},
		{"plain", "POST /channels/$post/messages", `{"content":"Glue it"}`, "200; @answer=id"},
		{"plain", "GET /channels/$post", "", "200; thread_metadata.archived=false"},
		{"manager", "PUT /channels/$post/pins/$answer", "", "204"},
		{"manager", "PATCH /channels/$post", `{"archived":true}`, "200"},
		{"founder", "GET /api/threads/$our_post/replies", "", "200; @our_answer=replies.0.id; @our_notice=replies.1.id"},
		{"founder", "PATCH /api/threads/$our_post", `{"answerId":"$our_notice"}`, "404"},
		{"founder", "PATCH /api/threads/$our_post", `{"answerId":"$our_answer"}`, "200"},
		{"plain", "POST /channels/$post/messages", `{"content":"Thanks"}`, "200"},
		{"manager", "PATCH /channels/$post", `{"archived":false,"name":"Fixed"}`, "200; name=Fixed; thread_metadata.archived=true"},
		{"founder", "GET /api/messages/$our_post", "", "200; extra.thread.answerId=$our_answer"},
	}...)
}

func TestDiscordLogsOverwrites(t *testing.T) {
	testenv.Part(t, "bots")
	const log = "GET /guilds/$guild/audit-logs?action_type="
	g := newManagedGuild(t)
	for _, tt := range []struct{ in, of, kind, roleName string }{
		{"$general", "$guild", "0", "@everyone"}, {"$second", "$target", "1", ""}, {"$first", "$Moderator", "0", "Moderator"},
	} {
		path, entry := "/channels/"+tt.in+"/permissions/"+tt.of, `; audit_log_entries.#(options.id=="`+tt.of+`").`
		common := "200" + entry + "target_id=" + tt.in + entry + "options.type=" + tt.kind + entry + "options.role_name=" + tt.roleName
		allow := common + entry + `changes.#(key=="allow").[old_value,new_value]=`
		g.run([]manageStep{
			{"manager", "PUT " + path, `{"allow":"64","type":` + tt.kind + `}`, "204"},
			{"manager", "PUT " + path, `{"allow":"32832","type":` + tt.kind + `}`, "204"},
			{"manager", "DELETE " + path, "", "204"},
			{"manager", log + "13", "", allow + `["64"]`},
			{"manager", log + "14", "", allow + `["64","32832"]`},
			{"manager", log + "15", "", allow + `["32832"]`},
		}...)
	}
}
