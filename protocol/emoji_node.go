package protocol

// AskEmoji asks a community which of these custom emoji it has. The answer is *KnownEmoji.
type AskEmoji struct {
	IDs []EmojiID `json:"i"`
}

// KnownEmoji lists those emoji of an AskEmoji that the community has.
type KnownEmoji struct {
	IDs []EmojiID `json:"i"`
}
