package persistence_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// review reviews all notifications that must be checked.
func (m *messages) review() {
	m.t.Helper()
	for more := true; more; {
		var err error
		if more, err = m.db.ReviewNotifications(m.t.Context()); err != nil {
			m.t.Fatal(err)
		}
	}
}

// Users who lose the right to read a conversation lose its notifications on all devices, and no others.
func TestNotificationsGoWithTheRightToRead(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, tt := range []struct {
		name, before, change string
		group                bool // the user loses the group instead of the channel
	}{
		{name: "leaves the community", change: `DELETE FROM membership WHERE user_id = $1`},
		{name: "loses the role", change: `DELETE FROM role_assignment WHERE user_id = $1`},
		{name: "the role is deleted", change: `DELETE FROM role WHERE $1::uuid IS NOT NULL`},
		{name: "the role does not allow reading any more", change: `UPDATE role SET actions = '{CREATE_MESSAGE}' WHERE $1::uuid IS NOT NULL`},
		{name: "the channel becomes private", change: `UPDATE channel SET is_private = true WHERE $1::uuid IS NOT NULL`},
		{
			name: "is removed from the private channel",
			before: `WITH private AS (UPDATE channel SET is_private = true RETURNING id)
				INSERT INTO channel_membership (id, user_id, channel_id) SELECT gen_random_uuid(), $1, id FROM private`,
			change: `DELETE FROM channel_membership WHERE user_id = $1`,
		},
		{name: "the channel is deleted", change: `UPDATE channel SET deleted_at = now() WHERE $1::uuid IS NOT NULL`},
		{name: "the community is deleted", change: `UPDATE community SET deleted_at = now() WHERE $1::uuid IS NOT NULL`},
		{
			name:   "is no owner of the instance any more",
			before: `WITH owner AS (UPDATE app_user SET role = 'OWNER' WHERE id = $1) DELETE FROM role_assignment`,
			change: `UPDATE app_user SET role = 'USER' WHERE id = $1`,
		},
		{name: "leaves the group", change: `DELETE FROM direct_message_group_member WHERE user_id = $1`, group: true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t)
			group := protocol.GroupID{7}
			r.exec(`INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, group)
			r.exec(`INSERT INTO direct_message_group_member (id, group_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, group, r.me)
			if tt.before != "" {
				r.exec(tt.before, r.me)
			}
			direct := r.message(1, "x")
			direct.ChannelID, direct.DirectMessageGroupID = nil, &group
			r.mustStore(&persistence.MessageRow{Message: direct}, &persistence.NoticeRow{Message: direct.ID})
			r.mention(1)
			r.mention(2)
			r.notifyAll()
			r.review()
			if n := r.count(`SELECT count(*) FROM notification`); n != 3 {
				t.Fatalf("%d notifications", n)
			}
			r.exec(`UPDATE notification SET read = true WHERE message_id = (SELECT id FROM message WHERE seq = 2)`)
			r.events()

			r.exec(tt.change, r.me)
			r.review()
			want, column := int64(1), "direct_message_group_id"
			if tt.group {
				want, column = 2, "channel_id"
			}
			if n := r.count(`SELECT count(*) FROM notification`); n != want || n != r.count(`SELECT count(*) FROM notification WHERE `+column+` IS NOT NULL`) {
				t.Errorf("%d notifications still exist, want %d", n, want)
			}
			if read := noLongerUnread(r.events()); len(read) != 1 || read[0].User != r.me { // one of the deleted ones was unread
				t.Errorf("events for deleted notifications = %+v", read)
			}
		})
	}
}

// A user loses the right to read while the notification is made, so the review does not see it yet. Sending the event
// deletes the notification.
func TestNotifiedOfWhatIsNotReadable(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	r.mention(1)
	r.notifyAll()
	r.exec(`ALTER TABLE membership DISABLE TRIGGER notification_review`)
	r.exec(`DELETE FROM membership WHERE user_id = $1`, r.me)
	if read := noLongerUnread(r.events()); len(read) != 1 {
		t.Errorf("events for deleted notifications = %+v", read)
	}
	if n := r.count(`SELECT count(*) FROM notification`); n != 0 {
		t.Errorf("%d notifications still exist", n)
	}
}

// If an edit removes a mention, its notification is deleted. A notification stays if the user is still mentioned, or if it
// has another reason, such as a reply in a thread.
func TestMentionEditedOut(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	m := r.mention(1)
	edit := func(user *protocol.UserID) {
		spans := newSpans(m.ID, "hello")
		if spans[0].UserID = user; user != nil {
			spans[0].Type = protocol.SpanUser
		}
		r.mustStore(&persistence.EditRow{ID: m.ID, EditedAt: 1, Spans: spans})
		r.review()
	}
	wantMentions := func(when string, want int64) {
		t.Helper()
		if n := r.count(`SELECT count(*) FROM notification WHERE type = 'USER_MENTION' AND NOT read`); n != want {
			t.Errorf("%s: %d mentions, want %d", when, n, want)
		}
	}
	edit(&r.me) // before the notification is made, so the review must wait
	r.notifyAll()
	r.review()
	wantMentions("still mentioned", 1)
	r.exec(`INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id)
		VALUES (gen_random_uuid(), $1, 'THREAD_REPLY', $2, $3, $4)`, r.me, m.ID, r.channel, r.user)
	r.events()
	edit(nil)
	wantMentions("not mentioned any more", 0)
	if read := noLongerUnread(r.events()); len(read) != 1 || r.count(`SELECT count(*) FROM notification`) != 1 {
		t.Errorf("events for deleted notifications = %+v", read)
	}
}

// replyToFollower notifies r.me of a reply in a thread that they follow. mentioned may be nil.
func (r *reader) replyToFollower(mentioned *protocol.UserID) *protocol.Message {
	r.t.Helper()
	first, reply := r.message(1, "question"), r.message(2, "answer")
	if reply.ParentMessageID = &first.ID; mentioned != nil {
		reply.Spans[0].Type, reply.Spans[0].UserID = protocol.SpanUser, mentioned
	}
	r.mustStore(&persistence.MessageRow{Message: first}, &persistence.MessageRow{Message: reply}, &persistence.NoticeRow{Message: reply.ID},
		&persistence.SubscribedRow{ID: protocol.AnyID{1}, User: r.me, Parent: first.ID, At: 1})
	r.notifyAll()
	return reply
}

func TestMentionOfFollower(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	reply := r.replyToFollower(&r.me)
	if got := r.unread(); len(got) != 1 || got[0].MentionCount != 1 {
		t.Errorf("unread = %+v, want a mention", got)
	}
	r.mustStore(&persistence.EditRow{ID: reply.ID, EditedAt: 1, Spans: newSpans(reply.ID, "hello")})
	r.review()
	if got := r.inbox(); got.UnreadCount != 0 {
		t.Errorf("after an edit has removed the mention: %+v, want nothing", got)
	}
	if ended := noLongerUnread(r.events()); len(ended) != 1 {
		t.Errorf("events for the removed mention = %+v", ended)
	}
}

func TestMentionOfFollowerAfterReadingChannel(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	r.replyToFollower(&r.me)
	if err := r.db.MarkNotificationsRead(t.Context(), protocol.Place{Channel: r.channel}, []protocol.UserID{r.me}); err != nil {
		t.Fatal(err)
	}
	if got := r.inbox(); got.UnreadCount != 1 || got.Notifications[0].Type != protocol.NoticeUserMention {
		t.Errorf("inbox = %+v, want an unread mention", got)
	}
}

// Messages count as unread only if they were sent after the user could read them.
func TestUnreadSinceJoining(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const afterTwo = `to_timestamp(1700000000.003)` // after two of the four messages were sent
	for _, tt := range []struct {
		name, change string
		want         int
	}{
		{"member from the start", `SELECT $1::uuid`, 4},
		{"joined after two messages", `UPDATE membership SET joined_at = ` + afterTwo + ` WHERE user_id = $1`, 2},
		{"joined after all messages", `UPDATE membership SET joined_at = now() WHERE user_id = $1`, 0},
		{"was added to a private channel", `WITH private AS (UPDATE channel SET is_private = true RETURNING id)
			INSERT INTO channel_membership (id, user_id, channel_id, joined_at) SELECT gen_random_uuid(), $1, id, ` + afterTwo + ` FROM private`, 2},
		{"the channel became public", `WITH private AS (UPDATE channel SET opened_at = ` + afterTwo + `) SELECT $1::uuid`, 2},
		{"was in the channel before it became public", `WITH private AS (UPDATE channel SET opened_at = ` + afterTwo + ` RETURNING id)
			INSERT INTO channel_membership (id, user_id, channel_id, joined_at) SELECT gen_random_uuid(), $1, id, '2020-01-01' FROM private`, 4},
		{"had read one message, left and joined again", `WITH back AS (UPDATE membership SET joined_at = ` + afterTwo + ` WHERE user_id = $1)
			INSERT INTO read_receipt (id, user_id, channel_id, last_read_seq, last_read_sent_at, last_read_at)
			SELECT gen_random_uuid(), $1, id, 1, '2021-01-01', '2021-01-01' FROM channel`, 2},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t)
			for seq := range int64(4) {
				r.mustStore(&persistence.MessageRow{Message: r.message(seq+1, "x")})
			}
			r.exec(tt.change, r.me)
			sum := 0
			for _, u := range r.unread() {
				sum += u.UnreadCount
			}
			one, err := r.db.UnreadIn(t.Context(), r.me, protocol.InChannel(r.channel), protocol.ReadPosition{})
			if err != nil || sum != tt.want || one.UnreadCount != tt.want {
				t.Errorf("%d unread in all places, %d in the channel, want %d, %v", sum, one.UnreadCount, tt.want, err)
			}
		})
	}
	t.Run("group", func(t *testing.T) {
		t.Parallel()
		r := newReader(t)
		group := protocol.GroupID{7}
		r.exec(`INSERT INTO direct_message_group (id, is_group, created_at) VALUES ($1, true, '2020-01-01')`, group)
		for seq := range int64(4) {
			m := r.message(seq+1, "x")
			m.ChannelID, m.DirectMessageGroupID = nil, &group
			r.mustStore(&persistence.MessageRow{Message: m})
		}
		for joined, want := range map[string]int{`'2020-01-01'`: 4, afterTwo: 2, `now()`: 0} {
			r.exec(`DELETE FROM direct_message_group_member`)
			r.exec(`INSERT INTO direct_message_group_member (id, group_id, user_id, joined_at) VALUES (gen_random_uuid(), $1, $2, `+joined+`)`, group, r.me)
			if one, err := r.db.UnreadIn(t.Context(), r.me, protocol.InGroup(group), protocol.ReadPosition{}); err != nil || one.UnreadCount != want {
				t.Errorf("joined at %s: %d unread, want %d, %v", joined, one.UnreadCount, want, err)
			}
		}
	})
}

// The database stores when a private channel became public.
func TestChannelOpened(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	for _, step := range []struct {
		private bool
		want    int64
	}{{true, 0}, {true, 0}, {false, 1}, {true, 1}} {
		r.exec(`UPDATE channel SET is_private = $1`, step.private)
		if n := r.count(`SELECT count(opened_at) FROM channel`); n != step.want {
			t.Errorf("%+v: %d", step, n)
		}
	}
}

// A message with very many notifications is hidden at once. The notifications are deleted in steps, so that other
// writes do not have to wait.
func TestDeletedMessageToMany(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	const many = 2*persistence.NoticeBatch + 1
	m := r.message(1, "all")
	r.mustStore(&persistence.MessageRow{Message: m})
	r.exec(`INSERT INTO app_user (id, username, password_hash) SELECT gen_random_uuid(), 'u' || i, 'x' FROM generate_series(1, $1::int) AS i`, many)
	r.exec(`INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id)
		SELECT gen_random_uuid(), id, 'USER_MENTION', $1, $2, $3 FROM app_user WHERE username LIKE 'u%' AND username <> 'user' LIMIT $4`, m.ID, r.channel, r.user, many)
	r.mustStore(&persistence.DeleteMessageRow{ID: m.ID, At: 1})
	if n := r.count(`SELECT count(*) FROM notification`); n != many {
		t.Errorf("%d notifications exist after the first step, want %d", n, many)
	}
	r.review()
	if read := noLongerUnread(r.events()); len(read) != many || r.count(`SELECT count(*) FROM notification`) != 0 {
		t.Errorf("events for %d notifications, want %d", len(read), many)
	}
	for more := true; more; {
		var err error
		if more, err = r.db.PurgeDeleted(t.Context(), 100); err != nil {
			t.Fatal(err)
		}
	}
	if n := r.count(`SELECT count(*) FROM message WHERE id = $1`, m.ID); n != 0 {
		t.Error("the message is still stored")
	}
}
