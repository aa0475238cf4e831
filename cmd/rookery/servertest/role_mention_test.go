package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestRoleMentions checks on two nodes who may mention a role, and whom that notifies.
func TestRoleMentions(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	type object = map[string]any
	s := newNotificationTest(t, pgtest.URL(t))
	roles := "/api/roles/community/" + s.community
	var summaries []struct{ ID string }
	s.alice.call("GET", roles+"/summaries", nil, &summaries)
	s.owner.call("PUT", roles+"/"+summaries[2].ID, object{
		"exactActions": true, "actions": []string{"READ_COMMUNITY", "READ_CHANNEL", "READ_MESSAGE", "CREATE_MESSAGE"},
	}, nil)
	var crew, secret struct{ ID string }
	s.owner.call("POST", roles, object{"name": "Crew", "actions": []string{}, "selfAssignable": true}, &crew)
	s.bob.call("PUT", "/api/roles/my/community/"+s.community+"/"+crew.ID, nil, nil)
	s.owner.call("POST", "/api/channels", object{"name": "secret", "communityId": s.community, "type": "TEXT", "isPrivate": true}, &secret)
	mention := object{"type": "ROLE_MENTION", "text": "@Crew", "roleId": crew.ID}

	s.alice.send(mentionBody(s.general, "silent role", mention))
	s.alice.send(mentionBody(s.general, "silent channel", specialMention("channel")))
	s.owner.send(mentionBody(secret.ID, "silent secret", mention))
	s.owner.send(mentionBody(s.general, "with the permission", mention))
	s.bob.awaitNotification("with the permission")
	s.owner.call("PUT", roles+"/"+crew.ID, object{"mentionable": true}, nil)
	s.alice.send(mentionBody(s.general, "mentionable", mention))
	s.bob.awaitNotification("mentionable")

	await(t, "all notifications are made", func() bool {
		var isDone bool
		return s.db.QueryRow(within(t), `SELECT NOT EXISTS (SELECT FROM notice)`).Scan(&isDone) == nil && isDone
	})
	var notifications int
	if err := s.db.QueryRow(within(t), `SELECT count(*) FROM notification`).Scan(&notifications); err != nil || notifications != 2 {
		t.Errorf("%d notifications, want only the two for bob: %v", notifications, err)
	}
	expectCleanLogs(t, s.nodes...)
}
