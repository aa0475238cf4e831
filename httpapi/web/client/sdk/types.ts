// Written by `make web` from the operations table. Do not edit.

/** What each operation is given, and what it answers. */
export interface Operations {
  /** Adds an authenticator app to the caller's account, replacing the previous one. The code must fit the session's latest secret from `account.beginAuthenticator`. */
  "account.addAuthenticator": { in: AddAuthenticator; out: BackupCodes };
  /** Adds a passkey to the caller's account, by answering the challenge of `account.beginPasskey`. */
  "account.addPasskey": { in: AddPasskey; out: BackupCodes };
  /** Returns a new secret for an authenticator app. It takes effect with `account.addAuthenticator`. */
  "account.beginAuthenticator": { in: Record<string, never>; out: AuthenticatorSetup };
  /** Returns the challenge with which a device creates a passkey. */
  "account.beginPasskey": { in: BeginPasskey; out: PasskeyChallenge };
  /** Deletes the caller's account. Its messages stay; `account.erase` deletes them too. */
  "account.delete": { in: DeleteOwnAccount; out: Success };
  /** Deletes the caller's account with all its messages, their files and the replies to them. Its sessions end immediately. A job then deletes at least about 100,000 messages an hour, and the account at the end. Until then, administrators see deletingSince. */
  "account.erase": { in: EraseOwnAccount; out: Success };
  /** Returns how the caller can log in: password, authenticator app, passkeys and backup codes. */
  "account.factors": { in: Record<string, never>; out: Factors };
  /** Returns whether a given user has a second factor. */
  "account.factorsOf": { in: GetUserFactors; out: UserFactors };
  /** Lists when reset and claim links for the caller's account were created or used. It returns at most 100 entries, newest first. */
  "account.linkEvents": { in: Record<string, never>; out: LinkEvent[] };
  /** Lists when reset and claim links for any user's account were created or used. It returns at most 100 entries, newest first. */
  "account.linkEventsOf": { in: ListLinkEvents; out: LinkEvent[] };
  /** Replaces the caller's password and ends all logins of the caller. The reply has the tokens of a new login. */
  "account.password": { in: ChangePassword; out: Tokens };
  /** Removes the authenticator app from the caller's account. */
  "account.removeAuthenticator": { in: Record<string, never>; out: Success };
  /** Removes another user's second factors and backup codes, and ends their sessions. */
  "account.removeFactors": { in: RemoveUserFactors; out: Success };
  /** Removes one of the caller's passkeys, unless it is the only way to log in. */
  "account.removePasskey": { in: RemovePasskey; out: Success };
  /** Renames one of the caller's passkeys. */
  "account.renamePasskey": { in: RenamePasskey; out: Success };
  /** Replaces the caller's backup codes, and returns the new ones. */
  "account.replaceBackupCodes": { in: Record<string, never>; out: BackupCodes };
  /** Sets a new password with the token of a reset link. It ends all sessions of the account. */
  "account.reset": { in: ResetPassword; out: Success };
  /** Creates a single-use link that sets the password of an account. Unless the caller is an instance owner, the account must have no channel, direct message or permission that the caller lacks. */
  "account.resetLink": { in: MakeResetLink; out: ResetLink };
  /** Sets the password of another account and ends its logins. It creates and uses a reset link, so the rules of `account.resetLink` apply, and the user learns of it in the same way. */
  "account.setPassword": { in: SetPassword; out: AdminUser };
  /** Adds a community member to an alias group. */
  "alias.addMember": { in: AddAliasMember; out: unknown };
  /** Creates an alias group, which lets a message mention several members at once. */
  "alias.create": { in: CreateAlias; out: AliasGroup };
  /** Deletes an alias group. */
  "alias.delete": { in: DeleteAlias; out: unknown };
  /** Returns an alias group with its members. */
  "alias.get": { in: GetAlias; out: AliasGroup };
  /** Returns the alias groups of a community. */
  "alias.list": { in: ListAliases; out: AliasSummary[] };
  /** Removes a member from an alias group. */
  "alias.removeMember": { in: RemoveAliasMember; out: unknown };
  /** Changes the name of an alias group. */
  "alias.rename": { in: RenameAlias; out: AliasGroup };
  /** Replaces all members of an alias group. */
  "alias.setMembers": { in: SetAliasMembers; out: unknown };
  /** Returns the caller's theme and colors. */
  "appearance.get": { in: Record<string, never>; out: Appearance };
  /** Changes the caller's theme and colors. Absent fields keep their value. */
  "appearance.update": { in: UpdateAppearance; out: Appearance };
  /** Approves applications, which adds the applicants to the community. It fails if none of them is open. */
  "application.approve": { in: ApproveApplications; out: ApplicationDecisions };
  /** Sets whether users must apply to join a community, and its questions. Open applications stay open, and keep their questions. */
  "application.configure": { in: SetApprovalSettings; out: ApprovalSettings };
  /** Declines applications to join a community. It fails if none of them is open. */
  "application.decline": { in: DeclineApplications; out: ApplicationDecisions };
  /** Returns the caller's applications, and the forms of an invite. */
  "application.mine": { in: ListOwnApplications; out: OwnApplications };
  /** Returns whether users must apply to join a community, and its questions. */
  "application.settings": { in: GetApprovalSettings; out: ApprovalSettings };
  /** Applies to join a community that an invite leads to. It must answer each current question, in their order. */
  "application.submit": { in: SubmitApplication; out: unknown };
  /** Closes the caller's open application, and deletes its answers. */
  "application.withdraw": { in: WithdrawApplication; out: unknown };
  /** Finishes an attempt from `arrival.startErasure`, and begins the erasure. */
  "arrival.erase": { in: FinishSSO; out: Success };
  /** Describes a community that was imported from Discord. Anyone can call it while Discord is an enabled provider. */
  "arrival.invite": { in: GetArrivalInvite; out: ArrivalInvite };
  /** Returns the communities imported from Discord, and how many members have arrived. */
  "arrival.list": { in: Record<string, never>; out: MovedCommunity[] };
  /** Starts a login with Discord that erases what was imported about the person. After `arrival.erase`, the server erases the placeholder of the Discord account, with its messages. Later imports leave the person out. */
  "arrival.startErasure": { in: StartImportErasure; out: SSOAttempt };
  /** Adds an uploaded file to a message of the caller. A client can send a message first and upload its files afterward; `pendingAttachments` of Message counts the outstanding uploads. */
  "attachment.add": { in: AddAttachment; out: Message };
  /** Returns a page of a community's audit log, newest first. */
  "audit.list": { in: ListAudit; out: AuditLog };
  /** Returns a page of the server's audit log, newest first. */
  "audit.listOfServer": { in: ListServerAudit; out: AuditLog };
  /** Returns what `audit.undo` would undo, without changing anything. */
  "audit.previewUndo": { in: PreviewUndo; out: UndoPreview };
  /** Undoes what a person or bot has done in a community since a time. It begins with the newest action, and uses the caller's permissions. Each request does a part: repeat it while the reply has a token. A UUID of all zeros as `actorId` stands for all deleted accounts, which the audit log doesn't tell apart. */
  "audit.undo": { in: UndoActions; out: UndoProgress };
  /** Adds an AutoMod rule to a community. All channels apply it by the time of the reply. */
  "automod.create": { in: CreateAutoModRule; out: AutoModRule };
  /** Deletes an AutoMod rule. */
  "automod.delete": { in: DeleteAutoModRule; out: unknown };
  /** Returns what an AutoMod rule would have caught, without changing anything. It checks the newest messages of the channels that the caller can read. */
  "automod.dryRun": { in: TryAutoModRule; out: DryRun };
  /** Returns the AutoMod rules of a community, oldest first. */
  "automod.list": { in: ListAutoModRules; out: AutoModRule[] };
  /** Replaces all settings of an AutoMod rule. */
  "automod.update": { in: UpdateAutoModRule; out: AutoModRule };
  /** Checks whether `backup.download` would be refused, and fails if so. Call it first, because a page can't see the errors of a download. */
  "backup.checkDownload": { in: Record<string, never>; out: Success };
  /** Deletes the backups in the data folder, even if it is no longer the destination. These backups keep deleted uploads on the disk. */
  "backup.deleteAll": { in: Record<string, never>; out: BackupStatus };
  /** Replaces the server's keys, so that those in existing backups are useless. It ends all access tokens and closes all sockets, including the caller's. */
  "backup.replaceKeys": { in: ReplaceKeys; out: BackupStatus };
  /** Turns the scheduled backups into the data folder on or off. */
  "backup.schedule": { in: ScheduleBackups; out: BackupStatus };
  /** Starts a backup. It replies once the backup is running; `backup.status` shows how it ends. */
  "backup.start": { in: Record<string, never>; out: BackupStatus };
  /** Returns the state of the server's backups. */
  "backup.status": { in: Record<string, never>; out: BackupStatus };
  /** Blocks another user. The two users can then no longer send each other friend requests or direct messages. In a group of three or more members the block has no effect. */
  "block.add": { in: BlockUser; out: Success };
  /** Returns whether the caller blocks a user. */
  "block.get": { in: GetBlocked; out: Blocked };
  /** Returns the users whom the caller blocks, ordered by username. */
  "block.list": { in: Record<string, never>; out: PublicUser[] };
  /** Unblocks a user. */
  "block.remove": { in: UnblockUser; out: Success };
  /** Adds a bot to a community, with a role of its own that has `actions`. The caller must have all of them. Like every member, the bot also gets the role Member. */
  "bot.add": { in: AddBot; out: CommunityBot };
  /** Creates a bot that belongs to the caller. The server derives a username from the name. */
  "bot.create": { in: CreateBot; out: BotWithToken };
  /** Returns the calling bot. */
  "bot.current": { in: Record<string, never>; out: Bot };
  /** Deletes a bot of the caller. Its messages stay. */
  "bot.delete": { in: DeleteBot; out: Success };
  /** Returns the caller's bots, oldest first. */
  "bot.list": { in: Record<string, never>; out: Bot[] };
  /** Returns the bots of a community, in the order in which they were added. */
  "bot.listInCommunity": { in: ListCommunityBots; out: CommunityBot[] };
  /** Returns the bot and the permissions behind a link that adds a bot to a community. */
  "bot.offer": { in: GetBotOffer; out: BotOffer };
  /** Returns the refused Discord API requests of a bot of the caller, newest first. The server keeps up to 50 for 7 days. */
  "bot.refusals": { in: ListBotRefusals; out: BotRefusal[] };
  /** Removes a bot and its role from a community. */
  "bot.remove": { in: RemoveBot; out: unknown };
  /** Replaces the token of a bot of the caller, and closes the sockets that used the old one. */
  "bot.resetToken": { in: ResetBotToken; out: BotWithToken };
  /** Changes a bot of the caller. */
  "bot.update": { in: UpdateBot; out: Bot };
  /** Creates a secret URL at which calendar apps read the caller's scheduled events. The feed has those that the caller is interested in. The previous URL stops working. */
  "calendarFeed.create": { in: Record<string, never>; out: CalendarFeed };
  /** Returns whether the caller has a calendar feed, but not its URL. */
  "calendarFeed.get": { in: Record<string, never>; out: CalendarFeed };
  /** Revokes the URL of the caller's calendar feed. */
  "calendarFeed.revoke": { in: Record<string, never>; out: unknown };
  /** Adds an empty category after all others. */
  "category.create": { in: CreateCategory; out: Category };
  /** Deletes a category. Its channels keep their permissions, and follow those without a category. */
  "category.delete": { in: DeleteCategory; out: unknown };
  /** Returns the categories of a community, in order. Callers who may manage channels get all, and others those that have a channel in their list. */
  "category.list": { in: ListCategories; out: Category[] };
  /** Moves a category with its channels. */
  "category.move": { in: MoveCategory; out: Category[] };
  /** Changes the name of a category. */
  "category.rename": { in: RenameCategory; out: Category };
  /** Adds a channel to a community. */
  "channel.create": { in: CreateChannel; out: Channel };
  /** Deletes a channel with its messages. */
  "channel.delete": { in: DeleteChannel; out: unknown };
  /** Returns one channel. */
  "channel.get": { in: GetChannel; out: Channel };
  /** Returns the channels of a community that the caller can read. Callers who may manage channels get all. */
  "channel.list": { in: ListChannels; out: Channel[] };
  /** Returns the channels that the caller can read, and so mention in a message. */
  "channel.mentionable": { in: ListMentionable; out: Channel[] };
  /** Moves a channel to a place among the channels of its type in a category. The place is named by a neighbor, so it stays right if the caller's list lacks channels or is out of date. */
  "channel.move": { in: MoveChannel; out: Channel[] };
  /** Swaps a channel with the next one of the same type, whose category it enters. */
  "channel.moveDown": { in: MoveChannelDown; out: Channel[] };
  /** Swaps a channel with the previous one of the same type, whose category it enters. */
  "channel.moveUp": { in: MoveChannelUp; out: Channel[] };
  /** Deletes a channel in the trash permanently. Only the community's owner and instance owners may do that. */
  "channel.purge": { in: PurgeChannel; out: unknown };
  /** Restores a deleted channel, unpublished. If its name is taken, it gets a number. */
  "channel.restore": { in: RestoreChannel; out: RestoredChannel };
  /** Changes a channel. Absent fields keep their value. Messages and their files are deleted after `messageRetentionDays`; null means never. With `fileRetentionDays`, the files are deleted earlier than their messages. Of the periods of the server, the community and the channel, the shortest applies. A shorter period takes effect after 48 hours; until then, setting the previous one cancels it. Pinned messages stay, and a message with replies stays as long as one of them does. To change a period, the caller also needs DELETE_CHANNEL. */
  "channel.update": { in: UpdateChannel; out: Channel };
  /** Gives a member of the community access to a private channel. */
  "channelmember.add": { in: AddChannelMember; out: ChannelMembership };
  /** Returns one membership of a private channel. */
  "channelmember.get": { in: GetChannelMember; out: ChannelMembership };
  /** Removes the caller from a private channel. */
  "channelmember.leave": { in: LeaveChannel; out: unknown };
  /** Returns the members of a private channel, page by page as `member.list` does. */
  "channelmember.list": { in: ListChannelMembers; out: ChannelMembership[] };
  /** Returns the caller's memberships of private channels. */
  "channelmember.mine": { in: Record<string, never>; out: ChannelMembership[] };
  /** Returns a user's memberships of private channels. `userId` must be the caller's own ID. */
  "channelmember.of": { in: ListChannelMemberships; out: ChannelMembership[] };
  /** Removes a user from a private channel. */
  "channelmember.remove": { in: RemoveChannelMember; out: unknown };
  /** Deletes a clip of the caller, and removes it from the messages that show it. */
  "clip.delete": { in: DeleteClip; out: Success };
  /** Returns the caller's clips, the newest first, in pages of 500. */
  "clip.list": { in: ListClips; out: Clip[] };
  /** Returns the public clips of a user. */
  "clip.ofUser": { in: ListUserClips; out: Clip[] };
  /** Sends a message that shows a clip of the caller. */
  "clip.share": { in: ShareClip; out: ClipShared };
  /** Makes a clip of the caller public or private. */
  "clip.update": { in: UpdateClip; out: Clip };
  /** Asks a bot for autocomplete choices for the option `focused` of a command. They arrive in interactionAnswered. The value of that option may be any text. Required options may be missing, and invalid values are left out. */
  "command.complete": { in: CompleteCommand; out: InteractionStarted };
  /** Deletes a command of the calling bot. */
  "command.delete": { in: DeleteCommand; out: unknown };
  /** Returns the bot commands that the caller may use in a channel or DM. Only bots that can read the conversation offer commands there. */
  "command.list": { in: ListCommands; out: UsableCommands };
  /** Returns the commands of the calling bot. */
  "command.mine": { in: ListOwnCommands; out: BotCommand[] };
  /** Adds or replaces one command of the calling bot. Without an ID, it replaces the command with the same type and name, if there is one. */
  "command.save": { in: SaveCommand; out: BotCommand };
  /** Replaces the commands of the calling bot. A command whose type and name are known keeps its ID. */
  "command.set": { in: SetCommands; out: BotCommand[] };
  /** Runs a bot's command in a channel or DM. When the bot answers, the caller gets interactionAnswered, which can arrive before the reply. An error about a value names its option as the field. */
  "command.use": { in: UseCommand; out: InteractionStarted };
  /** Creates a community. The caller becomes its admin. */
  "community.create": { in: CreateCommunity; out: Community };
  /** Deletes a community with its channels and messages. */
  "community.delete": { in: DeleteCommunity; out: unknown };
  /** Returns one community. */
  "community.get": { in: GetCommunity; out: Community };
  /** Returns any community with its counts, for server administrators. They need not be members. */
  "community.inspect": { in: InspectCommunity; out: CommunityDetail };
  /** Returns the server's oldest communities, at most 100. Use `community.pages` to get all. */
  "community.list": { in: Record<string, never>; out: Community[] };
  /** Returns the caller's communities, in the order in which the caller joined them. */
  "community.mine": { in: Record<string, never>; out: Community[] };
  /** Mutes the notifications of a community for the caller. It replaces an earlier mute, and ends when the caller leaves. */
  "community.mute": { in: MuteCommunity; out: MuteUpdated };
  /** Returns a community with its roles, categories, channels, overrides and emoji. Only bots that are members may ask. */
  "community.outline": { in: GetOutline; out: Outline };
  /** Returns a page of all communities on the server, newest first and with counts. */
  "community.pages": { in: ListCommunities; out: CommunityPage };
  /** Deletes a community in the trash permanently. */
  "community.purge": { in: PurgeCommunity; out: unknown };
  /** Deletes any community with its channels and messages, for server administrators. */
  "community.remove": { in: RemoveCommunity; out: unknown };
  /** Restores a deleted community, with its channels unpublished. If its name is taken, it gets a number. */
  "community.restore": { in: RestoreCommunity; out: Community };
  /** Makes a member the community's owner, and a Community Admin. Only the present owner and instance owners may do that. */
  "community.setOwner": { in: SetCommunityOwner; out: unknown };
  /** Ends the caller's mute of a community. */
  "community.unmute": { in: UnmuteCommunity; out: MuteUpdated };
  /** Changes a community. Absent fields keep their value. Messages and their files are deleted after `messageRetentionDays`, and logs after `logRetentionDays`; null means never. With `fileRetentionDays`, the files are deleted earlier than their messages. Of the periods of the server, the community and the channel, the shortest applies. A shorter period takes effect after 48 hours; until then, setting the previous one cancels it. Pinned messages stay, and a message with replies stays as long as one of them does. To change a period, the caller also needs DELETE_COMMUNITY. */
  "community.update": { in: UpdateCommunity; out: Community };
  /** Creates an invite to one community. New users can register with it only if registration is open, if `memberInvites` of InstanceSettings is on, or if the creator may also create invites to the instance. */
  "communityInvite.create": { in: CreateCommunityInvite; out: Invite };
  /** Deletes one of the caller's own invites to a community. For managers, it is like `communityInvite.revoke`. */
  "communityInvite.delete": { in: DeleteCommunityInvite; out: unknown };
  /** Returns the caller's own invites to a community. */
  "communityInvite.list": { in: ListCommunityInvites; out: Invite[] };
  /** Returns a page of everyone's invites to a community, newest first. It leaves out their usages and other communities. If someone else's invite also leads to another community, or has the privilege to invite to the server, only instance owners get its whole code. Others get its first 3 characters and "…". */
  "communityInvite.listAll": { in: ListAllInvites; out: InvitePage };
  /** Deletes anyone's invite to a community. If it is someone else's and has other communities, it still leads to those. */
  "communityInvite.revoke": { in: RevokeInvite; out: unknown };
  /** Presses a bot's button or selects values, in a message or a private answer. */
  "component.use": { in: UseComponent; out: InteractionStarted };
  /** Returns live statistics of the server and its nodes, for the admin dashboard. */
  "console.get": { in: Record<string, never>; out: Console };
  /** Returns the ID that a user, channel, message or the like has in the Discord API. The caller needs the permission to read the thing itself. A bot's application has the ID of its user. */
  "discordId.get": { in: GetDiscordID; out: DiscordID };
  /** Adds users to a group DM of the caller. A group has at most 50 members. */
  "dm.addMembers": { in: AddDirectMembers; out: DirectGroup };
  /** Hides a DM from the caller's list until someone writes there. The caller stays a member, and `dm.list` still returns the DM: clients hide those in `closedDirectMessages` of Start. */
  "dm.close": { in: CloseDirect; out: unknown };
  /** Creates a DM or group DM with other users. If `userIds` names one other user and `isGroup` is not true, it returns the existing DM of the two users, if they have one. */
  "dm.create": { in: CreateDirect; out: DirectGroup };
  /** Returns one DM or group DM. */
  "dm.get": { in: GetDirect; out: DirectGroup };
  /** Removes the caller from a DM or group DM. */
  "dm.leave": { in: LeaveDirect; out: unknown };
  /** Returns the caller's DMs and group DMs, the most recently active first. It includes closed ones. */
  "dm.list": { in: Record<string, never>; out: DirectGroup[] };
  /** Returns a page of the messages of a DM or group DM, newest first. `message.listGroup` does the same under another path. */
  "dm.messages": { in: GetDirectMessages; out: MessagePage };
  /** Mutes the notifications of a DM for the caller. It replaces an earlier mute, and ends when the caller leaves. */
  "dm.mute": { in: MuteDirect; out: MuteUpdated };
  /** Pins or unpins a message in a DM. Any member who may write there can. It causes the event updateMessage. */
  "dm.pin": { in: PinDirect; out: unknown };
  /** Returns the pinned messages of a DM, in the order in which they were pinned. */
  "dm.pins": { in: ListDirectPins; out: PinnedMessage[] };
  /** Returns whether privacy settings would refuse the caller's messages in a DM. */
  "dm.refusal": { in: GetDirectRefusal; out: DirectRefusal };
  /** Shows a closed DM in the caller's list again. */
  "dm.reopen": { in: ReopenDirect; out: unknown };
  /** Sends a message to a DM or group DM. */
  "dm.send": { in: SendMessage; out: Sent };
  /** Returns the users who aren't friends and have begun a DM that the caller hasn't answered. It looks at the caller's 100 newest DMs. */
  "dm.strangers": { in: Record<string, never>; out: Stranger[] };
  /** Ends the caller's mute of a DM. */
  "dm.unmute": { in: UnmuteDirect; out: MuteUpdated };
  /** Changes the name and icon of a group DM. Only a conversation that was created as a group (`isGroup` of DirectGroup) can have them. */
  "dm.update": { in: UpdateDirect; out: DirectGroup };
  /** Checks the server's setup as the command rookery doctor does, and returns the findings. */
  "doctor.run": { in: Record<string, never>; out: DoctorReport };
  /** Cancels a change of the caller's email address that isn't confirmed yet. */
  "email.cancel": { in: Record<string, never>; out: AccountEmail };
  /** Confirms the caller's email address with the token of a confirmation link. The link alone isn't enough, because a stranger at a mistyped address could then confirm it and reset the password. */
  "email.confirm": { in: ConfirmEmail; out: Success };
  /** Deletes the SMTP settings that an owner has saved. */
  "email.deleteSettings": { in: Record<string, never>; out: Success };
  /** Emails a password reset link, if the address is the confirmed one of an account. The reply is always the same. */
  "email.forgotPassword": { in: ForgotPassword; out: Text };
  /** Returns the caller's email address and email settings. */
  "email.get": { in: Record<string, never>; out: AccountEmail };
  /** Removes the caller's email address. */
  "email.remove": { in: Record<string, never>; out: AccountEmail };
  /** Sets a new password with the token of a reset link. It is `account.reset` with the route and the reply of Semaphore Chat. */
  "email.resetPassword": { in: ResetPassword; out: Text };
  /** Sets the SMTP server of all nodes that have no --smtp-host. */
  "email.saveSettings": { in: SaveEmailSettings; out: Success };
  /** Starts changing the caller's email address by sending a confirmation link to it. The address changes when the link is used, and the caller's language immediately. */
  "email.set": { in: SetEmail; out: AccountEmail };
  /** Sets the language of the caller's account. It is the older form of `language.set`. */
  "email.setLanguage": { in: SetEmailLanguage; out: AccountEmail };
  /** Turns the caller's email summary of missed mentions and DMs on or off. Only a confirmed address gets it. */
  "email.setSummary": { in: SetEmailSummary; out: AccountEmail };
  /** Returns how the server sends email, and counts the emails of the last 24 hours. */
  "email.status": { in: Record<string, never>; out: EmailStatus };
  /** Sends a test email immediately, without retries, and returns the SMTP server's answer. */
  "email.test": { in: SendTestEmail; out: TestEmailResult };
  /** Adds a custom emoji. Upload its file first, with the resource type CUSTOM_EMOJI and the community's ID. */
  "emoji.create": { in: CreateEmoji; out: CustomEmoji };
  /** Deletes a custom emoji with its file. */
  "emoji.delete": { in: DeleteEmoji; out: unknown };
  /** Returns the custom emoji of a community, ordered by name. Every member may list them. */
  "emoji.list": { in: ListEmoji; out: CustomEmoji[] };
  /** Changes the name of a custom emoji. Earlier messages keep showing it. */
  "emoji.rename": { in: RenameEmoji; out: CustomEmoji };
  /** Marks a file of the caller as deleted. */
  "file.delete": { in: DeleteFile; out: File };
  /** Checks whether the caller may upload a community's icon or banner, and fails if not. */
  "file.forCommunity": { in: UploadForCommunity; out: unknown };
  /** Checks whether the caller may upload the file of a custom emoji, and fails if not. */
  "file.forEmoji": { in: UploadForEmoji; out: unknown };
  /** Asks whether the caller may upload the cover of an event. */
  "file.forEvent": { in: UploadForEvent; out: unknown };
  /** Checks whether the caller may upload a file for a message, and fails if not. Only the message's author may. */
  "file.forMessage": { in: UploadForMessage; out: unknown };
  /** Asks whether the caller may upload the file of a sound. */
  "file.forSound": { in: UploadForSound; out: unknown };
  /** Returns a file's name, type and size. A signed link can replace the token. */
  "file.metadata": { in: GetFile; out: FileMetadata };
  /** Returns a link to a file that works for an hour without a token. Anyone who has the link can read the file with the caller's permissions. */
  "file.signedUrl": { in: GetFile; out: SignedURL };
  /** Adds a forum to a community. Its type must be TEXT. Other channels can't become forums. */
  "forum.create": { in: CreateForum; out: Channel };
  /** Changes the settings of a forum. Absent fields keep their value. */
  "forum.update": { in: UpdateForum; out: Channel };
  /** Accepts a friend request that the caller received. */
  "friend.accept": { in: AcceptFriend; out: Friendship };
  /** Withdraws a friend request that the caller sent. */
  "friend.cancel": { in: CancelFriend; out: Success };
  /** Declines a friend request that the caller received. */
  "friend.decline": { in: DeclineFriend; out: Success };
  /** Returns the caller's friends, ordered by username. */
  "friend.list": { in: Record<string, never>; out: Friend[] };
  /** Ends a friendship of the caller. */
  "friend.remove": { in: RemoveFriend; out: Success };
  /** Sends a friend request to another user. */
  "friend.request": { in: RequestFriend; out: Friendship };
  /** Returns the unanswered friend requests from and to the caller, newest first. */
  "friend.requests": { in: Record<string, never>; out: FriendRequests };
  /** Returns whether the caller and another user are friends or have an open request. */
  "friend.status": { in: GetFriendStatus; out: FriendStatus };
  /** Returns a page of the GIFs that are popular at the provider. It fails with 503 unless `gifSearchEnabled` of PublicSettings is true. */
  "gif.featured": { in: ListFeaturedGIFs; out: GIFPage };
  /** Returns a page of the GIFs that the provider finds for a text. It fails with 503 unless `gifSearchEnabled` of PublicSettings is true. */
  "gif.search": { in: SearchGIFs; out: GIFPage };
  /** Adds the guards against spam and raids that a community lacks, and returns them. They are the AutoMod rules and raid settings of the template PUBLIC. It leaves out those for which the community has a rule or a setting of its own, even one that is turned off. */
  "guard.add": { in: AddGuards; out: GuardList };
  /** Returns the guards against spam and raids that `guard.add` would add to a community. */
  "guard.listMissing": { in: ListMissingGuards; out: GuardList };
  /** Creates an import from a Slack, Mattermost or Discord export, which is uploaded next. A client that resumes an upload compares `fileName`, `fileSize` and `fileModifiedAt` with the user's file, to verify that it is the same file. */
  "import.create": { in: CreateImport; out: Import };
  /** Deletes an import with the uploaded export. What was imported stays. */
  "import.delete": { in: DeleteImport; out: Success };
  /** Creates an import that reads a template, or else a guild, from Discord's API. The server checks the source, and deletes the token when the import ends. */
  "import.discord": { in: CreateDiscordImport; out: Import };
  /** Asks Discord what a bot can read, to prepare an import. The token isn't stored. */
  "import.discordBot": { in: CheckDiscordBot; out: DiscordBot };
  /** Returns the server's imports with their state and progress. */
  "import.list": { in: Record<string, never>; out: Import[] };
  /** Creates an import from the database of a Semaphore server. It connects to the database, and announces the upload of a ZIP file with that server's files. Without a `fileSize`, nothing is uploaded, and the import has no files. */
  "import.semaphore": { in: CreateSemaphoreImport; out: Import };
  /** Starts an import whose export was checked, or one that has failed. */
  "import.start": { in: StartImport; out: Import };
  /** Returns whether moderation and administration require a second factor. */
  "instance.factorPolicy": { in: Record<string, never>; out: FactorPolicy };
  /** Returns the settings that clients need before the login. */
  "instance.public": { in: GetPublicSettings; out: PublicSettings };
  /** Sets whether moderation and administration require a second factor. To turn it on, the caller must have one. */
  "instance.requireFactor": { in: FactorPolicy; out: FactorPolicy };
  /** Changes the server's icon. Other nodes serve it a few seconds later. */
  "instance.setIcon": { in: SetIcon; out: unknown };
  /** Replaces the text of the server's terms page. An empty text removes the page. */
  "instance.setTerms": { in: Terms; out: Terms };
  /** Returns the server's settings. */
  "instance.settings": { in: GetInstanceSettings; out: InstanceSettings };
  /** Returns the server's counts of users, communities, channels, messages and invites. */
  "instance.stats": { in: Record<string, never>; out: InstanceStats };
  /** Returns the text of the server's terms page. */
  "instance.terms": { in: Record<string, never>; out: Terms };
  /** Changes the server's settings. Absent fields keep their value. Messages and their files are deleted after `messageRetentionDays`, and logs after `logRetentionDays`; null means never. With `fileRetentionDays`, the files are deleted earlier than their messages. Of the periods of the server, the community and the channel, the shortest applies. A shorter period takes effect after 48 hours; until then, setting the previous one cancels it. Pinned messages stay, and a message with replies stays as long as one of them does. The period for logs also shortens how long data about earlier logins is kept. */
  "instance.update": { in: UpdateInstanceSettings; out: InstanceSettings };
  /** Gives a role of the instance to a user. */
  "instanceRole.assign": { in: AssignInstanceRole; out: unknown };
  /** Creates a role of the instance. */
  "instanceRole.create": { in: CreateInstanceRole; out: Role };
  /** Deletes a role of the instance. */
  "instanceRole.delete": { in: DeleteInstanceRole; out: unknown };
  /** Returns all instance roles, the oldest first. */
  "instanceRole.list": { in: Record<string, never>; out: Role[] };
  /** Takes a role of the instance from a user. */
  "instanceRole.unassign": { in: UnassignInstanceRole; out: unknown };
  /** Changes a role of the instance. Absent fields keep their value. */
  "instanceRole.update": { in: UpdateInstanceRole; out: Role };
  /** Returns a page of the users who have an instance role. A page has up to 1000 users, ordered by their IDs. */
  "instanceRole.users": { in: ListInstanceRoleUsers; out: RoleHolder[] };
  /** Gives the calling bot's first answer to an interaction. The bot has 10 seconds for it. */
  "interaction.answer": { in: AnswerInteraction; out: AnswerResult };
  /** Deletes one of the calling bot's answers to an interaction. */
  "interaction.deleteAnswer": { in: DeleteAnswer; out: unknown };
  /** Edits one of the calling bot's answers to an interaction. */
  "interaction.editAnswer": { in: EditAnswer; out: Message };
  /** Sends another answer to an interaction, up to 50 within 15 minutes. While the first answer is THINKING, it replaces that instead, and ignores `private`. */
  "interaction.followUp": { in: FollowUp; out: Message };
  /** Returns one of the calling bot's answers to an interaction. */
  "interaction.getAnswer": { in: GetAnswer; out: Message };
  /** Adds the caller to the communities of an invite. People without an account pass the invite's code to `user.register` instead. */
  "invite.accept": { in: AcceptInvite; out: AcceptedInvite };
  /** Creates an invite to register on the server and join communities. */
  "invite.create": { in: CreateInvite; out: Invite };
  /** Deletes an invite and the list of its uses. */
  "invite.delete": { in: DeleteInvite; out: unknown };
  /** Returns the invite that has a code. */
  "invite.get": { in: GetInvite; out: Invite };
  /** Returns the caller's invites, or all invites to an instance owner. */
  "invite.list": { in: ListInvites; out: Invite[] };
  /** Returns an invite to anyone who has its code. While the invite is usable, the reply also describes its communities. */
  "invite.public": { in: GetInvite; out: Invite };
  /** Accepts a community's rules, so that the caller is no longer pending. For other members it changes nothing. */
  "joining.accept": { in: AcceptRules; out: unknown };
  /** Lets a pending member take part without accepting the rules. Use it for a member whose client can't show them. */
  "joining.approve": { in: ApproveMember; out: unknown };
  /** Returns the rules of a community, and whether the caller has accepted them. */
  "joining.get": { in: GetJoining; out: Joining };
  /** Changes a community's rules and the channel that announces new members. New or changed rules don't make a member pending. Null or an empty text removes the rules, and then nobody is pending. */
  "joining.update": { in: UpdateJoining; out: Joining };
  /** Sets the language of the caller's emails and push notifications. The server stores the tag as it is given, so that a translation applies as soon as a release has it. */
  "language.set": { in: SetLanguage; out: AccountLanguage };
  /** Adds a user to a community. */
  "member.add": { in: AddMember; out: Membership };
  /** Returns a filtered and sorted page of a community's members, for moderators. The caller also needs one of CREATE_MEMBER, UPDATE_MEMBER, MANAGE_NICKNAMES, KICK_USER, BAN_USER and TIMEOUT_USER. The default and maximum of `limit` is 250. */
  "member.browse": { in: BrowseMembers; out: FoundMembers };
  /** Returns the membership details of up to 1000 users in a community. It leaves out those who aren't members. Only bots that are members may ask. */
  "member.describe": { in: DescribeMembers; out: MemberDetails[] };
  /** Returns a user's membership of a community. */
  "member.get": { in: GetMember; out: Membership };
  /** Returns the IDs of all members of a community. Only bots that are members may ask. */
  "member.ids": { in: ListMemberIDs; out: string[] };
  /** Removes the caller from a community. Its owner and its last admin can't leave. */
  "member.leave": { in: LeaveCommunity; out: unknown };
  /** Returns up to 1000 members of a community, in the order in which they joined. */
  "member.list": { in: ListMembers; out: Membership[] };
  /** Returns the caller's memberships, each with its community. */
  "member.mine": { in: Record<string, never>; out: Membership[] };
  /** Returns the memberships of a user, who must be the caller. The reply is the same as that of `member.mine`. */
  "member.of": { in: ListMemberships; out: Membership[] };
  /** Removes a member of a lower rank from a community. It causes userKicked. Callers may also remove themselves. */
  "member.remove": { in: RemoveMember; out: unknown };
  /** Returns a part of a community's member list in the order in which clients show it. First come the members who are online, grouped by their highest role with `hoist`, then all others in one group. Within a group, members are sorted by the name that clients show: the nickname, the display name or the username. The part begins at row `offset`, counted from 0, and has up to `limit` rows, at most 100. */
  "member.roster": { in: GetRoster; out: Roster };
  /** Searches a community's members by username, display name or nickname. It finds any part of a name, and all members for an empty text. */
  "member.search": { in: SearchMembers; out: Membership[] };
  /** Returns the messages around a message of a channel. */
  "message.around": { in: AroundMessage; out: AroundPage };
  /** Returns the messages around a message of a direct message group. */
  "message.aroundInGroup": { in: AroundGroupMessage; out: AroundPage };
  /** Deletes a message with its reactions and attachments. Authors may delete their own messages, and moderators those of others. If its replies stay, so does the message, without content: see `emptied` of NamedThread. */
  "message.delete": { in: DeleteMessage; out: unknown };
  /** Replaces the spans or attachments of one of the caller's messages. Absent fields keep their value. Polls and forwarded messages can't be edited. It causes updateMessage. */
  "message.edit": { in: EditMessage; out: Message };
  /** Returns messages and thread replies of a conversation by their IDs or seqs. */
  "message.find": { in: FindMessages; out: NumberedMessages };
  /** Forwards a message that the caller can read to a channel or DM. The copy has the text, files, embeds and stickers, but not the author. It can't be edited, its mentions notify no one, and it loses its content when the original is deleted. Polls and announcements can't be forwarded. */
  "message.forward": { in: ForwardMessage; out: Message };
  /** Returns a message by its ID. */
  "message.get": { in: GetMessage; out: Message };
  /** Returns a page of a channel's messages, the newest first. */
  "message.list": { in: ListMessages; out: MessagePage };
  /** Returns a page of the messages of a DM or group DM, newest first. */
  "message.listGroup": { in: ListGroupMessages; out: MessagePage };
  /** Pins a message to its channel. In a DM, use `dm.pin`. */
  "message.pin": { in: PinMessage; out: Moderated };
  /** Returns the messages before and after a position in a conversation or thread. */
  "message.range": { in: ListMessageRange; out: NumberedMessages };
  /** Deletes a message as a moderator, and records that in the moderation log. It works even on messages of users with a higher role, but not in DMs. */
  "message.remove": { in: RemoveMessage; out: Moderated };
  /** Deletes up to 100 messages and thread replies of one channel as a moderator. It makes one entry in the moderation log. It skips those that do not exist there, and fails if none does. Other replies stay. */
  "message.removeMany": { in: RemoveMessages; out: Moderated };
  /** Sends a message to a channel or a DM. It causes newMessage or newDirectMessage. On the native WebSocket, the reply has only the message's ID, seq and sentAt. */
  "message.send": { in: SendMessage; out: Sent };
  /** Unpins a message from its channel. */
  "message.unpin": { in: UnpinMessage; out: Moderated };
  /** Sends the values of the modal with which a bot has answered an interaction. */
  "modal.submit": { in: SubmitModal; out: InteractionStarted };
  /** Adds a moderator's note about another user, for the community's moderators. */
  "moderation.addNote": { in: CreateMemberNote; out: MemberNote };
  /** Bans a user from a community, and removes them if they are a member. A current ban keeps its reason and gets the new end. An earlier end needs the permission UNBAN_USER. */
  "moderation.ban": { in: BanMember; out: Moderated };
  /** Returns a page of a community's current bans, the newest first. */
  "moderation.bans": { in: ListBans; out: Ban[] };
  /** Keeps a member from hearing and seeing the others in a community's calls. That lasts until it is lifted, even if the member leaves and joins again. */
  "moderation.deafen": { in: DeafenMember; out: Moderated };
  /** Returns a page of the members who are deafened in calls, the newest first. */
  "moderation.deafened": { in: ListDeafenedMembers; out: MemberMute[] };
  /** Deletes one of the caller's notes. Those who manage the community can delete any note that they see. */
  "moderation.deleteNote": { in: DeleteMemberNote; out: unknown };
  /** Returns a user's current ban from a community. */
  "moderation.getBan": { in: GetBan; out: Ban };
  /** Removes a member from a community. They may join again. */
  "moderation.kick": { in: KickMember; out: Moderated };
  /** Returns a part of the moderation log, the newest entries first. By default it skips no entries and returns 50. An empty `action` selects all actions. */
  "moderation.logs": { in: ListModerationLog; out: ModerationLog };
  /** Returns a user's history in a community: joining, sanctions, warnings and notes. */
  "moderation.member": { in: GetMemberRecord; out: MemberRecord };
  /** Mutes a member in all calls of a community, whether or not they are in one. The mute lasts until it is lifted, even if the member leaves and joins again. */
  "moderation.mute": { in: MuteMember; out: Moderated };
  /** Returns a page of the members who are muted in calls, the newest first. */
  "moderation.mutes": { in: ListMemberMutes; out: MemberMute[] };
  /** Ends a member's timeout early. */
  "moderation.removeTimeout": { in: RemoveTimeout; out: Moderated };
  /** Forbids a member to write and speak for some time. It replaces a current timeout, whose reason stays unless there is a new one. */
  "moderation.timeout": { in: TimeoutMember; out: Moderated };
  /** Returns whether a member is timed out. */
  "moderation.timeoutStatus": { in: GetTimeout; out: TimeoutStatus };
  /** Returns a page of a community's current timeouts, the newest first. */
  "moderation.timeouts": { in: ListTimeouts; out: Timeout[] };
  /** Lifts a user's ban from a community. The user doesn't become a member again. */
  "moderation.unban": { in: UnbanMember; out: Moderated };
  /** Lets a deafened member hear and see the others in calls again. */
  "moderation.undeafen": { in: UndeafenMember; out: Moderated };
  /** Lifts a member's voice mute, whether or not they are in a call. */
  "moderation.unmute": { in: UnmuteMember; out: Moderated };
  /** Warns a member with a staff message. It restricts nothing. */
  "moderation.warn": { in: WarnMember; out: unknown };
  /** Returns the nicknames in a community. If it has more than 500, the reply has only those of `userIds`. */
  "nickname.list": { in: ListNicknames; out: Nicknames };
  /** Changes the nickname of a member of a lower rank, or the caller's own. Null or an empty text removes it. */
  "nickname.set": { in: SetNickname; out: NicknameChanged };
  /** Changes the caller's nickname in a community. Null or an empty text removes it. */
  "nickname.setOwn": { in: SetOwnNickname; out: NicknameChanged };
  /** Moves the work and the clients of a node to the other nodes. */
  "node.drain": { in: DrainNode; out: Success };
  /** Returns the nodes of the cluster, with their state and load. */
  "node.list": { in: Record<string, never>; out: ClusterNode[] };
  /** Deletes all notifications and notification settings of the caller. Only server owners can call it. */
  "notification.clear": { in: ClearNotifications; out: ClearedNotifications };
  /** Returns how many of the caller's notifications are neither read nor dismissed. */
  "notification.count": { in: Record<string, never>; out: Count };
  /** Deletes a notification. */
  "notification.delete": { in: DeleteNotification; out: unknown };
  /** Removes the caller's notification level for a channel, so that the default applies. */
  "notification.deleteOverride": { in: DeleteChannelOverride; out: unknown };
  /** Removes a notification from the list, but does not delete it. */
  "notification.dismiss": { in: DismissNotification; out: Notification };
  /** Returns a page of the caller's notifications, the newest first. The default `limit` is 50. `limit` and `offset` are whole numbers, which may be sent as text. `limit` is from 1 to 100, and `offset` from 0 to 1000000. */
  "notification.list": { in: ListNotifications; out: NotificationPage };
  /** Returns the caller's notification level for a channel, or null if none is set. */
  "notification.override": { in: GetChannelOverride; out: ChannelOverride };
  /** Marks a notification as read. */
  "notification.read": { in: ReadNotification; out: Notification };
  /** Marks all of the caller's notifications as read. It returns how many were unread. */
  "notification.readAll": { in: ReadAllNotifications; out: Count };
  /** Marks the notifications about the replies in a thread as read. Read receipts don't cover threads. */
  "notification.readThread": { in: ReadThreadNotifications; out: Count };
  /** Sets the caller's notification level for a channel. */
  "notification.setOverride": { in: SetChannelOverride; out: ChannelOverride };
  /** Returns the caller's notification settings. */
  "notification.settings": { in: Record<string, never>; out: NotificationSettings };
  /** Returns the caller's push subscriptions with their keys, for debugging. Only server owners can call it. */
  "notification.subscriptions": { in: Record<string, never>; out: DebugSubscriptions };
  /** Sends the caller a notification, to test a client. Only server owners can call it. */
  "notification.test": { in: SendTestNotification; out: TestNotification };
  /** Changes the caller's notification settings. In `dndStartTime`, `dndEndTime` and `dndTimezone`, "" works like null. */
  "notification.updateSettings": { in: UpdateNotificationSettings; out: NotificationSettings };
  /** Creates the first instance owner and, by default, a first community. It works once. */
  "onboarding.setup": { in: SetupInstance; out: SetupDone };
  /** Returns whether the server still needs its first owner. */
  "onboarding.status": { in: GetOnboarding; out: OnboardingStatus };
  /** Changes some permission overrides of a channel, and keeps the others. Each entry replaces the override with the same target. An entry without actions removes it. */
  "override.change": { in: ChangeOverrides; out: ChannelOverrides };
  /** Changes some permission overrides of a category and its synced channels. Each entry replaces the override with the same target. An entry without actions removes it. */
  "override.changeOfCategory": { in: ChangeCategoryOverrides; out: CategoryOverrides };
  /** Returns the permission overrides of a channel. */
  "override.get": { in: GetOverrides; out: ChannelOverrides };
  /** Returns the permission overrides of a category. */
  "override.getOfCategory": { in: GetCategoryOverrides; out: CategoryOverrides };
  /** Returns the permission overrides of all channels of a community. That includes channels that the caller cannot see. */
  "override.list": { in: ListOverrides; out: ChannelWithOverrides[] };
  /** Replaces the permission overrides of a channel. Without a list, the channel gets the overrides of the preset. */
  "override.set": { in: SetOverrides; out: ChannelOverrides };
  /** Replaces the permission overrides of a category and its synced channels. Without a list, they get the overrides of the preset. */
  "override.setOfCategory": { in: SetCategoryOverrides; out: CategoryOverrides };
  /** Gives a channel the overrides of its category, now and whenever they change. */
  "override.sync": { in: SyncOverrides; out: ChannelOverrides };
  /** Returns which rule decides about each action of a member in a channel. */
  "permission.explain": { in: ExplainPermissions; out: PermissionExplanation };
  /** Returns what the caller may do in a community and its channels. */
  "permission.mine": { in: ListMyPermissions; out: CommunityPermissions };
  /** Returns what the caller may do in a channel. */
  "permission.mineInChannel": { in: GetMyPermissions; out: ChannelPermissions };
  /** Returns what a member with a given role could do in a community and its channels. It assumes a member who has only this role and the role Member, and is in no private channel. */
  "permission.ofRole": { in: ViewAsRole; out: CommunityPermissions };
  /** Returns the pinned messages of a channel, in the order in which they were pinned. */
  "pin.list": { in: ListPins; out: PinnedMessage[] };
  /** Gives everything that a placeholder wrote to the caller's account. The memberships move at once. The messages get their new author within minutes. */
  "placeholder.claim": { in: ClaimPlaceholder; out: Success };
  /** Returns the placeholder that a claim link is for. It is a POST request, so that the token does not appear in the logs of proxies. */
  "placeholder.get": { in: GetClaim; out: Claim };
  /** Creates a link with which a person can claim an imported author's placeholder. The link works once, and replaces an older one. Unless the caller is a server owner, the placeholder must have no channel or DM that the caller cannot read. */
  "placeholder.link": { in: MakeClaimLink; out: ClaimLink };
  /** Creates a claim link for a placeholder, as an administrator of its community. The placeholder must not be a member of any other community, because the person who claims it gets all its memberships. */
  "placeholder.memberLink": { in: MakeMemberClaimLink; out: ClaimLink };
  /** Sends a message with a poll to a channel, a DM or a thread. */
  "poll.create": { in: CreatePoll; out: Message };
  /** Ends a poll early. Its author may do so, and so may those who may delete it. It changes nothing if the poll has ended. */
  "poll.end": { in: EndPoll; out: PollState };
  /** Returns the results of several polls in a channel or DM, with the caller's votes. It skips IDs that name no poll there. */
  "poll.list": { in: ListPolls; out: PollState[] };
  /** Replaces the caller's answers in a poll. An empty list withdraws the vote. Everyone who can read the poll may vote, also in a read-only channel. */
  "poll.vote": { in: Vote; out: PollState };
  /** Returns a page of the users who have chosen an answer, ordered by their IDs. */
  "poll.voters": { in: ListVoters; out: VoterPage };
  /** Starts a post in a forum. Calling `message.send` there does so too, with the first line of its text as the title. */
  "post.create": { in: CreatePost; out: Message };
  /** Returns a post by the ID of its first message, with the caller's unread state. */
  "post.get": { in: GetPost; out: Post };
  /** Returns a page of a forum's posts, or of another channel's named threads. With a `q` it returns a single page: the posts of the best 100 matching messages, those with a matching title first. */
  "post.list": { in: ListPosts; out: PostPage };
  /** Marks all posts of a forum as read. */
  "post.markAllRead": { in: MarkPostsRead; out: unknown };
  /** Marks a post as read up to a message: its first one, or a reply. */
  "post.markRead": { in: MarkPostRead; out: unknown };
  /** Replaces the order and the folders of the caller's communities. It ignores other communities. */
  "preference.arrange": { in: ArrangeCommunities; out: Preferences };
  /** Mutes the notifications of a channel or category for the caller. */
  "preference.mute": { in: MuteChannel; out: Preferences };
  /** Ends the mute of a channel or category. */
  "preference.unmute": { in: UnmuteChannel; out: Preferences };
  /** Changes the caller's notification preferences for a community. Absent fields keep their value. */
  "preference.update": { in: UpdatePreferences; out: Preferences };
  /** Returns the online users whose presence the caller may see. */
  "presence.bulk": { in: ListOnline; out: Presences };
  /** Returns which members of a community are online. The caller needs the same permission as for `member.list`. */
  "presence.community": { in: GetCommunityPresence; out: CommunityPresence };
  /** Returns whether a user is online. Users whom the caller may not see count as offline. */
  "presence.get": { in: GetPresence; out: PresenceOf };
  /** Returns which of several users are online. `userIds` are joined by commas. The server ignores all after the first 4000. */
  "presence.multi": { in: GetPresences; out: Presences };
  /** Sets the caller's availability on all devices. With "dnd" the caller gets no push messages, and with "invisible" others see them as offline. */
  "presence.set": { in: SetAvailability; out: SetAvailability };
  /** Removes a link preview from a message. It stays removed as long as the text has the link. The author may do so, and so may those who may delete the message. */
  "preview.remove": { in: RemovePreview; out: unknown };
  /** Returns the caller's privacy settings. */
  "privacy.get": { in: Record<string, never>; out: PrivacySettings };
  /** Changes the caller's privacy settings. */
  "privacy.set": { in: PrivacySettings; out: PrivacySettings };
  /** Deletes an answer of a bot that only the caller sees. */
  "privateAnswer.dismiss": { in: DismissPrivateAnswer; out: unknown };
  /** Returns the latest answers of bots that only the caller sees in a channel or DM. It includes those in threads, and has at most 50, oldest first. */
  "privateAnswer.list": { in: ListPrivateAnswers; out: Message[] };
  /** Changes the caller's profile. Null or an empty text removes a value. The exception is `displayName`, where an empty text is an error. `avatar` and `banner` are file IDs. */
  "profile.update": { in: UpdateProfile; out: PublicUser };
  /** Takes a channel off the web, and deletes the invite for its visitors. */
  "publication.delete": { in: UnpublishChannel; out: Channel };
  /** Returns whether to ask the caller for consent to publish their imported messages. */
  "publication.question": { in: Record<string, never>; out: ConsentQuestion };
  /** Publishes a channel on the web, or changes how it is published. It must be a forum or a channel in which members can't send messages, and every role must be able to read it. Absent fields keep their last value, also after unpublishing. At first they are false, and the language is the community's. */
  "publication.set": { in: PublishChannel; out: Channel };
  /** Returns what keeps a channel's posts off the web, and its visitors from joining. */
  "publication.status": { in: GetPublicationStatus; out: PublicationStatus };
  /** Sends a test push message to all browsers of the caller, who must be a server owner. */
  "push.debug": { in: Record<string, never>; out: PushTested };
  /** Returns the browsers that receive the caller's push messages. */
  "push.devices": { in: Record<string, never>; out: PushDevice[] };
  /** Returns the server's public VAPID key, which a browser needs to subscribe to push. */
  "push.key": { in: Record<string, never>; out: PushKey };
  /** Marks a notification as read for a service worker, which has no login. */
  "push.markRead": { in: ReadPushedNotification; out: PushDone };
  /** Stops push messages to one of the caller's browsers. */
  "push.removeDevice": { in: RemovePushDevice; out: PushDone };
  /** Returns whether web push is enabled, and how many browsers the caller has subscribed. */
  "push.status": { in: Record<string, never>; out: PushStatus };
  /** Makes a browser receive the caller's push messages. It replaces another user's subscription of that browser. */
  "push.subscribe": { in: Subscribe; out: PushDone };
  /** Sends a test push message to all browsers of the caller. */
  "push.test": { in: Record<string, never>; out: PushTested };
  /** Stops push messages to a browser of the caller. */
  "push.unsubscribe": { in: Unsubscribe; out: PushDone };
  /** Quarantines a file of an entry in the server's queue of reports. Repeating it changes nothing. */
  "quarantine.add": { in: QuarantineFile; out: unknown };
  /** Deletes all copies of a quarantined file, and the records of their uploaders. */
  "quarantine.delete": { in: DeleteQuarantined; out: unknown };
  /** Returns a page of the quarantined files, the newest first. Admins who aren't owners don't get files that they have uploaded. */
  "quarantine.list": { in: ListQuarantine; out: QuarantinePage };
  /** Ends the quarantine of a file. It deletes what the quarantine has recorded, including the copies that only it has kept. */
  "quarantine.release": { in: ReleaseFile; out: unknown };
  /** Permanently bans up to 1000 newcomers at once. A newcomer has joined in the last 30 days. */
  "raid.ban": { in: BanRaiders; out: BannedRaiders };
  /** Returns a community's raid settings, its lockdown and its last raid. */
  "raid.get": { in: GetRaidProtection; out: RaidProtection };
  /** Removes up to 1000 newcomers from a community at once. The users can join again, and their messages stay. */
  "raid.kick": { in: KickRaiders; out: BannedRaiders };
  /** Ends the holds of new members, so that they can take part. That includes the holds of the verification level, and lasts until they join again. */
  "raid.release": { in: ReleaseMembers; out: unknown };
  /** Lists the users who have joined recently and aren't banned, the earliest first. */
  "raid.review": { in: ReviewNewcomers; out: NewcomerReview };
  /** Pauses invites or holds newcomers for a time from now on, at most 7 days. 0 ends the pause or the hold. */
  "raid.setLockdown": { in: SetLockdown; out: RaidProtection };
  /** Changes a community's raid protection settings. The verification level also applies to newcomers who have already joined. */
  "raid.updateSettings": { in: UpdateRaidSettings; out: RaidProtection };
  /** Adds the caller's reaction to a message. Repeating it adds no second one. */
  "reaction.add": { in: AddReaction; out: ReactedMessage };
  /** Removes reactions from a message as a moderator. It removes all of them, or only those with `emoji`, those of `userId`, or both, and records that in the moderation log. */
  "reaction.clear": { in: ClearReactions; out: Moderated };
  /** Removes one of the caller's reactions from a message. It succeeds even if there was none. */
  "reaction.remove": { in: RemoveReaction; out: ReactedMessage };
  /** Returns how many messages of one conversation the caller has not read. */
  "receipt.count": { in: GetUnread; out: Unread };
  /** Returns how many messages the caller has not read, for each conversation. */
  "receipt.counts": { in: ListUnread; out: Unread[] };
  /** Returns the last message of a conversation that the caller has read. */
  "receipt.last": { in: GetLastRead; out: LastReadMessage };
  /** Marks a channel or DM as read up to a message. It changes nothing if the caller has already read further. Set exactly one of `channelId` and `directMessageGroupId`. */
  "receipt.mark": { in: MarkRead; out: Receipt };
  /** Marks all channels that the caller may read in a community as read. */
  "receipt.markCommunity": { in: MarkCommunityRead; out: unknown };
  /** Marks a message and all later ones as unread for the caller. That lasts until the caller marks a message of the conversation as read or writes one. Other users see no change. */
  "receipt.markUnread": { in: MarkUnread; out: Unread };
  /** Returns how far the other members of a direct message group have read. */
  "receipt.peers": { in: ListPeerReads; out: PeerRead[] };
  /** Returns the other users who have read a message, the latest reader first. It lists at most 1000. */
  "receipt.readers": { in: ListReaders; out: Reader[] };
  /** Removes a reminder from the inbox. Its message stays saved. */
  "reminder.dismiss": { in: DismissReminder; out: unknown };
  /** Returns up to 100 of the caller's reminders that have fired. It prefers unread ones, and then new ones. */
  "reminder.list": { in: Record<string, never>; out: Reminder[] };
  /** Marks a reminder as read. */
  "reminder.read": { in: ReadReminder; out: unknown };
  /** Marks all reminders as read. */
  "reminder.readAll": { in: ReadAllReminders; out: unknown };
  /** Stores a part of the caller's recording as a clip. Either `durationMinutes` selects the end of the recording, or `startSeconds` and `endSeconds` select a range. A client previews the recording with an HLS playlist (`replay.playlist`); `startSeconds` and `endSeconds` are seconds from the start of the last playlist that it received. */
  "replay.capture": { in: CaptureReplay; out: CapturedReplay };
  /** Returns whether the caller's screen share is being recorded, and how much is stored. */
  "replay.info": { in: Record<string, never>; out: ReplayInfo };
  /** Starts to record the caller's screen share, keeping only the last minutes. The video and audio tracks must belong to the caller. */
  "replay.start": { in: StartReplay; out: ReplaySession };
  /** Stops recording the caller's screen share. */
  "replay.stop": { in: Record<string, never>; out: ReplaySession };
  /** Appeals a sanction against the caller. A sanction can be appealed once, and only while it isn't lifted. The caller need not be a member. */
  "report.appeal": { in: AppealSanction; out: unknown };
  /** Resolves or dismisses entries of a community's report queue. It skips applications and closed entries, and fails if none is left. Those who have reported, appealed or inquired get the `reply` as a StaffMessage. */
  "report.close": { in: CloseReports; out: unknown };
  /** Resolves or dismisses entries of the server's report queue. It works like `report.close`. */
  "report.closeOnServer": { in: CloseServerReports; out: unknown };
  /** Returns the number of open entries in each report queue that the caller sees. It leaves out queues without any. */
  "report.counts": { in: Record<string, never>; out: ReportCount[] };
  /** Deletes the message or the thread name of an open entry in the server's queue. */
  "report.deleteMessage": { in: DeleteReportedMessage; out: unknown };
  /** Sends a private inquiry to a community's moderators. Every member may, even one who can't write in any channel. A member can have 3 open inquiries in a community. */
  "report.inquiry": { in: ContactModerators; out: unknown };
  /** Returns a page of a community's report queue, the newest first. It leaves out the entries from channels that the caller can't read. */
  "report.list": { in: ListReports; out: ReportPage };
  /** Returns a page of the server's report queue, the newest first. It has the reports about DMs and about users outside a community, those about illegal content, and those that no moderator of their community can see. */
  "report.listOnServer": { in: ListServerReports; out: ReportPage };
  /** Reports a message that the caller can read. The reply doesn't say whether others have reported it. */
  "report.message": { in: ReportMessage; out: unknown };
  /** Returns the communities whose moderators can get a copy of a report about a user. These are the values that sharedCommunityId can have. */
  "report.sharedCommunities": { in: ListSharedCommunities; out: SharedCommunity[] };
  /** Reports a user to one of the caller's communities. Without a community, or if the user was never a member there, the report goes to the server's admins. */
  "report.user": { in: ReportUser; out: unknown };
  /** Estimates what new retention periods of a channel would delete. Nothing is counted for an absent period. */
  "retention.previewChannel": { in: PreviewChannelRetention; out: RetentionPreview };
  /** Estimates what new retention periods of a community would delete. Nothing is counted for an absent period. */
  "retention.previewCommunity": { in: PreviewCommunityRetention; out: RetentionPreview };
  /** Estimates what new retention periods of the server would delete. Nothing is counted for an absent period. */
  "retention.previewServer": { in: PreviewServerRetention; out: RetentionPreview };
  /** Returns pending retention changes, and whether automatic deletion is paused. It covers the server or the communities that the caller owns. */
  "retention.status": { in: Record<string, never>; out: RetentionStatus };
  /** Gives a role to a member. */
  "role.assign": { in: AssignRole; out: unknown };
  /** Gives a role to several members, or takes it from them. It skips users who need no change, and those for whom a single change would be refused. It doesn't take Community Admin. All members get roleMembersChanged, while roleAssigned and roleUnassigned go only to the member that they name. */
  "role.assignMany": { in: AssignMany; out: RoleMembersChanged };
  /** Creates a role in a community. */
  "role.create": { in: CreateRole; out: Role };
  /** Deletes a role that no member has. Default roles cannot be deleted. */
  "role.delete": { in: DeleteRole; out: unknown };
  /** Takes a self-assignable role from the caller. It succeeds if the caller doesn't have the role. */
  "role.drop": { in: DropRole; out: unknown };
  /** Deletes a role even if members still have it. It causes roleDeleted, but no roleUnassigned. */
  "role.forceDelete": { in: ForceDeleteRole; out: unknown };
  /** Returns the roles of a community. */
  "role.list": { in: ListRoles; out: CommunityRoles };
  /** Returns the caller's roles in a community. */
  "role.mine": { in: MyCommunityRoles; out: UserRoles };
  /** Returns the caller's roles in the community of a channel. */
  "role.mineInChannel": { in: MyChannelRoles; out: UserRoles };
  /** Returns the caller's instance roles, which apply to the whole server. */
  "role.mineOfInstance": { in: Record<string, never>; out: UserRoles };
  /** Returns the roles of a member. */
  "role.ofMember": { in: GetMemberRoles; out: UserRoles };
  /** Returns the roles of a user in the community of a channel. */
  "role.ofMemberInChannel": { in: GetChannelRoles; out: UserRoles };
  /** Returns the roles of up to 100 members. It leaves out users who are not members. */
  "role.ofMembers": { in: ListMemberRoleIDs; out: MemberRoleIDs[] };
  /** Returns a user's roles for the whole instance. */
  "role.ofUser": { in: GetInstanceRoles; out: UserRoles };
  /** Changes the order of a community's roles, and returns them, the highest first. `roleIds` lists every role once, the highest first. Member may be missing, and stays last. Roles that are not below the caller's highest one must keep their places. Each role whose position changes causes the event roleUpdated. */
  "role.reorder": { in: ReorderRoles; out: Role[] };
  /** Gives a community's default roles their original actions. It also creates those that are missing. */
  "role.reset": { in: ResetRoles; out: CommunityRoles };
  /** Replaces the roles of a member. It neither gives nor takes the role Member. It changes nothing unless the caller could make each change with `role.assign` or `role.unassign`. */
  "role.setOfMember": { in: SetMemberRoles; out: unknown };
  /** Returns the roles of a community, the highest first. */
  "role.summaries": { in: ListRoleSummaries; out: RoleSummary[] };
  /** Gives the caller a self-assignable role. It succeeds if the caller has the role already. */
  "role.take": { in: TakeRole; out: unknown };
  /** Takes a role from a member. */
  "role.unassign": { in: UnassignRole; out: unknown };
  /** Changes a role. Absent fields keep their value. */
  "role.update": { in: UpdateRole; out: Role };
  /** Returns a page of the members who have a role, ordered by their IDs. */
  "role.users": { in: ListRoleUsers; out: RoleHolder[] };
  /** Returns the caller's saved messages, 50 at a time, the last saved first. */
  "saved.list": { in: ListSaved; out: SavedMessage[] };
  /** Removes a message from the caller's saved messages, if it's there. */
  "saved.remove": { in: RemoveSaved; out: unknown };
  /** Saves a message for the caller, and sets, replaces or cancels its reminder. The caller must be able to read the message. A user can save up to 1000 messages. */
  "saved.set": { in: SaveMessage; out: SavedMessage };
  /** Creates a scheduled event. It needs either a voice channel, or a location and an end. Upload a cover first, with the resource type EVENT_COVER and the community's ID. The caller needs CREATE_EVENTS or MANAGE_EVENTS. */
  "scheduledEvent.create": { in: CreateEvent; out: ScheduledEvent };
  /** Deletes a scheduled event. Unlike canceling, it notifies no one. The caller needs MANAGE_EVENTS, or CREATE_EVENTS for their own events. */
  "scheduledEvent.delete": { in: DeleteEvent; out: unknown };
  /** Returns a scheduled event, also one that has ended. */
  "scheduledEvent.get": { in: GetEvent; out: ShownEvent };
  /** Returns a page of the members who are interested in an event, ordered by their IDs. */
  "scheduledEvent.interested": { in: ListInterested; out: InterestedPage };
  /** Returns the scheduled and active events that the caller sees, the earliest first. */
  "scheduledEvent.list": { in: ListEvents; out: ShownEvent[] };
  /** Marks the caller as interested in all dates of an event, or removes the mark. */
  "scheduledEvent.setInterest": { in: SetInterest; out: Interest };
  /** Moves or cancels one date of a repeating event. Without `start` and `isCanceled`, it restores the date. The caller needs MANAGE_EVENTS, or CREATE_EVENTS for their own events. */
  "scheduledEvent.setOccurrence": { in: SetOccurrence; out: ScheduledEvent };
  /** Changes a scheduled event that hasn't ended. A channel replaces the location, and a location the channel. The status goes from scheduled to active or canceled, and from active to completed. Canceling ends all repeats. The caller needs MANAGE_EVENTS, or CREATE_EVENTS for their own events. */
  "scheduledEvent.update": { in: UpdateEvent; out: ScheduledEvent };
  /** Searches the messages of a channel. It also finds the names of their files. `offset` (at most 1000) and `limit` (at most 100) select a page of the best matches, and the reply lists that page newest first. A blank `q` finds nothing. */
  "search.channel": { in: SearchChannel; out: Message[] };
  /** Searches the messages in all channels of a community that the caller may read. It also finds the names of their files. `offset` (at most 1000) and `limit` (at most 100) select a page of the best matches, and the reply lists that page newest first. A blank `q` finds nothing. */
  "search.community": { in: SearchCommunity; out: FoundMessage[] };
  /** Searches the messages of a DM. It also finds the names of their files. `offset` (at most 1000) and `limit` (at most 100) select a page of the best matches, and the reply lists that page newest first. A blank `q` finds nothing. */
  "search.group": { in: SearchGroup; out: Message[] };
  /** Searches the messages of a community or a DM, with more filters than the other searches. It takes either `communityId` or `groupId`, needs READ_MESSAGE there, and pages as `search.community` does. Unlike the other searches, it reports when it stops at its limit of time or rows, and can continue from there. With a blank `q` it finds the newest messages that pass the filters. */
  "search.messages": { in: SearchMessages; out: SearchPage };
  /** Creates a code with which an app can log in to the caller's account once. */
  "session.authorizeDesktop": { in: AuthorizeDesktop; out: DesktopCode };
  /** Returns the caller's logins, the most recently used first. */
  "session.list": { in: Record<string, never>; out: Session[] };
  /** Returns the logins of any user. */
  "session.listOf": { in: ListUserSessions; out: Session[] };
  /** Logs a user in. An unknown username and a wrong password get the same error, so that callers cannot find out which usernames exist. */
  "session.login": { in: Login; out: Tokens };
  /** Ends the caller's login. Over HTTP, it also works with an expired access token. */
  "session.logout": { in: Refresh; out: Text };
  /** Logs in with a passkey alone. The device must have verified its user, for example by a PIN. */
  "session.passkey": { in: PasskeyLogin; out: Tokens };
  /** Returns the challenge that begins a login with a passkey. */
  "session.passkeyChallenge": { in: GetPasskeyChallenge; out: PasskeyChallenge };
  /** Returns the passkey challenge that `session.reauthenticate` answers. */
  "session.reauthChallenge": { in: Record<string, never>; out: PasskeyChallenge };
  /** Confirms the caller's identity with their password or a passkey. For the next 10 minutes, the session may call the operations that need a fresh login. */
  "session.reauthenticate": { in: Reauthenticate; out: Success };
  /** Exchanges a DesktopCode for a session. Every failure has status 401 and uses up the code. */
  "session.redeemDesktopCode": { in: RedeemDesktopCode; out: Tokens };
  /** Exchanges a refresh token for new tokens. Each refresh token works once: reusing it can end the login. Browsers send the token as a cookie. */
  "session.refresh": { in: Refresh; out: Tokens };
  /** Ends one login of the caller. */
  "session.revoke": { in: RevokeSession; out: Text };
  /** Ends all logins of any user. */
  "session.revokeAll": { in: RevokeUserSessions; out: RevokedSessions };
  /** Ends all logins of the caller except the current one. */
  "session.revokeOthers": { in: Record<string, never>; out: RevokedSessions };
  /** Completes a two-factor login with either a code or a passkey. */
  "session.secondFactor": { in: ProveSecondFactor; out: Tokens };
  /** Adds a sound to a community's soundboard. Upload its file first, with the resource type SOUNDBOARD_SOUND and the community's ID. */
  "sound.create": { in: CreateSound; out: Sound };
  /** Deletes a sound with its file. */
  "sound.delete": { in: DeleteSound; out: unknown };
  /** Returns the sounds of a community, ordered by name. It is for members who may add or delete sounds, or play them in any channel. */
  "sound.list": { in: ListSounds; out: Sound[] };
  /** Changes the name or the emoji of a sound. */
  "sound.update": { in: UpdateSound; out: Sound };
  /** Contacts an identity provider to test its settings. */
  "sso.checkProvider": { in: CheckSSOProvider; out: SSOCheck };
  /** Deletes an identity provider. The links of accounts stay, and work again with a new provider of the same issuer. */
  "sso.deleteProvider": { in: DeleteSSOProvider; out: Success };
  /** Finishes an attempt from `sso.startOwn`, which links the provider or reauthenticates. */
  "sso.finishOwn": { in: FinishSSO; out: Success };
  /** Returns the accounts at identity providers that are linked to the caller's account. */
  "sso.identities": { in: Record<string, never>; out: SSOIdentity[] };
  /** Finishes an attempt from `sso.start`, and logs the user in. A first login can create an account. */
  "sso.login": { in: FinishSSO; out: Tokens };
  /** Makes single sign-on the only way to register and to log in, or ends that. Instance owners are exempt. */
  "sso.require": { in: RequireSSO; out: Success };
  /** Creates the identity provider with this slug, or replaces its settings. */
  "sso.saveProvider": { in: SaveSSOProvider; out: Success };
  /** Returns the identity providers and the other settings of single sign-on. */
  "sso.settings": { in: Record<string, never>; out: SSOSettings };
  /** Starts a login with an identity provider. Keep the reply's ticket and open its URL. When the provider sends the browser back, finish with `sso.login`. */
  "sso.start": { in: StartSSO; out: SSOAttempt };
  /** Starts linking an identity provider to the caller's account, or reauthenticating with it. Only the same login can finish the attempt, with `sso.finishOwn`. Linking needs reauthentication. */
  "sso.startOwn": { in: StartOwnSSO; out: SSOAttempt };
  /** Unlinks an identity provider's account, and removes the roles that it has given. It fails for the caller's last way to log in. */
  "sso.unlink": { in: UnlinkSSO; out: Success };
  /** Returns the caller's messages from moderators and admins, the newest first. It returns at most 100, and beyond that prefers unread ones and current bans. */
  "staffMessage.list": { in: Record<string, never>; out: StaffMessage[] };
  /** Marks one of the caller's staff messages as read. It ignores an unknown ID. */
  "staffMessage.read": { in: ReadStaffMessage; out: unknown };
  /** Marks all of the caller's staff messages as read. */
  "staffMessage.readAll": { in: Record<string, never>; out: unknown };
  /** Returns everything that a client needs for its first screen. */
  "start.get": { in: GetStart; out: Start };
  /** Returns how much one user stores. */
  "storage.get": { in: GetUserStorage; out: UserStorage };
  /** Returns the health of the server's disks, file storage and backups. */
  "storage.health": { in: Record<string, never>; out: StorageHealth };
  /** Returns how much all users store, and the load of the server's machine. */
  "storage.instance": { in: Record<string, never>; out: InstanceStorage };
  /** Returns how much users store, those with the highest share of their quota first. It lists the users who use at least `minPercentUsed` of their quota, leaves out the first `skip`, and returns at most `take`. */
  "storage.list": { in: ListStorage; out: UserStorageList };
  /** Returns how much the caller stores, and their quota. */
  "storage.mine": { in: Record<string, never>; out: UserStorage };
  /** Sets how much a user may store. */
  "storage.quota": { in: SetUserQuota; out: UserStorage };
  /** Replaces the stored total of a user by the sum of the user's files. */
  "storage.recount": { in: RecountUserStorage; out: UserStorage };
  /** Changes the default quota and the largest file size. Absent fields keep their value. */
  "storage.settings": { in: UpdateStorageSettings; out: Success };
  /** Subscribes a member to a thread that they can read. It succeeds if the member is subscribed already. It is for the author of the thread's first message, the member who named it, and members with MANAGE_THREADS. */
  "thread.addFollower": { in: AddFollower; out: unknown };
  /** Returns up to 50 channel threads that the caller follows, the latest first. It lists those that were active or followed in the last 7 days, among the caller's newest 500 subscriptions. */
  "thread.followed": { in: Record<string, never>; out: FollowedThread[] };
  /** Returns up to 1000 followers who can read a thread, the earliest first. It is for bots, the author of the thread's first message, the member who named it, and members with MANAGE_THREADS. */
  "thread.followers": { in: ListFollowers; out: Follower[] };
  /** Returns a thread's number of replies, and whether the caller is subscribed. */
  "thread.get": { in: GetThread; out: ThreadMetadata };
  /** Returns a page of a channel's threads, the one with the latest reply first. A page has up to 25 messages that have replies. */
  "thread.inChannel": { in: ListThreads; out: ChannelThreads };
  /** Returns the threads and posts of a community, the most recently active first. It returns their first messages, at most 200, from the channels that the caller can read. Threads without a name count as not solved. */
  "thread.inCommunity": { in: ListCommunityThreads; out: Message[] };
  /** Returns a page of the replies in a thread. In the direction "older" it returns the replies before the continuation token, or the newest replies if there is no token. Otherwise it returns the replies after the token, or the oldest replies. */
  "thread.list": { in: ListReplies; out: ThreadPage };
  /** Removes the name and all replies of a thread. Its first message stays, except in a forum. The last replies of a long thread disappear after the request has ended. */
  "thread.remove": { in: RemoveThread; out: Moderated };
  /** Ends a user's subscription to a thread. It succeeds if there is none. It is for the author of the thread's first message, the member who named it, and members with MANAGE_THREADS. */
  "thread.removeFollower": { in: RemoveFollower; out: unknown };
  /** Removes the name of a thread or the title of a post. Those who can change the thread can do that, and members with DELETE_ANY_MESSAGE. */
  "thread.removeName": { in: RemoveThreadName; out: Message };
  /** Sends a message to the thread below another message. It subscribes the caller to the thread. */
  "thread.reply": { in: SendThreadReply; out: Sent };
  /** Makes the caller receive notifications about new replies in a thread. */
  "thread.subscribe": { in: SubscribeThread; out: unknown };
  /** Ends the caller's notifications about new replies in a thread. */
  "thread.unsubscribe": { in: UnsubscribeThread; out: unknown };
  /** Names the thread below a message in a channel, or changes a named thread. Absent fields keep their value. Any member who can reply can give a thread its first name. After that, only that member, the message's author and members with MANAGE_THREADS can change it. Only the last can lock it. Clients learn of the change from updateMessage. */
  "thread.update": { in: UpdateThread; out: Message };
  /** Lists the accounts that staff have deleted. An item's name is the username. */
  "trash.accounts": { in: ListTrashedAccounts; out: TrashPage };
  /** Returns a page of a community's deleted channels, the most recently deleted first. It is for members who may delete channels and have the top role. */
  "trash.channels": { in: ListTrashedChannels; out: TrashPage };
  /** Returns a page of the deleted communities that the caller may restore. These are their own, or all for an instance owner. Owners of a community can't undo what the server's staff have deleted. */
  "trash.communities": { in: ListTrashedCommunities; out: TrashPage };
  /** Sets for how many days the trash keeps what is deleted from now on. */
  "trash.configure": { in: TrashSettings; out: TrashSettings };
  /** Returns a page of a community's trash, the most recently deleted first. It has the items of the kinds that the caller may restore, in the channels that they can read. */
  "trash.list": { in: ListTrash; out: CommunityTrashPage };
  /** Deletes an item in a community's trash permanently. Only the community's owner and instance owners may do that. */
  "trash.purge": { in: PurgeTrashItem; out: unknown };
  /** Restores an item from a community's trash. Each kind of item needs its own permission. It gives no permission that the caller couldn't give. */
  "trash.restore": { in: RestoreTrashItem; out: RestoredTrashItem };
  /** Returns for how many days the trash keeps what is deleted. */
  "trash.settings": { in: Record<string, never>; out: TrashSettings };
  /** Shows the caller as typing in a channel or DM for about eight seconds. It is for callers without a socket, and causes the event userTyping. */
  "typing.show": { in: ShowTyping; out: unknown };
  /** Begins a resumable upload under a UUID of the caller's choice. It reserves the file's size in the quota. Repeat the request to learn where to continue; with other values it begins a new upload. An upload expires 24 hours after its last part. */
  "upload.create": { in: CreateUpload; out: Upload };
  /** Cancels an unfinished upload. */
  "upload.discard": { in: UploadKey; out: unknown };
  /** Returns one account for administrators. */
  "user.adminGet": { in: GetAccount; out: AdminUser };
  /** Returns a page of all accounts for administrators, the newest first. */
  "user.adminList": { in: ListAccounts; out: AccountPage };
  /** Ends the probation of an account, if it has one. An account that got its access from a session without a fresh login can't do anything irreversible for 7 days. The reply to `retention.status` lists such accounts. */
  "user.approve": { in: ApproveUser; out: Success };
  /** Bans an account from the server, or ends the ban. */
  "user.ban": { in: SetUserBan; out: AdminUser };
  /** Bans up to 100 accounts from the server, like `user.ban`. It also closes the open reports and alerts about them in the server's queue. */
  "user.banMany": { in: BanUsers; out: BannedUsers };
  /** Returns the user with exactly this username. */
  "user.byName": { in: GetUserByName; out: PublicUser };
  /** Deletes the account of another user. */
  "user.delete": { in: DeleteUser; out: Success };
  /** Deletes another user's account with all its messages, their files and the replies to them. Only instance owners can do this. Without a fresh login, the account goes to the trash, and its messages stay until it is purged. The account's logins end at once. A job then deletes at least about 100,000 messages an hour, and the account at the end. Until then administrators see `deletingSince`. */
  "user.erase": { in: EraseUser; out: Success };
  /** Returns which of up to 100 new accounts share a network with a banned one. Each user has at most one hint. It is for those who manage the server's accounts; a community's moderators get no hints. */
  "user.evasionHints": { in: ListEvasionHints; out: EvasionHint[] };
  /** Returns a user's public profile. */
  "user.get": { in: GetUser; out: PublicUser };
  /** Returns a page of all users, ordered by name. */
  "user.list": { in: ListUsers; out: UserPage };
  /** Returns the public profiles of up to 100 users. `userIds` are joined by commas. Unknown and invalid IDs are ignored. */
  "user.multi": { in: GetUsers; out: PublicUser[] };
  /** Returns the caller's own profile. */
  "user.profile": { in: Record<string, never>; out: PublicUser };
  /** Deletes an account in the trash permanently, with its bots. */
  "user.purge": { in: PurgeUser; out: Success };
  /** Creates an account. */
  "user.register": { in: RegisterUser; out: PublicUser };
  /** Deletes a user's avatar or banner, if there is one. It is for those who may ban the user. */
  "user.removeImage": { in: RemoveProfileImage; out: unknown };
  /** Restores a deleted account, with the bots that were deleted with it. Large or many accounts finish after the reply. */
  "user.restore": { in: RestoreUser; out: Success };
  /** Makes a user an instance owner, or an ordinary user again. */
  "user.role": { in: SetUserRole; out: AdminUser };
  /** Searches users by a part of their username or display name. It ignores case and accents, and sorts by username. An empty text matches everyone. */
  "user.search": { in: SearchUsers; out: PublicUser[] };
  /** Returns which of up to 100 users are staff of the server or of the caller's communities. It is for places outside a community, such as DMs. Inside one, clients use `staff` of RoleSummary and the community's owner. Bots and banned accounts are never listed. */
  "user.staff": { in: ListStaff; out: StaffUser[] };
  /** Compares the media server's address with the server's public URL. With it, a client can tell a wrong media address from a firewall. Only over HTTP does it recognize a CDN. */
  "voice.checkAddress": { in: Record<string, never>; out: MediaAddressCheck };
  /** Reports that the caller has turned the sound of a channel's call off, or on again. */
  "voice.deafen": { in: DeafenVoice; out: VoiceNoted };
  /** Reports that the caller has turned the sound of a DM's call off, or on again. */
  "voice.deafenGroup": { in: DeafenGroupVoice; out: GroupVoiceNoted };
  /** Declines the call of a DM. It causes the event dmVoiceCallDeclined. */
  "voice.declineGroup": { in: DeclineGroupCall; out: unknown };
  /** Removes a member from their call. They need a new token to join again. */
  "voice.disconnect": { in: DisconnectVoice; out: unknown };
  /** Returns whether calls work on this server. */
  "voice.health": { in: Record<string, never>; out: VoiceHealth };
  /** Returns the address of the media server. */
  "voice.info": { in: Record<string, never>; out: VoiceInfo };
  /** Reports that the caller has joined the call of a channel. It is only a fallback: normally the server learns from the media server who has joined. */
  "voice.join": { in: JoinVoice; out: VoiceNoted };
  /** Reports that the caller leaves the call of a channel. */
  "voice.leave": { in: LeaveVoice; out: VoiceNoted };
  /** Reports that the caller has hung up a call in a DM. Without it, a user who returns soon continues the same call. */
  "voice.leaveGroup": { in: LeaveGroupVoice; out: unknown };
  /** Returns who is in the call of a channel. */
  "voice.list": { in: ListVoice; out: ChannelVoiceUsers };
  /** Returns who is in the call of a direct message group. */
  "voice.listGroup": { in: ListGroupVoice; out: GroupVoiceUsers };
  /** Returns the channels in which the caller is in a call. */
  "voice.mine": { in: ListMyVoice; out: MyVoice };
  /** Moves a member from their call to another voice channel, even a full one. Both the caller and the member must be allowed to join it. */
  "voice.move": { in: MoveVoice; out: unknown };
  /** Forbids a user in the call of a channel to use the microphone, or allows it again. */
  "voice.mute": { in: MuteVoice; out: VoiceMuted };
  /** Reports over a socket that the caller is still in the call of a channel. It has the same effect as `voice.refresh`. */
  "voice.pulse": { in: PulseVoice; out: VoicePulsed };
  /** Asks to speak in a call in which the caller lacks SPEAK. */
  "voice.raiseHand": { in: RaiseHand; out: unknown };
  /** Reports that the caller is still in the call of a channel. Send it also after muting or unmuting a track. */
  "voice.refresh": { in: RefreshVoice; out: VoiceNoted };
  /** Reports that the caller is in the call of a DM. */
  "voice.refreshGroup": { in: RefreshGroupVoice; out: GroupVoiceNoted };
  /** Writes to the server's log why a client could not join a call. */
  "voice.reportFailure": { in: ReportJoinFailure; out: unknown };
  /** Invites a member of the audience to speak until they leave the call. It ends no timeout or mute. */
  "voice.setSpeaker": { in: SetSpeaker; out: unknown };
  /** Returns what a browser needs to try each network path to a media server. */
  "voice.test": { in: StartConnectionTest; out: ConnectionTest };
  /** Returns a token for joining the call of a channel. It has the caller's own ID and name. */
  "voice.token": { in: GetVoiceToken; out: VoiceToken };
  /** Returns a token for joining the call of a DM. */
  "voice.tokenGroup": { in: GetGroupVoiceToken; out: VoiceToken };
  /** Adds a webhook to a text channel or forum. Upload its avatar first, with the resource type MESSAGE_AVATAR and the channel's ID. */
  "webhook.create": { in: CreateWebhook; out: Webhook };
  /** Deletes a webhook. Its messages stay. */
  "webhook.delete": { in: DeleteWebhook; out: unknown };
  /** Returns the last deliveries of a webhook, the newest first. */
  "webhook.deliveries": { in: ListWebhookDeliveries; out: WebhookDelivery[] };
  /** Returns a webhook to those who may manage the webhooks of its channel. */
  "webhook.get": { in: GetWebhook; out: Webhook };
  /** Returns the webhooks of a channel, the oldest first. */
  "webhook.list": { in: ListWebhooks; out: Webhook[] };
  /** Returns the webhooks of all channels in which the caller may manage them, the oldest first. */
  "webhook.listInCommunity": { in: ListCommunityWebhooks; out: Webhook[] };
  /** Gives a webhook a new URL. The old one stops working. */
  "webhook.renew": { in: RenewWebhook; out: Webhook };
  /** Makes a webhook post a message. */
  "webhook.test": { in: TestWebhook; out: unknown };
  /** Changes a webhook. Earlier messages keep their name and avatar. */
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
  /** Reports that a channel was deleted, or that the user has lost access to it. Members who had the channel in their list get it, and all who lack access when a channel becomes private. */
  "channelDeleted": ChannelDeleted;
  /** Reports that a channel's overrides have changed, or that it was archived or unarchived. Those who see the channel get it, and should call permission.mineInChannel again. */
  "channelPermissionsUpdated": ChannelPermissionsUpdated;
  /** Reports that a channel has changed. Members who have the channel in their list get it. Add the channel if you don't know it yet, as when a private channel becomes public. */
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
  /** Reports that the user's community levels, channel mutes, order or folders have changed. The user's own devices get it, with all of these preferences. There is no event when a mute expires. */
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
  "readReceiptUpdated": ReadReceiptUpdated;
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
  /** Reports that the user has marked messages as unread again. The user's own devices get it. */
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
  /** Reports that a user's profile has changed. The user's own devices get it, and so do the members of their communities and DMs. */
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
  /** the mail server has refused the email to pendingAddress */
  wasRefused: boolean;
  /** the address gets a summary of missed mentions and DMs */
  summary: boolean;
}

/** The answer to `language.set`. */
export interface AccountLanguage {
  language: string;
}

/** Contains accounts. */
export interface AccountPage {
  users: AdminUser[];
  /** for the next page; absent on the last one */
  continuationToken?: string;
}

export type Action = "DELETE_MESSAGE" | "DELETE_CHANNEL" | "DELETE_COMMUNITY" | "DELETE_INVITE" | "DELETE_USER" | "DELETE_ROLE" | "DELETE_ALIAS_GROUP" | "DELETE_ALIAS_GROUP_MEMBER" | "DELETE_INSTANCE_INVITE" | "DELETE_MEMBER" | "DELETE_REACTION" | "CREATE_MESSAGE" | "CREATE_CHANNEL" | "CREATE_COMMUNITY" | "CREATE_INVITE" | "CREATE_ROLE" | "CREATE_ALIAS_GROUP" | "CREATE_ALIAS_GROUP_MEMBER" | "CREATE_INSTANCE_INVITE" | "CREATE_MEMBER" | "CREATE_REACTION" | "JOIN_CHANNEL" | "READ_MESSAGE" | "READ_CHANNEL" | "READ_COMMUNITY" | "READ_ALL_COMMUNITIES" | "READ_USER" | "READ_ROLE" | "READ_ALIAS_GROUP" | "READ_ALIAS_GROUP_MEMBER" | "READ_INSTANCE_INVITE" | "READ_MEMBER" | "UPDATE_COMMUNITY" | "UPDATE_CHANNEL" | "UPDATE_USER" | "UPDATE_ROLE" | "UPDATE_ALIAS_GROUP" | "UPDATE_ALIAS_GROUP_MEMBER" | "UPDATE_INSTANCE_INVITE" | "UPDATE_MEMBER" | "CAPTURE_REPLAY" | "READ_INSTANCE_SETTINGS" | "UPDATE_INSTANCE_SETTINGS" | "READ_INSTANCE_STATS" | "MANAGE_USER_STORAGE" | "BAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "UNBAN_USER" | "PIN_MESSAGE" | "UNPIN_MESSAGE" | "DELETE_ANY_MESSAGE" | "VIEW_BAN_LIST" | "VIEW_MODERATION_LOGS" | "MUTE_PARTICIPANT" | "MANAGE_EMOJIS" | "CREATE_SOUNDBOARD_SOUND" | "DELETE_SOUNDBOARD_SOUND" | "READ_SOUNDBOARD_SOUND" | "ATTACH_FILES" | "SPEAK" | "VIDEO" | "SCREEN_SHARE" | "MANAGE_CHANNEL_PERMISSIONS" | "MANAGE_WEBHOOKS" | "MENTION_EVERYONE" | "CHANGE_NICKNAME" | "MANAGE_NICKNAMES" | "EMBED_LINKS" | "CREATE_POLL" | "MANAGE_THREADS" | "MOVE_PARTICIPANT" | "REPLY_IN_THREADS" | "CREATE_EVENTS" | "MANAGE_EVENTS";

/** A line of buttons, or one select menu, below a message. */
export interface ActionRow {
  /** means something only to the bot */
  id?: number;
  components: Component[];
  /** the row stands above this embed, counted from 1; 0: below the message */
  beforeEmbed?: number;
}

export interface AddAliasMember {
  groupId: string;
  userId: string;
}

export interface AddAttachment {
  /** of the message */
  id: string;
  /** absent: reports that an upload has failed */
  fileId?: string | null;
}

export interface AddAuthenticator {
  code: string;
}

export interface AddBot {
  communityId: string;
  botId: string;
  actions?: Action[];
}

export interface AddChannelMember {
  userId: string;
  channelId: string;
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
  userId: string;
  communityId: string;
}

export interface AddPasskey {
  name: string;
  passkey: unknown;
}

export interface AddReaction {
  messageId: string;
  emoji: string;
}

/** A user as administrators see them. */
export interface AdminUser {
  id: string;
  username: string;
  /** OWNER: an instance owner */
  role: "OWNER" | "USER";
  /** a file ID */
  avatarUrl: string | null;
  /** a file ID */
  bannerUrl: string | null;
  /** null: the user has never connected */
  lastSeen: string | null;
  displayName: string | null;
  bio: string | null;
  /** a text that the user has set */
  status: string | null;
  /** the author of imported messages, who has no account yet */
  placeholder?: boolean;
  bot?: boolean;
  email: string | null;
  verified: boolean;
  createdAt: string;
  statusUpdatedAt: string | null;
  banned: boolean;
  bannedAt: string | null;
  bannedById: string | null;
  storageQuotaBytes: number;
  storageUsedBytes: number;
  /** the account is being deleted; null: it is not */
  deletingSince: string | null;
  banReason?: string;
  /** the end of the trash's period for what the ban has cleaned up */
  restorableUntil?: string;
}

/** A named group of members. A message can mention all of them at once by the group's name. */
export interface AliasGroup {
  id: string;
  name: string;
  communityId: string;
  createdAt: string;
  memberCount: number;
  /** the short profile of each member */
  members: Author[];
}

/** An alias group without its members. */
export interface AliasSummary {
  id: string;
  name: string;
  communityId: string;
  memberCount: number;
}

/** Says which mentions of a text notify. The others become plain text. */
export interface AllowedMentions {
  /** @here, @channel and mention groups */
  everyone?: boolean;
  allUsers?: boolean;
  allRoles?: boolean;
  userIds?: string[];
  roleIds?: string[];
}

export interface AnswerInteraction {
  id: string;
  type: "MESSAGE" | "THINKING" | "UPDATE" | "DEFERRED_UPDATE" | "CHOICES" | "MODAL";
  /** with MESSAGE and THINKING */
  private?: boolean;
  /** The body of message.send without the conversation, or with UPDATE that of message.edit. */
  content?: unknown;
  choices?: Choice[];
  modal?: Modal | null;
}

/** The reply to `interaction.answer`. */
export interface AnswerResult {
  /** with MESSAGE, THINKING and UPDATE */
  message?: Message;
}

/** The current state of the sanction that a user has appealed. The user's words are the entry's only Complaint. */
export interface Appeal {
  kind: "warning" | "timeout" | "kick" | "ban" | "removal";
  reason: string;
  createdAt: string;
  endsAt: string | null;
  liftedAt: string | null;
}

export interface AppealSanction {
  /** of the StaffMessage about the sanction */
  id: string;
  text: string;
}

/** Contains the colors that a user has chosen for the client. */
export interface Appearance {
  id: string;
  userId: string;
  themeMode: string;
  accentColor: string;
  intensity: string;
  createdAt: string;
  updatedAt: string;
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
  question: string;
  answer: string;
}

/** Says what has become of the applications of a request. It leaves out those that weren't open. */
export interface ApplicationDecisions {
  decided: string[];
  /** they stay open */
  skipped: SkippedApplication[];
}

/** A community that the caller can apply to with an invite. */
export interface ApplicationForm {
  communityId: string;
  communityName: string;
  /** of the invite */
  code: string;
  /** false: accept the invite instead */
  required: boolean;
  questions: string[];
}

/** A community's choice of whether users who have an invite must apply to join. */
export interface ApprovalSettings {
  required: boolean;
  questions: string[];
}

export interface ApproveApplications {
  communityId: string;
  /** The IDs of the applications in `report.list`. */
  reportIds: string[];
  /** the applicants see it */
  reason?: string;
  /** skips only those who are banned */
  force?: boolean;
}

export interface ApproveMember {
  communityId: string;
  userId: string;
}

export interface ApproveUser {
  id: string;
}

export interface AroundGroupMessage {
  groupId: string;
  messageId: string;
  /** for the whole page, not for each direction */
  limit?: number;
  /** With "people", the reply also has the users that the page shows. */
  details?: "people";
}

export interface AroundMessage {
  channelId: string;
  messageId: string;
  /** for the whole page, not for each direction */
  limit?: number;
  /** With "people", the reply also has the users that the page shows. */
  details?: "people";
}

/** Contains messages, the newest first. To get the next page in a direction, a client passes that direction's token to `message.list` or `message.listGroup`. A token is absent if its direction has no more messages. */
export interface AroundPage {
  messages: Message[];
  olderContinuationToken?: string;
  newerContinuationToken?: string;
  /** only on request */
  details?: PageDetails;
}

export interface ArrangeCommunities {
  communities: ListedCommunity[];
}

/** The reply to `arrival.invite`. */
export interface ArrivalInvite {
  providerId: string;
  community: InvitedTo;
}

export interface AssignInstanceRole {
  roleId: string;
  userId: string;
}

export interface AssignMany {
  communityId: string;
  roleId: string;
  userIds: string[];
  /** false: take the role */
  assigned: boolean;
}

export interface AssignRole {
  communityId: string;
  userId: string;
  roleId: string;
}

/** A file of a message. */
export interface Attachment {
  id: string;
  filename: string;
  mimeType: string;
  fileType: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  /** bytes */
  size: number;
  hasThumbnail: boolean;
  /** pixels, after rotation; null: not a picture or video, or not known */
  width: number | null;
  /** as for `width` */
  height: number | null;
  /** only for a voice message */
  memo?: Memo;
  /** alt text */
  description?: string;
}

/** The change of one field. For a list, `before` has the removed items and `after` the added ones, unless only their order has changed. */
export interface AuditChange {
  field: string;
  /** the role or user that the field is about; the zero ID: everyone */
  of?: string;
  /** absent: there was no value */
  before?: unknown;
  /** absent: there is no value */
  after?: unknown;
  /** how many items of long lists are left out */
  omitted?: number;
  /** The whole override before a change of its allowed or denied actions. Absent: the override is new, or the entry is from an earlier release. */
  previous?: unknown;
}

/** An entry of an audit log. */
export interface AuditEntry {
  id: string;
  createdAt: string;
  /** usually the name of an operation, such as role.update */
  kind: string;
  source: "USER" | "COMMAND_LINE" | "AUTOMOD" | "RAID_PROTECTION" | "SSO" | "SERVER";
  /** null unless the source is a user whose account still exists */
  actorId: string | null;
  /** The entry is about a channel or category that the caller can't see, so all fields below are empty. */
  hidden: boolean;
  /** the affected user, such as the author of a message */
  userId: string | null;
  /** the affected user's account no longer exists */
  userDeleted: boolean;
  channelId: string | null;
  /** what was changed, such as a role */
  targetId: string | null;
  /** at the time of the change */
  targetName: string | null;
  reason: string | null;
  /** the zero ID stands for a channel or category that the caller can't see */
  changes: AuditChange[];
}

export type AuditKind = "account.removeFactors" | "account.resetLink" | "account.setPassword" | "alias.addMember" | "alias.create" | "alias.delete" | "alias.removeMember" | "alias.rename" | "alias.setMembers" | "application.approve" | "application.configure" | "application.decline" | "automod.create" | "automod.delete" | "automod.update" | "backup.deleteAll" | "backup.download" | "backup.replaceKeys" | "backup.schedule" | "backup.start" | "bot.add" | "bot.remove" | "category.create" | "category.delete" | "category.move" | "category.rename" | "channel.create" | "channel.delete" | "channel.move" | "channel.moveDown" | "channel.moveUp" | "channel.purge" | "channel.restore" | "channel.update" | "channelmember.add" | "channelmember.remove" | "community.create" | "community.delete" | "community.loseOwner" | "community.purge" | "community.remove" | "community.restore" | "community.setOwner" | "community.update" | "communityInvite.create" | "communityInvite.delete" | "communityInvite.revoke" | "email.deleteSettings" | "email.saveSettings" | "email.test" | "emoji.create" | "emoji.delete" | "emoji.rename" | "forum.create" | "forum.update" | "guard.add" | "import.create" | "import.delete" | "import.discord" | "import.semaphore" | "import.start" | "instance.requireFactor" | "instance.setIcon" | "instance.setTerms" | "instance.update" | "instanceRole.assign" | "instanceRole.create" | "instanceRole.delete" | "instanceRole.unassign" | "instanceRole.update" | "invite.create" | "invite.delete" | "joining.approve" | "joining.update" | "member.add" | "member.remove" | "message.delete" | "message.pin" | "message.remove" | "message.removeMany" | "message.unpin" | "moderation.addNote" | "moderation.ban" | "moderation.deafen" | "moderation.deleteNote" | "moderation.kick" | "moderation.mute" | "moderation.removeTimeout" | "moderation.timeout" | "moderation.unban" | "moderation.undeafen" | "moderation.unmute" | "moderation.warn" | "nickname.set" | "node.drain" | "override.change" | "override.changeOfCategory" | "override.set" | "override.setOfCategory" | "override.sync" | "placeholder.link" | "placeholder.memberLink" | "poll.end" | "preview.remove" | "publication.delete" | "publication.set" | "quarantine.add" | "quarantine.delete" | "quarantine.release" | "raid.ban" | "raid.detect" | "raid.kick" | "raid.release" | "raid.setLockdown" | "raid.updateSettings" | "reaction.clear" | "report.close" | "report.closeOnServer" | "report.deleteMessage" | "role.assign" | "role.assignMany" | "role.create" | "role.delete" | "role.forceDelete" | "role.reorder" | "role.reset" | "role.setOfMember" | "role.unassign" | "role.update" | "scheduledEvent.create" | "scheduledEvent.delete" | "scheduledEvent.setOccurrence" | "scheduledEvent.update" | "session.revokeAll" | "sound.create" | "sound.delete" | "sound.update" | "sso.deleteProvider" | "sso.require" | "sso.saveProvider" | "storage.quota" | "storage.recount" | "storage.settings" | "thread.addFollower" | "thread.remove" | "thread.removeFollower" | "thread.removeName" | "thread.update" | "trash.configure" | "trash.purge" | "trash.restore" | "user.approve" | "user.ban" | "user.banMany" | "user.delete" | "user.erase" | "user.purge" | "user.removeImage" | "user.restore" | "user.role" | "voice.disconnect" | "voice.move" | "voice.mute" | "voice.setSpeaker" | "webhook.create" | "webhook.delete" | "webhook.renew" | "webhook.test" | "webhook.update";

/** A page of an audit log, the newest entries first. */
export interface AuditLog {
  entries: AuditEntry[];
  /** The users that the entries refer to. */
  users: PublicUser[];
  /** The names of the roles, channels, categories and communities that the entries refer to, by ID. */
  names: Record<string, string>;
  /** null on the last page */
  continuationToken: string | null;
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
  id: string;
  username: string;
  displayName: string | null;
  /** a file ID, not a URL */
  avatarUrl: string | null;
}

export interface AuthorizeDesktop {
  codeChallenge: string;
  codeChallengeMethod: "S256";
  /** without it, the session needs reauthentication */
  password?: string;
}

/** Describes a hit of an AutoMod rule. */
export interface AutoModAlert {
  ruleId: string;
  ruleName: string;
  text: string;
  matched: string;
  blocked: boolean;
  timeoutSeconds: number;
  removedCopies?: boolean;
}

/** Says why AutoMod has blocked something. It doesn't reveal what matched. */
export interface AutoModBlock {
  /** the rule's kind, or `LENGTH` */
  cause: "WORDS" | "LINKS" | "INVITES" | "MENTIONS" | "REPEATS" | "NEW_ACCOUNTS" | "LENGTH";
  explanation?: string;
}

/** A rule of a community. */
export interface AutoModRule {
  id: string;
  name: string;
  kind: "WORDS" | "LINKS" | "INVITES" | "MENTIONS" | "REPEATS" | "NEW_ACCOUNTS";
  enabled: boolean;
  /** whole words or phrases; a * at either end lets the word continue there */
  words?: string[];
  /** regular expressions in the syntax of RE2 */
  patterns?: string[];
  /** domains, optionally with the start of a path */
  sites?: string[];
  /** exceptions: words, or sites for LINKS and INVITES */
  allowed?: string[];
  /** the most mentions that MENTIONS allows, or channels within a minute that REPEATS allows */
  limit?: number;
  /** REPEATS ignores texts under 16 letters without a link or file */
  skipShort?: boolean;
  /** REPEATS with `block` moves the earlier copies to the trash; needs DELETE_ANY_MESSAGE */
  removeCopies?: boolean;
  block?: boolean;
  /** for the sender of a blocked message */
  explanation?: string;
  alert?: boolean;
  /** needs TIMEOUT_USER */
  timeoutSeconds?: number;
  /** only younger accounts are checked; 0: all */
  accountAgeHours?: number;
  /** otherwise rules on text also check the names of members */
  skipNames?: boolean;
  /** otherwise bots and webhooks are exempt */
  checkBots?: boolean;
  exemptRoleIds?: string[];
  /** those outside the caller's list are neither shown nor changed */
  exemptChannelIds?: string[];
}

/** What a rule catches and what happens then. Fields that the kind doesn't use are dropped. */
export interface AutoModSettings {
  name?: string;
  kind?: "WORDS" | "LINKS" | "INVITES" | "MENTIONS" | "REPEATS" | "NEW_ACCOUNTS";
  enabled?: boolean;
  /** whole words or phrases; a * at either end lets the word continue there */
  words?: string[];
  /** regular expressions in the syntax of RE2 */
  patterns?: string[];
  /** domains, optionally with the start of a path */
  sites?: string[];
  /** exceptions: words, or sites for LINKS and INVITES */
  allowed?: string[];
  /** the most mentions that MENTIONS allows, or channels within a minute that REPEATS allows */
  limit?: number;
  /** REPEATS ignores texts under 16 letters without a link or file */
  skipShort?: boolean;
  /** REPEATS with `block` moves the earlier copies to the trash; needs DELETE_ANY_MESSAGE */
  removeCopies?: boolean;
  block?: boolean;
  /** for the sender of a blocked message */
  explanation?: string;
  alert?: boolean;
  /** needs TIMEOUT_USER */
  timeoutSeconds?: number;
  /** only younger accounts are checked; 0: all */
  accountAgeHours?: number;
  /** otherwise rules on text also check the names of members */
  skipNames?: boolean;
  /** otherwise bots and webhooks are exempt */
  checkBots?: boolean;
  exemptRoleIds?: string[];
  /** those outside the caller's list are neither shown nor changed */
  exemptChannelIds?: string[];
}

/** One attempt to back up the server. */
export interface Backup {
  kind: "SCHEDULED" | "MANUAL" | "COMMAND" | "DOWNLOAD";
  /** for rookery restore --backup; empty for a command or a download */
  name: string;
  startedAt: string;
  isRunning: boolean;
  error: string;
  files: number;
  /** those of the files that the storage didn't have */
  missingFiles: number;
  /** it was in the destination during the last backup */
  isStored: boolean;
  isEncrypted: boolean;
  /** Each backup in the destination rereads a share of the files that earlier ones have stored. */
  checkedFiles: number;
  repairedFiles: number;
  /** could not be repaired */
  damagedFiles: number;
}

/** Codes that stand in for a second factor. They are shown once, because the server stores only their hashes. */
export interface BackupCodes {
  /** empty if the account keeps its codes, as when it adds another factor */
  backupCodes: string[];
}

/** Describes a server's backups to its owners. */
export interface BackupStatus {
  health: "OK" | "PENDING" | "NONE" | "FAILED" | "OVERDUE" | "OFF";
  /** a folder or a bucket; empty: the server stores no backups */
  destination: string;
  /** the destination is the default, so owners can turn the schedule on and off */
  isDataFolder: boolean;
  /** the server was restored with --copy */
  isCopy: boolean;
  /** null: there is no schedule */
  nextAt: string | null;
  /** how many scheduled backups are kept */
  keep: number;
  /** to store a backup in the destination */
  lastAttempt: Backup | null;
  /** of any kind */
  lastSuccess: Backup | null;
  /** newest first */
  stored: Backup[];
  /** folders in the destination that this server never deletes from */
  otherSeries: number;
  /** changes when the server's keys are replaced */
  keyId: string;
  /** how many older backups are kept, one for each week */
  keepWeekly: number;
  /** how many older backups are kept, one for each month */
  keepMonthly: number;
  /** new backups in the destination are encrypted to the operator's public key */
  isEncrypted: boolean;
  /** Says why the node that answers can't use the destination. Then `health` is FAILED, even without an attempt. */
  destinationProblem: string;
  former: FormerBackups[];
}

/** A current ban. */
export interface Ban {
  id: string;
  communityId: string;
  userId: string;
  /** null if the moderator's account was deleted */
  moderatorId: string | null;
  reason: string | null;
  createdAt: string;
  /** null: never */
  expiresAt: string | null;
  /** always true */
  active: boolean;
  user: PublicUser | null;
  moderator: PublicUser | null;
}

export interface BanMember {
  communityId: string;
  userId: string;
  reason?: string | null;
  /** absent: never; date only: end of that day */
  expiresAt?: string | null;
  /** Also deletes what the user wrote in any channel during this time before the ban, at most 7 days. */
  deleteMessageSeconds?: number | null;
}

export interface BanRaiders {
  communityId: string;
  userIds: string[];
  reason?: string | null;
  /** Also deletes what they wrote in any channel since this time, but at most 30 days back. */
  deleteMessagesSince?: string | null;
}

export interface BanUsers {
  userIds: string[];
  reason?: string | null;
  deleteMessageSeconds?: number | null;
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

export interface BeginPasskey {
}

export interface BlockUpdated {
  /** who was blocked or unblocked */
  userId: string;
  blocked: boolean;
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
  /** displayName is its name, and bio its description */
  user: PublicUser;
  /** null: the account was deleted */
  ownerId: string | null;
  /** false: only its owner can add it to communities */
  isPublic: boolean;
  createdAt: string;
  /** the last login or REST request, to the minute; null: none with this token */
  tokenUsedAt: string | null;
  /** from the server */
  banned: boolean;
  /** how many have it as a member */
  communities: number;
}

/** A registered command. */
export interface BotCommand {
  id: string;
  botId: string;
  /** absent: global, for all communities and DMs of the bot */
  communityId?: string;
  updatedAt: string;
  type: "CHAT" | "USER" | "MESSAGE";
  name: string;
  /** translations by locale, such as "de" */
  names?: Record<string, string>;
  /** only of the type CHAT */
  description?: string;
  /** translations by locale */
  descriptions?: Record<string, string>;
  options?: CommandOption[];
  /** permissions that a user must have in the channel */
  needs?: Action[];
  /** a user must have every permission of the community */
  adminsOnly?: boolean;
  notInDms?: boolean;
  onlyInDms?: boolean;
  /** Keeps what a bot has sent and the other fields don't give back, so that it reads what it wrote. */
  discord?: DiscordCommandFields;
}

/** What a manager sees before adding a bot. */
export interface BotOffer {
  user: PublicUser;
  owner: PublicUser;
  /** that the link's permissions stand for */
  actions: Action[];
}

/** A request to the Discord API that was refused. A repetition replaces it. */
export interface BotRefusal {
  /** the method and the path, without secrets */
  request: string;
  at: string;
  status: number;
  /** Discord's; 0: none */
  code: number;
  /** in English */
  reason: string;
  /** the action that the request needs, if that may be the reason */
  permission: string;
}

/** A bot with a new token. The server stores only a hash, so it can't show the token again. */
export interface BotWithToken {
  bot: Bot;
  token: string;
}

/** Names a field of a request and the validation rule that it breaks. */
export interface BrokenRule {
  field: string;
  rule: string;
  limit?: number;
}

export interface BrowseMembers {
  communityId: string;
  /** a part of a name */
  query?: string;
  roleId?: string | null;
  /** "new" members have joined in the last 7 days. Those with "noRole" have none besides Member. */
  status?: "new" | "noRole" | "pending" | "timedOut" | "bot";
  /** by username or joining; default: newest */
  order?: "newest" | "oldest" | "name";
  offset?: number;
  limit?: number;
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

export interface CaptureReplay {
  durationMinutes?: number | null;
  startSeconds?: number | null;
  endSeconds?: number | null;
  /** Every clip is added to the caller's library. With "channel" it is also posted in `targetChannelId`, and with "dm" in `targetDirectMessageGroupId`. */
  destination: "library" | "dm" | "channel";
  targetChannelId?: string | null;
  targetDirectMessageGroupId?: string | null;
  /** The text of the message, which then notifies like any other. Without the field, the server describes the clip. */
  caption?: string | null;
}

/** The answer to `replay.capture`. */
export interface CapturedReplay {
  clipId: string;
  fileId: string;
  /** length of the clip */
  durationSeconds: number;
  /** length that the client asked for, which can be longer than the recording */
  requestedDurationSeconds: number;
  sizeBytes: number;
  /** without the prefix /api */
  downloadUrl: string;
  /** of the message that shows the clip; absent if the clip was not posted */
  messageId?: string;
}

/** A heading in the list of a community's channels. Clients show the channels without a category first, and text channels before voice channels in each category. Names need not be unique. */
export interface Category {
  id: string;
  name: string;
  communityId: string;
  createdAt: string;
  /** lower comes first */
  position: number;
  /** A label for the category's permission overrides. Only the overrides decide. */
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
}

/** Has a new or changed category. */
export interface CategoryChanged {
  communityId: string;
  category: Category;
}

export interface CategoryDeleted {
  communityId: string;
  categoryId: string;
}

/** The overrides of a category. Its synced channels have copies of them. */
export interface CategoryOverrides {
  categoryId: string;
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  overwrites: Override[];
}

export interface ChangeCategoryOverrides {
  communityId: string;
  id: string;
  overwrites: Override[];
}

export interface ChangeOverrides {
  id: string;
  overwrites: Override[];
}

export interface ChangePassword {
  /** an account without one needs reauthentication instead */
  currentPassword?: string;
  /** the server normalizes it to Unicode NFC */
  newPassword: string;
}

/** A text channel, voice channel or forum of a community. */
export interface Channel {
  id: string;
  name: string;
  communityId: string;
  createdAt: string;
  type: "TEXT" | "VOICE";
  /** lower comes first */
  position: number;
  /** how long a member must wait between messages; 0: slow mode is off */
  slowmodeSeconds: number;
  /** members must be added to it: see `channelmember.add` */
  isPrivate: boolean;
  /** After how many days messages are deleted; null: the channel has no period of its own. If the community or the server has a shorter period, that one counts. */
  messageRetentionDays: number | null;
  /** like `messageRetentionDays`, but only for the files of messages */
  fileRetentionDays: number | null;
  /** null: in no category */
  categoryId: string | null;
  /** formatted like a message */
  topic: string | null;
  /** null: not archived. An archived channel can only be read */
  archivedAt: string | null;
  /** A label for the channel's permission overrides. Only the overrides decide. */
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** the channel gets each change of its category's overrides */
  permissionsSynced: boolean;
  /** absent unless the channel is a forum */
  forum?: Forum;
  /** of a voice channel's call; absent: none */
  userLimit?: number;
  /** thread replies count as messages for slow mode */
  slowmodeInThreads?: boolean;
  /** absent unless the channel is published on the web */
  publication?: Publication;
}

/** Has a new or changed channel. */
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
  /** null: the default level applies */
  level: "all" | "mentions" | "none" | null;
}

/** A user's membership of a private channel. */
export interface ChannelMembership {
  id: string;
  userId: string;
  channelId: string;
  joinedAt: string;
  /** absent: not known */
  addedBy?: string;
  /** only in lists of members */
  user?: PublicUser;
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
  id: string;
  userId: string;
  channelId: string;
  /** "all", "mentions" or "none" */
  level: string;
  createdAt: string;
  updatedAt: string;
}

/** The overrides of a channel: that for everyone first, then those of roles, then those of members. */
export interface ChannelOverrides {
  channelId: string;
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** the channel follows the overrides of its category */
  permissionsSynced: boolean;
  overwrites: Override[];
}

/** What a user may do in a channel. The booleans repeat `actions` for Semaphore clients. */
export interface ChannelPermissions {
  channelId: string;
  actions: Action[];
  view: boolean;
  post: boolean;
  threadReply: boolean;
  attach: boolean;
  react: boolean;
  connect: boolean;
  speak: boolean;
  video: boolean;
  share: boolean;
  managePermissions: boolean;
  pin: boolean;
  deleteAny: boolean;
  seeRemoved: boolean;
  /** roles or overrides hide the channel from some members */
  restricted?: boolean;
  /** Means that only overrides of single members make it `restricted`. They don't take public pages offline. */
  openToRoles?: boolean;
  /** when the user's timeout ends; null: none */
  timedOutUntil: string | null;
  /** The roles that alone suffice to post here, the highest first. The lists are empty if the user may post. */
  postingRoleNames: string[];
  /** of the roles in `postingRoleNames` */
  postingRoleIds: string[];
}

export interface ChannelPermissionsUpdated {
  communityId: string;
  channelId: string;
}

/** The part of a StartChannel that changes often. */
export interface ChannelState {
  unread: number;
  mentions: number;
  level: "all" | "mentions" | "none" | null;
}

/** The answer to `thread.inChannel`. A thread that gets a reply moves to the first page. */
export interface ChannelThreads {
  /** the first message of each thread */
  threads: Message[];
  /** for the next page; absent on the last one */
  continuationToken?: string;
}

/** Lists the users in the call of a channel, in the order in which they joined. */
export interface ChannelVoiceUsers {
  channelId: string;
  users: VoiceUser[];
  count: number;
}

/** An entry of the reply to `override.list`. */
export interface ChannelWithOverrides {
  channelId: string;
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** the channel follows the overrides of its category */
  permissionsSynced: boolean;
  overwrites: Override[];
  name: string;
  type: "TEXT" | "VOICE";
  isPrivate: boolean;
  position: number;
}

export interface ChannelsReordered {
  communityId: string;
  channels: Channel[];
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
  value: string;
}

/** A channel or category that a user has chosen. The bot may be unable to see it otherwise. */
export interface ChosenChannel {
  id: string;
  name: string;
  type: "TEXT" | "VOICE" | "FORUM" | "CATEGORY";
}

/** The reply to `placeholder.get`. It describes the placeholder. */
export interface Claim {
  username: string;
  displayName: string | null;
  /** a path that works for an hour without a login */
  avatarLink: string | null;
  /** names of the placeholder's communities */
  communities: string[];
  /** people without an account can register with the link */
  allowsRegistration: boolean;
}

/** A new link. The server stores only a hash of the token, so it cannot show the link again. */
export interface ClaimLink {
  token: string;
  /** a path: add the address of the server */
  url: string;
  expiresAt: string;
}

export interface ClaimPlaceholder {
  /** `token` of ClaimLink */
  token: string;
}

export interface ClearNotifications {
}

export interface ClearReactions {
  messageId: string;
  emoji?: string | null;
  userId?: string | null;
}

/** The answer to `notification.clear`. */
export interface ClearedNotifications {
  success: boolean;
  notificationsDeleted: number;
  settingsDeleted: number;
  overridesDeleted: number;
  message: string;
}

/** An excerpt that a user has saved from the recording of their screen share. */
export interface Clip {
  id: string;
  fileId: string;
  /** the channel whose call was recorded; null: it is deleted or hidden */
  channelId: string | null;
  durationSeconds: number;
  isPublic: boolean;
  capturedAt: string;
  /** a path, without the prefix /api */
  downloadUrl: string;
  sizeBytes: number;
  filename: string;
}

/** The answer to `clip.share`. */
export interface ClipShared {
  /** of the message that shows the clip */
  messageId: string;
  clipId: string;
  destination: "channel" | "dm";
}

export interface CloseDirect {
  id: string;
}

export interface CloseReports {
  communityId: string;
  reportIds: string[];
  status: "resolved" | "dismissed";
  reply?: string;
}

export interface CloseServerReports {
  reportIds: string[];
  status: "resolved" | "dismissed";
  reply?: string;
}

/** A node of the cluster, as instance owners see it. */
export interface ClusterNode {
  /** new after each start */
  id: string;
  /** from --node-name, or the host name */
  name: string;
  /** host:port at which other nodes reach it; empty: the server is a single node */
  address: string;
  /** the node that answers this request */
  self: boolean;
  state: "ACTIVE" | "DRAINING" | "UNKNOWN" | "OUT";
  /** why the node is OUT */
  problem: string;
  /** of the server; in the states UNKNOWN and OUT, this and the node's figures are empty */
  version: string;
  /** open connections of clients */
  sockets: number;
  /** how many channels, users and so on the node runs, by kind */
  actors: Record<string, number>;
  /** the database is embedded in this node, so all nodes need it */
  runsDatabase: boolean;
  /** why the node can't serve all files; empty: no problem is known */
  storageProblem: string;
}

/** A command as its bot describes it. */
export interface CommandDefinition {
  type?: "CHAT" | "USER" | "MESSAGE";
  name?: string;
  /** translations by locale, such as "de" */
  names?: Record<string, string>;
  /** only of the type CHAT */
  description?: string;
  /** translations by locale */
  descriptions?: Record<string, string>;
  options?: CommandOption[];
  /** permissions that a user must have in the channel */
  needs?: Action[];
  /** a user must have every permission of the community */
  adminsOnly?: boolean;
  notInDms?: boolean;
  onlyInDms?: boolean;
  /** Keeps what a bot has sent and the other fields don't give back, so that it reads what it wrote. */
  discord?: DiscordCommandFields | null;
}

/** A parameter of a command, a subcommand, or a group of subcommands. */
export interface CommandOption {
  type: "SUBCOMMAND" | "GROUP" | "STRING" | "INTEGER" | "BOOLEAN" | "USER" | "CHANNEL" | "ROLE" | "MENTIONABLE" | "NUMBER" | "ATTACHMENT";
  name: string;
  names?: Record<string, string>;
  description: string;
  descriptions?: Record<string, string>;
  /** of a subcommand or group */
  options?: CommandOption[];
  required?: boolean;
  /** the only allowed values */
  choices?: Choice[];
  autocomplete?: boolean;
  /** TEXT, VOICE, FORUM, CATEGORY or THREAD; empty: all */
  channelTypes?: string[];
  minValue?: number;
  maxValue?: number;
  minLength?: number;
  maxLength?: number;
}

export interface CommandsChanged {
  botId: string;
  /** absent: the global commands */
  communityId?: string;
}

/** A group of members with its own channels and roles. */
export interface Community {
  id: string;
  name: string;
  createdAt: string;
  /** file ID of its icon */
  avatar: string | null;
  /** a file ID */
  banner: string | null;
  description: string | null;
  /** for messages with their files; null: no limit */
  messageRetentionDays: number | null;
  /** for the files of messages; null: as long as their messages */
  fileRetentionDays: number | null;
  /** for the moderation log; null: no limit */
  logRetentionDays: number | null;
  /** absent: the community has no owner */
  ownerId?: string;
  /** a BCP 47 tag, the default for public pages; absent: English */
  language?: string;
}

/** A bot that is a member of a community. */
export interface CommunityBot {
  user: PublicUser;
  ownerId: string | null;
  /** of its own role */
  roleId: string;
  addedAt: string;
}

export interface CommunityDeleted {
  communityId: string;
}

/** CommunityStats plus the number of messages. Lists of communities leave that number out, because counting takes too long. */
export interface CommunityDetail {
  id: string;
  name: string;
  createdAt: string;
  /** file ID of its icon */
  avatar: string | null;
  /** a file ID */
  banner: string | null;
  description: string | null;
  /** for messages with their files; null: no limit */
  messageRetentionDays: number | null;
  /** for the files of messages; null: as long as their messages */
  fileRetentionDays: number | null;
  /** for the moderation log; null: no limit */
  logRetentionDays: number | null;
  /** absent: the community has no owner */
  ownerId?: string;
  /** a BCP 47 tag, the default for public pages; absent: English */
  language?: string;
  memberCount: number;
  channelCount: number;
  /** without deleted messages */
  messageCount: number;
}

/** Contains communities, the newest first. */
export interface CommunityPage {
  communities: CommunityStats[];
  /** for the next page; absent on the last one */
  continuationToken?: string;
}

/** What a user may do in a community, and in each channel of their list. */
export interface CommunityPermissions {
  communityId: string;
  /** in the community itself */
  actions: Action[];
  channels: ChannelPermissions[];
  /** of members; a client can spread its reloads after an event by it */
  onlineCount: number;
  /** absent if an older node answers */
  memberCount?: number;
  /** the permissions change when it ends */
  hold?: Hold;
  /** absent: none */
  lockdown?: Lockdown;
}

/** A member's own settings for a community. They end with the membership. */
export interface CommunityPreferences {
  communityId: string;
  /** for channels without their own; null: the user's default */
  level: "all" | "mentions" | "none" | null;
  /** @channel and @here don't notify */
  suppressEveryone: boolean;
  /** mentions of roles and alias groups don't notify */
  suppressRoles: boolean;
  /** clients leave muted channels out of their list */
  hideMuted: boolean;
  /** only those that are in effect */
  mutes: ChannelMute[];
  /** among the user's communities; null: after the others */
  position: number | null;
  /** communities with the same name here share a folder */
  folder: string | null;
}

/** The answer to `presence.community`. */
export interface CommunityPresence {
  onlineUserIds: string[];
  onlineCount: number;
  memberCount: number;
}

/** Lists all roles of a community, the oldest first. */
export interface CommunityRoles {
  communityId: string;
  roles: Role[];
}

/** A community with counts, for administrators. */
export interface CommunityStats {
  id: string;
  name: string;
  createdAt: string;
  /** file ID of its icon */
  avatar: string | null;
  /** a file ID */
  banner: string | null;
  description: string | null;
  /** for messages with their files; null: no limit */
  messageRetentionDays: number | null;
  /** for the files of messages; null: as long as their messages */
  fileRetentionDays: number | null;
  /** for the moderation log; null: no limit */
  logRetentionDays: number | null;
  /** absent: the community has no owner */
  ownerId?: string;
  /** a BCP 47 tag, the default for public pages; absent: English */
  language?: string;
  memberCount: number;
  channelCount: number;
}

/** What one act has removed. An act in several channels, such as a ban's cleanup, has an item in each. */
export interface CommunityTrashItem {
  id: string;
  /** such as MESSAGES, ROLE or BAN; later versions can add kinds */
  kind: string;
  /** for messages, the beginning of one; can be empty */
  name: string;
  /** of the messages, reactions or members; for a role, of its holders */
  count: number;
  /** where it was */
  channelId: string | null;
  /** of the author or member; null: there are several, or none */
  username: string | null;
  deletedAt: string;
  keptUntil: string;
  /** a username; null: the account is deleted */
  deletedBy: string | null;
  /** it's coming back in batches */
  restoring: boolean;
  /** AutoMod has removed it, together with the other items that have this ID */
  autoModAct?: string;
}

/** Has the most recently deleted items first. */
export interface CommunityTrashPage {
  items: CommunityTrashItem[];
  /** for the next page; absent on the last one */
  continuationToken?: string;
}

export interface CommunityUpdated {
  communityId: string;
  name: string;
  description: string | null;
  /** file ID of its icon */
  avatar: string | null;
  /** a file ID */
  banner: string | null;
  messageRetentionDays: number | null;
  fileRetentionDays: number | null;
  logRetentionDays: number | null;
  ownerId?: string;
  language?: string;
}

/** What one user says about a message or user. */
export interface Complaint {
  /** null: hidden, or a deleted account */
  reporterId: string | null;
  category: "spam" | "harassment" | "inappropriate" | "impersonation" | "illegal" | "other";
  comment: string;
  createdAt: string;
}

export interface CompleteCommand {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  /** in a thread */
  parentMessageId?: string | null;
  commandId: string;
  /** its name, after that of its group */
  subcommand?: string[];
  options?: OptionValue[];
  /** the user or message, for commands of these types */
  targetId?: string | null;
  /** only in `command.complete` */
  focused?: string;
  /** by default en-US */
  locale?: string;
  /** interactionAnswered repeats it */
  nonce?: string;
}

/** A button, a select menu or a text input. Its texts are plain. */
export interface Component {
  type: "BUTTON" | "STRING_SELECT" | "USER_SELECT" | "ROLE_SELECT" | "MENTIONABLE_SELECT" | "CHANNEL_SELECT" | "TEXT_INPUT";
  /** means something only to the bot */
  id?: number;
  /** unique in the message or modal; a link has none */
  customId?: string;
  style?: "PRIMARY" | "SECONDARY" | "SUCCESS" | "DANGER" | "LINK" | "SHORT" | "PARAGRAPH";
  disabled?: boolean;
  /** of a button */
  label?: string;
  /** as in a Reaction */
  emoji?: string;
  /** what a button of the style LINK opens */
  url?: string;
  /** of a select menu or a text input */
  placeholder?: string;
  /** of a select menu; by default 1 */
  minValues?: number;
  /** of a select menu; by default 1 */
  maxValues?: number;
  /** of STRING_SELECT */
  options?: SelectOption[];
  defaultValues?: DefaultValue[];
  /** TEXT, VOICE, FORUM, CATEGORY or THREAD; empty: all */
  channelTypes?: string[];
  /** the initial text of a text input */
  value?: string;
  minLength?: number;
  /** of a text input; by default 4,000 */
  maxLength?: number;
  /** a text input, or a select menu in a modal, may stay empty */
  optional?: boolean;
}

export interface ConfirmEmail {
  token: string;
}

/** Answers `voice.test`. */
export interface ConnectionTest {
  /** see VoiceInfo */
  url?: string;
  /** Has one token each for UDP, TCP and TURN. It opens an empty room for a minute, in which its holder can neither send nor receive anything. */
  tokens: string[];
  /** the operator runs the media server, which then counts as the only node */
  isExternal: boolean;
  /** the media server has answered a request of this server */
  isReachable: boolean;
  /** the node's position by name, from 1 */
  node: number;
  nodeCount: number;
  /** see ConsoleNode, which has the name for those who may know it */
  nodeId: string;
}

/** Says whether to ask the caller about `publishesImported` of PrivacySettings. Setting that field answers it. */
export interface ConsentQuestion {
  /** published channels with imported messages of the caller; empty: don't ask */
  channelIds: string[];
}

/** The data of the administrators' dashboard, which shows what the cluster is doing right now. */
export interface Console {
  at: string;
  nodeCount: number;
  /** the first 24, by name */
  nodes: ConsoleNode[];
  /** of all nodes */
  total: ConsoleFigures;
  /** the 8 busiest, the busiest first */
  channels: ConsoleChannel[];
  /** Counts the new messages of the last 15 minutes, in periods of 10 seconds. The last period is still running. */
  messages: number[];
  /** number of the last period in `messages`: its Unix time divided by 10 s */
  lastPeriod: number;
  /** How long requests waited for their turn. */
  mailboxWait: ConsoleTimes;
  /** how long the database took to store queued rows */
  commitTime: ConsoleTimes;
  /** the last 12, newest first */
  events: ConsoleEvent[];
}

/** A busy channel. The client can look up its name with the operation channel.get. */
export interface ConsoleChannel {
  id: string;
  /** messages */
  perMinute: number;
}

/** A change of the cluster. The fields after `name` are only for MOVED. */
export interface ConsoleEvent {
  type: "STARTED" | "STOPPED" | "FAILED" | "MOVED";
  at: string;
  /** ID of the node */
  node: string;
  /** of the node */
  name: string;
  /** ID of the node that had the work before */
  from?: string;
  /** name of the node in `from` */
  fromName?: string;
  /** how many channels, users and the like have moved, by kind */
  actors?: Record<string, number>;
  /** the channel that moved last */
  channel?: string;
  /** the longest time that one of them needed to load */
  slowestMs?: number;
}

/** The statistics of one node, or the sums over all nodes. */
export interface ConsoleFigures {
  /** of clients */
  connections: number;
  /** sessions that wait for a client whose connection broke */
  resumable: number;
  /** how many channels, users and the like are in memory, by kind */
  actors: Record<string, number>;
  /** running calls in channels and direct message groups */
  calls: number;
  /** screen shares that are being recorded */
  recordings: number;
  /** rows that wait to be written to the database */
  queuedRows: number;
  /** database connections in use */
  databaseUsed: number;
  /** size of the connection pools */
  databaseCapacity: number;
}

/** A node of the cluster. */
export interface ConsoleNode {
  /** new after each start */
  id: string;
  name: string;
  /** UNKNOWN: the fields below are empty */
  state: "ACTIVE" | "DRAINING" | "UNKNOWN";
  version: string;
  startedAt: string | null;
  /** CPU usage of the server: 0 is idle, 1 means that all its processors are busy */
  processor: number;
  /** bytes that the server uses for its data */
  memory: number;
  /** Has the messages per minute of each of the node's 64 busiest channels, the busiest first. */
  rates: number[];
  figures: ConsoleFigures;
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
  /** first contacts in the 24 hours before the alert */
  unanswered: number;
  accountCreatedAt: string;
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
  name: string;
  memberIds?: string[];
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
  /** If true, members must be added to the channel. */
  isPrivate: boolean;
  name: string;
  communityId: string;
  type: "TEXT" | "VOICE";
  /** accepted and ignored */
  position?: number | null;
  /** at most 6 hours; a fraction is cut off */
  slowmodeSeconds?: number | null;
  /** the channel gets its permissions */
  categoryId?: string | null;
  topic?: string | null;
  /** of a voice channel; 0: none */
  userLimit?: number | null;
  /** Without `overwrites`, the channel gets the overrides of this preset, as in `override.set`. */
  preset?: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM" | "STAGE" | null;
  /** The channel's first overrides. Without them and a `preset` other than NORMAL, the channel is synced with its category. */
  overwrites?: Override[] | null;
}

export interface CreateCommunity {
  name: string;
  description?: string | null;
  /** file ID of an image that the caller has uploaded */
  avatar?: string | null;
  /** file ID of an image that the caller has uploaded */
  banner?: string | null;
  /** Chooses the first categories, channels and permissions. Without one, there is only the channel "general". */
  template?: "FRIENDS" | "CLUB" | "PUBLIC" | null;
  /** of the community and its template; null: English */
  language?: string | null;
  /** Replaces `template`. It is a link such as https://discord.new/CODE, or the JSON of a template. */
  discordTemplate?: string | null;
  /** the caller also becomes its owner */
  owned?: boolean | null;
}

export interface CreateCommunityInvite {
  communityId: string;
  /** absent: no limit */
  maxUses?: number | null;
  /** as in `invite.create` */
  validUntil?: string | null;
}

export interface CreateDirect {
  userIds: string[];
  name?: string | null;
  isGroup?: boolean | null;
}

export interface CreateDiscordImport {
  /** a link such as https://discord.new/CODE */
  template?: string;
  token?: string;
  /** optional if the bot has only one */
  guildId?: string;
  history?: boolean;
  reread?: boolean;
  skipReactions?: boolean;
  /** implies `reread` */
  removeDeleted?: boolean;
}

export interface CreateEmoji {
  communityId: string;
  name: string;
  fileId: string;
}

export interface CreateEvent {
  communityId: string;
  name: string;
  description?: string;
  channelId?: string | null;
  location?: string;
  coverId?: string | null;
  schedule: Schedule;
  /** a request with the same nonce returns the first event */
  nonce?: string;
}

export interface CreateForum {
  /** If true, members must be added to the channel. */
  isPrivate: boolean;
  name: string;
  communityId: string;
  type: "TEXT" | "VOICE";
  /** accepted and ignored */
  position?: number | null;
  /** at most 6 hours; a fraction is cut off */
  slowmodeSeconds?: number | null;
  /** the channel gets its permissions */
  categoryId?: string | null;
  topic?: string | null;
  /** of a voice channel; 0: none */
  userLimit?: number | null;
  /** Without `overwrites`, the channel gets the overrides of this preset, as in `override.set`. */
  preset?: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM" | "STAGE" | null;
  /** The channel's first overrides. Without them and a `preset` other than NORMAL, the channel is synced with its category. */
  overwrites?: Override[] | null;
}

export interface CreateImport {
  source: "slack" | "mattermost" | "discord";
  fileName: string;
  /** at most 100 GiB */
  fileSize: number;
  fileModifiedAt: string;
  /** For Slack, `name` is the name of the new community. For Mattermost, it names the old server, to distinguish the imports of several servers. Discord imports do not use it. */
  name?: string;
  /** Discord: every member can read the channels */
  public?: boolean;
}

export interface CreateInstanceRole {
  name: string;
  actions: Action[];
}

export interface CreateInvite {
  /** absent: no limit */
  maxUses?: number | null;
  /** Milliseconds since 1970, or a date as text that JavaScript can parse. A date without a time means the end of that day. Absent: no limit. */
  validUntil?: string | null;
  /** users of the invite join them */
  communityIds: string[];
}

export interface CreateMemberNote {
  communityId: string;
  userId: string;
  text: string;
}

export interface CreatePoll {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  parentMessageId?: string | null;
  question: string;
  answers: PollAnswer[];
  multiple?: boolean;
  /** by default 24 */
  durationHours?: number | null;
  /** as in `message.send` */
  nonce?: string;
  /** as in `message.send` */
  delayed?: boolean;
}

export interface CreatePost {
  channelId: string;
  /** the title */
  name: string;
  tagIds?: string[];
  spans: SpanInput[];
  attachments?: string[];
  /** chosen by the client, so that a retry starts no second post */
  nonce?: string;
  /** as in `message.send` */
  delayed?: boolean;
  /** the message notifies no one */
  silent?: boolean;
  /** only for bots and webhooks */
  rich?: RichContent | null;
}

export interface CreateRole {
  communityId: string;
  name: string;
  actions: Action[];
  /** Says that `actions` is the complete list. Without it, the role also gets or keeps the actions that were split from older ones, such as ATTACH_FILES from CREATE_MESSAGE, if the request seems not to know them. */
  exactActions?: boolean | null;
  /** Decides about REPLY_IN_THREADS in `actions`. Without it, that comes and goes with CREATE_MESSAGE. */
  replyInThreads?: boolean | null;
  /** default: the lowest above Member */
  position?: number | null;
  color?: string | null;
  /** default: true */
  hoist?: boolean | null;
  mentionable?: boolean | null;
  selfAssignable?: boolean | null;
  /** empty: none */
  group?: string | null;
  /** applies to the whole group */
  pickOne?: boolean | null;
}

export interface CreateSemaphoreImport {
  databaseUrl: string;
  /** JWT_REFRESH_SECRET of the old server; with it, users stay logged in */
  refreshSecret?: string;
  fileName?: string;
  fileSize?: number;
  fileModifiedAt?: string;
}

export interface CreateSound {
  communityId: string;
  name: string;
  emoji?: string | null;
  fileId: string;
}

export interface CreateUpload {
  key: string;
  filename: string;
  mimeType?: string;
  /** bytes */
  size: number;
  /** as in `file.upload` */
  resourceType: string;
  /** as in `file.upload` */
  resourceId?: string;
  /** alt text */
  description?: string;
  /** of a voice message */
  durationMs?: string;
  /** of a voice message */
  waveform?: string;
}

export interface CreateWebhook {
  channelId: string;
  name: string;
  avatarId?: string | null;
  avatarUrl?: string | null;
  /** SEMAPHORE if absent */
  style?: "DISCORD" | "SEMAPHORE";
}

/** An image that members can use in the messages and reactions of their community. Messages refer to it by its ID and keep that ID when it is deleted, so clients show the text of a span whose emoji they don't find. */
export interface CustomEmoji {
  id: string;
  communityId: string;
  /** without colons */
  name: string;
  fileId: string;
  /** null: the account was deleted */
  createdBy: string | null;
  createdAt: string;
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
  subscriptions: PushSubscription[];
  count: number;
  pushEnabled: boolean;
}

export interface DeclineApplications {
  communityId: string;
  /** The IDs of the applications in `report.list`. */
  reportIds: string[];
  /** the applicants see it */
  reason?: string;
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
  type: "USER" | "ROLE" | "CHANNEL";
  id: string;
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
  id: string;
  /** absent: a global command */
  communityId?: string | null;
}

export interface DeleteCommunity {
  id: string;
}

export interface DeleteCommunityInvite {
  communityId: string;
  code: string;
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
  roleId: string;
  /** With "true", users who have the role lose it. The caller must be allowed to take it from each of them. */
  force?: "true" | "false";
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
  keepReplies?: boolean;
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
  name: string;
  /** Means that the import fails until the community is restored or purged. A purged one is imported anew. */
  isTrashed: boolean;
}

/** A time in which the server deletes no content automatically. */
export interface DeletionPause {
  reason: "RESTORE" | "CLOCK_JUMP" | "CLOCK_SKEW" | "PROBATION";
  until: string;
}

export interface DescribeMembers {
  communityId: string;
  userIds: string[];
  /** also return the longest-serving person with the role Community Admin */
  firstAdmin?: boolean;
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

export interface DirectClosed {
  directMessageGroupId: string;
  closed: boolean;
}

/** A DM or group DM as its members see it. */
export interface DirectGroup {
  id: string;
  /** null: it has none */
  name: string | null;
  /** file ID of a group's icon */
  avatar: string | null;
  /** false for a one-to-one conversation */
  isGroup: boolean;
  createdAt: string;
  members: DirectMember[];
  lastMessage: LastDirectMessage | null;
  /** Set in a one-to-one conversation if the account of the other user was deleted. */
  otherUserDeleted?: boolean;
}

/** A member of a group. */
export interface DirectMember {
  /** of the membership */
  id: string;
  groupId: string;
  userId: string;
  joinedAt: string;
  user: DirectUser;
}

/** The answer to `dm.refusal`. */
export interface DirectRefusal {
  /** DM_NOT_ACCEPTED or DM_OWN_PRIVACY; absent if the settings allow them */
  reason?: string;
}

/** The public profile of a group's member. */
export interface DirectUser {
  id: string;
  username: string;
  displayName: string | null;
  /** a file ID, not a URL */
  avatarUrl: string | null;
  bot?: boolean;
}

export interface DisconnectVoice {
  communityId: string;
  userId: string;
}

/** The reply to `import.discordBot`. */
export interface DiscordBot {
  /** also its client ID */
  applicationId: string;
  name: string;
  /** adds it to a guild as an administrator */
  installUrl: string;
  hasMembersIntent: boolean;
  hasContentIntent: boolean;
  /** at most 200 */
  guilds: DiscordGuild[];
}

/** Fields of a Discord command that have no effect here. */
export interface DiscordCommandFields {
  permissions?: string;
  contexts?: number[];
  integrationTypes?: number[];
  nsfw?: boolean;
}

/** A server on Discord that has the bot. */
export interface DiscordGuild {
  id: string;
  name: string;
  isAdministrator: boolean;
}

/** A snowflake in decimal digits. */
export interface DiscordID {
  id: string;
}

/** Says what an import reads from Discord's API: either a template or a guild. */
export interface DiscordSource {
  /** its code */
  template?: string;
  guildId?: string;
  history?: boolean;
  /** also the messages that earlier imports have read, for their edits and reactions */
  reread?: boolean;
  /** they wait for a later import */
  skipReactions?: boolean;
  /** with `reread`: the messages that were deleted on Discord since their import */
  removeDeleted?: boolean;
  consent?: ImportConsent;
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
  /** problems first, then notes */
  findings: Finding[];
  /** requests within five seconds share their findings */
  checkedAt: string;
  clientAddress: string;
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
  /** how many messages were checked */
  checked: number;
  /** how many of the checked messages the rule caught */
  caught: number;
  /** further ones that match, but whose authors are exempt */
  exempt: number;
  /** up to 100 messages and names of their authors, newest first */
  hits: DryRunHit[];
}

/** A message or a name that a rule would have caught. */
export interface DryRunHit {
  /** null: the rule caught `authorName` */
  message: MessageRef | null;
  authorName: string;
  /** without formats; shortened */
  text: string;
  /** in normalized form; empty for rules that don't look at text */
  matched: string;
}

export interface EditAnswer {
  id: string;
  /** The answer's ID, or "original", as in `interaction.getAnswer`. */
  messageId: string;
  /** the body of message.edit */
  content: unknown;
}

export interface EditMessage {
  id: string;
  spans?: SpanInput[] | null;
  attachments?: string[] | null;
  /** only for bots and webhooks */
  rich?: RichContent | null;
}

/** Counts the emails of the last 24 hours. */
export interface EmailDeliveries {
  sent: number;
  queued: number;
  failed: number;
  /** of the newest email that wasn't sent */
  lastError: string | null;
}

/** What an owner has saved with `email.saveSettings`, except for the password. */
export interface EmailSettings {
  host: string;
  port: number;
  tls: "starttls" | "tls" | "none";
  username: string;
  from: string;
  publicUrl: string;
}

/** Describes how the server sends email. */
export interface EmailStatus {
  /** host and port; empty: email is not set up */
  server: string;
  from: string;
  deliveries: EmailDeliveries;
  /** so owners can't change it */
  isSetByFlags: boolean;
  /** what an owner has saved; null if flags win */
  settings: EmailSettings | null;
  /** of --public-url, which wins over that of settings; may be empty */
  publicUrl: string;
}

/** A card in a message, such as the report of a program or the preview of a page. All fields may be absent. */
export interface Embed {
  author?: string;
  authorUrl?: string;
  title?: string;
  /** of the title */
  url?: string;
  description?: string;
  /** 0xRRGGBB; 0: none */
  color?: number;
  fields?: EmbedField[];
  /** shown below the text */
  image?: EmbedPicture;
  /** shown beside the text */
  thumbnail?: EmbedPicture;
  footer?: string;
  /** shown beside the footer */
  time?: string;
  /** only for the program that wrote it; don't show it */
  authorIconUrl?: string;
  /** only for the program that wrote it; don't show it */
  footerIconUrl?: string;
  /** Makes the embed a link preview. It is the address as it stands in the text of the message. The texts of a preview are plain. The preview of a direct link to an image has only `link` and `image`. */
  link?: string;
  /** name of the website of a link preview */
  site?: string;
  /** An attachment that plays in a silent loop in place of a preview's `image`. Discord's GIFs are such videos. */
  videoId?: string;
}

/** A row of an embed, or a cell if it is inline. */
export interface EmbedField {
  name?: string;
  value?: string;
  inline?: boolean;
}

/** A picture of an embed. Clients show the file. If there is none, they show the URL as a link. */
export interface EmbedPicture {
  /** an attachment of the message, or a fetched file of type LINK_PREVIEW */
  fileId?: string;
  url?: string;
  /** Says that this server has the picture at the path of URL, below /api/cdn. Clients load only that path. */
  isLocal?: boolean;
  /** only for fetched and local pictures */
  mimeType?: string;
  /** pixels; only for fetched and local pictures */
  width?: number;
  /** as for `width` */
  height?: number;
}

/** Has a new or changed custom emoji. */
export interface EmojiChanged {
  communityId: string;
  emojiId: string;
  emoji: CustomEmoji;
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
  /** with VALIDATION_FAILED */
  brokenRules?: BrokenRule[];
  /** with LAST_ADMIN: their names, if the caller may know them */
  communities?: string[];
  /** with SECOND_FACTOR_REQUIRED */
  secondStep?: SecondStep;
  /** with FILE_TOO_LARGE */
  maxBytes?: number;
  /** with FILE_TYPE_NOT_ALLOWED, if the server refuses it everywhere */
  mimeType?: string;
  /** with IMPORT_SOURCE_UNREACHABLE: host and port */
  address?: string;
  /** with IMPORT_SOURCE_UNREADABLE: what the database or its driver says */
  diagnosis?: string;
  /** with VALIDATION_FAILED: the bad element of a list */
  entry?: string;
  /** with AUTOMOD_BLOCKED */
  autoMod?: AutoModBlock;
  /** with ACCOUNT_BANNED, for a login with correct credentials */
  ban?: ServerBan;
}

/** Says that a new account shares a network with a banned one. That proves nothing, so the server never acts on it. */
export interface EvasionHint {
  userId: string;
  bannedId: string;
  /** false: `bannedId` is banned from the community */
  fromServer: boolean;
  /** that use the network, besides these two */
  otherAccounts: number;
}

/** What the first screen needs of an open event. */
export interface EventSummary {
  id: string;
  channelId: string | null;
  name: string;
  status: "scheduled" | "active";
  startsAt: string;
}

/** A copy of a message or a profile. Those who see the report can download its files, even deleted ones. */
export interface Evidence {
  /** when the message was sent or edited, or the profile was copied */
  at: string;
  /** of the accused at that time */
  name?: string;
  /** plain: a thread's name, the texts of a profile, or what AutoMod has checked */
  text?: string;
  /** with the description of polls, embeds and stickers */
  spans?: Span[];
  files?: Attachment[];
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

/** Describes how the caller can log in. */
export interface Factors {
  hasPassword: boolean;
  /** null: no authenticator app */
  authenticatorAddedAt: string | null;
  backupCodesLeft: number;
  /** the server suspends the privileges of users without a second factor */
  required: boolean;
  passkeys: Passkey[];
  /** passkeys work only on pages with this host name */
  passkeyDomain: string;
  /** Asks clients to reauthenticate before they give someone access, which would otherwise begin a probation. */
  isLoginStale?: boolean;
}

/** What a user has entered into a field of a modal: one text, or the selected values. */
export interface FieldValue {
  customId?: string;
  values?: string[];
}

/** Describes an uploaded file. */
export interface File {
  id: string;
  filename: string;
  mimeType: string;
  fileType: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  /** bytes */
  size: number;
  /** SHA-256 in hex */
  checksum: string;
  uploadedById: string | null;
  uploadedAt: string;
  deletedAt: string | null;
  resourceType: "USER_AVATAR" | "USER_BANNER" | "COMMUNITY_BANNER" | "COMMUNITY_AVATAR" | "MESSAGE_ATTACHMENT" | "CUSTOM_EMOJI" | "REPLAY_CLIP" | "GROUP_AVATAR" | "MESSAGE_AVATAR" | "LINK_PREVIEW" | "SOUNDBOARD_SOUND" | "EVENT_COVER";
  /** the user whose avatar or banner it is */
  fileUserId: string | null;
  /** the community whose avatar or banner it is */
  fileCommunityId: string | null;
  /** the message that shows it */
  fileMessageId: string | null;
  /** LOCAL, S3, AZURE_BLOB or GCS */
  storageType: string;
  /** only for a voice message */
  memo?: Memo;
  /** alt text */
  description?: string;
}

/** Describes a file without its content. */
export interface FileMetadata {
  id: string;
  filename: string;
  mimeType: string;
  fileType: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  /** bytes */
  size: number;
  hasThumbnail: boolean;
}

export interface FindMessages {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  messageIds?: string[];
  seqs?: number[];
}

/** The result of one of the checks of rookery doctor. Its texts are English, and can change with any release. */
export interface Finding {
  /** a note is a problem, unless it is intended */
  state: "ok" | "note" | "problem";
  subject: string;
  text: string;
  remedy?: string;
}

/** Finishes an attempt. */
export interface FinishSSO {
  ticket: string;
  /** to which the provider has sent the browser */
  callbackUrl: string;
}

export interface FollowUp {
  id: string;
  private?: boolean;
  /** the body of message.send, without the conversation */
  content: unknown;
}

/** A thread or post to which the caller has subscribed. */
export interface FollowedThread {
  /** of its first message */
  id: string;
  channelId: string;
  /** its name, or else the start of its first message; may be empty */
  title: string;
}

/** A user who is subscribed to a thread. */
export interface Follower {
  userId: string;
  since: string;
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
  /** oldest first */
  names: string[];
  /** owners can delete them, if they are this server's */
  isDataFolder: boolean;
  /** false: another server's, or from before a restore */
  isOwn: boolean;
}

/** Has the settings of a text channel in which every message outside of threads is a post: it has a NamedThread. */
export interface Forum {
  /** formatted like a message */
  guidelines: string;
  tags: ForumTag[];
  /** then only `post.create` and webhooks can start a post */
  tagRequired: boolean;
  defaultSort: "ACTIVITY" | "CREATION";
}

/** A label for the posts of a forum. */
export interface ForumTag {
  id: string;
  name: string;
  /** only members with MANAGE_THREADS can add it to a post or remove it */
  moderated: boolean;
}

export interface ForwardMessage {
  /** the destination, unless it is a DM */
  channelId?: string | null;
  /** the destination, unless it is a channel */
  directMessageGroupId?: string | null;
  /** the original */
  messageId: string;
  /** Chosen by the client. A retry with the same nonce stores nothing and returns the first message. */
  nonce?: string;
  /** Marks a retry, or a request that has waited in the client, as in message.send. */
  delayed?: boolean;
}

/** Says where the content of a forwarded message was written first. All fields may be absent. */
export interface Forwarded {
  /** name of a person or channel, such as "#general" */
  from?: string;
  sentAt?: string;
  /** of the original, if it is on this server */
  channelId?: string;
  /** of the original */
  messageId?: string;
  /** the name of the original's thread */
  title?: string;
  /** the original was deleted, so the forward has lost its content */
  deleted?: boolean;
}

/** The reply to `member.browse`. */
export interface FoundMembers {
  members: Membership[];
  /** on all pages; counted only for the first */
  total: number;
}

/** A message that a search has found. In a direct message group, `channelName` is empty. */
export interface FoundMessage {
  id: string;
  /** null in a DM */
  channelId: string | null;
  /** null in a channel */
  directMessageGroupId: string | null;
  /** null: the account was deleted */
  authorId: string | null;
  sentAt: string;
  /** null: never edited */
  editedAt: string | null;
  deletedAt: string | null;
  /** number of files that the author has yet to upload */
  pendingAttachments: number | null;
  /** the text of all spans */
  searchText: string | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  /** for thread replies: the message that the thread belongs to */
  parentMessageId: string | null;
  /** if the request had one */
  clientNonce?: string;
  /** of the thread below the message */
  replyCount: number;
  /** of the thread below the message */
  lastReplyAt: string | null;
  /** the text, in parts */
  spans: Span[];
  reactions: Reaction[];
  attachments: Attachment[];
  /** the original of an inline reply; absent with `replyToDeleted` */
  replyToId?: string;
  /** what to show of that original; present with `replyToId` */
  replyTo?: Quote;
  /** the message is an inline reply whose original was deleted */
  replyToDeleted?: boolean;
  /** the inline reply counts as a mention of the original's author */
  replyNotifies?: boolean;
  /** absent in most messages */
  extra?: MessageExtra;
  /** the previews in `extra`, in Semaphore Chat's form */
  linkPreviews?: LinkPreview[];
  /** the webhook that sent it; derived from `extra` */
  webhook?: MessageWebhook;
  channelName: string;
}

/** A friend of the caller. */
export interface Friend {
  id: string;
  username: string;
  /** OWNER: an instance owner */
  role: "OWNER" | "USER";
  /** a file ID */
  avatarUrl: string | null;
  /** a file ID */
  bannerUrl: string | null;
  /** null: the user has never connected */
  lastSeen: string | null;
  displayName: string | null;
  bio: string | null;
  /** a text that the user has set */
  status: string | null;
  /** the author of imported messages, who has no account yet */
  placeholder?: boolean;
  bot?: boolean;
  friendshipId: string;
}

/** An unanswered friend request with both users. */
export interface FriendRequest {
  id: string;
  userAId: string;
  userBId: string;
  createdAt: string;
  status: "PENDING" | "ACCEPTED" | "BLOCKED";
  userA: PublicUser;
  userB: PublicUser;
}

/** Contains the unanswered requests of the caller. */
export interface FriendRequests {
  sent: FriendRequest[];
  received: FriendRequest[];
}

/** The relation between the caller and another user. All fields are null when there is none. */
export interface FriendStatus {
  status: "PENDING" | "ACCEPTED" | "BLOCKED" | null;
  friendshipId: string | null;
  /** of a request, seen from the caller */
  direction: "sent" | "received" | null;
}

/** A friendship or a request for one. `userAId` sent the request to `userBId`. */
export interface Friendship {
  id: string;
  userAId: string;
  userBId: string;
  createdAt: string;
  status: "PENDING" | "ACCEPTED" | "BLOCKED";
}

export interface FriendshipUpdated {
  /** the other user */
  userId: string;
  friendshipId: string;
  /** null: the friendship or the request has ended */
  status: "PENDING" | "ACCEPTED" | null;
  /** of a request, seen from the user who gets the event */
  direction: "sent" | "received" | null;
}

/** A result of the GIF search. To send it, send a message whose text is its URL. */
export interface GIF {
  id: string;
  title: string;
  /** at the provider */
  url: string;
  /** of a small version, on this server; works for at least an hour, without a login */
  previewUrl: string;
  width: number;
  height: number;
}

/** A page of GIFs. */
export interface GIFPage {
  results: GIF[];
  /** absent on the last page */
  next?: string;
  /** the name that clients show with the results */
  provider: string;
}

export interface Gap {
  /** streams in which messages may be missing, or that may have been deleted */
  messages: string[];
  /** streams in which only changes, such as edits, deletions and reactions, may be missing */
  changes: string[];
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
  permissions?: string;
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
  userId: string;
  channelId: string;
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
  id: string;
  /** at most 100 */
  limit?: number;
  /** from the previous page */
  continuationToken?: string;
  /** "newer"; any other value means older */
  direction?: string;
}

export interface GetDirectRefusal {
  id: string;
}

export interface GetDiscordID {
  kind: "user" | "community" | "category" | "channel" | "role" | "message" | "thread" | "webhook";
  /** for a thread, of its first message */
  id: string;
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
  /** the DM's ID */
  roomId: string;
  /** not used */
  name?: string | null;
  /** The lifetime of the token in seconds: 3600 by default, and at most 21600. */
  ttl?: number | null;
}

export interface GetInstanceRoles {
  userId: string;
}

export interface GetInstanceSettings {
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
  userId: string;
  communityId: string;
}

export interface GetMessage {
  id: string;
}

export interface GetMyPermissions {
  id: string;
}

export interface GetOnboarding {
}

export interface GetOutline {
  communityId: string;
}

export interface GetOverrides {
  id: string;
}

export interface GetPasskeyChallenge {
  /** of a SecondStep; empty: the passkey is the only step */
  ticket?: string;
}

export interface GetPost {
  id: string;
}

export interface GetPresence {
  /** a malformed ID counts as offline */
  userId?: string;
}

export interface GetPresences {
  userIds?: string;
}

export interface GetPublicSettings {
}

export interface GetPublicationStatus {
  id: string;
}

export interface GetRaidProtection {
  communityId: string;
}

export interface GetRoster {
  communityId: string;
  offset?: number;
  limit?: number;
  /** lists only those who see it, as the caller must */
  channelId?: string | null;
}

export interface GetStart {
  /** The community that the client shows. The reply never omits the channels of this community. */
  communityId?: string;
  /** With "any", a channel's unread count is 0 or 1, which is much faster, and its last read message may be a deleted one. */
  unread?: "count" | "any";
  /** With "true", the reply has `screen`, and its channels have no last read message. Older servers ignore it. */
  screen?: "true" | "false";
  /** `channels` of StartDigests from an earlier reply whose lists the client has stored. It needs `screen`. */
  knownChannels?: string;
  /** `permissions` of StartDigests from an earlier reply whose list the client has stored. It needs `screen`. */
  knownPermissions?: string;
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

export interface GetUserFactors {
  id: string;
}

export interface GetUserStorage {
  userId: string;
}

export interface GetUsers {
  userIds?: string;
}

export interface GetVoiceToken {
  /** not used, but clients must send it */
  identity: string;
  /** the channel's ID */
  roomId: string;
  /** not used */
  name?: string | null;
  /** The lifetime of the token in seconds: 3600 by default, and at most 21600. */
  ttl?: number | null;
}

export interface GetWebhook {
  webhookId: string;
}

export interface GroupMembers {
  directMessageGroupId: string;
  /** all members; a receiver who is not among them has left */
  userIds: string[];
  name: string | null;
  /** file ID of the group's icon */
  avatar: string | null;
}

/** VoiceNoted for direct message groups. */
export interface GroupVoiceNoted {
  success: boolean;
  message: string;
  dmGroupId: string;
}

/** Lists the users in the call of a direct message group. */
export interface GroupVoiceUsers {
  dmGroupId: string;
  users: VoiceUser[];
  count: number;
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
  id: string;
  source: "slack" | "mattermost" | "discord" | "semaphore";
  /** as in `import.create`; for Semaphore: address and name of the old database */
  name: string;
  /** with the source discord: every member can read the channels */
  public: boolean;
  fileName: string;
  /** 0: nothing is uploaded */
  fileSize: number;
  fileModifiedAt: string;
  /** numbered parts only; also the number of the next one */
  receivedParts: number;
  /** also the offset of the next part */
  receivedBytes: number;
  state: "UPLOADING" | "CHECKING" | "READY" | "IMPORTING" | "DONE" | "FAILED";
  /** what the export has; null until the server has checked it */
  found: ImportCount[];
  /** null until the server has checked the export */
  preview: ImportPreview | null;
  /** only in the states CHECKING and IMPORTING; null until a node works on it */
  progress: ImportProgress | null;
  /** only in the state DONE */
  result: ImportResult | null;
  /** only in the state FAILED */
  error: string | null;
  createdAt: string;
  /** only if it reads from an API instead of a file */
  discord?: DiscordSource;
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
  /** in the plural, such as messages */
  kind: string;
  count: number;
}

/** Estimates how much of an import is older than the retention periods here, which will delete it. */
export interface ImportExpiry {
  messages: number;
  /** messages that stay, but lose any files that they have */
  losingFiles: number;
}

/** What the check of an export predicts. */
export interface ImportPreview {
  /** in English: how the archive is damaged; empty: it is intact */
  damage: string;
  /** Means that the preview has read only some messages of each channel, so `misplaced` is a lower bound. */
  isSampled?: boolean;
  /** Counts the messages that will appear below newer ones, because those are already here. */
  misplaced: number;
  /** names of the channels that get the most of them */
  misplacedIn: string[];
  /** why records will be repaired or left out */
  reasons: ImportReason[];
  expiring?: ImportExpiry;
  permissions?: PermissionReview;
  deleted?: DeletedCommunity[];
}

/** Says how far a running import has got. `share` starts at 0 in each phase. In the phase COPYING, the server joins the uploaded parts into one temporary file. Imports from Discord's API have the phases STRUCTURE and FETCHING, and after IMPORTING, when the messages can be read, REACTIONS and FILES. */
export interface ImportProgress {
  phase: "COPYING" | "CHECKING" | "IMPORTING" | "STRUCTURE" | "FETCHING" | "REACTIONS" | "FILES";
  /** from 0 to 1 */
  share: number;
  /** an estimate; 0: not known yet */
  secondsLeft: number;
  /** of all phases */
  totalShare?: number;
  totalSecondsLeft?: number;
  /** until it continues after a rate limit or an outage */
  waitSeconds?: number;
}

/** Says why records were repaired or left out. */
export interface ImportReason {
  kind: string;
  /** false: they were repaired */
  leftOut: boolean;
  /** they are messages that appear below newer ones; `leftOut` is false */
  misplaced: boolean;
  /** English */
  text: string;
  count: number;
  /** locations in the export (not channels) of the first few of these records */
  places: string[];
}

/** What has happened to the records of an export. */
export interface ImportResult {
  kinds: ImportedKind[];
  reasons: ImportReason[];
  expiring?: ImportExpiry;
  /** the first 20 that this import has created */
  communityIds?: string[];
  /** downloads that have failed, and that the next import tries again */
  missing?: number;
  /** messages that `removeDeleted` of DiscordSource would have removed */
  removable?: number;
  removed?: number;
  permissions?: PermissionReview;
}

/** Counts records of a kind. Each record counts as imported, known or left out. */
export interface ImportedKind {
  kind: string;
  imported: number;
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
  id: string;
  name: string;
  description: string | null;
  registrationMode: "OPEN" | "INVITE_ONLY" | "CLOSED";
  /** with INVITE_ONLY: invites to a community let people register */
  memberInvites: boolean;
  createdAt: string;
  updatedAt: string;
  /** the storage quota that each new user gets */
  defaultStorageQuotaBytes: number;
  maxFileSizeBytes: number;
  /** for web push (RFC 8292); null: push is off */
  vapidPublicKey: string | null;
  /** URL or mail address of the operator */
  vapidSubject: string | null;
  /** for messages with their files; null: no limit */
  messageRetentionDays: number | null;
  /** for the files of messages; null: as long as their messages */
  fileRetentionDays: number | null;
  /** for moderation logs and old logins; null: no limit */
  logRetentionDays: number | null;
  /** communities can publish channels on the web */
  allowsPublishing?: boolean;
  /** where visitors of those pages report abuse */
  publicContact?: string;
  /** How many accounts the publications of one member can create in 24 hours. */
  visitorsPerDay?: number;
  /** The limit that invites show as `accountsPerDay` of Invite. */
  invitedPerDay?: number;
  /** How many strangers a user can approach in a day without an answer. An account under a day old gets a quarter. 0: no limit. Absent: no limit, because the server was upgraded and its owners haven't decided yet. */
  firstContactsPerDay?: number;
}

/** Contains counts for administrators. */
export interface InstanceStats {
  totalUsers: number;
  totalCommunities: number;
  totalChannels: number;
  /** without deleted ones */
  totalMessages: number;
  activeInvites: number;
  bannedUsers: number;
}

/** Says how much all users store, and describes the machine. */
export interface InstanceStorage {
  totalStorageUsedBytes: number;
  totalFileCount: number;
  totalUserCount: number;
  averageStoragePerUserBytes: number;
  userStorageDistribution: StorageDistribution;
  storageByType: TypeStorage[];
  defaultQuotaBytes: number;
  maxFileSizeBytes: number;
  /** they use 75 to 90 % of their quota */
  usersApproachingQuota: number;
  /** they use 90 % or more */
  usersOverQuota: number;
  server: Machine;
}

export interface Interaction {
  id: string;
  type: "COMMAND" | "AUTOCOMPLETE" | "COMPONENT" | "MODAL";
  /** replaces the bot's token in the routes of Discord's API for answers */
  token: string;
  botId: string;
  user: Author;
  locale: string;
  communityId?: string;
  channelId?: string;
  directMessageGroupId?: string;
  parentMessageId?: string;
  /** in the conversation */
  userActions: Action[];
  botActions: Action[];
  /** The user lacks a second factor that the server requires, so their roles may allow more than `userActions`. */
  userLacksFactor?: boolean;
  /** The bot's privileges are suspended for lack of a second factor, so its roles may allow more than `botActions`. */
  botLacksFactor?: boolean;
  /** with COMMAND and AUTOCOMPLETE */
  command?: UsedCommand;
  /** With COMPONENT, and with a MODAL that a component has opened, `message` is the message of the component. With a command of the type MESSAGE, it is the target. */
  message?: Message;
  messageSeq?: number;
  component?: Component;
  /** of a select menu */
  values?: string[];
  modal?: Modal;
  /** one for each component of the modal */
  fields?: FieldValue[];
  resolved?: Resolved;
}

export interface InteractionAnswered {
  /** of the interaction */
  id: string;
  /** from the user's request */
  nonce: string;
  botId: string;
  type: "MESSAGE" | "THINKING" | "UPDATE" | "DEFERRED_UPDATE" | "CHOICES" | "MODAL";
  choices?: Choice[];
  modal?: Modal;
}

/** Says in the MessageExtra of an answer what it answers. It never has the values of options. */
export interface InteractionSource {
  id: string;
  type: "COMMAND" | "COMPONENT" | "MODAL";
  userId: string;
  /** with its group and subcommand, such as "role add" */
  command?: string;
  commandType?: "CHAT" | "USER" | "MESSAGE";
  /** not the first answer */
  followUp?: boolean;
  /** a placeholder; the bot has failed if it lasts longer than 15 minutes */
  thinking?: boolean;
  /** a private answer: operations on messages don't find it */
  private?: boolean;
}

/** Means that the bot was sent the interaction. */
export interface InteractionStarted {
  id: string;
}

/** Says whether a member is interested in a scheduled event. */
export interface Interest {
  communityId: string;
  eventId: string;
  userId: string;
  isInterested: boolean;
  /** number of interested members */
  interested: number;
}

/** The answer to `scheduledEvent.interested`. */
export interface InterestedPage {
  users: Author[];
  /** for the next page; absent on the last one */
  continuationToken?: string;
}

/** An invitation to register on this instance and to join communities. */
export interface Invite {
  id: string;
  code: string;
  createdById: string | null;
  /** null: no limit */
  maxUses: number | null;
  uses: number;
  /** null: no limit */
  validUntil: string | null;
  createdAt: string;
  /** for example because it is used up, or its creator may no longer invite */
  disabled: boolean;
  /** Null if the creator's account was deleted. Absent in some replies, such as that of `invite.create`. */
  createdBy?: InviteCreator;
  /** users of the invite join them */
  defaultCommunities: InviteCommunity[];
  usages: InviteUsage[];
  /** Says whether new users can register with the invite. If not, it is only for users who have an account. It is present only in the answer of `invite.public`. */
  allowsRegistration?: boolean;
  /** How many accounts all such invites of its creator can create in 24 hours. Absent: no such limit applies. */
  accountsPerDay?: number;
}

/** A community that users join with an invite. */
export interface InviteCommunity {
  /** of this entry */
  id: string;
  inviteId: string;
  communityId: string;
  /** only in the answer of `invite.public`, for a usable invite */
  community?: InvitedTo;
}

/** The user who created an invite. */
export interface InviteCreator {
  id: string;
  username: string;
  displayName: string | null;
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
  invites: Invite[];
  continuationToken?: string;
}

/** One use of an invite. */
export interface InviteUsage {
  id: string;
  inviteId: string;
  userId: string;
  usedAt: string;
}

/** What the holder of an invite sees of a community before joining it. */
export interface InvitedTo {
  name: string;
  description: string | null;
  memberCount: number;
  /** a path that works for an hour without a login */
  avatarLink: string | null;
  invitesPaused?: boolean;
  /** the invite leads to a form: see `application.submit` */
  needsApproval?: boolean;
}

export interface JoinVoice {
  channelId: string;
}

/** The JoiningSettings of a community, as one user sees them. */
export interface Joining {
  /** Markdown. A user who joins while there are rules is pending: the member can read, but can do nothing else before accepting them. Null: no rules. */
  rules: string | null;
  /** The text channel that announces new members. Null: none, or one that is not in the caller's list. */
  joinChannelId: string | null;
  /** the caller has yet to accept the rules */
  pending: boolean;
}

export interface KickMember {
  communityId: string;
  userId: string;
  reason?: string | null;
  /** As for a ban, but only in the channels where the caller has DELETE_ANY_MESSAGE. */
  deleteMessageSeconds?: number | null;
}

export interface KickRaiders {
  communityId: string;
  userIds: string[];
  reason?: string | null;
}

/** The newest message of a group. */
export interface LastDirectMessage {
  id: string;
  authorId: string | null;
  spans: Span[];
  sentAt: string;
  /** only in lists of groups */
  directMessageGroupId?: string;
  /** only if the message stands for a call */
  call?: CallSummary;
}

export interface LastMessageDeleted {
  /** of the message that is the last one now; 0: there is none, -1: unknown */
  lastSeq: number;
}

/** The answer to `receipt.last`. */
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

export interface LeaveGroupVoice {
  dmGroupId: string;
}

export interface LeaveVoice {
  channelId: string;
}

/** Says that a link for an account was created or used. */
export interface LinkEvent {
  id: string;
  type: "RESET_CREATED" | "RESET_USED" | "CLAIM_CREATED" | "CLAIM_USED";
  /** who created the link; null: a deleted user, or the command line */
  creatorId: string | null;
  /** null if creatorId is */
  creatorUsername: string | null;
  /** the link was created on the server's machine */
  fromCommandLine: boolean;
  /** IP address from which a reset link was used; for IPv6, its /64 prefix */
  network: string | null;
  createdAt: string;
}

export interface LinkEventAdded {
  createdAt: string;
}

/** A link preview in the form that clients of Semaphore Chat know. Other clients use Embed. */
export interface LinkPreview {
  url: string;
  title?: string;
  description?: string;
  /** a path on this server */
  imageUrl?: string;
  siteName?: string;
  authorName?: string;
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

export interface ListAllInvites {
  communityId: string;
  /** an ID, a whole or shortened code, or part of the creator's name */
  search?: string;
  /** absent: also those that no longer work */
  status?: "usable";
  limit?: number;
  continuationToken?: string;
}

export interface ListAudit {
  communityId: string;
  /** who made the change */
  actorId?: string | null;
  /** whom it affected */
  userId?: string | null;
  /** separated by commas */
  kinds?: string;
  limit?: number;
  continuationToken?: string;
}

export interface ListAutoModRules {
  communityId: string;
}

export interface ListBans {
  communityId: string;
  /** part of a username, display name or reason */
  search?: string;
  limit?: number;
  /** "<createdAt>,<id>" of the previous page's last entry. Its ID alone works only while that entry exists. */
  continuationToken?: string;
}

export interface ListBotRefusals {
  botId: string;
}

export interface ListCategories {
  communityId: string;
}

/** Says that a list of a community has changed. */
export interface ListChanged {
  communityId: string;
  at: string;
}

export interface ListChannelMembers {
  channelId: string;
  /** "<joinedAt>,<id>" of the last membership on the previous page, or empty for the first page. */
  after?: string;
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
  limit?: number;
  continuationToken?: string;
  search?: string;
}

export interface ListCommunityBots {
  communityId: string;
}

export interface ListCommunityInvites {
  communityId: string;
}

export interface ListCommunityThreads {
  communityId: string;
  /** only this channel */
  channelId?: string | null;
  /** the solved threads instead of the others */
  solved?: boolean;
  /** only threads without activity since this time */
  before?: string | null;
  limit?: number | null;
}

export interface ListCommunityWebhooks {
  communityId: string;
}

export interface ListDeafenedMembers {
  communityId: string;
  /** part of a username, display name or reason */
  search?: string;
  limit?: number;
  /** "<createdAt>,<id>" of the previous page's last entry. Its ID alone works only while that entry exists. */
  continuationToken?: string;
}

export interface ListDirectPins {
  id: string;
  /** ID of the previous page's last message */
  continuationToken?: string;
}

export interface ListEmoji {
  communityId: string;
}

export interface ListEvasionHints {
  userIds: string[];
  /** Bans from this community count too, if the caller may see them. */
  communityId?: string | null;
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
  groupId: string;
  /** at most 100 */
  limit?: number;
  /** from the previous page */
  continuationToken?: string;
  /** "newer"; any other value means older */
  direction?: string;
  /** With "people", the reply also has the users that the page shows. So it does with "unread", which is for opening a DM: with more than 40 unread messages, it returns the page around the last read one instead. */
  details?: "people" | "unread";
}

export interface ListGroupVoice {
  dmGroupId: string;
}

export interface ListInstanceRoleUsers {
  roleId: string;
  /** the last userId of the previous page */
  continuationToken?: string;
}

export interface ListInterested {
  communityId: string;
  eventId: string;
  /** at most 100 */
  limit?: number;
  /** from the previous page, or a user ID */
  continuationToken?: string;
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
  /** part of a username, display name or reason */
  search?: string;
  limit?: number;
  /** "<createdAt>,<id>" of the previous page's last entry. Its ID alone works only while that entry exists. */
  continuationToken?: string;
}

export interface ListMemberRoleIDs {
  communityId: string;
  userIds: string[];
}

export interface ListMembers {
  communityId: string;
  /** The joinedAt and the ID of the last membership on the previous page, such as "2025-03-01T12:00:00.000Z,<uuid>". It is empty for the first page. */
  after?: string;
  /** 1000 is both the default and the maximum */
  limit?: number;
  /** Works like `after`, and is empty for the first page. If it is present, the reply is an object instead of a list: "members" has at most 500 members with their roles, and a full page has the next "continuationToken". */
  continuationToken?: string | null;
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
  parentMessageId?: string | null;
  /** The position is just before the first message whose seq is at least `seq`. With `sentAt`, it is before the first message that was sent later, or at that time with such a seq. */
  seq?: number;
  sentAt?: string | null;
  /** how many messages before the position */
  older?: number;
  /** how many messages after the position */
  newer?: number;
}

export interface ListMessages {
  channelId: string;
  limit?: number;
  /** Comes from the previous page. It can also be a message ID, a seq, or with "newer" a time (RFC 3339). */
  continuationToken?: string;
  /** "newer"; any other value means older */
  direction?: string;
  /** With "people", the reply also describes the users that the page names. "unread" adds the unread count too, and with over 40 unread messages it returns the page around the last read one instead. */
  details?: "people" | "unread";
}

export interface ListMissingGuards {
  communityId: string;
}

export interface ListModerationLog {
  communityId: string;
  limit?: number;
  offset?: number;
  action?: "BAN_USER" | "UNBAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "REMOVE_TIMEOUT" | "DELETE_MESSAGE" | "PIN_MESSAGE" | "UNPIN_MESSAGE";
}

export interface ListMyPermissions {
  communityId: string;
}

export interface ListMyVoice {
}

export interface ListNicknames {
  communityId: string;
  /** up to 100, separated by commas */
  userIds?: string;
}

export interface ListNotifications {
  /** any value except "", "false" and "0" means true */
  unreadOnly?: string;
  limit?: number | null;
  offset?: number | null;
  /** By default, only current clients of Semaphore Chat get dismissed notifications too. */
  includeDismissed?: "true" | "false";
}

export interface ListOnline {
}

export interface ListOverrides {
  communityId: string;
}

export interface ListOwnApplications {
  /** absent: the invite with which an applicant has registered */
  code?: string;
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
  /** ACTIVITY if absent */
  sort?: "ACTIVITY" | "CREATION";
  /** Up to 20 tag IDs, separated by commas. A post needs one of them. */
  tags?: string;
  solved?: "true" | "false";
  q?: string;
  /** from the previous page */
  continuationToken?: string;
}

export interface ListPrivateAnswers {
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

export interface ListQuarantine {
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
  /** from the previous page */
  continuationToken?: string;
  /** "older"; any other value means newer */
  direction?: string;
}

export interface ListReports {
  communityId: string;
  status?: "open" | "resolved" | "dismissed";
  /** the accused */
  userId?: string | null;
  continuationToken?: string;
}

export interface ListRoleSummaries {
  communityId: string;
  /** With "true", a caller who may list the members of roles also gets their numbers. */
  memberCounts?: "true" | "false";
}

export interface ListRoleUsers {
  communityId: string;
  roleId: string;
  /** the last userId of the previous page */
  continuationToken?: string;
  limit?: number;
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
  /** whom it affected */
  userId?: string | null;
  /** separated by commas */
  kinds?: string;
  limit?: number;
  continuationToken?: string;
}

export interface ListServerReports {
  status?: "open" | "resolved" | "dismissed";
  userId?: string | null;
  continuationToken?: string;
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

export interface ListStorage {
  skip?: number;
  take?: number;
  minPercentUsed?: number;
}

export interface ListThreads {
  channelId: string;
  /** from the previous page */
  continuationToken?: string;
}

export interface ListTimeouts {
  communityId: string;
  /** part of a username, display name or reason */
  search?: string;
  limit?: number;
  /** "<createdAt>,<id>" of the previous page's last entry. Its ID alone works only while that entry exists. */
  continuationToken?: string;
}

export interface ListTrash {
  communityId: string;
  /** Selects the items of the caller's latest act on a message, role, user or the like: the first one it affected. */
  targetId?: string | null;
  kind?: string;
  continuationToken?: string;
}

export interface ListTrashedAccounts {
  continuationToken?: string;
}

export interface ListTrashedChannels {
  communityId: string;
  continuationToken?: string;
}

export interface ListTrashedCommunities {
  continuationToken?: string;
}

export interface ListUnread {
  /** With "any", a channel's unread count is 0 or 1, which is much faster. */
  unread?: "count" | "any";
}

export interface ListUserClips {
  userId: string;
  /** ID of the previous page's last clip */
  continuationToken?: string;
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

export interface ListVoters {
  messageId: string;
  /** its index, from 0 */
  answer?: number;
  /** at most 100 */
  limit?: number;
  /** from the previous page, or a user ID */
  continuationToken?: string;
}

export interface ListWebhookDeliveries {
  channelId: string;
  webhookId: string;
}

export interface ListWebhooks {
  channelId: string;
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
  invitesPausedUntil: string | null;
  holdUntil: string | null;
}

export interface Login {
  /** or a confirmed email address */
  username?: string;
  password?: string;
  /** The token of an earlier login on the same device, which this login replaces. Browsers send it as a cookie instead. */
  refreshToken?: string;
}

/** A disk that is running out of space. */
export interface LowDisk {
  node: string;
  path: string;
  freeBytes: number;
  /** the server refuses files that would leave less */
  reserveBytes: number;
}

/** Describes the machine of the node that handles the request. Unknown values are 0. */
export interface Machine {
  memoryTotalBytes: number;
  memoryUsedBytes: number;
  memoryFreeBytes: number;
  memoryUsedPercent: number;
  cpuCores: number;
  cpuModel: string;
  /** over 1, 5 and 15 minutes */
  loadAverage: number[];
  diskTotalBytes: number;
  diskUsedBytes: number;
  diskFreeBytes: number;
  diskUsedPercent: number;
  platform: string;
  hostname: string;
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
  lastReadMessageId: string;
  channelId?: string | null;
  directMessageGroupId?: string | null;
  /** With false, the calling socket may get no readReceiptUpdated, and a cluster may take a second longer. The reply to the first mark in a channel may lack a valid ID. */
  echo?: boolean | null;
}

export interface MarkUnread {
  messageId: string;
  channelId?: string | null;
  directMessageGroupId?: string | null;
}

/** Compares the media address of the node that answers with the public URL. It is empty without a built-in media server. */
export interface MediaAddressCheck {
  warning?: "UNRESOLVED" | "PRIVATE" | "MISMATCH";
  /** the name or IP address in --media-address */
  host: string;
  /** the last known IP address of `host`; may be empty */
  address: string;
  /** a public IP address of the public URL; may be empty */
  urlAddress: string;
}

export interface MemberAdded {
  communityId: string;
  userId: string;
  /** the member has yet to accept the rules */
  pending?: boolean;
  /** the community is back from the trash, with the membership as it was */
  restored?: boolean;
}

export interface MemberApproved {
  communityId: string;
  /** null: all who were pending */
  userId: string | null;
}

export interface MemberChanged {
  communityId: string;
  userId: string;
  change: "JOINED" | "UPDATED" | "LEFT";
  roleIds: string[];
  nickname: string | null;
  /** the member has yet to accept the community's rules */
  pending: boolean;
  timeoutUntil: string | null;
}

/** The community of a membership. */
export interface MemberCommunity {
  id: string;
  name: string;
  description: string | null;
  avatar: string | null;
}

/** An entry of the answer to `member.describe`. */
export interface MemberDetails {
  user: PublicUser;
  joinedAt: string;
  nickname: string | null;
  pending: boolean;
  /** without Member */
  roleIds: string[];
  timedOutUntil: string | null;
}

/** Says that a member is muted, or deafened. */
export interface MemberMute {
  id: string;
  communityId: string;
  userId: string;
  moderatorId: string | null;
  createdAt: string;
  user: PublicUser | null;
  moderator: PublicUser | null;
}

/** What a moderator has written about a user for the other moderators. */
export interface MemberNote {
  id: string;
  /** null: the account was deleted */
  authorId: string | null;
  text: string;
  createdAt: string;
}

/** What the moderators of a community know about a user, who need not be a member. */
export interface MemberRecord {
  userId: string;
  /** null: the user is not known to have been a member */
  registeredAt: string | null;
  isMember: boolean;
  /** when the user last joined */
  joinedAt: string | null;
  leftAt: string | null;
  /** others than its creator see 3 characters and "…" */
  inviteCode: string | null;
  /** who created the invite, or added the member without one */
  inviterId: string | null;
  roleIds: string[];
  timeoutUntil: string | null;
  isBanned: boolean;
  /** the newest first */
  sanctions: Sanction[];
  /** the newest first; none in the caller's own record */
  notes: MemberNote[];
  /** from the audit log, the newest first; each text is a reason */
  warnings: MemberNote[];
}

/** Has the roles of a member. The member's rank is the highest among these roles, or 0 without one. Members may moderate only members of a lower rank, and no instance owner. */
export interface MemberRoleIDs {
  userId: string;
  roleIds: string[];
  instanceOwner: boolean;
  timedOutUntil?: string;
}

export interface MemberWindow {
  communityId: string;
  /** rows in the window now */
  count: number;
  rows: WindowRow[];
  /** as in member.roster; only if changed */
  groups?: unknown;
  /** only in a compact window */
  moved?: MovedRows[];
}

/** A user's membership of a community. */
export interface Membership {
  /** of the membership, not of the user */
  id: string;
  userId: string;
  communityId: string;
  joinedAt: string;
  /** absent: none */
  nickname?: string;
  /** the member has yet to accept the rules; see JoiningSettings */
  pending?: boolean;
  /** only in lists of members */
  user?: PublicUser;
  /** only in member.list with a continuationToken */
  roles?: Role[];
  /** only in lists of the caller's memberships */
  community?: MemberCommunity;
}

/** Makes an audio file a voice message, and has what clients show before they download it. The values come from the sender: the server decodes no audio. */
export interface Memo {
  durationMs: number;
  /** base64 of a byte for each equal part of the duration, from 0 (silent) to 255 */
  waveform: string;
}

/** A message or a thread reply, in a channel or a direct message group. */
export interface Message {
  id: string;
  /** null in a DM */
  channelId: string | null;
  /** null in a channel */
  directMessageGroupId: string | null;
  /** null: the account was deleted */
  authorId: string | null;
  sentAt: string;
  /** null: never edited */
  editedAt: string | null;
  deletedAt: string | null;
  /** number of files that the author has yet to upload */
  pendingAttachments: number | null;
  /** the text of all spans */
  searchText: string | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  /** for thread replies: the message that the thread belongs to */
  parentMessageId: string | null;
  /** if the request had one */
  clientNonce?: string;
  /** of the thread below the message */
  replyCount: number;
  /** of the thread below the message */
  lastReplyAt: string | null;
  /** the text, in parts */
  spans: Span[];
  reactions: Reaction[];
  attachments: Attachment[];
  /** the original of an inline reply; absent with `replyToDeleted` */
  replyToId?: string;
  /** what to show of that original; present with `replyToId` */
  replyTo?: Quote;
  /** the message is an inline reply whose original was deleted */
  replyToDeleted?: boolean;
  /** the inline reply counts as a mention of the original's author */
  replyNotifies?: boolean;
  /** absent in most messages */
  extra?: MessageExtra;
  /** the previews in `extra`, in Semaphore Chat's form */
  linkPreviews?: LinkPreview[];
  /** the webhook that sent it; derived from `extra` */
  webhook?: MessageWebhook;
}

export interface MessageChanged {
  /** the whole message after the change */
  message: Message;
  seq: number;
  /** it was pinned or unpinned */
  pinChanged?: boolean;
}

/** Says which message was deleted. */
export interface MessageDeleted {
  messageId: string;
  channelId: string | null;
  directMessageGroupId: string | null;
  /** Present only if the message was the last one of a channel. It is the seq of the message that is the last one now: 0 if there is none, and -1 if it is unknown. */
  lastSeq?: number;
}

/** Additional content of a message, such as link previews, or the embeds of bots, webhooks and imports. `description` of Embed and `value` of EmbedField can contain the same Markdown as messages; other texts are plain. All links begin with http:// or https://. */
export interface MessageExtra {
  /** shown in place of the author's name */
  name?: string;
  /** shown in place of the author's picture */
  avatarId?: string;
  /** a program has written the message */
  bot?: boolean;
  forwarded?: Forwarded;
  embeds?: Embed[];
  stickers?: Sticker[];
  /** How many spans at the end of the message only describe this content for older clients. Hide them if you show the content itself. */
  fallbackSpans?: number;
  /** the webhook that sent the message */
  webhookId?: string;
  /** the bot of the webhook, which answers its components */
  webhookBotId?: string;
  /** the interaction that the message answers */
  interaction?: InteractionSource;
  /** a program's buttons and menus */
  components?: ActionRow[];
  /** the message notifies no one */
  silent?: boolean;
  /** links in the text get no previews */
  noPreviews?: boolean;
  /** in the program's syntax, if the spans don't give it back */
  originalText?: string;
  /** The links in the text whose previews the author or a moderator has removed. */
  removedPreviews?: string[];
  /** if the thread below the message has a name, as each post of a forum has */
  thread?: NamedThread;
  poll?: Poll;
  /** only if `announces` is `POLL_RESULTS` */
  endedPoll?: EndedPoll;
  /** only if `announces` is `CALL` */
  call?: CallSummary;
  /** What the server announces about the author. Clients say that in the reader's language, in place of the text. */
  announces?: "JOIN" | "POLL_RESULTS" | "CALL" | "PIN";
}

/** Contains messages, the newest first, whichever direction was requested. */
export interface MessagePage {
  messages: Message[];
  /** for the next page in the same direction; absent on the last one */
  continuationToken?: string;
  /** only on request */
  details?: PageDetails;
}

export interface MessagePinned {
  messageId: string;
  channelId: string;
  pinnedBy: string;
  pinnedAt: string;
}

/** Describes a message without its content. It stays useful after the message is deleted. */
export interface MessageRef {
  id: string;
  channelId: string | null;
  directMessageGroupId: string | null;
  parentMessageId: string | null;
  authorId: string | null;
  seq: number;
  sentAt: string;
  pinned?: boolean;
  /** in `messagesDeleted`: its thread is deleted too */
  hasThread?: boolean;
}

export interface MessageUnpinned {
  messageId: string;
  channelId: string;
  unpinnedBy: string;
}

/** The sender of a webhook's message in the form that clients of Semaphore Chat know. */
export interface MessageWebhook {
  id: string;
  name: string;
  /** a path on this server */
  avatarUrl: string | null;
}

export interface MessagesDeleted {
  /** of one channel or group */
  messages: MessageRef[];
}

/** A form with which a bot answers an interaction. */
export interface Modal {
  customId?: string;
  title?: string;
  fields?: ModalField[];
}

/** A text input or a select menu with its label, or else only a `text`. */
export interface ModalField {
  /** means something only to the bot */
  id?: number;
  label?: string;
  description?: string;
  component?: Component | null;
  /** Markdown */
  text?: string;
  /** a Discord bot has sent it as an action row, and expects one back */
  isRow?: boolean;
}

/** The answer to an action of a moderator. */
export interface Moderated {
  success: boolean;
  message: string;
}

/** An entry of the moderation log. For a channel that the caller can't read, it has no target, reason or metadata. */
export interface ModerationEntry {
  id: string;
  communityId: string;
  moderatorId: string | null;
  targetUserId: string | null;
  targetMessageId: string | null;
  action: "BAN_USER" | "UNBAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "REMOVE_TIMEOUT" | "DELETE_MESSAGE" | "PIN_MESSAGE" | "UNPIN_MESSAGE";
  reason: string | null;
  /** details, such as durationSeconds, voiceMute, messageCount or reactionCount; null: none */
  metadata: unknown;
  createdAt: string;
  moderator: PublicUser | null;
  targetUser: PublicUser | null;
}

/** A part of the moderation log. */
export interface ModerationLog {
  logs: ModerationEntry[];
  /** number of all entries that match the request */
  total: number;
}

export interface MoveCategory {
  communityId: string;
  id: string;
  /** the category that will follow it; null: none */
  beforeId?: string | null;
}

export interface MoveChannel {
  id: string;
  /** null: no category */
  categoryId?: string | null;
  /** the channel that will follow it there; null: none */
  beforeId?: string | null;
  /** Replaces the channel's overrides with those of the category. Without it, the channel keeps its own. */
  syncPermissions?: boolean | null;
}

export interface MoveChannelDown {
  id: string;
  communityId: string;
}

export interface MoveChannelUp {
  id: string;
  communityId: string;
}

export interface MoveVoice {
  communityId: string;
  userId: string;
  channelId: string;
}

/** A community that was imported from Discord. */
export interface MovedCommunity {
  id: string;
  name: string;
  /** imported members who have an account */
  arrived: number;
  /** members who are placeholders */
  waiting: number;
}

/** Consecutive rows of a window that the client already has at another position. */
export interface MovedRows {
  /** of the first row now */
  index: number;
  /** of the first row before this event */
  from: number;
  count: number;
}

/** Says that a user has muted a community or a direct message group. Only direct mentions and replies in subscribed threads cause notifications there, and neither they nor calls are sent as push messages. Unread counts don't change. */
export interface Mute {
  communityId: string | null;
  directMessageGroupId: string | null;
  /** null: until the user unmutes it */
  until: string | null;
}

export interface MuteChannel {
  id: string;
  /** the channel or category */
  targetId: string;
  /** absent: until it is unmuted */
  durationSeconds?: number | null;
}

export interface MuteCommunity {
  id: string;
  /** absent: until it is unmuted */
  durationSeconds?: number | null;
}

export interface MuteDirect {
  id: string;
  /** absent: until it is unmuted */
  durationSeconds?: number | null;
}

export interface MuteMember {
  communityId: string;
  userId: string;
}

/** Says whether the user has muted a community or a DM now. */
export interface MuteUpdated {
  communityId: string | null;
  directMessageGroupId: string | null;
  /** null: until the user unmutes it */
  until: string | null;
  muted: boolean;
}

export interface MuteVoice {
  channelId: string;
  /** a user ID */
  participantIdentity: string;
  mute: boolean;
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
  /** empty if it was removed, or if the thread only has a state */
  name: string;
  /** clients ignore those that the forum no longer has */
  tagIds?: string[];
  /** only members with MANAGE_THREADS can reply or change the thread */
  locked?: boolean;
  solved?: boolean;
  /** the accepted reply of a solved post */
  answerId?: string;
  /** who gave the thread its first name, if that was not the message's author */
  creatorId?: string;
  /** the message was deleted, and stays without content for the sake of its replies */
  emptied?: boolean;
  /** no one chose the name: it follows the text of the message */
  automatic?: boolean;
  /** the next reply ends `solved`, as it reopens an archived thread on Discord */
  untilReply?: boolean;
  /** Who wrote the current name, at `namedAt`. Without `namedAt` it was the creator, or else the message's author. */
  namedBy?: string;
  namedAt?: string;
}

/** The content of the events newMessage, newDirectMessage and updateMessage. */
export interface NewMessage {
  /** the whole message, as message.get returns it */
  message: Message;
  /** only in newMessage */
  sender?: Sender;
}

export interface NewNotification {
  notificationId: string;
  /** as in a Notification */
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
  /** only for a reply in a thread */
  parentMessageId?: string;
  /** in the community */
  authorNickname?: string;
  /** if the thread or post has a name */
  threadName?: string;
}

/** A user who has joined recently. Only messages in channels that the caller can read count. */
export interface Newcomer {
  user: PublicUser;
  accountCreatedAt: string;
  joinedAt: string;
  hasLeft: boolean;
  /** a moderator, or released by one */
  isTrusted: boolean;
  heldUntil: string | null;
  messageCount: number;
  /** its first 200 characters, in lower case */
  lastMessage: string | null;
  /** shortened to 3 characters */
  inviteCode: string | null;
}

/** The answer to `raid.review`. */
export interface NewcomerReview {
  since: string;
  /** on all pages */
  total: number;
  newcomers: Newcomer[];
}

/** The name of a member in one community. Clients show it there in place of the display name. */
export interface Nickname {
  userId: string;
  nickname: string;
}

/** A member's nickname after a change. */
export interface NicknameChanged {
  communityId: string;
  userId: string;
  /** null: none */
  nickname: string | null;
}

/** The answer to `nickname.list`, in any order. It leaves out members without a nickname. */
export interface Nicknames {
  nicknames: Nickname[];
  /** no other member has a nickname */
  complete: boolean;
}

/** Says which community the channel of a notification belongs to. */
export interface NoticeChannel {
  communityId: string;
}

/** The part of a message that a notification shows. */
export interface NoticeMessage {
  id: string;
  /** a list of spans, as in a message */
  spans: Span[];
  channelId: string | null;
  directMessageGroupId: string | null;
}

/** A notification of a user. */
export interface Notification {
  id: string;
  userId: string;
  type: "USER_MENTION" | "SPECIAL_MENTION" | "DIRECT_MESSAGE" | "CHANNEL_MESSAGE" | "THREAD_REPLY";
  messageId: string | null;
  channelId: string | null;
  directMessageGroupId: string | null;
  /** of the message */
  authorId: string;
  /** for thread replies: the message that the thread belongs to */
  parentMessageId: string | null;
  read: boolean;
  /** the user has removed it from the list */
  dismissed: boolean;
  createdAt: string;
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
  id: string;
  userId: string;
  desktopEnabled: boolean;
  playSound: boolean;
  soundType: string;
  /** all day, or from `dndStartTime` to `dndEndTime` if these are set */
  doNotDisturb: boolean;
  /** HH:mm */
  dndStartTime: string | null;
  /** HH:mm */
  dndEndTime: string | null;
  /** "all", "mentions" or "none"; unless a channel or community has its own */
  defaultChannelLevel: string;
  dmNotifications: boolean;
  /** of `dndStartTime` and `dndEndTime`; absent: the server's */
  timeZone?: string;
  /** `timeZone`, as Semaphore Chat names it */
  dndTimezone?: string;
  createdAt: string;
  updatedAt: string;
}

export interface NotificationWasRead {
  notificationId: string;
}

/** A message with its seq. */
export interface NumberedMessage {
  seq: number;
  message: Message;
}

/** The answer to `message.find` and `message.range`. */
export interface NumberedMessages {
  /** the newest first */
  messages: NumberedMessage[];
  /** of the conversation */
  lastSeq: number;
}

/** One date of an event. */
export interface Occurrence {
  /** according to the Schedule; it identifies the occurrence */
  originalStart: string;
  startsAt: string;
  endsAt: string | null;
  isCanceled?: boolean;
}

/** Says whether the instance still needs its first instance owner. */
export interface OnboardingStatus {
  needsSetup: boolean;
  hasUsers: boolean;
  /** for `onboarding.setup`; absent when the server is set up */
  setupToken?: string;
  /** Means that this caller gets no `setupToken`, and needs the one in the link that the server prints. */
  setupTokenRequired?: boolean;
}

export interface OnlineCount {
  communityId: string;
  online: number;
}

/** The value of an option of a command. */
export interface OptionValue {
  name?: string;
  value?: string;
  /** set by the server */
  type?: string;
}

/** The answer to `community.outline`. */
export interface Outline {
  community: Community;
  /** the highest first */
  roles: Role[];
  /** as in category.list */
  categories: OutlineCategory[];
  /** as in channel.list */
  channels: OutlineChannel[];
  emoji: CustomEmoji[];
  /** what the caller may do in the community */
  actions: Action[];
  memberCount: number;
  onlineCount: number;
}

/** A category with its overrides. */
export interface OutlineCategory {
  id: string;
  name: string;
  communityId: string;
  createdAt: string;
  /** lower comes first */
  position: number;
  /** A label for the category's permission overrides. Only the overrides decide. */
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  overwrites: Override[];
}

/** A channel with all that decides who may do what there. */
export interface OutlineChannel {
  id: string;
  name: string;
  communityId: string;
  createdAt: string;
  type: "TEXT" | "VOICE";
  /** lower comes first */
  position: number;
  /** how long a member must wait between messages; 0: slow mode is off */
  slowmodeSeconds: number;
  /** members must be added to it: see `channelmember.add` */
  isPrivate: boolean;
  /** After how many days messages are deleted; null: the channel has no period of its own. If the community or the server has a shorter period, that one counts. */
  messageRetentionDays: number | null;
  /** like `messageRetentionDays`, but only for the files of messages */
  fileRetentionDays: number | null;
  /** null: in no category */
  categoryId: string | null;
  /** formatted like a message */
  topic: string | null;
  /** null: not archived. An archived channel can only be read */
  archivedAt: string | null;
  /** A label for the channel's permission overrides. Only the overrides decide. */
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** the channel gets each change of its category's overrides */
  permissionsSynced: boolean;
  /** absent unless the channel is a forum */
  forum?: Forum;
  /** of a voice channel's call; absent: none */
  userLimit?: number;
  /** thread replies count as messages for slow mode */
  slowmodeInThreads?: boolean;
  /** absent unless the channel is published on the web */
  publication?: Publication;
  overwrites: Override[];
  /** of a private channel */
  memberIds: string[];
}

/** Allows and denies actions in a channel, whatever the roles say. READ_CHANNEL stands for seeing the channel and reading its messages. The API calls overrides "overwrites", as Semaphore Chat does. */
export interface Override {
  targetType?: "EVERYONE" | "ROLE" | "MEMBER";
  /** only for ROLE */
  roleId?: string | null;
  /** only for MEMBER */
  userId?: string | null;
  /** names of permissions, such as CREATE_MESSAGE */
  allow?: string[];
  /** names of permissions */
  deny?: string[];
}

/** An application as its author sees it, without the reviewer. */
export interface OwnApplication {
  communityId: string;
  communityName: string;
  createdAt: string;
  application: Application;
}

/** The answer to `application.mine`. */
export interface OwnApplications {
  /** the latest to each community, the newest first */
  applications: OwnApplication[];
  forms: ApplicationForm[];
  /** When the account of an applicant is deleted, unless it has an open application. Null: the account is admitted. */
  deletesAt: string | null;
}

/** What a client needs to show a page of messages. A part is absent if the caller may not read it, or if it is unavailable. */
export interface PageDetails {
  /** as in receipt.count */
  unread?: Unread;
  /** the page is around the last read message, and ends before the newest */
  hasNewer?: boolean;
  /** who wrote, or is quoted or mentioned */
  users: PageUser[];
  communityId?: string;
  /** of `users`, as in nickname.list */
  nicknames?: Nickname[];
  /** of `users`, as in role.ofMembers */
  members?: MemberRoleIDs[];
}

/** The part of a PublicUser that clients show in a page of messages. */
export interface PageUser {
  id: string;
  username: string;
  displayName: string | null;
  /** a file ID, not a URL */
  avatarUrl: string | null;
  role: "OWNER" | "USER";
  bot?: boolean;
  placeholder?: boolean;
}

/** A WebAuthn credential as its user sees it. */
export interface Passkey {
  id: string;
  name: string;
  /** the passkey works only while this is `passkeyDomain` of Factors */
  domain: string;
  createdAt: string;
  lastUsedAt: string | null;
}

/** Can be answered once, on any node. `options` and answers have the JSON forms of WebAuthn Level 3. */
export interface PasskeyChallenge {
  /** for navigator.credentials.create or get */
  options: unknown;
}

export interface PasskeyLogin {
  passkey: unknown;
}

/** Says how far another member of a direct message group has read. */
export interface PeerRead {
  userId: string;
  lastReadAt: string;
}

/** A shorter retention period that doesn't apply yet. To cancel it, set its field to currentDays. */
export interface PendingRetention {
  /** null: it is a period of the server */
  communityId: string | null;
  communityName: string | null;
  channelId: string | null;
  channelName: string | null;
  field: "messageRetentionDays" | "fileRetentionDays" | "logRetentionDays";
  days: number;
  /** the period that still applies; null: no limit */
  currentDays: number | null;
  effectiveAt: string;
  /** a username; null: the audit log doesn't have it */
  changedBy: string | null;
}

/** What accepting a PermissionReview changes here. */
export interface PermissionChange {
  kind: "ROLE" | "ORDER" | "OVERRIDE" | "PRIVATE" | "PUBLIC";
  /** a category or #channel; empty: the community */
  place: string;
  /** the name of a role or member */
  target: string;
  allow?: string[];
  deny?: string[];
  inherit?: string[];
}

/** Says whether a member may perform an action in a channel, and why. */
export interface PermissionDecision {
  action: string;
  allowed: boolean;
  decidedBy: "roles" | "everyone" | "role" | "member" | "owner" | "implied" | "timeout" | "pending" | "hold" | "archived" | "hidden" | "private";
  /** for roles and role: the roles that decide */
  roleIds: string[];
}

/** Has a decision for each action that an override can name. */
export interface PermissionExplanation {
  channelId: string;
  userId: string;
  decisions: PermissionDecision[];
}

/** Has what an owner must decide about the permissions of an import from Discord. */
export interface PermissionReview {
  /** it is the first import, and members can write almost nowhere on Discord */
  isLocked: boolean;
  /** stands for the permissions on Discord; see ImportConsent */
  code: string;
  isAccepted: boolean;
  changes: PermissionChange[];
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
  messageId: string;
  reason?: string | null;
  /** Posts a notice of the pin. In a community with a bot that happens anyway, except for a forum's posts. */
  announce?: boolean;
}

/** A pinned message. */
export interface PinnedMessage {
  id: string;
  /** null in a DM */
  channelId: string | null;
  /** null in a channel */
  directMessageGroupId: string | null;
  /** null: the account was deleted */
  authorId: string | null;
  sentAt: string;
  /** null: never edited */
  editedAt: string | null;
  deletedAt: string | null;
  /** number of files that the author has yet to upload */
  pendingAttachments: number | null;
  /** the text of all spans */
  searchText: string | null;
  pinned: boolean;
  pinnedAt: string | null;
  pinnedBy: string | null;
  deletedBy: string | null;
  deletedByReason: string | null;
  /** for thread replies: the message that the thread belongs to */
  parentMessageId: string | null;
  /** if the request had one */
  clientNonce?: string;
  /** of the thread below the message */
  replyCount: number;
  /** of the thread below the message */
  lastReplyAt: string | null;
  /** the text, in parts */
  spans: Span[];
  reactions: Reaction[];
  attachments: Attachment[];
  /** the original of an inline reply; absent with `replyToDeleted` */
  replyToId?: string;
  /** what to show of that original; present with `replyToId` */
  replyTo?: Quote;
  /** the message is an inline reply whose original was deleted */
  replyToDeleted?: boolean;
  /** the inline reply counts as a mention of the original's author */
  replyNotifies?: boolean;
  /** absent in most messages */
  extra?: MessageExtra;
  /** the previews in `extra`, in Semaphore Chat's form */
  linkPreviews?: LinkPreview[];
  /** the webhook that sent it; derived from `extra` */
  webhook?: MessageWebhook;
  /** null: the account was deleted */
  author: Author | null;
}

/** The part of a poll that never changes. It is in the MessageExtra of its message, whose ID identifies the poll. Its texts are plain. Messages have no votes: `poll.list` returns those. */
export interface Poll {
  question: string;
  /** votes name them by their index */
  answers: PollAnswer[];
  /** a voter may choose several answers */
  multiple?: boolean;
  /** unless it is ended earlier */
  endsAt: string;
}

/** An answer that voters can choose. */
export interface PollAnswer {
  text: string;
  /** as in a Reaction */
  emoji?: string;
}

/** The votes of a poll so far. */
export interface PollResults {
  /** the votes of each answer */
  counts: number[];
  /** how many users have voted */
  voters: number;
  /** may be absent for a minute after `endsAt` of Poll, although votes are refused */
  endedAt?: string;
}

/** A poll as the caller sees it now. */
export interface PollState {
  messageId: string;
  results: PollResults;
  /** the indexes of the answers that the caller has chosen */
  mine: number[];
}

export interface PollUpdated {
  messageId: string;
  results: PollResults;
  channelId: string | null;
  directMessageGroupId: string | null;
}

export interface PollVoteUpdated {
  messageId: string;
  /** indexes; empty: the vote was withdrawn */
  answers: number[];
}

/** A post of a forum as one user sees it. Replies use the operations on threads, and pins those on messages. Messages that the user wrote, or that are older than their membership, never count as unread. */
export interface Post {
  /** the first message; its extra.thread has the title and the tags */
  message: Message;
  /** the user has not read the first message */
  isNew: boolean;
  /** unread replies, at most 50 */
  unread: number;
  firstUnreadId: string | null;
  /** of the newest reply */
  lastAuthorId: string | null;
  /** in a search: the newest matching reply, unless the first message matches */
  match?: Message;
}

/** The answer to `post.list`. */
export interface PostPage {
  /** only on the first page; they also have their places in `posts` */
  pinned: Post[];
  /** the newest first */
  posts: Post[];
  /** for the next page; absent on the last one */
  continuationToken?: string;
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
  userId: string;
  isOnline: boolean;
  /** absent unless the user is online and idle or "dnd" */
  availability?: "idle" | "dnd";
}

export interface PresenceWindow {
  communityId: string;
  online: string[];
  offline: string[];
}

/** Says which users are online, by user ID. For `presence.bulk` it contains only the online users. For `presence.multi` it contains each requested user, with true or false. */
export interface Presences {
  presence: Record<string, boolean>;
  /** of those who are online and "idle" or "dnd" */
  availability?: Record<string, string>;
}

export interface PreviewChannelRetention {
  channelId: string;
  messageRetentionDays?: number | null;
  fileRetentionDays?: number | null;
}

export interface PreviewCommunityRetention {
  communityId: string;
  messageRetentionDays?: number | null;
  fileRetentionDays?: number | null;
  logRetentionDays?: number | null;
}

export interface PreviewServerRetention {
  messageRetentionDays?: number | null;
  fileRetentionDays?: number | null;
  logRetentionDays?: number | null;
}

export interface PreviewUndo {
  communityId: string;
  actorId: string;
  /** a time in RFC 3339 format */
  since: string;
}

/** A user's choices about who can reach and read them. It is also the request that changes them. */
export interface PrivacySettings {
  /** Who may write to the user, call them, and add them to groups: everyone; friends and the members of the user's communities; or only friends. "everyone" excludes users who are banned from one of the user's communities, unless they are friends or share another community. A community to which someone else has added the user is shared only once the user accepts its rules or an invite, or writes there. */
  directMessages: "everyone" | "communities" | "friends";
  /** What published channels show of the user. A request without it keeps the value. */
  publicAs?: "named" | "anonymous" | "hidden";
  /** Whether published channels also show the user's imported messages. A request without it keeps the value. */
  publishesImported?: boolean;
}

/** One reason why an account is on probation. */
export interface Probation {
  userId: string;
  username: string;
  /** the kind of its entry in the audit log */
  cause: string;
  /** a username; null: the account is deleted */
  causedBy: string | null;
  endsAt: string;
}

export interface ProfileUpdated {
  userId: string;
  displayName: string | null;
  /** a file ID, not a URL */
  avatarUrl: string | null;
  /** a file ID, not a URL */
  bannerUrl: string | null;
  bio: string | null;
  /** the text in the profile, not the availability */
  status: string | null;
}

export interface ProveSecondFactor {
  ticket: string;
  /** of the authenticator app, or a backup code */
  code?: string;
  /** answers session.passkeyChallenge with the ticket */
  passkey?: unknown;
}

/** Says why a client's address looks like that of a proxy. */
export interface ProxyWarning {
  cause: "UNTRUSTED" | "NOT_FORWARDING";
  /** of the client, according to a header; may be empty */
  reportedAddress: string;
}

/** An identity provider as the login page shows it. */
export interface PublicSSOProvider {
  id: string;
  name: string;
  isDiscord?: boolean;
}

/** The settings that everybody may see. */
export interface PublicSettings {
  name: string;
  registrationMode: "OPEN" | "INVITE_ONLY" | "CLOSED";
  maxFileSizeBytes: number;
  ssoProviders?: PublicSSOProvider[];
  /** see `sso.require` */
  ssoRequired?: boolean;
  /** see `session.authorizeDesktop` */
  desktopBrowserLogin?: boolean;
  /** as in InstanceSettings */
  memberInvites?: boolean;
  /** as in InstanceSettings */
  allowsPublishing?: boolean;
  /** messages are deleted after this many days; absent: never */
  messageRetentionDays?: number;
  /** the operator has configured a provider of GIFs */
  gifSearchEnabled?: boolean;
  /** the server sends email */
  passwordResetEnabled?: boolean;
  /** the server has terms of use */
  hasTerms?: boolean;
}

/** A user as other users see them. */
export interface PublicUser {
  id: string;
  username: string;
  /** OWNER: an instance owner */
  role: "OWNER" | "USER";
  /** a file ID */
  avatarUrl: string | null;
  /** a file ID */
  bannerUrl: string | null;
  /** null: the user has never connected */
  lastSeen: string | null;
  displayName: string | null;
  bio: string | null;
  /** a text that the user has set */
  status: string | null;
  /** the author of imported messages, who has no account yet */
  placeholder?: boolean;
  bot?: boolean;
}

/** Has the settings of a channel that visitors can read on the web. Clients must say so before a member writes there. */
export interface Publication {
  /** of the pages' own texts */
  language: string;
  /** messages from before the channel was published */
  includesEarlier: boolean;
  /** messages of bots and webhooks, which may bridge people who never agreed */
  includesBots: boolean;
  /** behind "Join to reply" */
  inviteId?: string;
  /** of a forum */
  showsGuidelines?: boolean;
}

/** The answer to `publication.status`. It is all zero while the pages are offline. */
export interface PublicationStatus {
  /** of a forum */
  posts: number;
  publicPosts: number;
  /** that need includesEarlier */
  earlierPosts: number;
  /** imported posts that no account has claimed */
  awaitingArrival: number;
  /** imported posts whose authors have yet to answer the ConsentQuestion */
  awaitingConsent: number;
  /** the invite can create an account now */
  admitsVisitors: boolean;
  /** 0: no limit applies */
  visitorsPerDay: number;
  visitorsToday: number;
}

export interface PublishChannel {
  id: string;
  language?: string | null;
  includesEarlier?: boolean | null;
  includesBots?: boolean | null;
  /** creates an invite of the caller, or deletes it */
  invitesVisitors?: boolean | null;
  /** at first true for a forum */
  showsGuidelines?: boolean | null;
}

export interface PulseVoice {
  channelId: string;
}

export interface PurgeChannel {
  communityId: string;
  channelId: string;
}

export interface PurgeCommunity {
  id: string;
}

export interface PurgeTrashItem {
  communityId: string;
  itemId: string;
}

export interface PurgeUser {
  id: string;
  /** Implied if the account was deleted with `user.erase`. */
  eraseMessages?: boolean | null;
}

/** A push subscription without its secrets. */
export interface PushDevice {
  id: string;
  /** of the push service */
  endpointHost: string;
  userAgent: string | null;
  createdAt: string;
  updatedAt: string;
}

/** The answer to a change of push subscriptions, and to `push.markRead`. */
export interface PushDone {
  success: boolean;
  message: string;
}

/** The server's public key for web push (VAPID, RFC 8292), which browsers need to subscribe. */
export interface PushKey {
  /** null if `enabled` is false */
  publicKey: string | null;
  /** the server is configured for web push */
  enabled: boolean;
}

/** Says how many browsers of the caller receive push messages. */
export interface PushStatus {
  enabled: boolean;
  subscriptionCount: number;
}

/** A browser that receives push messages for a user. */
export interface PushSubscription {
  id: string;
  userId: string;
  /** URL of the browser's push service */
  endpoint: string;
  keys: SubscriptionKeys;
  userAgent: string | null;
  createdAt: string;
  updatedAt: string;
}

/** The answer to a test: how many browsers accepted the push message. */
export interface PushTested {
  success: boolean;
  sent: number;
  failed: number;
  message: string;
}

/** Describes a file that is kept, but served to no one, like every file with the same checksum. */
export interface Quarantine {
  /** of the reported file */
  id: string;
  /** SHA-256 */
  checksums: string[];
  createdAt: string;
  /** when an owner deleted the copies; uploads are still refused */
  deletedAt: string | null;
  copyCount: number;
  /** the reported one, then the oldest; at most 50 */
  copies: QuarantinedCopy[];
}

export interface QuarantineFile {
  reportId: string;
  fileId: string;
}

/** Has quarantined files, the newest first. */
export interface QuarantinePage {
  files: Quarantine[];
  continuationToken?: string;
}

/** Has what was known about one upload when it was quarantined. */
export interface QuarantinedCopy {
  fileId: string;
  filename: string;
  mimeType: string;
  size: number;
  uploadedAt: string;
  /** null: a webhook, a link preview, or an account that was already deleted */
  uploaderId: string | null;
  uploaderName: string;
  /** of the uploader's sessions, and the networks of earlier logins */
  addresses?: string[];
  storageType?: string;
  storagePath?: string;
}

/** What an inline reply shows of its original, the message that it replies to. It is never stored: each read derives it from the original. No event announces that a quote has changed; clients apply the events about the original. */
export interface Quote {
  id: string;
  /** null: the account was deleted */
  authorId: string | null;
  /** the beginning of the text */
  spans: Span[];
  sentAt: string;
  /** set if a moderator has removed the original; then there are no spans */
  deletedAt: string | null;
  /** set if the original is in a thread */
  parentMessageId?: string;
  /** shown in place of the author's name */
  name?: string;
}

/** A wave that a community has detected. */
export interface Raid {
  id: string;
  cause: "joins" | "messages";
  /** when the first of its accounts joined */
  since: string;
  detectedAt: string;
  /** when a moderator banned its accounts */
  undoneAt: string | null;
}

/** Describes a raid. */
export interface RaidAlert {
  raidId: string;
  accounts: number;
}

/** The state of a community's raid protection. */
export interface RaidProtection {
  settings: RaidSettings;
  /** null: invites work */
  invitesPausedUntil: string | null;
  /** null: newcomers aren't held */
  holdUntil: string | null;
  lastRaid: Raid | null;
}

/** The settings for how a community detects raids, how it responds, and how long new members wait. 0 turns a check off. */
export interface RaidSettings {
  /** this many users who join within the window are a raid */
  joinThreshold: number;
  /** this many new members with similar messages within the window are a raid */
  messageThreshold: number;
  windowSeconds: number;
  /** when a raid is detected */
  pauseInvites: boolean;
  /** when a raid is detected */
  holdNewcomers: boolean;
  /** how long that pause and that hold last */
  lockdownSeconds: number;
  /** newcomers can only read until their account is this old */
  minAccountSeconds: number;
  /** newcomers can only read until they have been a member for this long */
  minMemberSeconds: number;
  /** hold a newcomer whom 3 established members have reported */
  holdReported: boolean;
}

export interface RaiseHand {
  channelId: string;
  /** false also gives up an invitation to speak */
  raised: boolean;
}

/** The answer to a changed reaction: the message without spans and attachments. */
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

/** An emoji on a message, with the users who added it. */
export interface Reaction {
  emoji: string;
  /** in the order in which the users reacted */
  userIds: string[];
  /** The number of users who reacted. The native WebSocket sends it, and `userIds` then lists only the first few. */
  count?: number;
  /** the user who receives this JSON has reacted */
  me?: boolean;
}

export interface ReactionAdded {
  messageId: string;
  /** with all users who chose this emoji */
  reaction: Reaction;
  channelId: string | null;
  directMessageGroupId: string | null;
  parentMessageId: string | null;
  /** who added the reaction */
  userId: string;
}

export interface ReactionChanged {
  message: MessageRef;
  added: boolean;
  /** null: a moderator has removed the reactions with all emoji */
  emoji: string | null;
  /** null: a moderator has removed the reactions of all users */
  userId: string | null;
}

/** How many users have chosen an emoji. */
export interface ReactionCount {
  emoji: string;
  count: number;
}

export interface ReactionRemoved {
  messageId: string;
  emoji: string;
  /** all that the message still has */
  reactions: Reaction[];
  channelId: string | null;
  directMessageGroupId: string | null;
  parentMessageId: string | null;
  /** who removed the reaction; null: several users */
  userId: string | null;
}

export interface ReactionsCounted {
  messageId: string;
  /** of all emoji that the message has, in their order */
  counts: ReactionCount[];
  channelId: string | null;
  directMessageGroupId: string | null;
  parentMessageId: string | null;
}

export interface ReadAllNotifications {
}

export interface ReadAllReminders {
}

export interface ReadNotification {
  id: string;
}

export interface ReadPushedNotification {
  /** data.markReadToken of the push message */
  token: string;
}

export interface ReadReceiptUpdated {
  channelId: string | null;
  directMessageGroupId: string | null;
  lastReadMessageId: string;
  lastReadAt: string;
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
  userId: string;
  username: string;
  displayName: string | null;
  /** a file ID, not a URL */
  avatarUrl: string | null;
  readAt: string;
}

export type Reason = "ACCOUNT_BANNED" | "ACCOUNT_BEING_DELETED" | "ACCOUNT_BEING_RESTORED" | "ADMIN_PERMISSION_REQUIRED" | "ALIAS_GROUP_FULL" | "ALIAS_GROUP_NAME_TAKEN" | "ALIAS_GROUP_NOT_FOUND" | "ALREADY_ANSWERED" | "ALREADY_APPEALED" | "ALREADY_FRIENDS" | "ALREADY_MEMBER" | "ALREADY_PINNED" | "APPLICATIONS_FULL" | "APPLICATION_NOT_FOUND" | "APPLICATION_OPEN" | "APPLICATION_TOO_SOON" | "APPROVAL_NOT_REQUIRED" | "APPROVAL_REQUIRED" | "ATTACHMENT_NOT_FOUND" | "ATTACH_NOT_ALLOWED" | "AUTOMOD_BLOCKED" | "AUTOMOD_RULE_NOT_FOUND" | "AWAITING_APPROVAL" | "BACKUP_RUNNING" | "BACKUP_SETTING" | "BAD_REQUEST" | "BANNED_FROM_COMMUNITY" | "BAN_IS_LONGER" | "BOT_NOT_FOUND" | "BOT_OFFLINE" | "CALLS_NOT_CONFIGURED" | "CANNOT_OWN_COMMUNITY" | "CATEGORY_NOT_FOUND" | "CHALLENGE_EXPIRED" | "CHANNEL_ARCHIVED" | "CHANNEL_FULL" | "CHANNEL_HIDDEN" | "CHANNEL_NAME_TAKEN" | "CHANNEL_NOT_FOUND" | "CHANNEL_NOT_PRIVATE" | "CLAIM_LINK_INVALID" | "CLIP_NOT_CONFIRMED" | "CLIP_NOT_FOUND" | "CODEC_UNSUPPORTED" | "CODE_INCORRECT" | "COMMAND_NOT_FOUND" | "COMMUNITY_NAME_TAKEN" | "COMMUNITY_NOT_FOUND" | "COMMUNITY_OWNER" | "COMMUNITY_OWNER_ONLY" | "COMPONENT_NOT_FOUND" | "CONFLICT" | "CURRENT_SESSION_UNKNOWN" | "DEADLINE_EXCEEDED" | "DEFAULT_ROLE" | "DENIED_IN_CHANNEL" | "DISCORD_CLAIMED" | "DISCORD_ERASED" | "DISCORD_GUILD_UNKNOWN" | "DISCORD_INTENT_MISSING" | "DISCORD_LOGIN_NEEDED" | "DISCORD_NOT_MEMBER" | "DISCORD_TEMPLATE_INVALID" | "DISCORD_TEMPLATE_UNUSABLE" | "DISCORD_TIMED_OUT" | "DISCORD_TOKEN_INVALID" | "DISCORD_UNREACHABLE" | "DISK_FULL" | "DM_BEFORE_RULES" | "DM_BLOCKED" | "DM_GROUP_FULL" | "DM_NOT_ACCEPTED" | "DM_NOT_FOUND" | "DM_OWN_PRIVACY" | "DM_WHILE_HELD" | "DM_WHILE_TIMED_OUT" | "DRAIN_INCOMPLETE" | "EMAIL_LINK_INVALID" | "EMAIL_NOT_CONFIGURED" | "EMAIL_OTHER_ACCOUNT" | "EMAIL_SET_BY_FLAGS" | "EMAIL_TAKEN" | "EMOJI_NAME_TAKEN" | "EMOJI_NOT_FOUND" | "END_BEFORE_START" | "EVENT_IN_PAST" | "EVENT_NEEDS_END" | "EVENT_NOT_FOUND" | "EVENT_PLACE_INVALID" | "EVENT_STATUS_INVALID" | "EXPORT_RUNNING" | "FACTOR_SETUP_REQUIRED" | "FILE_BLOCKED" | "FILE_IN_USE" | "FILE_NOT_FOUND" | "FILE_NOT_OWNED" | "FILE_REQUIRED" | "FILE_TOO_LARGE" | "FILE_TYPE_NOT_ALLOWED" | "FIRST_CONTACT_LIMIT" | "FORBIDDEN" | "FORWARD_NOT_EDITABLE" | "FRIEND_REQUEST_NOT_ALLOWED" | "FRIEND_REQUEST_NOT_FOUND" | "FRIEND_REQUEST_SENT" | "GIF_QUOTA_EXCEEDED" | "GROUP_DM_REQUIRED" | "HIDES_FROM_HIGHER_ROLE" | "IMAGE_DAMAGED" | "IMAGE_TOO_LARGE" | "IMPORT_COMPLETE" | "IMPORT_NOT_FOUND" | "IMPORT_RUNNING" | "IMPORT_SOURCE_INVALID" | "IMPORT_SOURCE_UNREACHABLE" | "IMPORT_SOURCE_UNREADABLE" | "IMPORT_UPLOAD_INCOMPLETE" | "IMPORT_URL_INVALID" | "IMPORT_URL_REQUIRED" | "INTERACTION_NOT_FOUND" | "INTERNAL" | "INVALID_SCHEDULE" | "INVITES_PAUSED" | "INVITE_DISABLED" | "INVITE_EXHAUSTED" | "INVITE_EXPIRED" | "INVITE_LIMIT_REACHED" | "INVITE_NOT_FOUND" | "INVITE_NOT_OWNED" | "LAST_ADMIN" | "LAST_LOGIN_METHOD" | "LAST_NODE" | "LAST_OWNER" | "LINK_NEEDS_OWNER" | "LOCKS_OUT" | "MALFORMED_BODY" | "MANAGED_ROLE" | "MEMBERSHIP_REQUIRED" | "MEMBER_CANNOT_JOIN" | "MEMBER_HELD" | "MEMBER_NOT_FOUND" | "MEMBER_UNVERIFIED" | "MERGE_RUNNING" | "MESSAGE_DELETED" | "MESSAGE_NOT_FOUND" | "MESSAGE_TARGET_INVALID" | "NESTED_THREAD" | "NODE_NOT_FOUND" | "NONCE_CONFLICT" | "NONEXISTENT_TIME" | "NOTE_NOT_FOUND" | "NOTIFICATION_NOT_FOUND" | "NOT_BANNED" | "NOT_CONFIRMED" | "NOT_FORUM" | "NOT_FORWARDABLE" | "NOT_FOR_BOTS" | "NOT_FOUND" | "NOT_FRIENDS" | "NOT_IN_AUDIENCE" | "NOT_IN_CALL" | "NOT_IN_TRASH" | "NOT_PINNED" | "NOT_PLACEHOLDER" | "NOT_POSSIBLE_IN_DM" | "NOT_PUBLISHABLE" | "NOT_TIMED_OUT" | "NOT_VOICE_CHANNEL" | "NO_REVIEWER" | "OCCURRENCE_NOT_FOUND" | "ON_PROBATION" | "ORIGIN_NOT_ALLOWED" | "OUTRANKED" | "OWNER_REQUIRED" | "OWN_FACTOR_MISSING" | "PARTICIPANT_NOT_FOUND" | "PASSKEY_REFUSED" | "PASSWORD_INCORRECT" | "PASSWORD_TOO_LONG" | "PAYLOAD_TOO_LARGE" | "PERMISSION_NOT_FOR_SERVER" | "PERMISSION_NOT_HELD" | "POLL_ENDED" | "POLL_NOT_EDITABLE" | "PUBLISHING_OFF" | "PUSH_NOT_CONFIGURED" | "QUARANTINE_NOT_FOUND" | "QUESTIONS_CHANGED" | "QUOTE_NOT_FOUND" | "QUOTE_OTHER_CONTEXT" | "RATE_LIMITED" | "REAUTHENTICATION_REQUIRED" | "REFRESH_TOKEN_INVALID" | "REGISTRATION_CLOSED" | "REMINDER_TIME_INVALID" | "REMOVED_BY_SERVER_STAFF" | "REPLAY_BUSY" | "REPLAY_EMPTY" | "REPLAY_NOT_FOUND" | "REPLAY_RANGE_INVALID" | "REPLAY_SEGMENT_NOT_FOUND" | "REPLAY_START_FAILED" | "REPLAY_STOP_FAILED" | "REPORT_NOT_FOUND" | "REQUEST_ABORTED" | "RESET_LINK_INVALID" | "RETENTION_NOT_ALLOWED" | "ROLE_ALREADY_ASSIGNED" | "ROLE_IN_USE" | "ROLE_NAME_RESERVED" | "ROLE_NAME_TAKEN" | "ROLE_NOT_ASSIGNED" | "ROLE_NOT_BELOW" | "ROLE_NOT_FOUND" | "ROLE_NOT_SELF_ASSIGNABLE" | "RULES_NOT_ACCEPTED" | "SANCTION_NOT_FOUND" | "SEARCH_TOO_SLOW" | "SECOND_FACTOR_REQUIRED" | "SECRET_UNREADABLE" | "SELF_ASSIGNABLE_ROLE_MODERATES" | "SERVER_BUSY" | "SESSION_NOT_FOUND" | "SETUP_DONE" | "SETUP_TOKEN_INVALID" | "SHUTTING_DOWN" | "SIGNED_URL_INVALID" | "SLOWMODE" | "SOUND_NAME_TAKEN" | "SOUND_NOT_FOUND" | "SOUND_TOO_LONG" | "SSO_ACCOUNT_EXISTS" | "SSO_ALREADY_LINKED" | "SSO_ATTEMPT_INVALID" | "SSO_DENIED" | "SSO_ISSUER_INVALID" | "SSO_ISSUER_TAKEN" | "SSO_LOGIN_NOT_FRESH" | "SSO_NOT_ALLOWED" | "SSO_NOT_LINKED" | "SSO_OTHER_ACCOUNT" | "SSO_PROVIDER_FAILED" | "SSO_PROVIDER_NEEDED" | "SSO_PROVIDER_NOT_FOUND" | "SSO_REQUIRED" | "STORAGE_NOT_SHARED" | "STORAGE_QUOTA_EXCEEDED" | "STORAGE_UNSUPPORTED" | "TAG_MODERATED" | "TAG_NOT_FOUND" | "TAG_REQUIRED" | "TARGET_IS_BOT" | "TARGET_IS_OWNER" | "TARGET_IS_PLACEHOLDER" | "TARGET_IS_SELF" | "THREAD_LOCKED" | "THUMBNAIL_NOT_FOUND" | "TIMED_OUT" | "TOKEN_REVOKED" | "TOO_MANY_ALIAS_GROUPS" | "TOO_MANY_APPLICATIONS" | "TOO_MANY_ASSIGNED_ROLES" | "TOO_MANY_ATTACHMENTS" | "TOO_MANY_AUTOMOD_RULES" | "TOO_MANY_BOTS" | "TOO_MANY_BOTS_IN_COMMUNITY" | "TOO_MANY_CATEGORIES" | "TOO_MANY_CHANNELS" | "TOO_MANY_CODES" | "TOO_MANY_CONNECTIONS" | "TOO_MANY_DMS" | "TOO_MANY_EMAILS" | "TOO_MANY_EMOJI" | "TOO_MANY_EVENTS" | "TOO_MANY_EXCEPTIONS" | "TOO_MANY_IMPORTS" | "TOO_MANY_INQUIRIES" | "TOO_MANY_INVITES" | "TOO_MANY_NOTES" | "TOO_MANY_PASSKEYS" | "TOO_MANY_REACTIONS" | "TOO_MANY_REPLAYS" | "TOO_MANY_REPORTS" | "TOO_MANY_ROLES" | "TOO_MANY_SAVED_MESSAGES" | "TOO_MANY_SOUNDS" | "TOO_MANY_SSO_PROVIDERS" | "TOO_MANY_UPLOADS" | "TOO_MANY_WEBHOOKS" | "TOO_MANY_WINDOWS" | "UNAUTHENTICATED" | "UNAVAILABLE" | "UNKNOWN" | "UNKNOWN_OPERATION" | "UNPROCESSABLE" | "UPGRADE_IN_PROGRESS" | "UPLOAD_INCOMPLETE" | "UPLOAD_NOT_FOUND" | "UPLOAD_TARGET_NOT_ALLOWED" | "USERNAME_TAKEN" | "USER_NOT_FOUND" | "VALIDATION_FAILED" | "WEBHOOK_NOT_FOUND";

export interface Reauthenticate {
  password?: string;
  /** answers session.reauthChallenge */
  passkey?: unknown;
}

/** Says how far a user has read a conversation. */
export interface Receipt {
  id: string;
  userId: string;
  channelId: string | null;
  directMessageGroupId: string | null;
  /** null: the message was deleted. Older messages still count as read */
  lastReadMessageId: string | null;
  lastReadAt: string;
}

export interface RecountUserStorage {
  userId: string;
}

export interface RedeemDesktopCode {
  code?: string;
  codeVerifier?: string;
}

/** The request to renew the tokens of a login, or to log out. Browsers send the token as a cookie instead. */
export interface Refresh {
  refreshToken?: string;
  /** A random UUID that the client stores until it has an answer. A refresh that repeats it doesn't count as reuse of the token. */
  retryKey?: string;
}

export interface RefreshGroupVoice {
  dmGroupId: string;
}

export interface RefreshVoice {
  channelId: string;
}

export interface RegisterUser {
  /** The code of an invite. It is optional while registration is open. It can also be the token of a ClaimLink: then the person takes over a placeholder. */
  code?: string;
  username: string;
  password: string;
  email?: string | null;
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
  communityId: string;
  channelId: string | null;
  name: string;
  /** of the occurrence that the reminder is about */
  startsAt: string;
}

/** An entry of the inbox about a saved message, or about a scheduled event that the user is interested in. */
export interface Reminder {
  /** of the message or event; a reminder replaces an earlier one with the same ID */
  id: string;
  kind: "message" | "eventSoon" | "eventMoved" | "eventCanceled";
  firedAt: string;
  isRead: boolean;
  /** null for an event; otherwise as in SavedMessage */
  message: SavedContent | null;
  /** null for a message */
  event: RemindedEvent | null;
}

export interface ReminderWasRead {
  /** null: all */
  id: string | null;
  isDismissed: boolean;
}

/** Says that the accused has removed unusually much. */
export interface RemovalAlert {
  /** the first removal */
  since: string;
  /** of messages, members, roles, channels, expressions, accounts and communities */
  counts: Record<string, number>;
}

export interface RemoveAliasMember {
  groupId: string;
  userId: string;
}

export interface RemoveBot {
  communityId: string;
  botId: string;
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
  messageId: string;
  reason?: string | null;
  /** otherwise the whole thread is deleted */
  keepReplies?: boolean;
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
  messageId: string;
  emoji: string;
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
  userId: string;
  reason?: string | null;
}

export interface RemoveUserFactors {
  id: string;
}

export interface RenameAlias {
  groupId: string;
  name: string;
}

export interface RenameCategory {
  communityId: string;
  id: string;
  name: string;
}

export interface RenameEmoji {
  communityId: string;
  emojiId: string;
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
  communityId: string;
  roleIds: string[];
}

/** A recurrence rule. What it leaves open follows from `start` of Schedule. */
export interface Repeat {
  frequency: "daily" | "weekly" | "monthly" | "yearly";
  /** 2 is every other time */
  interval?: number;
  /** 0 is Monday */
  weekdays?: number[];
  /** monthly: on the first to fifth such weekday, or with -1 the last; 0: on the same date */
  week?: number;
}

export interface ReplaceKeys {
  /** From BackupStatus, so that a repeated request doesn't disconnect everyone again. */
  keyId: string;
}

/** Says which recording has stopped or failed. */
export interface ReplayEnded {
  sessionId: string;
  egressId: string;
  channelId: string;
  /** only in replayBufferFailed */
  error?: string;
}

/** Describes the caller's recording. */
export interface ReplayInfo {
  hasActiveSession: boolean;
  sessionId?: string;
  totalSegments?: number;
  /** whole seconds: clients reuse it as the end of a clip */
  totalDurationSeconds?: number;
  bufferStartTime?: string;
  bufferEndTime?: string;
}

export interface ReplayReady {
  sessionId: string;
  channelId: string;
}

/** Describes a recording that was started or stopped. */
export interface ReplaySession {
  sessionId: string;
  /** ID of the recording in LiveKit Egress, or another ID if this server records */
  egressId: string;
  /** "active" or "stopped" */
  status: string;
}

/** An entry of a queue: all complaints about one message or user, or an alert. The accused never gets it. */
export interface Report {
  id: string;
  kind: "message" | "user" | "automod" | "raid" | "removals" | "contacts" | "appeal" | "inquiry" | "application";
  status: "open" | "resolved" | "dismissed";
  communityId: string | null;
  /** null in the server's queue */
  channelId: string | null;
  /** null once the message is deleted */
  messageId: string | null;
  /** the accused; null: a webhook, a deleted account or several users */
  userId: string | null;
  /** of complaints, or of the hits of an automatic rule */
  count: number;
  /** the oldest first */
  evidence: Evidence[];
  /** The files of `evidence` that no one can download. */
  quarantinedFileIds?: string[];
  complaints: Complaint[];
  /** reports have put the accused on hold */
  heldUntil?: string;
  /** the latest hit */
  autoMod?: AutoModAlert;
  raid?: RaidAlert;
  createdAt: string;
  updatedAt: string;
  closedBy: string | null;
  /** the reply that was sent on closing */
  reply?: string;
  /** Means that the entry is about the name of the thread below the message. `messageId` is null once that name is gone. */
  ofThreadName?: boolean;
  removals?: RemovalAlert;
  contacts?: ContactAlert;
  appeal?: Appeal;
  application?: Application;
}

/** The number of open entries that the caller sees in a queue, at most 100. */
export interface ReportCount {
  /** null: the server's queue */
  communityId: string | null;
  open: number;
}

export interface ReportJoinFailure {
  errorClass: string;
  message: string;
  durationMs: number;
  platform: string;
  appVersion: string;
  isDm: boolean;
  os?: string | null;
  channelId?: string | null;
  candidateTypes?: string[] | null;
}

export interface ReportMessage {
  messageId: string;
  category: "spam" | "harassment" | "inappropriate" | "impersonation" | "illegal" | "other";
  comment?: string;
  /** reports the name of its thread instead, and the name's author */
  threadName?: boolean;
  /** Sends a copy of a report about a direct message to the moderators of that community. */
  sharedCommunityId?: string | null;
}

/** Has entries of a queue, the newest first. */
export interface ReportPage {
  reports: Report[];
  continuationToken?: string;
}

export interface ReportUser {
  userId: string;
  communityId?: string | null;
  category: "spam" | "harassment" | "inappropriate" | "impersonation" | "illegal" | "other";
  comment?: string;
  /** Sends a copy of a report without `communityId` to the moderators of that community. */
  sharedCommunityId?: string | null;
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
  token: string;
  /** of the page that asks for the new password */
  url: string;
  expiresAt: string;
}

/** Sets a new password. The token of a reset link proves that the caller may do so. */
export interface ResetPassword {
  token: string;
  newPassword: string;
}

export interface ResetRoles {
  communityId: string;
}

/** Has what the IDs among the values of an interaction stand for. */
export interface Resolved {
  users?: Author[];
  roleIds?: string[];
  channels?: ChosenChannel[];
  /** the bot can read them while the interaction lasts */
  attachments?: Attachment[];
}

export interface RestoreChannel {
  communityId: string;
  channelId: string;
}

export interface RestoreCommunity {
  id: string;
}

export interface RestoreTrashItem {
  communityId: string;
  itemId: string;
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
  messages: RetentionCount;
  files: RetentionCount;
  logEntries: RetentionCount;
  /** a period for messages or files applies to a published channel */
  hasPublicPages: boolean;
}

/** About the server or the communities that the caller owns. It is empty for other users. */
export interface RetentionStatus {
  /** those of the server, then of communities, then of channels */
  pending: PendingRetention[];
  pause: DeletionPause | null;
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
  /** A picture has the ID of an attachment, a URL with `attachment://`, or an http(s) URL, which the server fetches after the send if it fetches link previews. */
  embeds?: Embed[] | null;
  components?: ActionRow[] | null;
  /** the message notifies nobody */
  silent?: boolean;
  /** links in the text get no previews */
  noPreviews?: boolean | null;
  /** null: all that the author's permissions allow */
  mentions?: AllowedMentions | null;
  /** The text in the syntax of the program, if the spans don't give it back. It goes with the spans. */
  originalText?: string;
}

/** A named set of actions. Users get the actions of all their roles. */
export interface Role {
  id: string;
  name: string;
  /** such as READ_MESSAGE; actions that this release does not know are left out */
  actions: Action[];
  createdAt: string;
  /** the server has created the role, and it cannot be deleted */
  isDefault: boolean;
  /** Identifies a default role, whatever its name. It is absent for custom roles. */
  kind?: "COMMUNITY_ADMIN" | "MODERATOR" | "MEMBER" | "INSTANCE_ADMIN" | "COMMUNITY_CREATOR" | "USER_MANAGER" | "INVITE_MANAGER";
  /** Orders the roles: lower is higher, roles may share a position, and Member is last. */
  position: number;
  /** #rrggbb; a member's name has the color of their highest role that has one */
  color: string | null;
  /** the member list shows its online members separately */
  hoist: boolean;
  /** every member may mention it, not only those with MENTION_EVERYONE */
  mentionable: boolean;
  /** members may take and drop it; it gives no rank and no moderating permission */
  selfAssignable: boolean;
  /** Marks the role that a bot has got when it was added. Only that bot has it, and it is deleted when the bot leaves. */
  botId?: string;
  /** the heading under which members choose a self-assignable role */
  group?: string;
  /** taking the role drops the others of its `group`; the same for all of them */
  pickOne?: boolean;
}

export interface RoleAssigned {
  communityId: string;
  userId: string;
  roleId: string;
  roleName: string;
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
  userId: string;
  username: string;
  displayName?: string;
}

/** Gives a role of the instance or of a community to users with a value in a claim. */
export interface RoleMapping {
  /** dots separate the names of nested claims */
  claim?: string;
  value?: string;
  roleId?: string;
  /** of the role; ignored in requests */
  communityId?: string | null;
}

/** Names the members whom `role.assignMany` has changed. */
export interface RoleMembersChanged {
  communityId: string;
  roleId: string;
  userIds: string[];
  assigned: boolean;
}

/** A Role without its permissions. Clients need it to show names in color, to complete mentions, and to offer moderation only where the order of roles allows it. */
export interface RoleSummary {
  id: string;
  name: string;
  kind?: "COMMUNITY_ADMIN" | "MODERATOR" | "MEMBER";
  /** lower is higher */
  position: number;
  /** #rrggbb */
  color: string | null;
  mentionable: boolean;
  selfAssignable: boolean;
  group?: string;
  pickOne?: boolean;
  /** a member has the highest rank of their roles */
  rank: number;
  /** the bot that got the role when it was added */
  botId?: string;
  /** only if the request has memberCounts */
  memberCount?: number;
  /** the role may time out, kick or ban members, or delete any message */
  staff?: boolean;
}

export interface RoleUnassigned {
  communityId: string;
  userId: string;
  roleId: string;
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
  /** null for offline members and for those without a role that has `hoist` */
  roleId: string | null;
  /** of the role */
  name: string | null;
  online: boolean;
  count: number;
  /** only for a default role */
  roleKind?: "COMMUNITY_ADMIN" | "MODERATOR" | "MEMBER";
}

/** A member in the list. */
export interface RosterRow {
  userId: string;
  user: PublicUser;
  roleIds: string[];
  online: boolean;
  availability?: "idle" | "dnd";
  nickname?: string;
}

/** A started attempt. It expires after 15 minutes. */
export interface SSOAttempt {
  /** of the provider's login page */
  url: string;
  /** the provider returns it in the query parameter of this name */
  state: string;
  /** needed to finish the attempt; never put it into a URL */
  ticket: string;
}

/** The reply to `sso.checkProvider`. */
export interface SSOCheck {
  result: "OK" | "UNREACHABLE" | "ISSUER_MISMATCH" | "CLIENT_REJECTED";
  /** ISSUER_MISMATCH: the issuer that the provider reports; UNREACHABLE: the error */
  detail: string;
}

/** An account at an identity provider that is linked to the caller's account. */
export interface SSOIdentity {
  id: string;
  /** null: the provider is turned off or deleted */
  providerId: string | null;
  /** the issuer if the provider is deleted */
  providerName: string;
  /** the email address or username there; may be empty */
  accountName: string;
  createdAt: string;
}

/** An identity provider as instance owners see it. `sso.saveProvider` explains the fields. */
export interface SSOProvider {
  id: string;
  slug: string;
  name: string;
  issuer: string;
  clientId: string;
  hasClientSecret: boolean;
  scopes: string;
  enabled: boolean;
  allowsRegistration: boolean;
  requiredClaim: string;
  requiredValue: string;
  roleMappings: RoleMapping[];
}

/** Has everything that instance owners configure about single sign-on. */
export interface SSOSettings {
  providers: SSOProvider[];
  required: boolean;
  /** how many users can't log in if it is required */
  unlinkedUsers: number;
  /** a provider's redirect URI without the slug */
  redirectPrefix: string;
}

/** An entry of the log about a ban, kick, timeout or voice mute, or about its end. */
export interface Sanction {
  id: string;
  action: "BAN_USER" | "UNBAN_USER" | "KICK_USER" | "TIMEOUT_USER" | "REMOVE_TIMEOUT";
  /** a timeout's action stands for a voice mute */
  voiceMute: boolean;
  /** with voiceMute: it is about hearing, not speaking */
  deafen: boolean;
  moderatorId: string | null;
  reason: string | null;
  createdAt: string;
  expiresAt: string | null;
}

export interface SaveCommand {
  /** absent: a global command */
  communityId?: string | null;
  id?: string | null;
  command: CommandDefinition;
}

export interface SaveEmailSettings {
  host: string;
  /** 0: the usual one for tls */
  port?: number;
  tls: "starttls" | "tls" | "none";
  /** empty: no login */
  username?: string;
  /** Can be empty to keep the saved one, but only if host, port, tls and username stay the same. */
  password?: string;
  /** an address, with or without a name */
  from: string;
  /** Begins the links in emails. It is required unless the server has --public-url. */
  publicUrl?: string;
}

export interface SaveMessage {
  messageId: string;
  /** at most 366 days ahead; absent: no reminder */
  remindAt?: string | null;
}

export interface SaveSSOProvider {
  slug: string;
  name: string;
  /** an HTTPS URL, or discord; HTTP only on the server's own machine */
  issuer: string;
  clientId: string;
  /** Stays as it is if it is absent. An empty text removes it. */
  clientSecret?: string | null;
  /** separated by spaces; empty: openid profile email */
  scopes?: string;
  enabled: boolean;
  /** a first login creates an account, if the registration mode allows it */
  allowsRegistration: boolean;
  /** Only users with `requiredValue` in `requiredClaim` may use the provider. Both are empty, or neither. */
  requiredClaim?: string;
  requiredValue?: string;
  roleMappings?: RoleMapping[];
}

/** What lists show of a saved message, as it is now. */
export interface SavedContent {
  communityId: string | null;
  channelId: string | null;
  directMessageGroupId: string | null;
  /** only for a reply in a thread */
  parentMessageId: string | null;
  channelName: string | null;
  threadName: string | null;
  /** with the nickname as displayName; null: the account was deleted */
  author: Author | null;
  sentAt: string;
  spans: Span[];
  attachmentCount: number;
}

/** An entry of a user's private list. */
export interface SavedMessage {
  messageId: string;
  savedAt: string;
  /** null: there is no reminder, or it has fired */
  remindAt: string | null;
  /** null: it was deleted, or the user may no longer read it */
  message: SavedContent | null;
}

export interface SavedMessageRemoved {
  messageId: string;
}

/** Says when an event takes place. It has local times, so that repeats keep theirs across daylight saving changes. */
export interface Schedule {
  /** such as Europe/Paris */
  timeZone: string;
  /** of the first occurrence, such as 2027-03-28T20:00 */
  start: string;
  /** of the first occurrence; an event at a location needs it */
  end?: string;
  repeat?: Repeat;
}

export interface ScheduleBackups {
  enabled: boolean;
}

/** Takes place in a voice channel or at a location. Its texts are plain. */
export interface ScheduledEvent {
  id: string;
  communityId: string;
  /** null: it takes place at `location` */
  channelId: string | null;
  location?: string;
  /** null: the account was deleted */
  creatorId: string | null;
  name: string;
  description: string;
  /** the file of the cover picture */
  coverId: string | null;
  schedule: Schedule;
  status: "scheduled" | "active" | "completed" | "canceled";
  /** the running or next occurrence, or else the last */
  current: Occurrence;
  /** upcoming occurrences that were moved or canceled */
  exceptions?: Occurrence[];
  /** number of interested members */
  interested: number;
  /** rises with each edit */
  sequence: number;
  updatedAt: string;
}

/** Has the replies of the other operations that a first screen needs. A reply is absent if its operation has failed. */
export interface Screen {
  /** instance.public */
  instance?: PublicSettings;
  /** block.list, without lastSeen */
  blocked: PublicUser[];
  /** appearance.get */
  appearance: Appearance;
  /** role.mineOfInstance */
  instanceRoles: UserRoles;
  /** The community that the request names. `roles`, `nicknames`, `permissions` and `timeout` are about it. */
  communityId?: string;
  /** role.summaries */
  roles?: RoleSummary[];
  /** nickname.list */
  nicknames?: Nicknames;
  /** permission.mine */
  permissions?: CommunityPermissions;
  /** the user's moderation.timeoutStatus */
  timeout?: TimeoutStatus;
}

export interface SearchChannel {
  channelId: string;
  q?: string;
  limit?: number;
  offset?: number;
  authorId?: string | null;
  hasAttachment?: "true" | "false";
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  /** exclusive */
  after?: string;
  /** exclusive */
  before?: string;
}

export interface SearchCommunity {
  communityId: string;
  q?: string;
  limit?: number;
  offset?: number;
  /** search only this channel */
  channelId?: string | null;
  authorId?: string | null;
  hasAttachment?: "true" | "false";
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  /** exclusive */
  after?: string;
  /** exclusive */
  before?: string;
}

export interface SearchGIFs {
  q?: string;
  limit?: number;
  /** "next" of the previous page */
  pos?: string;
}

export interface SearchGroup {
  groupId: string;
  q?: string;
  limit?: number;
  offset?: number;
  authorId?: string | null;
  hasAttachment?: "true" | "false";
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  /** exclusive */
  after?: string;
  /** exclusive */
  before?: string;
}

export interface SearchMembers {
  communityId: string;
  query?: string;
  limit?: number;
  /** last user ID of the previous page */
  continuationToken?: string;
  /** With "relevance", names that begin with `query` come first, and there is only one page. The default is "username". */
  order?: "username" | "relevance";
}

export interface SearchMessages {
  communityId?: string | null;
  /** only with `communityId` */
  channelId?: string | null;
  groupId?: string | null;
  q?: string;
  limit?: number;
  /** counts from the `continuationToken` */
  offset?: number;
  authorId?: string | null;
  hasAttachment?: "true" | "false";
  fileType?: "IMAGE" | "VIDEO" | "AUDIO" | "DOCUMENT" | "OTHER";
  /** exclusive */
  after?: string;
  /** exclusive */
  before?: string;
  continuationToken?: string;
  /** up to 10 more authors, separated by commas */
  authorIds?: string;
  /** a user whom the text mentions by name */
  mentions?: string | null;
  hasLink?: "true" | "false";
  pinned?: "true" | "false";
  /** Lists up to 10 more channels, separated by commas. */
  channelIds?: string;
  /** Lists whole words and phrases that a message must not contain, separated by commas. */
  exclude?: string;
}

/** The reply to `search.messages`. `searchedBackTo` and `continuationToken` are absent unless the search has stopped early. Then it has examined all messages since `searchedBackTo`, and some older ones, which a continuation may find again. */
export interface SearchPage {
  messages: FoundMessage[];
  searchedBackTo?: string;
  continuationToken?: string;
}

export interface SearchUsers {
  q?: string;
  /** leave out members of this community */
  communityId?: string;
  /** page size; required */
  limit: number;
  /** ID of the last user of the previous page */
  continuationToken?: string;
}

/** Tells a client how to continue a login that has failed with SECOND_FACTOR_REQUIRED. */
export interface SecondStep {
  /** proves the first step for ten minutes, and nothing else */
  ticket: string;
  hasAuthenticator: boolean;
  hasPasskey: boolean;
}

/** An entry of a select menu. */
export interface SelectOption {
  label: string;
  value: string;
  description?: string;
  /** as in a Reaction */
  emoji?: string;
  default?: boolean;
}

/** A new message for a channel or a DM. Set either `channelId` or `directMessageGroupId`. */
export interface SendMessage {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  spans: SpanInput[];
  /** IDs of uploaded files */
  attachments: string[];
  /** The number of files that the client will add later with `attachment.add`. The number may exceed 10, but `attachment.add` fails once the message has 10 files. */
  pendingAttachments?: number | null;
  /** Chosen by the client. A retry with the same nonce stores nothing and returns the first message. This works for ten minutes, and with `delayed` at any age. */
  nonce?: string;
  /** Marks a retry, or a message that has waited in the client. Its nonce is recognized at any age. It doesn't mark the conversation as read, because the author may not have seen what has arrived since. */
  delayed?: boolean;
  /** makes it an inline reply to this message of the conversation */
  replyToId?: string | null;
  /** the inline reply does not notify the original's author */
  silentReply?: boolean;
  /** Works like `nonce`, and the message repeats it, so that the client recognizes its message in an event. */
  clientNonce?: string;
  /** the message notifies no one */
  silent?: boolean;
  /** only for bots and webhooks */
  rich?: RichContent | null;
}

export interface SendTestEmail {
  email: string;
  /** absent: the account's */
  language?: string;
}

export interface SendTestNotification {
  type: "USER_MENTION" | "SPECIAL_MENTION" | "DIRECT_MESSAGE" | "CHANNEL_MESSAGE" | "THREAD_REPLY";
  /** ignored */
  customMessage?: string;
}

export interface SendThreadReply {
  parentMessageId: string;
  spans: SpanInput[];
  attachments?: string[];
  /** The number of files that the client will attach later, with `attachment.add`. */
  pendingAttachments?: number | null;
  /** Chosen by the client, so that a repeated request sends no second reply. */
  nonce?: string;
  /** Marks a retry, or a reply that has waited in the client. Its nonce is recognized at any age. */
  delayed?: boolean;
  /** makes it an inline reply to this message */
  replyToId?: string | null;
  /** the inline reply does not notify the original's author */
  silentReply?: boolean;
  /** Works like `nonce`, and the message repeats it, so that the client recognizes its message in an event. */
  clientNonce?: string;
  /** the message notifies no one */
  silent?: boolean;
  /** only for bots and webhooks */
  rich?: RichContent | null;
}

/** Describes who writes or types in a channel, so that its readers need not ask. Events may lack it or its `member`. */
export interface Sender {
  user: SenderProfile | null;
  member?: SenderMember;
}

/** What a community adds to a SenderProfile. */
export interface SenderMember {
  communityId: string;
  nickname?: string;
  roleIds: string[];
}

/** The part of a PublicUser that clients show with a message. */
export interface SenderProfile {
  id: string;
  username: string;
  displayName: string | null;
  /** a file ID, not a URL */
  avatarUrl: string | null;
  role: "OWNER" | "USER";
  bot?: boolean;
}

/** The reply of the native websocket to message.send, dm.send and thread.reply. */
export interface Sent {
  id: string;
  /** the message's position in its conversation */
  seq: number;
  sentAt: string;
}

/** Explains a ban from the server to its user, who can't open the inbox. */
export interface ServerBan {
  reason?: string;
  /** of the operator */
  contact?: string;
}

/** One login of a user, on one device. */
export interface Session {
  /** changes when the login's tokens are renewed */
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

export interface SetApprovalSettings {
  communityId: string;
  required: boolean;
  questions?: string[];
}

/** The availability that a user has chosen for all their devices. */
export interface SetAvailability {
  availability: "online" | "idle" | "dnd" | "invisible";
}

export interface SetCategoryOverrides {
  communityId: string;
  id: string;
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  overwrites?: Override[] | null;
  keepAccess?: boolean;
}

export interface SetChannelOverride {
  channelId: string;
  level: "all" | "mentions" | "none";
}

export interface SetCommands {
  /** absent: the global commands */
  communityId?: string | null;
  commands: CommandDefinition[];
}

export interface SetCommunityOwner {
  id: string;
  userId: string;
}

export interface SetEmail {
  email: string;
  /** absent: the account's */
  language?: string;
}

export interface SetEmailLanguage {
  language: string;
}

export interface SetEmailSummary {
  summary: boolean;
}

export interface SetIcon {
  /** A PNG or JPEG of 512 by 512 pixels in base64. Without one, the server has Rookery's icon. */
  image?: string;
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
  onlyIfUnset?: boolean;
}

export interface SetLockdown {
  communityId: string;
  pauseSeconds?: number | null;
  /** A new hold includes those who joined in the last 10 minutes, or with a raid that was detected in the last hour. */
  holdSeconds?: number | null;
}

export interface SetMemberRoles {
  communityId: string;
  userId: string;
  roleIds: string[];
}

export interface SetNickname {
  communityId: string;
  userId: string;
  nickname?: string | null;
}

export interface SetOccurrence {
  communityId: string;
  eventId: string;
  originalStart: string;
  /** in the event's time zone */
  start?: string;
  /** absent: the date keeps its length */
  end?: string;
  isCanceled?: boolean;
}

export interface SetOverrides {
  id: string;
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM" | "STAGE";
  overwrites?: Override[] | null;
  /** refuse a change that hides the channel from the caller */
  keepAccess?: boolean;
}

export interface SetOwnNickname {
  communityId: string;
  nickname?: string | null;
}

export interface SetPassword {
  id: string;
  password: string;
}

export interface SetSpeaker {
  channelId: string;
  userId: string;
  /** false ends the invitation, or lowers the hand */
  speaker: boolean;
}

export interface SetUserBan {
  id: string;
  banned: boolean;
  /** Explains a ban. The user can see it. */
  reason?: string | null;
  /** Makes a ban move the user's profile and sent friend requests to the trash. The same goes for their messages in all communities and their unanswered direct messages from this many seconds before the ban, at most 7 days. */
  deleteMessageSeconds?: number | null;
  /** Makes the end of a ban restore what `deleteMessageSeconds` has removed. */
  restore?: boolean | null;
}

export interface SetUserQuota {
  userId: string;
  quotaBytes: number;
}

export interface SetUserRole {
  id: string;
  role: "OWNER" | "USER";
}

/** The answer to `onboarding.setup`. */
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
  /** a permanent one; absent: true */
  createInvite?: boolean | null;
  /** to the first community; absent: false */
  membersMayInvite?: boolean | null;
  /** from the server's setup link, or from `onboarding.status` */
  setupToken: string;
}

export interface ShareClip {
  clipId: string;
  destination: "channel" | "dm";
  targetChannelId?: string | null;
  targetDirectMessageGroupId?: string | null;
  /** The text of the message, which then notifies like any other. Without the field, the server describes the clip. */
  caption?: string | null;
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
  id: string;
  communityId: string;
  /** null: it takes place at `location` */
  channelId: string | null;
  location?: string;
  /** null: the account was deleted */
  creatorId: string | null;
  name: string;
  description: string;
  /** the file of the cover picture */
  coverId: string | null;
  schedule: Schedule;
  status: "scheduled" | "active" | "completed" | "canceled";
  /** the running or next occurrence, or else the last */
  current: Occurrence;
  /** upcoming occurrences that were moved or canceled */
  exceptions?: Occurrence[];
  /** number of interested members */
  interested: number;
  /** rises with each edit */
  sequence: number;
  updatedAt: string;
  isInterested: boolean;
  /** the next few, also canceled ones; only in scheduledEvent.get */
  upcoming?: Occurrence[];
}

/** A notification as clients see it in a list. */
export interface ShownNotification {
  id: string;
  userId: string;
  type: "USER_MENTION" | "SPECIAL_MENTION" | "DIRECT_MESSAGE" | "CHANNEL_MESSAGE" | "THREAD_REPLY";
  messageId: string | null;
  channelId: string | null;
  directMessageGroupId: string | null;
  /** of the message */
  authorId: string;
  /** for thread replies: the message that the thread belongs to */
  parentMessageId: string | null;
  read: boolean;
  /** the user has removed it from the list */
  dismissed: boolean;
  createdAt: string;
  author: Author;
  /** null: the message was deleted, or the user may not read it any more */
  message: NoticeMessage | null;
  channel: NoticeChannel | null;
  communityId: string | null;
  /** absent if `message` is null */
  channelName?: string;
  /** if its thread or post has a name; absent if `message` is null */
  threadName?: string;
}

/** A link to a file for clients that cannot send a token, such as an <img> element. */
export interface SignedURL {
  url: string;
  expiresAt: string;
}

/** An application that couldn't be approved. The reason "invite" means deleted or used up. */
export interface SkippedApplication {
  reportId: string;
  reason: "banned" | "paused" | "invite";
}

/** An audio file on a community's soundboard. No operation plays it: a client downloads the file and publishes it to the call as an audio track with the name "soundboard" and the source UNKNOWN. */
export interface Sound {
  id: string;
  communityId: string;
  name: string;
  emoji: string | null;
  fileId: string;
  /** null: the account was deleted */
  createdBy: string | null;
  createdAt: string;
}

/** Names the sound that an event is about. */
export interface SoundChanged {
  communityId: string;
  soundId: string;
}

/** A part of a message. `type` says which of the other fields are set. */
export interface Span {
  id: string;
  messageId: string;
  /** index in the message */
  position: number;
  type: "PLAINTEXT" | "USER_MENTION" | "SPECIAL_MENTION" | "COMMUNITY_MENTION" | "ALIAS_MENTION" | "ROLE_MENTION" | "CHANNEL_MENTION" | "CODE_BLOCK" | "EMOJI";
  /** CODE_BLOCK: without fences; EMOJI: :name: */
  text: string | null;
  userId: string | null;
  /** "here" or "channel" */
  specialKind: string | null;
  /** the ID of a community, or of a channel when the text is a #channel */
  communityId: string | null;
  /** the ID of an alias group */
  aliasId: string | null;
  roleId?: string;
  channelId?: string;
  /** the ID of a custom emoji */
  emojiId?: string;
  /** A flag, like `italic`, `strikethrough`, `code` and `literal`. A message with a flag or a CODE_BLOCK span contains no Markdown. */
  bold?: boolean;
  italic?: boolean;
  strikethrough?: boolean;
  code?: boolean;
  /** the text has no format, although it may look like Markdown */
  literal?: boolean;
  /** Marks a last span in which the server describes a MessageExtra. It has no format, whatever the others have. */
  fallback?: boolean;
}

/** A span as clients send it. Unknown fields are ignored. */
export interface SpanInput {
  type?: "PLAINTEXT" | "USER_MENTION" | "SPECIAL_MENTION" | "COMMUNITY_MENTION" | "ALIAS_MENTION" | "ROLE_MENTION" | "CHANNEL_MENTION" | "CODE_BLOCK" | "EMOJI";
  text?: string | null;
  /** for USER_MENTION */
  userId?: string | null;
  /** for SPECIAL_MENTION: "here" or "channel" */
  specialKind?: string | null;
  /** for COMMUNITY_MENTION */
  communityId?: string | null;
  /** for ALIAS_MENTION: the ID of an alias group */
  aliasId?: string | null;
  /** for ROLE_MENTION */
  roleId?: string | null;
  /** for CHANNEL_MENTION */
  channelId?: string | null;
  /** for EMOJI: the ID of a custom emoji */
  emojiId?: string | null;
  bold?: boolean;
  italic?: boolean;
  strikethrough?: boolean;
  code?: boolean;
  /** the text has no format, although it may look like Markdown */
  literal?: boolean;
}

/** An entry of a user's inbox from a community's moderators or the server's admins. It never says who has acted. */
export interface StaffMessage {
  id: string;
  kind: "warning" | "timeout" | "kick" | "ban" | "removal" | "reportReply" | "appealReply" | "inquiryReply" | "approved" | "declined" | "dataLoss";
  /** null: from the server's admins */
  communityId: string | null;
  communityName: string | null;
  /** of a removal in one channel, if the user can still read it */
  channelId: string | null;
  /** the reason or the reply; may be empty */
  text: string;
  createdAt: string;
  /** of a timeout or ban */
  endsAt: string | null;
  /** when staff lifted or undid the sanction */
  liftedAt: string | null;
  appealedAt: string | null;
  isRead: boolean;
}

/** A user who is staff of the server, or of some of the caller's communities. */
export interface StaffUser {
  userId: string;
  /** owns the server, or can ban accounts from it */
  ofServer: boolean;
  /** Anyone can create a community and add the caller. So this has only those that the caller has joined or written in. */
  communityIds: string[];
}

/** The answer to `start.get`. */
export interface Start {
  user: PublicUser;
  /** in the order in which the user joined them */
  communities: StartCommunity[];
  /** at most 100, the one with the newest message first */
  directMessages: StartGroup[];
  notifications: StartNotifications;
  /** running calls that the user can join, at most 50 */
  calls: StartCall[];
  serverTime: string;
  /** of the server */
  version: string;
  /** of the newest entry of account.linkEvents; null: there is none */
  lastLinkEventAt: string | null;
  /** the user has privileges that are suspended until they add a second factor */
  needsFactor?: boolean;
  /** the user can do little else than apply: see `application.mine` */
  isApplicant?: boolean;
  /** see `language.set`; absent: the account has none yet */
  language?: string;
  /** that the user has chosen */
  availability: "online" | "idle" | "dnd" | "invisible";
  /** how many the user has yet to answer */
  friendRequests: number;
  /** that are in effect */
  mutes: Mute[];
  /** closed with `dm.close` */
  closedDirectMessages: string[];
  /** whose rules the user has yet to accept */
  pendingCommunities?: string[];
  /** as in report.counts */
  openReports?: ReportCount[];
  preferences?: CommunityPreferences[];
  /** as in thread.followed */
  followedThreads?: FollowedThread[];
  /** the IDs of all saved messages */
  savedMessages?: string[];
  /** IDs from reminder.list */
  unreadReminders?: string[];
  /** IDs from staffMessage.list */
  unreadStaffMessages?: string[];
  /** only with `screen`, and many channels */
  digests?: StartDigests;
  /** only if the request asks for it */
  screen?: Screen;
}

/** A call in a channel or in a direct message group. */
export interface StartCall {
  channelId: string | null;
  directMessageGroupId: string | null;
  /** in the order in which they joined */
  users: VoiceUser[];
  /** Set while the first of `users` calls this user, who has neither answered nor declined. */
  ringingSince?: string;
}

/** A channel that the user may read. */
export interface StartChannel {
  id: string;
  name: string;
  communityId: string;
  createdAt: string;
  type: "TEXT" | "VOICE";
  /** lower comes first */
  position: number;
  /** how long a member must wait between messages; 0: slow mode is off */
  slowmodeSeconds: number;
  /** members must be added to it: see `channelmember.add` */
  isPrivate: boolean;
  /** After how many days messages are deleted; null: the channel has no period of its own. If the community or the server has a shorter period, that one counts. */
  messageRetentionDays: number | null;
  /** like `messageRetentionDays`, but only for the files of messages */
  fileRetentionDays: number | null;
  /** null: in no category */
  categoryId: string | null;
  /** formatted like a message */
  topic: string | null;
  /** null: not archived. An archived channel can only be read */
  archivedAt: string | null;
  /** A label for the channel's permission overrides. Only the overrides decide. */
  preset: "NORMAL" | "READ_ONLY" | "ANNOUNCEMENT" | "MODS_ONLY" | "CUSTOM";
  /** the channel gets each change of its category's overrides */
  permissionsSynced: boolean;
  /** absent unless the channel is a forum */
  forum?: Forum;
  /** of a voice channel's call; absent: none */
  userLimit?: number;
  /** thread replies count as messages for slow mode */
  slowmodeInThreads?: boolean;
  /** absent unless the channel is published on the web */
  publication?: Publication;
  /** unread messages; counting stops at 100 */
  unread: number;
  mentions: number;
  lastReadMessageId: string | null;
  /** for notifications; null: that of the community */
  level: "all" | "mentions" | "none" | null;
}

/** A community of the user. `unread` and `mentions` are the sums for its channels that are not archived. */
export interface StartCommunity {
  id: string;
  name: string;
  createdAt: string;
  /** file ID of its icon */
  avatar: string | null;
  /** a file ID */
  banner: string | null;
  description: string | null;
  /** for messages with their files; null: no limit */
  messageRetentionDays: number | null;
  /** for the files of messages; null: as long as their messages */
  fileRetentionDays: number | null;
  /** for the moderation log; null: no limit */
  logRetentionDays: number | null;
  /** absent: the community has no owner */
  ownerId?: string;
  /** a BCP 47 tag, the default for public pages; absent: English */
  language?: string;
  unread: number;
  mentions: number;
  /** null: omitted, because the user has over 2000 channels in total */
  channels: StartChannel[];
  /** as in category.list; null: omitted with the channels */
  categories: Category[];
  /** the open ones, the earliest first */
  events?: EventSummary[];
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
  id: string;
  /** null: it has none */
  name: string | null;
  /** file ID of a group's icon */
  avatar: string | null;
  /** false for a one-to-one conversation */
  isGroup: boolean;
  createdAt: string;
  members: DirectMember[];
  lastMessage: LastDirectMessage | null;
  /** Set in a one-to-one conversation if the account of the other user was deleted. */
  otherUserDeleted?: boolean;
  /** unread messages; counting stops at 100 */
  unread: number;
  mentions: number;
  lastReadMessageId: string | null;
}

export interface StartImport {
  id: string;
  /** Semaphore: required after a failure */
  databaseUrl?: string;
  /** Semaphore: JWT_REFRESH_SECRET of the old server; with it, users stay logged in. */
  refreshSecret?: string;
  /** of a Discord bot: required after a failure */
  token?: string;
  /** The `code` of PermissionReview, to apply the review's changes. */
  acceptPermissions?: string;
  /** The `code` of PermissionReview, to import the withheld messages anyway. */
  importWithheld?: string;
}

export interface StartImportErasure {
  providerId: string;
}

/** Contains the unread notifications and the notification settings. */
export interface StartNotifications {
  unread: number;
  settings: NotificationSettings;
  /** The unread ones among the user's up to 500 notifications, the newest first. With newNotification and notificationRead, a client can keep all counts of mentions up to date without further requests. */
  unreadItems: UnreadNotification[];
}

export interface StartOwnSSO {
  providerId: string;
  purpose: "LINK" | "REAUTHENTICATE";
}

export interface StartReplay {
  channelId: string;
  /** must be equal to `channelId` */
  roomName: string;
  videoTrackId: string;
  audioTrackId?: string | null;
  /** ignored */
  participantIdentity?: string | null;
}

export interface StartSSO {
  providerId: string;
  /** used if the login creates an account */
  inviteCode?: string;
}

/** The user who has started a call. */
export interface Starter {
  id: string;
  username: string;
  displayName: string | null;
  /** a file ID */
  avatarUrl: string | null;
}

/** A picture that was sent as a message. Without a file clients show its name. */
export interface Sticker {
  name?: string;
  /** an attachment of the message */
  fileId?: string;
}

/** Counts users by how much of their quota they use. The ranges do not overlap: for example, `under50Percent` counts the users from 25 % to under 50 %. */
export interface StorageDistribution {
  under25Percent: number;
  under50Percent: number;
  under75Percent: number;
  under90Percent: number;
  over90Percent: number;
}

/** Has what the server's owners must know about its disks and its storage of files. */
export interface StorageHealth {
  ownership: "OWN" | "PENDING" | "FOREIGN" | "COPY" | "UNKNOWN";
  /** files that the database doesn't know, and that only the operator can delete */
  keptOrphans: number;
  /** at most one for each node */
  lowDisks: LowDisk[];
  backups: "OK" | "PENDING" | "NONE" | "FAILED" | "OVERDUE" | "OFF";
}

/** A user who is not the caller's friend, and has begun a DM that the caller hasn't answered. */
export interface Stranger {
  directMessageGroupId: string;
  userId: string;
  /** that both are in, and whose members the caller may see */
  communityIds: string[];
  /** up to 10 friends of both */
  friendIds: string[];
}

export interface SubmitApplication {
  communityId: string;
  /** of the invite */
  code: string;
  answers?: ApplicationAnswer[];
}

export interface SubmitModal {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  interactionId: string;
  fields: FieldValue[];
  locale?: string;
  /** interactionAnswered repeats it */
  nonce?: string;
}

export interface Subscribe {
  endpoint: string;
  /** both keys must be strings */
  keys: SubscriptionKeys;
  userAgent?: string | null;
}

export interface SubscribeThread {
  parentMessageId: string;
}

/** The keys with which the server encrypts push messages for a browser, in base64url. */
export interface SubscriptionKeys {
  p256dh: string;
  auth: string;
}

/** The answer {"success":true}. */
export interface Success {
  success: boolean;
}

export interface SyncOverrides {
  id: string;
  /** refuse a change that hides the channel from the caller */
  keepAccess?: boolean;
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

/** Answers `email.test`. */
export interface TestEmailResult {
  isAccepted: boolean;
  /** of the SMTP server, or why it couldn't be reached */
  answer: string;
}

/** The answer to `notification.test`. */
export interface TestNotification {
  success: boolean;
  notification: ShownNotification;
  message: string;
}

export interface TestWebhook {
  channelId: string;
  webhookId: string;
  text: string;
}

/** An answer that contains only a text. */
export interface Text {
  message: string;
}

export interface ThreadChanged {
  /** the whole message that the thread belongs to */
  message: Message;
  seq: number;
  created?: boolean;
  /** the thread is gone, but the message stays */
  deleted?: boolean;
}

/** The answer to `thread.get`. */
export interface ThreadMetadata {
  parentMessageId: string;
  replyCount: number;
  lastReplyAt: string | null;
  isSubscribed: boolean;
}

/** Contains replies, the oldest first, whichever direction was requested. */
export interface ThreadPage {
  replies: Message[];
  /** for the next page in the same direction; absent on the last one */
  continuationToken?: string;
}

/** Has a new or changed reply in a thread. */
export interface ThreadReplied {
  /** a Message */
  reply: Message;
  parentMessageId: string;
  /** only in newThreadReply */
  sender?: Sender;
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

export interface ThreadSubscription {
  parentMessageId: string;
  isSubscribed: boolean;
}

/** A current timeout. */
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
  /** at most 28 days; at least 60 unless a bot asks */
  durationSeconds: number;
  reason?: string | null;
  /** As for a ban, but only in the channels where the caller has DELETE_ANY_MESSAGE. */
  deleteMessageSeconds?: number | null;
}

export interface TimeoutRemoved {
  communityId: string;
  userId: string;
  moderatorId: string;
  reason?: string;
}

/** Says whether a member is timed out. */
export interface TimeoutStatus {
  isTimedOut: boolean;
  expiresAt?: string;
  /** only if the caller is the timed-out member */
  reason?: string;
}

/** Has the tokens of a login. */
export interface Tokens {
  /** valid for an hour */
  accessToken: string;
  /** absent for browsers, which get it as a cookie */
  refreshToken?: string;
  /** single sign-on has just created the account */
  isNewAccount?: boolean;
}

/** A deleted channel or community. */
export interface TrashItem {
  id: string;
  name: string;
  deletedAt: string;
  /** can be in the past while automatic deletion is paused */
  keptUntil: string;
  /** a username; null: the account is deleted */
  deletedBy: string | null;
}

/** Has the most recently deleted items first. */
export interface TrashPage {
  items: TrashItem[];
  /** for the next page; absent on the last one */
  continuationToken?: string;
}

/** Says how long the trash keeps what is deleted. A change applies to later deletions. */
export interface TrashSettings {
  /** 0: deletions are permanent at once */
  days: number;
}

export interface TryAutoModRule {
  communityId: string;
  rule: AutoModSettings;
}

/** Says how much space the files of one resource type take. */
export interface TypeStorage {
  /** such as USER_AVATAR */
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

export interface UndeafenMember {
  communityId: string;
  userId: string;
}

export interface UndoActions {
  communityId: string;
  actorId: string;
  /** a time in RFC 3339 format */
  since: string;
  continuationToken?: string;
}

/** Counts the actions of one kind and state. */
export interface UndoGroup {
  /** of the audit log's entries */
  kind: string;
  state: "POSSIBLE" | "MANUAL" | "FINAL" | "GONE" | "REFUSED";
  count: number;
  /** of up to five targets */
  names: string[];
}

/** The reply to `audit.previewUndo`. */
export interface UndoPreview {
  groups: UndoGroup[];
  /** removed ones that would come back; the rest of a deleted channel doesn't count */
  messages: number;
}

/** The reply to `audit.undo`. */
export interface UndoProgress {
  undone: number;
  failed: UndoGroup[];
  continuationToken?: string;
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
  /** at most 1000 */
  unreadCount: number;
  mentionCount: number;
  lastReadMessageId?: string;
  lastReadAt?: string;
}

/** Has the fields of a Notification that say where it counts. */
export interface UnreadNotification {
  id: string;
  type: string;
  channelId?: string;
  directMessageGroupId?: string;
  parentMessageId?: string;
}

export interface UnreadOutOfFocus {
  /** the seq of the newest of these messages */
  lastSeq: number;
  /** always 1 in a passive session */
  unread: number;
  /** always 0 in a passive session */
  mentions: number;
  /** of the message with `lastSeq`; only in a passive session */
  authorId?: string;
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

export interface UpdateAutoModRule {
  communityId: string;
  ruleId: string;
  rule: AutoModSettings;
}

export interface UpdateBot {
  botId: string;
  name?: string | null;
  description?: string | null;
  /** the ID of a file that the caller has uploaded as USER_AVATAR */
  avatar?: string | null;
  isPublic?: boolean | null;
}

export interface UpdateChannel {
  id: string;
  name?: string | null;
  /** at most 6 hours */
  slowmodeSeconds?: number | null;
  position?: number | null;
  isPrivate?: boolean | null;
  /** an archived channel can only be read */
  archived?: boolean | null;
  /** of a voice channel; 0: none */
  userLimit?: number | null;
  slowmodeInThreads?: boolean | null;
  /** an empty text removes it, like null */
  topic?: string | null;
  /** Changing it needs DELETE_CHANNEL, because a short period deletes many messages. With null, the channel has no period of its own. */
  messageRetentionDays?: number | null;
  /** Like `messageRetentionDays`, but only for the files of messages. */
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
  /** a file ID; null removes the icon */
  avatar?: string | null;
  /** a file ID; null removes the banner */
  banner?: string | null;
  language?: string | null;
  /** Changing any retention period needs DELETE_COMMUNITY, because a short one deletes much data. */
  messageRetentionDays?: number | null;
  fileRetentionDays?: number | null;
  logRetentionDays?: number | null;
}

export interface UpdateDirect {
  id: string;
  name?: string | null;
  /** ID of a file that the caller has uploaded as GROUP_AVATAR */
  avatar?: string | null;
}

export interface UpdateEvent {
  communityId: string;
  eventId: string;
  name?: string | null;
  description?: string | null;
  channelId?: string | null;
  location?: string;
  coverId?: string | null;
  schedule?: Schedule | null;
  status?: "scheduled" | "active" | "completed" | "canceled" | null;
}

export interface UpdateForum {
  id: string;
  guidelines?: string | null;
  /** replaces all tags; one without an ID gets a new ID */
  tags?: ForumTag[] | null;
  tagRequired?: boolean | null;
  defaultSort?: "ACTIVITY" | "CREATION" | null;
}

export interface UpdateInstanceRole {
  roleId: string;
  /** empty: unchanged */
  name?: string | null;
  actions?: Action[] | null;
}

export interface UpdateInstanceSettings {
  name?: string | null;
  description?: string | null;
  registrationMode?: "OPEN" | "INVITE_ONLY" | "CLOSED" | null;
  memberInvites?: boolean | null;
  defaultStorageQuotaBytes?: number | null;
  /** At most 1 GiB. */
  maxFileSizeBytes?: number | null;
  messageRetentionDays?: number | null;
  fileRetentionDays?: number | null;
  logRetentionDays?: number | null;
  allowsPublishing?: boolean | null;
  publicContact?: string | null;
  visitorsPerDay?: number | null;
  invitedPerDay?: number | null;
  firstContactsPerDay?: number | null;
}

export interface UpdateJoining {
  communityId: string;
  rules?: string | null;
  /** the caller must be able to write there */
  joinChannelId?: string | null;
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
  /** IANA name, such as Europe/Paris */
  timeZone?: string | null;
  /** another name for `timeZone` */
  dndTimezone?: string | null;
}

export interface UpdatePreferences {
  id: string;
  level?: "all" | "mentions" | "none" | null;
  suppressEveryone?: boolean | null;
  suppressRoles?: boolean | null;
  hideMuted?: boolean | null;
}

export interface UpdateProfile {
  /** null: use the username */
  displayName?: string | null;
  avatar?: string | null;
  banner?: string | null;
  bio?: string | null;
  status?: string | null;
}

export interface UpdateRaidSettings {
  communityId: string;
  joinThreshold?: number | null;
  messageThreshold?: number | null;
  windowSeconds?: number | null;
  pauseInvites?: boolean | null;
  holdNewcomers?: boolean | null;
  lockdownSeconds?: number | null;
  minAccountSeconds?: number | null;
  minMemberSeconds?: number | null;
  holdReported?: boolean | null;
}

export interface UpdateRole {
  communityId: string;
  roleId: string;
  /** empty: unchanged */
  name?: string | null;
  actions?: Action[] | null;
  /** Says that `actions` is the complete list. Without it, the role also gets or keeps the actions that were split from older ones, such as ATTACH_FILES from CREATE_MESSAGE, if the request seems not to know them. */
  exactActions?: boolean | null;
  /** Decides about REPLY_IN_THREADS in `actions`. Without it, that comes and goes with CREATE_MESSAGE. */
  replyInThreads?: boolean | null;
  /** ignored for Member */
  position?: number | null;
  color?: string | null;
  hoist?: boolean | null;
  mentionable?: boolean | null;
  selfAssignable?: boolean | null;
  /** empty: none */
  group?: string | null;
  /** applies to the whole group */
  pickOne?: boolean | null;
}

export interface UpdateSound {
  communityId: string;
  soundId: string;
  name?: string | null;
  emoji?: string | null;
}

export interface UpdateStorageSettings {
  /** at least 1 GiB */
  defaultStorageQuotaBytes?: number | null;
  /** 1 MiB to 1 GiB */
  maxFileSizeBytes?: number | null;
}

export interface UpdateThread {
  parentMessageId: string;
  name?: string | null;
  tagIds?: string[] | null;
  locked?: boolean | null;
  /** false also withdraws the accepted answer */
  solved?: boolean | null;
  /** with `solved`: the next reply reopens the thread */
  untilReply?: boolean;
  /** accepts a reply to a post, which makes the post solved */
  answerId?: string | null;
}

export interface UpdateWebhook {
  channelId: string;
  webhookId: string;
  name?: string | null;
  avatarId?: string | null;
  /** true needs the permission MENTION_EVERYONE */
  mentionsEveryone?: boolean | null;
  /** with which GitHub signs its events */
  secret?: string | null;
  /** moves it within its community */
  newChannelId?: string | null;
}

/** The state of a file that a client sends in parts. */
export interface Upload {
  /** also the offset of the next part */
  receivedBytes: number;
  /** null until the upload is finished */
  file: File | null;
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
  /** ordered by name */
  commands: BotCommand[];
  /** of these commands */
  bots: Author[];
}

export interface UseCommand {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  /** in a thread */
  parentMessageId?: string | null;
  commandId: string;
  /** its name, after that of its group */
  subcommand?: string[];
  options?: OptionValue[];
  /** the user or message, for commands of these types */
  targetId?: string | null;
  /** only in `command.complete` */
  focused?: string;
  /** by default en-US */
  locale?: string;
  /** interactionAnswered repeats it */
  nonce?: string;
}

export interface UseComponent {
  channelId?: string | null;
  directMessageGroupId?: string | null;
  messageId: string;
  customId: string;
  /** of options, or IDs */
  values?: string[];
  locale?: string;
  /** interactionAnswered repeats it */
  nonce?: string;
}

/** A command with the values that a user has entered. */
export interface UsedCommand {
  id: string;
  type: "CHAT" | "USER" | "MESSAGE";
  name: string;
  /** absent: a global command */
  communityId?: string;
  subcommand?: string[];
  options?: OptionValue[];
  focused?: string;
  targetId?: string;
}

export interface UserBanned {
  communityId: string;
  userId: string;
  moderatorId: string;
  reason?: string;
  /** absent: never */
  expiresAt?: string;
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
  userId: string;
  /** equals `userId` if the member left, or the account was deleted */
  moderatorId: string;
  reason?: string;
}

/** Contains users. */
export interface UserPage {
  users: PublicUser[];
  /** for the next page; absent on the last one */
  continuationToken?: string;
}

/** Names the user who has come online or gone offline. */
export interface UserPresence {
  userId: string;
  username: string;
  displayName: string | null;
  /** a file ID */
  avatarUrl: string | null;
  /** userOnline is repeated when it changes */
  availability?: "idle" | "dnd";
}

/** Lists the roles that a user has in a community or for the whole instance, the oldest first. */
export interface UserRoles {
  userId: string;
  /** of the community or channel that was asked for; null: the instance */
  resourceId: string | null;
  resourceType: "COMMUNITY" | "CHANNEL" | "INSTANCE";
  roles: Role[];
}

/** Says how much a user stores. */
export interface UserStorage {
  userId: string;
  username: string;
  usedBytes: number;
  quotaBytes: number;
  /** of the quota, with two decimals; 0 without a quota */
  percentUsed: number;
  /** without deleted files */
  fileCount: number;
}

/** A page of users. The one who uses most of the quota comes first. */
export interface UserStorageList {
  users: UserStorage[];
  /** number of users who match the request */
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
  /** only with `isTyping` */
  sender?: Sender;
}

export interface UserUnbanned {
  communityId: string;
  userId: string;
  moderatorId: string;
}

export interface ViewAsRole {
  communityId: string;
  roleId: string;
}

/** Names a user who has left the call of a channel, or whose state in it has changed. */
export interface VoiceChanged {
  channelId: string;
  userId: string;
  user: VoiceUser;
}

/** Says whether calls work. */
export interface VoiceHealth {
  /** "healthy" or "unhealthy" */
  status: string;
  /** a media server is configured */
  configured: boolean;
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
  communityId: string;
  channelId: string;
  /** null: the user was disconnected */
  toChannelId: string | null;
}

/** Answers `voice.mute`. */
export interface VoiceMuted {
  success: boolean;
}

/** Answers requests that only report something, such as `voice.join`. */
export interface VoiceNoted {
  success: boolean;
  message: string;
  channelId: string;
}

/** Answers `voice.pulse`. */
export interface VoicePulsed {
  success: boolean;
  channelId: string;
}

/** Contains what a client needs to join a call. */
export interface VoiceToken {
  token: string;
  identity: string;
  /** the ID of the channel or DM */
  roomId: string;
  /** of the media server; absent: see VoiceInfo */
  url?: string;
  expiresAt: string;
  /** What the client should send at most for a camera or a screen, in bit/s; absent: no limit. */
  maxVideoBitrate?: number;
}

/** Says what a user sends to a call, according to the media server. */
export interface VoiceTracks {
  /** the microphone is muted, or there is none */
  isMuted?: boolean;
  hasCamera?: boolean;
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
  id: string;
  username: string;
  displayName?: string;
  /** a file ID */
  avatarUrl?: string;
  joinedAt: string;
  /** the user has turned off the sound of the call */
  isDeafened: boolean;
  /** a moderator has forbidden the microphone */
  isServerMuted: boolean;
  /** the media server sends the user nothing */
  isServerDeafened?: boolean;
  /** the user lacks SPEAK, and can raise a hand */
  isAudience?: boolean;
  /** the user lacks SPEAK, but a moderator lets them speak */
  isInvitedToSpeak?: boolean;
  handRaisedAt?: string;
  /** only in voice channels */
  tracks?: VoiceTracks;
}

export interface Vote {
  messageId: string;
  /** indexes, from 0 */
  answers: number[];
}

export interface VoteChanged {
  message: MessageRef;
  userId: string;
  /** indexes of answers */
  added: number[];
  /** indexes of answers */
  removed: number[];
}

/** The answer to `poll.voters`. */
export interface VoterPage {
  voters: Author[];
  /** for the next page; absent on the last one */
  continuationToken?: string;
}

export interface WarnMember {
  communityId: string;
  userId: string;
  reason: string;
}

/** A secret URL at which programs post messages to a channel. */
export interface Webhook {
  id: string;
  channelId: string;
  communityId: string;
  name: string;
  avatarId: string | null;
  /** as given by a client of Semaphore Chat; messages never show it */
  avatarUrl: string | null;
  style: "DISCORD" | "SEMAPHORE";
  /** who has created the current URL; null: the account was deleted */
  createdBy: string | null;
  createdAt: string;
  /** its messages may notify @everyone, @here and all roles */
  mentionsEveryone: boolean;
  /** it accepts only GitHub's events, signed with its secret */
  hasSecret: boolean;
  /** Set, like the URL, only in the replies that create a URL, and for a bot in the webhooks whose URL it has created. */
  token?: string;
  /** only a path if the server doesn't know its address */
  url?: string;
}

/** Names the webhook that an event is about. */
export interface WebhookChanged {
  communityId: string;
  channelId: string;
  webhookId: string;
}

/** A request that has reached a webhook with the right token. */
export interface WebhookDelivery {
  at: string;
  format: "DISCORD" | "SLACK" | "GITHUB" | "MATTERMOST" | "TEST";
  /** of the HTTP response */
  status: number;
  /** in English: the error, or what was left out; empty: all is well */
  detail: string;
  /** null: nothing was posted */
  messageId: string | null;
}

/** A member at a position in a window. */
export interface WindowRow {
  index: number;
  /** as in member.list, or in member.roster for a window with an offset */
  row: unknown;
}

export interface WithdrawApplication {
  communityId: string;
}
