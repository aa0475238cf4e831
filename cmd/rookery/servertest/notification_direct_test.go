package servertest

import (
	"encoding/json"
	"maps"
	"net/http"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// directConversations has a conversation of ann and bob, and a group of ann, bob and cid. Dan is in neither.
type directConversations struct {
	stage              *stage
	ann, bob, cid, dan directUser
	pair, group        string // ids
}

func newDirectConversations(t *testing.T, stage *stage) *directConversations {
	t.Helper()
	users := newDirectUsers(t, stage, 4)
	d := &directConversations{stage: stage, ann: users[0], bob: users[1], cid: users[2], dan: users[3]}
	d.pair = d.ann.open(t, map[string]any{"userIds": []string{d.bob.id}}).ID.String()
	d.group = d.ann.open(t, map[string]any{"userIds": []string{d.bob.id, d.cid.id}, "isGroup": true}).ID.String()
	return d
}

func (d *directConversations) changeSettings(t *testing.T, user directUser, s map[string]any) {
	t.Helper()
	user.call(t, "PUT", "/api/notifications/settings", s, nil)
}

// sendEvent sends a message with a Socket.IO event and returns the id from the ack.
func (u directUser) sendEvent(t *testing.T, event string, body map[string]any) (id string) {
	t.Helper()
	ack, err := u.socket.Ask(within(t), event, body)
	if err == nil {
		err = json.Unmarshal(ack, &id)
	}
	if err != nil {
		t.Fatalf("%s: %s %s: %v", u.name, event, ack, err)
	}
	return id
}

func mentionOf(user directUser) map[string]any { return userMention(user.name, user.id) }

// sendAsAnn sends a message from ann with the given spans after the text, and returns its id.
func (d *directConversations) sendAsAnn(t *testing.T, group, text string, spans ...map[string]any) string {
	t.Helper()
	body := directMessageBody(group, text)
	body["spans"] = append(body["spans"].([]map[string]any), spans...)
	return d.ann.sendEvent(t, "sendDirectMessage", body)
}

// reply sends a message from bob and ann's reply to it, and returns the id of the reply.
func (d *directConversations) reply(t *testing.T, text string, spans ...map[string]any) string {
	t.Helper()
	body := replyBody(d.bob.say(t, d.group, "a question"), text)
	body["spans"] = append(body["spans"].([]map[string]any), spans...)
	return d.ann.sendEvent(t, "sendThreadReply", body)
}

// awaitNotificationJobs waits until the server has created the notifications of all messages.
func (d *directConversations) awaitNotificationJobs(t *testing.T) {
	t.Helper()
	await(t, "all notifications are created", func() bool {
		var notices int
		err := d.stage.db.QueryRow(within(t), `SELECT count(*) FROM notice JOIN message m ON m.id = message_id WHERE m.direct_message_group_id = ANY ($1::uuid[])`,
			[]string{d.pair, d.group}).Scan(&notices)
		return err == nil && notices == 0
	})
}

// TestDirectNotifications checks who is notified of a direct message: with an event on any node, and in the
// list of notifications.
func TestDirectNotifications(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	const direct, reply = "DIRECT_MESSAGE", "THREAD_REPLY"
	for _, c := range []struct {
		name string
		act  func(t *testing.T, d *directConversations) (message string)
		want map[string]string // type of the notification, by name of the user
	}{
		{"pair", func(t *testing.T, d *directConversations) string { return d.sendAsAnn(t, d.pair, "hello") }, map[string]string{"bob": direct}},
		{"pair with a mention", func(t *testing.T, d *directConversations) string {
			return d.sendAsAnn(t, d.pair, "hello", mentionOf(d.bob))
		}, map[string]string{"bob": direct}},
		{"pair with mentions of the author and of a user outside", func(t *testing.T, d *directConversations) string {
			return d.sendAsAnn(t, d.pair, "hello", mentionOf(d.ann), mentionOf(d.dan))
		}, map[string]string{"bob": direct}},
		{"group", func(t *testing.T, d *directConversations) string { return d.sendAsAnn(t, d.group, "hello") }, map[string]string{"bob": direct, "cid": direct}},
		{"group with a mention", func(t *testing.T, d *directConversations) string {
			return d.sendAsAnn(t, d.group, "hello", mentionOf(d.bob))
		}, map[string]string{"bob": direct, "cid": direct}},
		{"group, @channel", func(t *testing.T, d *directConversations) string {
			return d.sendAsAnn(t, d.group, "hello", specialMention("channel"))
		}, map[string]string{"bob": direct, "cid": direct}},
		{"group, @here", func(t *testing.T, d *directConversations) string {
			return d.sendAsAnn(t, d.group, "hello", specialMention("here"))
		}, map[string]string{"bob": direct, "cid": direct}},
		{"bob has turned off notifications of direct messages", func(t *testing.T, d *directConversations) string {
			d.changeSettings(t, d.bob, map[string]any{"dmNotifications": false})
			return d.sendAsAnn(t, d.group, "hello", mentionOf(d.bob))
		}, map[string]string{"cid": direct}},
		{"bob's default level is for channels only", func(t *testing.T, d *directConversations) string {
			d.changeSettings(t, d.bob, map[string]any{"defaultChannelLevel": "none"})
			return d.sendAsAnn(t, d.pair, "hello")
		}, map[string]string{"bob": direct}},
		{"doNotDisturb stops pushes only", func(t *testing.T, d *directConversations) string {
			d.changeSettings(t, d.bob, map[string]any{"doNotDisturb": true})
			return d.sendAsAnn(t, d.pair, "hello")
		}, map[string]string{"bob": direct}},
		{"bob blocks the author", func(t *testing.T, d *directConversations) string {
			d.bob.call(t, "POST", "/api/users/block/"+d.ann.id, nil, nil)
			d.ann.expectStatus(t, http.StatusForbidden, "POST", "/api/messages", directMessageBody(d.pair, "hello"))
			return d.sendAsAnn(t, d.group, "hello", mentionOf(d.bob))
		}, map[string]string{"cid": direct}},
		{"the author blocks bob", func(t *testing.T, d *directConversations) string {
			d.ann.call(t, "POST", "/api/users/block/"+d.bob.id, nil, nil)
			return d.sendAsAnn(t, d.group, "hello")
		}, map[string]string{"bob": direct, "cid": direct}},
		{"bob has left the group", func(t *testing.T, d *directConversations) string {
			d.bob.call(t, "DELETE", "/api/direct-messages/"+d.group+"/members/me", nil, nil)
			return d.sendAsAnn(t, d.group, "hello", mentionOf(d.bob))
		}, map[string]string{"cid": direct}},
		{"dan has joined the group", func(t *testing.T, d *directConversations) string {
			d.bob.call(t, "POST", "/api/direct-messages/"+d.group+"/members", map[string]any{"userIds": []string{d.dan.id}}, nil)
			return d.sendAsAnn(t, d.group, "hello")
		}, map[string]string{"bob": direct, "cid": direct, "dan": direct}},
		{"reply", func(t *testing.T, d *directConversations) string { return d.reply(t, "hello") }, map[string]string{"bob": reply}},
		{"reply with mentions", func(t *testing.T, d *directConversations) string {
			return d.reply(t, "hello", mentionOf(d.bob), mentionOf(d.cid), mentionOf(d.dan))
		}, map[string]string{"bob": direct, "cid": direct}},
		{"reply to a user who has turned off notifications of direct messages", func(t *testing.T, d *directConversations) string {
			d.changeSettings(t, d.bob, map[string]any{"dmNotifications": false})
			return d.reply(t, "hello")
		}, map[string]string{}},
		{"reply to a user who has unsubscribed from the thread", func(t *testing.T, d *directConversations) string {
			parent := d.bob.say(t, d.group, "a question")
			d.cid.sendEvent(t, "sendThreadReply", replyBody(parent, "an answer"))
			d.bob.call(t, "DELETE", "/api/threads/"+parent+"/subscribe", nil, nil)
			return d.ann.sendEvent(t, "sendThreadReply", replyBody(parent, "hello"))
		}, map[string]string{"cid": reply}},
		{"reply in a thread that a former member follows", func(t *testing.T, d *directConversations) string {
			parent := d.bob.say(t, d.group, "a question")
			d.cid.call(t, "POST", "/api/threads/"+parent+"/subscribe", nil, nil)
			d.cid.call(t, "DELETE", "/api/direct-messages/"+d.group+"/members/me", nil, nil)
			return d.ann.sendEvent(t, "sendThreadReply", replyBody(parent, "hello"))
		}, map[string]string{"bob": reply}},
	} {
		t.Run(c.name, func(t *testing.T) {
			d := newDirectConversations(t, stage)
			id := c.act(t, d)
			d.awaitNotificationJobs(t)
			users := map[string]directUser{"ann": d.ann, "bob": d.bob, "cid": d.cid, "dan": d.dan}
			listed, received := map[string]string{}, map[string]string{}
			for name, user := range users {
				var page struct {
					Notifications []struct{ Type, MessageID string }
				}
				user.call(t, "GET", "/api/notifications?limit=100", nil, &page)
				for _, n := range page.Notifications {
					if n.MessageID == id {
						listed[name] += n.Type
					}
				}
				if c.want[name] != "" {
					received[name] = user.awaitNotification("hello").Type
				}
				user.mustNotHaveReceived("newNotification", "hello")
			}
			if !maps.Equal(listed, c.want) {
				t.Errorf("the lists of notifications have %v, want %v", listed, c.want)
			}
			if !maps.Equal(received, c.want) {
				t.Errorf("the clients received %v, want %v", received, c.want)
			}
		})
	}
}
