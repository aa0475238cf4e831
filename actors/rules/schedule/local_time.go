package schedule

import (
	"regexp"
	"time"
	_ "time/tzdata" // some containers have no time zone database

	"github.com/rookery-chat/rookery/protocol"
)

// The range of entered times.
const (
	firstYear = 2000
	lastYear  = 2099
)

const day = 24 * time.Hour

var (
	// zoneName excludes the files that only some systems have, such as localtime and posix/UTC.
	zoneName = regexp.MustCompile(`^[A-Z][\w+-]{1,30}(/[A-Z][\w+-]{1,30}){0,2}$`)

	layouts = []struct {
		text      string
		hasOffset bool
	}{{"2006-01-02T15:04", false}, {"2006-01-02T15:04:05", false}, {"2006-01-02T15:04Z07:00", true}, {time.RFC3339, true}}
)

func loadZone(name string) (*time.Location, error) {
	if zoneName.MatchString(name) && name != "Local" {
		if zone, err := time.LoadLocation(name); err == nil {
			return zone, nil
		}
	}
	return nil, invalid("timeZone must be the name of a time zone, such as Europe/Paris")
}

// parseTime also returns whether the zone's clocks ever show the time. It drops the fraction of a second.
func parseTime(field string, text protocol.LocalTime, zone *time.Location) (at time.Time, exists bool, err error) {
	for _, layout := range layouts {
		entered, err := time.Parse(layout.text, text)
		if err != nil || len(text) > len(time.RFC3339Nano) || entered.Year() < firstYear || entered.Year() > lastYear {
			continue
		}
		entered = entered.Truncate(time.Second)
		wall := wallTime(entered)
		if at = entered.In(zone); layout.hasOffset && wallTime(at).Equal(wall) {
			return at, true, nil
		}
		at = resolve(wall, zone)
		return at, !layout.hasOffset && wallTime(at).Equal(wall), nil
	}
	return at, false, invalid("%s must be a local time such as 2030-03-28T20:00, in the years %d to %d", field, firstYear, lastYear)
}

func offsetAt(t time.Time) time.Duration {
	_, seconds := t.Zone()
	return time.Duration(seconds) * time.Second
}

func wallTime(t time.Time) time.Time { return t.UTC().Add(offsetAt(t)) }

// resolve returns when the zone's clocks first show a wall time. If they skip it, the offset from before the gap applies.
func resolve(wall time.Time, zone *time.Location) time.Time {
	withOldOffset := wall.Add(-offsetAt(wall.Add(-day).In(zone))).In(zone)
	withNewOffset := wall.Add(-offsetAt(wall.Add(day).In(zone))).In(zone)
	if !wallTime(withOldOffset).Equal(wall) && wallTime(withNewOffset).Equal(wall) {
		return withNewOffset
	}
	return withOldOffset
}
