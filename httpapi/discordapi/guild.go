package discordapi

import (
	"cmp"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(route{method: "PATCH", path: "/guilds/{guild}", handle: editGuild, unapplied: unappliedOfGuild})
}

func editGuild(r *request) (any, error) {
	var body struct {
		Name        *string                  `json:"name"`
		Description discord.Optional[string] `json:"description"`
		Icon        discord.Optional[string] `json:"icon"`
		Banner      discord.Optional[string] `json:"banner"`
		Level       *int                     `json:"default_message_notifications"`
	}
	community, err := r.guild()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	fields := translate.Fields{"id": community, "name": body.Name}
	if body.Description.Given {
		fields["description"] = body.Description.Value
	}
	if body.Level != nil { // an unknown value becomes "", which the operation refuses
		levels := map[int]string{discord.NotifyAllMessages: protocol.LevelAll, discord.NotifyOnlyMentions: protocol.LevelMentions}
		fields["defaultNotificationLevel"] = levels[*body.Level]
	}
	for _, picture := range []struct {
		theirs, ours, resourceType string
		sent                       discord.Optional[string]
	}{{"icon", "avatar", protocol.FileCommunityAvatar, body.Icon}, {"banner", "banner", protocol.FileCommunityBanner, body.Banner}} {
		switch upload := (protocol.UploadFile{ResourceType: picture.resourceType, ResourceID: community.String()}); {
		case picture.sent.OrZero() != "":
			if fields[picture.ours], err = r.storeImage(picture.theirs, picture.sent.OrZero(), upload); err != nil {
				return nil, err
			}
		case picture.sent.Given:
			fields[picture.ours] = nil
		}
	}
	if err := do(r, protocol.CommunityUpdate, fields); err != nil {
		return nil, err
	}
	return getGuild(r)
}
