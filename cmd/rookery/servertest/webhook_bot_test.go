package servertest

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestWebhookOfBridge follows a bridge, which creates a webhook and finds its token in the list after a restart.
func TestWebhookOfBridge(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	scene := sharedStage(t).newCommunity(t, personaOf('A'))
	h := newHook(t, scene, "second", protocol.WebhookDiscord)
	admin := scene.stage.nodes[0].api().WithToken(scene.token)
	bot, token := createBot(t, admin, unique("bridge"))
	addBot(t, admin, scene.vars["community"], bot, "READ_COMMUNITY", "READ_CHANNEL", "READ_MESSAGE", "MANAGE_WEBHOOKS")
	asBot := "Authorization: Bot " + token
	ofPerson := h.expect(200, "GET", h.path(), "")
	channel := "/api/v10/channels/" + h.idIn(ofPerson, "channel_id") + "/webhooks"

	created := h.expect(200, "POST", channel, `{"name":"Bridge"}`, asBot)
	_, rest, _ := strings.Cut(created, `"token":"`)
	secret, _, _ := strings.Cut(rest, `"`)
	webhook := "/api/v10/webhooks/" + h.idIn(created, "id")
	for _, path := range []string{channel, "/api/v9/guilds/" + h.idIn(ofPerson, "guild_id") + "/webhooks"} {
		if list := h.expect(200, "GET", path, "", asBot); !strings.Contains(list, secret) || strings.Count(list, `"token"`) != 1 || strings.Count(list, `"type":1`) != 2 {
			t.Errorf("want both webhooks, and only the bot's token: %s", list)
		}
	}
	if list := fetch(t, "GET", h.base+"/api/channels/"+scene.vars["second"]+"/webhooks", scene.token).body; strings.Contains(list, secret) {
		t.Errorf("a person sees the bot's token: %s", list)
	}
	var isStored bool
	const search = `SELECT EXISTS (SELECT FROM webhook w WHERE strpos(w::text, $1) > 0)`
	if err := scene.stage.db.QueryRow(within(t), search, secret[len(protocol.WebhookTokenPrefix):]).Scan(&isStored); err != nil || isStored {
		t.Errorf("the token is stored: %v, %v", isStored, err)
	}

	general := newHook(t, scene, "general", protocol.WebhookDiscord)
	h.expect(200, "PATCH", webhook, `{"name":"Moved","channel_id":"`+h.idIn(h.expect(200, "GET", general.path(), ""), "channel_id")+`"}`, asBot)
	h.expect(204, "POST", webhook+"/"+secret, `{"content":"hello"}`)
	if got := describeHookMessage(general.messages()[0]); got != "Moved: hello" {
		t.Errorf("the message is %q", got)
	}
	h.expect(204, "DELETE", webhook, "", asBot)
	h.expect(404, "GET", webhook, "", asBot)
}
