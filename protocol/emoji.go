package protocol

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Limits of custom emoji. Their files are limited by the resource type FileEmoji.
const (
	MaxEmoji     = 2000 // per community, still and animated ones together
	MaxEmojiName = 32   // characters
	MaxEmojiSide = 1024 // pixels; a small file can hold a huge picture, and readers' devices decode hundreds at once
)

// IsEmojiName reports whether a custom emoji can have this name.
func IsEmojiName(name string) bool {
	first, _ := utf8.DecodeRuneInString(name)
	return len(name) >= 2 && // in bytes, so one character beyond ASCII is enough
		utf8.RuneCountInString(name) <= MaxEmojiName && !unicode.IsMark(first) &&
		!strings.ContainsFunc(name, func(r rune) bool { return !FitsEmojiName(r) })
}

// FitsEmojiName reports whether the name of a custom emoji can contain a character.
func FitsEmojiName(r rune) bool {
	isInvisible := unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector)
	return r == '_' || unicode.In(r, unicode.L, unicode.M, unicode.Nd) && unicode.ToLower(r) == r && !isInvisible
}

const customReactionPrefix = "custom:"

// CustomReaction returns the text that stands for a custom emoji in reactions.
func CustomReaction(id EmojiID) string { return customReactionPrefix + id.String() }

// ParseCustomReaction reverses CustomReaction. For a custom reaction that is spelled in any other way, id is zero.
func ParseCustomReaction(emoji string) (id EmojiID, isCustom bool) {
	text, isCustom := strings.CutPrefix(emoji, customReactionPrefix)
	if id, err := ParseID[EmojiID](text); isCustom && err == nil && id.String() == text {
		return id, true
	}
	return EmojiID{}, isCustom
}

// CustomEmoji is an image that members can use in the messages and reactions of their community. Messages refer to it by its ID and
// keep that ID when it is deleted, so clients show the text of a span whose emoji they don't find.
//
// Its name has 2 to 32 letters, marks, digits or underscores of any script, without capitals, in Unicode NFC. One character is
// enough if it is not ASCII.
type CustomEmoji struct {
	ID          EmojiID     `json:"id"`
	CommunityID CommunityID `json:"communityId"`
	Name        string      `json:"name"` // without colons
	FileID      FileID      `json:"fileId"`
	CreatedBy   *UserID     `json:"createdBy"` // null: the account was deleted
	CreatedAt   Instant     `json:"createdAt"`
}

// ListEmoji returns the custom emoji of a community, ordered by name. Every member may list them.
type ListEmoji struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// CreateEmoji adds a custom emoji. Upload its file first, with the resource type CUSTOM_EMOJI and the community's ID.
type CreateEmoji struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Name        string      `json:"name" rule:"nfc,emojiName,string"` // with the characters that CustomEmoji describes
	FileID      FileID      `json:"fileId" rule:"uuid"`

	ID EmojiID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// RenameEmoji changes the name of a custom emoji. Earlier messages keep showing it.
type RenameEmoji struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	EmojiID     EmojiID     `path:"emojiId" json:"emojiId" rule:"pathUUID"`
	Name        string      `json:"name" rule:"nfc,emojiName,string"` // with the characters that CustomEmoji describes
}

// DeleteEmoji deletes a custom emoji with its file.
type DeleteEmoji struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	EmojiID     EmojiID     `path:"emojiId" json:"emojiId" rule:"pathUUID"`
}

// UploadForEmoji checks whether the caller may upload the file of a custom emoji or sticker, and fails if not.
type UploadForEmoji UploadForCommunity

// Operations on custom emoji.
var (
	EmojiList = Define[ListEmoji, []CustomEmoji](Operation{
		Name: "emoji.list", Method: "GET", Path: "/api/custom-emoji/community/{communityId}", Rate: RateBurst,
		Home: KindCommunity, Key: "communityId",
	})
	EmojiCreate = Define[CreateEmoji, CustomEmoji](Operation{
		Name: "emoji.create", Method: "POST", Path: "/api/custom-emoji/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionManageEmojis,
		Audit: LoggedChange(AuditEmoji),
	})
	EmojiRename = Define[RenameEmoji, CustomEmoji](Operation{
		Name: "emoji.rename", Method: "PATCH", Path: "/api/custom-emoji/community/{communityId}/{emojiId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionManageEmojis,
		Audit: LoggedChange(AuditEmoji),
	})
	EmojiDelete = Define[DeleteEmoji, None](Operation{
		Name: "emoji.delete", Method: "DELETE", Path: "/api/custom-emoji/community/{communityId}/{emojiId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionManageEmojis,
		Audit: LoggedChange(AuditEmoji),
	})
	FileForEmoji = Define[UploadForEmoji, None](Operation{
		Name: "file.forEmoji", Method: "GET", Path: "/api/file-upload/emoji/{communityId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionManageEmojis,
	})
)

// Events. All members get them.
var (
	// EventEmojiCreated reports that a custom emoji was added. All members of the community get it.
	EventEmojiCreated = DefineEvent[EmojiChanged]("customEmojiCreated")
	// EventEmojiUpdated reports that a custom emoji has changed. All members of the community get it.
	EventEmojiUpdated = DefineEvent[EmojiChanged]("customEmojiUpdated")
	EventEmojiDeleted = DefineEvent[EmojiDeleted]("customEmojiDeleted")
)

// EmojiChanged has a new or changed custom emoji.
type EmojiChanged struct {
	CommunityID CommunityID `json:"communityId"`
	EmojiID     EmojiID     `json:"emojiId"`
	Emoji       CustomEmoji `json:"emoji"`
}

// EmojiDeleted reports that a custom emoji was deleted. All members of the community get it. Messages keep its ID, so show the text of
// their spans instead.
type EmojiDeleted struct {
	CommunityID CommunityID `json:"communityId"`
	EmojiID     EmojiID     `json:"emojiId"`
}

// Errors about custom emoji.
var (
	ReasonEmojiNameTaken = defineReason("EMOJI_NAME_TAKEN")
	ReasonEmojiNotFound  = defineReason("EMOJI_NOT_FOUND")
	ReasonTooManyEmoji   = defineReason("TOO_MANY_EMOJI")
)
