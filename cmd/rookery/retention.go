package main

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const retentionCheckInterval = time.Minute

// checkRetention is no scheduled task, because the clock of every node matters.
func (s *server) checkRetention(ctx context.Context) {
	now := protocol.InstantOf(time.Now())
	err := s.db.RecordClock(ctx, now)
	if err == nil {
		err = s.db.AdvancePendingRetention(ctx, now)
	}
	if err == nil {
		err = s.db.AdvanceProbations(ctx, now)
	}
	if err != nil && ctx.Err() == nil && !persistence.IsUnreachable(err) {
		s.log.Warn("checking the clock and the retention periods failed; it is retried in a minute", "error", err)
	}
}
