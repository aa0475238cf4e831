package protocol

// The trash has what staff have removed and can still restore. The web client calls it "Recently deleted".

// TrashPageSize is the number of items on a page of the trash.
const TrashPageSize = 50

// ErrNotInTrash is the answer about something that can't be restored anymore, or never was deleted.
var ErrNotInTrash = NotFound(ReasonNotInTrash, "This has already been restored or permanently deleted")

// TrashSettings says how long the trash keeps what is deleted. A change applies to later deletions.
type TrashSettings struct {
	Days int `json:"days" rule:"max=365,min=0,int"` // 0: deletions are permanent at once
}

// TrashItem is a deleted channel or community.
type TrashItem struct {
	ID        AnyID   `json:"id"`
	Name      string  `json:"name"`
	DeletedAt Instant `json:"deletedAt"`
	KeptUntil Instant `json:"keptUntil"` // can be in the past while automatic deletion is paused
	DeletedBy *string `json:"deletedBy"` // a username; null: the account is deleted
}

// TrashPage has the most recently deleted items first.
type TrashPage struct {
	Items             []TrashItem `json:"items"`
	ContinuationToken *string     `json:"continuationToken,omitempty"` // for the next page; absent on the last one
}

// ListTrashedChannels returns a page of a community's deleted channels, the most recently deleted first. It is for members who may
// delete channels and have the top role.
type ListTrashedChannels struct {
	CommunityID       CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ContinuationToken string      `query:"continuationToken" json:"continuationToken" rule:"optional,string"`
}

// RestoreChannel restores a deleted channel, unpublished. If its name is taken, it gets a number.
type RestoreChannel struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ChannelID   ChannelID   `path:"channelId" json:"channelId" rule:"pathUUID"`
}

// RestoredChannel is the reply to RestoreChannel.
type RestoredChannel struct {
	Channel Channel `json:"channel"`
	// MadePrivate is true if more people could have read the channel than before. Its members are then its former readers.
	MadePrivate bool `json:"madePrivate"`
}

// PurgeChannel deletes a channel in the trash permanently. Only the community's owner and instance owners may do that.
type PurgeChannel RestoreChannel

// ListTrashedCommunities returns a page of the deleted communities that the caller may restore. These are their own, or all for an
// instance owner. Owners of a community can't undo what the server's staff have deleted.
type ListTrashedCommunities struct {
	ContinuationToken string `query:"continuationToken" json:"continuationToken" rule:"optional,string"`
}

// RestoreCommunity restores a deleted community, with its channels unpublished. If its name is taken, it gets a number.
type RestoreCommunity GetCommunity

// PurgeCommunity deletes a community in the trash permanently.
type PurgeCommunity GetCommunity

// Operations on the trash.
var (
	// TrashSettingsGet returns for how many days the trash keeps what is deleted.
	TrashSettingsGet = Define[None, TrashSettings](Operation{
		Name: "trash.settings", Method: "GET", Path: "/api/trash/settings", Home: KindEdge, PeopleOnly: true,
	})
	// TrashSettingsSet sets for how many days the trash keeps what is deleted from now on.
	TrashSettingsSet = Define[TrashSettings, TrashSettings](Operation{
		Name: "trash.configure", Method: "PUT", Path: "/api/trash/settings",
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true, Audit: LoggedChange(AuditServer),
	})
	TrashChannels = DefineGranted[ListTrashedChannels, TimedGrant, TrashPage](Operation{
		Name: "trash.channels", Method: "GET", Path: "/api/trash/channels/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionDeleteChannel, PeopleOnly: true,
	})
	ChannelRestore = Define[RestoreChannel, RestoredChannel](Operation{
		Name: "channel.restore", Method: "POST", Path: "/api/trash/channels/{communityId}/{channelId}/restore", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionDeleteChannel, PeopleOnly: true,
		Audit: LoggedChange(AuditTrash),
	})
	ChannelPurge = Define[PurgeChannel, None](Operation{
		Name: "channel.purge", Method: "DELETE", Path: "/api/trash/channels/{communityId}/{channelId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionDeleteChannel, PeopleOnly: true, Reauth: true,
		Audit: LoggedChange(AuditTrash),
	})
	TrashCommunities = Define[ListTrashedCommunities, TrashPage](Operation{
		Name: "trash.communities", Method: "GET", Path: "/api/trash/communities", Home: KindEdge, PeopleOnly: true,
	})
	CommunityRestore = Define[RestoreCommunity, Community](Operation{
		Name: "community.restore", Method: "POST", Path: "/api/trash/communities/{id}/restore", Status: 200,
		Home: KindCommunity, Key: "id", Locate: LocateTrash, PeopleOnly: true,
		Audit: &Audit{Subject: AuditTrash, OnServer: true},
	})
	CommunityPurge = Define[PurgeCommunity, None](Operation{
		Name: "community.purge", Method: "DELETE", Path: "/api/trash/communities/{id}", Status: 204,
		Home: KindCommunity, Key: "id", Locate: LocateTrash, PeopleOnly: true, Reauth: true,
		Audit: &Audit{Subject: AuditTrash, OnServer: true},
	})
)
