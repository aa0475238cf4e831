package job

import (
	"context"
	"log/slog"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// clearForwardsTimeout is how long the answer to a deletion waits for the forwards. After that, Continue takes over.
const clearForwardsTimeout = 3 * time.Second

// OrphanedForwards deletes the content of the forwards whose originals were deleted.
type OrphanedForwards struct {
	DB      *persistence.DB
	Cluster dispatch.Asker
	Log     *slog.Logger
}

// ClearOf clears one batch of the forwards of messages that a user has just deleted, even if the client disconnects in
// the meantime.
func (f OrphanedForwards) ClearOf(ctx context.Context, deleted ...protocol.MessageID) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), clearForwardsTimeout)
	defer cancel()
	if _, err := f.clearBatch(ctx, deleted); err != nil {
		f.Log.Warn("forwards may still show a deleted message; a background job will clear them", "error", err)
	}
}

// Continue clears one batch of any forwards, such as those of expired and erased messages. Call it again while more is true.
func (f OrphanedForwards) Continue(ctx context.Context, _ protocol.Instant) (more bool, err error) {
	if err := f.DB.ReviveForwards(ctx); err != nil {
		return false, err
	}
	return f.clearBatch(ctx, nil /* of any messages */)
}

func (f OrphanedForwards) clearBatch(ctx context.Context, deleted []protocol.MessageID) (clearedAny bool, err error) {
	list, err := f.DB.OrphanedForwards(ctx, deleted, protocol.MaxErased /* limit */)
	for place, messages := range groupByPlace(list) {
		if _, err := dispatch.AskPlace(ctx, f.Cluster, place, &protocol.ClearForwards{Messages: messages}); err != nil {
			f.Log.Debug("forwards still show a deleted message; the next run will clear them", "in", place.String(), "error", err)
			continue
		}
		clearedAny = true
	}
	return clearedAny, err
}

// RestoreSome restores one batch of forwards after a user has restored something.
func (f OrphanedForwards) RestoreSome(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), clearForwardsTimeout)
	defer cancel()
	if _, err := f.restoreBatch(ctx); err != nil {
		f.Log.Warn("forwards may still lack a restored message; a background job will restore them", "error", err)
	}
}

// restoreForwards deletes the content that can't come back anymore, and gives one batch of forwards theirs back.
func (w *Worker) restoreForwards(ctx context.Context, _ protocol.Instant) (more bool, err error) {
	if err := w.DB.PurgeTrashedForwards(ctx); err != nil {
		return false, err
	}
	return OrphanedForwards{DB: w.DB, Cluster: w.Node, Log: w.Log}.restoreBatch(ctx)
}

func (f OrphanedForwards) restoreBatch(ctx context.Context) (more bool, err error) {
	list, err := f.DB.RestorableForwards(ctx, protocol.MaxErased)
	for place, messages := range groupByPlace(list) {
		if _, err := dispatch.AskPlace(ctx, f.Cluster, place, &protocol.RestoreForwards{Messages: messages}); err != nil {
			f.Log.Debug("forwards still lack a restored message; the next run will restore them", "in", place.String(), "error", err)
			continue
		}
		more = len(list) == protocol.MaxErased
	}
	return more, err
}
