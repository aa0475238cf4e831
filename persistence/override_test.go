package persistence_test

import (
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// hideExceptFor hides the channel from all who lack a new role.
func (r *reader) hideExceptFor(role protocol.RoleID) {
	r.t.Helper()
	r.exec(`INSERT INTO role (id, name, community_id, actions) VALUES ($1, 'staff', $2, '{}')`, role, protocol.CommunityID{1})
	view, b := []string{"READ_CHANNEL"}, &pgx.Batch{}
	persistence.QueueOverrides(b, persistence.OverrideChange{
		Channels: []protocol.ChannelID{r.channel}, Preset: protocol.PresetModsOnly, ViewChanged: true,
		Overrides: []protocol.Override{{Deny: view}, {RoleID: &role, Allow: view}},
	})
	if err := r.db.Pool().SendBatch(r.t.Context(), b).Close(); err != nil {
		r.t.Fatal(err)
	}
}

func TestMessagesFromWhileHiddenAreNotUnread(t *testing.T) {
	t.Parallel()
	r, staff := newReader(t), protocol.RoleID{2}
	r.hideExceptFor(staff)
	r.exec(`UPDATE channel SET view_changed_at = '2021-01-01'`)
	r.exec(`INSERT INTO role_assignment (id, user_id, community_id, role_id, assigned_at) VALUES (gen_random_uuid(), $1, $2, $3, '2023-01-01')`,
		r.me, protocol.CommunityID{1}, staff)
	r.exec(`INSERT INTO message (id, channel_id, seq, author_id, spans, sent_at)
		SELECT gen_random_uuid(), $1, n, $2, '[]', make_date(2019 + n, 6, 1) FROM generate_series(1, 5) AS n`, r.channel, r.user) // 2020 to 2024
	want := func(when string, n int) {
		t.Helper()
		if list := r.unread(); len(list) != 1 || list[0].UnreadCount != n {
			t.Errorf("%s: %+v", when, list)
		}
	}
	want("since the assignment", 2)
	r.exec(`UPDATE channel SET view_changed_at = '2024-01-01'`)
	want("since the override", 1)
	r.exec(`INSERT INTO read_receipt (id, user_id, channel_id, last_read_seq, last_read_sent_at) VALUES (gen_random_uuid(), $1, $2, 1, now())`, r.me, r.channel)
	want("a user who has been there before", 4)
}
