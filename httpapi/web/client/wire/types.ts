// Written by `make web` from the operations table. Do not edit.

/** What each operation is given, and what it answers. */
export interface Operations {
  "account.delete": { in: DeleteOwnAccount; out: Success };
  "account.erase": { in: EraseOwnAccount; out: Success };
  "account.linkEvents": { in: Record<string, never>; out: LinkEvent[] };
  "account.linkEventsOf": { in: ListLinkEvents; out: LinkEvent[] };
  "account.password": { in: ChangePassword; out: Tokens };
  "account.reset": { in: ResetPassword; out: Success };
  "account.resetLink": { in: MakeResetLink; out: ResetLink };
  "alias.addMember": { in: AddAliasMember; out: unknown };
  "alias.create": { in: CreateAlias; out: AliasGroup };
  "alias.delete": { in: DeleteAlias; out: unknown };
  "alias.get": { in: GetAlias; out: AliasGroup };
  "alias.list": { in: ListAliases; out: AliasSummary[] };
  "alias.removeMember": { in: RemoveAliasMember; out: unknown };
  "alias.rename": { in: RenameAlias; out: AliasGroup };
  "alias.setMembers": { in: SetAliasMembers; out: unknown };
  "appearance.get": { in: Record<string, never>; out: Appearance };
  "appearance.update": { in: UpdateAppearance; out: Appearance };
  "attachment.add": { in: AddAttachment; out: Message };
  "block.add": { in: BlockUser; out: Success };
  "block.get": { in: GetBlocked; out: Blocked };
  "block.list": { in: Record<string, never>; out: PublicUser[] };
  "block.remove": { in: UnblockUser; out: Success };
  "channel.create": { in: CreateChannel; out: Channel };
  "channel.delete": { in: DeleteChannel; out: unknown };
  "channel.get": { in: GetChannel; out: Channel };
  "channel.list": { in: ListChannels; out: Channel[] };
  "channel.mentionable": { in: ListMentionable; out: Channel[] };
  "channel.moveDown": { in: MoveChannelDown; out: Channel[] };
  "channel.moveUp": { in: MoveChannelUp; out: Channel[] };
  "channel.update": { in: UpdateChannel; out: Channel };
  "channelmember.add": { in: AddChannelMember; out: ChannelMembership };
  "channelmember.get": { in: GetChannelMember; out: ChannelMembership };
  "channelmember.leave": { in: LeaveChannel; out: unknown };
  "channelmember.list": { in: ListChannelMembers; out: ChannelMembership[] };
  "channelmember.mine": { in: Record<string, never>; out: ChannelMembership[] };
  "channelmember.of": { in: ListChannelMemberships; out: ChannelMembership[] };
  "channelmember.remove": { in: RemoveChannelMember; out: unknown };
  "clip.delete": { in: DeleteClip; out: Success };
  "clip.list": { in: ListClips; out: Clip[] };
  "clip.ofUser": { in: ListUserClips; out: Clip[] };
  "clip.share": { in: ShareClip; out: ClipShared };
  "clip.update": { in: UpdateClip; out: Clip };
  "community.create": { in: CreateCommunity; out: Community };
  "community.delete": { in: DeleteCommunity; out: unknown };
  "community.get": { in: GetCommunity; out: Community };
  "community.inspect": { in: InspectCommunity; out: CommunityDetail };
  "community.list": { in: Record<string, never>; out: Community[] };
  "community.mine": { in: Record<string, never>; out: Community[] };
  "community.pages": { in: ListCommunities; out: CommunityPage };
  "community.remove": { in: RemoveCommunity; out: unknown };
  "community.update": { in: UpdateCommunity; out: Community };
  "communityInvite.create": { in: CreateCommunityInvite; out: Invite };
  "communityInvite.delete": { in: DeleteCommunityInvite; out: unknown };
  "communityInvite.list": { in: ListCommunityInvites; out: Invite[] };
  "console.get": { in: Record<string, never>; out: Console };
  "dm.addMembers": { in: AddDirectMembers; out: DirectGroup };
  "dm.create": { in: CreateDirect; out: DirectGroup };
  "dm.get": { in: GetDirect; out: DirectGroup };
  "dm.leave": { in: LeaveDirect; out: unknown };
  "dm.list": { in: Record<string, never>; out: DirectGroup[] };
  "dm.messages": { in: GetDirectMessages; out: MessagePage };
  "dm.send": { in: SendMessage; out: Sent };
  "dm.update": { in: UpdateDirect; out: DirectGroup };
  "file.delete": { in: DeleteFile; out: File };
  "file.forCommunity": { in: UploadForCommunity; out: unknown };
  "file.forMessage": { in: UploadForMessage; out: unknown };
  "file.metadata": { in: GetFile; out: FileMetadata };
  "file.signedUrl": { in: GetFile; out: SignedURL };
  "friend.accept": { in: AcceptFriend; out: Friendship };
  "friend.cancel": { in: CancelFriend; out: Success };
  "friend.decline": { in: DeclineFriend; out: Success };
  "friend.list": { in: Record<string, never>; out: Friend[] };
  "friend.remove": { in: RemoveFriend; out: Success };
  "friend.request": { in: RequestFriend; out: Friendship };
  "friend.requests": { in: Record<string, never>; out: FriendRequests };
  "friend.status": { in: GetFriendStatus; out: FriendStatus };
  "import.create": { in: CreateImport; out: Import };
  "import.delete": { in: DeleteImport; out: Success };
  "import.list": { in: Record<string, never>; out: Import[] };
  "import.semaphore": { in: CreateSemaphoreImport; out: Import };
  "import.start": { in: StartImport; out: Import };
  "instance.public": { in: GetPublicSettings; out: PublicSettings };
  "instance.settings": { in: GetInstanceSettings; out: InstanceSettings };
  "instance.stats": { in: Record<string, never>; out: InstanceStats };
  "instance.update": { in: UpdateInstanceSettings; out: InstanceSettings };
  "instanceRole.assign": { in: AssignInstanceRole; out: unknown };
  "instanceRole.create": { in: CreateInstanceRole; out: Role };
  "instanceRole.delete": { in: DeleteInstanceRole; out: unknown };
  "instanceRole.list": { in: Record<string, never>; out: Role[] };
  "instanceRole.unassign": { in: UnassignInstanceRole; out: unknown };
  "instanceRole.update": { in: UpdateInstanceRole; out: Role };
  "instanceRole.users": { in: ListInstanceRoleUsers; out: RoleHolder[] };
  "invite.accept": { in: AcceptInvite; out: AcceptedInvite };
  "invite.create": { in: CreateInvite; out: Invite };
  "invite.delete": { in: DeleteInvite; out: unknown };
  "invite.get": { in: GetInvite; out: Invite };
  "invite.list": { in: Record<string, never>; out: Invite[] };
  "invite.public": { in: GetInvite; out: Invite };
  "member.add": { in: AddMember; out: Membership };
  "member.get": { in: GetMember; out: Membership };
  "member.leave": { in: LeaveCommunity; out: unknown };
  "member.list": { in: ListMembers; out: Membership[] };
  "member.mine": { in: Record<string, never>; out: Membership[] };
  "member.of": { in: ListMemberships; out: Membership[] };
  "member.remove": { in: RemoveMember; out: unknown };
  "member.roster": { in: GetRoster; out: Roster };
  "member.search": { in: SearchMembers; out: Membership[] };
  "message.around": { in: AroundMessage; out: AroundPage };
  "message.aroundInGroup": { in: AroundGroupMessage; out: AroundPage };
  "message.delete": { in: DeleteMessage; out: unknown };
  "message.edit": { in: EditMessage; out: Message };
  "message.get": { in: GetMessage; out: Message };
  "message.list": { in: ListMessages; out: MessagePage };
  "message.listGroup": { in: ListGroupMessages; out: MessagePage };
  "message.pin": { in: PinMessage; out: Moderated };
  "message.remove": { in: RemoveMessage; out: Moderated };
  "message.send": { in: SendMessage; out: Sent };
  "message.unpin": { in: UnpinMessage; out: Moderated };
  "moderation.ban": { in: BanMember; out: Moderated };
  "moderation.bans": { in: ListBans; out: Ban[] };
  "moderation.kick": { in: KickMember; out: Moderated };
  "moderation.logs": { in: ListModerationLog; out: ModerationLog };
  "moderation.removeTimeout": { in: RemoveTimeout; out: Moderated };
  "moderation.timeout": { in: TimeoutMember; out: Moderated };
  "moderation.timeoutStatus": { in: GetTimeout; out: TimeoutStatus };
  "moderation.timeouts": { in: ListTimeouts; out: Timeout[] };
  "moderation.unban": { in: UnbanMember; out: Moderated };
  "node.drain": { in: DrainNode; out: Success };
  "node.list": { in: Record<string, never>; out: ClusterNode[] };
  "notification.clear": { in: ClearNotifications; out: ClearedNotifications };
  "notification.count": { in: Record<string, never>; out: Count };
  "notification.delete": { in: DeleteNotification; out: unknown };
  "notification.deleteOverride": { in: DeleteChannelOverride; out: unknown };
  "notification.dismiss": { in: DismissNotification; out: Notification };
  "notification.list": { in: ListNotifications; out: NotificationPage };
  "notification.override": { in: GetChannelOverride; out: ChannelOverride };
  "notification.read": { in: ReadNotification; out: Notification };
  "notification.readAll": { in: ReadAllNotifications; out: Count };
  "notification.setOverride": { in: SetChannelOverride; out: ChannelOverride };
  "notification.settings": { in: Record<string, never>; out: NotificationSettings };
  "notification.subscriptions": { in: Record<string, never>; out: DebugSubscriptions };
  "notification.test": { in: SendTestNotification; out: TestNotification };
  "notification.updateSettings": { in: UpdateNotificationSettings; out: NotificationSettings };
  "onboarding.setup": { in: SetupInstance; out: SetupDone };
  "onboarding.status": { in: GetOnboarding; out: OnboardingStatus };
  "pin.list": { in: ListPins; out: PinnedMessage[] };
  "placeholder.claim": { in: ClaimPlaceholder; out: Success };
  "placeholder.get": { in: GetClaim; out: Claim };
  "placeholder.link": { in: MakeClaimLink; out: ClaimLink };
  "placeholder.memberLink": { in: MakeMemberClaimLink; out: ClaimLink };
  "presence.bulk": { in: ListOnline; out: Presences };
  "presence.get": { in: GetPresence; out: PresenceOf };
  "presence.multi": { in: GetPresences; out: Presences };
  "profile.update": { in: UpdateProfile; out: PublicUser };
  "push.debug": { in: Record<string, never>; out: PushTested };
  "push.key": { in: Record<string, never>; out: PushKey };
  "push.status": { in: Record<string, never>; out: PushStatus };
  "push.subscribe": { in: Subscribe; out: PushDone };
  "push.test": { in: Record<string, never>; out: PushTested };
  "push.unsubscribe": { in: Unsubscribe; out: PushDone };
  "reaction.add": { in: AddReaction; out: ReactedMessage };
  "reaction.remove": { in: RemoveReaction; out: ReactedMessage };
  "receipt.count": { in: GetUnread; out: Unread };
  "receipt.counts": { in: ListUnread; out: Unread[] };
  "receipt.last": { in: GetLastRead; out: LastReadMessage };
  "receipt.mark": { in: MarkRead; out: Receipt };
  "receipt.markUnread": { in: MarkUnread; out: Unread };
  "receipt.peers": { in: ListPeerReads; out: PeerRead[] };
  "receipt.readers": { in: ListReaders; out: Reader[] };
  "replay.capture": { in: CaptureReplay; out: CapturedReplay };
  "replay.info": { in: Record<string, never>; out: ReplayInfo };
  "replay.start": { in: StartReplay; out: ReplaySession };
  "replay.stop": { in: Record<string, never>; out: ReplaySession };
  "role.assign": { in: AssignRole; out: unknown };
  "role.create": { in: CreateRole; out: Role };
  "role.delete": { in: DeleteRole; out: unknown };
  "role.list": { in: ListRoles; out: CommunityRoles };
  "role.mine": { in: MyCommunityRoles; out: UserRoles };
  "role.mineInChannel": { in: MyChannelRoles; out: UserRoles };
  "role.mineOfInstance": { in: Record<string, never>; out: UserRoles };
  "role.ofMember": { in: GetMemberRoles; out: UserRoles };
  "role.ofMemberInChannel": { in: GetChannelRoles; out: UserRoles };
  "role.ofUser": { in: GetInstanceRoles; out: UserRoles };
  "role.reset": { in: ResetRoles; out: CommunityRoles };
  "role.unassign": { in: UnassignRole; out: unknown };
  "role.update": { in: UpdateRole; out: Role };
  "role.users": { in: ListRoleUsers; out: RoleHolder[] };
  "search.channel": { in: SearchChannel; out: Message[] };
  "search.community": { in: SearchCommunity; out: FoundMessage[] };
  "search.group": { in: SearchGroup; out: Message[] };
  "search.messages": { in: SearchMessages; out: SearchPage };
  "session.list": { in: Record<string, never>; out: Session[] };
  "session.listOf": { in: ListUserSessions; out: Session[] };
  "session.login": { in: Login; out: Tokens };
  "session.logout": { in: Refresh; out: Text };
  "session.refresh": { in: Refresh; out: Tokens };
  "session.revoke": { in: RevokeSession; out: Text };
  "session.revokeAll": { in: RevokeUserSessions; out: RevokedSessions };
  "session.revokeOthers": { in: Record<string, never>; out: RevokedSessions };
  "start.get": { in: GetStart; out: Start };
  "storage.get": { in: GetUserStorage; out: UserStorage };
  "storage.instance": { in: Record<string, never>; out: InstanceStorage };
  "storage.list": { in: ListStorage; out: UserStorageList };
  "storage.mine": { in: Record<string, never>; out: UserStorage };
  "storage.quota": { in: SetUserQuota; out: UserStorage };
  "storage.recount": { in: RecountUserStorage; out: UserStorage };
  "storage.settings": { in: UpdateStorageSettings; out: Success };
  "thread.get": { in: GetThread; out: ThreadMetadata };
  "thread.list": { in: ListReplies; out: ThreadPage };
  "thread.reply": { in: SendThreadReply; out: Sent };
  "thread.subscribe": { in: SubscribeThread; out: unknown };
  "thread.unsubscribe": { in: UnsubscribeThread; out: unknown };
  "user.adminGet": { in: GetAccount; out: AdminUser };
  "user.adminList": { in: ListAccounts; out: AccountPage };
  "user.ban": { in: SetUserBan; out: AdminUser };
  "user.byName": { in: GetUserByName; out: PublicUser };
  "user.delete": { in: DeleteUser; out: Success };
  "user.erase": { in: EraseUser; out: Success };
  "user.get": { in: GetUser; out: PublicUser };
  "user.list": { in: ListUsers; out: UserPage };
  "user.multi": { in: GetUsers; out: PublicUser[] };
  "user.profile": { in: Record<string, never>; out: PublicUser };
  "user.register": { in: RegisterUser; out: PublicUser };
  "user.role": { in: SetUserRole; out: AdminUser };
  "user.search": { in: SearchUsers; out: PublicUser[] };
  "voice.deafen": { in: DeafenVoice; out: VoiceNoted };
  "voice.declineGroup": { in: DeclineGroupCall; out: unknown };
  "voice.health": { in: Record<string, never>; out: VoiceHealth };
  "voice.info": { in: Record<string, never>; out: VoiceInfo };
  "voice.join": { in: JoinVoice; out: VoiceNoted };
  "voice.leave": { in: LeaveVoice; out: VoiceNoted };
  "voice.list": { in: ListVoice; out: ChannelVoiceUsers };
  "voice.listGroup": { in: ListGroupVoice; out: GroupVoiceUsers };
  "voice.mine": { in: ListMyVoice; out: MyVoice };
  "voice.mute": { in: MuteVoice; out: VoiceMuted };
  "voice.pulse": { in: PulseVoice; out: VoicePulsed };
  "voice.refresh": { in: RefreshVoice; out: VoiceNoted };
  "voice.refreshGroup": { in: RefreshGroupVoice; out: GroupVoiceNoted };
  "voice.token": { in: GetVoiceToken; out: VoiceToken };
  "voice.tokenGroup": { in: GetGroupVoiceToken; out: VoiceToken };
}

/** What each event carries. */
export interface Events {
  "blockUpdated": BlockUpdated;
  "channelCreated": ChannelChanged;
  "channelDeleted": ChannelDeleted;
  "channelUpdated": ChannelChanged;
  "channelsReordered": ChannelsReordered;
  "communityDeleted": CommunityDeleted;
  "communityUpdated": CommunityUpdated;
  "deleteMessage": MessageDeleted;
  "deleteThreadReply": ThreadReplyDeleted;
  "dmGroupUpdated": GroupMembers;
  "dmVoiceCallDeclined": CallDeclined;
  "dmVoiceCallStarted": CallStarted;
  "dmVoiceUserJoined": CallJoined;
  "dmVoiceUserLeft": CallLeft;
  "egressSegmentsReady": ReplayReady;
  "friendshipUpdated": FriendshipUpdated;
  "gap": Gap;
  "linkEventAdded": LinkEventAdded;
  "memberAddedToCommunity": MemberAdded;
  "memberWindow": MemberWindow;
  "messagePinned": MessagePinned;
  "messageUnpinned": MessageUnpinned;
  "newDirectMessage": NewMessage;
  "newMessage": NewMessage;
  "newNotification": NewNotification;
  "newThreadReply": ThreadReplied;
  "notificationLevelUpdated": ChannelLevel;
  "notificationRead": NotificationWasRead;
  "notificationSettingsUpdated": NotificationSettings;
  "presence.count": OnlineCount;
  "presence.window": PresenceWindow;
  "reactionAdded": ReactionAdded;
  "reactionRemoved": ReactionRemoved;
  "readReceiptUpdated": ReadReceiptUpdated;
  "replayBufferFailed": ReplayEnded;
  "replayBufferStopped": ReplayEnded;
  "roleAssigned": RoleAssigned;
  "roleCreated": RoleChanged;
  "roleDeleted": RoleDeleted;
  "roleUnassigned": RoleUnassigned;
  "roleUpdated": RoleChanged;
  "threadReplyCountUpdated": ThreadReplyCount;
  "timeoutRemoved": TimeoutRemoved;
  "unread": UnreadOutOfFocus;
  "unreadUpdated": Unread;
  "updateMessage": NewMessage;
  "updateThreadReply": ThreadReplied;
  "userBanned": UserBanned;
  "userDeleted": UserDeleted;
  "userKicked": UserKicked;
  "userOffline": UserPresence;
  "userOnline": UserPresence;
  "userProfileUpdated": ProfileUpdated;
  "userTimedOut": UserTimedOut;
  "userTyping": UserTyping;
  "voiceChannelUserJoined": VoiceJoined;
  "voiceChannelUserLeft": VoiceChanged;
  "voiceChannelUserUpdated": VoiceChanged;
}

export interface AcceptFriend {
  id: string;
}

export interface AcceptInvite {
  code: string;
}

export interface AcceptedInvite {
  communityIds: string[];
}

export interface AccountPage {
  users: AdminUser[];
  continuationToken?: string;
}

export type Action = "DELETE_MESSAGE" | "DELETE_CHANNEL" | "DELETE_COMMUNITY" | "DELETE_INVITE" | "DELETE_USER" | "DELETE_ROLE" | "DELETE_ALIAS_GROUP" | "DELETE_ALIAS_GROUP_MEMBER" | "DELETE_INSTANCE_INVITE" | "DELETE_MEMBER" | "DELETE_REACTION" | "CREATE_MESSAGE" | "CREATE_CHANNEL" | "CREATE_COMMUNITY" | "CREATE_INVITE" | "CREATE_ROLE" | "CREATE_ALIAS_GROUP" | "CREATE_ALIAS_GROUP_MEMBER" | "CREATE_INSTANCE_INVITE" | "CREATE_MEMBER" | "CREATE_REACTION" | "JOIN_CHANNEL" | "READ_MESSAGE" | "READ_CHANNEL" | "READ_COMMUNITY" | "READ_ALL_COMMUNITIES" | "READ_USER" | "READ_ROLE" | "READ_ALIAS_GROUP" | "READ_ALIAS_GROUP_MEMBER" | "READ_INSTANCE_INVITE" | "READ_MEMBER" | "UPDATE_COMMUNITY" | "UPDATE_CHANNEL" | "UPDATE_USER" | "UPDATE_ROLE" | "UPDATE_ALIAS_GROUP" | "UPDATE_ALIAS_GROUP_MEMBER" | "UPDATE_INSTANCE_INVITE" | "UPDATE_MEMBER" | "CAPTURE_REPLAY" | "READ_INSTANCE_SETTINGS" | "UPDATE_INSTANCE_SETTINGS" | "READ_INSTANCE_STATS" | "MANAGE_USER_STORAGE" | "BAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "UNBAN_USER" | "PIN_MESSAGE" | "UNPIN_MESSAGE" | "DELETE_ANY_MESSAGE" | "VIEW_BAN_LIST" | "VIEW_MODERATION_LOGS" | "MUTE_PARTICIPANT";

export interface AddAliasMember {
  groupId: string;
  userId: string;
}

export interface AddAttachment {
  id: string;
  fileId?: string | null;
}

export interface AddChannelMember {
  userId: string;
  channelId: string;
}

export interface AddDirectMembers {
  id: string;
  userIds: string[];
}

export interface AddMember {
  userId: string;
  communityId: string;
}

export interface AddReaction {
  messageId: string;
  emoji: string;
}

export interface AdminUser {
  id: string;
  username: string;
  role: "OWNER" | "USER";
  avatarUrl: string | null;
  bannerUrl: string | null;
  lastSeen: string | null;
  displayName: string | null;
  bio: string | null;
  status: string | null;
  placeholder?: boolean;
  email: string | null;
  verified: boolean;
  createdAt: string;
  statusUpdatedAt: string | null;
  banned: boolean;
  bannedAt: string | null;
  bannedById: string | null;
  storageQuotaBytes: number;
  storageUsedBytes: number;
  deletingSince: string | null;
}

export interface AliasGroup {
  id: string;
  name: string;
  communityId: string;
  createdAt: string;
  memberCount: number;
  members: Author[];
}

export interface AliasSummary {
  id: string;
  name: string;
  communityId: string;
  memberCount: number;
}

export interface Appearance {
  id: string;
  userId: string;
  themeMode: string;
  accentColor: string;
  intensity: string;
  createdAt: string;
  updatedAt: string;
}

export interface AroundGroupMessage {
  groupId: string;
  messageId: string;
  limit?: number;
}

export interface AroundMessage {
  channelId: string;
  messageId: string;
  limit?: number;
}

export interface AroundPage {
  messages: Message[];
  olderContinuationToken?: string;
  newerContinuationToken?: string;
}

export interface AssignInstanceRole {
  roleId: string;
  userId: string;
}

export interface AssignRole {
  communityId: string;
  userId: string;
  roleId: string;
}

export interface Attachment {
  id: string;
  filename: string;
  mimeType: string;
  fileType: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  size: number;
  hasThumbnail: boolean;
  width: number | null;
  height: number | null;
}

export interface Author {
  id: string;
  username: string;
  displayName: string | null;
  avatarUrl: string | null;
}

export interface Ban {
  id: string;
  communityId: string;
  userId: string;
  moderatorId: string | null;
  reason: string | null;
  createdAt: string;
  expiresAt: string | null;
  active: boolean;
  user: PublicUser | null;
  moderator: PublicUser | null;
}

export interface BanMember {
  communityId: string;
  userId: string;
  reason?: string | null;
  expiresAt?: string | null;
}

export interface BlockUpdated {
  userId: string;
  blocked: boolean;
}

export interface BlockUser {
  userId: string;
}

export interface Blocked {
  blocked: boolean;
}

export interface BrokenRule {
  field: string;
  rule: string;
  limit?: number;
}

export interface CallDeclined {
  dmGroupId: string;
  userId: string;
}

export interface CallJoined {
  dmGroupId: string;
  user: VoiceUser;
}

export interface CallLeft {
  dmGroupId: string;
  userId: string;
  user: VoiceUser;
}

export interface CallStarted {
  dmGroupId: string;
  startedBy: string;
  starter: Starter;
}

export interface CancelFriend {
  id: string;
}

export interface CaptureReplay {
  durationMinutes?: number | null;
  startSeconds?: number | null;
  endSeconds?: number | null;
  destination: "library" | "dm" | "channel";
  targetChannelId?: string | null;
  targetDirectMessageGroupId?: string | null;
}

export interface CapturedReplay {
  clipId: string;
  fileId: string;
  durationSeconds: number;
  requestedDurationSeconds: number;
  sizeBytes: number;
  downloadUrl: string;
  messageId?: string;
}

export interface ChangePassword {
  currentPassword: string;
  newPassword: string;
}

export interface Channel {
  id: string;
  name: string;
  communityId: string;
  createdAt: string;
  type: "TEXT" | "VOICE";
  position: number;
  slowmodeSeconds: number;
  isPrivate: boolean;
  messageRetentionDays: number | null;
  fileRetentionDays: number | null;
}

export interface ChannelChanged {
  communityId: string;
  channel: Channel;
}

export interface ChannelDeleted {
  communityId: string;
  channelId: string;
}

export interface ChannelLevel {
  channelId: string;
  level: "all" | "mentions" | "none" | null;
}

export interface ChannelMembership {
  id: string;
  userId: string;
  channelId: string;
  joinedAt: string;
  addedBy?: string;
  user?: PublicUser;
}

export interface ChannelOverride {
  id: string;
  userId: string;
  channelId: string;
  level: string;
  createdAt: string;
  updatedAt: string;
}

export interface ChannelVoiceUsers {
  channelId: string;
  users: VoiceUser[];
  count: number;
}

export interface ChannelsReordered {
  communityId: string;
  channels: Channel[];
}

export interface Claim {
  username: string;
  displayName: string | null;
  avatarLink: string | null;
  communities: string[];
  allowsRegistration: boolean;
}

export interface ClaimLink {
  token: string;
  url: string;
  expiresAt: string;
}

export interface ClaimPlaceholder {
  token: string;
}

export interface ClearNotifications {
}

export interface ClearedNotifications {
  success: boolean;
  notificationsDeleted: number;
  settingsDeleted: number;
  overridesDeleted: number;
  message: string;
}

export interface Clip {
  id: string;
  fileId: string;
  channelId: string | null;
  durationSeconds: number;
  isPublic: boolean;
  capturedAt: string;
  downloadUrl: string;
  sizeBytes: number;
  filename: string;
}

export interface ClipShared {
  messageId: string;
  clipId: string;
  destination: "channel" | "dm";
}

export interface ClusterNode {
  id: string;
  name: string;
  address: string;
  self: boolean;
  state: "ACTIVE" | "DRAINING" | "UNKNOWN";
  version: string;
  sockets: number;
  actors: Record<string, number>;
  runsDatabase: boolean;
  storageProblem: string;
}

export interface Community {
  id: string;
  name: string;
  createdAt: string;
  avatar: string | null;
  banner: string | null;
  description: string | null;
  messageRetentionDays: number | null;
  fileRetentionDays: number | null;
  logRetentionDays: number | null;
}

export interface CommunityDeleted {
  communityId: string;
}

export interface CommunityDetail {
  id: string;
  name: string;
  createdAt: string;
  avatar: string | null;
  banner: string | null;
  description: string | null;
  messageRetentionDays: number | null;
  fileRetentionDays: number | null;
  logRetentionDays: number | null;
  memberCount: number;
  channelCount: number;
  messageCount: number;
}

export interface CommunityPage {
  communities: CommunityStats[];
  continuationToken?: string;
}

export interface CommunityRoles {
  communityId: string;
  roles: Role[];
}

export interface CommunityStats {
  id: string;
  name: string;
  createdAt: string;
  avatar: string | null;
  banner: string | null;
  description: string | null;
  messageRetentionDays: number | null;
  fileRetentionDays: number | null;
  logRetentionDays: number | null;
  memberCount: number;
  channelCount: number;
}

export interface CommunityUpdated {
  communityId: string;
  name: string;
  description: string | null;
  avatar: string | null;
  banner: string | null;
  messageRetentionDays: number | null;
  fileRetentionDays: number | null;
  logRetentionDays: number | null;
}

export interface Console {
  at: string;
  nodeCount: number;
  nodes: ConsoleNode[];
  total: ConsoleFigures;
  channels: ConsoleChannel[];
  messages: number[];
  lastPeriod: number;
  mailboxWait: ConsoleTimes;
  commitTime: ConsoleTimes;
  events: ConsoleEvent[];
}

export interface ConsoleChannel {
  id: string;
  perMinute: number;
}

export interface ConsoleEvent {
  type: "STARTED" | "STOPPED" | "FAILED" | "MOVED";
  at: string;
  node: string;
  name: string;
  from?: string;
  fromName?: string;
  actors?: Record<string, number>;
  channel?: string;
  slowestMs?: number;
}

export interface ConsoleFigures {
  connections: number;
  resumable: number;
  actors: Record<string, number>;
  calls: number;
  recordings: number;
  queuedRows: number;
  databaseUsed: number;
  databaseCapacity: number;
}

export interface ConsoleNode {
  id: string;
  name: string;
  state: "ACTIVE" | "DRAINING" | "UNKNOWN";
  version: string;
  startedAt: string | null;
  processor: number;
  memory: number;
  rates: number[];
  figures: ConsoleFigures;
}

export interface ConsoleTimes {
  bounds: number[];
  counts: number[];
}

export interface Count {
  count: number;
}

export interface CreateAlias {
  communityId: string;
  name: string;
  memberIds?: string[];
}

export interface CreateChannel {
  isPrivate: boolean;
  name: string;
  communityId: string;
  type: "TEXT" | "VOICE";
  position?: number | null;
  slowmodeSeconds?: number | null;
}

export interface CreateCommunity {
  name: string;
  description?: string | null;
  avatar?: string | null;
  banner?: string | null;
}

export interface CreateCommunityInvite {
  communityId: string;
  maxUses?: number | null;
  validUntil?: string | null;
}

export interface CreateDirect {
  userIds: string[];
  name?: string | null;
  isGroup?: boolean | null;
}

export interface CreateImport {
  source: "slack" | "mattermost" | "discord";
  fileName: string;
  fileSize: number;
  fileModifiedAt: string;
  name?: string;
  public?: boolean;
}

export interface CreateInstanceRole {
  name: string;
  actions: Action[];
}

export interface CreateInvite {
  maxUses?: number | null;
  validUntil?: string | null;
  communityIds: string[];
}

export interface CreateRole {
  communityId: string;
  name: string;
  actions: Action[];
}

export interface CreateSemaphoreImport {
  databaseUrl: string;
  refreshSecret?: string;
  fileName?: string;
  fileSize?: number;
  fileModifiedAt?: string;
}

export interface DeafenVoice {
  channelId: string;
  isDeafened: boolean;
}

export interface DebugSubscriptions {
  subscriptions: PushSubscription[];
  count: number;
  pushEnabled: boolean;
}

export interface DeclineFriend {
  id: string;
}

export interface DeclineGroupCall {
  dmGroupId: string;
}

export interface DeleteAlias {
  groupId: string;
}

export interface DeleteChannel {
  id: string;
}

export interface DeleteChannelOverride {
  channelId: string;
}

export interface DeleteClip {
  clipId: string;
}

export interface DeleteCommunity {
  id: string;
}

export interface DeleteCommunityInvite {
  communityId: string;
  code: string;
}

export interface DeleteFile {
  id: string;
}

export interface DeleteImport {
  id: string;
}

export interface DeleteInstanceRole {
  roleId: string;
}

export interface DeleteInvite {
  code: string;
}

export interface DeleteMessage {
  id: string;
}

export interface DeleteNotification {
  id: string;
}

export interface DeleteOwnAccount {
  currentPassword: string;
}

export interface DeleteRole {
  communityId: string;
  roleId: string;
}

export interface DeleteUser {
  id: string;
}

export interface DirectGroup {
  id: string;
  name: string | null;
  avatar: string | null;
  isGroup: boolean;
  createdAt: string;
  members: DirectMember[];
  lastMessage: LastDirectMessage | null;
  otherUserDeleted?: boolean;
}

export interface DirectMember {
  id: string;
  groupId: string;
  userId: string;
  joinedAt: string;
  user: DirectUser;
}

export interface DirectUser {
  id: string;
  username: string;
  displayName: string | null;
  avatarUrl: string | null;
}

export interface DismissNotification {
  id: string;
}

export interface DrainNode {
  id: string;
}

export interface EditMessage {
  id: string;
  spans?: SpanInput[] | null;
  attachments?: string[] | null;
}

export interface Embed {
  author?: string;
  authorUrl?: string;
  title?: string;
  url?: string;
  description?: string;
  color?: number;
  fields?: EmbedField[];
  image?: EmbedPicture;
  thumbnail?: EmbedPicture;
  footer?: string;
  time?: string;
}

export interface EmbedField {
  name?: string;
  value?: string;
  inline?: boolean;
}

export interface EmbedPicture {
  fileId?: string;
  url?: string;
}

export interface EraseOwnAccount {
  currentPassword: string;
}

export interface EraseUser {
  id: string;
}

export interface ErrorDetails {
  brokenRules?: BrokenRule[];
  communities?: string[];
  maxBytes?: number;
  mimeType?: string;
  address?: string;
  diagnosis?: string;
}

export interface File {
  id: string;
  filename: string;
  mimeType: string;
  fileType: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  size: number;
  checksum: string;
  uploadedById: string | null;
  uploadedAt: string;
  deletedAt: string | null;
  resourceType: "USER_AVATAR" | "USER_BANNER" | "COMMUNITY_BANNER" | "COMMUNITY_AVATAR" | "MESSAGE_ATTACHMENT" | "CUSTOM_EMOJI" | "REPLAY_CLIP" | "GROUP_AVATAR" | "MESSAGE_AVATAR";
  fileUserId: string | null;
  fileCommunityId: string | null;
  fileMessageId: string | null;
  storageType: string;
}

export interface FileMetadata {
  id: string;
  filename: string;
  mimeType: string;
  fileType: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  size: number;
  hasThumbnail: boolean;
}

export interface Forwarded {
  from?: string;
  sentAt?: string;
  channelId?: string;
  messageId?: string;
}

export interface FoundMessage {
  id: string;
  channelId: string | null;
  directMessageGroupId: string | null;
  authorId: string | null;
  sentAt: string;
  editedAt: string | null;
  deletedAt: string | null;
  pendingAttachments: number | null;
  searchText: string | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  parentMessageId: string | null;
  replyCount: number;
  lastReplyAt: string | null;
  spans: Span[];
  reactions: Reaction[];
  attachments: Attachment[];
  extra?: MessageExtra;
  channelName: string;
}

export interface Friend {
  id: string;
  username: string;
  role: "OWNER" | "USER";
  avatarUrl: string | null;
  bannerUrl: string | null;
  lastSeen: string | null;
  displayName: string | null;
  bio: string | null;
  status: string | null;
  placeholder?: boolean;
  friendshipId: string;
}

export interface FriendRequest {
  id: string;
  userAId: string;
  userBId: string;
  createdAt: string;
  status: "PENDING" | "ACCEPTED" | "BLOCKED";
  userA: PublicUser;
  userB: PublicUser;
}

export interface FriendRequests {
  sent: FriendRequest[];
  received: FriendRequest[];
}

export interface FriendStatus {
  status: "PENDING" | "ACCEPTED" | "BLOCKED" | null;
  friendshipId: string | null;
  direction: "sent" | "received" | null;
}

export interface Friendship {
  id: string;
  userAId: string;
  userBId: string;
  createdAt: string;
  status: "PENDING" | "ACCEPTED" | "BLOCKED";
}

export interface FriendshipUpdated {
  userId: string;
  friendshipId: string;
  status: "PENDING" | "ACCEPTED" | null;
  direction: "sent" | "received" | null;
}

export interface Gap {
  messages: string[];
  changes: string[];
  others: boolean;
}

export interface GetAccount {
  id: string;
}

export interface GetAlias {
  groupId: string;
}

export interface GetBlocked {
  userId: string;
}

export interface GetChannel {
  id: string;
}

export interface GetChannelMember {
  channelId: string;
  userId: string;
}

export interface GetChannelOverride {
  channelId: string;
}

export interface GetChannelRoles {
  userId: string;
  channelId: string;
}

export interface GetClaim {
  token: string;
}

export interface GetCommunity {
  id: string;
}

export interface GetDirect {
  id: string;
}

export interface GetDirectMessages {
  id: string;
  limit?: number;
  continuationToken?: string;
  direction?: string;
}

export interface GetFile {
  id: string;
}

export interface GetFriendStatus {
  userId: string;
}

export interface GetGroupVoiceToken {
  identity: string;
  roomId: string;
  name?: string | null;
  ttl?: number | null;
}

export interface GetInstanceRoles {
  userId: string;
}

export interface GetInstanceSettings {
}

export interface GetInvite {
  code: string;
}

export interface GetLastRead {
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

export interface GetMember {
  communityId: string;
  userId: string;
}

export interface GetMemberRoles {
  userId: string;
  communityId: string;
}

export interface GetMessage {
  id: string;
}

export interface GetOnboarding {
}

export interface GetPresence {
  userId?: string;
}

export interface GetPresences {
  userIds?: string;
}

export interface GetPublicSettings {
}

export interface GetRoster {
  communityId: string;
  offset?: number;
  limit?: number;
}

export interface GetStart {
  communityId?: string;
}

export interface GetThread {
  parentMessageId: string;
}

export interface GetTimeout {
  communityId: string;
  userId: string;
}

export interface GetUnread {
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

export interface GetUser {
  id: string;
}

export interface GetUserByName {
  name?: string;
}

export interface GetUserStorage {
  userId: string;
}

export interface GetUsers {
  userIds?: string;
}

export interface GetVoiceToken {
  identity: string;
  roomId: string;
  name?: string | null;
  ttl?: number | null;
}

export interface GroupMembers {
  directMessageGroupId: string;
  userIds: string[];
  name: string | null;
  avatar: string | null;
}

export interface GroupVoiceNoted {
  success: boolean;
  message: string;
  dmGroupId: string;
}

export interface GroupVoiceUsers {
  dmGroupId: string;
  users: VoiceUser[];
  count: number;
}

export interface Import {
  id: string;
  source: "slack" | "mattermost" | "discord" | "semaphore";
  name: string;
  public: boolean;
  fileName: string;
  fileSize: number;
  fileModifiedAt: string;
  receivedParts: number;
  state: "UPLOADING" | "CHECKING" | "READY" | "IMPORTING" | "DONE" | "FAILED";
  found: ImportCount[];
  preview: ImportPreview | null;
  progress: ImportProgress | null;
  result: ImportResult | null;
  error: string | null;
  createdAt: string;
}

export interface ImportCount {
  kind: string;
  count: number;
}

export interface ImportPreview {
  damage: string;
  misplaced: number;
  misplacedIn: string[];
  reasons: ImportReason[];
}

export interface ImportProgress {
  phase: "COPYING" | "CHECKING" | "IMPORTING";
  share: number;
  secondsLeft: number;
}

export interface ImportReason {
  kind: string;
  leftOut: boolean;
  misplaced: boolean;
  text: string;
  count: number;
  places: string[];
}

export interface ImportResult {
  kinds: ImportedKind[];
  reasons: ImportReason[];
}

export interface ImportedKind {
  kind: string;
  imported: number;
  known: number;
  leftOut: number;
  repaired: number;
}

export interface InspectCommunity {
  id: string;
}

export interface InstanceSettings {
  id: string;
  name: string;
  description: string | null;
  registrationMode: "OPEN" | "INVITE_ONLY" | "CLOSED";
  createdAt: string;
  updatedAt: string;
  defaultStorageQuotaBytes: number;
  maxFileSizeBytes: number;
  vapidPublicKey: string | null;
  vapidSubject: string | null;
  messageRetentionDays: number | null;
  fileRetentionDays: number | null;
  logRetentionDays: number | null;
}

export interface InstanceStats {
  totalUsers: number;
  totalCommunities: number;
  totalChannels: number;
  totalMessages: number;
  activeInvites: number;
  bannedUsers: number;
}

export interface InstanceStorage {
  totalStorageUsedBytes: number;
  totalFileCount: number;
  totalUserCount: number;
  averageStoragePerUserBytes: number;
  userStorageDistribution: StorageDistribution;
  storageByType: TypeStorage[];
  defaultQuotaBytes: number;
  maxFileSizeBytes: number;
  usersApproachingQuota: number;
  usersOverQuota: number;
  server: Machine;
}

export interface Invite {
  id: string;
  code: string;
  createdById: string | null;
  maxUses: number | null;
  uses: number;
  validUntil: string | null;
  createdAt: string;
  disabled: boolean;
  createdBy?: InviteCreator;
  defaultCommunities: InviteCommunity[];
  usages: InviteUsage[];
  allowsRegistration?: boolean;
}

export interface InviteCommunity {
  id: string;
  inviteId: string;
  communityId: string;
  community?: InvitedTo;
}

export interface InviteCreator {
  id: string;
  username: string;
  displayName: string | null;
}

export interface InviteUsage {
  id: string;
  inviteId: string;
  userId: string;
  usedAt: string;
}

export interface InvitedTo {
  name: string;
  description: string | null;
  memberCount: number;
  avatarLink: string | null;
}

export interface JoinVoice {
  channelId: string;
}

export interface KickMember {
  communityId: string;
  userId: string;
  reason?: string | null;
}

export interface LastDirectMessage {
  id: string;
  authorId: string | null;
  spans: Span[];
  sentAt: string;
  directMessageGroupId?: string;
}

export interface LastReadMessage {
  lastReadMessageId: string | null;
}

export interface LeaveChannel {
  channelId: string;
}

export interface LeaveCommunity {
  communityId: string;
}

export interface LeaveDirect {
  id: string;
}

export interface LeaveVoice {
  channelId: string;
}

export interface LinkEvent {
  id: string;
  type: "RESET_CREATED" | "RESET_USED" | "CLAIM_CREATED" | "CLAIM_USED";
  creatorId: string | null;
  creatorUsername: string | null;
  fromCommandLine: boolean;
  network: string | null;
  createdAt: string;
}

export interface LinkEventAdded {
  createdAt: string;
}

export interface ListAccounts {
  limit?: number | null;
  continuationToken?: string;
  banned?: "true" | "false";
  role?: "OWNER" | "USER";
  search?: string;
}

export interface ListAliases {
  communityId: string;
}

export interface ListBans {
  communityId: string;
  continuationToken?: string;
}

export interface ListChannelMembers {
  channelId: string;
  after?: string;
  limit?: number;
}

export interface ListChannelMemberships {
  userId: string;
}

export interface ListChannels {
  communityId: string;
}

export interface ListClips {
}

export interface ListCommunities {
  limit?: number;
  continuationToken?: string;
  search?: string;
}

export interface ListCommunityInvites {
  communityId: string;
}

export interface ListGroupMessages {
  groupId: string;
  limit?: number;
  continuationToken?: string;
  direction?: string;
}

export interface ListGroupVoice {
  dmGroupId: string;
}

export interface ListInstanceRoleUsers {
  roleId: string;
  continuationToken?: string;
}

export interface ListLinkEvents {
  id: string;
}

export interface ListMembers {
  communityId: string;
  after?: string;
  limit?: number;
}

export interface ListMemberships {
  userId: string;
}

export interface ListMentionable {
  communityId: string;
}

export interface ListMessages {
  channelId: string;
  limit?: number;
  continuationToken?: string;
  direction?: string;
}

export interface ListModerationLog {
  communityId: string;
  limit?: number;
  offset?: number;
  action?: "BAN_USER" | "UNBAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "REMOVE_TIMEOUT" | "DELETE_MESSAGE" | "PIN_MESSAGE" | "UNPIN_MESSAGE";
}

export interface ListMyVoice {
}

export interface ListNotifications {
  unreadOnly?: string;
  limit?: number | null;
  offset?: number | null;
}

export interface ListOnline {
}

export interface ListPeerReads {
  directMessageGroupId: string;
}

export interface ListPins {
  channelId: string;
  continuationToken?: string;
}

export interface ListReaders {
  messageId: string;
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

export interface ListReplies {
  parentMessageId: string;
  limit?: number;
  continuationToken?: string;
  direction?: string;
}

export interface ListRoleUsers {
  communityId: string;
  roleId: string;
  continuationToken?: string;
}

export interface ListRoles {
  communityId: string;
}

export interface ListStorage {
  skip?: number;
  take?: number;
  minPercentUsed?: number;
}

export interface ListTimeouts {
  communityId: string;
  continuationToken?: string;
}

export interface ListUnread {
}

export interface ListUserClips {
  userId: string;
}

export interface ListUserSessions {
  id: string;
}

export interface ListUsers {
  limit: number;
  continuationToken?: string;
}

export interface ListVoice {
  channelId: string;
}

export interface Login {
  username?: string;
  password?: string;
  refreshToken?: string;
}

export interface Machine {
  memoryTotalBytes: number;
  memoryUsedBytes: number;
  memoryFreeBytes: number;
  memoryUsedPercent: number;
  cpuCores: number;
  cpuModel: string;
  loadAverage: number[];
  diskTotalBytes: number;
  diskUsedBytes: number;
  diskFreeBytes: number;
  diskUsedPercent: number;
  platform: string;
  hostname: string;
  uptime: number;
}

export interface MakeClaimLink {
  id: string;
}

export interface MakeMemberClaimLink {
  communityId: string;
  userId: string;
}

export interface MakeResetLink {
  id: string;
}

export interface MarkRead {
  lastReadMessageId: string;
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

export interface MarkUnread {
  messageId: string;
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

export interface MemberAdded {
  communityId: string;
  userId: string;
}

export interface MemberCommunity {
  id: string;
  name: string;
  description: string | null;
  avatar: string | null;
}

export interface MemberWindow {
  communityId: string;
  count: number;
  rows: WindowRow[];
  groups?: unknown;
  moved?: MovedRows[];
}

export interface Membership {
  id: string;
  userId: string;
  communityId: string;
  joinedAt: string;
  user?: PublicUser;
  community?: MemberCommunity;
}

export interface Message {
  id: string;
  channelId: string | null;
  directMessageGroupId: string | null;
  authorId: string | null;
  sentAt: string;
  editedAt: string | null;
  deletedAt: string | null;
  pendingAttachments: number | null;
  searchText: string | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  parentMessageId: string | null;
  replyCount: number;
  lastReplyAt: string | null;
  spans: Span[];
  reactions: Reaction[];
  attachments: Attachment[];
  extra?: MessageExtra;
}

export interface MessageDeleted {
  messageId: string;
  channelId: string | null;
  directMessageGroupId: string | null;
}

export interface MessageExtra {
  name?: string;
  avatarId?: string;
  bot?: boolean;
  forwarded?: Forwarded;
  embeds?: Embed[];
  stickers?: Sticker[];
  fallbackSpans?: number;
}

export interface MessagePage {
  messages: Message[];
  continuationToken?: string;
}

export interface MessagePinned {
  messageId: string;
  channelId: string;
  pinnedBy: string;
  pinnedAt: string;
}

export interface MessageUnpinned {
  messageId: string;
  channelId: string;
  unpinnedBy: string;
}

export interface Moderated {
  success: boolean;
  message: string;
}

export interface ModerationEntry {
  id: string;
  communityId: string;
  moderatorId: string | null;
  targetUserId: string | null;
  targetMessageId: string | null;
  action: "BAN_USER" | "UNBAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "REMOVE_TIMEOUT" | "DELETE_MESSAGE" | "PIN_MESSAGE" | "UNPIN_MESSAGE";
  reason: string | null;
  metadata: unknown;
  createdAt: string;
  moderator: PublicUser | null;
  targetUser: PublicUser | null;
}

export interface ModerationLog {
  logs: ModerationEntry[];
  total: number;
}

export interface MoveChannelDown {
  id: string;
  communityId: string;
}

export interface MoveChannelUp {
  id: string;
  communityId: string;
}

export interface MovedRows {
  index: number;
  from: number;
  count: number;
}

export interface MuteVoice {
  channelId: string;
  participantIdentity: string;
  mute: boolean;
}

export interface MyChannelRoles {
  channelId: string;
}

export interface MyCommunityRoles {
  communityId: string;
}

export interface MyVoice {
  userId: string;
  voiceChannels: string[];
}

export interface NewMessage {
  message: Message;
}

export interface NewNotification {
  notificationId: string;
  type: string;
  messageId: string | null;
  channelId: string | null;
  communityId: string | null;
  channelName: string | null;
  directMessageGroupId: string | null;
  authorId: string;
  author: Author | null;
  message: NoticeMessage | null;
  createdAt: string;
  read: boolean;
}

export interface NoticeChannel {
  communityId: string;
}

export interface NoticeMessage {
  id: string;
  spans: Span[];
  channelId: string | null;
  directMessageGroupId: string | null;
}

export interface Notification {
  id: string;
  userId: string;
  type: "USER_MENTION" | "SPECIAL_MENTION" | "DIRECT_MESSAGE" | "CHANNEL_MESSAGE" | "THREAD_REPLY";
  messageId: string | null;
  channelId: string | null;
  directMessageGroupId: string | null;
  authorId: string;
  parentMessageId: string | null;
  read: boolean;
  dismissed: boolean;
  createdAt: string;
}

export interface NotificationPage {
  notifications: ShownNotification[];
  total: number;
  unreadCount: number;
}

export interface NotificationSettings {
  id: string;
  userId: string;
  desktopEnabled: boolean;
  playSound: boolean;
  soundType: string;
  doNotDisturb: boolean;
  dndStartTime: string | null;
  dndEndTime: string | null;
  defaultChannelLevel: string;
  dmNotifications: boolean;
  timeZone?: string;
  createdAt: string;
  updatedAt: string;
}

export interface NotificationWasRead {
  notificationId: string;
}

export interface OnboardingStatus {
  needsSetup: boolean;
  hasUsers: boolean;
  setupToken?: string;
  setupTokenRequired?: boolean;
}

export interface OnlineCount {
  communityId: string;
  online: number;
}

export interface PeerRead {
  userId: string;
  lastReadAt: string;
}

export interface PinMessage {
  messageId: string;
  reason?: string | null;
}

export interface PinnedMessage {
  id: string;
  channelId: string | null;
  directMessageGroupId: string | null;
  authorId: string | null;
  sentAt: string;
  editedAt: string | null;
  deletedAt: string | null;
  pendingAttachments: number | null;
  searchText: string | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  parentMessageId: string | null;
  replyCount: number;
  lastReplyAt: string | null;
  spans: Span[];
  reactions: Reaction[];
  attachments: Attachment[];
  extra?: MessageExtra;
  author: Author | null;
}

export interface PresenceOf {
  userId: string;
  isOnline: boolean;
}

export interface PresenceWindow {
  communityId: string;
  online: string[];
  offline: string[];
}

export interface Presences {
  presence: Record<string, boolean>;
}

export interface ProfileUpdated {
  userId: string;
  displayName: string | null;
  avatarUrl: string | null;
  bannerUrl: string | null;
  bio: string | null;
  status: string | null;
}

export interface PublicSettings {
  name: string;
  registrationMode: "OPEN" | "INVITE_ONLY" | "CLOSED";
  maxFileSizeBytes: number;
  messageRetentionDays?: number;
}

export interface PublicUser {
  id: string;
  username: string;
  role: "OWNER" | "USER";
  avatarUrl: string | null;
  bannerUrl: string | null;
  lastSeen: string | null;
  displayName: string | null;
  bio: string | null;
  status: string | null;
  placeholder?: boolean;
}

export interface PulseVoice {
  channelId: string;
}

export interface PushDone {
  success: boolean;
  message: string;
}

export interface PushKey {
  publicKey: string | null;
  enabled: boolean;
}

export interface PushStatus {
  enabled: boolean;
  subscriptionCount: number;
}

export interface PushSubscription {
  id: string;
  userId: string;
  endpoint: string;
  keys: SubscriptionKeys;
  userAgent: string | null;
  createdAt: string;
  updatedAt: string;
}

export interface PushTested {
  success: boolean;
  sent: number;
  failed: number;
  message: string;
}

export interface ReactedMessage {
  id: string;
  channelId: string | null;
  directMessageGroupId: string | null;
  authorId: string | null;
  sentAt: string;
  editedAt: string | null;
  deletedAt: string | null;
  pendingAttachments: number | null;
  searchText: string | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  parentMessageId: string | null;
  replyCount: number;
  lastReplyAt: string | null;
  reactions: Reaction[];
}

export interface Reaction {
  emoji: string;
  userIds: string[];
  count?: number;
  me?: boolean;
}

export interface ReactionAdded {
  messageId: string;
  reaction: Reaction;
  channelId: string | null;
  directMessageGroupId: string | null;
  parentMessageId: string | null;
  userId: string;
}

export interface ReactionRemoved {
  messageId: string;
  emoji: string;
  reactions: Reaction[];
  channelId: string | null;
  directMessageGroupId: string | null;
  parentMessageId: string | null;
  userId: string | null;
}

export interface ReadAllNotifications {
}

export interface ReadNotification {
  id: string;
}

export interface ReadReceiptUpdated {
  channelId: string | null;
  directMessageGroupId: string | null;
  lastReadMessageId: string;
  lastReadAt: string;
}

export interface Reader {
  userId: string;
  username: string;
  displayName: string | null;
  avatarUrl: string | null;
  readAt: string;
}

export type Reason = "ACCOUNT_BANNED" | "ACCOUNT_BEING_DELETED" | "ADMIN_PERMISSION_REQUIRED" | "ALIAS_GROUP_FULL" | "ALIAS_GROUP_NAME_TAKEN" | "ALIAS_GROUP_NOT_FOUND" | "ALREADY_FRIENDS" | "ALREADY_MEMBER" | "ALREADY_PINNED" | "ATTACHMENT_NOT_FOUND" | "BAD_REQUEST" | "BANNED_FROM_COMMUNITY" | "CALLS_NOT_CONFIGURED" | "CHANNEL_NAME_TAKEN" | "CHANNEL_NOT_FOUND" | "CHANNEL_NOT_PRIVATE" | "CLAIM_LINK_INVALID" | "CLIP_NOT_CONFIRMED" | "CLIP_NOT_FOUND" | "CODEC_UNSUPPORTED" | "COMMUNITY_NAME_TAKEN" | "COMMUNITY_NOT_FOUND" | "CONFLICT" | "CURRENT_SESSION_UNKNOWN" | "DEADLINE_EXCEEDED" | "DEFAULT_ROLE" | "DISK_FULL" | "DM_BLOCKED" | "DM_GROUP_FULL" | "DM_NOT_FOUND" | "DRAIN_INCOMPLETE" | "EMAIL_TAKEN" | "EXPORT_RUNNING" | "FILE_IN_USE" | "FILE_NOT_FOUND" | "FILE_NOT_OWNED" | "FILE_REQUIRED" | "FILE_TOO_LARGE" | "FILE_TYPE_NOT_ALLOWED" | "FORBIDDEN" | "FRIEND_REQUEST_NOT_ALLOWED" | "FRIEND_REQUEST_NOT_FOUND" | "FRIEND_REQUEST_SENT" | "GROUP_DM_REQUIRED" | "IMAGE_DAMAGED" | "IMAGE_TOO_LARGE" | "IMPORT_COMPLETE" | "IMPORT_NOT_FOUND" | "IMPORT_RUNNING" | "IMPORT_SOURCE_INVALID" | "IMPORT_SOURCE_UNREACHABLE" | "IMPORT_SOURCE_UNREADABLE" | "IMPORT_UPLOAD_INCOMPLETE" | "IMPORT_URL_INVALID" | "IMPORT_URL_REQUIRED" | "INTERNAL" | "INVITE_DISABLED" | "INVITE_EXHAUSTED" | "INVITE_EXPIRED" | "INVITE_NOT_FOUND" | "INVITE_NOT_OWNED" | "LAST_ADMIN" | "LAST_NODE" | "LAST_OWNER" | "LINK_NEEDS_OWNER" | "MALFORMED_BODY" | "MEMBERSHIP_REQUIRED" | "MEMBER_NOT_FOUND" | "MERGE_RUNNING" | "MESSAGE_DELETED" | "MESSAGE_NOT_FOUND" | "MESSAGE_TARGET_INVALID" | "NESTED_THREAD" | "NODE_NOT_FOUND" | "NOTIFICATION_NOT_FOUND" | "NOT_BANNED" | "NOT_CONFIRMED" | "NOT_FOUND" | "NOT_FRIENDS" | "NOT_IN_CALL" | "NOT_PINNED" | "NOT_PLACEHOLDER" | "NOT_POSSIBLE_IN_DM" | "NOT_TIMED_OUT" | "NOT_VOICE_CHANNEL" | "ORIGIN_NOT_ALLOWED" | "OUTRANKED" | "OWNER_REQUIRED" | "PARTICIPANT_NOT_FOUND" | "PASSWORD_INCORRECT" | "PASSWORD_TOO_LONG" | "PAYLOAD_TOO_LARGE" | "PERMISSION_NOT_FOR_SERVER" | "PERMISSION_NOT_HELD" | "PUSH_NOT_CONFIGURED" | "RATE_LIMITED" | "REFRESH_TOKEN_INVALID" | "REGISTRATION_CLOSED" | "REPLAY_BUSY" | "REPLAY_EMPTY" | "REPLAY_NOT_FOUND" | "REPLAY_RANGE_INVALID" | "REPLAY_SEGMENT_NOT_FOUND" | "REPLAY_START_FAILED" | "REPLAY_STOP_FAILED" | "REQUEST_ABORTED" | "RESET_LINK_INVALID" | "RETENTION_NOT_ALLOWED" | "ROLE_ALREADY_ASSIGNED" | "ROLE_IN_USE" | "ROLE_NAME_RESERVED" | "ROLE_NAME_TAKEN" | "ROLE_NOT_ASSIGNED" | "ROLE_NOT_FOUND" | "SEARCH_TOO_SLOW" | "SERVER_BUSY" | "SESSION_NOT_FOUND" | "SETUP_DONE" | "SETUP_TOKEN_INVALID" | "SHUTTING_DOWN" | "SIGNED_URL_INVALID" | "SLOWMODE" | "STORAGE_NOT_SHARED" | "STORAGE_QUOTA_EXCEEDED" | "STORAGE_UNSUPPORTED" | "TARGET_IS_OWNER" | "TARGET_IS_PLACEHOLDER" | "TARGET_IS_SELF" | "THUMBNAIL_NOT_FOUND" | "TIMED_OUT" | "TOKEN_REVOKED" | "TOO_MANY_ALIAS_GROUPS" | "TOO_MANY_ASSIGNED_ROLES" | "TOO_MANY_ATTACHMENTS" | "TOO_MANY_CHANNELS" | "TOO_MANY_CONNECTIONS" | "TOO_MANY_DMS" | "TOO_MANY_IMPORTS" | "TOO_MANY_REACTIONS" | "TOO_MANY_REPLAYS" | "TOO_MANY_ROLES" | "TOO_MANY_WINDOWS" | "UNAUTHENTICATED" | "UNAVAILABLE" | "UNKNOWN" | "UNKNOWN_OPERATION" | "UNPROCESSABLE" | "UPLOAD_TARGET_NOT_ALLOWED" | "USERNAME_TAKEN" | "USER_NOT_FOUND" | "VALIDATION_FAILED";

export interface Receipt {
  id: string;
  userId: string;
  channelId: string | null;
  directMessageGroupId: string | null;
  lastReadMessageId: string | null;
  lastReadAt: string;
}

export interface RecountUserStorage {
  userId: string;
}

export interface Refresh {
  refreshToken?: string;
}

export interface RefreshGroupVoice {
  dmGroupId: string;
}

export interface RefreshVoice {
  channelId: string;
}

export interface RegisterUser {
  code?: string;
  username: string;
  password: string;
  email?: string | null;
}

export interface RemoveAliasMember {
  groupId: string;
  userId: string;
}

export interface RemoveChannelMember {
  channelId: string;
  userId: string;
}

export interface RemoveCommunity {
  id: string;
}

export interface RemoveFriend {
  id: string;
}

export interface RemoveMember {
  communityId: string;
  userId: string;
}

export interface RemoveMessage {
  messageId: string;
  reason?: string | null;
}

export interface RemoveReaction {
  messageId: string;
  emoji: string;
}

export interface RemoveTimeout {
  communityId: string;
  userId: string;
  reason?: string | null;
}

export interface RenameAlias {
  groupId: string;
  name: string;
}

export interface ReplayEnded {
  sessionId: string;
  egressId: string;
  channelId: string;
  error?: string;
}

export interface ReplayInfo {
  hasActiveSession: boolean;
  sessionId?: string;
  totalSegments?: number;
  totalDurationSeconds?: number;
  bufferStartTime?: string;
  bufferEndTime?: string;
}

export interface ReplayReady {
  sessionId: string;
  channelId: string;
}

export interface ReplaySession {
  sessionId: string;
  egressId: string;
  status: string;
}

export interface RequestFriend {
  userId: string;
}

export interface ResetLink {
  token: string;
  url: string;
  expiresAt: string;
}

export interface ResetPassword {
  token: string;
  newPassword: string;
}

export interface ResetRoles {
  communityId: string;
}

export interface RevokeSession {
  sessionId: string;
}

export interface RevokeUserSessions {
  id: string;
}

export interface RevokedSessions {
  message: string;
  revokedCount: number;
}

export interface Role {
  id: string;
  name: string;
  actions: Action[];
  createdAt: string;
  isDefault: boolean;
  kind?: "COMMUNITY_ADMIN" | "MODERATOR" | "MEMBER" | "INSTANCE_ADMIN" | "COMMUNITY_CREATOR" | "USER_MANAGER" | "INVITE_MANAGER";
}

export interface RoleAssigned {
  communityId: string;
  userId: string;
  roleId: string;
  roleName: string;
}

export interface RoleChanged {
  communityId: string;
  roleId: string;
  roleName: string;
}

export interface RoleDeleted {
  communityId: string;
  roleId: string;
}

export interface RoleHolder {
  userId: string;
  username: string;
  displayName?: string;
}

export interface RoleUnassigned {
  communityId: string;
  userId: string;
  roleId: string;
}

export interface Roster {
  groups: RosterGroup[];
  offset: number;
  rows: RosterRow[];
}

export interface RosterGroup {
  roleId: string | null;
  name: string | null;
  online: boolean;
  count: number;
  roleKind?: "COMMUNITY_ADMIN" | "MODERATOR" | "MEMBER";
}

export interface RosterRow {
  userId: string;
  user: PublicUser;
  roleIds: string[];
  online: boolean;
}

export interface SearchChannel {
  channelId: string;
  q?: string;
  limit?: number;
  offset?: number;
  authorId?: string | null;
  hasAttachment?: "true" | "false";
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  after?: string;
  before?: string;
}

export interface SearchCommunity {
  communityId: string;
  q?: string;
  limit?: number;
  offset?: number;
  channelId?: string | null;
  authorId?: string | null;
  hasAttachment?: "true" | "false";
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  after?: string;
  before?: string;
}

export interface SearchGroup {
  groupId: string;
  q?: string;
  limit?: number;
  offset?: number;
  authorId?: string | null;
  hasAttachment?: "true" | "false";
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  after?: string;
  before?: string;
}

export interface SearchMembers {
  communityId: string;
  query?: string;
  limit?: number;
  continuationToken?: string;
}

export interface SearchMessages {
  communityId?: string | null;
  channelId?: string | null;
  groupId?: string | null;
  q?: string;
  limit?: number;
  offset?: number;
  authorId?: string | null;
  hasAttachment?: "true" | "false";
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  after?: string;
  before?: string;
  continuationToken?: string;
}

export interface SearchPage {
  messages: FoundMessage[];
  searchedBackTo?: string;
  continuationToken?: string;
}

export interface SearchUsers {
  q?: string;
  communityId?: string;
  limit: number;
  continuationToken?: string;
}

export interface SendMessage {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  spans: SpanInput[];
  attachments: string[];
  pendingAttachments?: number | null;
  nonce?: string;
}

export interface SendTestNotification {
  type: "USER_MENTION" | "SPECIAL_MENTION" | "DIRECT_MESSAGE" | "CHANNEL_MESSAGE" | "THREAD_REPLY";
  customMessage?: string;
}

export interface SendThreadReply {
  parentMessageId: string;
  spans: SpanInput[];
  attachments?: string[];
  pendingAttachments?: number | null;
  nonce?: string;
}

export interface Sent {
  id: string;
  seq: number;
  sentAt: string;
}

export interface Session {
  id: string;
  deviceName: string;
  ipAddress: string | null;
  createdAt: string;
  lastUsedAt: string;
  expiresAt: string;
  isCurrent: boolean;
}

export interface SetAliasMembers {
  groupId: string;
  memberIds: string[];
}

export interface SetChannelOverride {
  channelId: string;
  level: "all" | "mentions" | "none";
}

export interface SetUserBan {
  id: string;
  banned: boolean;
}

export interface SetUserQuota {
  userId: string;
  quotaBytes: number;
}

export interface SetUserRole {
  id: string;
  role: "OWNER" | "USER";
}

export interface SetupDone {
  success: boolean;
  message: string;
  adminUserId: string;
  defaultCommunityId?: string;
}

export interface SetupInstance {
  adminUsername: string;
  adminPassword: string;
  adminEmail?: string | null;
  instanceName: string;
  instanceDescription?: string | null;
  defaultCommunityName?: string | null;
  createDefaultCommunity?: boolean | null;
  createInvite?: boolean | null;
  setupToken: string;
}

export interface ShareClip {
  clipId: string;
  destination: "channel" | "dm";
  targetChannelId?: string | null;
  targetDirectMessageGroupId?: string | null;
}

export interface ShownNotification {
  id: string;
  userId: string;
  type: "USER_MENTION" | "SPECIAL_MENTION" | "DIRECT_MESSAGE" | "CHANNEL_MESSAGE" | "THREAD_REPLY";
  messageId: string | null;
  channelId: string | null;
  directMessageGroupId: string | null;
  authorId: string;
  parentMessageId: string | null;
  read: boolean;
  dismissed: boolean;
  createdAt: string;
  author: Author;
  message: NoticeMessage | null;
  channel: NoticeChannel | null;
  communityId: string | null;
}

export interface SignedURL {
  url: string;
  expiresAt: string;
}

export interface Span {
  id: string;
  messageId: string;
  position: number;
  type: "PLAINTEXT" | "USER_MENTION" | "SPECIAL_MENTION" | "COMMUNITY_MENTION" | "ALIAS_MENTION";
  text: string | null;
  userId: string | null;
  specialKind: string | null;
  communityId: string | null;
  aliasId: string | null;
}

export interface SpanInput {
  type?: "PLAINTEXT" | "USER_MENTION" | "SPECIAL_MENTION" | "COMMUNITY_MENTION" | "ALIAS_MENTION";
  text?: string | null;
  userId?: string | null;
  specialKind?: string | null;
  communityId?: string | null;
  aliasId?: string | null;
}

export interface Start {
  user: PublicUser;
  communities: StartCommunity[];
  directMessages: StartGroup[];
  notifications: StartNotifications;
  calls: StartCall[];
  serverTime: string;
  version: string;
  lastLinkEventAt: string | null;
}

export interface StartCall {
  channelId: string | null;
  directMessageGroupId: string | null;
  users: VoiceUser[];
}

export interface StartChannel {
  id: string;
  name: string;
  communityId: string;
  createdAt: string;
  type: "TEXT" | "VOICE";
  position: number;
  slowmodeSeconds: number;
  isPrivate: boolean;
  messageRetentionDays: number | null;
  fileRetentionDays: number | null;
  unread: number;
  mentions: number;
  lastReadMessageId: string | null;
  level: "all" | "mentions" | "none" | null;
}

export interface StartCommunity {
  id: string;
  name: string;
  createdAt: string;
  avatar: string | null;
  banner: string | null;
  description: string | null;
  messageRetentionDays: number | null;
  fileRetentionDays: number | null;
  logRetentionDays: number | null;
  unread: number;
  mentions: number;
  channels: StartChannel[];
}

export interface StartGroup {
  id: string;
  name: string | null;
  avatar: string | null;
  isGroup: boolean;
  createdAt: string;
  members: DirectMember[];
  lastMessage: LastDirectMessage | null;
  otherUserDeleted?: boolean;
  unread: number;
  mentions: number;
  lastReadMessageId: string | null;
}

export interface StartImport {
  id: string;
  databaseUrl?: string;
  refreshSecret?: string;
}

export interface StartNotifications {
  unread: number;
  settings: NotificationSettings;
}

export interface StartReplay {
  channelId: string;
  roomName: string;
  videoTrackId: string;
  audioTrackId?: string | null;
  participantIdentity?: string | null;
}

export interface Starter {
  id: string;
  username: string;
  displayName: string | null;
  avatarUrl: string | null;
}

export interface Sticker {
  name?: string;
  fileId?: string;
}

export interface StorageDistribution {
  under25Percent: number;
  under50Percent: number;
  under75Percent: number;
  under90Percent: number;
  over90Percent: number;
}

export interface Subscribe {
  endpoint: string;
  keys: SubscriptionKeys;
  userAgent?: string | null;
}

export interface SubscribeThread {
  parentMessageId: string;
}

export interface SubscriptionKeys {
  p256dh: string;
  auth: string;
}

export interface Success {
  success: boolean;
}

export interface TestNotification {
  success: boolean;
  notification: ShownNotification;
  message: string;
}

export interface Text {
  message: string;
}

export interface ThreadMetadata {
  parentMessageId: string;
  replyCount: number;
  lastReplyAt: string | null;
  isSubscribed: boolean;
}

export interface ThreadPage {
  replies: Message[];
  continuationToken?: string;
}

export interface ThreadReplied {
  reply: Message;
  parentMessageId: string;
}

export interface ThreadReplyCount {
  parentMessageId: string;
  replyCount: number;
  lastReplyAt: string | null;
  channelId: string | null;
  directMessageGroupId: string | null;
}

export interface ThreadReplyDeleted {
  replyId: string;
  parentMessageId: string;
}

export interface Timeout {
  id: string;
  communityId: string;
  userId: string;
  moderatorId: string | null;
  reason: string | null;
  createdAt: string;
  expiresAt: string;
  user: PublicUser | null;
  moderator: PublicUser | null;
}

export interface TimeoutMember {
  communityId: string;
  userId: string;
  durationSeconds: number;
  reason?: string | null;
}

export interface TimeoutRemoved {
  communityId: string;
  userId: string;
  moderatorId: string;
  reason?: string;
}

export interface TimeoutStatus {
  isTimedOut: boolean;
  expiresAt?: string;
  reason?: string;
}

export interface Tokens {
  accessToken: string;
  refreshToken?: string;
}

export interface TypeStorage {
  type: string;
  bytes: number;
  count: number;
}

export interface UnassignInstanceRole {
  roleId: string;
  userId: string;
}

export interface UnassignRole {
  communityId: string;
  userId: string;
  roleId: string;
}

export interface UnbanMember {
  communityId: string;
  userId: string;
  reason?: string | null;
}

export interface UnblockUser {
  userId: string;
}

export interface UnpinMessage {
  messageId: string;
  reason?: string | null;
}

export interface Unread {
  channelId?: string;
  directMessageGroupId?: string;
  unreadCount: number;
  mentionCount: number;
  lastReadMessageId?: string;
  lastReadAt?: string;
}

export interface UnreadOutOfFocus {
  lastSeq: number;
  unread: number;
  mentions: number;
}

export interface Unsubscribe {
  endpoint: string;
}

export interface UnsubscribeThread {
  parentMessageId: string;
}

export interface UpdateAppearance {
  themeMode?: "dark" | "light" | null;
  accentColor?: "teal" | "blue" | "indigo" | "purple" | "rose" | "red" | "orange" | "amber" | "lime" | "emerald" | "cyan" | "slate" | null;
  intensity?: "minimal" | "balanced" | "vibrant" | null;
}

export interface UpdateChannel {
  id: string;
  name?: string | null;
  slowmodeSeconds?: number | null;
  position?: number | null;
  isPrivate?: boolean | null;
  messageRetentionDays?: number | null;
  fileRetentionDays?: number | null;
}

export interface UpdateClip {
  clipId: string;
  isPublic?: boolean | null;
}

export interface UpdateCommunity {
  id: string;
  name?: string | null;
  description?: string | null;
  avatar?: string | null;
  banner?: string | null;
  messageRetentionDays?: number | null;
  fileRetentionDays?: number | null;
  logRetentionDays?: number | null;
}

export interface UpdateDirect {
  id: string;
  name?: string | null;
  avatar?: string | null;
}

export interface UpdateInstanceRole {
  roleId: string;
  name?: string | null;
  actions?: Action[] | null;
}

export interface UpdateInstanceSettings {
  name?: string | null;
  description?: string | null;
  registrationMode?: "OPEN" | "INVITE_ONLY" | "CLOSED" | null;
  defaultStorageQuotaBytes?: number | null;
  maxFileSizeBytes?: number | null;
  messageRetentionDays?: number | null;
  fileRetentionDays?: number | null;
  logRetentionDays?: number | null;
}

export interface UpdateNotificationSettings {
  desktopEnabled?: boolean | null;
  playSound?: boolean | null;
  soundType?: "default" | "mention" | "dm" | null;
  doNotDisturb?: boolean | null;
  dndStartTime?: string | null;
  dndEndTime?: string | null;
  defaultChannelLevel?: "all" | "mentions" | "none" | null;
  dmNotifications?: boolean | null;
  timeZone?: string | null;
}

export interface UpdateProfile {
  displayName?: string | null;
  avatar?: string | null;
  banner?: string | null;
  bio?: string | null;
  status?: string | null;
}

export interface UpdateRole {
  communityId: string;
  roleId: string;
  name?: string | null;
  actions?: Action[] | null;
}

export interface UpdateStorageSettings {
  defaultStorageQuotaBytes?: number | null;
  maxFileSizeBytes?: number | null;
}

export interface UploadForCommunity {
  communityId: string;
}

export interface UploadForMessage {
  messageId: string;
}

export interface UserBanned {
  communityId: string;
  userId: string;
  moderatorId: string;
  reason?: string;
  expiresAt?: string;
}

export interface UserDeleted {
  userId: string;
}

export interface UserKicked {
  communityId: string;
  userId: string;
  moderatorId: string;
  reason?: string;
}

export interface UserPage {
  users: PublicUser[];
  continuationToken?: string;
}

export interface UserPresence {
  userId: string;
  username: string;
  displayName: string | null;
  avatarUrl: string | null;
}

export interface UserRoles {
  userId: string;
  resourceId: string | null;
  resourceType: "COMMUNITY" | "CHANNEL" | "INSTANCE";
  roles: Role[];
}

export interface UserStorage {
  userId: string;
  username: string;
  usedBytes: number;
  quotaBytes: number;
  percentUsed: number;
  fileCount: number;
}

export interface UserStorageList {
  users: UserStorage[];
  total: number;
}

export interface UserTimedOut {
  communityId: string;
  userId: string;
  moderatorId: string;
  reason?: string;
  durationSeconds: number;
  expiresAt: string;
}

export interface UserTyping {
  userId: string;
  channelId?: string;
  directMessageGroupId?: string;
  isTyping: boolean;
}

export interface VoiceChanged {
  channelId: string;
  userId: string;
  user: VoiceUser;
}

export interface VoiceHealth {
  status: string;
  configured: boolean;
}

export interface VoiceInfo {
  url?: string;
}

export interface VoiceJoined {
  channelId: string;
  user: VoiceUser;
}

export interface VoiceMuted {
  success: boolean;
}

export interface VoiceNoted {
  success: boolean;
  message: string;
  channelId: string;
}

export interface VoicePulsed {
  success: boolean;
  channelId: string;
}

export interface VoiceToken {
  token: string;
  identity: string;
  roomId: string;
  url?: string;
  expiresAt: string;
}

export interface VoiceUser {
  id: string;
  username: string;
  displayName?: string;
  avatarUrl?: string;
  joinedAt: string;
  isDeafened: boolean;
  isServerMuted: boolean;
}

export interface WindowRow {
  index: number;
  row: unknown;
}
