package writebehind_test

import (
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/writebehind"
)

func TestLockedRowDelaysOnlyItsActor(t *testing.T) {
	t.Parallel()
	const actors, writes, blocked = 10, 5, 4
	db := newEntryDB(t)
	w := newWriter(t, db, writebehind.Config{Lanes: 1, LockTimeout: 20 * time.Millisecond})
	var leases []persistence.Lease
	for i := range actors {
		lease := persistence.Lease{Kind: "channel", ID: string(rune('a' + i))}
		var err error
		if lease.Epoch, err = db.TakeLease(t.Context(), lease.Kind, lease.ID, "node"); err != nil {
			t.Fatal(err)
		}
		leases = append(leases, lease)
	}
	lock, err := db.Pool().Begin(t.Context())
	if err == nil {
		_, err = lock.Exec(t.Context(), `SELECT FROM actor_lease WHERE id = $1 FOR UPDATE`, leases[blocked].ID)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer lock.Rollback(t.Context())

	var others, waiting results
	for n := range writes {
		for i, lease := range leases {
			if i == blocked {
				enqueue(t, w, lease, waiting.done(n), newEntry(lease, n))
			} else {
				enqueue(t, w, lease, others.done(i*writes+n), newEntry(lease, n))
			}
		}
		others.wait(t)
	}
	if stored := storedNumbers(t, db, leases[blocked].ID); len(stored) > 0 {
		t.Fatalf("the lock doesn't block: %v are stored", stored)
	}
	lock.Rollback(t.Context())
	waiting.wait(t)
	if failed := slices.Concat(others.failed(), waiting.failed()); len(failed) > 0 || !slices.Equal(waiting.order, firstNumbers(writes)) {
		t.Errorf("%v have failed; the blocked writes completed as %v", failed, waiting.order)
	}
	for _, lease := range leases {
		if stored := storedNumbers(t, db, lease.ID); !slices.Equal(stored, firstNumbers(writes)) {
			t.Errorf("%s has stored %v", lease, stored)
		}
	}
}
