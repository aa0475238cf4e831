package persistence_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// newLinkScene is a claimScene in which ada manages users. It also has the account mia, a member of the community.
func newLinkScene(t *testing.T) (s *claimScene, mia protocol.UserID) {
	t.Helper()
	s = newClaimScene(t)
	mia = addUser(t, s.db, "mia")
	s.join(mia, s.community)
	addUser(t, s.db, "bob")
	run(t, s.db, `WITH r AS (INSERT INTO role (id, name, actions) VALUES (gen_random_uuid(), 'Manager', '{UPDATE_USER}') RETURNING id)
		INSERT INTO role_assignment (id, user_id, role_id) SELECT gen_random_uuid(), $1, id FROM r`, s.ada)
	return s, mia
}

// resetLink has ada create a link with the token "token".
func (s *claimScene) resetLink(user protocol.UserID, fromCommandLine bool) error {
	return s.db.StoreReset(s.t.Context(), persistence.NewReset{
		User: user, By: s.ada, TokenHash: sha256.Sum256([]byte("token")), At: s.now, Expires: s.now + 60_000, FromCommandLine: fromCommandLine,
	})
}

func (s *claimScene) useResetLink() error {
	change := persistence.PasswordChange{NewHash: "new", At: s.now + 1, Network: "127.0.0.9"}
	_, err := s.db.ResetPassword(s.t.Context(), s.instance, sha256.Sum256([]byte("token")), change)
	return err
}

// Only an owner gets a link to something that is hidden from them. A link stops working when something hidden is added.
func TestLinksOpenNothingHidden(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	// In these statements $1 is the user whom the link is for, and "<name>" is the ID of a user.
	const (
		group        = `WITH g AS (INSERT INTO direct_message_group (id, is_group) VALUES (gen_random_uuid(), true) RETURNING id) `
		groupWith    = group + `INSERT INTO direct_message_group_member (id, group_id, user_id) SELECT gen_random_uuid(), g.id, u FROM g, unnest(ARRAY[$1::uuid, %s]) AS u`
		enterPrivate = `INSERT INTO channel_membership (id, user_id, channel_id) SELECT gen_random_uuid(), u, id FROM channel, unnest(ARRAY[%s]::uuid[]) AS u WHERE is_private ON CONFLICT DO NOTHING`
	)
	for name, c := range map[string]struct {
		sql                     string
		hidesReset, hidesClaims bool
	}{
		"private channel":             {fmt.Sprintf(enterPrivate, "$1"), true, true},
		"private channel of both":     {fmt.Sprintf(enterPrivate, "$1, <ada>"), false, false},
		"direct messages":             {fmt.Sprintf(groupWith, "<bob>"), true, true},
		"message in a former channel": {`INSERT INTO message (id, channel_id, seq, author_id) SELECT gen_random_uuid(), id, (SELECT count(*) + 1 FROM message), $1 FROM channel WHERE is_private`, true, true},
		"message in a former group":   {group + `INSERT INTO message (id, direct_message_group_id, seq, author_id) SELECT gen_random_uuid(), id, 1, $1 FROM g`, true, true},
		"pair to which one can return": {`INSERT INTO direct_message_group (id, pair_low, pair_high)
			VALUES (gen_random_uuid(), least($1::uuid, <bob>), greatest($1, <bob>))`, true, true},
		"other community": {`WITH c AS (INSERT INTO community (id, name) VALUES (gen_random_uuid(), gen_random_uuid()::text) RETURNING id)
			INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), $1, id FROM c`, true, true},
		"deleted community": {`WITH c AS (INSERT INTO community (id, name, deleted_at) VALUES (gen_random_uuid(), gen_random_uuid()::text, now()) RETURNING id)
			INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), $1, id FROM c`, false, false},
		"creator who may not read": {`UPDATE role SET actions = array_remove(actions, 'READ_MESSAGE') WHERE $1::uuid IS NOT NULL`, true, true},
		"permission in the community": {`WITH r AS (UPDATE role SET actions = '{READ_USER}' WHERE name = 'Member' RETURNING id, community_id)
			INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, community_id, id FROM r`, true, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, mia := newLinkScene(t)
			whole := protocol.CommunityID{}
			if err := errors.Join(s.resetLink(mia, false), s.link(whole)); err != nil {
				t.Fatal(err)
			}
			sql := strings.NewReplacer("<ada>", `(SELECT id FROM app_user WHERE username = 'ada')`, "<bob>", `(SELECT id FROM app_user WHERE username = 'bob')`).Replace(c.sql)
			run(t, s.db, sql, mia)
			run(t, s.db, sql, s.ghost)
			expect := func(what string, err error, isHidden bool, status int) {
				t.Helper()
				if isHidden {
					expectStatus(t, what, err, status)
				} else if err != nil {
					t.Errorf("%s: %v", what, err)
				}
			}
			expect("use of the earlier reset link", s.useResetLink(), c.hidesReset, http.StatusBadRequest)
			expect("new reset link", s.resetLink(mia, false), c.hidesReset, http.StatusForbidden)
			_, err := s.db.Claim(t.Context(), "token", s.now)
			expect("the earlier claim link", err, c.hidesClaims, http.StatusBadRequest)
			expect("new claim link", s.link(whole), c.hidesClaims, http.StatusForbidden)
			if !c.hidesClaims {
				return
			}
			expectStatus(t, "new claim link of the community", s.link(s.community.Community.ID), http.StatusForbidden)
			_, err = s.db.BeginMerge(t.Context(), s.instance, "token", s.ada, s.now)
			expectStatus(t, "merge", err, http.StatusBadRequest)
			_, err = s.db.RegisterUser(t.Context(), s.instance, persistence.NewUser{ID: protocol.UserID{9}, Username: "thief", InviteCode: "token", At: s.now})
			expectStatus(t, "registration", err, http.StatusNotFound)

			run(t, s.db, `UPDATE app_user SET role = 'OWNER' WHERE id = $1`, s.ada)
			expect("links of an owner", errors.Join(s.resetLink(mia, false), s.link(whole)), false, 0)
			run(t, s.db, `UPDATE app_user SET role = 'USER' WHERE id = $1`, s.ada)
			expectStatus(t, "reset link of a former owner", s.useResetLink(), http.StatusBadRequest)
			_, err = s.db.Claim(t.Context(), "token", s.now)
			expectStatus(t, "claim link of a former owner", err, http.StatusBadRequest)
		})
	}
}

// An account has the history of its reset links and of the placeholder that it has claimed.
func TestLinkEvents(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s, mia := newLinkScene(t)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		s.now += 10
	}
	expect := func(want ...string) {
		t.Helper()
		events, err := s.db.LinkEvents(t.Context(), mia)
		var got []string
		for _, e := range slices.Backward(events) {
			got = append(got, fmt.Sprint(e.Type, " ", protocol.ValueOr(e.CreatorUsername, "-"), " ", e.FromCommandLine, " ", protocol.ValueOr(e.Network, "-")))
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("events %q, %v, want %q", got, err, want)
		}
	}
	must(s.resetLink(mia, false))
	must(s.resetLink(mia, true))
	must(s.useResetLink())
	must(s.link(protocol.CommunityID{}))
	for range 2 { // a retry is no second use
		_, err := s.db.BeginMerge(t.Context(), s.instance, "token", mia, s.now)
		must(err)
	}
	expect("RESET_CREATED ada false -", "RESET_CREATED - true -", "RESET_USED - true 127.0.0.9", "CLAIM_CREATED ada false -", "CLAIM_USED ada false -")
	if n := s.count(`SELECT count(*) FROM import_row WHERE kind = 'placeholder claimed in community' AND id = $1`, s.ghost); n != 1 {
		t.Error("later imports may add conversations for the placeholder, although no owner has created the link")
	}
	run(t, s.db, `DELETE FROM app_user WHERE id = $1`, s.ada)
	expect("RESET_CREATED - false -", "RESET_CREATED - true -", "RESET_USED - true 127.0.0.9", "CLAIM_CREATED - false -", "CLAIM_USED - false -")
	run(t, s.db, `UPDATE instance_settings SET log_retention_days = 1`)
	pgtest.SkipRetentionWait(t, s.db)
	must(s.db.SweepSessions(t.Context(), s.now+protocol.Instant(2*day.Milliseconds())))
	expect()
}
