package jobs

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/riverqueue/river"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Pushes have their own queue, so that tasks need not wait for slow push services.
const (
	pushQueue    = "push"
	pushWorkers  = 16               // per node; actors/service/push lets a single user occupy only a few of these workers
	pushAttempts = 5                // with river's backoff, all attempts span about five minutes
	maxPushAge   = 10 * time.Minute // an older push is dropped instead of postponed
)

type pushJob struct{ persistence.Push }

func (pushJob) Kind() string { return "push.deliver" }

// InsertOpts returns the options with which river stores each job.
func (pushJob) InsertOpts() river.InsertOpts {
	return river.InsertOpts{Queue: pushQueue, MaxAttempts: pushAttempts}
}

type pushWorker struct {
	river.WorkerDefaults[pushJob]
	deliver func(ctx context.Context, p persistence.Push) error
}

// Work sends one push. River retries after an ordinary error. After a RetryLaterError, the job is postponed by the
// requested delay or by its own age, whichever is longer. So the delays roughly double.
func (w *pushWorker) Work(ctx context.Context, j *river.Job[pushJob]) error {
	err := w.deliver(ctx, j.Args.Push)
	retryLater, ok := errors.AsType[*persistence.RetryLaterError](err)
	if !ok {
		return err
	}
	age := time.Since(j.CreatedAt)
	if age > maxPushAge {
		return nil // drops the push: river counts the job as completed
	}
	return river.JobSnooze(max(retryLater.After, age))
}

// EnqueuePushes adds pushes to the queue, as a part of the transaction.
func (r *Runner) EnqueuePushes(ctx context.Context, tx pgx.Tx, list []persistence.Push) error {
	if len(list) == 0 {
		return nil
	}
	params := make([]river.InsertManyParams, len(list))
	for i, p := range list {
		params[i].Args = pushJob{p}
	}
	if _, err := r.client.InsertManyFastTx(ctx, tx, params); err != nil {
		return fmt.Errorf("store pushes: %w", err)
	}
	return nil
}

// sweepPushes returns the step of a task that deletes the push jobs that ended over ten minutes ago. River would keep
// them for three days, but only the jobs of tasks are needed for that long.
func sweepPushes(db *persistence.DB) StepFunc {
	const jobsPerStep = 5000
	return func(ctx context.Context, _ protocol.Instant) (more bool, err error) {
		tag, err := db.Pool().Exec(ctx, `
			DELETE FROM `+schema+`.river_job WHERE id IN (
				SELECT id FROM `+schema+`.river_job
				WHERE queue = ANY ($1) AND state IN ('completed', 'cancelled', 'discarded')
					AND finalized_at < now() - interval '10 minutes'
				LIMIT $2)`, []string{pushQueue, reminderQueue}, jobsPerStep)
		if err != nil {
			return false, fmt.Errorf("sweep pushes: %w", err)
		}
		return tag.RowsAffected() == jobsPerStep, nil
	}
}
