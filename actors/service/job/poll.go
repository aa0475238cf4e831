package job

import (
	"context"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/protocol"
)

const maxExpiredPolls = 500 // in one step of expirePolls

// expirePolls asks conversations to announce the results of the polls whose time is up. If an actor does not reply, the
// next run asks it again.
func (w *Worker) expirePolls(ctx context.Context, now protocol.Instant) (more bool, err error) {
	polls, err := w.DB.ExpiredPolls(ctx, now, maxExpiredPolls)
	more = len(polls) == maxExpiredPolls
	for _, poll := range polls {
		if _, err := dispatch.AskPlace(ctx, w.Node, poll.In, &protocol.ExpirePoll{Message: poll.Message}); err != nil {
			w.Log.Debug("the results of a poll are announced later", "in", poll.In.String(), "error", err)
			more = false // the next step would begin with the same poll
		}
	}
	return more, err
}
