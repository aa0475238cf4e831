package backup

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol/panics"
	"github.com/rookery-chat/rookery/protocol/retry"
)

// A file takes one slot while it is transferred, and a large one takes several, because the client of a bucket keeps up to
// about 32 MiB of an upload in memory. So 32 small files or 4 large ones are in flight, with about 128 MiB at most.
const (
	transferSlots   = 32
	bytesPerSlot    = 2 << 20
	maxSlotsPerFile = 8
)

// busySchedule pauses for 1 to 2 seconds at first, and for 8 to 16 at last.
var busySchedule = retry.Schedule{First: 1500 * time.Millisecond, Longest: 12 * time.Second, Jitter: 1.0 / 3, Attempts: 5}

// transfers works on many files at a time.
type transfers struct {
	ctx   context.Context // ends with the first error
	group *errgroup.Group
	slots *semaphore.Weighted
}

// runTransfers calls list, waits for the transfers that it has started, and returns the first error of any of them.
func runTransfers(ctx context.Context, list func(context.Context, *transfers) error) error {
	t := &transfers{slots: semaphore.NewWeighted(transferSlots)}
	t.group, t.ctx = errgroup.WithContext(ctx)
	t.group.Go(func() (err error) {
		defer panics.Recover(&err)
		return list(t.ctx, t)
	})
	err := t.group.Wait()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return err
}

// start waits until there is room for a file of the given size, and then runs transfer on another goroutine.
func (t *transfers) start(size int64, transfer func() error) error {
	slots := min(1+size/bytesPerSlot, maxSlotsPerFile)
	if err := t.slots.Acquire(t.ctx, slots); err != nil {
		return err
	}
	t.group.Go(func() (err error) {
		defer t.slots.Release(slots)
		defer panics.Recover(&err)
		return transfer()
	})
	return nil
}

// whileBusy repeats a transfer that a bucket has refused for now, up to four times. The file keeps its slots while it
// waits, so the more the bucket refuses, the fewer files are in flight.
func whileBusy(ctx context.Context, transfer func() error) (err error) {
	busySchedule.Run(ctx, func() (isDone bool) {
		err = transfer()
		return !blob.IsBusy(err)
	})
	return err
}
