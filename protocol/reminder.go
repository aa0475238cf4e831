package protocol

// MaxListedReminders limits reminder.list and Start.UnreadReminders. Both prefer unread reminders, and then new ones.
const MaxListedReminders = 100

// Kinds of reminders.
const (
	ReminderOfMessage     = "message"
	ReminderEventSoon     = "eventSoon"
	ReminderEventMoved    = "eventMoved"
	ReminderEventCanceled = "eventCanceled" // the whole event, or its next occurrence

	ReminderEventRelocated         = "eventRelocated" // it has another channel or location
	ReminderEventMovedAndRelocated = "eventMovedAndRelocated"
	ReminderEventStarted           = "eventStarted"        // later than planned
	ReminderEventChannelDeleted    = "eventChannelDeleted" // the event is gone with it
)

// Reminder is an entry of the inbox about a saved message, or about a scheduled event that the user is interested in. Later
// releases may add kinds.
//
// Its web push is sent to active users too, with the tag reminder-<id>-<firedAt in milliseconds>. The data has the type
// REMINDER, kind, communityId, channelId, and either messageId and directMessageGroupId, or eventId and startsAt.
type Reminder struct {
	ID      AnyID          `json:"id"` // of the message or event; a reminder replaces an earlier one with the same ID
	Kind    string         `json:"kind" enum:"message,eventSoon,eventMoved,eventCanceled,eventRelocated,eventMovedAndRelocated,eventStarted,eventChannelDeleted"`
	FiredAt Instant        `json:"firedAt"`
	IsRead  bool           `json:"isRead"`
	Message *SavedContent  `json:"message"` // null for an event; otherwise as in SavedMessage
	Event   *RemindedEvent `json:"event"`   // null for a message
}

// RemindedEvent is what a reminder shows of a scheduled event.
type RemindedEvent struct {
	CommunityID CommunityID `json:"communityId"`
	ChannelID   *ChannelID  `json:"channelId"`
	Name        string      `json:"name"`
	StartsAt    Instant     `json:"startsAt"` // of the occurrence that the reminder is about
}

// Requests about the caller's reminders. They ignore unknown IDs.
type (
	// ReadReminder marks a reminder as read.
	ReadReminder struct {
		ID AnyID `path:"id" json:"id" rule:"pathUUID"`
	}
	// ReadAllReminders marks all reminders as read.
	ReadAllReminders struct{}
	// DismissReminder removes a reminder from the inbox. Its message stays saved.
	DismissReminder ReadReminder
)

// Operations on reminders that have fired.
var (
	// ReminderList returns up to MaxListedReminders of the caller's reminders that have fired. It prefers unread ones, and then new ones.
	ReminderList = Define[None, []Reminder](Operation{
		Name: "reminder.list", Method: "GET", Path: "/api/reminders", Home: KindEdge, PeopleOnly: true,
	})
	ReminderRead = Define[ReadReminder, None](Operation{
		Name: "reminder.read", Method: "POST", Path: "/api/reminders/{id}/read", Status: 204,
		Home: KindUser, Key: KeyCaller, PeopleOnly: true,
	})
	ReminderReadAll = Define[ReadAllReminders, None](Operation{
		Name: "reminder.readAll", Method: "POST", Path: "/api/reminders/read-all", Status: 204,
		Home: KindUser, Key: KeyCaller, PeopleOnly: true,
	})
	ReminderDismiss = Define[DismissReminder, None](Operation{
		Name: "reminder.dismiss", Method: "DELETE", Path: "/api/reminders/{id}", Status: 204,
		Home: KindUser, Key: KeyCaller, PeopleOnly: true,
	})
)

// ReminderWasRead reports that the user has read or dismissed a reminder, or read all of them. The user's own devices get it.
type ReminderWasRead struct {
	ID          *AnyID `json:"id"` // null: all
	IsDismissed bool   `json:"isDismissed"`
}

// Events for the user's own devices.
var (
	// EventReminderFired reports that a reminder of a saved message or scheduled event is due. The user's own devices get it. It
	// replaces an earlier reminder with the same ID.
	EventReminderFired = DefineEvent[Reminder]("reminderFired")
	EventReminderRead  = DefineEvent[ReminderWasRead]("reminderRead")
)
