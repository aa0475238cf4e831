// Package schedule checks the schedule of an event and computes its occurrences.
//
// Repeats keep their local start and end across daylight saving changes. As in RFC 5545, the start is always the first
// occurrence, weeks begin on Monday, and a month or year that lacks the date is skipped.
//
//	Local time     Entered                                Repeated
//	doesn't exist  is refused                             moves forward by the length of the gap
//	exists twice   the first, unless an offset is given   the first
//
// The recurrence library only sees wall times: the readings of a local clock, stored as if they were UTC. It would leave both
// cases to time.Date, whose choice differs between zones.
//
// # Concurrency
//
// The package has no state.
package schedule
