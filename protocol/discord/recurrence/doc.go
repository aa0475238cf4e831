// Package recurrence converts between Discord's times and recurrence rules, which are in UTC, and our schedules, which are
// in a time zone. Monday at 20:00 in Los Angeles is a Tuesday to a bot. It leaves ranges to the check of the schedule.
//
// # Concurrency
//
// The package has no state.
package recurrence
