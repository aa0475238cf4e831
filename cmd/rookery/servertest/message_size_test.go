package servertest

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestLongestMessage sends and edits a message of 20,000 characters in the longest encoding, in every protocol.
func TestLongestMessage(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	people := newDirectUsers(t, stage, 2)
	ann, bob := people[0], people[1]
	group := ann.open(t, map[string]any{"userIds": []string{bob.id}}).ID.String()
	parent := ann.say(t, group, "parent")

	const perSpan = protocol.MaxMessageText / protocol.MaxSpans
	span := `{"type":"PLAINTEXT","userId":null,"specialKind":null,"communityId":null,"aliasId":null,"text":"` +
		strings.Repeat(`\ud83d\udd4a\ufe0f`, perSpan) + `"}`
	spans := json.RawMessage("[" + strings.Repeat(span+",", protocol.MaxSpans-1) + span + "]")
	message := map[string]any{"directMessageGroupId": group, "attachments": []string{}, "spans": spans}
	reply := map[string]any{"parentMessageId": parent, "attachments": []string{}, "spans": spans}

	native := dialNative(t, stage.nodes[0], ann.scene.token)
	var requests int64
	callNative := func(op string, payload map[string]any) (id string) {
		requests++
		f := native.call(requests, op, payload)
		var m protocol.Message
		if err := json.Unmarshal(f.OK, &m); err != nil {
			t.Fatalf("native %s: %v, %+v", op, err, f.Err)
		}
		return m.ID.String()
	}
	callREST := func(method, path string, body map[string]any) (id string) {
		var m protocol.Message
		ann.call(t, method, path, body, &m)
		return m.ID.String()
	}
	ids := map[string]string{
		"REST":            callREST("POST", protocol.MessageSend.Path, message),
		"REST reply":      callREST("POST", "/api/threads/"+parent+"/replies", reply),
		"REST edit":       callREST("PATCH", "/api/messages/"+ann.say(t, group, "short"), map[string]any{"spans": spans}),
		"Socket.IO":       ann.sendEvent(t, "sendDirectMessage", message),
		"Socket.IO reply": ann.sendEvent(t, "sendThreadReply", reply),
		"native":          callNative(protocol.MessageSend.Name, message),
		"native reply":    callNative(protocol.ThreadReply.Name, reply),
		"native edit":     callNative(protocol.MessageEdit.Name, map[string]any{"id": ann.say(t, group, "short"), "spans": spans}),
	}
	bob.awaitEvent("newThreadReply", ids["native reply"])
	for way, id := range ids {
		var m protocol.Message
		bob.call(t, "GET", "/api/messages/"+id, nil, &m)
		if len(m.Spans) != protocol.MaxSpans || *m.Spans[protocol.MaxSpans-1].Text != strings.Repeat("\U0001f54a\ufe0f", perSpan) {
			t.Errorf("%s: the message has %d spans, or another text", way, len(m.Spans))
		}
	}
}
