package protocol

import "github.com/google/uuid"

// TrashKind says what an item in the trash is.
type TrashKind string

// Kinds of items.
const (
	TrashedChannel    TrashKind = "CHANNEL" // has its own operations: ChannelRestore and ChannelPurge
	TrashedMessages   TrashKind = "MESSAGES"
	TrashedThread     TrashKind = "THREAD" // or a forum post
	TrashedThreadName TrashKind = "THREAD_NAME"
	TrashedReactions  TrashKind = "REACTIONS"
	TrashedCategory   TrashKind = "CATEGORY"
	TrashedRole       TrashKind = "ROLE"
	TrashedHolders    TrashKind = "ROLE_HOLDERS" // a role that was taken from many members at once
	TrashedAlias      TrashKind = "ALIAS_GROUP"
	TrashedEmoji      TrashKind = "EMOJI"
	TrashedSticker    TrashKind = "STICKER"
	TrashedSound      TrashKind = "SOUND"
	TrashedEvent      TrashKind = "EVENT"
	TrashedRule       TrashKind = "AUTOMOD_RULE"
	TrashedNote       TrashKind = "NOTE"
	TrashedKick       TrashKind = "KICK"
	TrashedBan        TrashKind = "BAN"
	TrashedInvite     TrashKind = "INVITE"
	TrashedWebhook    TrashKind = "WEBHOOK"
)

// ReasonOwnMessages refuses to restore the caller's own messages, unless they outrank the user who removed them.
var ReasonOwnMessages = defineReason("OWN_MESSAGES")

// TrashItemID returns the ID of the item with what an act has removed in a channel. Outside of channels, it's the act's own ID.
func TrashItemID(act AnyID, channel ChannelID) AnyID {
	if channel.IsZero() {
		return act
	}
	return AnyID(uuid.NewSHA1(uuid.UUID(act), channel[:]))
}

// CommunityTrashItem is what one act has removed. An act in several channels, such as a ban's cleanup, has an item in each.
type CommunityTrashItem struct {
	ID        AnyID      `json:"id"`
	Kind      TrashKind  `json:"kind"`      // such as MESSAGES, ROLE or BAN; later versions can add kinds
	Name      string     `json:"name"`      // for messages, the beginning of one; can be empty
	Count     int        `json:"count"`     // of the messages, reactions or members; for a role, of its holders
	ChannelID *ChannelID `json:"channelId"` // where it was
	Username  *string    `json:"username"`  // of the author or member; null: there are several, or none
	DeletedAt Instant    `json:"deletedAt"`
	KeptUntil Instant    `json:"keptUntil"`
	DeletedBy *string    `json:"deletedBy"` // a username; null: the account is deleted
	Restoring bool       `json:"restoring"` // it's coming back in batches

	AutoModAct *AnyID `json:"autoModAct,omitempty"` // AutoMod has removed it, together with the other items that have this ID
}

// CommunityTrashPage has the most recently deleted items first.
type CommunityTrashPage struct {
	Items             []CommunityTrashItem `json:"items"`
	ContinuationToken *string              `json:"continuationToken,omitempty"` // for the next page; absent on the last one
}

// ListTrash returns a page of a community's trash, the most recently deleted first. It has the items of the kinds that the caller
// may restore, in the channels that they can read.
type ListTrash struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	// TargetID selects the items of the caller's latest act on a message, role, user or the like: the first one it affected.
	TargetID          *AnyID `query:"targetId" json:"targetId" rule:"queryUUID"`
	Kind              string `query:"kind" json:"kind" rule:"optional,string"`
	ContinuationToken string `query:"continuationToken" json:"continuationToken" rule:"optional,string"`
}

// RestoreTrashItem restores an item from a community's trash. Each kind of item needs its own permission. It gives no permission
// that the caller couldn't give.
type RestoreTrashItem struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ItemID      AnyID       `path:"itemId" json:"itemId" rule:"pathUUID"`

	// KeepLink makes the old link of an invite or webhook work again. It may have leaked, so only owners may ask for that.
	KeepLink bool `json:"keepLink,omitempty" rule:"optional,bool"`
}

// RestoredTrashItem is the reply to RestoreTrashItem.
type RestoredTrashItem struct {
	Restoring bool `json:"restoring"` // the rest follows in the background
}

// PurgeTrashItem deletes an item in a community's trash permanently. Only the community's owner and instance owners may do that.
type PurgeTrashItem struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	ItemID      AnyID       `path:"itemId" json:"itemId" rule:"pathUUID"`
}

// Operations on the trash of a community. Each kind of item needs its own permission.
var (
	TrashList = DefineGranted[ListTrash, TrashGrant, CommunityTrashPage](Operation{
		Name: "trash.list", Method: "GET", Path: "/api/trash/items/{communityId}",
		Home: KindCommunity, Key: "communityId", PeopleOnly: true,
	})
	TrashRestore = Define[RestoreTrashItem, RestoredTrashItem](Operation{
		Name: "trash.restore", Method: "POST", Path: "/api/trash/items/{communityId}/{itemId}/restore", Status: 200,
		Home: KindCommunity, Key: "communityId", PeopleOnly: true, Audit: Logged(),
	})
	TrashPurge = Define[PurgeTrashItem, None](Operation{
		Name: "trash.purge", Method: "DELETE", Path: "/api/trash/items/{communityId}/{itemId}", Status: 204,
		Home: KindCommunity, Key: "communityId", PeopleOnly: true, Reauth: true, Audit: Logged(),
	})
)
