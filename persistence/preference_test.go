package persistence_test

import (
	"context"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func TestWhatNotifies(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r, community, category := newReader(t), protocol.CommunityID{1}, protocol.AnyID{7}
	r.exec(`WITH k AS (INSERT INTO category (id, name, community_id) VALUES ($1, 'k', $2)) UPDATE channel SET category_id = $1`, category, community)
	update := func(p protocol.UpdatePreferences) func() error {
		p.CommunityID = community
		return func() error { return r.db.UpdatePreferences(t.Context(), r.me, p) }
	}
	mute := func(id protocol.AnyID, until *protocol.Instant, isMuted bool) func() error {
		return func() error {
			return r.db.SetChannelMute(t.Context(), r.me, community, protocol.ChannelMute{ID: id, Until: until}, isMuted)
		}
	}
	online := persistence.Attendance{Online: func(context.Context, *persistence.Notice) ([]protocol.UserID, error) {
		return []protocol.UserID{r.me}, nil
	}}
	// The letters are the messages that notify: plain, by name, @here, @channel and a role. Each step adds to those before.
	for _, step := range []struct {
		name   string
		change func() error
		want   string
	}{
		{"default", update(protocol.UpdatePreferences{}), "nhcr"},
		{"all", update(protocol.UpdatePreferences{Level: protocol.To("all")}), "pnhcr"},
		{"channel muted", mute(protocol.AnyID(r.channel), nil, true), "n"},
		{"unmuted", mute(protocol.AnyID(r.channel), nil, false), "pnhcr"},
		{"category muted", mute(category, new(protocol.Instant(4e12)), true), "n"},
		{"expired", mute(category, new(protocol.Instant(1e12)), true), "pnhcr"},
		{"nothing", update(protocol.UpdatePreferences{Level: protocol.To("none")}), ""},
		{"the channel's own level", func() error {
			_, err := r.db.SetChannelOverride(t.Context(), r.me, r.channel, "mentions", 1e12)
			return err
		}, "nhcr"},
		{"everyone suppressed", update(protocol.UpdatePreferences{SuppressEveryone: new(true)}), "nr"},
		{"roles suppressed", update(protocol.UpdatePreferences{SuppressRoles: new(true)}), "n"},
	} {
		if err := step.change(); err != nil {
			t.Fatal(step.name, err)
		}
		var got []byte
		for i, mention := range [][2]any{{nil, nil}, {r.me, nil}, {nil, "here"}, {nil, "channel"}, {nil, protocol.RoleID{1}.String()}} {
			r.exec(`WITH m AS (
					INSERT INTO message (id, channel_id, seq, author_id, sent_at) SELECT gen_random_uuid(), $1, count(*) + 1, $2, now() FROM message RETURNING id
				), x AS (INSERT INTO message_mention (message_id, user_id, special_kind) SELECT id, $3::uuid, $4::text FROM m WHERE num_nonnulls($3, $4) = 1)
				INSERT INTO notice (message_id) SELECT id FROM m`, r.channel, r.user, mention[0], mention[1])
			made, found, err := r.db.NotifyStep(t.Context(), farFuture, online)
			if err != nil || !found {
				t.Fatal(found, err)
			}
			if len(made.Items) > 0 {
				got = append(got, "pnhcr"[i])
			}
		}
		if string(got) != step.want {
			t.Errorf("%s: %q notify, want %q", step.name, got, step.want)
		}
	}
}
