package importer

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// Remote is a Source that reads a running server. Its parts have everything but the messages, which would take too long
// to read twice. For the same reason, a dry run opens none of its files. OpenFile and FetchReactors are called concurrently.
type Remote interface {
	Source
	Sampler
	// RunName identifies an interrupted import in place of the origin, so that no other source continues it.
	RunName() string
	// Warnings say what the import would miss, and how to change that.
	Warnings() []string
	// Consent returns the owner's answer to the review of an earlier preview.
	Consent() protocol.ImportConsent
	// Withhold makes ReadHistory leave some channels and their threads to a later import.
	Withhold(channels map[Key]bool)
	HistoryOptions() HistoryOptions
	// PlanHistory finds out what ReadHistory has to read. cursorOf returns the Page.Cursor at which a place continues, or "".
	PlanHistory(ctx context.Context, cursorOf func(place Key) (string, error)) (Workload, error)
	// ReadHistory passes on the messages that are new. It reports its progress on a scale up to WholeHistory.
	ReadHistory(ctx context.Context, out HistoryOutput) error
	// RereadChannels says what ReadHistory has read with HistoryOptions.Reread.
	RereadChannels() []RereadChannel
	// FetchReactors returns the users of an UnfetchedReaction.
	FetchReactors(ctx context.Context, path string) ([]User, error)
}

// HistoryOptions are the owner's choices about the messages of a Remote.
type HistoryOptions struct {
	Reactions     bool // fetch who has reacted
	Reread        bool // begin with the first message, not where the last import has ended
	RemoveDeleted bool // with Reread
}

// WholeHistory is the size of steps whose amount of work isn't known in advance.
const WholeHistory = 1_000_000

// HistoryOutput also remembers how far each channel or thread was read.
type HistoryOutput interface {
	Output
	// Advance stores a cursor together with everything that was added.
	Advance(page Page) error
}

// Page is what a Remote has read of a channel or thread since the last cursor.
type Page struct {
	Place    Key
	IsThread bool // Place is also the key of its first message
	Cursor   string
	Messages []Key // including those that are left out
}

// ErrUnreachable from Source.OpenFile stops the import, which would otherwise go on without files.
var ErrUnreachable = errors.New("the download failed")

// ErrUnavailable from a Remote means that the import should go on without a file or reaction, and try again later.
var ErrUnavailable = errors.New("it is unavailable")

// Values of Progress.Phase, as in protocol.ImportProgress.
const (
	phaseStructure = "STRUCTURE"
	phaseFetching  = "FETCHING"
	phaseReactions = "REACTIONS"
	phaseFiles     = "FILES"
)

// remoteSteps returns the steps of a Remote. They all repeat, because the origin keeps changing.
func remoteSteps(source Remote, parts []Step, store, index Step) []Step {
	j := &remoteJob{source: source}
	for i, part := range parts {
		parts[i].Phase, parts[i].Repeats = phaseStructure, true
		parts[i].Forecast = func() time.Duration { return time.Duration(part.Size) * timePerRecord }
		parts[i].Run = func(ctx context.Context, s *Store) error {
			err := part.Run(ctx, s)
			if s.IsDryRun() {
				return err
			}
			return cmp.Or(err, s.Reload(context.WithoutCancel(ctx))) // no node may go on with the old permissions
		}
	}
	fetch := j.step("fetching messages", phaseFetching, j.fetch)
	fetch.Size, fetch.DeletesInput, fetch.Forecast = WholeHistory, true, j.workload.fetching
	readHistory := fetch.Run
	fetch.Run = func(ctx context.Context, s *Store) error {
		if s.IsDryRun() {
			return s.sampleOrder(ctx, source)
		}
		return readHistory(ctx, s)
	}
	store.Size, store.Forecast = WholeHistory, j.workload.storing
	reactions := j.step("reactions (the messages can be read now)", phaseReactions, j.fetchReactions)
	reactions.Size, reactions.Forecast = WholeHistory, j.workload.reacting
	files := j.step("missing files", phaseFiles, (*recordWriter).retryDownloads)
	files.Size = WholeHistory
	return slices.Concat([]Step{j.step("estimating the history", phaseStructure, j.plan)}, parts,
		[]Step{fetch, store, j.step("publishing messages", "", j.publish), index, reactions, files})
}

// remoteJob has what the steps of a Remote share.
type remoteJob struct {
	source   Remote
	workload Workload
}

// step returns a step that a dry run skips.
func (j *remoteJob) step(name, phase string, run func(*recordWriter) error) Step {
	return Step{Name: name, Phase: phase, Repeats: true, Run: func(ctx context.Context, s *Store) error {
		if s.IsDryRun() {
			return nil
		}
		w, err := newRecordWriter(ctx, s, j.source)
		if err != nil {
			return err
		}
		w.toRecords = func(done int64) int64 { return done }
		return run(w)
	}}
}

func (j *remoteJob) plan(w *recordWriter) (err error) {
	if j.workload, err = j.source.PlanHistory(w.ctx, w.cursorOf); err != nil {
		return err
	}
	spooled, err := w.Import.CountSpooled(w.ctx)
	if err != nil {
		return err
	}
	reactions, _, err := w.Import.CountPending(w.ctx, j.source.RunName())
	j.workload.Messages += float64(spooled)
	if j.workload.Reactions += float64(reactions); !j.source.HistoryOptions().Reactions {
		j.workload.Reactions = 0
	}
	return err
}

func (j *remoteJob) fetch(w *recordWriter) error {
	if err := w.lookAhead(func(out *lookahead) error { return j.source.ReadHistory(w.ctx, out) }); err != nil {
		return err
	}
	return w.SettleLists(w.ctx, importdb.Lists{}) // the members of private threads come with their history
}

// publish makes the nodes show the messages now, unless the import is about to end.
func (j *remoteJob) publish(w *recordWriter) error {
	options := j.source.HistoryOptions()
	if options.Reread {
		if err := w.findDeleted(); err != nil {
			return err
		}
	}
	reactions, files, err := w.Import.CountPending(w.ctx, j.source.RunName())
	if err != nil || files == 0 && (reactions == 0 || !options.Reactions) {
		return err
	}
	return w.Reload(w.ctx)
}

func (j *remoteJob) fetchReactions(w *recordWriter) error {
	messages, _, err := w.Import.CountPending(w.ctx, j.source.RunName())
	switch {
	case err != nil || messages == 0:
		return err
	case j.source.HistoryOptions().Reactions:
		return w.fetchReactions(messages)
	}
	w.LeaveOutMany("all channels", KindReaction, "they were skipped, and a later import can add them (counted by message)", messages)
	return nil
}

// cursorOf gives a reread cursors of its own, because it may continue a run that has listed no messages.
func (w *recordWriter) cursorOf(place Key) (string, error) {
	if !w.remote.HistoryOptions().Reread {
		value, _, err := w.Import.State(w.ctx, "cursor", w.idOf("channel", place))
		return value, err
	}
	value, isOfThisRun, err := w.Import.State(w.ctx, "cursor", w.idOf("listing", place))
	if !isOfThisRun {
		value = ""
	}
	return value, err
}

// Advance implements HistoryOutput.
func (l *lookahead) Advance(page Page) error {
	next := cursor{l.Import, l.idOf("channel", page.Place), page.Cursor}
	if !l.remote.HistoryOptions().Reread {
		return l.flush(next)
	}
	listing := importdb.Listing{Run: l.Import}
	for _, key := range page.Messages {
		listing.Messages = append(listing.Messages, l.idOf("message", key))
	}
	if page.IsThread {
		listing.Thread = l.idOf("message", page.Place)
	}
	return l.flush(next, listing, cursor{l.Import, l.idOf("listing", page.Place), page.Cursor})
}

type cursor struct {
	run   *importdb.Import
	place protocol.AnyID
	value string
}

func (c cursor) Store(ctx context.Context, tx pgx.Tx) error {
	return c.run.SetState(ctx, tx, "cursor", c.place, c.value)
}
