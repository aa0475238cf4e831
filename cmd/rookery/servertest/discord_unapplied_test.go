package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestDiscordIgnoresNoRestriction(t *testing.T) {
	testenv.Part(t, "bots")
	const (
		unsupported = "400; code=0"
		threads     = "POST /channels/$general/threads"
		guild       = "PATCH /guilds/$guild"
	)
	newManagedGuild(t).run([]manageStep{
		{"manager", "POST /guilds/$guild/channels", `{"name":"late","nsfw":true}`, unsupported},
		{"manager", "POST /guilds/$guild/channels", `{"name":"late","nsfw":false,"default_thread_rate_limit_per_user":0}`,
			"201; name=late"},
		{"manager", "PATCH /channels/$second", `{"nsfw":true}`, unsupported},
		{"manager", "PATCH /channels/$forum", `{"default_thread_rate_limit_per_user":30}`, unsupported},
		{"manager", "PATCH /channels/$second", `{"nsfw":null,"rate_limit_per_user":30}`, "200; rate_limit_per_user=30"},

		{"manager", threads, `{"name":"Tides","type":11,"rate_limit_per_user":5}`, unsupported},
		{"manager", threads, `{"name":"Tides","type":11,"rate_limit_per_user":null,"invitable":false}`, "201; @thread=id"},
		{"manager", "PATCH /channels/$thread", `{"rate_limit_per_user":5}`, unsupported},
		{"manager", "PATCH /channels/$thread", `{"rate_limit_per_user":0}`, "200"},
		{"manager", "POST /channels/$general/messages", `{"content":"one"}`, "200; @one=id"},
		{"manager", "POST /channels/$general/messages/$one/threads", `{"name":"Winds","rate_limit_per_user":5}`, unsupported},

		{"manager", "POST /channels/$general/invites", `{"temporary":true}`, unsupported},
		{"manager", "POST /channels/$general/invites", `{"temporary":false,"unique":true}`, "200"},

		{"manager", guild, `{"verification_level":2}`, unsupported},
		{"manager", guild, `{"explicit_content_filter":1}`, unsupported},
		{"manager", guild, `{"features":["INVITES_DISABLED","COMMUNITY"]}`, unsupported},
		{"manager", guild, `{"verification_level":0,"explicit_content_filter":0,"features":["COMMUNITY"]}`, "200"},

		{"manager", guild + "/roles/$guild", `{"permissions":"1024"}`, unsupported}, // VIEW_CHANNEL without READ_MESSAGE_HISTORY
		{"manager", guild + "/roles/$guild", `{"permissions":"66560"}`, "200"},
	}...)
}
