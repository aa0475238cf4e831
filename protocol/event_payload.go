package protocol

import (
	"encoding/json"
	"reflect"
)

// ThreadReplied is the payload of newThreadReply and updateThreadReply.
type ThreadReplied struct {
	Reply           json.RawMessage `json:"reply"` // a Message
	ParentMessageID MessageID       `json:"parentMessageId"`
}

// EventPayloads returns the type of each event's payload, by the name of the event. The payload of readReceiptUpdated
// can also be a PeerReadUpdated, which has more fields.
func EventPayloads() map[string]reflect.Type {
	zeroPayloads := map[string]any{
		// Messages and threads.
		"newMessage":              NewMessage{},
		"newDirectMessage":        NewMessage{},
		"updateMessage":           NewMessage{},
		"deleteMessage":           MessageDeleted{},
		"reactionAdded":           ReactionAdded{},
		"reactionRemoved":         ReactionRemoved{},
		"messagePinned":           MessagePinned{},
		"messageUnpinned":         MessageUnpinned{},
		"newThreadReply":          ThreadReplied{},
		"updateThreadReply":       ThreadReplied{},
		"deleteThreadReply":       ThreadReplyDeleted{},
		"threadReplyCountUpdated": ThreadReplyCount{},

		// Typing, unread messages and notifications.
		"userTyping":                  UserTyping{},
		"readReceiptUpdated":          ReadReceiptUpdated{},
		"unreadUpdated":               Unread{},
		"newNotification":             NewNotification{},
		"notificationRead":            NotificationWasRead{},
		"notificationLevelUpdated":    ChannelLevel{},
		"notificationSettingsUpdated": NotificationSettings{},

		// Users and direct message groups.
		"friendshipUpdated":  FriendshipUpdated{},
		"blockUpdated":       BlockUpdated{},
		"dmGroupUpdated":     GroupMembers{},
		"linkEventAdded":     LinkEventAdded{},
		"userDeleted":        UserDeleted{},
		"userOnline":         UserPresence{},
		"userOffline":        UserPresence{},
		"userProfileUpdated": ProfileUpdated{},

		// Communities.
		"communityUpdated":       CommunityUpdated{},
		"communityDeleted":       CommunityDeleted{},
		"channelCreated":         ChannelChanged{},
		"channelUpdated":         ChannelChanged{},
		"channelDeleted":         ChannelDeleted{},
		"channelsReordered":      ChannelsReordered{},
		"memberAddedToCommunity": MemberAdded{},
		"userKicked":             UserKicked{},
		"userBanned":             UserBanned{},
		"userTimedOut":           UserTimedOut{},
		"timeoutRemoved":         TimeoutRemoved{},
		"roleCreated":            RoleChanged{},
		"roleUpdated":            RoleChanged{},
		"roleDeleted":            RoleDeleted{},
		"roleAssigned":           RoleAssigned{},
		"roleUnassigned":         RoleUnassigned{},

		// Calls and replays.
		"voiceChannelUserJoined":  VoiceJoined{},
		"voiceChannelUserLeft":    VoiceChanged{},
		"voiceChannelUserUpdated": VoiceChanged{},
		"dmVoiceCallStarted":      CallStarted{},
		"dmVoiceCallDeclined":     CallDeclined{},
		"dmVoiceUserJoined":       CallJoined{},
		"dmVoiceUserLeft":         CallLeft{},
		"egressSegmentsReady":     ReplayReady{},
		"replayBufferStopped":     ReplayEnded{},
		"replayBufferFailed":      ReplayEnded{},
	}
	return typesOf(zeroPayloads)
}
