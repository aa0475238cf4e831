package apidocs

import (
	"reflect"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// Generated clients take the names of functions and types from the document. The names in this file
// are in use and must not change. All others are derived from the names of operations and Go types.

// controller separates the tag and the method in an operation id.
const controller = "Controller_"

// operationID returns the id of an operation in the document, for example "UserController_getProfile". "User" is the
// tag, which names a group of operations. "getProfile" is the method: a function name, not an HTTP method.
func operationID(operation string) string {
	for tag, names := range methods {
		if method := names[operation]; method != "" {
			return tag + controller + method
		}
	}
	// Without an entry in the table methods, "noun.verb" becomes "NounController_verb".
	noun, verb, _ := strings.Cut(operation, ".")
	return strings.ToUpper(noun[:1]) + noun[1:] + controller + verb
}

// tagOf returns the tag by which the page groups operations, for example "User".
func tagOf(id string) string {
	tag, _, _ := strings.Cut(id, controller)
	return tag
}

// openAPIName returns the name of the schema of a Go type. Usually that is the Go name followed by "Dto".
func openAPIName(t reflect.Type, _ direction) string {
	if name, ok := schemaNames[typeName(t)]; ok {
		return name
	}
	return typeName(t) + "Dto"
}

// publishedAsRequests lists the types of both requests and replies whose one schema is that of a request, because
// generated clients leave out fields that every reply has.
var publishedAsRequests = []reflect.Type{
	reflect.TypeFor[protocol.Choice](), reflect.TypeFor[protocol.EmbedField](), reflect.TypeFor[protocol.SubscriptionKeys](),
}

// schemaAliases maps additional schema names to the schemas that they stand for. Existing clients use several names
// where the server has one type.
var schemaAliases = map[string]string{
	"AliasGroupMemberDto": "AuthorDto", "EnrichedThreadReplyDto": "EnrichedMessageDto",
	"LogoutRequestDto": "RefreshRequestDto", "ModerationUserDto": "UserEntity", "NotificationAuthorDto": "AuthorDto",
	"PinnedMessageAttachmentDto": "EnrichedAttachment", "PinnedMessageAuthorDto": "AuthorDto",
	"RevokeSessionResponseDto": "LogoutResponseDto", "StopReplayResponseDto": "StartReplayResponseDto",
	"ThreadReplyDto": "EnrichedMessageDto",
}

// schemaNames maps the name of a Go type to that of its schema, where appending "Dto" does not give it.
var schemaNames = map[string]string{
	"AccountPage": "AdminUserListResponseDto", "AddAliasMember": "AddMemberDto",
	"AddChannelMember": "CreateChannelMembershipDto", "AddDirectMembers": "AddMembersDto",
	"AddMember": "CreateMembershipDto", "AdminUser": "AdminUserEntity", "AliasGroup": "AliasGroupWithMembersDto",
	"AliasSummary": "AliasGroupSummaryDto", "Appearance": "AppearanceSettingsResponseDto",
	"AroundPage": "AnchoredMessagesResponseDto", "Attachment": "EnrichedAttachment", "Ban": "CommunityBanDto",
	"BanMember": "ModerationBanUserDto", "Blocked": "BlockedStatusResponseDto",
	"CapturedReplay": "CaptureReplayResponseDto", "ChannelMembership": "ChannelMembershipResponseDto",
	"ChannelOverride": "ChannelNotificationOverrideDto", "ChannelVoiceUsers": "ChannelVoicePresenceResponseDto",
	"ClearedNotifications": "ClearNotificationDataResponseDto", "Clip": "ClipResponseDto",
	"ClipShared": "ShareClipResponseDto", "Community": "CommunityResponseDto",
	"CommunityDetail": "CommunityStatsDetailDto", "CommunityPage": "CommunityStatsListResponseDto",
	"CommunityRoles": "CommunityRolesResponseDto", "Count": "UnreadCountResponseDto",
	"CreateAlias": "CreateAliasGroupDto", "CreateDirect": "CreateDmGroupDto", "DeafenVoice": "UpdateDeafenStateDto",
	"DeleteOwnAccount": "DeleteAccountDto", "EraseOwnAccount": "EraseAccountDto",
	"DebugSubscriptions": "DebugSubscriptionsResponseDto", "DirectGroup": "DmGroupResponseDto",
	"DirectMember": "DmGroupMemberDto", "DirectUser": "DmGroupMemberUserDto", "EditMessage": "UpdateMessageDto",
	"File": "FileUploadResponseDto", "FileMetadata": "FileMetadataResponseDto", "Friend": "FriendListItemDto",
	"FriendRequest": "FriendshipWithUsersDto", "FriendRequests": "PendingRequestsDto",
	"FriendStatus": "FriendshipStatusDto", "GetVoiceToken": "CreateTokenDto",
	"GroupVoiceNoted": "RefreshDmPresenceResponseDto", "GroupVoiceUsers": "DmVoicePresenceResponseDto",
	"InstanceSettings": "InstanceSettingsResponseDto", "InstanceStats": "InstanceStatsResponseDto",
	"InstanceStorage": "InstanceStorageStatsDto", "Invite": "InviteResponseDto",
	"InviteCommunity": "InviteDefaultCommunityDto", "KickMember": "KickUserDto",
	"LastDirectMessage": "DmGroupLastMessageDto", "LastReadMessage": "LastReadResponseDto", "Login": "LoginRequestDto",
	"Machine": "ServerStatsDto", "MarkRead": "MarkAsReadDto", "MemberCommunity": "CommunityInfoDto",
	"Membership": "MembershipResponseDto", "Message": "EnrichedMessageDto",
	"MessagePage": "PaginatedMessagesResponseDto", "Moderated": "SuccessMessageDto",
	"ModerationEntry": "ModerationLogDto", "ModerationLog": "ModerationLogsResponseDto",
	"MoveChannel": "MoveChannelToCategoryDto", "MoveChannelUp": "MoveChannelDto", "MuteVoice": "MuteParticipantDto", "MyVoice": "UserVoiceChannelsResponseDto",
	"NoticeMessage": "NotificationMessageDto", "Notification": "StoredNotificationDto",
	"NotificationPage": "NotificationListResponseDto", "NotificationSettings": "UserNotificationSettingsDto",
	"PeerRead": "DmPeerReadDto", "PresenceOf": "UserPresenceResponseDto", "Presences": "BulkPresenceResponseDto",
	"PublicSettings": "PublicSettingsResponseDto", "PublicUser": "UserEntity", "PushKey": "VapidPublicKeyResponseDto",
	"PushStatus": "PushStatusResponseDto", "PushSubscription": "DebugPushSubscriptionDto",
	"PushTested": "TestPushResponseDto", "ReactedMessage": "MessageDto", "Reader": "MessageReaderDto",
	"Receipt": "ReadReceiptDto", "Refresh": "RefreshRequestDto", "RegisterUser": "CreateUserDto",
	"RemoveMessage": "DeleteMessageAsModDto", "RenameAlias": "UpdateAliasGroupDto",
	"ReplayInfo": "SessionInfoResponseDto", "ReplaySession": "StartReplayResponseDto",
	"RevokedSessions": "RevokeAllSessionsResponseDto", "RoleHolder": "RoleUserDto", "SendMessage": "CreateMessageDto",
	"Session": "SessionInfoDto", "SetAliasMembers": "UpdateMembersDto", "SetChannelOverride": "UpdateChannelOverrideDto",
	"SetUserBan": "SetUserBanStatusDto", "SetUserQuota": "UpdateUserQuotaDto", "SetUserRole": "UpdateUserRoleDto",
	"SetupDone": "SetupResponseDto", "ShownNotification": "NotificationDto", "SpanInput": "CreateMessageSpanDto",
	"StartReplay": "StartReplayBufferDto", "Subscribe": "SubscribePushDto", "SubscriptionKeys": "PushSubscriptionKeys",
	"Success": "SuccessResponseDto", "TestNotification": "DebugNotificationResponseDto", "Text": "LogoutResponseDto",
	"ThreadPage": "ThreadRepliesResponseDto", "Timeout": "CommunityTimeoutDto", "TimeoutMember": "TimeoutUserDto",
	"TimeoutStatus": "TimeoutStatusResponseDto", "Tokens": "LoginResponseDto", "TypeStorage": "StorageByTypeDto",
	"UnbanMember": "UnbanUserDto", "Unread": "UnreadCountDto", "Unsubscribe": "UnsubscribePushDto",
	"UpdateAppearance": "UpdateAppearanceSettingsDto", "UploadFile": "CreateFileUploadDto",
	"UserPage": "UserListResponseDto", "UserRoles": "UserRolesResponseDto", "UserStorage": "UserStorageStatsDto",
	"UserStorageList": "UserStorageListResponseDto", "VoiceHealth": "LivekitHealthResponseDto",
	"VoiceInfo": "ConnectionInfoResponseDto", "VoiceNoted": "RefreshPresenceResponseDto",
	"VoiceToken": "TokenResponseDto", "VoiceUser": "VoicePresenceUserDto", "partStatus": "HealthPartDto",
	"report": "HealthDto",
}

// methods maps a tag and an operation name to the method part of the operation id. For example, the entry
// "alias.addMember": "addMember" under "AliasGroups" gives the id "AliasGroupsController_addMember".
var methods = map[string]map[string]string{
	"AliasGroups": {
		"alias.addMember": "addMember", "alias.create": "createAliasGroup", "alias.delete": "deleteAliasGroup",
		"alias.get": "getAliasGroup", "alias.list": "getCommunityAliasGroups", "alias.removeMember": "removeMember",
		"alias.rename": "updateAliasGroup", "alias.setMembers": "updateMembers",
	},
	"AppearanceSettings": {"appearance.get": "getSettings", "appearance.update": "updateSettings"},
	"Auth": {
		"session.list": "getSessions", "session.login": "login", "session.logout": "logout", "session.refresh": "refresh",
		"session.revoke": "revokeSession", "session.revokeOthers": "revokeAllOtherSessions",
	},
	"ChannelMembership": {
		"channelmember.add": "create", "channelmember.get": "findOne", "channelmember.leave": "leaveChannel",
		"channelmember.list": "findAllForChannel", "channelmember.mine": "findMyChannelMemberships",
		"channelmember.of": "findAllForUser", "channelmember.remove": "remove",
	},
	"Channels": {
		"channel.create": "create", "channel.delete": "remove", "channel.get": "findOne",
		"channel.list": "findAllForCommunity", "channel.mentionable": "getMentionableChannels",
		"channel.moveDown": "moveDown", "channel.moveUp": "moveUp", "channel.update": "update",
	},
	"Community": {
		"community.delete": "remove", "community.get": "findOne", "community.inspect": "findOneWithStats",
		"community.list": "findAll", "community.mine": "findAllMine", "community.pages": "findAllWithStats",
		"community.remove": "forceRemove",
	},
	"DirectMessages": {
		"dm.addMembers": "addMembers", "dm.create": "createDmGroup", "dm.get": "findDmGroup", "dm.leave": "leaveDmGroup",
		"dm.list": "findUserDmGroups", "dm.messages": "getDmMessages",
	},
	"DmVoicePresence": {"voice.listGroup": "getDmPresence", "voice.refreshGroup": "refreshDmPresence"},
	"File": {
		"file.get": "getFile", "file.metadata": "getFileMetadata", "file.signedUrl": "getSignedUrl",
		"file.thumbnail": "getFileThumbnail",
	},
	"FileUpload": {"file.delete": "remove", "file.upload": "uploadFile"},
	"Friends": {
		"friend.accept": "acceptFriendRequest", "friend.cancel": "cancelFriendRequest",
		"friend.decline": "declineFriendRequest", "friend.list": "getFriends", "friend.remove": "removeFriend",
		"friend.request": "sendFriendRequest", "friend.requests": "getPendingRequests",
		"friend.status": "getFriendshipStatus",
	},
	"Instance": {
		"instance.public": "getPublicSettings", "instance.settings": "getSettings", "instance.stats": "getStats",
		"instance.update": "updateSettings",
	},
	"Invite": {
		"invite.create": "createInvite", "invite.delete": "deleteInvite", "invite.get": "getInvite",
		"invite.list": "getInvites", "invite.public": "getPublicInvite",
	},
	"Livekit": {
		"clip.delete": "deleteClip", "clip.list": "getMyClips", "clip.ofUser": "getUserPublicClips",
		"clip.share": "shareClip", "clip.update": "updateClip", "replay.capture": "captureReplay",
		"replay.info": "getSessionInfo", "replay.playlist": "getPreviewPlaylist", "replay.segment": "getPreviewSegment",
		"replay.start": "startReplayBuffer", "replay.stop": "stopReplayBuffer", "replay.stream": "streamReplay",
		"voice.health": "validateConfiguration", "voice.info": "getConnectionInfo", "voice.mute": "muteParticipant",
		"voice.token": "generateToken", "voice.tokenGroup": "generateDmToken",
	},
	"Membership": {
		"member.add": "create", "member.get": "findOne", "member.leave": "leaveCommunity",
		"member.list": "findAllForCommunity", "member.mine": "findMyMemberships", "member.of": "findAllForUser",
		"member.remove": "remove", "member.search": "searchCommunityMembers",
	},
	"Messages": {
		"attachment.add": "addAttachment", "message.around": "findAroundForChannel",
		"message.aroundInGroup": "findAroundForGroup", "message.delete": "remove", "message.edit": "update",
		"message.get": "findOne", "message.list": "findAllForChannel", "message.listGroup": "findAllForGroup",
		"message.send": "create", "reaction.add": "addReaction", "reaction.remove": "removeReaction",
		"search.channel": "searchChannelMessages", "search.community": "searchCommunityMessages",
		"search.group": "searchDirectMessages",
	},
	"Moderation": {
		"message.pin": "pinMessage", "message.remove": "deleteMessageAsMod", "message.unpin": "unpinMessage",
		"moderation.ban": "banUser", "moderation.bans": "getBanList", "moderation.kick": "kickUser",
		"moderation.logs": "getModerationLogs", "moderation.timeout": "timeoutUser",
		"moderation.timeoutStatus": "getTimeoutStatus", "moderation.timeouts": "getTimeoutList",
		"moderation.unban": "unbanUser", "pin.list": "getPinnedMessages",
	},
	"Notifications": {
		"notification.clear": "clearDebugSettings", "notification.count": "getUnreadCount",
		"notification.delete": "deleteNotification", "notification.deleteOverride": "deleteChannelOverride",
		"notification.dismiss": "dismissNotification", "notification.list": "getNotifications",
		"notification.override": "getChannelOverride", "notification.read": "markAsRead",
		"notification.readAll": "markAllAsRead", "notification.setOverride": "setChannelOverride",
		"notification.settings": "getSettings", "notification.subscriptions": "getDebugSubscriptions",
		"notification.test": "sendTestNotification", "notification.updateSettings": "updateSettings",
	},
	"Onboarding": {"onboarding.setup": "setupInstance", "onboarding.status": "getStatus"},
	"Presence": {
		"presence.bulk": "getBulkPresence", "presence.get": "getUserPresence", "presence.multi": "getMultipleUserPresence",
	},
	"PushNotifications": {
		"push.debug": "sendTestPush", "push.key": "getVapidPublicKey", "push.status": "getStatus",
		"push.subscribe": "subscribe", "push.test": "sendTestPushToSelf", "push.unsubscribe": "unsubscribe",
	},
	"ReadReceipts": {
		"receipt.count": "getUnreadCount", "receipt.counts": "getUnreadCounts", "receipt.last": "getLastReadMessageId",
		"receipt.mark": "markAsRead", "receipt.peers": "getDmPeerReads", "receipt.readers": "getMessageReaders",
	},
	"Roles": {
		"instanceRole.assign": "assignInstanceRole", "instanceRole.create": "createInstanceRole",
		"instanceRole.delete": "deleteInstanceRole", "instanceRole.list": "getInstanceRoles",
		"instanceRole.unassign": "removeInstanceRole", "instanceRole.update": "updateInstanceRole",
		"instanceRole.users": "getInstanceRoleUsers", "role.assign": "assignRoleToUser",
		"role.create": "createCommunityRole", "role.delete": "deleteRole", "role.list": "getCommunityRoles",
		"role.mine": "getMyRolesForCommunity", "role.mineInChannel": "getMyRolesForChannel",
		"role.mineOfInstance": "getMyInstanceRoles", "role.ofMember": "getUserRolesForCommunity",
		"role.ofMemberInChannel": "getUserRolesForChannel", "role.ofUser": "getUserInstanceRoles",
		"role.reset": "resetDefaultCommunityRoles", "role.unassign": "removeRoleFromUser", "role.update": "updateRole",
		"role.users": "getUsersForRole",
	},
	"StorageQuota": {
		"storage.get": "getUserStorageStats", "storage.instance": "getInstanceStorageStats",
		"storage.list": "getUsersStorageList", "storage.mine": "getMyStorageStats", "storage.quota": "updateUserQuota",
		"storage.recount": "recalculateUserStorage", "storage.settings": "updateStorageSettings",
	},
	"Threads": {
		"thread.get": "getMetadata", "thread.list": "getReplies", "thread.reply": "createReply",
		"thread.subscribe": "subscribe", "thread.unsubscribe": "unsubscribe",
	},
	"User": {
		"block.add": "blockUser", "block.get": "isUserBlocked", "block.list": "getBlockedUsers",
		"block.remove": "unblockUser", "profile.update": "updateProfile", "user.adminGet": "getUserByIdAdmin",
		"user.adminList": "findAllUsersAdmin", "user.ban": "setBanStatus", "user.byName": "getUserByName",
		"user.delete": "deleteUser", "user.get": "getUserById", "user.list": "findAllUsers", "user.profile": "getProfile",
		"user.role": "updateUserRole", "user.search": "searchUsers",
	},
	"UserVoicePresence": {"voice.mine": "getMyVoiceChannels"},
	"VoicePresence": {
		"voice.deafen": "updateDeafenState", "voice.join": "joinPresence", "voice.leave": "leavePresence",
		"voice.list": "getChannelPresence", "voice.refresh": "refreshPresence",
	},
}
