package jobs

import (
	"context"
	"sync"

	"github.com/jackc/pgx/v5"
	"github.com/riverqueue/river/riverdriver"
	"github.com/riverqueue/river/rivertype"
)

// idleDriver pauses river's completer while this node has no jobs. That goroutine looks for results to store 20 times a
// second, and has no setting for it. So the call that has stored the last result returns only when the next job is fetched.
// It holds no connection meanwhile. Don't use river's Subscribe: its events would be late.
type idleDriver struct {
	riverdriver.Driver[pgx.Tx]

	mu         sync.Mutex
	changed    sync.Cond
	unfinished map[int64]int // attempts without a stored result, by job; if river drops a result, there are no more pauses
	isStopping bool
}

func newIdleDriver(driver riverdriver.Driver[pgx.Tx]) *idleDriver {
	d := &idleDriver{Driver: driver, unfinished: map[int64]int{}}
	d.changed.L = &d.mu
	return d
}

func (d *idleDriver) GetExecutor() riverdriver.Executor {
	return idleExecutor{d.Driver.GetExecutor(), d}
}

func (d *idleDriver) begin(jobs []*rivertype.JobRow) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, job := range jobs {
		d.unfinished[job.ID]++
	}
	d.changed.Broadcast()
}

func (d *idleDriver) finishAndAwaitMore(ids []int64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, id := range ids {
		d.unfinished[id]--
		if d.unfinished[id] <= 0 {
			delete(d.unfinished, id)
		}
	}
	for len(d.unfinished) == 0 && !d.isStopping {
		d.changed.Wait()
	}
}

// stop ends the pauses, because a stopping client waits for its completer.
func (d *idleDriver) stop() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.isStopping = true
	d.changed.Broadcast()
}

type idleExecutor struct {
	riverdriver.Executor

	driver *idleDriver
}

func (e idleExecutor) JobGetAvailable(
	ctx context.Context, params *riverdriver.JobGetAvailableParams,
) (*riverdriver.JobGetAvailableResult, error) {
	fetched, err := e.Executor.JobGetAvailable(ctx, params)
	if err == nil {
		e.driver.begin(fetched.Jobs)
	}
	return fetched, err
}

func (e idleExecutor) JobSetStateIfRunningMany(
	ctx context.Context, params *riverdriver.JobSetStateIfRunningManyParams,
) ([]*rivertype.JobRow, error) {
	rows, err := e.Executor.JobSetStateIfRunningMany(ctx, params)
	if err == nil {
		e.driver.finishAndAwaitMore(params.ID)
	}
	return rows, err
}
