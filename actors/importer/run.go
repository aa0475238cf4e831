package importer

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// Target is the instance into which an import copies. Its nodes may be running or stopped.
type Target struct {
	DB    *persistence.DB
	Blobs *blob.Store
	// URL is where browsers reach the instance; empty: links to imported messages stay as they are.
	URL string
	// RefusedTypes are the media types that users may not upload.
	RefusedTypes []string
	// Reload makes the running nodes load what was imported.
	Reload func(ctx context.Context) error
}

// Job is an import that is ready to begin.
type Job struct {
	Origin string   // see Source.Origin
	Found  []Found  // what the source has
	Notes  []string // what people should know before the import
	Steps  []Step
	// Warning is optional, and comes before everything else.
	Warning string
	// Communities has the names of the communities that must exist afterwards.
	Communities map[protocol.CommunityID]string
	// Damage is optional. It does what Damageable.Damage does.
	Damage func() error

	isReread bool                       // see HistoryOptions
	review   *protocol.PermissionReview // a step sets it
}

var errNothingFound = errors.New("there is nothing to import")

func (j Job) isEmpty() bool {
	return !slices.ContainsFunc(j.Found, func(f Found) bool { return f.Count > 0 })
}

func (j Job) damage() error {
	if j.Damage == nil {
		return nil
	}
	return j.Damage()
}

// Found is how many records of a kind the source has.
type Found struct {
	Kind  Kind
	Count int64
}

// Step is a part of an import. Steps run one after the other.
type Step struct {
	Name  string // unique in a job, and the same after an interruption
	Size  int64  // how much work it is: about the number of rows
	Phase string // each phase has its own progress; most jobs have only the empty one
	// Forecast estimates how long Run will take, for the progress of all phases. It may be nil.
	Forecast func() time.Duration
	// Run does the work. After an interruption it is called again, and must not store a record twice.
	Run func(ctx context.Context, s *Store) error
	// DeletesInput is true if Run deletes each record from its input, such as the spool, after storing it. After an
	// interruption, such a step does not see and count these records again.
	DeletesInput bool
	// Repeats is true if the step runs again after an interruption even though it was complete, because the import may
	// be continued with a newer export.
	Repeats bool
}

// isDone reports whether a step can be skipped, because this import completed it before an interruption. The map holds
// the steps that began before the interruption, by name.
func (s Step) isDone(earlier map[string]importdb.Step) bool {
	return earlier[s.Name].Done && !s.Repeats
}

// Options say how an import runs, and what it reports meanwhile.
type Options struct {
	// DB is the database of the target, for NewJob, which only reads it. It is nil in a dry run without one.
	DB *persistence.DB
	// OpenChannels is for NewJob, too. It makes the public channels of the export public here, even if an earlier
	// import has made them private.
	OpenChannels bool
	// KeepsMessages is for Copy: see importdb.Import.
	KeepsMessages bool

	Details io.Writer // gets a line for each record that was repaired or left out; nil: none
	// OnProgress is called several times a second, unless it is nil. It must not block.
	OnProgress func(Progress)
	// OnContinue is called before Copy continues an interrupted import, unless it is nil.
	OnContinue func()
}

// InterruptedError is an error after which the same import can continue.
type InterruptedError struct{ error }

func (e *InterruptedError) Unwrap() error { return e.error }

// Copy carries out a job, or continues it, and stores that it is complete. The caller must call Target.Reload afterwards.
func Copy(ctx context.Context, target Target, job Job, options Options) (protocol.ImportResult, error) {
	if job.isEmpty() {
		return protocol.ImportResult{}, errNothingFound
	}
	run, err := importdb.Start(ctx, target.DB, job.Origin)
	if err != nil {
		return protocol.ImportResult{}, err
	}
	defer run.Close()
	run.KeepsMessages = options.KeepsMessages
	if err := job.renewPurged(ctx, target.DB, run); err != nil {
		return protocol.ImportResult{}, err
	}
	if job.isReread {
		if err := run.BeginReread(ctx, job.Origin, storeStep); err != nil {
			return protocol.ImportResult{}, err
		}
	}
	if run.Continued && options.OnContinue != nil {
		options.OnContinue()
	}
	fullReport, err := runSteps(ctx, target, run, job, options)
	if err != nil {
		return protocol.ImportResult{}, &InterruptedError{err}
	}
	result := fullReport.result()
	result.Permissions = job.permissionReview()
	if result.CommunityIDs, err = run.CreatedCommunities(ctx); err != nil {
		return result, err
	}
	if err := run.Finish(ctx); err != nil {
		return result, err
	}
	if err := job.checkNoneDeleted(ctx, target.DB); err != nil {
		return result, errors.Join(err, target.Reload(ctx)) // for the rest of the import
	}
	return result, nil
}

// runSteps runs the steps that are not done yet, and those that repeat. It returns the report of all steps.
func runSteps(ctx context.Context, target Target, run *importdb.Import, job Job,
	options Options) (fullReport report, err error) {
	stored, err := run.Steps(ctx)
	if err != nil {
		return nil, err
	}
	earlier := make(map[string]importdb.Step, len(stored)) // the steps that began before an interruption
	for _, begun := range stored {
		earlier[begun.Name] = begun
	}
	fullReport = report{}
	meter := newProgressMeter(options, job.Steps, earlier)
	for _, step := range job.Steps {
		store := &Store{Target: target, Import: run, step: step.Name, size: step.Size, report: report{}, details: options.Details}
		store.progress = func(done int64) { meter.update(step, done) }
		if before, hasBegun := earlier[step.Name]; hasBegun {
			if err := json.Unmarshal(before.Report, &store.report); err != nil {
				return nil, fmt.Errorf("read the report of an interrupted import: %w", err)
			}
		}
		if !step.isDone(earlier) {
			meter.beginStep(step)
			if err := store.runStep(ctx, step); err != nil {
				return nil, fmt.Errorf("%s: %w", Printable(step.Name), err)
			}
			meter.completeStep(step)
		}
		fullReport.merge(store.report)
	}
	return fullReport, nil
}

// runStep runs a step, or continues it, and stores that it is done.
func (s *Store) runStep(ctx context.Context, step Step) error {
	if !step.DeletesInput {
		// After an interruption, the step reads all records again, and counts them again unless it has already added them.
		// So keep only the counts of the added records.
		s.report = s.report.restarted()
	}
	s.Progress(0) // shows the name of the step
	if err := step.Run(ctx, s); err != nil {
		return err
	}
	// Import.Store stores rows and the state of their step in one transaction. Here only the state is left to store.
	writeNoRows := func(pgx.Tx) error { return nil }
	completedStep := func() importdb.Step { return s.state(true /* done */) }
	return s.Import.Store(ctx, writeNoRows, completedStep)
}

// UpdateSearch adds the imported messages to the search index, so that searches find them at once. Jobs run it as an
// additional step, after all messages are stored.
func UpdateSearch(ctx context.Context, s *Store) error {
	if s.IsDryRun() {
		return nil
	}
	for {
		hasMore, err := s.DB.IndexMessages(ctx, protocol.InstantOf(time.Now()))
		if err != nil || !hasMore {
			return err
		}
	}
}
