package servertest

import (
	"net/http"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestBanDeletesMessagesAndEndsDirectMessages has an admin ban the target, who has left, and has written in a channel
// that the admin cannot read.
func TestBanDeletesMessagesAndEndsDirectMessages(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newScene(t, personaOf('A'))
	v := scene.vars
	admin := newSocketClient(t, "admin", v["me"], scene.token, stage.nodes[0])
	target := newSocketClient(t, "target", v["target"], stage.token(t, scene.id("target"), newID()), stage.nodes[len(stage.nodes)-1])
	spam := target.send(load.MessageBody(v["general"], "spam"))
	target.call("POST", "/api/threads/"+v["own"]+"/replies", map[string]any{"parentMessageId": v["own"], "spans": directMessageBody("", "more spam")["spans"]}, nil)
	target.send(directMessageBody(v["pair"], "hello"))
	target.call("DELETE", "/api/membership/leave/"+v["community"], nil, nil)
	target.send(directMessageBody(v["pair"], "leaving alone ends nothing"))

	ban := "/api/moderation/ban/" + v["community"] + "/" + v["target"]
	admin.call("POST", ban, map[string]any{"deleteMessageSeconds": 3600}, nil)
	admin.awaitEvent("deleteMessage", spam)
	await(t, "the recent messages are deleted", func() bool { // on a slow machine, a job deletes some after the reply
		var left int
		if err := stage.db.QueryRow(within(t), `
			SELECT count(*) FROM message
			WHERE author_id = $1 AND deleted_at IS NULL AND channel_id IS NOT NULL AND sent_at > now() - interval '1 hour'`,
			scene.id("target")).Scan(&left); err != nil {
			t.Fatal(err)
		}
		return left == 0
	})
	if slices.ContainsFunc([]string{v["secret"], v["hidden"]}, func(id string) bool { return admin.hasReceived("deleteMessage", id) }) {
		t.Error("the admin has learned of the message in the hidden channel")
	}

	write := func(c *socketClient) error {
		return c.api.Call(within(t), "POST", "/api/messages", directMessageBody(v["pair"], "again"), nil)
	}
	if err := write(target); status(err) != http.StatusForbidden {
		t.Errorf("direct message after the ban: %v, want forbidden", err)
	}
	if err := write(admin); err != nil {
		t.Errorf("direct message to the banned user: %v", err)
	}
	admin.call("DELETE", ban, nil, nil)
	admin.awaitEvent("userUnbanned", v["target"])
	await(t, "the unbanned user may write again", func() bool { return write(target) == nil })

	admin.call("PUT", "/api/privacy-settings", map[string]any{"directMessages": "communities"}, nil)
	for _, c := range []*socketClient{target, admin} {
		if err := write(c); status(err) != http.StatusForbidden {
			t.Errorf("direct message of %s without a shared community: %v, want forbidden", c.name, err)
		}
	}
}
