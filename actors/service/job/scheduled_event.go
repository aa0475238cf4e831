package job

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules/scheduledevent"
	"github.com/rookery-chat/rookery/protocol"
)

const eventsPerStep = 100

// advanceEvents asks communities to start and end their scheduled events. If one doesn't reply, the next run asks again.
func (w *Worker) advanceEvents(ctx context.Context, now protocol.Instant, after protocol.AnyID) (last protocol.AnyID, err error) {
	if after.IsZero() {
		if err := w.DB.MarkEventCalls(ctx, now); err != nil {
			return last, err
		}
	}
	events, err := w.DB.BegunEvents(ctx, now, after, eventsPerStep)
	for i := range events {
		e := &events[i]
		if _, isDue := scheduledevent.Advance(e.ScheduledEvent, e.CallSeenAt, now); !isDue {
			continue
		}
		advance := &protocol.AdvanceEvent{Event: e.ID, Now: now}
		if _, err := w.Node.Ask(ctx, string(protocol.KindCommunity), e.CommunityID.String(), advance); err != nil {
			w.Log.Debug("a scheduled event starts or ends later", "community", e.CommunityID, "error", err)
		}
	}
	if len(events) == eventsPerStep {
		last = events[eventsPerStep-1].ID
	}
	return last, err
}
