package jobs

import (
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"
	"github.com/riverqueue/river"

	"github.com/rookery-chat/rookery/persistence"
)

// The pushes of reminders have their own queue, so that a large event doesn't delay mentions.
const (
	reminderQueue   = "reminder"
	reminderWorkers = 4 // per node
	pushesPerJob    = 200
)

// DeliverReminders sends pushes, and returns those that should be tried again.
type DeliverReminders func(context.Context, []persistence.ReminderPush) (failed []persistence.ReminderPush, err error)

type reminderJob struct {
	Pushes  []persistence.ReminderPush `json:"pushes"`
	Retries int                        `json:"retries,omitempty"`
}

func (reminderJob) Kind() string { return "reminder.push" }

// InsertOpts returns the options with which river stores each job.
func (reminderJob) InsertOpts() river.InsertOpts {
	return river.InsertOpts{Queue: reminderQueue, MaxAttempts: pushAttempts}
}

type reminderWorker struct {
	river.WorkerDefaults[reminderJob]
	deliver DeliverReminders
}

func (w *reminderWorker) Work(ctx context.Context, j *river.Job[reminderJob]) error {
	failed, err := w.deliver(ctx, j.Args.Pushes)
	if err != nil || len(failed) == 0 {
		return err
	}
	rest := reminderJob{Pushes: failed, Retries: j.Args.Retries + 1}
	return retryRest(ctx, j.Queue, rest, rest.Retries)
}

// EnqueueReminderPushes is a persistence.EnqueueReminderPushes. It needs the context of a ScheduledTask.
func EnqueueReminderPushes(ctx context.Context, tx pgx.Tx, list []persistence.ReminderPush) error {
	var params []river.InsertManyParams
	for pushes := range slices.Chunk(list, pushesPerJob) {
		params = append(params, river.InsertManyParams{Args: reminderJob{Pushes: pushes}})
	}
	if _, err := river.ClientFromContext[pgx.Tx](ctx).InsertManyTx(ctx, tx, params); err != nil {
		return fmt.Errorf("store pushes of reminders: %w", err)
	}
	return nil
}
