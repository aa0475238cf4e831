package servertest

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
)

// notifiedOf returns the messages about which a user has notifications, after all pending ones are created and reviewed.
func (s *stage) notifiedOf(t *testing.T, user *socketClient, channel string) (messages []string) {
	t.Helper()
	await(t, "all notifications are created and reviewed", func() bool {
		var pending bool
		err := s.db.QueryRow(within(t), `SELECT EXISTS (SELECT FROM message m WHERE m.channel_id = $1
			AND (m.id IN (SELECT message_id FROM notice) OR m.id IN (SELECT message_id FROM notification_review)))`, channel).Scan(&pending)
		return err == nil && !pending
	})
	var page struct {
		Notifications []struct{ MessageID string }
	}
	user.call("GET", "/api/notifications?limit=100", nil, &page)
	for _, n := range page.Notifications {
		messages = append(messages, n.MessageID)
	}
	return messages
}

// TestRepliesNotifyLikeMentions has bob reply to a message of alice in different circumstances.
func TestRepliesNotifyLikeMentions(t *testing.T) {
	t.Parallel()
	stage := sharedStage(t)
	s := newMembershipTest(t, stage)
	type object = map[string]any
	question := s.alice.send(load.MessageBody(s.general, "a question"))
	reply := func(from *socketClient, body object) string {
		body["replyToId"] = question
		return from.send(body)
	}
	answer := func() object { return load.MessageBody(s.general, "an answer") }
	expect := func(what, message string, want bool) {
		t.Helper()
		if got := slices.Contains(stage.notifiedOf(t, s.alice, s.general), message); got != want {
			t.Errorf("%s: alice is notified: %v, want %v", what, got, want)
		}
	}

	plain := reply(s.bob, answer())
	if n := s.alice.awaitNotification("an answer"); n.Type != "USER_MENTION" || n.MessageID != plain {
		t.Errorf("alice received %+v", n)
	}
	if count := s.alice.unreadCounts()[s.general]; count.MentionCount != 1 {
		t.Errorf("alice has the unread counts %+v, want one mention", count)
	}
	edited := reply(s.bob, mentionBody(s.general, "and you", s.owner.mention()))
	expect("with a mention of another user", edited, true)
	s.bob.call("PATCH", "/api/messages/"+edited, object{"spans": answer()["spans"]}, nil)
	expect("after an edit", edited, true)

	silent := answer()
	silent["silentReply"] = true
	expect("silent", reply(s.bob, silent), false)
	silent = mentionBody(s.general, "no hurry", s.alice.mention())
	silent["silent"] = true
	expect("a silent message that mentions her", reply(s.bob, silent), false)
	expect("her own", reply(s.alice, answer()), false)

	s.alice.call("POST", "/api/users/block/"+s.bob.id, nil, nil)
	expect("blocked", reply(s.bob, answer()), false)
	level := "/api/notifications/channels/" + s.general + "/override"
	s.alice.call("PUT", level, object{"level": "none"}, nil)
	expect("muted", reply(s.owner, answer()), false)
	s.alice.call("DELETE", level, nil, nil)
	expect("unmuted", reply(s.owner, answer()), true)
	s.owner.call("DELETE", "/api/membership/community/"+s.community+"/user/"+s.alice.id, nil, nil)
	expect("may not read", reply(s.owner, answer()), false)
}
