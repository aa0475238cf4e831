package jobs

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/riverqueue/river"
	"github.com/riverqueue/river/rivertype"

	"github.com/rookery-chat/rookery/persistence"
)

// A delayed push returns to the queue, with longer delays each time. It is dropped when it is too old.
func TestPushDelay(t *testing.T) {
	t.Parallel()
	failed := errors.New("for a test")
	for _, tt := range []struct {
		name   string
		err    error         // of deliver
		age    time.Duration // of the push
		snooze time.Duration // smallest delay that Work must return; 0: none
		want   error         // of Work, if there is no delay
	}{
		{name: "delivered", age: time.Second},
		{name: "failed", err: failed, age: time.Second, want: failed},
		{name: "first delay", err: &persistence.RetryLaterError{After: time.Minute}, age: time.Second, snooze: time.Minute},
		{name: "later delay", err: &persistence.RetryLaterError{After: time.Second}, age: 2 * time.Minute, snooze: 2 * time.Minute},
		{name: "too old", err: &persistence.RetryLaterError{After: time.Second}, age: maxPushAge + time.Minute},
	} {
		w := &pushWorker{deliver: func(context.Context, persistence.Push) error { return tt.err }}
		err := w.Work(t.Context(), &river.Job[pushJob]{JobRow: &rivertype.JobRow{CreatedAt: time.Now().Add(-tt.age)}})
		if snooze, ok := errors.AsType[*river.JobSnoozeError](err); tt.snooze > 0 {
			if !ok || snooze.Duration < tt.snooze {
				t.Errorf("%s: %v", tt.name, err)
			}
		} else if !errors.Is(err, tt.want) {
			t.Errorf("%s: %v", tt.name, err)
		}
	}
}

// Users choose their push services. A service that fails must not fill the log with errors.
func TestFailedPushIsNoError(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		job  rivertype.JobRow
		want string
	}{
		{rivertype.JobRow{Kind: "storage.recount", Queue: river.QueueDefault, Attempt: 1, MaxAttempts: taskAttempts}, "ERROR"},
		{rivertype.JobRow{Kind: pushJob{}.Kind(), Queue: pushQueue, Attempt: 1, MaxAttempts: pushAttempts}, ""},
		{rivertype.JobRow{Kind: pushJob{}.Kind(), Queue: pushQueue, Attempt: pushAttempts, MaxAttempts: pushAttempts}, "WARN"},
	} {
		var out strings.Builder
		errorLogger{slog.New(slog.NewTextHandler(&out, nil))}.HandleError(t.Context(), &tt.job, errors.New("push service answers 500"))
		if got := out.String(); (tt.want == "") != (got == "") || !strings.Contains(got, tt.want) {
			t.Errorf("attempt %d of %s: %q", tt.job.Attempt, tt.job.Kind, got)
		}
	}
}
