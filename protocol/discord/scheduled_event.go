package discord

// EntityType says where a scheduled event takes place.
type EntityType int

// Entity types.
const (
	EntityStage    EntityType = 1
	EntityVoice    EntityType = 2
	EntityExternal EntityType = 3
)

// EventStatus is the status of a scheduled event.
type EventStatus int

// Statuses of a scheduled event.
const (
	StatusScheduled EventStatus = 1
	StatusActive    EventStatus = 2
	StatusCompleted EventStatus = 3
	StatusCanceled  EventStatus = 4
)

// IsOpen reports whether the event is still to come, or running.
func (s EventStatus) IsOpen() bool { return s == StatusScheduled || s == StatusActive }

// PrivacyGuildOnly is the only privacy level of scheduled events.
const PrivacyGuildOnly = 2

// ScheduledEvent is a scheduled event. If it repeats, the times are those of its running or next occurrence.
type ScheduledEvent struct {
	ID           Snowflake            `json:"id"`
	GuildID      Snowflake            `json:"guild_id"`
	ChannelID    Snowflake            `json:"channel_id"`
	CreatorID    Snowflake            `json:"creator_id"`
	Creator      *User                `json:"creator,omitempty"`
	Name         string               `json:"name"`
	Description  *string              `json:"description"`
	Image        *string              `json:"image"`
	Start        Time                 `json:"scheduled_start_time"`
	End          Time                 `json:"scheduled_end_time"`
	PrivacyLevel int                  `json:"privacy_level"`
	Status       EventStatus          `json:"status"`
	EntityType   EntityType           `json:"entity_type"`
	EntityID     Null                 `json:"entity_id"`
	Metadata     *EntityMetadata      `json:"entity_metadata"`
	UserCount    *int                 `json:"user_count,omitempty"`
	Rule         *RecurrenceRule      `json:"recurrence_rule"`
	Exceptions   List[EventException] `json:"guild_scheduled_event_exceptions"`
}

// EntityMetadata belongs to an event of the type EntityExternal.
type EntityMetadata struct {
	Location string `json:"location"`
}

// RecurrenceRule says how an event repeats. It has no time zone.
type RecurrenceRule struct {
	Start      Time         `json:"start"`
	End        Time         `json:"end"`
	Frequency  int          `json:"frequency"` // 0 is yearly, and 3 daily
	Interval   int          `json:"interval"`
	ByWeekday  []int        `json:"by_weekday"` // 0 is Monday
	ByNWeekday []NthWeekday `json:"by_n_weekday"`
	ByMonth    []int        `json:"by_month"`
	ByMonthDay []int        `json:"by_month_day"`
	ByYearDay  []int        `json:"by_year_day"`
	Count      *int         `json:"count"`
}

// NthWeekday is a day such as the second Friday of a month.
type NthWeekday struct {
	N   int `json:"n"`
	Day int `json:"day"`
}

// EventException moves or cancels one occurrence. A zero time is unchanged.
type EventException struct {
	ID         Snowflake `json:"event_exception_id"` // its time is the original start
	EventID    Snowflake `json:"event_id"`
	Start      Time      `json:"scheduled_start_time"`
	End        Time      `json:"scheduled_end_time"`
	IsCanceled bool      `json:"is_canceled"`
}

// EventUser is a user who is interested in an event.
type EventUser struct {
	EventID Snowflake `json:"guild_scheduled_event_id"`
	UserID  Snowflake `json:"user_id"`
	GuildID Snowflake `json:"guild_id,omitempty"` // only on the gateway
	User    *User     `json:"user,omitempty"`     // only over REST
	Member  *Member   `json:"member,omitempty"`
}
