// Package scheduledevent decides how a scheduled event changes: by the requests of members (change.go), and with time
// (lifecycle.go). Package schedule computes its dates, and the community's actor checks permissions.
//
// # Concurrency
//
// The functions are pure. They return a changed copy of the event.
package scheduledevent
