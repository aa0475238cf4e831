package community

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// New describes the actors of communities for package turn, with handlers for clients (On) and for actors (OnMessage).
//   - turn.Structural: these handlers run one at a time, and store a change before they apply it.
//   - turn.NeedsAcknowledgement: others must acknowledge the change (see "A member loses a right" in doc.go).
//   - turn.RunsOnce: a retried request does not repeat its change, such as moving a channel up.
func New() *turn.Kind[State] {
	k := &turn.Kind[State]{
		Name:   protocol.KindCommunity,
		Leased: true, // each activation takes over the right to write, and Postgres then refuses earlier ones
		Load: func(ctx context.Context, env *turn.Env, t turn.Turn) (*State, error) {
			id, err := protocol.ParseID[protocol.CommunityID](t.Self.ID)
			if err != nil {
				return nil, err
			}
			return load(ctx, env.DB, env.Node.ExtendInterest, id, t)
		},
		FirstTurn: func(s *State, t turn.Turn) turn.Outcome {
			return turn.Outcome{
				Timers:   []turn.Timer{{After: presenceCheckInterval, Msg: &checkPresenceTimer{}}},
				Messages: s.raidAlert(t.Now), // the previous activation may have failed before it stored the alert
			}
		},
		Authorize:   (*State).authorize,
		Redeliver:   (*State).redeliver,
		AfterChange: (*State).rosterMayHaveChanged,
		AfterAudit:  (*State).afterAudit,
		Readers:     func(s *State) []cluster.Key { return turn.CommunityReaders(s.id) },
		IdleAfter:   10 * time.Minute, // an activation that is unused for this long stops

		BeforeCommand: func(s *State, t turn.Turn) { s.dropExpiredTimeout(t.Caller.UserID, t.Now) },
	}

	turn.On(k, protocol.CommunityCreate, (*State).createCommunity, turn.Structural)
	turn.On(k, protocol.CommunityGet, (*State).getCommunity)
	turn.On(k, protocol.CommunityOutline, forMembers((*State).getOutline))
	turn.On(k, protocol.CommunityUpdate, (*State).updateCommunity, turn.Structural)
	turn.On(k, protocol.CommunitySetOwner, (*State).setOwner, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.CommunityDelete, (*State).deleteCommunity, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.CommunityDeleteByAdmin, (*State).removeCommunity, turn.Structural, turn.NeedsAcknowledgement)

	turn.On(k, protocol.CommunityRestore, (*State).restoreCommunity, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.CommunityPurge, (*State).purgeCommunity, turn.Structural)
	turn.On(k, protocol.TrashList, (*State).grantTrashItems)
	turn.On(k, protocol.TrashRestore, (*State).restoreTrashItem, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.TrashPurge, (*State).purgeTrashItem, turn.Structural)
	turn.On(k, protocol.AuditPreviewUndo, grantUndo[protocol.PreviewUndo])
	turn.On(k, protocol.AuditUndo, grantUndo[protocol.UndoActions])
	turn.On(k, protocol.ReportGrant, grantUndo[protocol.GrantAppeal])
	turn.On(k, protocol.TrashChannels, (*State).grantTrash)
	turn.On(k, protocol.ChannelRestore, (*State).restoreChannel, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.ChannelPurge, (*State).purgeChannel, turn.Structural)
	turn.OnMessage(k, (*State).rejoinMembers) // a timer

	turn.On(k, protocol.ChannelCreate, (*State).createChannel, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.ChannelList, (*State).listChannels)
	turn.On(k, protocol.ChannelGet, (*State).getChannel)
	turn.On(k, protocol.ChannelMentionable, (*State).listMentionable)
	turn.On(k, protocol.ChannelUpdate, (*State).updateChannel, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.ChannelDelete, (*State).deleteChannel, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.ForumCreate, (*State).createForum, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.ForumUpdate, (*State).updateForum, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.PublicationSet, (*State).publishChannel, turn.Structural)
	turn.On(k, protocol.PublicationStatusGet, (*State).grantPublicationStatus)
	turn.On(k, protocol.PublicationDelete, (*State).unpublishChannel, turn.Structural)
	turn.On(k, protocol.RetentionPreviewCommunity, grantWithCurrentTime[protocol.PreviewCommunityRetention])
	turn.On(k, protocol.RetentionPreviewChannel, (*State).grantRetentionPreview)
	turn.On(k, protocol.ThreadsInCommunity, (*State).grantThreads)
	turn.On(k, protocol.ChannelMove, (*State).moveChannel, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.ChannelMoveUp, (*State).moveChannelUp, turn.Structural, turn.RunsOnce)
	turn.On(k, protocol.ChannelMoveDown, (*State).moveChannelDown, turn.Structural, turn.RunsOnce)

	turn.On(k, protocol.CategoryList, (*State).listCategories)
	turn.On(k, protocol.CategoryCreate, (*State).createCategory, turn.Structural)
	turn.On(k, protocol.CategoryRename, (*State).renameCategory, turn.Structural)
	turn.On(k, protocol.CategoryDelete, (*State).deleteCategory, turn.Structural)
	turn.On(k, protocol.CategoryMove, (*State).moveCategory, turn.Structural)

	turn.On(k, protocol.OverrideList, (*State).listOverrides)
	turn.On(k, protocol.OverrideGet, (*State).getOverrides)
	turn.On(k, protocol.OverrideSet, (*State).setOverrides, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.OverrideChange, (*State).mergeOverrides, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.OverrideSync, (*State).syncOverrides, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.OverrideGetOfCategory, (*State).getCategoryOverrides)
	turn.On(k, protocol.OverrideSetOfCategory, (*State).setCategoryOverrides, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.OverrideChangeOfCategory, (*State).mergeCategoryOverrides, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.PermissionMine, (*State).listMyPermissions)
	turn.On(k, protocol.PermissionMineInChannel, (*State).getMyPermissions)
	turn.On(k, protocol.PermissionOfRole, (*State).viewAsRole)
	turn.On(k, protocol.PermissionExplain, (*State).explainPermissions)
	turn.On(k, protocol.PermissionOutsiders, (*State).listOutsiders)

	turn.On(k, protocol.MemberAdd, (*State).addMember, turn.Structural)
	turn.On(k, protocol.MemberRejoin, (*State).rejoin, turn.Structural)
	turn.On(k, protocol.MemberList, authorizeMemberRead[protocol.ListMembers])
	turn.On(k, protocol.MemberRoster, (*State).listMembersByRole)
	turn.On(k, protocol.MemberOnline, (*State).listOnlineMembers)
	turn.On(k, protocol.MemberViewers, (*State).listViewers)
	turn.On(k, protocol.MemberRemove, (*State).removeMember, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.MemberLeave, (*State).leaveCommunity, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.MemberBrowse, (*State).authorizeBrowsing)
	turn.On(k, protocol.MemberSearch, authorizeMemberRead[protocol.SearchMembers])
	turn.On(k, protocol.MemberGet, (*State).getMember)
	turn.On(k, protocol.MemberIDs, forMembers((*State).listMemberIDs))
	turn.On(k, protocol.MemberDescribe, forMembers(grantWithCurrentTime[protocol.DescribeMembers]))
	turn.On(k, protocol.PlaceholderMemberLink, (*State).authorizeClaimLink)                               // a link to claim a placeholder
	turn.OnMessage(k, (*State).reloadMember, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants) // another actor changed a member
	turn.OnMessage(k, (*State).admitMember, turn.Structural)                                              // a user accepted an invite
	turn.OnMessage(k, (*State).updateInstanceOwner, turn.Structural)

	turn.On(k, protocol.NicknameList, (*State).listNicknames)
	turn.On(k, protocol.NicknameSetOwn, (*State).setOwnNickname, turn.Structural)
	turn.On(k, protocol.NicknameSet, (*State).setNickname, turn.Structural)
	turn.On(k, protocol.JoiningGet, (*State).getJoining)
	turn.On(k, protocol.JoiningUpdate, (*State).updateJoining, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.JoiningAccept, (*State).acceptRules, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.JoiningApprove, (*State).approveMember, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)

	turn.On(k, protocol.ApplicationSettings, grantWithCurrentTime[protocol.GetApprovalSettings])
	turn.On(k, protocol.ApplicationConfigure, (*State).configureApproval, turn.Structural)
	turn.On(k, protocol.ApplicationApprove, (*State).approveApplications, turn.Structural)
	turn.On(k, protocol.ApplicationDecline, (*State).declineApplications, turn.Structural)
	turn.OnMessage(k, (*State).publishApprovedMember, turn.Structural) // a timer

	turn.On(k, protocol.RaidGet, (*State).getRaidProtection)
	turn.On(k, protocol.RaidUpdateSettings, (*State).updateRaidSettings, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RaidSetLockdown, (*State).setLockdown, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RaidReview, (*State).grantNewcomers)
	turn.On(k, protocol.RaidRelease, (*State).releaseMembers, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.RaidKick, (*State).kickRaiders, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RaidBan, (*State).banRaiders, turn.Structural, turn.NeedsAcknowledgement)
	turn.OnMessage(k, (*State).respondToRaid, turn.Structural, turn.NeedsAcknowledgement) // a timer
	turn.OnMessage(k, (*State).updateRaidAlert)                                           // a timer

	turn.On(k, protocol.ChannelMemberAdd, (*State).addChannelMember, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.ChannelMemberList, (*State).listChannelMembers)
	turn.On(k, protocol.ChannelMemberGet, (*State).getChannelMember)
	turn.On(k, protocol.ChannelMemberRemove, (*State).removeChannelMember, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.ChannelMemberLeave, (*State).leaveChannel, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RoleList, (*State).listRoles)
	turn.On(k, protocol.RoleOfMember, (*State).getMemberRoles)
	turn.On(k, protocol.RoleOfMemberInChannel, (*State).getChannelRoles)
	turn.On(k, protocol.RoleUsers, (*State).authorizeRoleUsers)
	turn.On(k, protocol.RoleCreate, (*State).createRole, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.RoleUpdate, (*State).updateRole, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RoleDelete, (*State).deleteRole, turn.Structural) // no member has the role, so nobody loses rights
	turn.On(k, protocol.RoleReset, (*State).resetRoles, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RoleAssign, (*State).assignRole, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RoleUnassign, (*State).unassignRole, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RoleAssignMany, (*State).assignMany, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RoleSetOfMember, (*State).replaceMemberRoles, turn.Structural, turn.NeedsAcknowledgement)
	turn.OnMessage(k, (*State).setMappedRole, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RoleForceDelete, (*State).forceDeleteRole, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RoleReorder, (*State).reorderRoles, turn.Structural)
	turn.On(k, protocol.RoleSummaries, (*State).listRoleSummaries)
	turn.On(k, protocol.RoleStyles, (*State).listRoleStyles)
	turn.On(k, protocol.RoleOfMembers, (*State).listMemberRoleIDs)
	turn.On(k, protocol.RoleTake, (*State).takeRole, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.RoleDrop, (*State).dropRole, turn.Structural, turn.NeedsAcknowledgement)

	turn.On(k, protocol.ModerationBan, (*State).banMember, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.ModerationUnban, (*State).unbanMember, turn.Structural)
	turn.On(k, protocol.ModerationKick, (*State).kickMember, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.ModerationTimeout, (*State).timeoutMember, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.ModerationWarn, (*State).warnMember, turn.Structural)
	turn.On(k, protocol.ModerationWithdrawWarning, (*State).withdrawWarning, turn.Structural)
	turn.On(k, protocol.ModerationRemoveTimeout, (*State).removeTimeout, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.ModerationBans, grantWithCurrentTime[protocol.ListBans])
	turn.On(k, protocol.ModerationGetBan, grantWithCurrentTime[protocol.GetBan])
	turn.On(k, protocol.ModerationTimeouts, grantWithCurrentTime[protocol.ListTimeouts])
	turn.On(k, protocol.ModerationTimeoutStatus, (*State).timeoutStatus)
	turn.On(k, protocol.AuditList, (*State).grantAudit)
	turn.On(k, protocol.ModerationLogs, (*State).grantModerationLog)
	turn.On(k, protocol.ModerationMutes, grantWithCurrentTime[protocol.ListMemberMutes])
	turn.On(k, protocol.ModerationUnmute, (*State).unmuteMember, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.OnMessage(k, (*State).setMemberMuted, turn.Structural, turn.NeedsAcknowledgement) // from channel actors
	turn.On(k, protocol.ModerationMute, (*State).muteMember, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.ModerationDeafen, (*State).deafenMember, turn.Structural, turn.NeedsAcknowledgement)
	turn.On(k, protocol.ModerationUndeafen, (*State).undeafenMember, turn.Structural, turn.NeedsAcknowledgement, turn.OnlyGrants)
	turn.On(k, protocol.ModerationDeafened, grantWithCurrentTime[protocol.ListDeafenedMembers])
	turn.On(k, protocol.VoiceMove, (*State).moveParticipant)
	turn.On(k, protocol.VoiceDisconnect, (*State).disconnectParticipant)
	turn.On(k, protocol.VoiceRemove, (*State).removeParticipant)

	turn.On(k, protocol.MemberRecordGet, grantWithCurrentTime[protocol.GetMemberRecord])
	turn.On(k, protocol.MemberNoteCreate, (*State).addMemberNote, turn.Structural)
	turn.On(k, protocol.MemberNoteDelete, (*State).deleteMemberNote, turn.Structural)
	turn.On(k, protocol.ReportList, grantWithCurrentTime[protocol.ListReports])
	turn.On(k, protocol.ReportClose, (*State).closeReports, turn.Structural)
	turn.OnMessage(k, (*State).queueAlert)
	turn.OnMessage(k, (*State).queueClosedRaid)
	turn.OnMessage(k, (*State).updateReportedHold, turn.Structural, turn.NeedsAcknowledgement)
	turn.OnMessage(k, (*State).storeNextAlerts) // a timer
	registerAutoMod(k)
	registerScheduledEvents(k)

	turn.On(k, protocol.AliasList, grant[protocol.ListAliases, protocol.AliasGrant])
	turn.On(k, protocol.AliasGet, grant[protocol.GetAlias, protocol.AliasGrant])
	turn.On(k, protocol.AliasCreate, (*State).createAlias, turn.Structural)
	turn.On(k, protocol.AliasRename, (*State).renameAlias, turn.Structural)
	turn.On(k, protocol.AliasDelete, (*State).deleteAlias, turn.Structural)
	turn.On(k, protocol.AliasMemberAdd, (*State).addAliasMember, turn.Structural)
	turn.On(k, protocol.AliasMemberRemove, (*State).removeAliasMember, turn.Structural)
	turn.On(k, protocol.AliasMembersSet, (*State).setAliasMembers, turn.Structural)

	turn.OnMessage(k, (*State).notifyBots)
	turn.On(k, protocol.BotAdd, (*State).addBot, turn.Structural)
	turn.On(k, protocol.BotListInCommunity, authorizeMemberRead[protocol.ListCommunityBots])
	turn.On(k, protocol.BotRemove, (*State).removeBot, turn.Structural, turn.NeedsAcknowledgement)

	turn.On(k, protocol.WebhookListInCommunity, (*State).grantWebhooks)
	turn.On(k, protocol.WebhookListForBan, (*State).grantWebhooksForBan)

	turn.On(k, protocol.EmojiList, (*State).listEmoji)
	turn.On(k, protocol.EmojiCreate, (*State).createEmoji, turn.Structural)
	turn.On(k, protocol.EmojiRename, (*State).renameEmoji, turn.Structural)
	turn.On(k, protocol.EmojiDelete, (*State).deleteEmoji, turn.Structural, turn.RunsOnce)
	turn.On(k, protocol.FileForEmoji, grant[protocol.UploadForEmoji, protocol.None])

	turn.On(k, protocol.StickerList, (*State).listStickers)
	turn.On(k, protocol.StickerCreate, (*State).createSticker, turn.Structural)
	turn.On(k, protocol.StickerUpdate, (*State).updateSticker, turn.Structural)
	turn.On(k, protocol.StickerDelete, (*State).deleteSticker, turn.Structural, turn.RunsOnce)

	turn.On(k, protocol.SoundList, (*State).listSounds)
	turn.On(k, protocol.SoundCreate, (*State).createSound, turn.Structural)
	turn.On(k, protocol.SoundUpdate, (*State).updateSound, turn.Structural)
	turn.On(k, protocol.SoundDelete, (*State).deleteSound, turn.Structural, turn.RunsOnce)
	turn.On(k, protocol.FileForSound, grant[protocol.UploadForSound, protocol.None])
	turn.OnMessage(k, (*State).answerEmoji) // from channel actors

	turn.On(k, protocol.CommunityInviteCreate, (*State).createInvite, turn.Structural)
	turn.On(k, protocol.CommunityInviteList, grant[protocol.ListCommunityInvites, protocol.InvitesGrant])
	turn.On(k, protocol.CommunityInviteDelete, (*State).deleteInvite, turn.Structural)
	turn.On(k, protocol.CommunityInviteListAll, grantWithCurrentTime[protocol.ListAllInvites])
	turn.On(k, protocol.CommunityInviteRevoke, (*State).revokeInvite, turn.Structural)

	turn.On(k, protocol.SearchInCommunity, (*State).searchCommunity)
	turn.On(k, protocol.FileForCommunity, grant[protocol.UploadForCommunity, protocol.None])

	turn.OnMessage(k, (*State).answerAccess)   // from channel actors
	turn.OnMessage(k, (*State).messageSeen)    // likewise
	turn.OnMessage(k, (*State).recordPresence) // from user actors
	turn.OnMessage(k, (*State).answerSidebar)  // likewise
	turn.OnMessage(k, (*State).answerOnlineCount)
	turn.OnMessage(k, (*State).checkPresence) // a timer
	turn.OnMessage(k, (*State).answerOnlineMembers)
	turn.OnMessage(k, (*State).forwardToChannels) // from user actors, when notification settings change
	return k
}

// grant handles operations that need only the permission check by authorize. It replies with an empty value of the type
// Grant. Package service then does the work on the caller's node, for example it reads a list from Postgres.
func grant[Req, Grant any](*State, turn.Turn, Req) (turn.Outcome, error) {
	return turn.Outcome{Reply: new(Grant)}, nil
}

// grantWithCurrentTime is like grant. If package service lists bans or timeouts, it uses the time in the reply to omit expired ones.
func grantWithCurrentTime[Req any](_ *State, t turn.Turn, _ Req) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.TimedGrant{Now: t.Now}}, nil
}
