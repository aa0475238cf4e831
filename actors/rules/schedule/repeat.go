package schedule

import (
	"slices"
	"time"

	"github.com/teambition/rrule-go"

	"github.com/rookery-chat/rookery/protocol"
)

const maxInterval = 52

var (
	frequencies = map[string]rrule.Frequency{"daily": rrule.DAILY, "weekly": rrule.WEEKLY, "monthly": rrule.MONTHLY, "yearly": rrule.YEARLY}
	weekdays    = []rrule.Weekday{rrule.MO, rrule.TU, rrule.WE, rrule.TH, rrule.FR, rrule.SA, rrule.SU}

	// horizon ends all repeats.
	horizon = time.Date(2200, time.January, 1, 0, 0, 0, 0, time.UTC)
)

// checkRepeat also refuses rules that might never match, for which the library would search until the year 9999.
func checkRepeat(r protocol.Repeat, start time.Time) error {
	frequency, isKnown := frequencies[r.Frequency]
	allowsWeekdays := frequency == rrule.WEEKLY || frequency == rrule.DAILY && r.Interval <= 1 || r.Week != 0 && len(r.Weekdays) == 1
	switch {
	case !isKnown:
		return invalid("repeat.frequency must be daily, weekly, monthly or yearly")
	case r.Interval < 0 || r.Interval > maxInterval:
		return invalid("repeat.interval must be from 1 to %d", maxInterval)
	case r.Week < -1 || r.Week > 5 || r.Week != 0 && frequency != rrule.MONTHLY:
		return invalid("repeat.week must be from 1 to 5, or -1, and is only for monthly repeats")
	case len(r.Weekdays) > len(weekdays) || slices.ContainsFunc(r.Weekdays, func(d int) bool { return d < 0 || d >= len(weekdays) }):
		return invalid("repeat.weekdays must be at most 7 numbers from 0 (Monday) to 6")
	case len(r.Weekdays) > 0 && !allowsWeekdays:
		return invalid("repeat.weekdays is for weekly repeats, and daily ones without an interval; with repeat.week it has one day")
	case lastStart(r).Before(start):
		return invalid("repeat.lastDate must be a date such as 2030-05-18, and not before the start")
	}
	return nil
}

// lastStart returns the latest wall time at which a repeat can start. It's zero if the last date is malformed.
func lastStart(r protocol.Repeat) time.Time {
	date, err := time.Parse(time.DateOnly, r.LastDate)
	switch {
	case r.LastDate == "" || date.After(horizon):
		return horizon
	case err != nil:
		return time.Time{}
	}
	return date.Add(day - time.Second)
}

// repeats returns an iterator over the wall times of a checked rule. It may leave out those before from.
func repeats(r protocol.Repeat, start, from time.Time) (rrule.Next, error) {
	options := rrule.ROption{Freq: frequencies[r.Frequency], Interval: max(r.Interval, 1), Dtstart: start, Until: lastStart(r)}
	days := r.Weekdays
	if r.Week != 0 && len(days) == 0 {
		days = []int{(int(start.Weekday()) + 6) % 7}
	}
	for _, d := range days {
		options.Byweekday = append(options.Byweekday, weekdays[d].Nth(r.Week))
	}
	// Skipping whole periods makes an old series as cheap as a new one.
	if (options.Freq == rrule.DAILY || options.Freq == rrule.WEEKLY) && from.After(start) {
		options.Dtstart = start.Add(from.Sub(start).Truncate(time.Duration(options.Interval) * 7 * day))
	}
	rule, err := rrule.NewRRule(options)
	if err != nil {
		return nil, err
	}
	return rule.Iterator(), nil
}
