package servertest

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestForwards has alice forward a message with a file from a channel to a user outside of the community.
func TestForwards(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	s := newMembershipTest(t, stage)
	type object = map[string]any
	var dm struct{ ID string }
	s.alice.call("POST", "/api/direct-messages", object{"userIds": []string{s.outsider.id}}, &dm)
	forward := func(message string) (m protocol.Message) {
		t.Helper()
		s.alice.call("POST", "/api/messages/forward", object{"messageId": message, "directMessageGroupId": dm.ID}, &m)
		return m
	}
	download := func(m protocol.Message) int {
		return fetch(t, "GET", stage.nodes[0].url()+"/api/file/"+m.Attachments[0].ID.String(), s.outsider.api.Token).StatusCode
	}
	history := func() string {
		var page json.RawMessage
		s.outsider.call("GET", "/api/messages/group/"+dm.ID, nil, &page)
		return string(page)
	}

	original := s.bob.send(mentionBody(s.general, "a walrus", s.owner.mention()))
	attachFile(t, stage.nodes[0], s.bob, original)
	copied := forward(original)
	s.outsider.awaitEvent("newDirectMessage", "a walrus")
	if got := download(copied); got != http.StatusOK {
		t.Errorf("the forwarded file: %d", got)
	}
	if page := history(); strings.Contains(page, s.bob.id) || strings.Contains(page, "general") || !strings.Contains(page, "Forwarded") {
		t.Errorf("the forward must say that it is one, and name neither author nor channel: %s", page)
	}
	edit := object{"spans": load.MessageBody(s.general, "a lie")["spans"]}
	if err := s.alice.api.Call(within(t), "PATCH", "/api/messages/"+copied.ID.String(), edit, nil); status(err) != http.StatusBadRequest {
		t.Errorf("editing a forward: %v", err)
	}
	var back protocol.Message
	s.alice.call("POST", "/api/messages/forward", object{"messageId": copied.ID, "channelId": s.general}, &back)
	if got := stage.notifiedOf(t, s.owner, s.general); !slices.Equal(got, []string{original}) {
		t.Errorf("the mentioned user is notified of %v, want only the original", got)
	}

	s.bob.call("DELETE", "/api/messages/"+original, nil, nil)
	s.outsider.awaitEvent("updateMessage", copied.ID.String())
	s.owner.awaitEvent("updateMessage", back.ID.String())
	if page := history(); strings.Contains(page, "walrus") || download(copied) == http.StatusOK {
		t.Errorf("the content outlives the original: %s", page)
	}
	if bytes, _ := stage.storageUsed(t, s.bob.id); bytes != 0 {
		t.Errorf("the author still uses %d bytes", bytes)
	}

	purged := s.bob.send(load.MessageBody(s.general, "a narwhal"))
	forward(purged)
	stage.exec(t, `DELETE FROM message WHERE id = $1`, purged) // as a purge does
	runJob(t, stage.db, "forward.clear")
	if page := history(); strings.Contains(page, "narwhal") {
		t.Errorf("the content outlives a purge: %s", page)
	}
}

func TestForwardsComeBack(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	const item = `{"communityId":"$community","itemId":"$item"}`
	for name, c := range map[string]struct{ remove, removal, restore, restoral string }{
		"channel":   {"channel.delete", `{"id":"$general"}`, "channel.restore", `{"communityId":"$community","channelId":"$general"}`},
		"community": {"community.delete", `{"id":"$community"}`, "community.restore", `{"id":"$community"}`},
		"message":   {"message.remove", `{"messageId":"$original"}`, "trash.restore", item},
		"emptied":   {"message.remove", `{"messageId":"$original","keepReplies":true}`, "trash.restore", item},
	} {
		t.Run(name, func(t *testing.T) {
			it, secret := newCallers(t, stage.newScene(t, personaOf('A'))), unique("walrus")
			stage.exec(t, `UPDATE community SET owner_id = $2 WHERE id = $1`, it.id("community"), it.id("me"))
			it.vars["original"] = it.sendInGeneral("witness", secret)
			author := newSocketClient(t, "witness", it.vars["witness"], it.tokens["witness"], stage.nodes[0])
			attachFile(t, stage.nodes[0], author, it.vars["original"])
			it.must("target", "thread.reply", `{"parentMessageId":"$original","spans":[{"type":"PLAINTEXT","text":"reply"}]}`)
			forward := it.must("me", "message.forward", `{"directMessageGroupId":"$dm","messageId":"$original"}`)
			it.must("witness", "message.edit", `{"id":"$original","spans":[{"type":"PLAINTEXT","text":"narwhal"}]}`)
			expectContent := func(want bool) {
				t.Helper()
				runJob(t, stage.db, "forward.restore")
				runJob(t, stage.db, "forward.clear")
				api, file := stage.nodes[0].url()+"/api/", forward.Get("attachments.0.id").Str
				page := fetch(t, "GET", api+"messages/group/"+it.vars["dm"], it.token).body
				downloads := fetch(t, "GET", api+"file/"+file, it.token).StatusCode == http.StatusOK
				if strings.Contains(page, secret) != want || strings.Contains(page, file) != want || downloads != want {
					t.Errorf("want content: %t, the file downloads: %t, the page is %s", want, downloads, page)
				}
			}

			it.must("me", c.remove, c.removal)
			expectContent(false)
			if c.restoral == item {
				it.vars["item"] = it.must("me", "trash.list", `{"communityId":"$community","targetId":"$original"}`).Get("items.0.id").Str
			}
			it.must("me", c.restore, c.restoral)
			expectContent(true)

			it.must("me", c.remove, c.removal)
			expectContent(false)
			it.must("witness", "account.erase", `{"currentPassword":"`+load.Password+`"}`)
			runJob(t, stage.db, "account.erase")
			expectContent(false)
			if tables := stage.tablesWith(t, secret); slices.Contains(tables, "trash_forward") || slices.Contains(tables, "message") {
				t.Errorf("%v keep the text of an erased account", tables)
			}
		})
	}
}

func TestPollResultsComeBack(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	it := newCallers(t, stage.newScene(t, personaOf('A')))
	page := func() string {
		return fetch(t, "GET", stage.nodes[0].url()+"/api/threads/"+it.vars["message"]+"/replies", it.token).body
	}
	it.must("me", "poll.end", `{"messageId":"$poll"}`)
	it.must("me", "message.remove", `{"messageId":"$poll"}`)
	removed := page()
	it.vars["item"] = it.must("me", "trash.list", `{"communityId":"$community","targetId":"$poll"}`).Get("items.0.id").Str
	it.must("me", "trash.restore", `{"communityId":"$community","itemId":"$item"}`)
	runJob(t, stage.db, "forward.restore")
	if restored := page(); strings.Contains(removed, "endedPoll") || !strings.Contains(restored, "endedPoll") {
		t.Errorf("after the removal: %s\nafter the restore: %s", removed, restored)
	}
}
