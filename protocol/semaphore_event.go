package protocol

import "encoding/json"

// Current clients of Semaphore Chat, those with Caller.UsesFlags, know other events than ours. Such a client gets:
//
//   - those of our events that semaphoreForms lists, translated once for all such clients of a node
//   - the events of DefineSemaphoreEvent, which no other client gets. Use it only if none of our events has the facts.

var semaphoreOnly = map[string]bool{}

// DefineSemaphoreEvent defines an event that only current clients of Semaphore Chat get. It's no part of our API, so it isn't
// in the table of events.
func DefineSemaphoreEvent[P any](name string) EventType[P] {
	semaphoreOnly[name] = true
	return EventType[P]{Name: name}
}

// IsOnlyForSemaphore reports whether the event comes from DefineSemaphoreEvent.
func (e *Event) IsOnlyForSemaphore() bool { return semaphoreOnly[e.Name] }

// IsReadBySemaphore reports whether current clients of Semaphore Chat use the event, as SemaphoreForm returns it.
func (e *Event) IsReadBySemaphore() bool {
	_, isListed := semaphoreForms[e.Name]
	return isListed || e.IsOnlyForSemaphore()
}

// SemaphoreEventsRevision is the first revision whose relay keeps the events of DefineSemaphoreEvent from other clients.
const SemaphoreEventsRevision Revision = 10

// SemaphoreForm returns one of our events as current clients of Semaphore Chat expect it.
func SemaphoreForm(name string, payload []byte) (string, []byte) {
	payload, _ = WithFlags(payload)
	if translate := semaphoreForms[name]; translate != nil {
		return translate(name, payload)
	}
	return name, payload
}

type eventTranslation func(name string, payload []byte) (string, []byte)

// semaphoreForms lists those of our events that the clients read. nil leaves an event as it is.
var semaphoreForms = map[string]eventTranslation{
	EventNewMessage.Name:       shortenNewMessage,
	EventNewDirectMessage.Name: shortenNewMessage,
	EventNewThreadReply.Name:   shortenNewMessage,
	EventUpdateMessage.Name:    shortenMessage,
	EventUserOnline.Name:       addStatus,
	EventBlockUpdated.Name:     blocksChanged,
	EventUserKicked.Name:       kickedOrLeft,

	EventNotificationLevelUpdated.Name: renameTo("channelNotificationLevelUpdated"),

	// Semaphore Chat lacks these changes. The events that replace them make its clients read the list again.
	EventEmojiUpdated.Name:       renameTo(EventEmojiCreated.Name),
	EventSoundUpdated.Name:       renameTo(EventSoundCreated.Name),
	EventWebhookUpdated.Name:     renameTo(EventWebhookCreated.Name),
	EventRoleMembersChanged.Name: renameTo(EventRoleUpdated.Name),

	EventChannelCreated.Name:              nil,
	EventChannelDeleted.Name:              nil,
	EventChannelPermissionsUpdated.Name:   nil,
	EventChannelUpdated.Name:              nil,
	EventChannelsReordered.Name:           nil,
	EventCommunityDeleted.Name:            nil,
	EventCommunityUpdated.Name:            nil,
	EventDMVoiceCallDeclined.Name:         nil,
	EventDMVoiceCallStarted.Name:          nil,
	EventDMVoiceUserJoined.Name:           nil,
	EventDMVoiceUserLeft.Name:             nil,
	EventDeleteMessage.Name:               nil,
	EventDeleteThreadReply.Name:           nil,
	EventDesktopSignIn.Name:               nil,
	EventEgressSegmentsReady.Name:         nil,
	EventEmojiCreated.Name:                nil,
	EventEmojiDeleted.Name:                nil,
	EventMemberAddedToCommunity.Name:      nil,
	EventMessagePinned.Name:               nil,
	EventMessageUnpinned.Name:             nil,
	EventNewNotification.Name:             nil,
	EventNotificationRead.Name:            nil,
	EventNotificationSettingsUpdated.Name: nil,
	EventReactionAdded.Name:               nil,
	EventReactionRemoved.Name:             nil,
	EventReadReceiptUpdated.Name:          nil,
	EventReplayBufferFailed.Name:          nil,
	EventReplayBufferStopped.Name:         nil,
	EventRoleAssigned.Name:                nil,
	EventRoleCreated.Name:                 nil,
	EventRoleDeleted.Name:                 nil,
	EventRoleUnassigned.Name:              nil,
	EventRoleUpdated.Name:                 nil,
	EventSoundCreated.Name:                nil,
	EventSoundDeleted.Name:                nil,
	EventThreadReplyCountUpdated.Name:     nil,
	EventTimeoutRemoved.Name:              nil,
	EventUpdateThreadReply.Name:           nil,
	EventUserBanned.Name:                  nil,
	EventUserOffline.Name:                 nil,
	EventUserProfileUpdated.Name:          nil,
	EventUserTimedOut.Name:                nil,
	EventUserTyping.Name:                  nil,
	EventUserUnbanned.Name:                nil,
	EventVoiceChannelUserJoined.Name:      nil,
	EventVoiceChannelUserLeft.Name:        nil,
	EventVoiceChannelUserUpdated.Name:     nil,
	EventWebhookCreated.Name:              nil,
	EventWebhookDeleted.Name:              nil,
}

func renameTo(name string) eventTranslation {
	return func(_ string, payload []byte) (string, []byte) { return name, payload }
}

// translatePayload decodes a payload for translate, and encodes its result.
func translatePayload[P any](payload []byte, translate func(P) any) []byte {
	var ours P
	_ = json.Unmarshal(payload, &ours) // cannot fail: EventType.With has encoded it
	theirs, _ := json.Marshal(translate(ours))
	return theirs
}

func addStatus(name string, payload []byte) (string, []byte) {
	return name, translatePayload(payload, func(p UserPresence) any {
		status := "online"
		if p.Availability == AvailabilityIdle {
			status = "idle"
		}
		return map[string]any{"userId": p.UserID, "status": status}
	})
}

func blocksChanged(_ string, payload []byte) (string, []byte) {
	return "userBlocksChanged", translatePayload(payload, func(b BlockUpdated) any {
		return map[string]any{"blockedUserId": b.UserID, "blocked": b.Blocked}
	})
}

// kickedOrLeft keeps the apps from telling a user who has left that a moderator has removed them.
func kickedOrLeft(name string, payload []byte) (string, []byte) {
	var kicked UserKicked
	if json.Unmarshal(payload, &kicked) == nil && kicked.Left {
		return "memberLeftCommunity", payload
	}
	return name, payload
}

// Events whose facts are in none of ours.
var (
	// The next five go to both users.
	SemaphoreFriendRequestSent      = DefineSemaphoreEvent[FriendshipRef]("friendRequestSent")
	SemaphoreFriendRequestAccepted  = DefineSemaphoreEvent[FriendshipRef]("friendRequestAccepted")
	SemaphoreFriendRequestDeclined  = DefineSemaphoreEvent[FriendshipRef]("friendRequestDeclined")
	SemaphoreFriendRequestCancelled = DefineSemaphoreEvent[FriendshipRef]("friendRequestCancelled")
	SemaphoreFriendRemoved          = DefineSemaphoreEvent[FriendshipRef]("friendRemoved")
	SemaphoreFriendRequestNotify    = DefineSemaphoreEvent[FriendRequestNotification]("friendRequestNotify")

	SemaphoreGroupCreated     = DefineSemaphoreEvent[NewGroup]("dmGroupCreated")
	SemaphoreGroupMemberAdded = DefineSemaphoreEvent[NewGroupMembers]("dmGroupMemberAdded")
	SemaphoreGroupMemberLeft  = DefineSemaphoreEvent[FormerGroupMember]("dmGroupMemberLeft")

	SemaphoreNotificationDismissed = DefineSemaphoreEvent[NotificationWasRead]("notificationDismissed")
	SemaphoreNotificationsRead     = DefineSemaphoreEvent[NotificationScope]("notificationsRead")

	// After the next two, unlike after channelCreated and channelDeleted, the web client reads its permissions again.
	SemaphorePrivateChannelAdded   = DefineSemaphoreEvent[ChannelDeleted]("privateChannelAdded")
	SemaphorePrivateChannelRemoved = DefineSemaphoreEvent[ChannelDeleted]("privateChannelRemoved")

	SemaphoreAliasCreated        = DefineSemaphoreEvent[AliasRef]("aliasGroupCreated")
	SemaphoreAliasUpdated        = DefineSemaphoreEvent[AliasRef]("aliasGroupUpdated")
	SemaphoreAliasDeleted        = DefineSemaphoreEvent[AliasRef]("aliasGroupDeleted")
	SemaphoreAliasMembersUpdated = DefineSemaphoreEvent[AliasRef]("aliasGroupMembersUpdated")

	SemaphoreInstanceRolesUpdated = DefineSemaphoreEvent[InstanceRoleOfUser]("instanceRolesUpdated")
)

// Their payloads.
type (
	// FriendshipRef names a friendship or a request for one. UserAID sent the request to UserBID.
	FriendshipRef struct {
		FriendshipID FriendshipID `json:"friendshipId"`
		UserAID      UserID       `json:"userAId"`
		UserBID      UserID       `json:"userBId"`
	}
	// FriendRequestNotification makes the recipient's clients show a notification.
	FriendRequestNotification struct {
		FriendshipID FriendshipID `json:"friendshipId"`
		Sender       Author       `json:"sender"`
		SentAt       Instant      `json:"sentAt"`
	}
	// NewGroup names a new DM and all its members.
	NewGroup struct {
		GroupID   GroupID  `json:"groupId"`
		MemberIDs []UserID `json:"memberIds"`
	}
	// NewGroupMembers names the new members of a DM.
	NewGroupMembers struct {
		GroupID GroupID  `json:"groupId"`
		UserIDs []UserID `json:"userIds"`
	}
	// FormerGroupMember names a former member of a DM.
	FormerGroupMember struct {
		GroupID GroupID `json:"groupId"`
		UserID  UserID  `json:"userId"`
	}
	// NotificationScope says which notifications were read. It's always "all": for those of one conversation, clients get
	// notificationRead, which spares them three requests.
	NotificationScope struct {
		Scope string `json:"scope"`
	}
	// AliasRef names an alias group.
	AliasRef struct {
		CommunityID CommunityID  `json:"communityId"`
		GroupID     AliasGroupID `json:"groupId"`
	}
	// InstanceRoleOfUser names a server role that a user has gained or lost, or whose permissions have changed.
	InstanceRoleOfUser struct {
		UserID UserID `json:"userId"`
		RoleID RoleID `json:"roleId"`
	}
)
