package access

import (
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// reading is what it takes to see a text channel here, which always includes its history.
const reading = discord.ViewChannel | discord.ReadMessageHistory

// chatting is what the text chat of a voice channel takes on Discord.
const chatting = reading | discord.Connect

var set = protocol.NewActionSet

// channelBits has the bits that overridable actions need in a text channel.
var channelBits = map[protocol.Action]discord.Permissions{
	protocol.ActionReadChannel:         reading,
	protocol.ActionCreateMessage:       discord.SendMessages,
	protocol.ActionReplyInThreads:      discord.SendMessagesInThreads | discord.CreatePublicThreads, // the first reply starts a thread
	protocol.ActionEmbedLinks:          discord.EmbedLinks,
	protocol.ActionAttachFiles:         discord.AttachFiles,
	protocol.ActionCreatePoll:          discord.SendPolls,
	protocol.ActionMentionEveryone:     discord.MentionEveryone,
	protocol.ActionCreateReaction:      discord.AddReactions,
	protocol.ActionPinMessage:          discord.PinMessages,
	protocol.ActionUnpinMessage:        discord.PinMessages,
	protocol.ActionDeleteAnyMessage:    discord.ManageMessages,
	protocol.ActionManageThreads:       discord.ManageThreads,
	protocol.ActionJoinChannel:         discord.Connect,
	protocol.ActionSpeak:               discord.Speak,
	protocol.ActionVideo:               discord.Stream,
	protocol.ActionScreenShare:         discord.Stream,
	protocol.ActionMuteParticipant:     discord.MuteMembers | discord.DeafenMembers,
	protocol.ActionReadSoundboardSound: discord.UseSoundboard,
	protocol.ActionManageWebhooks:      discord.ManageWebhooks,
}

// bitsIn is channelBits for any type of channel.
func bitsIn(t discord.ChannelType, a protocol.Action) discord.Permissions {
	switch {
	case a == protocol.ActionReadChannel && IsVoice(t):
		return discord.ViewChannel // see Guild.HasPrivateChat
	case a == protocol.ActionReplyInThreads && IsVoice(t):
		return discord.SendMessages
	case a == protocol.ActionReplyInThreads && IsForum(t),
		t == discord.ChannelPrivateThread && set(protocol.ActionCreateMessage, protocol.ActionReplyInThreads).Has(a):
		return discord.SendMessagesInThreads
	case t == discord.ChannelStage && set(protocol.ActionSpeak, protocol.ActionVideo, protocol.ActionScreenShare, protocol.ActionReadSoundboardSound).Has(a):
		return channelBits[a] | discord.MuteMembers // all others must be invited to speak
	}
	return channelBits[a]
}

// IsVoice reports whether a channel becomes a voice channel.
func IsVoice(t discord.ChannelType) bool {
	return t == discord.ChannelVoice || t == discord.ChannelStage
}

// IsForum reports whether a channel becomes a forum.
func IsForum(t discord.ChannelType) bool {
	return t == discord.ChannelForum || t == discord.ChannelMedia
}

type grant struct {
	bits    discord.Permissions
	actions protocol.ActionSet
}

// managing has rules.ManagingActions. Only a role can grant them here, and they hold where its holder sees the channel.
var managing = []grant{
	{discord.ManageChannels, set(protocol.ActionUpdateChannel, protocol.ActionDeleteChannel)},
	{discord.ManageRoles, set(protocol.ActionManageChannelPermissions)},
	{discord.MoveMembers, set(protocol.ActionMoveParticipant)},
}

var ofCalls = set(protocol.ActionJoinChannel, protocol.ActionMuteParticipant).WithSplits()

// guildWide are the bits that mean the same here.
const guildWide = discord.CreateInstantInvite | discord.KickMembers | discord.BanMembers | discord.ManageGuild | discord.ViewAuditLog |
	discord.ChangeNickname | discord.ManageNicknames | discord.ManageGuildExpressions | discord.ModerateMembers

// eventBits can be denied in a voice channel on Discord, but not here.
var eventBits = []discord.Permissions{discord.CreateEvents, discord.ManageEvents}

// partly has what remains of other bits.
var partly = []grant{
	{discord.ManageChannels, set(protocol.ActionCreateChannel)},
	{discord.ManageRoles, discord.ManageRoles.Actions().Without(set(protocol.ActionManageChannelPermissions))},
	{discord.ManageGuildExpressions, set(protocol.ActionCreateSoundboardSound, protocol.ActionDeleteSoundboardSound)},
	{reading, set(protocol.ActionReadMessage)},
}

// unconditional is what every member of a guild can do.
var unconditional = set(protocol.ActionReadCommunity, protocol.ActionReadMember, protocol.ActionDeleteReaction,
	protocol.ActionReadAliasGroup, protocol.ActionReadAliasGroupMember)
