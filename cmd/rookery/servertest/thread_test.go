package servertest

import (
	"cmp"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// replyBody is the request for a reply in a thread. Like the stock client, it has a key that spans do not
// have.
func replyBody(parent, text string) map[string]any {
	return map[string]any{
		"parentMessageId": parent, "attachments": []string{},
		"spans": []map[string]any{{"type": "PLAINTEXT", "text": text, "channelId": nil}},
	}
}

// TestThreads sends replies in a direct message group over Socket.IO and REST, on two nodes. All members
// must receive the same events. The ack and an exception event say why the server refuses a reply.
func TestThreads(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	people := newDirectUsers(t, stage, 3)
	ann, bob, cid := people[0], people[1], people[2]
	group := ann.open(t, map[string]any{"userIds": []string{bob.id}}).ID.String()
	parent := ann.say(t, group, "parent")

	bySocket := bob.sendEvent(t, "sendThreadReply", replyBody(parent, "by socket"))
	var byREST protocol.Message
	ann.call(t, "POST", "/api/threads/"+parent+"/replies", replyBody(parent, "by REST"), &byREST)
	for _, user := range []directUser{ann, bob} {
		user.awaitEvent("newThreadReply", bySocket)
		user.awaitEvent("threadReplyCountUpdated", parent)
		user.awaitEvent("newThreadReply", byREST.ID.String())
		user.awaitEvent("threadReplyCountUpdated", parent)
	}
	var page protocol.ThreadPage
	bob.call(t, "GET", "/api/threads/"+parent+"/replies", nil, &page)
	if len(page.Replies) != 2 || page.Replies[0].ID.String() != bySocket || page.Replies[1].ID != byREST.ID {
		t.Errorf("the thread has %+v, want the replies %s and %s", page, bySocket, byREST.ID)
	}
	var thread protocol.ThreadMetadata
	ann.call(t, "GET", "/api/threads/"+parent+"/metadata", nil, &thread)
	if thread.ReplyCount != 2 || thread.LastReplyAt == nil || !thread.IsSubscribed {
		t.Errorf("the metadata is %+v, want 2 replies and a subscription", thread)
	}
	ann.call(t, "DELETE", "/api/threads/"+parent+"/subscribe", nil, nil)
	ann.call(t, "GET", "/api/threads/"+parent+"/metadata", nil, &thread)
	if thread.IsSubscribed {
		t.Error("the user is still subscribed after unsubscribing")
	}
	checkRefusedReplies(t, ann, cid, parent, bySocket)

	bob.call(t, "DELETE", "/api/messages/"+bySocket, nil, nil)
	for _, user := range []directUser{ann, bob} {
		user.awaitEvent("deleteThreadReply", bySocket)
		user.awaitEvent("threadReplyCountUpdated", parent)
	}
	var m protocol.Message
	bob.call(t, "GET", "/api/messages/"+parent, nil, &m)
	if m.ReplyCount != 1 {
		t.Errorf("after deleting one of 2 replies the count is %d, want 1", m.ReplyCount)
	}
}

// checkRefusedReplies sends replies that the server must refuse, some of them as a user who is not in the
// group.
func checkRefusedReplies(t *testing.T, member, outsider directUser, parent, reply string) {
	t.Helper()

	for _, c := range []struct {
		user      directUser
		to        string
		ack       string
		exception string // if it differs from the ack: exceptions hide some errors
	}{
		{outsider, parent, "Forbidden resource", ""}, {member, newID().String(), "Forbidden resource", ""},
		{member, "nope", "Forbidden resource", ""}, {member, "", "Forbidden resource", ""},
		{member, reply, "Cannot create nested threads", "Internal server error"},
	} {
		ack, err := c.user.socket.Ask(within(t), "sendThreadReply", replyBody(c.to, "x"))
		var refusal struct{ Error string }
		if err == nil {
			err = json.Unmarshal(ack, &refusal)
		}
		if err != nil || refusal.Error != c.ack {
			t.Errorf("%s replies to %q: ack %s, %v, want %q", c.user.name, c.to, ack, err, c.ack)
		}
		c.user.awaitEvent("exception", cmp.Or(c.exception, "Forbidden resource"))
	}
	outsider.expectStatus(t, http.StatusForbidden, "GET", "/api/threads/"+parent+"/replies", nil)
	member.expectStatus(t, http.StatusBadRequest, "POST", "/api/threads/"+reply+"/replies", replyBody(reply, "x"))
	member.expectStatus(t, http.StatusBadRequest, "POST", "/api/threads/"+parent+"/replies", map[string]any{"spans": []any{}})
	member.expectStatus(t, http.StatusBadRequest, "POST", "/api/threads/"+parent+"/replies", map[string]any{})
}
