package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestReadingNotifications checks what reads a notification of alice, and what brings it back. Each step leaves none unread.
func TestReadingNotifications(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newNotificationTest(t, pgtest.URL(t))
	s.mentionInThread()
	s.communityWithThreads()
	s.markUnread("channelId", s.general)
	var dm struct{ ID string }
	s.bob.call("POST", "/api/direct-messages", fields{"userIds": []string{s.alice.id}}, &dm)
	s.markUnread("directMessageGroupId", dm.ID)
	s.inlineReply()
	expectCleanLogs(t, s.nodes...)
}

func (s *notificationTest) expectUnread(when string, want int) {
	s.t.Helper()
	if got := s.alice.unreadNotifications(); got != want {
		s.t.Errorf("%s: %d unread notifications, want %d", when, got, want)
	}
}

// replyInThread has bob write in a thread, and waits until that has notified alice.
func (s *notificationTest) replyInThread(parent string, span fields) (id string) {
	s.t.Helper()
	var reply struct{ ID string }
	s.bob.call("POST", "/api/threads/"+parent+"/replies", fields{"spans": []any{span}}, &reply)
	s.alice.awaitEvent("newNotification", reply.ID)
	return reply.ID
}

func (s *notificationTest) mentionInThread() {
	parent := s.bob.send(load.MessageBody(s.general, "topic"))
	reply := s.replyInThread(parent, s.alice.mention())
	s.alice.markRead("channelId", s.general, s.bob.send(load.MessageBody(s.general, "later")))
	s.expectUnread("after reading the channel", 1)
	s.alice.call("POST", "/api/notifications/threads/"+parent+"/read", nil, nil)
	s.expectUnread("after reading the thread", 0)

	s.alice.call("POST", "/api/read-receipts/mark-unread", fields{"channelId": s.general, "messageId": parent}, nil)
	s.expectUnread("after marking the channel as unread", 0)
	s.alice.call("POST", "/api/read-receipts/mark-unread", fields{"channelId": s.general, "messageId": reply}, nil)
	s.expectUnread("after marking the mention as unread", 1)

	app := &semaphore09{notificationTest: s}
	app.token = app.logIn("X-Device-Id: " + newID().String()).AccessToken
	app.request(200, "GET /threads/"+parent+"/replies", "", nil)
	s.expectUnread("after opening the thread in an app of Semaphore Chat", 0)
}

func (s *notificationTest) communityWithThreads() {
	s.replyInThread(s.bob.send(load.MessageBody(s.general, "not followed")), s.alice.mention())
	s.replyInThread(s.alice.send(load.MessageBody(s.general, "followed")), fields{"type": "PLAINTEXT", "text": "yes"})
	s.expectUnread("with two threads", 2)
	s.alice.call("POST", "/api/read-receipts/community/"+s.community+"/mark-read", nil, nil)
	s.expectUnread("after marking the community as read", 0)
}

func (s *notificationTest) markUnread(field, place string) {
	mention := func() (message string) {
		message = s.bob.send(fields{field: place, "spans": []any{s.alice.mention()}, "attachments": []any{}})
		s.alice.awaitEvent("newNotification", message)
		return message
	}
	mark := func(message string, want int) {
		s.t.Helper()
		var count unreadCount
		s.alice.call("POST", "/api/read-receipts/mark-unread", fields{field: place, "messageId": message}, &count)
		if count.MentionCount != want {
			s.t.Errorf("%s: %+v, want %d mentions", field, count, want)
		}
	}
	first, second := mention(), mention()
	s.alice.markRead(field, place, second)
	mark(first, 2)
	mark(second, 1)
	revived := s.newestNotification().ID.String()
	s.alice.markRead(field, place, second)
	s.alice.awaitEvent("notificationRead", revived)
	s.alice.mustNotHaveReceived("newNotification", revived)

	mark(second, 1)
	revived = s.newestNotification().ID.String()
	s.alice.send(fields{field: place, "spans": []any{fields{"type": "PLAINTEXT", "text": "writing reads"}}, "attachments": []any{}})
	s.alice.awaitEvent("notificationRead", revived)
	s.expectUnread("after writing", 0)
}

func (s *notificationTest) newestNotification() protocol.ShownNotification {
	var page protocol.NotificationPage
	s.alice.call("GET", "/api/notifications", nil, &page)
	return page.Notifications[0]
}

func (s *notificationTest) inlineReply() {
	body := mentionBody(s.general, "ask ", s.carol.mention())
	body["replyToId"] = s.alice.send(load.MessageBody(s.general, "who knows?"))
	reply := s.bob.send(body)
	s.alice.awaitEvent("newNotification", "isReply")
	if n := s.newestNotification(); !n.IsReply || n.Type != protocol.NoticeUserMention {
		s.t.Errorf("alice has %+v, want a reply", n)
	}
	await(s.t, "carol is notified", func() bool { return s.carol.hasReceived("newNotification", reply) })
	s.carol.mustNotHaveReceived("newNotification", "isReply")
}
