package persistence_test

import (
	"context"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// addMembers adds members who can read, named by the numbers from first to last.
func (r *reader) addMembers(first, last int) {
	r.t.Helper()
	r.exec(`WITH u AS (
			INSERT INTO app_user (id, username, password_hash)
			SELECT gen_random_uuid(), i, 'x' FROM generate_series($3::int, $4::int) AS i RETURNING id
		), m AS (INSERT INTO membership (id, user_id, community_id) SELECT id, id, $1 FROM u)
		INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT id, id, $1, $2 FROM u`,
		protocol.CommunityID{1}, protocol.RoleID{1}, first, last)
}

// "All messages" reads rows for one batch of members, and for those who chose it: for the channel, the community or by default.
func TestLevelAllGrowth(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	forEachStatistics(t, testLevelAllGrowth)
}

func testLevelAllGrowth(t *testing.T, s statistics) {
	r, members := newReader(t), 0
	r.exec(`UPDATE community SET default_notification_level = 'all'`) // it has no effect at this size
	r.exec(s.whileSmall)
	for i, c := range []struct{ members, chosen int }{{2000, 30}, {10000, 30}, {10000, 300}} {
		r.addMembers(members+1, c.members)
		members = c.members
		r.exec(`WITH u AS (SELECT id, i % 3 AS way FROM generate_series(1, $1::int) AS i JOIN app_user ON username = i::text),
			c AS (INSERT INTO channel_notification_override (id, user_id, channel_id, level)
				SELECT id, id, $2, 'all' FROM u WHERE way = 0 ON CONFLICT DO NOTHING),
			m AS (UPDATE membership SET notification_level = 'all' WHERE user_id IN (SELECT id FROM u WHERE way = 1)),
			r AS (INSERT INTO read_receipt (id, user_id, channel_id, last_read_seq, last_read_sent_at)
				SELECT id, id, $2, 0, now() FROM u ON CONFLICT DO NOTHING),
			s AS (INSERT INTO user_notification_settings (id, user_id, default_channel_level)
				SELECT id, id, 'all' FROM u WHERE way = 2 ON CONFLICT DO NOTHING)
			INSERT INTO push_subscription (id, user_id, endpoint, keys) SELECT id, id, id::text, '{}' FROM u ON CONFLICT DO NOTHING`,
			c.chosen, r.channel)
		r.exec(s.afterGrowth)
		step, read := r.measureNotice(int64(i + 1))
		t.Logf("%+v: read %v", c, read)
		maxRows := persistence.NoticeBatch + 3*protocol.MaxNotifiedByDefault + 30*c.chosen
		if step.More || len(step.Items) != c.chosen || read.rows > maxRows {
			t.Errorf("%+v: %d notifications, more %v, read %v", c, len(step.Items), step.More, read)
		}
	}
}

// measureNotice sends a message, and makes its first batch of notifications.
func (r *reader) measureNotice(seq int64) (persistence.NotifyStepResult, reads) {
	r.t.Helper()
	m := r.message(seq, "news")
	r.mustStore(&persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID})
	return r.measureNotifyStep()
}

func (r *reader) measureNotifyStep() (step persistence.NotifyStepResult, read reads) {
	r.addJobQueue()
	noOne := persistence.Attendance{Connected: func(context.Context, *persistence.Notice) ([]protocol.UserID, error) { return nil, nil }}
	r.t.Helper()
	read = countReads(r.t, r.db, func(ctx context.Context, tx pgx.Tx) (err error) {
		step, err = persistence.NotifyIn(ctx, tx, farFuture, noOne)
		return err
	})
	return step, read
}

func TestLevelAllAmongOutsiders(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	forEachStatistics(t, testLevelAllAmongOutsiders)
}

func testLevelAllAmongOutsiders(t *testing.T, s statistics) {
	r := newReader(t)
	r.exec(s.whileSmall)
	r.exec(`INSERT INTO app_user (id, username, password_hash) SELECT gen_random_uuid(), i, 'x' FROM generate_series(1, 5000) AS i`)
	r.exec(`INSERT INTO user_notification_settings (id, user_id, default_channel_level) SELECT id, id, 'all' FROM app_user`)
	r.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys) VALUES ($1, $1, 'x', '{}')`, r.me)
	r.exec(s.afterGrowth)
	if step, read := r.measureNotice(1); len(step.Items) != 1 || read.rows > 1000 {
		t.Errorf("%d notifications, read %v", len(step.Items), read)
	}
}

func TestLevelAllKeepsMentions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	r.exec(`INSERT INTO notification (id, user_id, type, author_id, created_at)
		SELECT gen_random_uuid(), $1, CASE i WHEN 0 THEN 'USER_MENTION' ELSE 'CHANNEL_MESSAGE' END, $2, now() + i * interval '1 second'
		FROM generate_series(0, $3::int) AS i`, r.me, r.user, protocol.MaxNotifications)
	own, err := r.db.OwnRows(t.Context(), persistence.OwnRowsQuery{User: r.me, MaxUnread: 100, Now: 1})
	if err != nil || own.Start.Notifications.UnreadItems[protocol.MaxNotifications-1].Type != protocol.NoticeUserMention {
		t.Errorf("the first screen lacks the mention: %v", err)
	}
	_, err = r.db.SweepExcessNotifications(t.Context(), 0, protocol.UserID{})
	if err != nil || r.count(`SELECT count(*) FROM notification WHERE type = 'USER_MENTION'`) != 1 {
		t.Errorf("the sweep has deleted the mention: %v", err)
	}
}

func TestLevelAllInCrowd(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReaderInCrowd(t)
	r.exec(`UPDATE membership SET notification_level = 'all', suppress_everyone = true WHERE user_id = $1`, r.me)
	if events, _ := r.broadcast("channel"); events != 1 || r.inbox().Notifications[0].Type != protocol.NoticeChannelMessage {
		t.Errorf("a broadcast has notified %d absent members, want the one who chose all messages", events)
	}
	for i, c := range []struct {
		name, change string
		want         int64
	}{
		{"more than a batch", `UPDATE membership SET notification_level = 'all'`, persistence.NoticeBatch + 1},
		{"owners outside of a private channel", `UPDATE channel SET is_private = true; UPDATE app_user SET role = 'OWNER'`, 0},
	} {
		r.exec(c.change)
		m := r.message(int64(i+2), "news")
		r.mustStore(&persistence.MessageRow{Message: m}, &persistence.NoticeRow{Message: m.ID})
		r.notifyAll()
		if got := r.count(`SELECT count(*) FROM notification WHERE message_id = $1`, m.ID); got != c.want {
			t.Errorf("%s: %d notifications, want %d", c.name, got, c.want)
		}
	}
}

// Each step follows the one before it.
func TestDefaultLevelOfCommunity(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	forEachStatistics(t, testDefaultLevelOfCommunity)
}

func testDefaultLevelOfCommunity(t *testing.T, s statistics) {
	r := newReader(t)
	r.exec(s.whileSmall)
	r.addMembers(1, protocol.MaxNotifiedByDefault-int(r.count(`SELECT count(*) FROM membership`)))
	r.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys) VALUES ($1, $1, 'x', '{}')`, r.me)
	change := func(sql string) func() { return func() { r.exec(sql) } }
	choose := func(settings protocol.UpdateNotificationSettings) func() {
		return func() {
			if _, err := r.db.ChangeNotificationSettings(t.Context(), r.me, settings, protocol.Instant(1)); err != nil {
				t.Fatal(err)
			}
		}
	}
	for i, step := range []struct {
		name   string
		before func()
		want   bool
	}{
		{"only mentions", func() {}, false},
		{"all messages", change(`UPDATE community SET default_notification_level = 'all'`), true},
		{"untouched settings", change(`INSERT INTO user_notification_settings (id, user_id) SELECT id, id FROM app_user`), true},
		{"nothing in the settings", change(`UPDATE user_notification_settings SET default_channel_level = 'none'`), false},
		{"only mentions in the settings", choose(protocol.UpdateNotificationSettings{DefaultChannelLevel: new("mentions")}), false},
		{"another setting", choose(protocol.UpdateNotificationSettings{PlaySound: new(false)}), false},
		{"following again", choose(protocol.UpdateNotificationSettings{OverridesCommunities: new(false)}), true},
		{"same level again", choose(protocol.UpdateNotificationSettings{DefaultChannelLevel: new("mentions")}), true},
		{"settings reset", change(`DELETE FROM user_notification_settings`), true},
		{"own level in the community", change(`UPDATE membership SET notification_level = 'mentions'`), false},
		{"own level removed", change(`UPDATE membership SET notification_level = NULL`), true},
		{"own level in the channel", change(`INSERT INTO channel_notification_override (id, user_id, channel_id, level)
			SELECT gen_random_uuid(), u.id, c.id, 'mentions' FROM app_user u, channel c`), false},
		{"level of the channel removed", change(`DELETE FROM channel_notification_override`), true},
		{"one member too many", func() { r.addMembers(1000, 1000) }, false},
	} {
		step.before()
		r.exec(s.afterGrowth)
		result, read := r.measureNotice(int64(i + 1))
		isNotified := slices.ContainsFunc(result.Items, func(n protocol.AddedNotification) bool { return n.User == r.me })
		if isNotified != step.want || !step.want && len(result.Items) > 0 || read.rows > 50*protocol.MaxNotifiedByDefault {
			t.Errorf("%s: notified %v of %d, read %v", step.name, isNotified, len(result.Items), read)
		}
		listeners := &persistence.ChannelListeners{Channel: r.channel}
		r.mustStore(&persistence.NotifyRow{Notice: result.Notice, Purpose: persistence.ForRepeat, Listeners: listeners})
		isListener := slices.ContainsFunc(listeners.Result().Alerted, func(l rules.Recipient) bool { return l.ID == r.me })
		if rows := r.count(`SELECT count(*) FROM notification`); isListener != step.want || listeners.Result().MayPush != step.want ||
			rows > 0 {
			t.Errorf("%s: %d rows, and the listeners %+v", step.name, rows, listeners.Result())
		}
	}
}

func TestDefaultLevelSkipsPlaceholders(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	r.addMembers(1, 3)
	r.exec(`UPDATE community SET default_notification_level = 'all'`)
	r.exec(`UPDATE app_user SET placeholder = true, password_hash = '' WHERE username IN ('1', '2', '3')`)
	if result, _ := r.measureNotice(1); len(result.Items) != 1 || result.Items[0].User != r.me {
		t.Errorf("notified %v", result.Items)
	}
}
