package persistence

import (
	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// LostSight names everyone who can no longer read a channel after a change, and all those channels. With it, only their
// notifications are reviewed. A nil *LostSight leaves the choice to triggers, which may review a whole community.
type LostSight struct {
	Users    []protocol.UserID
	Channels []protocol.ChannelID
	Members  int // of the whole community
}

var (
	declareLostSight = query(`SELECT set_config('rookery.lost_sight', 'known', true)`)

	reviewLostSight = query(`
		INSERT INTO notification_review (user_id) SELECT u.id FROM unnest($1::uuid[]) AS u (id)
		WHERE $2::uuid[] && ARRAY (SELECT channel_id FROM notification WHERE user_id = u.id)`)
)

// queue must come before the change in the transaction.
func (l *LostSight) queue(b *pgx.Batch) {
	if l == nil {
		return
	}
	b.Queue(declareLostSight)
	if isLargeShare := len(l.Users) > max(NoticeBatch, l.Members/10); isLargeShare {
		b.Queue(reviewChannels, l.Channels) // that takes less, and happens after the reply
	} else {
		b.Queue(reviewLostSight, l.Users, l.Channels)
	}
}
