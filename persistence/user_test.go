package persistence_test

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Topics includes a channel only while the user may read it.
func TestTopicsFollowTheRightToRead(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	community := protocol.CommunityTopic(protocol.CommunityID{1})
	for _, step := range []struct {
		name, sql string
		mayRead   bool
	}{
		{"the role allows reading", `SELECT 1`, true},
		{"the role does not allow it any more", `UPDATE role SET actions = '{READ_CHANNEL}'`, false},
		{"the user becomes an owner of the instance", `UPDATE app_user SET role = 'OWNER' WHERE username = 'me'`, true},
		{"the user is no owner any more", `UPDATE app_user SET role = 'USER'`, false},
		{"the role allows reading again", `UPDATE role SET actions = '{READ_MESSAGE}'`, true},
		{"the user loses the role", `DELETE FROM role_assignment`, false},
	} {
		r.exec(step.sql)
		topics, err := r.db.Topics(t.Context(), r.me)
		if err != nil {
			t.Fatal(err)
		}
		if slices.Contains(topics, protocol.ChannelTopic(r.channel)) != step.mayRead || !slices.Contains(topics, community) {
			t.Errorf("%s: topics are %v", step.name, topics)
		}
	}
}

// Users whose topics are read with one statement get neither the public nor the private channels of each other.
func TestTopicsOfSeveralUsers(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	community, private := protocol.CommunityID{1}, protocol.ChannelID{7}
	insider, muted, stranger := protocol.UserID{2, 1}, protocol.UserID{2, 2}, protocol.UserID{2, 3}
	r.exec(`INSERT INTO channel (id, name, community_id, is_private) VALUES ($1, 'private', $2, true)`, private, community)
	for _, u := range []protocol.UserID{insider, muted, stranger} {
		r.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, $2, 'x')`, u, u.String())
		r.exec(`INSERT INTO channel_membership (id, user_id, channel_id) VALUES (gen_random_uuid(), $1, $2)`, u, private)
		if u != stranger {
			r.exec(`INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, u, community)
		}
	}
	r.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id) VALUES (gen_random_uuid(), $1, $2, $3)`, insider, community, protocol.RoleID{1})
	topics, err := persistence.ReadTopics(r.db, t.Context(), []protocol.UserID{r.me, insider, muted, stranger})
	if err != nil {
		t.Fatal(err)
	}
	for user, want := range map[protocol.UserID]struct{ community, public, private bool }{
		r.me: {true, true, false}, insider: {true, true, true}, muted: {true, false, true}, stranger: {},
	} {
		has := func(topic protocol.Topic) bool { return slices.Contains(topics[user], topic) }
		if !has(protocol.UserTopic(user)) || has(protocol.CommunityTopic(community)) != want.community ||
			has(protocol.ChannelTopic(r.channel)) != want.public || has(protocol.ChannelTopic(private)) != want.private {
			t.Errorf("user %s has the topics %v, want %+v", user, topics[user], want)
		}
	}
}
