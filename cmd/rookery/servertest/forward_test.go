package servertest

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/protocol"
)

// TestForwards has alice forward a message with a file from a channel to a user outside of the community.
func TestForwards(t *testing.T) {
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
