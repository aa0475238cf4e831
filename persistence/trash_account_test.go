package persistence_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// Whatever the deletion of an account removes through a foreign key comes back with it, unless this test has a reason.
func TestAccountTrashCoversForeignKeys(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	reasons := map[string][]string{
		"sessions and links stay ended": {
			"refresh_token.user_id", "replaced_session.user_id", "reauthentication.user_id",
			"login_challenge.user_id", "desktop_code.user_id",
			"push_subscription.user_id", "known_device.user_id", "login_place.user_id",
			"password_reset.user_id", "password_reset.created_by",
			"placeholder_claim.user_id", "placeholder_claim.created_by",
		},
		"short-lived": {
			"account_export.user_id", "egress_session.user_id", "interaction.bot_id", "interaction.user_id", "outgoing_email.user_id",
			"private_answer.bot_id", "private_answer.user_id", "upload.user_id", "probation.caused_by",
			"cleanup.user_id", "cleanup.moderator_id",
			"voice_hand.user_id", "voice_member.user_id", "voice_mute.user_id", "voice_ticket.user_id",
			"first_contact.sender_id", "first_contact.recipient_id",
		},
		"restoring notifies no one":      {"notification.user_id", "notification.author_id"},
		"a merge prevents the deletion":  {"app_user.merging_into"},
		"kept by a statement of its own": {"bot.user_id", "bot.owner_id", "message_mention.user_id"},
	}
	known := slices.Concat(append(slices.Collect(maps.Values(reasons)), persistence.KeptReferences())...)
	keys, err := persistence.Collect(t.Context(), pgtest.New(t).Pool(), pgx.RowTo[string], `
		SELECT c.conrelid::regclass || '.' || a.attname FROM pg_constraint c
		JOIN pg_attribute a ON a.attrelid = c.conrelid AND a.attnum = c.conkey[1] WHERE c.confrelid = 'app_user'::regclass`)
	if err != nil {
		t.Fatal(err)
	}
	for _, key := range keys {
		if !slices.Contains(known, key) {
			t.Errorf("restoring an account doesn't bring back %s: add it to trash_account_trace.go", key)
		}
	}
}

// Each step stands on its own, so a crash between two of them loses nothing.
func TestLargeAccountComesBackInBatches(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m, ctx := newMessages(t), t.Context()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	mia, lease := busyUser(t, m), pgtest.TakeLease(t, m.db, "instance", "instance")
	_, err := m.db.LoadOrCreateInstance(ctx, lease, nil)
	check(err)
	run(t, m.db, `UPDATE message SET pinned = true, pinned_at = now(), deleted_at = now()`)
	const checksum = `SELECT (SELECT sum(hashtext(m::text)) FROM message m) + (SELECT sum(hashtext(f::text)) FROM file f)
		+ (SELECT sum(hashtext(u::text)) FROM app_user u)`
	want, wantSum := referringRows(t, m.db, mia), m.count(checksum)
	delete(want, "notification.user_id")
	delete(want, "notification.author_id")

	check(m.db.BeginAccountDeletion(ctx, lease, persistence.AccountDeletion{User: mia, By: m.user, At: 1, UsesTrash: true}))
	check(m.db.RestoreAccount(ctx, lease, protocol.RestoreUser{ID: mia}))
	if step, err := m.db.SettleTrashedAccounts(ctx, 0); err != nil || len(step.Returned) > 0 {
		t.Fatalf("restoring doesn't wait for the deletion: %v, %v", step, err)
	}
	_, err = m.db.DetachDeletedUser(ctx, mia, time.Hour)
	check(err)
	_, err = m.db.DeleteUserRow(ctx, lease, mia, 1)
	check(err)
	check(m.db.RecordPublishedAccountDeletion(ctx, mia))
	if files, err := m.db.DeletedFiles(ctx, protocol.FileID{}, 1); err != nil || len(files) > 0 {
		t.Errorf("the sweeper gets %v, %v", files, err)
	}

	const countTraces = `SELECT count(*) FROM trash_row`
	for steps, isComplete := 0, false; !isComplete; steps++ {
		before := m.count(countTraces)
		step, err := m.db.SettleTrashedAccounts(ctx, 0)
		check(err)
		if n := before - m.count(countTraces); n == 0 || steps > 0 && n > 1000 {
			t.Fatalf("step %d has restored %d rows", steps, n)
		}
		isComplete = len(step.Returned) > 0 && step.Returned[0].IsComplete
	}
	own := persistence.AccountDeletion{User: mia, By: mia, At: 2}
	expectStatus(t, "erasure during the restoration", m.db.BeginAccountErasure(ctx, lease, own), 409)
	if got := referringRows(t, m.db, mia); !maps.Equal(got, want) {
		t.Errorf("got %v\nwant %v", got, want)
	}
	if m.count(checksum) != wantSum {
		t.Error("messages, files or users differ")
	}
}
