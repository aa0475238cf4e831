package servertest

import (
	"encoding/base64"
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/service/gif/giftest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// createBot creates a bot of the user of api.
func createBot(t *testing.T, api load.API, name string) (id, token string) {
	t.Helper()
	var created protocol.BotWithToken
	if err := api.Call(within(t), "POST", "/api/bots", map[string]any{"name": name}, &created); err != nil {
		t.Fatalf("create a bot: %v", err)
	}
	return created.Bot.User.ID.String(), created.Token
}

// addBot adds a bot to a community, with a role that has the actions.
func addBot(t *testing.T, api load.API, community, id string, actions ...string) (added protocol.CommunityBot) {
	t.Helper()
	if err := api.Call(within(t), "POST", "/api/community/"+community+"/bots", map[string]any{"botId": id, "actions": actions}, &added); err != nil {
		t.Fatalf("add a bot: %v", err)
	}
	return added
}

// expectReason fails the test unless a request is refused for a reason.
func expectReason(t *testing.T, api load.API, reason protocol.Reason, method, path string, body any) {
	t.Helper()
	if err := api.Call(within(t), method, path, body, nil); err == nil || !strings.Contains(err.Error(), `"`+string(reason)+`"`) {
		t.Errorf("%s %s: got %v, want %s", method, path, err, reason)
	}
}

// expectTokenStatus checks how all nodes answer a bot's token.
func expectTokenStatus(t *testing.T, stage *stage, token string, want int) {
	t.Helper()
	for _, n := range stage.nodes {
		if res := fetch(t, "GET", n.url()+"/api/bots/current", "", "Authorization: Bot "+token); res.StatusCode != want {
			t.Errorf("%s answers the token with %d, want %d", n.addr, res.StatusCode, want)
		}
	}
}

// TestBotToken has a bot's token end in every way, while the bot is connected to both nodes.
func TestBotToken(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	stage := sharedStage(t)
	admin := stage.nodes[0].api().WithToken(stage.newCommunity(t, personaOf('O')).token)
	for _, c := range []struct {
		name, method, path string
		byAdmin, deletes   bool
		body               any
	}{
		{name: "new token", method: "POST", path: "/api/bots/$bot/token"},
		{name: "bot deleted", method: "DELETE", path: "/api/bots/$bot", deletes: true},
		{name: "bot banned", method: "PATCH", path: "/api/users/admin/$bot/ban", byAdmin: true, body: map[string]any{"banned": true}},
		{name: "owner banned", method: "PATCH", path: "/api/users/admin/$me/ban", byAdmin: true, body: map[string]any{"banned": true}},
		{name: "owner deleted", method: "DELETE", path: "/api/users/admin/$me", byAdmin: true, deletes: true},
		{name: "owner erased", method: "POST", path: "/api/users/admin/$me/erase", byAdmin: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			scene := stage.newCommunity(t, personaOf('A'))
			api := stage.nodes[1].api().WithToken(scene.token)
			id, token := createBot(t, api, "Dice")
			role := addBot(t, api, scene.vars["community"], id).RoleID
			witness := dialNative(t, stage.nodes[0], stage.token(t, scene.id("witness"), newID()))
			witness.awaitEvent("ready")
			sockets := []*nativeClient{dialNative(t, stage.nodes[0], token), dialNative(t, stage.nodes[1], "Bot "+token)}
			for _, socket := range sockets {
				socket.awaitEvent("ready")
			}
			expectTokenStatus(t, stage, token, http.StatusOK)

			if c.byAdmin {
				api = admin
			}
			var reply struct{ Token string }
			if err := api.Call(within(t), c.method, strings.NewReplacer("$bot", id, "$me", scene.vars["me"]).Replace(c.path), c.body, &reply); err != nil {
				t.Fatal(err)
			}
			expectTokenStatus(t, stage, token, http.StatusUnauthorized)
			for _, socket := range sockets {
				if code := socket.closeCode(); code != rookeryws.CloseRevoked {
					t.Errorf("a socket was closed with %d", code)
				}
			}
			if reply.Token != "" {
				expectTokenStatus(t, stage, reply.Token, http.StatusOK)
			}
			if c.deletes && !strings.Contains(string(witness.awaitEvent("roleDeleted").D), role.String()) {
				t.Error("another role than the bot's was deleted")
			}
		})
	}
}

func TestBotAccount(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	stage := sharedStage(t)
	s := newMembershipTest(t, stage)
	type object = map[string]any
	id, token := createBot(t, s.alice.api, "Star Board")
	bot := newSocketClient(t, "bot", id, token, stage.nodes[0])

	var offer protocol.BotOffer
	snowflake, _ := base64.RawURLEncoding.DecodeString(strings.Split(token, ".")[0])
	s.owner.call("GET", "/api/bots/"+string(snowflake)+"/offer?permissions=2", nil, &offer)
	if offer.User.ID.String() != id || !offer.User.Bot || offer.Owner.ID.String() != s.alice.id || !slices.Contains(offer.Actions, "KICK_USER") {
		t.Fatalf("the link offers %+v", offer)
	}
	expectTokenStatus(t, stage, "A"+token[1:], http.StatusUnauthorized)
	dmWith := func(user string) object { return object{"userIds": []string{user}} }
	expectReason(t, bot.api, protocol.ReasonDMNotAccepted, "POST", "/api/direct-messages", dmWith(s.bob.id))

	s.owner.call("PATCH", "/api/membership/community/"+s.community+"/joining", object{"rules": "Be kind"}, nil)
	s.owner.call("PATCH", "/api/channels/"+s.general, object{"slowmodeSeconds": 600}, nil)
	role := addBot(t, s.owner.api, s.community, id, offer.Actions...).RoleID.String()
	bot.sendText(s.general, "needs no rules")
	bot.sendText(s.general, "and no pause")
	s.bob.awaitEvent("newMessage", "and no pause")

	// Notifications are made in the order of their messages.
	s.bob.send(mentionBody(s.general, "for the bot", bot.mention()))
	bot.awaitEvent("newMessage", "for the bot")
	silent := mentionBody(s.general, "silent", s.alice.mention())
	silent["rich"] = object{"silent": true}
	bot.send(silent)
	bot.send(mentionBody(s.general, "loud", s.alice.mention()))
	s.alice.awaitNotification("loud")
	s.alice.mustNotHaveReceived("newNotification", "silent")
	if mentions := bot.unreadCounts()[s.general].MentionCount; mentions != 0 {
		t.Errorf("the bot has %d notifications", mentions)
	}

	var dm protocol.DirectGroup
	bot.call("POST", "/api/direct-messages", dmWith(s.bob.id), &dm)
	if !dm.Members[0].User.Bot || dm.Members[1].User.Bot {
		t.Errorf("the DM has the members %+v", dm.Members)
	}
	s.bob.call("POST", "/api/users/block/"+id, nil, nil)
	toBob := object{"directMessageGroupId": dm.ID, "attachments": []string{}, "spans": []object{{"type": "PLAINTEXT", "text": "hi"}}}
	expectReason(t, bot.api, protocol.ReasonDMBlocked, "POST", "/api/messages", toBob)
	s.bob.call("DELETE", "/api/users/block/"+id, nil, nil)
	bot.call("POST", "/api/messages", toBob, nil)

	var roles protocol.CommunityRoles
	s.owner.call("GET", "/api/roles/community/"+s.community, nil, &roles)
	admin := roles.Roles[slices.IndexFunc(roles.Roles, func(r protocol.Role) bool { return r.Kind == protocol.RoleCommunityAdmin })]
	s.owner.call("POST", "/api/roles/community/"+s.community+"/assign", object{"userId": id, "roleId": admin.ID}, nil)
	expectReason(t, s.owner.api, protocol.ReasonLastAdmin, "DELETE", "/api/membership/leave/"+s.community, nil)

	s.owner.call("DELETE", "/api/community/"+s.community+"/bots/"+id, nil, nil)
	s.bob.awaitEvent("roleDeleted", role)
	expectReason(t, bot.api, protocol.ReasonForbidden, "POST", "/api/messages", load.MessageBody(s.general, "too late"))
	expectReason(t, bot.api, protocol.ReasonDMNotAccepted, "POST", "/api/messages", toBob)

	for n := range protocol.MaxBotsOfUser - 1 {
		createBot(t, s.alice.api, "Bot "+strconv.Itoa(n%2))
	}
	expectReason(t, s.alice.api, protocol.ReasonTooManyBots, "POST", "/api/bots", object{"name": "One more"})
	var own []protocol.Bot
	s.alice.call("GET", "/api/bots", nil, &own)
	if len(own) != protocol.MaxBotsOfUser || own[0].TokenUsedAt == nil || own[1].TokenUsedAt != nil {
		t.Errorf("alice has the bots %+v", own)
	}
}

// TestBotEmbeds sends an embed whose picture the server fetches, and edits it.
func TestBotEmbeds(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	database := pgtest.URL(t)
	n := startNode(t, "--database-url", database, "--link-previews", "on", "--outbound-allow", "127.0.0.1", "--outbound-deny", "0.0.0.0/0,::/0")
	stage := newStage(t, database, n)
	scene := stage.newScene(t, personaOf('B'))
	witness := stage.token(t, scene.id("witness"), newID())
	reader := dialNative(t, n, witness)
	reader.awaitEvent("ready")
	type object = map[string]any
	call := func(method, path string, body object) (m protocol.Message) {
		t.Helper()
		if err := n.api().WithToken(scene.token).Call(within(t), method, path, body, &m); err != nil {
			t.Fatal(err)
		}
		return m
	}
	expectImage := func(file *protocol.FileID, status int) {
		t.Helper()
		if res := fetch(t, "GET", n.url()+"/api/file/"+file.String(), witness); res.StatusCode != status {
			t.Errorf("the stored image: status %d, want %d", res.StatusCode, status)
		}
	}
	picture := object{"url": strings.TrimSuffix(giftest.Start(t), "/v2") + "/media/1/40/a.gif"}
	body := load.MessageBody(scene.vars["general"], "")
	body["rich"] = object{"embeds": []object{{"title": "Build failed", "image": picture}}}
	path := "/api/messages/" + call("POST", "/api/messages", body).ID.String()

	var event struct{ Message protocol.Message }
	if err := json.Unmarshal(reader.awaitEvent("updateMessage").D, &event); err != nil {
		t.Fatal(err)
	}
	fetched := event.Message.Extra.Embeds[0].Image
	if !event.Message.Extra.Bot || !fetched.IsFetched() || fetched.Width != 40 {
		t.Fatalf("got the picture %+v", fetched)
	}
	expectImage(fetched.FileID, http.StatusOK)

	m := call("PATCH", path, object{"attachments": []string{scene.vars["upload"]}, "rich": object{
		"embeds": []object{{"title": "Build passed", "image": picture, "thumbnail": object{"url": "attachment://upload.png"}}},
	}})
	if embed := m.Extra.Embeds[0]; *embed.Image.FileID != *fetched.FileID || embed.Thumbnail.FileID.String() != scene.vars["upload"] ||
		!strings.HasPrefix(*m.SearchText, "build passed") || m.EditedAt == nil {
		t.Errorf("after the edit: %+v with %+v", m, embed)
	}
	call("PATCH", path, object{"rich": object{"embeds": []object{}}})
	expectImage(fetched.FileID, http.StatusNotFound)
	var stored string
	if err := stage.db.QueryRow(within(t), `SELECT extra::text FROM message WHERE id = $1`, m.ID).Scan(&stored); err != nil || stored != `{"bot":true}` {
		t.Errorf("stored %s, %v", stored, err)
	}
	expectCleanLogs(t, n)
}
