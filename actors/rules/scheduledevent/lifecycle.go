package scheduledevent

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules/schedule"
	"github.com/rookery-chat/rookery/protocol"
)

// These apply to events in a voice channel.
const (
	emptyCallTimeout = protocol.Instant(5 * time.Minute / time.Millisecond)
	startTimeout     = protocol.Instant(3 * time.Hour / time.Millisecond)
	setupTime        = protocol.Instant(time.Hour / time.Millisecond) // before the start, in which an empty call ends nothing
)

// Advance starts or ends an event if that is due. callSeenAt is when its call last had someone in it.
func Advance(e protocol.ScheduledEvent, callSeenAt, now protocol.Instant) (advanced protocol.ScheduledEvent, isChanged bool) {
	before := e
	switch inChannel := e.ChannelID != nil; {
	case !e.IsOpen():
	case inChannel && e.Status == protocol.StatusActive:
		emptySince := max(callSeenAt, e.UpdatedAt)
		if emptySince >= e.Current.StartsAt-setupTime {
			emptySince = max(emptySince, e.Current.StartsAt)
		}
		if now >= emptySince+emptyCallTimeout {
			finish(&e, protocol.StatusCompleted, now)
		}
	case !isOver(&e, e.Current, now):
	case inChannel:
		finish(&e, protocol.StatusCanceled, now)
	default:
		finish(&e, protocol.StatusCompleted, now)
	}
	if e.ChannelID == nil && e.Status == protocol.StatusScheduled && now >= e.Current.StartsAt {
		e.Status = protocol.StatusActive
	}
	return e, e.Status != before.Status || e.Current.OriginalStart != before.Current.OriginalStart
}

// isOver reports whether it's too late for an occurrence to start.
func isOver(e *protocol.ScheduledEvent, o protocol.Occurrence, now protocol.Instant) bool {
	if e.ChannelID != nil || o.EndsAt == nil {
		return now >= max(o.StartsAt+startTimeout, protocol.ValueOr(o.EndsAt, 0))
	}
	return now >= *o.EndsAt
}

// finish ends the current occurrence. The event goes on to the next one, or else gets the final status.
func finish(e *protocol.ScheduledEvent, finalStatus string, now protocol.Instant) {
	ended := e.Current
	following, ok := next(e, min(ended.StartsAt, now), func(o protocol.Occurrence) bool {
		return o.OriginalStart != ended.OriginalStart && !isOver(e, o, now)
	})
	if !ok {
		e.Status = finalStatus
		return
	}
	e.Status, e.Current = protocol.StatusScheduled, following
	if ended.StartsAt > now { // it was held early, and must not come up again
		ended.IsCanceled = true
		e.Exceptions = append(otherExceptions(e, ended.OriginalStart), ended)
	}
	e.Exceptions = exceptionsWithout(e, func(o protocol.Occurrence) bool {
		return max(o.OriginalStart, o.StartsAt) < min(now, following.StartsAt)
	})
}

// next returns the first occurrence after an instant that is wanted and not canceled.
func next(e *protocol.ScheduledEvent, after protocol.Instant, isWanted func(protocol.Occurrence) bool) (protocol.Occurrence, bool) {
	const pageSize = 2 * protocol.MaxEventExceptions
	for {
		page := schedule.Occurrences(e.Schedule, e.Exceptions, after, pageSize)
		for _, o := range page {
			if !o.IsCanceled && isWanted(o) {
				return o, true
			}
		}
		if len(page) < pageSize {
			return protocol.Occurrence{}, false
		}
		after = page[pageSize-1].StartsAt
	}
}

// exceptionsWithout returns a copy, because an earlier version of the event shares the list.
func exceptionsWithout(e *protocol.ScheduledEvent, isRemoved func(protocol.Occurrence) bool) []protocol.Occurrence {
	return append([]protocol.Occurrence(nil), slices.DeleteFunc(slices.Clone(e.Exceptions), isRemoved)...)
}

func otherExceptions(e *protocol.ScheduledEvent, originalStart protocol.Instant) []protocol.Occurrence {
	return exceptionsWithout(e, func(o protocol.Occurrence) bool { return o.OriginalStart == originalStart })
}
