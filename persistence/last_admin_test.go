package persistence_test

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *claimScene) makeAdmin(user protocol.UserID) {
	s.t.Helper()
	run(s.t, s.db, `INSERT INTO role_assignment (id, user_id, community_id, role_id) VALUES (gen_random_uuid(), $1, $2, $3)`,
		user, s.community.Community.ID, s.community.Admin)
}

// There is no way for the last admin who can log in to go.
func TestLastAdminStays(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	ctx, id := t.Context(), s.community.Community.ID
	community := pgtest.TakeLease(t, s.db, "community", id.String())
	bob, eve := addUser(t, s.db, "bob"), addUser(t, s.db, "eve")
	own := persistence.AccountDeletion{User: s.ada, By: s.ada, At: s.now}
	refusal := protocol.Conflict(protocol.ReasonLastAdmin, "last admin")
	expectRefusals := func(when string) {
		t.Helper()
		_, err := s.db.LeaveCommunity(ctx, community, id, s.ada, refusal)
		for way, err := range map[string]error{
			"leaving":           err,
			"removing the role": s.db.UnassignRole(ctx, community, id, s.ada, s.community.Admin, refusal),
			"deletion":          s.db.BeginAccountDeletion(ctx, s.instance, own),
			"erasure":           s.db.BeginAccountErasure(ctx, s.instance, own),
		} {
			expectStatus(t, way+" "+when, err, http.StatusConflict)
		}
	}
	expectRefusals("as the only admin")
	shown, ok := errors.AsType[*protocol.Error](s.db.BeginAccountDeletion(ctx, s.instance, own))
	if !ok || !strings.HasSuffix(shown.Message, ": Nest") || shown.Details == nil || !slices.Equal(shown.Details.Communities, []string{"Nest"}) {
		t.Errorf("the error for the user is %#v, want the name of the community in its text and details", shown)
	}
	err := s.db.BeginAccountDeletion(ctx, s.instance, persistence.AccountDeletion{User: s.ada, By: eve, At: s.now})
	if expectStatus(t, "deletion by another user", err, http.StatusConflict); err != nil && strings.Contains(err.Error(), "Nest") {
		t.Errorf("the error for another user names the community: %v", err)
	}
	if shown, ok := errors.AsType[*protocol.Error](err); ok && shown.Details != nil {
		t.Errorf("the error for another user has the details %v", shown.Details)
	}
	s.makeAdmin(s.ghost)
	expectRefusals("beside a placeholder")
	s.join(bob, s.community)
	s.makeAdmin(bob)
	if err := s.db.BeginAccountErasure(ctx, s.instance, persistence.AccountDeletion{User: bob, By: bob, At: s.now}); err != nil {
		t.Fatal(err)
	}
	expectRefusals("beside an account that is being erased")

	s.join(eve, s.community)
	s.makeAdmin(eve)
	left := make(chan error)
	go func() { _, err := s.db.LeaveCommunity(ctx, community, id, eve, refusal); left <- err }()
	if deleted, left := s.db.BeginAccountDeletion(ctx, s.instance, own), <-left; (deleted == nil) == (left == nil) || !errors.Is(errors.Join(deleted, left), refusal) {
		t.Errorf("two admins go at the same time: %v and %v, want one refusal", deleted, left)
	}
}

// A deleted username is reserved for 30 days, also against registrations with a claim link.
func TestDeletedUsernameIsReserved(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	if _, err := s.db.DeleteUserRow(t.Context(), s.instance, addUser(t, s.db, "marguerite"), s.now); err != nil {
		t.Fatal(err)
	}
	if err := s.link(s.community.Community.ID); err != nil {
		t.Fatal(err)
	}
	register := func(code string, days int64) error {
		at := s.now + protocol.Instant(days*day.Milliseconds())
		_, err := s.db.RegisterUser(t.Context(), s.instance, persistence.NewUser{ID: protocol.UserID{9}, Username: "marguerite", InviteCode: code, At: at})
		return err
	}
	expectStatus(t, "with a claim link", register("token", 0), http.StatusConflict)
	expectStatus(t, "after 29 days", register("", 29), http.StatusConflict)
	if n := s.count(`SELECT count(*) FROM deleted_account WHERE position('marguerite' IN username_hash) = 0 AND username_hash <> sha256('marguerite')`); n != 1 {
		t.Errorf("%d rows with a salted hash, want 1", n)
	}
	if err := register("", 31); err != nil {
		t.Errorf("after 31 days: %v", err)
	}
	if err := s.db.SweepSecrets(t.Context(), s.now+protocol.Instant(31*day.Milliseconds())); err != nil || s.count(`SELECT count(*) FROM deleted_account`) != 0 {
		t.Errorf("the hash stays after 31 days: %v", err)
	}
}
