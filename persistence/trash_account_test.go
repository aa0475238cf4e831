package persistence_test

import (
	"maps"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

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
