package protocol

// CalendarFile has the iCalendar text that the HTTP server sends instead of a JSON reply.
type CalendarFile struct {
	Text string `json:"text"`
}
