package worker

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/sources"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	pollInterval = 2 * time.Second
	retryDelay   = 20 * time.Second // after the database or the storage did not answer
	storeTimeout = 5 * time.Second  // for storing the progress or the outcome of a task
)

// maxAttempts limits, by the state of an import, how often workers begin a task and end without an outcome or a release.
// Then their node has crashed, and the task may be the cause, for example by using up the memory. A check is the first
// to read an export, so it is never repeated. An import reads an export that has passed, so it gets a second attempt.
var maxAttempts = map[string]int{protocol.ImportChecking: 1, protocol.ImportRunning: 2}

// Config configures the worker of a node. Only DatabaseDir and Log are optional.
type Config struct {
	Target        importer.Target
	DiscordReader sources.DiscordReader
	// Dir is a directory for temporary copies of exports. Start deletes it.
	Dir string
	// Open is sources.Open, except in tests.
	Open func(ctx context.Context, platform, path string, options sources.Options) (sources.Source, error)
	// DatabaseDir is the directory of the embedded Postgres. An import stops before it fills that disk.
	DatabaseDir string
	Log         *slog.Logger
}

// Worker carries out imports on this node.
type Worker struct {
	Config
	workerID protocol.AnyID // in the claims of this worker
	cancel   context.CancelFunc
	stopped  chan struct{}
}

// Start starts a worker. The caller must call Stop.
func Start(cfg Config) *Worker {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	ctx, cancel := context.WithCancel(context.Background())
	id := protocol.NewRandomID[protocol.AnyID]()
	w := &Worker{Config: cfg, workerID: id, cancel: cancel, stopped: make(chan struct{})}
	if err := os.RemoveAll(w.Dir); err != nil {
		w.Log.Warn("exports that a stopped server was importing could not be deleted, and need disk space", "error", err)
	}
	go w.run(ctx)
	return w
}

// Stop interrupts the import that is running, so that another node can continue it. It waits at most until ctx ends.
func (w *Worker) Stop(ctx context.Context) error {
	w.cancel()
	select {
	case <-w.stopped:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (w *Worker) run(ctx context.Context) {
	defer close(w.stopped)
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	poll := w.Target.DB.UnlessIdle(func(context.Context) { w.poll(ctx) })
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		poll(ctx)
	}
}

// poll carries out the next task, if there is one.
func (w *Worker) poll(ctx context.Context) {
	defer panics.Log(w.Log, "import")
	claim, err := importdb.ClaimTask(persistence.InBackground(ctx), w.Target.DB, w.workerID)
	switch {
	case err != nil && ctx.Err() == nil && !persistence.IsUnreachable(err): // neither a shutdown nor a database outage
		w.Log.Error("no import can be started", "error", err)
	case err == nil && claim != nil: // claim is nil if no import is waiting
		w.carryOut(ctx, claim)
	}
}

// carryOut carries out the next task of an import, and stores how it has ended.
func (w *Worker) carryOut(ctx context.Context, claim *importdb.ClaimedTask) {
	log := w.Log.With("import", claim.ID, "file", claim.FileName)
	t := &task{Worker: w, ClaimedTask: claim, log: log}
	claimCtx, stopExtending := t.extendClaim(ctx) // claimCtx ends at shutdown, or if this worker loses the claim
	outcome, taskErr := t.try(claimCtx)
	shutdownOrClaimLost := claimCtx.Err() != nil // read this first, because stopExtending cancels claimCtx
	stopExtending()
	storeCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), storeTimeout) // also works during shutdown
	defer cancel()
	var failed *failure
	var storeErr error
	switch {
	case taskErr == nil: // store a success even during shutdown: a retry would report all records as already imported
		log.Info("the next step of an import is complete", "state", outcome.State)
		storeErr = importdb.FinishTask(storeCtx, w.Target.DB, claim.ID, w.workerID, outcome)
	case ctx.Err() != nil: // the node is shutting down, so let another node continue
		storeErr = importdb.ReleaseTask(storeCtx, w.Target.DB, claim.ID, w.workerID, 0 /* no delay */)
	case shutdownOrClaimLost: // no shutdown, so this worker has lost the claim
		log.Info("an import was deleted, or another node continues it")
		storeErr = importdb.ReleaseTask(storeCtx, w.Target.DB, claim.ID, w.workerID, 0 /* no delay */) // this was no crash
	case errors.As(taskErr, &failed):
		log.Info("an import has failed; the owner sees the reason", "error", taskErr)
		outcome = importdb.TaskOutcome{State: protocol.ImportFailed, Error: &failed.text}
		storeErr = importdb.FinishTask(storeCtx, w.Target.DB, claim.ID, w.workerID, outcome)
	default:
		log.Warn("an import was interrupted, because the database or the storage of files does not answer; "+
			"it continues later", "error", taskErr)
		storeErr = importdb.ReleaseTask(storeCtx, w.Target.DB, claim.ID, w.workerID, retryDelay)
	}
	if storeErr != nil {
		log.Warn("how an import has ended could not be stored: it is repeated when its claim expires", "error", storeErr)
	}
}

// failure is an error that a retry would not fix.
type failure struct {
	text string // for the owner
	err  error  // may be nil
}

func (f *failure) Error() string {
	if f.err == nil {
		return f.text
	}
	return f.err.Error()
}

func (f *failure) Unwrap() error { return f.err }

// try carries out a task. It returns a failure if the task panics, or was interrupted too often.
func (t *task) try(ctx context.Context) (outcome importdb.TaskOutcome, err error) {
	if t.Attempts > maxAttempts[t.State] {
		t.log.Error("a node stopped unexpectedly during an import, which now waits until an owner starts it again")
		return outcome, &failure{text: "The server stopped unexpectedly during this import, so it doesn't continue " +
			"automatically. The export may need too much memory. Read the server's log before you try again."}
	}
	if panicErr := panics.Catch(func() { outcome, err = t.checkOrImport(ctx) }); panicErr != nil {
		err = panicErr
	}
	if _, hasPanicked := errors.AsType[*panics.Error](err); hasPanicked {
		t.log.Error("an import has panicked; the owner sees that it has failed", "error", err)
		err = &failure{text: "This export makes the import fail. The log of the server has the details: report them, please."}
	}
	return outcome, err
}
