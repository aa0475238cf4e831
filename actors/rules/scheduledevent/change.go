package scheduledevent

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules/schedule"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errPlace        = protocol.BadRequest(protocol.ReasonEventPlaceInvalid, "An event needs either a voice channel or a location")
	errNeedsEnd     = protocol.BadRequest(protocol.ReasonEventNeedsEnd, "An event at a location needs an end")
	errInPast       = protocol.BadRequest(protocol.ReasonEventInPast, "The start must be in the future")
	errStarted      = protocol.Conflict(protocol.ReasonEventStatusInvalid, "This event has already started")
	errNotStarted   = protocol.Conflict(protocol.ReasonEventStatusInvalid, "This event hasn't started yet")
	errNoOccurrence = protocol.NotFound(protocol.ReasonOccurrenceNotFound, "originalStart must be an upcoming date of a repeating event")

	errTooManyExceptions = protocol.Conflict(protocol.ReasonTooManyExceptions,
		fmt.Sprintf("An event can have at most %d moved or canceled dates", protocol.MaxEventExceptions))
)

// New returns the event that a request describes. A repeating one may have begun in the past.
func New(req protocol.CreateEvent, creator protocol.UserID, now protocol.Instant) (protocol.ScheduledEvent, error) {
	e := protocol.ScheduledEvent{
		ID: req.ID, CommunityID: req.CommunityID, ChannelID: req.ChannelID, Location: req.Location, CreatorID: &creator,
		Name: req.Name, Description: req.Description, CoverID: req.CoverID, Status: protocol.StatusScheduled,
		CreatedAt: now, UpdatedAt: now,
	}
	if err := setSchedule(&e, req.Schedule, now); err != nil {
		return e, err
	}
	return e, checkPlace(&e)
}

// Update applies a request to an open event.
func Update(e protocol.ScheduledEvent, req protocol.UpdateEvent, now protocol.Instant) (protocol.ScheduledEvent, error) {
	e.Name, e.Description = protocol.ValueOr(req.Name, e.Name), protocol.ValueOr(req.Description, e.Description)
	e.CoverID = req.CoverID.Or(e.CoverID)
	if req.ChannelID != nil || req.Location != "" {
		e.ChannelID, e.Location = req.ChannelID, req.Location
	}
	if req.Schedule != nil && !reflect.DeepEqual(*req.Schedule, e.Schedule) {
		if err := setSchedule(&e, *req.Schedule, now); err != nil {
			return e, err
		}
	}
	err := cmp.Or(checkPlace(&e), setStatus(&e, protocol.ValueOr(req.Status, e.Status), now))
	return e, err
}

// IsRescheduled reports whether a request has moved, canceled or brought back the date that the interested members were waiting for.
func IsRescheduled(before, after *protocol.ScheduledEvent) bool {
	return before.Status == protocol.StatusCanceled || before.Status == protocol.StatusScheduled &&
		(after.Status == protocol.StatusCanceled || after.Current.StartsAt != before.Current.StartsAt)
}

func checkPlace(e *protocol.ScheduledEvent) error {
	switch {
	case (e.ChannelID == nil) == (e.Location == ""):
		return errPlace
	case e.ChannelID == nil && e.Schedule.End == "":
		return errNeedsEnd
	}
	return nil
}

func setStatus(e *protocol.ScheduledEvent, status string, now protocol.Instant) error {
	switch isActive := e.Status == protocol.StatusActive; {
	case status == e.Status:
	case status == protocol.StatusActive && len(e.Exceptions) > protocol.MaxEventExceptions && e.Current.StartsAt > now:
		return errTooManyExceptions // each date that is held early adds one
	case isActive && status == protocol.StatusCompleted:
		finish(e, status, now)
	case isActive:
		return errStarted
	case status == protocol.StatusCompleted:
		return errNotStarted
	default:
		e.Status = status
	}
	return nil
}

func setSchedule(e *protocol.ScheduledEvent, s protocol.Schedule, now protocol.Instant) error {
	if err := schedule.Check(s); err != nil {
		return err
	}
	e.Schedule, e.Exceptions = s, keptExceptions(e, s)
	return updateCurrent(e, now)
}

// keptExceptions returns the exceptions of the days that a new schedule has too. A new time of day applies to the current
// occurrence even if that was moved, because it's the one that the editor sees.
func keptExceptions(e *protocol.ScheduledEvent, s protocol.Schedule) (kept []protocol.Occurrence) {
	for _, o := range e.Exceptions {
		date, ok := schedule.OnDayOf(s, o.OriginalStart)
		isTaken := slices.ContainsFunc(kept, func(k protocol.Occurrence) bool { return k.OriginalStart == date.OriginalStart })
		switch {
		case !ok || isTaken || s.Repeat == nil:
		case date.OriginalStart == o.OriginalStart:
			kept = append(kept, o)
		case o.IsCanceled:
			date.IsCanceled = true
			kept = append(kept, date)
		case o.OriginalStart != e.Current.OriginalStart:
			o.OriginalStart = date.OriginalStart
			kept = append(kept, o)
		}
	}
	return kept
}

// updateCurrent follows a change of the dates. An occurrence that is running or overdue stays, if it keeps its start.
func updateCurrent(e *protocol.ScheduledEvent, now protocol.Instant) error {
	o, ok := actual(e, e.Current.OriginalStart)
	isKept, isActive := ok && !o.IsCanceled && o.StartsAt == e.Current.StartsAt, e.Status == protocol.StatusActive
	switch {
	case isKept && (isActive || o.StartsAt <= now):
	case isActive:
		return errStarted
	default:
		if o, ok = next(e, now, func(protocol.Occurrence) bool { return true }); !ok {
			return errInPast
		}
	}
	e.Current = o
	return nil
}

// planned returns an occurrence according to the schedule alone.
func planned(s protocol.Schedule, start protocol.Instant) (protocol.Occurrence, bool) {
	if found := schedule.Occurrences(s, nil, start-1, 1); len(found) == 1 && found[0].StartsAt == start {
		return found[0], true
	}
	return protocol.Occurrence{}, false
}

// actual is planned with the exceptions.
func actual(e *protocol.ScheduledEvent, originalStart protocol.Instant) (protocol.Occurrence, bool) {
	if i := slices.IndexFunc(e.Exceptions, func(o protocol.Occurrence) bool { return o.OriginalStart == originalStart }); i >= 0 {
		return e.Exceptions[i], true
	}
	return planned(e.Schedule, originalStart)
}

// SetOccurrence moves, cancels or restores one date of an open event. Canceling its only remaining date cancels the event.
func SetOccurrence(e protocol.ScheduledEvent, req protocol.SetOccurrence, now protocol.Instant) (protocol.ScheduledEvent, error) {
	old, ok := actual(&e, req.OriginalStart)
	if !ok || e.Schedule.Repeat == nil || old.StartsAt <= now && old.OriginalStart != e.Current.OriginalStart {
		return e, errNoOccurrence
	}
	original, _ := planned(e.Schedule, req.OriginalStart)
	o, err := requested(req, e.Schedule.TimeZone, old, original)
	if err != nil {
		return e, err
	}
	if o.StartsAt <= now && o.StartsAt != old.StartsAt {
		return e, errInPast
	}
	before := e
	e.Exceptions = otherExceptions(&e, req.OriginalStart)
	if !reflect.DeepEqual(o, original) {
		if len(e.Exceptions) >= protocol.MaxEventExceptions {
			return e, errTooManyExceptions
		}
		e.Exceptions = append(e.Exceptions, o)
		slices.SortFunc(e.Exceptions, func(a, b protocol.Occurrence) int { return cmp.Compare(a.OriginalStart, b.OriginalStart) })
	}
	if err = updateCurrent(&e, now); req.IsCanceled && errors.Is(err, errInPast) { // no date remains
		before.Status = protocol.StatusCanceled
		return before, nil
	}
	return e, err
}

// requested returns what a request makes of the occurrence old.
func requested(req protocol.SetOccurrence, timeZone string, old, original protocol.Occurrence) (protocol.Occurrence, error) {
	switch {
	case req.IsCanceled:
		old.IsCanceled = true
		return old, nil
	case req.Start == "" && req.End == "":
		return original, nil
	}
	once := protocol.Schedule{TimeZone: timeZone, Start: req.Start, End: req.End}
	if err := schedule.Check(once); err != nil {
		return old, err
	}
	moved := schedule.Occurrences(once, nil, 0, 1)[0]
	moved.OriginalStart = old.OriginalStart
	if moved.EndsAt == nil && old.EndsAt != nil {
		moved.EndsAt = new(moved.StartsAt + *old.EndsAt - old.StartsAt)
	}
	return moved, nil
}
