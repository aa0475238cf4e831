package scheduledevent_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/rules/scheduledevent"
	"github.com/rookery-chat/rookery/protocol"
)

// All times are in Paris in 2030, where daylight saving time begins on March 31.
const zone, layout = "Europe/Paris", "01-02T15:04"

var paris, _ = time.LoadLocation(zone)

func at(local string) protocol.Instant {
	parsed, err := time.ParseInLocation("2006-"+layout, "2030-"+local, paris)
	if err != nil {
		panic(err)
	}
	return protocol.InstantOf(parsed)
}

func between(start, end string, repeat *protocol.Repeat) protocol.Schedule {
	s := protocol.Schedule{TimeZone: zone, Start: "2030-" + start, Repeat: repeat}
	if end != "" {
		s.End = "2030-" + end
	}
	return s
}

type (
	event  = protocol.ScheduledEvent
	action func(event, protocol.Instant) (event, error)
	step   struct {
		at   string
		do   action
		want string // the status and the current start, or the reason of the error
	}
)

func callSeen(local string) action {
	return func(e event, now protocol.Instant) (event, error) {
		if advanced, isChanged := scheduledevent.Advance(e, at(local), now); isChanged {
			return advanced, nil
		}
		return e, nil
	}
}

func update(req protocol.UpdateEvent) action {
	return func(e event, now protocol.Instant) (event, error) {
		e.UpdatedAt = now
		return scheduledevent.Update(e, req, now)
	}
}

func status(s string) action { return update(protocol.UpdateEvent{Status: &s}) }

func reschedule(start, end string, repeat *protocol.Repeat) action {
	return update(protocol.UpdateEvent{Schedule: new(between(start, end, repeat))})
}

func date(original string, req protocol.SetOccurrence) action {
	req.OriginalStart = at(original)
	return func(e event, now protocol.Instant) (event, error) { return scheduledevent.SetOccurrence(e, req, now) }
}

func move(original, to string) action {
	return date(original, protocol.SetOccurrence{Start: "2030-" + to})
}
func skip(original string) action    { return date(original, protocol.SetOccurrence{IsCanceled: true}) }
func restore(original string) action { return date(original, protocol.SetOccurrence{}) }

func describe(e event, err error) string {
	if refusal, ok := errors.AsType[*protocol.Error](err); ok {
		return string(refusal.Reason)
	}
	return fmt.Sprint(e.Status, " ", e.Current.StartsAt.Time().In(paris).Format(layout))
}

var (
	daily   = &protocol.Repeat{Frequency: "daily"}
	channel = &protocol.ChannelID{1}
	tick    = callSeen("01-01T00:00")
)

func TestNew(t *testing.T) {
	for _, c := range []struct {
		channel  *protocol.ChannelID
		location string
		schedule protocol.Schedule
		want     string
	}{
		{channel, "", between("03-29T20:00", "", nil), "scheduled 03-29T20:00"},
		{nil, "Park", between("03-29T22:00", "03-30T02:00", nil), "scheduled 03-29T22:00"},
		{channel, "", between("01-01T20:00", "", daily), "scheduled 03-01T20:00"},
		{channel, "", between("01-01T20:00", "", nil), "EVENT_IN_PAST"},
		{channel, "", between("03-31T02:30", "", nil), "NONEXISTENT_TIME"},
		{channel, "", between("03-29T22:00", "03-29T02:00", nil), "END_BEFORE_START"},
		{channel, "", protocol.Schedule{}, "INVALID_SCHEDULE"},
		{nil, "Park", between("03-29T20:00", "", nil), "EVENT_NEEDS_END"},
		{nil, "", between("03-29T20:00", "", nil), "EVENT_PLACE_INVALID"},
		{channel, "Park", between("03-29T20:00", "", nil), "EVENT_PLACE_INVALID"},
	} {
		req := protocol.CreateEvent{ChannelID: c.channel, Location: c.location, Schedule: c.schedule}
		if got := describe(scheduledevent.New(req, protocol.UserID{1}, at("03-01T12:00"))); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func newEvent(t *testing.T, in *protocol.ChannelID, repeat *protocol.Repeat) event {
	t.Helper()
	req := protocol.CreateEvent{ChannelID: in, Schedule: between("03-29T20:00", "03-29T22:00", repeat)}
	if in == nil {
		req.Location = "Park"
	}
	e, err := scheduledevent.New(req, protocol.UserID{1}, at("03-01T12:00"))
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func TestLifecycle(t *testing.T) {
	for name, c := range map[string]struct {
		channel *protocol.ChannelID
		repeat  *protocol.Repeat
		steps   []step
	}{
		"a series ends with its last date": {nil, &protocol.Repeat{Frequency: "daily", LastDate: "2030-03-30"}, []step{
			{"03-29T12:00", skip("03-31T20:00"), "OCCURRENCE_NOT_FOUND"},
			{"03-29T22:00", tick, "scheduled 03-30T20:00"},
			{"03-30T20:00", tick, "active 03-30T20:00"},
			{"03-30T22:00", tick, "completed 03-30T20:00"},
		}},
		"a location follows the clock": {nil, nil, []step{
			{"03-29T19:59", tick, "scheduled 03-29T20:00"},
			{"03-29T20:00", tick, "active 03-29T20:00"},
			{"03-29T21:00", reschedule("03-29T21:30", "03-29T23:00", nil), "EVENT_STATUS_INVALID"},
			{"03-29T21:00", reschedule("03-29T20:00", "03-29T23:00", nil), "active 03-29T20:00"},
			{"03-29T22:59", tick, "active 03-29T20:00"},
			{"03-29T23:00", tick, "completed 03-29T20:00"},
		}},
		"a call outlasts the planned end": {channel, nil, []step{
			{"03-29T20:10", tick, "scheduled 03-29T20:00"},
			{"03-29T20:10", status("completed"), "EVENT_STATUS_INVALID"},
			{"03-29T20:10", status("active"), "active 03-29T20:00"},
			{"03-29T20:14", tick, "active 03-29T20:00"},
			{"03-29T20:14", status("canceled"), "EVENT_STATUS_INVALID"},
			{"03-29T23:34", callSeen("03-29T23:30"), "active 03-29T20:00"},
			{"03-29T23:35", callSeen("03-29T23:30"), "completed 03-29T20:00"},
		}},
		"no one starts it": {channel, nil, []step{
			{"03-29T12:00", skip("03-29T20:00"), "OCCURRENCE_NOT_FOUND"},
			{"03-29T22:59", tick, "scheduled 03-29T20:00"},
			{"03-29T23:00", tick, "canceled 03-29T20:00"},
		}},
		"no one starts a repeat": {channel, daily, []step{
			{"03-29T20:30", skip("03-30T20:00"), "scheduled 03-29T20:00"},
			{"03-29T23:00", tick, "scheduled 03-31T20:00"},
			{"03-30T12:00", status("canceled"), "canceled 03-31T20:00"},
			{"04-30T12:00", tick, "canceled 03-31T20:00"},
		}},
		"downtime":             {nil, nil, []step{{"12-24T21:00", tick, "completed 03-29T20:00"}}},
		"downtime and repeats": {nil, daily, []step{{"12-24T21:00", tick, "active 12-24T20:00"}}},
		"held early": {channel, daily, []step{
			{"03-29T18:00", status("active"), "active 03-29T20:00"},
			{"03-29T19:00", status("completed"), "scheduled 03-30T20:00"},
			{"03-29T19:10", skip("04-05T20:00"), "scheduled 03-30T20:00"},
		}},
		"the host sets up early and steps out": {channel, nil, []step{
			{"03-29T19:30", status("active"), "active 03-29T20:00"},
			{"03-29T20:04", callSeen("03-29T19:35"), "active 03-29T20:00"},
			{"03-29T20:05", callSeen("03-29T19:35"), "completed 03-29T20:00"},
		}},
		"the call ends long before the planned start": {channel, nil, []step{
			{"03-29T12:00", status("active"), "active 03-29T20:00"},
			{"03-29T13:05", callSeen("03-29T13:00"), "completed 03-29T20:00"},
		}},
		"a long event can start until its end": {channel, nil, []step{
			{"03-28T12:00", reschedule("03-29T10:00", "03-29T22:00", nil), "scheduled 03-29T10:00"},
			{"03-29T21:59", tick, "scheduled 03-29T10:00"},
			{"03-29T22:00", tick, "canceled 03-29T10:00"},
		}},
		"a new time of day keeps skipped and moved dates": {nil, daily, []step{
			{"03-28T12:00", skip("03-30T20:00"), "scheduled 03-29T20:00"},
			{"03-28T12:00", move("03-31T20:00", "03-31T10:00"), "scheduled 03-29T20:00"},
			{"03-28T12:00", reschedule("03-29T00:00", "03-29T01:00", daily), "scheduled 03-29T00:00"},
			{"03-29T01:00", tick, "scheduled 03-31T10:00"},
			{"03-29T12:00", restore("03-30T00:00"), "scheduled 03-30T00:00"},
		}},
		"a skipped date doesn't pass to another day": {nil, daily, []step{
			{"03-28T12:00", skip("03-30T20:00"), "scheduled 03-29T20:00"},
			{"03-28T12:00", reschedule("03-31T00:00", "03-31T01:00", daily), "scheduled 03-31T00:00"},
		}},
		"single dates": {nil, daily, []step{
			{"03-28T12:00", skip("03-29T20:01"), "OCCURRENCE_NOT_FOUND"},
			{"03-28T12:00", move("03-29T20:00", "03-27T20:00"), "EVENT_IN_PAST"},
			{"03-28T12:00", move("03-29T20:00", "03-31T02:30"), "NONEXISTENT_TIME"},
			{"03-28T12:00", skip("03-29T20:00"), "scheduled 03-30T20:00"},
			{"03-28T12:00", restore("03-29T20:00"), "scheduled 03-29T20:00"},
			{"03-28T12:00", move("03-30T20:00", "03-29T10:00"), "scheduled 03-29T10:00"},
			{"03-29T11:59", tick, "active 03-29T10:00"},
			{"03-29T11:59", skip("03-30T20:00"), "EVENT_STATUS_INVALID"},
			{"03-29T12:00", tick, "scheduled 03-29T20:00"},
			{"03-29T12:00", restore("03-30T20:00"), "OCCURRENCE_NOT_FOUND"},
			{"03-29T22:00", tick, "scheduled 03-31T20:00"},
		}},
		"a new schedule keeps the exceptions of its dates": {nil, daily, []step{
			{"03-28T12:00", move("03-29T20:00", "03-29T10:00"), "scheduled 03-29T10:00"},
			{"03-28T12:00", reschedule("03-29T20:00", "03-29T23:00", daily), "scheduled 03-29T10:00"},
			{"03-28T12:00", reschedule("03-29T21:00", "03-29T23:00", daily), "scheduled 03-29T21:00"},
		}},
	} {
		e := newEvent(t, c.channel, c.repeat)
		for i, s := range c.steps {
			changed, err := s.do(e, at(s.at))
			if got := describe(changed, err); got != s.want {
				t.Errorf("%s, step %d: got %s, want %s", name, i+1, got, s.want)
			}
			if err == nil {
				e = changed
			}
		}
	}
}

func TestExceptionsAreLimitedAndExpire(t *testing.T) {
	e := newEvent(t, nil, daily)
	for n := range protocol.MaxEventExceptions + 1 {
		var err error
		req := protocol.SetOccurrence{OriginalStart: e.Current.OriginalStart, IsCanceled: true}
		e, err = scheduledevent.SetOccurrence(e, req, at("03-01T12:00"))
		if protocol.HasReason(err, protocol.ReasonTooManyExceptions) != (n == protocol.MaxEventExceptions) {
			t.Fatalf("exception %d: %v", n+1, err)
		}
	}
	if e, _ = tick(e, at("12-01T12:00")); len(e.Exceptions) > 0 {
		t.Errorf("%d past exceptions are left", len(e.Exceptions))
	}
}

func TestSkippingTheOnlyDateCancels(t *testing.T) {
	e := newEvent(t, nil, &protocol.Repeat{Frequency: "daily", LastDate: "2030-03-30"})
	for _, want := range []string{protocol.StatusScheduled, protocol.StatusCanceled} {
		var err error
		req := protocol.SetOccurrence{OriginalStart: e.Current.OriginalStart, IsCanceled: true}
		if e, err = scheduledevent.SetOccurrence(e, req, at("03-01T12:00")); err != nil || e.Status != want {
			t.Fatalf("got %s, %v; want %s", e.Status, err, want)
		}
	}
}
