package job

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// escalateReports hands the server's admins a batch of the reports that have lost their last moderator, for example with
// a role or with their channel.
func (w *Worker) escalateReports(ctx context.Context, _ protocol.Instant, after protocol.AnyID) (next protocol.AnyID, err error) {
	escalated, next, err := w.DB.EscalateReports(ctx, after)
	if len(escalated) > 0 {
		w.Node.Send(string(protocol.KindInstance), protocol.InstanceKey, &protocol.AnnounceReports{Opened: escalated})
	}
	return next, err
}

func (w *Worker) alertToRemovals(ctx context.Context, now protocol.Instant) (more bool, err error) {
	changes, err := w.DB.AlertToRemovals(ctx, now)
	if len(changes.Opened)+len(changes.Changed) > 0 {
		w.Node.Send(string(protocol.KindInstance), protocol.InstanceKey, &changes)
	}
	return false, err
}
