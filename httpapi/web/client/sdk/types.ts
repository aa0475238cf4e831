// Written by `make web` from the operations table. Do not edit.

/** What each operation is given, and what it answers. */
export interface Operations {
  /** Adds an authenticator app to the caller's account, replacing the previous one. The code must fit the session's latest secret from `account.beginAuthenticator`. Needs a recent `session.reauthenticate`. Not for bots. */
  "account.addAuthenticator": { in: AddAuthenticator; out: BackupCodes };
  /** Adds a passkey to the caller's account, by answering the challenge of `account.beginPasskey`. Needs a recent `session.reauthenticate`. Not for bots. */
  "account.addPasskey": { in: AddPasskey; out: BackupCodes };
  /** Returns a new secret for an authenticator app. It takes effect with `account.addAuthenticator`. Needs a recent `session.reauthenticate`. Not for bots. */
  "account.beginAuthenticator": { in: Record<string, never>; out: AuthenticatorSetup };
  /** Returns the challenge with which a device creates a passkey. Needs a recent `session.reauthenticate`. Not for bots. */
  "account.beginPasskey": { in: Record<string, never>; out: PasskeyChallenge };
  /** Deletes the caller's account. Its messages stay; `account.erase` deletes them too. Not for bots. The socket may close with 4004 before the reply. */
  "account.delete": { in: DeleteOwnAccount; out: Success };
  /** Deletes the caller's account with all its messages and their files. Others' replies stay. Its sessions end immediately. A job then deletes at least about 100,000 messages an hour, and the account at the end. Until then, administrators see deletingSince. Not for bots. The socket may close with 4004 before the reply. */
  "account.erase": { in: EraseOwnAccount; out: Success };
  /** Returns how the caller can log in: password, authenticator app, passkeys and backup codes. Not for bots. */
  "account.factors": { in: Record<string, never>; out: Factors };
  /** Returns whether a given user has a second factor. Needs the permission READ_USER. Not for bots. */
  "account.factorsOf": { in: GetUserFactors; out: UserFactors };
  /** Lists when reset and claim links for the caller's account were created or used. It returns at most 100 entries, newest first. Not for bots. */
  "account.linkEvents": { in: Record<string, never>; out: LinkEvent[] };
  /** Lists when reset and claim links for any user's account were created or used. It returns at most 100 entries, newest first. Only for owners of the instance. Not for bots. */
  "account.linkEventsOf": { in: ListLinkEvents; out: LinkEvent[] };
  /** Replaces the caller's password and ends all logins of the caller. The reply has the tokens of a new login. Not for bots. The reply has the tokens of a new login. After it, the socket closes with 4003. */
  "account.password": { in: ChangePassword; out: Tokens };
  /** Removes the authenticator app from the caller's account. Needs a recent `session.reauthenticate`. Not for bots. */
  "account.removeAuthenticator": { in: Record<string, never>; out: Success };
  /** Removes another user's second factors and backup codes, and ends their sessions. Needs the permission UPDATE_USER. Needs a recent `session.reauthenticate`. Not for bots. */
  "account.removeFactors": { in: RemoveUserFactors; out: Success };
  /** Removes one of the caller's passkeys, unless it is the only way to log in. Needs a recent `session.reauthenticate`. Not for bots. */
  "account.removePasskey": { in: RemovePasskey; out: Success };
  /** Renames one of the caller's passkeys. Needs a recent `session.reauthenticate`. Not for bots. */
  "account.renamePasskey": { in: RenamePasskey; out: Success };
  /** Replaces the caller's backup codes, and returns the new ones. Needs a recent `session.reauthenticate`. Not for bots. */
  "account.replaceBackupCodes": { in: Record<string, never>; out: BackupCodes };
  /** Sets a new password with the token of a reset link. It ends all sessions of the account. */
  "account.reset": { in: ResetPassword; out: Success };
  /** Creates a single-use link that sets the password of an account. Unless the caller is an instance owner, the account must have no channel, direct message or permission that the caller lacks. Needs the permission UPDATE_USER. Not for bots. `url` is a path: add the address of the server. */
  "account.resetLink": { in: MakeResetLink; out: ResetLink };
  /** Sets the password of another account and ends its logins. It creates and uses a reset link, so the rules of `account.resetLink` apply, and the user learns of it in the same way. Needs the permission UPDATE_USER. Not for bots. */
  "account.setPassword": { in: SetPassword; out: AdminUser };
  /** Changes the caller's username, and also their display name if it's the same. Their sessions continue. The old username no longer logs in, and is reserved for the caller for 30. Needs a recent `session.reauthenticate`. Not for bots. */
  "account.setUsername": { in: SetUsername; out: PublicUser };
  /** Adds a community member to an alias group. Needs the permission CREATE_ALIAS_GROUP_MEMBER. */
  "alias.addMember": { in: AddAliasMember; out: null };
  /** Creates an alias group, which lets a message mention several members at once. Needs the permission CREATE_ALIAS_GROUP. */
  "alias.create": { in: CreateAlias; out: AliasGroup };
  /** Deletes an alias group. Needs the permission DELETE_ALIAS_GROUP. */
  "alias.delete": { in: DeleteAlias; out: null };
  /** Returns an alias group with its members. Needs the permission READ_ALIAS_GROUP. */
  "alias.get": { in: GetAlias; out: AliasGroup };
  /** Returns the alias groups of a community. Needs the permission READ_ALIAS_GROUP. */
  "alias.list": { in: ListAliases; out: AliasSummary[] };
  /** Removes a member from an alias group. Needs the permission DELETE_ALIAS_GROUP_MEMBER. */
  "alias.removeMember": { in: RemoveAliasMember; out: null };
  /** Changes the name of an alias group. Needs the permission UPDATE_ALIAS_GROUP. Accepts `base`, which keeps the changes of others. */
  "alias.rename": { in: RenameAlias; out: AliasGroup };
  /** Replaces all members of an alias group. Needs the permission UPDATE_ALIAS_GROUP_MEMBER. */
  "alias.setMembers": { in: SetAliasMembers; out: null };
  /** Returns the caller's theme and colors. Not for bots. */
  "appearance.get": { in: Record<string, never>; out: Appearance };
  /** Changes the caller's theme and colors. Absent fields keep their value. Not for bots. */
  "appearance.update": { in: UpdateAppearance; out: Appearance };
  /** Approves applications, which adds the applicants to the community. It fails if none of them is open. Needs the permission CREATE_MEMBER. Not for bots. */
  "application.approve": { in: ApproveApplications; out: ApplicationDecisions };
  /** Sets whether users must apply to join a community, and its questions. Open applications stay open, and keep their questions. Needs the permission UPDATE_COMMUNITY. Accepts `base`, which keeps the changes of others. */
  "application.configure": { in: SetApprovalSettings; out: ApprovalSettings };
  /** Declines applications to join a community. It fails if none of them is open. Needs the permission CREATE_MEMBER. Not for bots. */
  "application.decline": { in: DeclineApplications; out: ApplicationDecisions };
  /** Returns the caller's applications, and the forms of an invite. Not for bots. */
  "application.mine": { in: ListOwnApplications; out: OwnApplications };
  /** Returns whether users must apply to join a community, and its questions. Needs the permission UPDATE_COMMUNITY. */
  "application.settings": { in: GetApprovalSettings; out: ApprovalSettings };
  /** Applies to join a community that an invite leads to. It must answer each current question, in their order. Not for bots. */
  "application.submit": { in: SubmitApplication; out: null };
  /** Closes the caller's open application, and deletes its answers. Not for bots. */
  "application.withdraw": { in: WithdrawApplication; out: null };
  /** Finishes an attempt from `arrival.startErasure`, and begins the erasure. */
  "arrival.erase": { in: FinishSSO; out: Success };
  /** Describes a community that was imported from Discord. Anyone can call it while Discord is an enabled provider. */
  "arrival.invite": { in: GetArrivalInvite; out: ArrivalInvite };
  /** Returns the communities imported from Discord, and how many members have arrived. Only for owners of the instance. Not for bots. */
  "arrival.list": { in: Record<string, never>; out: MovedCommunity[] };
  /** Starts a login with Discord that erases what was imported about the person. After `arrival.erase`, the server erases the placeholder of the Discord account, with its messages. Later imports leave the person out. */
  "arrival.startErasure": { in: StartImportErasure; out: SSOAttempt };
  /** Adds an uploaded file to a message of the caller. A client can send a message first and upload its files afterward; `pendingAttachments` of Message counts the outstanding uploads. Needs the permission READ_MESSAGE. */
  "attachment.add": { in: AddAttachment; out: Message };
  /** Returns a page of a community's audit log, newest first. Needs the permission VIEW_MODERATION_LOGS. */
  "audit.list": { in: ListAudit; out: AuditLog };
  /** Returns a page of the server's audit log, newest first. Only for owners of the instance. Not for bots. */
  "audit.listOfServer": { in: ListServerAudit; out: AuditLog };
  /** Returns what `audit.undo` would undo, without changing anything. Needs the permission VIEW_MODERATION_LOGS. Not for bots. */
  "audit.previewUndo": { in: PreviewUndo; out: UndoPreview };
  /** Undoes what a person or bot has done in a community since a time. It begins with the newest action, and uses the caller's permissions. Each request does a part: repeat it while the reply has a token. For a deleted account, `actorId` is the ID of one of its entries in the audit log. A UUID of all zeros stands for all deleted accounts. Needs the permission VIEW_MODERATION_LOGS. Not for bots. */
  "audit.undo": { in: UndoActions; out: UndoProgress };
  /** Adds an AutoMod rule to a community. All channels apply it by the time of the reply. Needs the permission UPDATE_COMMUNITY. */
  "automod.create": { in: CreateAutoModRule; out: AutoModRule };
  /** Deletes an AutoMod rule. Needs the permission UPDATE_COMMUNITY. */
  "automod.delete": { in: DeleteAutoModRule; out: null };
  /** Returns what an AutoMod rule would have caught, without changing anything. It checks the newest messages of the channels that the caller can read. A rule of the kind ALLOWANCE can't be tried. Needs the permission UPDATE_COMMUNITY. */
  "automod.dryRun": { in: TryAutoModRule; out: DryRun };
  /** Returns the AutoMod rules of a community, oldest first. Needs the permission UPDATE_COMMUNITY. */
  "automod.list": { in: ListAutoModRules; out: AutoModRule[] };
  /** Replaces all settings of an AutoMod rule. With base, it changes only the settings that it sends. Needs the permission UPDATE_COMMUNITY. Accepts `base`, which keeps the changes of others. */
  "automod.update": { in: UpdateAutoModRule; out: AutoModRule };
  /** Checks whether `backup.download` would be refused, and fails if so. Call it first, because a page can't see the errors of a download. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "backup.checkDownload": { in: Record<string, never>; out: Success };
  /** Deletes the backups in the default destination, or those in the data folder if the operator has chosen another. These backups keep deleted uploads on the disk. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "backup.deleteAll": { in: Record<string, never>; out: BackupStatus };
  /** Replaces the server's keys, so that those in existing backups are useless. It ends all access tokens and closes all sockets, including the caller's. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "backup.replaceKeys": { in: ReplaceKeys; out: BackupStatus };
  /** Turns the scheduled backups into the default destination on or off. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "backup.schedule": { in: ScheduleBackups; out: BackupStatus };
  /** Starts a backup. It replies once the backup is running; `backup.status` shows how it ends. Only for owners of the instance. Not for bots. */
  "backup.start": { in: Record<string, never>; out: BackupStatus };
  /** Returns the state of the server's backups. Only for owners of the instance. Not for bots. */
  "backup.status": { in: Record<string, never>; out: BackupStatus };
  /** Blocks another user. The two users can then no longer send each other friend requests or direct messages. In a group of three or more members the block has no effect. */
  "block.add": { in: BlockUser; out: Success };
  /** Returns whether the caller blocks a user. */
  "block.get": { in: GetBlocked; out: Blocked };
  /** Returns the users whom the caller blocks, ordered by username. */
  "block.list": { in: Record<string, never>; out: PublicUser[] };
  /** Unblocks a user. */
  "block.remove": { in: UnblockUser; out: Success };
  /** Adds a bot to a community, with a role of its own that has `actions`. The caller must have all of them. Like every member, the bot also gets the role Member. Needs the permission UPDATE_COMMUNITY. Not for bots. */
  "bot.add": { in: AddBot; out: CommunityBot };
  /** Creates a bot that belongs to the caller. The server derives a username from the name. Not for bots. */
  "bot.create": { in: CreateBot; out: BotWithToken };
  /** Returns the calling bot. Only for bots. */
  "bot.current": { in: Record<string, never>; out: Bot };
  /** Deletes a bot of the caller. Its messages stay. Not for bots. */
  "bot.delete": { in: DeleteBot; out: Success };
  /** Returns the caller's bots, oldest first. Not for bots. */
  "bot.list": { in: Record<string, never>; out: Bot[] };
  /** Returns the bots of a community, in the order in which they were added. Needs the permission UPDATE_COMMUNITY. */
  "bot.listInCommunity": { in: ListCommunityBots; out: CommunityBot[] };
  /** Returns the bot and the permissions behind a link that adds a bot to a community. Not for bots. */
  "bot.offer": { in: GetBotOffer; out: BotOffer };
  /** Returns the refused Discord API requests of a bot of the caller, newest first. The server keeps up to 50 for 7 days. Not for bots. */
  "bot.refusals": { in: ListBotRefusals; out: BotRefusal[] };
  /** Removes a bot and its role from a community. Needs the permission UPDATE_COMMUNITY. Not for bots. */
  "bot.remove": { in: RemoveBot; out: null };
  /** Replaces the token of a bot of the caller, and closes the sockets that used the old one. Not for bots. */
  "bot.resetToken": { in: ResetBotToken; out: BotWithToken };
  /** Changes a bot of the caller. Accepts `base`, which keeps the changes of others. Not for bots. */
  "bot.update": { in: UpdateBot; out: Bot };
  /** Creates a secret URL at which calendar apps read the caller's scheduled events. The feed has those that the caller is interested in. The previous URL stops working. Not for bots. */
  "calendarFeed.create": { in: Record<string, never>; out: CalendarFeed };
  /** Returns whether the caller has a calendar feed, but not its URL. Not for bots. */
  "calendarFeed.get": { in: Record<string, never>; out: CalendarFeed };
  /** Revokes the URL of the caller's calendar feed. Not for bots. */
  "calendarFeed.revoke": { in: Record<string, never>; out: null };
  /** Adds an empty category after all others. Needs the permission UPDATE_CHANNEL. */
  "category.create": { in: CreateCategory; out: Category };
  /** Deletes a category. Its channels keep their permissions, and follow those without a category. Needs the permission UPDATE_CHANNEL. */
  "category.delete": { in: DeleteCategory; out: null };
  /** Returns the categories of a community, in order. Callers who may manage channels get all, and others those that have a channel in their list. Needs the permission READ_CHANNEL. */
  "category.list": { in: ListCategories; out: Category[] };
  /** Moves a category with its channels. Needs the permission UPDATE_CHANNEL. */
  "category.move": { in: MoveCategory; out: Category[] };
  /** Changes the name of a category. Needs the permission UPDATE_CHANNEL. Accepts `base`, which keeps the changes of others. */
  "category.rename": { in: RenameCategory; out: Category };
  /** Adds a channel to a community. Needs the permission CREATE_CHANNEL. */
  "channel.create": { in: CreateChannel; out: Channel };
  /** Deletes a channel with its messages. Needs the permission DELETE_CHANNEL. */
  "channel.delete": { in: DeleteChannel; out: null };
  /** Returns one channel. Needs the permission READ_CHANNEL. */
  "channel.get": { in: GetChannel; out: Channel };
  /** Returns the channels of a community that the caller can read. Callers who may manage channels get all. Needs the permission READ_CHANNEL. */
  "channel.list": { in: ListChannels; out: Channel[] };
  /** Returns the channels that the caller can read, and so mention in a message. Needs the permission READ_CHANNEL. */
  "channel.mentionable": { in: ListMentionable; out: Channel[] };
  /** Moves a channel to a place among the channels of its type in a category. The place is named by a neighbor, so it stays right if the caller's list lacks channels or is out of date. Needs the permission UPDATE_CHANNEL. */
  "channel.move": { in: MoveChannel; out: Channel[] };
  /** Swaps a channel with the next one of the same type, whose category it enters. Needs the permission UPDATE_CHANNEL. */
  "channel.moveDown": { in: MoveChannelDown; out: Channel[] };
  /** Swaps a channel with the previous one of the same type, whose category it enters. Needs the permission UPDATE_CHANNEL. */
  "channel.moveUp": { in: MoveChannelUp; out: Channel[] };
  /** Deletes a channel in the trash permanently. Only the community's owner and instance owners may do that. Needs the permission DELETE_CHANNEL. Needs a recent `session.reauthenticate`. Not for bots. */
  "channel.purge": { in: PurgeChannel; out: null };
  /** Restores a deleted channel, unpublished. If its name is taken, it gets a number. Needs the permission DELETE_CHANNEL. Not for bots. */
  "channel.restore": { in: RestoreChannel; out: RestoredChannel };
  /** Changes a channel. Absent fields keep their value. Messages and their files are deleted after `messageRetentionDays`; null means never. With `fileRetentionDays`, the files are deleted earlier than their messages. Of the periods of the server, the community and the channel, the shortest applies. A shorter period takes effect after 48 hours; until then, setting the previous one cancels it. Pinned messages stay, and a message with replies stays as long as one of them does. To change a period, the caller also needs DELETE_CHANNEL. Needs the permission UPDATE_CHANNEL. Accepts `base`, which keeps the changes of others. */
  "channel.update": { in: UpdateChannel; out: Channel };
  /** Puts a member of the community on the list of a private channel. They then see it, whatever their roles say. Needs the permission CREATE_MEMBER. */
  "channelmember.add": { in: AddChannelMember; out: ChannelMembership };
  /** Returns one membership of a private channel. Needs the permission READ_MEMBER. */
  "channelmember.get": { in: GetChannelMember; out: ChannelMembership };
  /** Removes the caller from a private channel. */
  "channelmember.leave": { in: LeaveChannel; out: null };
  /** Returns the members of a private channel, page by page as `member.list` does. Needs the permission READ_MEMBER. */
  "channelmember.list": { in: ListChannelMembers; out: ChannelMembership[] };
  /** Returns the caller's memberships of private channels. */
  "channelmember.mine": { in: Record<string, never>; out: ChannelMembership[] };
  /** Returns a user's memberships of private channels. `userId` must be the caller's own ID. */
  "channelmember.of": { in: ListChannelMemberships; out: ChannelMembership[] };
  /** Takes a user off the list of a private channel. One of their roles may still open it. Needs the permission DELETE_MEMBER. */
  "channelmember.remove": { in: RemoveChannelMember; out: null };
  /** Deletes a clip of the caller, and removes it from the messages that show it. Not for bots. */
  "clip.delete": { in: DeleteClip; out: Success };
  /** Returns the caller's clips, the newest first, in pages of 500. Not for bots. */
  "clip.list": { in: ListClips; out: Clip[] };
  /** Returns the public clips of a user. Not for bots. */
  "clip.ofUser": { in: ListUserClips; out: Clip[] };
  /** Sends a message that shows a clip of the caller. Not for bots. */
  "clip.share": { in: ShareClip; out: ClipShared };
  /** Renames a clip of the caller, or makes it public or private. Not for bots. */
  "clip.update": { in: UpdateClip; out: Clip };
  /** Asks a bot for autocomplete choices for the option `focused` of a command. They arrive in interactionAnswered. The value of that option may be any text. Required options may be missing, and invalid values are left out. Needs the permission CREATE_MESSAGE. Not for bots. */
  "command.complete": { in: CompleteCommand; out: InteractionStarted };
  /** Deletes a command of the calling bot. Only for bots. */
  "command.delete": { in: DeleteCommand; out: null };
  /** Returns the bot commands that the caller may use in a channel or DM. Only bots that can read the conversation offer commands there. Needs the permission READ_MESSAGE. */
  "command.list": { in: ListCommands; out: UsableCommands };
  /** Returns the commands of the calling bot. Only for bots. */
  "command.mine": { in: ListOwnCommands; out: BotCommand[] };
  /** Adds or replaces one command of the calling bot. Without an ID, it replaces the command with the same type and name, if there is one. Only for bots. */
  "command.save": { in: SaveCommand; out: BotCommand };
  /** Replaces the commands of the calling bot. A command whose type and name are known keeps its ID. Only for bots. */
  "command.set": { in: SetCommands; out: BotCommand[] };
  /** Runs a bot's command in a channel or DM. When the bot answers, the caller gets interactionAnswered, which can arrive before the reply. An error about a value names its option as the field. Needs the permission CREATE_MESSAGE. Not for bots. */
  "command.use": { in: UseCommand; out: InteractionStarted };
  /** Creates a community. The caller becomes its admin. Needs the permission CREATE_COMMUNITY. Not for bots. */
  "community.create": { in: CreateCommunity; out: Community };
  /** Deletes a community with its channels and messages. Needs the permission DELETE_COMMUNITY. Not for bots. */
  "community.delete": { in: DeleteCommunity; out: null };
  /** Returns one community. Needs the permission READ_COMMUNITY. */
  "community.get": { in: GetCommunity; out: Community };
  /** Returns any community with its counts, for server administrators. They need not be members. Needs the permission READ_ALL_COMMUNITIES. Not for bots. */
  "community.inspect": { in: InspectCommunity; out: CommunityDetail };
  /** Returns the server's oldest communities, at most 100. Use `community.pages` to get all. Needs the permission READ_ALL_COMMUNITIES. Not for bots. */
  "community.list": { in: Record<string, never>; out: Community[] };
  /** Returns the caller's communities, in the order in which the caller joined them. */
  "community.mine": { in: Record<string, never>; out: Community[] };
  /** Mutes the notifications of a community for the caller. It replaces an earlier mute, and ends when the caller leaves. */
  "community.mute": { in: MuteCommunity; out: MuteUpdated };
  /** Returns a community with its roles, categories, channels, overrides, emoji and stickers. Only bots that are members may ask. Only for bots. */
  "community.outline": { in: GetOutline; out: Outline };
  /** Returns a page of all communities on the server, newest first and with counts. Needs the permission READ_ALL_COMMUNITIES. Not for bots. */
  "community.pages": { in: ListCommunities; out: CommunityPage };
  /** Deletes a community in the trash permanently. Needs a recent `session.reauthenticate`. Not for bots. */
  "community.purge": { in: PurgeCommunity; out: null };
  /** Deletes any community with its channels and messages, for server administrators. Needs the permission DELETE_COMMUNITY. Not for bots. */
  "community.remove": { in: RemoveCommunity; out: null };
  /** Restores a deleted community, with its channels unpublished. If its name is taken, it gets a number. Not for bots. */
  "community.restore": { in: RestoreCommunity; out: Community };
  /** Makes a member the community's owner, and a Community Admin. Only the present owner and instance owners may do that. Needs a recent `session.reauthenticate`. Not for bots. */
  "community.setOwner": { in: SetCommunityOwner; out: null };
  /** Ends the caller's mute of a community. */
  "community.unmute": { in: UnmuteCommunity; out: MuteUpdated };
  /** Changes a community. Absent fields keep their value. Messages and their files are deleted after `messageRetentionDays`, and logs after `logRetentionDays`; null means never. With `fileRetentionDays`, the files are deleted earlier than their messages. Of the periods of the server, the community and the channel, the shortest applies. A shorter period takes effect after 48 hours; until then, setting the previous one cancels it. Pinned messages stay, and a message with replies stays as long as one of them does. To change a period, the caller also needs DELETE_COMMUNITY. Needs the permission UPDATE_COMMUNITY. Accepts `base`, which keeps the changes of others. */
  "community.update": { in: UpdateCommunity; out: Community };
  /** Creates an invite to one community. New users can register with it only if registration is open, if `memberInvites` of InstanceSettings is on, or if the creator may also create invites to the instance. Needs the permission CREATE_INVITE. */
  "communityInvite.create": { in: CreateCommunityInvite; out: Invite };
  /** Deletes one of the caller's own invites to a community. For managers, it is like `communityInvite.revoke`. Needs the permission CREATE_INVITE. */
  "communityInvite.delete": { in: DeleteCommunityInvite; out: null };
  /** Returns the caller's own invites to a community. Needs the permission CREATE_INVITE. */
  "communityInvite.list": { in: ListCommunityInvites; out: Invite[] };
  /** Returns a page of everyone's invites to a community, newest first. It leaves out their usages and other communities. If someone else's invite also leads to another community, or has the privilege to invite to the server, only instance owners get its whole code. Others get its first 3 characters and "…". Needs the permission UPDATE_COMMUNITY. */
  "communityInvite.listAll": { in: ListAllInvites; out: InvitePage };
  /** Deletes anyone's invite to a community. If it is someone else's and has other communities, it still leads to those. Needs the permission UPDATE_COMMUNITY. */
  "communityInvite.revoke": { in: RevokeInvite; out: null };
  /** Presses a bot's button or selects values, in a message or a private answer. Needs the permission READ_MESSAGE. Not for bots. */
  "component.use": { in: UseComponent; out: InteractionStarted };
  /** Returns live statistics of the server and its nodes, for the admin dashboard. Needs the permission READ_INSTANCE_SETTINGS. Not for bots. */
  "console.get": { in: Record<string, never>; out: Console };
  /** Adds a word of up to 64 characters, without spaces, to the caller's dictionary. It succeeds if the word is there already. Not for bots. */
  "dictionary.add": { in: AddWord; out: Dictionary };
  /** Returns the words that the caller has added to the spelling checker. Not for bots. */
  "dictionary.get": { in: Record<string, never>; out: Dictionary };
  /** Removes a word from the caller's dictionary. It succeeds if the word is not there. Not for bots. */
  "dictionary.remove": { in: RemoveWord; out: Dictionary };
  /** Returns the ID that a user, channel, message or the like has in the Discord API. The caller needs the permission to read the thing itself. A bot's application has the ID of its user. */
  "discordId.get": { in: GetDiscordID; out: DiscordID };
  /** Adds users to a group DM of the caller, and posts a message that says so. A group has at most 50 members. Needs the permission CREATE_MESSAGE. Not for bots. */
  "dm.addMembers": { in: AddDirectMembers; out: DirectGroup };
  /** Hides a DM from the caller's list until someone writes there. The caller stays a member, and `dm.list` still returns the DM: clients hide those in `closedDirectMessages` of Start. */
  "dm.close": { in: CloseDirect; out: null };
  /** Creates a DM or group DM with other users. If `userIds` names one other user and `isGroup` is not true, it returns the existing DM of the two users, if they have one. With several other users, it always creates a group DM. */
  "dm.create": { in: CreateDirect; out: DirectGroup };
  /** Returns one DM or group DM. Needs the permission READ_MESSAGE. */
  "dm.get": { in: GetDirect; out: DirectGroup };
  /** Removes the caller from a DM or group DM. In a group DM, it posts a message that says so. Needs the permission DELETE_MESSAGE. */
  "dm.leave": { in: LeaveDirect; out: null };
  /** Returns the caller's DMs and group DMs, the most recently active first. It includes closed ones. */
  "dm.list": { in: Record<string, never>; out: DirectGroup[] };
  /** Returns a page of the messages of a DM or group DM, newest first. `message.listGroup` does the same under another path. Needs the permission READ_MESSAGE. */
  "dm.messages": { in: GetDirectMessages; out: MessagePage };
  /** Mutes the notifications of a DM for the caller. It replaces an earlier mute, and ends when the caller leaves. */
  "dm.mute": { in: MuteDirect; out: MuteUpdated };
  /** Pins or unpins a message in a DM. Any member who may write there can. It causes the event updateMessage. Needs the permission CREATE_MESSAGE. Not for bots. */
  "dm.pin": { in: PinDirect; out: null };
  /** Returns the pinned messages of a DM, in the order in which they were pinned. Needs the permission READ_MESSAGE. Not for bots. */
  "dm.pins": { in: ListDirectPins; out: PinnedMessage[] };
  /** Returns whether privacy settings would refuse the caller's messages in a DM. Needs the permission READ_MESSAGE. */
  "dm.refusal": { in: GetDirectRefusal; out: DirectRefusal };
  /** Shows a closed DM in the caller's list again. */
  "dm.reopen": { in: ReopenDirect; out: null };
  /** Sends a message to a DM or group DM. Needs the permission CREATE_MESSAGE. The message itself arrives as an event. */
  "dm.send": { in: SendMessage; out: Sent };
  /** Returns the users who aren't friends or acquaintances, and have begun a DM that the caller hasn't answered. It looks at the caller's 100 newest DMs. Not for bots. */
  "dm.strangers": { in: Record<string, never>; out: Stranger[] };
  /** Ends the caller's mute of a DM. */
  "dm.unmute": { in: UnmuteDirect; out: MuteUpdated };
  /** Changes the name and icon of a group DM. Only a conversation that was created as a group (`isGroup` of DirectGroup) can have them. Needs the permission CREATE_MESSAGE. Accepts `base`, which keeps the changes of others. */
  "dm.update": { in: UpdateDirect; out: DirectGroup };
  /** Checks the server's setup as the command rookery doctor does, and returns the findings. Only for owners of the instance. Not for bots. */
  "doctor.run": { in: Record<string, never>; out: DoctorReport };
  /** Cancels a change of the caller's email address that isn't confirmed yet. Not for bots. */
  "email.cancel": { in: Record<string, never>; out: AccountEmail };
  /** Confirms the caller's email address with the token of a confirmation link. The link alone isn't enough, because a stranger at a mistyped address could then confirm it and reset the password. Not for bots. */
  "email.confirm": { in: ConfirmEmail; out: Success };
  /** Deletes the SMTP settings that an owner has saved. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "email.deleteSettings": { in: Record<string, never>; out: Success };
  /** Emails a password reset link, if the address is the confirmed one of an account. The reply is always the same. */
  "email.forgotPassword": { in: ForgotPassword; out: Text };
  /** Returns the caller's email address and email settings. Not for bots. */
  "email.get": { in: Record<string, never>; out: AccountEmail };
  /** Removes the caller's email address. Needs a recent `session.reauthenticate`. Not for bots. */
  "email.remove": { in: Record<string, never>; out: AccountEmail };
  /** Sets a new password with the token of a reset link. It is `account.reset` with the route and the reply of Semaphore Chat. */
  "email.resetPassword": { in: ResetPassword; out: Text };
  /** Sets the SMTP server of all nodes that have no --smtp-host. Only for owners of the instance. Accepts `base`, which keeps the changes of others. Needs a recent `session.reauthenticate`. Not for bots. */
  "email.saveSettings": { in: SaveEmailSettings; out: Success };
  /** Starts changing the caller's email address by sending a confirmation link to it. The address changes when the link is used, and the caller's language immediately. Needs a recent `session.reauthenticate`. Not for bots. */
  "email.set": { in: SetEmail; out: AccountEmail };
  /** Sets the language of the caller's account. It is the older form of `language.set`. Not for bots. */
  "email.setLanguage": { in: SetEmailLanguage; out: AccountEmail };
  /** Turns the caller's email summary of missed mentions and DMs on or off. Only a confirmed address gets it. Not for bots. */
  "email.setSummary": { in: SetEmailSummary; out: AccountEmail };
  /** Returns how the server sends email, and counts the emails of the last 24 hours. Only for owners of the instance. Not for bots. */
  "email.status": { in: Record<string, never>; out: EmailStatus };
  /** Sends a test email immediately, without retries, and returns the SMTP server's answer. Only for owners of the instance. Not for bots. */
  "email.test": { in: SendTestEmail; out: TestEmailResult };
  /** Adds a custom emoji. Upload its file first, with the resource type CUSTOM_EMOJI and the community's ID. Needs the permission MANAGE_EMOJIS. */
  "emoji.create": { in: CreateEmoji; out: CustomEmoji };
  /** Deletes a custom emoji with its file. Needs the permission MANAGE_EMOJIS. */
  "emoji.delete": { in: DeleteEmoji; out: null };
  /** Returns the custom emoji of a community, ordered by name. Every member may list them. */
  "emoji.list": { in: ListEmoji; out: CustomEmoji[] };
  /** Changes the name of a custom emoji. Earlier messages keep showing it. Needs the permission MANAGE_EMOJIS. Accepts `base`, which keeps the changes of others. */
  "emoji.rename": { in: RenameEmoji; out: CustomEmoji };
  /** Marks a file of the caller as deleted. */
  "file.delete": { in: DeleteFile; out: File };
  /** Checks whether the caller may upload a community's icon or banner, and fails if not. Needs the permission UPDATE_COMMUNITY. */
  "file.forCommunity": { in: UploadForCommunity; out: null };
  /** Checks whether the caller may upload the file of a custom emoji or sticker, and fails if not. Needs the permission MANAGE_EMOJIS. */
  "file.forEmoji": { in: UploadForEmoji; out: null };
  /** Asks whether the caller may upload the cover of an event. */
  "file.forEvent": { in: UploadForEvent; out: null };
  /** Checks whether the caller may upload a file for a message, and fails if not. Only the message's author may. Needs the permission CREATE_MESSAGE. */
  "file.forMessage": { in: UploadForMessage; out: null };
  /** Asks whether the caller may upload the file of a sound. Needs the permission CREATE_SOUNDBOARD_SOUND. */
  "file.forSound": { in: UploadForSound; out: null };
  /** Returns a file's name, type and size. A signed link can replace the token. */
  "file.metadata": { in: GetFile; out: FileMetadata };
  /** Returns a link to a file that works for an hour without a token. Anyone who has the link can read the file with the caller's permissions. */
  "file.signedUrl": { in: GetFile; out: SignedURL };
  /** Adds a forum to a community. Its type must be TEXT. Other channels can't become forums. Needs the permission CREATE_CHANNEL. */
  "forum.create": { in: CreateForum; out: Channel };
  /** Changes the settings of a forum. Absent fields keep their value. Needs the permission UPDATE_CHANNEL. Accepts `base`, which keeps the changes of others. */
  "forum.update": { in: UpdateForum; out: Channel };
  /** Accepts a friend request that the caller received. Not for bots. */
  "friend.accept": { in: AcceptFriend; out: Friendship };
  /** Withdraws a friend request that the caller sent. Not for bots. */
  "friend.cancel": { in: CancelFriend; out: Success };
  /** Declines a friend request that the caller received. Not for bots. */
  "friend.decline": { in: DeclineFriend; out: Success };
  /** Returns the caller's friends, ordered by username. Not for bots. */
  "friend.list": { in: Record<string, never>; out: Friend[] };
  /** Ends a friendship of the caller. Not for bots. */
  "friend.remove": { in: RemoveFriend; out: Success };
  /** Sends a friend request to another user. Not for bots. */
  "friend.request": { in: RequestFriend; out: Friendship };
  /** Returns the unanswered friend requests from and to the caller, newest first. Not for bots. */
  "friend.requests": { in: Record<string, never>; out: FriendRequests };
  /** Returns whether the caller and another user are friends or have an open request. Not for bots. */
  "friend.status": { in: GetFriendStatus; out: FriendStatus };
  /** Returns a page of the GIFs that are popular at the provider. It fails with 503 unless `gifSearchEnabled` of PublicSettings is true. Not for bots. */
  "gif.featured": { in: ListFeaturedGIFs; out: GIFPage };
  /** Returns a page of the GIFs that the provider finds for a text. It fails with 503 unless `gifSearchEnabled` of PublicSettings is true. Not for bots. */
  "gif.search": { in: SearchGIFs; out: GIFPage };
  /** Adds the guards against spam and raids that a community lacks, and returns them. They are the AutoMod rules and raid settings of the template PUBLIC. It leaves out those for which the community has a rule or a setting of its own, even one that is turned off. Needs the permission UPDATE_COMMUNITY. */
  "guard.add": { in: AddGuards; out: GuardList };
  /** Says who a community is for, and sets its guards to match. KNOWN turns off raid detection, new holds, approval and the rules on volume. OPEN turns on all but approval, and APPROVAL all but raid detection; both add missing AutoMod rules. Each choice turns off the verification level. The settings can still be changed one by one. Needs the permission UPDATE_COMMUNITY. Accepts `base`, which keeps the changes of others. */
  "guard.choose": { in: ChooseAudience; out: Community };
  /** Returns the guards against spam and raids that `guard.add` would add to a community. Needs the permission UPDATE_COMMUNITY. */
  "guard.listMissing": { in: ListMissingGuards; out: GuardList };
  /** Creates an import from a Slack, Mattermost or Discord export, which is uploaded next. A client that resumes an upload compares `fileName`, `fileSize` and `fileModifiedAt` with the user's file, to verify that it is the same file. Only for owners of the instance. Not for bots. */
  "import.create": { in: CreateImport; out: Import };
  /** Deletes an import with the uploaded export. What was imported stays. Only for owners of the instance. Not for bots. */
  "import.delete": { in: DeleteImport; out: Success };
  /** Creates an import that reads a template, or else a guild, from Discord's API. The server checks the source, and deletes the token when the import ends. Only for owners of the instance. Not for bots. */
  "import.discord": { in: CreateDiscordImport; out: Import };
  /** Asks Discord what a bot can read, to prepare an import. The token isn't stored. Only for owners of the instance. Not for bots. */
  "import.discordBot": { in: CheckDiscordBot; out: DiscordBot };
  /** Returns the server's imports with their state and progress. Only for owners of the instance. Not for bots. */
  "import.list": { in: Record<string, never>; out: Import[] };
  /** Creates an import from the database of a Semaphore server. It connects to the database, and announces the upload of a ZIP file with that server's files. Without a `fileSize`, nothing is uploaded, and the import has no files. Only for owners of the instance. Not for bots. */
  "import.semaphore": { in: CreateSemaphoreImport; out: Import };
  /** Starts an import whose export was checked, or one that has failed. Only for owners of the instance. Not for bots. */
  "import.start": { in: StartImport; out: Import };
  /** Returns whether moderation and administration require a second factor. Needs the permission READ_INSTANCE_SETTINGS. Not for bots. */
  "instance.factorPolicy": { in: Record<string, never>; out: FactorPolicy };
  /** Returns the settings that clients need before the login. */
  "instance.public": { in: Record<string, never>; out: PublicSettings };
  /** Sets whether moderation and administration require a second factor. To turn it on, the caller must have one. Needs the permission UPDATE_INSTANCE_SETTINGS. Needs a recent `session.reauthenticate`. Not for bots. */
  "instance.requireFactor": { in: FactorPolicyInput; out: FactorPolicy };
  /** Changes the server's icon. Other nodes serve it a few seconds later. Needs the permission UPDATE_INSTANCE_SETTINGS. Not for bots. */
  "instance.setIcon": { in: SetIcon; out: null };
  /** Replaces the text of the server's terms page. An empty text removes the page. Needs the permission UPDATE_INSTANCE_SETTINGS. Accepts `base`, which keeps the changes of others. Not for bots. */
  "instance.setTerms": { in: TermsInput; out: Terms };
  /** Returns the server's settings. Needs the permission READ_INSTANCE_SETTINGS. Not for bots. */
  "instance.settings": { in: Record<string, never>; out: InstanceSettings };
  /** Returns the server's counts of users, communities, channels, messages and invites. Needs the permission READ_INSTANCE_STATS. Not for bots. */
  "instance.stats": { in: Record<string, never>; out: InstanceStats };
  /** Returns the text of the server's terms page. Needs the permission READ_INSTANCE_SETTINGS. Not for bots. */
  "instance.terms": { in: Record<string, never>; out: Terms };
  /** Changes the server's settings. Absent fields keep their value. Messages and their files are deleted after `messageRetentionDays`, and logs after `logRetentionDays`; null means never. With `fileRetentionDays`, the files are deleted earlier than their messages. Of the periods of the server, the community and the channel, the shortest applies. A shorter period takes effect after 48 hours; until then, setting the previous one cancels it. Pinned messages stay, and a message with replies stays as long as one of them does. The period for logs also shortens how long data about earlier logins is kept. Needs the permission UPDATE_INSTANCE_SETTINGS. Accepts `base`, which keeps the changes of others. Not for bots. */
  "instance.update": { in: UpdateInstanceSettings; out: InstanceSettings };
  /** Gives a role of the instance to a user. Needs the permission UPDATE_USER. Not for bots. */
  "instanceRole.assign": { in: AssignInstanceRole; out: null };
  /** Creates a role of the instance. Needs the permission UPDATE_INSTANCE_SETTINGS. Not for bots. */
  "instanceRole.create": { in: CreateInstanceRole; out: Role };
  /** Deletes a role of the instance. Needs the permission UPDATE_INSTANCE_SETTINGS. Not for bots. */
  "instanceRole.delete": { in: DeleteInstanceRole; out: null };
  /** Returns all instance roles, the oldest first. Needs the permission READ_INSTANCE_SETTINGS. Not for bots. */
  "instanceRole.list": { in: Record<string, never>; out: Role[] };
  /** Takes a role of the instance from a user. Needs the permission UPDATE_USER. Not for bots. */
  "instanceRole.unassign": { in: UnassignInstanceRole; out: null };
  /** Changes a role of the instance. Absent fields keep their value. Needs the permission UPDATE_INSTANCE_SETTINGS. Accepts `base`, which keeps the changes of others. Not for bots. */
  "instanceRole.update": { in: UpdateInstanceRole; out: Role };
  /** Returns a page of the users who have an instance role. A page has up to 1000 users, ordered by their IDs. Needs the permission READ_USER. Not for bots. */
  "instanceRole.users": { in: ListInstanceRoleUsers; out: RoleHolder[] };
  /** Gives the calling bot's first answer to an interaction. The bot has 10 seconds for it. Only for bots. */
  "interaction.answer": { in: AnswerInteraction; out: AnswerResult };
  /** Deletes one of the calling bot's answers to an interaction. Only for bots. */
  "interaction.deleteAnswer": { in: DeleteAnswer; out: null };
  /** Edits one of the calling bot's answers to an interaction. Only for bots. */
  "interaction.editAnswer": { in: EditAnswer; out: Message };
  /** Sends another answer to an interaction, up to 50 within 15 minutes. While the first answer is THINKING, it replaces that instead, and ignores `private`. Only for bots. */
  "interaction.followUp": { in: FollowUp; out: Message };
  /** Returns one of the calling bot's answers to an interaction. Only for bots. */
  "interaction.getAnswer": { in: GetAnswer; out: Message };
  /** Adds the caller to the communities of an invite. People without an account pass the invite's code to `user.register` instead. Not for bots. */
  "invite.accept": { in: AcceptInvite; out: AcceptedInvite };
  /** Creates an invite to register on the server and join communities. Needs the permission CREATE_INSTANCE_INVITE. Not for bots. */
  "invite.create": { in: CreateInvite; out: Invite };
  /** Deletes an invite and the list of its uses. Needs the permission DELETE_INSTANCE_INVITE. Not for bots. */
  "invite.delete": { in: DeleteInvite; out: null };
  /** Returns the invite that has a code. Needs the permission READ_INSTANCE_INVITE. Not for bots. */
  "invite.get": { in: GetInvite; out: Invite };
  /** Returns the caller's invites, or all invites to an instance owner. Needs the permission READ_INSTANCE_INVITE. Not for bots. */
  "invite.list": { in: ListInvites; out: Invite[] };
  /** Returns an invite to anyone who has its code. While the invite is usable, the reply also describes its communities. */
  "invite.public": { in: GetInvite; out: Invite };
  /** Accepts a community's rules, so that the caller is no longer pending. For other members it changes nothing. */
  "joining.accept": { in: AcceptRules; out: null };
  /** Lets a pending member take part without accepting the rules. Use it for a member whose client can't show them. Needs the permission CREATE_MEMBER. */
  "joining.approve": { in: ApproveMember; out: null };
  /** Returns the rules of a community, and whether the caller has accepted them. */
  "joining.get": { in: GetJoining; out: Joining };
  /** Changes a community's rules and the channel that announces new members. New or changed rules don't make a member pending. Null or an empty text removes the rules, and then nobody is pending. Needs the permission UPDATE_COMMUNITY. Accepts `base`, which keeps the changes of others. */
  "joining.update": { in: UpdateJoining; out: Joining };
  /** Sets the language of the caller's emails and push notifications. The server stores the tag as it is given, so that a translation applies as soon as a release has it. Not for bots. */
  "language.set": { in: SetLanguage; out: AccountLanguage };
  /** Adds a user to a community. Needs the permission CREATE_MEMBER. */
  "member.add": { in: AddMember; out: Membership };
  /** Returns a filtered and sorted page of a community's members, for moderators. The caller also needs one of CREATE_MEMBER, UPDATE_MEMBER, MANAGE_NICKNAMES, KICK_USER, BAN_USER and TIMEOUT_USER. The default and maximum of `limit` is 250. Needs the permission READ_MEMBER. */
  "member.browse": { in: BrowseMembers; out: FoundMembers };
  /** Returns the membership details of up to 1000 users in a community. It leaves out those who aren't members. Only bots that are members may ask. Only for bots. */
  "member.describe": { in: DescribeMembers; out: MemberDetails[] };
  /** Returns a user's membership of a community. Needs the permission READ_MEMBER. */
  "member.get": { in: GetMember; out: Membership };
  /** Returns the IDs of all members of a community. Only bots that are members may ask. Only for bots. */
  "member.ids": { in: ListMemberIDs; out: string[] };
  /** Removes the caller from a community. Its owner and its last admin can't leave. */
  "member.leave": { in: LeaveCommunity; out: null };
  /** Returns up to 1000 members of a community, in the order in which they joined. Needs the permission READ_MEMBER. */
  "member.list": { in: ListMembers; out: Membership[] };
  /** Returns the caller's memberships, each with its community. */
  "member.mine": { in: Record<string, never>; out: Membership[] };
  /** Returns the memberships of a user, who must be the caller. The reply is the same as that of `member.mine`. */
  "member.of": { in: ListMemberships; out: Membership[] };
  /** Returns the first 1000 members of a community who are online, in the order of `member.roster`. Needs the permission READ_MEMBER. */
  "member.online": { in: ListOnlineMembers; out: OnlineList };
  /** Makes the caller a member again, without an invite, after staff have lifted the kick or ban that removed them. Not for bots. */
  "member.rejoin": { in: Rejoin; out: Membership };
  /** Removes a member of a lower rank from a community. It causes userKicked. Callers may also remove themselves. Needs the permission DELETE_MEMBER. */
  "member.remove": { in: RemoveMember; out: null };
  /** Returns a part of a community's member list in the order in which clients show it. First come the members who are online, grouped by their highest role with `hoist`, then all others in one group. Within a group, members are sorted by the name that clients show: the nickname, the display name or the username. The part begins at row `offset`, counted from 0, and has up to `limit` rows, at most 100. Needs the permission READ_MEMBER. */
  "member.roster": { in: GetRoster; out: Roster };
  /** Searches a community's members by username, display name or nickname. It finds any part of a name, and all members for an empty text. Needs the permission READ_MEMBER. */
  "member.search": { in: SearchMembers; out: Membership[] };
  /** Returns a page of the members who see a channel, with their roles, ordered by their user IDs. The caller must see it too. Needs the permission READ_MEMBER. */
  "member.viewers": { in: ListViewers; out: MemberPage };
  /** Opens, moves or closes a window on a member list, which `memberWindow` keeps up to date. The reply is that of `member.list`, or with `offset` that of `member.roster`, or null when the window closes. A socket can have eight windows, one for each community. */
  "member.window": { in: Window; out: Membership[] | Roster | null };
  /** Returns the messages around a message of a channel. Needs the permission READ_MESSAGE. */
  "message.around": { in: AroundMessage; out: AroundPage };
  /** Returns the messages around a message of a direct message group. Needs the permission READ_MESSAGE. */
  "message.aroundInGroup": { in: AroundGroupMessage; out: AroundPage };
  /** Deletes a message with its reactions and attachments. Authors may delete their own messages, and moderators those of others. If its replies stay, so does the message, without content: see `emptied` of NamedThread. Needs the permission READ_MESSAGE. */
  "message.delete": { in: DeleteMessage; out: null };
  /** Replaces the spans or attachments of one of the caller's messages. Absent fields keep their value. Polls and forwarded messages can't be edited. It causes updateMessage. Needs the permission READ_MESSAGE. */
  "message.edit": { in: EditMessage; out: Message };
  /** Returns messages and thread replies of a conversation by their IDs or seqs. Needs the permission READ_MESSAGE. */
  "message.find": { in: FindMessages; out: NumberedMessages };
  /** Forwards a message that the caller can read to a channel or DM. The copy has the text, files, embeds and stickers, but not the author. It can't be edited, its mentions notify no one, and it loses its content when the original is deleted. Polls and announcements can't be forwarded. Needs the permission CREATE_MESSAGE. */
  "message.forward": { in: ForwardMessage; out: Message };
  /** Returns a message by its ID. Needs the permission READ_MESSAGE. */
  "message.get": { in: GetMessage; out: Message };
  /** Returns the position of the newest message or thread reply in each conversation that the caller may read. After an outage, it shows which conversations need message.range. */
  "message.latest": { in: Record<string, never>; out: LatestMessages };
  /** Returns a page of a channel's message history, the newest first. Needs the permission READ_MESSAGE. */
  "message.list": { in: ListMessages; out: MessagePage };
  /** Returns a page of the messages of a DM or group DM, newest first. Needs the permission READ_MESSAGE. */
  "message.listGroup": { in: ListGroupMessages; out: MessagePage };
  /** Pins a message to its channel. In a DM, use `dm.pin`. Needs the permission PIN_MESSAGE. */
  "message.pin": { in: PinMessage; out: Moderated };
  /** Returns the messages before and after a position in a conversation or thread. Needs the permission READ_MESSAGE. */
  "message.range": { in: ListMessageRange; out: NumberedMessages };
  /** Deletes a message as a moderator, and records that in the moderation log. It works even on messages of users with a higher role, but not in DMs. Needs the permission DELETE_ANY_MESSAGE. */
  "message.remove": { in: RemoveMessage; out: Moderated };
  /** Deletes up to 100 messages and thread replies of one channel as a moderator. It makes one entry in the moderation log. It skips those that do not exist there, and fails if none does. Other replies stay. Needs the permission DELETE_ANY_MESSAGE. */
  "message.removeMany": { in: RemoveMessages; out: Moderated };
  /** Sends a message to a channel or a DM. It causes newMessage or newDirectMessage. On the native WebSocket, the reply has only the message's ID, seq and sentAt. Needs the permission CREATE_MESSAGE. The message itself arrives as an event. */
  "message.send": { in: SendMessage; out: Sent };
  /** Unpins a message from its channel. Needs the permission UNPIN_MESSAGE. */
  "message.unpin": { in: UnpinMessage; out: Moderated };
  /** Sends the values of the modal with which a bot has answered an interaction. Needs the permission READ_MESSAGE. Not for bots. */
  "modal.submit": { in: SubmitModal; out: InteractionStarted };
  /** Adds a moderator's note about another user, for the community's moderators. Needs the permission VIEW_BAN_LIST. Not for bots. */
  "moderation.addNote": { in: CreateMemberNote; out: MemberNote };
  /** Bans a user from a community, and removes them if they are a member. A current ban keeps its reason and gets the new end. An earlier end needs the permission UNBAN_USER. Needs the permission BAN_USER. */
  "moderation.ban": { in: BanMember; out: Moderated };
  /** Returns a page of a community's current bans, the newest first. Needs the permission VIEW_BAN_LIST. */
  "moderation.bans": { in: ListBans; out: Ban[] };
  /** Keeps a member from hearing and seeing the others in a community's calls. That lasts until it is lifted, even if the member leaves and joins again. Needs the permission MUTE_PARTICIPANT. */
  "moderation.deafen": { in: DeafenMember; out: Moderated };
  /** Returns a page of the members who are deafened in calls, the newest first. Needs the permission VIEW_BAN_LIST. */
  "moderation.deafened": { in: ListDeafenedMembers; out: MemberMute[] };
  /** Deletes one of the caller's notes. Those who manage the community can delete any note that they see. Needs the permission VIEW_BAN_LIST. Not for bots. */
  "moderation.deleteNote": { in: DeleteMemberNote; out: null };
  /** Returns a user's current ban from a community. Needs the permission VIEW_BAN_LIST. */
  "moderation.getBan": { in: GetBan; out: Ban };
  /** Removes a member from a community. They may join again. Needs the permission KICK_USER. */
  "moderation.kick": { in: KickMember; out: Moderated };
  /** Returns a part of the moderation log, the newest entries first. By default it skips no entries and returns 50. An empty `action` selects all actions. Needs the permission VIEW_MODERATION_LOGS. */
  "moderation.logs": { in: ListModerationLog; out: ModerationLog };
  /** Returns a user's history in a community: joining, sanctions, warnings and notes. Needs the permission VIEW_BAN_LIST. Not for bots. */
  "moderation.member": { in: GetMemberRecord; out: MemberRecord };
  /** Mutes a member in all calls of a community, whether or not they are in one. The mute lasts until it is lifted, even if the member leaves and joins again. Needs the permission MUTE_PARTICIPANT. */
  "moderation.mute": { in: MuteMember; out: Moderated };
  /** Returns a page of the members who are muted in calls, the newest first. Needs the permission VIEW_BAN_LIST. */
  "moderation.mutes": { in: ListMemberMutes; out: MemberMute[] };
  /** Ends a member's timeout early. Needs the permission TIMEOUT_USER. */
  "moderation.removeTimeout": { in: RemoveTimeout; out: Moderated };
  /** Forbids a member to write and speak for some time. It replaces a current timeout, whose reason stays unless there is a new one. Needs the permission TIMEOUT_USER. */
  "moderation.timeout": { in: TimeoutMember; out: Moderated };
  /** Returns whether a member is timed out. Needs the permission READ_MEMBER. */
  "moderation.timeoutStatus": { in: GetTimeout; out: TimeoutStatus };
  /** Returns a page of a community's current timeouts, the newest first. Needs the permission VIEW_BAN_LIST. */
  "moderation.timeouts": { in: ListTimeouts; out: Timeout[] };
  /** Lifts a user's ban from a community. The user doesn't become a member again. Needs the permission UNBAN_USER. */
  "moderation.unban": { in: UnbanMember; out: Moderated };
  /** Lets a deafened member hear and see the others in calls again. Needs the permission MUTE_PARTICIPANT. */
  "moderation.undeafen": { in: UndeafenMember; out: Moderated };
  /** Lifts a member's voice mute, whether or not they are in a call. Needs the permission MUTE_PARTICIPANT. */
  "moderation.unmute": { in: UnmuteMember; out: Moderated };
  /** Warns a member with a staff message. It restricts nothing. Needs the permission TIMEOUT_USER. */
  "moderation.warn": { in: WarnMember; out: null };
  /** Takes a warning out of a member's record, and marks its staff message as lifted. Needs the permission TIMEOUT_USER. */
  "moderation.withdrawWarning": { in: WithdrawWarning; out: null };
  /** Returns the nicknames in a community. If it has more than 500, the reply has only those of `userIds`. Needs the permission READ_COMMUNITY. */
  "nickname.list": { in: ListNicknames; out: Nicknames };
  /** Changes the nickname of a member of a lower rank, or the caller's own. Null or an empty text removes it. Needs the permission MANAGE_NICKNAMES. Accepts `base`, which keeps the changes of others. */
  "nickname.set": { in: SetNickname; out: NicknameChanged };
  /** Changes the caller's nickname in a community. Null or an empty text removes it. Needs the permission CHANGE_NICKNAME. Accepts `base`, which keeps the changes of others. */
  "nickname.setOwn": { in: SetOwnNickname; out: NicknameChanged };
  /** Moves the work and the clients of a node to the other nodes. Only for owners of the instance. Not for bots. */
  "node.drain": { in: DrainNode; out: Success };
  /** Returns the nodes of the cluster, with their state and load. Only for owners of the instance. Not for bots. */
  "node.list": { in: Record<string, never>; out: ClusterNode[] };
  /** Deletes all notifications and notification settings of the caller. Only server owners can call it. Not for bots. */
  "notification.clear": { in: Record<string, never>; out: ClearedNotifications };
  /** Returns how many of the caller's notifications are neither read nor dismissed. Not for bots. */
  "notification.count": { in: Record<string, never>; out: Count };
  /** Deletes a notification. Not for bots. */
  "notification.delete": { in: DeleteNotification; out: null };
  /** Removes the caller's notification level for a channel, so that the default applies. Needs the permission READ_MESSAGE. Not for bots. */
  "notification.deleteOverride": { in: DeleteChannelOverride; out: null };
  /** Removes a notification from the list, but does not delete it. Not for bots. */
  "notification.dismiss": { in: DismissNotification; out: Notification };
  /** Returns a page of the caller's notifications, the newest first. The default `limit` is 50. `limit` and `offset` are whole numbers, which may be sent as text. `limit` is from 1 to 100, and `offset` from 0 to 1000000. Not for bots. */
  "notification.list": { in: ListNotifications; out: NotificationPage };
  /** Returns the caller's notification level for a channel, or null if none is set. Needs the permission READ_MESSAGE. Not for bots. */
  "notification.override": { in: GetChannelOverride; out: ChannelOverride | null };
  /** Returns the caller's notification levels for all channels that the caller can read. Not for bots. */
  "notification.overrides": { in: Record<string, never>; out: ChannelOverride[] };
  /** Marks a notification as read. Not for bots. */
  "notification.read": { in: ReadNotification; out: Notification };
  /** Marks all of the caller's notifications as read. It returns how many were unread. Not for bots. */
  "notification.readAll": { in: Record<string, never>; out: Count };
  /** Marks the notifications about the replies in a thread as read. Read receipts don't cover threads. Not for bots. */
  "notification.readThread": { in: ReadThreadNotifications; out: Count };
  /** Sets the caller's notification level for a channel. Needs the permission READ_MESSAGE. Not for bots. */
  "notification.setOverride": { in: SetChannelOverride; out: ChannelOverride };
  /** Returns the caller's notification settings. Not for bots. */
  "notification.settings": { in: Record<string, never>; out: NotificationSettings };
  /** Returns the caller's push subscriptions with their keys, for debugging. Only server owners can call it. Not for bots. */
  "notification.subscriptions": { in: Record<string, never>; out: DebugSubscriptions };
  /** Sends the caller a notification, to test a client. Only server owners can call it. Not for bots. */
  "notification.test": { in: SendTestNotification; out: TestNotification };
  /** Changes the caller's notification settings. In `dndStartTime`, `dndEndTime` and `dndTimezone`, "" works like null. Not for bots. */
  "notification.updateSettings": { in: UpdateNotificationSettings; out: NotificationSettings };
  /** Creates the first instance owner and, by default, a first community. It works once. */
  "onboarding.setup": { in: SetupInstance; out: SetupDone };
  /** Returns whether the server still needs its first owner. */
  "onboarding.status": { in: Record<string, never>; out: OnboardingStatus };
  /** Changes some permission overrides of a channel, and keeps the others. Each entry replaces the override with the same target. An entry without actions removes it. Needs the permission MANAGE_CHANNEL_PERMISSIONS. */
  "override.change": { in: ChangeOverrides; out: ChannelOverrides };
  /** Changes some permission overrides of a category and its synced channels. Each entry replaces the override with the same target. An entry without actions removes it. Needs the permission MANAGE_CHANNEL_PERMISSIONS. */
  "override.changeOfCategory": { in: ChangeCategoryOverrides; out: CategoryOverrides };
  /** Returns the permission overrides of a channel. Needs the permission MANAGE_CHANNEL_PERMISSIONS. */
  "override.get": { in: GetOverrides; out: ChannelOverrides };
  /** Returns the permission overrides of a category. Needs the permission MANAGE_CHANNEL_PERMISSIONS. */
  "override.getOfCategory": { in: GetCategoryOverrides; out: CategoryOverrides };
  /** Returns the permission overrides of all channels of a community. That includes channels that the caller cannot see. Needs the permission MANAGE_CHANNEL_PERMISSIONS. */
  "override.list": { in: ListOverrides; out: ChannelWithOverrides[] };
  /** Replaces the permission overrides of a channel, all or nothing. Without a list, the channel gets the overrides of the preset. Needs the permission MANAGE_CHANNEL_PERMISSIONS. */
  "override.set": { in: SetOverrides; out: ChannelOverrides };
  /** Replaces the permission overrides of a category and its synced channels. Without a list, they get the overrides of the preset. Private channels keep who sees them. Needs the permission MANAGE_CHANNEL_PERMISSIONS. */
  "override.setOfCategory": { in: SetCategoryOverrides; out: CategoryOverrides };
  /** Gives a channel the overrides of its category, now and whenever they change. A hidden channel keeps who sees it. Needs the permission MANAGE_CHANNEL_PERMISSIONS. */
  "override.sync": { in: SyncOverrides; out: ChannelOverrides };
  /** Returns which rule decides about each action of a member in a channel. Needs the permission MANAGE_CHANNEL_PERMISSIONS. */
  "permission.explain": { in: ExplainPermissions; out: PermissionExplanation };
  /** Returns what the caller may do in a community and its channels. Needs the permission READ_CHANNEL. */
  "permission.mine": { in: ListMyPermissions; out: CommunityPermissions };
  /** Returns what the caller may do in a channel. Needs the permission READ_CHANNEL. */
  "permission.mineInChannel": { in: GetMyPermissions; out: ChannelPermissions };
  /** Returns what a member with a given role could do in a community and its channels. It assumes a member who has only this role and the role Member, and is in no private channel. Needs the permission MANAGE_CHANNEL_PERMISSIONS. */
  "permission.ofRole": { in: ViewAsRole; out: CommunityPermissions };
  /** Returns those of some members who can't read a channel, so that a mention there doesn't notify them. Needs the permission READ_MEMBER. */
  "permission.outsiders": { in: ListOutsiders; out: Outsiders };
  /** Returns the pinned messages of a channel, in the order in which they were pinned. Needs the permission READ_MESSAGE. */
  "pin.list": { in: ListPins; out: PinnedMessage[] };
  /** Gives everything that a placeholder wrote to the caller's account. The memberships move at once. The messages get their new author within minutes. Not for bots. */
  "placeholder.claim": { in: ClaimPlaceholder; out: Success };
  /** Returns the placeholder that a claim link is for. It is a POST request, so that the token does not appear in the logs of proxies. */
  "placeholder.get": { in: GetClaim; out: Claim };
  /** Creates a link with which a person can claim an imported author's placeholder. The link works once, and replaces an older one. Unless the caller is a server owner, the placeholder must have no channel or DM that the caller cannot read. Needs the permission UPDATE_USER. Not for bots. */
  "placeholder.link": { in: MakeClaimLink; out: ClaimLink };
  /** Creates a claim link for a placeholder, as an administrator of its community. The placeholder must not be a member of any other community, because the person who claims it gets all its memberships. Needs the permission UPDATE_COMMUNITY. Not for bots. */
  "placeholder.memberLink": { in: MakeMemberClaimLink; out: ClaimLink };
  /** Sends a message with a poll to a channel, a DM or a thread. Needs the permission CREATE_POLL. */
  "poll.create": { in: CreatePoll; out: Message };
  /** Ends a poll early. Its author may do so, and so may those who may delete it. It changes nothing if the poll has ended. Needs the permission READ_MESSAGE. */
  "poll.end": { in: EndPoll; out: PollState };
  /** Returns the results of several polls in a channel or DM, with the caller's votes. It skips IDs that name no poll there. Needs the permission READ_MESSAGE. */
  "poll.list": { in: ListPolls; out: PollState[] };
  /** Replaces the caller's answers in a poll. An empty list withdraws the vote. Everyone who can read the poll may vote, also in a read-only channel. Needs the permission READ_MESSAGE. */
  "poll.vote": { in: Vote; out: PollState };
  /** Returns a page of the users who have chosen an answer, ordered by their IDs. Needs the permission READ_MESSAGE. */
  "poll.voters": { in: ListVoters; out: VoterPage };
  /** Starts a post in a forum. Calling `message.send` there does so too, with the first line of its text as the title. Needs the permission CREATE_MESSAGE. */
  "post.create": { in: CreatePost; out: Message };
  /** Returns a post by the ID of its first message, with the caller's unread state. Needs the permission READ_MESSAGE. */
  "post.get": { in: GetPost; out: Post };
  /** Returns a page of a forum's posts, or of another channel's named threads. With a `q` it returns a single page: the posts of the best 100 matching messages, those with a matching title first. Needs the permission READ_MESSAGE. */
  "post.list": { in: ListPosts; out: PostPage };
  /** Marks all posts of a forum as read. Needs the permission READ_MESSAGE. */
  "post.markAllRead": { in: MarkPostsRead; out: null };
  /** Marks a post as read up to a message: its first one, or a reply. Needs the permission READ_MESSAGE. */
  "post.markRead": { in: MarkPostRead; out: null };
  /** Replaces the order and the folders of the caller's communities. It ignores other communities. Not for bots. */
  "preference.arrange": { in: ArrangeCommunities; out: Preferences };
  /** Mutes the notifications of a channel or category for the caller. Not for bots. */
  "preference.mute": { in: MuteChannel; out: Preferences };
  /** Ends the mute of a channel or category. Not for bots. */
  "preference.unmute": { in: UnmuteChannel; out: Preferences };
  /** Changes the caller's notification preferences for a community. Absent fields keep their value. Not for bots. */
  "preference.update": { in: UpdatePreferences; out: Preferences };
  /** Returns the online users whose presence the caller may see. Current clients of Semaphore Chat get their friends and the members of their DMs, and at most 1000 of each community. The reply includes the caller, who is online because this socket is open, unless invisible. */
  "presence.bulk": { in: Record<string, never>; out: Presences };
  /** Returns which members of a community are online. The caller needs the same permission as for `member.list`. */
  "presence.community": { in: GetCommunityPresence; out: CommunityPresence };
  /** Returns whether a user is online. Users whom the caller may not see count as offline. */
  "presence.get": { in: GetPresence; out: PresenceOf };
  /** Returns which of several users are online. `userIds` are joined by commas. The server ignores all after the first 4000. */
  "presence.multi": { in: GetPresences; out: Presences };
  /** Reports that the user is away from the screen, or back. The user is online in both cases. A socket also turns idle after five minutes without activity, so repeat this while the user only reads. */
  "presence.online": { in: Activity; out: null };
  /** Sets the caller's availability on all devices. With "dnd" the caller gets no push messages, and with "invisible" others see them as offline. */
  "presence.set": { in: SetAvailabilityInput; out: SetAvailability };
  /** Removes a link preview from a message. It stays removed as long as the text has the link. The author may do so, and so may those who may delete the message. Needs the permission READ_MESSAGE. */
  "preview.remove": { in: RemovePreview; out: null };
  /** Returns the caller's privacy settings. Not for bots. */
  "privacy.get": { in: Record<string, never>; out: PrivacySettings };
  /** Changes the caller's privacy settings. Not for bots. */
  "privacy.set": { in: PrivacySettingsInput; out: PrivacySettings };
  /** Deletes an answer of a bot that only the caller sees. */
  "privateAnswer.dismiss": { in: DismissPrivateAnswer; out: null };
  /** Returns the latest answers of bots that only the caller sees in a channel or DM. It includes those in threads, and has at most 50, oldest first. Needs the permission READ_MESSAGE. */
  "privateAnswer.list": { in: ListPrivateAnswers; out: Message[] };
  /** Changes the caller's profile. Null or an empty text removes a value. The exception is `displayName`, where an empty text is an error. `avatar` and `banner` are file IDs. Accepts `base`, which keeps the changes of others. */
  "profile.update": { in: UpdateProfile; out: PublicUser };
  /** Takes a channel off the web, and deletes the invite for its visitors. Needs the permission UPDATE_COMMUNITY. Not for bots. */
  "publication.delete": { in: UnpublishChannel; out: Channel };
  /** Returns whether to ask the caller for consent to publish their imported messages. Not for bots. */
  "publication.question": { in: Record<string, never>; out: ConsentQuestion };
  /** Publishes a channel on the web, or changes how it is published. It must be a forum or a channel in which members can't send messages, and every role must be able to read it. Absent fields keep their last value, also after unpublishing. At first they are false, and the language is the community's. Needs the permission UPDATE_COMMUNITY. Not for bots. */
  "publication.set": { in: PublishChannel; out: Channel };
  /** Returns what keeps a channel's posts off the web, and its visitors from joining. Needs the permission UPDATE_COMMUNITY. Not for bots. */
  "publication.status": { in: GetPublicationStatus; out: PublicationStatus };
  /** Sends a test push message to all browsers of the caller, who must be a server owner. Not for bots. */
  "push.debug": { in: Record<string, never>; out: PushTested };
  /** Returns the browsers that receive the caller's push messages. Not for bots. */
  "push.devices": { in: Record<string, never>; out: PushDevice[] };
  /** Returns the server's public VAPID key, which a browser needs to subscribe to push. Not for bots. */
  "push.key": { in: Record<string, never>; out: PushKey };
  /** Marks a notification as read for a service worker, which has no login. */
  "push.markRead": { in: ReadPushedNotification; out: PushDone };
  /** Stops push messages to one of the caller's browsers. Not for bots. */
  "push.removeDevice": { in: RemovePushDevice; out: PushDone };
  /** Returns whether web push is enabled, and how many browsers the caller has subscribed. Not for bots. */
  "push.status": { in: Record<string, never>; out: PushStatus };
  /** Makes a browser or app receive the caller's push messages. It replaces another user's subscription of that endpoint. Not for bots. */
  "push.subscribe": { in: Subscribe; out: PushDone };
  /** Sends a test push message to all browsers of the caller. Not for bots. */
  "push.test": { in: Record<string, never>; out: PushTested };
  /** Stops push messages to a browser or app of the caller. Not for bots. */
  "push.unsubscribe": { in: Unsubscribe; out: PushDone };
  /** Quarantines a file of an entry in the server's queue of reports. Repeating it changes nothing. Needs the permission BAN_USER. Not for bots. */
  "quarantine.add": { in: QuarantineFile; out: null };
  /** Deletes all copies of a quarantined file, and the records of their uploaders. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "quarantine.delete": { in: DeleteQuarantined; out: null };
  /** Returns a page of the quarantined files, the newest first. Admins who aren't owners don't get files that they have uploaded. Needs the permission BAN_USER. Not for bots. */
  "quarantine.list": { in: ListQuarantine; out: QuarantinePage };
  /** Ends the quarantine of a file. It deletes what the quarantine has recorded, including the copies that only it has kept. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "quarantine.release": { in: ReleaseFile; out: null };
  /** Permanently bans up to 1000 newcomers at once. A newcomer has joined in the last 30 days. Needs the permission BAN_USER. */
  "raid.ban": { in: BanRaiders; out: BannedRaiders };
  /** Returns a community's raid settings, its lockdown and its last raid. Needs the permission KICK_USER. */
  "raid.get": { in: GetRaidProtection; out: RaidProtection };
  /** Removes up to 1000 newcomers from a community at once. The users can join again, and their messages stay. Needs the permission KICK_USER. */
  "raid.kick": { in: KickRaiders; out: BannedRaiders };
  /** Ends the holds of new members, so that they can take part. That includes the holds of the verification level, and lasts until they join again. Needs the permission KICK_USER. */
  "raid.release": { in: ReleaseMembers; out: null };
  /** Lists the users who have joined recently and aren't banned, the earliest first. It includes older members whose flood AutoMod has stopped in that time, as long as its alert is open. `raid.ban` and `raid.kick` accept those too. Needs the permission KICK_USER. */
  "raid.review": { in: ReviewNewcomers; out: NewcomerReview };
  /** Pauses invites or holds newcomers for a time from now on, at most 7 days. 0 ends the pause or the hold. Needs the permission KICK_USER. */
  "raid.setLockdown": { in: SetLockdown; out: RaidProtection };
  /** Changes a community's raid protection settings. The verification level also applies to newcomers who have already joined. Needs the permission UPDATE_COMMUNITY. Accepts `base`, which keeps the changes of others. */
  "raid.updateSettings": { in: UpdateRaidSettings; out: RaidProtection };
  /** Adds the caller's reaction to a message. Repeating it adds no second one. Needs the permission CREATE_REACTION. */
  "reaction.add": { in: AddReaction; out: ReactedMessage };
  /** Removes reactions from a message as a moderator. It removes all of them, or only those with `emoji`, those of `userId`, or both, and records that in the moderation log. Needs the permission DELETE_ANY_MESSAGE. */
  "reaction.clear": { in: ClearReactions; out: Moderated };
  /** Removes one of the caller's reactions from a message. It succeeds even if there was none. Needs the permission DELETE_REACTION. */
  "reaction.remove": { in: RemoveReaction; out: ReactedMessage };
  /** Returns how many messages of one conversation the caller has not read. Needs the permission READ_MESSAGE. */
  "receipt.count": { in: GetUnread; out: Unread };
  /** Returns how many messages the caller has not read, for each conversation. */
  "receipt.counts": { in: ListUnread; out: Unread[] };
  /** Returns the last message of a conversation that the caller has read. Needs the permission READ_MESSAGE. */
  "receipt.last": { in: GetLastRead; out: LastReadMessage };
  /** Marks a channel or DM as read up to a message. It changes nothing if the caller has already read further. Set exactly one of `channelId` and `directMessageGroupId`. Needs the permission READ_MESSAGE. */
  "receipt.mark": { in: MarkRead; out: Receipt };
  /** `receipt.markCommunity` that returns the read positions that have moved. */
  "receipt.markChannels": { in: MarkChannelsRead; out: ReadReceiptUpdated[] };
  /** Marks all channels that the caller may read in a community as read, with the notifications of their threads. */
  "receipt.markCommunity": { in: MarkCommunityRead; out: null };
  /** Marks a message and all later ones as unread for the caller. That lasts until the caller marks a message of the conversation as read or writes one. Other users see no change. The notifications of mentions and direct messages among them become unread too, under new IDs and without a push. Needs the permission READ_MESSAGE. */
  "receipt.markUnread": { in: MarkUnread; out: Unread };
  /** Returns how far the other members of a direct message group have read. Needs the permission READ_MESSAGE. */
  "receipt.peers": { in: ListPeerReads; out: PeerRead[] };
  /** Returns the other users who have read a message, the latest reader first. It lists at most 1000. Needs the permission READ_MESSAGE. */
  "receipt.readers": { in: ListReaders; out: Reader[] };
  /** Removes a reminder from the inbox. Its message stays saved. Not for bots. */
  "reminder.dismiss": { in: DismissReminder; out: null };
  /** Returns up to 100 of the caller's reminders that have fired. It prefers unread ones, and then new ones. Not for bots. */
  "reminder.list": { in: Record<string, never>; out: Reminder[] };
  /** Marks a reminder as read. Not for bots. */
  "reminder.read": { in: ReadReminder; out: null };
  /** Marks all reminders as read. Not for bots. */
  "reminder.readAll": { in: Record<string, never>; out: null };
  /** Stores a part of the caller's recording as a clip. Not for bots. */
  "replay.capture": { in: CaptureReplay; out: CapturedReplay };
  /** Checks the request like `replay.capture`, and makes the clip in the background. It is meant for clients of Semaphore Chat: only they get the result, as the event replayClipReady or replayClipFailed, unless the server stops first. Not for bots. */
  "replay.captureAsync": { in: CaptureReplay; out: CaptureJob };
  /** Returns whether the caller's screen share is being recorded, and how much is stored. Not for bots. */
  "replay.info": { in: Record<string, never>; out: ReplayInfo };
  /** Takes a snapshot of the caller's recording, which replaces the previous one. It lasts for 30 minutes, or until the recording ends. Not for bots. */
  "replay.snapshot": { in: Record<string, never>; out: Snapshot };
  /** Starts to record the caller's screen share, keeping only the last minutes. The video and audio tracks must belong to the caller. Needs the permission JOIN_CHANNEL. Not for bots. */
  "replay.start": { in: StartReplay; out: ReplaySession };
  /** Stops recording the caller's screen share. Not for bots. */
  "replay.stop": { in: Record<string, never>; out: ReplaySession };
  /** Appeals a sanction against the caller. A sanction can be appealed once, and only while it isn't lifted. The caller need not be a member. Not for bots. */
  "report.appeal": { in: AppealSanction; out: null };
  /** Closes entries of a community's report queue. It skips applications, closed entries and those that are left to others, and fails if none is left. Without a `status`, an entry is resolved if a sanction or removal has followed it, and otherwise dismissed. Those who have reported get the `reply` as a StaffMessage. Those who have appealed or inquired always get one. Needs the permission DELETE_ANY_MESSAGE. Not for bots. */
  "report.close": { in: CloseReports; out: null };
  /** Closes entries of the server's report queue. It works like `report.close`. Needs the permission BAN_USER. Not for bots. */
  "report.closeOnServer": { in: CloseServerReports; out: null };
  /** Returns the number of open entries in each report queue that the caller sees. It leaves out queues without any. Not for bots. */
  "report.counts": { in: Record<string, never>; out: ReportCount[] };
  /** Deletes the message or the thread name of an open entry in the server's queue. Needs the permission BAN_USER. Not for bots. */
  "report.deleteMessage": { in: DeleteReportedMessage; out: null };
  /** Grants an appeal. Each step has its own entry in the audit log. Needs the permission DELETE_ANY_MESSAGE. Not for bots. */
  "report.grant": { in: GrantAppeal; out: GrantedAppeal };
  /** Sends a private inquiry to a community's moderators. Every member may, even one who can't write in any channel. A member can have 3 open inquiries in a community. Not for bots. */
  "report.inquiry": { in: ContactModerators; out: null };
  /** Returns a page of a community's report queue, the newest first. It leaves out the entries from channels that the caller can't read. Needs the permission DELETE_ANY_MESSAGE. Not for bots. */
  "report.list": { in: ListReports; out: ReportPage };
  /** Returns a page of the server's report queue, the newest first. It has the reports about DMs and about users outside a community, those about illegal content, and those that no moderator of their community can see. Needs the permission BAN_USER. Not for bots. */
  "report.listOnServer": { in: ListServerReports; out: ReportPage };
  /** Reports a message that the caller can read. The reply doesn't say whether others have reported it. Not for bots. */
  "report.message": { in: ReportMessage; out: null };
  /** Returns the communities whose moderators can get a copy of a report about a user. These are the values that sharedCommunityId can have. Not for bots. */
  "report.sharedCommunities": { in: ListSharedCommunities; out: SharedCommunity[] };
  /** Reports a user to one of the caller's communities. Without a community, or if the user was never a member there, the report goes to the server's admins. Not for bots. */
  "report.user": { in: ReportUser; out: null };
  /** Estimates what new retention periods of a channel would delete. Nothing is counted for an absent period. Needs the permission DELETE_CHANNEL. */
  "retention.previewChannel": { in: PreviewChannelRetention; out: RetentionPreview };
  /** Estimates what new retention periods of a community would delete. Nothing is counted for an absent period. Needs the permission DELETE_COMMUNITY. */
  "retention.previewCommunity": { in: PreviewCommunityRetention; out: RetentionPreview };
  /** Estimates what new retention periods of the server would delete. Nothing is counted for an absent period. Needs the permission UPDATE_INSTANCE_SETTINGS. Not for bots. */
  "retention.previewServer": { in: PreviewServerRetention; out: RetentionPreview };
  /** Returns pending retention changes, and whether automatic deletion is paused. It covers the server or the communities that the caller owns. */
  "retention.status": { in: Record<string, never>; out: RetentionStatus };
  /** Gives a role to a member. Needs the permission UPDATE_MEMBER. */
  "role.assign": { in: AssignRole; out: null };
  /** Gives a role to several members, or takes it from them. It skips users who need no change, and those for whom a single change would be refused. It doesn't take Community Admin. All members get roleMembersChanged, while roleAssigned and roleUnassigned go only to the member that they name. Needs the permission UPDATE_MEMBER. */
  "role.assignMany": { in: AssignMany; out: RoleMembersChanged };
  /** Creates a role in a community. Needs the permission CREATE_ROLE. */
  "role.create": { in: CreateRole; out: Role };
  /** Deletes a role that no member has. Default roles cannot be deleted. Needs the permission DELETE_ROLE. */
  "role.delete": { in: DeleteRole; out: null };
  /** Takes a self-assignable role from the caller. It succeeds if the caller doesn't have the role. Needs the permission READ_COMMUNITY. */
  "role.drop": { in: DropRole; out: null };
  /** Deletes a role even if members still have it. It causes roleDeleted, but no roleUnassigned. Needs the permission DELETE_ROLE. */
  "role.forceDelete": { in: ForceDeleteRole; out: null };
  /** Returns the roles of a community. Needs the permission READ_ROLE. */
  "role.list": { in: ListRoles; out: CommunityRoles };
  /** Returns the caller's roles in a community. */
  "role.mine": { in: MyCommunityRoles; out: UserRoles };
  /** Returns the caller's roles in the community of a channel. */
  "role.mineInChannel": { in: MyChannelRoles; out: UserRoles };
  /** Returns the caller's instance roles, which apply to the whole server. */
  "role.mineOfInstance": { in: Record<string, never>; out: UserRoles };
  /** Returns the roles of a member. Needs the permission READ_MEMBER. */
  "role.ofMember": { in: GetMemberRoles; out: UserRoles };
  /** Returns the roles of a user in the community of a channel. Needs the permission READ_MEMBER. */
  "role.ofMemberInChannel": { in: GetChannelRoles; out: UserRoles };
  /** Returns the roles of up to 100 members. It leaves out users who are not members. Needs the permission READ_MEMBER. */
  "role.ofMembers": { in: ListMemberRoleIDs; out: MemberRoleIDs[] };
  /** Returns a user's roles for the whole instance. Needs the permission READ_USER. Not for bots. */
  "role.ofUser": { in: GetInstanceRoles; out: UserRoles };
  /** Changes the order of a community's roles, and returns them, the highest first. `roleIds` lists every role once, the highest first. Member may be missing, and stays last. Roles that are not below the caller's highest one must keep their places. Each role whose position changes causes the event roleUpdated. Needs the permission UPDATE_ROLE. Accepts `base`, which keeps the changes of others. */
  "role.reorder": { in: ReorderRoles; out: Role[] };
  /** Gives a community's default roles their original actions. It also creates those that are missing. Needs the permission UPDATE_ROLE. */
  "role.reset": { in: ResetRoles; out: CommunityRoles };
  /** Replaces the roles of a member. It neither gives nor takes the role Member. It changes nothing unless the caller could make each change with `role.assign` or `role.unassign`. Needs the permission UPDATE_MEMBER. */
  "role.setOfMember": { in: SetMemberRoles; out: null };
  /** Returns the roles of a community that have a color or a heading, the highest first, with their members. It leaves out the default role Member. The reply has at most 2000 user IDs: the largest roles lack some, offline members first. Needs the permission READ_MEMBER. */
  "role.styles": { in: ListRoleStyles; out: RoleStyleList };
  /** Returns the roles of a community, the highest first. Needs the permission READ_COMMUNITY. */
  "role.summaries": { in: ListRoleSummaries; out: RoleSummary[] };
  /** Gives the caller a self-assignable role. It succeeds if the caller has the role already. Needs the permission READ_COMMUNITY. */
  "role.take": { in: TakeRole; out: null };
  /** Takes a role from a member. Needs the permission UPDATE_MEMBER. */
  "role.unassign": { in: UnassignRole; out: null };
  /** Changes a role. Absent fields keep their value. Semaphore Chat's names also work: colour for color, and baseActions, baseColour and baseHoist for those fields of base. Needs the permission UPDATE_ROLE. Accepts `base`, which keeps the changes of others. */
  "role.update": { in: UpdateRole; out: Role };
  /** Returns a page of the members who have a role, ordered by their IDs. Needs the permission READ_ROLE. */
  "role.users": { in: ListRoleUsers; out: RoleHolder[] };
  /** Returns the caller's saved messages, 50 at a time, the last saved first. Not for bots. */
  "saved.list": { in: ListSaved; out: SavedMessage[] };
  /** Removes a message from the caller's saved messages, if it's there. Not for bots. */
  "saved.remove": { in: RemoveSaved; out: null };
  /** Saves a message for the caller, and sets, replaces or cancels its reminder. The caller must be able to read the message. A user can save up to 1000 messages. Not for bots. */
  "saved.set": { in: SaveMessage; out: SavedMessage };
  /** Creates a scheduled event. It needs either a voice channel, or a location and an end. Upload a cover first, with the resource type EVENT_COVER and the community's ID. The caller needs CREATE_EVENTS or MANAGE_EVENTS. */
  "scheduledEvent.create": { in: CreateEvent; out: ScheduledEvent };
  /** Deletes a scheduled event. Unlike canceling, it notifies no one. The caller needs MANAGE_EVENTS, or CREATE_EVENTS for their own events. */
  "scheduledEvent.delete": { in: DeleteEvent; out: null };
  /** Returns a scheduled event, also one that has ended. */
  "scheduledEvent.get": { in: GetEvent; out: ShownEvent };
  /** Returns a page of the members who are interested in an event, ordered by their IDs. */
  "scheduledEvent.interested": { in: ListInterested; out: InterestedPage };
  /** Returns the scheduled and active events that the caller sees, the earliest first. */
  "scheduledEvent.list": { in: ListEvents; out: ShownEvent[] };
  /** Marks the caller as interested in all dates of an event, or removes the mark. Not for bots. */
  "scheduledEvent.setInterest": { in: SetInterest; out: Interest };
  /** Moves or cancels one date of a repeating event. Without `start` and `isCanceled`, it restores the date. The caller needs MANAGE_EVENTS, or CREATE_EVENTS for their own events. */
  "scheduledEvent.setOccurrence": { in: SetOccurrence; out: ScheduledEvent };
  /** Changes a scheduled event that hasn't ended. A channel replaces the location, and a location the channel. The status goes from scheduled to active or canceled, and from active to completed. Canceling ends all repeats. The caller needs MANAGE_EVENTS, or CREATE_EVENTS for their own events. Accepts `base`, which keeps the changes of others. */
  "scheduledEvent.update": { in: UpdateEvent; out: ScheduledEvent };
  /** Searches the messages of a channel. It also finds the names of their files. `offset` (at most 1000) and `limit` (at most 100) select a page of the best matches, and the reply lists that page newest first. A blank `q` finds nothing. Needs the permission READ_MESSAGE. */
  "search.channel": { in: SearchChannel; out: Message[] };
  /** Searches the messages in all channels of a community that the caller may read. It also finds the names of their files. `offset` (at most 1000) and `limit` (at most 100) select a page of the best matches, and the reply lists that page newest first. A blank `q` finds nothing. Needs the permission READ_MESSAGE. */
  "search.community": { in: SearchCommunity; out: FoundMessage[] };
  /** Searches the messages of a DM. It also finds the names of their files. `offset` (at most 1000) and `limit` (at most 100) select a page of the best matches, and the reply lists that page newest first. A blank `q` finds nothing. Needs the permission READ_MESSAGE. */
  "search.group": { in: SearchGroup; out: Message[] };
  /** Searches the messages of a community or a DM, with more filters than the other searches. It takes either `communityId` or `groupId`, needs READ_MESSAGE there, and pages as `search.community` does. Unlike the other searches, it reports when it stops at its limit of time or rows, and can continue from there. With a blank `q` it finds the newest messages that pass the filters. The `fileType` MEDIA stands for images and videos, and NON_MEDIA for all other files. To list the files of one channel or DM, set `fileType` alone, and page with `before`. */
  "search.messages": { in: SearchMessages; out: SearchPage };
  /** Creates a code with which an app can log in to the caller's account once. Not for bots. */
  "session.authorizeDesktop": { in: AuthorizeDesktop; out: DesktopCode };
  /** Returns the caller's logins, the most recently used first. Not for bots. The current login is the one whose token was in `hello`. */
  "session.list": { in: Record<string, never>; out: Session[] };
  /** Returns the logins of any user. Only for owners of the instance. Not for bots. */
  "session.listOf": { in: ListUserSessions; out: Session[] };
  /** Logs a user in. An unknown username and a wrong password get the same error, so that callers cannot find out which usernames exist. A socket has no cookies, so refresh tokens are in the request and the reply. The socket keeps its user and login. */
  "session.login": { in: Login; out: Tokens };
  /** Ends the caller's login. Over HTTP, it also works with an expired access token. Not for bots. The socket may close with 4004 before the reply. */
  "session.logout": { in: Refresh; out: Text };
  /** Logs in with a passkey alone. The device must have verified its user, for example by a PIN. A socket has no cookies, so refresh tokens are in the request and the reply. The socket keeps its user and login. */
  "session.passkey": { in: PasskeyLogin; out: Tokens };
  /** Returns the challenge that begins a login with a passkey. */
  "session.passkeyChallenge": { in: GetPasskeyChallenge; out: PasskeyChallenge };
  /** Returns the passkey challenge that `session.reauthenticate` answers. Not for bots. */
  "session.reauthChallenge": { in: Record<string, never>; out: PasskeyChallenge };
  /** Confirms the caller's identity with their password or a passkey. For the next 10 minutes, the session may call the operations that need a fresh login. Not for bots. */
  "session.reauthenticate": { in: Reauthenticate; out: Success };
  /** Exchanges the code of a login through the browser for tokens. Every failure has status 401 and uses up the code. */
  "session.redeemDesktopCode": { in: RedeemDesktopCode; out: Tokens };
  /** Exchanges a refresh token for new tokens. Each refresh token works once: reusing it can end the login. Browsers send the token as a cookie. A socket has no cookies, so refresh tokens are in the request and the reply. The socket keeps its user and login. */
  "session.refresh": { in: Refresh; out: Tokens };
  /** Ends one login of the caller. Not for bots. */
  "session.revoke": { in: RevokeSession; out: Text };
  /** Ends all logins of any user. Only for owners of the instance. Not for bots. */
  "session.revokeAll": { in: RevokeUserSessions; out: RevokedSessions };
  /** Ends all logins of the caller except the current one. Not for bots. The current login is the one whose token was in `hello`. */
  "session.revokeOthers": { in: Record<string, never>; out: RevokedSessions };
  /** Completes a two-factor login with either a code or a passkey. A socket has no cookies, so refresh tokens are in the request and the reply. The socket keeps its user and login. */
  "session.secondFactor": { in: ProveSecondFactor; out: Tokens };
  /** Adds a sound to a community's soundboard. Upload its file first, with the resource type SOUNDBOARD_SOUND and the community's ID. Needs the permission CREATE_SOUNDBOARD_SOUND. */
  "sound.create": { in: CreateSound; out: Sound };
  /** Deletes a sound with its file. Needs the permission DELETE_SOUNDBOARD_SOUND. */
  "sound.delete": { in: DeleteSound; out: null };
  /** Returns the sounds of a community, ordered by name. It is for members who may add or delete sounds, or play them in any channel. */
  "sound.list": { in: ListSounds; out: Sound[] };
  /** Changes the name or the emoji of a sound. Needs the permission CREATE_SOUNDBOARD_SOUND. Accepts `base`, which keeps the changes of others. */
  "sound.update": { in: UpdateSound; out: Sound };
  /** Contacts an identity provider to test its settings. Only for owners of the instance. Not for bots. */
  "sso.checkProvider": { in: CheckSSOProvider; out: SSOCheck };
  /** Deletes an identity provider. The links of accounts stay, and work again with a new provider of the same issuer. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "sso.deleteProvider": { in: DeleteSSOProvider; out: Success };
  /** Finishes an attempt from `sso.startOwn`, which links the provider or reauthenticates. Not for bots. */
  "sso.finishOwn": { in: FinishSSO; out: Success };
  /** Returns the accounts at identity providers that are linked to the caller's account. Not for bots. */
  "sso.identities": { in: Record<string, never>; out: SSOIdentity[] };
  /** Finishes an attempt from `sso.start`, and logs the user in. A first login can create an account. */
  "sso.login": { in: FinishSSO; out: Tokens };
  /** Makes single sign-on the only way to register and to log in, or ends that. Instance owners are exempt. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "sso.require": { in: RequireSSO; out: Success };
  /** Creates the identity provider with this slug, or replaces its settings. Only for owners of the instance. Accepts `base`, which keeps the changes of others. Needs a recent `session.reauthenticate`. Not for bots. */
  "sso.saveProvider": { in: SaveSSOProvider; out: Success };
  /** Returns the identity providers and the other settings of single sign-on. Only for owners of the instance. Not for bots. */
  "sso.settings": { in: Record<string, never>; out: SSOSettings };
  /** Starts a login with an identity provider. Keep the reply's ticket and open its URL. When the provider sends the browser back, finish with `sso.login`. */
  "sso.start": { in: StartSSO; out: SSOAttempt };
  /** Starts linking an identity provider to the caller's account, or reauthenticating with it. Only the same login can finish the attempt, with `sso.finishOwn`. Linking needs reauthentication. Not for bots. */
  "sso.startOwn": { in: StartOwnSSO; out: SSOAttempt };
  /** Unlinks an identity provider's account, and removes the roles that it has given. It fails for the caller's last way to log in. Needs a recent `session.reauthenticate`. Not for bots. */
  "sso.unlink": { in: UnlinkSSO; out: Success };
  /** Returns the caller's messages from moderators and admins, the newest first. It returns at most 100, and beyond that prefers unread ones and current bans. Not for bots. */
  "staffMessage.list": { in: Record<string, never>; out: StaffMessage[] };
  /** Marks one of the caller's staff messages as read. It ignores an unknown ID. Not for bots. */
  "staffMessage.read": { in: ReadStaffMessage; out: null };
  /** Marks all of the caller's staff messages as read. Not for bots. */
  "staffMessage.readAll": { in: Record<string, never>; out: null };
  /** Returns everything that a client needs for its first screen. */
  "start.get": { in: GetStart; out: Start };
  /** Adds a sticker. Upload its file first, with the resource type STICKER and the community's ID. Needs the permission MANAGE_EMOJIS. */
  "sticker.create": { in: CreateSticker; out: CommunitySticker };
  /** Deletes a sticker with its file. Needs the permission MANAGE_EMOJIS. */
  "sticker.delete": { in: DeleteSticker; out: null };
  /** Returns the stickers of a community, the oldest first. Every member may list them. */
  "sticker.list": { in: ListStickers; out: CommunitySticker[] };
  /** Changes the texts of a sticker. Absent fields keep their value. Needs the permission MANAGE_EMOJIS. Accepts `base`, which keeps the changes of others. */
  "sticker.update": { in: UpdateSticker; out: CommunitySticker };
  /** Returns how much one user stores. Needs the permission MANAGE_USER_STORAGE. Not for bots. */
  "storage.get": { in: GetUserStorage; out: UserStorage };
  /** Returns the health of the server's disks, file storage and backups. Only for owners of the instance. Not for bots. */
  "storage.health": { in: Record<string, never>; out: StorageHealth };
  /** Returns how much all users store, and the load of the server's machine. Needs the permission READ_INSTANCE_STATS. Not for bots. */
  "storage.instance": { in: Record<string, never>; out: InstanceStorage };
  /** Returns how much users store, those with the highest share of their quota first. It lists the users who use at least `minPercentUsed` of their quota, leaves out the first `skip`, and returns at most `take`. Needs the permission MANAGE_USER_STORAGE. Not for bots. */
  "storage.list": { in: ListStorage; out: UserStorageList };
  /** Returns how much the caller stores, and their quota. */
  "storage.mine": { in: Record<string, never>; out: UserStorage };
  /** Sets how much a user may store. Needs the permission MANAGE_USER_STORAGE. Accepts `base`, which keeps the changes of others. Not for bots. */
  "storage.quota": { in: SetUserQuota; out: UserStorage };
  /** Replaces the stored total of a user by the sum of the user's files. Needs the permission MANAGE_USER_STORAGE. Not for bots. */
  "storage.recount": { in: RecountUserStorage; out: UserStorage };
  /** Changes the default quota and the largest file size. Absent fields keep their value. Needs the permission UPDATE_INSTANCE_SETTINGS. Not for bots. */
  "storage.settings": { in: UpdateStorageSettings; out: Success };
  /** Subscribes a member to a thread that they can read. It succeeds if the member is subscribed already. It is for the author of the thread's first message, the member who named it, and members with MANAGE_THREADS. Needs the permission REPLY_IN_THREADS. */
  "thread.addFollower": { in: AddFollower; out: null };
  /** Returns up to 50 channel threads that the caller follows, the latest first. It lists those that were active or followed in the last 7 days, among the caller's newest 500 subscriptions. Not for bots. */
  "thread.followed": { in: Record<string, never>; out: FollowedThread[] };
  /** Returns up to 1000 followers who can read a thread, the earliest first. It is for bots, the author of the thread's first message, the member who named it, and members with MANAGE_THREADS. Needs the permission READ_MESSAGE. */
  "thread.followers": { in: ListFollowers; out: Follower[] };
  /** Returns a thread's number of replies, and whether the caller is subscribed. Needs the permission READ_MESSAGE. */
  "thread.get": { in: GetThread; out: ThreadMetadata };
  /** Returns a page of a channel's threads, the one with the latest reply first. A page has up to 25 messages that have replies. Needs the permission READ_MESSAGE. */
  "thread.inChannel": { in: ListThreads; out: ChannelThreads };
  /** Returns the threads and posts of a community, the most recently active first. It returns their first messages, at most 200, from the channels that the caller can read. Threads without a name count as not solved. Needs the permission READ_MESSAGE. */
  "thread.inCommunity": { in: ListCommunityThreads; out: Message[] };
  /** Returns a page of the replies in a thread. In the direction "older" it returns the replies before the continuation token, or the newest replies if there is no token. Otherwise it returns the replies after the token, or the oldest replies. Needs the permission READ_MESSAGE. */
  "thread.list": { in: ListReplies; out: ThreadPage };
  /** Removes the name and all replies of a thread. Its first message stays, except in a forum. The last replies of a long thread disappear after the request has ended. Needs the permission MANAGE_THREADS. */
  "thread.remove": { in: RemoveThread; out: Moderated };
  /** Ends a user's subscription to a thread. It succeeds if there is none. It is for the author of the thread's first message, the member who named it, and members with MANAGE_THREADS. Needs the permission REPLY_IN_THREADS. */
  "thread.removeFollower": { in: RemoveFollower; out: null };
  /** Removes the name of a thread or the title of a post. Those who can change the thread can do that, and members with DELETE_ANY_MESSAGE. Needs the permission READ_MESSAGE. */
  "thread.removeName": { in: RemoveThreadName; out: Message };
  /** Sends a message to the thread below another message. It subscribes the caller to the thread. Needs the permission REPLY_IN_THREADS. The message itself arrives as an event. */
  "thread.reply": { in: SendThreadReply; out: Sent };
  /** Makes the caller receive notifications about new replies in a thread. Needs the permission READ_MESSAGE. */
  "thread.subscribe": { in: SubscribeThread; out: null };
  /** Ends the caller's notifications about new replies in a thread. Needs the permission READ_MESSAGE. */
  "thread.unsubscribe": { in: UnsubscribeThread; out: null };
  /** Names the thread below a message in a channel, or changes a named thread. Absent fields keep their value. Any member who can reply can give a thread its first name. After that, only that member, the message's author and members with MANAGE_THREADS can change it. Only the last can lock it. Clients learn of the change from updateMessage. Needs the permission CREATE_MESSAGE. Accepts `base`, which keeps the changes of others. */
  "thread.update": { in: UpdateThread; out: Message };
  /** Lists the accounts that staff have deleted. An item's name is the username. Only for owners of the instance. Not for bots. */
  "trash.accounts": { in: ListTrashedAccounts; out: TrashPage };
  /** Returns a page of a community's deleted channels, the most recently deleted first. It is for members who may delete channels and have the top role. Needs the permission DELETE_CHANNEL. Not for bots. */
  "trash.channels": { in: ListTrashedChannels; out: TrashPage };
  /** Returns a page of the deleted communities that the caller may restore. These are their own, or all for an instance owner. Owners of a community can't undo what the server's staff have deleted. Not for bots. */
  "trash.communities": { in: ListTrashedCommunities; out: TrashPage };
  /** Sets for how many days the trash keeps what is deleted from now on. Only for owners of the instance. Accepts `base`, which keeps the changes of others. Needs a recent `session.reauthenticate`. Not for bots. */
  "trash.configure": { in: TrashSettingsInput; out: TrashSettings };
  /** Returns a page of a community's trash, the most recently deleted first. It has the items of the kinds that the caller may restore, in the channels that they can read. Not for bots. */
  "trash.list": { in: ListTrash; out: CommunityTrashPage };
  /** Deletes an item in a community's trash permanently. Only the community's owner and instance owners may do that. Needs a recent `session.reauthenticate`. Not for bots. */
  "trash.purge": { in: PurgeTrashItem; out: null };
  /** Restores an item from a community's trash. Each kind of item needs its own permission. It gives no permission that the caller couldn't give. Not for bots. */
  "trash.restore": { in: RestoreTrashItem; out: RestoredTrashItem };
  /** Returns for how many days the trash keeps what is deleted. Not for bots. */
  "trash.settings": { in: Record<string, never>; out: TrashSettings };
  /** Shows the caller as typing in a channel or DM for about eight seconds. It is for callers without a socket, and causes the event userTyping. Needs the permission CREATE_MESSAGE. */
  "typing.show": { in: ShowTyping; out: null };
  /** Shows the user as typing in a channel or group. The indicator expires after 8 seconds, so repeat this while the user types. */
  "typing.start": { in: StartTyping; out: null };
  /** Ends the user's typing indicator. */
  "typing.stop": { in: StopTyping; out: null };
  /** Begins a resumable upload under a UUID of the caller's choice. It reserves the file's size in the quota. Repeat the request to learn where to continue; with other values it begins a new upload. An upload expires 24 hours after its last part. */
  "upload.create": { in: CreateUpload; out: Upload };
  /** Cancels an unfinished upload. */
  "upload.discard": { in: UploadKey; out: null };
  /** Returns those of up to 100 users who are no strangers to the caller, even without a friendship or a message: the members of a small community with the audience KNOWN that the caller has joined, and those whose single-use invite the caller has accepted. Not for bots. */
  "user.acquaintances": { in: ListAcquaintances; out: string[] };
  /** Returns one account for administrators. Needs the permission READ_USER. Not for bots. */
  "user.adminGet": { in: GetAccount; out: AdminUser };
  /** Returns a page of all accounts for administrators, the newest first. Needs the permission READ_USER. Not for bots. */
  "user.adminList": { in: ListAccounts; out: AccountPage };
  /** Ends the probation of an account, if it has one. An account that got its access from a session without a fresh login can't do anything irreversible for 7 days. The reply to `retention.status` lists such accounts. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "user.approve": { in: ApproveUser; out: Success };
  /** Bans an account from the server, or ends the ban. Needs the permission BAN_USER. Not for bots. */
  "user.ban": { in: SetUserBan; out: AdminUser };
  /** Bans up to 100 accounts from the server, like `user.ban`. It also closes the open reports and alerts about them in the server's queue. Needs the permission BAN_USER. Not for bots. */
  "user.banMany": { in: BanUsers; out: BannedUsers };
  /** Returns the user with exactly this username. */
  "user.byName": { in: GetUserByName; out: PublicUser };
  /** Deletes the account of another user. Needs the permission DELETE_USER. Not for bots. */
  "user.delete": { in: DeleteUser; out: Success };
  /** Deletes another user's account with all its messages and their files. Others' replies stay. Only instance owners can do this. Without a fresh login, the account goes to the trash, and its messages stay until it is purged. The account's logins end at once. A job then deletes at least about 100,000 messages an hour, and the account at the end. Until then administrators see `deletingSince`. Needs the permission DELETE_USER. Not for bots. */
  "user.erase": { in: EraseUser; out: Success };
  /** Returns which of up to 100 new accounts share a network with a banned one. Each user has at most one hint. It is for those who manage the server's accounts; a community's moderators get no hints. Needs the permission READ_USER. Not for bots. */
  "user.evasionHints": { in: ListEvasionHints; out: EvasionHint[] };
  /** Returns a user's public profile. */
  "user.get": { in: GetUser; out: PublicUser };
  /** Returns a page of all users, ordered by name. Needs the permission READ_USER. Not for bots. */
  "user.list": { in: ListUsers; out: UserPage };
  /** Returns the public profiles of up to 100 users. `userIds` are joined by commas. Unknown and invalid IDs are ignored. */
  "user.multi": { in: GetUsers; out: PublicUser[] };
  /** Returns the caller's own profile. */
  "user.profile": { in: Record<string, never>; out: PublicUser };
  /** Deletes an account in the trash permanently, with its bots. Only for owners of the instance. Needs a recent `session.reauthenticate`. Not for bots. */
  "user.purge": { in: PurgeUser; out: Success };
  /** Creates an account. */
  "user.register": { in: RegisterUser; out: PublicUser };
  /** Deletes a user's avatar or banner, if there is one. It is for those who may ban the user. Needs the permission BAN_USER. Not for bots. */
  "user.removeImage": { in: RemoveProfileImage; out: null };
  /** Restores a deleted account, with the bots that were deleted with it. Large or many accounts finish after the reply. Only for owners of the instance. Not for bots. */
  "user.restore": { in: RestoreUser; out: Success };
  /** Makes a user an instance owner, or an ordinary user again. Needs the permission UPDATE_USER. Not for bots. */
  "user.role": { in: SetUserRole; out: AdminUser };
  /** Searches by a part of the username or display name, among the caller's friends, the members of the caller's DMs, and the members of the communities in which the caller has READ_MEMBER. With the server permission READ_USER, it searches all users. It ignores case and accents, and an empty text matches each of them. Any other user is found only by the exact username. That match comes first, and the rest is sorted by username. */
  "user.search": { in: SearchUsers; out: PublicUser[] };
  /** Returns which of up to 100 users are staff of the server or of the caller's communities. It is for places outside a community, such as DMs. Inside one, clients use `staff` of RoleSummary and the community's owner. Bots and banned accounts are never listed. Not for bots. */
  "user.staff": { in: ListStaff; out: StaffUser[] };
  /** Compares the media server's address with the server's public URL. With it, a client can tell a wrong media address from a firewall. Only over HTTP does it recognize a CDN. Not for bots. */
  "voice.checkAddress": { in: Record<string, never>; out: MediaAddressCheck };
  /** Reports that the caller has turned the sound of a channel's call off, or on again. Needs the permission JOIN_CHANNEL. */
  "voice.deafen": { in: DeafenVoice; out: VoiceNoted };
  /** Reports that the caller has turned the sound of a DM's call off, or on again. Needs the permission READ_MESSAGE. */
  "voice.deafenGroup": { in: DeafenGroupVoice; out: GroupVoiceNoted };
  /** Declines the call of a DM. It causes the event dmVoiceCallDeclined. Needs the permission READ_MESSAGE. */
  "voice.declineGroup": { in: DeclineGroupCall; out: null };
  /** Removes a member from their call. They need a new token to join again. Needs the permission MOVE_PARTICIPANT. */
  "voice.disconnect": { in: DisconnectVoice; out: null };
  /** Returns whether calls work on this server. */
  "voice.health": { in: Record<string, never>; out: VoiceHealth };
  /** Returns the address of the media server. `url` is absent when calls go through this server. */
  "voice.info": { in: Record<string, never>; out: VoiceInfo };
  /** Reports that the caller has joined the call of a channel. It is only a fallback: normally the server learns from the media server who has joined. Needs the permission JOIN_CHANNEL. Not for bots. */
  "voice.join": { in: JoinVoice; out: VoiceNoted };
  /** Reports that the caller leaves the call of a channel. Needs the permission JOIN_CHANNEL. */
  "voice.leave": { in: LeaveVoice; out: VoiceNoted };
  /** Reports that the caller has hung up a call in a DM. Without it, a user who returns soon continues the same call. Needs the permission READ_MESSAGE. */
  "voice.leaveGroup": { in: LeaveGroupVoice; out: null };
  /** Returns who is in the call of a channel. Needs the permission READ_CHANNEL. */
  "voice.list": { in: ListVoice; out: ChannelVoiceUsers };
  /** Returns who is in the call of a direct message group. Needs the permission READ_MESSAGE. */
  "voice.listGroup": { in: ListGroupVoice; out: GroupVoiceUsers };
  /** Returns the channels in which the caller is in a call. */
  "voice.mine": { in: Record<string, never>; out: MyVoice };
  /** Moves a member from their call to another voice channel, even a full one. Both the caller and the member must be allowed to join it. Needs the permission MOVE_PARTICIPANT. */
  "voice.move": { in: MoveVoice; out: null };
  /** Forbids a user in the call of a channel to use the microphone, or allows it again. Needs the permission MUTE_PARTICIPANT. */
  "voice.mute": { in: MuteVoice; out: VoiceMuted };
  /** Reports over a socket that the caller is still in the call of a channel. It has the same effect as `voice.refresh`. Needs the permission JOIN_CHANNEL. */
  "voice.pulse": { in: PulseVoice; out: VoicePulsed };
  /** Asks to speak in a call in which the caller lacks SPEAK. Needs the permission JOIN_CHANNEL. Not for bots. */
  "voice.raiseHand": { in: RaiseHand; out: null };
  /** Reports that the caller is still in the call of a channel. Send it also after muting or unmuting a track. Needs the permission JOIN_CHANNEL. */
  "voice.refresh": { in: RefreshVoice; out: VoiceNoted };
  /** Reports that the caller is in the call of a DM. Needs the permission READ_MESSAGE. */
  "voice.refreshGroup": { in: RefreshGroupVoice; out: GroupVoiceNoted };
  /** `voice.disconnect` for the call of one channel. Needs the permission MOVE_PARTICIPANT. */
  "voice.remove": { in: RemoveVoice; out: Success };
  /** Writes to the server's log why a client could not join a call. */
  "voice.reportFailure": { in: ReportJoinFailure; out: null };
  /** Invites a member of the audience to speak until they leave the call. It ends no timeout or mute. Needs the permission MUTE_PARTICIPANT. */
  "voice.setSpeaker": { in: SetSpeaker; out: null };
  /** Returns what a browser needs to try each network path to a media server. Not for bots. */
  "voice.test": { in: StartConnectionTest; out: ConnectionTest };
  /** Returns a token for joining the call of a channel. It has the caller's own ID and name. Needs the permission JOIN_CHANNEL. Not for bots. `url` is absent when calls go through this server. */
  "voice.token": { in: GetVoiceToken; out: VoiceToken };
  /** Returns a token for joining the call of a DM. Needs the permission READ_MESSAGE. Not for bots. `url` is absent when calls go through this server. */
  "voice.tokenGroup": { in: GetGroupVoiceToken; out: VoiceToken };
  /** Adds a webhook to a text channel or forum. Upload its avatar first, with the resource type MESSAGE_AVATAR and the channel's ID. Needs the permission MANAGE_WEBHOOKS. */
  "webhook.create": { in: CreateWebhook; out: Webhook };
  /** Deletes a webhook. Its messages stay. Needs the permission MANAGE_WEBHOOKS. */
  "webhook.delete": { in: DeleteWebhook; out: null };
  /** Returns the last deliveries of a webhook, the newest first. Needs the permission MANAGE_WEBHOOKS. */
  "webhook.deliveries": { in: ListWebhookDeliveries; out: WebhookDelivery[] };
  /** Returns a webhook to those who may manage the webhooks of its channel. */
  "webhook.get": { in: GetWebhook; out: Webhook };
  /** Returns the webhooks of a channel, the oldest first. Needs the permission MANAGE_WEBHOOKS. */
  "webhook.list": { in: ListWebhooks; out: Webhook[] };
  /** Returns the webhooks that a ban of their creator would stop, in the channels that the caller can read. Needs the permission BAN_USER. Not for bots. */
  "webhook.listForBan": { in: ListWebhooksForBan; out: WebhookSummary[] };
  /** Returns the webhooks that a server ban of up to 100 users would stop, in the channels that the caller can read. Needs the permission BAN_USER. Not for bots. */
  "webhook.listForServerBan": { in: ListWebhooksForServerBan; out: WebhookSummary[] };
  /** Returns the webhooks of all channels in which the caller may manage them, the oldest first. */
  "webhook.listInCommunity": { in: ListCommunityWebhooks; out: Webhook[] };
  /** Gives a webhook a new URL. The old one stops working. Needs the permission MANAGE_WEBHOOKS. */
  "webhook.renew": { in: RenewWebhook; out: Webhook };
  /** Makes a webhook post a message. Needs the permission MANAGE_WEBHOOKS. */
  "webhook.test": { in: TestWebhook; out: null };
  /** Changes a webhook. Earlier messages keep their name and avatar. Needs the permission MANAGE_WEBHOOKS. Accepts `base`, which keeps the changes of others. */
  "webhook.update": { in: UpdateWebhook; out: Webhook };
}

/** What each event carries. */
export interface Events {
  /** Reports that a community's audit log has changed. Only bots that may call `audit.list` get it. It isn't throttled, and "at" can't recover it. */
  "auditLogChanged": ListChanged;
  /** Reports that the user has chosen an availability. The user's own devices get it. */
  "availabilityUpdated": SetAvailability;
  /** Reports that the user has blocked or unblocked someone. Only the devices of the user who blocks get it. */
  "blockUpdated": BlockUpdated;
  /** Reports that a category was created. Only members who have it in their list get it. */
  "categoryCreated": CategoryChanged;
  /** Reports that a category was deleted. Only members who had it in their list get it. */
  "categoryDeleted": CategoryDeleted;
  /** Reports that a category has changed. Only members who have it in their list get it. It also precedes the event of a channel that enters the category, so add the category if you don't know it yet. */
  "categoryUpdated": CategoryChanged;
  /** Reports that a channel was created, or that the user has gained access to it. Members who have the channel in their list get it. */
  "channelCreated": ChannelChanged;
  /** Reports that a channel was deleted, or that the user has lost access to it. Members who had the channel in their list get it. */
  "channelDeleted": ChannelDeleted;
  /** Reports that a channel's overrides have changed, or that it was archived or unarchived. Those who see the channel get it, and should call permission.mineInChannel again. */
  "channelPermissionsUpdated": ChannelPermissionsUpdated;
  /** Reports that a channel has changed. Members who have the channel in their list get it. Add the channel if you don't know it yet. */
  "channelUpdated": ChannelChanged;
  /** Reports that a community's channels were moved. All members get it. It contains only the channels that are neither private nor hidden from anyone. For each other channel that has moved, its readers get channelUpdated. */
  "channelsReordered": ChannelsReordered;
  /** Reports that a bot's commands have changed, so call `command.list` again. The members of the communities in which they have changed get it. Changes of roles, overrides and members also change that list, but have only their own events. */
  "commandsChanged": CommandsChanged;
  /** Reports that a community was deleted. All members get it. */
  "communityDeleted": CommunityDeleted;
  /** Reports that a community's profile, settings or owner have changed. All members get it. Its fields have the current values, as in a Community. */
  "communityUpdated": CommunityUpdated;
  /** Reports that a custom emoji was added. All members of the community get it. */
  "customEmojiCreated": EmojiChanged;
  /** Reports that a custom emoji was deleted. All members of the community get it. Messages keep its ID, so show the text of their spans instead. */
  "customEmojiDeleted": EmojiDeleted;
  /** Reports that a custom emoji has changed. All members of the community get it. */
  "customEmojiUpdated": EmojiChanged;
  /** Reports that a message or a thread reply was deleted. The conversation's readers get it. Inline replies get no event of their own, so also apply it to each replyTo that has this ID as its own or as its parentMessageId. */
  "deleteMessage": MessageDeleted;
  /** Reports that a reply in a thread was deleted. The readers of the channel or DM get it, after deleteMessage. */
  "deleteThreadReply": ThreadReplyDeleted;
  /** Reports to the user's own devices that an app has logged in through the browser. */
  "desktopSignIn": DesktopSignIn;
  /** Reports that the user has closed or reopened a DM. The user's own devices get it. A message or reply reopens a DM without this event. */
  "dmClosedUpdated": DirectClosed;
  /** Reports that the members, name or icon of a group DM have changed. Its members get it, and so does a user who has just left. */
  "dmGroupUpdated": GroupMembers;
  /** Reports that a user has declined the call of a DM. The DM's members get it, and that user's other devices stop ringing. */
  "dmVoiceCallDeclined": CallDeclined;
  /** Reports that a user has started a call in a DM. The DM's members get it, and their clients ring for up to 30 seconds. No dmVoiceUserJoined follows for that user. */
  "dmVoiceCallStarted": CallStarted;
  /** Reports that a user has joined the call of a DM. The DM's members get it. */
  "dmVoiceUserJoined": CallJoined;
  /** Reports that a user has left the call of a DM. The DM's members get it. */
  "dmVoiceUserLeft": CallLeft;
  /** Reports that the recording of the user's screen share can be watched now. The user's own devices get it. */
  "egressSegmentsReady": ReplayReady;
  /** Reports that a friendship or friend request has begun, changed or ended. Both users get it, each with the other's ID. */
  "friendshipUpdated": FriendshipUpdated;
  /** Reports that the client may have missed events, and lists the streams to load again. It is the first event after a resume that couldn't recover everything. A conversation's readers also get it when very many of its old messages are deleted at once. */
  "gap": Gap;
  /** Reports that the user's hold in a community may have changed. The members concerned get it, or all members if those are many. Call permission.mine for the hold. There is no event when a hold expires. */
  "holdChanged": HoldChanged;
  /** Reports that a bot has given its first answer to the user's interaction. The user's own devices get it, possibly before the reply to the request. */
  "interactionAnswered": InteractionAnswered;
  /** Reports that a user has used a bot's command, component or modal. Only that bot gets it, and has 10 seconds to call `interaction.answer`. The server has checked all of its values. */
  "interactionCreated": Interaction;
  /** Reports that a community's invites have changed. Only bots that may call `communityInvite.listAll` get it. It isn't throttled, and "at" can't recover it. */
  "invitesChanged": ListChanged;
  /** Reports that a channel out of focus has lost its last message. Only passive sessions get it. The channel may have no unread messages anymore. Replies in threads don't count. */
  "lastMessageDeleted": LastMessageDeleted;
  /** Reports that `account.linkEvents` has a new entry. The user's own devices get it. */
  "linkEventAdded": LinkEventAdded;
  /** Reports that a community's pause of invites or hold of newcomers has changed. All members get it. There is no event when a lockdown expires. */
  "lockdownChanged": Lockdown;
  /** Reports that the user has become a member of a community. Only the new member gets it; the others get roleAssigned. With `restored`, each member gets it, because the community is back. */
  "memberAddedToCommunity": MemberAdded;
  /** Reports that a member is no longer pending. Only that member gets it. When the rules are removed, all members get it, with `userId` null. */
  "memberApproved": MemberApproved;
  /** Reports that a member has joined, changed or left. Only the community's bots get it. It isn't throttled, and "at" can't recover it. It has the member's state after the change. */
  "memberChanged": MemberChanged;
  /** Reports the rows that have changed in a window of a member list. Only the socket that has opened the window with `member.window` gets it, at most once a second. */
  "memberWindow": MemberWindow;
  /** Reports that a message or thread reply was edited, pinned or unpinned. Only bots that can read the conversation get it. It isn't throttled, and "at" can't recover it. */
  "messageChanged": MessageChanged;
  /** Reports that a message was pinned. The channel's readers get it. In a DM, pins arrive as updateMessage. */
  "messagePinned": MessagePinned;
  /** Reports that the user has saved a message or changed its reminder. The user's own devices get it. It also dismisses the message's reminder from the inbox. */
  "messageSaved": SavedMessage;
  /** Reports that a message was unpinned. The channel's readers get it. It also precedes the deletion of a message that is pinned or has replies, one of which may be pinned. */
  "messageUnpinned": MessageUnpinned;
  /** Reports that messages were deleted. Only bots that can read the conversation get it. It isn't throttled, and "at" can't recover it. It doesn't list the replies of deleted threads. */
  "messagesDeleted": MessagesDeleted;
  /** Reports that the user has muted or unmuted a community or a DM. The user's own devices get it. There is no event when a mute expires. */
  "muteUpdated": MuteUpdated;
  /** Reports a new message in a DM. The DM's members get it. */
  "newDirectMessage": NewMessage;
  /** Reports a new message in a channel. The channel's readers get it. Replies in threads arrive as newThreadReply. */
  "newMessage": NewMessage;
  /** Reports that the user has a new notification. The user's own devices get it. */
  "newNotification": NewNotification;
  /** Reports a new reply in a thread. The readers of the channel or DM get it. */
  "newThreadReply": ThreadReplied;
  /** Reports that a member's nickname was set or removed. All members get it. A nickname also ends with the membership. The operation `nickname.list` returns the current ones. */
  "nicknameChanged": NicknameChanged;
  /** Reports that the user has set or removed a channel's notification level. The user's own devices get it. */
  "notificationLevelUpdated": ChannelLevel;
  /** Reports that an unread notification was read, dismissed or deleted. The user's own devices get it. */
  "notificationRead": NotificationWasRead;
  /** Reports that the user has changed their notification settings. Their own devices get it. */
  "notificationSettingsUpdated": NotificationSettings;
  /** Reports a poll's new results, at most once a second and at its end. The conversation's readers get it. Messages have no results: `poll.list` returns the current ones. */
  "pollUpdated": PollUpdated;
  /** Reports that the user has voted, or withdrawn a vote. The voter's own devices get it. */
  "pollVoteUpdated": PollVoteUpdated;
  /** Reports that the user has marked one or all posts of a forum as read. The user's own devices get it. A post is a message with extra.thread, so its other changes arrive as events about messages. */
  "postRead": PostRead;
  /** Reports that the user's community levels, channel mutes, order, folders or seen events have changed. The user's own devices get it, with all of these preferences. There is no event when a mute expires. */
  "preferencesUpdated": Preferences;
  /** Reports how many members of a community are online. Only a socket with a window of the member list gets it, unless that window is compact. */
  "presence.count": OnlineCount;
  /** Reports which members of a window came online or went offline. Only the socket that has opened the window with `member.window` gets it, and only for a very large community, which has no userOnline and userOffline. */
  "presence.window": PresenceWindow;
  /** Reports a new or edited answer of a bot that only this user sees. The user's own devices get it. */
  "privateAnswer": NewMessage;
  /** Reports that an answer that only this user sees was deleted. The user's own devices get it. */
  "privateAnswerDeleted": MessageDeleted;
  /** Reports that a user has reacted to a message. The conversation's readers get it. Above 100 reactions, reactionRemoved and reactionsCounted can take its place. */
  "reactionAdded": ReactionAdded;
  /** Reports that a reaction was added or removed. Only bots that can read the conversation get it. It isn't throttled, and "at" can't recover it. */
  "reactionChanged": ReactionChanged;
  /** Reports that reactions were removed from a message, and lists those that remain. The conversation's readers get it. Above 100 reactions, one such event without a user stands for all changes of 1 to 30 seconds, including added reactions. */
  "reactionRemoved": ReactionRemoved;
  /** Reports the current counts of a message with over 100 reactions. The conversation's readers get it at most once a second, in the pauses between the reactionRemoved events that combine the changes. */
  "reactionsCounted": ReactionsCounted;
  /** Reports that the user has read a conversation up to a message. The user's own devices get it. In a DM, all members also get one with the reader's userId, username, displayName and avatarUrl, unless the reader has read by sending a message. */
  "readReceiptUpdated": ReadReceiptUpdated | PeerReadUpdated;
  /** Reports that a reminder of a saved message or scheduled event is due. The user's own devices get it. It replaces an earlier reminder with the same ID. */
  "reminderFired": Reminder;
  /** Reports that the user has read or dismissed a reminder, or read all of them. The user's own devices get it. */
  "reminderRead": ReminderWasRead;
  /** Reports that the recording of the user's screen share has failed. The user's own devices get it. */
  "replayBufferFailed": ReplayEnded;
  /** Reports that the recording of the user's screen share has ended. The user's own devices get it. */
  "replayBufferStopped": ReplayEnded;
  /** Reports that an entry of a report queue is new or has changed. Only those who see the entry get it. */
  "reportsChanged": ReportsChanged;
  /** Reports that a member has received a role, or has joined the community. All members get it. After role.assignMany, only the member that it names does, and the others get roleMembersChanged. */
  "roleAssigned": RoleAssigned;
  /** Reports that a role was created or restored. All members of the community get it. */
  "roleCreated": RoleChanged;
  /** Reports that a role was deleted. All members of the community get it. */
  "roleDeleted": RoleDeleted;
  /** Reports that many members may have gained or lost a role at once. All members of the community get it, after `role.assignMany` or a restore from the trash. */
  "roleMembersChanged": RoleChanged;
  /** Reports that a member has lost a role. All members of the community get it, but after `role.assignMany` only that member does. */
  "roleUnassigned": RoleUnassigned;
  /** Reports that a role or its position has changed. All members of the community get it. */
  "roleUpdated": RoleChanged;
  /** Reports that the user has removed a saved message. The user's own devices get it. It also dismisses the message's reminder from the inbox. */
  "savedMessageRemoved": SavedMessageRemoved;
  /** Reports a new scheduled event to the members who see it. When an event moves to another place, those who gain it get this too. */
  "scheduledEventCreated": ScheduledEvent;
  /** Reports that a scheduled event was deleted, to the members who saw it. When an event moves to another place, those who lose it get this too. */
  "scheduledEventDeleted": ScheduledEvent;
  /** Reports that a member's interest in a scheduled event has changed. Only the member's own devices and the bots that see the event get it. */
  "scheduledEventInterest": Interest;
  /** Reports that a scheduled event has changed. The members who see it get it. */
  "scheduledEventUpdated": ScheduledEvent;
  /** Reports that a sound was added or restored. All members of the community get it. */
  "soundboardSoundCreated": SoundChanged;
  /** Reports that a sound was deleted. All members of the community get it. */
  "soundboardSoundDeleted": SoundChanged;
  /** Reports that the name or the emoji of a sound has changed. All members of the community get it. */
  "soundboardSoundUpdated": SoundChanged;
  /** Reports a new or changed entry of `staffMessage.list`. The user's own devices get it. */
  "staffMessageUpdated": StaffMessage;
  /** Reports that a sticker was added, restored or changed. All members of the community get it. */
  "stickerChanged": StickerChanged;
  /** Reports that a sticker was deleted. All members of the community get it. */
  "stickerDeleted": StickerDeleted;
  /** Reports that the thread below a message has begun, is gone, or has a new name or state. Only bots that can read the conversation get it. It isn't throttled, and "at" can't recover it. A thread is created by its name or by its first reply, whichever comes first. A post has no such event, because its message creates it. */
  "threadChanged": ThreadChanged;
  /** Reports that the number of replies in a thread has changed. The readers of the channel or DM get it. */
  "threadReplyCountUpdated": ThreadReplyCount;
  /** Reports that the user has subscribed to a thread, or unsubscribed. The user's own devices get it after `thread.subscribe` and `thread.unsubscribe`. */
  "threadSubscriptionUpdated": ThreadSubscription;
  /** Reports that a member's timeout was ended early. All members of the community get it. */
  "timeoutRemoved": TimeoutRemoved;
  /** Reports that a channel out of focus has new messages. Only sessions in the mode "focused" get it. A passive session gets it once, at the first such message, and the others get counts of what they have not received. */
  "unread": UnreadOutOfFocus;
  /** Reports that the user has marked messages as unread again. The user's own devices get it, and should load the unread notifications again. */
  "unreadUpdated": Unread;
  /** Reports that a message or a thread reply has changed, and has its new state. The conversation's readers get it. Inline replies get no event when their original changes, so also apply it to each replyTo with this ID. */
  "updateMessage": NewMessage;
  /** Reports that a reply in a thread was changed, pinned or unpinned. The readers of the channel or DM get it. */
  "updateThreadReply": ThreadReplied;
  /** Reports that a user was banned from a community. All members get it, and so does the user if they were one. Of the users in one raid.ban, other members hear only about the first, while bots hear about all. */
  "userBanned": UserBanned;
  /** Reports that an account was deleted. The members of its communities and DMs get it. */
  "userDeleted": UserDeleted;
  /** Reports that a member was removed from a community, or has left it. The removed user and all members get it, but a voluntary departure is reported only to the user who left. Of the users in one raid.kick, other members hear only about the first, while bots hear about all. */
  "userKicked": UserKicked;
  /** Reports that a user has gone offline or become invisible. Friends and the members of the user's DMs and communities get it, except in very large communities. */
  "userOffline": UserPresence;
  /** Reports that a user has come online, or that their availability has changed. Friends and the members of the user's DMs and communities get it, except in very large communities. */
  "userOnline": UserPresence;
  /** Reports that a user's profile has changed. The user's own devices get it, and so do their friends and the members of their communities and DMs. */
  "userProfileUpdated": ProfileUpdated;
  /** Reports that a deleted account is back. The members of its communities and DMs get it. */
  "userRestored": UserDeleted;
  /** Reports that a member was timed out. All members of the community get it. */
  "userTimedOut": UserTimedOut;
  /** Reports that a user has started or stopped typing. The conversation's readers get it, for at most five users at a time. Hide the indicator after 8 seconds unless the event is repeated. */
  "userTyping": UserTyping;
  /** Reports that a user's ban was lifted. The community's members get it, but not that user. */
  "userUnbanned": UserUnbanned;
  /** Reports that a user has joined the call of a channel. The channel's readers and the users in the call get it. */
  "voiceChannelUserJoined": VoiceJoined;
  /** Reports that a user has left the call of a channel. The channel's readers, the users in the call and that user get it. */
  "voiceChannelUserLeft": VoiceChanged;
  /** Reports that a user's state in the call of a channel has changed, as by a mute. The channel's readers and the users in the call get it. */
  "voiceChannelUserUpdated": VoiceChanged;
  /** Reports that a moderator has moved the user to another call, or disconnected them. Only that user gets it. The client that is in the call joins the other one. The media server may disconnect it before or after this event. */
  "voiceMoved": VoiceMoved;
  /** Reports who in the call of a channel is now muted, on camera or streaming. The channel's readers and the users in the call get it, at most once a second. Send `voice.refresh` after you mute a track. */
  "voiceTracksChanged": VoiceTracksChanged;
  /** Reports that a user's vote in a poll has changed. Only bots that can read the conversation get it. It isn't throttled, and "at" can't recover it. */
  "voteChanged": VoteChanged;
  /** Reports that a webhook was created. The channel's readers get it. */
  "webhookCreated": WebhookChanged;
  /** Reports that a webhook was deleted. The channel's readers get it. */
  "webhookDeleted": WebhookChanged;
  /** Reports that a webhook was changed or has a new URL. The channel's readers get it; after a move, those of both channels. */
  "webhookUpdated": WebhookChanged;
}

export interface AcceptFriend {
  /** of the friendship, not of the user */
  id: string;
}

export interface AcceptInvite {
  code: string;
}

export interface AcceptRules {
  communityId: string;
}

/** Lists the communities of the invite, also those that the caller had joined before. */
export interface AcceptedInvite {
  communityIds: string[];
  joined: InviteOutcome[];
  skipped: InviteOutcome[];
}

/** The email address of the caller. */
export interface AccountEmail {
  address: string | null;
  /** only a confirmed address gets reset links and notices */
  isConfirmed: boolean;
  language: string;
  /** replaces address when the link that was sent to it is used */
  pendingAddress: string | null;
  /** the address gets a summary of missed mentions and DMs */
  summary: boolean;
  /** the mail server has refused the email to pendingAddress */
  wasRefused: boolean;
}

/** The answer to `language.set`. */
export interface AccountLanguage {
  language: string;
}

/** Contains accounts. */
export interface AccountPage {
  /** for the next page; absent on the last one */
  continuationToken?: string;
  users: AdminUser[];
}

export type Action = "DELETE_MESSAGE" | "DELETE_CHANNEL" | "DELETE_COMMUNITY" | "DELETE_INVITE" | "DELETE_USER" | "DELETE_ROLE" | "DELETE_ALIAS_GROUP" | "DELETE_ALIAS_GROUP_MEMBER" | "DELETE_INSTANCE_INVITE" | "DELETE_MEMBER" | "DELETE_REACTION" | "CREATE_MESSAGE" | "CREATE_CHANNEL" | "CREATE_COMMUNITY" | "CREATE_INVITE" | "CREATE_ROLE" | "CREATE_ALIAS_GROUP" | "CREATE_ALIAS_GROUP_MEMBER" | "CREATE_INSTANCE_INVITE" | "CREATE_MEMBER" | "CREATE_REACTION" | "JOIN_CHANNEL" | "READ_MESSAGE" | "READ_CHANNEL" | "READ_COMMUNITY" | "READ_ALL_COMMUNITIES" | "READ_USER" | "READ_ROLE" | "READ_ALIAS_GROUP" | "READ_ALIAS_GROUP_MEMBER" | "READ_INSTANCE_INVITE" | "READ_MEMBER" | "UPDATE_COMMUNITY" | "UPDATE_CHANNEL" | "UPDATE_USER" | "UPDATE_ROLE" | "UPDATE_ALIAS_GROUP" | "UPDATE_ALIAS_GROUP_MEMBER" | "UPDATE_INSTANCE_INVITE" | "UPDATE_MEMBER" | "CAPTURE_REPLAY" | "READ_INSTANCE_SETTINGS" | "UPDATE_INSTANCE_SETTINGS" | "READ_INSTANCE_STATS" | "MANAGE_USER_STORAGE" | "BAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "UNBAN_USER" | "PIN_MESSAGE" | "UNPIN_MESSAGE" | "DELETE_ANY_MESSAGE" | "VIEW_BAN_LIST" | "VIEW_MODERATION_LOGS" | "MUTE_PARTICIPANT" | "MANAGE_EMOJIS" | "CREATE_SOUNDBOARD_SOUND" | "DELETE_SOUNDBOARD_SOUND" | "READ_SOUNDBOARD_SOUND" | "ATTACH_FILES" | "SPEAK" | "VIDEO" | "SCREEN_SHARE" | "MANAGE_CHANNEL_PERMISSIONS" | "MANAGE_WEBHOOKS" | "MENTION_EVERYONE" | "CHANGE_NICKNAME" | "MANAGE_NICKNAMES" | "EMBED_LINKS" | "CREATE_POLL" | "MANAGE_THREADS" | "MOVE_PARTICIPANT" | "REPLY_IN_THREADS" | "CREATE_EVENTS" | "MANAGE_EVENTS";

/** A line of buttons, or one select menu, below a message. */
export interface ActionRow {
  /** the row stands above this embed, counted from 1; 0: below the message */
  beforeEmbed?: number;
  components: Component[];
  /** means something only to the bot */
  id?: number;
}

/** A line of buttons, or one select menu, below a message. */
export interface ActionRowInput {
  /** the row stands above this embed, counted from 1; 0: below the message */
  beforeEmbed?: number;
  components: ComponentInput[];
  /** means something only to the bot */
  id?: number;
}

export interface Activity {
  /** The user is away, so notifications are also sent as push messages. */
  idle?: boolean;
}

export interface AddAliasMember {
  groupId: string;
  userId: string;
}

export interface AddAttachment {
  /** absent: reports that an upload has failed */
  fileId?: string | null;
  /** of the message */
  id: string;
}

export interface AddAuthenticator {
  code: string;
}

export interface AddBot {
  actions?: Action[] | null;
  botId: string;
  communityId: string;
}

export interface AddChannelMember {
  channelId: string;
  userId: string;
}

export interface AddDirectMembers {
  id: string;
  userIds: string[];
}

export interface AddFollower {
  parentMessageId: string;
  userId: string;
}

export interface AddGuards {
  communityId: string;
}

export interface AddMember {
  communityId: string;
  userId: string;
}

export interface AddPasskey {
  name: string;
  passkey: unknown;
}

export interface AddReaction {
  emoji: string;
  messageId: string;
}

export interface AddWord {
  word: string;
}

/** A user as administrators see them. */
export interface AdminUser {
  /** a file ID */
  avatarUrl: string | null;
  banReason?: string;
  banned: boolean;
  bannedAt: string | null;
  bannedById: string | null;
  /** a file ID */
  bannerUrl: string | null;
  bio: string | null;
  bot?: boolean;
  createdAt: string;
  /** the account is being deleted; null: it is not */
  deletingSince: string | null;
  displayName: string | null;
  email: string | null;
  /** of the last 30, the newest first */
  formerUsernames?: string[];
  hasPassword: boolean;
  id: string;
  /** null: the user has never connected */
  lastSeen: string | null;
  /** to a provider of single sign-on */
  linked: boolean;
  /** the author of imported messages, who has no account yet */
  placeholder?: boolean;
  /** the end of the trash's period for what the ban has cleaned up */
  restorableUntil?: string;
  /** OWNER: an instance owner */
  role: "OWNER" | "USER";
  /** a text that the user has set */
  status: string | null;
  /** absent: the status stays */
  statusExpiresAt?: string;
  statusUpdatedAt: string | null;
  storageQuotaBytes: number;
  storageUsedBytes: number;
  username: string;
  verified: boolean;
}

/** A named group of members. A message can mention all of them at once by the group's name. */
export interface AliasGroup {
  communityId: string;
  createdAt: string;
  id: string;
  memberCount: number;
  /** the short profile of each member */
  members: Author[];
  name: string;
}

/** An alias group without its members. */
export interface AliasSummary {
  communityId: string;
  id: string;
  memberCount: number;
  name: string;
}

/** Says which mentions of a text notify. The others become plain text. */
export interface AllowedMentions {
  allRoles?: boolean;
  allUsers?: boolean;
  /** @here, @channel and mention groups */
  everyone?: boolean;
  roleIds?: string[];
  userIds?: string[];
}

export interface AnswerContent {
  attachments?: string[];
  rich?: RichContent | null;
  silent?: boolean;
  /** A new message needs at least one span, whose text may be empty. An edit needs none. */
  spans?: SpanInput[];
}

export interface AnswerInteraction {
  choices?: ChoiceInput[] | null;
  /** The body of message.send without the conversation, or with UPDATE that of message.edit. */
  content?: AnswerContent | null;
  id: string;
  modal?: ModalInput | null;
  /** with MESSAGE and THINKING */
  private?: boolean | null;
  type: "MESSAGE" | "THINKING" | "UPDATE" | "DEFERRED_UPDATE" | "CHOICES" | "MODAL";
}

/** The reply to `interaction.answer`. */
export interface AnswerResult {
  /** with MESSAGE, THINKING and UPDATE */
  message?: Message;
}

/** The current state of the sanction that a user has appealed. The user's words are the entry's only Complaint. */
export interface Appeal {
  createdAt: string;
  endsAt: string | null;
  kind: "warning" | "timeout" | "kick" | "ban" | "removal";
  liftedAt: string | null;
  reason: string;
}

export interface AppealSanction {
  /** of the StaffMessage about the sanction */
  id: string;
  text: string;
}

/** Contains the colors that a user has chosen for the client. */
export interface Appearance {
  accentColor: string;
  /** #rrggbb */
  baseColor: string;
  createdAt: string;
  /** another name for `baseColor` */
  customBaseColor: string;
  /** null: `baseColor` and `intensity` apply */
  customDark: CustomLook | null;
  /** another name for `intensity` */
  customIntensity: string;
  /** the same */
  customLight: CustomLook | null;
  /** null: `customDark` applies */
  darkTheme: string | null;
  id: string;
  intensity: string;
  /** null: `customLight` applies */
  lightTheme: string | null;
  /** clients load pictures from other sites; the built-in one never does */
  loadRemoteContent: boolean;
  /** the operating system chooses between dark and light */
  matchSystem: boolean;
  themeMode: string;
  updatedAt: string;
  userId: string;
}

/** A user's request to join a community. */
export interface Application {
  /** empty after a withdrawal */
  answers: ApplicationAnswer[];
  expiresAt: string;
  /** absent while it's open */
  outcome?: "approved" | "declined" | "withdrawn" | "expired";
  /** the reviewer's */
  reason?: string;
  /** when the user can apply again */
  retryAt?: string;
}

/** Has a question as it was asked. */
export interface ApplicationAnswer {
  answer: string;
  question: string;
}

/** Has a question as it was asked. */
export interface ApplicationAnswerInput {
  answer: string;
  question: string;
}

/** Says what has become of the applications of a request. It leaves out those that weren't open. */
export interface ApplicationDecisions {
  decided: string[];
  /** they stay open */
  skipped: SkippedApplication[];
}

/** A community that the caller can apply to with an invite. */
export interface ApplicationForm {
  /** of the invite */
  code: string;
  communityId: string;
  communityName: string;
  questions: string[];
  /** false: accept the invite instead */
  required: boolean;
}

/** A community's choice of whether users who have an invite must apply to join. */
export interface ApprovalSettings {
  questions: string[];
  required: boolean;
}

export interface ApproveApplications {
  /** approves declined applications instead of open ones */
  afterAll?: boolean | null;
  communityId: string;
  /** skips only those who are banned */
  force?: boolean | null;
  /** the applicants see it */
  reason?: string | null;
  /** The IDs of the applications in `report.list`. */
  reportIds: string[];
}

export interface ApproveMember {
  communityId: string;
  userId: string;
}

export interface ApproveUser {
  id: string;
}

export interface AroundGroupMessage {
  /** With "people", the reply also has the users that the page shows. */
  details?: "people" | null;
  groupId: string;
  /** for the whole page, not for each direction */
  limit?: number;
  messageId: string;
}

export interface AroundMessage {
  channelId: string;
  /** With "people", the reply also has the users that the page shows. */
  details?: "people" | null;
  /** for the whole page, not for each direction */
  limit?: number;
  messageId: string;
}

/** Contains messages, the newest first. To get the next page in a direction, a client passes that direction's token to `message.list` or `message.listGroup`. A token is absent if its direction has no more messages. */
export interface AroundPage {
  /** only on request */
  details?: PageDetails;
  messages: Message[];
  newerContinuationToken?: string;
  olderContinuationToken?: string;
}

export interface ArrangeCommunities {
  communities: ListedCommunity[];
}

/** The reply to `arrival.invite`. */
export interface ArrivalInvite {
  community: InvitedTo;
  providerId: string;
}

export interface AssignInstanceRole {
  roleId: string;
  userId: string;
}

export interface AssignMany {
  /** false: take the role */
  assigned: boolean;
  communityId: string;
  roleId: string;
  userIds: string[];
}

export interface AssignRole {
  communityId: string;
  roleId: string;
  userId: string;
}

/** A file of a message. */
export interface Attachment {
  /** alt text */
  description?: string;
  fileType: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  filename: string;
  hasThumbnail: boolean;
  /** as for `width` */
  height: number | null;
  id: string;
  /** only for a voice message */
  memo?: Memo;
  mimeType: string;
  /** bytes */
  size: number;
  /** pixels, after rotation; null: not a picture or video, or not known */
  width: number | null;
}

/** The largest sizes of attachments, in bytes, by their media type. */
export interface AttachmentCaps {
  audioBytes: number;
  /** all other types */
  documentBytes: number;
  imageBytes: number;
  videoBytes: number;
}

/** The change of one field. For a list, `before` has the removed items and `after` the added ones, unless only their order has changed. */
export interface AuditChange {
  /** absent: there is no value */
  after?: unknown;
  /** absent: there was no value */
  before?: unknown;
  field: string;
  /** the role or user that the field is about; the zero ID: everyone */
  of?: string;
  /** how many items of long lists are left out */
  omitted?: number;
  /** The whole override before a change of its allowed or denied actions. Absent: the override is new, or the entry is from an earlier release. */
  previous?: unknown;
}

/** An entry of an audit log. */
export interface AuditEntry {
  /** null unless the source is a user whose account still exists */
  actorId: string | null;
  /** the zero ID stands for a channel or category that the caller can't see */
  changes: AuditChange[];
  channelId: string | null;
  createdAt: string;
  /** The entry is about a channel or category that the caller can't see, so all fields below are empty. */
  hidden: boolean;
  id: string;
  /** usually the name of an operation, such as role.update */
  kind: string;
  reason: string | null;
  source: "USER" | "COMMAND_LINE" | "AUTOMOD" | "RAID_PROTECTION" | "SSO" | "SERVER";
  /** what was changed, such as a role */
  targetId: string | null;
  /** at the time of the change */
  targetName: string | null;
  /** the affected user's account no longer exists */
  userDeleted: boolean;
  /** the affected user, such as the author of a message */
  userId: string | null;
}

export type AuditKind = "account.removeFactors" | "account.resetLink" | "account.setPassword" | "alias.addMember" | "alias.create" | "alias.delete" | "alias.removeMember" | "alias.rename" | "alias.setMembers" | "application.approve" | "application.configure" | "application.decline" | "automod.create" | "automod.delete" | "automod.update" | "backup.deleteAll" | "backup.download" | "backup.replaceKeys" | "backup.schedule" | "backup.start" | "bot.add" | "bot.remove" | "category.create" | "category.delete" | "category.move" | "category.rename" | "channel.create" | "channel.delete" | "channel.move" | "channel.moveDown" | "channel.moveUp" | "channel.purge" | "channel.restore" | "channel.update" | "channelmember.add" | "channelmember.remove" | "community.create" | "community.delete" | "community.loseOwner" | "community.purge" | "community.remove" | "community.restore" | "community.setOwner" | "community.update" | "communityInvite.create" | "communityInvite.delete" | "communityInvite.revoke" | "email.deleteSettings" | "email.saveSettings" | "email.test" | "emoji.create" | "emoji.delete" | "emoji.rename" | "forum.create" | "forum.update" | "guard.add" | "guard.choose" | "import.create" | "import.delete" | "import.discord" | "import.semaphore" | "import.start" | "instance.requireFactor" | "instance.setIcon" | "instance.setTerms" | "instance.update" | "instanceRole.assign" | "instanceRole.create" | "instanceRole.delete" | "instanceRole.unassign" | "instanceRole.update" | "invite.create" | "invite.delete" | "joining.approve" | "joining.update" | "member.add" | "member.remove" | "message.delete" | "message.pin" | "message.remove" | "message.removeMany" | "message.unpin" | "moderation.addNote" | "moderation.ban" | "moderation.deafen" | "moderation.deleteNote" | "moderation.kick" | "moderation.mute" | "moderation.removeTimeout" | "moderation.timeout" | "moderation.unban" | "moderation.undeafen" | "moderation.unmute" | "moderation.warn" | "moderation.withdrawWarning" | "nickname.set" | "node.drain" | "override.change" | "override.changeOfCategory" | "override.set" | "override.setOfCategory" | "override.sync" | "placeholder.link" | "placeholder.memberLink" | "poll.end" | "preview.remove" | "publication.delete" | "publication.set" | "quarantine.add" | "quarantine.delete" | "quarantine.release" | "raid.ban" | "raid.detect" | "raid.kick" | "raid.release" | "raid.setLockdown" | "raid.updateSettings" | "reaction.clear" | "report.close" | "report.closeOnServer" | "report.deleteMessage" | "role.assign" | "role.assignMany" | "role.create" | "role.delete" | "role.forceDelete" | "role.reorder" | "role.reset" | "role.setOfMember" | "role.unassign" | "role.update" | "scheduledEvent.create" | "scheduledEvent.delete" | "scheduledEvent.setOccurrence" | "scheduledEvent.update" | "session.revokeAll" | "sound.create" | "sound.delete" | "sound.update" | "sso.deleteProvider" | "sso.require" | "sso.saveProvider" | "sticker.create" | "sticker.delete" | "sticker.update" | "storage.quota" | "storage.recount" | "storage.settings" | "thread.addFollower" | "thread.remove" | "thread.removeFollower" | "thread.removeName" | "thread.update" | "trash.configure" | "trash.purge" | "trash.restore" | "user.approve" | "user.ban" | "user.banMany" | "user.delete" | "user.erase" | "user.purge" | "user.removeImage" | "user.restore" | "user.role" | "voice.disconnect" | "voice.move" | "voice.mute" | "voice.remove" | "voice.setSpeaker" | "webhook.create" | "webhook.delete" | "webhook.renew" | "webhook.test" | "webhook.update";

/** A page of an audit log, the newest entries first. */
export interface AuditLog {
  /** null on the last page */
  continuationToken: string | null;
  entries: AuditEntry[];
  /** The names of the roles, channels, categories and communities that the entries refer to, by ID. */
  names: Record<string, string>;
  /** The users that the entries refer to. */
  users: PublicUser[];
}

/** Has the secret for an authenticator app. It takes effect with `account.addAuthenticator`. */
export interface AuthenticatorSetup {
  /** base32 */
  secret: string;
  /** for a QR code */
  uri: string;
}

/** The public profile of a message's author. */
export interface Author {
  /** a file ID, not a URL */
  avatarUrl: string | null;
  displayName: string | null;
  id: string;
  username: string;
}

export interface AuthorizeDesktop {
  codeChallenge: string;
  codeChallengeMethod: "S256";
  /** without it, the session needs reauthentication */
  password?: string | null;
}

/** Describes a hit of an AutoMod rule. */
export interface AutoModAlert {
  blocked: boolean;
  matched: string;
  /** the user has kept sending after being asked to wait */
  pushing?: boolean;
  removedCopies?: boolean;
  ruleId: string;
  ruleName: string;
  text: string;
  timeoutSeconds: number;
}

/** Says why AutoMod has blocked something. It doesn't reveal what matched. */
export interface AutoModBlock {
  /** the rule's kind, or `LENGTH` */
  cause: "WORDS" | "LINKS" | "INVITES" | "MENTIONS" | "REPEATS" | "NEW_ACCOUNTS" | "LENGTH";
  explanation?: string;
}

/** A rule of a community. */
export interface AutoModRule {
  /** only younger accounts are checked; 0: all; NEW_ACCOUNTS needs it */
  accountAgeHours?: number;
  alert?: boolean;
  /** exceptions: words, or sites for LINKS and INVITES */
  allowed?: string[];
  /** a rule needs `block`, `alert` or `timeoutSeconds` */
  block?: boolean;
  /** otherwise bots and webhooks are exempt */
  checkBots?: boolean;
  /** absent: the rule is off */
  enabled: boolean;
  /** those outside the caller's list are neither shown nor changed */
  exemptChannelIds?: string[];
  exemptRoleIds?: string[];
  /** for the sender of a blocked message */
  explanation?: string;
  id: string;
  kind: "WORDS" | "LINKS" | "INVITES" | "MENTIONS" | "REPEATS" | "NEW_ACCOUNTS" | "ALLOWANCE";
  /** The most mentions that MENTIONS allows, or channels within a minute that REPEATS allows for one text, file or link. REPEATS also allows three times as many copies anywhere. Both kinds need it. */
  limit?: number;
  name: string;
  /** regular expressions in the syntax of RE2; WORDS needs these or `words` */
  patterns?: string[];
  /** REPEATS with `block` moves the earlier copies to the trash; needs DELETE_ANY_MESSAGE */
  removeCopies?: boolean;
  /** domains, optionally with the start of a path */
  sites?: string[];
  /** otherwise rules on text also check the names of members */
  skipNames?: boolean;
  /** REPEATS ignores texts under 16 letters without a link or file */
  skipShort?: boolean;
  /** needs TIMEOUT_USER */
  timeoutSeconds?: number;
  /** whole words or phrases; a * at either end lets the word continue there */
  words?: string[];
}

/** What a rule catches and what happens then. Fields that the kind doesn't use are dropped. */
export interface AutoModSettings {
  /** only younger accounts are checked; 0: all; NEW_ACCOUNTS needs it */
  accountAgeHours?: number;
  alert?: boolean;
  /** exceptions: words, or sites for LINKS and INVITES */
  allowed?: string[];
  /** a rule needs `block`, `alert` or `timeoutSeconds` */
  block?: boolean;
  /** otherwise bots and webhooks are exempt */
  checkBots?: boolean;
  /** absent: the rule is off */
  enabled?: boolean;
  /** those outside the caller's list are neither shown nor changed */
  exemptChannelIds?: string[];
  exemptRoleIds?: string[];
  /** for the sender of a blocked message */
  explanation?: string;
  kind: "WORDS" | "LINKS" | "INVITES" | "MENTIONS" | "REPEATS" | "NEW_ACCOUNTS" | "ALLOWANCE";
  /** The most mentions that MENTIONS allows, or channels within a minute that REPEATS allows for one text, file or link. REPEATS also allows three times as many copies anywhere. Both kinds need it. */
  limit?: number;
  name: string;
  /** regular expressions in the syntax of RE2; WORDS needs these or `words` */
  patterns?: string[];
  /** REPEATS with `block` moves the earlier copies to the trash; needs DELETE_ANY_MESSAGE */
  removeCopies?: boolean;
  /** domains, optionally with the start of a path */
  sites?: string[];
  /** otherwise rules on text also check the names of members */
  skipNames?: boolean;
  /** REPEATS ignores texts under 16 letters without a link or file */
  skipShort?: boolean;
  /** needs TIMEOUT_USER */
  timeoutSeconds?: number;
  /** whole words or phrases; a * at either end lets the word continue there */
  words?: string[];
}

/** One attempt to back up the server. */
export interface Backup {
  /** Each backup in the destination rereads a share of the files that earlier ones have stored. */
  checkedFiles: number;
  /** could not be repaired */
  damagedFiles: number;
  error: string;
  files: number;
  isEncrypted: boolean;
  isRunning: boolean;
  /** it was in the destination during the last backup */
  isStored: boolean;
  kind: "SCHEDULED" | "MANUAL" | "COMMAND" | "DOWNLOAD";
  /** those of the files that the storage didn't have */
  missingFiles: number;
  /** for rookery restore --backup; empty for a command or a download */
  name: string;
  repairedFiles: number;
  startedAt: string;
}

/** Codes that stand in for a second factor. They are shown once, because the server stores only their hashes. */
export interface BackupCodes {
  /** empty if the account keeps its codes, as when it adds another factor */
  backupCodes: string[];
}

/** Describes a server's backups to its owners. */
export interface BackupStatus {
  /** a folder or a bucket; empty: the server stores no backups */
  destination: string;
  /** Says why the node that answers can't use the destination. Then `health` is FAILED, even without an attempt. */
  destinationProblem: string;
  former: FormerBackups[];
  health: "OK" | "PENDING" | "NONE" | "FAILED" | "OVERDUE" | "OFF";
  /** the server was restored with --copy */
  isCopy: boolean;
  /** the destination is the default, so owners can turn the schedule on and off */
  isDataFolder: boolean;
  /** new backups in the destination are encrypted to the operator's public key */
  isEncrypted: boolean;
  /** how many scheduled backups are kept */
  keep: number;
  /** how many older backups are kept, one for each month */
  keepMonthly: number;
  /** how many older backups are kept, one for each week */
  keepWeekly: number;
  /** changes when the server's keys are replaced */
  keyId: string;
  /** Means that the destination is the default one in the bucket of the uploads, so that backups don't copy them. */
  lacksUploads: boolean;
  /** to store a backup in the destination */
  lastAttempt: Backup | null;
  /** of any kind */
  lastSuccess: Backup | null;
  /** null: there is no schedule */
  nextAt: string | null;
  /** folders in the destination that this server never deletes from */
  otherSeries: number;
  /** newest first */
  stored: Backup[];
}

/** A current ban. */
export interface Ban {
  /** always true */
  active: boolean;
  communityId: string;
  createdAt: string;
  /** null: never */
  expiresAt: string | null;
  id: string;
  moderator: PublicUser | null;
  /** null if the moderator's account was deleted */
  moderatorId: string | null;
  reason: string | null;
  user: PublicUser | null;
  userId: string;
}

export interface BanMember {
  communityId: string;
  /** Also deletes what the user wrote in any channel during this time before the ban, at most 7 days. */
  deleteMessageSeconds?: number | null;
  /** absent: never; date only: end of that day */
  expiresAt?: string | null;
  reason?: string | null;
  userId: string;
}

export interface BanRaiders {
  communityId: string;
  /** Also deletes what they wrote in any channel since this time, but at most 30 days back. */
  deleteMessagesSince?: string | null;
  reason?: string | null;
  userIds: string[];
}

export interface BanUsers {
  deleteMessageSeconds?: number | null;
  reason?: string | null;
  userIds: string[];
}

/** The answer to `raid.ban` and `raid.kick`. */
export interface BannedRaiders {
  /** without those who aren't newcomers, or whom the caller doesn't outrank */
  userIds: string[];
}

/** The reply to `user.banMany`. */
export interface BannedUsers {
  /** without those whom the caller can't ban, and those who don't exist */
  userIds: string[];
}

export interface BlockUpdated {
  blocked: boolean;
  /** who was blocked or unblocked */
  userId: string;
}

export interface BlockUser {
  userId: string;
}

/** Answers `block.get`. */
export interface Blocked {
  blocked: boolean;
}

/** A bot as its owner and the bot itself see it. */
export interface Bot {
  /** from the server */
  banned: boolean;
  /** how many have it as a member */
  communities: number;
  createdAt: string;
  /** false: only its owner can add it to communities */
  isPublic: boolean;
  /** null: the account was deleted */
  ownerId: string | null;
  /** the last login or REST request, to the minute; null: none with this token */
  tokenUsedAt: string | null;
  /** displayName is its name, and bio its description */
  user: PublicUser;
}

/** A registered command. */
export interface BotCommand {
  /** a user must have every permission of the community */
  adminsOnly?: boolean;
  botId: string;
  /** absent: global, for all communities and DMs of the bot */
  communityId?: string;
  /** the type CHAT needs it, and the others have none */
  description?: string;
  /** translations by locale */
  descriptions?: Record<string, string>;
  /** Keeps what a bot has sent and the other fields don't give back, so that it reads what it wrote. */
  discord?: DiscordCommandFields;
  id: string;
  name: string;
  /** translations by locale, such as "de" */
  names?: Record<string, string>;
  /** permissions that a user must have in the channel */
  needs?: Action[];
  notInDms?: boolean;
  onlyInDms?: boolean;
  options?: CommandOption[];
  /** by default CHAT */
  type: "CHAT" | "USER" | "MESSAGE";
  updatedAt: string;
}

/** What a manager sees before adding a bot. */
export interface BotOffer {
  /** that the link's permissions stand for */
  actions: Action[];
  owner: PublicUser;
  user: PublicUser;
}

/** A request to the Discord API that was refused. A repetition replaces it. */
export interface BotRefusal {
  at: string;
  /** the error code of Discord's API; 0: none */
  code: number;
  /** the action that the request needs, if that may be the reason */
  permission: string;
  /** in English */
  reason: string;
  /** the method and the path, without secrets */
  request: string;
  status: number;
}

/** A bot with a new token. The server stores only a hash, so it can't show the token again. */
export interface BotWithToken {
  bot: Bot;
  token: string;
}

/** Names a field of a request and the validation rule that it breaks. */
export interface BrokenRule {
  field: string;
  limit?: number;
  rule: string;
}

export interface BrowseMembers {
  communityId: string;
  limit?: number;
  offset?: number;
  /** by username or joining; default: newest */
  order?: "newest" | "oldest" | "name" | null;
  /** a part of a name */
  query?: string | null;
  roleId?: string | null;
  /** "new" members have joined in the last 7 days. Those with "noRole" have none besides Member. */
  status?: "new" | "noRole" | "pending" | "timedOut" | "bot" | null;
}

/** Says whether the caller has a feed. */
export interface CalendarFeed {
  /** null: the caller has none */
  createdAt: string | null;
  /** of the URL; only calendarFeed.create returns it */
  path?: string;
}

export interface CallDeclined {
  dmGroupId: string;
  /** the call is in a group DM */
  isGroup: boolean;
  userId: string;
}

export interface CallJoined {
  dmGroupId: string;
  user: VoiceUser;
}

export interface CallLeft {
  dmGroupId: string;
  user: VoiceUser;
  userId: string;
}

export interface CallStarted {
  dmGroupId: string;
  /** in milliseconds since 1970; it tells the calls of a DM apart */
  startedAt?: number;
  startedBy: string;
  starter: Starter;
}

/** Describes a call that started when its message was sent. It names no one, so a deleted account leaves no trace. */
export interface CallSummary {
  /** someone besides the user who started it has joined */
  answered?: boolean;
  /** Absent during the call, and if the end is unknown, as in a backup from that time. */
  endedAt?: string;
}

export interface CancelFriend {
  /** of the friendship, not of the user */
  id: string;
}

/** The answer to a capture that runs in the background. */
export interface CaptureJob {
  /** the event with the result has the same, and may arrive before this answer */
  jobId: string;
}

/** Stores a part of the caller's recording as a clip. Either `durationMinutes` selects the end of the recording, or `startSeconds` and `endSeconds` select a range. A client previews the recording with an HLS playlist (`replay.playlist`); `startSeconds` and `endSeconds` are seconds from the start of the last playlist that it received, or from the start of the snapshot `snapshotId`. */
export interface CaptureReplay {
  /** The text of the message, which then notifies like any other. Without the field, the server describes the clip. */
  caption?: string | null;
  /** Every clip is added to the caller's library. With "channel" it is also posted in `targetChannelId`, and with "dm" in `targetDirectMessageGroupId`. */
  destination: "library" | "dm" | "channel";
  durationMinutes?: number | null;
  endSeconds?: number | null;
  /** of the clip and its file */
  name?: string | null;
  /** the clip is cut from this snapshot */
  snapshotId?: string | null;
  startSeconds?: number | null;
  targetChannelId?: string | null;
  targetDirectMessageGroupId?: string | null;
}

/** The answer to CaptureReplay. */
export interface CapturedReplay {
  clipId: string;
  /** without the prefix /api */
  downloadUrl: string;
  /** length of the clip */
  durationSeconds: number;
  fileId: string;
  /** of the message that shows the clip; absent if the clip was not posted */
  messageId?: string;
  /** length that the client asked for, which can be longer than the recording */
  requestedDurationSeconds: number;
  sizeBytes: number;
}

/** A heading in the list of a community's channels. Clients show the channels without a category first, and text channels before voice channels in each category. Names need not be unique. */
export interface Category {
  communityId: string;
  createdAt: string;
  id: string;
  name: string;
  /** lower comes first */
  position: number;
  /** A label for the category's permission overrides. Only the overrides decide. */
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
}

/** Has a new or changed category. */
export interface CategoryChanged {
  category: Category;
  communityId: string;
}

export interface CategoryDeleted {
  categoryId: string;
  communityId: string;
}

/** The overrides of a category. Its synced channels have copies of them. */
export interface CategoryOverrides {
  categoryId: string;
  overwrites: Override[];
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** changes with the preset and the overrides */
  revision: string;
}

export interface ChangeCategoryOverrides {
  communityId: string;
  id: string;
  overwrites: OverrideInput[];
}

export interface ChangeOverrides {
  id: string;
  /** as in `override.set` */
  includesView?: boolean | null;
  overwrites: OverrideInput[];
}

export interface ChangePassword {
  /** an account without one needs reauthentication instead */
  currentPassword?: string;
  /** the server normalizes it to Unicode NFC */
  newPassword: string;
}

/** A text channel, voice channel or forum of a community. */
export interface Channel {
  /** null: not archived. An archived channel can only be read */
  archivedAt: string | null;
  /** null: in no category */
  categoryId: string | null;
  communityId: string;
  createdAt: string;
  /** like `messageRetentionDays`, but only for the files of messages */
  fileRetentionDays: number | null;
  /** absent unless the channel is a forum */
  forum?: Forum;
  id: string;
  /** only the members on its list and the roles that it allows see it */
  isPrivate: boolean;
  /** After how many days messages are deleted; null: the channel has no period of its own. If the community or the server has a shorter period, that one counts. */
  messageRetentionDays: number | null;
  name: string;
  /** the channel gets each change of its category's overrides */
  permissionsSynced: boolean;
  /** lower comes first */
  position: number;
  /** A label for the channel's permission overrides. Only the overrides decide. */
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** absent unless the channel is published on the web */
  publication?: Publication;
  /** thread replies count as messages for slow mode */
  slowmodeInThreads?: boolean;
  /** how long a member must wait between messages; 0: slow mode is off */
  slowmodeSeconds: number;
  /** formatted like a message */
  topic: string | null;
  type: "TEXT" | "VOICE";
  /** of a voice channel's call; absent: none */
  userLimit?: number;
}

/** Has a new or changed channel. */
export interface ChannelChanged {
  channel: Channel;
  communityId: string;
}

export interface ChannelDeleted {
  channelId: string;
  communityId: string;
}

export interface ChannelLevel {
  channelId: string;
  /** null: the default level applies */
  level: "all" | "mentions" | "none" | null;
}

/** A user's membership of a private channel. */
export interface ChannelMembership {
  /** absent: not known */
  addedBy?: string;
  channelId: string;
  id: string;
  joinedAt: string;
  /** only in lists of members */
  user?: PublicUser;
  userId: string;
}

/** A Mute of a channel, or of a category and whatever channels it has. */
export interface ChannelMute {
  /** of the channel or category */
  id: string;
  /** null: until the user unmutes it */
  until: string | null;
}

/** A user's notification level for one channel. It overrides the user's default level. */
export interface ChannelOverride {
  channelId: string;
  createdAt: string;
  id: string;
  /** "all", "mentions" or "none" */
  level: string;
  updatedAt: string;
  userId: string;
}

/** The overrides of a channel: that for everyone first, then those of roles, then those of members. */
export interface ChannelOverrides {
  channelId: string;
  isPrivate: boolean;
  /** absent in lists of channels */
  overridableActions?: string[];
  overwrites: Override[];
  /** the channel follows the overrides of its category */
  permissionsSynced: boolean;
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** changes with the preset and the overrides */
  revision: string;
}

/** What a user may do in a channel. The booleans repeat `actions` for Semaphore clients. */
export interface ChannelPermissions {
  actions: Action[];
  attach: boolean;
  channelId: string;
  connect: boolean;
  deleteAny: boolean;
  managePermissions: boolean;
  /** Means that only overrides of single members make it `restricted`. They don't take public pages offline. */
  openToRoles?: boolean;
  pin: boolean;
  post: boolean;
  /** of the roles in `postingRoleNames` */
  postingRoleIds: string[];
  /** The roles that alone suffice to post here, the highest first. The lists are empty if the user may post. */
  postingRoleNames: string[];
  react: boolean;
  /** the channel is private, or roles or overrides hide it from some members */
  restricted: boolean;
  seeRemoved: boolean;
  share: boolean;
  speak: boolean;
  threadReply: boolean;
  /** when the user's timeout ends; null: none */
  timedOutUntil: string | null;
  video: boolean;
  view: boolean;
}

export interface ChannelPermissionsUpdated {
  channelId: string;
  communityId: string;
}

/** The part of a StartChannel that changes often. */
export interface ChannelState {
  level: "all" | "mentions" | "none" | null;
  mentions: number;
  unread: number;
}

/** The answer to `thread.inChannel`. A thread that gets a reply moves to the first page. */
export interface ChannelThreads {
  /** for the next page; absent on the last one */
  continuationToken?: string;
  /** the first message of each thread */
  threads: Message[];
}

/** Lists the users in the call of a channel, in the order in which they joined. */
export interface ChannelVoiceUsers {
  channelId: string;
  count: number;
  users: VoiceUser[];
}

/** An entry of the reply to `override.list`. */
export interface ChannelWithOverrides {
  channelId: string;
  isPrivate: boolean;
  name: string;
  /** absent in lists of channels */
  overridableActions?: string[];
  overwrites: Override[];
  /** the channel follows the overrides of its category */
  permissionsSynced: boolean;
  position: number;
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** changes with the preset and the overrides */
  revision: string;
  type: "TEXT" | "VOICE";
}

export interface ChannelsReordered {
  channels: Channel[];
  communityId: string;
}

export interface CheckDiscordBot {
  token: string;
}

export interface CheckSSOProvider {
  slug: string;
}

/** A value that a bot offers for an option. */
export interface Choice {
  name: string;
  names?: Record<string, string>;
  /** needed in an option of the type INTEGER or NUMBER */
  value: string;
}

/** A value that a bot offers for an option. */
export interface ChoiceInput {
  name: string;
  names?: Record<string, string>;
  /** needed in an option of the type INTEGER or NUMBER */
  value?: string;
}

export interface ChooseAudience {
  audience: "KNOWN" | "OPEN" | "APPROVAL";
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
}

/** A channel or category that a user has chosen. The bot may be unable to see it otherwise. */
export interface ChosenChannel {
  id: string;
  name: string;
  type: "TEXT" | "VOICE" | "FORUM" | "CATEGORY";
}

/** The reply to `placeholder.get`. It describes the placeholder. */
export interface Claim {
  /** people without an account can register with the link */
  allowsRegistration: boolean;
  /** a path that works for an hour without a login */
  avatarLink: string | null;
  /** names of the placeholder's communities */
  communities: string[];
  displayName: string | null;
  username: string;
}

/** A new link. The server stores only a hash of the token, so it cannot show the link again. */
export interface ClaimLink {
  expiresAt: string;
  token: string;
  /** a path: add the address of the server */
  url: string;
}

export interface ClaimPlaceholder {
  /** `token` of ClaimLink */
  token: string;
}

export interface ClearReactions {
  emoji?: string | null;
  messageId: string;
  userId?: string | null;
}

/** The answer to `notification.clear`. */
export interface ClearedNotifications {
  message: string;
  notificationsDeleted: number;
  overridesDeleted: number;
  settingsDeleted: number;
  success: boolean;
}

/** An excerpt that a user has saved from the recording of their screen share. */
export interface Clip {
  capturedAt: string;
  /** the channel whose call was recorded; null: it is deleted or hidden */
  channelId: string | null;
  /** a path, without the prefix /api */
  downloadUrl: string;
  durationSeconds: number;
  fileId: string;
  filename: string;
  hasThumbnail: boolean;
  /** always false, because the server records no microphones */
  hasVoices: boolean;
  id: string;
  isPublic: boolean;
  /** null: it has none */
  name: string | null;
  sizeBytes: number;
}

/** The answer to `clip.share`. */
export interface ClipShared {
  clipId: string;
  destination: "channel" | "dm";
  /** of the message that shows the clip */
  messageId: string;
}

export interface CloseDirect {
  id: string;
}

export interface CloseReports {
  communityId: string;
  reply?: string | null;
  reportIds: string[];
  status?: "resolved" | "dismissed" | null;
}

export interface CloseServerReports {
  reply?: string | null;
  reportIds: string[];
  status?: "resolved" | "dismissed" | null;
}

/** A node of the cluster, as instance owners see it. */
export interface ClusterNode {
  /** how many channels, users and so on the node runs, by kind */
  actors: Record<string, number>;
  /** host:port at which other nodes reach it; empty: the server is a single node */
  address: string;
  /** new after each start */
  id: string;
  /** from --node-name, or the host name */
  name: string;
  /** why the node is OUT */
  problem: string;
  /** the database is embedded in this node, so all nodes need it */
  runsDatabase: boolean;
  /** the node that answers this request */
  self: boolean;
  /** open connections of clients */
  sockets: number;
  state: "ACTIVE" | "DRAINING" | "UNKNOWN" | "OUT";
  /** why the node can't serve all files; empty: no problem is known */
  storageProblem: string;
  /** of the server; in the states UNKNOWN and OUT, this and the node's figures are empty */
  version: string;
}

/** A command as its bot describes it. */
export interface CommandDefinition {
  /** a user must have every permission of the community */
  adminsOnly?: boolean;
  /** the type CHAT needs it, and the others have none */
  description?: string;
  /** translations by locale */
  descriptions?: Record<string, string>;
  /** Keeps what a bot has sent and the other fields don't give back, so that it reads what it wrote. */
  discord?: DiscordCommandFieldsInput | null;
  name: string;
  /** translations by locale, such as "de" */
  names?: Record<string, string>;
  /** permissions that a user must have in the channel */
  needs?: Action[];
  notInDms?: boolean;
  onlyInDms?: boolean;
  options?: CommandOptionInput[];
  /** by default CHAT */
  type?: "CHAT" | "USER" | "MESSAGE";
}

/** A parameter of a command, a subcommand, or a group of subcommands. */
export interface CommandOption {
  autocomplete?: boolean;
  /** TEXT, VOICE, FORUM, CATEGORY or THREAD; empty: all */
  channelTypes?: string[];
  /** the only allowed values */
  choices?: Choice[];
  description: string;
  descriptions?: Record<string, string>;
  maxLength?: number;
  maxValue?: number;
  minLength?: number;
  minValue?: number;
  name: string;
  names?: Record<string, string>;
  /** of a subcommand or group */
  options?: CommandOption[];
  required?: boolean;
  type: "SUBCOMMAND" | "GROUP" | "STRING" | "INTEGER" | "BOOLEAN" | "USER" | "CHANNEL" | "ROLE" | "MENTIONABLE" | "NUMBER" | "ATTACHMENT";
}

/** A parameter of a command, a subcommand, or a group of subcommands. */
export interface CommandOptionInput {
  autocomplete?: boolean;
  /** TEXT, VOICE, FORUM, CATEGORY or THREAD; empty: all */
  channelTypes?: string[];
  /** the only allowed values */
  choices?: ChoiceInput[];
  description: string;
  descriptions?: Record<string, string>;
  maxLength?: number | null;
  maxValue?: number | null;
  minLength?: number | null;
  minValue?: number | null;
  name: string;
  names?: Record<string, string>;
  /** of a subcommand or group */
  options?: CommandOptionInput[];
  required?: boolean;
  type: "SUBCOMMAND" | "GROUP" | "STRING" | "INTEGER" | "BOOLEAN" | "USER" | "CHANNEL" | "ROLE" | "MENTIONABLE" | "NUMBER" | "ATTACHMENT";
}

export interface CommandsChanged {
  botId: string;
  /** absent: the global commands */
  communityId?: string;
}

/** A group of members with its own channels and roles. */
export interface Community {
  /** see `guard.choose`; absent: not chosen */
  audience?: "KNOWN" | "OPEN" | "APPROVAL";
  /** file ID of its icon */
  avatar: string | null;
  /** a file ID */
  banner: string | null;
  createdAt: string;
  defaultNotificationLevel?: "all" | "mentions";
  description: string | null;
  /** for the files of messages; null: as long as their messages */
  fileRetentionDays: number | null;
  id: string;
  /** a BCP 47 tag, the default for public pages; absent: English */
  language?: string;
  /** for the moderation log; null: no limit */
  logRetentionDays: number | null;
  /** for messages with their files; null: no limit */
  messageRetentionDays: number | null;
  name: string;
  /** absent: the community has no owner */
  ownerId?: string;
}

/** A bot that is a member of a community. */
export interface CommunityBot {
  addedAt: string;
  ownerId: string | null;
  /** of its own role */
  roleId: string;
  user: PublicUser;
}

export interface CommunityDeleted {
  communityId: string;
}

/** CommunityStats plus the number of messages. Lists of communities leave that number out, because counting takes too long. */
export interface CommunityDetail {
  /** see `guard.choose`; absent: not chosen */
  audience?: "KNOWN" | "OPEN" | "APPROVAL";
  /** file ID of its icon */
  avatar: string | null;
  /** a file ID */
  banner: string | null;
  channelCount: number;
  createdAt: string;
  defaultNotificationLevel?: "all" | "mentions";
  description: string | null;
  /** for the files of messages; null: as long as their messages */
  fileRetentionDays: number | null;
  id: string;
  /** a BCP 47 tag, the default for public pages; absent: English */
  language?: string;
  /** for the moderation log; null: no limit */
  logRetentionDays: number | null;
  memberCount: number;
  /** without deleted messages */
  messageCount: number;
  /** for messages with their files; null: no limit */
  messageRetentionDays: number | null;
  name: string;
  /** absent: the community has no owner */
  ownerId?: string;
}

/** Contains communities, the newest first. */
export interface CommunityPage {
  communities: CommunityStats[];
  /** for the next page; absent on the last one */
  continuationToken?: string;
}

/** What a user may do in a community, and in each channel of their list. */
export interface CommunityPermissions {
  /** in the community itself */
  actions: Action[];
  channels: ChannelPermissions[];
  communityId: string;
  /** the permissions change when it ends */
  hold?: Hold;
  /** absent: none */
  lockdown?: Lockdown;
  memberCount?: number;
  /** of members; a client can spread its reloads after an event by it */
  onlineCount: number;
}

/** A member's own settings for a community. They end with the membership. */
export interface CommunityPreferences {
  communityId: string;
  /** scheduled events that were created later are unread; absent: all are */
  eventsSeenAt?: string;
  /** communities with the same name here share a folder */
  folder: string | null;
  /** clients leave muted channels out of their list */
  hideMuted: boolean;
  /** for channels without their own; null: the user's default */
  level: "all" | "mentions" | "none" | null;
  /** only those that are in effect */
  mutes: ChannelMute[];
  /** among the user's communities; null: after the others */
  position: number | null;
  /** @channel and @here don't notify */
  suppressEveryone: boolean;
  /** mentions of roles and alias groups don't notify */
  suppressRoles: boolean;
}

/** The answer to `presence.community`. */
export interface CommunityPresence {
  /** those of `onlineUserIds` who are "idle" */
  idleUserIds: string[];
  memberCount: number;
  onlineCount: number;
  onlineUserIds: string[];
}

/** Lists all roles of a community, the oldest first. */
export interface CommunityRoles {
  communityId: string;
  roles: Role[];
}

/** A community with counts, for administrators. */
export interface CommunityStats {
  /** see `guard.choose`; absent: not chosen */
  audience?: "KNOWN" | "OPEN" | "APPROVAL";
  /** file ID of its icon */
  avatar: string | null;
  /** a file ID */
  banner: string | null;
  channelCount: number;
  createdAt: string;
  defaultNotificationLevel?: "all" | "mentions";
  description: string | null;
  /** for the files of messages; null: as long as their messages */
  fileRetentionDays: number | null;
  id: string;
  /** a BCP 47 tag, the default for public pages; absent: English */
  language?: string;
  /** for the moderation log; null: no limit */
  logRetentionDays: number | null;
  memberCount: number;
  /** for messages with their files; null: no limit */
  messageRetentionDays: number | null;
  name: string;
  /** absent: the community has no owner */
  ownerId?: string;
}

/** A large image that members can send as a message in their community. Messages keep its ID and name when it is deleted. */
export interface CommunitySticker {
  communityId: string;
  createdAt: string;
  /** null: the account was deleted */
  createdBy: string | null;
  /** alt text; may be empty */
  description: string;
  fileId: string;
  id: string;
  /** further words by which members find it; may be empty */
  keywords: string;
  /** need not be unique */
  name: string;
}

/** What one act has removed. An act in several channels, such as a ban's cleanup, has an item in each. */
export interface CommunityTrashItem {
  /** AutoMod has removed it, together with the other items that have this ID */
  autoModAct?: string;
  /** where it was */
  channelId: string | null;
  /** of the messages, reactions or members; for a role, of its holders */
  count: number;
  deletedAt: string;
  /** a username; null: the account is deleted */
  deletedBy: string | null;
  id: string;
  keptUntil: string;
  /** such as MESSAGES, ROLE or BAN; later versions can add kinds */
  kind: string;
  /** for messages, the beginning of one; can be empty */
  name: string;
  /** it's coming back in batches */
  restoring: boolean;
  /** of the author or member; null: there are several, or none */
  username: string | null;
}

/** Has the most recently deleted items first. */
export interface CommunityTrashPage {
  /** for the next page; absent on the last one */
  continuationToken?: string;
  items: CommunityTrashItem[];
}

export interface CommunityUpdated {
  audience?: "KNOWN" | "OPEN" | "APPROVAL";
  /** file ID of its icon */
  avatar: string | null;
  /** a file ID */
  banner: string | null;
  communityId: string;
  defaultNotificationLevel?: "all" | "mentions";
  description: string | null;
  fileRetentionDays: number | null;
  language?: string;
  logRetentionDays: number | null;
  messageRetentionDays: number | null;
  name: string;
  ownerId?: string;
}

/** What one user says about a message or user. */
export interface Complaint {
  category: "spam" | "harassment" | "inappropriate" | "impersonation" | "illegal" | "other";
  comment: string;
  createdAt: string;
  /** null: hidden, or a deleted account */
  reporterId: string | null;
}

export interface CompleteCommand {
  channelId?: string | null;
  commandId: string;
  directMessageGroupId?: string | null;
  /** only in `command.complete` */
  focused?: string | null;
  /** by default en-US */
  locale?: string | null;
  /** interactionAnswered repeats it */
  nonce?: string | null;
  options?: OptionValueInput[] | null;
  /** in a thread */
  parentMessageId?: string | null;
  /** its name, after that of its group */
  subcommand?: string[] | null;
  /** the user or message, for commands of these types */
  targetId?: string | null;
}

/** A button, a select menu or a text input. Its texts are plain. */
export interface Component {
  /** TEXT, VOICE, FORUM, CATEGORY or THREAD; empty: all */
  channelTypes?: string[];
  /** unique in the message or modal; a link has none, and all others need it */
  customId?: string;
  defaultValues?: DefaultValue[];
  disabled?: boolean;
  /** as in a Reaction */
  emoji?: string;
  /** means something only to the bot */
  id?: number;
  /** of a button, which needs it or an emoji */
  label?: string;
  /** of a text input; by default 4,000 */
  maxLength?: number;
  /** of a select menu; by default 1 */
  maxValues?: number;
  minLength?: number;
  /** of a select menu; by default 1 */
  minValues?: number;
  /** a text input, or a select menu in a modal, may stay empty */
  optional?: boolean;
  /** only for the type STRING_SELECT, which needs them */
  options?: SelectOption[];
  /** of a select menu or a text input */
  placeholder?: string;
  /** Buttons and text inputs need a style, and select menus have none. */
  style?: "PRIMARY" | "SECONDARY" | "SUCCESS" | "DANGER" | "LINK" | "SHORT" | "PARAGRAPH";
  type: "BUTTON" | "STRING_SELECT" | "USER_SELECT" | "ROLE_SELECT" | "MENTIONABLE_SELECT" | "CHANNEL_SELECT" | "TEXT_INPUT";
  /** what a button of the style LINK opens; it needs one */
  url?: string;
  /** the initial text of a text input */
  value?: string;
}

/** A button, a select menu or a text input. Its texts are plain. */
export interface ComponentInput {
  /** TEXT, VOICE, FORUM, CATEGORY or THREAD; empty: all */
  channelTypes?: string[];
  /** unique in the message or modal; a link has none, and all others need it */
  customId?: string;
  defaultValues?: DefaultValueInput[];
  disabled?: boolean;
  /** as in a Reaction */
  emoji?: string;
  /** means something only to the bot */
  id?: number;
  /** of a button, which needs it or an emoji */
  label?: string;
  /** of a text input; by default 4,000 */
  maxLength?: number;
  /** of a select menu; by default 1 */
  maxValues?: number | null;
  minLength?: number;
  /** of a select menu; by default 1 */
  minValues?: number | null;
  /** a text input, or a select menu in a modal, may stay empty */
  optional?: boolean;
  /** only for the type STRING_SELECT, which needs them */
  options?: SelectOptionInput[];
  /** of a select menu or a text input */
  placeholder?: string;
  /** Buttons and text inputs need a style, and select menus have none. */
  style?: "PRIMARY" | "SECONDARY" | "SUCCESS" | "DANGER" | "LINK" | "SHORT" | "PARAGRAPH";
  type: "BUTTON" | "STRING_SELECT" | "USER_SELECT" | "ROLE_SELECT" | "MENTIONABLE_SELECT" | "CHANNEL_SELECT" | "TEXT_INPUT";
  /** what a button of the style LINK opens; it needs one */
  url?: string;
  /** the initial text of a text input */
  value?: string;
}

export interface ConfirmEmail {
  token: string;
}

/** Answers `voice.test`. */
export interface ConnectionTest {
  /** the operator runs the media server, which then counts as the only node */
  isExternal: boolean;
  /** the media server has answered a request of this server */
  isReachable: boolean;
  /** the node's position by name, from 1 */
  node: number;
  nodeCount: number;
  /** see ConsoleNode, which has the name for those who may know it */
  nodeId: string;
  /** Has one token each for UDP, TCP and TURN. It opens an empty room for a minute, in which its holder can neither send nor receive anything. */
  tokens: string[];
  /** see VoiceInfo */
  url?: string;
}

/** Says whether to ask the caller about `publishesImported` of PrivacySettings. Setting that field answers it. */
export interface ConsentQuestion {
  /** published channels with imported messages of the caller; empty: don't ask */
  channelIds: string[];
}

/** The data of the administrators' dashboard, which shows what the cluster is doing right now. */
export interface Console {
  at: string;
  /** the 8 busiest, the busiest first */
  channels: ConsoleChannel[];
  /** how long the database took to store queued rows */
  commitTime: ConsoleTimes;
  /** the last 12, newest first */
  events: ConsoleEvent[];
  /** number of the last period in `messages`: its Unix time divided by 10 s */
  lastPeriod: number;
  /** How long requests waited for their turn. */
  mailboxWait: ConsoleTimes;
  /** Counts the new messages of the last 15 minutes, in periods of 10 seconds. The last period is still running. */
  messages: number[];
  nodeCount: number;
  /** the first 24, by name */
  nodes: ConsoleNode[];
  /** of all nodes */
  total: ConsoleFigures;
}

/** A busy channel. The client can look up its name with the operation channel.get. */
export interface ConsoleChannel {
  id: string;
  /** messages */
  perMinute: number;
}

/** A change of the cluster. The fields after `name` are only for MOVED. */
export interface ConsoleEvent {
  /** how many channels, users and the like have moved, by kind */
  actors?: Record<string, number>;
  at: string;
  /** the channel that moved last */
  channel?: string;
  /** ID of the node that had the work before */
  from?: string;
  /** name of the node in `from` */
  fromName?: string;
  /** of the node */
  name: string;
  /** ID of the node */
  node: string;
  /** the longest time that one of them needed to load */
  slowestMs?: number;
  type: "STARTED" | "STOPPED" | "FAILED" | "MOVED";
}

/** The statistics of one node, or the sums over all nodes. */
export interface ConsoleFigures {
  /** how many channels, users and the like are in memory, by kind */
  actors: Record<string, number>;
  /** running calls in channels and direct message groups */
  calls: number;
  /** of clients */
  connections: number;
  /** size of the connection pools */
  databaseCapacity: number;
  /** database connections in use */
  databaseUsed: number;
  /** rows that wait to be written to the database */
  queuedRows: number;
  /** screen shares that are being recorded */
  recordings: number;
  /** sessions that wait for a client whose connection broke */
  resumable: number;
}

/** A node of the cluster. */
export interface ConsoleNode {
  figures: ConsoleFigures;
  /** new after each start */
  id: string;
  /** bytes that the server uses for its data */
  memory: number;
  name: string;
  /** CPU usage of the server: 0 is idle, 1 means that all its processors are busy */
  processor: number;
  /** Has the messages per minute of each of the node's 64 busiest channels, the busiest first. */
  rates: number[];
  startedAt: string | null;
  /** UNKNOWN: the fields below are empty */
  state: "ACTIVE" | "DRAINING" | "UNKNOWN";
  version: string;
}

/** A histogram of durations, counted since the nodes started. */
export interface ConsoleTimes {
  /** upper bound of each bucket in milliseconds; the last bucket has no bound */
  bounds: number[];
  /** number of durations in each bucket; one element longer than `bounds` */
  counts: number[];
}

/** Says that the accused has tried to reach more strangers than a day allows. */
export interface ContactAlert {
  accountCreatedAt: string;
  /** first contacts in the 24 hours before the alert */
  unanswered: number;
}

export interface ContactModerators {
  communityId: string;
  text: string;
}

/** An answer that contains only a number. */
export interface Count {
  count: number;
}

export interface CreateAlias {
  communityId: string;
  memberIds?: string[] | null;
  name: string;
}

export interface CreateAutoModRule {
  communityId: string;
  rule: AutoModSettings;
}

export interface CreateBot {
  name: string;
}

export interface CreateCategory {
  communityId: string;
  name: string;
}

export interface CreateChannel {
  /** the channel gets its permissions */
  categoryId?: string | null;
  communityId: string;
  /** If true, only the caller sees the channel, and the roles and members that `overwrites` allow READ_CHANNEL. */
  isPrivate: boolean;
  name: string;
  /** The channel's first overrides. Without them and a `preset` other than NORMAL, the channel is synced with its category. */
  overwrites?: OverrideInput[] | null;
  /** accepted and ignored */
  position?: number | null;
  /** Without `overwrites`, the channel gets the overrides of this preset, as in `override.set`. */
  preset?: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM" | "STAGE" | null;
  /** at most 6 hours; a fraction is cut off */
  slowmodeSeconds?: number | null;
  topic?: string | null;
  type: "TEXT" | "VOICE";
  /** of a voice channel; 0: none */
  userLimit?: number | null;
}

export interface CreateCommunity {
  /** file ID of an image that the caller has uploaded */
  avatar?: string | null;
  /** file ID of an image that the caller has uploaded */
  banner?: string | null;
  description?: string | null;
  /** Replaces `template`. It is a link such as https://discord.new/CODE, or the JSON of a template. */
  discordTemplate?: string | null;
  /** of the community and its template; null: English */
  language?: string | null;
  name: string;
  /** the caller also becomes its owner */
  owned?: boolean | null;
  /** Chooses the first categories, channels and permissions. Without one, there is only the channel "general". */
  template?: "FRIENDS" | "CLUB" | "PUBLIC" | null;
}

export interface CreateCommunityInvite {
  communityId: string;
  /** absent: no limit */
  maxUses?: number | null;
  /** as in `invite.create` */
  validUntil?: string | null;
}

export interface CreateDirect {
  isGroup?: boolean | null;
  name?: string | null;
  userIds: string[];
}

export interface CreateDiscordImport {
  /** optional if the bot has only one */
  guildId?: string | null;
  history?: boolean | null;
  /** implies `reread` */
  removeDeleted?: boolean | null;
  reread?: boolean | null;
  skipReactions?: boolean | null;
  /** a link such as https://discord.new/CODE */
  template?: string | null;
  token?: string | null;
}

export interface CreateEmoji {
  communityId: string;
  fileId: string;
  /** with the characters that CustomEmoji describes */
  name: string;
}

export interface CreateEvent {
  channelId?: string | null;
  communityId: string;
  coverId?: string | null;
  description?: string | null;
  location?: string | null;
  name: string;
  /** a request with the same nonce returns the first event */
  nonce?: string | null;
  schedule: ScheduleInput;
}

export interface CreateForum {
  /** the channel gets its permissions */
  categoryId?: string | null;
  communityId: string;
  /** If true, only the caller sees the channel, and the roles and members that `overwrites` allow READ_CHANNEL. */
  isPrivate: boolean;
  name: string;
  /** The channel's first overrides. Without them and a `preset` other than NORMAL, the channel is synced with its category. */
  overwrites?: OverrideInput[] | null;
  /** accepted and ignored */
  position?: number | null;
  /** Without `overwrites`, the channel gets the overrides of this preset, as in `override.set`. */
  preset?: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM" | "STAGE" | null;
  /** at most 6 hours; a fraction is cut off */
  slowmodeSeconds?: number | null;
  topic?: string | null;
  type: "TEXT" | "VOICE";
  /** of a voice channel; 0: none */
  userLimit?: number | null;
}

export interface CreateImport {
  fileModifiedAt: string;
  fileName: string;
  /** at most 100 GiB */
  fileSize: number;
  /** For Slack, `name` is the name of the new community. For Mattermost, it names the old server, to distinguish the imports of several servers. Discord imports do not use it. */
  name?: string | null;
  /** Discord: every member can read the channels */
  public?: boolean | null;
  source: "slack" | "mattermost" | "discord";
}

export interface CreateInstanceRole {
  actions: Action[];
  name: string;
}

export interface CreateInvite {
  /** users of the invite join them */
  communityIds: string[];
  /** absent: no limit */
  maxUses?: number | null;
  /** Milliseconds since 1970, or a date as text that JavaScript can parse. A date without a time means the end of that day. Absent: no limit. */
  validUntil?: string | null;
}

export interface CreateMemberNote {
  communityId: string;
  text: string;
  userId: string;
}

export interface CreatePoll {
  answers: PollAnswerInput[];
  channelId?: string | null;
  /** as in `message.send` */
  delayed?: boolean | null;
  directMessageGroupId?: string | null;
  /** by default 24 */
  durationHours?: number | null;
  multiple?: boolean | null;
  /** as in `message.send` */
  nonce?: string | null;
  parentMessageId?: string | null;
  question: string;
}

export interface CreatePost {
  attachments?: string[] | null;
  channelId: string;
  /** as in `message.send` */
  delayed?: boolean | null;
  /** the title */
  name: string;
  /** chosen by the client, so that a retry starts no second post */
  nonce?: string | null;
  /** only for bots and webhooks */
  rich?: RichContent | null;
  /** the message notifies no one */
  silent?: boolean | null;
  spans: SpanInput[];
  /** as in `message.send` */
  stickerIds?: string[] | null;
  tagIds?: string[] | null;
}

export interface CreateRole {
  actions: Action[];
  color?: string | null;
  communityId: string;
  /** Says that `actions` is the complete list. Without it, the role also gets or keeps the actions that were split from older ones, such as ATTACH_FILES from CREATE_MESSAGE, if the request seems not to know them. */
  exactActions?: boolean | null;
  /** empty: none */
  group?: string | null;
  /** default: true */
  hoist?: boolean | null;
  mentionable?: boolean | null;
  name: string;
  /** applies to the whole group */
  pickOne?: boolean | null;
  /** default: the lowest above Member */
  position?: number | null;
  /** Decides about REPLY_IN_THREADS in `actions`. Without it, that comes and goes with CREATE_MESSAGE. */
  replyInThreads?: boolean | null;
  selfAssignable?: boolean | null;
}

export interface CreateSemaphoreImport {
  databaseUrl: string;
  fileModifiedAt?: string | null;
  fileName?: string | null;
  fileSize?: number | null;
  /** JWT_REFRESH_SECRET of the old server; with it, users stay logged in */
  refreshSecret?: string | null;
}

export interface CreateSound {
  communityId: string;
  emoji?: string | null;
  fileId: string;
  name: string;
}

export interface CreateSticker {
  communityId: string;
  description?: string | null;
  fileId: string;
  keywords?: string | null;
  name: string;
}

export interface CreateUpload {
  /** alt text */
  description?: string | null;
  /** of a voice message */
  durationMs?: string | null;
  filename: string;
  key: string;
  mimeType?: string | null;
  /** as in `file.upload` */
  resourceId?: string | null;
  /** as in `file.upload` */
  resourceType: string;
  /** bytes */
  size: number;
  /** of a voice message */
  waveform?: string | null;
}

export interface CreateWebhook {
  avatarId?: string | null;
  avatarUrl?: string | null;
  channelId: string;
  name: string;
  /** SEMAPHORE if absent */
  style?: "DISCORD" | "SEMAPHORE" | null;
}

/** An image that members can use in the messages and reactions of their community. Messages refer to it by its ID and keep that ID when it is deleted, so clients show the text of a span whose emoji they don't find. */
export interface CustomEmoji {
  communityId: string;
  createdAt: string;
  /** null: the account was deleted */
  createdBy: string | null;
  fileId: string;
  id: string;
  /** without colons */
  name: string;
}

/** A theme that a user has mixed. */
export interface CustomLook {
  /** #rrggbb */
  accent: string;
  /** #rrggbb */
  base: string;
  /** the client's name for the backgrounds, up to 32 lowercase letters, digits and hyphens */
  shade: string;
  /** how strongly `base` colors the backgrounds, from 1 to 6 */
  tint: number;
}

/** A theme that a user has mixed. */
export interface CustomLookInput {
  /** #rrggbb */
  accent: string;
  /** #rrggbb */
  base: string;
  /** the client's name for the backgrounds, up to 32 lowercase letters, digits and hyphens */
  shade: string;
  /** how strongly `base` colors the backgrounds, from 1 to 6 */
  tint: number;
}

export interface DeafenGroupVoice {
  dmGroupId: string;
  isDeafened: boolean;
}

export interface DeafenMember {
  communityId: string;
  userId: string;
}

export interface DeafenVoice {
  channelId: string;
  isDeafened: boolean;
}

/** Lists the caller's own subscriptions. Only instance owners can request it. */
export interface DebugSubscriptions {
  count: number;
  pushEnabled: boolean;
  subscriptions: PushSubscription[];
}

export interface DeclineApplications {
  communityId: string;
  /** the applicants see it */
  reason?: string | null;
  /** The IDs of the applications in `report.list`. */
  reportIds: string[];
}

export interface DeclineFriend {
  /** of the friendship, not of the user */
  id: string;
}

export interface DeclineGroupCall {
  dmGroupId: string;
}

/** A user, role or channel that is selected at the start. */
export interface DefaultValue {
  id: string;
  type: "USER" | "ROLE" | "CHANNEL";
}

/** A user, role or channel that is selected at the start. */
export interface DefaultValueInput {
  id?: string;
  type: "USER" | "ROLE" | "CHANNEL";
}

export interface DeleteAlias {
  groupId: string;
}

export interface DeleteAnswer {
  id: string;
  /** The answer's ID, or "original": the first answer, or after UPDATE and DEFERRED_UPDATE the message of the component. */
  messageId: string;
}

export interface DeleteAutoModRule {
  communityId: string;
  ruleId: string;
}

export interface DeleteBot {
  botId: string;
}

export interface DeleteCategory {
  communityId: string;
  id: string;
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

export interface DeleteCommand {
  /** absent: a global command */
  communityId?: string | null;
  id: string;
}

export interface DeleteCommunity {
  id: string;
}

export interface DeleteCommunityInvite {
  code: string;
  communityId: string;
}

export interface DeleteEmoji {
  communityId: string;
  emojiId: string;
}

export interface DeleteEvent {
  communityId: string;
  eventId: string;
}

export interface DeleteFile {
  id: string;
}

export interface DeleteImport {
  id: string;
}

export interface DeleteInstanceRole {
  /** With "true", users who have the role lose it. The caller must be allowed to take it from each of them. */
  force?: "true" | "false" | null;
  roleId: string;
}

export interface DeleteInvite {
  code: string;
}

export interface DeleteMemberNote {
  communityId: string;
  noteId: string;
}

export interface DeleteMessage {
  id: string;
  /** Without `keepReplies`, the replies of a thread without a name are deleted too, as in Semaphore Chat. But if the caller wrote the message and others have replied, the replies always stay. */
  keepReplies?: boolean | null;
}

export interface DeleteNotification {
  id: string;
}

export interface DeleteOwnAccount {
  /** An account without a password needs reauthentication instead. */
  currentPassword?: string;
}

export interface DeleteQuarantined {
  id: string;
}

export interface DeleteReportedMessage {
  reportId: string;
}

export interface DeleteRole {
  communityId: string;
  roleId: string;
}

export interface DeleteSSOProvider {
  slug: string;
}

export interface DeleteSound {
  communityId: string;
  soundId: string;
}

export interface DeleteSticker {
  communityId: string;
  stickerId: string;
}

export interface DeleteUser {
  id: string;
}

export interface DeleteWebhook {
  channelId: string;
  webhookId: string;
}

/** A community of an export that was imported earlier, and then deleted here. */
export interface DeletedCommunity {
  id: string;
  /** Means that the import fails until the community is restored or purged. A purged one is imported anew. */
  isTrashed: boolean;
  name: string;
}

/** A time in which the server deletes no content automatically. */
export interface DeletionPause {
  reason: "RESTORE" | "CLOCK_JUMP" | "CLOCK_SKEW" | "PROBATION";
  until: string;
}

export interface DescribeMembers {
  communityId: string;
  /** also return the longest-serving person with the role Community Admin */
  firstAdmin?: boolean | null;
  userIds: string[];
}

/** The reply to `session.authorizeDesktop`. */
export interface DesktopCode {
  code: string;
  expiresInSeconds: number;
}

export interface DesktopSignIn {
  ipAddress: string;
  signedInAt: string;
}

/** Has the words that a user has added to the spelling checker of their clients. Nobody else can read it. */
export interface Dictionary {
  /** the largest number of words */
  limit: number;
  /** sorted by code points */
  words: string[];
}

export interface DirectClosed {
  closed: boolean;
  directMessageGroupId: string;
}

/** A DM or group DM as its members see it. */
export interface DirectGroup {
  /** file ID of a group's icon */
  avatar: string | null;
  createdAt: string;
  id: string;
  /** false for a one-to-one conversation */
  isGroup: boolean;
  lastMessage: LastDirectMessage | null;
  members: DirectMember[];
  /** null: it has none */
  name: string | null;
  /** Set in a one-to-one conversation if the account of the other user was deleted. */
  otherUserDeleted?: boolean;
}

/** A member of a group. */
export interface DirectMember {
  groupId: string;
  /** of the membership */
  id: string;
  joinedAt: string;
  user: DirectUser;
  userId: string;
}

/** The answer to `dm.refusal`. */
export interface DirectRefusal {
  /** DM_NOT_ACCEPTED or DM_OWN_PRIVACY; absent if the settings allow them */
  reason?: string;
}

/** The public profile of a group's member. */
export interface DirectUser {
  /** a file ID, not a URL */
  avatarUrl: string | null;
  bot?: boolean;
  displayName: string | null;
  id: string;
  username: string;
}

export interface DisconnectVoice {
  communityId: string;
  userId: string;
}

/** The reply to `import.discordBot`. */
export interface DiscordBot {
  /** also its client ID */
  applicationId: string;
  /** at most 200 */
  guilds: DiscordGuild[];
  hasContentIntent: boolean;
  hasMembersIntent: boolean;
  /** adds it to a guild as an administrator */
  installUrl: string;
  name: string;
}

/** Fields of a Discord command that have no exact equivalent here. */
export interface DiscordCommandFields {
  contexts?: number[];
  integrationTypes?: number[];
  nsfw?: boolean;
  permissions?: string;
}

/** Fields of a Discord command that have no exact equivalent here. */
export interface DiscordCommandFieldsInput {
  contexts?: number[];
  integrationTypes?: number[];
  nsfw?: boolean;
  permissions?: string;
}

/** A server on Discord that has the bot. */
export interface DiscordGuild {
  id: string;
  isAdministrator: boolean;
  name: string;
}

/** A snowflake in decimal digits. */
export interface DiscordID {
  id: string;
}

/** Says what an import reads from Discord's API: either a template or a guild. */
export interface DiscordSource {
  consent?: ImportConsent;
  guildId?: string;
  history?: boolean;
  /** with `reread`: the messages that were deleted on Discord since their import */
  removeDeleted?: boolean;
  /** also the messages that earlier imports have read, for their edits and reactions */
  reread?: boolean;
  /** they wait for a later import */
  skipReactions?: boolean;
  /** its code */
  template?: string;
}

export interface DismissNotification {
  id: string;
}

export interface DismissPrivateAnswer {
  id: string;
}

export interface DismissReminder {
  id: string;
}

/** Has the findings of the node that answers, and how that node sees the caller. */
export interface DoctorReport {
  /** requests within five seconds share their findings */
  checkedAt: string;
  clientAddress: string;
  /** problems first, then notes */
  findings: Finding[];
  /** always null over a socket */
  proxyWarning: ProxyWarning | null;
}

export interface DrainNode {
  id: string;
}

export interface DropRole {
  communityId: string;
  roleId: string;
}

/** What a rule would have caught. */
export interface DryRun {
  /** how many of the checked messages the rule caught */
  caught: number;
  /** how many messages were checked */
  checked: number;
  /** further ones that match, but whose authors are exempt */
  exempt: number;
  /** up to 100 messages and names of their authors, newest first */
  hits: DryRunHit[];
}

/** A message or a name that a rule would have caught. */
export interface DryRunHit {
  authorName: string;
  /** in normalized form; empty for rules that don't look at text */
  matched: string;
  /** null: the rule caught `authorName` */
  message: MessageRef | null;
  /** without formats; shortened */
  text: string;
}

export interface EditAnswer {
  /** the body of message.edit */
  content: AnswerContent;
  id: string;
  /** The answer's ID, or "original", as in `interaction.getAnswer`. */
  messageId: string;
}

export interface EditMessage {
  attachments?: string[] | null;
  id: string;
  /** only for bots and webhooks */
  rich?: RichContent | null;
  spans?: SpanInput[] | null;
}

/** Counts the emails of the last 24 hours. */
export interface EmailDeliveries {
  failed: number;
  /** of the newest email that wasn't sent */
  lastError: string | null;
  queued: number;
  sent: number;
}

/** What an owner has saved with `email.saveSettings`, except for the password. */
export interface EmailSettings {
  from: string;
  host: string;
  port: number;
  publicUrl: string;
  tls: "starttls" | "tls" | "none";
  username: string;
}

/** Describes how the server sends email. */
export interface EmailStatus {
  deliveries: EmailDeliveries;
  from: string;
  /** so owners can't change it */
  isSetByFlags: boolean;
  /** of --public-url, which wins over that of settings; may be empty */
  publicUrl: string;
  /** host and port; empty: email is not set up */
  server: string;
  /** what an owner has saved; null if flags win */
  settings: EmailSettings | null;
}

/** A card in a message, such as the report of a program or the preview of a page. All fields may be absent. */
export interface Embed {
  author?: string;
  /** only for the program that wrote it; don't show it */
  authorIconUrl?: string;
  authorUrl?: string;
  /** 0xRRGGBB; 0: none */
  color?: number;
  description?: string;
  fields?: EmbedField[];
  footer?: string;
  /** only for the program that wrote it; don't show it */
  footerIconUrl?: string;
  /** shown below the text */
  image?: EmbedPicture;
  /** Makes the embed a link preview. It is the address as it stands in the text of the message. The texts of a preview are plain. The preview of a direct link to an image has only `link` and `image`. */
  link?: string;
  /** name of the website of a link preview */
  site?: string;
  /** shown beside the text */
  thumbnail?: EmbedPicture;
  /** shown beside the footer */
  time?: string;
  title?: string;
  /** of the title */
  url?: string;
  /** An attachment that plays in a silent loop in place of a preview's `image`. Discord's GIFs are such videos. */
  videoId?: string;
}

/** A row of an embed, or a cell if it is inline. */
export interface EmbedField {
  inline?: boolean;
  name?: string;
  value?: string;
}

/** A row of an embed, or a cell if it is inline. */
export interface EmbedFieldInput {
  inline?: boolean;
  name?: string;
  value?: string;
}

/** A card in a message, such as the report of a program or the preview of a page. All fields may be absent. */
export interface EmbedInput {
  author?: string;
  /** only for the program that wrote it; don't show it */
  authorIconUrl?: string;
  authorUrl?: string;
  /** 0xRRGGBB; 0: none */
  color?: number;
  description?: string;
  fields?: EmbedFieldInput[];
  footer?: string;
  /** only for the program that wrote it; don't show it */
  footerIconUrl?: string;
  /** shown below the text */
  image?: EmbedPictureInput | null;
  /** Makes the embed a link preview. It is the address as it stands in the text of the message. The texts of a preview are plain. The preview of a direct link to an image has only `link` and `image`. */
  link?: string;
  /** name of the website of a link preview */
  site?: string;
  /** shown beside the text */
  thumbnail?: EmbedPictureInput | null;
  /** shown beside the footer */
  time?: string | null;
  title?: string;
  /** of the title */
  url?: string;
  /** An attachment that plays in a silent loop in place of a preview's `image`. Discord's GIFs are such videos. */
  videoId?: string | null;
}

/** A picture of an embed. Clients show the file. If there is none, they show the URL as a link. */
export interface EmbedPicture {
  /** an attachment of the message, or a fetched file of type LINK_PREVIEW */
  fileId?: string;
  /** as for `width` */
  height?: number;
  /** Says that this server has the picture at the path of URL, below /api/cdn. Clients load only that path. */
  isLocal?: boolean;
  /** only for fetched and local pictures */
  mimeType?: string;
  url?: string;
  /** pixels; only for fetched and local pictures */
  width?: number;
}

/** A picture of an embed. Clients show the file. If there is none, they show the URL as a link. */
export interface EmbedPictureInput {
  /** an attachment of the message, or a fetched file of type LINK_PREVIEW */
  fileId?: string | null;
  /** as for `width` */
  height?: number;
  /** Says that this server has the picture at the path of URL, below /api/cdn. Clients load only that path. */
  isLocal?: boolean;
  /** only for fetched and local pictures */
  mimeType?: string;
  url?: string;
  /** pixels; only for fetched and local pictures */
  width?: number;
}

/** Has a new or changed custom emoji. */
export interface EmojiChanged {
  communityId: string;
  emoji: CustomEmoji;
  emojiId: string;
}

export interface EmojiDeleted {
  communityId: string;
  emojiId: string;
}

export interface EndPoll {
  messageId: string;
}

/** The content of the message that announces the final results of a poll. */
export interface EndedPoll {
  /** of the poll */
  messageId: string;
  poll: Poll;
  results: PollResults;
}

export interface EraseOwnAccount {
  /** An account without a password needs reauthentication instead. */
  currentPassword?: string;
}

export interface EraseUser {
  id: string;
}

/** Repeats as data what the text of an error says, so that clients can say it in their own words. The error's code determines which fields are set. */
export interface ErrorDetails {
  /** with IMPORT_SOURCE_UNREACHABLE: host and port */
  address?: string;
  /** with AUTOMOD_BLOCKED */
  autoMod?: AutoModBlock;
  /** with ACCOUNT_BANNED, for a login with correct credentials */
  ban?: ServerBan;
  /** with VALIDATION_FAILED */
  brokenRules?: BrokenRule[];
  /** with LAST_ADMIN: their names, if the caller may know them */
  communities?: string[];
  /** with EDIT_CONFLICT: the stored values of the fields that conflict with base */
  current?: unknown;
  /** with IMPORT_SOURCE_UNREADABLE: what the database or its driver says */
  diagnosis?: string;
  /** with VALIDATION_FAILED: the bad element of a list */
  entry?: string;
  /** with FILE_TOO_LARGE */
  maxBytes?: number;
  /** with FILE_TYPE_NOT_ALLOWED, if the server refuses it everywhere */
  mimeType?: string;
  /** with SECOND_FACTOR_REQUIRED */
  secondStep?: SecondStep;
}

/** Says that a new account shares a network with a banned one. That proves nothing, so the server never acts on it. */
export interface EvasionHint {
  bannedId: string;
  /** false: `bannedId` is banned from the community */
  fromServer: boolean;
  /** that use the network, besides these two */
  otherAccounts: number;
  userId: string;
}

/** What the first screen needs of an open event. */
export interface EventSummary {
  channelId: string | null;
  createdAt: string;
  id: string;
  name: string;
  startsAt: string;
  status: "scheduled" | "active";
}

/** A copy of a message or a profile. Those who see the report can download its files, even deleted ones. */
export interface Evidence {
  /** when the message was sent or edited, or the profile was copied */
  at: string;
  files?: Attachment[];
  /** of the accused at that time */
  name?: string;
  /** with the description of polls, embeds and stickers */
  spans?: Span[];
  /** plain: a thread's name, the texts of a profile, or what AutoMod has checked */
  text?: string;
}

export interface ExplainPermissions {
  id: string;
  userId: string;
}

/** The server's rule for second factors. */
export interface FactorPolicy {
  /** Suspends the privileges of users without a second factor. They can still log in, chat and add one. */
  required: boolean;
}

/** The server's rule for second factors. */
export interface FactorPolicyInput {
  /** Suspends the privileges of users without a second factor. They can still log in, chat and add one. */
  required: boolean;
}

/** Describes how the caller can log in. */
export interface Factors {
  /** null: no authenticator app */
  authenticatorAddedAt: string | null;
  backupCodesLeft: number;
  hasPassword: boolean;
  /** Asks clients to reauthenticate before they give someone access, which would otherwise begin a probation. */
  isLoginStale?: boolean;
  /** passkeys work only on pages with this host name */
  passkeyDomain: string;
  passkeys: Passkey[];
  /** the server suspends the privileges of users without a second factor */
  required: boolean;
}

/** What a user has entered into a field of a modal: one text, or the selected values. */
export interface FieldValue {
  customId: string;
  /** needed unless the field may stay empty */
  values: string[];
}

/** What a user has entered into a field of a modal: one text, or the selected values. */
export interface FieldValueInput {
  customId: string;
  /** needed unless the field may stay empty */
  values?: string[];
}

/** Describes an uploaded file. */
export interface File {
  /** SHA-256 in hex */
  checksum: string;
  deletedAt: string | null;
  /** alt text */
  description?: string;
  /** the community whose avatar or banner it is */
  fileCommunityId: string | null;
  /** the message that shows it */
  fileMessageId: string | null;
  fileType: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  /** the user whose avatar or banner it is */
  fileUserId: string | null;
  filename: string;
  /** a video gets one some time after its upload */
  hasThumbnail: boolean;
  id: string;
  /** The server couldn't parse all of this TIFF or raw photo, so it may still have a GPS position. Ask the user before you send it. */
  mayHaveLocation?: boolean;
  /** only for a voice message */
  memo?: Memo;
  mimeType: string;
  resourceType: "USER_AVATAR" | "USER_BANNER" | "COMMUNITY_BANNER" | "COMMUNITY_AVATAR" | "MESSAGE_ATTACHMENT" | "CUSTOM_EMOJI" | "REPLAY_CLIP" | "GROUP_AVATAR" | "MESSAGE_AVATAR" | "LINK_PREVIEW" | "SOUNDBOARD_SOUND" | "EVENT_COVER" | "STICKER";
  /** bytes */
  size: number;
  /** LOCAL, S3, AZURE_BLOB or GCS */
  storageType: string;
  uploadedAt: string;
  uploadedById: string | null;
}

/** Describes a file without its content. */
export interface FileMetadata {
  fileType: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  filename: string;
  hasThumbnail: boolean;
  id: string;
  mimeType: string;
  /** bytes */
  size: number;
}

export interface FindMessages {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  messageIds?: string[] | null;
  seqs?: number[] | null;
}

/** The result of one of the checks of rookery doctor. Its texts are English, and can change with any release. */
export interface Finding {
  remedy?: string;
  /** a note is a problem, unless it is intended */
  state: "ok" | "note" | "problem";
  subject: string;
  text: string;
}

/** Finishes an attempt. */
export interface FinishSSO {
  /** to which the provider has sent the browser */
  callbackUrl: string;
  ticket: string;
}

export interface FollowUp {
  /** the body of message.send, without the conversation */
  content: AnswerContent;
  id: string;
  private?: boolean | null;
}

/** A thread or post to which the caller has subscribed. */
export interface FollowedThread {
  channelId: string;
  /** of its first message */
  id: string;
  /** its name, or else the start of its first message; may be empty */
  title: string;
}

/** A user who is subscribed to a thread. */
export interface Follower {
  since: string;
  userId: string;
}

export interface ForceDeleteRole {
  communityId: string;
  roleId: string;
}

export interface ForgotPassword {
  email: string;
}

/** Backups in a place that is no longer the destination, so no rotation deletes them. */
export interface FormerBackups {
  /** without a URL's login and parameters */
  destination: string;
  /** in that destination */
  folder: string;
  /** owners can delete them, if they are this server's */
  isDataFolder: boolean;
  /** false: another server's, or from before a restore */
  isOwn: boolean;
  /** oldest first */
  names: string[];
}

/** Has the settings of a text channel in which every message outside of threads is a post: it has a NamedThread. */
export interface Forum {
  defaultSort: "ACTIVITY" | "CREATION";
  /** formatted like a message */
  guidelines: string;
  /** then only `post.create` and webhooks can start a post */
  tagRequired: boolean;
  tags: ForumTag[];
}

/** A label for the posts of a forum. */
export interface ForumTag {
  /** absent in a request: a new tag */
  id: string;
  /** only members with MANAGE_THREADS can add it to a post or remove it */
  moderated: boolean;
  name: string;
}

/** A label for the posts of a forum. */
export interface ForumTagInput {
  /** absent in a request: a new tag */
  id?: string;
  /** only members with MANAGE_THREADS can add it to a post or remove it */
  moderated?: boolean;
  name: string;
}

export interface ForwardMessage {
  /** the destination, unless it is a DM */
  channelId?: string | null;
  /** Marks a retry, or a request that has waited in the client, as in message.send. */
  delayed?: boolean | null;
  /** the destination, unless it is a channel */
  directMessageGroupId?: string | null;
  /** the original */
  messageId: string;
  /** Chosen by the client. A retry with the same nonce stores nothing and returns the first message. */
  nonce?: string | null;
}

/** Says where the content of a forwarded message was written first. All fields may be absent. */
export interface Forwarded {
  /** of the original, if it is on this server */
  channelId?: string;
  /** the original was deleted, so the forward has lost its content */
  deleted?: boolean;
  /** name of a person or channel, such as "#general" */
  from?: string;
  /** of the original */
  messageId?: string;
  sentAt?: string;
  /** the name of the original's thread */
  title?: string;
}

/** The reply to `member.browse`. */
export interface FoundMembers {
  members: Membership[];
  /** on all pages; counted only for the first */
  total: number;
}

/** A message that a search has found. In a direct message group, `channelName` is empty. */
export interface FoundMessage {
  attachments: Attachment[];
  /** null: the account was deleted */
  authorId: string | null;
  /** null in a DM */
  channelId: string | null;
  channelName: string;
  /** if the request had one */
  clientNonce?: string;
  deletedAt: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  /** null in a channel */
  directMessageGroupId: string | null;
  /** null: never edited */
  editedAt: string | null;
  /** absent in most messages */
  extra?: MessageExtra;
  id: string;
  /** of the thread below the message */
  lastReplyAt: string | null;
  /** the previews in `extra`, in Semaphore Chat's form */
  linkPreviews?: LinkPreview[];
  /** for thread replies: the message that the thread belongs to */
  parentMessageId: string | null;
  /** number of files that the author has yet to upload */
  pendingAttachments: number | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  reactions: Reaction[];
  /** of the thread below the message */
  replyCount: number;
  /** the inline reply counts as a mention of the original's author */
  replyNotifies?: boolean;
  /** what to show of that original; present with `replyToId` */
  replyTo?: Quote;
  /** the message is an inline reply whose original was deleted */
  replyToDeleted?: boolean;
  /** the original of an inline reply; absent with `replyToDeleted` */
  replyToId?: string;
  /** the text of all spans */
  searchText: string | null;
  sentAt: string;
  /** the text, in parts */
  spans: Span[];
  /** the webhook that sent it; derived from `extra` */
  webhook?: MessageWebhook;
}

/** A friend of the caller. */
export interface Friend {
  /** a file ID */
  avatarUrl: string | null;
  /** a file ID */
  bannerUrl: string | null;
  bio: string | null;
  bot?: boolean;
  displayName: string | null;
  friendshipId: string;
  id: string;
  /** null: the user has never connected */
  lastSeen: string | null;
  /** the author of imported messages, who has no account yet */
  placeholder?: boolean;
  /** OWNER: an instance owner */
  role: "OWNER" | "USER";
  /** a text that the user has set */
  status: string | null;
  /** absent: the status stays */
  statusExpiresAt?: string;
  username: string;
}

/** An unanswered friend request with both users. */
export interface FriendRequest {
  createdAt: string;
  id: string;
  status: "PENDING" | "ACCEPTED" | "BLOCKED";
  userA: PublicUser;
  userAId: string;
  userB: PublicUser;
  userBId: string;
}

/** Contains the unanswered requests of the caller. */
export interface FriendRequests {
  received: FriendRequest[];
  sent: FriendRequest[];
}

/** The relation between the caller and another user. All fields are null when there is none. */
export interface FriendStatus {
  /** of a request, seen from the caller */
  direction: "sent" | "received" | null;
  friendshipId: string | null;
  status: "PENDING" | "ACCEPTED" | "BLOCKED" | null;
}

/** A friendship or a request for one. `userAId` sent the request to `userBId`. */
export interface Friendship {
  createdAt: string;
  id: string;
  status: "PENDING" | "ACCEPTED" | "BLOCKED";
  userAId: string;
  userBId: string;
}

export interface FriendshipUpdated {
  /** of a request, seen from the user who gets the event */
  direction: "sent" | "received" | null;
  friendshipId: string;
  /** null: the friendship or the request has ended */
  status: "PENDING" | "ACCEPTED" | null;
  /** the other user */
  userId: string;
}

/** A result of the GIF search. To send it, send a message whose text is its URL. */
export interface GIF {
  height: number;
  id: string;
  /** of a small version, on this server; works for at least an hour, without a login */
  previewUrl: string;
  title: string;
  /** at the provider */
  url: string;
  width: number;
}

/** A page of GIFs. */
export interface GIFPage {
  /** absent on the last page */
  next?: string;
  /** the name that clients show with the results */
  provider: string;
  results: GIF[];
}

export interface Gap {
  /** streams in which only changes, such as edits, deletions and reactions, may be missing */
  changes: string[];
  /** streams in which messages may be missing, or that may have been deleted */
  messages: string[];
  /** anything else may be missing: other streams, communities, the user's own data */
  others: boolean;
}

export interface GetAccount {
  id: string;
}

export interface GetAlias {
  groupId: string;
}

export interface GetAnswer {
  id: string;
  /** The answer's ID, or "original": the first answer, or after UPDATE and DEFERRED_UPDATE the message of the component. */
  messageId: string;
}

export interface GetApprovalSettings {
  communityId: string;
}

export interface GetArrivalInvite {
  id: string;
}

export interface GetBan {
  communityId: string;
  userId: string;
}

export interface GetBlocked {
  userId: string;
}

export interface GetBotOffer {
  /** The bot's user ID, or its ID in the Discord API. */
  botId: string;
  /** Discord's bits */
  permissions?: string | null;
}

export interface GetCategoryOverrides {
  communityId: string;
  id: string;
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
  channelId: string;
  userId: string;
}

export interface GetClaim {
  /** `token` of ClaimLink */
  token: string;
}

export interface GetCommunity {
  id: string;
}

export interface GetCommunityPresence {
  communityId: string;
}

export interface GetDirect {
  id: string;
}

export interface GetDirectMessages {
  /** from the previous page */
  continuationToken?: string;
  /** "newer"; any other value means older */
  direction?: string;
  id: string;
  /** at most 100 */
  limit?: number;
}

export interface GetDirectRefusal {
  id: string;
}

export interface GetDiscordID {
  /** for a thread, of its first message */
  id: string;
  kind: "user" | "community" | "category" | "channel" | "role" | "message" | "thread" | "webhook";
}

export interface GetEvent {
  communityId: string;
  eventId: string;
}

/** Names the file whose thumbnail, metadata or link is requested. */
export interface GetFile {
  id: string;
}

export interface GetFriendStatus {
  userId: string;
}

export interface GetGroupVoiceToken {
  /** not used, but clients must send it */
  identity: string;
  /** not used */
  name?: string | null;
  /** the DM's ID */
  roomId: string;
  /** The lifetime of the token in seconds: 3600 by default, and at most 21600. */
  ttl?: number | null;
}

export interface GetInstanceRoles {
  userId: string;
}

/** Names an invite by its code. */
export interface GetInvite {
  code: string;
}

export interface GetJoining {
  communityId: string;
}

export interface GetLastRead {
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

export interface GetMember {
  communityId: string;
  userId: string;
}

export interface GetMemberRecord {
  communityId: string;
  userId: string;
}

export interface GetMemberRoles {
  communityId: string;
  userId: string;
}

export interface GetMessage {
  id: string;
}

export interface GetMyPermissions {
  id: string;
}

export interface GetOutline {
  communityId: string;
}

export interface GetOverrides {
  id: string;
}

export interface GetPasskeyChallenge {
  /** of a SecondStep; empty: the passkey is the only step */
  ticket?: string | null;
}

export interface GetPost {
  id: string;
}

export interface GetPresence {
  /** a malformed ID counts as offline */
  userId: string;
}

export interface GetPresences {
  userIds: string;
}

export interface GetPublicationStatus {
  id: string;
}

export interface GetRaidProtection {
  communityId: string;
}

export interface GetRoster {
  /** lists only those who see it, as the caller must */
  channelId?: string | null;
  communityId: string;
  limit?: number;
  offset?: number;
}

export interface GetStart {
  /** The community that the client shows. The reply never omits the channels of this community. */
  communityId?: string;
  /** `channels` of StartDigests from an earlier reply whose lists the client has stored. It needs `screen`. */
  knownChannels?: string;
  /** `permissions` of StartDigests from an earlier reply whose list the client has stored. It needs `screen`. */
  knownPermissions?: string;
  /** With "true", the reply has `screen`, and its channels have no last read message. */
  screen?: "true" | "false" | null;
  /** With "any", a channel's unread count is 0 or 1, which is much faster, and its last read message may be a deleted one. */
  unread?: "count" | "any" | null;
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
  name: string;
}

export interface GetUserFactors {
  id: string;
}

export interface GetUserStorage {
  userId: string;
}

export interface GetUsers {
  userIds: string;
}

export interface GetVoiceToken {
  /** not used, but clients must send it */
  identity: string;
  /** not used */
  name?: string | null;
  /** the channel's ID */
  roomId: string;
  /** The lifetime of the token in seconds: 3600 by default, and at most 21600. */
  ttl?: number | null;
}

export interface GetWebhook {
  webhookId: string;
}

export interface GrantAppeal {
  communityId: string;
  reply?: string | null;
  reportId: string;
}

/** The reply to `report.grant`. */
export interface GrantedAppeal {
  /** something hasn't come back: the caller may not restore it, or it's lost */
  isPartial: boolean;
}

export interface GroupMembers {
  /** file ID of the group's icon */
  avatar: string | null;
  directMessageGroupId: string;
  name: string | null;
  /** all members; a receiver who is not among them has left */
  userIds: string[];
}

/** VoiceNoted for direct message groups. */
export interface GroupVoiceNoted {
  dmGroupId: string;
  message: string;
  success: boolean;
}

/** Lists the users in the call of a direct message group. */
export interface GroupVoiceUsers {
  count: number;
  dmGroupId: string;
  users: VoiceUser[];
}

/** Has names of guards. */
export interface GuardList {
  /** MENTIONS, NEW_MENTIONS, REPEATS, RAIDS or REPORTS */
  guards: string[];
}

/** A time during which a new member can only read. */
export interface Hold {
  /** of several, the one that ends last */
  cause: "lockdown" | "accountAge" | "memberAge" | "reports";
  until: string;
}

export interface HoldChanged {
  communityId: string;
}

/** Copies the data of another chat server into this server. An instance owner uploads the other server's export file in parts. Semaphore is different: this server reads the old server's database directly, and the upload contains only the files that the old server stored. */
export interface Import {
  createdAt: string;
  /** only if it reads from an API instead of a file */
  discord?: DiscordSource;
  /** only in the state FAILED */
  error: string | null;
  fileModifiedAt: string;
  fileName: string;
  /** 0: nothing is uploaded */
  fileSize: number;
  /** what the export has; null until the server has checked it */
  found: ImportCount[] | null;
  id: string;
  /** as in `import.create`; for Semaphore: address and name of the old database */
  name: string;
  /** null until the server has checked the export */
  preview: ImportPreview | null;
  /** only in the states CHECKING and IMPORTING; null until a node works on it */
  progress: ImportProgress | null;
  /** with the source discord: every member can read the channels */
  public: boolean;
  /** also the offset of the next part */
  receivedBytes: number;
  /** numbered parts only; also the number of the next one */
  receivedParts: number;
  /** only in the state DONE */
  result: ImportResult | null;
  source: "slack" | "mattermost" | "discord" | "semaphore";
  state: "UPLOADING" | "CHECKING" | "READY" | "IMPORTING" | "DONE" | "FAILED";
}

/** An owner's answer to a PermissionReview. Each field is empty or has its Code, so that the answer doesn't cover what has changed on Discord since. */
export interface ImportConsent {
  /** apply the Changes */
  permissions?: string;
  /** import these messages anyway */
  withheld?: string;
}

/** How many records of a kind an export has. */
export interface ImportCount {
  count: number;
  /** in the plural, such as messages */
  kind: string;
}

/** Estimates how much of an import is older than the retention periods here, which will delete it. */
export interface ImportExpiry {
  /** messages that stay, but lose any files that they have */
  losingFiles: number;
  messages: number;
}

/** What the check of an export predicts. */
export interface ImportPreview {
  /** in English: how the archive is damaged; empty: it is intact */
  damage: string;
  deleted?: DeletedCommunity[];
  expiring?: ImportExpiry;
  /** Means that the preview has read only some messages of each channel, so `misplaced` is a lower bound. */
  isSampled?: boolean;
  /** Counts the messages that will appear below newer ones, because those are already here. */
  misplaced: number;
  /** names of the channels that get the most of them */
  misplacedIn: string[];
  permissions?: PermissionReview;
  /** why records will be repaired or left out */
  reasons: ImportReason[];
}

/** Says how far a running import has got. `share` starts at 0 in each phase. In the phase COPYING, the server joins the uploaded parts into one temporary file. Imports from Discord's API have the phases STRUCTURE and FETCHING, and after IMPORTING, when the messages can be read, REACTIONS and FILES. */
export interface ImportProgress {
  phase: "COPYING" | "CHECKING" | "IMPORTING" | "STRUCTURE" | "FETCHING" | "REACTIONS" | "FILES";
  /** an estimate; 0: not known yet */
  secondsLeft: number;
  /** from 0 to 1 */
  share: number;
  totalSecondsLeft?: number;
  /** of all phases */
  totalShare?: number;
  /** until it continues after a rate limit or an outage */
  waitSeconds?: number;
}

/** Says why records were repaired or left out. */
export interface ImportReason {
  count: number;
  kind: string;
  /** false: they were repaired */
  leftOut: boolean;
  /** they are messages that appear below newer ones; `leftOut` is false */
  misplaced: boolean;
  /** locations in the export (not channels) of the first few of these records */
  places: string[];
  /** English */
  text: string;
}

/** What has happened to the records of an export. */
export interface ImportResult {
  /** the first 20 that this import has created */
  communityIds?: string[];
  expiring?: ImportExpiry;
  kinds: ImportedKind[];
  /** downloads that have failed, and that the next import tries again */
  missing?: number;
  permissions?: PermissionReview;
  reasons: ImportReason[];
  /** messages that `removeDeleted` of DiscordSource would have removed */
  removable?: number;
  removed?: number;
}

/** Counts records of a kind. Each record counts as imported, known or left out. */
export interface ImportedKind {
  imported: number;
  kind: string;
  /** records that this server already had */
  known: number;
  leftOut: number;
  /** counts repairs, such as a shortened text, and not records */
  repaired: number;
}

export interface InspectCommunity {
  id: string;
}

/** The settings that administrators see. */
export interface InstanceSettings {
  /** communities can publish channels on the web */
  allowsPublishing?: boolean;
  createdAt: string;
  /** the storage quota that each new user gets */
  defaultStorageQuotaBytes: number;
  description: string | null;
  /** for the files of messages; null: as long as their messages */
  fileRetentionDays: number | null;
  /** How many strangers a user can approach in a day without an answer. An account under a day old gets a quarter. 0: no limit. Absent: no limit, because the server was upgraded and its owners haven't decided yet. */
  firstContactsPerDay?: number;
  id: string;
  /** The limit that invites show as `accountsPerDay` of Invite. */
  invitedPerDay?: number;
  /** for moderation logs and old logins; null: no limit */
  logRetentionDays: number | null;
  maxFileSizeBytes: number;
  /** with INVITE_ONLY: invites to a community let people register */
  memberInvites: boolean;
  /** for messages with their files; null: no limit */
  messageRetentionDays: number | null;
  name: string;
  /** where visitors of those pages report abuse */
  publicContact?: string;
  registrationMode: "OPEN" | "INVITE_ONLY" | "CLOSED";
  updatedAt: string;
  /** for web push (RFC 8292); null: push is off */
  vapidPublicKey: string | null;
  /** URL or mail address of the operator */
  vapidSubject: string | null;
  /** How many accounts the publications of one member can create in 24 hours. */
  visitorsPerDay?: number;
}

/** Contains counts for administrators. */
export interface InstanceStats {
  activeInvites: number;
  bannedUsers: number;
  totalChannels: number;
  totalCommunities: number;
  /** without deleted ones */
  totalMessages: number;
  totalUsers: number;
}

/** Says how much all users store, and describes the machine. */
export interface InstanceStorage {
  averageStoragePerUserBytes: number;
  defaultQuotaBytes: number;
  maxFileSizeBytes: number;
  server: Machine;
  storageByType: TypeStorage[];
  totalFileCount: number;
  totalStorageUsedBytes: number;
  totalUserCount: number;
  userStorageDistribution: StorageDistribution;
  /** they use 75 to 90 % of their quota */
  usersApproachingQuota: number;
  /** they use 90 % or more */
  usersOverQuota: number;
}

export interface Interaction {
  botActions: Action[];
  botId: string;
  /** The bot's privileges are suspended for lack of a second factor, so its roles may allow more than `botActions`. */
  botLacksFactor?: boolean;
  channelId?: string;
  /** with COMMAND and AUTOCOMPLETE */
  command?: UsedCommand;
  communityId?: string;
  component?: Component;
  directMessageGroupId?: string;
  /** one for each component of the modal */
  fields?: FieldValue[];
  id: string;
  locale: string;
  /** With COMPONENT, and with a MODAL that a component has opened, `message` is the message of the component. With a command of the type MESSAGE, it is the target. */
  message?: Message;
  messageSeq?: number;
  modal?: Modal;
  parentMessageId?: string;
  resolved?: Resolved;
  /** replaces the bot's token in the routes of Discord's API for answers */
  token: string;
  type: "COMMAND" | "AUTOCOMPLETE" | "COMPONENT" | "MODAL";
  user: Author;
  /** in the conversation */
  userActions: Action[];
  /** The user lacks a second factor that the server requires, so their roles may allow more than `userActions`. */
  userLacksFactor?: boolean;
  /** of a select menu */
  values?: string[];
}

export interface InteractionAnswered {
  botId: string;
  choices?: Choice[];
  /** of the interaction */
  id: string;
  modal?: Modal;
  /** from the user's request */
  nonce: string;
  type: "MESSAGE" | "THINKING" | "UPDATE" | "DEFERRED_UPDATE" | "CHOICES" | "MODAL";
}

/** Says in the MessageExtra of an answer what it answers. It never has the values of options. */
export interface InteractionSource {
  /** with its group and subcommand, such as "role add" */
  command?: string;
  commandType?: "CHAT" | "USER" | "MESSAGE";
  /** not the first answer */
  followUp?: boolean;
  id: string;
  /** a private answer: operations on messages don't find it */
  private?: boolean;
  /** a placeholder; the bot has failed if it lasts longer than 15 minutes */
  thinking?: boolean;
  type: "COMMAND" | "COMPONENT" | "MODAL";
  userId: string;
}

/** Means that the bot was sent the interaction. */
export interface InteractionStarted {
  id: string;
}

/** Says whether a member is interested in a scheduled event. */
export interface Interest {
  communityId: string;
  eventId: string;
  /** number of interested members */
  interested: number;
  isInterested: boolean;
  userId: string;
}

/** The answer to `scheduledEvent.interested`. */
export interface InterestedPage {
  /** for the next page; absent on the last one */
  continuationToken?: string;
  users: Author[];
}

/** An invitation to register on this instance and to join communities. */
export interface Invite {
  /** How many accounts all such invites of its creator can create in 24 hours. Absent: no such limit applies. */
  accountsPerDay?: number;
  /** Says whether new users can register with the invite. If not, it is only for users who have an account. It is present only in the answer of `invite.public`. */
  allowsRegistration?: boolean;
  code: string;
  createdAt: string;
  /** Null if the creator's account was deleted. Absent in some replies, such as that of `invite.create`. */
  createdBy?: InviteCreator | null;
  createdById: string | null;
  /** users of the invite join them */
  defaultCommunities: InviteCommunity[];
  /** for example because it is used up, or its creator may no longer invite */
  disabled: boolean;
  id: string;
  /** null: no limit */
  maxUses: number | null;
  usages: InviteUsage[];
  uses: number;
  /** null: no limit */
  validUntil: string | null;
}

/** A community that users join with an invite. */
export interface InviteCommunity {
  /** only in the answer of `invite.public`, for a usable invite */
  community?: InvitedTo;
  communityId: string;
  /** of this entry */
  id: string;
  inviteId: string;
}

/** The user who created an invite. */
export interface InviteCreator {
  displayName: string | null;
  id: string;
  username: string;
}

/** A community of an accepted invite. */
export interface InviteOutcome {
  id: string;
  name: string;
  /** why it was skipped */
  reason?: "already_member" | "banned" | "paused" | "approval";
}

/** The answer to `communityInvite.listAll`. */
export interface InvitePage {
  continuationToken?: string;
  invites: Invite[];
}

/** One use of an invite. */
export interface InviteUsage {
  id: string;
  inviteId: string;
  usedAt: string;
  userId: string;
}

/** What the holder of an invite sees of a community before joining it. */
export interface InvitedTo {
  /** a path that works for an hour without a login */
  avatarLink: string | null;
  description: string | null;
  invitesPaused?: boolean;
  memberCount: number;
  name: string;
  /** the invite leads to a form: see `application.submit` */
  needsApproval?: boolean;
}

export interface JoinVoice {
  channelId: string;
}

/** The JoiningSettings of a community, as one user sees them. */
export interface Joining {
  /** The text channel that announces new members. Null: none, or one that is not in the caller's list. */
  joinChannelId: string | null;
  /** the caller has yet to accept the rules */
  pending: boolean;
  /** Markdown. A user who joins while there are rules is pending: the member can read, but can do nothing else before accepting them. Null: no rules. */
  rules: string | null;
}

export interface KickMember {
  communityId: string;
  /** As for a ban, but only in the channels where the caller has DELETE_ANY_MESSAGE. */
  deleteMessageSeconds?: number | null;
  reason?: string | null;
  userId: string;
}

export interface KickRaiders {
  communityId: string;
  /** as for `moderation.kick` */
  deleteMessageSeconds?: number | null;
  reason?: string | null;
  userIds: string[];
}

/** The newest message of a group. */
export interface LastDirectMessage {
  authorId: string | null;
  /** only if the message stands for a call */
  call?: CallSummary;
  /** only in lists of groups */
  directMessageGroupId?: string;
  /** only if `spans` describe it in English */
  extra?: MessageExtra;
  id: string;
  sentAt: string;
  spans: Span[];
}

export interface LastMessageDeleted {
  /** of the message that is the last one now; 0: there is none, -1: unknown */
  lastSeq: number;
}

/** The answer to `receipt.last`. */
export interface LastReadMessage {
  lastReadMessageId: string | null;
}

/** The newest message or thread reply of a channel or DM. */
export interface LatestMessage {
  channelId?: string;
  directMessageGroupId?: string;
  sentAt: string;
  seq: number;
}

/** The answer to `message.latest`. */
export interface LatestMessages {
  /** the server's time before it has looked */
  at: string;
  /** those without messages are left out */
  conversations: LatestMessage[];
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

export interface LeaveGroupVoice {
  dmGroupId: string;
}

export interface LeaveVoice {
  channelId: string;
}

/** Says that a link for an account was created or used. */
export interface LinkEvent {
  createdAt: string;
  /** who created the link; null: a deleted user, or the command line */
  creatorId: string | null;
  /** null if creatorId is */
  creatorUsername: string | null;
  /** the link was created on the server's machine */
  fromCommandLine: boolean;
  id: string;
  /** IP address from which a reset link was used; for IPv6, its /64 prefix */
  network: string | null;
  type: "RESET_CREATED" | "RESET_USED" | "CLAIM_CREATED" | "CLAIM_USED";
}

export interface LinkEventAdded {
  createdAt: string;
}

/** A link preview in the form that clients of Semaphore Chat know. Other clients use Embed. */
export interface LinkPreview {
  authorName?: string;
  description?: string;
  /** a path on this server */
  imageUrl?: string;
  siteName?: string;
  title?: string;
  url: string;
}

export interface ListAccounts {
  banned?: "true" | "false" | null;
  continuationToken?: string;
  limit?: number | null;
  role?: "OWNER" | "USER" | null;
  search?: string;
}

export interface ListAcquaintances {
  userIds: string[];
}

export interface ListAliases {
  communityId: string;
}

export interface ListAllInvites {
  communityId: string;
  continuationToken?: string;
  limit?: number;
  /** an ID, a whole or shortened code, or part of the creator's name */
  search?: string | null;
  /** absent: also those that no longer work */
  status?: "usable" | null;
}

export interface ListAudit {
  /** who made the change */
  actorId?: string | null;
  communityId: string;
  continuationToken?: string;
  /** separated by commas */
  kinds?: string;
  limit?: number;
  /** whom it affected */
  userId?: string | null;
}

export interface ListAutoModRules {
  communityId: string;
}

export interface ListBans {
  communityId: string;
  /** "<createdAt>,<id>" of the previous page's last entry. Its ID alone works only while that entry exists. */
  continuationToken?: string;
  limit?: number;
  /** part of a username, display name or reason */
  search?: string | null;
}

export interface ListBotRefusals {
  botId: string;
}

export interface ListCategories {
  communityId: string;
}

/** Says that a list of a community has changed. */
export interface ListChanged {
  at: string;
  communityId: string;
}

export interface ListChannelMembers {
  /** "<joinedAt>,<id>" of the last membership on the previous page, or empty for the first page. */
  after?: string | null;
  channelId: string;
  /** The size of the page. 1000 is both the default and the maximum. */
  limit?: number;
}

export interface ListChannelMemberships {
  userId: string;
}

export interface ListChannels {
  communityId: string;
}

export interface ListClips {
  /** ID of the previous page's last clip */
  continuationToken?: string;
}

export interface ListCommands {
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

export interface ListCommunities {
  continuationToken?: string | null;
  limit?: number;
  search?: string | null;
}

export interface ListCommunityBots {
  communityId: string;
}

export interface ListCommunityInvites {
  communityId: string;
}

export interface ListCommunityThreads {
  /** only threads without activity since this time */
  before?: string | null;
  /** only this channel */
  channelId?: string | null;
  communityId: string;
  limit?: number | null;
  /** the solved threads instead of the others */
  solved?: boolean | null;
}

export interface ListCommunityWebhooks {
  communityId: string;
}

export interface ListDeafenedMembers {
  communityId: string;
  /** "<createdAt>,<id>" of the previous page's last entry. Its ID alone works only while that entry exists. */
  continuationToken?: string;
  limit?: number;
  /** part of a username, display name or reason */
  search?: string | null;
}

export interface ListDirectPins {
  /** ID of the previous page's last message */
  continuationToken?: string;
  id: string;
}

export interface ListEmoji {
  communityId: string;
}

export interface ListEvasionHints {
  /** Bans from this community count too, if the caller may see them. */
  communityId?: string | null;
  userIds: string[];
}

export interface ListEvents {
  communityId: string;
}

export interface ListFeaturedGIFs {
  limit?: number;
  /** "next" of the previous page */
  pos?: string;
}

export interface ListFollowers {
  parentMessageId: string;
}

export interface ListGroupMessages {
  /** from the previous page */
  continuationToken?: string;
  /** With "people", the reply also has the users that the page shows. So it does with "unread", which is for opening a DM: with more than 40 unread messages, it returns the page around the last read one instead. */
  details?: "people" | "unread" | null;
  /** "newer"; any other value means older */
  direction?: string;
  groupId: string;
  /** at most 100 */
  limit?: number;
}

export interface ListGroupVoice {
  dmGroupId: string;
}

export interface ListInstanceRoleUsers {
  /** the last userId of the previous page */
  continuationToken?: string;
  roleId: string;
}

export interface ListInterested {
  communityId: string;
  /** from the previous page, or a user ID */
  continuationToken?: string;
  eventId: string;
  /** at most 100 */
  limit?: number;
}

export interface ListInvites {
  /** only those that lead there */
  communityId?: string | null;
  /** "createdAt,id" of the last invite of a full page */
  continuationToken?: string;
}

export interface ListLinkEvents {
  id: string;
}

export interface ListMemberIDs {
  communityId: string;
}

export interface ListMemberMutes {
  communityId: string;
  /** "<createdAt>,<id>" of the previous page's last entry. Its ID alone works only while that entry exists. */
  continuationToken?: string;
  limit?: number;
  /** part of a username, display name or reason */
  search?: string | null;
}

export interface ListMemberRoleIDs {
  communityId: string;
  userIds: string[];
}

export interface ListMembers {
  /** The joinedAt and the ID of the last membership on the previous page, such as "2025-03-01T12:00:00.000Z,<uuid>". It is empty for the first page. */
  after?: string | null;
  communityId: string;
  /** Works like `after`, and is empty for the first page. If it is present, the reply is an object instead of a list: "members" has at most 500 members with their roles, and a full page has the next "continuationToken". */
  continuationToken?: string | null;
  /** 1000 is both the default and the maximum */
  limit?: number;
}

export interface ListMemberships {
  userId: string;
}

export interface ListMentionable {
  communityId: string;
}

export interface ListMessageRange {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  /** how many messages after the position */
  newer?: number | null;
  /** how many messages before the position */
  older?: number | null;
  parentMessageId?: string | null;
  /** includes the replies in all threads of the conversation */
  replies?: boolean | null;
  sentAt?: string | null;
  /** The position is just before the first message whose seq is at least `seq`. With `sentAt`, it is before the first message that was sent later, or at that time with such a seq. */
  seq?: number | null;
}

export interface ListMessages {
  channelId: string;
  /** Comes from the previous page. It can also be a message ID, a seq, or with "newer" a time (RFC 3339). */
  continuationToken?: string;
  /** With "people", the reply also describes the users that the page names. "unread" adds the unread count too, and with over 40 unread messages it returns the page around the last read one instead. */
  details?: "people" | "unread" | null;
  /** "newer"; any other value means older */
  direction?: string;
  limit?: number;
}

export interface ListMissingGuards {
  communityId: string;
}

export interface ListModerationLog {
  action?: "BAN_USER" | "UNBAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "REMOVE_TIMEOUT" | "DELETE_MESSAGE" | "PIN_MESSAGE" | "UNPIN_MESSAGE" | null;
  communityId: string;
  limit?: number;
  offset?: number;
}

export interface ListMyPermissions {
  communityId: string;
}

export interface ListNicknames {
  communityId: string;
  /** up to 100, separated by commas */
  userIds?: string | null;
}

export interface ListNotifications {
  /** By default, only current clients of Semaphore Chat get dismissed notifications too. */
  includeDismissed?: "true" | "false" | null;
  limit?: number | null;
  offset?: number | null;
  /** any value except "", "false" and "0" means true */
  unreadOnly?: string;
}

export interface ListOnlineMembers {
  communityId: string;
}

export interface ListOutsiders {
  id: string;
  /** up to 100, separated by commas */
  userIds: string;
}

export interface ListOverrides {
  communityId: string;
}

export interface ListOwnApplications {
  /** absent: the invite with which an applicant has registered */
  code?: string | null;
}

export interface ListOwnCommands {
  /** absent: the global commands */
  communityId?: string | null;
}

export interface ListPeerReads {
  directMessageGroupId: string;
}

export interface ListPins {
  channelId: string;
  /** The ID of the last message of the previous page. A full page has 1000 messages. */
  continuationToken?: string;
}

export interface ListPolls {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  messageIds: string[];
}

export interface ListPosts {
  channelId: string;
  /** from the previous page */
  continuationToken?: string;
  q?: string | null;
  solved?: "true" | "false" | null;
  /** ACTIVITY if absent */
  sort?: "ACTIVITY" | "CREATION" | null;
  /** Up to 20 tag IDs, separated by commas. A post needs one of them. */
  tags?: string | null;
}

export interface ListPrivateAnswers {
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

export interface ListQuarantine {
  continuationToken?: string;
}

export interface ListReaders {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  messageId: string;
}

export interface ListReplies {
  /** from the previous page */
  continuationToken?: string;
  /** "older"; any other value means newer */
  direction?: string;
  limit?: number;
  parentMessageId: string;
}

export interface ListReports {
  communityId: string;
  continuationToken?: string;
  /** absent: both */
  part?: "reports" | "applications" | null;
  status?: "open" | "resolved" | "dismissed" | null;
  /** the accused */
  userId?: string | null;
}

export interface ListRoleStyles {
  communityId: string;
}

export interface ListRoleSummaries {
  communityId: string;
  /** With "true", a caller who may list the members of roles also gets their numbers. */
  memberCounts?: "true" | "false" | null;
}

export interface ListRoleUsers {
  communityId: string;
  /** the last userId of the previous page */
  continuationToken?: string;
  limit?: number;
  roleId: string;
}

export interface ListRoles {
  communityId: string;
}

export interface ListSaved {
  offset?: number;
}

export interface ListServerAudit {
  /** who made the change */
  actorId?: string | null;
  continuationToken?: string;
  /** separated by commas */
  kinds?: string;
  limit?: number;
  /** whom it affected */
  userId?: string | null;
}

export interface ListServerReports {
  continuationToken?: string;
  status?: "open" | "resolved" | "dismissed" | null;
  userId?: string | null;
}

export interface ListSharedCommunities {
  userId: string;
}

export interface ListSounds {
  communityId: string;
}

export interface ListStaff {
  userIds: string[];
}

export interface ListStickers {
  communityId: string;
}

export interface ListStorage {
  minPercentUsed?: number;
  skip?: number;
  take?: number;
}

export interface ListThreads {
  channelId: string;
  /** from the previous page */
  continuationToken?: string;
}

export interface ListTimeouts {
  communityId: string;
  /** "<createdAt>,<id>" of the previous page's last entry. Its ID alone works only while that entry exists. */
  continuationToken?: string;
  limit?: number;
  /** part of a username, display name or reason */
  search?: string | null;
}

export interface ListTrash {
  communityId: string;
  continuationToken?: string | null;
  kind?: string | null;
  /** Selects the items of the caller's latest act on a message, role, user or the like: the first one it affected. */
  targetId?: string | null;
}

export interface ListTrashedAccounts {
  continuationToken?: string | null;
}

export interface ListTrashedChannels {
  communityId: string;
  continuationToken?: string | null;
}

export interface ListTrashedCommunities {
  continuationToken?: string | null;
}

export interface ListUnread {
  /** With "any", a channel's unread count is 0 or 1, which is much faster. */
  unread?: "count" | "any" | null;
}

export interface ListUserClips {
  /** ID of the previous page's last clip */
  continuationToken?: string;
  userId: string;
}

export interface ListUserSessions {
  id: string;
}

export interface ListUsers {
  continuationToken?: string;
  limit: number;
}

export interface ListViewers {
  channelId: string;
  /** of the last page */
  continuationToken?: string | null;
  limit?: number;
}

export interface ListVoice {
  channelId: string;
}

export interface ListVoters {
  /** its index, from 0 */
  answer?: number;
  /** from the previous page, or a user ID */
  continuationToken?: string;
  /** at most 100 */
  limit?: number;
  messageId: string;
}

export interface ListWebhookDeliveries {
  channelId: string;
  webhookId: string;
}

export interface ListWebhooks {
  channelId: string;
}

export interface ListWebhooksForBan {
  communityId: string;
}

export interface ListWebhooksForServerBan {
  userIds: string[];
}

/** An entry of `preference.arrange`. */
export interface ListedCommunity {
  communityId?: string;
  /** empty: none */
  folder?: string;
}

/** The part of RaidProtection that all members may see. */
export interface Lockdown {
  communityId: string;
  holdUntil: string | null;
  invitesPausedUntil: string | null;
}

export interface Login {
  password: string;
  /** The token of an earlier login on the same device, which this login replaces. Browsers send it as a cookie instead. */
  refreshToken?: string;
  /** or a confirmed email address */
  username: string;
}

/** A disk that is running out of space. */
export interface LowDisk {
  freeBytes: number;
  node: string;
  path: string;
  /** the server refuses files that would leave less */
  reserveBytes: number;
}

/** Describes the machine of the node that handles the request. Unknown values are 0. */
export interface Machine {
  cpuCores: number;
  cpuModel: string;
  diskFreeBytes: number;
  diskTotalBytes: number;
  diskUsedBytes: number;
  diskUsedPercent: number;
  hostname: string;
  /** over 1, 5 and 15 minutes */
  loadAverage: number[];
  memoryFreeBytes: number;
  memoryTotalBytes: number;
  memoryUsedBytes: number;
  memoryUsedPercent: number;
  platform: string;
  /** seconds */
  uptime: number;
}

export interface MakeClaimLink {
  /** the placeholder */
  id: string;
}

export interface MakeMemberClaimLink {
  communityId: string;
  userId: string;
}

export interface MakeResetLink {
  id: string;
}

export interface MarkChannelsRead {
  communityId: string;
}

export interface MarkCommunityRead {
  communityId: string;
}

export interface MarkPostRead {
  messageId: string;
}

export interface MarkPostsRead {
  channelId: string;
}

export interface MarkRead {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  /** With false, the calling socket may get no readReceiptUpdated, and a cluster may take a second longer. The reply to the first mark in a channel may lack a valid ID. */
  echo?: boolean | null;
  lastReadMessageId: string;
}

export interface MarkUnread {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  messageId: string;
}

/** Compares the media address of the node that answers with the public URL. It is empty without a built-in media server. */
export interface MediaAddressCheck {
  /** the last known IP address of `host`; may be empty */
  address: string;
  /** the name or IP address in --media-address */
  host: string;
  /** a public IP address of the public URL; may be empty */
  urlAddress: string;
  warning?: "UNRESOLVED" | "PRIVATE" | "MISMATCH";
}

export interface MemberAdded {
  communityId: string;
  /** the member has yet to accept the rules */
  pending?: boolean;
  /** the community is back from the trash, with the membership as it was */
  restored?: boolean;
  userId: string;
}

export interface MemberApproved {
  communityId: string;
  /** null: all who were pending */
  userId: string | null;
}

export interface MemberChanged {
  change: "JOINED" | "UPDATED" | "LEFT";
  communityId: string;
  nickname: string | null;
  /** the member has yet to accept the community's rules */
  pending: boolean;
  roleIds: string[];
  timeoutUntil: string | null;
  userId: string;
}

/** The community of a membership. */
export interface MemberCommunity {
  avatar: string | null;
  description: string | null;
  id: string;
  name: string;
}

/** An entry of the answer to `member.describe`. */
export interface MemberDetails {
  joinedAt: string;
  nickname: string | null;
  pending: boolean;
  /** without Member */
  roleIds: string[];
  timedOutUntil: string | null;
  user: PublicUser;
}

/** Says that a member is muted, or deafened. */
export interface MemberMute {
  communityId: string;
  createdAt: string;
  id: string;
  moderator: PublicUser | null;
  moderatorId: string | null;
  user: PublicUser | null;
  userId: string;
}

/** What a moderator has written about a user for the other moderators. */
export interface MemberNote {
  /** null: the account was deleted */
  authorId: string | null;
  createdAt: string;
  id: string;
  text: string;
}

/** The reply to `member.list` with a continuation token. */
export interface MemberPage {
  /** present if the page is full */
  continuationToken?: string;
  members: Membership[];
}

/** What the moderators of a community know about a user, who need not be a member. */
export interface MemberRecord {
  /** Those of the last 30, the newest first. They are absent if `registeredAt` is null. */
  formerUsernames?: string[];
  /** others than its creator see 3 characters and "…" */
  inviteCode: string | null;
  /** who created the invite, or added the member without one */
  inviterId: string | null;
  isBanned: boolean;
  isMember: boolean;
  /** when the user last joined */
  joinedAt: string | null;
  leftAt: string | null;
  /** the newest first; none in the caller's own record */
  notes: MemberNote[];
  /** null: the user is not known to have been a member */
  registeredAt: string | null;
  roleIds: string[];
  /** the newest first */
  sanctions: Sanction[];
  timeoutUntil: string | null;
  userId: string;
  /** from the audit log, the newest first; each text is a reason */
  warnings: MemberNote[];
}

/** Has the roles of a member. The member's rank is the highest among these roles, or 0 without one. Members may moderate only members of a lower rank, and no instance owner. */
export interface MemberRoleIDs {
  instanceOwner: boolean;
  roleIds: string[];
  timedOutUntil?: string;
  userId: string;
}

export interface MemberWindow {
  communityId: string;
  /** rows in the window now */
  count: number;
  /** as in member.roster; only if changed */
  groups?: RosterGroup[];
  /** only in a compact window */
  moved?: MovedRows[];
  rows: WindowRow[];
}

/** A user's membership of a community. */
export interface Membership {
  /** only in lists of the caller's memberships */
  community?: MemberCommunity;
  communityId: string;
  /** of the membership, not of the user */
  id: string;
  joinedAt: string;
  /** absent: none */
  nickname?: string;
  /** the member has yet to accept the rules; see JoiningSettings */
  pending?: boolean;
  /** only in member.list with a continuationToken */
  roles?: Role[];
  /** only in lists of members */
  user?: PublicUser;
  userId: string;
}

/** Makes an audio file a voice message, and has what clients show before they download it. The values come from the sender: the server decodes no audio. */
export interface Memo {
  durationMs: number;
  /** base64 of a byte for each equal part of the duration, from 0 (silent) to 255 */
  waveform: string;
}

/** A message or a thread reply, in a channel or a direct message group. */
export interface Message {
  attachments: Attachment[];
  /** null: the account was deleted */
  authorId: string | null;
  /** null in a DM */
  channelId: string | null;
  /** if the request had one */
  clientNonce?: string;
  deletedAt: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  /** null in a channel */
  directMessageGroupId: string | null;
  /** null: never edited */
  editedAt: string | null;
  /** absent in most messages */
  extra?: MessageExtra;
  id: string;
  /** of the thread below the message */
  lastReplyAt: string | null;
  /** the previews in `extra`, in Semaphore Chat's form */
  linkPreviews?: LinkPreview[];
  /** for thread replies: the message that the thread belongs to */
  parentMessageId: string | null;
  /** number of files that the author has yet to upload */
  pendingAttachments: number | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  reactions: Reaction[];
  /** of the thread below the message */
  replyCount: number;
  /** the inline reply counts as a mention of the original's author */
  replyNotifies?: boolean;
  /** what to show of that original; present with `replyToId` */
  replyTo?: Quote;
  /** the message is an inline reply whose original was deleted */
  replyToDeleted?: boolean;
  /** the original of an inline reply; absent with `replyToDeleted` */
  replyToId?: string;
  /** the text of all spans */
  searchText: string | null;
  sentAt: string;
  /** the text, in parts */
  spans: Span[];
  /** the webhook that sent it; derived from `extra` */
  webhook?: MessageWebhook;
}

export interface MessageChanged {
  /** the whole message after the change */
  message: Message;
  /** it was pinned or unpinned */
  pinChanged?: boolean;
  seq: number;
}

/** Says which message was deleted. */
export interface MessageDeleted {
  channelId: string | null;
  directMessageGroupId: string | null;
  /** Present only if the message was the last one of a channel. It is the seq of the message that is the last one now: 0 if there is none, and -1 if it is unknown. */
  lastSeq?: number;
  messageId: string;
}

/** Additional content of a message, such as link previews, or the embeds of bots, webhooks and imports. `description` of Embed and `value` of EmbedField can contain the same Markdown as messages; other texts are plain. All links begin with http:// or https://. */
export interface MessageExtra {
  /** What the server announces about the author. Clients say that in the reader's language, in place of the text. */
  announces?: "JOIN" | "POLL_RESULTS" | "CALL" | "PIN";
  /** shown in place of the author's picture */
  avatarId?: string;
  /** a program has written the message */
  bot?: boolean;
  /** only if `announces` is `CALL` */
  call?: CallSummary;
  /** a program's buttons and menus */
  components?: ActionRow[];
  embeds?: Embed[];
  /** only if `announces` is `POLL_RESULTS` */
  endedPoll?: EndedPoll;
  /** How many spans at the end of the message only describe this content for older clients. Hide them if you show the content itself. */
  fallbackSpans?: number;
  forwarded?: Forwarded;
  /** the interaction that the message answers */
  interaction?: InteractionSource;
  /** Marks a message that the server has written in a group DM: the author has added the users whom it mentions, or has left. Clients say that in the reader's language, in place of the text. It can't be edited, forwarded or deleted. */
  memberChange?: "ADDED" | "LEFT";
  /** shown in place of the author's name */
  name?: string;
  /** links in the text get no previews */
  noPreviews?: boolean;
  /** in the program's syntax, if the spans don't give it back */
  originalText?: string;
  poll?: Poll;
  /** The links in the text whose previews the author or a moderator has removed. */
  removedPreviews?: string[];
  /** the message notifies no one */
  silent?: boolean;
  stickers?: Sticker[];
  /** if the thread below the message has a name, as each post of a forum has */
  thread?: NamedThread;
  /** the bot of the webhook, which answers its components */
  webhookBotId?: string;
  /** the webhook that sent the message */
  webhookId?: string;
}

/** Contains messages, the newest first, whichever direction was requested. */
export interface MessagePage {
  /** for the next page in the same direction; absent on the last one */
  continuationToken?: string;
  /** only on request */
  details?: PageDetails;
  messages: Message[];
}

export interface MessagePinned {
  channelId: string;
  messageId: string;
  pinnedAt: string;
  pinnedBy: string;
}

/** Describes a message without its content. It stays useful after the message is deleted. */
export interface MessageRef {
  authorId: string | null;
  channelId: string | null;
  directMessageGroupId: string | null;
  /** in `messagesDeleted`: its thread is deleted too */
  hasThread?: boolean;
  id: string;
  parentMessageId: string | null;
  pinned?: boolean;
  sentAt: string;
  seq: number;
}

export interface MessageUnpinned {
  channelId: string;
  messageId: string;
  /** all zeros if someone other than its author deletes the message */
  unpinnedBy: string;
}

/** The sender of a webhook's message in the form that clients of Semaphore Chat know. */
export interface MessageWebhook {
  /** a path on this server */
  avatarUrl: string | null;
  id: string;
  name: string;
}

export interface MessagesDeleted {
  /** of one channel or group */
  messages: MessageRef[];
}

/** A form with which a bot answers an interaction. */
export interface Modal {
  customId: string;
  fields: ModalField[];
  title: string;
}

/** A text input or a select menu with its label, or else only a `text`. */
export interface ModalField {
  component?: Component;
  description?: string;
  /** means something only to the bot */
  id?: number;
  /** a Discord bot has sent it as an action row, and expects one back */
  isRow?: boolean;
  /** needed with a component */
  label?: string;
  /** Markdown; needed without a component */
  text?: string;
}

/** A text input or a select menu with its label, or else only a `text`. */
export interface ModalFieldInput {
  component?: ComponentInput | null;
  description?: string;
  /** means something only to the bot */
  id?: number;
  /** a Discord bot has sent it as an action row, and expects one back */
  isRow?: boolean;
  /** needed with a component */
  label?: string;
  /** Markdown; needed without a component */
  text?: string;
}

/** A form with which a bot answers an interaction. */
export interface ModalInput {
  customId: string;
  fields: ModalFieldInput[];
  title: string;
}

/** The answer to an action of a moderator. */
export interface Moderated {
  message: string;
  success: boolean;
}

/** An entry of the moderation log. For a channel that the caller can't read, it has no target, reason or metadata. */
export interface ModerationEntry {
  action: "BAN_USER" | "UNBAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "REMOVE_TIMEOUT" | "DELETE_MESSAGE" | "PIN_MESSAGE" | "UNPIN_MESSAGE";
  communityId: string;
  createdAt: string;
  id: string;
  /** details, such as durationSeconds, voiceMute, messageCount or reactionCount; null: none */
  metadata: unknown | null;
  moderator: PublicUser | null;
  moderatorId: string | null;
  reason: string | null;
  targetMessageId: string | null;
  targetUser: PublicUser | null;
  targetUserId: string | null;
}

/** A part of the moderation log. */
export interface ModerationLog {
  logs: ModerationEntry[];
  /** number of all entries that match the request */
  total: number;
}

export interface MoveCategory {
  /** the category that will follow it; null: none */
  beforeId?: string | null;
  communityId: string;
  id: string;
}

export interface MoveChannel {
  /** the channel that will follow it there; null: none */
  beforeId?: string | null;
  /** null: no category */
  categoryId?: string | null;
  id: string;
  /** as in `override.sync` */
  includesView?: boolean | null;
  /** Replaces the channel's overrides with those of the category. Without it, the channel keeps its own. */
  syncPermissions?: boolean | null;
}

export interface MoveChannelDown {
  communityId: string;
  id: string;
}

export interface MoveChannelUp {
  communityId: string;
  id: string;
}

export interface MoveVoice {
  channelId: string;
  communityId: string;
  userId: string;
}

/** A community that was imported from Discord. */
export interface MovedCommunity {
  /** imported members who have an account */
  arrived: number;
  id: string;
  name: string;
  /** members who are placeholders */
  waiting: number;
}

/** Consecutive rows of a window that the client already has at another position. */
export interface MovedRows {
  count: number;
  /** of the first row before this event */
  from: number;
  /** of the first row now */
  index: number;
}

/** Says that a user has muted a community or a direct message group. Only direct mentions and replies in subscribed threads cause notifications there, and neither they nor calls are sent as push messages. Unread counts don't change. */
export interface Mute {
  communityId: string | null;
  directMessageGroupId: string | null;
  /** null: until the user unmutes it */
  until: string | null;
}

export interface MuteChannel {
  /** absent: until it is unmuted */
  durationSeconds?: number | null;
  id: string;
  /** the channel or category */
  targetId: string;
}

export interface MuteCommunity {
  /** absent: until it is unmuted */
  durationSeconds?: number | null;
  id: string;
}

export interface MuteDirect {
  /** absent: until it is unmuted */
  durationSeconds?: number | null;
  id: string;
}

export interface MuteMember {
  communityId: string;
  userId: string;
}

/** Says whether the user has muted a community or a DM now. */
export interface MuteUpdated {
  communityId: string | null;
  directMessageGroupId: string | null;
  muted: boolean;
  /** null: until the user unmutes it */
  until: string | null;
}

export interface MuteVoice {
  channelId: string;
  mute: boolean;
  /** a user ID */
  participantIdentity: string;
}

export interface MyChannelRoles {
  channelId: string;
}

export interface MyCommunityRoles {
  communityId: string;
}

/** Answers `voice.mine`. */
export interface MyVoice {
  userId: string;
  voiceChannels: string[];
}

/** The name and the state of the thread below a message in a channel. In a forum it makes the message a post. */
export interface NamedThread {
  /** the accepted reply of a solved post */
  answerId?: string;
  /** no one chose the name: it follows the text of the message */
  automatic?: boolean;
  /** who gave the thread its first name, if that was not the message's author */
  creatorId?: string;
  /** the message was deleted, and stays without content for the sake of its replies */
  emptied?: boolean;
  /** only members with MANAGE_THREADS can reply or change the thread */
  locked?: boolean;
  /** empty if it was removed, or if the thread only has a state */
  name: string;
  namedAt?: string;
  /** Who wrote the current name, at `namedAt`. Without `namedAt` it was the creator, or else the message's author. */
  namedBy?: string;
  solved?: boolean;
  /** clients ignore those that the forum no longer has */
  tagIds?: string[];
  /** the next reply ends `solved`, as it reopens an archived thread on Discord */
  untilReply?: boolean;
}

/** The content of the events newMessage, newDirectMessage and updateMessage. */
export interface NewMessage {
  /** the whole message, as message.get returns it */
  message: Message;
  /** only in newMessage */
  sender?: Sender;
}

export interface NewNotification {
  author: Author | null;
  authorId: string;
  /** in the community */
  authorNickname?: string;
  channelId: string | null;
  channelName: string | null;
  communityId: string | null;
  createdAt: string;
  directMessageGroupId: string | null;
  /** this USER_MENTION is a reply to a message of the user */
  isReply?: boolean;
  message: NoticeMessage | null;
  messageId: string | null;
  notificationId: string;
  /** only for a reply in a thread */
  parentMessageId?: string;
  read: boolean;
  /** if the thread or post has a name */
  threadName?: string;
  /** Marks a message that notifies only because of its community's default level. It's in no list or count, so notificationRead follows at once. */
  transient?: boolean;
  /** as in a Notification */
  type: string;
}

/** A user who has joined recently. Only messages in channels that the caller can read count. */
export interface Newcomer {
  accountCreatedAt: string;
  hasLeft: boolean;
  heldUntil: string | null;
  /** shortened to 3 characters */
  inviteCode: string | null;
  /** a moderator, or released by one */
  isTrusted: boolean;
  joinedAt: string;
  /** its first 200 characters, in lower case */
  lastMessage: string | null;
  messageCount: number;
  user: PublicUser;
}

/** The answer to `raid.review`. */
export interface NewcomerReview {
  newcomers: Newcomer[];
  since: string;
  /** on all pages */
  total: number;
}

/** The name of a member in one community. Clients show it there in place of the display name. */
export interface Nickname {
  nickname: string;
  userId: string;
}

/** A member's nickname after a change. */
export interface NicknameChanged {
  communityId: string;
  /** null: none */
  nickname: string | null;
  userId: string;
}

/** The answer to `nickname.list`, in any order. It leaves out members without a nickname. */
export interface Nicknames {
  /** no other member has a nickname */
  complete: boolean;
  nicknames: Nickname[];
}

/** Says which community the channel of a notification belongs to. */
export interface NoticeChannel {
  communityId: string;
}

/** The part of a message that a notification shows. */
export interface NoticeMessage {
  attachments?: Attachment[];
  channelId: string | null;
  directMessageGroupId: string | null;
  /** only if the spans describe it */
  extra?: MessageExtra;
  id: string;
  /** a list of spans, as in a message */
  spans: Span[];
}

/** A notification of a user. */
export interface Notification {
  /** of the message */
  authorId: string;
  channelId: string | null;
  createdAt: string;
  directMessageGroupId: string | null;
  /** the user has removed it from the list */
  dismissed: boolean;
  id: string;
  messageId: string | null;
  /** for thread replies: the message that the thread belongs to */
  parentMessageId: string | null;
  read: boolean;
  type: "USER_MENTION" | "SPECIAL_MENTION" | "DIRECT_MESSAGE" | "CHANNEL_MESSAGE" | "THREAD_REPLY";
  userId: string;
}

/** Contains notifications of the caller, the newest first. */
export interface NotificationPage {
  notifications: ShownNotification[];
  /** on all pages */
  total: number;
  /** on all pages */
  unreadCount: number;
}

/** Says how a user wants to be notified. */
export interface NotificationSettings {
  createdAt: string;
  /** "all", "mentions" or "none" */
  defaultChannelLevel: string;
  desktopEnabled: boolean;
  dmNotifications: boolean;
  /** HH:mm */
  dndEndTime: string | null;
  /** HH:mm */
  dndStartTime: string | null;
  /** `timeZone`, as Semaphore Chat names it */
  dndTimezone?: string;
  /** all day, or from `dndStartTime` to `dndEndTime` if these are set */
  doNotDisturb: boolean;
  /** the apps of Semaphore Chat notify of a friend request */
  friendRequestNotifications: boolean;
  id: string;
  /** Says that the user has chosen the level "mentions". Without it, that level follows each community's default. */
  overridesCommunities?: boolean;
  playSound: boolean;
  soundType: string;
  /** of `dndStartTime` and `dndEndTime`; absent: the server's */
  timeZone?: string;
  updatedAt: string;
  userId: string;
}

export interface NotificationWasRead {
  notificationId: string;
}

/** A message with its seq. */
export interface NumberedMessage {
  message: Message;
  seq: number;
}

/** The answer to `message.find` and `message.range`. */
export interface NumberedMessages {
  /** of the conversation */
  lastSeq: number;
  /** the newest first */
  messages: NumberedMessage[];
}

/** One date of an event. */
export interface Occurrence {
  endsAt: string | null;
  isCanceled?: boolean;
  /** according to the Schedule; it identifies the occurrence */
  originalStart: string;
  startsAt: string;
}

/** Says whether the instance still needs its first instance owner. */
export interface OnboardingStatus {
  hasUsers: boolean;
  needsSetup: boolean;
  /** for `onboarding.setup`; absent when the server is set up */
  setupToken?: string;
  /** Means that this caller gets no `setupToken`, and needs the one in the link that the server prints. */
  setupTokenRequired: boolean;
}

export interface OnlineCount {
  communityId: string;
  online: number;
}

/** The reply to `member.online`. */
export interface OnlineList {
  members: OnlineMember[];
  /** members who are online */
  total: number;
  /** more are online than the list may have */
  truncated: boolean;
}

/** A member in an OnlineList. */
export interface OnlineMember {
  idle: boolean;
  joinedAt: string;
  user: PublicUser;
  userId: string;
}

/** The value of an option of a command. */
export interface OptionValue {
  name: string;
  /** set by the server */
  type?: string;
  /** needed unless the option is focused or takes an empty text */
  value: string;
}

/** The value of an option of a command. */
export interface OptionValueInput {
  name: string;
  /** set by the server */
  type?: string;
  /** needed unless the option is focused or takes an empty text */
  value?: string;
}

/** The answer to `community.outline`. */
export interface Outline {
  /** what the caller may do in the community */
  actions: Action[];
  /** as in category.list */
  categories: OutlineCategory[];
  /** as in channel.list */
  channels: OutlineChannel[];
  community: Community;
  emoji: CustomEmoji[];
  memberCount: number;
  onlineCount: number;
  /** the highest first */
  roles: Role[];
  stickers: CommunitySticker[];
}

/** A category with its overrides. */
export interface OutlineCategory {
  communityId: string;
  createdAt: string;
  id: string;
  name: string;
  overwrites: Override[];
  /** lower comes first */
  position: number;
  /** A label for the category's permission overrides. Only the overrides decide. */
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
}

/** A channel with all that decides who may do what there. */
export interface OutlineChannel {
  /** null: not archived. An archived channel can only be read */
  archivedAt: string | null;
  /** null: in no category */
  categoryId: string | null;
  communityId: string;
  createdAt: string;
  /** like `messageRetentionDays`, but only for the files of messages */
  fileRetentionDays: number | null;
  /** absent unless the channel is a forum */
  forum?: Forum;
  id: string;
  /** only the members on its list and the roles that it allows see it */
  isPrivate: boolean;
  /** of a private channel */
  memberIds: string[];
  /** After how many days messages are deleted; null: the channel has no period of its own. If the community or the server has a shorter period, that one counts. */
  messageRetentionDays: number | null;
  name: string;
  overwrites: Override[];
  /** the channel gets each change of its category's overrides */
  permissionsSynced: boolean;
  /** lower comes first */
  position: number;
  /** A label for the channel's permission overrides. Only the overrides decide. */
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** absent unless the channel is published on the web */
  publication?: Publication;
  /** thread replies count as messages for slow mode */
  slowmodeInThreads?: boolean;
  /** how long a member must wait between messages; 0: slow mode is off */
  slowmodeSeconds: number;
  /** formatted like a message */
  topic: string | null;
  type: "TEXT" | "VOICE";
  /** of a voice channel's call; absent: none */
  userLimit?: number;
}

/** Members who can't read a channel. */
export interface Outsiders {
  userIds: string[];
}

/** Allows and denies actions in a channel, whatever the roles say. READ_CHANNEL stands for seeing the channel and reading its messages. The API calls overrides "overwrites", as Semaphore Chat does. */
export interface Override {
  /** names of permissions, such as CREATE_MESSAGE */
  allow: string[];
  /** names of permissions */
  deny: string[];
  /** only for ROLE, which needs it */
  roleId: string | null;
  targetType: "EVERYONE" | "ROLE" | "MEMBER";
  /** only for MEMBER, which needs it */
  userId: string | null;
}

/** Allows and denies actions in a channel, whatever the roles say. READ_CHANNEL stands for seeing the channel and reading its messages. The API calls overrides "overwrites", as Semaphore Chat does. */
export interface OverrideInput {
  /** names of permissions, such as CREATE_MESSAGE */
  allow?: string[];
  /** names of permissions */
  deny?: string[];
  /** only for ROLE, which needs it */
  roleId?: string | null;
  targetType: "EVERYONE" | "ROLE" | "MEMBER";
  /** only for MEMBER, which needs it */
  userId?: string | null;
}

/** An application as its author sees it, without the reviewer. */
export interface OwnApplication {
  application: Application;
  communityId: string;
  communityName: string;
  createdAt: string;
}

/** The answer to `application.mine`. */
export interface OwnApplications {
  /** the latest to each community, the newest first */
  applications: OwnApplication[];
  /** When the account of an applicant is deleted, unless it has an open application. Null: the account is admitted. */
  deletesAt: string | null;
  forms: ApplicationForm[];
}

/** What a client needs to show a page of messages. A part is absent if the caller may not read it, or if it is unavailable. */
export interface PageDetails {
  communityId?: string;
  /** the page is around the last read message, and ends before the newest */
  hasNewer?: boolean;
  /** of `users`, as in role.ofMembers */
  members?: MemberRoleIDs[];
  /** of `users`, as in nickname.list */
  nicknames?: Nickname[];
  /** as in receipt.count */
  unread?: Unread;
  /** who wrote, or is quoted or mentioned */
  users: PageUser[];
}

/** The part of a PublicUser that clients show in a page of messages. */
export interface PageUser {
  /** a file ID, not a URL */
  avatarUrl: string | null;
  bot?: boolean;
  displayName: string | null;
  id: string;
  placeholder?: boolean;
  role: "OWNER" | "USER";
  username: string;
}

/** A WebAuthn credential as its user sees it. */
export interface Passkey {
  createdAt: string;
  /** the passkey works only while this is `passkeyDomain` of Factors */
  domain: string;
  id: string;
  lastUsedAt: string | null;
  name: string;
}

/** Can be answered once, on any node. `options` and answers have the JSON forms of WebAuthn Level 3. */
export interface PasskeyChallenge {
  /** for navigator.credentials.create or get */
  options: unknown | null;
}

export interface PasskeyLogin {
  passkey: unknown;
}

/** Says how far another member of a direct message group has read. */
export interface PeerRead {
  lastReadAt: string;
  userId: string;
}

export interface PeerReadUpdated {
  avatarUrl: string | null;
  channelId: string | null;
  directMessageGroupId: string | null;
  displayName: string | null;
  lastReadAt: string;
  lastReadMessageId: string;
  userId: string;
  username: string;
}

/** A shorter retention period that doesn't apply yet. To cancel it, set its field to currentDays. */
export interface PendingRetention {
  /** a username; null: the audit log doesn't have it */
  changedBy: string | null;
  channelId: string | null;
  channelName: string | null;
  /** null: it is a period of the server */
  communityId: string | null;
  communityName: string | null;
  /** the period that still applies; null: no limit */
  currentDays: number | null;
  days: number;
  effectiveAt: string;
  field: "messageRetentionDays" | "fileRetentionDays" | "logRetentionDays";
}

/** What accepting a PermissionReview changes here. */
export interface PermissionChange {
  allow?: string[];
  deny?: string[];
  inherit?: string[];
  kind: "ROLE" | "ORDER" | "OVERRIDE" | "PRIVATE" | "PUBLIC";
  /** a category or #channel; empty: the community */
  place: string;
  /** the name of a role or member */
  target: string;
}

/** Says whether a member may perform an action in a channel, and why. */
export interface PermissionDecision {
  action: string;
  allowed: boolean;
  decidedBy: "roles" | "everyone" | "role" | "listed" | "member" | "owner" | "implied" | "timeout" | "pending" | "hold" | "archived" | "hidden" | "private";
  /** for roles and role: the roles that decide */
  roleIds: string[];
}

/** Has a decision for each action that an override can name. */
export interface PermissionExplanation {
  channelId: string;
  decisions: PermissionDecision[];
  userId: string;
}

/** Has what an owner must decide about the permissions of an import from Discord. */
export interface PermissionReview {
  changes: PermissionChange[];
  /** stands for the permissions on Discord; see ImportConsent */
  code: string;
  isAccepted: boolean;
  /** it is the first import, and members can write almost nowhere on Discord */
  isLocked: boolean;
  /** further changes */
  unlisted: number;
  /** Names the channels whose new messages stay on Discord, because more members could read them here. */
  withheld: string[];
}

export interface PinDirect {
  id: string;
  messageId: string;
  pinned: boolean;
}

export interface PinMessage {
  /** Posts a notice of the pin. In a community with a bot that happens anyway, except for a forum's posts. */
  announce?: boolean | null;
  messageId: string;
  reason?: string | null;
}

/** A pinned message. */
export interface PinnedMessage {
  attachments: Attachment[];
  /** null: the account was deleted */
  author: Author | null;
  /** null: the account was deleted */
  authorId: string | null;
  /** null in a DM */
  channelId: string | null;
  /** if the request had one */
  clientNonce?: string;
  deletedAt: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  /** null in a channel */
  directMessageGroupId: string | null;
  /** null: never edited */
  editedAt: string | null;
  /** absent in most messages */
  extra?: MessageExtra;
  id: string;
  /** of the thread below the message */
  lastReplyAt: string | null;
  /** the previews in `extra`, in Semaphore Chat's form */
  linkPreviews?: LinkPreview[];
  /** for thread replies: the message that the thread belongs to */
  parentMessageId: string | null;
  /** number of files that the author has yet to upload */
  pendingAttachments: number | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  reactions: Reaction[];
  /** of the thread below the message */
  replyCount: number;
  /** the inline reply counts as a mention of the original's author */
  replyNotifies?: boolean;
  /** what to show of that original; present with `replyToId` */
  replyTo?: Quote;
  /** the message is an inline reply whose original was deleted */
  replyToDeleted?: boolean;
  /** the original of an inline reply; absent with `replyToDeleted` */
  replyToId?: string;
  /** the text of all spans */
  searchText: string | null;
  sentAt: string;
  /** the text, in parts */
  spans: Span[];
  /** the webhook that sent it; derived from `extra` */
  webhook?: MessageWebhook;
}

/** The part of a poll that never changes. It is in the MessageExtra of its message, whose ID identifies the poll. Its texts are plain. Messages have no votes: `poll.list` returns those. */
export interface Poll {
  /** votes name them by their index */
  answers: PollAnswer[];
  /** unless it is ended earlier */
  endsAt: string;
  /** a voter may choose several answers */
  multiple?: boolean;
  question: string;
}

/** An answer that voters can choose. */
export interface PollAnswer {
  /** as in a Reaction */
  emoji?: string;
  text: string;
}

/** An answer that voters can choose. */
export interface PollAnswerInput {
  /** as in a Reaction */
  emoji?: string;
  text: string;
}

/** The votes of a poll so far. */
export interface PollResults {
  /** the votes of each answer */
  counts: number[];
  /** may be absent for a minute after `endsAt` of Poll, although votes are refused */
  endedAt?: string;
  /** how many users have voted */
  voters: number;
}

/** A poll as the caller sees it now. */
export interface PollState {
  messageId: string;
  /** the indexes of the answers that the caller has chosen */
  mine: number[];
  results: PollResults;
}

export interface PollUpdated {
  channelId: string | null;
  directMessageGroupId: string | null;
  messageId: string;
  results: PollResults;
}

export interface PollVoteUpdated {
  /** indexes; empty: the vote was withdrawn */
  answers: number[];
  messageId: string;
}

/** A post of a forum as one user sees it. Replies use the operations on threads, and pins those on messages. Messages that the user wrote, or that are older than their membership, never count as unread. */
export interface Post {
  firstUnreadId: string | null;
  /** the user has not read the first message */
  isNew: boolean;
  /** of the newest reply */
  lastAuthorId: string | null;
  /** in a search: the newest matching reply, unless the first message matches */
  match?: Message;
  /** the first message; its extra.thread has the title and the tags */
  message: Message;
  /** unread replies, at most 50 */
  unread: number;
}

/** The answer to `post.list`. */
export interface PostPage {
  /** for the next page; absent on the last one */
  continuationToken?: string;
  /** only on the first page; they also have their places in `posts` */
  pinned: Post[];
  /** the newest first */
  posts: Post[];
}

export interface PostRead {
  channelId: string;
  /** null: all posts of the forum */
  postId: string | null;
  /** when the last message that is now read was sent */
  through: string;
}

/** Lists the communities in which a user has changed something. */
export interface Preferences {
  communities: CommunityPreferences[];
}

/** The answer to `presence.get`. */
export interface PresenceOf {
  /** absent unless the user is online and idle or "dnd" */
  availability?: "idle" | "dnd";
  isOnline: boolean;
  /** "dnd" counts as online */
  status: "online" | "idle" | "offline";
  userId: string;
}

export interface PresenceWindow {
  communityId: string;
  offline: string[];
  online: string[];
}

/** Says which users are online, by user ID. For `presence.bulk` it contains only the online users. For `presence.multi` it contains each requested user, with true or false. */
export interface Presences {
  /** of those who are online and "idle" or "dnd" */
  availability?: Record<string, string>;
  /** those who are online and "idle" */
  idleUserIds: string[];
  presence: Record<string, boolean>;
}

export interface PreviewChannelRetention {
  channelId: string;
  fileRetentionDays?: number | null;
  messageRetentionDays?: number | null;
}

export interface PreviewCommunityRetention {
  communityId: string;
  fileRetentionDays?: number | null;
  logRetentionDays?: number | null;
  messageRetentionDays?: number | null;
}

export interface PreviewServerRetention {
  fileRetentionDays?: number | null;
  logRetentionDays?: number | null;
  messageRetentionDays?: number | null;
}

export interface PreviewUndo {
  actorId: string;
  communityId: string;
  /** a time in RFC 3339 format */
  since: string;
}

/** A user's choices about who can reach and read them. It is also the request that changes them. */
export interface PrivacySettings {
  /** Who may write to the user, call them, and add them to groups: everyone; friends and the members of the user's communities; or only friends. "everyone" excludes users who are banned from one of the user's communities, unless they are friends or share another community. A community to which someone else has added the user is shared only once the user accepts its rules or an invite, or writes there. A request without it keeps the value. */
  directMessages: "everyone" | "communities" | "friends";
  /** What published channels show of the user. A request without it keeps the value. */
  publicAs?: "named" | "anonymous" | "hidden";
  /** Whether published channels also show the user's imported messages. A request without it keeps the value. */
  publishesImported?: boolean;
}

/** A user's choices about who can reach and read them. It is also the request that changes them. */
export interface PrivacySettingsInput {
  /** Who may write to the user, call them, and add them to groups: everyone; friends and the members of the user's communities; or only friends. "everyone" excludes users who are banned from one of the user's communities, unless they are friends or share another community. A community to which someone else has added the user is shared only once the user accepts its rules or an invite, or writes there. A request without it keeps the value. */
  directMessages?: "everyone" | "communities" | "friends" | null;
  /** What published channels show of the user. A request without it keeps the value. */
  publicAs?: "named" | "anonymous" | "hidden" | null;
  /** Whether published channels also show the user's imported messages. A request without it keeps the value. */
  publishesImported?: boolean | null;
}

/** One reason why an account is on probation. */
export interface Probation {
  /** the kind of its entry in the audit log */
  cause: string;
  /** a username; null: the account is deleted */
  causedBy: string | null;
  endsAt: string;
  userId: string;
  username: string;
}

export interface ProfileUpdated {
  /** a file ID, not a URL */
  avatarUrl: string | null;
  /** a file ID, not a URL */
  bannerUrl: string | null;
  bio: string | null;
  displayName: string | null;
  /** the text in the profile, not the availability */
  status: string | null;
  /** absent: the status stays; its expiry causes another event */
  statusExpiresAt?: string;
  userId: string;
  username: string;
}

export interface ProveSecondFactor {
  /** of the authenticator app, or a backup code */
  code?: string | null;
  /** answers session.passkeyChallenge with the ticket */
  passkey?: unknown | null;
  ticket: string;
}

/** Says why a client's address looks like that of a proxy. */
export interface ProxyWarning {
  cause: "UNTRUSTED" | "NOT_FORWARDING";
  /** the client's IP address, according to a header; may be empty */
  reportedAddress: string;
}

/** An identity provider as the login page shows it. */
export interface PublicSSOProvider {
  id: string;
  isDiscord?: boolean;
  name: string;
}

/** The settings that everybody may see. */
export interface PublicSettings {
  /** as in InstanceSettings */
  allowsPublishing?: boolean;
  /** which features the apps of Semaphore Chat may use */
  apiLevel: number;
  /** the same for the Android app of Semaphore Chat */
  appBrowserLogin: boolean;
  attachmentTypeCaps: AttachmentCaps;
  /** see `session.authorizeDesktop` */
  desktopBrowserLogin: boolean;
  /** the operator has configured a provider of GIFs */
  gifSearchEnabled: boolean;
  /** the server has terms of use */
  hasTerms?: boolean;
  maxFileSizeBytes: number;
  /** in code points */
  maxMessageLength: number;
  /** as in InstanceSettings */
  memberInvites?: boolean;
  /** messages are deleted after this many days; absent: never */
  messageRetentionDays?: number;
  name: string;
  /** the server sends email */
  passwordResetEnabled: boolean;
  registrationMode: "OPEN" | "INVITE_ONLY" | "CLOSED";
  ssoProviders?: PublicSSOProvider[];
  /** see `sso.require` */
  ssoRequired?: boolean;
}

/** A user as other users see them. */
export interface PublicUser {
  /** a file ID */
  avatarUrl: string | null;
  /** a file ID */
  bannerUrl: string | null;
  bio: string | null;
  bot?: boolean;
  displayName: string | null;
  id: string;
  /** null: the user has never connected */
  lastSeen: string | null;
  /** the author of imported messages, who has no account yet */
  placeholder?: boolean;
  /** OWNER: an instance owner */
  role: "OWNER" | "USER";
  /** a text that the user has set */
  status: string | null;
  /** absent: the status stays */
  statusExpiresAt?: string;
  username: string;
}

/** Has the settings of a channel that visitors can read on the web. Clients must say so before a member writes there. */
export interface Publication {
  /** messages of bots and webhooks, which may bridge people who never agreed */
  includesBots: boolean;
  /** messages from before the channel was published */
  includesEarlier: boolean;
  /** behind "Join to reply" */
  inviteId?: string;
  /** of the pages' own texts */
  language: string;
  /** of a forum */
  showsGuidelines?: boolean;
}

/** The answer to `publication.status`. It is all zero while the pages are offline. */
export interface PublicationStatus {
  /** the invite can create an account now */
  admitsVisitors: boolean;
  /** imported posts that no account has claimed */
  awaitingArrival: number;
  /** imported posts whose authors have yet to answer the ConsentQuestion */
  awaitingConsent: number;
  /** that need includesEarlier */
  earlierPosts: number;
  /** of a forum */
  posts: number;
  publicPosts: number;
  /** 0: no limit applies */
  visitorsPerDay: number;
  visitorsToday: number;
}

export interface PublishChannel {
  id: string;
  includesBots?: boolean | null;
  includesEarlier?: boolean | null;
  /** creates an invite of the caller, or deletes it */
  invitesVisitors?: boolean | null;
  language?: string | null;
  /** at first true for a forum */
  showsGuidelines?: boolean | null;
}

export interface PulseVoice {
  channelId: string;
}

export interface PurgeChannel {
  channelId: string;
  communityId: string;
}

export interface PurgeCommunity {
  id: string;
}

export interface PurgeTrashItem {
  communityId: string;
  itemId: string;
}

export interface PurgeUser {
  /** Implied if the account was deleted with `user.erase`. */
  eraseMessages?: boolean | null;
  id: string;
}

/** A push subscription without its secrets. */
export interface PushDevice {
  createdAt: string;
  /** of the push service */
  endpointHost: string;
  id: string;
  updatedAt: string;
  userAgent: string | null;
}

/** The answer to a change of push subscriptions, and to `push.markRead`. */
export interface PushDone {
  message: string;
  success: boolean;
}

/** The server's public key for web push (VAPID, RFC 8292), which browsers need to subscribe. */
export interface PushKey {
  /** the server is configured for web push */
  enabled: boolean;
  /** null if `enabled` is false */
  publicKey: string | null;
}

/** Says how many browsers of the caller receive push messages. */
export interface PushStatus {
  enabled: boolean;
  subscriptionCount: number;
}

/** A browser that receives push messages for a user. */
export interface PushSubscription {
  createdAt: string;
  /** URL of the browser's push service */
  endpoint: string;
  id: string;
  keys: SubscriptionKeys;
  updatedAt: string;
  userAgent: string | null;
  userId: string;
}

/** The answer to a test: how many browsers accepted the push message. */
export interface PushTested {
  failed: number;
  message: string;
  sent: number;
  success: boolean;
}

/** Describes a file that is kept, but served to no one, like every file with the same checksum. */
export interface Quarantine {
  /** SHA-256 */
  checksums: string[];
  /** the reported one, then the oldest; at most 50 */
  copies: QuarantinedCopy[];
  copyCount: number;
  createdAt: string;
  /** when an owner deleted the copies; uploads are still refused */
  deletedAt: string | null;
  /** of the reported file */
  id: string;
}

export interface QuarantineFile {
  fileId: string;
  reportId: string;
}

/** Has quarantined files, the newest first. */
export interface QuarantinePage {
  continuationToken?: string;
  files: Quarantine[];
}

/** Has what was known about one upload when it was quarantined. */
export interface QuarantinedCopy {
  /** of the uploader's sessions, and the networks of earlier logins */
  addresses?: string[];
  fileId: string;
  filename: string;
  mimeType: string;
  size: number;
  storagePath?: string;
  storageType?: string;
  uploadedAt: string;
  /** null: a webhook, a link preview, or an account that was already deleted */
  uploaderId: string | null;
  uploaderName: string;
}

/** What an inline reply shows of its original, the message that it replies to. It is never stored: each read derives it from the original. No event announces that a quote has changed; clients apply the events about the original. */
export interface Quote {
  /** null: the account was deleted */
  authorId: string | null;
  /** set if a moderator has removed the original; then there are no spans */
  deletedAt: string | null;
  id: string;
  /** shown in place of the author's name */
  name?: string;
  /** set if the original is in a thread */
  parentMessageId?: string;
  sentAt: string;
  /** the beginning of the text */
  spans: Span[];
}

/** A wave that a community has detected. */
export interface Raid {
  cause: "joins" | "messages";
  detectedAt: string;
  id: string;
  /** Marks equal messages without links, files or mentions, which start no lockdown. */
  onlyAlerts?: boolean;
  /** when the first of its accounts joined */
  since: string;
  /** when a moderator banned its accounts */
  undoneAt: string | null;
}

/** Describes a raid. */
export interface RaidAlert {
  accounts: number;
  raidId: string;
}

/** The state of a community's raid protection. */
export interface RaidProtection {
  /** null: newcomers aren't held */
  holdUntil: string | null;
  /** null: invites work */
  invitesPausedUntil: string | null;
  lastRaid: Raid | null;
  settings: RaidSettings;
}

/** The settings for how a community detects raids, how it responds, and how long new members wait. 0 turns a check off. */
export interface RaidSettings {
  /** when a raid is detected */
  holdNewcomers: boolean;
  /** hold a newcomer whom 3 older members have reported */
  holdReported: boolean;
  /** this many users who join within the window are a raid */
  joinThreshold: number;
  /** how long that pause and that hold last */
  lockdownSeconds: number;
  /** this many new members with the same text or link within the window are a raid */
  messageThreshold: number;
  /** newcomers can only read until their account is this old */
  minAccountSeconds: number;
  /** newcomers can only read until they have been a member for this long */
  minMemberSeconds: number;
  /** when a raid is detected */
  pauseInvites: boolean;
  windowSeconds: number;
}

export interface RaiseHand {
  channelId: string;
  /** false also gives up an invitation to speak */
  raised: boolean;
}

/** The answer to a changed reaction: the message without spans and attachments. */
export interface ReactedMessage {
  authorId: string | null;
  channelId: string | null;
  deletedAt: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  directMessageGroupId: string | null;
  editedAt: string | null;
  id: string;
  lastReplyAt: string | null;
  parentMessageId: string | null;
  pendingAttachments: number | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  reactions: Reaction[];
  replyCount: number;
  searchText: string | null;
  sentAt: string;
}

/** An emoji on a message, with the users who added it. */
export interface Reaction {
  /** The number of users who reacted. The native WebSocket sends it, and `userIds` then lists only the first few. */
  count?: number;
  emoji: string;
  /** the user who receives this JSON has reacted */
  me?: boolean;
  /** in the order in which the users reacted */
  userIds: string[];
}

export interface ReactionAdded {
  channelId: string | null;
  directMessageGroupId: string | null;
  messageId: string;
  parentMessageId: string | null;
  /** the reaction as it is now */
  reaction: Reaction;
  /** who added the reaction */
  userId: string;
}

export interface ReactionChanged {
  added: boolean;
  /** null: a moderator has removed the reactions with all emoji */
  emoji: string | null;
  message: MessageRef;
  /** null: a moderator has removed the reactions of all users */
  userId: string | null;
}

/** How many users have chosen an emoji. */
export interface ReactionCount {
  count: number;
  emoji: string;
}

export interface ReactionRemoved {
  channelId: string | null;
  directMessageGroupId: string | null;
  emoji: string;
  messageId: string;
  parentMessageId: string | null;
  /** all that the message still has */
  reactions: Reaction[];
  /** who removed the reaction; null: several users */
  userId: string | null;
}

export interface ReactionsCounted {
  channelId: string | null;
  /** of all emoji that the message has, in their order */
  counts: ReactionCount[];
  directMessageGroupId: string | null;
  messageId: string;
  parentMessageId: string | null;
}

export interface ReadNotification {
  id: string;
}

export interface ReadPushedNotification {
  /** data.markReadToken of the push message */
  token: string;
}

/** For the other devices of the user who has read. */
export interface ReadReceiptUpdated {
  channelId: string | null;
  directMessageGroupId: string | null;
  lastReadAt: string;
  lastReadMessageId: string;
}

export interface ReadReminder {
  id: string;
}

export interface ReadStaffMessage {
  id: string;
}

export interface ReadThreadNotifications {
  parentMessageId: string;
}

/** A user who has read a message. */
export interface Reader {
  /** a file ID, not a URL */
  avatarUrl: string | null;
  displayName: string | null;
  readAt: string;
  userId: string;
  username: string;
}

export type Reason = "ACCOUNT_BANNED" | "ACCOUNT_BEING_DELETED" | "ACCOUNT_BEING_RESTORED" | "ADMIN_PERMISSION_REQUIRED" | "ALIAS_GROUP_FULL" | "ALIAS_GROUP_NAME_TAKEN" | "ALIAS_GROUP_NOT_FOUND" | "ALREADY_ANSWERED" | "ALREADY_APPEALED" | "ALREADY_FRIENDS" | "ALREADY_MEMBER" | "ALREADY_PINNED" | "APPLICATIONS_FULL" | "APPLICATION_NOT_FOUND" | "APPLICATION_OPEN" | "APPLICATION_TOO_SOON" | "APPROVAL_NOT_REQUIRED" | "APPROVAL_REQUIRED" | "ATTACHMENT_NOT_FOUND" | "ATTACH_NOT_ALLOWED" | "AUTOMOD_BLOCKED" | "AUTOMOD_RULE_NOT_FOUND" | "AWAITING_APPROVAL" | "BACKUP_RUNNING" | "BACKUP_SETTING" | "BAD_REQUEST" | "BANNED_FROM_COMMUNITY" | "BAN_IS_LONGER" | "BOT_NOT_FOUND" | "BOT_OFFLINE" | "CALLS_NOT_CONFIGURED" | "CANNOT_OWN_COMMUNITY" | "CATEGORY_NOT_FOUND" | "CHALLENGE_EXPIRED" | "CHANNEL_ARCHIVED" | "CHANNEL_FULL" | "CHANNEL_HIDDEN" | "CHANNEL_NAME_TAKEN" | "CHANNEL_NOT_FOUND" | "CHANNEL_NOT_PRIVATE" | "CLAIM_LINK_INVALID" | "CLIP_NOT_CONFIRMED" | "CLIP_NOT_FOUND" | "CODEC_UNSUPPORTED" | "CODE_INCORRECT" | "COMMAND_NOT_FOUND" | "COMMUNITY_NAME_TAKEN" | "COMMUNITY_NOT_FOUND" | "COMMUNITY_OWNER" | "COMMUNITY_OWNER_ONLY" | "COMPONENT_NOT_FOUND" | "CONFLICT" | "CURRENT_SESSION_UNKNOWN" | "DEADLINE_EXCEEDED" | "DEFAULT_ROLE" | "DENIED_IN_CHANNEL" | "DISCORD_CLAIMED" | "DISCORD_ERASED" | "DISCORD_GUILD_UNKNOWN" | "DISCORD_INTENT_MISSING" | "DISCORD_LOGIN_NEEDED" | "DISCORD_NOT_MEMBER" | "DISCORD_TEMPLATE_INVALID" | "DISCORD_TEMPLATE_UNUSABLE" | "DISCORD_TIMED_OUT" | "DISCORD_TOKEN_INVALID" | "DISCORD_UNREACHABLE" | "DISK_FULL" | "DM_BEFORE_RULES" | "DM_BLOCKED" | "DM_GROUP_FULL" | "DM_NOT_ACCEPTED" | "DM_NOT_FOUND" | "DM_OWN_PRIVACY" | "DM_WHILE_HELD" | "DM_WHILE_TIMED_OUT" | "DRAIN_INCOMPLETE" | "EDIT_CONFLICT" | "EMAIL_LINK_INVALID" | "EMAIL_NOT_CONFIGURED" | "EMAIL_OTHER_ACCOUNT" | "EMAIL_SET_BY_FLAGS" | "EMAIL_TAKEN" | "EMOJI_NAME_TAKEN" | "EMOJI_NOT_FOUND" | "END_BEFORE_START" | "EVENT_IN_PAST" | "EVENT_NEEDS_END" | "EVENT_NOT_FOUND" | "EVENT_PLACE_INVALID" | "EVENT_STATUS_INVALID" | "EXPORT_RUNNING" | "FACTOR_SETUP_REQUIRED" | "FILE_BLOCKED" | "FILE_IN_USE" | "FILE_NOT_FOUND" | "FILE_NOT_OWNED" | "FILE_REQUIRED" | "FILE_TOO_LARGE" | "FILE_TYPE_NOT_ALLOWED" | "FIRST_CONTACT_LIMIT" | "FORBIDDEN" | "FORWARD_NOT_EDITABLE" | "FRIEND_REQUEST_NOT_ALLOWED" | "FRIEND_REQUEST_NOT_FOUND" | "FRIEND_REQUEST_SENT" | "GIF_QUOTA_EXCEEDED" | "GROUP_DM_REQUIRED" | "HIDDEN_BY_HIGHER_ROLE" | "HIDES_FROM_HIGHER_ROLE" | "IMAGE_DAMAGED" | "IMAGE_TOO_LARGE" | "IMPORT_COMPLETE" | "IMPORT_NOT_FOUND" | "IMPORT_RUNNING" | "IMPORT_SOURCE_INVALID" | "IMPORT_SOURCE_UNREACHABLE" | "IMPORT_SOURCE_UNREADABLE" | "IMPORT_UPLOAD_INCOMPLETE" | "IMPORT_URL_INVALID" | "IMPORT_URL_REQUIRED" | "INTERACTION_NOT_FOUND" | "INTERNAL" | "INVALID_SCHEDULE" | "INVITES_PAUSED" | "INVITE_DISABLED" | "INVITE_EXHAUSTED" | "INVITE_EXPIRED" | "INVITE_LIMIT_REACHED" | "INVITE_NOT_FOUND" | "INVITE_NOT_OWNED" | "LAST_ADMIN" | "LAST_LOGIN_METHOD" | "LAST_NODE" | "LAST_OWNER" | "LEFT_TO_OTHERS" | "LINK_NEEDS_OWNER" | "LOCKS_OUT" | "MALFORMED_BODY" | "MANAGED_ROLE" | "MEMBERSHIP_REQUIRED" | "MEMBER_CANNOT_JOIN" | "MEMBER_HELD" | "MEMBER_NOT_FOUND" | "MEMBER_UNVERIFIED" | "MERGE_RUNNING" | "MESSAGE_DELETED" | "MESSAGE_NOT_FOUND" | "MESSAGE_TARGET_INVALID" | "NESTED_THREAD" | "NODE_NOT_FOUND" | "NONCE_CONFLICT" | "NONEXISTENT_TIME" | "NOTE_NOT_FOUND" | "NOTIFICATION_NOT_FOUND" | "NOT_BANNED" | "NOT_CONFIRMED" | "NOT_FORUM" | "NOT_FORWARDABLE" | "NOT_FOR_BOTS" | "NOT_FOUND" | "NOT_FRIENDS" | "NOT_IN_AUDIENCE" | "NOT_IN_CALL" | "NOT_IN_TRASH" | "NOT_PINNED" | "NOT_PLACEHOLDER" | "NOT_POSSIBLE_IN_DM" | "NOT_PUBLISHABLE" | "NOT_TIMED_OUT" | "NOT_VOICE_CHANNEL" | "NO_REVIEWER" | "OCCURRENCE_NOT_FOUND" | "ON_PROBATION" | "ORIGIN_NOT_ALLOWED" | "OUTRANKED" | "OWNER_REQUIRED" | "OWN_FACTOR_MISSING" | "OWN_MESSAGES" | "PARTICIPANT_NOT_FOUND" | "PASSKEY_REFUSED" | "PASSWORD_GUESSABLE" | "PASSWORD_INCORRECT" | "PASSWORD_TOO_LONG" | "PAYLOAD_TOO_LARGE" | "PERMISSION_NOT_FOR_SERVER" | "PERMISSION_NOT_HELD" | "POLL_ENDED" | "POLL_NOT_EDITABLE" | "PUBLISHING_OFF" | "PUSH_NOT_CONFIGURED" | "QUARANTINE_NOT_FOUND" | "QUESTIONS_CHANGED" | "QUOTE_NOT_FOUND" | "QUOTE_OTHER_CONTEXT" | "RATE_LIMITED" | "REAUTHENTICATION_REQUIRED" | "REFRESH_TOKEN_INVALID" | "REGISTRATION_CLOSED" | "REMINDER_TIME_INVALID" | "REMOVED_BY_SERVER_STAFF" | "REPEATED_TOO_OFTEN" | "REPLAY_BUSY" | "REPLAY_EMPTY" | "REPLAY_NOT_FOUND" | "REPLAY_RANGE_INVALID" | "REPLAY_SEGMENT_NOT_FOUND" | "REPLAY_START_FAILED" | "REPLAY_STOP_FAILED" | "REPORT_NOT_FOUND" | "REQUEST_ABORTED" | "RESET_LINK_INVALID" | "RETENTION_NOT_ALLOWED" | "ROLE_ALREADY_ASSIGNED" | "ROLE_IN_USE" | "ROLE_NAME_RESERVED" | "ROLE_NAME_TAKEN" | "ROLE_NOT_ASSIGNED" | "ROLE_NOT_BELOW" | "ROLE_NOT_FOUND" | "ROLE_NOT_SELF_ASSIGNABLE" | "RULES_NOT_ACCEPTED" | "SANCTION_NOT_FOUND" | "SEARCH_TOO_SLOW" | "SECOND_FACTOR_REQUIRED" | "SECRET_UNREADABLE" | "SELF_ASSIGNABLE_ROLE_MODERATES" | "SENDING_TOO_FAST" | "SERVER_BUSY" | "SESSION_NOT_FOUND" | "SETUP_DONE" | "SETUP_TOKEN_INVALID" | "SHUTTING_DOWN" | "SIGNED_URL_INVALID" | "SLOWMODE" | "SOUND_NAME_TAKEN" | "SOUND_NOT_FOUND" | "SOUND_TOO_LONG" | "SSO_ACCOUNT_EXISTS" | "SSO_ALREADY_LINKED" | "SSO_ATTEMPT_INVALID" | "SSO_DENIED" | "SSO_ISSUER_INVALID" | "SSO_ISSUER_TAKEN" | "SSO_LOGIN_NOT_FRESH" | "SSO_NOT_ALLOWED" | "SSO_NOT_LINKED" | "SSO_OTHER_ACCOUNT" | "SSO_PROVIDER_FAILED" | "SSO_PROVIDER_NEEDED" | "SSO_PROVIDER_NOT_FOUND" | "SSO_REQUIRED" | "STICKER_NOT_FOUND" | "STICKER_NOT_USABLE" | "STORAGE_NOT_SHARED" | "STORAGE_QUOTA_EXCEEDED" | "STORAGE_UNSUPPORTED" | "TAG_MODERATED" | "TAG_NOT_FOUND" | "TAG_REQUIRED" | "TARGET_IS_BOT" | "TARGET_IS_OWNER" | "TARGET_IS_PLACEHOLDER" | "TARGET_IS_SELF" | "THREAD_LOCKED" | "THUMBNAIL_NOT_FOUND" | "TIMED_OUT" | "TOKEN_REVOKED" | "TOO_MANY_ALIAS_GROUPS" | "TOO_MANY_APPLICATIONS" | "TOO_MANY_ASSIGNED_ROLES" | "TOO_MANY_ATTACHMENTS" | "TOO_MANY_AUTOMOD_RULES" | "TOO_MANY_BOTS" | "TOO_MANY_BOTS_IN_COMMUNITY" | "TOO_MANY_CATEGORIES" | "TOO_MANY_CHANNELS" | "TOO_MANY_CODES" | "TOO_MANY_CONNECTIONS" | "TOO_MANY_DMS" | "TOO_MANY_EMAILS" | "TOO_MANY_EMOJI" | "TOO_MANY_EVENTS" | "TOO_MANY_EXCEPTIONS" | "TOO_MANY_IMPORTS" | "TOO_MANY_INQUIRIES" | "TOO_MANY_INVITES" | "TOO_MANY_LINKS" | "TOO_MANY_NOTES" | "TOO_MANY_PASSKEYS" | "TOO_MANY_REACTIONS" | "TOO_MANY_REPLAYS" | "TOO_MANY_REPORTS" | "TOO_MANY_ROLES" | "TOO_MANY_SAVED_MESSAGES" | "TOO_MANY_SOUNDS" | "TOO_MANY_SSO_PROVIDERS" | "TOO_MANY_STICKERS" | "TOO_MANY_UPLOADS" | "TOO_MANY_USERNAMES" | "TOO_MANY_WEBHOOKS" | "TOO_MANY_WINDOWS" | "UNAUTHENTICATED" | "UNAVAILABLE" | "UNKNOWN" | "UNKNOWN_OPERATION" | "UNPROCESSABLE" | "UPGRADE_IN_PROGRESS" | "UPLOAD_INCOMPLETE" | "UPLOAD_NOT_FOUND" | "UPLOAD_TARGET_NOT_ALLOWED" | "USERNAME_TAKEN" | "USER_NOT_FOUND" | "VALIDATION_FAILED" | "WEBHOOK_NOT_FOUND" | "WEBHOOK_STOPPED";

export interface Reauthenticate {
  /** answers session.reauthChallenge */
  passkey?: unknown | null;
  password?: string | null;
}

/** Says how far a user has read a conversation. */
export interface Receipt {
  channelId: string | null;
  directMessageGroupId: string | null;
  id: string;
  lastReadAt: string;
  /** null: the message was deleted. Older messages still count as read */
  lastReadMessageId: string | null;
  userId: string;
}

export interface RecountUserStorage {
  userId: string;
}

export interface RedeemDesktopCode {
  code: string;
  codeVerifier: string;
}

/** The request to renew the tokens of a login, or to log out. Browsers send the token as a cookie instead. */
export interface Refresh {
  refreshToken?: string;
  /** A random UUID that the client stores until it has an answer. A refresh that repeats it doesn't count as reuse of the token. */
  retryKey?: string | null;
}

export interface RefreshGroupVoice {
  dmGroupId: string;
}

export interface RefreshVoice {
  channelId: string;
}

export interface RegisterUser {
  /** The code of an invite. It is optional while registration is open. It can also be the token of a ClaimLink: then the person takes over a placeholder. */
  code?: string | null;
  email?: string | null;
  password: string;
  /** Has ASCII letters, digits, underscores, hyphens and periods, but no period at the end or after another. It is stored in lowercase. */
  username: string;
}

export interface Rejoin {
  communityId: string;
}

export interface ReleaseFile {
  id: string;
}

export interface ReleaseMembers {
  communityId: string;
  userIds: string[];
}

/** What a reminder shows of a scheduled event. */
export interface RemindedEvent {
  channelId: string | null;
  communityId: string;
  name: string;
  /** of the occurrence that the reminder is about */
  startsAt: string;
}

/** An entry of the inbox about a saved message, or about a scheduled event that the user is interested in. Later releases may add kinds. */
export interface Reminder {
  /** null for a message */
  event: RemindedEvent | null;
  firedAt: string;
  /** of the message or event; a reminder replaces an earlier one with the same ID */
  id: string;
  isRead: boolean;
  kind: "message" | "eventSoon" | "eventMoved" | "eventCanceled" | "eventRelocated" | "eventMovedAndRelocated" | "eventStarted" | "eventChannelDeleted";
  /** null for an event; otherwise as in SavedMessage */
  message: SavedContent | null;
}

export interface ReminderWasRead {
  /** null: all */
  id: string | null;
  isDismissed: boolean;
}

/** Says that the accused has removed unusually much. */
export interface RemovalAlert {
  /** Has messages, members, timeouts, warnings, roles, channels, expressions, accounts and communities. */
  counts: Record<string, number>;
  /** the first removal */
  since: string;
}

export interface RemoveAliasMember {
  groupId: string;
  userId: string;
}

export interface RemoveBot {
  botId: string;
  communityId: string;
}

export interface RemoveChannelMember {
  channelId: string;
  userId: string;
}

export interface RemoveCommunity {
  id: string;
}

export interface RemoveFollower {
  parentMessageId: string;
  userId: string;
}

export interface RemoveFriend {
  /** of the friendship, not of the user */
  id: string;
}

export interface RemoveMember {
  communityId: string;
  userId: string;
}

export interface RemoveMessage {
  /** otherwise the whole thread is deleted */
  keepReplies?: boolean | null;
  messageId: string;
  reason?: string | null;
}

export interface RemoveMessages {
  channelId: string;
  messageIds: string[];
  reason?: string | null;
}

export interface RemovePasskey {
  id: string;
}

export interface RemovePreview {
  id: string;
  /** `link` of Embed */
  link: string;
}

export interface RemoveProfileImage {
  id: string;
  image: "avatar" | "banner";
}

export interface RemovePushDevice {
  id: string;
}

export interface RemoveReaction {
  emoji: string;
  messageId: string;
}

export interface RemoveSaved {
  messageId: string;
}

export interface RemoveThread {
  parentMessageId: string;
  reason?: string | null;
}

export interface RemoveThreadName {
  parentMessageId: string;
}

export interface RemoveTimeout {
  communityId: string;
  reason?: string | null;
  userId: string;
}

export interface RemoveUserFactors {
  id: string;
}

export interface RemoveVoice {
  channelId: string;
  /** the ID of the user */
  participantIdentity: string;
}

export interface RemoveWord {
  word: string;
}

export interface RenameAlias {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  groupId: string;
  name: string;
}

export interface RenameCategory {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  id: string;
  name: string;
}

export interface RenameEmoji {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  emojiId: string;
  /** with the characters that CustomEmoji describes */
  name: string;
}

export interface RenamePasskey {
  id: string;
  name: string;
}

export interface RenewWebhook {
  channelId: string;
  webhookId: string;
}

export interface ReopenDirect {
  id: string;
}

export interface ReorderRoles {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  roleIds: string[];
}

/** A recurrence rule. What it leaves open follows from `start` of Schedule. */
export interface Repeat {
  frequency: "daily" | "weekly" | "monthly" | "yearly";
  /** 2 is every other time */
  interval?: number;
  /** the last day on which an occurrence can start, such as 2027-05-18; absent: no end */
  lastDate?: string;
  /** monthly: on the first to fifth such weekday, or with -1 the last; 0: on the same date */
  week?: number;
  /** 0 is Monday */
  weekdays?: number[];
}

/** A recurrence rule. What it leaves open follows from `start` of Schedule. */
export interface RepeatInput {
  frequency: "daily" | "weekly" | "monthly" | "yearly";
  /** 2 is every other time */
  interval?: number;
  /** the last day on which an occurrence can start, such as 2027-05-18; absent: no end */
  lastDate?: string;
  /** monthly: on the first to fifth such weekday, or with -1 the last; 0: on the same date */
  week?: number;
  /** 0 is Monday */
  weekdays?: number[];
}

export interface ReplaceKeys {
  /** From BackupStatus, so that a repeated request doesn't disconnect everyone again. */
  keyId: string;
}

/** Says which recording has stopped or failed. */
export interface ReplayEnded {
  channelId: string;
  egressId: string;
  /** only in replayBufferFailed */
  error?: string;
  sessionId: string;
}

/** Describes the caller's recording. */
export interface ReplayInfo {
  bufferEndTime?: string;
  bufferStartTime?: string;
  hasActiveSession: boolean;
  sessionId?: string;
  /** whole seconds: clients reuse it as the end of a clip */
  totalDurationSeconds?: number;
  totalSegments?: number;
}

export interface ReplayReady {
  channelId: string;
  sessionId: string;
}

/** Describes a recording that was started or stopped. */
export interface ReplaySession {
  /** ID of the recording in LiveKit Egress, or another ID if this server records */
  egressId: string;
  sessionId: string;
  /** "active" or "stopped" */
  status: string;
}

/** An entry of a queue: all complaints about one message or user, or an alert. The accused never gets it. */
export interface Report {
  appeal?: Appeal;
  application?: Application;
  /** the latest hit */
  autoMod?: AutoModAlert;
  /** null in the server's queue */
  channelId: string | null;
  closedBy: string | null;
  communityId: string | null;
  complaints: Complaint[];
  contacts?: ContactAlert;
  /** of complaints, or of the hits of an automatic rule */
  count: number;
  createdAt: string;
  /** the oldest first */
  evidence: Evidence[];
  /** reports have put the accused on hold */
  heldUntil?: string;
  id: string;
  /** Means that the caller can't close the entry, because they have sanctioned its writer or it names them. */
  isLeftToOthers?: boolean;
  kind: "message" | "user" | "automod" | "raid" | "removals" | "contacts" | "appeal" | "inquiry" | "application";
  /** null once the message is deleted */
  messageId: string | null;
  /** Means that the entry is about the name of the thread below the message. `messageId` is null once that name is gone. */
  ofThreadName?: boolean;
  /** The files of `evidence` that no one can download. */
  quarantinedFileIds?: string[];
  raid?: RaidAlert;
  removals?: RemovalAlert;
  /** the reply that was sent on closing */
  reply?: string;
  status: "open" | "resolved" | "dismissed";
  updatedAt: string;
  /** the accused; null: a webhook, a deleted account or several users */
  userId: string | null;
}

/** The number of open entries that the caller sees in a queue, at most 100. */
export interface ReportCount {
  /** among the open entries */
  applications?: number;
  /** null: the server's queue */
  communityId: string | null;
  open: number;
}

export interface ReportJoinFailure {
  appVersion: string;
  candidateTypes?: string[] | null;
  channelId?: string | null;
  durationMs: number;
  errorClass: string;
  isDm: boolean;
  message: string;
  os?: string | null;
  platform: string;
}

export interface ReportMessage {
  category: "spam" | "harassment" | "inappropriate" | "impersonation" | "illegal" | "other";
  comment?: string | null;
  messageId: string;
  /** Sends a copy of a report about a direct message to the moderators of that community. */
  sharedCommunityId?: string | null;
  /** reports the name of its thread instead, and the name's author */
  threadName?: boolean | null;
}

/** Has entries of a queue, the newest first. */
export interface ReportPage {
  continuationToken?: string;
  reports: Report[];
}

export interface ReportUser {
  category: "spam" | "harassment" | "inappropriate" | "impersonation" | "illegal" | "other";
  comment?: string | null;
  communityId?: string | null;
  /** Sends a copy of a report without `communityId` to the moderators of that community. */
  sharedCommunityId?: string | null;
  userId: string;
}

export interface ReportsChanged {
  /** null: the server's queue */
  communityId: string | null;
  /** The kind of a new or reopened entry. */
  opened?: "message" | "user" | "automod" | "raid" | "removals" | "contacts" | "appeal" | "inquiry" | "application";
}

export interface RequestFriend {
  userId: string;
}

export interface RequireSSO {
  required: boolean;
}

export interface ResetBotToken {
  botId: string;
}

/** Answers `account.resetLink`. The server stores only a hash of the token, so it cannot show the link again. */
export interface ResetLink {
  expiresAt: string;
  token: string;
  /** of the page that asks for the new password */
  url: string;
}

/** Sets a new password. The token of a reset link proves that the caller may do so. */
export interface ResetPassword {
  newPassword: string;
  token: string;
}

export interface ResetRoles {
  communityId: string;
}

/** Has what the IDs among the values of an interaction stand for. */
export interface Resolved {
  /** the bot can read them while the interaction lasts */
  attachments?: Attachment[];
  channels?: ChosenChannel[];
  roleIds?: string[];
  users?: Author[];
}

export interface RestoreChannel {
  channelId: string;
  communityId: string;
}

export interface RestoreCommunity {
  id: string;
}

export interface RestoreTrashItem {
  communityId: string;
  itemId: string;
  /** Makes the old link of an invite or webhook work again. It may have leaked, so only owners may ask for that. */
  keepLink?: boolean | null;
}

export interface RestoreUser {
  id: string;
  /** Also restores all other accounts that the same admin has deleted. */
  sameDeleter?: boolean | null;
}

/** The reply to `channel.restore`. */
export interface RestoredChannel {
  channel: Channel;
  /** True if more people could have read the channel than before. Its members are then its former readers. */
  madePrivate: boolean;
}

/** The reply to `trash.restore`. */
export interface RestoredTrashItem {
  /** the rest follows in the background */
  restoring: boolean;
}

/** A number of messages, files or log entries. */
export interface RetentionCount {
  count: number;
  /** counting stopped early */
  isMinimum: boolean;
}

/** Estimates what new periods would delete when they take effect. Except for the server's owners, it counts only in conversations that the caller can read. */
export interface RetentionPreview {
  files: RetentionCount;
  /** a period for messages or files applies to a published channel */
  hasPublicPages: boolean;
  logEntries: RetentionCount;
  messages: RetentionCount;
}

/** About the server or the communities that the caller owns. It is empty for other users. */
export interface RetentionStatus {
  pause: DeletionPause | null;
  /** those of the server, then of communities, then of channels */
  pending: PendingRetention[];
  /** only for the server's owners */
  probations?: Probation[];
}

export interface ReviewNewcomers {
  communityId: string;
  /** How far back the list goes. By default it begins with the last raid, or else an hour ago. */
  minutes?: number;
  offset?: number;
}

export interface RevokeInvite {
  communityId: string;
  inviteId: string;
}

export interface RevokeSession {
  /** from `session.list` */
  sessionId: string;
}

export interface RevokeUserSessions {
  id: string;
}

/** The answer to `session.revokeOthers` and `session.revokeAll`. */
export interface RevokedSessions {
  message: string;
  revokedCount: number;
}

/** What only bots and webhooks may put into a message. The message stores it in its MessageExtra, with texts that exceed the limits shortened. A message with embeds or components may have a single span with an empty text. In an edit, a field that is null keeps its value, and an empty list removes it. */
export interface RichContent {
  components?: ActionRowInput[] | null;
  /** A picture has the ID of an attachment, a URL with `attachment://`, or an http(s) URL, which the server fetches after the send if it fetches link previews. */
  embeds?: EmbedInput[] | null;
  /** null: all that the author's permissions allow */
  mentions?: AllowedMentions | null;
  /** links in the text get no previews */
  noPreviews?: boolean | null;
  /** The text in the syntax of the program, if the spans don't give it back. It goes with the spans. */
  originalText?: string;
  /** the message notifies nobody */
  silent?: boolean;
}

/** A named set of actions. Users get the actions of all their roles. */
export interface Role {
  /** such as READ_MESSAGE; actions that this release does not know are left out */
  actions: Action[];
  /** Marks the role that a bot has got when it was added. Only that bot has it, and it is deleted when the bot leaves. */
  botId?: string;
  /** #rrggbb; a member's name has the color of their highest role that has one */
  color: string | null;
  createdAt: string;
  /** the heading under which members choose a self-assignable role */
  group?: string;
  /** the member list shows its online members separately */
  hoist: boolean;
  id: string;
  /** the server has created the role, and it cannot be deleted */
  isDefault: boolean;
  /** Identifies a default role, whatever its name. It is absent for custom roles. */
  kind?: "COMMUNITY_ADMIN" | "MODERATOR" | "MEMBER" | "INSTANCE_ADMIN" | "COMMUNITY_CREATOR" | "USER_MANAGER" | "INVITE_MANAGER";
  /** every member may mention it, not only those with MENTION_EVERYONE */
  mentionable: boolean;
  name: string;
  /** taking the role drops the others of its `group`; the same for all of them */
  pickOne?: boolean;
  /** Orders the roles: lower is higher, roles may share a position, and Member is last. */
  position: number;
  /** members may take and drop it; it gives no rank and no moderating permission */
  selfAssignable: boolean;
}

export interface RoleAssigned {
  communityId: string;
  roleId: string;
  roleName: string;
  userId: string;
}

/** Names the role that an event is about. */
export interface RoleChanged {
  communityId: string;
  roleId: string;
  roleName: string;
}

export interface RoleDeleted {
  communityId: string;
  roleId: string;
}

/** A user who has a role. */
export interface RoleHolder {
  displayName?: string;
  userId: string;
  username: string;
}

/** Gives a role of the instance or of a community to users with a value in a claim. */
export interface RoleMapping {
  /** dots separate the names of nested claims */
  claim: string;
  /** of the role; ignored in requests */
  communityId?: string;
  roleId: string;
  value: string;
}

/** Gives a role of the instance or of a community to users with a value in a claim. */
export interface RoleMappingInput {
  /** dots separate the names of nested claims */
  claim: string;
  /** of the role; ignored in requests */
  communityId?: string | null;
  roleId: string;
  value: string;
}

/** Names the members whom `role.assignMany` has changed. */
export interface RoleMembersChanged {
  assigned: boolean;
  communityId: string;
  roleId: string;
  userIds: string[];
}

/** Says how the members of a role appear. */
export interface RoleStyle {
  /** #rrggbb */
  color: string | null;
  hoist: boolean;
  id: string;
  name: string;
  /** lower is higher */
  position: number;
  userIds: string[];
}

/** The reply to `role.styles`. */
export interface RoleStyleList {
  roles: RoleStyle[];
}

/** A Role without its permissions. Clients need it to show names in color, to complete mentions, and to offer moderation only where the order of roles allows it. */
export interface RoleSummary {
  /** the bot that got the role when it was added */
  botId?: string;
  /** #rrggbb */
  color: string | null;
  group?: string;
  id: string;
  kind?: "COMMUNITY_ADMIN" | "MODERATOR" | "MEMBER";
  /** only if the request has memberCounts */
  memberCount?: number;
  mentionable: boolean;
  name: string;
  pickOne?: boolean;
  /** lower is higher */
  position: number;
  /** a member has the highest rank of their roles */
  rank: number;
  selfAssignable: boolean;
  /** the role may time out, kick or ban members, or delete any message */
  staff?: boolean;
}

export interface RoleUnassigned {
  communityId: string;
  roleId: string;
  userId: string;
}

/** A part of a community's member list. */
export interface Roster {
  /** all groups that have members, in order */
  groups: RosterGroup[];
  /** index of the first row in the whole list */
  offset: number;
  rows: RosterRow[];
}

/** A heading in the list with the number of members below it. */
export interface RosterGroup {
  count: number;
  /** of the role */
  name: string | null;
  online: boolean;
  /** null for offline members and for those without a role that has `hoist` */
  roleId: string | null;
  /** only for a default role */
  roleKind?: "COMMUNITY_ADMIN" | "MODERATOR" | "MEMBER";
}

/** A member in the list. */
export interface RosterRow {
  availability?: "idle" | "dnd";
  nickname?: string;
  online: boolean;
  roleIds: string[];
  user: PublicUser;
  userId: string;
}

/** A started attempt. It expires after 15 minutes. */
export interface SSOAttempt {
  /** the provider returns it in the query parameter of this name */
  state: string;
  /** needed to finish the attempt; never put it into a URL */
  ticket: string;
  /** of the provider's login page */
  url: string;
}

/** The reply to `sso.checkProvider`. */
export interface SSOCheck {
  /** ISSUER_MISMATCH: the issuer that the provider reports; UNREACHABLE: the error */
  detail: string;
  result: "OK" | "UNREACHABLE" | "ISSUER_MISMATCH" | "CLIENT_REJECTED";
}

/** An account at an identity provider that is linked to the caller's account. */
export interface SSOIdentity {
  /** the email address or username there; may be empty */
  accountName: string;
  createdAt: string;
  id: string;
  /** null: the provider is turned off or deleted */
  providerId: string | null;
  /** the issuer if the provider is deleted */
  providerName: string;
}

/** An identity provider as instance owners see it. `sso.saveProvider` explains the fields. */
export interface SSOProvider {
  allowsRegistration: boolean;
  clientId: string;
  enabled: boolean;
  hasClientSecret: boolean;
  id: string;
  issuer: string;
  name: string;
  requiredClaim: string;
  requiredValue: string;
  roleMappings: RoleMapping[];
  scopes: string;
  slug: string;
}

/** Has everything that instance owners configure about single sign-on. */
export interface SSOSettings {
  providers: SSOProvider[];
  /** a provider's redirect URI without the slug */
  redirectPrefix: string;
  required: boolean;
  /** how many users can't log in if it is required */
  unlinkedUsers: number;
}

/** An entry of the log about a ban, kick, timeout or voice mute, or about its end. */
export interface Sanction {
  action: "BAN_USER" | "UNBAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "REMOVE_TIMEOUT";
  createdAt: string;
  /** with voiceMute: it is about hearing, not speaking */
  deafen: boolean;
  expiresAt: string | null;
  id: string;
  moderatorId: string | null;
  reason: string | null;
  /** a timeout's action stands for a voice mute */
  voiceMute: boolean;
}

export interface SaveCommand {
  command: CommandDefinition;
  /** absent: a global command */
  communityId?: string | null;
  id?: string | null;
}

export interface SaveEmailSettings {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  /** an address, with or without a name */
  from: string;
  host: string;
  /** Can be empty to keep the saved one, but only if host, port, tls and username stay the same. */
  password?: string | null;
  /** 0: the usual one for tls */
  port?: number | null;
  /** Begins the links in emails. It is required unless the server has --public-url. */
  publicUrl?: string | null;
  tls: "starttls" | "tls" | "none";
  /** empty: no login */
  username?: string | null;
}

export interface SaveMessage {
  messageId: string;
  /** at most 366 days ahead; absent: no reminder */
  remindAt?: string | null;
}

export interface SaveSSOProvider {
  /** a first login creates an account, if the registration mode allows it */
  allowsRegistration: boolean;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  clientId: string;
  /** Stays as it is if it is absent. An empty text removes it. */
  clientSecret?: string | null;
  enabled: boolean;
  /** an HTTPS URL, or discord; HTTP only on the server's own machine */
  issuer: string;
  name: string;
  /** Only users with `requiredValue` in `requiredClaim` may use the provider. Both are empty, or neither. */
  requiredClaim?: string | null;
  requiredValue?: string | null;
  roleMappings?: RoleMappingInput[] | null;
  /** separated by spaces; empty: openid profile email */
  scopes?: string | null;
  slug: string;
}

/** What lists show of a saved message, as it is now. */
export interface SavedContent {
  attachmentCount: number;
  attachments?: Attachment[];
  /** with the nickname as displayName; null: the account was deleted */
  author: Author | null;
  channelId: string | null;
  channelName: string | null;
  communityId: string | null;
  directMessageGroupId: string | null;
  /** only if the spans describe it */
  extra?: MessageExtra;
  /** only for a reply in a thread */
  parentMessageId: string | null;
  sentAt: string;
  spans: Span[];
  threadName: string | null;
}

/** An entry of a user's private list. */
export interface SavedMessage {
  /** null: it was deleted, or the user may no longer read it */
  message: SavedContent | null;
  messageId: string;
  /** null: there is no reminder, or it has fired */
  remindAt: string | null;
  savedAt: string;
}

export interface SavedMessageRemoved {
  messageId: string;
}

/** Says when an event takes place. It has local times, so that repeats keep theirs across daylight saving changes. */
export interface Schedule {
  /** of the first occurrence; an event at a location needs it */
  end?: string;
  repeat?: Repeat;
  /** of the first occurrence, such as 2027-03-28T20:00 */
  start: string;
  /** such as Europe/Paris */
  timeZone: string;
}

export interface ScheduleBackups {
  enabled: boolean;
}

/** Says when an event takes place. It has local times, so that repeats keep theirs across daylight saving changes. */
export interface ScheduleInput {
  /** of the first occurrence; an event at a location needs it */
  end?: string;
  repeat?: RepeatInput | null;
  /** of the first occurrence, such as 2027-03-28T20:00 */
  start: string;
  /** such as Europe/Paris */
  timeZone: string;
}

/** Takes place in a voice channel or at a location. Its description is Markdown, and its other texts are plain. */
export interface ScheduledEvent {
  /** null: it takes place at `location` */
  channelId: string | null;
  communityId: string;
  /** the file of the cover picture */
  coverId: string | null;
  createdAt: string;
  /** null: the account was deleted */
  creatorId: string | null;
  /** the running or next occurrence, or else the last */
  current: Occurrence;
  description: string;
  /** upcoming occurrences that were moved or canceled */
  exceptions?: Occurrence[];
  id: string;
  /** number of interested members */
  interested: number;
  location?: string;
  name: string;
  schedule: Schedule;
  /** rises with each edit */
  sequence: number;
  status: "scheduled" | "active" | "completed" | "canceled";
  updatedAt: string;
}

/** Has the replies of the other operations that a first screen needs. A reply is absent if its operation has failed. */
export interface Screen {
  /** appearance.get */
  appearance: Appearance;
  /** block.list, without lastSeen */
  blocked: PublicUser[];
  /** The community that the request names. `roles`, `nicknames`, `permissions` and `timeout` are about it. */
  communityId?: string;
  /** instance.public */
  instance?: PublicSettings;
  /** role.mineOfInstance */
  instanceRoles: UserRoles;
  /** nickname.list */
  nicknames?: Nicknames;
  /** permission.mine */
  permissions?: CommunityPermissions;
  /** role.summaries */
  roles?: RoleSummary[];
  /** the user's moderation.timeoutStatus */
  timeout?: TimeoutStatus;
}

export interface SearchChannel {
  /** exclusive */
  after?: string | null;
  authorId?: string | null;
  /** exclusive */
  before?: string | null;
  channelId: string;
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER" | null;
  hasAttachment?: "true" | "false" | null;
  limit?: number;
  offset?: number;
  q?: string | null;
}

export interface SearchCommunity {
  /** exclusive */
  after?: string | null;
  authorId?: string | null;
  /** exclusive */
  before?: string | null;
  /** search only this channel */
  channelId?: string | null;
  communityId: string;
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER" | null;
  hasAttachment?: "true" | "false" | null;
  limit?: number;
  offset?: number;
  q?: string | null;
}

export interface SearchGIFs {
  limit?: number;
  /** "next" of the previous page */
  pos?: string;
  q?: string;
}

export interface SearchGroup {
  /** exclusive */
  after?: string | null;
  authorId?: string | null;
  /** exclusive */
  before?: string | null;
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER" | null;
  groupId: string;
  hasAttachment?: "true" | "false" | null;
  limit?: number;
  offset?: number;
  q?: string | null;
}

export interface SearchMembers {
  communityId: string;
  /** last user ID of the previous page */
  continuationToken?: string;
  limit?: number;
  /** With "relevance", names that begin with `query` come first, and there is only one page. The default is "username". */
  order?: "username" | "relevance" | null;
  query?: string | null;
}

export interface SearchMessages {
  /** exclusive */
  after?: string | null;
  authorId?: string | null;
  /** up to 10 more authors, separated by commas */
  authorIds?: string | null;
  /** exclusive */
  before?: string | null;
  /** only with `communityId` */
  channelId?: string | null;
  /** Lists up to 10 more channels, separated by commas. */
  channelIds?: string | null;
  communityId?: string | null;
  continuationToken?: string | null;
  /** Lists whole words and phrases that a message must not contain, separated by commas. */
  exclude?: string | null;
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER" | "MEDIA" | "NON_MEDIA" | null;
  groupId?: string | null;
  hasAttachment?: "true" | "false" | null;
  hasLink?: "true" | "false" | null;
  limit?: number;
  /** a user whom the text mentions by name */
  mentions?: string | null;
  /** counts from the `continuationToken` */
  offset?: number;
  pinned?: "true" | "false" | null;
  q?: string | null;
}

/** The reply to `search.messages`. `searchedBackTo` and `continuationToken` are absent unless the search has stopped early. Then it has examined all messages since `searchedBackTo`, and some older ones, which a continuation may find again. */
export interface SearchPage {
  continuationToken?: string;
  messages: FoundMessage[];
  searchedBackTo?: string;
}

export interface SearchUsers {
  /** leave out members of this community */
  communityId?: string;
  /** ID of the last user of the previous page */
  continuationToken?: string;
  /** page size; required */
  limit: number;
  q?: string;
}

/** Tells a client how to continue a login that has failed with SECOND_FACTOR_REQUIRED. */
export interface SecondStep {
  hasAuthenticator: boolean;
  hasPasskey: boolean;
  /** proves the first step for ten minutes, and nothing else */
  ticket: string;
}

/** An entry of a select menu. */
export interface SelectOption {
  default?: boolean;
  description?: string;
  /** as in a Reaction */
  emoji?: string;
  label: string;
  value: string;
}

/** An entry of a select menu. */
export interface SelectOptionInput {
  default?: boolean;
  description?: string;
  /** as in a Reaction */
  emoji?: string;
  label: string;
  value: string;
}

/** A new message for a channel or a DM. Set either `channelId` or `directMessageGroupId`. */
export interface SendMessage {
  /** IDs of uploaded files */
  attachments: string[];
  channelId?: string | null;
  /** Works like `nonce`, and the message repeats it, so that the client recognizes its message in an event. */
  clientNonce?: string | null;
  /** Marks a retry, or a message that has waited in the client. Its nonce is recognized at any age. It doesn't mark the conversation as read, because the author may not have seen what has arrived since. */
  delayed?: boolean | null;
  directMessageGroupId?: string | null;
  /** Chosen by the client. A retry with the same nonce stores nothing and returns the first message. This works for ten minutes, and with `delayed` at any age. */
  nonce?: string | null;
  /** The number of files that the client will add later with `attachment.add`. The number may exceed 10, but `attachment.add` fails once the message has 10 files. */
  pendingAttachments?: number | null;
  /** makes it an inline reply to this message of the conversation */
  replyToId?: string | null;
  /** only for bots and webhooks */
  rich?: RichContent | null;
  /** the message notifies no one */
  silent?: boolean | null;
  /** the inline reply does not notify the original's author */
  silentReply?: boolean | null;
  spans: SpanInput[];
  /** Up to 3 stickers of the channel's community. A message that has some may have a single span with an empty text. */
  stickerIds?: string[] | null;
}

export interface SendTestEmail {
  email: string;
  /** absent: the account's */
  language?: string | null;
}

export interface SendTestNotification {
  /** ignored */
  customMessage?: string | null;
  type: "USER_MENTION" | "SPECIAL_MENTION" | "DIRECT_MESSAGE" | "CHANNEL_MESSAGE" | "THREAD_REPLY";
}

export interface SendThreadReply {
  attachments?: string[] | null;
  /** Works like `nonce`, and the message repeats it, so that the client recognizes its message in an event. */
  clientNonce?: string | null;
  /** Marks a retry, or a reply that has waited in the client. Its nonce is recognized at any age. */
  delayed?: boolean | null;
  /** Chosen by the client, so that a repeated request sends no second reply. */
  nonce?: string | null;
  parentMessageId: string;
  /** The number of files that the client will attach later, with `attachment.add`. */
  pendingAttachments?: number | null;
  /** makes it an inline reply to this message */
  replyToId?: string | null;
  /** only for bots and webhooks */
  rich?: RichContent | null;
  /** the message notifies no one */
  silent?: boolean | null;
  /** the inline reply does not notify the original's author */
  silentReply?: boolean | null;
  spans: SpanInput[];
  /** as in `message.send` */
  stickerIds?: string[] | null;
}

/** Describes who writes or types in a channel, so that its readers need not ask. Events may lack it or its `member`. */
export interface Sender {
  member?: SenderMember;
  user: SenderProfile | null;
}

/** What a community adds to a SenderProfile. */
export interface SenderMember {
  communityId: string;
  nickname?: string;
  roleIds: string[];
}

/** The part of a PublicUser that clients show with a message. */
export interface SenderProfile {
  /** a file ID, not a URL */
  avatarUrl: string | null;
  bot?: boolean;
  displayName: string | null;
  id: string;
  role: "OWNER" | "USER";
  username: string;
}

/** The reply of the native websocket to message.send, dm.send and thread.reply. */
export interface Sent {
  id: string;
  sentAt: string;
  /** the message's position in its conversation */
  seq: number;
}

/** Explains a ban from the server to its user, who can't open the inbox. */
export interface ServerBan {
  /** of the operator */
  contact?: string;
  reason?: string;
}

/** One login of a user, on one device. */
export interface Session {
  createdAt: string;
  deviceName: string;
  expiresAt: string;
  /** changes when the login's tokens are renewed */
  id: string;
  ipAddress: string | null;
  isCurrent: boolean;
  lastUsedAt: string;
}

export interface SetAliasMembers {
  groupId: string;
  memberIds: string[];
}

export interface SetApprovalSettings {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  questions?: string[] | null;
  required: boolean;
}

/** The availability that a user has chosen for all their devices. */
export interface SetAvailability {
  availability: "online" | "idle" | "dnd" | "invisible";
}

/** The availability that a user has chosen for all their devices. */
export interface SetAvailabilityInput {
  availability: "online" | "idle" | "dnd" | "invisible";
}

export interface SetCategoryOverrides {
  communityId: string;
  /** 409 if the stored one differs */
  expectedRevision?: string | null;
  id: string;
  keepAccess?: boolean | null;
  overwrites?: OverrideInput[] | null;
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
}

export interface SetChannelOverride {
  channelId: string;
  level: "all" | "mentions" | "none";
}

export interface SetCommands {
  commands: CommandDefinition[];
  /** absent: the global commands */
  communityId?: string | null;
}

export interface SetCommunityOwner {
  id: string;
  userId: string;
}

export interface SetEmail {
  email: string;
  /** absent: the account's */
  language?: string | null;
}

export interface SetEmailLanguage {
  language: string;
}

export interface SetEmailSummary {
  summary: boolean;
}

export interface SetIcon {
  /** A PNG or JPEG of 512 by 512 pixels in base64. Without one, the server has Rookery's icon. */
  image?: string | null;
}

export interface SetInterest {
  communityId: string;
  eventId: string;
  isInterested: boolean;
}

export interface SetLanguage {
  /** a BCP 47 tag, such as "pt-BR" */
  language: string;
  /** for a device's default, which must not replace a choice */
  onlyIfUnset?: boolean | null;
}

export interface SetLockdown {
  communityId: string;
  /** A new hold includes those who joined in the last 10 minutes, or with a raid that was detected in the last hour. */
  holdSeconds?: number | null;
  pauseSeconds?: number | null;
}

export interface SetMemberRoles {
  communityId: string;
  roleIds: string[];
  userId: string;
}

export interface SetNickname {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  nickname?: string | null;
  userId: string;
}

export interface SetOccurrence {
  communityId: string;
  /** absent: the date keeps its length */
  end?: string | null;
  eventId: string;
  isCanceled?: boolean | null;
  originalStart: string;
  /** in the event's time zone */
  start?: string | null;
}

export interface SetOverrides {
  /** likewise */
  expectedIsPrivate?: boolean | null;
  /** 409 if the stored one differs */
  expectedRevision?: string | null;
  id: string;
  /** The request also says who sees the channel. Otherwise it lets no one into a private channel, and a preset keeps a hidden channel hidden. In a private channel, allowing a member READ_CHANNEL puts them on its list. */
  includesView?: boolean | null;
  /** changing it needs UPDATE_CHANNEL */
  isPrivate?: boolean | null;
  /** refuse a change that hides the channel from the caller */
  keepAccess?: boolean | null;
  overwrites?: OverrideInput[] | null;
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM" | "STAGE";
  /** The members to take off the list of a private channel. */
  unlistedIds?: string[] | null;
}

export interface SetOwnNickname {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  nickname?: string | null;
}

export interface SetPassword {
  id: string;
  password: string;
}

export interface SetSpeaker {
  channelId: string;
  /** false ends the invitation, or lowers the hand */
  speaker: boolean;
  userId: string;
}

export interface SetUserBan {
  banned: boolean;
  /** Makes a ban move the user's profile and sent friend requests to the trash. The same goes for their messages in all communities and their unanswered direct messages from this many seconds before the ban, at most 7 days. */
  deleteMessageSeconds?: number | null;
  id: string;
  /** Explains a ban. The user can see it. */
  reason?: string | null;
  /** Makes the end of a ban restore what `deleteMessageSeconds` has removed. */
  restore?: boolean | null;
}

export interface SetUserQuota {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  quotaBytes: number;
  userId: string;
}

export interface SetUserRole {
  id: string;
  role: "OWNER" | "USER";
}

export interface SetUsername {
  /** as in `user.register` */
  username: string;
}

/** The answer to `onboarding.setup`. */
export interface SetupDone {
  adminUserId: string;
  defaultCommunityId?: string;
  message: string;
  success: boolean;
}

export interface SetupInstance {
  adminEmail?: string | null;
  adminPassword: string;
  adminUsername: string;
  createDefaultCommunity?: boolean | null;
  /** a permanent one; absent: true */
  createInvite?: boolean | null;
  defaultCommunityName?: string | null;
  instanceDescription?: string | null;
  instanceName: string;
  /** members may invite people to the first community */
  membersMayInvite?: boolean | null;
  /** from the server's setup link, or from `onboarding.status` */
  setupToken: string;
}

export interface ShareClip {
  /** The text of the message, which then notifies like any other. Without the field, the server describes the clip. */
  caption?: string | null;
  clipId: string;
  destination: "channel" | "dm";
  targetChannelId?: string | null;
  targetDirectMessageGroupId?: string | null;
}

/** A community whose moderators can get a copy of a report. */
export interface SharedCommunity {
  id: string;
  name: string;
}

export interface ShowTyping {
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

/** A scheduled event as the caller sees it. */
export interface ShownEvent {
  /** null: it takes place at `location` */
  channelId: string | null;
  communityId: string;
  /** the file of the cover picture */
  coverId: string | null;
  createdAt: string;
  /** null: the account was deleted */
  creatorId: string | null;
  /** the running or next occurrence, or else the last */
  current: Occurrence;
  description: string;
  /** upcoming occurrences that were moved or canceled */
  exceptions?: Occurrence[];
  id: string;
  /** number of interested members */
  interested: number;
  isInterested: boolean;
  location?: string;
  name: string;
  schedule: Schedule;
  /** rises with each edit */
  sequence: number;
  status: "scheduled" | "active" | "completed" | "canceled";
  /** the next few, also canceled ones; only in scheduledEvent.get */
  upcoming?: Occurrence[];
  updatedAt: string;
}

/** A notification as clients see it in a list. */
export interface ShownNotification {
  author: Author;
  /** of the message */
  authorId: string;
  channel: NoticeChannel | null;
  channelId: string | null;
  /** absent if `message` is null */
  channelName?: string;
  communityId: string | null;
  createdAt: string;
  directMessageGroupId: string | null;
  /** the user has removed it from the list */
  dismissed: boolean;
  id: string;
  /** this USER_MENTION is a reply to a message of the user */
  isReply?: boolean;
  /** null: the message was deleted, or the user may not read it any more */
  message: NoticeMessage | null;
  messageId: string | null;
  /** for thread replies: the message that the thread belongs to */
  parentMessageId: string | null;
  read: boolean;
  /** if its thread or post has a name; absent if `message` is null */
  threadName?: string;
  type: "USER_MENTION" | "SPECIAL_MENTION" | "DIRECT_MESSAGE" | "CHANNEL_MESSAGE" | "THREAD_REPLY";
  userId: string;
}

/** A link to a file for clients that cannot send a token, such as an <img> element. */
export interface SignedURL {
  expiresAt: string;
  url: string;
}

/** An application that couldn't be approved. The reason "invite" means deleted or used up. */
export interface SkippedApplication {
  reason: "banned" | "paused" | "invite";
  reportId: string;
}

/** Describes a snapshot of a recording. */
export interface Snapshot {
  /** when its first frame was recorded */
  bufferStartTime: string;
  durationSeconds: number;
  snapshotId: string;
}

/** An audio file on a community's soundboard. No operation plays it: a client downloads the file and publishes it to the call as an audio track with the name "soundboard" and the source UNKNOWN. */
export interface Sound {
  communityId: string;
  createdAt: string;
  /** null: the account was deleted */
  createdBy: string | null;
  emoji: string | null;
  fileId: string;
  id: string;
  name: string;
}

/** Names the sound that an event is about. */
export interface SoundChanged {
  communityId: string;
  soundId: string;
}

/** A part of a message. `type` says which of the other fields are set. */
export interface Span {
  /** the ID of an alias group */
  aliasId: string | null;
  /** A flag, like `italic`, `strikethrough`, `code` and `literal`. A message with a flag or a CODE_BLOCK span contains no Markdown. */
  bold?: boolean;
  channelId?: string;
  code?: boolean;
  /** the ID of a community, or of a channel when the text is a #channel */
  communityId: string | null;
  /** the ID of a custom emoji */
  emojiId?: string;
  /** Marks a last span in which the server describes a MessageExtra. It has no format, whatever the others have. */
  fallback?: boolean;
  id: string;
  italic?: boolean;
  /** the text has no format, although it may look like Markdown */
  literal?: boolean;
  messageId: string;
  /** index in the message */
  position: number;
  roleId?: string;
  /** "here" or "channel" */
  specialKind: string | null;
  strikethrough?: boolean;
  /** CODE_BLOCK: without fences; EMOJI: :name: */
  text: string | null;
  type: "PLAINTEXT" | "USER_MENTION" | "SPECIAL_MENTION" | "COMMUNITY_MENTION" | "ALIAS_MENTION" | "ROLE_MENTION" | "CHANNEL_MENTION" | "CODE_BLOCK" | "EMOJI";
  userId: string | null;
}

/** A span as clients send it. Unknown fields are ignored. */
export interface SpanInput {
  /** for ALIAS_MENTION: the ID of an alias group */
  aliasId?: string | null;
  bold?: boolean;
  /** for CHANNEL_MENTION */
  channelId?: string | null;
  code?: boolean;
  /** for COMMUNITY_MENTION */
  communityId?: string | null;
  /** for EMOJI: the ID of a custom emoji */
  emojiId?: string | null;
  italic?: boolean;
  /** the text has no format, although it may look like Markdown */
  literal?: boolean;
  /** needed for ROLE_MENTION */
  roleId?: string | null;
  /** for SPECIAL_MENTION: "here" or "channel" */
  specialKind?: string | null;
  strikethrough?: boolean;
  /** needed for PLAINTEXT, CODE_BLOCK, EMOJI and ROLE_MENTION */
  text?: string | null;
  type: "PLAINTEXT" | "USER_MENTION" | "SPECIAL_MENTION" | "COMMUNITY_MENTION" | "ALIAS_MENTION" | "ROLE_MENTION" | "CHANNEL_MENTION" | "CODE_BLOCK" | "EMOJI";
  /** for USER_MENTION */
  userId?: string | null;
}

/** An entry of a user's inbox from a community's moderators or the server's admins. It never says who has acted. */
export interface StaffMessage {
  appealedAt: string | null;
  /** of a removal in one channel, if the user can still read it */
  channelId: string | null;
  /** null: from the server's admins */
  communityId: string | null;
  communityName: string | null;
  createdAt: string;
  /** of a timeout or ban */
  endsAt: string | null;
  id: string;
  isRead: boolean;
  kind: "warning" | "timeout" | "kick" | "ban" | "removal" | "reportReply" | "appealReply" | "inquiryReply" | "approved" | "declined" | "dataLoss";
  /** when staff lifted or undid the sanction */
  liftedAt: string | null;
  /** see Rejoin */
  mayRejoin?: boolean;
  /** the reason or the reply; may be empty */
  text: string;
}

/** A user who is staff of the server, or of some of the caller's communities. */
export interface StaffUser {
  /** Anyone can create a community and add the caller. So this has only those that the caller has joined or written in. */
  communityIds: string[];
  /** owns the server, or can ban accounts from it */
  ofServer: boolean;
  userId: string;
}

/** The answer to `start.get`. */
export interface Start {
  /** that the user has chosen */
  availability: "online" | "idle" | "dnd" | "invisible";
  /** running calls that the user can join, at most 50 */
  calls: StartCall[];
  /** closed with `dm.close` */
  closedDirectMessages: string[];
  /** in the order in which the user joined them */
  communities: StartCommunity[];
  /** only with `screen`, and many channels */
  digests?: StartDigests;
  /** at most 100, the one with the newest message first */
  directMessages: StartGroup[];
  /** as in thread.followed */
  followedThreads?: FollowedThread[];
  /** how many the user has yet to answer */
  friendRequests: number;
  /** the user can do little else than apply: see `application.mine` */
  isApplicant?: boolean;
  /** see `language.set`; absent: the account has none yet */
  language?: string;
  /** of the newest entry of account.linkEvents; null: there is none */
  lastLinkEventAt: string | null;
  /** that are in effect */
  mutes: Mute[];
  /** the user has privileges that are suspended until they add a second factor */
  needsFactor?: boolean;
  notifications: StartNotifications;
  /** as in report.counts */
  openReports?: ReportCount[];
  /** whose rules the user has yet to accept */
  pendingCommunities?: string[];
  preferences?: CommunityPreferences[];
  /** the IDs of all saved messages */
  savedMessages?: string[];
  /** only if the request asks for it */
  screen?: Screen;
  serverTime: string;
  /** IDs from reminder.list */
  unreadReminders?: string[];
  /** IDs from staffMessage.list */
  unreadStaffMessages?: string[];
  user: PublicUser;
  /** of the server */
  version: string;
}

/** A call in a channel or in a direct message group. */
export interface StartCall {
  channelId: string | null;
  directMessageGroupId: string | null;
  /** Set while the first of `users` calls this user, who has neither answered nor declined. */
  ringingSince?: string;
  /** in the order in which they joined */
  users: VoiceUser[];
}

/** A channel that the user may read. */
export interface StartChannel {
  /** null: not archived. An archived channel can only be read */
  archivedAt: string | null;
  /** null: in no category */
  categoryId: string | null;
  communityId: string;
  createdAt: string;
  /** like `messageRetentionDays`, but only for the files of messages */
  fileRetentionDays: number | null;
  /** absent unless the channel is a forum */
  forum?: Forum;
  id: string;
  /** only the members on its list and the roles that it allows see it */
  isPrivate: boolean;
  lastReadMessageId: string | null;
  /** for notifications; null: that of the community */
  level: "all" | "mentions" | "none" | null;
  mentions: number;
  /** After how many days messages are deleted; null: the channel has no period of its own. If the community or the server has a shorter period, that one counts. */
  messageRetentionDays: number | null;
  name: string;
  /** the channel gets each change of its category's overrides */
  permissionsSynced: boolean;
  /** lower comes first */
  position: number;
  /** A label for the channel's permission overrides. Only the overrides decide. */
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** absent unless the channel is published on the web */
  publication?: Publication;
  /** thread replies count as messages for slow mode */
  slowmodeInThreads?: boolean;
  /** how long a member must wait between messages; 0: slow mode is off */
  slowmodeSeconds: number;
  /** formatted like a message */
  topic: string | null;
  type: "TEXT" | "VOICE";
  /** unread messages; counting stops at 100 */
  unread: number;
  /** of a voice channel's call; absent: none */
  userLimit?: number;
}

/** A community of the user. `unread` and `mentions` are the sums for its channels that are not archived. */
export interface StartCommunity {
  /** see `guard.choose`; absent: not chosen */
  audience?: "KNOWN" | "OPEN" | "APPROVAL";
  /** file ID of its icon */
  avatar: string | null;
  /** a file ID */
  banner: string | null;
  /** as in category.list; null: omitted with the channels */
  categories: Category[] | null;
  /** null: omitted, because the user has over 2000 channels in total */
  channels: StartChannel[] | null;
  createdAt: string;
  defaultNotificationLevel?: "all" | "mentions";
  description: string | null;
  /** the open ones, the earliest first */
  events?: EventSummary[];
  /** for the files of messages; null: as long as their messages */
  fileRetentionDays: number | null;
  id: string;
  /** a BCP 47 tag, the default for public pages; absent: English */
  language?: string;
  /** for the moderation log; null: no limit */
  logRetentionDays: number | null;
  mentions: number;
  /** for messages with their files; null: no limit */
  messageRetentionDays: number | null;
  name: string;
  /** absent: the community has no owner */
  ownerId?: string;
  unread: number;
}

export interface StartConnectionTest {
  /** A number from 1 to `nodeCount` of ConnectionTest. The default is the first node. */
  node?: number | null;
}

/** Identify the two long lists of a Start. A list is empty if the request has named its digest. */
export interface StartDigests {
  /** of all communities, without the fields of ChannelState */
  channels: string;
  /** of the channels in `permissions` of Screen */
  permissions: string;
  /** in place of the channels: a list for each community, in their order */
  states?: ChannelState[][];
}

/** A direct message group of the user. */
export interface StartGroup {
  /** file ID of a group's icon */
  avatar: string | null;
  createdAt: string;
  id: string;
  /** false for a one-to-one conversation */
  isGroup: boolean;
  lastMessage: LastDirectMessage | null;
  lastReadMessageId: string | null;
  members: DirectMember[];
  mentions: number;
  /** null: it has none */
  name: string | null;
  /** Set in a one-to-one conversation if the account of the other user was deleted. */
  otherUserDeleted?: boolean;
  /** unread messages; counting stops at 100 */
  unread: number;
}

export interface StartImport {
  /** The `code` of PermissionReview, to apply the review's changes. */
  acceptPermissions?: string | null;
  /** Semaphore: required after a failure */
  databaseUrl?: string | null;
  id: string;
  /** The `code` of PermissionReview, to import the withheld messages anyway. */
  importWithheld?: string | null;
  /** Semaphore: JWT_REFRESH_SECRET of the old server; with it, users stay logged in. */
  refreshSecret?: string | null;
  /** of a Discord bot: required after a failure */
  token?: string | null;
}

export interface StartImportErasure {
  providerId: string;
}

/** Contains the unread notifications and the notification settings. */
export interface StartNotifications {
  settings: NotificationSettings;
  unread: number;
  /** The unread ones among the user's up to 500 notifications, the newest first. With newNotification and notificationRead, a client can keep all counts of mentions up to date without further requests. */
  unreadItems: UnreadNotification[];
}

export interface StartOwnSSO {
  providerId: string;
  purpose: "LINK" | "REAUTHENTICATE";
}

export interface StartReplay {
  audioTrackId?: string | null;
  channelId: string;
  /** ignored */
  participantIdentity?: string | null;
  /** if given, it must be equal to `channelId` */
  roomName?: string | null;
  videoTrackId: string;
}

export interface StartSSO {
  /** used if the login creates an account */
  inviteCode?: string | null;
  providerId: string;
}

export interface StartTyping {
  channelId?: string;
  directMessageGroupId?: string;
}

/** The user who has started a call. */
export interface Starter {
  /** a file ID */
  avatarUrl: string | null;
  displayName: string | null;
  id: string;
  username: string;
}

/** A picture that was sent as a message. Look up its ID among the stickers of the community in which it was first sent. An imported one has a file instead. If you find no picture, show the name. */
export interface Sticker {
  /** an attachment of the message */
  fileId?: string;
  id?: string;
  name?: string;
}

export interface StickerChanged {
  communityId: string;
  sticker: CommunitySticker;
}

export interface StickerDeleted {
  communityId: string;
  stickerId: string;
}

export interface StopTyping {
  channelId?: string;
  directMessageGroupId?: string;
  /** A message follows. */
  sent?: boolean;
}

/** Counts users by how much of their quota they use. The ranges do not overlap: for example, `under50Percent` counts the users from 25 % to under 50 %. */
export interface StorageDistribution {
  over90Percent: number;
  under25Percent: number;
  under50Percent: number;
  under75Percent: number;
  under90Percent: number;
}

/** Has what the server's owners must know about its disks and its storage of files. */
export interface StorageHealth {
  backups: "OK" | "PENDING" | "NONE" | "FAILED" | "OVERDUE" | "OFF";
  /** files that the database doesn't know, and that only the operator can delete */
  keptOrphans: number;
  /** at most one for each node */
  lowDisks: LowDisk[];
  ownership: "OWN" | "PENDING" | "FOREIGN" | "COPY" | "UNKNOWN";
}

/** A user who is not the caller's friend or acquaintance, and has begun a DM that the caller hasn't answered. */
export interface Stranger {
  /** that both are in, and whose members the caller may see */
  communityIds: string[];
  directMessageGroupId: string;
  /** up to 10 friends of both */
  friendIds: string[];
  userId: string;
}

export interface SubmitApplication {
  answers?: ApplicationAnswerInput[] | null;
  /** of the invite */
  code: string;
  communityId: string;
}

export interface SubmitModal {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  fields: FieldValueInput[];
  interactionId: string;
  locale?: string | null;
  /** interactionAnswered repeats it */
  nonce?: string | null;
}

export interface Subscribe {
  endpoint: string;
  /** both keys must be strings */
  keys: SubscriptionKeysInput;
  userAgent?: string | null;
}

export interface SubscribeThread {
  parentMessageId: string;
}

/** The keys with which the server encrypts push messages for a browser, in base64url. */
export interface SubscriptionKeys {
  auth: string;
  p256dh: string;
}

/** The keys with which the server encrypts push messages for a browser, in base64url. */
export interface SubscriptionKeysInput {
  auth: string;
  p256dh: string;
}

/** The answer {"success":true}. */
export interface Success {
  success: boolean;
}

export interface SyncOverrides {
  id: string;
  /** The category also decides who sees the channel, which is then no longer private. */
  includesView?: boolean | null;
  /** refuse a change that hides the channel from the caller */
  keepAccess?: boolean | null;
}

export interface TakeRole {
  communityId: string;
  roleId: string;
}

/** The operator's page of terms, privacy, contact and minimum age. Anyone can read it at /public/terms. */
export interface Terms {
  /** in the Markdown of messages; empty: there is no page */
  text: string;
}

/** The operator's page of terms, privacy, contact and minimum age. Anyone can read it at /public/terms. */
export interface TermsInput {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  /** in the Markdown of messages; empty: there is no page */
  text: string;
}

/** Answers `email.test`. */
export interface TestEmailResult {
  /** of the SMTP server, or why it couldn't be reached */
  answer: string;
  isAccepted: boolean;
}

/** The answer to `notification.test`. */
export interface TestNotification {
  message: string;
  notification: ShownNotification;
  success: boolean;
}

export interface TestWebhook {
  channelId: string;
  text: string;
  webhookId: string;
}

/** An answer that contains only a text. */
export interface Text {
  message: string;
}

export interface ThreadChanged {
  created?: boolean;
  /** the thread is gone, but the message stays */
  deleted?: boolean;
  /** the whole message that the thread belongs to */
  message: Message;
  seq: number;
}

/** The answer to `thread.get`. */
export interface ThreadMetadata {
  isSubscribed: boolean;
  lastReplyAt: string | null;
  parentMessageId: string;
  replyCount: number;
}

/** Contains replies, the oldest first, whichever direction was requested. */
export interface ThreadPage {
  /** for the next page in the same direction; absent on the last one */
  continuationToken?: string;
  replies: Message[];
}

/** Has a new or changed reply in a thread. */
export interface ThreadReplied {
  parentMessageId: string;
  /** a Message */
  reply: Message;
  /** only in newThreadReply */
  sender?: Sender;
}

export interface ThreadReplyCount {
  channelId: string | null;
  directMessageGroupId: string | null;
  lastReplyAt: string | null;
  parentMessageId: string;
  replyCount: number;
}

export interface ThreadReplyDeleted {
  parentMessageId: string;
  replyId: string;
}

export interface ThreadSubscription {
  isSubscribed: boolean;
  parentMessageId: string;
}

/** A current timeout. */
export interface Timeout {
  communityId: string;
  createdAt: string;
  expiresAt: string;
  id: string;
  moderator: PublicUser | null;
  moderatorId: string | null;
  reason: string | null;
  user: PublicUser | null;
  userId: string;
}

export interface TimeoutMember {
  communityId: string;
  /** As for a ban, but only in the channels where the caller has DELETE_ANY_MESSAGE. */
  deleteMessageSeconds?: number | null;
  /** at most 28 days; at least 60 unless a bot asks */
  durationSeconds: number;
  reason?: string | null;
  userId: string;
}

export interface TimeoutRemoved {
  communityId: string;
  /** all zeros, except for readers of the moderation log */
  moderatorId: string;
  /** only for the user and for readers of the moderation log */
  reason?: string;
  userId: string;
}

/** Says whether a member is timed out. */
export interface TimeoutStatus {
  expiresAt?: string;
  isTimedOut: boolean;
  /** only if the caller is the timed-out member */
  reason?: string;
}

/** Has the tokens of a login. */
export interface Tokens {
  /** valid for an hour */
  accessToken: string;
  /** single sign-on has just created the account */
  isNewAccount?: boolean;
  /** absent for browsers, which get it as a cookie */
  refreshToken?: string;
}

/** A deleted channel or community. */
export interface TrashItem {
  deletedAt: string;
  /** a username; null: the account is deleted */
  deletedBy: string | null;
  id: string;
  /** can be in the past while automatic deletion is paused */
  keptUntil: string;
  name: string;
}

/** Has the most recently deleted items first. */
export interface TrashPage {
  /** for the next page; absent on the last one */
  continuationToken?: string;
  items: TrashItem[];
}

/** Says how long the trash keeps what is deleted. A change applies to later deletions. */
export interface TrashSettings {
  /** 0: deletions are permanent at once */
  days: number;
}

/** Says how long the trash keeps what is deleted. A change applies to later deletions. */
export interface TrashSettingsInput {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  /** 0: deletions are permanent at once */
  days: number;
}

export interface TryAutoModRule {
  communityId: string;
  rule: AutoModSettings;
}

/** Says how much space the files of one resource type take. */
export interface TypeStorage {
  bytes: number;
  count: number;
  /** such as USER_AVATAR */
  type: string;
}

export interface UnassignInstanceRole {
  roleId: string;
  userId: string;
}

export interface UnassignRole {
  communityId: string;
  roleId: string;
  userId: string;
}

export interface UnbanMember {
  communityId: string;
  reason?: string | null;
  userId: string;
}

export interface UnblockUser {
  userId: string;
}

export interface UndeafenMember {
  communityId: string;
  userId: string;
}

export interface UndoActions {
  actorId: string;
  communityId: string;
  continuationToken?: string | null;
  /** The `links` of UndoPreview that work again. Other invites and webhooks come back with a new link. */
  linkIds?: string[] | null;
  /** a time in RFC 3339 format */
  since: string;
}

/** Counts the actions of one kind and state. */
export interface UndoGroup {
  count: number;
  /** of the audit log's entries */
  kind: string;
  /** of up to five targets */
  names: string[];
  state: "POSSIBLE" | "MANUAL" | "FINAL" | "GONE" | "REFUSED";
}

/** A deleted invite or webhook. */
export interface UndoLink {
  /** of its item in the trash */
  id: string;
  kind: string;
  name: string;
}

/** The reply to `audit.previewUndo`. */
export interface UndoPreview {
  /** who got a role from them and has acted since; undo that separately */
  appointed?: string[];
  groups: UndoGroup[];
  /** only for owners */
  links?: UndoLink[];
  /** removed ones that would come back; the rest of a deleted channel doesn't count */
  messages: number;
  /** messages of their webhooks that would be removed; there may be more */
  posts?: number;
}

/** The reply to `audit.undo`. An action counts as failed if any part of it has. */
export interface UndoProgress {
  continuationToken?: string;
  failed: UndoGroup[];
  undone: number;
}

export interface UnlinkSSO {
  id: string;
}

export interface UnmuteChannel {
  id: string;
  /** the channel or category */
  targetId: string;
}

export interface UnmuteCommunity {
  id: string;
}

export interface UnmuteDirect {
  id: string;
}

export interface UnmuteMember {
  communityId: string;
  userId: string;
}

export interface UnpinMessage {
  messageId: string;
  reason?: string | null;
}

export interface UnpublishChannel {
  id: string;
}

/** Says how many messages of a conversation a user has not read. */
export interface Unread {
  channelId?: string;
  directMessageGroupId?: string;
  lastReadAt?: string;
  lastReadMessageId?: string;
  mentionCount: number;
  /** at most 1000 */
  unreadCount: number;
}

/** Has the fields of a Notification that say where it counts, and its message. */
export interface UnreadNotification {
  channelId?: string;
  directMessageGroupId?: string;
  id: string;
  messageId?: string;
  parentMessageId?: string;
  type: string;
}

export interface UnreadOutOfFocus {
  /** of the message with `lastSeq`; only in a passive session */
  authorId?: string;
  /** the seq of the newest of these messages */
  lastSeq: number;
  /** always 0 in a passive session */
  mentions: number;
  /** always 1 in a passive session */
  unread: number;
}

export interface Unsubscribe {
  endpoint: string;
}

export interface UnsubscribeThread {
  parentMessageId: string;
}

export interface UpdateAppearance {
  accentColor?: "teal" | "blue" | "indigo" | "purple" | "rose" | "red" | "orange" | "amber" | "lime" | "emerald" | "cyan" | "slate" | null;
  /** Without `baseColor`, a change of `accentColor` also sets the base color. `customBaseColor` and `customIntensity` are other names for `baseColor` and `intensity`. */
  baseColor?: string | null;
  customBaseColor?: string | null;
  customDark?: CustomLookInput | null;
  customIntensity?: "minimal" | "balanced" | "vibrant" | null;
  customLight?: CustomLookInput | null;
  darkTheme?: string | null;
  intensity?: "minimal" | "balanced" | "vibrant" | null;
  lightTheme?: string | null;
  loadRemoteContent?: boolean | null;
  matchSystem?: boolean | null;
  themeMode?: "dark" | "light" | null;
}

export interface UpdateAutoModRule {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  rule: AutoModSettings;
  ruleId: string;
}

export interface UpdateBot {
  /** the ID of a file that the caller has uploaded as USER_AVATAR */
  avatar?: string | null;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  botId: string;
  description?: string | null;
  isPublic?: boolean | null;
  name?: string | null;
}

export interface UpdateChannel {
  /** an archived channel can only be read */
  archived?: boolean | null;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  /** Like `messageRetentionDays`, but only for the files of messages. */
  fileRetentionDays?: number | null;
  id: string;
  isPrivate?: boolean | null;
  /** Changing it needs DELETE_CHANNEL, because a short period deletes many messages. With null, the channel has no period of its own. */
  messageRetentionDays?: number | null;
  name?: string | null;
  position?: number | null;
  /** If the channel becomes private, it gets back the list and the roles that it had when it was last private. */
  restoresAudience?: boolean | null;
  slowmodeInThreads?: boolean | null;
  /** at most 6 hours */
  slowmodeSeconds?: number | null;
  /** an empty text removes it, like null */
  topic?: string | null;
  /** of a voice channel; 0: none */
  userLimit?: number | null;
}

export interface UpdateClip {
  clipId: string;
  isPublic?: boolean | null;
  /** empty removes it; the file keeps its name */
  name?: string | null;
}

export interface UpdateCommunity {
  /** a file ID; null removes the icon */
  avatar?: string | null;
  /** a file ID; null removes the banner */
  banner?: string | null;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  defaultNotificationLevel?: "all" | "mentions" | null;
  description?: string | null;
  fileRetentionDays?: number | null;
  id: string;
  /** an empty text removes it */
  language?: string | null;
  logRetentionDays?: number | null;
  /** Changing any retention period needs DELETE_COMMUNITY, because a short one deletes much data. */
  messageRetentionDays?: number | null;
  name?: string | null;
}

export interface UpdateDirect {
  /** ID of a file that the caller has uploaded as GROUP_AVATAR */
  avatar?: string | null;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  id: string;
  name?: string | null;
}

export interface UpdateEvent {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  channelId?: string | null;
  communityId: string;
  coverId?: string | null;
  description?: string | null;
  eventId: string;
  location?: string | null;
  name?: string | null;
  schedule?: ScheduleInput | null;
  status?: "scheduled" | "active" | "completed" | "canceled" | null;
}

export interface UpdateForum {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  defaultSort?: "ACTIVITY" | "CREATION" | null;
  guidelines?: string | null;
  id: string;
  tagRequired?: boolean | null;
  /** replaces all tags; one without an ID gets a new ID */
  tags?: ForumTagInput[] | null;
}

export interface UpdateInstanceRole {
  actions?: Action[] | null;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  /** empty: unchanged */
  name?: string | null;
  roleId: string;
}

export interface UpdateInstanceSettings {
  allowsPublishing?: boolean | null;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  defaultStorageQuotaBytes?: number | null;
  description?: string | null;
  fileRetentionDays?: number | null;
  firstContactsPerDay?: number | null;
  invitedPerDay?: number | null;
  logRetentionDays?: number | null;
  /** At most 1 GiB. */
  maxFileSizeBytes?: number | null;
  memberInvites?: boolean | null;
  messageRetentionDays?: number | null;
  name?: string | null;
  publicContact?: string | null;
  registrationMode?: "OPEN" | "INVITE_ONLY" | "CLOSED" | null;
  visitorsPerDay?: number | null;
}

export interface UpdateJoining {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  /** the caller must be able to write there */
  joinChannelId?: string | null;
  rules?: string | null;
}

export interface UpdateNotificationSettings {
  defaultChannelLevel?: "all" | "mentions" | "none" | null;
  desktopEnabled?: boolean | null;
  dmNotifications?: boolean | null;
  dndEndTime?: string | null;
  dndStartTime?: string | null;
  /** another name for `timeZone` */
  dndTimezone?: string | null;
  doNotDisturb?: boolean | null;
  friendRequestNotifications?: boolean | null;
  /** Without `overridesCommunities`, changing `defaultChannelLevel` to "mentions" turns it on. Repeating the level doesn't. */
  overridesCommunities?: boolean | null;
  playSound?: boolean | null;
  soundType?: "default" | "mention" | "dm" | null;
  /** IANA name, such as Europe/Paris */
  timeZone?: string | null;
}

export interface UpdatePreferences {
  /** The createdAt of the newest scheduled event that the user has seen. It never moves back. */
  eventsSeenAt?: string | null;
  hideMuted?: boolean | null;
  id: string;
  level?: "all" | "mentions" | "none" | null;
  suppressEveryone?: boolean | null;
  suppressRoles?: boolean | null;
}

export interface UpdateProfile {
  avatar?: string | null;
  banner?: string | null;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  bio?: string | null;
  /** null: use the username */
  displayName?: string | null;
  status?: string | null;
  /** The time after which the status is removed, from a minute to 30 days. With null, the status stays. If the field is absent, a new text stays, and an unchanged one keeps its time. */
  statusSeconds?: number | null;
}

export interface UpdateRaidSettings {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  holdNewcomers?: boolean | null;
  holdReported?: boolean | null;
  joinThreshold?: number | null;
  lockdownSeconds?: number | null;
  messageThreshold?: number | null;
  minAccountSeconds?: number | null;
  minMemberSeconds?: number | null;
  pauseInvites?: boolean | null;
  windowSeconds?: number | null;
}

export interface UpdateRole {
  actions?: Action[] | null;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  color?: string | null;
  communityId: string;
  /** Says that `actions` is the complete list. Without it, the role also gets or keeps the actions that were split from older ones, such as ATTACH_FILES from CREATE_MESSAGE, if the request seems not to know them. */
  exactActions?: boolean | null;
  /** empty: none */
  group?: string | null;
  hoist?: boolean | null;
  mentionable?: boolean | null;
  /** empty: unchanged */
  name?: string | null;
  /** applies to the whole group */
  pickOne?: boolean | null;
  /** ignored for Member */
  position?: number | null;
  /** Decides about REPLY_IN_THREADS in `actions`. Without it, that comes and goes with CREATE_MESSAGE. */
  replyInThreads?: boolean | null;
  roleId: string;
  selfAssignable?: boolean | null;
}

export interface UpdateSound {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  emoji?: string | null;
  name?: string | null;
  soundId: string;
}

export interface UpdateSticker {
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  communityId: string;
  description?: string | null;
  keywords?: string | null;
  name?: string | null;
  stickerId: string;
}

export interface UpdateStorageSettings {
  /** at least 1 GiB */
  defaultStorageQuotaBytes?: number | null;
  /** 1 MiB to 1 GiB */
  maxFileSizeBytes?: number | null;
}

export interface UpdateThread {
  /** accepts a reply to a post, which makes the post solved */
  answerId?: string | null;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  locked?: boolean | null;
  name?: string | null;
  parentMessageId: string;
  /** false also withdraws the accepted answer */
  solved?: boolean | null;
  tagIds?: string[] | null;
  /** with `solved`: the next reply reopens the thread */
  untilReply?: boolean | null;
}

export interface UpdateWebhook {
  avatarId?: string | null;
  /** The values that you had read, for the fields that you change. Then a list changes only by its difference from the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT. */
  base?: unknown;
  channelId: string;
  /** true needs the permission MENTION_EVERYONE */
  mentionsEveryone?: boolean | null;
  name?: string | null;
  /** moves it within its community */
  newChannelId?: string | null;
  /** with which GitHub signs its events */
  secret?: string | null;
  webhookId: string;
}

/** The state of a file that a client sends in parts. */
export interface Upload {
  /** null until the upload is finished */
  file: File | null;
  /** also the offset of the next part */
  receivedBytes: number;
}

export interface UploadForCommunity {
  communityId: string;
}

export interface UploadForEmoji {
  communityId: string;
}

export interface UploadForEvent {
  communityId: string;
}

export interface UploadForMessage {
  messageId: string;
}

export interface UploadForSound {
  communityId: string;
}

/** Names an upload of the caller. */
export interface UploadKey {
  key: string;
}

/** The answer to `command.list`. */
export interface UsableCommands {
  /** of these commands */
  bots: Author[];
  /** ordered by name */
  commands: BotCommand[];
}

export interface UseCommand {
  channelId?: string | null;
  commandId: string;
  directMessageGroupId?: string | null;
  /** only in `command.complete` */
  focused?: string | null;
  /** by default en-US */
  locale?: string | null;
  /** interactionAnswered repeats it */
  nonce?: string | null;
  options?: OptionValueInput[] | null;
  /** in a thread */
  parentMessageId?: string | null;
  /** its name, after that of its group */
  subcommand?: string[] | null;
  /** the user or message, for commands of these types */
  targetId?: string | null;
}

export interface UseComponent {
  channelId?: string | null;
  customId: string;
  directMessageGroupId?: string | null;
  locale?: string | null;
  messageId: string;
  /** interactionAnswered repeats it */
  nonce?: string | null;
  /** of options, or IDs */
  values?: string[] | null;
}

/** A command with the values that a user has entered. */
export interface UsedCommand {
  /** absent: a global command */
  communityId?: string;
  focused?: string;
  id: string;
  name: string;
  options?: OptionValue[];
  subcommand?: string[];
  targetId?: string;
  type: "CHAT" | "USER" | "MESSAGE";
}

export interface UserBanned {
  communityId: string;
  /** absent: never */
  expiresAt?: string;
  /** all zeros, except for readers of the moderation log */
  moderatorId: string;
  /** only for the user and for readers of the moderation log */
  reason?: string;
  userId: string;
}

/** Names an account that was deleted or restored. */
export interface UserDeleted {
  userId: string;
}

/** Answers `account.factorsOf`. */
export interface UserFactors {
  enabled: boolean;
}

export interface UserKicked {
  communityId: string;
  /** the member has left, which only their own devices learn */
  left?: boolean;
  /** Equals `userId` if the member left, or the account was deleted. Otherwise it is all zeros, except for readers of the moderation log. */
  moderatorId: string;
  /** only for the user and for readers of the moderation log */
  reason?: string;
  userId: string;
}

/** Contains users. */
export interface UserPage {
  /** for the next page; absent on the last one */
  continuationToken?: string;
  users: PublicUser[];
}

/** Names the user who has come online or gone offline. */
export interface UserPresence {
  /** userOnline is repeated when it changes */
  availability?: "idle" | "dnd";
  /** a file ID */
  avatarUrl: string | null;
  displayName: string | null;
  userId: string;
  username: string;
}

/** Lists the roles that a user has in a community or for the whole instance, the oldest first. */
export interface UserRoles {
  /** of the community or channel that was asked for; null: the instance */
  resourceId: string | null;
  resourceType: "COMMUNITY" | "CHANNEL" | "INSTANCE";
  roles: Role[];
  userId: string;
}

/** Says how much a user stores. */
export interface UserStorage {
  /** without deleted files */
  fileCount: number;
  /** of the quota, with two decimals; 0 without a quota */
  percentUsed: number;
  quotaBytes: number;
  usedBytes: number;
  userId: string;
  username: string;
}

/** A page of users. The one who uses most of the quota comes first. */
export interface UserStorageList {
  /** number of users who match the request */
  total: number;
  users: UserStorage[];
}

export interface UserTimedOut {
  communityId: string;
  durationSeconds: number;
  expiresAt: string;
  /** all zeros, except for readers of the moderation log */
  moderatorId: string;
  /** only for the user and for readers of the moderation log */
  reason?: string;
  userId: string;
}

export interface UserTyping {
  channelId?: string;
  directMessageGroupId?: string;
  isTyping: boolean;
  /** only in a thread: its first message */
  parentMessageId?: string;
  /** only with `isTyping` */
  sender?: Sender;
  userId: string;
}

export interface UserUnbanned {
  communityId: string;
  /** all zeros, except for readers of the moderation log */
  moderatorId: string;
  userId: string;
}

export interface ViewAsRole {
  communityId: string;
  roleId: string;
}

/** Names a user who has left the call of a channel, or whose state in it has changed. */
export interface VoiceChanged {
  channelId: string;
  user: VoiceUser;
  userId: string;
}

/** Says whether calls work. */
export interface VoiceHealth {
  /** a media server is configured */
  configured: boolean;
  /** "healthy" or "unhealthy" */
  status: string;
}

/** Contains the address of the media server. */
export interface VoiceInfo {
  /** absent: clients reach the media server through this server, at /socket.io/voice */
  url?: string;
}

export interface VoiceJoined {
  channelId: string;
  user: VoiceUser;
}

export interface VoiceMoved {
  channelId: string;
  communityId: string;
  /** null: the user was disconnected */
  toChannelId: string | null;
}

/** Answers `voice.mute`. */
export interface VoiceMuted {
  success: boolean;
}

/** Answers requests that only report something, such as `voice.join`. */
export interface VoiceNoted {
  channelId: string;
  message: string;
  success: boolean;
}

/** Answers `voice.pulse`. */
export interface VoicePulsed {
  channelId: string;
  success: boolean;
}

/** Contains what a client needs to join a call. */
export interface VoiceToken {
  expiresAt: string;
  identity: string;
  /** What the client should send at most for a camera or a screen, in bit/s; absent: no limit. */
  maxVideoBitrate?: number;
  /** the ID of the channel or DM */
  roomId: string;
  token: string;
  /** of the media server; absent: see VoiceInfo */
  url?: string;
}

/** Says what a user sends to a call, according to the media server. */
export interface VoiceTracks {
  hasCamera?: boolean;
  /** the microphone is muted, or there is none */
  isMuted?: boolean;
  /** shares a screen */
  isStreaming?: boolean;
}

export interface VoiceTracksChanged {
  channelId: string;
  /** only those whose tracks have changed */
  users: VoiceUser[];
}

/** A user in a call. */
export interface VoiceUser {
  /** a file ID */
  avatarUrl?: string;
  displayName?: string;
  handRaisedAt?: string;
  id: string;
  /** the user lacks SPEAK, and can raise a hand */
  isAudience?: boolean;
  /** the user has turned off the sound of the call */
  isDeafened: boolean;
  /** the user lacks SPEAK, but a moderator lets them speak */
  isInvitedToSpeak?: boolean;
  /** the media server sends the user nothing */
  isServerDeafened?: boolean;
  /** a moderator has forbidden the microphone */
  isServerMuted: boolean;
  joinedAt: string;
  /** only in voice channels */
  tracks?: VoiceTracks;
  username: string;
}

export interface Vote {
  /** indexes, from 0 */
  answers: number[];
  messageId: string;
}

export interface VoteChanged {
  /** indexes of answers */
  added: number[];
  message: MessageRef;
  /** indexes of answers */
  removed: number[];
  userId: string;
}

/** The answer to `poll.voters`. */
export interface VoterPage {
  /** for the next page; absent on the last one */
  continuationToken?: string;
  voters: Author[];
}

export interface WarnMember {
  communityId: string;
  reason: string;
  userId: string;
}

/** A secret URL at which programs post messages to a channel. */
export interface Webhook {
  avatarId: string | null;
  /** as given by a client of Semaphore Chat; messages never show it */
  avatarUrl: string | null;
  channelId: string;
  communityId: string;
  createdAt: string;
  /** who has created the current URL; null: the account was deleted */
  createdBy: string | null;
  /** it accepts only GitHub's events, signed with its secret */
  hasSecret: boolean;
  id: string;
  /** Says that its URL is refused, because `createdBy` was banned, or the owner of that bot was banned from the server. It works again when the ban ends, or with a new URL. */
  isStopped?: boolean;
  /** its messages may notify @everyone, @here and all roles */
  mentionsEveryone: boolean;
  name: string;
  style: "DISCORD" | "SEMAPHORE";
  /** Set, like the URL, only in the replies that create a URL, and for a bot in the webhooks whose URL it has created. */
  token?: string;
  /** only a path if the server doesn't know its address */
  url?: string;
}

/** Names the webhook that an event is about. */
export interface WebhookChanged {
  channelId: string;
  communityId: string;
  webhookId: string;
}

/** A request that has reached a webhook with the right token. */
export interface WebhookDelivery {
  at: string;
  /** in English: the error, or what was left out; empty: all is well */
  detail: string;
  format: "DISCORD" | "SLACK" | "GITHUB" | "MATTERMOST" | "TEST";
  /** null: nothing was posted */
  messageId: string | null;
  /** of the HTTP response */
  status: number;
}

/** What those who can ban learn of a webhook. */
export interface WebhookSummary {
  channelName: string;
  /** who has created the current URL */
  createdBy: string;
  id: string;
  name: string;
}

export interface Window {
  /** `joinedAt` and `id` of the row before the window, joined by a comma. Empty for the first rows. */
  after?: string;
  /** With `offset`: lists only the members who see this channel. */
  channelId?: string;
  communityId: string;
  /** With `offset`: rows have no `lastSeen`, moved rows aren't repeated, and there is no `presence.count`. */
  compact?: boolean;
  /** The number of rows, up to 100. 0 closes the window. */
  count: number;
  /** Shows the roster from this row on, instead of the members in the order of joining. */
  offset?: number;
}

/** A member at a position in a window. */
export interface WindowRow {
  index: number;
  /** as in member.list, or in member.roster for a window with an offset */
  row: Membership | RosterRow;
}

export interface WithdrawApplication {
  communityId: string;
}

export interface WithdrawWarning {
  communityId: string;
  userId: string;
  warningId: string;
}
