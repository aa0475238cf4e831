package protocol

// Limits of scheduled events. Lengths are in characters.
const (
	MaxOpenEvents       = 100 // of a community
	MaxEventName        = 100
	MaxEventDescription = 1000
	MaxEventLocation    = 100
	MaxEventExceptions  = 50 // among the upcoming occurrences of an event
)

// Statuses of a scheduled event. A repeating event is scheduled again when an occurrence ends.
const (
	StatusScheduled = "scheduled"
	StatusActive    = "active"
	StatusCompleted = "completed"
	StatusCanceled  = "canceled"
)

// LocalTime is a date and time on the clocks of a time zone, such as 2027-03-28T20:00.
type LocalTime = string

// Schedule says when an event takes place. It has local times, so that repeats keep theirs across daylight saving changes.
type Schedule struct {
	TimeZone string    `json:"timeZone" required:"true"` // such as Europe/Paris
	Start    LocalTime `json:"start" required:"true"`    // of the first occurrence, such as 2027-03-28T20:00
	End      LocalTime `json:"end,omitempty"`            // of the first occurrence; an event at a location needs it
	Repeat   *Repeat   `json:"repeat,omitempty"`
}

// Repeat is a recurrence rule. What it leaves open follows from Schedule.Start.
type Repeat struct {
	Frequency string `json:"frequency" required:"true" enum:"daily,weekly,monthly,yearly"`
	Interval  int    `json:"interval,omitempty"` // 2 is every other time
	Weekdays  []int  `json:"weekdays,omitempty"` // 0 is Monday
	Week      int    `json:"week,omitempty"`     // monthly: on the first to fifth such weekday, or with -1 the last; 0: on the same date
	LastDate  string `json:"lastDate,omitempty"` // the last day on which an occurrence can start, such as 2027-05-18; absent: no end
}

// Occurrence is one date of an event.
type Occurrence struct {
	OriginalStart Instant  `json:"originalStart"` // according to the Schedule; it identifies the occurrence
	StartsAt      Instant  `json:"startsAt"`
	EndsAt        *Instant `json:"endsAt"`
	IsCanceled    bool     `json:"isCanceled,omitempty"`
}

// ScheduledEvent takes place in a voice channel or at a location. Its description is Markdown, and its other texts are plain.
type ScheduledEvent struct {
	ID          AnyID        `json:"id"`
	CommunityID CommunityID  `json:"communityId"`
	ChannelID   *ChannelID   `json:"channelId"` // null: it takes place at Location
	Location    string       `json:"location,omitempty"`
	CreatorID   *UserID      `json:"creatorId"` // null: the account was deleted
	Name        string       `json:"name"`
	Description string       `json:"description"`
	CoverID     *FileID      `json:"coverId"` // the file of the cover picture
	Schedule    Schedule     `json:"schedule"`
	Status      string       `json:"status" enum:"scheduled,active,completed,canceled"`
	Current     Occurrence   `json:"current"`              // the running or next occurrence, or else the last
	Exceptions  []Occurrence `json:"exceptions,omitempty"` // upcoming occurrences that were moved or canceled
	Interested  int          `json:"interested"`           // number of interested members
	Sequence    int          `json:"sequence"`             // rises with each edit
	UpdatedAt   Instant      `json:"updatedAt"`
	CreatedAt   Instant      `json:"createdAt"`
}

// IsOpen reports whether the event has yet to end.
func (e *ScheduledEvent) IsOpen() bool {
	return e.Status == StatusScheduled || e.Status == StatusActive
}

// ShownEvent is a scheduled event as the caller sees it.
type ShownEvent struct {
	ScheduledEvent
	IsInterested bool         `json:"isInterested"`
	Upcoming     []Occurrence `json:"upcoming,omitempty"` // the next few, also canceled ones; only in scheduledEvent.get
}

// EventSummary is what the first screen needs of an open event.
type EventSummary struct {
	ID        AnyID      `json:"id"`
	ChannelID *ChannelID `json:"channelId"`
	Name      string     `json:"name"`
	Status    string     `json:"status" enum:"scheduled,active"`
	StartsAt  Instant    `json:"startsAt"`
	CreatedAt Instant    `json:"createdAt"`
}
