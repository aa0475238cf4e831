package dispatch

import (
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// addEdgeOperations registers the functions that carry out edge operations. checkEdgeOperation checks the caller's instance
// permissions before it calls them. addCallerOperation registers a function that needs only the caller's id.
func (d *Dispatcher) addEdgeOperations() {
	db := d.cfg.DB
	addCallerOperation(d, protocol.CommunityMine, db.CommunitiesOf)
	addEdgeOperation(d, protocol.CommunityList, func(c command[protocol.None]) ([]protocol.Community, error) {
		return db.Communities(c, protocol.MaxCommunities)
	})
	addEdgeOperation(d, protocol.CommunityPages, d.communityPage)
	addEdgeOperation(d, protocol.CommunityInspect, func(c command[protocol.InspectCommunity]) (protocol.CommunityDetail, error) {
		return db.CommunityDetail(c, c.Req.ID)
	})

	addCallerOperation(d, protocol.MemberMine, db.MembershipsOf)
	addEdgeOperation(d, protocol.MemberOf, d.membershipsOf)
	addCallerOperation(d, protocol.ChannelMemberMine, db.ChannelMembershipsOf)
	addEdgeOperation(d, protocol.ChannelMemberOf, d.channelMembershipsOf)

	addEdgeOperation(d, protocol.AccountResetLink, d.createResetLink)
	addCallerOperation(d, protocol.AccountLinkEvents, db.LinkEvents)
	addEdgeOperation(d, protocol.AccountLinkEventsOf, d.linkEventsOf)
	addEdgeOperation(d, protocol.PlaceholderLink, func(c command[protocol.MakeClaimLink]) (protocol.ClaimLink, error) {
		return d.createClaimLink(c, c.Caller.UserID, c.Req.ID, protocol.CommunityID{} /* for the whole instance */)
	})
	addEdgeOperation(d, protocol.PlaceholderGet, d.describeClaim)
	addCallerOperation(d, protocol.UserProfile, db.PublicUser)
	addEdgeOperation(d, protocol.UserGet, func(c command[protocol.GetUser]) (protocol.PublicUser, error) { return db.PublicUser(c, c.Req.ID) })
	addEdgeOperation(d, protocol.UserMulti, d.usersByID)
	addEdgeOperation(d, protocol.UserByName, d.userByName)
	addEdgeOperation(d, protocol.UserSearch, d.searchUsers)
	addEdgeOperation(d, protocol.UserList, d.listUsers)
	addEdgeOperation(d, protocol.UserAdminList, d.listAccounts)
	addEdgeOperation(d, protocol.UserAdminGet, func(c command[protocol.GetAccount]) (protocol.AdminUser, error) { return db.AdminUser(c, c.Req.ID) })
	// The first read of appearance or notification settings inserts defaults. Postgres prevents duplicates: no actor is needed.
	addEdgeOperation(d, protocol.AppearanceGet, func(c command[protocol.None]) (protocol.Appearance, error) {
		return db.Appearance(c, c.Caller.UserID, now())
	})
	addEdgeOperation(d, protocol.NotificationSettingsGet, func(c command[protocol.None]) (protocol.NotificationSettings, error) {
		return db.NotificationSettings(c, c.Caller.UserID, now())
	})

	addEdgeOperation(d, protocol.DirectList, d.listGroups)
	addEdgeOperation(d, protocol.FriendList, func(c command[protocol.None]) ([]protocol.Friend, error) {
		return db.Friends(c, c.Caller.UserID, protocol.MaxFriends)
	})
	addEdgeOperation(d, protocol.FriendRequestList, func(c command[protocol.None]) (protocol.FriendRequests, error) {
		return db.FriendRequests(c, c.Caller.UserID, protocol.MaxFriends)
	})
	addEdgeOperation(d, protocol.FriendStatusGet, d.friendStatus)
	addEdgeOperation(d, protocol.BlockList, func(c command[protocol.None]) ([]protocol.PublicUser, error) {
		return db.BlockedUsers(c, c.Caller.UserID, protocol.MaxFriends) // blocked users have the same limit
	})
	addEdgeOperation(d, protocol.BlockGet, func(c command[protocol.GetBlocked]) (protocol.Blocked, error) {
		blocked, err := db.HasBlocked(c, c.Caller.UserID, c.Req.UserID)
		return protocol.Blocked{Blocked: blocked}, err
	})
	addEdgeOperation(d, protocol.PresenceGet, d.userPresence)
	addEdgeOperation(d, protocol.PresenceBulk, d.allOnline)
	addEdgeOperation(d, protocol.PresenceMulti, d.presenceOfUsers)

	addEdgeOperation(d, protocol.InviteGet, func(c command[protocol.GetInvite]) (protocol.Invite, error) { return db.Invite(c, c.Req.Code) })
	addEdgeOperation(d, protocol.InviteList, d.listInvites)
	addEdgeOperation(d, protocol.InvitePublic, d.publicInvite)
	addEdgeOperation(d, protocol.InviteAccept, d.acceptInvite)

	addEdgeOperation(d, protocol.DebugStatus, func(command[protocol.None]) (protocol.DebugEnabled, error) {
		return protocol.DebugEnabled{Enabled: true}, nil // while debugging is disabled, call.prepare refuses the operation
	})
	addEdgeOperation(d, protocol.InstanceStatsGet, func(c command[protocol.None]) (protocol.InstanceStats, error) { return db.Stats(c, now()) })
	// The console is the administrators' dashboard.
	addEdgeOperation(d, protocol.ConsoleGet, func(c command[protocol.None]) (protocol.Console, error) { return d.cfg.Console(c), nil })
	addEdgeOperation(d, protocol.NodeList, func(c command[protocol.None]) ([]protocol.ClusterNode, error) { return d.cfg.Nodes.list(c), nil })
	addEdgeOperation(d, protocol.NodeDrain, func(c command[protocol.DrainNode]) (protocol.Success, error) {
		return protocol.Success{Success: true}, d.cfg.Nodes.drain(c, c.Req.ID) // moves its actors and clients to other nodes
	})
	d.addImportOperations()
	addEdgeOperation(d, protocol.SessionListOf, d.listSessionsOf)
	addEdgeOperation(d, protocol.StorageInstance, func(c command[protocol.None]) (protocol.InstanceStorage, error) {
		storage, err := db.InstanceStorage(c)
		storage.Server = d.cfg.Machine() // the load and the disks of this node
		return storage, err
	})
	addCallerOperation(d, protocol.StorageMine, db.UserStorage)
	addEdgeOperation(d, protocol.StorageGet, func(c command[protocol.GetUserStorage]) (protocol.UserStorage, error) {
		return db.UserStorage(c, c.Req.UserID)
	})
	addEdgeOperation(d, protocol.StorageList, func(c command[protocol.ListStorage]) (protocol.UserStorageList, error) {
		return db.UsersByStorage(c, c.Req)
	})

	addEdgeOperation(d, protocol.RoleMine, d.ownCommunityRoles)
	addEdgeOperation(d, protocol.RoleMineInChannel, d.ownChannelRoles)
	addCallerOperation(d, protocol.RoleMineOfInstance, d.instanceRolesOf)
	addEdgeOperation(d, protocol.RoleOfUser, func(c command[protocol.GetInstanceRoles]) (protocol.UserRoles, error) {
		return d.instanceRolesOf(c, c.Req.UserID)
	})
	addEdgeOperation(d, protocol.InstanceRoleList, func(c command[protocol.None]) ([]protocol.Role, error) { return db.InstanceRoles(c) })
	addEdgeOperation(d, protocol.InstanceRoleUsers, func(c command[protocol.ListInstanceRoleUsers]) ([]protocol.RoleHolder, error) {
		return d.roleHolders(c, c.Req.RoleID, c.Req.ContinuationToken)
	})

	addEdgeOperation(d, protocol.VoiceInfoGet, func(c command[protocol.None]) (protocol.VoiceInfo, error) {
		return protocol.VoiceInfo{URL: d.voiceURL(c)}, nil
	})
	addEdgeOperation(d, protocol.VoiceHealthGet, d.voiceHealth)
	addEdgeOperation(d, protocol.VoiceMine, d.ownCalls)

	addEdgeOperation(d, protocol.ReplayInfoGet, d.replayInfo)
	addCallerOperation(d, protocol.ReplayPlaylist, d.locateReplay) // finds the recording; the HTTP server then serves the data
	addCallerOperation(d, protocol.ReplaySegment, d.locateReplay)
	addEdgeOperation(d, protocol.ReplayStream, d.locateLastMinutes)
	addEdgeOperation(d, protocol.ReplayCapture, d.captureReplay)

	addEdgeOperation(d, protocol.ClipList, func(c command[protocol.ListClips]) ([]protocol.Clip, error) {
		return db.Clips(c, c.Caller.UserID, false /* publicOnly */)
	})
	addEdgeOperation(d, protocol.ClipListOf, func(c command[protocol.ListUserClips]) ([]protocol.Clip, error) {
		return db.Clips(c, c.Req.UserID, true /* publicOnly */)
	})
	addEdgeOperation(d, protocol.ClipUpdate, func(c command[protocol.UpdateClip]) (protocol.Clip, error) {
		return db.UpdateClip(c, c.Req.ID, c.Caller.UserID, c.Req.IsPublic)
	})
	addEdgeOperation(d, protocol.ClipDelete, d.deleteClip)
	addEdgeOperation(d, protocol.ClipShare, d.shareClip)

	addEdgeOperation(d, protocol.FileUpload, d.authorizeUpload)
	addEdgeOperation(d, protocol.FileDelete, d.deleteFile)
	addEdgeOperation(d, protocol.FileGet, func(c command[protocol.GetContent]) (protocol.FileGrant, error) {
		return d.readableFile(c, c.Caller.UserID, c.Req.ID)
	})
	addEdgeOperation(d, protocol.FileThumbnail, d.readableThumbnail)
	addEdgeOperation(d, protocol.FileMetadataGet, d.fileMetadata)
	addEdgeOperation(d, protocol.FileSign, d.createFileLink)

	addEdgeOperation(d, protocol.NotificationList, d.listNotifications)
	addEdgeOperation(d, protocol.NotificationCount, func(c command[protocol.None]) (protocol.Count, error) {
		n, err := db.UnreadNotifications(c, c.Caller.UserID)
		return protocol.Count{Count: n}, err
	})
	addEdgeOperation(d, protocol.NotificationSubscriptions, d.debugSubscriptions)
	addEdgeOperation(d, protocol.PushKeyGet, d.pushKey)
	addEdgeOperation(d, protocol.PushSubscribe, d.subscribe)
	addEdgeOperation(d, protocol.PushUnsubscribe, d.unsubscribe)
	addEdgeOperation(d, protocol.PushStatusGet, d.pushStatus)
	addEdgeOperation(d, protocol.PushTest, d.testPush)
	addEdgeOperation(d, protocol.PushDebug, d.debugPush)
}

func now() protocol.Instant { return protocol.InstantOf(time.Now()) }
