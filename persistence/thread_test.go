package persistence_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// The deletion of the first message of a long thread hides the thread at once. Its rows are deleted later, in steps.
func TestDeleteLongThread(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	group, parent, browser := protocol.GroupID{5}, protocol.MessageID{6}, protocol.AnyID{7}
	m.exec(`INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, group)
	m.exec(`INSERT INTO direct_message_group_member (id, group_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, group, m.user)
	m.exec(`INSERT INTO message (id, direct_message_group_id, seq, search_text) VALUES (gen_random_uuid(), $1, 1, 'before'), ($2, $1, 2, 'question')`, group, parent)
	m.exec(`INSERT INTO message (id, direct_message_group_id, seq, parent_message_id, search_text)
		SELECT gen_random_uuid(), $1, n, $2, 'answer' FROM generate_series(3, 700) n`, group, parent)
	m.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_path, message_id)
		SELECT gen_random_uuid(), 'a', 'b', 'IMAGE', 1, 'c', $1, 'MESSAGE_ATTACHMENT', 'p', id FROM message WHERE seq IN (2, 9)`, m.user)
	m.exec(`INSERT INTO notification (id, user_id, type, message_id, direct_message_group_id, parent_message_id, author_id)
		SELECT id, $1, 'THREAD_REPLY', id, $2, $3, $1 FROM message WHERE seq = 700`, m.user, group, parent)
	m.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys) VALUES ($1, $2, 'x', '{"p256dh": "", "auth": ""}')`, browser, m.user)
	var reply protocol.MessageID
	if err := m.db.Pool().QueryRow(t.Context(), `SELECT id FROM message WHERE seq = 700`).Scan(&reply); err != nil {
		t.Fatal(err)
	}
	// visibleIn returns the parts of the user interface in which users can see the thread.
	visibleIn := func() (parts []string) {
		t.Helper()
		result, err := m.db.SearchMessages(t.Context(), persistence.MessageSearch{Query: "answer", Group: group, Limit: 1})
		found := result.Messages
		if err != nil {
			t.Fatal(err)
		}
		notes, err := m.db.Notifications(t.Context(), m.user, false, false, 1, 0)
		if err != nil {
			t.Fatal(err)
		}
		push, err := m.db.PushDelivery(t.Context(), protocol.AnyID(reply), browser)
		if err != nil {
			t.Fatal(err)
		}
		list, err := m.db.DirectGroup(t.Context(), group)
		if err != nil {
			t.Fatal(err)
		}
		logged, err := m.db.FindMessages(t.Context(), []protocol.MessageID{parent, reply})
		if err != nil {
			t.Fatal(err)
		}
		for part, isVisible := range map[string]bool{
			"search": len(found) > 0, "notifications": len(notes.Notifications) > 0 && notes.Notifications[0].Message != nil, "push": push != nil,
			"list of groups": list.LastMessage != nil && list.LastMessage.ID == reply, "messages": len(logged) > 0,
		} {
			if isVisible {
				parts = append(parts, part)
			}
		}
		return parts
	}
	if parts := visibleIn(); len(parts) != 5 {
		t.Fatalf("before the deletion the thread is visible only in %v", parts)
	}
	deletion := &persistence.DeleteMessageRow{ID: parent, At: 1}
	m.mustStore(deletion)
	m.mustStore(deletion) // the writer may run it again
	if n := m.count(`SELECT count(*) FROM message`); n != 700 {
		t.Errorf("%d messages were deleted at once, want none", 700-n)
	}
	if parts := visibleIn(); len(parts) != 0 {
		t.Errorf("the deleted thread is visible in %v", parts)
	}
	for more := true; more; {
		before := m.count(`SELECT count(*) FROM message`)
		var err error
		if more, err = m.db.PurgeDeleted(t.Context(), 100); err != nil {
			t.Fatal(err)
		}
		if n := before - m.count(`SELECT count(*) FROM message`); n > 100 {
			t.Errorf("one step has deleted %d messages", n)
		}
		if seq := m.count(`SELECT max(seq) FROM message`); seq != 700 {
			t.Fatalf("the next message would get the seq %d again", seq+1)
		}
	}
	for sql, want := range map[string]int64{
		`SELECT count(*) FROM message WHERE deleted_at IS NULL`:     1,
		`SELECT count(*) FROM message WHERE deleted_at IS NOT NULL`: 1, // the KeepSeqRow of the last reply
		`SELECT count(*) FROM notification`:                         0,
		`SELECT count(*) FROM file WHERE deleted_at IS NULL`:        0,
		`SELECT count(*) FROM file`:                                 2,
		`SELECT storage_used_bytes FROM app_user`:                   0,
		`SELECT count(*) FROM buried_thread`:                        0,
	} {
		if n := m.count(sql); n != want {
			t.Errorf("%s = %d, want %d", sql, n, want)
		}
	}
}

// If a moderator removes the first message of a long thread, this hides the thread at once. The replies stay in the
// database as a record. Their notifications and files are deleted later, in steps, and nobody gets new notifications.
func TestRemoveLongThread(t *testing.T) {
	t.Parallel()
	r := newReader(t)
	parent, at := r.message(1, "question"), protocol.InstantOf(time.Now())
	r.mustStore(&persistence.MessageRow{Message: parent})
	r.exec(`INSERT INTO message (id, channel_id, seq, author_id, parent_message_id, spans)
		SELECT gen_random_uuid(), $1, n, $2, $3, '[]' FROM generate_series(2, 700) n`, r.channel, r.user, parent.ID)
	r.exec(`INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id, parent_message_id)
		SELECT gen_random_uuid(), $1, 'USER_MENTION', id, channel_id, author_id, parent_message_id FROM message WHERE seq NOT IN (2, 700)`, r.me)
	r.exec(`INSERT INTO notice (message_id) SELECT id FROM message WHERE seq IN (2, 700)`)
	r.exec(`INSERT INTO message_mention (message_id, user_id) SELECT message_id, $1 FROM notice`, r.me)
	for seq := range int64(3) { // two messages show each file
		f := upload(t, r.db, r.user, protocol.FileAttachment, at)
		r.exec(`INSERT INTO message_attachment (id, message_id, file_id) SELECT gen_random_uuid(), id, $1 FROM message WHERE seq IN ($2, 600)`, f, seq+1)
	}
	removal := &persistence.HideMessageRow{ID: parent.ID, At: at, By: r.user}
	r.mustStore(&persistence.DeleteNoticesRow{Message: parent.ID}, removal, removal)
	if n := r.count(`SELECT count(*) FROM notification`); n != 697 {
		t.Errorf("%d notifications of replies were deleted at once, want none", 697-n)
	}
	if n := r.count(`SELECT count(*) FROM notice`); n != 1 {
		t.Errorf("%d notices, want the one of the oldest reply", n)
	}
	if n, found, err := r.db.NotifyStep(t.Context(), farFuture, persistence.Attendance{}); err != nil || !found || !n.Notice.Deleted ||
		len(n.Items) != 0 {
		t.Errorf("notice of the oldest reply: found %v, %+v, %v", found, n, err)
	}
	for more := true; more; {
		before := r.count(`SELECT count(*) FROM notification`)
		var err error
		if more, err = r.db.PurgeDeleted(t.Context(), 100); err != nil {
			t.Fatal(err)
		}
		if n := before - r.count(`SELECT count(*) FROM notification`); n > 100 {
			t.Errorf("one step has deleted %d notifications", n)
		}
	}
	for sql, want := range map[string]int64{
		`SELECT count(*) FROM message WHERE parent_message_id IS NOT NULL AND deleted_at IS NULL`: 699,
		`SELECT count(*) FROM notification`:                  0,
		`SELECT count(*) FROM notice`:                        0,
		`SELECT count(*) FROM file WHERE deleted_at IS NULL`: 0,
		`SELECT count(*) FROM removed_thread`:                0,
	} {
		if n := r.count(sql); n != want {
			t.Errorf("%s = %d, want %d", sql, n, want)
		}
	}
}

// A thread can be read from both ends. In each page the oldest reply is the first.
func TestThreadPages(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	parent := protocol.MessageID{6}
	m.exec(`INSERT INTO message (id, channel_id, seq, search_text) VALUES ($2, $1, 1, 'question')`, m.channel, parent)
	m.exec(`INSERT INTO message (id, channel_id, seq, parent_message_id, search_text)
		SELECT gen_random_uuid(), $1, n, $2, 'answer' FROM generate_series(2, 8) n`, m.channel, parent)
	reply := func(seq int64) (id protocol.MessageID) {
		t.Helper()
		if err := m.db.Pool().QueryRow(t.Context(), `SELECT id FROM message WHERE seq = $1`, seq).Scan(&id); err != nil {
			t.Fatal(err)
		}
		return id
	}
	for name, c := range map[string]struct {
		grant protocol.ThreadGrant
		want  []int64
		more  bool
	}{
		"oldest":         {protocol.ThreadGrant{}, []int64{2, 3, 4}, true},
		"after a seq":    {protocol.ThreadGrant{Cursor: 5}, []int64{6, 7, 8}, false},
		"after a reply":  {protocol.ThreadGrant{CursorID: reply(6)}, []int64{7, 8}, false},
		"newest":         {protocol.ThreadGrant{Older: true}, []int64{6, 7, 8}, true},
		"before a seq":   {protocol.ThreadGrant{Older: true, Cursor: 6}, []int64{3, 4, 5}, true},
		"before a reply": {protocol.ThreadGrant{Older: true, CursorID: reply(4)}, []int64{2, 3}, false},
	} {
		c.grant.Parent, c.grant.Limit, c.grant.In = parent, 3, protocol.InChannel(m.channel)
		stored, err := m.db.ThreadPage(t.Context(), c.grant)
		if err != nil {
			t.Fatal(err)
		}
		var page protocol.ThreadPage
		if err := json.Unmarshal(stored.Text, &page); err != nil {
			t.Fatal(err)
		}
		var got []protocol.MessageID
		for _, r := range page.Replies {
			got = append(got, r.ID)
		}
		var want []protocol.MessageID
		for _, seq := range c.want {
			want = append(want, reply(seq))
		}
		if !slices.Equal(got, want) || (page.ContinuationToken != "") != c.more {
			t.Errorf("%s: %v and %q, want %v and more: %t", name, got, page.ContinuationToken, want, c.more)
		}
	}
}
