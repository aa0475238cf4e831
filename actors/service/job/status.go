package job

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

const maxExpiredStatuses = 100 // in one step of expireStatuses

// expireStatuses asks users' actors to remove the statuses whose time is up. If an actor does not reply, the next run asks it again.
func (w *Worker) expireStatuses(ctx context.Context, _ protocol.Instant) (more bool, err error) {
	users, err := w.DB.UsersWithExpiredStatus(ctx, maxExpiredStatuses)
	more = len(users) == maxExpiredStatuses
	for _, user := range users {
		if _, err := w.Node.Ask(ctx, string(protocol.KindUser), user.String(), &protocol.ExpireStatus{}); err != nil {
			w.Log.Debug("the expiry of a status is published later", "user", user, "error", err)
			more = false // the next step would begin with the same user
		}
	}
	return more, err
}
