package job

import (
	"context"
	"slices"
	"sync"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const maxPlacesPerCall = 100 // places that one call of expireMessages reads

// expiryProgress is how far the current run of expireMessages has come.
type expiryProgress struct {
	mu         sync.Mutex
	finished   protocol.Place // this run is done with all places up to this one, in the order of ExpiringPlaces
	current    protocol.Place // the place whose messages are being deleted
	checkedSeq int64          // the messages of the current place are checked up to this seq
}

// expireMessages deletes one batch of expired messages from the next place that has any. The place's actor does the
// deleting, so that clients receive events. After a crash the job starts over, and finds only the remaining messages.
func (w *Worker) expireMessages(ctx context.Context, now protocol.Instant) (more bool, err error) {
	progress := &w.expiry
	progress.mu.Lock()
	defer progress.mu.Unlock()
	list, err := w.DB.ExpiringPlaces(ctx, now, progress.finished, maxPlacesPerCall)
	if err != nil {
		return false, err
	}
	if len(list) == 0 {
		progress.finished, progress.current = protocol.Place{}, protocol.Place{} // the next run starts with the first place again
		return false, nil
	}
	// The messages from before the time p.Before have expired. It is nil if the place has no such messages.
	next := slices.IndexFunc(list, func(p persistence.ExpiringPlace) bool { return p.Before != nil })
	if next < 0 {
		progress.finished = list[len(list)-1].Place
		return true, nil
	}
	p := list[next]
	if p.Place != progress.current {
		progress.current, progress.checkedSeq = p.Place, 0
	}
	batch, err := w.DB.ExpiredMessages(ctx, p.Place, progress.checkedSeq, *p.Before, protocol.MaxErased /* limit */)
	if err != nil {
		return false, err
	}
	if len(batch.Messages) > 0 {
		erase := &protocol.EraseMessages{Messages: batch.Messages, Expired: true}
		if _, err := dispatch.AskPlace(ctx, w.Node, p.Place, erase); err != nil {
			w.Log.Debug("old messages stay until the next run, because their conversation did not answer", "in", p.String(), "error", err)
			batch.More = false // so that the next call continues with another place
		}
	}
	progress.checkedSeq = batch.Through // the last seq that the batch covers
	if !batch.More {
		progress.finished = p.Place
	}
	return true, nil
}
