package servertest

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestJoining follows a user from the registration with an admin's invite to a first mention under a nickname.
func TestJoining(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newCommunity(t, personaOf('A'))
	first, second := stage.nodes[0], stage.nodes[len(stage.nodes)-1]
	community, general := scene.vars["community"], scene.vars["general"]
	base := "/api/membership/community/" + community
	must := func(api load.API, method, path string, body, reply any) {
		t.Helper()
		if err := api.Call(within(t), method, path, body, reply); err != nil {
			t.Fatal(err)
		}
	}
	admin, adminSocket := first.api().WithToken(scene.token), dialNative(t, first, scene.token)
	adminSocket.awaitEvent("ready")
	must(admin, "PATCH", base+"/joining", map[string]any{"rules": "Be kind", "joinChannelId": general}, nil)
	var invite protocol.Invite
	must(admin, "POST", "/api/invite/community/"+community, nil, &invite)
	register := func() (id string, api load.API) {
		t.Helper()
		id, token, err := second.api().Register(within(t), unique("new"), invite.Code)
		if err != nil {
			t.Fatal(err)
		}
		return id, second.api().WithToken(token)
	}
	awaitAnnouncement := func(user string) {
		t.Helper()
		var event struct{ Message protocol.Message }
		err := json.Unmarshal(adminSocket.awaitEvent("newMessage").D, &event)
		if m := event.Message; err != nil || m.AuthorID.String() != user || m.Extra == nil || m.Extra.Announces != protocol.AnnouncesJoin {
			t.Errorf("announcement = %+v, %v", m, err)
		}
	}
	id, newcomer := register()

	var start protocol.Start
	must(newcomer, "GET", "/api/start", nil, &start)
	if len(start.PendingCommunities) != 1 {
		t.Errorf("pending communities = %v", start.PendingCommunities)
	}
	must(newcomer, "GET", "/api/messages/channel/"+general, nil, nil)
	mention := map[string]any{"channelId": general, "attachments": []string{}, "spans": []map[string]string{
		{"type": "USER_MENTION", "text": "@admin", "userId": scene.vars["me"]},
	}}
	for path, method := range map[string]string{"/api/messages": "POST", base + "/nickname": "PUT"} {
		if err := newcomer.Call(within(t), method, path, mention, nil); status(err) != 403 || !strings.Contains(err.Error(), "web browser") {
			t.Errorf("%s while pending: %v, want a refusal that says how to accept", path, err)
		}
	}

	must(admin, "POST", base+"/user/"+id+"/approve", nil, nil)
	awaitAnnouncement(id)
	for typed, want := range map[string]int{strings.Repeat("x", 33): 400, "\u200b": 400, "": 0} {
		if err := newcomer.Call(within(t), "PUT", base+"/nickname", map[string]string{"nickname": typed}, nil); status(err) != want {
			t.Errorf("nickname %q: %v, want status %d", typed, err, want)
		}
	}
	must(admin, "PUT", base+"/user/"+id+"/nickname", map[string]string{"nickname": "  Little\u200b  Wren "}, nil)
	must(newcomer, "POST", "/api/messages", mention, nil)
	var notification protocol.NewNotification
	err := json.Unmarshal(adminSocket.awaitEvent("newNotification").D, &notification)
	if got := protocol.ValueOr(notification.AuthorNickname, ""); err != nil || got != "Little Wren" {
		t.Errorf("nickname in the notification = %q, %v", got, err)
	}

	must(admin, "PATCH", base+"/joining", map[string]any{"rules": nil}, nil)
	id, _ = register()
	awaitAnnouncement(id)
}
