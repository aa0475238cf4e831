package discordapi

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "GET", path: "/guilds/{guild}/stickers", handle: listStickers},
		route{method: "POST", path: "/guilds/{guild}/stickers", handle: createSticker, status: http.StatusCreated},
		route{method: "GET", path: "/guilds/{guild}/stickers/{sticker}", handle: getGuildSticker},
		route{method: "PATCH", path: "/guilds/{guild}/stickers/{sticker}", handle: updateSticker},
		route{method: "DELETE", path: "/guilds/{guild}/stickers/{sticker}", handle: deleteSticker},
		route{method: "GET", path: "/stickers/{sticker}", handle: getSticker},
	)
}

func (r *request) stickerNow(community protocol.CommunityID, id protocol.AnyID) (any, error) {
	o, err := r.Outline(community)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(o.Native.Stickers, func(s protocol.CommunitySticker) bool { return protocol.AnyID(s.ID) == id })
	if i < 0 {
		return nil, discord.ErrUnknownSticker
	}
	list, err := o.Stickers()
	return list[i], err
}

// guildSticker resolves {guild} and {sticker}.
func (r *request) guildSticker() (protocol.CommunityID, protocol.AnyID, error) {
	community, errGuild := r.guild()
	id, err := r.id("sticker", discord.KindSticker)
	return community, id, cmp.Or(errGuild, err)
}

func listStickers(r *request) (any, error) {
	o, err := r.outline()
	if err != nil {
		return nil, err
	}
	return o.Stickers()
}

func getGuildSticker(r *request) (any, error) {
	community, id, err := r.guildSticker()
	if err != nil {
		return nil, err
	}
	return r.stickerNow(community, id)
}

// getSticker finds only the stickers of the bot's guilds.
func getSticker(r *request) (any, error) {
	id, err := r.id("sticker", discord.KindSticker)
	if err != nil {
		return nil, err
	}
	labels, err := r.Labels(id)
	if labels[id].Community.IsZero() {
		return nil, cmp.Or[error](err, discord.ErrUnknownSticker)
	}
	sticker, err := r.stickerNow(labels[id].Community, id)
	if translate.IsRefusal(err) {
		return nil, discord.ErrUnknownSticker
	}
	return sticker, err
}

func createSticker(r *request) (any, error) {
	community, err := r.guild()
	if err != nil {
		return nil, err
	}
	var form map[string]string
	if r.isMultipart() {
		purpose := protocol.UploadFile{ResourceType: protocol.FileSticker, ResourceID: community.String()}
		form, r.files, err = r.x.ReceiveForm(maxBody, purpose)
	}
	if err != nil || len(r.files) != 1 {
		return nil, cmp.Or[error](err, discord.Invalid("file", "Must be one file in a multipart form."))
	}
	created, err := translate.Do[protocol.CommunitySticker](r.View, protocol.StickerCreate, translate.Fields{
		"communityId": community, "name": form["name"], "description": form["description"], "keywords": form["tags"], "fileId": r.files[0],
	})
	if err != nil {
		return nil, err
	}
	return r.stickerNow(community, protocol.AnyID(created.ID))
}

func updateSticker(r *request) (any, error) {
	var body struct {
		Name        *string                  `json:"name"`
		Description discord.Optional[string] `json:"description"`
		Tags        *string                  `json:"tags"`
	}
	errBody := r.read(&body)
	community, id, err := r.guildSticker()
	if err := cmp.Or(errBody, err); err != nil {
		return nil, err
	}
	fields := translate.Fields{"communityId": community, "stickerId": id, "name": body.Name}
	if body.Tags != nil {
		fields["keywords"] = *body.Tags
	}
	if body.Description.Given {
		fields["description"] = body.Description.OrZero()
	}
	if err := do(r, protocol.StickerUpdate, fields); err != nil {
		return nil, err
	}
	return r.stickerNow(community, id)
}

func deleteSticker(r *request) (any, error) {
	community, id, err := r.guildSticker()
	if err != nil {
		return nil, err
	}
	return nil, do(r, protocol.StickerDelete, translate.Fields{"communityId": community, "stickerId": id})
}
