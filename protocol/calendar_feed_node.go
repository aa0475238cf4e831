package protocol

// CalendarFile has the iCalendar text that the HTTP server sends instead of a JSON reply.
type CalendarFile struct {
	Text string `json:"text"`
}

// MaxPastDates is how many of its past dates a repeating event keeps for calendar feeds.
const MaxPastDates = 30

// CalendarEvent is a scheduled event in a calendar feed.
type CalendarEvent struct {
	ScheduledEvent
	PastDates []Occurrence // as they were when they passed, the oldest first
}
