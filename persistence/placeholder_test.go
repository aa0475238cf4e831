package persistence_test

import (
	"context"
	"errors"
	"net/http"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const day = 24 * time.Hour

// claimScene is a community of the admin ada with the placeholder ghost, and a private channel without members.
type claimScene struct {
	t          *testing.T
	db         *persistence.DB
	instance   persistence.Lease
	ada, ghost protocol.UserID
	community  persistence.NewCommunity
	now        protocol.Instant
}

func newClaimScene(t *testing.T) *claimScene {
	t.Helper()
	db := pgtest.New(t)
	s := &claimScene{t: t, db: db, instance: pgtest.TakeLease(t, db, "instance", "instance"), now: protocol.InstantOf(time.Now())}
	s.ada, s.ghost = addUser(t, db, "ada"), protocol.NewID[protocol.UserID]()
	run(t, db, `INSERT INTO instance_settings (id) VALUES (gen_random_uuid()) ON CONFLICT DO NOTHING`)
	run(t, db, `UPDATE instance_settings SET registration_mode = 'OPEN'`)
	run(t, db, `INSERT INTO app_user (id, username, password_hash, placeholder) VALUES ($1, 'ghost', '', true)`, s.ghost)
	s.community = newCommunity("Nest", s.ada, s.now)
	s.create(s.community)
	run(t, db, `UPDATE role SET actions = '{UPDATE_COMMUNITY,READ_MESSAGE}' WHERE community_id = $1 AND name <> 'Member'`, s.community.Community.ID)
	run(t, db, `INSERT INTO role (id, name, community_id) VALUES (gen_random_uuid(), 'Member', $1)`, s.community.Community.ID)
	run(t, db, `INSERT INTO channel (id, name, community_id, is_private) VALUES (gen_random_uuid(), 'private', $1, true)`, s.community.Community.ID)
	s.join(s.ghost, s.community)
	return s
}

func (s *claimScene) create(c persistence.NewCommunity) {
	s.t.Helper()
	if err := s.db.CreateCommunity(s.t.Context(), pgtest.TakeLease(s.t, s.db, "community", c.Community.ID.String()), c); err != nil {
		s.t.Fatal(err)
	}
}

func (s *claimScene) join(user protocol.UserID, c persistence.NewCommunity) {
	s.t.Helper()
	run(s.t, s.db, `INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2)`, user, c.Community.ID)
}

// link creates a link with the token "token".
func (s *claimScene) link(community protocol.CommunityID) error {
	return s.db.StoreClaim(s.t.Context(), persistence.NewClaim{
		User: s.ghost, By: s.ada, Community: community, Token: "token", At: s.now, Expires: s.now + protocol.Instant(day.Milliseconds()),
	})
}

func (s *claimScene) count(sql string, args ...any) (n int) {
	s.t.Helper()
	if err := s.db.Pool().QueryRow(s.t.Context(), sql, args...).Scan(&n); err != nil {
		s.t.Fatal(err)
	}
	return n
}

func expectStatus(t *testing.T, what string, err error, want int) {
	t.Helper()
	if e, ok := errors.AsType[*protocol.Error](err); !ok || e.Status() != want {
		t.Errorf("%s: %v, want the status %d", what, err, want)
	}
}

// A link works only while its creator may still make it, and only until it expires.
func TestClaimLinkNeedsItsCreator(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, change := range map[string]string{
		"creator without the role":    `DELETE FROM role_assignment`,
		"creator who left":            `DELETE FROM membership WHERE user_id <> (SELECT id FROM app_user WHERE placeholder)`,
		"banned creator":              `UPDATE app_user SET banned = true WHERE NOT placeholder`,
		"expired":                     `UPDATE placeholder_claim SET expires_at = now() - interval '1 hour'`,
		"placeholder that is leaving": `UPDATE app_user SET banned = true, leaving_at = now() WHERE placeholder`,
		"placeholder with messages to others": `WITH g AS (INSERT INTO direct_message_group (id, is_group) VALUES (gen_random_uuid(), true) RETURNING id)
			INSERT INTO direct_message_group_member (id, group_id, user_id) SELECT gen_random_uuid(), g.id, u.id FROM g, app_user u WHERE placeholder`,
		"placeholder who has left another community": `WITH
			c AS (INSERT INTO community (id, name) VALUES (gen_random_uuid(), 'Former') RETURNING id),
			ch AS (INSERT INTO channel (id, name, community_id) SELECT gen_random_uuid(), 'general', id FROM c RETURNING id)
			INSERT INTO message (id, channel_id, seq, author_id) SELECT gen_random_uuid(), ch.id, 1, u.id FROM ch, app_user u WHERE placeholder`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newClaimScene(t)
			if err := s.link(s.community.Community.ID); err != nil {
				t.Fatal(err)
			}
			if claim, err := s.db.Claim(t.Context(), "token", s.now); err != nil || claim.Username != "ghost" || len(claim.Communities) != 1 || !claim.AllowsRegistration {
				t.Fatalf("claim %+v, %v", claim, err)
			}
			run(t, s.db, change)
			_, err := s.db.Claim(t.Context(), "token", s.now)
			expectStatus(t, "description of the link", err, http.StatusBadRequest)
			_, err = s.db.BeginMerge(t.Context(), s.instance, "token", s.ada, s.now)
			expectStatus(t, "use of the link", err, http.StatusBadRequest)
		})
	}
}

// An administrator of a community can make links only for placeholders who are members there and nowhere else.
func TestClaimLinkOfCommunity(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	other := newCommunity("Other", s.ada, s.now)
	s.create(other)
	expectStatus(t, "link by another community", s.link(other.Community.ID), http.StatusNotFound)
	s.join(s.ghost, other)
	expectStatus(t, "link for a member of two communities", s.link(s.community.Community.ID), http.StatusForbidden)
	run(t, s.db, `UPDATE role SET actions = '{READ_MESSAGE}' WHERE community_id = $1`, other.Community.ID)
	if err := s.link(protocol.CommunityID{}); err != nil {
		t.Errorf("link by an administrator of the instance: %v", err)
	}
	s.ghost = s.ada
	expectStatus(t, "link for an account", s.link(protocol.CommunityID{}), http.StatusConflict)
}

// A person registers with a link: the placeholder becomes the account, with its name but without rights that the creator of the
// link could not give. The link works once.
func TestRegisterByClaim(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	run(t, s.db, `INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), $1, community_id, id FROM role WHERE community_id = $2`, s.ghost, s.community.Community.ID)
	if err := s.link(s.community.Community.ID); err != nil {
		t.Fatal(err)
	}
	person := persistence.NewUser{ID: protocol.UserID{9}, Username: "ada", PasswordHash: "hash", InviteCode: "token", At: s.now, MemberRole: protocol.Role{Name: "Member"}}
	_, err := s.db.RegisterUser(t.Context(), s.instance, person)
	expectStatus(t, "a taken name", err, http.StatusConflict)
	person.Username = "ghost" // its own name is not taken
	for range 2 {             // a repeated call returns the same
		r, err := s.db.RegisterUser(t.Context(), s.instance, person)
		if err != nil || r.User.ID != s.ghost || r.User.Placeholder || r.User.Username != "ghost" || len(r.Communities) != 1 {
			t.Fatalf("registered %+v, %v", r, err)
		}
	}
	if n := s.count(`SELECT count(*) FROM role_assignment a JOIN role r ON r.id = a.role_id WHERE a.user_id = $1 AND r.name <> 'Member'`, s.ghost); n != 0 {
		t.Errorf("the account has %d roles of the placeholder", n)
	}
	if n := s.count(`SELECT count(*) FROM link_event WHERE user_id = $1 AND type = 'CLAIM_USED' AND creator_id = $2`, s.ghost, s.ada); n != 1 {
		t.Errorf("%d events of the link's use, want 1", n)
	}
	if s.count(`SELECT count(*) FROM newcomer WHERE user_id = $1`, s.ghost) != 0 {
		t.Error("an imported member has become a newcomer")
	}
	person.ID, person.Username, person.PasswordHash = protocol.UserID{8}, "thief", "other"
	_, err = s.db.RegisterUser(t.Context(), s.instance, person)
	expectStatus(t, "a used link", err, http.StatusNotFound)
}

// An account gets everything of a placeholder. Where both have the same, one stays. Repeated calls change nothing more, and
// nobody else can use the link.
func TestMergePlaceholder(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	bob, eve := addUser(t, s.db, "bob"), addUser(t, s.db, "eve")
	second, banned := newCommunity("Second", s.ada, s.now), newCommunity("Banned", s.ada, s.now)
	for _, c := range []persistence.NewCommunity{second, banned} {
		s.create(c)
		s.join(s.ghost, c)
	}
	s.join(bob, second)
	run(t, s.db, `INSERT INTO newcomer (community_id, user_id, joined_at) VALUES ($1, $2, now())`, second.Community.ID, bob)
	run(t, s.db, `INSERT INTO community_ban (id, community_id, user_id) VALUES (gen_random_uuid(), $1, $2)`, banned.Community.ID, bob)
	run(t, s.db, `INSERT INTO message (id, channel_id, seq, author_id, pinned, pinned_by, search_text, spans)
		SELECT gen_random_uuid(), $1, n, $2, true, $2, '@ghost', ('[{"id":null,"text":"@ghost","userId":"' || $2::uuid || '"}]')::json FROM generate_series(1, 3) AS n`,
		s.community.Channels[0].ID, s.ghost)
	run(t, s.db, `INSERT INTO message_mention (message_id, user_id) SELECT id, $1 FROM message`, s.ghost)
	run(t, s.db, `INSERT INTO message_reaction (id, message_id, emoji, user_id) SELECT gen_random_uuid(), id, 'x', $1 FROM message`, s.ghost)
	run(t, s.db, `INSERT INTO message_reaction (id, message_id, emoji, user_id) SELECT gen_random_uuid(), id, 'x', $1 FROM message WHERE seq = 1`, bob)
	for _, with := range []protocol.UserID{eve, s.ada} { // bob has a conversation with eve already
		run(t, s.db, `WITH g AS (INSERT INTO direct_message_group (id, pair_low, pair_high) VALUES (gen_random_uuid(), least($1::uuid, $2), greatest($1, $2)) RETURNING id)
			INSERT INTO direct_message_group_member (id, group_id, user_id) SELECT gen_random_uuid(), g.id, u FROM g, unnest(ARRAY[$1::uuid, $2]) AS u`, s.ghost, with)
	}
	run(t, s.db, `INSERT INTO direct_message_group (id, pair_low, pair_high) VALUES (gen_random_uuid(), least($1::uuid, $2), greatest($1, $2))`, bob, eve)
	run(t, s.db, `UPDATE app_user SET role = 'OWNER' WHERE id = $1`, s.ada)
	if err := s.link(protocol.CommunityID{}); err != nil {
		t.Fatal(err)
	}

	for range 2 {
		if _, err := s.db.BeginMerge(t.Context(), s.instance, "token", bob, s.now); err != nil {
			t.Fatal(err)
		}
	}
	_, err := s.db.BeginMerge(t.Context(), s.instance, "token", eve, s.now)
	expectStatus(t, "use by another account", err, http.StatusBadRequest)
	deletion := persistence.AccountDeletion{User: bob, By: bob, At: s.now}
	expectStatus(t, "deletion while messages move", s.db.BeginAccountDeletion(t.Context(), s.instance, deletion), http.StatusConflict)

	merges, err := s.db.UnfinishedMerges(t.Context())
	if err != nil || len(merges) != 1 || merges[0] != (persistence.Merge{Placeholder: s.ghost, Into: bob}) {
		t.Fatalf("unfinished merges: %v, %v", merges, err)
	}
	editing, err := s.db.Pool().Begin(t.Context()) // another transaction is changing a message
	if err != nil {
		t.Fatal(err)
	}
	if _, err := editing.Exec(t.Context(), `SELECT FROM message WHERE seq = 2 FOR UPDATE`); err != nil {
		t.Fatal(err)
	}
	time.AfterFunc(time.Second, func() { _ = editing.Rollback(context.Background()) })
	for more := true; more; {
		if more, err = s.db.MoveTraces(t.Context(), merges[0], time.Minute); err != nil {
			t.Fatal(err)
		}
	}
	for sql, want := range map[string]int{
		`SELECT count(*) FROM message WHERE author_id = $1 AND pinned_by = $1 AND spans::text LIKE '%"userId":"' || $1::uuid || '"%'`:  3,
		`SELECT count(*) FROM search_changed c JOIN message m ON m.channel_id = c.context_id AND m.seq = c.seq WHERE m.author_id = $1`: 3, // the index gets the new author
		`SELECT count(*) FROM message_mention WHERE user_id = $1`:                                                                      3,
		`SELECT count(*) FROM message_reaction WHERE user_id = $1`:                                                                     3,
		`SELECT count(*) FROM membership WHERE user_id = $1`:                                                                           2, // not where bob is banned
		`SELECT count(*) FROM newcomer WHERE user_id = $1 AND NOT released`:                                                            0,
		`SELECT count(*) FROM direct_message_group_member WHERE user_id = $1`:                                                          2,
		`SELECT count(*) FROM direct_message_group WHERE pair_low = $1 OR pair_high = $1`:                                              2, // with ada, and the old one with eve
		`SELECT count(*) FROM app_user WHERE merging_into = $1 AND placeholder AND NOT banned`:                                         1,
	} {
		if n := s.count(sql, bob); n != want {
			t.Errorf("%s: %d, want %d", sql, n, want)
		}
	}
	if n := s.count(`SELECT (SELECT count(*) FROM message_reaction WHERE user_id = $1) + (SELECT count(*) FROM membership WHERE user_id = $1)`, s.ghost); n != 0 {
		t.Errorf("the placeholder still has %d reactions and memberships", n)
	}
	if err := s.db.FinishMerge(t.Context(), s.instance, merges[0], s.now); err != nil {
		t.Fatal(err)
	}
	if list, err := s.db.LeavingAccounts(t.Context()); err != nil || len(list) != 1 || list[0] != s.ghost {
		t.Errorf("accounts being deleted: %v, %v, want the placeholder", list, err)
	}
}

// Nobody can give a placeholder a password or a role of the instance, not even with SQL. People cannot
// write to a placeholder, or add it to a community.
func TestPlaceholderHasNoPassword(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	for _, sql := range []string{`UPDATE app_user SET password_hash = 'x' WHERE id = $1`, `UPDATE app_user SET role = 'OWNER' WHERE id = $1`} {
		if _, err := s.db.Pool().Exec(t.Context(), sql, s.ghost); err == nil {
			t.Errorf("%s succeeds", sql)
		}
	}
	expectStatus(t, "link for a password", s.db.StoreReset(t.Context(), persistence.NewReset{User: s.ghost, By: s.ada, At: s.now, Expires: s.now}), http.StatusConflict)
	_, err := s.db.RequestFriend(t.Context(), protocol.Friendship{ID: protocol.FriendshipID{1}, UserAID: s.ada, UserBID: s.ghost, Status: protocol.FriendPending, CreatedAt: s.now})
	expectStatus(t, "friend request", err, http.StatusConflict)
	_, err = s.db.OpenGroup(t.Context(), persistence.NewGroup{ID: protocol.GroupID{1}, Creator: s.ada, Members: []protocol.UserID{s.ada, s.ghost}, At: s.now})
	expectStatus(t, "direct messages", err, http.StatusNotFound)
	other := newCommunity("Other", s.ada, s.now)
	s.create(other)
	_, err = s.db.AddMember(t.Context(), pgtest.TakeLease(t, s.db, "community", other.Community.ID.String()), persistence.NewMember{
		Membership: protocol.Membership{UserID: s.ghost, CommunityID: other.Community.ID, JoinedAt: s.now},
	})
	expectStatus(t, "membership of another community", err, http.StatusConflict)
	if found, err := s.db.SearchUsers(t.Context(), persistence.UserSearch{Limit: 10, Caller: s.ada}); err != nil || len(found) != 1 || found[0].ID != s.ada {
		t.Errorf("a search for people finds %v, %v, want ada only", found, err)
	}
	if members, err := s.db.SearchMembers(t.Context(), s.community.Community.ID, "ghost", protocol.UserID{}, 10); err != nil || len(members) != 1 || !members[0].User.Placeholder {
		t.Errorf("the list of members has %+v, %v, want a marked placeholder", members, err)
	}
}

func TestMergeWaitsForLockedThread(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	run(t, s.db, `INSERT INTO message (id, channel_id, seq, author_id, spans, extra)
		VALUES (gen_random_uuid(), $1, 1, $2, '[]', json_build_object('thread', json_build_object('creatorId', $3::uuid)))`,
		s.community.Channels[0].ID, s.ada, s.ghost)
	replying, err := s.db.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = replying.Rollback(context.Background()) }()
	if _, err := replying.Exec(t.Context(), `SELECT FROM message FOR UPDATE`); err != nil {
		t.Fatal(err)
	}
	merged := make(chan error, 1)
	go func() {
		var err error
		for more := true; more && err == nil; {
			more, err = s.db.MoveTraces(t.Context(), persistence.Merge{Placeholder: s.ghost, Into: s.ada}, time.Minute)
		}
		merged <- err
	}()
	pgtest.AwaitBlocked(t, s.db, replying.Conn())
	if err := errors.Join(replying.Commit(t.Context()), <-merged); err != nil {
		t.Fatal(err)
	}
	if n := s.count(`SELECT count(*) FROM thread_listing WHERE creator_id = $1`, s.ada); n != 1 {
		t.Errorf("the account has created %d threads, want 1", n)
	}
}
