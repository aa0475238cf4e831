package schedule

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// maxOccurrences limits the result of Occurrences.
const maxOccurrences = 1000

var (
	errNonexistentTime = protocol.BadRequest(protocol.ReasonNonexistentTime,
		"This time doesn't exist in the time zone: its clocks skip it, or have another offset then")
	errEndBeforeStart = protocol.BadRequest(protocol.ReasonEndBeforeStart, "The end must be after the start")
)

func invalid(format string, args ...any) error {
	return protocol.BadRequest(protocol.ReasonInvalidSchedule, fmt.Sprintf(format, args...))
}

// series is a parsed schedule.
type series struct {
	start, end time.Time // of the first occurrence, in the schedule's zone; end may be zero
	timesExist bool
	repeat     *protocol.Repeat
}

func parse(s protocol.Schedule) (series, error) {
	parsed := series{repeat: s.Repeat}
	zone, err := loadZone(s.TimeZone)
	if err == nil {
		parsed.start, parsed.timesExist, err = parseTime("start", s.Start, zone)
	}
	if err == nil && s.End != "" {
		var exists bool
		parsed.end, exists, err = parseTime("end", s.End, zone)
		parsed.timesExist = parsed.timesExist && exists
	}
	if err == nil && s.Repeat != nil {
		err = checkRepeat(*s.Repeat, wallTime(parsed.start))
	}
	return parsed, err
}

// Check returns the error for a user who enters the schedule, or nil. It accepts times in the past.
func Check(s protocol.Schedule) error {
	parsed, err := parse(s)
	switch {
	case err != nil:
		return err
	case !parsed.timesExist:
		return errNonexistentTime
	case s.End != "" && !parsed.end.After(parsed.start):
		return errEndBeforeStart
	}
	return nil
}

// Occurrences returns the first occurrences that start after an instant, by StartsAt: up to limit, and at most 1,000. An
// exception replaces the occurrence with its OriginalStart, so canceled ones are included.
//
// A malformed schedule has none. One whose times no longer exist, because its zone got new rules, still has them.
func Occurrences(s protocol.Schedule, exceptions []protocol.Occurrence, after protocol.Instant, limit int) []protocol.Occurrence {
	parsed, err := parse(s)
	limit = min(limit, maxOccurrences)
	if err != nil || limit <= 0 || after >= protocol.InstantOf(horizon) {
		return nil
	}
	var found []protocol.Occurrence
	for planned := range parsed.after(after.Time()) {
		if !slices.ContainsFunc(exceptions, func(e protocol.Occurrence) bool { return e.OriginalStart == planned.OriginalStart }) {
			found = append(found, planned)
		}
		if len(found) == limit {
			break
		}
	}
	for _, e := range exceptions {
		if e.StartsAt > after {
			found = append(found, e)
		}
	}
	slices.SortFunc(found, func(a, b protocol.Occurrence) int {
		return cmp.Or(cmp.Compare(a.StartsAt, b.StartsAt), cmp.Compare(a.OriginalStart, b.OriginalStart))
	})
	return found[:min(limit, len(found))]
}

// OnDayOf returns the occurrence that is planned for the day of an instant, in the schedule's zone.
func OnDayOf(s protocol.Schedule, at protocol.Instant) (protocol.Occurrence, bool) {
	zone, err := loadZone(s.TimeZone)
	if err != nil {
		return protocol.Occurrence{}, false
	}
	midnight := wallTime(at.Time().In(zone)).Truncate(day)
	found := Occurrences(s, nil, protocol.InstantOf(resolve(midnight, zone))-1, 1)
	if len(found) == 1 && found[0].StartsAt < protocol.InstantOf(resolve(midnight.Add(day), zone)) {
		return found[0], true
	}
	return protocol.Occurrence{}, false
}

// after yields the planned occurrences that start after previous.
func (s series) after(previous time.Time) iter.Seq[protocol.Occurrence] {
	return func(yield func(protocol.Occurrence) bool) {
		if s.start.After(previous) {
			if previous = s.start; !yield(occurrence(s.start, s.end)) {
				return
			}
		}
		if s.repeat == nil {
			return
		}
		next, err := repeats(*s.repeat, wallTime(s.start), previous.Add(-day)) // no zone is a day behind UTC
		if err != nil {
			return
		}
		for wall, ok := next(); ok; wall, ok = next() {
			if start := resolve(wall, s.start.Location()); start.After(previous) {
				if previous = start; !yield(occurrence(start, s.endOf(wall, start))) {
					return
				}
			}
		}
	}
}

// endOf returns the end of the repeat that is planned for a wall time. One that a gap has moved keeps its length.
func (s series) endOf(wall, start time.Time) time.Time {
	if s.end.IsZero() {
		return s.end
	}
	end := resolve(wall.Add(wallTime(s.end).Sub(wallTime(s.start))), start.Location())
	if !end.After(start) || !wallTime(start).Equal(wall) {
		return start.Add(s.end.Sub(s.start))
	}
	return end
}

func occurrence(start, end time.Time) protocol.Occurrence {
	o := protocol.Occurrence{OriginalStart: protocol.InstantOf(start), StartsAt: protocol.InstantOf(start)}
	if end.After(start) {
		o.EndsAt = protocol.InstantOf(end).Ptr()
	}
	return o
}
