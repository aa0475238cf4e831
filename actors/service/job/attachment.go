package job

import (
	"context"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/protocol"
)

const maxExpiredUploads = 500 // messages in one run of expireUploads

// expireUploads finds messages that have waited for an attachment longer than protocol.UploadTimeout, and asks the
// actors of their places to stop waiting. If an actor does not reply, the next run asks it again.
func (w *Worker) expireUploads(ctx context.Context, now protocol.Instant) (more bool, err error) {
	list, err := w.DB.StaleUploads(ctx, now-protocol.UploadTimeout, maxExpiredUploads)
	for _, u := range list {
		place := protocol.Place{Channel: u.Channel, Group: u.Group}
		if _, err := dispatch.AskPlace(ctx, w.Node, place, &protocol.ExpireUploads{Message: u.ID}); err != nil {
			w.Log.Debug("a message waits longer for an upload that does not come", "in", place.String(), "error", err)
		}
	}
	return false, err // any messages beyond maxExpiredUploads wait for the next run
}
