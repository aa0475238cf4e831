package discord

// Values of StickerItem.Format and Sticker.Type.
const (
	StickerPNG    = 1
	StickerLottie = 3
	StickerGIF    = 4

	StickerOfGuild = 2
)

// StickerItem is a sticker in a message.
type StickerItem struct {
	ID     Snowflake `json:"id"`
	Name   string    `json:"name"`
	Format int       `json:"format_type"`
}

// Sticker is a sticker of a guild.
type Sticker struct {
	StickerItem
	GuildID     Snowflake `json:"guild_id"`
	Description string    `json:"description"`
	Tags        string    `json:"tags"`
	Type        int       `json:"type"`
	Available   bool      `json:"available"`
}

// GuildStickers is the data of GUILD_STICKERS_UPDATE.
type GuildStickers struct {
	GuildID  Snowflake     `json:"guild_id"`
	Stickers List[Sticker] `json:"stickers"`
}
