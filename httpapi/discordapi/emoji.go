package discordapi

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "GET", path: "/guilds/{guild}/emojis", handle: listEmojis},
		route{method: "POST", path: "/guilds/{guild}/emojis", handle: createEmoji, status: http.StatusCreated},
		route{method: "GET", path: "/guilds/{guild}/emojis/{emoji}", handle: getEmoji},
		route{method: "PATCH", path: "/guilds/{guild}/emojis/{emoji}", handle: renameEmoji},
		route{method: "DELETE", path: "/guilds/{guild}/emojis/{emoji}", handle: deleteEmoji},
	)
}

type emojiRequest struct {
	Name  string              `json:"name"`
	Image string              `json:"image"`
	Roles []discord.Snowflake `json:"roles"`
}

func (r *request) readEmoji() (body emojiRequest, err error) {
	if err = r.read(&body); err == nil && len(body.Roles) > 0 {
		err = discord.Unsupported("emoji that only some roles may use")
	}
	return body, err
}

func otherEmojiNames(o *translate.Outline, except protocol.AnyID) (names []string) {
	for _, e := range o.Native.Emoji {
		if protocol.AnyID(e.ID) != except {
			names = append(names, e.Name)
		}
	}
	return names
}

// isCurrentName reports whether a bot repeats the name that it was given, which must not replace one in another script.
func isCurrentName(o *translate.Outline, id protocol.AnyID, name string) bool {
	return slices.ContainsFunc(o.Native.Emoji, func(e protocol.CustomEmoji) bool {
		return protocol.AnyID(e.ID) == id && e.Name != name && discord.EmojiName(e.Name) == name
	})
}

func (r *request) emojiNow(id protocol.AnyID) (any, error) {
	o, err := r.outline()
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(o.Native.Emoji, func(e protocol.CustomEmoji) bool { return protocol.AnyID(e.ID) == id })
	if i < 0 {
		return nil, discord.ErrUnknownEmoji
	}
	list, err := o.Emojis()
	return list[i], err
}

func listEmojis(r *request) (any, error) {
	o, err := r.outline()
	if err != nil {
		return nil, err
	}
	return o.Emojis()
}

func getEmoji(r *request) (any, error) {
	id, err := r.id("emoji", discord.KindEmoji)
	if err != nil {
		return nil, err
	}
	return r.emojiNow(id)
}

func createEmoji(r *request) (any, error) {
	body, errBody := r.readEmoji()
	o, err := r.outline()
	if err := cmp.Or(errBody, err); err != nil {
		return nil, err
	}
	file, err := r.storeImage("image", body.Image, protocol.UploadFile{ResourceType: protocol.FileEmoji, ResourceID: r.community.String()})
	if err != nil {
		return nil, err
	}
	var created protocol.CustomEmoji
	err = emojiNaming.use(strings.ToLower(body.Name), otherEmojiNames(o, protocol.AnyID{}), func(name string) (err error) {
		fields := translate.Fields{"communityId": r.community, "name": name, "fileId": file}
		created, err = translate.Do[protocol.CustomEmoji](r.View, protocol.EmojiCreate, fields)
		return err
	})
	if err != nil {
		return nil, err
	}
	return r.emojiNow(protocol.AnyID(created.ID))
}

func renameEmoji(r *request) (any, error) {
	body, errBody := r.readEmoji()
	id, errID := r.id("emoji", discord.KindEmoji)
	o, err := r.outline()
	if err = cmp.Or(errBody, errID, err); err == nil && body.Name != "" && !isCurrentName(o, id, body.Name) {
		err = emojiNaming.use(strings.ToLower(body.Name), otherEmojiNames(o, id), func(name string) error {
			return do(r, protocol.EmojiRename, translate.Fields{"communityId": r.community, "emojiId": id, "name": name})
		})
	}
	if err != nil {
		return nil, err
	}
	return r.emojiNow(id)
}

func deleteEmoji(r *request) (any, error) {
	id, errID := r.id("emoji", discord.KindEmoji)
	community, err := r.guild()
	if err := cmp.Or(errID, err); err != nil {
		return nil, err
	}
	return nil, do(r, protocol.EmojiDelete, translate.Fields{"communityId": community, "emojiId": id})
}
