package protocol

// Limits of stickers. Lengths are in characters.
const (
	MaxCommunityStickers  = 500
	MaxSentStickers       = 3 // per message; imported ones can have MaxStickers
	MaxStickerName        = 30
	MaxStickerDescription = 100
	MaxStickerKeywords    = 200
	MaxStickerBytes       = 512 * kib // its sides are limited by MaxEmojiSide
)

// CommunitySticker is a large image that members can send as a message in their community. Messages keep its ID and name when it
// is deleted.
type CommunitySticker struct {
	ID          StickerID   `json:"id"`
	CommunityID CommunityID `json:"communityId"`
	Name        string      `json:"name"`        // need not be unique
	Description string      `json:"description"` // alt text; may be empty
	Keywords    string      `json:"keywords"`    // further words by which members find it; may be empty
	FileID      FileID      `json:"fileId"`
	CreatedBy   *UserID     `json:"createdBy"` // null: the account was deleted
	CreatedAt   Instant     `json:"createdAt"`
}

// ListStickers returns the stickers of a community, the oldest first. Every member may list them.
type ListStickers struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// CreateSticker adds a sticker. Upload its file first, with the resource type STICKER and the community's ID.
type CreateSticker struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Name        string      `json:"name" rule:"name,max=30,nonempty,string"`
	Description string      `json:"description" rule:"optional,name,max=100,string"`
	Keywords    string      `json:"keywords" rule:"optional,name,max=200,string"`
	FileID      FileID      `json:"fileId" rule:"uuid"`

	ID StickerID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// UpdateSticker changes the texts of a sticker. Absent fields keep their value.
type UpdateSticker struct {
	CommunityID CommunityID   `path:"communityId" json:"communityId" rule:"pathUUID"`
	StickerID   StickerID     `path:"stickerId" json:"stickerId" rule:"pathUUID"`
	Name        *string       `json:"name" rule:"optional,name,max=30,nonempty,string"`
	Description Patch[string] `json:"description" rule:"optional,name,max=100,string"`
	Keywords    Patch[string] `json:"keywords" rule:"optional,name,max=200,string"`
}

// DeleteSticker deletes a sticker with its file.
type DeleteSticker struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	StickerID   StickerID   `path:"stickerId" json:"stickerId" rule:"pathUUID"`
}

// Operations on stickers. FileForEmoji also decides who may upload their files.
var (
	StickerList = Define[ListStickers, []CommunitySticker](Operation{
		Name: "sticker.list", Method: "GET", Path: "/api/stickers/community/{communityId}", Rate: RateBurst,
		Home: KindCommunity, Key: "communityId",
	})
	StickerCreate = Define[CreateSticker, CommunitySticker](Operation{
		Name: "sticker.create", Method: "POST", Path: "/api/stickers/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionManageEmojis,
		Audit: LoggedChange(AuditSticker),
	})
	StickerUpdate = Define[UpdateSticker, CommunitySticker](Operation{
		Name: "sticker.update", Method: "PATCH", Path: "/api/stickers/community/{communityId}/{stickerId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionManageEmojis,
		Audit: LoggedChange(AuditSticker),
	})
	StickerDelete = Define[DeleteSticker, None](Operation{
		Name: "sticker.delete", Method: "DELETE", Path: "/api/stickers/community/{communityId}/{stickerId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionManageEmojis,
		Audit: LoggedChange(AuditSticker),
	})
)

// Events.
var (
	EventStickerChanged = DefineEvent[StickerChanged]("stickerChanged")
	EventStickerDeleted = DefineEvent[StickerDeleted]("stickerDeleted")
)

// StickerChanged reports that a sticker was added, restored or changed. All members of the community get it.
type StickerChanged struct {
	CommunityID CommunityID      `json:"communityId"`
	Sticker     CommunitySticker `json:"sticker"`
}

// StickerDeleted reports that a sticker was deleted. All members of the community get it.
type StickerDeleted struct {
	CommunityID CommunityID `json:"communityId"`
	StickerID   StickerID   `json:"stickerId"`
}

// Errors about stickers.
var (
	ReasonStickerNotFound  = defineReason("STICKER_NOT_FOUND")
	ReasonStickerNotUsable = defineReason("STICKER_NOT_USABLE")
	ReasonTooManyStickers  = defineReason("TOO_MANY_STICKERS")

	// ErrStickerNotUsable refuses a message whose sticker is deleted or from elsewhere.
	ErrStickerNotUsable = BadRequest(ReasonStickerNotUsable, "This sticker does not exist, or cannot be sent here")
)
