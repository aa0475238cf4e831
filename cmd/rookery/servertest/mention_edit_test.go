package servertest

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func (c *socketClient) editToMention(message, text string, mentions ...map[string]any) error {
	spans := append([]map[string]any{{"type": "PLAINTEXT", "text": text}}, mentions...)
	return c.api.Call(within(c.t), "PATCH", "/api/messages/"+message, map[string]any{"spans": spans}, nil)
}

func TestMentionAddedByEdit(t *testing.T) {
	t.Parallel()
	s := newNotificationTest(t, pgtest.URL(t))
	message := s.owner.send(load.MessageBody(s.general, "who has the key?"))
	edit := func(text string, mentions ...map[string]any) {
		t.Helper()
		if err := s.owner.editToMention(message, text, mentions...); err != nil {
			t.Fatal(err)
		}
	}
	s.bob.markRead("channelId", s.general, message)

	edit("you have the key", s.bob.mention(), specialMention("channel"))
	n := s.bob.awaitNotification("you have the key")
	if n.Type != "USER_MENTION" || s.bob.unreadCounts()[s.general].MentionCount != 1 || s.carol.unreadNotifications() != 0 {
		t.Errorf("bob has got %+v and the counts %+v; carol must get nothing", n, s.bob.unreadCounts())
	}
	s.bob.markRead("channelId", s.general, message)
	s.bob.awaitEvent("notificationRead", n.NotificationID)

	edit("never mind")
	edit("you do have it", s.bob.mention(), s.carol.mention())
	s.carol.awaitNotification("you do have it")
	s.owner.send(mentionBody(s.general, "marker", s.bob.mention()))
	s.bob.awaitNotification("marker")
	if got := s.bob.notificationsAbout(message); len(got) > 0 {
		t.Errorf("the edits have notified bob again, as %v", got)
	}

	s.alice.call("PUT", "/api/notifications/channels/"+s.general+"/override", map[string]string{"level": "all"}, nil)
	message = s.owner.send(load.MessageBody(s.general, "small talk"))
	replaced := s.alice.awaitNotification("small talk")
	edit("for you", s.alice.mention())
	s.alice.awaitNotification("for you")
	s.alice.awaitEvent("notificationRead", replaced.NotificationID)
	expectCleanLogs(t, s.nodes...)
}

func TestAutoModCountsMentionsAddedByEdits(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newNotificationTest(t, pgtest.URL(t))
	addRule := func(kind string, limit int) {
		rule := map[string]any{"name": kind, "kind": kind, "enabled": true, "limit": limit, "block": true}
		s.owner.call("POST", "/api/automod/community/"+s.community+"/rules", map[string]any{"rule": rule}, nil)
	}
	addRule("MENTIONS", 2)
	message := s.alice.send(load.MessageBody(s.general, "hello"))
	for i, c := range []*socketClient{s.bob, s.carol, s.owner} {
		if err := s.alice.editToMention(message, "hello", c.mention()); (status(err) == http.StatusForbidden) != (i == 2) {
			t.Errorf("the edit that mentions user %d: %v", i+1, err)
		}
	}

	addRule("ALLOWANCE", 0)
	for i := range 7 {
		text := fmt.Sprintf("%c is a letter", 'a'+i)
		if s.carol.editToMention(s.carol.send(load.MessageBody(s.general, text)), text, s.bob.mention()) != nil {
			return
		}
	}
	t.Error("edits have mentioned one user seven times")
}
