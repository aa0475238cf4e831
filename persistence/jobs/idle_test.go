package jobs

import (
	"context"
	"testing"

	"github.com/riverqueue/river"

	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// The completer stores each result before it pauses, and continues with the next job. Its late events show the pause.
func TestCompleterPausesBetweenJobs(t *testing.T) {
	t.Parallel()
	db := newDB(t)
	r := startNode(t, Config{DB: db, SendEmail: func(context.Context, protocol.AnyID) error { return nil }})
	events, unsubscribe := r.client.Subscribe(river.EventKindJobCompleted)
	defer unsubscribe()
	for round := range 3 {
		inserted, err := r.client.Insert(t.Context(), emailJob{}, &river.InsertOpts{Queue: TaskQueue(protocol.CurrentRevision)})
		if err != nil {
			t.Fatal(err)
		}
		if round > 0 {
			receive(t, "the completer continues", events)
		}
		pgtest.Eventually(t, "the result is stored", func() bool {
			job, err := r.client.JobGet(t.Context(), inserted.Job.ID)
			return err == nil && job.FinalizedAt != nil
		})
		if len(events) > 0 {
			t.Fatal("the completer didn't pause")
		}
	}
}
