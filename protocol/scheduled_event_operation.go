package protocol

import "fmt"

// Requests about scheduled events. An event that the caller can't see is not found.
type (
	// ListEvents returns the scheduled and active events that the caller sees, the earliest first.
	ListEvents struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	}
	// GetEvent returns a scheduled event, also one that has ended.
	GetEvent struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		EventID     AnyID       `path:"eventId" json:"eventId" rule:"pathUUID"`
	}
	// CreateEvent creates a scheduled event. It needs either a voice channel, or a location and an end. Upload a cover first, with
	// the resource type EVENT_COVER and the community's ID. The caller needs CREATE_EVENTS or MANAGE_EVENTS.
	CreateEvent struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		Name        string      `json:"name" rule:"name,max=100,nonempty,string"`
		Description string      `json:"description" rule:"optional,trim,atMost=1000,string"`
		ChannelID   *ChannelID  `json:"channelId" rule:"optional,uuid"`
		Location    string      `json:"location" rule:"optional,name,atMost=100,string"`
		CoverID     *FileID     `json:"coverId" rule:"optional,uuid"`
		Schedule    Schedule    `json:"schedule" rule:"object"`
		Nonce       string      `json:"nonce" rule:"optional,atMost=64,string"` // a request with the same nonce returns the first event

		ID AnyID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
	}
	// UpdateEvent changes a scheduled event that hasn't ended. A channel replaces the location, and a location the channel. The
	// status goes from scheduled to active or canceled, and from active to completed. Canceling ends all repeats. The caller needs
	// MANAGE_EVENTS, or CREATE_EVENTS for their own events.
	UpdateEvent struct {
		CommunityID CommunityID   `path:"communityId" json:"communityId" rule:"pathUUID"`
		EventID     AnyID         `path:"eventId" json:"eventId" rule:"pathUUID"`
		Name        *string       `json:"name" rule:"optional,name,max=100,nonempty,string"`
		Description *string       `json:"description" rule:"optional,trim,atMost=1000,string"`
		ChannelID   *ChannelID    `json:"channelId" rule:"optional,uuid"`
		Location    string        `json:"location" merge:"optional" rule:"optional,name,atMost=100,string"`
		CoverID     Patch[FileID] `json:"coverId" rule:"optional,uuid"`
		Schedule    *Schedule     `json:"schedule" rule:"optional,object"`
		Status      *string       `json:"status" rule:"optional,enum=scheduled;active;completed;canceled"`
	}
	// DeleteEvent deletes a scheduled event. Unlike canceling, it notifies no one. The caller needs MANAGE_EVENTS, or CREATE_EVENTS
	// for their own events.
	DeleteEvent GetEvent
	// SetOccurrence moves or cancels one date of a repeating event. Without Start and IsCanceled, it restores the date. The caller
	// needs MANAGE_EVENTS, or CREATE_EVENTS for their own events.
	SetOccurrence struct {
		CommunityID   CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		EventID       AnyID       `path:"eventId" json:"eventId" rule:"pathUUID"`
		OriginalStart Instant     `json:"originalStart" rule:"isoDate"`
		Start         LocalTime   `json:"start" rule:"optional,atMost=32,string"` // in the event's time zone
		End           LocalTime   `json:"end" rule:"optional,atMost=32,string"`   // absent: the date keeps its length
		IsCanceled    bool        `json:"isCanceled" rule:"optional,bool"`
	}
	// SetInterest marks the caller as interested in all dates of an event, or removes the mark.
	SetInterest struct {
		CommunityID  CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		EventID      AnyID       `path:"eventId" json:"eventId" rule:"pathUUID"`
		IsInterested bool        `json:"isInterested" rule:"bool"`
	}
	// ListInterested returns a page of the members who are interested in an event, ordered by their IDs.
	ListInterested struct {
		CommunityID       CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		EventID           AnyID       `path:"eventId" json:"eventId" rule:"pathUUID"`
		Limit             int         `query:"limit" json:"limit" rule:"queryInt=50"`      // at most 100
		ContinuationToken string      `query:"continuationToken" json:"continuationToken"` // from the previous page, or a user ID
	}
	// UploadForEvent asks whether the caller may upload the cover of an event.
	UploadForEvent UploadForCommunity
)

// InterestedPage is the answer to ListInterested.
type InterestedPage struct {
	Users             []Author `json:"users"`
	ContinuationToken string   `json:"continuationToken,omitempty"` // for the next page; absent on the last one
}

// Interest says whether a member is interested in a scheduled event.
type Interest struct {
	CommunityID  CommunityID `json:"communityId"`
	EventID      AnyID       `json:"eventId"`
	UserID       UserID      `json:"userId"`
	IsInterested bool        `json:"isInterested"`
	Interested   int         `json:"interested"` // number of interested members
}

// AuditScheduledEvent is the subject of changes to an event.
const AuditScheduledEvent AuditSubject = "scheduledEvent"

// Operations on scheduled events. Changes need MANAGE_EVENTS, or CREATE_EVENTS for one's own events.
var (
	ScheduledEventList = DefineGranted[ListEvents, TimedGrant, []ShownEvent](Operation{
		Name: "scheduledEvent.list", Method: "GET", Path: "/api/events/community/{communityId}", Rate: RateBurst,
		Home: KindCommunity, Key: "communityId",
	})
	ScheduledEventGet = DefineGranted[GetEvent, TimedGrant, ShownEvent](Operation{
		Name: "scheduledEvent.get", Method: "GET", Path: "/api/events/community/{communityId}/{eventId}", Rate: RateBurst,
		Home: KindCommunity, Key: "communityId",
	})
	ScheduledEventCreate = Define[CreateEvent, ScheduledEvent](Operation{
		Name: "scheduledEvent.create", Method: "POST", Path: "/api/events/community/{communityId}", Rate: RateEventChange,
		Home: KindCommunity, Key: "communityId", Audit: LoggedChange(AuditScheduledEvent),
	})
	ScheduledEventUpdate = Define[UpdateEvent, ScheduledEvent](Operation{
		Name: "scheduledEvent.update", Method: "PATCH", Path: "/api/events/community/{communityId}/{eventId}", Rate: RateEventChange,
		Home: KindCommunity, Key: "communityId", Audit: LoggedChange(AuditScheduledEvent),
	})
	ScheduledEventDelete = Define[DeleteEvent, None](Operation{
		Name: "scheduledEvent.delete", Method: "DELETE", Path: "/api/events/community/{communityId}/{eventId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Audit: LoggedChange(AuditScheduledEvent),
	})
	ScheduledEventSetOccurrence = Define[SetOccurrence, ScheduledEvent](Operation{
		Name: "scheduledEvent.setOccurrence", Method: "PUT", Path: "/api/events/community/{communityId}/{eventId}/occurrence",
		Home: KindCommunity, Key: "communityId", Rate: RateEventChange,
		Audit: &Audit{Subject: AuditScheduledEvent, Fields: []string{"originalStart"}},
	})
	ScheduledEventSetInterest = Define[SetInterest, Interest](Operation{
		Name: "scheduledEvent.setInterest", Method: "PUT", Path: "/api/events/community/{communityId}/{eventId}/interest",
		Home: KindCommunity, Key: "communityId", PeopleOnly: true,
	})
	ScheduledEventInterested = DefineGranted[ListInterested, TimedGrant, InterestedPage](Operation{
		Name: "scheduledEvent.interested", Method: "GET", Path: "/api/events/community/{communityId}/{eventId}/interested",
		Home: KindCommunity, Key: "communityId",
	})
	FileForEvent = Define[UploadForEvent, None](Operation{
		Name: "file.forEvent", Method: "GET", Path: "/api/file-upload/event/{communityId}", Status: 204,
		Home: KindCommunity, Key: "communityId",
	})
)

// Events.
var (
	// EventScheduledEventCreated reports a new scheduled event to the members who see it. When an event moves to another place,
	// those who gain it get this too.
	EventScheduledEventCreated = DefineEvent[ScheduledEvent]("scheduledEventCreated")
	// EventScheduledEventUpdated reports that a scheduled event has changed. The members who see it get it.
	EventScheduledEventUpdated = DefineEvent[ScheduledEvent]("scheduledEventUpdated")
	// EventScheduledEventDeleted reports that a scheduled event was deleted, to the members who saw it. When an event moves to
	// another place, those who lose it get this too.
	EventScheduledEventDeleted = DefineEvent[ScheduledEvent]("scheduledEventDeleted")
	// EventScheduledEventInterest reports that a member's interest in a scheduled event has changed. Only the member's own devices
	// and the bots that see the event get it.
	EventScheduledEventInterest = DefineEvent[Interest]("scheduledEventInterest")
)

// Errors about scheduled events.
var (
	ReasonEventNotFound      = defineReason("EVENT_NOT_FOUND")
	ReasonTooManyEvents      = defineReason("TOO_MANY_EVENTS")
	ReasonEventPlaceInvalid  = defineReason("EVENT_PLACE_INVALID") // neither or both of a channel and a location
	ReasonEventNeedsEnd      = defineReason("EVENT_NEEDS_END")
	ReasonEventInPast        = defineReason("EVENT_IN_PAST")
	ReasonEventStatusInvalid = defineReason("EVENT_STATUS_INVALID") // the event has ended, has started or hasn't yet
	ReasonOccurrenceNotFound = defineReason("OCCURRENCE_NOT_FOUND")
	ReasonTooManyExceptions  = defineReason("TOO_MANY_EXCEPTIONS")
	ReasonNonexistentTime    = defineReason("NONEXISTENT_TIME")
	ReasonEndBeforeStart     = defineReason("END_BEFORE_START")
	ReasonInvalidSchedule    = defineReason("INVALID_SCHEDULE")

	ErrEventNotFound = NotFound(ReasonEventNotFound, "Event not found")
	ErrEventEnded    = Conflict(ReasonEventStatusInvalid, "This event has ended")
	ErrTooManyEvents = Conflict(ReasonTooManyEvents, fmt.Sprintf("A community can have at most %d upcoming events", MaxOpenEvents))
)
