// Package calendar writes scheduled events as an iCalendar file (RFC 5545).
//
// It lists each date by itself in UTC. So a file needs no time zone definitions, and no calendar app can compute other repeats
// than package schedule does. The same dates yield the same bytes, so that an ETag works.
//
// # Concurrency
//
// The package has no state.
package calendar
