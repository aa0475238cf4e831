package servertest

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
)

// A Semaphore 0.9 client makes a channel read-only. From the reply on, every node refuses a member with a clear text.
func TestReadOnlyChannel(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	setup := stage.newOwner(t)
	owner := newSocketClient(t, "owner", setup.UserID, setup.Token, stage.nodes[0])
	_, token, err := stage.nodes[1].api().Register(within(t), unique("alice"), setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	var message struct{ ID string }
	body := load.MessageBody(setup.General, "before")
	if err := stage.nodes[1].api().WithToken(token).Call(within(t), "POST", "/api/messages", body, &message); err != nil {
		t.Fatal(err)
	}
	owner.call("PUT", "/api/channels/"+setup.General+"/overwrites", map[string]any{
		"preset":     "READ_ONLY",
		"overwrites": []any{map[string]any{"targetType": "EVERYONE", "roleId": nil, "allow": []string{}, "deny": []string{"CREATE_MESSAGE"}}},
	}, nil)
	for _, n := range stage.nodes {
		api := n.api().WithToken(token)
		for method, path := range map[string]string{"POST": "/api/messages", "PATCH": "/api/messages/" + message.ID} {
			if err := api.Call(within(t), method, path, body, nil); err == nil || !strings.Contains(err.Error(), "permission to send messages in this channel") {
				t.Errorf("%s %s: %v", method, path, err)
			}
		}
		if a := getAs(t, n, token, "/api/channels/"+setup.General+"/permissions/me"); a.status != http.StatusOK || !strings.Contains(a.body, `"view":true,"post":false`) {
			t.Errorf("permissions: %v", a)
		}
	}
}

// Members learn that a channel is hidden and shown again, although events can't name them all.
func TestHidingReachesAllSockets(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	setup := stage.newOwner(t)
	owner := newSocketClient(t, "owner", setup.UserID, setup.Token, stage.nodes[0])
	var sockets []nativeReceiver
	for _, n := range stage.nodes[:2] {
		_, token, err := n.api().Register(within(t), unique("member"), setup.Invite)
		if err != nil {
			t.Fatal(err)
		}
		native := dialNative(t, n, token)
		native.awaitFrame("ready", func(f frame) bool { return f.Ev == "ready" })
		sockets = append(sockets, nativeReceiver{native})
	}
	path := "/api/channels/" + setup.General + "/overwrites"
	owner.call("PUT", path, map[string]any{"preset": "MODS_ONLY"}, nil)
	for _, s := range sockets {
		s.awaitEvent("channelDeleted", setup.General)
	}
	owner.sendText(setup.General, "secret")
	owner.call("PUT", path, map[string]any{"preset": "NORMAL"}, nil)
	for _, s := range sockets {
		if names := s.awaitEvent("channelCreated", setup.General); slices.Contains(names, "newMessage") {
			t.Errorf("while the channel was hidden, a member got %v", names)
		}
	}
	owner.sendText(setup.General, "welcome back")
	for _, s := range sockets {
		s.awaitEvent("newMessage", "welcome back")
	}
}
