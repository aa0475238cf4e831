package servertest

import (
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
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

// TestThreadsOfChannel pages through threads whose latest replies have the same time, while the thread at which the
// first page ended gets a reply.
func TestThreadsOfChannel(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newScene(t, personaOf('O'))
	const threads = protocol.ThreadsPerPage + 5
	stage.exec(t, `
		INSERT INTO message (id, channel_id, seq, reply_count, last_reply_at, deleted_at)
		SELECT gen_random_uuid(), $1, n, CASE n WHEN 1 THEN 0 ELSE 1 END, '2020-01-01', CASE n WHEN 2 THEN now() END
		FROM generate_series(1, $2::int + 2) AS n`, scene.id("second"), threads) // the first has no replies left, the second is removed
	api := stage.nodes[0].api().WithToken(scene.token)
	list := func(token string) (ids []string, next string) {
		t.Helper()
		var page protocol.ChannelThreads
		if err := api.Call(within(t), "GET", "/api/channels/"+scene.vars["second"]+"/threads?continuationToken="+token, nil, &page); err != nil {
			t.Fatal(err)
		}
		for _, thread := range page.Threads {
			ids = append(ids, thread.ID.String())
		}
		return ids, page.ContinuationToken
	}

	first, token := list("")
	if len(first) != protocol.ThreadsPerPage {
		t.Fatalf("the first page has %d threads, want %d", len(first), protocol.ThreadsPerPage)
	}
	answered := first[len(first)-1]
	if err := api.Call(within(t), "POST", "/api/threads/"+answered+"/replies", replyBody(answered, "again"), nil); err != nil {
		t.Fatal(err)
	}
	second, next := list(token)
	distinct := slices.Compact(slices.Sorted(slices.Values(slices.Concat(first, second))))
	if len(second) != 5 || len(distinct) != threads || next != "" {
		t.Errorf("the second page has %d threads and the token %q, and both have %d; want 5, none and %d", len(second), next, len(distinct), threads)
	}
	if again, _ := list(""); again[0] != answered {
		t.Errorf("the first thread is %s, want %s, which has the latest reply", again[0], answered)
	}
	for _, invalid := range []string{"x", "1_", "_" + answered, "-1_" + answered, "9223372036854775807_" + answered} {
		if ids, _ := list(invalid); len(ids) > 0 {
			t.Errorf("the token %q gives %d threads, want none", invalid, len(ids))
		}
	}
}
