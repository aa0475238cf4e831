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
	pushQueue    = persistence.PushQueue
	pushWorkers  = 16               // per node; actors/service/push lets a single user occupy only a few of these workers
	pushAttempts = 5                // with river's backoff, all attempts span about five minutes
	maxPushAge   = 10 * time.Minute // an older push is dropped instead of postponed

	firstRetryDelay = 15 * time.Second // doubles with each retry
)

type pushJob struct{ persistence.Push }

func (pushJob) Kind() string { return persistence.PushKind }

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

// alertJob sends the pushes of a message that notifies by its community's default level.
type alertJob struct {
	persistence.AlertPush
	Retries int `json:"retries,omitempty"`
}

func (alertJob) Kind() string { return persistence.AlertKind }

// DeliverAlerts sends pushes, and returns the subscriptions that should be tried again.
type DeliverAlerts func(context.Context, persistence.AlertPush) (remaining []protocol.AnyID, err error)

type alertWorker struct {
	river.WorkerDefaults[alertJob]
	deliver DeliverAlerts
}

func (w *alertWorker) Work(ctx context.Context, j *river.Job[alertJob]) (err error) {
	rest := j.Args
	rest.Retries++
	if rest.Subscriptions, err = w.deliver(ctx, j.Args.AlertPush); err != nil || len(rest.Subscriptions) == 0 {
		return err
	}
	return retryRest(ctx, j.Queue, rest, rest.Retries)
}

// retryRest moves failed pushes to a new job, because retrying the current one would repeat the others.
func retryRest(ctx context.Context, queue string, rest river.JobArgs, retry int) error {
	if retry == pushAttempts {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second) // they may have failed because the node is stopping
	defer cancel()
	later := &river.InsertOpts{Queue: queue, MaxAttempts: pushAttempts, ScheduledAt: time.Now().Add(firstRetryDelay << (retry - 1))}
	_, err := river.ClientFromContext[pgx.Tx](ctx).Insert(ctx, rest, later)
	return err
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
				LIMIT $2)`, []string{pushQueue, reminderQueue, persistence.AlertQueue}, jobsPerStep)
		if err != nil {
			return false, fmt.Errorf("sweep pushes: %w", err)
		}
		return tag.RowsAffected() == jobsPerStep, nil
	}
}
