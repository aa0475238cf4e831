package protocol

// AskEmoji asks a community which of these custom emoji and stickers it has. The answer is *KnownEmoji.
type AskEmoji struct {
	IDs      []EmojiID   `json:"i"`
	Stickers []StickerID `json:"s,omitempty"`
}

// KnownEmoji lists those emoji and stickers of an AskEmoji that the community has, in the same order.
type KnownEmoji struct {
	IDs      []EmojiID `json:"i"`
	Stickers []Sticker `json:"s,omitempty"`
}
