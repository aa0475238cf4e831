package rules

import "time"

// DoNotDisturbActive reports whether a user's "do not disturb" is in effect at a time, which must be in the user's time
// zone. isOn is the user's setting. start and end, such as "22:00" and "07:00", limit it to a part of the day. If they
// are missing or equal, it is in effect all day.
func DoNotDisturbActive(isOn bool, start, end *string, at time.Time) bool {
	if !isOn || start == nil || end == nil || *start == *end {
		return isOn // either off, or on all day
	}
	now := at.Format("15:04") // times in this format compare correctly as strings
	if includesMidnight := *start > *end; includesMidnight {
		return now >= *start || now < *end
	}
	return *start <= now && now < *end
}
