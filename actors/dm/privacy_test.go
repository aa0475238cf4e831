package dm

import (
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// TestPrivacyRule has alice write to bob: in their conversation, by opening it, by calling, and by creating a group with him.
func TestPrivacyRule(t *testing.T) {
	t.Parallel()
	db := newDB(t)
	pair := db.newGroup([2]protocol.UserID{alice, bob}, []protocol.UserID{alice, bob})
	db.exec(`INSERT INTO community (id, name) VALUES ($1, 'one'), ($2, 'two')`, protocol.CommunityID{1}, protocol.CommunityID{2})
	const (
		shared  = `INSERT INTO membership (id, community_id, user_id) SELECT gen_random_uuid(), c.id, unnest(ARRAY[$1, $2]::uuid[]) FROM community c WHERE name = 'one'`
		pending = `UPDATE membership SET pending = true WHERE user_id = $1 AND user_id <> $2`
		banned  = `WITH joined AS (INSERT INTO membership (id, community_id, user_id) SELECT gen_random_uuid(), id, $2 FROM community WHERE name = 'two')
			INSERT INTO community_ban (id, community_id, user_id) SELECT gen_random_uuid(), id, $1 FROM community WHERE name = 'two'`
		unasked = `UPDATE membership SET unasked = true WHERE user_id = $2 AND user_id <> $1`
		wrote   = `WITH c AS (INSERT INTO channel (id, name, community_id) SELECT $1, 'c', id FROM community WHERE name = 'one')
			INSERT INTO message (id, channel_id, author_id, seq) VALUES ($1, $1, $2, 1)`
		announced = `UPDATE message SET extra = '{"announces":"JOIN"}' WHERE id = $1 AND author_id = $2`
		expired   = `UPDATE community_ban SET expires_at = now() - interval '1 hour' WHERE user_id = $1 AND user_id <> $2`
		unbanned  = `UPDATE community_ban SET active = false WHERE user_id = $1 AND user_id <> $2`
		friends   = `INSERT INTO friendship (id, user_a_id, user_b_id, status) VALUES (gen_random_uuid(), $2, $1, 'ACCEPTED')`
		requested = `INSERT INTO friendship (id, user_a_id, user_b_id, status) VALUES (gen_random_uuid(), $1, $2, 'PENDING')`
	)
	for _, c := range []struct {
		name, alices, bobs string
		facts              []string
		want               error
	}{
		{"strangers by default", "everyone", "everyone", nil, nil},
		{"strangers", "everyone", "communities", nil, protocol.ErrDMNotAccepted},
		{"fellow members", "everyone", "communities", []string{shared}, nil},
		{"has not accepted the rules", "everyone", "communities", []string{shared, pending}, protocol.ErrDMNotAccepted},
		{"friends without a community", "everyone", "communities", []string{friends}, nil},
		{"fellow members, only friends", "everyone", "friends", []string{shared, requested}, protocol.ErrDMNotAccepted},
		{"friends", "friends", "friends", []string{friends}, nil},
		{"bob could not reply", "friends", "everyone", []string{shared}, protocol.ErrDMOwnPrivacy},
		{"banned", "everyone", "everyone", []string{banned}, protocol.ErrDMNotAccepted},
		{"banned, with another community", "everyone", "everyone", []string{banned, shared}, nil},
		{"banned friend", "everyone", "everyone", []string{banned, friends}, nil},
		{"bob was added", "everyone", "communities", []string{shared, unasked}, protocol.ErrDMNotAccepted},
		{"banned, and bob was added", "everyone", "everyone", []string{shared, unasked, banned}, protocol.ErrDMNotAccepted},
		{"bob was added and wrote", "everyone", "communities", []string{shared, unasked, wrote}, nil},
		{"bob was added and announced", "everyone", "communities", []string{shared, unasked, wrote, announced}, protocol.ErrDMNotAccepted},
		{"ban expired", "everyone", "everyone", []string{banned, expired}, nil},
		{"unbanned", "everyone", "everyone", []string{banned, unbanned}, nil},
	} {
		db.exec(`DELETE FROM membership; DELETE FROM friendship; DELETE FROM community_ban; DELETE FROM channel`)
		db.exec(`UPDATE app_user SET dm_privacy = CASE id WHEN $1 THEN $2 WHEN $3 THEN $4 ELSE 'everyone' END`, alice, c.alices, bob, c.bobs)
		for _, sql := range c.facts {
			db.exec(sql, alice, bob)
		}
		group, _, err := db.GroupLog(t.Context(), pair, persistence.LogScope{})
		if err != nil {
			t.Fatal(err)
		}
		s := &State{group: group}
		if err := s.CheckChange(turn.Turn{Caller: protocol.Caller{UserID: alice}}); !errors.Is(err, c.want) {
			t.Errorf("%s: write: %v, want %v", c.name, err, c.want)
		}
		refusal, _ := s.getRefusal(turn.Turn{Caller: protocol.Caller{UserID: alice}}, protocol.GetDirectRefusal{})
		want, _ := errors.AsType[*protocol.Error](c.want)
		if got := refusal.Reply.(*protocol.DirectRefusal).Reason; got != protocol.ValueOr(want, protocol.Error{}).Reason {
			t.Errorf("%s: the reason is %q, want %v", c.name, got, c.want)
		}
		out, _ := s.checkVoice(turn.Turn{}, &protocol.CheckVoice{Users: []protocol.UserID{alice}})
		if got := out.Reply.(*protocol.VoiceAllowed).Users; (len(got) == 1) != (c.want == nil) {
			t.Errorf("%s: allowed in the call: %v", c.name, got)
		}
		if got, err := db.RefusingGroups(t.Context(), []protocol.UserID{bob}, 10); err != nil || slices.Contains(got, pair) != (c.want != nil) {
			t.Errorf("%s: refusing groups: %v, %v", c.name, got, err)
		}
		open := func(members ...protocol.UserID) error {
			_, err := db.OpenGroup(t.Context(), persistence.NewGroup{ID: protocol.NewID[protocol.GroupID](), Creator: alice, Members: members, At: 1})
			return err
		}
		if err := open(alice, bob); !errors.Is(err, c.want) {
			t.Errorf("%s: open: %v, want %v", c.name, err, c.want)
		}
		if err := open(alice, bob, carol); (err != nil) != errors.Is(c.want, protocol.ErrDMNotAccepted) {
			t.Errorf("%s: group of three: %v", c.name, err)
		}
	}
}

func TestRefusalsExpire(t *testing.T) {
	const readAt = protocol.Instant(1_000_000)
	pair := []protocol.UserID{alice, bob}
	send, get := &protocol.MessageSend.Operation, &protocol.MessageGet.Operation
	for _, c := range []struct {
		name      string
		members   []protocol.UserID
		caller    protocol.UserID
		op        *protocol.Operation
		after     protocol.Instant
		wantsRead bool
	}{
		{"accepted", pair, bob, send, acceptanceExpiry - 1, false},
		{"accepted long ago", pair, bob, send, acceptanceExpiry, true},
		{"refused", pair, alice, send, refusalExpiry - 1, false},
		{"refused a moment ago", pair, alice, send, refusalExpiry, true},
		{"reading", pair, alice, get, acceptanceExpiry, false},
		{"three members", []protocol.UserID{alice, bob, carol}, alice, send, acceptanceExpiry, false},
	} {
		refusals := persistence.GroupRefusals{NotAccepted: []protocol.UserID{alice}}
		s := &State{group: &persistence.Group{Members: c.members, Refusals: refusals}, refusalsReadAt: readAt}
		if v := s.authorize(turn.Turn{Caller: protocol.Caller{UserID: c.caller}, Now: readAt + c.after}, c.op); (v.Ask != nil) != c.wantsRead {
			t.Errorf("%s: %+v", c.name, v)
		}
	}
}
