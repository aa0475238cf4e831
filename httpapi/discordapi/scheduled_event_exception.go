package discordapi

import (
	"cmp"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/recurrence"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "POST", path: "/guilds/{guild}/scheduled-events/{event}/exceptions", handle: createException},
		route{method: "PATCH", path: "/guilds/{guild}/scheduled-events/{event}/exceptions/{exception}", handle: editException},
		route{method: "DELETE", path: "/guilds/{guild}/scheduled-events/{event}/exceptions/{exception}", handle: deleteException},
	)
}

type exceptionRequest struct {
	OriginalStart discord.Time                   `json:"original_scheduled_start_time"`
	Start         discord.Optional[discord.Time] `json:"scheduled_start_time"`
	End           discord.Optional[discord.Time] `json:"scheduled_end_time"`
	IsCanceled    *bool                          `json:"is_canceled"`
}

// exceptionAt returns only the original start if that date has no exception.
func exceptionAt(e protocol.ScheduledEvent, originalStart protocol.Instant) (o protocol.Occurrence, exists bool) {
	if i := slices.IndexFunc(e.Exceptions, func(o protocol.Occurrence) bool { return o.OriginalStart == originalStart }); i >= 0 {
		return e.Exceptions[i], true
	}
	return protocol.Occurrence{OriginalStart: originalStart}, false
}

// exception reads {exception} of {event}.
func (r *request) exception() (protocol.ScheduledEvent, protocol.Occurrence, error) {
	id, errID := r.snowflake("exception")
	e, err := r.event()
	o, exists := exceptionAt(e, id.Time())
	if err = cmp.Or(errID, err); err == nil && !exists {
		err = discord.ErrUnknownEvent.Because("Unknown Guild Scheduled Event Exception")
	}
	return e, o, err
}

func createException(r *request) (any, error) {
	var body exceptionRequest
	e, err := r.event()
	if err := cmp.Or(r.read(&body), err); err != nil {
		return nil, err
	}
	if body.OriginalStart == 0 {
		return nil, discord.Invalid("original_scheduled_start_time", "This field is required.")
	}
	originalStart := protocol.Instant(body.OriginalStart).Time().Truncate(time.Second) // as in a schedule
	return r.setOccurrence(e, protocol.Occurrence{OriginalStart: protocol.InstantOf(originalStart)}, body)
}

func editException(r *request) (any, error) {
	var body exceptionRequest
	e, old, err := r.exception()
	if err := cmp.Or(r.read(&body), err); err != nil {
		return nil, err
	}
	return r.setOccurrence(e, old, body)
}

func deleteException(r *request) (any, error) {
	e, old, err := r.exception()
	if err == nil {
		_, err = r.setOccurrence(e, protocol.Occurrence{OriginalStart: old.OriginalStart}, exceptionRequest{})
	}
	return nil, err
}

// setOccurrence changes a date. One that gets only a new start keeps its length.
func (r *request) setOccurrence(e protocol.ScheduledEvent, old protocol.Occurrence, body exceptionRequest) (any, error) {
	id, errID := r.snowflake("event")
	zone, err := time.LoadLocation(e.Schedule.TimeZone)
	if err := cmp.Or(errID, err); err != nil {
		return nil, err
	}
	start, end := discord.Time(old.StartsAt), discord.TimeOf(old.EndsAt)
	if body.Start.Given {
		start = body.Start.OrZero()
	}
	if body.Start.Given || body.End.Given {
		end = body.End.OrZero()
	}
	if end != 0 {
		start = cmp.Or(start, discord.Time(old.OriginalStart))
	}
	fields := eventFields(e)
	fields["originalStart"], fields["isCanceled"] = old.OriginalStart, protocol.ValueOr(body.IsCanceled, old.IsCanceled)
	fields["start"], fields["end"] = recurrence.LocalTime(start, zone), recurrence.LocalTime(end, zone)
	e, err = translate.Do[protocol.ScheduledEvent](r.View, protocol.ScheduledEventSetOccurrence, fields)
	changed, _ := exceptionAt(e, old.OriginalStart)
	return translate.ExceptionOf(id, changed), err
}
