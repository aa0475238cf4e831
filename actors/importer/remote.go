package importer

import (
	"cmp"
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// Remote is a Source that reads a running server. Its parts have everything but the messages, which would take too long
// to read twice. For the same reason, a dry run opens none of its files.
type Remote interface {
	Source
	Sampler
	// RunName identifies an interrupted import in place of the origin, so that no other source continues it.
	RunName() string
	// Warnings say what the import would miss, and how to change that.
	Warnings() []string
	// ReadHistory passes on the messages that are new. It reports its progress on a scale up to WholeHistory.
	ReadHistory(ctx context.Context, out HistoryOutput) error
}

// WholeHistory is the size of steps whose amount of work isn't known in advance.
const WholeHistory = 1_000_000

// HistoryOutput also remembers how far each channel or thread was read.
type HistoryOutput interface {
	Output
	// Cursor returns what Advance has last stored, or "".
	Cursor(place Key) (cursor string, isOfThisRun bool, err error)
	// Advance stores a cursor together with everything that was added.
	Advance(place Key, cursor string) error
}

// ErrUnreachable from Source.OpenFile stops the import, which would otherwise go on without files.
var ErrUnreachable = errors.New("the download failed")

// Values of Progress.Phase, as in protocol.ImportProgress.
const (
	phaseStructure = "STRUCTURE"
	phaseFetching  = "FETCHING"
)

// remoteSteps returns the steps up to the one that stores the messages. They all repeat, because the origin keeps changing.
func remoteSteps(source Remote, parts []Step, store Step) []Step {
	for i, part := range parts {
		parts[i].Phase, parts[i].Repeats = phaseStructure, true
		parts[i].Run = func(ctx context.Context, s *Store) error {
			err := part.Run(ctx, s)
			if s.IsDryRun() {
				return err
			}
			return cmp.Or(err, s.Reload(context.WithoutCancel(ctx))) // no node may go on with the old permissions
		}
	}
	fetch := Step{Name: "fetching messages", Phase: phaseFetching, Size: WholeHistory, Repeats: true, DeletesInput: true}
	fetch.Run = func(ctx context.Context, s *Store) error {
		if s.IsDryRun() {
			return s.sampleOrder(ctx, source)
		}
		w, err := newRecordWriter(ctx, s, source)
		if err != nil {
			return err
		}
		w.toRecords = func(done int64) int64 { return done }
		if err := source.ReadHistory(ctx, w); err != nil {
			return err
		}
		return w.flush()
	}
	store.Size = WholeHistory
	return append(parts, fetch, store)
}

// Cursor implements HistoryOutput.
func (w *recordWriter) Cursor(place Key) (string, bool, error) {
	return w.Import.State(w.ctx, "cursor", w.idOf("channel", place))
}

// Advance implements HistoryOutput.
func (w *recordWriter) Advance(place Key, to string) error {
	w.queueUpdate(cursor{w.Import, w.idOf("channel", place), to})
	return w.flush()
}

type cursor struct {
	run   *importdb.Import
	place protocol.AnyID
	value string
}

func (c cursor) Store(ctx context.Context, tx pgx.Tx) error {
	return c.run.SetState(ctx, tx, "cursor", c.place, c.value)
}
