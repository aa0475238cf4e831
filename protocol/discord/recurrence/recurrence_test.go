package recurrence

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func TestEdit(t *testing.T) {
	// The last Monday of each month, which in UTC is the fifth Tuesday this time. That date was moved by an hour.
	start := protocol.InstantOf(time.Date(2030, time.January, 29, 4, 0, 0, 0, time.UTC))
	e := protocol.ScheduledEvent{
		Schedule: protocol.Schedule{
			TimeZone: "America/Los_Angeles", Start: "2029-12-31T20:00", Repeat: &protocol.Repeat{Frequency: "monthly", Week: -1},
		},
		Current: protocol.Occurrence{OriginalStart: start, StartsAt: start + 3_600_000},
	}
	for _, c := range []struct{ fields, want string }{
		{``, "unchanged"},
		{`"scheduled_start_time":"2030-01-29T05:00:00.2Z","scheduled_end_time":null`, "unchanged"},
		{`"recurrence_rule":{"frequency":1,"interval":1,"by_n_weekday":[{"n":5,"day":1}]}`, "unchanged"},
		{`"scheduled_start_time":"2030-07-30T04:00:30.5Z"`, "2030-07-29T21:00:30/ &{monthly 0 [] -1 }"},
		{`"scheduled_start_time":"2030-11-03T08:30:00Z"`, "2030-11-03T01:30/"},
		{`"scheduled_start_time":"2030-11-03T09:30:00Z"`, "2030-11-03T01:30-08:00/"},
		{`"scheduled_end_time":"2030-01-29T07:00:00Z"`, "2030-01-28T20:00/2030-01-28T22:00"},
		{`"recurrence_rule":null`, "2030-01-28T21:00/ <nil>"},
		{`"recurrence_rule":{"frequency":3,"by_weekday":[0,1]}`, "2030-01-28T20:00/ &{daily 0 [0 6] 0 }"},
		{`"recurrence_rule":{"frequency":1,"interval":2,"by_n_weekday":[{"n":5,"day":1}]}`, "2030-01-28T20:00/ &{monthly 2 [0] 4 }"},
		{`"recurrence_rule":{"frequency":0,"by_month":[1],"by_month_day":[29]}`, "2030-01-28T20:00/ &{yearly 0 [] 0 }"},
		{`"recurrence_rule":{"frequency":0,"by_month":[2]}`, "recurrence_rule.by_month:"},
		{`"recurrence_rule":{"frequency":2,"by_month_day":[29]}`, "recurrence_rule.by_month_day:"},
		{`"recurrence_rule":{"frequency":1,"by_n_weekday":[{"n":1,"day":1}]}`, "recurrence_rule.by_n_weekday:"},
		{`"recurrence_rule":{"frequency":2,"by_weekday":[7]}`, "recurrence_rule.by_weekday:"},
		{`"recurrence_rule":{"frequency":4}`, "recurrence_rule.frequency:"},
		{`"recurrence_rule":{"frequency":3,"count":2}`, "recurrence_rule:"},
	} {
		var edit Edit
		if err := json.Unmarshal([]byte("{"+c.fields+"}"), &edit); err != nil {
			t.Fatal(err)
		}
		s, isChanged, err := edit.Apply(e)
		got := fmt.Sprintf("%s/%s %v", s.Start, s.End, s.Repeat)
		if refusal, isRefused := errors.AsType[*discord.Error](err); isRefused {
			got = refusal.Detail
		} else if !isChanged {
			got = "unchanged"
		}
		if !strings.HasPrefix(got, c.want) || s.TimeZone != e.Schedule.TimeZone {
			t.Errorf("%s gives %s in %s, want %s", c.fields, got, s.TimeZone, c.want)
		}
	}
}

func TestEditLastDate(t *testing.T) {
	start := protocol.InstantOf(time.Date(2030, time.January, 29, 4, 0, 0, 0, time.UTC))
	e := protocol.ScheduledEvent{
		Schedule: protocol.Schedule{
			TimeZone: "America/Los_Angeles", Start: "2030-01-28T20:00",
			Repeat: &protocol.Repeat{Frequency: "daily", LastDate: "2030-05-18"},
		},
		Current: protocol.Occurrence{OriginalStart: start, StartsAt: start},
	}
	for _, c := range []struct {
		fields, want string
		isChanged    bool
	}{
		{`"interval":1`, "2030-05-18", false},
		{`"interval":1,"end":"2030-05-19T06:59:59Z"`, "2030-05-18", false},
		{`"interval":2`, "2030-05-18", true},
		{`"interval":1,"end":"2030-06-02T03:00:00Z"`, "2030-06-01", true},
		{`"interval":1,"end":"2030-06-02T02:59:59Z"`, "2030-05-31", true},
	} {
		var edit Edit
		if err := json.Unmarshal([]byte(`{"recurrence_rule":{"frequency":3,`+c.fields+"}}"), &edit); err != nil {
			t.Fatal(err)
		}
		if s, isChanged, err := edit.Apply(e); err != nil || s.Repeat.LastDate != c.want || isChanged != c.isChanged {
			t.Errorf("%s gives %+v, %t, %v", c.fields, s.Repeat, isChanged, err)
		}
	}
}

func TestRepeatsBothWays(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		zone := time.FixedZone("", 3600*rapid.IntRange(-12, 14).Draw(t, "offset"))
		start := time.Date(2030, time.January, 1, rapid.IntRange(0, 30_000).Draw(t, "hour"), 0, 0, 0, zone)
		for _, want := range []protocol.Repeat{
			{Frequency: "daily", Interval: 3},
			{Frequency: "daily", Interval: 1, LastDate: "2040-02-29"},
			{Frequency: "weekly", Interval: 2, Weekdays: []int{0, 4, 6}},
			{Frequency: "monthly", Interval: 1},
			{Frequency: "monthly", Interval: 1, Week: nthWeekday(start).N, Weekdays: []int{weekday(start)}},
			{Frequency: "yearly", Interval: 1},
		} {
			if got, err := RepeatOf(*RuleOf(&want, start), start); err != nil || !reflect.DeepEqual(*got, want) {
				t.Errorf("%v comes back as %v, %v", want, got, err)
			}
		}
	})
}
