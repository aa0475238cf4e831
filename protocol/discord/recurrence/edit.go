package recurrence

import (
	"cmp"
	"reflect"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Edit has the fields of a bot's request that make up a schedule.
type Edit struct {
	Start discord.Time                             `json:"scheduled_start_time"`
	End   discord.Optional[discord.Time]           `json:"scheduled_end_time"`
	Rule  discord.Optional[discord.RecurrenceRule] `json:"recurrence_rule"`
}

// Apply returns the schedule of an event after the edit, in the same time zone. A new event is zero, and gets UTC. Bots send
// back what they have read, which is less exact than a schedule, so equal values change nothing.
func (edit Edit) Apply(e protocol.ScheduledEvent) (s protocol.Schedule, isChanged bool, err error) {
	s = e.Schedule
	zone, err := time.LoadLocation(s.TimeZone)
	if err != nil {
		return s, false, err
	}
	oldStart, oldEnd := discord.Time(e.Current.StartsAt), discord.TimeOf(e.Current.EndsAt)
	start, end := cmp.Or(edit.Start, oldStart), oldEnd
	if edit.End.Given {
		end = edit.End.OrZero()
	}
	start, end = start-start%1000, end-end%1000 // schedules have whole seconds
	rule, oldRule := edit.Rule.Value, RuleOf(s.Repeat, e.Current.OriginalStart.Time().In(zone))
	if rule != nil && oldRule != nil && rule.End == 0 { // libraries leave it out, because Discord doesn't let bots set it
		rule = new(*rule)
		rule.End = oldRule.End
	}
	hasNewRule := edit.Rule.Given && !haveSameDays(rule, oldRule)
	if start == oldStart && end == oldEnd && !hasNewRule {
		return s, false, nil
	}
	if hasNewRule {
		s.Repeat = nil
	}
	if start == oldStart && (s.Repeat != nil || rule != nil) { // one moved date must not move the series
		if start = discord.Time(e.Current.OriginalStart); end != 0 {
			end += start - oldStart
		}
	}
	if hasNewRule && rule != nil {
		s.Repeat, err = RepeatOf(*rule, protocol.Instant(start).Time().In(zone))
	}
	s.TimeZone, s.Start, s.End = zone.String(), LocalTime(start, zone), LocalTime(end, zone)
	return s, true, err
}

func haveSameDays(a, b *discord.RecurrenceRule) bool {
	if a == nil || b == nil {
		return a == b
	}
	aligned := *a
	aligned.Start = b.Start
	return reflect.DeepEqual(aligned, *b)
}
