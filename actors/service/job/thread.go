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
	clearedThreadHeadStart = 3 * time.Second // how long Begin may delay the reply to the moderator
	maxClearedThreads      = 50              // that one call of Continue works on
)

// ClearedThreads removes the replies of removed threads whose first message stays. Continue finishes whatever Begin leaves.
type ClearedThreads struct {
	DB      *persistence.DB
	Cluster dispatch.Asker
	Log     *slog.Logger
}

// Begin removes the newest replies right after the removal of a thread.
func (c ClearedThreads) Begin(ctx context.Context, first protocol.MessageID) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), clearedThreadHeadStart)
	defer cancel()
	for more := true; more; {
		var err error
		if more, err = c.removeBatches(ctx, first); err != nil {
			c.Log.Debug("a background job will remove the remaining replies of a thread", "thread", first, "error", err)
		}
	}
}

// Continue removes one batch of replies from each thread. Call it again while more is true.
func (c ClearedThreads) Continue(ctx context.Context, _ protocol.Instant) (more bool, err error) {
	return c.removeBatches(ctx, protocol.MessageID{})
}

func (c ClearedThreads) removeBatches(ctx context.Context, first protocol.MessageID) (more bool, err error) {
	threads, err := c.DB.ClearedThreads(ctx, first, maxClearedThreads)
	if err != nil {
		return false, err
	}
	for _, t := range threads {
		removal := &protocol.Removal{By: t.By, Reason: t.Reason, OfThread: true, Act: t.Act, Target: t.First}
		erase := &protocol.EraseMessages{Messages: t.Replies, Removal: removal}
		if _, err := dispatch.AskPlace(ctx, c.Cluster, protocol.InChannel(t.Channel), erase); err != nil {
			c.Log.Debug("replies of a removed thread stay until the next run, because their channel did not answer", "in", t.Channel, "error", err)
			continue
		}
		if err := c.DB.AdvanceClearedThread(ctx, t); err != nil {
			return false, err
		}
		more = true
	}
	return more, nil
}
