package translate

import (
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Stickers returns the stickers in the order of Native.Stickers.
func (o *Outline) Stickers() (discord.List[discord.Sticker], error) {
	ids := make([]protocol.AnyID, len(o.Native.Stickers))
	for i, s := range o.Native.Stickers {
		ids[i] = protocol.AnyID(s.ID)
	}
	labels, err := o.v.Labels(ids...)
	list := make([]discord.Sticker, len(ids))
	for i, s := range o.Native.Stickers {
		list[i] = discord.Sticker{
			StickerItem: stickerItem(s.ID, s.Name, o.IDs, labels),
			GuildID:     o.GuildID, Description: s.Description, Tags: s.Keywords, Type: discord.StickerOfGuild, Available: true,
		}
	}
	return list, err
}

func stickerItem(id protocol.StickerID, name string, ids IDs, labels map[protocol.AnyID]discord.Label) discord.StickerItem {
	item := discord.StickerItem{ID: ids.Of(discord.KindSticker, id), Name: name, Format: discord.StickerPNG}
	if labels[protocol.AnyID(id)].IsAnimated {
		item.Format = discord.StickerGIF
	}
	return item
}

// stickersToSend resolves sticker_ids.
func (v *View) stickersToSend(snowflakes []discord.Snowflake) ([]protocol.StickerID, error) {
	if len(snowflakes) > protocol.MaxSentStickers {
		return nil, discord.Invalid("sticker_ids", "Must be 3 or fewer in length.")
	}
	ids, err := KnownIDs[protocol.StickerID](v, discord.KindSticker, snowflakes)
	if err == nil && len(ids) < len(snowflakes) {
		err = discord.ErrInvalidSticker
	}
	return ids, err
}
