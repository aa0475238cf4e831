package recurrence

import (
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// frequencies are in the order of Discord's numbers.
var frequencies = []string{"yearly", "monthly", "weekly", "daily"}

// LocalTime returns "" for a zero time. It adds the offset only to the second of two times that look the same.
func LocalTime(t discord.Time, zone *time.Location) protocol.LocalTime {
	if t == 0 {
		return ""
	}
	local := protocol.Instant(t).Time().In(zone)
	lastChange, _ := local.ZoneBounds()
	_, offset := local.Zone()
	_, offsetBefore := lastChange.Add(-time.Second).Zone()
	text := strings.TrimSuffix(local.Format("2006-01-02T15:04:05"), ":00")
	if local.Sub(lastChange) < time.Duration(offsetBefore-offset)*time.Second {
		text += local.Format("-07:00")
	}
	return text
}

// weekday returns 0 for Monday.
func weekday(t time.Time) int { return (int(t.Weekday()) + 6) % 7 }

func nthWeekday(t time.Time) discord.NthWeekday {
	return discord.NthWeekday{N: (t.Day()-1)/7 + 1, Day: weekday(t)}
}

// shiftDays converts weekdays between the zones of two equal times.
func shiftDays(days []int, from, to time.Time) (shifted []int) {
	for _, day := range days {
		shifted = append(shifted, (day+weekday(to)-weekday(from)+7)%7)
	}
	slices.Sort(shifted)
	return shifted
}

// RuleOf returns the rule from an occurrence on, whose start is in the event's zone. Discord has no last weekday of a month,
// so that becomes the fourth or fifth.
func RuleOf(r *protocol.Repeat, start time.Time) *discord.RecurrenceRule {
	if r == nil {
		return nil
	}
	utc := start.UTC()
	rule := &discord.RecurrenceRule{
		Start: discord.Time(protocol.InstantOf(start)), Frequency: slices.Index(frequencies, r.Frequency), Interval: max(r.Interval, 1),
	}
	if last, err := time.Parse(time.DateOnly, r.LastDate); err == nil {
		rule.End = discord.Time(protocol.InstantOf(time.Date(last.Year(), last.Month(), last.Day(), 23, 59, 59, 0, start.Location())))
	}
	switch {
	case r.Week > 0 && len(r.Weekdays) == 1 && utc.Day() == start.Day():
		rule.ByNWeekday = []discord.NthWeekday{{N: r.Week, Day: r.Weekdays[0]}}
	case r.Week != 0:
		rule.ByNWeekday = []discord.NthWeekday{nthWeekday(utc)}
	case len(r.Weekdays) > 0:
		rule.ByWeekday = shiftDays(r.Weekdays, start, utc)
	case r.Frequency == "weekly":
		rule.ByWeekday = []int{weekday(utc)}
	case r.Frequency == "monthly":
		rule.ByMonthDay = []int{utc.Day()}
	case r.Frequency == "yearly":
		rule.ByMonth, rule.ByMonthDay = []int{int(utc.Month())}, []int{utc.Day()}
	}
	return rule
}

// RepeatOf reverses RuleOf. It ignores the rule's own start.
func RepeatOf(rule discord.RecurrenceRule, start time.Time) (*protocol.Repeat, error) {
	utc := start.UTC()
	if field, why := findFault(rule, utc); why != "" {
		return nil, discord.Invalid("recurrence_rule"+field, why)
	}
	r := &protocol.Repeat{Frequency: frequencies[rule.Frequency], Interval: rule.Interval, Weekdays: shiftDays(rule.ByWeekday, utc, start)}
	if rule.End != 0 {
		r.LastDate = lastDate(rule.End, start)
	}
	for _, nth := range rule.ByNWeekday {
		if nth == nthWeekday(utc) {
			nth = nthWeekday(start)
		} else if utc.Day() != start.Day() {
			return nil, discord.Invalid("recurrence_rule.by_n_weekday", "Must be the day of scheduled_start_time in UTC.")
		}
		r.Week, r.Weekdays = nth.N, []int{nth.Day}
	}
	return r, nil
}

// lastDate returns the last day on which the start's time of day isn't after the end of a rule.
func lastDate(end discord.Time, start time.Time) string {
	local := protocol.Instant(end).Time().In(start.Location())
	days := 0
	if local.Format(time.TimeOnly) < start.Format(time.TimeOnly) {
		days = -1
	}
	return time.Date(local.Year(), local.Month(), local.Day()+days, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
}

// findFault says what a Repeat can't express.
func findFault(r discord.RecurrenceRule, start time.Time) (field, why string) {
	const yearly, monthly = 0, 1
	switch {
	case r.Count != nil || len(r.ByYearDay) > 0:
		return "", "Must not have count or by_year_day."
	case r.Frequency < 0 || r.Frequency >= len(frequencies):
		return ".frequency", "Must be between 0 and 3."
	case slices.ContainsFunc(r.ByWeekday, func(day int) bool { return day < 0 || day > 6 }):
		return ".by_weekday", "Must be between 0 (Monday) and 6."
	case len(r.ByNWeekday) > 0 && (len(r.ByNWeekday)+len(r.ByWeekday)+len(r.ByMonthDay) > 1 || r.ByNWeekday[0].N < 1):
		return ".by_n_weekday", "Must be the rule's only day, with n between 1 and 5."
	case len(r.ByMonth) > 0 && (r.Frequency != yearly || !slices.Equal(r.ByMonth, []int{int(start.Month())})):
		return ".by_month", "Must be the month of scheduled_start_time in UTC, in a yearly rule."
	case len(r.ByMonthDay) > 0 && (r.Frequency > monthly || !slices.Equal(r.ByMonthDay, []int{start.Day()})):
		return ".by_month_day", "Must be the day of scheduled_start_time in UTC, in a yearly or monthly rule."
	}
	return "", ""
}
