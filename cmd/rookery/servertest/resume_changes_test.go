package servertest

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// shownMessage is what a client shows of a message.
type shownMessage struct {
	ID        string
	Text      string
	Reactions string // emojis with the number of users
	Replies   int
	Pinned    bool
}

// conversationView is what a native client knows about a conversation: its position in the stream, and the
// messages, newest last.
type conversationView struct {
	position streamPosition
	messages []shownMessage
}

func (v *conversationView) find(id string) *shownMessage {
	for i := range v.messages {
		if v.messages[i].ID == id {
			return &v.messages[i]
		}
	}
	return nil
}

// apply updates the view with an event.
func (v *conversationView) apply(t *testing.T, f frame) {
	t.Helper()
	v.position = v.position.after(f)
	var d struct {
		Message         json.RawMessage
		MessageID       string
		ParentMessageID string
		ReplyCount      int
		Reaction        json.RawMessage
		Reactions       json.RawMessage
		Emoji           string
	}
	if err := json.Unmarshal(f.D, &d); err != nil {
		t.Fatal(err)
	}
	switch f.Ev {
	case "newMessage", "newDirectMessage":
		v.messages = append(v.messages, parseShownMessage(t, d.Message))
	case "updateMessage":
		m := parseShownMessage(t, d.Message)
		if old := v.find(m.ID); old != nil {
			*old = m
		}
	case "deleteMessage":
		v.messages = slices.DeleteFunc(v.messages, func(m shownMessage) bool { return m.ID == d.MessageID })
	case "reactionAdded":
		if m := v.find(d.MessageID); m != nil {
			m.Reactions = formatReactions(t, json.RawMessage("["+string(d.Reaction)+"]"))
		}
	case "reactionRemoved":
		if m := v.find(d.MessageID); m != nil {
			m.Reactions = formatReactions(t, d.Reactions)
		}
	case "messagePinned", "messageUnpinned":
		if m := v.find(d.MessageID); m != nil {
			m.Pinned = f.Ev == "messagePinned"
		}
	case "threadReplyCountUpdated":
		if m := v.find(d.ParentMessageID); m != nil {
			m.Replies = d.ReplyCount
		}
	}
}

func parseShownMessage(t *testing.T, raw json.RawMessage) shownMessage {
	t.Helper()
	var m struct {
		load.Message
		Reactions  json.RawMessage
		ReplyCount int
		Pinned     bool
	}
	if err := json.Unmarshal(raw, &m); err != nil {
		t.Fatal(err)
	}
	return shownMessage{m.ID, m.Text(), formatReactions(t, m.Reactions), m.ReplyCount, m.Pinned}
}

func formatReactions(t *testing.T, raw json.RawMessage) string {
	t.Helper()
	var list []struct {
		Emoji   string
		UserIDs []string
	}
	if err := json.Unmarshal(raw, &list); err != nil {
		t.Fatal(err)
	}
	text := ""
	for _, r := range list {
		text += fmt.Sprint(r.Emoji, len(r.UserIDs), " ")
	}
	return text
}

// resumingClient is a native client that shows some conversations and can resume its session.
type resumingClient struct {
	*nativeClient
	token   string
	hello   map[string]any // options
	session string
	views   map[string]*conversationView // by stream
}

func newResumingClient(t *testing.T, n *node, token string, hello map[string]any, views map[string]*conversationView) *resumingClient {
	t.Helper()
	c := &resumingClient{nativeClient: dialNativeWith(t, n, token, hello), token: token, hello: hello, views: views}
	var ready struct{ Session string }
	if err := json.Unmarshal(c.awaitEvent("ready").D, &ready); err != nil {
		t.Fatal(err)
	}
	c.session = ready.Session
	return c
}

// applyUntilReaction applies events to the views until a reaction in the stream arrives.
func (c *resumingClient) applyUntilReaction(stream string) frame {
	c.t.Helper()
	return c.awaitFrame("a reaction in "+stream, func(f frame) bool {
		if v := c.views[f.Ch]; v != nil && f.Ep != 0 {
			v.apply(c.t, f)
		}
		return f.Ev == "reactionAdded" && f.Ch == stream
	})
}

// gap is an event that lists what a resumed client has to fetch.
type gap struct {
	Messages, Changes []string // streams that lack messages, or other changes
	Others            bool     // things outside of conversations
}

// resume resumes the session at a node. It applies the missed events and returns their names by stream, and
// the gap event, which must be the first.
func (c *resumingClient) resume(n *node) (g gap, missed map[string][]string) {
	c.t.Helper()
	positions := map[string]streamPosition{}
	for stream, v := range c.views {
		positions[stream] = v.position
	}
	hello := map[string]any{"resume": map[string]any{"session": c.session, "n": c.lastEvent, "at": positions}}
	maps.Copy(hello, c.hello)
	connection := dialNativeWith(c.t, n, c.token, hello)
	connection.lastEvent, c.nativeClient = c.lastEvent, connection
	first := c.readFrame()
	var resumed struct{ Replayed int }
	if err := json.Unmarshal(first.D, &resumed); err != nil || first.Ev != "resumed" {
		c.t.Fatalf("the first frame is %+v, %v, want resumed", first, err)
	}
	second := c.readFrame()
	if err := json.Unmarshal(second.D, &g); err != nil || second.Ev != "gap" {
		c.t.Fatalf("the first missed event is %+v, %v, want gap", second, err)
	}
	missed = map[string][]string{}
	for range resumed.Replayed - 1 {
		f := c.readFrame()
		v := c.views[f.Ch]
		if v == nil {
			c.t.Fatalf("received %+v of a stream that the client does not show", f)
		}
		v.apply(c.t, f)
		missed[f.Ch] = append(missed[f.Ch], f.Ev)
	}
	return g, missed
}

// conversationAPI sends REST requests about conversations. It retries them, because the node that owns a
// conversation may crash during a request.
type conversationAPI struct {
	t            *testing.T
	api          load.API
	messagesPath map[string]string // path of the messages, by stream
}

func (a *conversationAPI) call(method, path string, body, reply any) {
	a.t.Helper()
	await(a.t, method+" "+path+" succeeds", func() bool {
		err := a.api.Call(within(a.t), method, path, body, reply)
		switch code := status(err); {
		case method == "DELETE" && code == 404, code == 409: // an earlier try succeeded, but its answer was lost
			return true
		case err != nil && code != 0 && code < 500:
			a.t.Fatalf("%s %s: %v", method, path, err)
		}
		return err == nil
	})
}

func (a *conversationAPI) sendMessage(stream, text string) (id string) {
	a.t.Helper()
	kind, conversation, _ := strings.Cut(stream, ":")
	body := any(load.MessageBody(conversation, text))
	if kind == "dm" {
		body = directMessageBody(conversation, text)
	}
	var m struct{ ID string }
	a.call("POST", "/api/messages", body, &m)
	return m.ID
}

func (a *conversationAPI) fetchMessages(stream string) (list []shownMessage) {
	a.t.Helper()
	var page struct{ Messages []json.RawMessage }
	a.call("GET", a.messagesPath[stream]+"?limit=50", nil, &page)
	for _, raw := range page.Messages {
		list = append(list, parseShownMessage(a.t, raw))
	}
	slices.Reverse(list)
	return list
}

func (a *conversationAPI) fetchViews(streams ...string) map[string]*conversationView {
	a.t.Helper()
	views := map[string]*conversationView{}
	for _, s := range streams {
		views[s] = &conversationView{messages: a.fetchMessages(s)}
	}
	return views
}

// fillConversation sends four messages to a conversation, the last of them with a reaction, and returns
// their ids.
func (a *conversationAPI) fillConversation(stream string) (ids []string) {
	a.t.Helper()
	for i := range 4 {
		ids = append(ids, a.sendMessage(stream, fmt.Sprint("old ", i)))
	}
	if strings.HasPrefix(stream, "channel:") {
		a.call("POST", "/api/moderation/pin/"+ids[2], nil, nil)
	}
	a.call("POST", "/api/messages/reactions", map[string]string{"messageId": ids[3], "emoji": "1"}, nil)
	return ids
}

// changeConversation changes the messages of fillConversation in every way, and returns the names of the
// events that this causes.
func (a *conversationAPI) changeConversation(stream string, ids []string) (events []string) {
	a.t.Helper()
	fresh := a.sendMessage(stream, "fresh")
	a.call("PATCH", "/api/messages/"+ids[0], map[string]any{"spans": []map[string]string{{"type": "PLAINTEXT", "text": "edited"}}}, nil)
	a.call("DELETE", "/api/messages/"+ids[1], nil, nil)
	a.call("POST", "/api/messages/reactions", map[string]string{"messageId": ids[2], "emoji": "2"}, nil)
	a.call("POST", "/api/threads/"+ids[3]+"/replies", map[string]any{"spans": []map[string]string{{"type": "PLAINTEXT", "text": "a reply"}}}, nil)
	a.call("POST", "/api/messages/reactions", map[string]string{"messageId": fresh, "emoji": "3"}, nil)
	events = []string{"newMessage", "updateMessage", "deleteMessage", "reactionAdded", "newThreadReply", "threadReplyCountUpdated", "reactionAdded"}
	if strings.HasPrefix(stream, "dm:") {
		events[0] = "newDirectMessage"
		return events
	}
	a.call("POST", "/api/moderation/pin/"+ids[0], nil, nil)
	a.call("DELETE", "/api/moderation/pin/"+ids[2], nil, nil)
	return append(events, "messagePinned", "messageUnpinned")
}

// TestResumeChanges kills the node of two native clients. One receives the events of everything, the other
// is focused on one channel. While they are disconnected, every kind of change happens in channels and
// direct messages. Some of these conversations were owned by the killed node.
//
// A resumed client either receives all events of a conversation once, or the gap event asks it to fetch
// the conversation. The gap event also asks it to fetch everything else.
func TestResumeChanges(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	nodes := startCluster(t, pgtest.URL(t), 3)
	w := newWorkload(t, nodes[0], 8)
	a := &conversationAPI{t, nodes[0].api().WithToken(w.owner.Token), map[string]string{}}
	var channels, groups []string // streams
	for _, channel := range w.channels {
		channels = append(channels, "channel:"+channel)
		a.messagesPath["channel:"+channel] = "/api/messages/channel/" + channel
	}
	for i := range 2 {
		peer, _, err := nodes[0].api().Register(within(t), fmt.Sprint("peer", i), w.owner.Invite)
		if err != nil {
			t.Fatal(err)
		}
		var group struct{ ID string }
		a.call("POST", "/api/direct-messages", map[string]any{"userIds": []string{peer}}, &group)
		groups = append(groups, "dm:"+group.ID)
		a.messagesPath["dm:"+group.ID] = "/api/messages/group/" + group.ID
	}
	streams, focus := slices.Concat(channels, groups), channels[:1]

	everything := newResumingClient(t, nodes[2], w.owner.Token, nil, a.fetchViews(streams...))
	focused := newResumingClient(t, nodes[2], w.owner.Token, map[string]any{"mode": "focused", "focus": focus}, a.fetchViews(slices.Concat(focus, groups)...))
	ids := map[string][]string{}
	for _, stream := range streams {
		ids[stream] = a.fillConversation(stream)
		if last := everything.applyUntilReaction(stream); last.Rev == 0 || last.Ep == 0 || last.Seq != 0 {
			t.Fatalf("a reaction has the position %+v, want rev and ep without seq", last)
		}
		if focused.views[stream] != nil {
			focused.applyUntilReaction(stream)
		}
	}

	nodes[2].crash()
	events := map[string][]string{}
	for _, stream := range streams {
		events[stream] = a.changeConversation(stream, ids[stream])
	}
	a.call("PATCH", "/api/community/"+w.owner.Community, map[string]string{"name": "renamed"}, nil)
	a.call("POST", "/api/channels", map[string]any{"name": "new", "communityId": w.owner.Community, "type": "TEXT", "isPrivate": false}, nil)

	if complete := a.checkResume("everything", everything, nodes[1], events); complete == 0 {
		t.Error("the client has to fetch all conversations, although two of three nodes did not crash")
	}
	a.checkResume("focused", focused, nodes[1], events)
	a.checkNewChannel(w.owner.Community, everything, focused)
	a.checkEventsContinue(w, everything, focused)
}

// checkResume resumes a client at a node, and fetches the conversations that the gap event names. Then the
// client must show what the server has. events has the names of all events by stream. It returns the number
// of conversations that the client does not have to fetch.
func (a *conversationAPI) checkResume(name string, c *resumingClient, n *node, events map[string][]string) (complete int) {
	t := a.t
	t.Helper()
	gap, missed := c.resume(n)
	if len(gap.Messages) > 0 || !gap.Others {
		t.Errorf("%s: the gap is %+v, want no missing messages, and Others", name, gap)
	}
	for stream, v := range c.views {
		mustFetch := slices.Contains(gap.Changes, stream)
		if mustFetch {
			if !slices.Contains(missed[stream], events[stream][0]) || !slices.Contains(missed[stream], "newThreadReply") {
				t.Errorf("%s: a client that must fetch received %v, want at least the new messages", name, missed[stream])
			}
			v.messages = a.fetchMessages(stream)
		} else if complete++; !slices.Equal(missed[stream], events[stream]) {
			t.Errorf("%s: received %v, want %v", name, missed[stream], events[stream])
		}
		if fresh := a.fetchMessages(stream); !slices.Equal(v.messages, fresh) {
			t.Errorf("%s (must fetch: %v) shows\n%v\nthe server has\n%v", name, mustFetch, v.messages, fresh)
		}
	}
	t.Logf("%s: received all events of %d conversations, must fetch %d", name, complete, len(gap.Changes))
	return complete
}

// checkNewChannel checks that clients can fetch what changed outside of conversations, and get events of a
// channel that was created while they were disconnected.
func (a *conversationAPI) checkNewChannel(communityID string, everything, focused *resumingClient) {
	t := a.t
	t.Helper()
	var community struct{ Name string }
	if f := everything.call(1, "community.get", map[string]string{"id": communityID}); f.Err != nil || json.Unmarshal(f.OK, &community) != nil || community.Name != "renamed" {
		t.Errorf("community.get returned %s %+v, want the name renamed", f.OK, f.Err)
	}
	var channels []struct{ ID, Name string }
	if f := everything.call(2, "channel.list", map[string]string{"communityId": communityID}); f.Err != nil || json.Unmarshal(f.OK, &channels) != nil {
		t.Fatalf("channel.list returned %s %+v, want a list", f.OK, f.Err)
	}
	stream := ""
	for _, c := range channels {
		if c.Name == "new" {
			stream = "channel:" + c.ID
		}
	}
	a.sendMessage(stream, "in the new channel")
	everything.awaitFrame("a message in the new channel", func(f frame) bool { return f.Ev == "newMessage" && f.Ch == stream })
	focused.awaitFrame("an unread event of the new channel", func(f frame) bool { return f.Ev == "unread" && f.Ch == stream })
}

// checkEventsContinue checks that both clients receive new events.
func (a *conversationAPI) checkEventsContinue(w *workload, clients ...*resumingClient) {
	a.t.Helper()
	a.call("PATCH", "/api/community/"+w.owner.Community, map[string]string{"name": "again"}, nil)
	for _, c := range clients {
		c.awaitEvent("communityUpdated")
	}
	stream := "channel:" + w.channels[0]
	a.sendMessage(stream, "afterwards")
	for _, c := range clients {
		if f := c.awaitEvent("newMessage"); f.Ch != stream || !strings.Contains(string(f.D), "afterwards") {
			a.t.Errorf("the next message is %+v %s, want the one in %s", f, f.D, stream)
		}
	}
}

// TestResumeAfterRestart restarts the only node in an orderly way. A client that has received all events
// does not have to fetch any conversation, and receives new events.
func TestResumeAfterRestart(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t))
	w := newWorkload(t, n, 3)
	a := &conversationAPI{t, n.api().WithToken(w.owner.Token), map[string]string{}}
	views := map[string]*conversationView{}
	for _, channel := range w.channels {
		views["channel:"+channel] = &conversationView{}
	}
	c := newResumingClient(t, n, w.owner.Token, nil, views)
	for stream := range views {
		a.messagesPath[stream] = "/api/messages/channel/" + strings.TrimPrefix(stream, "channel:")
		a.fillConversation(stream)
		c.applyUntilReaction(stream)
	}
	for range 2 { // before the second restart nothing changes
		if err := n.stop(); err != nil {
			t.Fatal(err)
		}
		n.start()
		gap, missed := c.resume(n)
		if len(gap.Messages)+len(gap.Changes)+len(missed) > 0 {
			t.Errorf("after the restart the gap is %+v with events %v, want none", gap, missed)
		}
	}
	a.sendMessage("channel:"+w.channels[1], "afterwards")
	c.awaitEvent("newMessage")
}
