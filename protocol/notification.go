package protocol

import (
	"bytes"
	"encoding/json"
)

// Types of notifications. "Notice" in names of this package is short for notification.
const (
	NoticeUserMention    = "USER_MENTION"
	NoticeSpecialMention = "SPECIAL_MENTION"
	NoticeDirectMessage  = "DIRECT_MESSAGE"
	NoticeChannelMessage = "CHANNEL_MESSAGE"
	NoticeThreadReply    = "THREAD_REPLY"
)

// IsInlineReply reports whether a notification says "replied" and not "mentioned you". Semaphore Chat has no type for a reply,
// so both are a NoticeUserMention. replied is the Message.RepliedUser of its message.
func IsInlineReply(noticeType string, notified UserID, replied *UserID) bool {
	return noticeType == NoticeUserMention && replied != nil && *replied == notified
}

// Notification levels. They say which messages of a channel a user wants to be notified of.
const (
	LevelAll      = "all"
	LevelMentions = "mentions"
	LevelNone     = "none"
)

// Special mentions that notify several users at once: @here notifies the members who are online, and @channel all members.
const (
	SpecialHere    = "here"
	SpecialChannel = "channel"
)

// MaxNotifications is how many notifications of a user are kept: first the unread mentions, direct messages and replies, and
// then the others, each from the newest. An hourly job deletes the rest.
const MaxNotifications = 500

// Notification is a notification of a user.
type Notification struct {
	ID                   AnyID      `json:"id"`
	UserID               UserID     `json:"userId"`
	Type                 string     `json:"type" enum:"USER_MENTION,SPECIAL_MENTION,DIRECT_MESSAGE,CHANNEL_MESSAGE,THREAD_REPLY"`
	MessageID            *MessageID `json:"messageId"`
	ChannelID            *ChannelID `json:"channelId"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
	AuthorID             UserID     `json:"authorId"`        // of the message
	ParentMessageID      *MessageID `json:"parentMessageId"` // for thread replies: the message that the thread belongs to
	Read                 bool       `json:"read"`
	Dismissed            bool       `json:"dismissed"` // the user has removed it from the list
	CreatedAt            Instant    `json:"createdAt"`
}

// NoticeMessage is the part of a message that a notification shows.
type NoticeMessage struct {
	ID                   MessageID       `json:"id"`
	Spans                json.RawMessage `json:"spans"` // a list of spans, as in a message
	ChannelID            *ChannelID      `json:"channelId"`
	DirectMessageGroupID *GroupID        `json:"directMessageGroupId"`
	Attachments          []Attachment    `json:"attachments,omitempty"`
	Extra                *MessageExtra   `json:"extra,omitempty"` // only if the spans describe it
}

// NoticeChannel says which community the channel of a notification belongs to.
type NoticeChannel struct {
	CommunityID CommunityID `json:"communityId"`
}

// ShownNotification is a notification as clients see it in a list.
type ShownNotification struct {
	Notification
	Author      Author         `json:"author"`
	Message     *NoticeMessage `json:"message"` // null: the message was deleted, or the user may not read it any more
	Channel     *NoticeChannel `json:"channel"`
	CommunityID *CommunityID   `json:"communityId"`
	ChannelName *string        `json:"channelName,omitempty"` // absent if Message is null
	ThreadName  *string        `json:"threadName,omitempty"`  // if its thread or post has a name; absent if Message is null
	IsReply     bool           `json:"isReply,omitempty"`     // this USER_MENTION is a reply to a message of the user
}

// NotificationPage contains notifications of the caller, the newest first.
type NotificationPage struct {
	Notifications []ShownNotification `json:"notifications"`
	Total         int                 `json:"total"`       // on all pages
	UnreadCount   int                 `json:"unreadCount"` // on all pages
}

// Count is an answer that contains only a number.
type Count struct {
	Count int `json:"count"`
}

// NotificationSettings says how a user wants to be notified.
type NotificationSettings struct {
	ID                  AnyID   `json:"id"`
	UserID              UserID  `json:"userId"`
	DesktopEnabled      bool    `json:"desktopEnabled"`
	PlaySound           bool    `json:"playSound"`
	SoundType           string  `json:"soundType"`
	DoNotDisturb        bool    `json:"doNotDisturb"`        // all day, or from DNDStartTime to DNDEndTime if these are set
	DNDStartTime        *string `json:"dndStartTime"`        // HH:mm
	DNDEndTime          *string `json:"dndEndTime"`          // HH:mm
	DefaultChannelLevel string  `json:"defaultChannelLevel"` // "all", "mentions" or "none"
	DMNotifications     bool    `json:"dmNotifications"`
	TimeZone            *string `json:"timeZone,omitempty"`    // of DNDStartTime and DNDEndTime; absent: the server's
	DNDTimezone         *string `json:"dndTimezone,omitempty"` // TimeZone, as Semaphore Chat names it
	CreatedAt           Instant `json:"createdAt"`
	UpdatedAt           Instant `json:"updatedAt"`

	// OverridesCommunities says that the user has chosen the level "mentions". Without it, that level follows each community's default.
	OverridesCommunities bool `json:"overridesCommunities,omitempty"`

	FriendRequestNotifications bool `json:"friendRequestNotifications"` // the apps of Semaphore Chat notify of a friend request
}

// ChannelOverride is a user's notification level for one channel. It overrides the user's default level.
type ChannelOverride struct {
	ID        AnyID     `json:"id"`
	UserID    UserID    `json:"userId"`
	ChannelID ChannelID `json:"channelId"`
	Level     string    `json:"level"` // "all", "mentions" or "none"
	CreatedAt Instant   `json:"createdAt"`
	UpdatedAt Instant   `json:"updatedAt"`
}

// Requests about the caller's notifications.
type (
	// ListNotifications returns a page of the caller's notifications, the newest first. The default Limit is 50. Limit and Offset
	// are whole numbers, which may be sent as text. Limit is from 1 to 100, and Offset from 0 to 1000000.
	ListNotifications struct {
		UnreadOnly string `query:"unreadOnly" json:"unreadOnly"` // any value except "", "false" and "0" means true
		Limit      *int   `query:"limit" json:"limit" rule:"optional,numeric,max=100,min=1,number,whole"`
		Offset     *int   `query:"offset" json:"offset" rule:"optional,numeric,min=0,atMost=1000000,number,whole"`
		// By default, only current clients of Semaphore Chat get dismissed notifications too.
		IncludeDismissed string `query:"includeDismissed" json:"includeDismissed,omitempty" rule:"optionalBlank,enum=true;false"`
	}
	// ReadNotification marks a notification as read.
	ReadNotification struct {
		ID AnyID `path:"id" json:"id" rule:"pathUUID"`
	}
	// DismissNotification removes a notification from the list, but does not delete it.
	DismissNotification ReadNotification
	// DeleteNotification deletes a notification.
	DeleteNotification ReadNotification
	// UpdateNotificationSettings changes the caller's notification settings. In DNDStartTime, DNDEndTime and DNDTimezone, "" works
	// like null.
	UpdateNotificationSettings struct {
		DesktopEnabled      *bool         `json:"desktopEnabled" rule:"optional,bool"`
		PlaySound           *bool         `json:"playSound" rule:"optional,bool"`
		SoundType           *string       `json:"soundType" rule:"optional,enum=default;mention;dm"`
		DoNotDisturb        *bool         `json:"doNotDisturb" rule:"optional,bool"`
		DNDStartTime        Patch[string] `json:"dndStartTime" rule:"optionalBlank,hourMinute"`
		DNDEndTime          Patch[string] `json:"dndEndTime" rule:"optionalBlank,hourMinute"`
		DefaultChannelLevel *string       `json:"defaultChannelLevel" rule:"optional,enum=all;mentions;none"`
		DMNotifications     *bool         `json:"dmNotifications" rule:"optional,bool"`
		TimeZone            Patch[string] `json:"timeZone" rule:"optional,timeZone"`         // IANA name, such as Europe/Paris
		DNDTimezone         Patch[string] `json:"dndTimezone" rule:"optionalBlank,timeZone"` // another name for TimeZone

		// Without OverridesCommunities, changing DefaultChannelLevel to "mentions" turns it on. Repeating the level doesn't.
		OverridesCommunities *bool `json:"overridesCommunities,omitempty" rule:"optional,bool"`

		FriendRequestNotifications *bool `json:"friendRequestNotifications,omitempty" rule:"optional,bool"`
	}
	// GetChannelOverride returns the caller's notification level for a channel, or null if none is set.
	GetChannelOverride struct {
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	}
	// SetChannelOverride sets the caller's notification level for a channel.
	SetChannelOverride struct {
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		Level     string    `json:"level" rule:"enum=all;mentions;none"`
	}
	// DeleteChannelOverride removes the caller's notification level for a channel, so that the default applies.
	DeleteChannelOverride GetChannelOverride
	// ReadAllNotifications marks all of the caller's notifications as read. It returns how many were unread.
	ReadAllNotifications struct{}
	// ReadThreadNotifications marks the notifications about the replies in a thread as read. Read receipts don't cover threads.
	ReadThreadNotifications struct {
		ParentMessageID MessageID `path:"parentMessageId" json:"parentMessageId" rule:"pathUUID"`
	}
	// ClearNotifications deletes all notifications and notification settings of the caller. Only server owners can call it.
	ClearNotifications struct{}
	// SendTestNotification sends the caller a notification, to test a client. Only server owners can call it.
	SendTestNotification struct {
		Type          string `json:"type" rule:"enum=USER_MENTION;SPECIAL_MENTION;DIRECT_MESSAGE;CHANNEL_MESSAGE;THREAD_REPLY"`
		CustomMessage string `json:"customMessage" rule:"optional,string"` // ignored
	}
)

// NeededRevision implements RevisionDependent.
func (r UpdateNotificationSettings) NeededRevision() Revision {
	return revisionIf(r.FriendRequestNotifications != nil, 10)
}

// TestNotification is the answer to SendTestNotification.
type TestNotification struct {
	Success      bool              `json:"success"`
	Notification ShownNotification `json:"notification"`
	Message      string            `json:"message"`
}

// ClearedNotifications is the answer to ClearNotifications.
type ClearedNotifications struct {
	Success              bool   `json:"success"`
	NotificationsDeleted int64  `json:"notificationsDeleted"`
	SettingsDeleted      int64  `json:"settingsDeleted"`
	OverridesDeleted     int64  `json:"overridesDeleted"`
	Message              string `json:"message"`
}

// Operations on notifications.
var (
	NotificationList = Define[ListNotifications, NotificationPage](Operation{
		Name: "notification.list", Method: "GET", Path: "/api/notifications", Home: KindEdge,
	})
	// NotificationCount returns how many of the caller's notifications are neither read nor dismissed.
	NotificationCount = Define[None, Count](Operation{
		Name: "notification.count", Method: "GET", Path: "/api/notifications/unread-count", Home: KindEdge,
	})
	NotificationRead = Define[ReadNotification, Notification](Operation{
		Name: "notification.read", Method: "POST", Path: "/api/notifications/{id}/read", Rate: RateBurst, Status: 200,
		Home: KindUser, Key: KeyCaller,
	})
	NotificationReadAll = Define[ReadAllNotifications, Count](Operation{
		Name: "notification.readAll", Method: "POST", Path: "/api/notifications/read-all", Status: 200,
		Home: KindUser, Key: KeyCaller,
	})
	NotificationReadThread = Define[ReadThreadNotifications, Count](Operation{
		Name: "notification.readThread", Method: "POST", Path: "/api/notifications/threads/{parentMessageId}/read",
		Rate: RateBurst, Status: 200, Home: KindUser, Key: KeyCaller,
	})
	NotificationDismiss = Define[DismissNotification, Notification](Operation{
		Name: "notification.dismiss", Method: "POST", Path: "/api/notifications/{id}/dismiss", Rate: RateBurst, Status: 200,
		Home: KindUser, Key: KeyCaller,
	})
	NotificationDelete = Define[DeleteNotification, None](Operation{
		Name: "notification.delete", Method: "DELETE", Path: "/api/notifications/{id}", Rate: RateBurst, Status: 204,
		Home: KindUser, Key: KeyCaller,
	})
	// NotificationSettingsGet returns the caller's notification settings.
	NotificationSettingsGet = Define[None, NotificationSettings](Operation{
		Name: "notification.settings", Method: "GET", Path: "/api/notifications/settings", Home: KindEdge,
	})
	NotificationSettingsUpdate = Define[UpdateNotificationSettings, NotificationSettings](Operation{
		Name: "notification.updateSettings", Method: "PUT", Path: "/api/notifications/settings",
		Home: KindUser, Key: KeyCaller,
	})
	// NotificationOverrideList returns the caller's notification levels for all channels that the caller can read.
	NotificationOverrideList = Define[None, []ChannelOverride](Operation{
		Name: "notification.overrides", Method: "GET", Path: "/api/notifications/channel-overrides", Home: KindEdge,
	})
	NotificationOverrideGet = DefineGranted[GetChannelOverride, OverrideGrant, *ChannelOverride](Operation{
		Name: "notification.override", Method: "GET", Path: "/api/notifications/channels/{channelId}/override",
		Rate: RateBurst, Home: KindChannel, Key: "channelId", Permission: ActionReadMessage,
	})
	NotificationOverrideSet = DefineGranted[SetChannelOverride, OverrideGrant, ChannelOverride](Operation{
		Name: "notification.setOverride", Method: "PUT", Path: "/api/notifications/channels/{channelId}/override",
		Home: KindChannel, Key: "channelId", Permission: ActionReadMessage,
	})
	NotificationOverrideDelete = DefineGranted[DeleteChannelOverride, OverrideGrant, None](Operation{
		Name: "notification.deleteOverride", Method: "DELETE", Path: "/api/notifications/channels/{channelId}/override",
		Status: 204, Home: KindChannel, Key: "channelId", Permission: ActionReadMessage,
	})
	NotificationTest = Define[SendTestNotification, TestNotification](Operation{
		Name: "notification.test", Method: "POST", Path: "/api/notifications/debug/send-test", Status: 200,
		Home: KindUser, Key: KeyCaller,
	})
	// NotificationSubscriptions returns the caller's push subscriptions with their keys, for debugging. Only server owners can call it.
	NotificationSubscriptions = Define[None, DebugSubscriptions](Operation{
		Name: "notification.subscriptions", Method: "GET", Path: "/api/notifications/debug/subscriptions", Home: KindEdge,
	})
	NotificationClear = Define[ClearNotifications, ClearedNotifications](Operation{
		Name: "notification.clear", Method: "DELETE", Path: "/api/notifications/debug/clear-all",
		Home: KindUser, Key: KeyCaller,
	})
)

// Events.
var (
	EventNewNotification          = DefineEvent[NewNotification]("newNotification")
	EventNotificationRead         = DefineEvent[NotificationWasRead]("notificationRead")
	EventNotificationLevelUpdated = DefineEvent[ChannelLevel]("notificationLevelUpdated")
	// EventNotificationSettingsUpdated reports that the user has changed their notification settings. Their own devices get it.
	EventNotificationSettingsUpdated = DefineEvent[NotificationSettings]("notificationSettingsUpdated")
)

// Payloads of events about notifications.
type (
	// NewNotification reports that the user has a new notification. The user's own devices get it.
	NewNotification struct {
		NotificationID       AnyID          `json:"notificationId"`
		Type                 string         `json:"type"` // as in a Notification
		MessageID            *MessageID     `json:"messageId"`
		ChannelID            *ChannelID     `json:"channelId"`
		CommunityID          *CommunityID   `json:"communityId"`
		ChannelName          *string        `json:"channelName"`
		DirectMessageGroupID *GroupID       `json:"directMessageGroupId"`
		AuthorID             UserID         `json:"authorId"`
		Author               *Author        `json:"author"`
		Message              *NoticeMessage `json:"message"`
		CreatedAt            Instant        `json:"createdAt"`
		Read                 bool           `json:"read"`
		ParentMessageID      *MessageID     `json:"parentMessageId,omitempty"` // only for a reply in a thread
		AuthorNickname       *string        `json:"authorNickname,omitempty"`  // in the community
		ThreadName           *string        `json:"threadName,omitempty"`      // if the thread or post has a name
		IsReply              bool           `json:"isReply,omitempty"`         // this USER_MENTION is a reply to a message of the user

		// Transient marks a message that notifies only because of its community's default level. It's in no list or count, so
		// notificationRead follows at once.
		Transient bool `json:"transient,omitempty"`
	}
	// NotificationWasRead reports that an unread notification was read, dismissed or deleted. The user's own devices get it.
	NotificationWasRead struct {
		NotificationID AnyID `json:"notificationId"`
	}
	// ChannelLevel reports that the user has set or removed a channel's notification level. The user's own devices get it.
	ChannelLevel struct {
		ChannelID ChannelID `json:"channelId"`
		Level     *string   `json:"level" enum:"all,mentions,none"` // null: the default level applies
	}
)

// EncodeAddedNotifications encodes one newNotification event for many users. It ignores event.NotificationID and
// event.Type: AddedNotifications.Payload takes both from each item.
func EncodeAddedNotifications(event NewNotification, items []AddedNotification) (*AddedNotifications, error) {
	event.Type = "" // makes the JSON contain "type":"", after which the shared tail begins
	text, err := json.Marshal(event)
	if err != nil {
		return nil, err
	}
	_, tail, _ := bytes.Cut(text, []byte(`"type":"",`))
	return &AddedNotifications{Tail: tail, Items: items}, nil
}
