package job

import (
	"context"
	"log/slog"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	banCleanupHeadStart = 3 * time.Second // how long Begin may delay the reply to the moderator
	maxBanCleanups      = 50              // that one call of Continue works on
	// minBanCleanupDuration keeps a cleanup open, because the user's last messages may still be unstored.
	minBanCleanupDuration = time.Minute
)

// BanCleanups deletes the recent messages, thread names and reactions of banned users, in all channels of the community.
// Postgres stores the request with the ban, so Continue finishes whatever Begin leaves.
type BanCleanups struct {
	DB      *persistence.DB
	Cluster dispatch.Asker
	Log     *slog.Logger
}

// Begin deletes the newest messages right after a ban. It reports nothing, because the moderator must not learn what
// the user wrote in hidden channels.
func (b BanCleanups) Begin(ctx context.Context, c persistence.BanCleanup) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), banCleanupHeadStart)
	defer cancel()
	for {
		found, deleted, err := b.deleteBatch(ctx, c)
		if err != nil {
			b.Log.Debug("a background job will delete the remaining messages of banned users", "community", c.Community, "error", err)
		}
		if found < protocol.MaxErased || deleted == 0 {
			return
		}
	}
}

// Continue deletes one batch of messages for each unfinished cleanup. Call it again while more is true.
func (b BanCleanups) Continue(ctx context.Context, now protocol.Instant) (more bool, err error) {
	cleanups, err := b.DB.BanCleanups(ctx, maxBanCleanups)
	if err != nil {
		return false, err
	}
	for _, c := range cleanups {
		found, deleted, err := b.deleteBatch(ctx, c)
		isFinished := found == 0 && now.Time().Sub(c.BannedAt.Time()) >= minBanCleanupDuration
		if err == nil && isFinished {
			err = b.DB.FinishBanCleanup(ctx, c)
		}
		if err != nil {
			return false, err
		}
		more = more || deleted > 0 || isFinished
	}
	return more, nil
}

// deleteBatch skips channels that do not answer, so that they do not hold up the others.
func (b BanCleanups) deleteBatch(ctx context.Context, c persistence.BanCleanup) (found, deleted int, err error) {
	messages, err := b.DB.MessagesOfBanned(ctx, c, protocol.MaxErased /* limit */)
	if err != nil {
		return 0, 0, err
	}
	removal := &protocol.Removal{By: c.Moderator, Reason: c.Reason, Act: c.Act}
	for place, ids := range groupByPlace(messages) {
		if _, err := dispatch.AskPlace(ctx, b.Cluster, place, &protocol.EraseMessages{Messages: ids, Removal: removal}); err != nil {
			b.Log.Debug("messages of a banned user stay until the next run, because their channel did not answer",
				"in", place.String(), "error", err)
			continue
		}
		deleted += len(ids)
	}
	additions, err := b.DB.AdditionsOfBanned(ctx, c, protocol.MaxErased /* limit */)
	if err != nil {
		return 0, 0, err
	}
	return len(messages) + len(additions), deleted + eraseAdditions(ctx, b.Cluster, b.Log, additions, removal), nil
}

func groupByPlace(messages []persistence.PlacedMessage) map[protocol.Place][]protocol.MessageID {
	messagesIn := map[protocol.Place][]protocol.MessageID{}
	for _, m := range messages {
		messagesIn[m.Place] = append(messagesIn[m.Place], m.ID)
	}
	return messagesIn
}
