package jobs

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/riverqueue/river"

	"github.com/rookery-chat/rookery/protocol"
)

// Emails have their own queue, which only nodes with an SMTP server work on.
const (
	emailQueue    = "email"
	emailWorkers  = 1  // per node, because some providers allow only three connections at once
	emailAttempts = 14 // with river's backoff, all attempts span about a day
)

// emailJob has only an ID, so that nothing personal stays in the queue when an account is deleted.
type emailJob struct {
	ID protocol.AnyID `json:"id"`
}

func (emailJob) Kind() string { return "email.send" }

type emailWorker struct {
	river.WorkerDefaults[emailJob]
	send func(ctx context.Context, email protocol.AnyID) error
}

func (w *emailWorker) Work(ctx context.Context, j *river.Job[emailJob]) error {
	return w.send(ctx, j.Args.ID)
}

// SetEmailEnabled says whether this node queues emails. From the first time that it does, it also sends them. Calls must not overlap.
func (r *Runner) SetEmailEnabled(isEnabled bool) error {
	if !isEnabled {
		r.db.DisableEmail()
		return nil
	}
	if !r.hasEmailQueue {
		if err := r.client.Queues().Add(emailQueue, queueWith(emailWorkers)); err != nil {
			return fmt.Errorf("start the email queue: %w", err)
		}
		r.hasEmailQueue = true
	}
	r.db.EnableEmail(r.enqueueEmail)
	return nil
}

func (r *Runner) enqueueEmail(ctx context.Context, tx pgx.Tx, email protocol.AnyID) error {
	if _, err := r.client.InsertTx(ctx, tx, emailJob{email}, &river.InsertOpts{Queue: emailQueue, MaxAttempts: emailAttempts}); err != nil {
		return fmt.Errorf("store email job: %w", err)
	}
	return nil
}
