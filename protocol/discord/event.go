package discord

import (
	"maps"
	"slices"
)

// Names of the events of the gateway.
const (
	EventReady   = "READY"
	EventResumed = "RESUMED"

	EventInteractionCreate = "INTERACTION_CREATE"
	EventUserUpdate        = "USER_UPDATE"

	EventGuildCreate         = "GUILD_CREATE"
	EventGuildUpdate         = "GUILD_UPDATE"
	EventGuildDelete         = "GUILD_DELETE"
	EventGuildEmojisUpdate   = "GUILD_EMOJIS_UPDATE"
	EventGuildStickersUpdate = "GUILD_STICKERS_UPDATE"
	EventRoleCreate          = "GUILD_ROLE_CREATE"
	EventRoleUpdate          = "GUILD_ROLE_UPDATE"
	EventRoleDelete          = "GUILD_ROLE_DELETE"
	EventMemberAdd           = "GUILD_MEMBER_ADD"
	EventMemberUpdate        = "GUILD_MEMBER_UPDATE"
	EventMemberRemove        = "GUILD_MEMBER_REMOVE"
	EventMembersChunk        = "GUILD_MEMBERS_CHUNK"
	EventBanAdd              = "GUILD_BAN_ADD"
	EventBanRemove           = "GUILD_BAN_REMOVE"
	EventAuditEntryCreate    = "GUILD_AUDIT_LOG_ENTRY_CREATE"
	EventInviteCreate        = "INVITE_CREATE"
	EventInviteDelete        = "INVITE_DELETE"

	EventScheduledCreate     = "GUILD_SCHEDULED_EVENT_CREATE"
	EventScheduledUpdate     = "GUILD_SCHEDULED_EVENT_UPDATE"
	EventScheduledDelete     = "GUILD_SCHEDULED_EVENT_DELETE"
	EventScheduledUserAdd    = "GUILD_SCHEDULED_EVENT_USER_ADD"
	EventScheduledUserRemove = "GUILD_SCHEDULED_EVENT_USER_REMOVE"

	EventChannelCreate     = "CHANNEL_CREATE"
	EventChannelUpdate     = "CHANNEL_UPDATE"
	EventChannelDelete     = "CHANNEL_DELETE"
	EventChannelPinsUpdate = "CHANNEL_PINS_UPDATE"
	EventThreadCreate      = "THREAD_CREATE"
	EventThreadUpdate      = "THREAD_UPDATE"
	EventThreadDelete      = "THREAD_DELETE"
	EventWebhooksUpdate    = "WEBHOOKS_UPDATE"

	EventMessageCreate       = "MESSAGE_CREATE"
	EventMessageUpdate       = "MESSAGE_UPDATE"
	EventMessageDelete       = "MESSAGE_DELETE"
	EventMessageDeleteBulk   = "MESSAGE_DELETE_BULK"
	EventReactionAdd         = "MESSAGE_REACTION_ADD"
	EventReactionRemove      = "MESSAGE_REACTION_REMOVE"
	EventReactionRemoveAll   = "MESSAGE_REACTION_REMOVE_ALL"
	EventReactionRemoveEmoji = "MESSAGE_REACTION_REMOVE_EMOJI"
	EventPollVoteAdd         = "MESSAGE_POLL_VOTE_ADD"
	EventPollVoteRemove      = "MESSAGE_POLL_VOTE_REMOVE"

	EventTypingStart       = "TYPING_START"
	EventPresenceUpdate    = "PRESENCE_UPDATE"
	EventVoiceStateUpdate  = "VOICE_STATE_UPDATE"
	EventVoiceServerUpdate = "VOICE_SERVER_UPDATE"
)

// EventIntents are the intents that a bot needs for an event in a guild, and for the same event in a DM. 0 means none.
type EventIntents struct{ InGuild, InDM Intents }

var (
	guildIntents      = EventIntents{InGuild: IntentGuilds}
	memberIntents     = EventIntents{InGuild: IntentGuildMembers}
	moderationIntents = EventIntents{InGuild: IntentGuildModeration}
	scheduledIntents  = EventIntents{InGuild: IntentGuildScheduledEvents}
	messageIntents    = EventIntents{IntentGuildMessages, IntentDirectMessages}
	reactionIntents   = EventIntents{IntentGuildMessageReactions, IntentDirectMessageReactions}
	pollIntents       = EventIntents{IntentGuildMessagePolls, IntentDirectMessagePolls}
)

// eventIntents has every event that the gateway sends.
var eventIntents = map[string]EventIntents{
	EventReady: {}, EventResumed: {}, EventInteractionCreate: {}, EventUserUpdate: {}, EventMembersChunk: {}, EventVoiceServerUpdate: {},

	EventGuildCreate: guildIntents, EventGuildUpdate: guildIntents, EventGuildDelete: guildIntents,
	EventRoleCreate: guildIntents, EventRoleUpdate: guildIntents, EventRoleDelete: guildIntents,
	EventChannelCreate: guildIntents, EventChannelUpdate: guildIntents, EventChannelDelete: guildIntents,
	EventThreadCreate: guildIntents, EventThreadUpdate: guildIntents, EventThreadDelete: guildIntents,
	EventChannelPinsUpdate: guildIntents,

	EventMemberAdd: memberIntents, EventMemberUpdate: memberIntents, EventMemberRemove: memberIntents,
	EventBanAdd: moderationIntents, EventBanRemove: moderationIntents, EventAuditEntryCreate: moderationIntents,
	EventInviteCreate: {InGuild: IntentGuildInvites}, EventInviteDelete: {InGuild: IntentGuildInvites},

	EventScheduledCreate: scheduledIntents, EventScheduledUpdate: scheduledIntents, EventScheduledDelete: scheduledIntents,
	EventScheduledUserAdd: scheduledIntents, EventScheduledUserRemove: scheduledIntents,

	EventMessageCreate: messageIntents, EventMessageUpdate: messageIntents, EventMessageDelete: messageIntents,
	EventMessageDeleteBulk: messageIntents,
	EventReactionAdd:       reactionIntents, EventReactionRemove: reactionIntents,
	EventReactionRemoveAll: reactionIntents, EventReactionRemoveEmoji: reactionIntents,
	EventPollVoteAdd: pollIntents, EventPollVoteRemove: pollIntents,

	EventGuildEmojisUpdate: {InGuild: IntentGuildExpressions}, EventGuildStickersUpdate: {InGuild: IntentGuildExpressions},
	EventWebhooksUpdate:   {InGuild: IntentGuildWebhooks},
	EventVoiceStateUpdate: {InGuild: IntentGuildVoiceStates},
	EventPresenceUpdate:   {InGuild: IntentGuildPresences},
	EventTypingStart:      {IntentGuildMessageTyping, IntentDirectMessageTyping},
}

// EventNames returns the names of all events that the gateway sends, sorted.
func EventNames() []string { return slices.Sorted(maps.Keys(eventIntents)) }

// Allow reports whether a bot with these intents gets an event.
func (i Intents) Allow(event string, inDM bool) bool {
	needed, isKnown := eventIntents[event]
	if inDM {
		return isKnown && i.Has(needed.InDM)
	}
	return isKnown && i.Has(needed.InGuild)
}
