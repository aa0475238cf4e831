package translate

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// eventRule says what one of our events becomes.
type eventRule struct {
	translate func(*step) error
	becomes   []string // besides the events that introduce a guild, channel or thread
	always    bool     // it also keeps the feed or the caches current, so it runs with any intents
	whyNot    string   // it becomes nothing
}

func (r eventRule) isNeededWith(intents discord.Intents) bool {
	return r.always || slices.ContainsFunc(r.becomes, func(event string) bool {
		return intents.Allow(event, false /* inDM */) || intents.Allow(event, true /* inDM */)
	})
}

// becomes returns a rule whose function gets the decoded payload.
func becomes[P any](translate func(*step, P) error, events ...string) eventRule {
	return eventRule{becomes: events, translate: func(s *step) error {
		var payload P
		if err := json.Unmarshal(s.event.Payload, &payload); err != nil {
			return fmt.Errorf("decode %s: %w", s.event.Name, err)
		}
		return translate(s, payload)
	}}
}

func always(r eventRule) eventRule {
	r.always = true
	return r
}

var (
	structureRule = always(becomes((*step).structureChanged, discord.EventGuildCreate, discord.EventGuildDelete,
		discord.EventRoleCreate, discord.EventRoleUpdate, discord.EventRoleDelete,
		discord.EventGuildEmojisUpdate, discord.EventGuildStickersUpdate,
		discord.EventChannelCreate, discord.EventChannelUpdate, discord.EventChannelDelete))
	presenceRule = becomes((*step).presenceChanged, discord.EventPresenceUpdate)
	voiceRule    = becomes((*step).voiceChanged, discord.EventVoiceStateUpdate)
	webhookRule  = becomes((*step).webhookChanged, discord.EventWebhooksUpdate)

	hasEventForBots = eventRule{whyNot: "an event for bots reports the same change exactly"}
	isForClients    = eventRule{whyNot: "it is about what a person's client shows"}
	isNotOnDiscord  = eventRule{whyNot: "Discord has no such event for bots"}
)

// eventRules has a rule for every event of package protocol.
var eventRules = map[string]eventRule{
	protocol.EventNewMessage.Name:       becomes((*step).newMessage, discord.EventMessageCreate, discord.EventThreadCreate),
	protocol.EventNewDirectMessage.Name: becomes((*step).newMessage, discord.EventMessageCreate),
	protocol.EventNewThreadReply.Name:   becomes((*step).newThreadReply, discord.EventMessageCreate),
	protocol.EventMessageChanged.Name: becomes((*step).messageChanged, discord.EventMessageUpdate, discord.EventChannelPinsUpdate,
		discord.EventThreadUpdate),
	protocol.EventMessagesDeleted.Name: becomes((*step).messagesDeleted, discord.EventMessageDelete, discord.EventMessageDeleteBulk,
		discord.EventChannelPinsUpdate, discord.EventThreadDelete),
	protocol.EventReactionChanged.Name: becomes((*step).reactionChanged, discord.EventReactionAdd, discord.EventReactionRemove,
		discord.EventReactionRemoveEmoji, discord.EventReactionRemoveAll),
	protocol.EventThreadChanged.Name: becomes((*step).threadChanged, discord.EventThreadCreate, discord.EventThreadUpdate, discord.EventThreadDelete),
	protocol.EventVoteChanged.Name:   becomes((*step).voteChanged, discord.EventPollVoteAdd, discord.EventPollVoteRemove),
	protocol.EventPollUpdated.Name:   becomes((*step).pollUpdated, discord.EventMessageUpdate),
	protocol.EventUserTyping.Name:    becomes((*step).userTyping, discord.EventTypingStart),

	protocol.EventInteractionCreated.Name: becomes((*step).interactionCreated, discord.EventInteractionCreate),

	protocol.EventAuditLogChanged.Name: becomes((*step).auditLogChanged, discord.EventAuditEntryCreate),
	protocol.EventInvitesChanged.Name:  becomes((*step).invitesChanged, discord.EventInviteCreate, discord.EventInviteDelete),

	protocol.EventScheduledEventCreated.Name: scheduledEventRule(discord.EventScheduledCreate),
	protocol.EventScheduledEventUpdated.Name: scheduledEventRule(discord.EventScheduledUpdate),
	protocol.EventScheduledEventDeleted.Name: scheduledEventRule(discord.EventScheduledDelete),
	protocol.EventScheduledEventInterest.Name: becomes((*step).interestChanged, discord.EventScheduledUserAdd,
		discord.EventScheduledUserRemove),

	protocol.EventMemberChanged.Name: always(becomes((*step).memberChanged, discord.EventMemberAdd, discord.EventMemberUpdate,
		discord.EventMemberRemove, discord.EventGuildUpdate)),
	protocol.EventUserKicked.Name:         always(becomes((*step).membershipEnded, discord.EventGuildDelete)),
	protocol.EventUserBanned.Name:         always(becomes((*step).userBanned, discord.EventBanAdd, discord.EventGuildDelete)),
	protocol.EventUserUnbanned.Name:       becomes((*step).userUnbanned, discord.EventBanRemove),
	protocol.EventUserProfileUpdated.Name: always(becomes((*step).profileUpdated, discord.EventMemberUpdate, discord.EventUserUpdate)),
	protocol.EventUserDeleted.Name:        always(becomes((*step).userDeleted)),
	protocol.EventUserRestored.Name:       always(becomes((*step).userDeleted)), // only drops the cached user
	protocol.EventCommunityUpdated.Name:   becomes((*step).communityUpdated, discord.EventGuildUpdate),

	protocol.EventMemberAddedToCommunity.Name: structureRule,
	protocol.EventCommunityDeleted.Name:       structureRule,
	protocol.EventChannelCreated.Name:         structureRule,
	protocol.EventChannelUpdated.Name:         structureRule,
	protocol.EventChannelDeleted.Name:         structureRule,
	protocol.EventChannelsReordered.Name:      structureRule,
	protocol.EventCategoryCreated.Name:        structureRule,
	protocol.EventCategoryUpdated.Name:        structureRule,
	protocol.EventCategoryDeleted.Name:        structureRule,
	protocol.EventRoleCreated.Name:            structureRule,
	protocol.EventRoleUpdated.Name:            structureRule,
	protocol.EventRoleDeleted.Name:            structureRule,
	protocol.EventEmojiCreated.Name:           structureRule,
	protocol.EventEmojiUpdated.Name:           structureRule,
	protocol.EventEmojiDeleted.Name:           structureRule,
	protocol.EventStickerChanged.Name:         structureRule,
	protocol.EventStickerDeleted.Name:         structureRule,

	protocol.EventUserOnline.Name:              presenceRule,
	protocol.EventUserOffline.Name:             presenceRule,
	protocol.EventVoiceChannelUserJoined.Name:  voiceRule,
	protocol.EventVoiceChannelUserUpdated.Name: voiceRule,
	protocol.EventVoiceTracksChanged.Name:      becomes((*step).tracksChanged, discord.EventVoiceStateUpdate),
	protocol.EventVoiceChannelUserLeft.Name:    voiceRule,
	protocol.EventVoiceMoved.Name:              becomes((*step).voiceMoved, discord.EventVoiceStateUpdate, discord.EventVoiceServerUpdate),
	protocol.EventWebhookCreated.Name:          webhookRule,
	protocol.EventWebhookUpdated.Name:          webhookRule,
	protocol.EventWebhookDeleted.Name:          webhookRule,

	protocol.EventChannelPermissionsUpdated.Name: {whyNot: "channelUpdated comes with it"},
	protocol.EventGap.Name:                       {whyNot: "Discord has no event for deletions that it doesn't list"},

	protocol.EventUpdateMessage.Name:      hasEventForBots,
	protocol.EventUpdateThreadReply.Name:  hasEventForBots,
	protocol.EventDeleteMessage.Name:      hasEventForBots,
	protocol.EventDeleteThreadReply.Name:  hasEventForBots,
	protocol.EventMessagePinned.Name:      hasEventForBots,
	protocol.EventMessageUnpinned.Name:    hasEventForBots,
	protocol.EventReactionAdded.Name:      hasEventForBots,
	protocol.EventReactionsCounted.Name:   hasEventForBots,
	protocol.EventReactionRemoved.Name:    hasEventForBots,
	protocol.EventPollVoteUpdated.Name:    hasEventForBots,
	protocol.EventRoleMembersChanged.Name: hasEventForBots,
	protocol.EventRoleAssigned.Name:       hasEventForBots,
	protocol.EventRoleUnassigned.Name:     hasEventForBots,
	protocol.EventNicknameChanged.Name:    hasEventForBots,
	protocol.EventMemberApproved.Name:     hasEventForBots,
	protocol.EventUserTimedOut.Name:       hasEventForBots,
	protocol.EventTimeoutRemoved.Name:     hasEventForBots,

	protocol.EventThreadReplyCountUpdated.Name: isNotOnDiscord,
	protocol.EventDMGroupUpdated.Name:          isNotOnDiscord,
	protocol.EventLockdownChanged.Name:         isNotOnDiscord,
	protocol.EventHoldChanged.Name:             isNotOnDiscord,
	protocol.EventDMVoiceCallStarted.Name:      isNotOnDiscord,
	protocol.EventDMVoiceCallDeclined.Name:     isNotOnDiscord,
	protocol.EventDMVoiceUserJoined.Name:       isNotOnDiscord,
	protocol.EventDMVoiceUserLeft.Name:         isNotOnDiscord,
	protocol.EventEgressSegmentsReady.Name:     isNotOnDiscord,
	protocol.EventReplayBufferStopped.Name:     isNotOnDiscord,
	protocol.EventReplayBufferFailed.Name:      isNotOnDiscord,
	protocol.EventFriendshipUpdated.Name:       isNotOnDiscord,
	protocol.EventBlockUpdated.Name:            isNotOnDiscord,
	protocol.EventReportsChanged.Name:          isNotOnDiscord,
	protocol.EventLinkEventAdded.Name:          isNotOnDiscord,
	protocol.EventDesktopSignIn.Name:           isNotOnDiscord,

	protocol.EventAvailabilityUpdated.Name:         isForClients,
	protocol.EventCommandsChanged.Name:             isForClients,
	protocol.EventSoundCreated.Name:                isForClients,
	protocol.EventSoundUpdated.Name:                isForClients,
	protocol.EventSoundDeleted.Name:                isForClients,
	protocol.EventInteractionAnswered.Name:         isForClients,
	protocol.EventPrivateAnswer.Name:               isForClients,
	protocol.EventPrivateAnswerDeleted.Name:        isForClients,
	protocol.EventDMClosedUpdated.Name:             isForClients,
	protocol.EventPreferencesUpdated.Name:          isForClients,
	protocol.EventMuteUpdated.Name:                 isForClients,
	protocol.EventMessageSaved.Name:                isForClients,
	protocol.EventSavedMessageRemoved.Name:         isForClients,
	protocol.EventReminderFired.Name:               isForClients,
	protocol.EventReminderRead.Name:                isForClients,
	protocol.EventStaffMessageUpdated.Name:         isForClients,
	protocol.EventNewNotification.Name:             isForClients,
	protocol.EventNotificationRead.Name:            isForClients,
	protocol.EventThreadSubscriptionUpdated.Name:   isForClients,
	protocol.EventNotificationLevelUpdated.Name:    isForClients,
	protocol.EventNotificationSettingsUpdated.Name: isForClients,
	protocol.EventReadReceiptUpdated.Name:          isForClients,
	protocol.EventPostRead.Name:                    isForClients,
	protocol.EventUnreadUpdated.Name:               isForClients,
	protocol.EventUnread.Name:                      isForClients,
	protocol.EventLastMessageDeleted.Name:          isForClients,
	protocol.EventMemberWindow.Name:                isForClients,
	protocol.EventPresenceWindow.Name:              isForClients,
	protocol.EventPresenceCount.Name:               isForClients,
}
