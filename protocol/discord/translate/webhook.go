package translate

import (
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Webhooks translates webhooks. A caller that has only a webhook's token doesn't learn who has created it.
func (v *View) Webhooks(webhooks ...protocol.Webhook) (discord.List[discord.Webhook], error) {
	var (
		refs     []discord.Ref
		creators []protocol.UserID
	)
	for _, w := range webhooks {
		refs = append(refs, discord.RefTo(discord.KindWebhook, w.ID), discord.RefTo(discord.KindChannel, w.ChannelID),
			discord.RefTo(discord.KindCommunity, w.CommunityID))
		if w.CreatedBy != nil && v.Caller.Webhook == nil {
			creators = append(creators, *w.CreatedBy)
		}
	}
	ids, err := v.IDs(refs...)
	if err != nil {
		return nil, err
	}
	users, err := v.Users(creators...)
	list := make([]discord.Webhook, len(webhooks))
	for i, w := range webhooks {
		out := discord.Webhook{
			ID: ids.Of(discord.KindWebhook, w.ID), Type: discord.WebhookIncoming, Name: w.Name, Avatar: v.PictureHash(w.AvatarID), Token: w.Token,
			GuildID: ids.Of(discord.KindCommunity, w.CommunityID), ChannelID: ids.Of(discord.KindChannel, w.ChannelID),
		}
		if w.Token != "" {
			out.URL = v.Origin + discord.APIPath + "/webhooks/" + out.ID.String() + "/" + w.Token
		}
		if creator, isShown := users[orZero(w.CreatedBy)]; isShown {
			out.User = &creator
			if creator.Bot {
				out.ApplicationID = &creator.ID
			}
		}
		list[i] = out
	}
	return list, err
}
