package protocol

import "fmt"

// Action is a permission that a role can contain.
type Action uint8

// The actions, in the order in which clients see them. Add new ones at the end: nodes exchange them by their numbers.
// A new action needs a parent in action_split.go.
const (
	ActionNone Action = iota // no permission is needed
	ActionDeleteMessage
	ActionDeleteChannel
	ActionDeleteCommunity
	ActionDeleteInvite
	ActionDeleteUser
	ActionDeleteRole
	ActionDeleteAliasGroup
	ActionDeleteAliasGroupMember
	ActionDeleteInstanceInvite
	ActionDeleteMember
	ActionDeleteReaction
	ActionCreateMessage
	ActionCreateChannel
	ActionCreateCommunity
	ActionCreateInvite
	ActionCreateRole
	ActionCreateAliasGroup
	ActionCreateAliasGroupMember
	ActionCreateInstanceInvite
	ActionCreateMember
	ActionCreateReaction
	ActionJoinChannel
	ActionReadMessage
	ActionReadChannel
	ActionReadCommunity
	ActionReadAllCommunities
	ActionReadUser
	ActionReadRole
	ActionReadAliasGroup
	ActionReadAliasGroupMember
	ActionReadInstanceInvite
	ActionReadMember
	ActionUpdateCommunity
	ActionUpdateChannel
	ActionUpdateUser
	ActionUpdateRole
	ActionUpdateAliasGroup
	ActionUpdateAliasGroupMember
	ActionUpdateInstanceInvite
	ActionUpdateMember
	ActionCaptureReplay
	ActionReadInstanceSettings
	ActionUpdateInstanceSettings
	ActionReadInstanceStats
	ActionManageUserStorage
	ActionBanUser
	ActionKickUser
	ActionTimeoutUser
	ActionUnbanUser
	ActionPinMessage
	ActionUnpinMessage
	ActionDeleteAnyMessage
	ActionViewBanList
	ActionViewModerationLogs
	ActionMuteParticipant
	ActionManageEmojis
	ActionCreateSoundboardSound
	ActionDeleteSoundboardSound
	ActionReadSoundboardSound
	ActionAttachFiles
	ActionSpeak
	ActionVideo
	ActionScreenShare
	ActionManageChannelPermissions
	ActionManageWebhooks
	ActionMentionEveryone
	ActionChangeNickname
	ActionManageNicknames
	ActionEmbedLinks
	ActionCreatePoll
	ActionManageThreads
	ActionMoveParticipant
	ActionReplyInThreads
	ActionCreateEvents
	ActionManageEvents
	actionEnd // not an action: one more than the last one
)

// actionNames has the names that clients see.
var actionNames = [actionEnd]string{
	ActionDeleteMessage:            "DELETE_MESSAGE",
	ActionDeleteChannel:            "DELETE_CHANNEL",
	ActionDeleteCommunity:          "DELETE_COMMUNITY",
	ActionDeleteInvite:             "DELETE_INVITE",
	ActionDeleteUser:               "DELETE_USER",
	ActionDeleteRole:               "DELETE_ROLE",
	ActionDeleteAliasGroup:         "DELETE_ALIAS_GROUP",
	ActionDeleteAliasGroupMember:   "DELETE_ALIAS_GROUP_MEMBER",
	ActionDeleteInstanceInvite:     "DELETE_INSTANCE_INVITE",
	ActionDeleteMember:             "DELETE_MEMBER",
	ActionDeleteReaction:           "DELETE_REACTION",
	ActionCreateMessage:            "CREATE_MESSAGE",
	ActionCreateChannel:            "CREATE_CHANNEL",
	ActionCreateCommunity:          "CREATE_COMMUNITY",
	ActionCreateInvite:             "CREATE_INVITE",
	ActionCreateRole:               "CREATE_ROLE",
	ActionCreateAliasGroup:         "CREATE_ALIAS_GROUP",
	ActionCreateAliasGroupMember:   "CREATE_ALIAS_GROUP_MEMBER",
	ActionCreateInstanceInvite:     "CREATE_INSTANCE_INVITE",
	ActionCreateMember:             "CREATE_MEMBER",
	ActionCreateReaction:           "CREATE_REACTION",
	ActionJoinChannel:              "JOIN_CHANNEL",
	ActionReadMessage:              "READ_MESSAGE",
	ActionReadChannel:              "READ_CHANNEL",
	ActionReadCommunity:            "READ_COMMUNITY",
	ActionReadAllCommunities:       "READ_ALL_COMMUNITIES",
	ActionReadUser:                 "READ_USER",
	ActionReadRole:                 "READ_ROLE",
	ActionReadAliasGroup:           "READ_ALIAS_GROUP",
	ActionReadAliasGroupMember:     "READ_ALIAS_GROUP_MEMBER",
	ActionReadInstanceInvite:       "READ_INSTANCE_INVITE",
	ActionReadMember:               "READ_MEMBER",
	ActionUpdateCommunity:          "UPDATE_COMMUNITY",
	ActionUpdateChannel:            "UPDATE_CHANNEL",
	ActionUpdateUser:               "UPDATE_USER",
	ActionUpdateRole:               "UPDATE_ROLE",
	ActionUpdateAliasGroup:         "UPDATE_ALIAS_GROUP",
	ActionUpdateAliasGroupMember:   "UPDATE_ALIAS_GROUP_MEMBER",
	ActionUpdateInstanceInvite:     "UPDATE_INSTANCE_INVITE",
	ActionUpdateMember:             "UPDATE_MEMBER",
	ActionCaptureReplay:            "CAPTURE_REPLAY",
	ActionReadInstanceSettings:     "READ_INSTANCE_SETTINGS",
	ActionUpdateInstanceSettings:   "UPDATE_INSTANCE_SETTINGS",
	ActionReadInstanceStats:        "READ_INSTANCE_STATS",
	ActionManageUserStorage:        "MANAGE_USER_STORAGE",
	ActionBanUser:                  "BAN_USER",
	ActionKickUser:                 "KICK_USER",
	ActionTimeoutUser:              "TIMEOUT_USER",
	ActionUnbanUser:                "UNBAN_USER",
	ActionPinMessage:               "PIN_MESSAGE",
	ActionUnpinMessage:             "UNPIN_MESSAGE",
	ActionDeleteAnyMessage:         "DELETE_ANY_MESSAGE",
	ActionViewBanList:              "VIEW_BAN_LIST",
	ActionViewModerationLogs:       "VIEW_MODERATION_LOGS",
	ActionMuteParticipant:          "MUTE_PARTICIPANT",
	ActionManageEmojis:             "MANAGE_EMOJIS",
	ActionCreateSoundboardSound:    "CREATE_SOUNDBOARD_SOUND",
	ActionDeleteSoundboardSound:    "DELETE_SOUNDBOARD_SOUND",
	ActionReadSoundboardSound:      "READ_SOUNDBOARD_SOUND",
	ActionAttachFiles:              "ATTACH_FILES",
	ActionSpeak:                    "SPEAK",
	ActionVideo:                    "VIDEO",
	ActionScreenShare:              "SCREEN_SHARE",
	ActionManageChannelPermissions: "MANAGE_CHANNEL_PERMISSIONS",
	ActionManageWebhooks:           "MANAGE_WEBHOOKS",
	ActionMentionEveryone:          "MENTION_EVERYONE",
	ActionChangeNickname:           "CHANGE_NICKNAME",
	ActionManageNicknames:          "MANAGE_NICKNAMES",
	ActionEmbedLinks:               "EMBED_LINKS",
	ActionCreatePoll:               "CREATE_POLL",
	ActionManageThreads:            "MANAGE_THREADS",
	ActionMoveParticipant:          "MOVE_PARTICIPANT",
	ActionReplyInThreads:           "REPLY_IN_THREADS",
	ActionCreateEvents:             "CREATE_EVENTS",
	ActionManageEvents:             "MANAGE_EVENTS",
}

// String returns the name that clients see, such as "READ_MESSAGE".
func (a Action) String() string {
	if a >= actionEnd {
		return fmt.Sprintf("Action(%d)", uint8(a))
	}
	return actionNames[a]
}

// ParseAction returns the action for a name such as "READ_MESSAGE". It returns false for an unknown name.
func ParseAction(name string) (Action, bool) {
	a, ok := actionsByName[name]
	return a, ok
}

var actionsByName = func() map[string]Action {
	m := make(map[string]Action, actionEnd)
	for a := ActionNone + 1; a < actionEnd; a++ {
		m[actionNames[a]] = a
	}
	return m
}()

// AllActions returns all actions except ActionNone.
func AllActions() []Action {
	all := make([]Action, 0, actionEnd-1)
	for a := ActionNone + 1; a < actionEnd; a++ {
		all = append(all, a)
	}
	return all
}
