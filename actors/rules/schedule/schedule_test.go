package schedule

import (
	"math"
	"reflect"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// In 2027, the clocks change on March 28 and October 31 in Paris, and on March 14 and November 7 in New York.
const paris, newYork = "Europe/Paris", "America/New_York"

func plan(zone, start, end string, repeat *protocol.Repeat) protocol.Schedule {
	return protocol.Schedule{TimeZone: zone, Start: start, End: end, Repeat: repeat}
}

func every(frequency string, interval, week int, days ...int) *protocol.Repeat {
	return &protocol.Repeat{Frequency: frequency, Interval: interval, Week: week, Weekdays: days}
}

func dailyUntil(lastDate string) *protocol.Repeat {
	return &protocol.Repeat{Frequency: "daily", LastDate: lastDate}
}

func inUTC(list []protocol.Occurrence) string {
	var texts []string
	for _, o := range list {
		text := o.StartsAt.Time().Format("06-01-02 15:04")
		if o.EndsAt != nil {
			text += o.EndsAt.Time().Format("-15:04")
		}
		if o.IsCanceled {
			text += " canceled"
		}
		texts = append(texts, text)
	}
	return strings.Join(texts, ", ")
}

func TestOccurrences(t *testing.T) {
	daily := every("daily", 0, 0)
	for name, c := range map[string]struct {
		schedule protocol.Schedule
		want     string
	}{
		"entered twice":   {plan(paris, "2027-10-31T02:30", "", nil), "27-10-31 00:30"},
		"offset chooses":  {plan(paris, "2027-10-31T02:30", "2027-10-31T02:15:00+01:00", nil), "27-10-31 00:30-01:15"},
		"second as start": {plan(paris, "2027-10-31T02:30+01:00", "", daily), "27-10-31 01:30, 27-11-01 01:30, 27-11-02 01:30"},
		"gap": {plan(paris, "2027-03-27T02:30", "2027-03-27T03:00", daily),
			"27-03-27 01:30-02:00, 27-03-28 01:30-02:00, 27-03-29 00:30-01:00"},
		"gap in the west":   {plan(newYork, "2027-03-13T02:30", "", daily), "27-03-13 07:30, 27-03-14 07:30, 27-03-15 06:30"},
		"twice":             {plan(paris, "2027-10-30T02:30", "", daily), "27-10-30 00:30, 27-10-31 00:30, 27-11-01 01:30"},
		"twice in the west": {plan(newYork, "2027-11-06T01:30", "", daily), "27-11-06 05:30, 27-11-07 05:30, 27-11-08 06:30"},
		"night in spring": {plan(paris, "2027-03-26T22:00", "2027-03-27T02:00", daily),
			"27-03-26 21:00-01:00, 27-03-27 21:00-01:00, 27-03-28 20:00-00:00"},
		"night in fall": {plan(newYork, "2027-11-05T22:00", "2027-11-06T02:00", daily),
			"27-11-06 02:00-06:00, 27-11-07 02:00-07:00, 27-11-08 03:00-07:00"},
		"skipped day":  {plan("Pacific/Apia", "2011-12-29T10:00", "", daily), "11-12-29 20:00, 11-12-30 20:00, 11-12-31 20:00"},
		"fifth Friday": {plan("UTC", "2027-01-29T09:00", "", every("monthly", 1, 5)), "27-01-29 09:00, 27-04-30 09:00, 27-07-30 09:00"},
		"last Friday":  {plan("UTC", "2027-01-29T09:00", "", every("monthly", 1, -1)), "27-01-29 09:00, 27-02-26 09:00, 27-03-26 09:00"},
		"the 31st":     {plan("UTC", "2027-01-31T09:00", "", every("monthly", 1, 0)), "27-01-31 09:00, 27-03-31 09:00, 27-05-31 09:00"},
		"February 29":  {plan("UTC", "2028-02-29T09:00", "", every("yearly", 1, 0)), "28-02-29 09:00, 32-02-29 09:00, 36-02-29 09:00"},
		"start outside the rule": {plan("UTC", "2027-01-05T09:00", "", every("weekly", 2, 0, 0, 6)),
			"27-01-05 09:00, 27-01-10 09:00, 27-01-18 09:00"},
		"last date in the west": {plan(newYork, "2027-01-05T23:30", "", dailyUntil("2027-01-06")), "27-01-06 04:30, 27-01-07 04:30"},
		"last date in the east": {plan(paris, "2027-01-05T00:00", "", dailyUntil("2027-01-06")), "27-01-04 23:00, 27-01-05 23:00"},
		"only one date":         {plan("UTC", "2027-01-05T09:00", "", dailyUntil("2027-01-05")), "27-01-05 09:00"},
		"longer than the interval": {plan("UTC", "2027-01-05T09:00", "2027-03-02T11:00", dailyUntil("2027-01-06")),
			"27-01-05 09:00-11:00, 27-01-06 09:00-11:00"},
	} {
		if got, err := inUTC(Occurrences(c.schedule, nil, 0, 3)), Check(c.schedule); got != c.want || err != nil {
			t.Errorf("%s: got %s (%v), want %s", name, got, err, c.want)
		}
	}
}

func TestCheckRefuses(t *testing.T) {
	const noon = "2027-06-01T12:00"
	for reason, schedules := range map[protocol.Reason][]protocol.Schedule{
		protocol.ReasonNonexistentTime: {
			plan(paris, "2027-03-28T02:30", "", nil), plan(newYork, "2027-03-13T22:00", "2027-03-14T02:00", nil),
			plan(paris, noon+"+01:00", "", nil), plan("Australia/Lord_Howe", "2027-10-03T02:15", "", nil),
		},
		protocol.ReasonEndBeforeStart: {
			plan(paris, noon, noon, nil), plan(paris, "2027-06-01T22:00", "2027-06-01T02:00", nil),
			plan(paris, "2027-10-31T02:15+01:00", "2027-10-31T02:30", nil),
		},
		protocol.ReasonInvalidSchedule: {
			plan("", noon, "", nil), plan("Local", noon, "", nil), plan("localtime", noon, "", nil), plan("Europe", noon, "", nil),
			plan(paris, "", "", nil), plan(paris, "2027-02-29T12:00", "", nil), plan(paris, noon, "9999-01-01T00:00", nil),
			plan(paris, noon, "", every("secondly", 1, 0)), plan(paris, noon, "", every("daily", -1, 0)),
			plan(paris, noon, "", every("daily", 53, 0)), plan(paris, noon, "", every("daily", 7, 0, 3)),
			plan(paris, noon, "", every("weekly", 1, 0, 7)), plan(paris, noon, "", every("weekly", 1, 1)),
			plan(paris, noon, "", every("monthly", 1, 6)), plan(paris, noon, "", every("monthly", 1, 0, 1)),
			plan(paris, noon, "", dailyUntil("2027-05-31")), plan(paris, noon, "", dailyUntil("2027-06-31")),
			plan(paris, noon, "", dailyUntil(noon)),
		},
	} {
		for _, s := range schedules {
			if err := Check(s); !protocol.HasReason(err, reason) {
				t.Errorf("%+v %+v: got %v, want %s", s, s.Repeat, err, reason)
			}
		}
	}
}

func TestExceptions(t *testing.T) {
	s := plan("UTC", "2027-01-01T09:00", "", every("daily", 1, 0))
	changed := Occurrences(s, nil, 0, 3)
	after := changed[0].StartsAt
	changed[0].StartsAt = protocol.InstantOf(after.Time().Add(3*day + time.Hour))
	changed[1].IsCanceled = true
	changed[2].StartsAt = after
	const want = "27-01-02 09:00 canceled, 27-01-04 09:00, 27-01-04 10:00, 27-01-05 09:00"
	if got := inUTC(Occurrences(s, changed, after, 4)); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestRepeatsKeepLocalTimeFromAnyPoint(t *testing.T) {
	zones := []string{paris, newYork, "Australia/Lord_Howe", "America/Santiago", "Pacific/Kiritimati", "Pacific/Pago_Pago"}
	testenv.Check(t, func(t *rapid.T) {
		wall := time.Date(2027, 1, rapid.IntRange(1, 1500).Draw(t, "day"), rapid.IntRange(4, 23).Draw(t, "hour"), 30, 0, 0, time.UTC)
		n, days := rapid.IntRange(1, 4).Draw(t, "interval"), rapid.SliceOfN(rapid.IntRange(0, 6), 0, 7).Draw(t, "weekdays")
		for _, repeat := range []*protocol.Repeat{
			every("daily", n, 0), every("daily", 1, 0, days...), every("weekly", n, 0, days...), every("yearly", n, 0),
			every("monthly", n, rapid.IntRange(-1, 5).Draw(t, "week")),
		} {
			s := plan(rapid.SampledFrom(zones).Draw(t, "zone"), wall.Format("2006-01-02T15:04"), "", repeat)
			zone, _ := time.LoadLocation(s.TimeZone)
			all := Occurrences(s, nil, 0, 25)
			for i, o := range all[1:] {
				if local := o.StartsAt.Time().In(zone); local.Hour() != wall.Hour() || local.Minute() != 30 {
					t.Fatalf("%+v starts at %s", repeat, local)
				}
				for _, after := range []protocol.Instant{all[i].StartsAt, o.StartsAt - 1} {
					if next := Occurrences(s, nil, after, 1); !reflect.DeepEqual(next, all[i+1:i+2]) {
						t.Fatalf("%+v after %s: got %s, want %s", repeat, after, inUTC(next), o.StartsAt)
					}
				}
			}
		}
	})
}

func FuzzSchedule(f *testing.F) {
	f.Add(paris, "2027-03-27T02:30", "2027-03-27T03:00", "daily", 1, 0, []byte{5, 6}, int64(0))
	f.Add("UTC", "2000-12-01T00:00:00Z", "", "monthly", 1, 5, []byte{6}, int64(math.MinInt64))
	f.Add(newYork, "2099-12-31T23:59", "", "weekly", 52, 0, []byte{}, int64(math.MaxInt64))
	f.Fuzz(func(t *testing.T, zone, start, end, frequency string, interval, week int, days []byte, after int64) {
		s := plan(zone, start, end, every(frequency, interval, week))
		for _, d := range days {
			s.Repeat.Weekdays = append(s.Repeat.Weekdays, int(int8(d)))
		}
		previous, isValid := protocol.Instant(after), Check(s) == nil
		found := Occurrences(s, nil, previous, math.MaxInt)
		if len(found) > maxOccurrences || isValid && after <= 0 && len(found) == 0 {
			t.Fatalf("%d occurrences", len(found))
		}
		for _, o := range found {
			if o.StartsAt <= previous || isValid && end != "" && (o.EndsAt == nil || *o.EndsAt <= o.StartsAt) {
				t.Fatalf("%+v after %s", o, previous)
			}
			previous = o.StartsAt
		}
	})
}
