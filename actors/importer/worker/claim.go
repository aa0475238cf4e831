package worker

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	extendInterval = 2 * time.Second // also how often clients see progress
	// extendTimeout is how long a task goes on while its claim cannot be extended. The task must stop before the claim
	// expires, because another worker then takes the import. The margin of 8 seconds covers the longest time between two
	// checks of this timeout: extendInterval (2 seconds) plus storeTimeout (5 seconds).
	extendTimeout = importdb.ClaimTime - 8*time.Second
)

// extendClaim starts a goroutine that periodically extends the claim and stores the progress of the task, until stop is
// called. claimCtx is cancelled when the claim is lost, when ctx ends, and by stop.
func (t *task) extendClaim(ctx context.Context) (claimCtx context.Context, stop func()) {
	claimCtx, cancel := context.WithCancel(ctx)
	goroutineEnded := make(chan struct{})
	stopRequested := make(chan struct{}) // unlike cancel, closing it lets a running storeProgress finish
	go func() {
		defer close(goroutineEnded)
		defer cancel() // without extensions, the task must stop
		defer panics.Log(t.log, "extend the claim of an import")
		ticker := time.NewTicker(extendInterval)
		defer ticker.Stop()
		lastExtended := time.Now()
		for {
			select {
			case <-stopRequested:
				return
			case <-claimCtx.Done():
				return
			case <-ticker.C:
			}
			hasClaim, err := t.storeProgress(claimCtx)
			switch {
			case err == nil && hasClaim:
				lastExtended = time.Now()
			case err == nil: // the import was deleted, or another worker has claimed it
				cancel()
			case time.Since(lastExtended) > extendTimeout: // storeProgress has been failing for too long
				cancel()
			}
		}
	}()
	return claimCtx, func() {
		close(stopRequested)
		<-goroutineEnded
		cancel()
	}
}

// storeProgress stores the progress of the task, which also extends its claim.
func (t *task) storeProgress(ctx context.Context) (hasClaim bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	p := t.progress.Load()
	if p == nil { // the task has not begun its first phase, in which it copies the uploaded parts into one file
		p = &protocol.ImportProgress{Phase: phaseCopying}
	}
	shown := *p
	shown.WaitSeconds = int64(t.wait.Left().Seconds())
	return importdb.ExtendClaim(ctx, t.Target.DB, t.ID, t.workerID, shown)
}
