package persistence_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// Each user has written one message, in the year after their name. The channel was published in 2010, private in 2011, and
// later unpublished. It was published again in 2013, private in 2014, and has been hidden from one member since 2020.
const publishedWithSchema136 = `
	INSERT INTO instance_settings (id, allows_publishing) VALUES (@id, true);
	INSERT INTO community (id, name) VALUES (@id, 'c');
	INSERT INTO role (id, name, community_id, actions, kind, is_default)
	VALUES (@id, 'Member', @id, '{READ_CHANNEL,READ_MESSAGE}', 'MEMBER', true);
	INSERT INTO channel (id, name, community_id, is_private, private_by_override, publication, public_periods)
	VALUES (@id, 'c', @id, true, true, '{"includesEarlier":true}', '{[2013-01-01,2014-01-01),[2015-01-01,2020-01-01)}');
	INSERT INTO app_user (id, username, password_hash) SELECT md5(name)::uuid, name, 'x' FROM unnest(
		'{early2010,private2011,open2013,private2014,left2015,rejoined2016,cleared2017,hidden2020}'::text[]) AS name;
	INSERT INTO permission_override (id, channel_id, target_id, user_id, allow, deny)
	VALUES (@id, @id, md5('open2013')::uuid, md5('open2013')::uuid, '{}', '{READ_CHANNEL}');
	INSERT INTO membership (id, user_id, community_id, joined_at) SELECT id, id, @id, '2000-01-01' FROM app_user;
	INSERT INTO message (id, channel_id, seq, author_id, sent_at)
	SELECT id, @id, right(username, 4)::int, id, make_date(right(username, 4)::int, 6, 1) FROM app_user;
	DELETE FROM membership WHERE id = md5('left2015')::uuid;
	UPDATE membership SET joined_at = now() WHERE id = md5('rejoined2016')::uuid;
	INSERT INTO audit_entry (id, community_id, source, kind, created_at, channel_id, was_private, user_id) VALUES
		(gen_random_uuid(), @id, 'USER', 'publication.set', '2010-01-01', @id, false, NULL),
		(gen_random_uuid(), @id, 'USER', 'channel.update', '2011-01-01', @id, true, NULL),
		(gen_random_uuid(), @id, 'USER', 'channel.update', '2012-01-01', @id, false, NULL),
		(gen_random_uuid(), @id, 'USER', 'nickname.set', '2018-01-01', NULL, false, md5('cleared2017')::uuid)`

func TestMigrationRecoversPublicHistory(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db, channel := pgtest.Empty(t), protocol.ChannelID{1}
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(db.MigrateTo(t.Context(), 136))
	run(t, db, strings.ReplaceAll(publishedWithSchema136, "@id", "'"+channel.String()+"'"))
	check(db.Migrate(t.Context()))
	for _, when := range []string{"after the migration", "after including earlier messages again"} {
		ids, _, err := db.PublicPosts(t.Context(), &persistence.PublicChannel{ID: channel}, protocol.AnyID{}, persistence.PublicCursor{}, 25)
		check(err)
		messages, err := db.PublicMessages(t.Context(), []protocol.ChannelID{channel}, ids)
		check(err)
		var got []string
		for _, m := range messages {
			got = append(got, fmt.Sprint(m.SentAt.Time().Year(), ":", m.Author))
		}
		if want := "2017: 2016: 2015: 2013:open2013 2010:early2010"; strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %q", when, got, want)
		}
		run(t, db, `UPDATE channel SET earlier_until = now()`)
	}
}

// The channel was published in 2010, and has a message in June of each year. Publishing was turned off in 2012.
const pausedWithSchema203 = `
	INSERT INTO instance_settings (id) VALUES (@id);
	INSERT INTO community (id, name) VALUES (@id, 'c');
	INSERT INTO role (id, name, community_id, actions, kind, is_default)
	VALUES (@id, 'Member', @id, '{READ_CHANNEL,READ_MESSAGE}', 'MEMBER', true);
	INSERT INTO channel (id, name, community_id, publication, public_periods)
	VALUES (@id, 'c', @id, '{"includesEarlier":true}', '{[2010-01-01,)}');
	INSERT INTO app_user (id, username, password_hash) VALUES (@id, 'u', 'x');
	INSERT INTO message (id, channel_id, seq, author_id, sent_at)
	SELECT gen_random_uuid(), @id, y, @id, make_date(y, 6, 1) FROM generate_series(2009, 2013) AS y;
	INSERT INTO audit_entry (id, source, kind, created_at, changes) VALUES
		(gen_random_uuid(), 'USER', 'instance.update', '2012-01-01', '[{"field":"allowsPublishing","before":true,"after":false}]'),
		(gen_random_uuid(), 'USER', 'instance.update', '2014-01-01', '[{"field":"name","before":"a","after":"b"}]');`

func TestMigrationFindsPublishingPause(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, c := range map[string]struct {
		before     string
		wantPublic int
	}{
		"off since 2012":            {"", 3},
		"the audit log has expired": {`DELETE FROM audit_entry`, 1},
		"on again":                  {`UPDATE instance_settings SET allows_publishing = true`, 5},
	} {
		t.Run(name, func(t *testing.T) {
			db, channel := pgtest.Empty(t), protocol.ChannelID{1}
			if err := db.MigrateTo(t.Context(), 203); err != nil {
				t.Fatal(err)
			}
			run(t, db, strings.ReplaceAll(pausedWithSchema203, "@id", "'"+channel.String()+"'")+c.before)
			if err := db.Migrate(t.Context()); err != nil {
				t.Fatal(err)
			}
			run(t, db, `UPDATE instance_settings SET allows_publishing = true`)
			published := &persistence.PublicChannel{ID: channel}
			ids, _, err := db.PublicPosts(t.Context(), published, protocol.AnyID{}, persistence.PublicCursor{}, 25)
			if err != nil || len(ids) != c.wantPublic {
				t.Errorf("got %d public posts, %v, want %d", len(ids), err, c.wantPublic)
			}
		})
	}
}
