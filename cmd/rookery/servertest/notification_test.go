package servertest

import (
	"maps"
	"net/http"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// mentionBody is the request for a message that ends with a mention.
func mentionBody(channel, text string, mention map[string]any) map[string]any {
	return map[string]any{"channelId": channel, "attachments": []string{}, "spans": []map[string]any{{"type": "PLAINTEXT", "text": text}, mention}}
}

// userMention is the span that mentions a user.
func userMention(name, id string) map[string]any {
	return map[string]any{"type": "USER_MENTION", "text": "@" + name, "userId": id}
}

// specialMention is the span for @channel or @here.
func specialMention(kind string) map[string]any {
	return map[string]any{"type": "SPECIAL_MENTION", "text": "@" + kind, "specialKind": kind}
}

// notificationTest is a community of four users who are connected to two nodes.
type notificationTest struct {
	t                        *testing.T
	nodes                    []*node
	db                       *pgxpool.Pool
	community, general       string
	invite                   string
	owner, alice, bob, carol *socketClient
}

// TestNotifications checks who is notified of which messages, and when notifications and messages count as
// read. The steps build on each other.
func TestNotifications(t *testing.T) {
	t.Parallel()
	database := pgtest.URL(t)
	s := newNotificationTest(t, database)
	s.mentions()
	s.levels()
	s.privateChannel()
	group := s.directMessages()
	s.readAll()
	s.answering(group)
	s.deletedMessages(group)
	s.leaving()
	s.presence()
	s.unfinishedNotice()
	expectCleanLogs(t, s.nodes...)
}

func newNotificationTest(t *testing.T, database string, args ...string) *notificationTest {
	t.Helper()
	nodes := startCluster(t, database, 2, args...)
	setup, err := nodes[0].api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	s := &notificationTest{t: t, nodes: nodes, db: connectPool(t, database), community: setup.Community, general: setup.General}
	s.invite = setup.Invite
	s.owner = newSocketClient(t, "owner", setup.UserID, setup.Token, nodes[0])
	for i, user := range []struct {
		name   string
		client **socketClient
	}{{"alice", &s.alice}, {"bob", &s.bob}, {"carol", &s.carol}} {
		id, token, err := nodes[0].api().Register(within(t), user.name, setup.Invite)
		if err != nil {
			t.Fatal(err)
		}
		*user.client = newSocketClient(t, user.name, id, token, nodes[i%2])
	}
	return s
}

// mentions checks that a mentioned user gets a notification, which reading the message marks as read.
func (s *notificationTest) mentions() {
	t, alice, bob := s.t, s.alice, s.bob
	t.Helper()
	message := alice.send(mentionBody(s.general, "look here", bob.mention()))
	n := bob.awaitNotification("look here")
	if n.Type != "USER_MENTION" || n.MessageID != message || n.ChannelID != s.general || n.CommunityID != s.community || n.ChannelName != "general" ||
		n.AuthorID != alice.id || n.Author.Username != "alice" || n.Message.Text() != "look here" || n.Read == nil || *n.Read {
		t.Errorf("notification = %+v, want an unread USER_MENTION of alice's message %s", n, message)
	}
	if u := bob.unreadCounts()[s.general]; u.UnreadCount != 1 || u.MentionCount != 1 || u.LastReadMessageID != "" { // without the messages before bob joined
		t.Errorf("bob's counts are %+v, want 1 unread message with a mention", u)
	}
	if u := alice.unreadCounts()[s.general]; u.UnreadCount != 0 || u.LastReadMessageID != message {
		t.Errorf("the author's counts are %+v, want 0 unread messages", u)
	}
	if err := bob.socket.Emit("markAsRead", map[string]string{"lastReadMessageId": message, "channelId": s.general}); err != nil {
		t.Fatal(err)
	}
	bob.awaitEvent("notificationRead", n.NotificationID)
	if u := bob.unreadCounts()[s.general]; u.UnreadCount != 0 || u.MentionCount != 0 || u.LastReadMessageID != message {
		t.Errorf("after reading, bob's counts are %+v, want 0 unread messages", u)
	}
	var readers []struct{ Username string }
	alice.call("GET", "/api/read-receipts/message/"+message+"/readers?channelId="+s.general, nil, &readers)
	if len(readers) != 1 || readers[0].Username != "bob" {
		t.Errorf("the readers are %+v, want bob", readers)
	}
}

// levels checks the notification levels of a channel: carol has "all" and bob "none".
func (s *notificationTest) levels() {
	s.t.Helper()
	level := "/api/notifications/channels/" + s.general + "/override"
	s.carol.call("PUT", level, map[string]string{"level": "all"}, nil)
	s.bob.call("PUT", level, map[string]string{"level": "none"}, nil)
	s.owner.sendText(s.general, "for everybody")
	if n := s.carol.awaitNotification("for everybody"); n.Type != "CHANNEL_MESSAGE" {
		s.t.Errorf("carol's notification has type %s, want CHANNEL_MESSAGE", n.Type)
	}
	s.owner.send(mentionBody(s.general, "everybody again", specialMention("channel")))
	s.alice.awaitNotification("everybody again")
	s.bob.mustNotHaveReceived("newNotification", "everybody")
	s.bob.call("DELETE", level, nil, nil)
	s.alice.send(mentionBody(s.general, "who is there", specialMention("here")))
	s.bob.awaitNotification("who is there")
}

// privateChannel checks that users without access to a channel are not notified, even if a message there
// mentions them.
func (s *notificationTest) privateChannel() {
	s.t.Helper()
	var secret struct{ ID string }
	s.owner.call("POST", "/api/channels", map[string]any{"name": "secret", "communityId": s.community, "type": "TEXT", "isPrivate": true}, &secret)
	s.owner.call("POST", "/api/channel-membership", map[string]string{"channelId": secret.ID, "userId": s.alice.id}, nil)
	s.owner.send(mentionBody(secret.ID, "between us", s.bob.mention()))
	s.owner.send(mentionBody(secret.ID, "between us two", s.alice.mention()))
	s.alice.awaitNotification("between us two")
	s.bob.mustNotHaveReceived("newNotification", "between us")
	if _, listed := s.bob.unreadCounts()[secret.ID]; listed {
		s.t.Error("bob has unread counts for a channel that he can't read")
	}
}

// directMessages checks notifications and read receipts in a direct message group of alice and bob, and
// returns its id.
func (s *notificationTest) directMessages() (group string) {
	t, alice, bob := s.t, s.alice, s.bob
	t.Helper()
	group = newID().String()
	if _, err := s.db.Exec(within(t), `INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, group); err != nil {
		t.Fatal(err)
	}
	for _, client := range []*socketClient{alice, bob} {
		if _, err := s.db.Exec(within(t), `INSERT INTO direct_message_group_member (id, group_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, group, client.id); err != nil {
			t.Fatal(err)
		}
	}
	message := alice.send(directMessageBody(group, "psst"))
	n := bob.awaitNotification("psst")
	if n.Type != "DIRECT_MESSAGE" || n.DirectMessageGroupID != group || n.MessageID != message {
		t.Errorf("notification = %+v, want a DIRECT_MESSAGE in group %s", n, group)
	}
	if u := bob.unreadCounts()[group]; u.UnreadCount != 1 || u.MentionCount != 1 {
		t.Errorf("bob's counts in the group are %+v, want 1 unread message", u)
	}
	bob.call("POST", "/api/read-receipts/mark-read", map[string]string{"lastReadMessageId": message, "directMessageGroupId": group}, nil)
	bob.awaitEvent("notificationRead", n.NotificationID)
	var peers []struct{ UserID string }
	alice.call("GET", "/api/read-receipts/dm-peer-reads/"+group, nil, &peers)
	if len(peers) != 1 || peers[0].UserID != bob.id {
		t.Errorf("the other readers are %+v, want bob", peers)
	}
	if err := s.carol.api.Call(within(t), "GET", "/api/read-receipts/dm-peer-reads/"+group, nil, nil); status(err) != http.StatusForbidden {
		t.Errorf("carol, who is not in the group, asks who has read: %v, want 403", err)
	}
	return group
}

// readAll marks all notifications as read. Of bob's three, two are read already.
func (s *notificationTest) readAll() {
	s.t.Helper()
	var page struct {
		Notifications []struct{ ID string }
		UnreadCount   int
	}
	s.bob.call("GET", "/api/notifications?unreadOnly=false&limit=100", nil, &page)
	if page.UnreadCount != 1 || len(page.Notifications) != 3 {
		s.t.Errorf("notifications = %+v, want 3 with 1 unread", page)
	}
	var changed struct{ Count int }
	s.bob.call("POST", "/api/notifications/read-all", nil, &changed)
	s.bob.call("GET", "/api/notifications?unreadOnly=true", nil, &page)
	if changed.Count != 1 || page.UnreadCount != 0 {
		s.t.Errorf("read-all changed %d notifications, %d are unread, want 1 and 0", changed.Count, page.UnreadCount)
	}
}

// answering checks that a user who sends a message has read the messages before it.
func (s *notificationTest) answering(group string) {
	s.t.Helper()
	s.alice.send(directMessageBody(group, "still there"))
	n := s.bob.awaitNotification("still there")
	s.bob.send(directMessageBody(group, "yes"))
	s.bob.awaitEvent("notificationRead", n.NotificationID)
	if u := s.bob.unreadCounts()[group]; u.UnreadCount != 0 || u.MentionCount != 0 {
		s.t.Errorf("after an answer, bob's counts in the group are %+v, want 0 unread messages", u)
	}
}

// deletedMessages checks that the notifications of a deleted message don't count any more.
func (s *notificationTest) deletedMessages(group string) {
	s.t.Helper()
	for _, body := range []map[string]any{directMessageBody(group, "never mind"), mentionBody(s.general, "never mind", s.bob.mention())} {
		id := s.alice.send(body)
		n := s.bob.awaitNotification("never mind")
		s.alice.call("DELETE", "/api/messages/"+id, nil, nil)
		s.bob.awaitEvent("notificationRead", n.NotificationID)
	}
	var unread struct{ Count int }
	if s.bob.call("GET", "/api/notifications/unread-count", nil, &unread); unread.Count != 0 {
		s.t.Errorf("%d unread notifications of deleted messages, want 0", unread.Count)
	}
}

// leaving checks that carol is not notified after she left the community.
func (s *notificationTest) leaving() {
	s.t.Helper()
	s.carol.call("DELETE", "/api/membership/leave/"+s.community, nil, nil)
	s.alice.send(mentionBody(s.general, "are you gone", s.carol.mention()))
	s.alice.send(mentionBody(s.general, "are you here", s.bob.mention()))
	s.bob.awaitNotification("are you here")
	s.carol.mustNotHaveReceived("newNotification", "are you gone")
	if _, listed := s.carol.unreadCounts()[s.general]; listed {
		s.t.Error("carol left the community, but still has unread counts for its channel")
	}
}

// presence checks that alice sees who is online in her community and groups. Carol has left.
func (s *notificationTest) presence() {
	t, alice, bob, carol := s.t, s.alice, s.bob, s.carol
	t.Helper()
	var online struct{ Presence map[string]bool }
	alice.call("GET", "/api/presence/users/"+bob.id+","+carol.id+",nobody", nil, &online)
	if want := map[string]bool{bob.id: true, carol.id: false, "nobody": false}; !maps.Equal(online.Presence, want) {
		t.Errorf("presence = %v, want %v", online.Presence, want)
	}
	online.Presence = nil
	alice.call("GET", "/api/presence/users/bulk", nil, &online)
	if !online.Presence[bob.id] || !online.Presence[s.owner.id] || len(online.Presence) != 3 {
		t.Errorf("presence of all = %v, want alice, bob and the owner", online.Presence)
	}
}

// unfinishedNotice adds a notice without a notification, as a node leaves it that crashes. The other nodes
// must create the notification. The last message in the channel mentions bob.
func (s *notificationTest) unfinishedNotice() {
	s.t.Helper()
	var message string
	if err := s.db.QueryRow(within(s.t), `WITH m AS (SELECT * FROM message WHERE channel_id = $1 ORDER BY seq DESC LIMIT 1),
		deleted AS (DELETE FROM notification WHERE message_id IN (SELECT id FROM m))
		INSERT INTO notice (message_id) SELECT id FROM m RETURNING message_id::text`, s.general).Scan(&message); err != nil {
		s.t.Fatal(err)
	}
	s.bob.awaitNotification("are you here")
}
