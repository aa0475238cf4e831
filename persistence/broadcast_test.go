package persistence_test

import (
	"context"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// newReaderInCrowd returns a reader whose community and role have enough members for a broadcast.
func newReaderInCrowd(t *testing.T) *reader {
	t.Helper()
	r := newReader(t)
	r.addMembers(1, persistence.NoticeBatch)
	return r
}

// broadcast sends a message that mentions kind. The user r.me is connected during the given passes.
func (r *reader) broadcast(kind string, isConnected ...bool) (events, pushes int) {
	r.t.Helper()
	r.addJobQueue()
	r.exec(`WITH m AS (
			INSERT INTO message (id, channel_id, seq, author_id, sent_at) SELECT gen_random_uuid(), $1, count(*) + 1, $2, now() - interval '1 day' FROM message RETURNING id
		), x AS (INSERT INTO message_mention (message_id, special_kind) SELECT id, $3 FROM m)
		INSERT INTO notice (message_id) SELECT id FROM m`, r.channel, r.user, kind)
	for pass := 0; ; pass++ {
		who := persistence.Attendance{Connected: func(context.Context, *persistence.Notice) (users []protocol.UserID, _ error) {
			if pass < len(isConnected) && isConnected[pass] {
				users = append(users, r.me)
			}
			return users, nil
		}}
		step, found, err := r.db.NotifyStep(r.t.Context(), farFuture, who)
		if err != nil {
			r.t.Fatal(err)
		}
		if !found {
			return events, int(r.count(`WITH taken AS (DELETE FROM river.river_job RETURNING 1) SELECT count(*) FROM taken`))
		}
		events += len(step.Items)
	}
}

func (r *reader) inbox() protocol.NotificationPage {
	r.t.Helper()
	page, err := r.db.Notifications(r.t.Context(), r.me, false, false, 50, 0)
	if err != nil {
		r.t.Fatal(err)
	}
	return page
}

func TestBroadcastWhileAbsent(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r, role := newReaderInCrowd(t), protocol.RoleID{1}.String()
	for _, c := range []struct {
		name, kind, meanwhile string
		listed, unread        int
	}{
		{"everyone", "channel", ``, 1, 1},
		{"a role", role, ``, 1, 1},
		{"overrides changed", "channel", `UPDATE channel SET view_changed_at = now()`, 1, 1},
		{"suppressed", "channel", `UPDATE membership SET suppress_everyone = true`, 0, 0},
		{"only everyone suppressed", role, `UPDATE membership SET suppress_everyone = true`, 1, 1},
		{"roles suppressed", role, `UPDATE membership SET suppress_roles = true`, 0, 0},
		{"muted then", "channel", `UPDATE membership SET mutes = (SELECT jsonb_object_agg(id, now() - interval '1 hour') FROM channel)`, 0, 0},
		{"muted before", "channel", `UPDATE membership SET muted_until = '2021-01-01'`, 1, 1},
		{"joined later", "channel", `UPDATE membership SET joined_at = now()`, 0, 0},
		{"got the role later", role, `UPDATE role_assignment SET assigned_at = now()`, 0, 0},
		{"lost the channel", "channel", `UPDATE channel SET is_private = true`, 0, 0},
		{"deleted", "channel", `DELETE FROM message`, 0, 0},
		{"removed", "channel", `UPDATE message SET deleted_at = now()`, 0, 0},
		{"author deleted", "channel", `UPDATE message SET author_id = NULL`, 0, 0},
		{"edited out", "channel", `DELETE FROM message_mention`, 0, 0},
		{"edited in", role, `UPDATE message_mention SET special_kind = 'channel'`, 0, 0},
		{"read", "channel", `INSERT INTO read_receipt (id, user_id, channel_id, last_read_seq, last_read_sent_at)
			SELECT m.id, u.id, channel_id, seq, sent_at FROM message m, app_user u WHERE username = 'me'`, 1, 0},
	} {
		r.exec(`DELETE FROM message; UPDATE channel SET is_private = false; UPDATE channel SET opened_at = NULL;
			UPDATE membership SET joined_at = '2020-01-01', suppress_everyone = false, suppress_roles = false, mutes = NULL;
			UPDATE role_assignment SET assigned_at = '2020-01-01'`)
		if r.broadcast(c.kind); r.count(`SELECT count(*) FROM notification`) != 0 {
			t.Errorf("%s: absent members have notifications", c.name)
		}
		r.exec(c.meanwhile)
		for range 2 {
			if page := r.inbox(); page.Total != c.listed || page.UnreadCount != c.unread {
				t.Errorf("%s: %d notifications, %d unread; want %d, %d", c.name, page.Total, page.UnreadCount, c.listed, c.unread)
			}
		}
	}
}

func TestBroadcastNotifiesOnce(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r, ctx := newReaderInCrowd(t), t.Context()
	check := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for i, passes := range [][]bool{{true, true}, {true, false}, {false, true}} {
		if events, _ := r.broadcast("channel", passes...); events != 1 || r.inbox().Total != i+1 {
			t.Errorf("connected in %v: %d events, %d notifications", passes, events, r.inbox().Total)
		}
	}
	r.exec(`DELETE FROM message`)
	r.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys) VALUES ($1, $1, 'e', '{}')`, r.me)
	if _, pushes := r.broadcast("channel"); pushes != 1 {
		t.Errorf("%d pushes, want 1", pushes)
	}
	r.exec(`UPDATE notification SET id = user_id`)
	if check(nil, r.db.DeleteNotification(ctx, r.me, protocol.AnyID(r.me))); r.inbox().Total != 0 {
		t.Error("a deleted notification is back")
	}
	check(r.db.SetChannelOverride(ctx, r.me, r.channel, "none", farFuture))
	r.broadcast("channel")
	if check(nil, r.db.DeleteChannelOverride(ctx, r.me, r.channel)); r.inbox().Total != 0 {
		t.Error("unmuting a channel brings its earlier mentions")
	}
	if check(r.db.SweepOldNotifications(ctx, farFuture)); r.count(`SELECT count(*) FROM broadcast`) != 0 {
		t.Error("old broadcasts stay")
	}
}

func TestBroadcastInHiddenChannel(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r, staff := newReaderInCrowd(t), protocol.RoleID{2}
	r.hideExceptFor(staff)
	r.broadcast("channel")
	if r.exec(`UPDATE channel SET is_private = false`); r.inbox().Total != 0 {
		t.Error("showing a channel brings its earlier mentions")
	}
	r.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id, assigned_at) VALUES ($1, $1, $2, $3, NULL)`, r.me, protocol.CommunityID{1}, staff)
	if r.exec(`UPDATE membership SET last_broadcast = 0`); r.inbox().Total != 1 {
		t.Error("a member who saw the channel lacks the mention")
	}
}

func TestMissedMentionInThreadStaysUnread(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReaderInCrowd(t)
	parent := r.message(1, "topic")
	r.mustStore(&persistence.MessageRow{Message: parent})
	mark := func() {
		progress := persistence.ReadProgress{User: r.me, In: protocol.InChannel(r.channel), Message: parent.ID, Seq: 1, SentAt: 1, At: 1, MarkNotifications: true}
		progress.At = protocol.InstantOf(time.Now().Add(time.Hour)) // after the mention
		if _, err := r.db.AdvanceReceipt(t.Context(), progress); err != nil {
			t.Fatal(err)
		}
	}
	mark()
	r.broadcast("channel")
	r.exec(`UPDATE message SET parent_message_id = $1 WHERE id <> $1`, parent.ID)
	mark()
	if page := r.inbox(); page.Total != 1 || page.UnreadCount != 1 {
		t.Errorf("%d notifications, %d unread; want one that is unread", page.Total, page.UnreadCount)
	}
}
